"""The machine's folders: whether they take anything, and for how long yet."""

import errno
import shutil
from pathlib import Path
from tempfile import TemporaryFile

from bot.ground.diagnosis import Condition, Diagnosis

SCARCE = 500 * 1024 * 1024
"""Bytes; a year of a large organ takes less, logs and backups beside it do not."""


def folder_step(step: str, folder: Path) -> Diagnosis:
    """Whether a folder can be written to and its disk has room, found out by writing to it; it is made where it is missing."""
    try:
        folder.mkdir(parents=True, exist_ok=True, mode=0o700)
        with TemporaryFile(dir=folder, buffering=0) as file:
            file.write(b"\0" * 4096)
        free = shutil.disk_usage(folder).free
    except OSError as error:
        return Diagnosis(step, Condition.FAIL, *_trouble(error, folder))
    if free < SCARCE:
        reason = f"{folder} 所在的磁盘只剩{free // 1024**2} MB"
        return Diagnosis(step, Condition.WARN, reason, "请清理磁盘，满了以后什么都登记不了")
    return Diagnosis(step, Condition.OK, f"{folder} 可写，剩余{free / 1024**3:.0f} GB")


def _trouble(error: OSError, folder: Path) -> tuple[str, str]:
    if error.errno in (errno.ENOSPC, errno.EDQUOT):
        return f"{folder} 所在的磁盘满了", "请清理磁盘"
    if error.errno == errno.EROFS:
        return f"{folder} 所在的磁盘是只读的", "请检查磁盘有没有故障，或重新挂载为可写"
    return f"{folder} 不能写", f"请检查路径，并把它交给运行助手的账号：chown -R 账号 {folder}"
