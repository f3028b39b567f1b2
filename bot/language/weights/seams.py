"""Made by `make reader`; not written by hand."""

TABLE = """e71935cc6ec3ae01a9a0fd3519d677b67e030d84be46a13cfb272a9127d9dc1f
0.3
cut whole
-2.098 2.098
IU 0 |
OO 0/|
LR 2 |
LR 3 |
OO 6 |
QM 7 |
EY 8 |
OO acknowledge_item add_finding
OO acknowledge_item extend_item
IU acknowledge_item help
NP acknowledge_item object_item
ZD acknowledge_item plan_item
ZD acknowledge_item query_items
OO acknowledge_item query_rule
NP acknowledge_item query_standing
OO acknowledge_item query_todo
JT acknowledge_item refuse
OO acknowledge_item submit_item
OO add_finding amend
OO add_finding approve
OO add_finding cancel_item
OO add_finding export
MQ add_finding extend_item
NP add_finding grade
OO add_finding help
JT add_finding log_meeting
OO add_finding mute
KS add_finding notify
OO add_finding object_item
OO add_finding plan_item
OO add_finding query_items
OO add_finding query_missing
OO add_finding query_rule
OO add_finding query_standing
OO add_finding query_todo
EY add_finding regrade_item
OO add_finding reopen_item
OO add_finding return_item
OO add_finding revoke
MQ add_finding submit_item
VH add_finding verify_item
OO amend add_finding
OO amend approve
OO amend cancel_meeting
OO amend check_in
OO amend draw_spot_check
ZD amend export
OO amend extend_item
OO amend help
JT amend leave
FX amend log_meeting
OO amend log_talk
OO amend move_meeting
OO amend notify
NP amend object_item
LR amend plan_meeting
OO amend query_calendar
OO amend query_items
MQ amend query_missing
OO amend query_own
OO amend query_rule
OO amend query_standing
OO amend refuse
OO amend return_item
QM amend revoke
JT amend submit_item
UI apply_star export
OO apply_star grade
OO apply_star help
ZD apply_star log_meeting
OO apply_star notify
NP apply_star plan_meeting
NP apply_star query_gap
OO apply_star query_items
OO apply_star query_missing
OO apply_star query_own
OO apply_star query_rule
JT apply_star query_standing
JT apply_star query_todo
LR apply_star submit_item
OO approve add_finding
VH approve cancel_item
NP approve leave
OO approve log_term
VH approve move_meeting
OO approve notify
NP approve open_inspection
KS approve plan_meeting
OO approve query_calendar
OO approve query_missing
OO approve query_rule
OO approve query_standing
?_ approve query_todo
j4 approve refuse
NP approve regrade_item
MQ approve return_item
OO approve revoke
KS approve verify_item
OO attach log_meeting
]A before above -0.25
MQ before above -0.5
TJ before above 0.0
ZD before above 0.25
^@ before above 0.5
YE before above 0.75
YE before above 1.0
OO before acknowledge_item
MQ before acknowledge_item BRANCH
OO before acknowledge_item DAY
RL before acknowledge_item ITEM
NP before acknowledge_item NAME
LR before acknowledge_item NUMBER
>` before add_finding
?_ before add_finding BRANCH
LR before add_finding DAY
C[ before add_finding EVENT
OO before add_finding ITEM
MQ before add_finding LENGTH
MQ before add_finding NAME
DZ before add_finding NUMBER
DZ before add_finding PERIOD
B\\ before amend
TJ before amend DAY
OO before amend EVENT
LR before amend ITEM
OO before amend LENGTH
LR before amend NAME
EY before amend NUMBER
OO before amend PART
NP before amend PERIOD
OO before amend TIME
SK before apply_star
GW before apply_star BRANCH
NP before apply_star EVENT
OO before apply_star NAME
UI before apply_star NUMBER
OO before apply_star PERIOD
WG before approve
MQ before approve BRANCH
[C before approve DAY
[C before approve ITEM
XF before approve NAME
ZD before approve NUMBER
OO before approve PERIOD
OO before attach
OO before attach DAY
OO before attach EVENT
OO before attach NAME
JT before cancel_item
OO before cancel_item BRANCH
JT before cancel_item DAY
OO before cancel_item ITEM
OO before cancel_item NUMBER
OO before cancel_item PERIOD
A] before cancel_meeting
MQ before cancel_meeting DAY
A] before cancel_meeting EVENT
OO before cancel_meeting NUMBER
NP before cancel_meeting PART
LR before cancel_meeting PERIOD
OO before cancel_meeting TIME
SK before check_in
[C before check_in DAY
GW before check_in EVENT
4j before check_in NAME
PN before check_in NUMBER
WG before check_in PART
QM before draw_spot_check
OO before draw_spot_check BRANCH
OO before draw_spot_check DAY
SK before draw_spot_check NUMBER
RL before draw_spot_check PERIOD
QM before export
OO before export BRANCH
SK before export DAY
RL before export EVENT
OO before export NAME
EY before export NUMBER
NP before export PERIOD
QM before extend_item
IU before extend_item BRANCH
JT before extend_item DAY
UI before extend_item ITEM
[C before extend_item LENGTH
\\B before extend_item NUMBER
MQ before extend_item PERIOD
IU before grade
MQ before grade BRANCH
OO before grade EVENT
IU before grade NUMBER
C[ before help
NP before help NUMBER
GW before leave
QM before leave BRANCH
HV before leave DAY
g7 before leave EVENT
YE before leave LENGTH
KS before leave NAME
GW before leave NUMBER
RL before leave PART
OO before leave PERIOD
i5 before log_activity
MQ before log_activity BRANCH
`> before log_activity DAY
SK before log_activity EVENT
d: before log_activity LENGTH
MQ before log_activity NAME
KS before log_activity NUMBER
YE before log_activity PART
GW before log_activity PERIOD
RL before log_activity TIME
OO before log_ballots
OO before log_ballots NAME
OO before log_ballots NUMBER
`> before log_dues
SK before log_dues BRANCH
XF before log_dues DAY
\\B before log_dues NAME
TJ before log_dues NUMBER
YE before log_dues PERIOD
OO before log_dues TIME
WG before log_meeting
@^ before log_meeting BRANCH
HV before log_meeting DAY
SK before log_meeting EVENT
LR before log_meeting LENGTH
=a before log_meeting NAME
LR before log_meeting NUMBER
OO before log_meeting PART
PN before log_meeting PERIOD
FX before log_meeting TIME
MQ before log_room
MQ before log_room BRANCH
MQ before log_room NUMBER
PN before log_study
MQ before log_study DAY
m1 before log_study EVENT
[C before log_study LENGTH
OO before log_study NAME
MQ before log_study NUMBER
HV before log_study PART
OO before log_study TIME
~  before log_talk
LR before log_talk DAY
RL before log_talk EVENT
VH before log_talk LENGTH
GW before log_talk NAME
VH before log_talk NUMBER
RL before log_talk PART
OO before log_talk PERIOD
IU before log_term
OO before log_term BRANCH
LR before log_term DAY
OO before log_term EVENT
OO before log_term NAME
NP before log_term NUMBER
@^ before make_up
OO before make_up BRANCH
\\B before make_up DAY
c; before make_up EVENT
ZD before make_up LENGTH
WG before make_up NAME
SK before make_up NUMBER
ZD before make_up PART
TJ before make_up PERIOD
FX before move_meeting
OO before move_meeting DAY
GW before move_meeting EVENT
OO before move_meeting LENGTH
OO before move_meeting NAME
RL before move_meeting NUMBER
NP before move_meeting PART
ZD before move_meeting PERIOD
JT before move_meeting TIME
UI before mute
QM before mute DAY
OO before mute NUMBER
QM before mute PERIOD
&x before notify
KS before notify BRANCH
OO before notify DAY
OO before notify EVENT
OO before notify ITEM
OO before notify LENGTH
EY before notify NAME
HV before notify NUMBER
OO before notify PART
OO before notify PERIOD
OO before notify TIME
EY before object_item
OO before object_item BRANCH
RL before object_item DAY
OO before object_item EVENT
UI before object_item ITEM
OO before object_item LENGTH
OO before object_item NAME
OO before object_item NUMBER
OO before object_item PERIOD
A] before open_inspection
PN before open_inspection BRANCH
LR before open_inspection DAY
OO before open_inspection NUMBER
NP before open_inspection PERIOD
FX before plan_item
OO before plan_item BRANCH
HV before plan_item DAY
OO before plan_item EVENT
MQ before plan_item ITEM
FX before plan_item NAME
OO before plan_item NUMBER
XF before plan_meeting
TJ before plan_meeting BRANCH
UI before plan_meeting DAY
C[ before plan_meeting EVENT
OO before plan_meeting LENGTH
KS before plan_meeting NAME
RL before plan_meeting NUMBER
^@ before plan_meeting PART
NP before plan_meeting PERIOD
TJ before plan_meeting TIME
IU before privacy
A] before query_calendar
EY before query_calendar DAY
UI before query_calendar EVENT
OO before query_calendar LENGTH
LR before query_calendar NAME
MQ before query_calendar NUMBER
OO before query_calendar PART
PN before query_calendar PERIOD
OO before query_calendar TIME
GW before query_gap
OO before query_gap BRANCH
GW before query_gap NUMBER
FX before query_gap PERIOD
OO before query_gap TIME
:d before query_items
LR before query_items BRANCH
MQ before query_items DAY
OO before query_items EVENT
SK before query_items ITEM
OO before query_items LENGTH
NP before query_items NUMBER
NP before query_items PERIOD
OO before query_items TIME
OO before query_material
OO before query_material EVENT
@^ before query_missing
a= before query_missing BRANCH
OO before query_missing DAY
KS before query_missing EVENT
OO before query_missing LENGTH
HV before query_missing NAME
KS before query_missing NUMBER
OO before query_missing PART
KS before query_missing PERIOD
8f before query_own
OO before query_own DAY
OO before query_own EVENT
OO before query_own LENGTH
IU before query_own NAME
MQ before query_own NUMBER
OO before query_own PART
LR before query_own PERIOD
YE before query_ranking
YE before query_ranking BRANCH
OO before query_ranking EVENT
OO before query_ranking NUMBER
OO before query_ranking PERIOD
IU before query_reminders
PN before query_reminders DAY
OO before query_reminders EVENT
OO before query_reminders PERIOD
<b before query_rule
OO before query_rule BRANCH
OO before query_rule DAY
GW before query_rule EVENT
OO before query_rule LENGTH
LR before query_rule NAME
@^ before query_rule NUMBER
OO before query_rule PART
OO before query_rule PERIOD
~  before query_standing
QM before query_standing BRANCH
GW before query_standing DAY
UI before query_standing EVENT
MQ before query_standing LENGTH
SK before query_standing NAME
TJ before query_standing NUMBER
SK before query_standing PART
XF before query_standing PERIOD
KS before query_standing TIME
TJ before query_term
TJ before query_term BRANCH
RL before query_term NUMBER
NP before query_term PERIOD
}! before query_todo
TJ before query_todo BRANCH
UI before query_todo DAY
KS before query_todo EVENT
NP before query_todo LENGTH
YE before query_todo NAME
OO before query_todo NUMBER
`> before query_todo PERIOD
EY before query_what_if
NP before query_what_if DAY
EY before query_what_if EVENT
OO before query_what_if ITEM
IU before query_what_if NUMBER
KS before query_what_if PERIOD
`> before read_standard
]A before read_standard NUMBER
OO before read_standard PERIOD
PN before reads question
PN before reads request
7g before reads statement
HV before refuse
JT before refuse BRANCH
QM before refuse DAY
OO before refuse EVENT
HV before refuse ITEM
OO before refuse LENGTH
UI before refuse NAME
PN before refuse NUMBER
OO before refuse PERIOD
RL before regrade_item
OO before regrade_item DAY
QM before regrade_item ITEM
OO before regrade_item LENGTH
OO before regrade_item NAME
PN before regrade_item NUMBER
OO before reopen_item
KS before reopen_item DAY
OO before reopen_item EVENT
WG before reopen_item ITEM
KS before reopen_item LENGTH
OO before reopen_item NAME
OO before reopen_item NUMBER
OO before reopen_item PERIOD
UI before return_item
NP before return_item BRANCH
NP before return_item DAY
YE before return_item ITEM
OO before return_item NAME
NP before return_item NUMBER
NP before return_item PERIOD
RL before revoke
ZD before revoke DAY
TJ before revoke EVENT
OO before revoke ITEM
OO before revoke LENGTH
OO before revoke NAME
OO before revoke NUMBER
OO before revoke PART
OO before revoke PERIOD
ZD before submit_item
NP before submit_item BRANCH
[C before submit_item DAY
^@ before submit_item EVENT
RL before submit_item ITEM
OO before submit_item LENGTH
LR before submit_item NAME
MQ before submit_item NUMBER
OO before submit_item PART
OO before submit_item PERIOD
c; before unmute
OO before unmute NAME
HV before verify_item
OO before verify_item BRANCH
LR before verify_item DAY
PN before verify_item EVENT
NP before verify_item ITEM
OO before verify_item NAME
KS before verify_item NUMBER
LR before verify_item PERIOD
NP before whoami
OO before whoami BRANCH
NP before whoami DAY
3k before whoami NAME
MQ before whoami NUMBER
`> before writes question
IU before writes request
NP before writes statement
ZD behind above -0.25
PN behind above -0.5
RL behind above 0.0
\\B behind above 0.25
YE behind above 0.5
PN behind above 0.75
XF behind above 1.0
FX behind acknowledge_item
NP behind acknowledge_item BRANCH
LR behind acknowledge_item DAY
OO behind acknowledge_item EVENT
OO behind acknowledge_item ITEM
OO behind acknowledge_item NAME
JT behind acknowledge_item NUMBER
DZ behind add_finding
JT behind add_finding BRANCH
MQ behind add_finding DAY
JT behind add_finding EVENT
IU behind add_finding LENGTH
OO behind add_finding NAME
OO behind add_finding NUMBER
OO behind add_finding PART
LR behind add_finding PERIOD
(v behind amend
OO behind amend DAY
FX behind amend EVENT
LR behind amend LENGTH
FX behind amend NAME
IU behind amend NUMBER
OO behind amend PART
OO behind amend PERIOD
OO behind amend TIME
ZD behind apply_star
SK behind apply_star BRANCH
\\B behind apply_star NUMBER
OO behind apply_star TIME
DZ behind approve
OO behind approve DAY
OO behind approve ITEM
OO behind approve LENGTH
c; behind approve NAME
JT behind approve NUMBER
OO behind approve PART
OO behind attach
OO behind attach EVENT
VH behind cancel_item
OO behind cancel_item BRANCH
NP behind cancel_item DAY
OO behind cancel_item EVENT
UI behind cancel_item ITEM
PN behind cancel_item NUMBER
NP behind cancel_meeting
NP behind cancel_meeting DAY
NP behind cancel_meeting EVENT
SK behind cancel_meeting NUMBER
MQ behind cancel_meeting PART
OO behind cancel_meeting PERIOD
@^ behind check_in
^@ behind check_in DAY
UI behind check_in EVENT
DZ behind check_in NAME
EY behind check_in NUMBER
UI behind draw_spot_check
OO behind draw_spot_check NAME
UI behind draw_spot_check NUMBER
UI behind export
OO behind export BRANCH
ZD behind export DAY
OO behind export EVENT
KS behind export NUMBER
KS behind export PERIOD
EY behind extend_item
OO behind extend_item BRANCH
NP behind extend_item DAY
OO behind extend_item EVENT
KS behind extend_item ITEM
_? behind extend_item LENGTH
OO behind extend_item NAME
PN behind extend_item NUMBER
OO behind extend_item PERIOD
OO behind extend_item TIME
KS behind grade
OO behind grade BRANCH
KS behind grade NUMBER
?_ behind help
OO behind help EVENT
OO behind help LENGTH
OO behind help NUMBER
DZ behind leave
RL behind leave BRANCH
^@ behind leave DAY
d: behind leave EVENT
VH behind leave LENGTH
UI behind leave NAME
VH behind leave NUMBER
IU behind leave PART
QM behind leave PERIOD
OO behind leave TIME
h6 behind log_activity
\\B behind log_activity BRANCH
RL behind log_activity DAY
f8 behind log_activity LENGTH
FX behind log_activity NAME
SK behind log_activity NUMBER
UI behind log_activity PART
HV behind log_activity PERIOD
NP behind log_activity TIME
i5 behind log_dues
VH behind log_dues BRANCH
VH behind log_dues DAY
UI behind log_dues NAME
KS behind log_dues NUMBER
]A behind log_dues PERIOD
WG behind log_meeting
NP behind log_meeting BRANCH
PN behind log_meeting DAY
_? behind log_meeting EVENT
PN behind log_meeting LENGTH
6h behind log_meeting NAME
JT behind log_meeting NUMBER
HV behind log_meeting PART
>` behind log_meeting PERIOD
OO behind log_meeting TIME
OO behind log_room
OO behind log_room NUMBER
;c behind log_study
RL behind log_study DAY
ZD behind log_study EVENT
>` behind log_study LENGTH
NP behind log_study NAME
NP behind log_study NUMBER
VH behind log_study PART
NP behind log_study TIME
~  behind log_talk
XF behind log_talk DAY
RL behind log_talk EVENT
SK behind log_talk LENGTH
WG behind log_talk NAME
WG behind log_talk NUMBER
OO behind log_talk PART
SK behind log_talk PERIOD
OO behind log_term
OO behind log_term DAY
KS behind make_up
^@ behind make_up DAY
c; behind make_up EVENT
EY behind make_up LENGTH
OO behind make_up NAME
C[ behind make_up NUMBER
NP behind make_up PART
OO behind make_up PERIOD
OO behind make_up TIME
NP behind move_meeting
NP behind move_meeting DAY
OO behind move_meeting EVENT
JT behind move_meeting LENGTH
OO behind move_meeting NAME
OO behind move_meeting NUMBER
NP behind move_meeting PART
SK behind move_meeting PERIOD
PN behind move_meeting TIME
p. behind mute
WG behind mute DAY
NP behind mute LENGTH
QM behind mute PERIOD
A] behind notify
UI behind notify BRANCH
OO behind notify DAY
MQ behind notify EVENT
OO behind notify LENGTH
OO behind notify NAME
IU behind notify NUMBER
OO behind notify TIME
DZ behind object_item
LR behind object_item BRANCH
_? behind object_item DAY
OO behind object_item EVENT
QM behind object_item ITEM
FX behind object_item NUMBER
LR behind object_item PERIOD
MQ behind open_inspection
OO behind open_inspection DAY
OO behind open_inspection NAME
OO behind open_inspection NUMBER
NP behind open_inspection PERIOD
WG behind plan_item
GW behind plan_item DAY
XF behind plan_item ITEM
WG behind plan_item NAME
OO behind plan_item NUMBER
VH behind plan_meeting
WG behind plan_meeting BRANCH
_? behind plan_meeting DAY
PN behind plan_meeting EVENT
LR behind plan_meeting LENGTH
QM behind plan_meeting NAME
UI behind plan_meeting NUMBER
[C behind plan_meeting PART
NP behind plan_meeting PERIOD
SK behind plan_meeting TIME
XF behind privacy
GW behind query_calendar
MQ behind query_calendar DAY
b< behind query_calendar EVENT
OO behind query_calendar LENGTH
B\\ behind query_calendar NUMBER
PN behind query_calendar PART
SK behind query_calendar PERIOD
OO behind query_calendar TIME
TJ behind query_gap
NP behind query_gap BRANCH
XF behind query_gap NUMBER
EY behind query_items
LR behind query_items BRANCH
OO behind query_items DAY
LR behind query_items ITEM
OO behind query_items LENGTH
OO behind query_items NUMBER
OO behind query_items PERIOD
OO behind query_material
?_ behind query_missing
TJ behind query_missing BRANCH
PN behind query_missing DAY
WG behind query_missing EVENT
OO behind query_missing LENGTH
GW behind query_missing NAME
OO behind query_missing NUMBER
IU behind query_missing PERIOD
IU behind query_own
OO behind query_own DAY
OO behind query_own LENGTH
OO behind query_own NAME
A] behind query_own NUMBER
_? behind query_own PERIOD
MQ behind query_ranking
SK behind query_ranking BRANCH
OO behind query_ranking NUMBER
OO behind query_ranking PERIOD
MQ behind query_reminders
OO behind query_reminders DAY
OO behind query_reminders NAME
)u behind query_rule
IU behind query_rule EVENT
A] behind query_rule LENGTH
MQ behind query_rule NAME
OO behind query_rule NUMBER
m1 behind query_standing
NP behind query_standing BRANCH
PN behind query_standing DAY
XF behind query_standing EVENT
YE behind query_standing LENGTH
_? behind query_standing NAME
YE behind query_standing NUMBER
OO behind query_standing PART
_? behind query_standing PERIOD
[C behind query_standing TIME
d: behind query_term
c; behind query_term BRANCH
OO behind query_term NAME
QM behind query_term NUMBER
_? behind query_todo
NP behind query_todo BRANCH
NP behind query_todo DAY
OO behind query_todo ITEM
SK behind query_todo LENGTH
LR behind query_todo NAME
FX behind query_todo NUMBER
OO behind query_todo PART
\\B behind query_todo PERIOD
OO behind query_todo TIME
PN behind query_what_if
OO behind query_what_if DAY
KS behind query_what_if EVENT
SK behind query_what_if ITEM
OO behind query_what_if NUMBER
OO behind query_what_if PERIOD
FX behind read_standard
[C behind reads question
OO behind reads request
A] behind reads statement
PN behind refuse
[C behind refuse DAY
OO behind refuse EVENT
MQ behind refuse ITEM
OO behind refuse LENGTH
[C behind refuse NAME
EY behind refuse NUMBER
LR behind refuse PERIOD
HV behind regrade_item
NP behind regrade_item DAY
OO behind regrade_item ITEM
KS behind regrade_item LENGTH
OO behind regrade_item NAME
JT behind regrade_item NUMBER
IU behind reopen_item
OO behind reopen_item BRANCH
PN behind reopen_item DAY
OO behind reopen_item EVENT
QM behind reopen_item ITEM
OO behind reopen_item LENGTH
ZD behind reopen_item NAME
MQ behind reopen_item NUMBER
LR behind reopen_item PERIOD
LR behind return_item
]A behind return_item DAY
OO behind return_item EVENT
TJ behind return_item ITEM
OO behind return_item LENGTH
OO behind return_item NAME
TJ behind return_item NUMBER
<b behind return_item PERIOD
OO behind return_item TIME
IU behind revoke
XF behind revoke DAY
YE behind revoke EVENT
OO behind revoke NAME
OO behind revoke NUMBER
OO behind revoke PART
OO behind revoke PERIOD
]A behind submit_item
IU behind submit_item DAY
UI behind submit_item EVENT
ZD behind submit_item ITEM
WG behind submit_item LENGTH
PN behind submit_item NAME
UI behind submit_item NUMBER
OO behind submit_item TIME
VH behind unmute
?_ behind verify_item
SK behind verify_item BRANCH
QM behind verify_item DAY
OO behind verify_item EVENT
PN behind verify_item ITEM
OO behind verify_item NUMBER
VH behind whoami
GW behind whoami NAME
XF behind whoami NUMBER
NP behind writes question
KS behind writes request
JT behind writes statement
r, both above -0.25
[C both above -0.5
f8 both above 0.0
\\B both above 0.25
SK both above 0.5
^@ both above 0.75
QM both above 1.0
OO cancel_item acknowledge_item
OO cancel_item add_finding
OO cancel_item draw_spot_check
OO cancel_item query_rule
OO cancel_item regrade_item
OO cancel_item return_item
OO cancel_item revoke
OO cancel_item verify_item
OO cancel_meeting approve
OO cancel_meeting export
OO cancel_meeting extend_item
OO cancel_meeting leave
NP cancel_meeting log_meeting
KS cancel_meeting move_meeting
IU cancel_meeting notify
OO cancel_meeting plan_meeting
OO cancel_meeting query_calendar
OO cancel_meeting query_ranking
OO cancel_meeting query_rule
LR cancel_meeting query_standing
OO cancel_meeting query_what_if
OO cancel_meeting revoke
OO cancel_meeting unmute
OO check_in acknowledge_item
JT check_in amend
OO check_in draw_spot_check
LR check_in help
h6 check_in leave
PN check_in log_activity
.p check_in log_meeting
NP check_in log_study
NP check_in make_up
^@ check_in mute
QM check_in notify
GW check_in plan_meeting
NP check_in privacy
YE check_in query_calendar
KS check_in query_missing
JT check_in query_own
QM check_in query_rule
DZ check_in query_todo
EY check_in read_standard
KS check_in revoke
NP check_in submit_item
YE check_in unmute
SK check_in whoami
MQ draw_spot_check add_finding
QM draw_spot_check export
NP draw_spot_check open_inspection
OO draw_spot_check query_missing
RL draw_spot_check query_ranking
\\B each its BRANCH
k3 each its DAY
j4 each its EVENT
j4 each its ITEM
KS each its LENGTH
a= each its NAME
LR each its NUMBER
\\B each its PART
MQ each its PERIOD
[C each its TIME
LR export add_finding
OO export amend
GW export check_in
OO export help
NP export log_dues
OO export log_meeting
RL export log_talk
NP export notify
OO export query_items
TJ export query_missing
OO export query_own
OO export query_ranking
OO export query_rule
OO export query_standing
OO export query_todo
OO export return_item
OO export revoke
OO export submit_item
OO export verify_item
FX extend_item approve
OO extend_item export
OO extend_item leave
OO extend_item log_meeting
OO extend_item notify
QM extend_item object_item
QM extend_item plan_item
OO extend_item plan_meeting
ZD extend_item query_calendar
OO extend_item query_rule
MQ extend_item query_standing
OO extend_item query_todo
LR extend_item refuse
OO extend_item return_item
OO extend_item submit_item
MQ grade add_finding
OO grade amend
OO grade query_missing
OO grade query_ranking
OO grade query_rule
OO grade query_standing
OO help add_finding
OO help cancel_item
PN help leave
NP help log_activity
NP help log_meeting
OO help log_study
JT help make_up
OO help query_rule
MQ help query_standing
OO help query_todo
OO help revoke
OO leave add_finding
NP leave amend
EY leave approve
OO leave cancel_meeting
RL leave check_in
JT leave extend_item
WG leave help
MQ leave log_activity
JT leave log_meeting
MQ leave log_study
MQ leave make_up
OO leave move_meeting
a= leave mute
IU leave notify
HV leave plan_meeting
NP leave privacy
HV leave query_calendar
NP leave query_own
NP leave query_rule
NP leave query_standing
NP leave query_todo
LR leave query_what_if
FX leave refuse
KS leave revoke
a= leave submit_item
OO leave verify_item
OO log_activity acknowledge_item
OO log_activity add_finding
KS log_activity amend
LR log_activity check_in
OO log_activity draw_spot_check
LR log_activity export
OO log_activity extend_item
OO log_activity grade
MQ log_activity help
XF log_activity leave
TJ log_activity log_dues
ZD log_activity log_meeting
EY log_activity log_study
SK log_activity log_talk
OO log_activity make_up
[C log_activity plan_meeting
OO log_activity query_calendar
DZ log_activity query_missing
GW log_activity query_own
NP log_activity query_rule
KS log_activity query_standing
WG log_activity query_todo
OO log_activity return_item
NP log_activity revoke
`> log_activity submit_item
OO log_activity verify_item
OO log_ballots regrade_item
MQ log_dues acknowledge_item
MQ log_dues add_finding
OO log_dues amend
QM log_dues apply_star
OO log_dues extend_item
NP log_dues help
UI log_dues leave
TJ log_dues log_activity
TJ log_dues log_meeting
SK log_dues log_talk
UI log_dues notify
JT log_dues query_missing
OO log_dues query_rule
]A log_dues query_standing
JT log_dues query_todo
OO log_dues return_item
>` log_dues submit_item
OO log_meeting acknowledge_item
OO log_meeting add_finding
B\\ log_meeting amend
TJ log_meeting apply_star
@^ log_meeting approve
OO log_meeting attach
OO log_meeting cancel_meeting
GW log_meeting check_in
OO log_meeting draw_spot_check
OO log_meeting export
OO log_meeting extend_item
OO log_meeting grade
TJ log_meeting help
7g log_meeting leave
IU log_meeting log_activity
XF log_meeting log_dues
MQ log_meeting log_study
_? log_meeting log_talk
LR log_meeting make_up
SK log_meeting move_meeting
XF log_meeting notify
OO log_meeting object_item
LR log_meeting plan_item
QM log_meeting plan_meeting
KS log_meeting query_calendar
OO log_meeting query_gap
LR log_meeting query_missing
IU log_meeting query_own
OO log_meeting query_ranking
;c log_meeting query_rule
e9 log_meeting query_standing
VH log_meeting query_term
g7 log_meeting query_todo
OO log_meeting query_what_if
LR log_meeting refuse
OO log_meeting return_item
OO log_meeting revoke
`> log_meeting submit_item
OO log_meeting whoami
OO log_room add_finding
MQ log_room grade
NP log_study amend
GW log_study check_in
NP log_study grade
B\\ log_study help
UI log_study leave
OO log_study log_activity
KS log_study log_meeting
OO log_study make_up
^@ log_study mute
OO log_study notify
IU log_study query_calendar
IU log_study query_own
OO log_study query_rule
OO log_study query_standing
OO log_study submit_item
OO log_study unmute
`> log_study whoami
OO log_talk amend
OO log_talk approve
LR log_talk export
MQ log_talk help
OO log_talk leave
TJ log_talk log_activity
OO log_talk log_dues
WG log_talk log_meeting
OO log_talk notify
XF log_talk plan_meeting
OO log_talk query_missing
OO log_talk query_rule
i5 log_talk query_standing
^@ log_talk query_todo
HV log_talk reopen_item
OO log_talk revoke
IU log_talk submit_item
OO log_term leave
OO log_term plan_meeting
OO log_term query_rule
IU log_term submit_item
NP make_up acknowledge_item
OO make_up amend
a= make_up check_in
EY make_up extend_item
OO make_up grade
OO make_up help
VH make_up leave
LR make_up log_meeting
;c make_up log_study
JT make_up mute
OO make_up notify
OO make_up object_item
NP make_up privacy
TJ make_up query_calendar
OO make_up query_items
KS make_up query_missing
d: make_up query_own
OO make_up query_ranking
NP make_up query_rule
OO make_up query_standing
NP make_up query_todo
OO make_up refuse
OO make_up regrade_item
HV make_up return_item
OO make_up revoke
JT make_up submit_item
OO make_up unmute
IU make_up verify_item
MQ move_meeting amend
XF move_meeting approve
UI move_meeting cancel_meeting
OO move_meeting extend_item
OO move_meeting help
HV move_meeting leave
OO move_meeting log_meeting
OO move_meeting notify
KS move_meeting plan_item
FX move_meeting plan_meeting
OO move_meeting query_calendar
OO move_meeting query_rule
OO move_meeting query_standing
OO move_meeting refuse
OO move_meeting reopen_item
OO mute add_finding
OO mute check_in
QM mute leave
[C mute make_up
OO mute notify
MQ mute query_calendar
HV mute unmute
OO notify add_finding
OO notify approve
IU notify cancel_meeting
SK notify export
LR notify help
IU notify leave
KS notify log_dues
OO notify log_meeting
OO notify make_up
FX notify move_meeting
;c notify plan_meeting
JT notify query_calendar
OO notify query_gap
LR notify query_items
OO notify query_material
]A notify query_missing
OO notify query_own
MQ notify query_reminders
OO notify query_rule
OO notify query_todo
NP notify refuse
OO notify return_item
OO notify submit_item
OO notify verify_item
\\B object_item acknowledge_item
KS object_item amend
OO object_item apply_star
NP object_item approve
OO object_item cancel_item
OO object_item draw_spot_check
OO object_item export
IU object_item extend_item
OO object_item help
OO object_item log_meeting
OO object_item move_meeting
SK object_item plan_item
NP object_item query_items
OO object_item query_rule
GW object_item query_standing
OO object_item refuse
OO object_item reopen_item
OO object_item return_item
OO object_item revoke
HV object_item submit_item
OO object_item verify_item
NP open_inspection add_finding
OO open_inspection cancel_item
YE open_inspection draw_spot_check
OO open_inspection export
OO open_inspection help
HV open_inspection log_dues
OO open_inspection notify
OO open_inspection object_item
MQ open_inspection query_items
EY open_inspection query_missing
PN open_inspection query_ranking
OO open_inspection query_rule
OO open_inspection query_standing
LR open_inspection query_todo
OO plan_item add_finding
LR plan_item extend_item
OO plan_item help
OO plan_item leave
LR plan_item mute
SK plan_item object_item
OO plan_item open_inspection
OO plan_item query_calendar
OO plan_item query_items
OO plan_item return_item
IU plan_item submit_item
OO plan_meeting add_finding
JT plan_meeting amend
OO plan_meeting cancel_meeting
OO plan_meeting check_in
OO plan_meeting extend_item
OO plan_meeting help
JT plan_meeting leave
RL plan_meeting log_activity
RL plan_meeting log_dues
3k plan_meeting log_meeting
OO plan_meeting log_study
EY plan_meeting log_talk
OO plan_meeting make_up
IU plan_meeting move_meeting
DZ plan_meeting notify
OO plan_meeting plan_item
OO plan_meeting query_calendar
NP plan_meeting query_items
NP plan_meeting query_missing
OO plan_meeting query_ranking
LR plan_meeting query_rule
k3 plan_meeting query_standing
PN plan_meeting query_term
c; plan_meeting query_todo
OO plan_meeting query_what_if
WG plan_meeting revoke
e9 plan_meeting submit_item
OO privacy export
KS privacy help
OO privacy leave
OO privacy make_up
OO privacy query_own
OO privacy query_rule
OO privacy query_todo
OO query_calendar amend
OO query_calendar cancel_meeting
OO query_calendar check_in
MQ query_calendar help
IU query_calendar leave
OO query_calendar log_activity
OO query_calendar log_meeting
OO query_calendar log_study
OO query_calendar make_up
NP query_calendar move_meeting
NP query_calendar mute
OO query_calendar notify
OO query_calendar open_inspection
NP query_calendar plan_meeting
NP query_calendar privacy
LR query_calendar query_missing
\\B query_calendar query_own
C[ query_calendar query_rule
OO query_calendar query_standing
OO query_calendar query_todo
OO query_calendar query_what_if
OO query_calendar return_item
OO query_calendar submit_item
OO query_calendar unmute
OO query_gap apply_star
OO query_gap notify
SK query_gap query_items
OO query_gap query_missing
FX query_gap query_own
OO query_gap query_rule
LR query_gap query_standing
OO query_gap query_todo
GW query_items acknowledge_item
OO query_items add_finding
OO query_items amend
OO query_items cancel_item
MQ query_items export
OO query_items extend_item
OO query_items help
OO query_items notify
NP query_items object_item
OO query_items plan_item
LR query_items query_calendar
OO query_items query_gap
OO query_items query_missing
SK query_items query_own
OO query_items query_ranking
OO query_items query_rule
GW query_items query_standing
MQ query_items query_todo
OO query_items query_what_if
OO query_items refuse
OO query_items regrade_item
NP query_items reopen_item
OO query_items return_item
OO query_items submit_item
MQ query_items unmute
OO query_items verify_item
OO query_items whoami
OO query_missing add_finding
OO query_missing amend
OO query_missing approve
OO query_missing check_in
NP query_missing export
OO query_missing help
OO query_missing leave
KS query_missing log_dues
OO query_missing log_meeting
OO query_missing make_up
NP query_missing mute
PN query_missing notify
OO query_missing plan_meeting
OO query_missing query_calendar
MQ query_missing query_items
OO query_missing query_own
OO query_missing query_ranking
OO query_missing query_rule
LR query_missing query_standing
OO query_missing query_todo
NP query_missing refuse
OO query_missing regrade_item
OO query_missing return_item
OO query_missing revoke
MQ query_missing submit_item
OO query_missing whoami
OO query_own amend
OO query_own check_in
GW query_own help
OO query_own leave
OO query_own log_meeting
OO query_own log_study
NP query_own make_up
OO query_own mute
OO query_own notify
OO query_own object_item
OO query_own plan_meeting
OO query_own privacy
MQ query_own query_calendar
OO query_own query_gap
QM query_own query_items
OO query_own query_material
OO query_own query_missing
OO query_own query_rule
TJ query_own query_standing
GW query_own query_todo
NP query_own revoke
DZ query_own whoami
OO query_ranking draw_spot_check
OO query_ranking export
OO query_ranking log_meeting
OO query_ranking query_gap
OO query_ranking query_items
YE query_ranking query_missing
OO query_ranking query_standing
OO query_ranking verify_item
OO query_reminders acknowledge_item
OO query_reminders help
MQ query_reminders notify
PN query_reminders query_missing
OO query_reminders query_todo
OO query_reminders unmute
OO query_rule acknowledge_item
OO query_rule add_finding
OO query_rule amend
NP query_rule apply_star
OO query_rule approve
OO query_rule cancel_meeting
JT query_rule check_in
OO query_rule draw_spot_check
OO query_rule export
OO query_rule extend_item
MQ query_rule help
LR query_rule leave
OO query_rule log_activity
OO query_rule log_dues
NP query_rule log_meeting
OO query_rule log_study
NP query_rule log_talk
RL query_rule make_up
OO query_rule notify
EY query_rule object_item
OO query_rule open_inspection
NP query_rule plan_meeting
OO query_rule privacy
OO query_rule query_calendar
OO query_rule query_gap
OO query_rule query_items
OO query_rule query_missing
OO query_rule query_own
OO query_rule query_ranking
NP query_rule query_standing
TJ query_rule query_term
MQ query_rule query_todo
OO query_rule query_what_if
OO query_rule read_standard
OO query_rule refuse
OO query_rule regrade_item
OO query_rule return_item
OO query_rule revoke
OO query_rule submit_item
OO query_rule verify_item
OO query_rule whoami
OO query_standing acknowledge_item
OO query_standing add_finding
MQ query_standing amend
QM query_standing apply_star
OO query_standing draw_spot_check
OO query_standing export
OO query_standing extend_item
OO query_standing grade
C[ query_standing help
^@ query_standing log_activity
YE query_standing log_dues
c; query_standing log_meeting
OO query_standing log_room
a= query_standing log_talk
GW query_standing object_item
`> query_standing plan_meeting
NP query_standing query_calendar
OO query_standing query_gap
MQ query_standing query_items
NP query_standing query_missing
A] query_standing query_own
JT query_standing query_ranking
OO query_standing query_rule
QM query_standing query_term
\\B query_standing query_todo
OO query_standing regrade_item
OO query_standing reopen_item
PN query_standing submit_item
OO query_standing verify_item
OO query_term plan_meeting
MQ query_term query_calendar
OO query_term query_rule
TJ query_term query_standing
NP query_todo apply_star
OO query_todo approve
MQ query_todo cancel_meeting
OO query_todo check_in
HV query_todo export
OO query_todo leave
[C query_todo log_activity
XF query_todo log_dues
a= query_todo log_meeting
YE query_todo log_talk
KS query_todo notify
`> query_todo plan_meeting
JT query_todo query_items
RL query_todo query_missing
]A query_todo query_standing
MQ query_todo query_term
KS query_todo refuse
KS query_todo revoke
RL query_todo submit_item
OO query_what_if plan_meeting
OO query_what_if query_gap
OO query_what_if query_rule
EY query_what_if query_standing
LR read_standard acknowledge_item
ZD read_standard apply_star
OO read_standard mute
EY read_standard query_own
RL read_standard query_rule
OO read_standard query_standing
RL read_standard query_todo
OO read_standard refuse
OO refuse add_finding
^@ refuse approve
LR refuse extend_item
OO refuse leave
NP refuse log_study
OO refuse move_meeting
LR refuse notify
OO refuse object_item
LR refuse plan_meeting
OO refuse query_rule
NP refuse query_standing
KS refuse query_todo
NP refuse return_item
OO refuse revoke
LR refuse submit_item
OO refuse verify_item
OO regrade_item amend
PN regrade_item cancel_item
OO regrade_item object_item
OO reopen_item add_finding
OO reopen_item cancel_item
OO reopen_item export
TJ reopen_item regrade_item
OO reopen_item return_item
OO reopen_item submit_item
OO reopen_item unmute
OO return_item add_finding
OO return_item amend
OO return_item draw_spot_check
MQ return_item export
NP return_item extend_item
RL return_item notify
OO return_item object_item
OO return_item query_items
OO return_item query_rule
OO return_item refuse
OO return_item regrade_item
TJ return_item reopen_item
OO return_item revoke
NP return_item submit_item
SK return_item verify_item
OO revoke acknowledge_item
NP revoke amend
OO revoke cancel_item
PN revoke check_in
OO revoke export
OO revoke help
OO revoke leave
OO revoke log_activity
UI revoke log_meeting
VH revoke log_study
MQ revoke log_talk
OO revoke make_up
OO revoke plan_meeting
NP revoke privacy
MQ revoke query_calendar
OO revoke query_items
OO revoke query_own
OO revoke query_rule
IU revoke query_todo
OO revoke regrade_item
OO revoke reopen_item
OO revoke return_item
OO revoke submit_item
OO revoke unmute
MQ submit_item acknowledge_item
OO submit_item amend
LR submit_item apply_star
OO submit_item cancel_item
OO submit_item check_in
NP submit_item export
WG submit_item extend_item
QM submit_item leave
HV submit_item log_activity
\\B submit_item log_dues
j4 submit_item log_meeting
RL submit_item log_talk
HV submit_item make_up
OO submit_item notify
TJ submit_item object_item
NP submit_item plan_item
NP submit_item plan_meeting
OO submit_item query_calendar
JT submit_item query_gap
RL submit_item query_items
OO submit_item query_rule
<b submit_item query_standing
RL submit_item query_todo
OO submit_item query_what_if
OO submit_item refuse
OO submit_item regrade_item
LR submit_item reopen_item
OO submit_item return_item
OO submit_item revoke
GW submit_item verify_item
KS unmute log_meeting
OO unmute mute
QM unmute query_calendar
g7 unmute query_own
PN unmute query_todo
MQ verify_item acknowledge_item
OO verify_item add_finding
OO verify_item amend
OO verify_item approve
OO verify_item cancel_item
OO verify_item export
OO verify_item grade
OO verify_item query_gap
OO verify_item query_items
C[ verify_item query_standing
NP verify_item query_todo
OO verify_item query_what_if
OO verify_item regrade_item
PN verify_item reopen_item
ZD verify_item return_item
OO verify_item revoke
OO verify_item submit_item
OO whoami check_in
a= whoami help
HV whoami leave
NP whoami log_meeting
OO whoami privacy
MQ whoami query_calendar
OO whoami query_items
PN whoami query_own
LR whoami query_rule
OO whoami query_term
:d |
OO 签 |
OO/1 |
KS/|
HV0 |
OO0/|
OO01，|
OO03 |
OO03，|
OO04，|
OO06，|
IU0。|
OO0了，|
HV0到，|
OO0嘛，|
KS0讲，|
OO0），|
IU0，|
NP0；|
JT1 |
OO12 |
OO12，|
EY1。|
OO1的，|
JT1，|
@^2 |
OO2/|
HV23，|
OO26，|
VH27，|
?_2。|
OO2了，|
OO2哈，|
OO2嘛，|
DZ2换到|
GW2，|
OO2？|
EY3 |
KS32 |
NP32，|
NP35，|
OO35；|
MQ36 |
HV36/|
MQ36，|
OO37，|
]A3。|
OO3了，|
OO3到|
OO3吧，|
OO3的 |
OO3的，|
OO3退，|
A]3，|
OO3；|
OO3？|
MQ4 |
OO42 |
OO42，|
OO4开，|
OO4比，|
OO4的，|
MQ4，|
OO52 |
OO52，|
MQ5，|
OO5；|
MQ6 |
HV6/|
IU62，|
KS6吧，|
\\B6开，|
LR6，|
WG7 |
?_7/|
PN7|
LR7。|
OO7了，|
OO7的，|
QM7！|
PN7，|
OO7；|
LR7？|
A]8 |
OO8/|
OO82，|
OO8。|
MQ8个 |
JT8个，|
QM8串，|
DZ8了，|
OO8人 |
LR8人。|
PN8人，|
OO8人；|
QM8份，|
UI8位，|
OO8分。|
SK8分，|
OO8到，|
OO8半，|
XF8句，|
OO8名，|
OO8啊，|
GW8回，|
OO8堆，|
OO8声 |
SK8声，|
OO8天，|
OO8头，|
FX8实，|
OO8届，|
NP8年，|
UI8星 |
OO8星。|
>`8星，|
OO8月，|
OO8有，|
HV8条，|
OO8楼/|
RL8楼，|
OO8次 |
OO8次/|
OO8次，|
JT8比，|
OO8眼，|
OO8票 |
MQ8票，|
OO8组，|
OO8节，|
OO8讲，|
LR8遍，|
OO8页，|
UI8，|
OO8；|
GW9 |
LR9，|
f8>也
`>>再
YE>又
XF>另
A]>就
_?>还
SK>都
VH>顺
OOd，|
OOe |
OOm |
OOve |
OO|+
JT|0
OO|0 
OO|0 0
OO|00
OO|000
XF|02
XF|02请
MQ|03
OO|032
UI|03请
OO|0、
OO|0、0
^@|0不
OO|0不在
OO|0不是
C[|0主
C[|0主持
OO|0主讲
KS|0也
OO|0产
OO|0产假
LR|0休
LR|0休假
OO|0休年
OO|0住
OO|0住院
OO|0假
KS|0出
KS|0出差
GW|0到
IU|0到了
MQ|0到，
KS|0去
OO|0发
HV|0和
HV|0和0
OO|0嗓
OO|0嗓子
RL|0在
RL|0在路
JT|0培
JT|0培训
OO|0堵
MQ|0已
MQ|0已经
OO|0年
OO|0年假
NP|0开
NP|0开庭
WG|0无
WG|0无故
OO|0是
LR|0来
OO|0没
OO|0没来
OO|0病
OO|0病假
OO|0病，
\\B|0的
RL|0的不
OO|0的请
OO|0缺
OO|0缺席
OO|0补
OO|0补学
SK|0让
SK|0让我
OO|0记
OO|0记录
HV|0讲
OO|0讲了
OO|0讲的
OO|0说
OO|0说那
DZ|0请
OO|0请了
OO|0请假
HV|0请婚
JT|0请病
LR|0负
LR|0负责
HV|0还
OO|0还在
OO|0还是
RL|0这
OO|0迟
OO|0迟到
PN|0那
PN|0那个
MQ|0陪
OO|0领
OO|0领学
OO|0（
OO|0，
OO|0，到
UI|1
OO|1 
OO|12
OO|13
VH|14
JT|142
HV|18
HV|18个
PN|19
OO|1党
OO|1党费
TJ|1分
TJ|1分数
OO|1制
OO|1制度
OO|1去
OO|1去了
A]|1呢
RL|1哪
FX|1哪几
OO|1就
QM|1报
OO|1换
OO|1换届
OO|1整
OO|1整改
OO|1有
QM|1申
QM|1申报
QM|1的
NP|1签
NP|1签收
OO|1请
OO|1请假
OO|1还
MQ|1都
OO|1都算
TJ|1，
TJ|2
XF|2 
QM|2 8
OO|2 主
ZD|2 应
WG|23
OO|236
FX|28
JT|28个
SK|28人
EY|2。
NP|2不
OO|2也
OO|2也开
OO|2内
OO|2内容
b<|2去
OO|2取
OO|2取消
OO|2就
OO|2就不
OO|2开
OO|2往
JT|2我
OO|2我不
OO|2我们
NP|2挪
NP|2挪到
NP|2改
NP|2改到
NP|2时
NP|2时间
OO|2是
OO|2是5
OO|2没
OO|2没开
FX|2照
OO|2的
JT|2签
JT|2签到
KS|2缺
KS|2缺席
OO|2能
OO|2能不
OO|2要
OO|2要表
OO|2记
OO|2记录
TJ|2请
TJ|2请假
PN|2那
OO|2那个
OO|2那天
RL|2那条
NP|2那项
C[|2，
OO|2，0
OO|2，3
C[|2，6
QM|2，8
OO|2，到
NP|2，议
RL|3
@^|3 
OO|3 0
OO|3 2
LR|3 6
OO|3 8
OO|3 |
VH|30
SK|32
UI|32 
QM|328
OO|32不
OO|32到
OO|32取
SK|32在
^@|32已
IU|32应
PN|32我
PN|32来
OO|32要
OO|32请
KS|32，
OO|33
OO|33请
LR|35
TJ|352
OO|358
EY|35上
OO|35在
TJ|35开
RL|35我
UI|35的
KS|35，
;c|36
OO|36 
IU|362
OO|36再
A]|36咱
PN|36开
GW|36，
IU|37
DZ|38
FX|38个
OO|3、
OO|3、3
QM|3。
JT|3上
JT|3上2
c;|3不
ZD|3不是
JT|3之
JT|3之前
QM|3也
OO|3也别
MQ|3交
OO|3人
OO|3以
OO|3以前
>`|3先
NP|3再
OO|3再开
SK|3出
SK|3出差
OO|3别
OO|3别再
OO|3到
OO|3到期
OO|3前
OO|3前交
OO|3前完
OO|3前把
OO|3前改
OO|3前整
OO|3前补
OO|3午
OO|3去
GW|3吧
JT|3吧，
TJ|3和
OO|3在
OO|3在社
OO|3学
GW|3完
GW|3完成
RL|3就
OO|3就整
PN|3开
JT|3开2
RL|3开会
OO|3开的
TJ|3得
QM|3我
WG|3我们
OO|3我和
OO|3我在
OO|3我是
NP|3我要
OO|3我请
]A|3整
LR|3整改
C[|3早
OO|3早2
OO|3是
OO|3是2
HV|3晚
OO|3晚把
OO|3机
_?|3来
OO|3照
QM|3的
NP|3的2
OO|3的会
PN|3的假
OO|3的课
KS|3的，
YE|3签
YE|3签到
OO|3算
OO|3给
OO|3给他
VH|3自
OO|3至
OO|3至3
OO|3行
OO|3行不
EY|3补
VH|3要
VH|3要出
OO|3要我
OO|3讲
PN|3请
VH|3请假
PN|3谁
PN|3谁没
OO|3起
OO|3跟
OO|3还
OO|3还在
OO|3这
_?|3那
XF|3那个
WG|3那堂
NP|3那天
OO|3那次
OO|3那节
JT|3重
1m|3，
OO|3，3
OO|3，6
OO|3，7
OO|3，8
OO|3，地
OO|3，我
HV|3，那
QM|4
OO|4 
PN|41
PN|42
OO|42我
OO|42没
OO|42缺
JT|4党
IU|4党建
PN|4党费
PN|4别
KS|4去
KS|4去看
OO|4又
GW|4我
OO|4我们
NP|4我还
QM|4提
QM|4提醒
OO|4最
OO|4最后
XF|4有
[C|4有啥
OO|4没
`>|4的
QM|4的2
SK|4的党
OO|4的记
OO|4的，
OO|4要
IU|4谁
OO|4还
OO|4还是
OO|4还有
OO|4那
OO|4那个
KS|4，
RL|5
PN|52
SK|5我
B\\|5的
B\\|5的2
NP|6
OO|6开
NP|6，
OO|6，0
OO|6，8
OO|6，先
OO|7
OO|7 
OO|78
OO|7。
OO|7内
OO|7内补
LR|7出
LR|7出头
JT|7前
OO|7改
OO|7改完
OO|7整
OO|7整改
OO|7的
OO|7的事
OO|7重
OO|7重开
HV|7，
OO|7，3
OO|7，8
KS|7，学
OO|7，我
OO|7，收
LR|7，讲
MQ|8
OO|8 
UI|8-
UI|8-8
XF|8.
RL|8.9
[C|8、
RL|8、3
HV|8、参
OO|8、时
C[|8个
OO|8个不
RL|8个人
OO|8个党
OO|8个到
OO|8个同
OO|8个名
OO|8个在
OO|8个委
OO|8个应
OO|8个支
OO|8个方
B\\|8个来
OO|8个没
OO|8个组
OO|8个老
OO|8个腿
OO|8个请
OO|8个都
NP|8个，
@^|8人
TJ|8人全
OO|8人出
OO|8人到
LR|8人参
OO|8人实
HV|8人应
NP|8人来
OO|8人都
KS|8人，
OO|8位
LR|8分
PN|8到
PN|8到8
OO|8句
OO|8句话
SK|8号
QM|8号完
OO|8号法
OO|8同
OO|8同意
OO|8名
OO|8名党
OO|8年
KS|8应
OO|8应8
OO|8张
JT|8星
OO|8星有
OO|8星汇
NP|8星还
IU|8条
GW|8楼
GW|8楼会
HV|8次
HV|8次性
NP|8票
OO|8票全
NP|8票同
OO|8票弃
i5|8组
JT|8组2
RL|8组3
JT|8组4
OO|8组8
OO|8组的
g7|9
PN|9 
OO|9不
LR|9不行
RL|9不认
TJ|9也
OO|9作
OO|9作废
MQ|9可
MQ|9可以
OO|9处
OO|9处理
DZ|9完
DZ|9完成
PN|9已
PN|9已经
KS|9延
OO|9延到
KS|9延期
OO|9异
OO|9异议
c;|9我
OO|9我们
]A|9我弄
IU|9改
EY|9改好
OO|9改成
OO|9材
OO|9材料
OO|9由
OO|9由0
OO|9申
OO|9申请
OO|9签
OO|9签收
WG|9让
WG|9让0
UI|9过
UI|9退
UI|9退回
HV|9通
HV|9通过
OO|9验
OO|9验收
OO|9，
OO|A
OO|A0
OO|A04
OO|B
OO|B0
OO|C
OO|C0
OO|C04
OO|D
OO|D0
OO|D01
OO|E
OO|E0
OO|E04
OO|c
VH|一
[C|一共
^@|一共几
JT|一般
OO|一般8
OO|一般。
OO|一般问
NP|一般，
OO|一起
\\B|上
\\B|上回
PN|上次
OO|上次那
OO|上面
QM|下
JT|下8
KS|下8个
OO|下回
OO|下回2
VH|下次
VH|下次2
OO|下班
B\\|不
OO|不予
OO|不准
OO|不去
OO|不去了
OO|不合
TJ|不同
TJ|不同意
NP|不对
NP|不对，
OO|不开
OO|不归
HV|不批
KS|不批，
NP|不是
OO|不是2
NP|不是3
OO|不是7
OO|不是8
OO|不是他
OO|不是我
OO|不是支
VH|不用
MQ|不算
MQ|不能
OO|不能算
OO|不行
OO|不认
NP|不过
NP|与
NP|与3
OO|与其
OO|专
NP|严
NP|严重
OO|严重，
OO|中
OO|中间
NP|为
NP|为什
NP|为什么
HV|主
OO|主持
OO|主持0
OO|主要
OO|主要是
JT|主讲
JT|主讲0
OO|主讲人
OO|主讲：
MQ|主题
OO|主题“
MQ|主题是
OO|举
NP|之
NP|之前
KS|也
KS|也算
OO|予
OO|予以
OO|予以撤
OO|事
NP|交
OO|交整
OO|交整改
WG|人
OO|人不
OO|人家
VH|人数
NP|人齐
OO|人齐，
RL|什
RL|什么
RL|什么时
OO|今
LR|从
NP|从6
MQ|从哪
FX|他
OO|他们
OO|他们3
OO|他们5
OO|他是
OO|他给
OO|他给我
OO|他讲
RL|以
RL|以后
OO|任
OO|任期
QM|休
?_|会
OO|会上
OO|会上定
OO|会上的
NP|会不
NP|会不会
OO|会后
HV|会后开
VH|会后我
OO|会少
OO|会少多
OO|会开
NP|会扣
OO|会掉
C[|会议
OO|会议室
GW|会议由
TJ|会议记
FX|会议通
NP|但
OO|但是
OO|余
OO|作
OO|作为
OO|作废
OO|作废吧
RL|你
JT|你们
OO|你先
HV|你再
SK|你再催
OO|你别
MQ|你发
B\\|你帮
B\\|你帮我
OO|你把
MQ|你看
MQ|你看看
OO|你给
OO|你给我
OO|你说
OO|你那
UI|你都
OO|依
OO|依据
RL|信
RL|信息
RL|信息中
LR|俺
OO|俺没
OO|俺还
OO|俺还有
SK|借
OO|值
OO|值班
JT|假
OO|假不
OO|假先
OO|假先请
JT|假如
OO|假条
OO|假条啊
]A|催
KS|催他
KS|催他们
KS|先
OO|先把
OO|先理
OO|先理8
OO|先给
OO|先给我
NP|先记
NP|先记志
MQ|先锋
OO|先锋创
MQ|光
MQ|光说
SK|党
UI|党务
UI|党务公
B\\|党员
OO|党员名
B\\|党员承
OO|党员活
RL|党小
OO|党校
VH|党费
OO|党费 
FX|党费台
IU|党费收
NP|党费那
KS|入
KS|入一
KS|入一下
KS|全
KS|全交
PN|全到
OO|全勤
OO|全支
OO|全支部
OO|全程
OO|全部
OO|全院
OO|全齐
OO|八
MQ|公
MQ|公示
OO|共
HV|其
OO|其他
OO|其他都
LR|其余
LR|其余8
KS|其实
MQ|其实是
OO|具
OO|具体
LR|内
LR|内容
OO|内容是
OO|冇
OO|冇得
`>|再
MQ|再帮
MQ|再帮我
SK|再把
OO|再报
OO|再抽
OO|再抽8
YE|再看
YE|再看看
PN|再给
OO|写
OO|写得
OO|写成
OO|写的
OO|写进
OO|写进问
JT|决
NP|决定
OO|决议
OO|准
OO|准了
LR|几
OO|几个
RL|几分
OO|几号
JT|几条
OO|凡
OO|凡是
OO|凡是等
JT|出
UI|出差
OO|出席
PN|分
OO|分会
JT|分支
JT|分支部
OO|分数
OO|分数会
OO|分能
OO|分能回
UI|刑
UI|刑8
UI|刑8庭
LR|列
LR|列一
LR|列一下
OO|列入
OO|列入问
OO|列席
OO|列席8
OO|列给
OO|列给我
NP|刚
JT|刚刚
NP|刚才
NP|刚才那
TJ|刚散
OO|删
OO|删了
OO|删了吧
OO|删掉
C[|别
NP|别人
HV|别再
NP|别又
MQ|别的
KS|别给
KS|别给我
[C|到
OO|到3
OO|到8
OO|到8 
OO|到8个
^@|到了
OO|到了8
OO|到会
OO|到会8
XF|到底
OO|到课
OO|制
OO|制度
OO|制度上
OO|制度执
OO|前
MQ|剩
OO|剩下
OO|剩下8
OO|办
TJ|加
TJ|加上
OO|加起
OO|加起来
OO|卫
OO|卫东
OO|卫东参
JT|压
GW|压在
GW|压在我
KS|原
KS|原因
OO|原定
OO|原定3
SK|原本
KS|原来
OO|原来那
B\\|去
OO|去掉
DZ|去的
DZ|去的敬
OO|去的方
MQ|参
MQ|参加
OO|参加8
MQ|参加了
OO|参加，
OO|又
FX|反
OO|反对
OO|反对8
IU|反正
FX|发
MQ|发一
MQ|发一下
OO|发展
OO|发展对
OO|变
OO|变多
OO|变多少
b<|另
^@|另外
OO|另外1
OO|另外3
OO|另外4
NP|另外8
]A|另外我
VH|另外看
OO|另有
OO|另有8
OO|另，
OO|另，3
TJ|另：
NP|只
OO|叫
OO|叫他
OO|叫他们
@^|可
KS|可以
OO|可以验
KS|可以，
DZ|可我
OO|可是
OO|台
OO|台下
OO|台下8
PN|台账
OO|各
OO|各8
OO|各8次
\\B|合
OO|合格
?_|同
OO|同8
OO|同上
?_|同意
HV|同意8
OO|同意延
NP|名
NP|名单
OO|名单上
OO|名字
QM|后
OO|后头
NP|后来
SK|后面
OO|后面那
TJ|听
OO|告
OO|告诉
OO|周
=a|咋
OO|咋还
ZD|和
C[|咱
OO|咱们
RL|咱去
RL|咱去了
OO|哎
OO|哎。
OO|哎。8
OO|哦
OO|哦不
GW|哪
OO|哪8
OO|哪个
OO|哪个1
XF|哪些
\\B|哪些1
UI|哪些是
OO|哪几
OO|哪几个
MQ|哪天
C[|哪条
OO|哪来
OO|哪来的
OO|唔
IU|啥
IU|啥情
IU|啥情况
OO|啥时
OO|啥时候
OO|嗯
OO|嗯，
XF|回
YE|回头
NP|回来
UI|因
UI|因为
OO|国
OO|国庆
OO|国庆前
HV|在
OO|在8
OO|在8楼
OO|在党
OO|在党员
NP|在哪
DZ|地
DZ|地点
MQ|地点8
LR|地点改
OO|地点老
KS|均
OO|坐
OO|堆
OO|堆在
OO|堆在我
OO|外
OO|外出
JT|多
KS|多少
KS|多少分
OO|多的
OO|多给
OO|多给7
C[|够
OO|够不
OO|够不够
]A|大
OO|大伙
]A|大家
OO|头
OO|头8
OO|她
OO|委
OO|委员
OO|字
OO|字太
OO|字太小
OO|存
B\\|学
OO|学8
OO|学习
OO|学习材
OO|学习笔
EY|学了
EY|学了7
NP|学时
XF|学时够
MQ|学的
OO|学的8
OO|学的是
MQ|学的监
OO|孩
OO|孩子
OO|孩子发
OO|安
OO|安排
LR|完
UI|完了
UI|完了把
RL|完事
EY|完成
SK|定
OO|定性
PN|实
OO|实8
PN|实到
WG|实到8
HV|实到是
OO|实际
OO|审
OO|宣
OO|宣传
VH|宪
VH|宪法
MQ|宪法 
OO|家
OO|家事
OO|家事庭
OO|家里
OO|宽
OO|宽限
OO|宽限7
[C|对
SK|对了
OO|对了4
XF|对了我
]A|对照
LR|对，
OO|导
KS|小
MQ|少
OO|少8
MQ|少的
OO|少的是
OO|就
OO|就0
OO|就08
OO|就3
OO|就36
OO|就刚
OO|就刚才
OO|就定
OO|就定3
OO|就差
OO|就是
OO|就是3
QM|就看
OO|就说
OO|就说我
NP|就这
NP|就这8
OO|局
OO|局支
OO|局支部
OO|属
OO|属实
OO|属实，
MQ|工
PN|差
UI|差8
UI|差8人
OO|差多
OO|差多少
OO|差的
IU|已
LR|已完
LR|已完成
OO|已经
OO|带
RL|带老
RL|带老人
`>|帮
OO|帮忙
PN|帮我
OO|帮我看
GW|帮我跟
HV|应
OO|应8
OO|应8 
OO|应8到
OO|应8实
HV|应到
IU|应到8
OO|应到也
OO|应到人
OO|应到：
OO|应知
OO|应知应
OO|应该
OO|应该是
OO|应该来
YE|庭
NP|延
OO|延7
NP|延到
NP|延到3
OO|延期
KS|开
OO|开2
IU|开了
OO|开会
OO|开会用
OO|开庭
NP|异
NP|异议
NP|异议不
OO|弃
OO|弃权
OO|弃权8
OO|归
OO|归我
OO|归我管
OO|当
OO|当时
OO|当时检
IU|录
OO|往
OO|往后
OO|往后推
VH|待
RL|得
WG|得分
NP|得分8
OO|得分变
PN|心
RL|志
RL|志愿
OO|志愿时
RL|志愿服
B\\|忘
B\\|忘了
B\\|忘了跟
<b|怎
<b|怎么
OO|怎么个
OO|怎么写
JT|怎么弄
LR|怎么改
OO|怎么没
OO|怎么能
NP|怎么还
OO|性
OO|性质
OO|性质严
C[|总
LR|总共
LR|总共几
FX|总分
IU|总分变
LR|总分多
MQ|恢
MQ|恢复
MQ|恢复吧
GW|想
QM|想问
RL|成
RL|成绩
RL|成绩单
OO|我
OO|我3
OO|我35
KS|我3晚
MQ|我3要
MQ|我4
QM|我4学
^@|我4请
OO|我8
OO|我、
OO|我、0
NP|我不
OO|我不抽
UI|我个
UI|我个人
KS|我主
KS|我主持
OO|我也
KS|我人
KS|我人在
PN|我们
KS|我们4
OO|我们8
OO|我们会
QM|我们几
EY|我们去
OO|我们开
OO|我们得
OO|我们报
OO|我们现
OO|我们的
OO|我们离
C[|我们组
OO|我们能
NP|我们还
WG|我们这
OO|我做
OO|我做了
OO|我先
OO|我全
OO|我全程
WG|我出
WG|我出差
OO|我刚
OO|我到
OO|我到了
NP|我去
NP|我去看
MQ|我参
MQ|我参加
OO|我又
OO|我同
OO|我同意
OO|我哪
a=|我回
OO|我在
OO|我好
MQ|我学
MQ|我学时
LR|我就
OO|我已
OO|我怎
OO|我怎么
OO|我怕
GW|我想
OO|我想知
OO|我手
OO|我拿
KS|我是
DZ|我是0
MQ|我是不
OO|我是说
OO|我替
OO|我替他
OO|我有
OO|我有8
OO|我有点
EY|我来
OO|我查
OO|我没
OO|我点
RL|我现
RL|我现在
OO|我登
OO|我登的
ZD|我的
OO|我看
OO|我看看
LR|我答
OO|我签
OO|我签收
XF|我组
OO|我给
e9|我自
e9|我自己
VH|我补
]A|我补学
OO|我被
HV|我要
OO|我要去
OO|我要申
OO|我要的
OO|我觉
OO|我觉得
HV|我记
LR|我记录
OO|我记得
OO|我记混
JT|我记的
MQ|我讲
MQ|我讲的
NP|我说
NP|我说的
OO|我请
OO|我请假
OO|我谈
TJ|我还
RL|我还有
OO|我还欠
B\\|我这
OO|我这个
OO|我这条
QM|我这边
DZ|我这还
OO|我那
MQ|我都
OO|我重
OO|我重新
OO|我，
OO|我，请
UI|截
OO|截图
MQ|所
QM|所以
QM|所以我
OO|所以把
OO|所以请
OO|手
OO|手机
DZ|打
OO|打回
OO|打回去
OO|打开
EY|扣
OO|扣分
OO|扣多
OO|扣完
OO|扣完还
SK|执
SK|执行
SK|执行局
OO|扫
LR|批
DZ|批了
OO|批了吧
NP|批准
OO|找
WG|承
WG|承诺
TJ|把
[C|把2
OO|把3
OO|把3的
OO|把4
OO|把他
OO|把我
OO|投
OO|投票
IU|报
DZ|报8
TJ|报一
TJ|报一下
VH|押
VH|押解
RL|抽
RL|抽8
RL|抽8个
OO|拿
LR|按
OO|按7
OO|按严
OO|按严重
OO|按支
OO|按支部
c;|换
OO|换到
OO|换到3
c;|换届
OO|换成
OO|掉
OO|排
OO|接
OO|接下
OO|接下来
KS|推
OO|推到
OO|推到3
UI|提
OO|提交
OO|提交整
OO|提前
OO|提异
OO|提异议
UI|提醒
OO|提醒一
OO|提醒也
GW|提醒他
OO|提醒关
]A|提醒恢
KS|撤
OO|撤了
OO|撤了吧
OO|撤回
KS|撤掉
OO|撤销
ZD|支
YE|支委
ZD|支委都
WG|支部
OO|支部这
OO|收
VH|改
OO|改3
OO|改35
OO|改6
OO|改7
OO|改一
OO|改一般
OO|改为
MQ|改了
OO|改到
OO|改到3
VH|改完
QM|改完了
TJ|改完把
RL|改成
OO|改成0
OO|改成7
OO|改过
OO|改过来
OO|放
XF|教
OO|教教
OO|教教我
LR|散
LR|散了
LR|散了支
OO|散会
TJ|整
XF|整改
OO|整改3
OO|整改到
TJ|整改完
NP|整改期
SK|整改还
OO|整改逾
NP|整整
NP|整整7
OO|文
OO|文件
ZD|新
OO|无
OO|无故
OO|无故缺
OO|既
OO|既然
HV|日
HV|日期
OO|早
HV|时
JT|时长
OO|时长7
MQ|时间
OO|时间3
OO|时间不
OO|时间是
OO|星
OO|星级
=a|是
OO|是2
OO|是3
OO|是3，
OO|是8
OO|是8个
FX|是不
FX|是不是
OO|是升
OO|是升还
OO|是压
OO|是压根
LR|是哪
OO|是哪些
LR|是哪天
OO|是啥
OO|是我
OO|是按
OO|是第
OO|是第几
OO|是要
HV|显
HV|显示
PN|晚
PN|晚点
MQ|替
MQ|替0
OO|替他
KS|最
OO|最后
OO|最后8
KS|最近
OO|最近该
QM|有
OO|有8
QM|有什
QM|有什么
NP|有几
NP|有几条
OO|有啥
OO|有异
OO|有异议
NP|有没
NP|有没有
MQ|望
MQ|望批
MQ|望批准
MQ|期
OO|期间
OO|期间不
MQ|期限
LR|未
OO|本
OO|本人
OO|本人全
OO|本子
OO|本来
WG|机
WG|机关
OO|李
MQ|材
MQ|材料
OO|材料我
LR|条
LR|条件
LR|条件够
IU|来
OO|来8
OO|来8个
OO|来不
OO|来不了
KS|来了
OO|来了8
OO|来了多
OO|来回
OO|来回7
\\B|查
e9|查出
e9|查出来
PN|标
PN|标准
RL|标准我
OO|标准里
OO|核
OO|检
OO|检查
PN|欠
PN|欠的
PN|欠的那
OO|正
OO|正确
OO|民
OO|民法
OO|民法典
OO|求
JT|没
OO|没人
OO|没到
OO|没到的
MQ|没意
MQ|没意见
OO|没改
MQ|没有
OO|没有党
OO|没有请
OO|没来
OO|没来得
OO|没来的
YE|没签
YE|没签的
OO|没过
OO|没问
OO|没问题
SK|法
SK|法官
XF|活
OO|活动
OO|活动室
UI|清
UI|清明
OO|漏
OO|点
KS|烦
^@|然
^@|然后
PN|然后3
SK|照
PN|照片
YE|照片补
OO|照片里
KS|特
KS|特此
FX|现
FX|现在
OO|现在8
OO|现在不
IU|现在又
PN|现在多
OO|现在就
OO|现在是
OO|现在显
OO|现在补
DZ|现在说
OO|现已
OO|现已补
OO|理
OO|理由
OO|理由充
OO|用
OO|用时
OO|用时7
PN|由
PN|由0
PN|由0负
QM|申
TJ|申报
PN|申报8
OO|申诉
LR|申请
OO|申请8
NP|申请延
OO|病
OO|病假
NP|登
OO|登8
OO|登8条
OO|登一
OO|登一下
OO|登个
OO|登了
MQ|登记
OO|登记8
OO|登记，
OO|登问
OO|登问题
OO|目
OO|目前
OO|直
OO|直接
JT|看
GW|看了
IU|看了7
QM|看看
QM|看看我
OO|真
OO|眼
OO|眼下
KS|研
KS|研究
OO|研究4
KS|研究了
OO|确
OO|确实
OO|确实是
PN|社
PN|社区
MQ|票
OO|票数
QM|离
QM|离8
QM|离8星
OO|空
UI|立
UI|立案
RL|立案庭
MQ|笔
MQ|笔记
NP|笔记也
OO|符
OO|符合
OO|符合要
QM|第
QM|第8
OO|第8，
TJ|等
MQ|答
SK|签
OO|签 
OO|签了
C[|签到
LR|签到表
OO|签字
YE|签收
OO|签收了
OO|签收吧
MQ|签收，
IU|算
OO|算8
OO|算8个
OO|算一
OO|算一般
NP|算不
NP|算不算
OO|算到
OO|算到会
NP|算参
NP|算参加
OO|算我
OO|算补
OO|算补学
OO|算请
OO|算请假
OO|糊
OO|糊弄
GW|系
GW|系统
GW|系统里
IU|纪
NP|组
YE|组织
YE|组织生
DZ|组里
OO|终
OO|终于
QM|结
QM|结对
QM|结对共
OO|结果
OO|结论
OO|给
OO|给7
NP|给8
NP|给8分
OO|给个
OO|给个数
OO|给他
OO|给他们
OO|给他过
OO|给农
OO|给农民
NP|给加
TJ|给我
OO|给我们
MQ|给我列
OO|给我撤
JT|给我看
OO|给我算
KS|给我记
MQ|给补
GW|给过
HV|缺
MQ|缺0
OO|缺0（
OO|缺0，
OO|缺8
OO|缺8个
OO|缺口
OO|缺口在
OO|缺哪
OO|缺在
OO|缺在哪
OO|缺席
OO|缺席8
OO|缺席的
OO|缺的
OO|缺的是
OO|缺的那
OO|缺签
OO|缺签到
OO|缺记
OO|缺记录
OO|缺谁
JT|群
JT|群里
OO|翻
ZD|老
OO|老伙
OO|老伙计
LR|老同
LR|老同志
OO|老段
B\\|能
IU|能不
IU|能不能
OO|脚
ZD|腿
LR|自
OO|自学
OO|自评
OO|自评8
WG|节
LR|范
LR|范围
LR|范围是
^@|莫
MQ|落
MQ|落下
MQ|落下啥
OO|行
OO|行，
TJ|补
OO|补8
OO|补上
NP|补个
NP|补个假
OO|补了
OO|补假
PN|补学
OO|补的
OO|补的是
OO|补签
QM|补齐
KS|表
KS|表决
OO|表决预
OO|被
HV|要
OO|要在
UI|要是
UI|要是9
OO|要求
OO|规
OO|规定
IU|计
HV|认
OO|讨
OO|讨论
OO|讨论0
MQ|让
OO|让0
MQ|让他
OO|让他们
OO|让他重
OO|让大
NP|议
OO|议了
NP|议题
LR|议题8
OO|议题为
QM|议题党
OO|议题是
OO|议题：
JT|记
OO|记8
OO|记8条
OO|记一
OO|记一般
LR|记上
LR|记上，
OO|记下
OO|记下来
OO|记个
OO|记他
OO|记录
OO|记录0
OO|记录人
OO|记录在
OO|记我
OO|记较
OO|记较重
PN|讲
OO|讲8
OO|讲了
OO|讲了7
OO|讲的
OO|讲的是
PN|讲稿
LR|讲稿有
OO|讲课
OO|讲课人
B\\|评
TJ|诉
TJ|诉服
QM|该
MQ|语
MQ|语音
FX|说
OO|说2
OO|说不
OO|说了
OO|说明
OO|说的
OO|说的是
OO|说错
DZ|请
OO|请0
OO|请1
OO|请7
OO|请了
OO|请了假
OO|请予
OO|请予登
MQ|请他
MQ|请他们
KS|请假
OO|请假 
OO|请假8
OO|请假几
OO|请假的
OO|请假，
OO|请先
OO|请大
OO|请大家
OO|请批
OO|请批准
OO|请把
OO|请提
OO|请提前
OO|请撤
OO|请改
OO|请查
OO|请查收
OO|请登
OO|请登记
OO|请的
OO|请补
OO|请补上
OO|请过
OO|请过假
f8|请问
NP|请问4
OO|请验
OO|请验收
]A|谁
OO|谁没
WG|谁的
JT|谁还
JT|谁还没
OO|谁都
OO|调
SK|谈
OO|谈心
OO|谈心谈
OO|谈的
OO|谈的是
SK|谈话
SK|谈话记
OO|责
OO|责任
OO|赞
OO|赞成
OO|赞成8
NP|走
NP|走之
NP|走之前
OO|赶
OO|赶不
OO|赶紧
OO|超
WG|跟
OO|跟0
OO|跟你
OO|跟你说
MQ|跟大
MQ|跟大家
NP|跟我
NP|跟我请
LR|较
LR|较重
OO|较重，
OO|过
OO|过关
KS|还
EY|还剩
@^|还差
MQ|还差哪
OO|还差谁
OO|还是
OO|还是有
OO|还是老
_?|还有
YE|还有3
RL|还有4
NP|还有8
OO|还有什
B\\|还有几
OO|还有别
JT|还有哪
OO|还有啥
XF|还有我
GW|还有没
OO|还有谁
PN|还有，
YE|还欠
d:|还欠别
DZ|还欠多
LR|还缺
LR|还缺哪
VH|这
NP|这8
OO|这8条
OO|这不
HV|这个
OO|这个严
OO|这个要
HV|这个问
UI|这回
OO|这是
_?|这条
[C|这条我
LR|这次
OO|这次就
OO|这算
OO|连
OO|连看
OO|连看门
ZD|迟
OO|迟到
OO|迟到8
OO|述
OO|述职
OO|退
OO|退了
OO|退回
OO|退回去
OO|退回补
OO|退回重
LR|选
OO|选举
LR|选支
LR|选支委
C[|通
EY|通知
KS|通知一
IU|通知下
OO|通知大
MQ|通过
OO|通过吧
RL|那
NP|那2
OO|那2那
ZD|那个
IU|那天
OO|那天2
OO|那天我
OO|那天是
LR|那就
OO|那就3
NP|那就把
OO|那就签
MQ|那我
OO|那时
OO|那时候
MQ|那条
OO|那条我
RL|那条报
OO|那条销
UI|那次
OO|那现
OO|那现在
NP|部
NP|部署
@^|都
OO|都准
LR|都批
LR|都是
OO|都是7
MQ|都是什
LR|都有
EY|都有什
OO|都给
OO|都补
OO|都补学
OO|都说
OO|都请
OO|都请了
OO|重
LR|重开
RL|重新
OO|重新交
OO|重新开
OO|重新打
RL|重新报
OO|重新挂
OO|重新整
OO|销
OO|销号
YE|问
QM|问下
NP|问题
OO|队
OO|队8
OO|队8教
FX|附
FX|附件
HV|限
OO|限3
OO|限7
HV|限期
OO|限期7
OO|除
OO|除了
OO|除了0
XF|陪
PN|陪他
PN|陪他说
QM|随
OO|随机
OO|随机抽
OO|需
OO|需要
OO|韦
^@|顺
XF|顺便
RL|顺便把
OO|顺便看
OO|顺便问
ZD|顺带
IU|顺手
IU|顺手把
JT|预
MQ|预备
MQ|预备党
OO|领
OO|领导
OO|题
OO|题目
OO|题目《
OO|题目是
OO|驳
OO|驳回
QM|验
QM|验收
OO|验收合
EY|验收通
OO|高
JT|麻
JT|麻烦
OO|麻烦你
NP|麻烦提
OO|麻烦改
OO|麻烦给
OO|麻烦通
FX|齐
MQ|齐了
MQ|齐了，
QM~|
OO”。|
MQ”，|
OO…不，|
OO、0，|
KS。/|
KS。7。|
_?。|
EY》，|
OO一2，|
OO一下 |
PN一下。|
JT一下，|
OO一块，|
OO一般。|
NP一般，|
OO上 |
LR上2 |
]A上2，|
KS上。|
QM上了 |
YE上了，|
OO上嘛，|
SK上来，|
SK上，|
OO下 |
PN下。|
OO下了，|
LR下来，|
VH下，|
OO不上，|
JT不了，|
VH不了；|
`>不准，|
NP不动，|
KS不同意|
C[不在，|
OO不够 |
OO不够，|
OO不完，|
OO不对 |
OO不对，|
OO不少，|
JT不开 |
OO不开，|
MQ不成，|
KS不批，|
OO不改，|
OO不是，|
OO不服，|
JT不来，|
MQ不清，|
OO不稳，|
NP不符，|
MQ不算，|
NP不管，|
LR不行，|
NP不认，|
OO不过，|
NP不，|
MQ专项，|
OO业，|
OO东西，|
OO丢了，|
OO两样，|
OO严重，|
MQ个 |
OO个2 |
VH个2，|
OO个。|
OO个人 |
IU个人，|
OO个会，|
NP个假，|
MQ个分，|
RL个到，|
OO个庭，|
OO个数，|
LR个星，|
NP个点，|
OO个醒，|
DZ个，|
A]个？|
OO中心 |
OO中心，|
QM串，|
OO主持 |
OO主持。|
HV主持，|
OO主讲，|
OO主题，|
SK么会，|
LR么样，|
QM么，|
OO之2，|
JT之8，|
OO之前，|
OO之间，|
]A也在，|
OO也是，|
OO也行，|
OO书记，|
FX书，|
\\B了 |
VH了/|
OO了2，|
SK了7 |
OO了7/|
OO了7。|
NP了7，|
GW了8，|
FX了|
OO了。|
DZ了吗，|
OO了吗？|
VH了吧。|
LR了吧，|
OO了吧？|
OO了呀，|
IU了哈 |
KS了哈，|
OO了啊，|
LR了嘛，|
UI了心，|
FX了没，|
OO了没？|
LR了的，|
OO了话。|
JT了！|
GW了，|
WG了；|
?_了？|
LR事。|
OO事假，|
JT事情，|
MQ事没，|
FX事，|
KS些事，|
MQ些，|
OO交 |
WG交了，|
UI交的，|
SK交，|
JT亮，|
OO人 |
OO人0，|
LR人。|
OO人了，|
QM人全，|
OO人员，|
OO人少，|
OO人数，|
OO人的，|
OO人），|
KS人，|
OO人；|
QM什么，|
OO从6，|
OO他们，|
OO他到|
OO代签，|
TJ以后，|
OO以，|
OO们吗，|
RL们的，|
SK们，|
OO件事，|
OO件，|
OO任务，|
QM份，|
OO休假 |
FX休假，|
XF会 |
LR会8，|
OO会”，|
ZD会。|
OO会了，|
VH会儿，|
OO会场，|
OO会，|
GW位了，|
OO位，|
OO住院，|
OO体检，|
OO作废 |
FX作废，|
PN作，|
OO例，|
OO保全，|
LR修，|
TJ值班。|
SK值班，|
OO值班；|
RL假 |
OO假/|
OO假8 |
KS假8，|
VH假。|
KS假了|
OO假条 |
OO假条，|
OO假的，|
DZ假，|
NP假；|
MQ假？|
OO做了，|
IU做完，|
QM做，|
OO停了，|
OO催办，|
OO催，|
OO儿了，|
SK儿，|
HV党员，|
OO党建，|
QM党章，|
LR党课，|
OO党费 |
FX党费，|
OO入，|
KS全到 |
OO全到。|
QM全到，|
SK全到；|
OO全的，|
TJ全，|
OO公示，|
NP共建，|
OO内容，|
OO册，|
MQ写了，|
OO写的，|
OO写，|
OO冲突，|
QM决。|
NP决，|
QM况，|
OO准 |
OO准。|
UI准了 |
XF准了，|
OO准假，|
_?准，|
OO几个，|
OO几分 |
JT几分，|
OO几分？|
[C几星，|
KS几条，|
KS几次，|
NP几点，|
OO几，|
OO出勤，|
RL出差。|
NP出差，|
OO出席，|
KS出庭。|
OO出庭，|
UI出来，|
OO出，|
OO分 |
OO分。|
8f分了，|
XF分数，|
KS分钟，|
QM分，|
RL分？|
OO划，|
OO列，|
OO刚过，|
OO删掉，|
MQ判，|
EY到 |
UI到3 |
NP到3，|
MQ到4，|
NP到5，|
OO到6，|
KS到8 |
OO到8/|
OO到8。|
NP到8，|
OO到8；|
6h到|
[C到。|
WG到了 |
OO到了/|
PN到了。|
b<到了，|
OO到了；|
OO到会，|
OO到位，|
KS到场，|
NP到尾，|
KS到表，|
OO到账，|
OO到齐。|
[C到齐，|
WG到！|
YE到，|
SK到；|
QM到？|
OO前7，|
OO前交，|
OO前提到|
OO前，|
OO剩7，|
MQ办了，|
LR办案，|
JT办的，|
VH办，|
OO加2，|
OO加7，|
OO加上，|
OO加了，|
LR加，|
C[务 |
OO务7 |
OO务7，|
OO务。|
OO务，|
OO动了，|
MQ动室，|
MQ动，|
OO勤，|
MQ区 |
OO半，|
OO单 |
PN单，|
KS卡 |
NP卡，|
OO去 |
OO去7，|
VH去了 |
NP去了。|
MQ去了，|
OO去吧，|
LR去成，|
OO去查，|
UI去的，|
DZ去，|
LR参加，|
OO及了，|
OO反了，|
OO反对，|
OO发了，|
ZD发烧，|
OO发现，|
OO发，|
IU取消，|
OO变，|
XF句，|
IU召开，|
OO可以，|
OO台账，|
OO史馆，|
OO号 |
OO号的，|
MQ号，|
IU各位，|
OO合 |
SK合格，|
PN合，|
OO同志，|
DZ同意|
NP同意，|
OO名 |
OO名了，|
OO名单，|
OO名字，|
OO名，|
RL后2，|
TJ后，|
OO吗 |
MQ吗，|
QM吗？|
QM吧 |
VH吧。|
SK吧，|
C[吧？|
VH听了，|
OO听课，|
ZD听，|
OO启动，|
XF呀 |
NP呀，|
IU告，|
OO呗，|
KS员/|
GW员0，|
HV员，|
OO呛，|
LR呢，|
YE呢？|
OO咋样，|
[C和0，|
d:咯，|
IU哈 |
JT哈，|
OO哦，|
OO哩，|
VH哪了，|
MQ哪些，|
NP哪天，|
JT哪，|
]A哪？|
OO唦，|
RL啊 |
`>啊，|
RL啊？|
VH啥，|
RL啦！|
PN啦，|
OO嗯，|
JT嘛，|
OO嘞，|
UI回 |
OO回2，|
LR回。|
_?回了，|
MQ回去，|
MQ回来，|
JT回，|
OO园，|
OO图，|
OO在 |
OO在2，|
OO在3，|
PN在。|
JT在哪，|
]A在哪？|
OO在场，|
OO在的，|
MQ在，|
OO场 |
LR场2，|
NP场了，|
NP场，|
OO坐着，|
OO块，|
OO培训，|
OO堂2，|
OO堂。|
MQ堂，|
FX堆，|
OO墙，|
SK壁，|
OO声 |
SK声，|
OO处，|
OO备注/|
OO备，|
PN复，|
OO外出，|
OO外，|
OO多了，|
OO多大，|
UI多少，|
OO多，|
NP够 |
OO够了，|
OO够呛，|
OO够用，|
OO够，|
MQ大家，|
OO大，|
NP天了，|
UI天，|
NP失，|
OO头了，|
OO头，|
EY好 |
OO好8 |
OO好8，|
OO好了 |
MQ好了，|
KS好的，|
ZD好，|
LR妥，|
NP始，|
OO委员，|
DZ子，|
OO字，|
IU孙子，|
OO季度，|
OO学 |
A]学7，|
MQ学了 |
OO学了，|
MQ学时，|
OO学的 |
OO学的，|
NP学，|
OO孩子，|
OO安排，|
EY完 |
KS完了 |
OO完了|
PN完了，|
OO完了？|
RL完咯，|
MQ完啦，|
RL完成 |
SK完成。|
[C完成，|
OO完成；|
TJ完毕 |
LR完毕，|
OO完的，|
HV完，|
_?完？|
UI定了，|
OO定，|
OO实到，|
OO实的，|
FX实，|
MQ审判，|
OO审，|
OO室 |
HV室/|
OO室2，|
FX室，|
MQ家，|
OO容，|
IU宽限到|
OO对 |
OO对8 |
PN对了，|
NP对，|
OO小时，|
OO小组，|
IU少了，|
SK少分，|
RL少分？|
UI少，|
UI就3，|
OO就7，|
OO就行，|
OO尾了，|
NP尾，|
RL届，|
OO屋，|
OO展，|
OO属实，|
OO山，|
OO工作，|
OO工，|
OO差7，|
RL差。|
OO差了，|
OO差距，|
NP差）。|
NP差，|
OO已补，|
SK已阅 |
DZ已阅。|
YE已阅，|
OO师，|
FX席。|
OO席，|
NP常，|
OO干啥，|
OO平，|
DZ年了，|
OO年假。|
OO年假，|
NP年，|
MQ应到，|
OO废 |
FX废，|
OO度，|
OO座谈，|
OO座，|
OO庭 |
NP庭2，|
KS庭。|
OO庭了，|
VH庭的，|
TJ庭，|
OO延7，|
LR延7？|
OO延期 |
B\\延期，|
OO延，|
NP建，|
JT开 |
LR开2 |
FX开2。|
MQ开2，|
OO开上，|
LR开了，|
OO开会 |
ZD开会。|
OO开会，|
PN开吧，|
OO开啊，|
OO开头，|
NP开始，|
OO开完，|
OO开展，|
OO开庭 |
RL开庭，|
OO开成，|
@^开的，|
VH开，|
OO开；|
WG异议，|
UI弄好，|
JT弄完，|
OO弄的，|
VH弄，|
OO张，|
OO弹了，|
OO归档，|
OO录 |
OO录0，|
IU录。|
OO录本，|
UI录，|
OO影，|
VH待办，|
OO得上，|
SK得了，|
NP得分，|
MQ得，|
OO心 |
OO心7，|
OO心得，|
^@心，|
OO志愿，|
OO志，|
OO忘了，|
OO忙，|
IU念馆，|
SK思想，|
SK总分，|
QM恢复，|
OO息，|
QM情况，|
JT情，|
SK想，|
NP意8，|
DZ意|
OO意了，|
ZD意见，|
NP意，|
JT愿者，|
OO愿，|
RL成 |
TJ成0，|
OO成7，|
XF成8，|
OO成8；|
SK成。|
YE成了，|
OO成的，|
VH成立，|
TJ成，|
OO成；|
OO我3到|
OO我7，|
RL我了，|
SK我们，|
XF我吗，|
OO我认，|
_?我，|
OO手写，|
OO手机，|
OO手续，|
OO才回，|
KS打卡 |
NP打卡，|
QM打开，|
MQ扣，|
YE执行，|
OO批 |
OO批了。|
MQ批了，|
OO批的，|
QM批，|
OO承诺，|
NP抄的 |
OO抄的，|
LR护法，|
OO报了，|
PN报到，|
IU报告，|
KS报，|
TJ押解，|
VH抽，|
OO拖了，|
OO拖到|
OO拿掉，|
OO持 |
OO持0 |
OO持0，|
OO持2，|
OO持。|
HV持，|
OO挂着，|
OO按时，|
DZ按的，|
DZ换到|
RL换届，|
OO换，|
JT据，|
RL掉。|
OO掉了。|
OO掉了，|
OO掉吧，|
IU掉，|
PN排上，|
OO排，|
LR接，|
QM提交，|
OO提到|
OO提醒 |
OO提醒。|
f8提醒，|
HV搞2，|
OO搞了，|
OO搞完，|
PN搞定，|
OO搞的，|
OO搬家，|
OO撞了，|
ZD撤了，|
OO撤回，|
LR撤销，|
LR支部，|
YE收 |
HV收。|
OO收了 |
ZD收了，|
OO收过，|
MQ收齐，|
RL收，|
FX收；|
OO改 |
RL改3，|
OO改8，|
IU改了，|
?_改完，|
MQ改完？|
OO改掉，|
OO改期到|
OO改的 |
PN改，|
NP放假，|
NP放到|
OO放，|
OO效，|
OO散会，|
OO数 |
JT数据，|
VH数，|
OO整到|
OO整改 |
QM整改，|
OO整，|
OO文件，|
OO料，|
OO日6，|
OO日，|
LR早了，|
OO时长，|
OO时间，|
MQ时，|
SK明白，|
UI明细，|
OO明，|
UI星 |
OO星。|
OO星吧，|
OO星级，|
GW星，|
FX是0，|
NP是2，|
MQ是3，|
OO是4，|
OO是5，|
OO是6，|
NP是7，|
HV是8，|
OO是到|
NP是吧，|
YE是啥，|
OO是我，|
OO是，|
OO普法，|
OO月，|
OO有2，|
LR有了，|
KS有事，|
OO有庭，|
[C有，|
QM有？|
C[服务 |
OO服务。|
OO服务，|
OO服，|
OO期 |
LR期7，|
OO期了。|
OO期了，|
OO期到|
OO期嘛，|
OO期的，|
B\\期，|
OO本人，|
OO本，|
OO机，|
OO权8，|
OO权，|
OO材料，|
OO束，|
OO条 |
OO条2，|
OO条例，|
DZ条，|
IU条？|
OO来2，|
QM来。|
JT来了 |
OO来了。|
WG来了，|
NP来吗，|
OO来吧，|
OO来的，|
LR来着，|
WG来着？|
NP来，|
LR果，|
OO查 |
OO查1，|
OO查。|
OO查），|
HV查，|
OO标准 |
OO标准，|
OO标识，|
OO标，|
OO树 |
PN样，|
OO核，|
SK格，|
LR案，|
OO档，|
LR检修，|
OO检查 |
EY检查，|
OO检，|
OO植树 |
OO楚，|
OO楼/|
RL楼，|
QM欠，|
OO次 |
OO次/|
OO次2，|
FX次，|
A]正好，|
OO正，|
JT比，|
TJ毕 |
LR毕，|
MQ毛病，|
SK气，|
OO汇报，|
OO没了，|
OO没交 |
JT没交，|
QM没做，|
OO没去 |
OO没去，|
OO没少，|
NP没开，|
OO没换，|
NP没改，|
FX没有，|
QM没有？|
NP没来，|
OO没登，|
OO没补，|
OO没贴，|
OO没跑，|
LR没，|
OO没？|
GW法，|
OO注/|
HV活动，|
HV活，|
OO消息，|
OO消掉，|
IU消，|
OO混了，|
PN清单，|
OO清楚，|
MQ清，|
OO满7，|
OO满分，|
OO漏登，|
OO点分，|
MQ点，|
OO烈，|
ZD烧，|
NP照常，|
QM照片，|
QM片，|
OO版，|
OO犯了，|
OO环节，|
JT现，|
TJ班。|
QM班，|
OO班；|
LR理，|
OO生病。|
OO用的，|
OO用等到|
OO用，|
OO由，|
KS申报，|
OO申请，|
OO电脑，|
OO电话，|
RL疼。|
OO病。|
JT病假，|
NP病假；|
IU病，|
OO登 |
OO登上，|
KS登了，|
OO登的，|
OO登记，|
OO登，|
SK白，|
XF的 |
KS的0，|
OO的2 |
DZ的2，|
OO的3 |
OO的9，|
OO的。|
OO的了，|
PN的事，|
OO的人，|
OO的会，|
MQ的假 |
DZ的假，|
>`的分，|
MQ的吗，|
OO的吧，|
OO的呀，|
HV的活，|
OO的话，|
OO的课，|
OO的错，|
MQ的队 |
QM的，|
JT的？|
OO目，|
OO盯的，|
OO看。|
OO看了 |
KS看了，|
OO看完，|
RL看病，|
OO看看。|
WG看看，|
OO看过，|
WG看，|
OO看；|
OO眼，|
OO着了，|
SK着吗，|
PN着我，|
PN着，|
WG着？|
JT知，|
IU研究了|
OO确认，|
OO示，|
MQ社区 |
OO神，|
OO票 |
MQ票，|
OO私事，|
OO种，|
OO稳，|
IU究了|
OO空的，|
OO空着，|
OO突了，|
OO突，|
VH立，|
MQ章，|
OO笔记，|
NP符，|
OO等到|
QM等，|
MQ签 |
OO签了，|
QM签到 |
OO签到。|
WG签到！|
WG签到，|
QM签到？|
OO签名，|
OO签字，|
YE签收 |
HV签收。|
MQ签收，|
FX签收；|
OO签的，|
PN签，|
OO算 |
OO算了，|
MQ算到，|
NP算数，|
OO算缺，|
MQ算，|
OO算？|
NP管，|
OO精神，|
OO系，|
OO索，|
OO级，|
OO线，|
OO组2 |
OO组2，|
OO组了，|
OO组会 |
OO组会，|
OO组的，|
OO组，|
XF组？|
UI细，|
OO织2，|
OO结束，|
OO结，|
OO给0，|
OO给他到|
OO给我，|
NP绩，|
OO续，|
OO编，|
OO缺 |
OO缺0，|
OO缺7，|
DZ缺8，|
NP缺失，|
OO缺席，|
OO缺，|
PN老人，|
OO老师，|
OO考核，|
JT者，|
NP能到，|
GW能去，|
NP能开，|
LR能请，|
MQ能过，|
OO脑，|
OO般。|
NP般，|
OO节课，|
OO节，|
OO落实，|
OO行 |
NP行了，|
OO行动，|
VH行，|
OO补 |
OO补上，|
OO补了 |
IU补了，|
OO补学 |
OO补学，|
OO补完了|
OO补完，|
NP补登 |
LR补的，|
OO补课，|
OO补，|
QM表决。|
NP表决，|
OO表格，|
KS表，|
OO西，|
JT要了 |
UI要弄，|
OO要用，|
OO要，|
ZD见，|
NP规定，|
TJ解，|
OO誓词，|
OO计划，|
UI认，|
LR讨论，|
NP训班，|
OO训，|
EY议了，|
OO议室 |
HV议室/|
EY议室，|
GW议的，|
WG议，|
FX记上，|
OO记下，|
OO记吧，|
OO记录 |
IU记录。|
UI记录，|
PN记，|
OO讲2，|
LR讲了，|
OO讲的，|
OO讲话，|
FX讲，|
LR论，|
OO证，|
OO评议，|
OO识，|
OO词，|
OO话。|
OO话了，|
OO话，|
OO误，|
EY说吧，|
OO说声，|
OO说法，|
OO说的，|
QM说话，|
LR说过，|
HV说，|
OO请了，|
TJ请假 |
OO请假/|
VH请假。|
`>请假，|
OO请假；|
MQ请假？|
LR请，|
FX诺书，|
WG诺，|
OO课 |
JT课的，|
LR课，|
OO调整到|
XF调，|
OO谈了，|
QM谈的，|
LR谈话，|
OO谈，|
OO象0，|
OO象，|
OO负责，|
OO责，|
NP账，|
OO贴，|
OO费 |
FX费，|
OO赞成，|
OO走，|
NP赶上，|
OO起，|
OO足会，|
OO跑，|
OO距，|
NP跟0，|
OO路上，|
WG践诺，|
OO车，|
OO转正，|
OO较重 |
OO较重。|
QM较重，|
MQ边，|
OO过 |
RL过2，|
QM过|
OO过。|
OO过了 |
KS过了|
OO过了。|
SK过了，|
MQ过会，|
OO过半，|
OO过的，|
HV过，|
UI过；|
OO还2，|
OO还8，|
`>还有，|
OO这个，|
OO这项，|
OO进展，|
KS远，|
OO迹，|
OO退了，|
UI退回 |
QM退回，|
OO退，|
JT通知，|
OO通过 |
OO通过。|
=a通过，|
UI通过；|
OO遍了，|
LR遍，|
IU道，|
OO那7，|
OO那个 |
IU那个，|
OO那回，|
OO那场 |
OO那场，|
MQ那堂，|
OO那条 |
OO那条，|
IU那次，|
OO那种，|
OO那间，|
OO部2，|
WG部分，|
MQ部，|
PN都在。|
MQ都在，|
OO都有，|
OO都行，|
OO都齐，|
OO醒 |
OO醒1，|
OO醒。|
KS醒吧，|
OO醒我，|
f8醒，|
OO里面，|
WG里，|
OO重 |
OO重。|
KS重了，|
NP重复，|
QM重，|
OO量，|
KS钟，|
HV钱，|
OO销了，|
OO销号 |
OO销号，|
IU销掉，|
LR销，|
OO锁门，|
OO锋日，|
OO错了，|
OO错，|
OO长，|
OO门，|
OO问题 |
JT问题，|
OO间6，|
OO间，|
SK阅 |
DZ阅。|
YE阅，|
MQ队 |
OO队，|
OO附件，|
IU限到|
OO院 |
OO院了，|
TJ院，|
OO除外，|
OO陵园，|
SK隔壁，|
OO集合 |
OO集训，|
NP静音，|
OO面，|
NP音，|
OO页，|
VH项，|
OO频，|
OO颗星，|
OO题 |
JT题，|
IU馆，|
OO驳回，|
TJ验收，|
OO高，|
LR黄了，|
OO齐。|
OO齐了。|
QM齐了！|
C[齐了，|
YE齐，|
OO！7！|
WG！|
KS（0，|
OO） |
OO）/|
GW）。|
SK），|
OO）；|
UI，0，|
OO，1，|
HV，2，|
@^，3，|
OO，4，|
OO，5，|
OO，6，|
RL，7。|
HV，7，|
OO，7；|
XF，9，|
7g，|
OO，准。|
OO，嗯，|
NP，对，|
NP：/|
OO：0，|
OO：1 |
OO：1，|
OO：3 |
SK：3，|
r,；|
QM？|
OO？，|"""
