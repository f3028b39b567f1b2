"""What the house itself needs in order to work, step by step, for the administrator: data base, folders, font, roster."""

import stat
from datetime import date, timedelta
from pathlib import Path

from bot import wording
from bot.affairs.unreached import unreached, where_all_are
from bot.config import Settings
from bot.domain.people import Role, Roster, names
from bot.ground.almanac import load_calendar
from bot.ground.clock import Clock
from bot.ground.diagnosis import Condition, Diagnosis
from bot.ground.fonts import BadFont, find_font
from bot.ground.glyphs import lacking
from bot.ground.machine import folder_step
from bot.store import SchemaOutOfDate, Store
from bot.store.engine import file_of
from bot.store.trouble import trouble_of

SHORTEST = timedelta(hours=2)
"""Reminders that go out within less than this come all at once."""
NO_FONT = "请安装：sudo apt-get install -y fonts-noto-cjk，或在 [pictures] font 指定字体文件"


def check_house(settings: Settings, clock: Clock) -> tuple[list[Diagnosis], Roster]:
    """Every step, and the roster for whoever wants to check more."""
    base, roster = _data_base(settings, clock)
    people = [_people(roster, clock().date()), *_silent(settings, clock)] if roster is not None else []
    found = [
        *folders(settings),
        *_modes(settings),
        base,
        *people,
        _font(settings, roster),
        _reminders(settings, clock),
    ]
    return found, roster or Roster((), ())


def folders(settings: Settings) -> list[Diagnosis]:
    """Whether everything that is kept can be written; on PostgreSQL the data base has its own disk."""
    file = file_of(settings.database.url)
    base = [folder_step("磁盘（数据库）", file.parent)] if file else []
    return [*base, folder_step("磁盘（佐证材料）", Path(settings.files.folder))]


def _modes(settings: Settings) -> list[Diagnosis]:
    """Who else on this machine could read what members have told; the configuration's own mode it sees to itself."""
    file = file_of(settings.database.url)
    if file is None or not file.exists() or not file.stat().st_mode & (stat.S_IROTH | stat.S_IWOTH):
        return []
    cure = f"请执行 chmod 600 {file}"
    return [Diagnosis("文件权限", Condition.WARN, "数据库文件本机任何用户都能读", cure)]


def _data_base(settings: Settings, clock: Clock) -> tuple[Diagnosis, Roster | None]:
    step = "数据库"
    try:
        store = Store.open(settings.database.url, clock, settings.home)
        try:
            roster = store.read_now(lambda work: work.people.roster())
            store.run_now(
                lambda work: work.leases.take("checkup", "doctor", 1.0)
            )  # a full disk can still be read
        finally:
            store.close()
    except SchemaOutOfDate as other:
        reason, _, cure = str(other).partition("。")
        return Diagnosis(step, Condition.FAIL, reason, cure.rstrip("。")), None
    except Exception as error:
        found = trouble_of(error)
        if found is None:
            raise
        return Diagnosis(step, Condition.FAIL, *found), None
    return Diagnosis(step, Condition.OK, "能读能写，结构是最新的"), roster


def _people(roster: Roster, today: date) -> Diagnosis:
    step = "名册"
    if not roster.people:
        return Diagnosis(
            step, Condition.WARN, "名册是空的，助手谁也不认识", "请导入：fivestar import roster 名册.xlsx"
        )
    if not roster.holders(Role.SYSADMIN, today):
        cure = "请在名册的“角色”一列给您自己填上“系统管理员”，再导入一次"
        return Diagnosis(step, Condition.WARN, "没有系统管理员，出了问题没有人会收到提醒", cure)
    return Diagnosis(step, Condition.OK, f"{len(roster.branches)}个支部，{len(roster.people)}人")


def _silent(settings: Settings, clock: Clock) -> list[Diagnosis]:
    """Who hears nothing from us until he has said something."""
    if not settings.known_only:
        return []
    store = Store.open(settings.database.url, clock, settings.home)
    try:
        people = store.read_now(lambda work: unreached(work, settings.known_only))
    finally:
        store.close()
    if not people:
        return [Diagnosis("通知发得到", Condition.OK, "每位党员都和机器人说过话")]
    cure = "请他们在企业微信里打开机器人，随便说一句；或者再接通自建应用（fivestar init），就能发给每一位"
    if rest := where_all_are(people, settings.server.public_url):
        cure += f"。{rest}"
    return [
        Diagnosis(
            "通知发得到",
            Condition.WARN,
            f"{wording.people(names(people))}还没有和机器人说过话，通知发不到",
            cure,
        )
    ]


def _font(settings: Settings, roster: Roster | None) -> Diagnosis:
    step, file = "字体", settings.pictures.font
    try:
        font = find_font(Path(file) if file else None)
    except BadFont as bad:
        return Diagnosis(step, Condition.FAIL, str(bad), "请改正 [pictures] font，或删去这一项")
    if font is None:
        return Diagnosis(step, Condition.WARN, "没有中文字体，得分图改发文字", NO_FONT)
    people = roster.people if roster is not None else ()
    missing = lacking(font, sorted(set("".join(person.name for person in people))))
    if missing:
        reason = f"{font.family} 画不出姓名里的“{'、'.join(missing)}”，图上会是方框"
        return Diagnosis(step, Condition.WARN, reason, "请在 [pictures] font 指定收字更多的字体")
    return Diagnosis(step, Condition.OK, font.family)


def _reminders(settings: Settings, clock: Clock) -> Diagnosis:
    hours, today = settings.reminders, clock().date()
    calendar = load_calendar(settings.calendar.holidays, settings.calendar.workdays)
    days = "工作日" if hours.workdays_only else "每天"
    span = f"{days} {hours.send_from} 至 {hours.send_to} 发送"
    if _minutes(hours.send_to) - _minutes(hours.send_from) < SHORTEST.total_seconds() / 60:
        cure = "请在 [reminders] 把 send_from 和 send_to 隔开两小时以上"
        return Diagnosis("提醒时间", Condition.WARN, f"{span}，时间太短，提醒会挤在一起", cure)
    if calendar.is_provisional(today):
        cure = "请升级程序，或在 [calendar] 的 holidays、workdays 中填写"
        return Diagnosis("提醒时间", Condition.WARN, f"没有{today.year}年的放假安排，暂按推算", cure)
    return Diagnosis("提醒时间", Condition.OK, span)


def _minutes(time_of_day: str) -> int:
    hour, _, minute = time_of_day.partition(":")
    return 60 * int(hour) + int(minute)
