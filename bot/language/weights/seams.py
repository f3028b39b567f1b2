"""Made by `make reader`; not written by hand."""

TABLE = """c213d54ff5b6a85699c69aad61f2a5b503cadfa7e6cf70dac148b0ee5263ac39
0.3
cut whole
-2.162 2.162
LR 0 |
OO 0/|
NP 2 |
KS 3 |
OO 6 |
NP 7 |
DZ 8 |
IU acknowledge_item help
LR acknowledge_item object_item
[C acknowledge_item plan_item
YE acknowledge_item query_items
OO acknowledge_item query_rule
OO acknowledge_item query_standing
OO acknowledge_item query_todo
JT acknowledge_item refuse
OO acknowledge_item submit_item
OO add_finding amend
OO add_finding approve
OO add_finding cancel_item
OO add_finding export
LR add_finding extend_item
OO add_finding grade
OO add_finding help
LR add_finding log_meeting
OO add_finding mute
LR add_finding notify
OO add_finding object_item
OO add_finding plan_item
OO add_finding query_items
OO add_finding query_missing
OO add_finding query_rule
OO add_finding query_standing
OO add_finding query_todo
DZ add_finding regrade_item
OO add_finding reopen_item
OO add_finding return_item
OO add_finding revoke
MQ add_finding submit_item
SK add_finding verify_item
OO add_finding whoami
OO amend add_finding
OO amend approve
OO amend cancel_meeting
OO amend check_in
_? amend export
OO amend extend_item
OO amend help
GW amend leave
HV amend log_meeting
OO amend log_talk
OO amend move_meeting
OO amend notify
OO amend object_item
LR amend plan_meeting
OO amend query_calendar
KS amend query_missing
OO amend query_own
OO amend query_rule
NP amend query_standing
OO amend refuse
OO amend return_item
PN amend revoke
JT amend submit_item
RL apply_star export
OO apply_star grade
OO apply_star help
[C apply_star log_meeting
OO apply_star notify
OO apply_star plan_meeting
NP apply_star query_gap
OO apply_star query_items
OO apply_star query_missing
OO apply_star query_rule
MQ apply_star query_standing
HV apply_star query_todo
LR apply_star submit_item
OO approve add_finding
XF approve cancel_item
NP approve leave
OO approve log_term
VH approve move_meeting
NP approve notify
LR approve open_inspection
JT approve plan_meeting
OO approve query_calendar
OO approve query_missing
OO approve query_rule
OO approve query_standing
@^ approve query_todo
j4 approve refuse
OO approve regrade_item
MQ approve return_item
LR approve verify_item
OO attach log_meeting
ZD before above -0.25
QM before above -0.5
[C before above 0.0
RL before above 0.25
a= before above 0.5
]A before above 0.75
WG before above 1.0
NP before acknowledge_item
LR before acknowledge_item BRANCH
OO before acknowledge_item DAY
RL before acknowledge_item ITEM
OO before acknowledge_item NAME
LR before acknowledge_item NUMBER
>` before add_finding
>` before add_finding BRANCH
LR before add_finding DAY
EY before add_finding EVENT
OO before add_finding ITEM
JT before add_finding LENGTH
MQ before add_finding NAME
DZ before add_finding NUMBER
OO before add_finding PART
DZ before add_finding PERIOD
DZ before amend
TJ before amend DAY
OO before amend EVENT
MQ before amend ITEM
OO before amend LENGTH
NP before amend NAME
FX before amend NUMBER
OO before amend PART
OO before amend PERIOD
OO before amend TIME
UI before apply_star
DZ before apply_star BRANCH
OO before apply_star EVENT
VH before apply_star NUMBER
OO before apply_star PERIOD
XF before approve
MQ before approve BRANCH
VH before approve DAY
[C before approve ITEM
XF before approve NAME
XF before approve NUMBER
MQ before attach
OO before attach DAY
OO before attach EVENT
MQ before attach NAME
LR before cancel_item
OO before cancel_item BRANCH
LR before cancel_item DAY
OO before cancel_item ITEM
OO before cancel_item NUMBER
OO before cancel_item PERIOD
?_ before cancel_meeting
KS before cancel_meeting DAY
?_ before cancel_meeting EVENT
OO before cancel_meeting NUMBER
OO before cancel_meeting PART
JT before cancel_meeting PERIOD
OO before cancel_meeting TIME
RL before check_in
^@ before check_in DAY
DZ before check_in EVENT
6h before check_in NAME
JT before check_in NUMBER
XF before check_in PART
PN before draw_spot_check
OO before draw_spot_check BRANCH
OO before draw_spot_check DAY
SK before draw_spot_check NUMBER
QM before draw_spot_check PERIOD
QM before export
OO before export BRANCH
RL before export DAY
QM before export EVENT
OO before export NAME
GW before export NUMBER
MQ before export PERIOD
SK before extend_item
JT before extend_item BRANCH
LR before extend_item DAY
TJ before extend_item ITEM
WG before extend_item LENGTH
\\B before extend_item NUMBER
OO before extend_item PERIOD
MQ before grade
MQ before grade BRANCH
OO before grade EVENT
MQ before grade NUMBER
GW before help
OO before help EVENT
NP before help NUMBER
FX before leave
QM before leave BRANCH
HV before leave DAY
f8 before leave EVENT
[C before leave LENGTH
KS before leave NAME
JT before leave NUMBER
NP before leave PART
OO before leave PERIOD
f8 before log_activity
MQ before log_activity BRANCH
d: before log_activity DAY
RL before log_activity EVENT
g7 before log_activity LENGTH
MQ before log_activity NAME
KS before log_activity NUMBER
VH before log_activity PART
GW before log_activity PERIOD
QM before log_activity TIME
OO before log_ballots
OO before log_ballots NAME
OO before log_ballots NUMBER
a= before log_dues
SK before log_dues BRANCH
XF before log_dues DAY
`> before log_dues NAME
YE before log_dues NUMBER
ZD before log_dues PERIOD
UI before log_meeting
@^ before log_meeting BRANCH
FX before log_meeting DAY
PN before log_meeting EVENT
LR before log_meeting LENGTH
B\\ before log_meeting NAME
KS before log_meeting NUMBER
JT before log_meeting PART
TJ before log_meeting PERIOD
FX before log_meeting TIME
KS before log_room
LR before log_room BRANCH
KS before log_room NUMBER
MQ before log_study
OO before log_study DAY
m1 before log_study EVENT
YE before log_study LENGTH
OO before log_study NAME
KS before log_study NUMBER
HV before log_study PART
OO before log_study TIME
~  before log_talk
NP before log_talk DAY
QM before log_talk EVENT
UI before log_talk LENGTH
IU before log_talk NAME
\\B before log_talk NUMBER
TJ before log_talk PART
HV before log_term
OO before log_term BRANCH
LR before log_term DAY
OO before log_term EVENT
OO before log_term NAME
NP before log_term NUMBER
@^ before make_up
OO before make_up BRANCH
[C before make_up DAY
e9 before make_up EVENT
ZD before make_up LENGTH
WG before make_up NAME
TJ before make_up NUMBER
ZD before make_up PART
TJ before make_up PERIOD
OO before make_up TIME
FX before move_meeting
QM before move_meeting DAY
GW before move_meeting EVENT
OO before move_meeting LENGTH
OO before move_meeting NAME
RL before move_meeting NUMBER
NP before move_meeting PART
ZD before move_meeting PERIOD
JT before move_meeting TIME
TJ before mute
OO before mute DAY
OO before mute NUMBER
SK before mute PERIOD
&x before notify
KS before notify BRANCH
OO before notify DAY
OO before notify EVENT
OO before notify ITEM
OO before notify LENGTH
EY before notify NAME
JT before notify NUMBER
OO before notify PART
OO before notify PERIOD
OO before notify TIME
B\\ before object_item
OO before object_item BRANCH
VH before object_item DAY
OO before object_item EVENT
XF before object_item ITEM
OO before object_item LENGTH
OO before object_item NAME
OO before object_item NUMBER
OO before object_item PERIOD
A] before open_inspection
OO before open_inspection BRANCH
LR before open_inspection DAY
OO before open_inspection NUMBER
NP before open_inspection PERIOD
HV before plan_item
OO before plan_item BRANCH
LR before plan_item DAY
LR before plan_item EVENT
KS before plan_item ITEM
OO before plan_item LENGTH
HV before plan_item NAME
LR before plan_item NUMBER
[C before plan_meeting
QM before plan_meeting BRANCH
VH before plan_meeting DAY
DZ before plan_meeting EVENT
SK before plan_meeting LENGTH
LR before plan_meeting NAME
UI before plan_meeting NUMBER
a= before plan_meeting PART
PN before plan_meeting PERIOD
RL before plan_meeting TIME
JT before privacy
C[ before query_calendar
GW before query_calendar DAY
VH before query_calendar EVENT
OO before query_calendar LENGTH
OO before query_calendar NUMBER
OO before query_calendar PART
NP before query_calendar PERIOD
OO before query_calendar TIME
GW before query_gap
OO before query_gap BRANCH
GW before query_gap NUMBER
GW before query_gap PERIOD
OO before query_gap TIME
:d before query_items
OO before query_items BRANCH
MQ before query_items DAY
OO before query_items EVENT
QM before query_items ITEM
OO before query_items LENGTH
NP before query_items NUMBER
OO before query_items PERIOD
OO before query_items TIME
OO before query_material
OO before query_material EVENT
>` before query_missing
b< before query_missing BRANCH
NP before query_missing DAY
JT before query_missing EVENT
OO before query_missing LENGTH
HV before query_missing NAME
MQ before query_missing NUMBER
OO before query_missing PART
LR before query_missing PERIOD
8f before query_own
NP before query_own DAY
OO before query_own EVENT
OO before query_own LENGTH
LR before query_own NAME
LR before query_own NUMBER
OO before query_own PART
JT before query_own PERIOD
[C before query_ranking
ZD before query_ranking BRANCH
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
HV before query_rule EVENT
OO before query_rule LENGTH
NP before query_rule NAME
?_ before query_rule NUMBER
OO before query_rule PART
OO before query_rule PERIOD
{# before query_standing
RL before query_standing BRANCH
KS before query_standing DAY
UI before query_standing EVENT
OO before query_standing LENGTH
RL before query_standing NAME
VH before query_standing NUMBER
QM before query_standing PART
ZD before query_standing PERIOD
JT before query_standing TIME
RL before query_term
SK before query_term BRANCH
RL before query_term NUMBER
y% before query_todo
SK before query_todo BRANCH
SK before query_todo DAY
OO before query_todo EVENT
NP before query_todo LENGTH
SK before query_todo NAME
MQ before query_todo NUMBER
`> before query_todo PERIOD
EY before query_what_if
PN before query_what_if DAY
GW before query_what_if EVENT
OO before query_what_if ITEM
IU before query_what_if NUMBER
JT before query_what_if PERIOD
a= before read_standard
\\B before read_standard NUMBER
OO before read_standard PERIOD
NP before reads question
QM before reads request
7g before reads statement
HV before refuse
IU before refuse BRANCH
OO before refuse DAY
OO before refuse EVENT
MQ before refuse ITEM
OO before refuse LENGTH
QM before refuse NAME
QM before refuse NUMBER
OO before refuse PERIOD
QM before regrade_item
NP before regrade_item DAY
QM before regrade_item ITEM
OO before regrade_item LENGTH
NP before regrade_item NAME
OO before regrade_item NUMBER
QM before reopen_item
NP before reopen_item DAY
OO before reopen_item EVENT
WG before reopen_item ITEM
KS before reopen_item LENGTH
OO before reopen_item NAME
OO before reopen_item NUMBER
OO before reopen_item PERIOD
TJ before return_item
OO before return_item BRANCH
OO before return_item DAY
ZD before return_item ITEM
OO before return_item NAME
NP before return_item NUMBER
NP before return_item PERIOD
QM before revoke
[C before revoke DAY
RL before revoke EVENT
OO before revoke LENGTH
OO before revoke NAME
NP before revoke NUMBER
OO before revoke PART
OO before revoke PERIOD
\\B before submit_item
NP before submit_item BRANCH
\\B before submit_item DAY
^@ before submit_item EVENT
QM before submit_item ITEM
OO before submit_item LENGTH
OO before submit_item NAME
PN before submit_item NUMBER
OO before submit_item PART
OO before submit_item PERIOD
c; before unmute
OO before unmute NAME
HV before verify_item
OO before verify_item BRANCH
KS before verify_item DAY
OO before verify_item EVENT
PN before verify_item ITEM
GW before verify_item NUMBER
LR before verify_item PERIOD
OO before whoami
UI before whoami BRANCH
1m before whoami NAME
NP before whoami NUMBER
`> before writes question
HV before writes request
PN before writes statement
WG behind above -0.25
PN behind above -0.5
\\B behind above 0.0
YE behind above 0.25
UI behind above 0.5
RL behind above 0.75
XF behind above 1.0
B\\ behind acknowledge_item
NP behind acknowledge_item BRANCH
OO behind acknowledge_item DAY
OO behind acknowledge_item EVENT
OO behind acknowledge_item ITEM
OO behind acknowledge_item NAME
JT behind acknowledge_item NUMBER
GW behind add_finding
JT behind add_finding BRANCH
OO behind add_finding DAY
KS behind add_finding EVENT
HV behind add_finding LENGTH
OO behind add_finding NAME
PN behind add_finding NUMBER
OO behind add_finding PART
LR behind add_finding PERIOD
,r behind amend
OO behind amend DAY
C[ behind amend EVENT
IU behind amend LENGTH
FX behind amend NAME
JT behind amend NUMBER
OO behind amend PART
OO behind amend PERIOD
OO behind amend TIME
[C behind apply_star
SK behind apply_star BRANCH
\\B behind apply_star NUMBER
OO behind apply_star TIME
B\\ behind approve
OO behind approve DAY
OO behind approve ITEM
OO behind approve LENGTH
c; behind approve NAME
HV behind approve NUMBER
OO behind approve PART
OO behind attach
OO behind attach EVENT
VH behind cancel_item
OO behind cancel_item BRANCH
OO behind cancel_item DAY
VH behind cancel_item ITEM
OO behind cancel_item NUMBER
NP behind cancel_meeting
OO behind cancel_meeting DAY
NP behind cancel_meeting EVENT
SK behind cancel_meeting NUMBER
LR behind cancel_meeting PART
OO behind cancel_meeting PERIOD
EY behind check_in
^@ behind check_in DAY
VH behind check_in EVENT
A] behind check_in NAME
DZ behind check_in NUMBER
UI behind draw_spot_check
UI behind draw_spot_check NUMBER
OO behind draw_spot_check PERIOD
XF behind export
OO behind export BRANCH
ZD behind export DAY
OO behind export EVENT
JT behind export NUMBER
HV behind export PERIOD
HV behind extend_item
OO behind extend_item BRANCH
QM behind extend_item DAY
OO behind extend_item EVENT
PN behind extend_item ITEM
`> behind extend_item LENGTH
OO behind extend_item NAME
SK behind extend_item NUMBER
NP behind extend_item PERIOD
OO behind extend_item TIME
KS behind grade
OO behind grade BRANCH
KS behind grade NUMBER
<b behind help
OO behind help EVENT
OO behind help LENGTH
OO behind help NUMBER
EY behind leave
QM behind leave BRANCH
^@ behind leave DAY
g7 behind leave EVENT
WG behind leave LENGTH
TJ behind leave NAME
YE behind leave NUMBER
JT behind leave PART
MQ behind leave PERIOD
OO behind leave TIME
h6 behind log_activity
[C behind log_activity BRANCH
XF behind log_activity DAY
g7 behind log_activity LENGTH
KS behind log_activity NAME
XF behind log_activity NUMBER
XF behind log_activity PART
GW behind log_activity PERIOD
MQ behind log_activity TIME
h6 behind log_dues
UI behind log_dues BRANCH
UI behind log_dues DAY
VH behind log_dues NAME
NP behind log_dues NUMBER
\\B behind log_dues PERIOD
VH behind log_meeting
OO behind log_meeting BRANCH
QM behind log_meeting DAY
]A behind log_meeting EVENT
LR behind log_meeting LENGTH
9e behind log_meeting NAME
PN behind log_meeting NUMBER
IU behind log_meeting PART
?_ behind log_meeting PERIOD
MQ behind log_meeting TIME
NP behind log_room
NP behind log_room NUMBER
:d behind log_study
SK behind log_study DAY
ZD behind log_study EVENT
=a behind log_study LENGTH
OO behind log_study NAME
OO behind log_study NUMBER
UI behind log_study PART
OO behind log_study TIME
~  behind log_talk
SK behind log_talk DAY
RL behind log_talk EVENT
QM behind log_talk LENGTH
WG behind log_talk NAME
\\B behind log_talk NUMBER
NP behind log_talk PART
OO behind log_term
OO behind log_term DAY
KS behind make_up
^@ behind make_up DAY
a= behind make_up EVENT
KS behind make_up LENGTH
OO behind make_up NAME
FX behind make_up NUMBER
OO behind make_up PART
OO behind make_up PERIOD
OO behind make_up TIME
NP behind move_meeting
NP behind move_meeting DAY
PN behind move_meeting EVENT
JT behind move_meeting LENGTH
OO behind move_meeting NAME
OO behind move_meeting NUMBER
MQ behind move_meeting PART
UI behind move_meeting PERIOD
OO behind move_meeting TIME
l2 behind mute
[C behind mute DAY
NP behind mute LENGTH
QM behind mute PERIOD
=a behind notify
VH behind notify BRANCH
OO behind notify DAY
NP behind notify EVENT
OO behind notify LENGTH
QM behind notify NAME
EY behind notify NUMBER
OO behind notify TIME
EY behind object_item
KS behind object_item BRANCH
a= behind object_item DAY
OO behind object_item EVENT
PN behind object_item ITEM
IU behind object_item NUMBER
KS behind object_item PERIOD
JT behind open_inspection
OO behind open_inspection DAY
OO behind open_inspection NAME
OO behind open_inspection NUMBER
MQ behind open_inspection PERIOD
XF behind plan_item
HV behind plan_item DAY
XF behind plan_item ITEM
WG behind plan_item NAME
OO behind plan_item NUMBER
XF behind plan_meeting
WG behind plan_meeting BRANCH
[C behind plan_meeting DAY
QM behind plan_meeting EVENT
KS behind plan_meeting LENGTH
UI behind plan_meeting NAME
VH behind plan_meeting NUMBER
YE behind plan_meeting PART
OO behind plan_meeting PERIOD
UI behind plan_meeting TIME
YE behind privacy
KS behind query_calendar
MQ behind query_calendar DAY
a= behind query_calendar EVENT
OO behind query_calendar LENGTH
@^ behind query_calendar NUMBER
NP behind query_calendar PART
TJ behind query_calendar PERIOD
MQ behind query_calendar TIME
VH behind query_gap
NP behind query_gap BRANCH
VH behind query_gap NUMBER
C[ behind query_items
JT behind query_items BRANCH
OO behind query_items DAY
LR behind query_items ITEM
OO behind query_items LENGTH
OO behind query_items NUMBER
OO behind query_items PERIOD
OO behind query_material
>` behind query_missing
VH behind query_missing BRANCH
PN behind query_missing DAY
UI behind query_missing EVENT
OO behind query_missing LENGTH
B\\ behind query_missing NAME
PN behind query_missing NUMBER
HV behind query_missing PERIOD
KS behind query_own
QM behind query_own DAY
OO behind query_own LENGTH
OO behind query_own NAME
B\\ behind query_own NUMBER
]A behind query_own PERIOD
LR behind query_ranking
QM behind query_ranking BRANCH
OO behind query_ranking NUMBER
OO behind query_ranking PERIOD
LR behind query_reminders
OO behind query_reminders DAY
(v behind query_rule
IU behind query_rule EVENT
>` behind query_rule LENGTH
MQ behind query_rule NAME
PN behind query_rule NUMBER
k3 behind query_standing
KS behind query_standing BRANCH
NP behind query_standing DAY
XF behind query_standing EVENT
OO behind query_standing LENGTH
XF behind query_standing NAME
YE behind query_standing NUMBER
OO behind query_standing PART
XF behind query_standing PERIOD
RL behind query_standing TIME
h6 behind query_term
`> behind query_term BRANCH
OO behind query_term NUMBER
]A behind query_todo
QM behind query_todo BRANCH
QM behind query_todo DAY
OO behind query_todo ITEM
VH behind query_todo LENGTH
MQ behind query_todo NAME
FX behind query_todo NUMBER
OO behind query_todo PART
]A behind query_todo PERIOD
OO behind query_todo TIME
MQ behind query_what_if
MQ behind query_what_if DAY
JT behind query_what_if EVENT
RL behind query_what_if ITEM
OO behind query_what_if NUMBER
OO behind query_what_if PERIOD
DZ behind read_standard
[C behind reads question
MQ behind reads request
B\\ behind reads statement
QM behind refuse
ZD behind refuse DAY
MQ behind refuse EVENT
KS behind refuse ITEM
OO behind refuse LENGTH
[C behind refuse NAME
HV behind refuse NUMBER
LR behind refuse PERIOD
FX behind regrade_item
MQ behind regrade_item DAY
OO behind regrade_item ITEM
JT behind regrade_item LENGTH
OO behind regrade_item NAME
IU behind regrade_item NUMBER
IU behind reopen_item
OO behind reopen_item BRANCH
QM behind reopen_item DAY
OO behind reopen_item EVENT
QM behind reopen_item ITEM
OO behind reopen_item LENGTH
[C behind reopen_item NAME
NP behind reopen_item NUMBER
MQ behind reopen_item PERIOD
MQ behind return_item
b< behind return_item DAY
OO behind return_item EVENT
TJ behind return_item ITEM
OO behind return_item LENGTH
OO behind return_item NAME
QM behind return_item NUMBER
<b behind return_item PERIOD
OO behind return_item TIME
IU behind revoke
XF behind revoke DAY
XF behind revoke EVENT
OO behind revoke NAME
OO behind revoke NUMBER
OO behind revoke PART
OO behind revoke PERIOD
XF behind submit_item
JT behind submit_item DAY
XF behind submit_item EVENT
^@ behind submit_item ITEM
WG behind submit_item LENGTH
PN behind submit_item NAME
TJ behind submit_item NUMBER
OO behind submit_item TIME
XF behind unmute
<b behind verify_item
SK behind verify_item BRANCH
OO behind verify_item DAY
OO behind verify_item EVENT
PN behind verify_item ITEM
OO behind verify_item NUMBER
WG behind whoami
TJ behind whoami BRANCH
FX behind whoami NAME
XF behind whoami NUMBER
PN behind writes question
IU behind writes request
JT behind writes statement
l2 both above -0.25
_? both above -0.5
c; both above 0.0
_? both above 0.25
TJ both above 0.5
\\B both above 0.75
VH both above 1.0
OO cancel_item acknowledge_item
OO cancel_item add_finding
OO cancel_item draw_spot_check
OO cancel_item query_rule
OO cancel_item regrade_item
OO cancel_item revoke
OO cancel_item verify_item
OO cancel_meeting amend
OO cancel_meeting approve
OO cancel_meeting export
OO cancel_meeting extend_item
OO cancel_meeting leave
OO cancel_meeting log_meeting
IU cancel_meeting move_meeting
JT cancel_meeting notify
OO cancel_meeting plan_meeting
OO cancel_meeting query_calendar
OO cancel_meeting query_ranking
OO cancel_meeting query_rule
JT cancel_meeting query_standing
OO cancel_meeting query_what_if
OO cancel_meeting refuse
OO cancel_meeting revoke
OO cancel_meeting unmute
OO check_in acknowledge_item
KS check_in amend
OO check_in draw_spot_check
MQ check_in help
f8 check_in leave
MQ check_in log_activity
/o check_in log_meeting
PN check_in log_study
OO check_in make_up
`> check_in mute
RL check_in notify
FX check_in plan_meeting
OO check_in privacy
XF check_in query_calendar
NP check_in query_missing
GW check_in query_own
OO check_in query_rule
C[ check_in query_todo
EY check_in read_standard
IU check_in revoke
MQ check_in submit_item
PN check_in whoami
LR draw_spot_check add_finding
SK draw_spot_check export
MQ draw_spot_check open_inspection
OO draw_spot_check query_missing
QM draw_spot_check query_ranking
WG each its BRANCH
e9 each its DAY
l2 each its EVENT
j4 each its ITEM
GW each its LENGTH
`> each its NAME
NP each its NUMBER
YE each its PART
IU each its PERIOD
OO each its TIME
MQ export add_finding
OO export amend
GW export check_in
OO export help
OO export log_dues
OO export log_meeting
QM export log_talk
LR export notify
OO export query_items
UI export query_missing
OO export query_own
OO export query_ranking
OO export query_standing
OO export query_todo
OO export return_item
OO export revoke
OO export submit_item
OO export verify_item
GW extend_item approve
OO extend_item export
OO extend_item leave
OO extend_item log_meeting
OO extend_item notify
RL extend_item object_item
QM extend_item plan_item
ZD extend_item query_calendar
OO extend_item query_rule
OO extend_item query_standing
OO extend_item query_todo
LR extend_item refuse
OO extend_item return_item
OO extend_item submit_item
NP grade add_finding
OO grade amend
OO grade log_dues
OO grade query_missing
OO grade query_ranking
OO grade query_rule
OO grade query_standing
OO help add_finding
RL help leave
MQ help log_meeting
OO help log_study
KS help query_items
LR help query_rule
LR help query_standing
OO help query_todo
OO help revoke
NP leave amend
A] leave approve
OO leave cancel_meeting
UI leave check_in
KS leave extend_item
SK leave help
MQ leave log_activity
JT leave log_meeting
LR leave log_study
HV leave make_up
OO leave move_meeting
^@ leave mute
GW leave notify
HV leave plan_meeting
MQ leave privacy
NP leave query_calendar
QM leave query_own
OO leave query_rule
OO leave query_standing
LR leave query_todo
LR leave query_what_if
IU leave refuse
LR leave revoke
_? leave submit_item
OO leave verify_item
OO log_activity add_finding
MQ log_activity amend
JT log_activity check_in
OO log_activity draw_spot_check
LR log_activity export
OO log_activity extend_item
OO log_activity grade
LR log_activity help
WG log_activity leave
TJ log_activity log_dues
[C log_activity log_meeting
DZ log_activity log_study
SK log_activity log_talk
OO log_activity make_up
[C log_activity plan_meeting
OO log_activity query_calendar
DZ log_activity query_missing
EY log_activity query_own
NP log_activity query_rule
IU log_activity query_standing
VH log_activity query_todo
NP log_activity return_item
OO log_activity revoke
`> log_activity submit_item
OO log_activity verify_item
OO log_ballots regrade_item
LR log_dues acknowledge_item
OO log_dues add_finding
OO log_dues amend
SK log_dues apply_star
OO log_dues extend_item
OO log_dues help
UI log_dues leave
SK log_dues log_activity
QM log_dues log_meeting
SK log_dues log_talk
TJ log_dues notify
GW log_dues query_missing
^@ log_dues query_standing
JT log_dues query_todo
OO log_dues return_item
?_ log_dues submit_item
OO log_meeting add_finding
A] log_meeting amend
UI log_meeting apply_star
B\\ log_meeting approve
OO log_meeting attach
OO log_meeting cancel_meeting
FX log_meeting check_in
OO log_meeting draw_spot_check
OO log_meeting export
OO log_meeting extend_item
UI log_meeting help
6h log_meeting leave
IU log_meeting log_activity
WG log_meeting log_dues
KS log_meeting log_study
b< log_meeting log_talk
MQ log_meeting make_up
UI log_meeting move_meeting
YE log_meeting notify
OO log_meeting object_item
KS log_meeting plan_item
SK log_meeting plan_meeting
IU log_meeting query_calendar
OO log_meeting query_gap
JT log_meeting query_missing
IU log_meeting query_own
OO log_meeting query_ranking
<b log_meeting query_rule
h6 log_meeting query_standing
QM log_meeting query_term
`> log_meeting query_todo
OO log_meeting query_what_if
KS log_meeting refuse
OO log_meeting return_item
OO log_meeting revoke
b< log_meeting submit_item
OO log_meeting whoami
NP log_room add_finding
LR log_room grade
MQ log_study amend
KS log_study check_in
NP log_study grade
C[ log_study help
XF log_study leave
OO log_study log_activity
KS log_study log_meeting
NP log_study make_up
WG log_study mute
OO log_study notify
EY log_study query_calendar
EY log_study query_own
MQ log_study query_rule
OO log_study query_standing
OO log_study submit_item
b< log_study whoami
OO log_talk amend
OO log_talk approve
JT log_talk export
MQ log_talk help
OO log_talk leave
TJ log_talk log_activity
OO log_talk log_dues
VH log_talk log_meeting
OO log_talk notify
OO log_talk object_item
XF log_talk plan_meeting
PN log_talk query_missing
OO log_talk query_rule
h6 log_talk query_standing
b< log_talk query_todo
FX log_talk reopen_item
NP log_talk revoke
HV log_talk submit_item
OO log_talk whoami
OO log_term leave
OO log_term log_meeting
OO log_term plan_meeting
JT log_term submit_item
LR make_up acknowledge_item
OO make_up amend
_? make_up check_in
FX make_up extend_item
OO make_up grade
OO make_up help
TJ make_up leave
LR make_up log_meeting
=a make_up log_study
JT make_up mute
OO make_up notify
OO make_up object_item
LR make_up privacy
UI make_up query_calendar
OO make_up query_items
JT make_up query_missing
d: make_up query_own
OO make_up query_ranking
OO make_up query_rule
OO make_up query_standing
NP make_up query_todo
OO make_up refuse
OO make_up regrade_item
KS make_up return_item
OO make_up revoke
IU make_up submit_item
IU make_up verify_item
LR move_meeting amend
WG move_meeting approve
VH move_meeting cancel_meeting
OO move_meeting extend_item
OO move_meeting help
IU move_meeting leave
OO move_meeting log_meeting
RL move_meeting notify
LR move_meeting plan_item
DZ move_meeting plan_meeting
NP move_meeting query_calendar
OO move_meeting query_rule
NP move_meeting query_standing
OO move_meeting reopen_item
OO move_meeting return_item
OO mute check_in
OO mute leave
ZD mute make_up
OO mute notify
OO mute query_calendar
IU mute unmute
NP notify add_finding
OO notify approve
JT notify cancel_meeting
OO notify check_in
QM notify export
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
^@ notify query_missing
OO notify query_own
LR notify query_reminders
OO notify query_rule
OO notify query_todo
OO notify refuse
OO notify return_item
OO notify submit_item
OO notify verify_item
^@ object_item acknowledge_item
KS object_item amend
NP object_item approve
OO object_item cancel_item
OO object_item draw_spot_check
OO object_item export
LR object_item extend_item
OO object_item help
OO object_item log_meeting
OO object_item move_meeting
SK object_item plan_item
NP object_item query_items
OO object_item query_missing
OO object_item query_rule
GW object_item query_standing
OO object_item refuse
OO object_item reopen_item
OO object_item return_item
OO object_item revoke
C[ object_item submit_item
OO object_item verify_item
MQ open_inspection add_finding
OO open_inspection cancel_item
XF open_inspection draw_spot_check
OO open_inspection help
HV open_inspection log_dues
OO open_inspection notify
OO open_inspection object_item
MQ open_inspection query_items
HV open_inspection query_missing
OO open_inspection query_ranking
OO open_inspection query_rule
OO open_inspection query_standing
LR open_inspection query_todo
OO plan_item amend
JT plan_item extend_item
OO plan_item help
OO plan_item leave
MQ plan_item mute
WG plan_item object_item
OO plan_item open_inspection
OO plan_item query_calendar
OO plan_item query_items
OO plan_item return_item
HV plan_item submit_item
OO plan_meeting add_finding
JT plan_meeting amend
OO plan_meeting cancel_meeting
PN plan_meeting check_in
OO plan_meeting extend_item
OO plan_meeting help
MQ plan_meeting leave
VH plan_meeting log_activity
SK plan_meeting log_dues
0n plan_meeting log_meeting
OO plan_meeting log_study
GW plan_meeting log_talk
OO plan_meeting make_up
IU plan_meeting move_meeting
EY plan_meeting notify
OO plan_meeting plan_item
TJ plan_meeting query_calendar
KS plan_meeting query_items
LR plan_meeting query_missing
OO plan_meeting query_ranking
KS plan_meeting query_rule
d: plan_meeting query_standing
OO plan_meeting query_term
`> plan_meeting query_todo
OO plan_meeting query_what_if
WG plan_meeting revoke
g7 plan_meeting submit_item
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
NP query_calendar help
LR query_calendar leave
OO query_calendar log_activity
OO query_calendar log_meeting
OO query_calendar log_study
OO query_calendar make_up
NP query_calendar move_meeting
NP query_calendar mute
OO query_calendar notify
MQ query_calendar plan_meeting
OO query_calendar privacy
JT query_calendar query_missing
_? query_calendar query_own
B\\ query_calendar query_rule
OO query_calendar query_standing
OO query_calendar query_todo
OO query_calendar query_what_if
OO query_calendar return_item
OO query_calendar unmute
OO query_gap apply_star
OO query_gap notify
SK query_gap query_items
GW query_gap query_own
OO query_gap query_rule
KS query_gap query_standing
NP query_gap query_todo
HV query_items acknowledge_item
OO query_items add_finding
OO query_items amend
OO query_items cancel_item
OO query_items export
OO query_items extend_item
OO query_items help
OO query_items notify
MQ query_items object_item
PN query_items plan_item
NP query_items query_calendar
OO query_items query_gap
OO query_items query_missing
RL query_items query_own
OO query_items query_rule
DZ query_items query_standing
MQ query_items query_todo
OO query_items query_what_if
OO query_items refuse
NP query_items regrade_item
NP query_items reopen_item
OO query_items return_item
OO query_items revoke
OO query_items submit_item
OO query_items unmute
OO query_items verify_item
OO query_items whoami
OO query_missing add_finding
OO query_missing amend
OO query_missing approve
OO query_missing check_in
MQ query_missing export
OO query_missing help
OO query_missing leave
LR query_missing log_dues
NP query_missing log_meeting
OO query_missing make_up
NP query_missing mute
HV query_missing notify
OO query_missing plan_meeting
MQ query_missing query_calendar
NP query_missing query_items
OO query_missing query_own
OO query_missing query_ranking
OO query_missing query_rule
VH query_missing query_standing
OO query_missing query_todo
MQ query_missing refuse
OO query_missing regrade_item
OO query_missing return_item
OO query_missing revoke
MQ query_missing submit_item
OO query_missing whoami
OO query_own amend
OO query_own check_in
JT query_own help
OO query_own leave
OO query_own log_meeting
OO query_own log_study
NP query_own make_up
OO query_own notify
OO query_own object_item
OO query_own plan_meeting
OO query_own privacy
MQ query_own query_calendar
OO query_own query_gap
NP query_own query_items
OO query_own query_missing
OO query_own query_rule
RL query_own query_standing
IU query_own query_todo
OO query_own revoke
DZ query_own whoami
QM query_ranking export
OO query_ranking log_meeting
OO query_ranking open_inspection
OO query_ranking query_gap
OO query_ranking query_items
YE query_ranking query_missing
OO query_ranking query_standing
OO query_ranking verify_item
OO query_reminders acknowledge_item
OO query_reminders help
NP query_reminders notify
PN query_reminders query_missing
OO query_reminders query_todo
OO query_reminders unmute
OO query_rule acknowledge_item
OO query_rule add_finding
OO query_rule amend
OO query_rule apply_star
OO query_rule approve
OO query_rule cancel_meeting
LR query_rule check_in
OO query_rule draw_spot_check
OO query_rule export
NP query_rule extend_item
OO query_rule grade
LR query_rule help
NP query_rule leave
OO query_rule log_activity
OO query_rule log_dues
LR query_rule log_meeting
OO query_rule log_study
LR query_rule log_talk
RL query_rule make_up
OO query_rule move_meeting
OO query_rule notify
HV query_rule object_item
OO query_rule open_inspection
OO query_rule plan_meeting
OO query_rule privacy
LR query_rule query_calendar
OO query_rule query_gap
OO query_rule query_items
OO query_rule query_missing
OO query_rule query_own
OO query_rule query_ranking
MQ query_rule query_standing
WG query_rule query_term
LR query_rule query_todo
OO query_rule query_what_if
OO query_rule read_standard
OO query_rule refuse
MQ query_rule regrade_item
OO query_rule return_item
OO query_rule revoke
OO query_rule submit_item
OO query_rule verify_item
OO query_rule whoami
OO query_standing acknowledge_item
OO query_standing add_finding
OO query_standing amend
OO query_standing apply_star
OO query_standing export
OO query_standing extend_item
OO query_standing grade
DZ query_standing help
[C query_standing log_activity
XF query_standing log_dues
_? query_standing log_meeting
OO query_standing log_room
b< query_standing log_talk
OO query_standing move_meeting
FX query_standing object_item
a= query_standing plan_meeting
NP query_standing query_calendar
JT query_standing query_gap
KS query_standing query_items
QM query_standing query_missing
DZ query_standing query_own
KS query_standing query_ranking
NP query_standing query_rule
OO query_standing query_term
`> query_standing query_todo
OO query_standing regrade_item
OO query_standing reopen_item
OO query_standing return_item
PN query_standing submit_item
OO query_standing verify_item
MQ query_term query_calendar
OO query_term query_items
SK query_term query_standing
MQ query_todo apply_star
OO query_todo approve
LR query_todo cancel_meeting
HV query_todo export
OO query_todo leave
[C query_todo log_activity
WG query_todo log_dues
i5 query_todo log_meeting
ZD query_todo log_talk
KS query_todo notify
d: query_todo plan_meeting
IU query_todo query_items
QM query_todo query_missing
MQ query_todo query_ranking
^@ query_todo query_standing
KS query_todo query_term
JT query_todo refuse
JT query_todo revoke
SK query_todo submit_item
OO query_what_if log_meeting
OO query_what_if plan_meeting
EY query_what_if query_standing
LR read_standard acknowledge_item
YE read_standard apply_star
OO read_standard mute
GW read_standard query_own
UI read_standard query_rule
OO read_standard query_standing
SK read_standard query_todo
OO read_standard refuse
OO refuse add_finding
^@ refuse approve
KS refuse extend_item
OO refuse log_study
OO refuse move_meeting
LR refuse notify
OO refuse object_item
IU refuse plan_meeting
OO refuse query_rule
OO refuse query_standing
OO refuse query_todo
NP refuse return_item
OO refuse revoke
LR refuse submit_item
OO refuse verify_item
OO regrade_item amend
OO regrade_item cancel_item
OO regrade_item object_item
OO reopen_item add_finding
NP reopen_item cancel_item
OO reopen_item export
WG reopen_item regrade_item
OO reopen_item return_item
OO reopen_item submit_item
OO reopen_item unmute
OO return_item add_finding
OO return_item amend
OO return_item draw_spot_check
NP return_item export
OO return_item extend_item
SK return_item notify
OO return_item object_item
OO return_item query_items
OO return_item query_rule
NP return_item refuse
OO return_item regrade_item
SK return_item reopen_item
OO return_item revoke
OO return_item submit_item
SK return_item verify_item
OO revoke acknowledge_item
OO revoke amend
OO revoke cancel_item
QM revoke check_in
OO revoke export
OO revoke help
OO revoke leave
OO revoke log_activity
TJ revoke log_meeting
WG revoke log_study
OO revoke make_up
OO revoke plan_meeting
NP revoke privacy
MQ revoke query_calendar
OO revoke query_items
OO revoke query_own
NP revoke query_rule
GW revoke query_todo
OO revoke regrade_item
OO revoke return_item
OO revoke submit_item
JT submit_item acknowledge_item
OO submit_item add_finding
OO submit_item amend
MQ submit_item apply_star
OO submit_item cancel_item
OO submit_item check_in
MQ submit_item export
SK submit_item extend_item
RL submit_item leave
LR submit_item log_activity
\\B submit_item log_dues
l2 submit_item log_meeting
RL submit_item log_talk
LR submit_item make_up
OO submit_item notify
UI submit_item object_item
MQ submit_item plan_item
MQ submit_item plan_meeting
OO submit_item query_calendar
MQ submit_item query_gap
XF submit_item query_items
OO submit_item query_rule
=a submit_item query_standing
QM submit_item query_todo
MQ submit_item query_what_if
LR submit_item regrade_item
MQ submit_item reopen_item
OO submit_item return_item
OO submit_item revoke
EY submit_item verify_item
QM unmute query_calendar
h6 unmute query_own
OO unmute query_todo
MQ verify_item acknowledge_item
PN verify_item add_finding
OO verify_item amend
OO verify_item approve
OO verify_item export
OO verify_item query_gap
OO verify_item query_items
EY verify_item query_standing
NP verify_item query_todo
OO verify_item query_what_if
OO verify_item regrade_item
QM verify_item reopen_item
WG verify_item return_item
OO verify_item revoke
OO verify_item submit_item
OO whoami check_in
\\B whoami help
FX whoami leave
LR whoami log_meeting
OO whoami log_study
OO whoami privacy
OO whoami query_calendar
OO whoami query_items
KS whoami query_own
NP whoami query_rule
8f |
OO 签 |
OO/1 |
KS/|
KS0 |
OO0/|
OO01，|
OO03 |
OO03，|
OO04，|
OO06，|
GW0。|
EY0到，|
OO0嘛，|
JT0讲，|
FX0，|
NP0；|
JT1 |
OO12 |
OO12，|
GW1。|
KS1，|
<b2 |
OO2/|
IU23，|
OO26，|
UI27，|
:d2。|
OO2了，|
OO2哈，|
OO2嘛，|
DZ2换到|
?_2，|
NP2？|
C[3 |
LR32 |
LR32，|
OO35，|
LR36 |
HV36/|
NP36，|
OO37，|
\\B3。|
OO3了，|
OO3到|
MQ3吧，|
OO3的 |
MQ3的，|
OO3退，|
C[3，|
OO3；|
MQ4 |
OO42 |
OO42，|
OO4开，|
OO4比，|
OO4的，|
NP4，|
OO52 |
MQ52，|
NP5，|
LR6 |
HV6/|
A]62，|
LR6吧，|
WG6开，|
IU6，|
XF7 |
>`7/|
OO7|
OO7。|
OO7了，|
OO7的，|
PN7！|
NP7，|
OO7；|
KS7？|
B\\8 |
OO8/|
OO82，|
OO8。|
LR8个 |
FX8个，|
TJ8串，|
FX8了，|
OO8人 |
LR8人。|
MQ8人，|
OO8人；|
OO8份，|
VH8位，|
OO8分。|
NP8分，|
LR8到，|
OO8半，|
YE8句，|
OO8名，|
HV8回，|
OO8堆，|
OO8声 |
TJ8声，|
OO8处，|
OO8天，|
OO8头，|
GW8实，|
OO8届，|
MQ8年，|
XF8星 |
OO8星。|
:d8星，|
OO8月，|
KS8有，|
KS8条，|
KS8楼/|
OO8楼，|
OO8次 |
OO8次/|
PN8次，|
OO8眼，|
OO8票 |
KS8票，|
OO8组，|
OO8节，|
NP8遍，|
OO8页，|
YE8，|
OO8；|
GW9 |
MQ9，|
h6>也
b<>再
VH>又
XF>另
C[>就
[C>还
QM>都
YE>顺
OOd，|
OOe |
OOm |
OOve |
LR|+
LR|0
OO|0 
OO|0 0
OO|00
OO|000
WG|02
WG|02请
LR|03
OO|032
UI|03请
NP|0、
NP|0、0
^@|0不
OO|0不在
OO|0不是
LR|0主
LR|0主持
OO|0主讲
IU|0也
OO|0产
OO|0产假
MQ|0休
MQ|0休假
OO|0休年
QM|0住
QM|0住院
OO|0假
JT|0出
NP|0出差
FX|0到
JT|0到了
KS|0到，
LR|0去
OO|0发
LR|0和
LR|0和0
OO|0嗓
OO|0嗓子
PN|0在
PN|0在路
OO|0堵
OO|0年
OO|0年假
OO|0开
OO|0开庭
XF|0无
XF|0无故
OO|0是
IU|0来
OO|0没
OO|0没来
OO|0病
OO|0病假
OO|0病，
ZD|0的
PN|0的不
OO|0的请
OO|0缺
OO|0补
OO|0补学
RL|0让
RL|0让我
NP|0记
NP|0记录
JT|0讲
OO|0讲了
OO|0讲的
OO|0说
OO|0说那
A]|0请
OO|0请了
IU|0请假
JT|0请婚
KS|0请病
MQ|0负
MQ|0负责
HV|0还
OO|0还在
TJ|0这
OO|0迟
OO|0迟到
RL|0那
RL|0那个
KS|0陪
OO|0领
OO|0领学
OO|0（
OO|0，
OO|0，到
UI|1
OO|1 
OO|1 8
QM|12
OO|13
VH|14
LR|142
KS|18
LR|18个
NP|18有
NP|19
TJ|1分
TJ|1分数
OO|1制
OO|1制度
NP|1去
NP|1去了
;c|1呢
QM|1哪
GW|1哪几
QM|1就
OO|1报
OO|1换
OO|1换届
OO|1有
TJ|1申
TJ|1申报
RL|1的
NP|1签
NP|1签收
OO|1还
MQ|1都
OO|1都算
SK|1，
PN|2
WG|2 
QM|2 8
OO|2 主
XF|2 应
WG|23
OO|236
C[|28
KS|28个
UI|28人
GW|2。
OO|2不
OO|2也
OO|2也开
OO|2内
OO|2内容
b<|2去
NP|2取
NP|2取消
OO|2就
OO|2就不
OO|2开
OO|2往
LR|2我
OO|2我不
OO|2我们
NP|2挪
NP|2挪到
MQ|2改
MQ|2改到
OO|2时
OO|2时间
OO|2是
OO|2是5
OO|2没
OO|2没开
A]|2照
OO|2的
JT|2签
JT|2签到
IU|2缺
IU|2缺席
OO|2能
OO|2能不
PN|2要
OO|2要表
OO|2记
OO|2记录
RL|2请
RL|2请假
MQ|2那
OO|2那个
OO|2那天
RL|2那条
LR|2那项
B\\|2，
OO|2，0
OO|2，3
B\\|2，6
OO|2，8
OO|2，到
QM|3
A]|3 
OO|3 0
OO|3 2
NP|3 6
OO|3 8
OO|3 |
TJ|30
QM|32
XF|32 
PN|328
OO|32不
OO|32到
SK|32取
SK|32在
LR|32应
OO|32我
QM|32来
LR|32要
OO|32请
KS|32，
OO|33
OO|33请
IU|35
UI|352
OO|358
GW|35上
OO|35在
SK|35开
OO|35我
TJ|35的
LR|35，
8f|36
OO|36 
HV|362
OO|36再
?_|36咱
OO|36开
HV|36，
IU|37
EY|38
HV|38个
OO|3、
OO|3、3
QM|3。
JT|3上
JT|3上2
c;|3不
YE|3不是
LR|3之
LR|3之前
QM|3也
OO|3也别
JT|3交
OO|3以
OO|3以前
A]|3先
OO|3再
OO|3再开
_?|3出
RL|3出差
OO|3别
OO|3别再
OO|3到
OO|3到期
LR|3前
OO|3前交
KS|3前完
OO|3前把
OO|3前改
OO|3前整
OO|3前补
NP|3午
TJ|3去
HV|3吧
IU|3吧，
SK|3和
NP|3在
OO|3在家
OO|3在社
OO|3学
GW|3完
GW|3完成
RL|3就
OO|3就整
QM|3开
LR|3开2
SK|3开会
OO|3开的
PN|3得
QM|3我
ZD|3我们
OO|3我和
OO|3我在
OO|3我是
OO|3我要
OO|3我请
`>|3整
LR|3整改
EY|3早
OO|3早2
OO|3是
OO|3是2
FX|3晚
OO|3晚把
QM|3机
OO|3照
PN|3的
KS|3的2
OO|3的会
SK|3的假
OO|3的课
OO|3的那
LR|3的，
WG|3签
WG|3签到
OO|3算
UI|3自
OO|3至
OO|3至3
OO|3行
OO|3行不
HV|3补
WG|3要
WG|3要出
OO|3讲
OO|3请
UI|3请假
PN|3谁
PN|3谁没
OO|3起
OO|3跟
MQ|3还
OO|3还在
OO|3这
^@|3那
XF|3那个
OO|3那堂
OO|3那天
OO|3那次
OO|3那节
1m|3，
OO|3，3
NP|3，6
OO|3，7
OO|3，8
OO|3，地
OO|3，我
JT|3，那
RL|4
OO|4 
RL|41
OO|42
OO|42我
OO|42没
OO|42缺
JT|4党
GW|4党建
RL|4党费
OO|4别
LR|4去
LR|4去看
OO|4又
IU|4我
OO|4我还
RL|4提
RL|4提醒
NP|4最
NP|4最后
UI|4有
XF|4有啥
OO|4没
\\B|4的
PN|4的2
UI|4的党
OO|4的记
OO|4的，
LR|4看
OO|4要
GW|4谁
TJ|4还
OO|4还是
TJ|4还有
OO|4那
OO|4那个
IU|4，
SK|5
LR|52
QM|5我
A]|5的
A]|5的2
NP|6
OO|6开
NP|6，
OO|6，0
OO|6，8
OO|6，先
GW|7
OO|7 
OO|78
OO|7。
OO|7内
OO|7内补
NP|7出
NP|7出头
OO|7前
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
MQ|7，学
OO|7，我
LR|7，讲
KS|8
OO|8 
TJ|8-
TJ|8-8
ZD|8.
UI|8.9
YE|8、
OO|8、3
JT|8、参
OO|8、时
DZ|8个
OO|8个不
TJ|8个人
OO|8个党
OO|8个到
OO|8个同
OO|8个名
OO|8个在
OO|8个委
OO|8个应
OO|8个支
B\\|8个来
OO|8个没
OO|8个组
OO|8个老
KS|8个腿
OO|8个请
OO|8个都
OO|8个，
A]|8人
PN|8人全
OO|8人出
OO|8人到
OO|8人参
OO|8人实
MQ|8人应
KS|8人来
OO|8人都
NP|8人，
OO|8位
NP|8分
LR|8到
LR|8到8
OO|8句
OO|8句话
XF|8号
PN|8号完
OO|8同
OO|8同意
OO|8名
OO|8名党
OO|8年
IU|8应
NP|8应8
OO|8张
KS|8星
MQ|8星有
PN|8星汇
OO|8星还
HV|8条
EY|8楼
EY|8楼会
JT|8次
JT|8次性
OO|8票
OO|8票全
OO|8票同
OO|8票弃
j4|8组
KS|8组2
RL|8组3
IU|8组4
OO|8组8
OO|8组的
e9|9
QM|9 
MQ|9不
LR|9不行
PN|9不认
UI|9也
MQ|9作
MQ|9作废
MQ|9可
MQ|9可以
OO|9处
OO|9处理
B\\|9完
B\\|9完成
QM|9已
QM|9已经
IU|9延
IU|9延期
NP|9异
NP|9异议
a=|9我
OO|9我们
\\B|9我弄
JT|9改
FX|9改好
OO|9改成
OO|9材
OO|9材料
OO|9由
OO|9由0
OO|9申
OO|9申请
OO|9签
OO|9签收
UI|9让
UI|9让0
UI|9过
UI|9退
UI|9退回
GW|9通
GW|9通过
OO|9验
OO|9验收
PN|9，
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
VH|一
ZD|一共
]A|一共几
KS|一般
OO|一般8
NP|一般。
NP|一般问
NP|一般，
OO|一起
\\B|上
\\B|上回
OO|上次
QM|下
IU|下8
IU|下8个
PN|下回
PN|下回2
VH|下次
VH|下次2
OO|下班
OO|下班前
EY|不
OO|不予
OO|不准
OO|不去
OO|不去了
NP|不合
QM|不同
QM|不同意
NP|不对
NP|不对，
OO|不开
OO|不归
GW|不批
JT|不批，
NP|不是
OO|不是2
NP|不是3
OO|不是7
OO|不是8
OO|不是他
OO|不是我
OO|不是支
UI|不用
NP|不算
OO|不能
OO|不能算
OO|不行
OO|不认
OO|不过
NP|与
NP|与3
OO|专
NP|严
NP|严重
OO|严重，
OO|中
OO|中间
OO|为
OO|为什
OO|为什么
EY|主
OO|主持
OO|主持0
OO|主要
OO|主要是
KS|主讲
OO|主讲0
OO|主讲人
KS|主讲：
IU|主题
OO|主题“
IU|主题是
OO|举
KS|之
KS|之前
IU|也
IU|也算
OO|予
OO|予以
OO|予以撤
OO|事
OO|交
OO|交整
OO|交整改
WG|人
VH|人数
OO|人齐
OO|人齐，
OO|什
OO|什么
OO|今
KS|从
OO|从6
KS|从哪
JT|他
OO|他们
OO|他们3
OO|他们5
OO|他是
OO|他给
OO|他给我
OO|他讲
TJ|以
TJ|以后
OO|任
OO|任期
QM|休
DZ|会
OO|会上
OO|会上定
OO|会不
OO|会不会
PN|会后
IU|会后开
VH|会后我
OO|会少
OO|会少多
OO|会开
OO|会掉
C[|会议
OO|会议室
EY|会议由
VH|会议记
OO|但
OO|但是
OO|余
OO|作
OO|作为
OO|作废
OO|作废吧
OO|你
NP|你们
OO|你先
HV|你再
SK|你再催
OO|你别
MQ|你发
EY|你帮
EY|你帮我
OO|你把
NP|你看
NP|你看看
LR|你给
LR|你给我
OO|你说
JT|你那
SK|你都
OO|依
OO|依据
UI|信
UI|信息
UI|信息中
LR|俺
OO|俺没
OO|俺还
OO|俺还有
RL|借
KS|假
OO|假不
OO|假先
OO|假先请
KS|假如
OO|假条
OO|假条啊
_?|催
IU|催他
IU|催他们
GW|先
OO|先把
OO|先理
OO|先理8
OO|先给
OO|先给我
KS|先记
KS|先记志
JT|先锋
OO|先锋创
OO|光
OO|光说
QM|党
SK|党务
SK|党务公
FX|党员
OO|党员名
FX|党员承
OO|党员活
OO|党小
OO|党校
VH|党费
OO|党费 
FX|党费台
KS|党费收
OO|党费那
MQ|入
MQ|入一
MQ|入一下
HV|全
KS|全交
OO|全到
OO|全勤
OO|全支
OO|全支部
OO|全程
OO|全部
OO|全院
OO|八
LR|公
LR|公示
OO|共
GW|其
OO|其他
OO|其他人
OO|其他都
KS|其余
LR|其余8
KS|其实
MQ|其实是
KS|具
KS|具体
MQ|内
MQ|内容
OO|内容是
OO|冇
OO|冇得
_?|再
MQ|再帮
MQ|再帮我
RL|再把
OO|再报
OO|再抽
OO|再抽8
XF|再看
XF|再看看
OO|再给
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
KS|几
OO|几个
TJ|几分
OO|几号
IU|几条
OO|凡
OO|凡是
OO|凡是等
IU|出
RL|出差
OO|分
OO|分会
JT|分支
JT|分支部
OO|分数
OO|分数会
OO|分能
OO|分能回
RL|刑
RL|刑8
RL|刑8庭
MQ|列
NP|列一
NP|列一下
OO|列入
OO|列入问
NP|列席
NP|列席8
OO|列给
OO|列给我
OO|刚
KS|刚刚
OO|刚才
OO|刚才那
TJ|刚散
OO|删
OO|删了
OO|删了吧
OO|删掉
B\\|别
NP|别人
IU|别再
LR|别的
MQ|别给
MQ|别给我
WG|到
OO|到3
OO|到8
OO|到8 
OO|到8个
^@|到了
OO|到了8
OO|到会
OO|到会8
WG|到底
OO|到课
OO|制
OO|制度
OO|制度执
OO|前
OO|剩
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
IU|压
IU|压在
IU|压在我
MQ|原
JT|原因
OO|原定
OO|原定3
RL|原本
OO|原来
NP|原来那
C[|去
OO|去掉
GW|去的
GW|去的敬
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
EY|发
KS|发一
KS|发一下
OO|发展
OO|发展对
OO|变
OO|变多
OO|变多少
d:|另
\\B|另外
OO|另外1
OO|另外3
PN|另外4
OO|另外8
a=|另外我
XF|另外看
OO|另有
OO|另有8
OO|另，
OO|另，3
VH|另：
OO|只
OO|叫
OO|叫他
OO|叫他们
C[|可
MQ|可以
OO|可以验
MQ|可以，
EY|可我
OO|可是
KS|台
NP|台下
NP|台下8
LR|台账
OO|各
OO|各8
OO|各8次
^@|合
OO|合格
=a|同
OO|同8
OO|同上
=a|同意
FX|同意8
OO|同意延
LR|名
LR|名单
OO|名单上
OO|名字
OO|后
OO|后头
OO|后来
OO|后面
OO|后面那
VH|听
OO|告
OO|告诉
OO|周
>`|咋
OO|咋还
WG|和
@^|咱
OO|咱们
RL|咱去
RL|咱去了
OO|哎
OO|哦
OO|哦不
FX|哪
OO|哪个
OO|哪个1
\\B|哪些
\\B|哪些1
YE|哪些是
OO|哪几
OO|哪几个
JT|哪天
B\\|哪条
OO|哪来
OO|哪来的
OO|唔
JT|啥
JT|啥情
JT|啥情况
OO|啥时
OO|啥时候
OO|嗯
OO|嗯，
XF|回
YE|回头
NP|回来
TJ|因
TJ|因为
RL|国
RL|国庆
RL|国庆前
HV|在
OO|在8
OO|在8楼
OO|在党
OO|在党员
OO|在哪
GW|地
GW|地点
LR|地点8
JT|地点改
KS|均
OO|坐
OO|堆
OO|堆在
OO|堆在我
OO|外
IU|多
IU|多少
IU|多少分
OO|多的
A]|够
OO|够不
OO|够不够
a=|大
OO|大伙
a=|大家
OO|头
OO|头8
OO|她
OO|委
OO|委员
OO|字
OO|字太
OO|字太小
OO|存
FX|学
OO|学8
OO|学习
OO|学习材
OO|学习笔
DZ|学了
DZ|学了7
TJ|学时
[C|学时够
MQ|学的
OO|学的8
OO|学的是
NP|学的监
SK|孩
SK|孩子
SK|孩子发
OO|安
OO|安排
JT|完
WG|完了
WG|完了把
OO|完事
EY|完成
RL|定
RL|实
RL|实到
XF|实到8
IU|实到是
OO|实际
RL|宣
RL|宣传
XF|宪
XF|宪法
OO|宪法 
OO|家
OO|家事
OO|家事庭
OO|家里
OO|宽
OO|宽限
OO|宽限7
SK|对
VH|对了
QM|对了4
XF|对了我
\\B|对照
IU|对，
OO|导
NP|小
OO|少
OO|少8
OO|少的
MQ|就
OO|就0
OO|就08
OO|就3
OO|就36
OO|就刚
OO|就刚才
OO|就定
OO|就定3
OO|就差
MQ|就是
QM|就看
OO|就说
OO|就说我
MQ|就这
MQ|就这8
OO|局
OO|局支
OO|局支部
OO|属
OO|属实
OO|属实，
RL|差
VH|差8
VH|差8人
OO|差的
DZ|已
JT|已完
JT|已完成
OO|已经
LR|带
SK|带老
SK|带老人
\\B|帮
OO|帮忙
QM|帮我
OO|帮我看
DZ|帮我跟
OO|年
A]|应
KS|应8
KS|应8 
OO|应8到
OO|应8实
DZ|应到
HV|应到8
OO|应到也
LR|应到人
OO|应到：
OO|应知
OO|应知应
OO|应该
OO|应该是
OO|应该来
VH|庭
LR|延
OO|延7
LR|延到
LR|延到3
OO|延期
IU|开
OO|开2
FX|开了
OO|开会
OO|开会用
OO|开庭
OO|异
OO|异议
OO|弃
OO|弃权
OO|弃权8
OO|归
OO|归我
OO|归我管
OO|当
OO|当时
JT|录
OO|往
OO|往后
OO|往后推
OO|往后顺
UI|待
OO|得
UI|得分
OO|得分8
OO|得分变
RL|心
RL|志
RL|志愿
OO|志愿时
RL|志愿服
DZ|忘
DZ|忘了
DZ|忘了跟
=a|怎
=a|怎么
OO|怎么个
OO|怎么写
KS|怎么弄
KS|怎么改
OO|怎么没
OO|怎么能
NP|怎么还
OO|性
OO|性质
OO|性质严
DZ|总
MQ|总共
MQ|总共几
FX|总分
JT|总分变
KS|总分多
OO|恢
OO|恢复
OO|恢复吧
OO|情
OO|情况
GW|想
XF|想问
OO|感
RL|成
RL|成绩
RL|成绩单
LR|我
NP|我3
OO|我35
KS|我3晚
OO|我3要
NP|我4
RL|我4学
\\B|我4请
OO|我8
OO|我不
OO|我不抽
TJ|我个
TJ|我个人
NP|我主
NP|我主持
LR|我也
KS|我人
KS|我人在
UI|我们
OO|我们8
OO|我们会
MQ|我们几
JT|我们去
OO|我们开
NP|我们得
OO|我们现
OO|我们的
OO|我们离
C[|我们组
SK|我们能
RL|我们还
[C|我们这
OO|我做
OO|我做了
OO|我先
OO|我全
OO|我全程
OO|我写
XF|我出
XF|我出差
OO|我刚
OO|我到
OO|我到了
NP|我去
NP|我去看
OO|我参
OO|我参加
NP|我又
OO|我同
OO|我同意
OO|我和
OO|我哪
c;|我回
OO|我在
OO|我好
OO|我学
OO|我学时
KS|我就
OO|我已
OO|我已经
OO|我怎
OO|我怎么
OO|我怕
HV|我想
OO|我想知
OO|我手
OO|我拿
KS|我是
C[|我是0
LR|我是不
OO|我是说
OO|我替
OO|我替他
OO|我有
OO|我有点
C[|我来
OO|我查
OO|我没
RL|我现
RL|我现在
OO|我登
OO|我登的
ZD|我的
OO|我看
OO|我看看
MQ|我答
OO|我签
OO|我签收
VH|我组
OO|我给
e9|我自
e9|我自己
RL|我补
WG|我补学
IU|我要
OO|我要去
OO|我要申
OO|我要的
OO|我觉
OO|我觉得
HV|我记
NP|我记录
OO|我记得
OO|我记混
HV|我记的
JT|我讲
JT|我讲的
OO|我说
OO|我说的
OO|我请
OO|我请假
OO|我谈
QM|我还
KS|我还差
UI|我还有
OO|我还欠
C[|我这
OO|我这条
TJ|我这边
@^|我这还
OO|我都
OO|我，
OO|我，请
SK|截
OO|截图
SK|截止
NP|所
RL|所以
RL|所以我
OO|所以请
OO|所以这
OO|手
DZ|打
OO|打回
OO|打回去
OO|打开
RL|扣
OO|扣分
OO|扣多
OO|扣完
OO|扣完还
SK|执
SK|执行
SK|执行局
OO|扫
MQ|批
GW|批了
OO|批了吧
OO|批准
OO|找
XF|承
XF|承诺
OO|把
XF|把2
OO|把3
OO|把3的
OO|把4
OO|把他
OO|把他从
OO|把我
OO|投
IU|报
FX|报8
RL|报一
RL|报一下
SK|押
SK|押解
UI|抽
UI|抽8
UI|抽8个
OO|拿
MQ|按
OO|按7
OO|按严
OO|按严重
OO|按支
OO|按支部
f8|换
OO|换到
OO|换到3
f8|换届
OO|换成
UI|掉
OO|排
OO|接
OO|接下
OO|接下来
LR|推
OO|推到
OO|推到3
TJ|提
OO|提交
OO|提交整
OO|提前
OO|提异
OO|提异议
VH|提醒
OO|提醒一
PN|提醒也
HV|提醒他
OO|提醒关
JT|撤
OO|撤了
OO|撤回
LR|撤掉
NP|撤销
[C|支
YE|支委
WG|支委都
VH|支部
OO|支部这
OO|收
WG|改
OO|改3
OO|改35
OO|改6
OO|改7
OO|改一
OO|改一下
OO|改一般
OO|改为
KS|改了
OO|改到
OO|改到3
XF|改完
QM|改完了
VH|改完把
QM|改成
OO|改成0
OO|改成7
OO|改过
OO|改过来
OO|放
YE|教
LR|散
LR|散了
LR|散了支
OO|散会
UI|整
VH|整改
OO|整改3
OO|整改到
UI|整改完
NP|整改期
SK|整改还
PN|整改逾
NP|整整
NP|整整7
OO|文
OO|文件
\\B|新
OO|无
OO|无故
OO|无故缺
OO|既
OO|既然
HV|日
HV|日期
OO|早
KS|时
NP|时长
OO|时长7
LR|时间
OO|时间3
OO|时间不
OO|星
OO|星级
@^|是
OO|是2
OO|是3
OO|是3，
OO|是8
OO|是8个
IU|是不
IU|是不是
NP|是升
NP|是升还
MQ|是哪
OO|是哪些
MQ|是哪天
OO|是啥
OO|是我
OO|是按
OO|是第
OO|是第几
OO|是要
FX|显
FX|显示
QM|晚
QM|晚点
KS|替
KS|替0
OO|替他
MQ|最
OO|最后
OO|最后8
MQ|最近
OO|最近该
UI|有
NP|有8
RL|有什
RL|有什么
MQ|有几
MQ|有几条
OO|有啥
OO|有异
OO|有异议
PN|有没
PN|有没有
NP|望
NP|望批
NP|望批准
MQ|期
OO|期间
OO|期间不
MQ|期限
IU|未
OO|本
OO|本人
OO|本人全
OO|本子
OO|本来
OO|本来想
TJ|机
TJ|机关
OO|李
LR|材
LR|材料
OO|材料我
NP|条
NP|条件
NP|条件够
HV|来
OO|来8
OO|来8个
OO|来不
OO|来不了
HV|来了
OO|来了8
OO|来了多
OO|来回
OO|来回7
UI|查
[C|查出
[C|查出来
NP|标
NP|标准
QM|标准我
OO|标准里
OO|检
OO|检查
NP|欠
NP|欠的
NP|欠的那
OO|正
OO|正式
OO|正确
OO|民
OO|民法
OO|民法典
OO|求
IU|没
OO|没到
OO|没到的
JT|没意
JT|没意见
OO|没改
OO|没有
OO|没有党
OO|没有请
OO|没来
OO|没来得
OO|没来的
XF|没签
XF|没签的
OO|没过
OO|没问
OO|没问题
QM|法
QM|法官
WG|活
NP|活动
OO|活动室
SK|清
SK|清明
OO|漏
KS|烦
`>|然
`>|然后
OO|然后3
RL|照
RL|照片
XF|照片补
OO|照片里
LR|特
LR|特此
JT|现
JT|现在
OO|现在8
OO|现在不
HV|现在又
OO|现在多
OO|现在就
OO|现在是
MQ|现在显
OO|现在补
@^|现在说
OO|现已
OO|现已补
OO|理
OO|理由
OO|用
OO|用时
OO|用时7
PN|由
PN|由0
PN|由0负
QM|申
RL|申报
OO|申报8
OO|申诉
NP|申请
OO|申请延
OO|病
OO|病假
PN|登
OO|登8
OO|登8条
OO|登个
OO|登了
PN|登记
OO|登记8
OO|登记，
OO|登问
OO|登问题
OO|目
OO|目前
OO|直
OO|直接
IU|看
DZ|看了
GW|看了7
PN|看看
QM|看看我
OO|眼
OO|眼下
LR|研
LR|研究
OO|研究4
LR|研究了
OO|确
OO|确实
OO|确实是
PN|社
PN|社区
MQ|票
OO|票数
OO|离
OO|离8
OO|离8星
OO|空
TJ|立
TJ|立案
QM|立案庭
NP|笔
NP|笔记
NP|笔记也
OO|符
OO|符合
OO|符合要
TJ|第
TJ|第8
OO|第8，
XF|等
NP|答
QM|签
OO|签 
OO|签了
C[|签到
MQ|签到表
OO|签字
WG|签收
OO|签收了
OO|签收吧
MQ|签收，
IU|算
OO|算8
OO|算8个
OO|算一
OO|算一般
OO|算不
OO|算不算
OO|算到
OO|算到会
OO|算我
OO|算补
OO|算补学
OO|算请
OO|算请假
OO|糊
OO|糊弄
FX|系
FX|系统
FX|系统里
HV|纪
WG|组
VH|组织
VH|组织生
PN|组里
OO|终
OO|终于
RL|结
RL|结对
RL|结对共
OO|结论
OO|给
OO|给7
KS|给8
KS|给8分
OO|给个
OO|给个数
OO|给他
OO|给他们
OO|给他过
OO|给农
OO|给农民
NP|给加
VH|给我
OO|给我们
OO|给我列
OO|给我撤
IU|给我看
LR|给我记
NP|给补
HV|给过
GW|缺
OO|缺0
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
LR|缺签
LR|缺签到
OO|缺记
OO|缺记录
OO|缺谁
JT|群
JT|群里
OO|翻
[C|老
OO|老伙
OO|老伙计
LR|老同
LR|老同志
OO|老段
B\\|能
HV|能不
HV|能不能
PN|脚
\\B|腿
LR|自
OO|自学
OO|自己
OO|自评
OO|自评8
[C|节
MQ|范
MQ|范围
MQ|范围是
[C|莫
MQ|落
MQ|落下
MQ|落下啥
OO|行
OO|行，
PN|补
OO|补8
OO|补上
OO|补个
OO|补了
OO|补假
NP|补学
OO|补的
OO|补的是
OO|补签
PN|补齐
MQ|表
MQ|表决
OO|表决预
OO|被
FX|要
RL|要是
RL|要是9
OO|要求
OO|要求3
OO|规
OO|规定
C[|计
FX|认
OO|讨
OO|讨论
OO|讨论0
HV|让
OO|让0
IU|让他
OO|让他们
OO|让他重
PN|议
OO|议了
PN|议题
OO|议题为
PN|议题党
OO|议题是
OO|议题：
KS|记
OO|记8
OO|记一
OO|记一般
OO|记上
OO|记上，
OO|记下
OO|记下来
OO|记个
OO|记他
OO|记录
OO|记录0
OO|记录人
OO|记录在
OO|记录本
OO|记较
OO|记较重
QM|讲
OO|讲8
OO|讲了
OO|讲了7
OO|讲的
OO|讲的是
QM|讲稿
LR|讲稿有
OO|讲课
OO|讲课人
A]|评
TJ|诉
TJ|诉服
OO|该
OO|语
OO|语音
DZ|说
OO|说不
OO|说了
OO|说明
OO|说的
OO|说的是
OO|说错
@^|请
OO|请0
OO|请1
OO|请7
OO|请了
OO|请了假
OO|请予
OO|请予登
NP|请他
NP|请他们
JT|请假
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
YE|谁
OO|谁没
UI|谁的
JT|谁还
JT|谁还没
QM|调
VH|谈
PN|谈心
PN|谈心谈
OO|谈的
OO|谈的是
UI|谈话
UI|谈话记
OO|责
OO|责任
OO|赞
OO|赞成
OO|赞成8
LR|走
LR|走之
LR|走之前
OO|赶
OO|赶不
OO|赶紧
KS|超
ZD|跟
OO|跟0
OO|跟你
OO|跟你说
MQ|跟大
MQ|跟大家
OO|跟我
OO|跟我请
KS|较
KS|较重
OO|较重，
OO|过
OO|过关
MQ|还
GW|还剩
LR|还剩哪
A]|还差
LR|还差哪
OO|还差谁
OO|还是
OO|还是有
a=|还有
YE|还有3
UI|还有4
MQ|还有8
OO|还有什
FX|还有几
LR|还有别
LR|还有哪
OO|还有啥
WG|还有我
FX|还有没
OO|还有谁
OO|还有，
XF|还欠
a=|还欠别
EY|还欠多
KS|还缺
KS|还缺哪
WG|这
MQ|这8
OO|这8条
NP|这不
GW|这个
OO|这个严
OO|这个要
GW|这个问
ZD|这回
NP|这是
c;|这条
ZD|这条我
IU|这次
OO|这次就
OO|这算
OO|连
OO|连看
OO|连看门
YE|迟
OO|迟到
OO|迟到8
OO|述
OO|述职
NP|退
OO|退了
NP|退回
NP|退回去
OO|退回补
OO|退回重
MQ|选
MQ|选支
MQ|选支委
C[|通
DZ|通知
LR|通知一
KS|通知下
OO|通知大
NP|通过
OO|通过吧
OO|那
NP|那2
OO|那2那
XF|那个
LR|那天
OO|那天2
OO|那天我
OO|那天是
KS|那就
KS|那就把
OO|那就签
OO|那我
OO|那时
OO|那时候
LR|那条
OO|那条我
QM|那条报
OO|那条销
RL|那次
OO|那现
OO|那现在
LR|部
LR|部署
?_|都
OO|都准
LR|都批
MQ|都是
MQ|都是什
HV|都有
GW|都有什
OO|都给
OO|都补
OO|都补学
OO|都说
OO|都请
OO|都请了
OO|重
OO|重开
OO|重新
OO|重新交
OO|重新开
OO|重新打
SK|重新报
OO|重新挂
OO|重新整
OO|销
OO|销号
VH|问
OO|问下
OO|问题
FX|附
FX|附件
HV|限
NP|限7
HV|限期
OO|限期7
OO|除
OO|除了
OO|除了0
XF|陪
RL|陪他
RL|陪他说
PN|随
OO|随机
OO|随机抽
OO|需
OO|需要
OO|韦
`>|顺
UI|顺便
LR|顺便把
OO|顺便看
OO|顺便问
[C|顺带
KS|预
NP|预备
NP|预备党
OO|题
OO|题目
OO|题目是
OO|驳
OO|驳回
PN|验
PN|验收
OO|验收合
IU|验收通
OO|高
JT|麻
JT|麻烦
OO|麻烦你
OO|麻烦给
OO|麻烦通
GW|齐
LR|齐了
LR|齐了，
QM~|
OO”。|
MQ”，|
OO…不，|
OO、0，|
JT。/|
IU。7。|
`>。|
KS》，|
OO一2，|
OO一下 |
RL一下。|
KS一下，|
OO一块，|
NP一般，|
OO上 |
HV上2 |
^@上2，|
LR上。|
PN上了 |
ZD上了，|
OO上嘛，|
WG上来，|
RL上，|
OO下 |
RL下。|
KS下来，|
WG下，|
OO不上，|
IU不了，|
TJ不了；|
_?不准，|
OO不动，|
IU不同意|
EY不在，|
OO不够 |
NP不够，|
OO不完，|
OO不对 |
OO不对，|
OO不少，|
OO不差，|
HV不开 |
OO不开，|
LR不成，|
IU不批，|
OO不改，|
OO不是，|
OO不服，|
KS不来，|
OO不清，|
OO不稳，|
NP不符，|
LR不算，|
KS不管，|
MQ不行，|
JT不认，|
OO不过，|
MQ不，|
MQ专项，|
OO东西，|
OO丢了，|
NP两样，|
OO严重，|
LR个 |
OO个2 |
SK个2，|
OO个人 |
JT个人，|
OO个会，|
LR个假，|
KS个分，|
QM个到，|
OO个庭，|
OO个数，|
NP个星，|
NP个点，|
OO个醒，|
DZ个，|
OO中心 |
TJ串，|
OO主持 |
OO主持。|
FX主持，|
OO主讲，|
NP主题，|
QM么会，|
MQ么样，|
PN么，|
OO之2，|
OO之8，|
OO之前，|
OO之间，|
OO也是，|
OO也行，|
OO书记，|
C[书，|
[C了 |
RL了/|
OO了2，|
XF了7 |
OO了7/|
OO了7。|
PN了7，|
FX了8，|
GW了|
NP了。|
DZ了吗，|
VH了吧。|
MQ了吧，|
OO了吧？|
OO了呀，|
IU了哈 |
KS了哈，|
OO了啊，|
MQ了嘛，|
SK了心，|
HV了没，|
OO了没？|
GW了的，|
OO了话。|
LR了！|
GW了，|
WG了；|
>`了？|
MQ事。|
OO事假，|
JT事情，|
NP事没，|
FX事，|
NP些事，|
MQ些，|
OO交 |
TJ交了，|
RL交的，|
RL交，|
IU亮，|
OO人 |
OO人0，|
NP人。|
PN人全，|
OO人员，|
OO人少，|
OO人数，|
OO人的，|
OO人齐，|
OO人），|
KS人，|
OO人；|
PN什么，|
OO从6，|
OO他们，|
OO他到|
OO代签，|
TJ以后，|
OO以，|
OO们吗，|
PN们的，|
OO们组，|
RL们，|
OO件事，|
OO件，|
OO任务，|
OO份，|
MQ休假 |
GW休假，|
ZD会 |
MQ会8，|
OO会”，|
WG会。|
OO会了，|
TJ会儿，|
OO会场，|
RL会，|
JT位了，|
PN位，|
OO住院，|
OO体检，|
OO体，|
OO作废 |
GW作废，|
LR作，|
KS例》，|
OO例，|
OO保全，|
MQ修，|
UI值班。|
SK值班，|
OO值班；|
PN假 |
OO假/|
OO假8 |
LR假8，|
VH假。|
IU假了|
OO假条 |
OO假条，|
OO假的，|
C[假，|
OO假；|
MQ假？|
OO做了，|
GW做完，|
RL做，|
OO停了，|
OO催办，|
OO催，|
QM儿，|
JT党员，|
OO党建，|
OO党徽，|
MQ党课，|
OO党费 |
EY党费，|
OO入，|
KS全到 |
OO全到。|
OO全到，|
SK全到；|
OO全的，|
OO全，|
OO公示，|
JT共建，|
OO内容，|
OO册，|
JT写了，|
OO写的，|
OO写，|
OO冲突，|
OO决。|
OO决，|
PN况，|
OO准 |
OO准。|
RL准了 |
YE准了，|
OO准假，|
\\B准，|
OO几个，|
OO几分 |
JT几分，|
PN几分？|
\\B几星，|
MQ几条，|
KS几次，|
OO几点，|
OO出勤，|
OO出差。|
LR出差，|
OO出席，|
LR出庭。|
OO出庭，|
UI出来，|
OO出，|
OO分 |
OO分。|
;c分了，|
OO分子，|
YE分数，|
LR分钟，|
QM分，|
PN分？|
OO划，|
OO列，|
MQ刚过，|
OO删掉，|
LR判，|
EY到 |
TJ到3 |
PN到3，|
NP到4，|
NP到5，|
OO到6，|
NP到8 |
OO到8/|
OO到8。|
OO到8，|
OO到8；|
;c到|
\\B到。|
SK到了 |
OO到了/|
IU到了。|
ZD到了，|
OO到了；|
OO到会，|
MQ到位，|
KS到场，|
LR到表，|
OO到齐。|
_?到齐，|
XF到！|
XF到，|
SK到；|
OO到？|
OO前7，|
OO前交，|
OO前提到|
OO前，|
OO剩7，|
KS办了，|
KS办案，|
OO办的，|
XF办，|
OO加2，|
OO加7，|
OO加上，|
OO加了，|
PN加，|
B\\务 |
OO务7 |
OO务7，|
OO务。|
OO务，|
OO动了，|
OO动室，|
KS动，|
OO勤，|
NP区 |
OO半，|
OO单 |
NP单，|
LR卡 |
OO卡，|
OO去 |
OO去7，|
XF去了 |
MQ去了。|
PN去了，|
OO去吧，|
KS去成，|
TJ去的，|
EY去，|
OO去？|
PN参加，|
OO及了，|
OO双责 |
OO反了，|
OO发了，|
YE发烧，|
OO发现，|
OO发，|
GW取消，|
OO变，|
YE句，|
OO叫0，|
NP召开，|
OO可以，|
OO台账 |
OO台账，|
OO史馆，|
OO号 |
OO号的，|
OO号，|
KS各位，|
OO合 |
RL合格，|
OO合，|
OO同志，|
DZ同意|
NP同意，|
OO名 |
OO名单，|
OO名字，|
TJ名，|
RL后2，|
TJ后，|
OO吗 |
KS吗，|
OO吗？|
TJ吧 |
VH吧。|
QM吧，|
DZ吧？|
VH听了，|
OO听的，|
OO听课，|
WG听，|
MQ启动，|
WG呀 |
NP呀，|
FX告，|
KS员/|
B\\员0，|
IU员，|
KS呢，|
XF呢？|
NP咋样，|
]A和0，|
b<咯，|
IU哈 |
JT哈，|
OO哦，|
UI哪了，|
MQ哪些，|
LR哪天，|
IU哪，|
OO唦，|
OO啊 |
[C啊，|
SK啊？|
UI啥，|
RL啦！|
QM啦，|
OO嗯，|
KS嘛，|
OO嘞，|
TJ回 |
OO回2，|
LR回。|
MQ回去，|
JT回来，|
MQ回，|
OO园，|
OO图，|
PN在 |
OO在3，|
QM在。|
IU在哪，|
OO在场，|
OO在的，|
PN在，|
OO场 |
KS场2，|
NP场了，|
MQ场，|
OO坐着，|
OO块，|
OO培训，|
OO堂2，|
OO堂。|
LR堂，|
EY堆，|
OO墙，|
RL壁，|
OO声 |
TJ声，|
OO处，|
OO备注/|
OO备，|
SK复，|
OO外出，|
OO外，|
OO多了，|
OO多大，|
RL多少，|
OO多，|
OO够 |
OO够了，|
OO够用，|
NP够，|
NP大家，|
OO大，|
OO天了，|
NP天，|
NP失，|
OO头了，|
OO头，|
HV好 |
OO好8 |
OO好8，|
OO好了 |
OO好了，|
OO好啦，|
MQ好的，|
[C好，|
JT妥，|
NP始，|
OO委员，|
HV子，|
OO字，|
KS孙子，|
OO季度，|
OO学 |
>`学7，|
OO学了，|
NP学时，|
OO学的 |
OO学的，|
MQ学，|
i5学？|
OO孩子，|
OO安排，|
@^完 |
TJ完/|
KS完了 |
OO完了|
RL完了，|
OO完了？|
NP完咯，|
NP完啦，|
UI完成 |
QM完成。|
XF完成，|
OO完成；|
PN完毕 |
RL完毕，|
OO完的，|
KS完，|
_?完？|
SK定了，|
QM定，|
OO实到，|
OO实的，|
GW实，|
LR审判，|
OO审，|
OO室 |
JT室/|
OO室2，|
FX室，|
NP家，|
OO容，|
NP宽限到|
OO对 |
OO对了，|
OO对，|
OO小组，|
JT少了，|
SK少分，|
OO少分？|
RL少，|
RL就3，|
OO就7，|
OO就行，|
OO尾了，|
PN届，|
OO屋，|
OO展，|
OO属实，|
OO工作，|
OO工，|
OO差7，|
OO差。|
OO差了，|
OO差）。|
LR差，|
OO已补，|
UI已阅 |
FX已阅。|
XF已阅，|
OO师，|
FX席。|
OO席，|
OO常，|
MQ平，|
DZ年了，|
OO年假。|
OO年假，|
MQ年，|
NP应到，|
OO废 |
GW废，|
OO度，|
OO座谈，|
OO座，|
OO庭 |
KS庭2，|
LR庭。|
OO庭了，|
VH庭的，|
TJ庭，|
OO延7，|
KS延7？|
OO延期 |
B\\延期，|
OO延，|
JT建，|
HV开 |
JT开2 |
DZ开2。|
KS开2，|
OO开上，|
RL开了，|
WG开会。|
NP开会，|
OO开吧，|
OO开啊，|
OO开头，|
NP开始，|
OO开完，|
OO开展，|
OO开庭 |
MQ开庭，|
OO开成，|
FX开的，|
XF开，|
PN开；|
VH异议，|
XF弄好，|
NP弄完，|
OO弄的，|
YE弄，|
OO张，|
OO弹了，|
OO归档，|
OO录 |
OO录0，|
HV录。|
OO录本，|
TJ录，|
OO影，|
XF待办，|
OO得上，|
PN得分，|
MQ得，|
OO徽，|
OO心 |
OO心7，|
OO心得，|
[C心，|
OO志愿，|
OO志，|
OO忘了，|
LR念馆，|
UI思想，|
TJ总分，|
OO息，|
PN情况，|
JT情，|
UI想，|
MQ意8，|
DZ意|
YE意见，|
NP意，|
LR愿者，|
OO愿，|
UI成 |
VH成0，|
OO成7，|
XF成8，|
OO成8；|
QM成。|
ZD成了，|
OO成的，|
WG成立，|
QM成，|
OO成；|
OO我 |
OO我3到|
OO我7，|
RL我了，|
RL我们，|
UI我吗，|
a=我，|
OO手写，|
OO手机，|
OO手续，|
OO才回，|
LR打卡 |
OO打卡，|
QM打开，|
OO扣，|
WG执行，|
OO批 |
OO批了。|
OO批了，|
OO批的，|
PN批，|
OO承诺，|
OO抄的，|
NP护法，|
OO报了，|
^@报到，|
FX报告，|
MQ报，|
VH押解，|
UI抽，|
OO拖了，|
OO拖到|
OO拿掉，|
OO持 |
OO持0 |
OO持0，|
OO持2，|
OO持。|
FX持，|
A]按的，|
DZ换到|
PN换届，|
OO换，|
KS据，|
QM掉。|
OO掉了。|
OO掉了，|
OO掉吧，|
JT掉，|
MQ排上，|
OO排，|
LR接，|
OO提交，|
OO提到|
OO提醒 |
OO提醒。|
f8提醒，|
JT搞2，|
OO搞了，|
OO搞完，|
SK搞定，|
OO搞的，|
OO搬家，|
OO撞了，|
ZD撤了，|
OO撤回，|
LR撤销，|
LR支部，|
ZD收 |
IU收。|
OO收了 |
\\B收了，|
OO收过，|
JT收齐，|
PN收，|
FX收；|
OO改 |
RL改3，|
FX改了，|
=a改完，|
PN改完？|
OO改掉，|
OO改期到|
LR改的 |
LR改，|
OO放假，|
NP放到|
LR放，|
OO效，|
OO数 |
KS数据，|
UI数，|
OO整到|
OO整改 |
PN整改，|
OO整，|
OO文件，|
OO料，|
OO日6，|
OO日期，|
OO日，|
OO早了，|
OO时长，|
OO时间，|
NP时，|
SK明细，|
OO明，|
XF星 |
OO星。|
OO星吧，|
OO星级，|
FX星，|
DZ是0，|
MQ是2，|
JT是3，|
OO是4，|
OO是6，|
OO是7，|
GW是8，|
OO是到|
MQ是吧，|
XF是啥，|
OO是我，|
OO是，|
OO普法，|
OO月，|
OO有2，|
LR有了，|
KS有事，|
NP有庭，|
YE有，|
QM有？|
B\\服务 |
OO服务。|
OO服务，|
OO服，|
OO期 |
OO期7，|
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
NP束，|
OO条 |
OO条2，|
OO条例，|
EY条，|
HV条？|
NP来2，|
RL来。|
KS来了 |
OO来了。|
RL来了，|
NP来吗，|
OO来吧，|
LR来的，|
IU来着，|
ZD来着？|
PN来，|
OO果，|
OO查 |
OO查1，|
OO查。|
OO查），|
EY查，|
OO标准 |
OO标准，|
OO标识，|
OO标，|
OO树 |
NP样，|
OO核，|
RL格，|
OO案 |
KS案，|
OO档，|
MQ检修，|
OO检查 |
FX检查，|
OO检，|
OO植树 |
OO楚，|
KS楼/|
OO楼，|
TJ欠，|
OO次 |
OO次/|
OO次2，|
HV次，|
?_正好，|
OO正，|
LR比，|
PN毕 |
RL毕，|
LR毛病，|
SK气，|
OO汇报，|
OO没交 |
IU没交，|
RL没做，|
QM没动，|
OO没去 |
OO没去，|
OO没少，|
NP没开，|
OO没换，|
OO没改，|
EY没有，|
QM没有？|
OO没来，|
OO没登，|
OO没补，|
OO没贴，|
OO没跑，|
KS没，|
OO没？|
LR法，|
OO注/|
KS活动，|
GW活，|
OO消息，|
OO消掉，|
GW消，|
OO混了，|
NP清单，|
OO清楚，|
OO清，|
OO满7，|
OO满分，|
OO漏登，|
NP点分，|
NP点，|
OO烈，|
YE烧，|
OO照常，|
TJ照片，|
TJ片，|
OO版，|
OO犯了，|
OO环节，|
OO现，|
UI班。|
RL班，|
OO班；|
NP理，|
OO生病。|
OO用的，|
OO用等到|
OO用，|
OO由，|
LR申报，|
OO申请，|
OO电脑，|
OO电话，|
SK疼。|
OO病。|
HV病假，|
OO病假；|
KS病，|
MQ登 |
OO登上，|
KS登了，|
MQ登的，|
OO登记，|
OO登，|
VH白，|
UI的 |
LR的0，|
OO的2 |
DZ的2，|
OO的。|
OO的了，|
PN的事，|
OO的人，|
OO的会，|
NP的假 |
GW的假，|
A]的分，|
MQ的吗，|
OO的吧，|
OO的呀，|
GW的活，|
NP的话，|
OO的课，|
OO的错，|
LR的队 |
VH的，|
KS的？|
OO盯的，|
OO看。|
MQ看了，|
OO看完，|
TJ看病，|
OO看的，|
YE看看，|
OO看过，|
XF看，|
OO看；|
OO眼，|
OO着了，|
UI着吗，|
PN着我，|
NP着，|
ZD着？|
JT知，|
OO码，|
GW研究了|
OO示，|
NP社区 |
OO神，|
OO票 |
KS票，|
OO私事，|
OO种，|
OO稳，|
GW究了|
OO空的，|
OO空着，|
OO突了，|
OO突，|
WG立，|
PN章，|
OO笔记，|
NP符，|
[C第8，|
OO等到|
OO等，|
LR签 |
OO签了，|
QM签到 |
SK签到。|
XF签到！|
VH签到，|
OO签到？|
OO签名，|
OO签字，|
ZD签收 |
IU签收。|
KS签收，|
FX签收；|
OO签的，|
KS签，|
OO算 |
OO算了，|
OO算到，|
OO算数，|
OO算缺，|
LR算，|
OO算？|
KS管，|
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
YE组？|
SK细，|
OO织2，|
NP结束，|
OO结，|
OO给0，|
OO给他到|
OO给我，|
OO绩，|
OO续，|
OO编，|
OO缺 |
OO缺0，|
OO缺7，|
EY缺8，|
NP缺失，|
OO缺席，|
OO缺，|
RL老人，|
OO老师，|
OO考核，|
LR者，|
JT能到，|
GW能去，|
MQ能请，|
OO能过，|
OO脑，|
NP般，|
OO节课，|
OO节，|
OO落实，|
NP行了，|
OO行动，|
VH行，|
OO补 |
OO补上，|
OO补了 |
JT补了，|
OO补学 |
OO补学，|
i5补学？|
OO补完了|
OO补完，|
MQ补登 |
MQ补的，|
OO补课，|
OO补，|
OO表决。|
OO表决，|
OO表格，|
LR表，|
OO西，|
IU要了 |
ZD要弄，|
OO要用，|
OO要，|
YE见，|
MQ规定，|
VH解，|
OO誓词，|
OO计划，|
UI认，|
JT讨论，|
NP训班，|
OO训，|
JT议了，|
OO议室 |
JT议室/|
FX议室，|
IU议的，|
VH议，|
IU记上，|
OO记吧，|
HV记录。|
UI记录，|
PN记，|
OO讲2，|
LR讲了，|
MQ讲的，|
OO讲话，|
FX讲，|
JT论，|
OO证，|
OO评议，|
OO识，|
OO词，|
OO话。|
QM话，|
OO误，|
GW说吧，|
OO说声，|
OO说法，|
OO说的，|
UI说话，|
LR说过，|
OO说，|
TJ请假 |
OO请假/|
VH请假。|
VH请假，|
OO请假；|
MQ请假？|
OO请吧，|
MQ请，|
C[诺书，|
UI诺，|
OO课 |
IU课的，|
MQ课，|
OO调整到|
\\B调，|
OO谈了，|
QM谈的，|
LR谈话，|
OO谈，|
OO象0，|
OO象，|
OO负责，|
OO责 |
OO责，|
OO账 |
OO账，|
OO贴，|
OO费 |
EY费，|
OO赞成，|
OO走，|
OO赶上，|
OO起，|
OO足会，|
OO跑，|
OO跟0，|
OO路上，|
UI践诺，|
OO车，|
OO转正，|
OO较重 |
OO较重。|
RL较重，|
OO边，|
OO过 |
QM过2，|
RL过|
QM过。|
QM过了 |
HV过了|
OO过了。|
SK过了，|
OO过会，|
OO过半，|
FX过，|
SK过；|
OO还8，|
b<还有，|
OO这个，|
NP这项，|
IU远，|
OO迹，|
OO退了，|
TJ退回 |
TJ退回，|
OO退，|
JT通知，|
OO通过 |
OO通过。|
8f通过，|
SK通过；|
OO遍了，|
NP遍，|
HV道，|
OO那7，|
OO那个 |
LR那个，|
OO那回，|
OO那场 |
LR那堂，|
LR那条，|
KS那次，|
OO那种，|
OO那间，|
OO部2，|
WG部分，|
LR部，|
QM都在。|
OO都在，|
OO都有，|
OO都行，|
OO都齐，|
OO醒 |
OO醒1，|
OO醒。|
LR醒吧，|
OO醒我，|
e9醒，|
ZD里，|
OO重 |
OO重。|
LR重了，|
MQ重复，|
RL重，|
OO量，|
LR钟，|
JT钱，|
PN销了，|
OO销号 |
OO销号，|
JT销掉，|
LR销，|
OO锁门，|
OO锋日，|
OO错了，|
OO错，|
OO长，|
OO门，|
OO问题 |
KS问题，|
OO间6，|
OO间，|
UI阅 |
FX阅。|
XF阅，|
LR队 |
NP限到|
OO院 |
OO院了，|
TJ院，|
OO除外，|
OO陵园，|
RL隔壁，|
OO集合 |
OO集训，|
OO面，|
OO页，|
TJ项，|
OO频，|
OO颗星，|
OO题 |
JT题，|
LR馆，|
OO驳回，|
TJ验收，|
OO高，|
LR黄了，|
OO齐。|
OO齐了。|
RL齐了！|
DZ齐了，|
ZD齐，|
OO！7！|
RL！|
OO） |
OO）/|
FX）。|
QM），|
OO）；|
TJ，0，|
OO，1，|
NP，2，|
B\\，3，|
OO，4，|
OO，5，|
JT，6，|
OO，7。|
JT，7，|
OO，7；|
WG，9，|
9e，|
OO，准。|
OO，嗯，|
OO，对，|
NP：/|
OO：0，|
OO：1 |
OO：1，|
OO：3 |
QM：3，|
o/；|
PN？|
OO？，|"""
