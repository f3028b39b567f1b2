"""Made by `make reader`; not written by hand."""

TABLE = """65508afa3dd5d656f33c20d22978d7b3cad2e5b3e930694f413d11e9423046cf
0.3
cut whole
-2.194 2.194
KS 0 |
OO 0/|
LR 2 |
MQ 3 |
OO 6 |
NP 7 |
EY 8 |
OO acknowledge_item add_finding
OO acknowledge_item extend_item
KS acknowledge_item help
MQ acknowledge_item object_item
ZD acknowledge_item plan_item
WG acknowledge_item query_items
OO acknowledge_item query_rule
OO acknowledge_item query_standing
OO acknowledge_item query_todo
IU acknowledge_item refuse
OO acknowledge_item submit_item
OO add_finding amend
OO add_finding approve
OO add_finding cancel_item
OO add_finding draw_spot_check
OO add_finding export
MQ add_finding extend_item
OO add_finding grade
OO add_finding help
OO add_finding leave
MQ add_finding log_meeting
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
LR add_finding submit_item
TJ add_finding verify_item
OO add_finding whoami
OO amend add_finding
OO amend approve
OO amend cancel_meeting
OO amend check_in
OO amend draw_spot_check
\\B amend export
OO amend extend_item
OO amend help
JT amend leave
EY amend log_meeting
OO amend log_talk
OO amend move_meeting
OO amend notify
OO amend object_item
MQ amend plan_meeting
OO amend query_calendar
OO amend query_items
MQ amend query_missing
OO amend query_own
OO amend query_rule
MQ amend query_standing
OO amend refuse
OO amend return_item
QM amend revoke
GW amend submit_item
UI apply_star export
OO apply_star grade
OO apply_star help
ZD apply_star log_meeting
OO apply_star notify
NP apply_star plan_meeting
MQ apply_star query_gap
OO apply_star query_items
OO apply_star query_missing
OO apply_star query_own
OO apply_star query_rule
KS apply_star query_standing
JT apply_star query_todo
JT apply_star submit_item
OO approve add_finding
WG approve cancel_item
LR approve leave
OO approve log_term
WG approve move_meeting
OO approve notify
NP approve open_inspection
MQ approve plan_meeting
OO approve query_calendar
OO approve query_missing
OO approve query_rule
OO approve query_standing
>` approve query_todo
h6 approve refuse
OO approve regrade_item
KS approve return_item
OO approve revoke
NP approve verify_item
OO attach log_meeting
\\B before above -0.25
KS before above -0.5
XF before above 0.0
ZD before above 0.25
^@ before above 0.5
ZD before above 0.75
XF before above 1.0
MQ before acknowledge_item
LR before acknowledge_item BRANCH
OO before acknowledge_item DAY
TJ before acknowledge_item ITEM
OO before acknowledge_item NAME
LR before acknowledge_item NUMBER
?_ before add_finding
?_ before add_finding BRANCH
JT before add_finding DAY
C[ before add_finding EVENT
OO before add_finding ITEM
KS before add_finding LENGTH
LR before add_finding NAME
EY before add_finding NUMBER
OO before add_finding PART
DZ before add_finding PERIOD
B\\ before amend
SK before amend DAY
SK before amend EVENT
IU before amend ITEM
OO before amend LENGTH
NP before amend NAME
GW before amend NUMBER
OO before amend PERIOD
OO before amend TIME
RL before apply_star
HV before apply_star BRANCH
OO before apply_star EVENT
OO before apply_star NAME
VH before apply_star NUMBER
OO before apply_star PERIOD
UI before approve
KS before approve BRANCH
YE before approve DAY
OO before approve EVENT
[C before approve ITEM
XF before approve NAME
UI before approve NUMBER
OO before approve PERIOD
NP before attach
OO before attach DAY
OO before attach EVENT
NP before attach NAME
NP before cancel_item
OO before cancel_item BRANCH
NP before cancel_item DAY
OO before cancel_item ITEM
OO before cancel_item NUMBER
OO before cancel_item PERIOD
@^ before cancel_meeting
JT before cancel_meeting DAY
@^ before cancel_meeting EVENT
OO before cancel_meeting NUMBER
OO before cancel_meeting PART
MQ before cancel_meeting PERIOD
OO before cancel_meeting TIME
TJ before check_in
[C before check_in DAY
DZ before check_in EVENT
/o before check_in NAME
NP before check_in NUMBER
d: before check_in PART
PN before draw_spot_check
OO before draw_spot_check BRANCH
OO before draw_spot_check DAY
QM before draw_spot_check NUMBER
RL before draw_spot_check PERIOD
SK before export
OO before export BRANCH
TJ before export DAY
SK before export EVENT
OO before export NAME
GW before export NUMBER
MQ before export PERIOD
RL before extend_item
JT before extend_item BRANCH
LR before extend_item DAY
UI before extend_item ITEM
YE before extend_item LENGTH
[C before extend_item NUMBER
NP before extend_item PERIOD
MQ before grade
MQ before grade BRANCH
OO before grade EVENT
MQ before grade NUMBER
DZ before help
OO before help NUMBER
C[ before leave
QM before leave BRANCH
FX before leave DAY
f8 before leave EVENT
[C before leave LENGTH
LR before leave NAME
HV before leave NUMBER
LR before leave PART
OO before leave PERIOD
f8 before log_activity
RL before log_activity BRANCH
c; before log_activity DAY
NP before log_activity EVENT
f8 before log_activity LENGTH
NP before log_activity NAME
IU before log_activity NUMBER
VH before log_activity PART
HV before log_activity PERIOD
RL before log_activity TIME
OO before log_ballots
OO before log_ballots NAME
OO before log_ballots NUMBER
b< before log_dues
TJ before log_dues BRANCH
XF before log_dues DAY
^@ before log_dues NAME
XF before log_dues NUMBER
ZD before log_dues PERIOD
OO before log_dues TIME
SK before log_meeting
GW before log_meeting BRANCH
B\\ before log_meeting DAY
TJ before log_meeting EVENT
JT before log_meeting LENGTH
C[ before log_meeting NAME
KS before log_meeting NUMBER
FX before log_meeting PART
RL before log_meeting PERIOD
GW before log_meeting TIME
LR before log_room
LR before log_room BRANCH
LR before log_room NUMBER
MQ before log_study
QM before log_study DAY
s+ before log_study EVENT
YE before log_study LENGTH
OO before log_study NAME
LR before log_study NUMBER
GW before log_study PART
OO before log_study TIME
~  before log_talk
NP before log_talk DAY
SK before log_talk LENGTH
HV before log_talk NAME
YE before log_talk NUMBER
RL before log_talk PART
OO before log_talk PERIOD
IU before log_term
OO before log_term BRANCH
LR before log_term DAY
OO before log_term EVENT
MQ before log_term NAME
NP before log_term NUMBER
B\\ before make_up
OO before make_up BRANCH
^@ before make_up DAY
d: before make_up EVENT
YE before make_up LENGTH
WG before make_up NAME
UI before make_up NUMBER
ZD before make_up PART
RL before make_up PERIOD
FX before move_meeting
QM before move_meeting DAY
GW before move_meeting EVENT
OO before move_meeting LENGTH
LR before move_meeting NAME
QM before move_meeting NUMBER
NP before move_meeting PART
ZD before move_meeting PERIOD
IU before move_meeting TIME
RL before mute
OO before mute DAY
TJ before mute PERIOD
+s before notify
OO before notify BRANCH
OO before notify DAY
OO before notify EVENT
OO before notify ITEM
OO before notify LENGTH
DZ before notify NAME
JT before notify NUMBER
OO before notify PART
OO before notify PERIOD
OO before notify TIME
EY before object_item
OO before object_item BRANCH
RL before object_item DAY
LR before object_item EVENT
XF before object_item ITEM
OO before object_item LENGTH
OO before object_item NAME
OO before object_item NUMBER
LR before object_item PERIOD
C[ before open_inspection
PN before open_inspection BRANCH
NP before open_inspection DAY
OO before open_inspection NUMBER
OO before open_inspection PERIOD
IU before plan_item
OO before plan_item BRANCH
MQ before plan_item DAY
MQ before plan_item EVENT
KS before plan_item ITEM
IU before plan_item NAME
MQ before plan_item NUMBER
WG before plan_meeting
MQ before plan_meeting BRANCH
SK before plan_meeting DAY
C[ before plan_meeting EVENT
QM before plan_meeting LENGTH
KS before plan_meeting NAME
WG before plan_meeting NUMBER
_? before plan_meeting PART
NP before plan_meeting PERIOD
UI before plan_meeting TIME
LR before privacy
C[ before query_calendar
EY before query_calendar DAY
XF before query_calendar EVENT
OO before query_calendar LENGTH
LR before query_calendar NAME
MQ before query_calendar NUMBER
OO before query_calendar PART
PN before query_calendar PERIOD
OO before query_calendar TIME
GW before query_gap
OO before query_gap BRANCH
GW before query_gap NUMBER
HV before query_gap PERIOD
OO before query_gap TIME
;c before query_items
NP before query_items BRANCH
NP before query_items DAY
NP before query_items EVENT
TJ before query_items ITEM
OO before query_items LENGTH
OO before query_items NUMBER
MQ before query_items PERIOD
OO before query_items TIME
OO before query_material
OO before query_material EVENT
>` before query_missing
^@ before query_missing BRANCH
NP before query_missing DAY
JT before query_missing EVENT
OO before query_missing LENGTH
HV before query_missing NAME
KS before query_missing NUMBER
OO before query_missing PART
KS before query_missing PERIOD
6h before query_own
OO before query_own DAY
OO before query_own EVENT
OO before query_own LENGTH
LR before query_own NAME
KS before query_own NUMBER
OO before query_own PART
JT before query_own PERIOD
[C before query_ranking
[C before query_ranking BRANCH
OO before query_ranking EVENT
OO before query_ranking NUMBER
OO before query_ranking PERIOD
FX before query_reminders
QM before query_reminders DAY
OO before query_reminders EVENT
OO before query_reminders PERIOD
<b before query_rule
OO before query_rule BRANCH
JT before query_rule EVENT
OO before query_rule LENGTH
JT before query_rule NAME
=a before query_rule NUMBER
OO before query_rule PART
OO before query_rule PERIOD
~  before query_standing
OO before query_standing BRANCH
MQ before query_standing DAY
UI before query_standing EVENT
LR before query_standing LENGTH
UI before query_standing NAME
WG before query_standing NUMBER
UI before query_standing PART
[C before query_standing PERIOD
LR before query_standing TIME
TJ before query_term
UI before query_term BRANCH
UI before query_term NUMBER
NP before query_term PERIOD
|\" before query_todo
SK before query_todo BRANCH
TJ before query_todo DAY
OO before query_todo EVENT
LR before query_todo LENGTH
VH before query_todo NAME
OO before query_todo NUMBER
c; before query_todo PERIOD
DZ before query_what_if
RL before query_what_if DAY
HV before query_what_if EVENT
JT before query_what_if ITEM
IU before query_what_if NUMBER
LR before query_what_if PERIOD
e9 before read_standard
]A before read_standard NUMBER
OO before read_standard PERIOD
OO before reads question
QM before reads request
6h before reads statement
HV before refuse
KS before refuse BRANCH
OO before refuse DAY
OO before refuse EVENT
NP before refuse ITEM
OO before refuse LENGTH
TJ before refuse NAME
SK before refuse NUMBER
OO before refuse PERIOD
QM before regrade_item
NP before regrade_item DAY
PN before regrade_item ITEM
OO before regrade_item LENGTH
NP before regrade_item NAME
PN before regrade_item NUMBER
PN before reopen_item
LR before reopen_item DAY
OO before reopen_item EVENT
VH before reopen_item ITEM
KS before reopen_item LENGTH
OO before reopen_item NAME
NP before reopen_item NUMBER
NP before reopen_item PERIOD
TJ before return_item
OO before return_item DAY
VH before return_item ITEM
OO before return_item NAME
NP before return_item NUMBER
NP before return_item PERIOD
QM before revoke
[C before revoke DAY
RL before revoke EVENT
OO before revoke ITEM
OO before revoke LENGTH
OO before revoke NAME
LR before revoke NUMBER
OO before revoke PART
MQ before revoke PERIOD
WG before submit_item
JT before submit_item BRANCH
^@ before submit_item DAY
\\B before submit_item EVENT
TJ before submit_item ITEM
OO before submit_item LENGTH
RL before submit_item NAME
LR before submit_item NUMBER
OO before submit_item PART
OO before submit_item PERIOD
b< before unmute
OO before unmute NAME
JT before verify_item
NP before verify_item BRANCH
PN before verify_item DAY
NP before verify_item EVENT
MQ before verify_item ITEM
OO before verify_item LENGTH
OO before verify_item NAME
JT before verify_item NUMBER
NP before verify_item PERIOD
JT before whoami
SK before whoami BRANCH
OO before whoami DAY
0n before whoami NAME
MQ before whoami NUMBER
^@ before writes question
IU before writes request
PN before writes statement
VH behind above -0.25
QM behind above -0.5
YE behind above 0.0
_? behind above 0.25
WG behind above 0.5
PN behind above 0.75
WG behind above 1.0
C[ behind acknowledge_item
NP behind acknowledge_item BRANCH
KS behind acknowledge_item DAY
OO behind acknowledge_item EVENT
OO behind acknowledge_item ITEM
OO behind acknowledge_item NAME
KS behind acknowledge_item NUMBER
EY behind add_finding
KS behind add_finding BRANCH
OO behind add_finding DAY
JT behind add_finding EVENT
HV behind add_finding LENGTH
OO behind add_finding NAME
OO behind add_finding NUMBER
LR behind add_finding PERIOD
,r behind amend
NP behind amend DAY
FX behind amend EVENT
OO behind amend ITEM
IU behind amend LENGTH
GW behind amend NAME
HV behind amend NUMBER
OO behind amend PART
OO behind amend PERIOD
OO behind amend TIME
ZD behind apply_star
SK behind apply_star BRANCH
[C behind apply_star NUMBER
OO behind apply_star TIME
DZ behind approve
NP behind approve DAY
OO behind approve EVENT
OO behind approve ITEM
OO behind approve LENGTH
e9 behind approve NAME
IU behind approve NUMBER
OO behind approve PART
OO behind attach
OO behind attach EVENT
VH behind cancel_item
OO behind cancel_item BRANCH
OO behind cancel_item DAY
OO behind cancel_item EVENT
VH behind cancel_item ITEM
PN behind cancel_item NUMBER
MQ behind cancel_meeting
NP behind cancel_meeting DAY
NP behind cancel_meeting EVENT
TJ behind cancel_meeting NUMBER
MQ behind cancel_meeting PART
OO behind cancel_meeting PERIOD
@^ behind check_in
]A behind check_in DAY
SK behind check_in EVENT
B\\ behind check_in NAME
EY behind check_in NUMBER
UI behind draw_spot_check
OO behind draw_spot_check NAME
UI behind draw_spot_check NUMBER
UI behind export
OO behind export BRANCH
ZD behind export DAY
OO behind export EVENT
KS behind export NUMBER
NP behind export PERIOD
EY behind extend_item
OO behind extend_item BRANCH
MQ behind extend_item DAY
OO behind extend_item EVENT
QM behind extend_item ITEM
ZD behind extend_item LENGTH
PN behind extend_item NAME
QM behind extend_item NUMBER
NP behind extend_item PERIOD
OO behind extend_item TIME
KS behind grade
OO behind grade BRANCH
KS behind grade NUMBER
<b behind help
OO behind help EVENT
OO behind help LENGTH
NP behind help NUMBER
FX behind leave
PN behind leave BRANCH
`> behind leave DAY
d: behind leave EVENT
SK behind leave LENGTH
OO behind leave NAME
YE behind leave NUMBER
JT behind leave PART
PN behind leave PERIOD
OO behind leave TIME
o/ behind log_activity
[C behind log_activity BRANCH
VH behind log_activity DAY
f8 behind log_activity LENGTH
MQ behind log_activity NAME
QM behind log_activity NUMBER
OO behind log_activity PART
FX behind log_activity PERIOD
WG behind log_activity TIME
i5 behind log_dues
UI behind log_dues BRANCH
UI behind log_dues DAY
TJ behind log_dues NAME
LR behind log_dues NUMBER
ZD behind log_dues PERIOD
UI behind log_meeting
MQ behind log_meeting BRANCH
PN behind log_meeting DAY
\\B behind log_meeting EVENT
QM behind log_meeting LENGTH
:d behind log_meeting NAME
NP behind log_meeting NUMBER
KS behind log_meeting PART
<b behind log_meeting PERIOD
MQ behind log_meeting TIME
OO behind log_room
OO behind log_room NUMBER
9e behind log_study
PN behind log_study DAY
[C behind log_study EVENT
=a behind log_study LENGTH
MQ behind log_study NAME
OO behind log_study NUMBER
UI behind log_study PART
OO behind log_study TIME
~  behind log_talk
XF behind log_talk DAY
PN behind log_talk LENGTH
ZD behind log_talk NAME
WG behind log_talk NUMBER
OO behind log_talk PART
TJ behind log_talk PERIOD
OO behind log_term
OO behind log_term DAY
OO behind log_term NAME
KS behind make_up
[C behind make_up DAY
_? behind make_up EVENT
MQ behind make_up LENGTH
OO behind make_up NAME
EY behind make_up NUMBER
NP behind make_up PART
OO behind make_up PERIOD
OO behind make_up TIME
NP behind move_meeting
NP behind move_meeting DAY
NP behind move_meeting EVENT
IU behind move_meeting LENGTH
OO behind move_meeting NAME
OO behind move_meeting NUMBER
NP behind move_meeting PART
TJ behind move_meeting PERIOD
NP behind move_meeting TIME
i5 behind mute
ZD behind mute DAY
OO behind mute LENGTH
QM behind mute PERIOD
A] behind notify
UI behind notify BRANCH
OO behind notify DAY
MQ behind notify EVENT
OO behind notify LENGTH
QM behind notify NAME
GW behind notify NUMBER
OO behind notify TIME
FX behind object_item
LR behind object_item BRANCH
a= behind object_item DAY
OO behind object_item EVENT
PN behind object_item ITEM
FX behind object_item NUMBER
LR behind object_item PERIOD
LR behind open_inspection
OO behind open_inspection DAY
OO behind open_inspection NAME
OO behind open_inspection NUMBER
MQ behind open_inspection PERIOD
VH behind plan_item
IU behind plan_item DAY
WG behind plan_item ITEM
VH behind plan_item NAME
OO behind plan_item NUMBER
TJ behind plan_meeting
XF behind plan_meeting BRANCH
^@ behind plan_meeting DAY
NP behind plan_meeting EVENT
LR behind plan_meeting LENGTH
RL behind plan_meeting NAME
SK behind plan_meeting NUMBER
_? behind plan_meeting PART
LR behind plan_meeting PERIOD
TJ behind plan_meeting TIME
XF behind privacy
KS behind query_calendar
NP behind query_calendar DAY
`> behind query_calendar EVENT
OO behind query_calendar LENGTH
OO behind query_calendar NUMBER
PN behind query_calendar PART
ZD behind query_calendar PERIOD
KS behind query_calendar TIME
QM behind query_gap
LR behind query_gap BRANCH
VH behind query_gap NUMBER
GW behind query_items
LR behind query_items BRANCH
OO behind query_items DAY
OO behind query_items ITEM
OO behind query_items LENGTH
OO behind query_items NUMBER
OO behind query_items PERIOD
MQ behind query_material
:d behind query_missing
TJ behind query_missing BRANCH
QM behind query_missing DAY
RL behind query_missing EVENT
OO behind query_missing LENGTH
FX behind query_missing NAME
OO behind query_missing NUMBER
IU behind query_missing PERIOD
KS behind query_own
OO behind query_own DAY
OO behind query_own LENGTH
OO behind query_own NAME
B\\ behind query_own NUMBER
]A behind query_own PERIOD
MQ behind query_ranking
SK behind query_ranking BRANCH
PN behind query_ranking NUMBER
OO behind query_ranking PERIOD
NP behind query_reminders
OO behind query_reminders DAY
)u behind query_rule
MQ behind query_rule EVENT
>` behind query_rule LENGTH
NP behind query_rule NAME
NP behind query_rule NUMBER
m1 behind query_standing
LR behind query_standing BRANCH
MQ behind query_standing DAY
WG behind query_standing EVENT
[C behind query_standing LENGTH
\\B behind query_standing NAME
YE behind query_standing NUMBER
OO behind query_standing PART
^@ behind query_standing PERIOD
[C behind query_standing TIME
o/ behind query_term
`> behind query_term BRANCH
NP behind query_term NUMBER
_? behind query_todo
NP behind query_todo BRANCH
OO behind query_todo DAY
OO behind query_todo ITEM
RL behind query_todo LENGTH
IU behind query_todo NAME
EY behind query_todo NUMBER
OO behind query_todo PART
]A behind query_todo PERIOD
OO behind query_todo TIME
KS behind query_what_if
LR behind query_what_if DAY
HV behind query_what_if EVENT
RL behind query_what_if ITEM
OO behind query_what_if NUMBER
OO behind query_what_if PERIOD
DZ behind read_standard
^@ behind reads question
LR behind reads request
B\\ behind reads statement
QM behind refuse
YE behind refuse DAY
NP behind refuse EVENT
LR behind refuse ITEM
OO behind refuse LENGTH
`> behind refuse NAME
C[ behind refuse NUMBER
MQ behind refuse PERIOD
HV behind regrade_item
MQ behind regrade_item DAY
OO behind regrade_item ITEM
JT behind regrade_item LENGTH
OO behind regrade_item NAME
JT behind regrade_item NUMBER
IU behind reopen_item
OO behind reopen_item BRANCH
PN behind reopen_item DAY
OO behind reopen_item EVENT
QM behind reopen_item ITEM
OO behind reopen_item LENGTH
YE behind reopen_item NAME
MQ behind reopen_item NUMBER
MQ behind reopen_item PERIOD
OO behind return_item
b< behind return_item DAY
OO behind return_item EVENT
TJ behind return_item ITEM
OO behind return_item LENGTH
OO behind return_item NAME
OO behind return_item NUMBER
<b behind return_item PERIOD
OO behind return_item TIME
FX behind revoke
XF behind revoke DAY
YE behind revoke EVENT
OO behind revoke NAME
OO behind revoke NUMBER
LR behind revoke PART
OO behind revoke PERIOD
ZD behind submit_item
IU behind submit_item DAY
TJ behind submit_item EVENT
]A behind submit_item ITEM
WG behind submit_item LENGTH
QM behind submit_item NAME
WG behind submit_item NUMBER
OO behind submit_item TIME
VH behind unmute
>` behind verify_item
RL behind verify_item BRANCH
QM behind verify_item DAY
OO behind verify_item EVENT
OO behind verify_item ITEM
NP behind verify_item NUMBER
VH behind whoami
UI behind whoami BRANCH
HV behind whoami NAME
RL behind whoami NUMBER
OO behind writes question
GW behind writes request
KS behind writes statement
n0 both above -0.25
ZD both above -0.5
b< both above 0.0
ZD both above 0.25
RL both above 0.5
_? both above 0.75
WG both above 1.0
OO cancel_item acknowledge_item
OO cancel_item add_finding
OO cancel_item query_rule
OO cancel_item regrade_item
OO cancel_item return_item
OO cancel_item revoke
OO cancel_item verify_item
OO cancel_meeting approve
OO cancel_meeting export
OO cancel_meeting extend_item
OO cancel_meeting leave
OO cancel_meeting log_meeting
JT cancel_meeting move_meeting
IU cancel_meeting notify
OO cancel_meeting plan_meeting
OO cancel_meeting query_calendar
OO cancel_meeting query_ranking
OO cancel_meeting query_rule
MQ cancel_meeting query_standing
OO cancel_meeting query_what_if
OO cancel_meeting refuse
OO cancel_meeting revoke
OO cancel_meeting unmute
OO check_in acknowledge_item
KS check_in amend
OO check_in draw_spot_check
LR check_in help
j4 check_in leave
VH check_in log_activity
/o check_in log_meeting
PN check_in log_study
QM check_in make_up
XF check_in mute
QM check_in notify
HV check_in plan_meeting
OO check_in privacy
OO check_in query_calendar
OO check_in query_missing
FX check_in query_own
PN check_in query_rule
B\\ check_in query_todo
DZ check_in read_standard
KS check_in revoke
MQ check_in submit_item
PN check_in whoami
NP draw_spot_check add_finding
OO draw_spot_check amend
QM draw_spot_check export
MQ draw_spot_check open_inspection
OO draw_spot_check query_missing
RL draw_spot_check query_ranking
OO draw_spot_check query_rule
XF each its BRANCH
d: each its DAY
s+ each its EVENT
g7 each its ITEM
GW each its LENGTH
`> each its NAME
MQ each its NUMBER
]A each its PART
KS each its PERIOD
XF each its TIME
LR export add_finding
OO export amend
HV export check_in
OO export help
OO export log_dues
OO export log_meeting
SK export log_talk
MQ export notify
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
OO extend_item leave
OO extend_item log_meeting
OO extend_item notify
QM extend_item object_item
RL extend_item plan_item
YE extend_item query_calendar
OO extend_item query_rule
NP extend_item query_standing
OO extend_item query_todo
LR extend_item refuse
OO extend_item return_item
OO extend_item submit_item
NP grade add_finding
OO grade amend
OO grade log_dues
OO grade log_meeting
OO grade query_missing
OO grade query_ranking
NP grade query_rule
OO grade query_standing
OO help add_finding
QM help leave
MQ help log_activity
OO help log_meeting
OO help log_study
JT help make_up
LR help query_rule
MQ help query_standing
OO help query_todo
OO help revoke
OO leave amend
B\\ leave approve
OO leave cancel_meeting
UI leave check_in
TJ leave export
KS leave extend_item
UI leave help
MQ leave log_activity
LR leave log_meeting
NP leave log_study
JT leave make_up
OO leave move_meeting
\\B leave mute
IU leave notify
IU leave plan_meeting
OO leave privacy
KS leave query_calendar
NP leave query_own
NP leave query_rule
NP leave query_standing
MQ leave query_todo
KS leave query_what_if
JT leave refuse
JT leave revoke
^@ leave submit_item
OO leave verify_item
OO log_activity acknowledge_item
OO log_activity add_finding
KS log_activity amend
JT log_activity check_in
OO log_activity draw_spot_check
MQ log_activity export
OO log_activity extend_item
OO log_activity grade
MQ log_activity help
SK log_activity leave
TJ log_activity log_dues
]A log_activity log_meeting
C[ log_activity log_study
TJ log_activity log_talk
OO log_activity make_up
\\B log_activity plan_meeting
OO log_activity query_calendar
A] log_activity query_missing
DZ log_activity query_own
OO log_activity query_rule
NP log_activity query_standing
VH log_activity query_todo
OO log_activity return_item
KS log_activity revoke
d: log_activity submit_item
NP log_activity verify_item
OO log_ballots regrade_item
MQ log_dues acknowledge_item
OO log_dues add_finding
OO log_dues amend
RL log_dues apply_star
OO log_dues extend_item
OO log_dues help
SK log_dues leave
SK log_dues log_activity
UI log_dues log_meeting
TJ log_dues log_talk
TJ log_dues notify
IU log_dues query_missing
OO log_dues query_rule
]A log_dues query_standing
HV log_dues query_todo
OO log_dues return_item
@^ log_dues submit_item
OO log_meeting acknowledge_item
OO log_meeting add_finding
DZ log_meeting amend
TJ log_meeting apply_star
B\\ log_meeting approve
OO log_meeting attach
OO log_meeting cancel_meeting
GW log_meeting check_in
OO log_meeting draw_spot_check
OO log_meeting export
OO log_meeting extend_item
QM log_meeting help
5i log_meeting leave
NP log_meeting log_activity
VH log_meeting log_dues
MQ log_meeting log_study
_? log_meeting log_talk
OO log_meeting make_up
TJ log_meeting move_meeting
YE log_meeting notify
OO log_meeting object_item
IU log_meeting plan_item
OO log_meeting plan_meeting
NP log_meeting query_calendar
OO log_meeting query_gap
JT log_meeting query_missing
HV log_meeting query_own
OO log_meeting query_ranking
:d log_meeting query_rule
g7 log_meeting query_standing
QM log_meeting query_term
e9 log_meeting query_todo
NP log_meeting query_what_if
LR log_meeting refuse
OO log_meeting return_item
OO log_meeting revoke
`> log_meeting submit_item
OO log_meeting verify_item
OO log_meeting whoami
OO log_room add_finding
LR log_room grade
NP log_study amend
FX log_study check_in
NP log_study grade
B\\ log_study help
XF log_study leave
OO log_study log_activity
KS log_study log_meeting
NP log_study make_up
YE log_study mute
OO log_study notify
QM log_study query_calendar
GW log_study query_own
OO log_study query_rule
OO log_study query_standing
OO log_study submit_item
OO log_study unmute
[C log_study whoami
OO log_talk amend
OO log_talk approve
LR log_talk export
LR log_talk help
OO log_talk leave
VH log_talk log_activity
OO log_talk log_dues
RL log_talk log_meeting
OO log_talk notify
OO log_talk object_item
ZD log_talk plan_meeting
OO log_talk query_missing
OO log_talk query_rule
j4 log_talk query_standing
_? log_talk query_todo
HV log_talk reopen_item
OO log_talk revoke
EY log_talk submit_item
OO log_talk whoami
OO log_term leave
OO log_term log_meeting
MQ log_term plan_meeting
LR log_term submit_item
LR make_up acknowledge_item
NP make_up amend
]A make_up check_in
DZ make_up extend_item
OO make_up grade
OO make_up help
WG make_up leave
KS make_up log_meeting
:d make_up log_study
JT make_up mute
OO make_up notify
OO make_up object_item
NP make_up privacy
SK make_up query_calendar
OO make_up query_items
LR make_up query_missing
f8 make_up query_own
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
WG move_meeting cancel_meeting
OO move_meeting extend_item
OO move_meeting help
JT move_meeting leave
OO move_meeting log_meeting
QM move_meeting notify
JT move_meeting plan_item
EY move_meeting plan_meeting
NP move_meeting query_calendar
OO move_meeting query_rule
NP move_meeting query_standing
OO move_meeting refuse
OO move_meeting reopen_item
OO mute check_in
OO mute leave
ZD mute make_up
NP mute query_calendar
HV mute unmute
OO notify acknowledge_item
OO notify add_finding
IU notify cancel_meeting
SK notify export
NP notify help
GW notify leave
LR notify log_dues
OO notify log_meeting
OO notify make_up
FX notify move_meeting
:d notify plan_meeting
KS notify query_calendar
OO notify query_gap
OO notify query_items
OO notify query_material
]A notify query_missing
OO notify query_own
NP notify query_reminders
OO notify query_rule
OO notify query_todo
OO notify refuse
OO notify return_item
OO notify submit_item
OO notify verify_item
]A object_item acknowledge_item
OO object_item add_finding
MQ object_item amend
OO object_item apply_star
OO object_item approve
OO object_item cancel_item
OO object_item draw_spot_check
OO object_item export
MQ object_item extend_item
OO object_item help
OO object_item move_meeting
QM object_item plan_item
LR object_item plan_meeting
OO object_item query_items
OO object_item query_rule
IU object_item query_standing
OO object_item refuse
OO object_item reopen_item
OO object_item return_item
OO object_item revoke
EY object_item submit_item
OO object_item verify_item
MQ open_inspection add_finding
OO open_inspection cancel_item
XF open_inspection draw_spot_check
LR open_inspection export
OO open_inspection help
JT open_inspection log_dues
OO open_inspection notify
OO open_inspection object_item
MQ open_inspection query_items
GW open_inspection query_missing
PN open_inspection query_ranking
OO open_inspection query_rule
OO open_inspection query_standing
NP open_inspection query_todo
OO plan_item add_finding
JT plan_item extend_item
OO plan_item help
OO plan_item leave
NP plan_item mute
WG plan_item object_item
OO plan_item open_inspection
OO plan_item query_calendar
OO plan_item query_items
IU plan_item submit_item
IU plan_meeting amend
OO plan_meeting cancel_meeting
QM plan_meeting check_in
OO plan_meeting extend_item
OO plan_meeting help
OO plan_meeting leave
TJ plan_meeting log_activity
PN plan_meeting log_dues
5i plan_meeting log_meeting
OO plan_meeting log_study
JT plan_meeting log_talk
OO plan_meeting make_up
IU plan_meeting move_meeting
DZ plan_meeting notify
OO plan_meeting plan_item
MQ plan_meeting query_calendar
LR plan_meeting query_items
GW plan_meeting query_missing
OO plan_meeting query_ranking
LR plan_meeting query_rule
h6 plan_meeting query_standing
NP plan_meeting query_term
e9 plan_meeting query_todo
OO plan_meeting query_what_if
OO plan_meeting refuse
OO plan_meeting return_item
WG plan_meeting revoke
d: plan_meeting submit_item
OO privacy export
MQ privacy help
OO privacy leave
OO privacy make_up
OO privacy query_own
OO privacy query_rule
OO query_calendar amend
OO query_calendar cancel_meeting
OO query_calendar check_in
OO query_calendar draw_spot_check
NP query_calendar help
IU query_calendar leave
OO query_calendar log_activity
OO query_calendar log_meeting
OO query_calendar log_study
OO query_calendar make_up
OO query_calendar move_meeting
OO query_calendar notify
OO query_calendar open_inspection
NP query_calendar plan_meeting
OO query_calendar privacy
LR query_calendar query_missing
]A query_calendar query_own
A] query_calendar query_rule
OO query_calendar query_standing
OO query_calendar query_todo
OO query_calendar query_what_if
OO query_calendar return_item
OO query_calendar submit_item
OO query_calendar unmute
OO query_calendar whoami
OO query_gap apply_star
OO query_gap notify
RL query_gap query_items
OO query_gap query_missing
HV query_gap query_own
OO query_gap query_rule
KS query_gap query_standing
OO query_gap query_todo
HV query_items acknowledge_item
OO query_items add_finding
OO query_items amend
OO query_items cancel_item
NP query_items export
OO query_items extend_item
OO query_items help
OO query_items notify
NP query_items object_item
OO query_items plan_item
KS query_items query_calendar
MQ query_items query_gap
OO query_items query_missing
UI query_items query_own
OO query_items query_ranking
OO query_items query_rule
GW query_items query_standing
NP query_items query_todo
OO query_items query_what_if
OO query_items regrade_item
MQ query_items reopen_item
OO query_items return_item
OO query_items submit_item
OO query_items unmute
OO query_items verify_item
OO query_items whoami
OO query_missing add_finding
OO query_missing amend
OO query_missing approve
OO query_missing check_in
OO query_missing export
OO query_missing help
OO query_missing leave
KS query_missing log_dues
OO query_missing log_meeting
OO query_missing make_up
OO query_missing mute
OO query_missing notify
JT query_missing object_item
OO query_missing plan_meeting
NP query_missing query_calendar
NP query_missing query_items
OO query_missing query_own
OO query_missing query_ranking
OO query_missing query_rule
MQ query_missing query_standing
OO query_missing query_todo
OO query_missing refuse
OO query_missing regrade_item
OO query_missing return_item
OO query_missing revoke
MQ query_missing submit_item
OO query_missing whoami
OO query_own amend
OO query_own check_in
KS query_own help
OO query_own leave
OO query_own log_meeting
OO query_own log_study
MQ query_own make_up
OO query_own notify
OO query_own object_item
OO query_own plan_meeting
OO query_own privacy
LR query_own query_calendar
OO query_own query_gap
MQ query_own query_items
OO query_own query_missing
OO query_own query_rule
QM query_own query_standing
IU query_own query_todo
OO query_own return_item
NP query_own revoke
EY query_own whoami
OO query_ranking draw_spot_check
QM query_ranking export
OO query_ranking log_meeting
OO query_ranking query_gap
OO query_ranking query_items
YE query_ranking query_missing
OO query_ranking query_standing
OO query_ranking verify_item
OO query_reminders help
MQ query_reminders notify
QM query_reminders query_missing
OO query_reminders query_standing
OO query_reminders query_todo
OO query_reminders unmute
OO query_rule acknowledge_item
OO query_rule add_finding
OO query_rule amend
OO query_rule apply_star
OO query_rule approve
OO query_rule cancel_meeting
KS query_rule check_in
OO query_rule draw_spot_check
OO query_rule export
OO query_rule extend_item
OO query_rule grade
NP query_rule help
NP query_rule leave
OO query_rule log_activity
OO query_rule log_dues
LR query_rule log_meeting
OO query_rule log_study
MQ query_rule log_talk
SK query_rule make_up
OO query_rule notify
FX query_rule object_item
OO query_rule open_inspection
LR query_rule plan_meeting
OO query_rule privacy
OO query_rule query_calendar
OO query_rule query_gap
OO query_rule query_items
OO query_rule query_missing
OO query_rule query_own
OO query_rule query_ranking
MQ query_rule query_standing
SK query_rule query_term
NP query_rule query_todo
OO query_rule query_what_if
OO query_rule read_standard
OO query_rule refuse
NP query_rule regrade_item
OO query_rule return_item
OO query_rule revoke
OO query_rule submit_item
OO query_rule verify_item
OO query_standing acknowledge_item
OO query_standing add_finding
LR query_standing amend
PN query_standing apply_star
OO query_standing export
OO query_standing extend_item
OO query_standing grade
B\\ query_standing help
_? query_standing log_activity
XF query_standing log_dues
a= query_standing log_meeting
OO query_standing log_room
`> query_standing log_talk
OO query_standing move_meeting
HV query_standing object_item
^@ query_standing plan_meeting
OO query_standing query_calendar
MQ query_standing query_gap
IU query_standing query_items
OO query_standing query_missing
FX query_standing query_own
IU query_standing query_ranking
OO query_standing query_rule
QM query_standing query_term
^@ query_standing query_todo
OO query_standing regrade_item
OO query_standing reopen_item
OO query_standing return_item
RL query_standing submit_item
OO query_standing verify_item
NP query_term query_calendar
OO query_term query_items
QM query_term query_standing
MQ query_todo apply_star
OO query_todo approve
LR query_todo cancel_meeting
IU query_todo export
GW query_todo extend_item
OO query_todo leave
ZD query_todo log_activity
YE query_todo log_dues
d: query_todo log_meeting
WG query_todo log_talk
IU query_todo notify
e9 query_todo plan_meeting
JT query_todo query_items
OO query_todo query_missing
OO query_todo query_ranking
_? query_todo query_standing
JT query_todo refuse
JT query_todo revoke
UI query_todo submit_item
OO query_what_if plan_meeting
OO query_what_if query_rule
DZ query_what_if query_standing
LR read_standard acknowledge_item
ZD read_standard apply_star
OO read_standard mute
GW read_standard query_own
TJ read_standard query_rule
OO read_standard query_standing
TJ read_standard query_todo
OO read_standard refuse
OO refuse add_finding
`> refuse approve
JT refuse extend_item
OO refuse leave
OO refuse log_study
OO refuse move_meeting
MQ refuse notify
OO refuse object_item
KS refuse plan_meeting
OO refuse query_rule
LR refuse query_standing
LR refuse query_todo
OO refuse return_item
OO refuse revoke
LR refuse submit_item
OO refuse verify_item
OO regrade_item amend
PN regrade_item cancel_item
OO regrade_item object_item
OO reopen_item add_finding
OO reopen_item approve
NP reopen_item cancel_item
OO reopen_item export
UI reopen_item regrade_item
OO reopen_item return_item
OO reopen_item submit_item
NP reopen_item unmute
MQ return_item add_finding
OO return_item amend
OO return_item draw_spot_check
LR return_item export
OO return_item extend_item
SK return_item notify
OO return_item object_item
OO return_item query_items
OO return_item query_rule
NP return_item refuse
OO return_item regrade_item
RL return_item reopen_item
OO return_item revoke
OO return_item submit_item
TJ return_item verify_item
OO revoke acknowledge_item
NP revoke amend
OO revoke cancel_item
PN revoke check_in
OO revoke help
QM revoke leave
PN revoke log_activity
QM revoke log_meeting
UI revoke log_study
OO revoke make_up
OO revoke plan_meeting
NP revoke privacy
LR revoke query_calendar
OO revoke query_items
OO revoke query_own
OO revoke query_rule
IU revoke query_todo
OO revoke regrade_item
OO revoke return_item
OO revoke submit_item
OO revoke unmute
OO revoke whoami
KS submit_item acknowledge_item
OO submit_item amend
LR submit_item apply_star
OO submit_item check_in
JT submit_item export
YE submit_item extend_item
QM submit_item leave
KS submit_item log_activity
[C submit_item log_dues
l2 submit_item log_meeting
GW submit_item make_up
OO submit_item notify
UI submit_item object_item
PN submit_item plan_item
MQ submit_item plan_meeting
JT submit_item query_gap
WG submit_item query_items
OO submit_item query_ranking
OO submit_item query_rule
>` submit_item query_standing
QM submit_item query_todo
MQ submit_item query_what_if
OO submit_item regrade_item
MQ submit_item reopen_item
OO submit_item return_item
OO submit_item revoke
OO submit_item unmute
EY submit_item verify_item
KS unmute log_meeting
RL unmute query_calendar
e9 unmute query_own
NP unmute query_todo
OO unmute revoke
MQ verify_item acknowledge_item
OO verify_item add_finding
NP verify_item approve
OO verify_item cancel_item
OO verify_item export
OO verify_item grade
OO verify_item query_gap
OO verify_item query_items
EY verify_item query_standing
NP verify_item query_todo
OO verify_item query_what_if
OO verify_item regrade_item
RL verify_item reopen_item
XF verify_item return_item
OO verify_item revoke
OO verify_item submit_item
MQ whoami check_in
\\B whoami help
FX whoami leave
LR whoami log_meeting
OO whoami log_study
OO whoami privacy
RL whoami query_calendar
OO whoami query_items
OO whoami query_own
NP whoami query_rule
IU whoami query_todo
OO whoami submit_item
:d |
OO 签 |
OO/1 |
MQ/|
FX0 |
OO0/|
OO00，|
OO01，|
OO03 |
OO03，|
OO04，|
OO06，|
DZ0。|
JT0到，|
OO0嘛，|
IU0病，|
IU0讲，|
OO0），|
GW0，|
OO0；|
KS1 |
OO12 |
OO12，|
DZ1。|
OO1的，|
OO1，|
@^2 |
KS2/|
IU23，|
OO26，|
WG27，|
>`2。|
OO2了，|
OO2哈，|
OO2嘛，|
B\\2换到|
EY2，|
PN2？|
HV3 |
LR32 |
JT32，|
OO35，|
MQ36 |
MQ36，|
IU37，|
ZD3。|
OO3了，|
OO3到|
NP3吧，|
OO3的 |
NP3的，|
OO3退，|
C[3，|
OO3；|
OO3？|
OO4 |
OO42 |
OO42，|
OO4比，|
OO4的，|
NP4，|
OO52 |
RL52，|
OO5啊，|
NP5，|
MQ6 |
GW6/|
PN62，|
KS6吧，|
ZD6开，|
IU6，|
YE7 |
MQ7/|
OO7|
JT7。|
OO7了，|
OO7的，|
QM7！|
NP7，|
OO7；|
LR7？|
EY8 |
NP8/|
OO82，|
OO8。|
LR8个 |
IU8个，|
OO8串，|
GW8了，|
OO8人 |
MQ8人。|
OO8人，|
OO8人；|
PN8份，|
VH8位，|
OO8分。|
RL8分，|
OO8到，|
OO8半，|
YE8句，|
OO8名，|
LR8啊，|
GW8回，|
OO8堆，|
OO8声 |
RL8声，|
OO8处，|
OO8天，|
OO8头，|
GW8实，|
OO8届，|
MQ8年，|
VH8星 |
OO8星。|
@^8星，|
OO8月，|
KS8有，|
HV8条，|
LR8楼/|
OO8楼，|
OO8次 |
OO8次/|
RL8次，|
KS8比，|
OO8眼，|
OO8票 |
LR8票，|
NP8组，|
OO8节，|
MQ8遍，|
OO8页，|
OO8项，|
VH8，|
NP8；|
HV9 |
PN9，|
g7>也
b<>再
WG>又
UI>另
B\\>就
YE>还
UI>都
ZD>顺
OOd，|
OOe |
OOm |
OOve |
MQ|+
GW|0
MQ|0 
OO|0 0
MQ|00
MQ|000
TJ|02
TJ|02请
OO|03
OO|032
UI|03请
NP|0、
NP|0、0
b<|0不
OO|0不在
OO|0不是
C[|0主
C[|0主持
OO|0主讲
IU|0也
OO|0产
OO|0产假
MQ|0休
MQ|0休假
OO|0休年
SK|0住
SK|0住院
OO|0假
NP|0出
OO|0出差
FX|0到
GW|0到了
OO|0到，
KS|0去
OO|0发
HV|0和
HV|0和0
OO|0嗓
OO|0嗓子
NP|0在
SK|0在路
LR|0培
LR|0培训
OO|0堵
OO|0年
OO|0年假
OO|0开
OO|0开庭
XF|0无
XF|0无故
OO|0是
LR|0来
OO|0没
OO|0没来
OO|0病
OO|0病假
OO|0病，
ZD|0的
RL|0的不
OO|0的请
OO|0缺
OO|0缺席
OO|0补
OO|0补学
QM|0让
QM|0让我
OO|0记
OO|0记录
EY|0讲
OO|0讲了
OO|0讲的
OO|0说
OO|0说那
EY|0请
OO|0请了
LR|0请假
IU|0请婚
MQ|0请病
OO|0负
OO|0负责
HV|0还
OO|0还在
SK|0这
OO|0迟
OO|0迟到
PN|0那
PN|0那个
NP|0陪
OO|0领
OO|0领学
OO|0（
OO|0，
OO|0，到
SK|1
RL|1 
OO|1 8
OO|12
OO|13
TJ|14
KS|142
IU|18
IU|18个
OO|18有
OO|19
UI|1分
UI|1分数
OO|1制
OO|1制度
OO|1去
OO|1去了
;c|1呢
RL|1哪
HV|1哪几
OO|1就
QM|1报
OO|1换
OO|1换届
OO|1有
OO|1没
SK|1申
SK|1申报
PN|1的
OO|1的分
NP|1签
NP|1签收
OO|1请
OO|1请假
OO|1还
OO|1这
LR|1都
OO|1都算
TJ|1，
PN|2
TJ|2 
TJ|2 8
OO|2 主
UI|2 应
WG|23
OO|236
OO|26
A]|28
LR|28个
SK|28人
DZ|2。
OO|2不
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
FX|2我
OO|2我不
MQ|2挪
NP|2挪到
NP|2改
NP|2改到
OO|2时
OO|2时间
OO|2是
OO|2是5
OO|2没
OO|2没开
GW|2照
OO|2的
KS|2签
KS|2签到
HV|2缺
HV|2缺席
OO|2能
OO|2能不
OO|2要
OO|2要表
OO|2记
OO|2记录
QM|2请
QM|2请假
PN|2那
OO|2那个
OO|2那天
RL|2那条
LR|2那项
EY|2，
OO|2，0
OO|2，3
DZ|2，6
OO|2，8
OO|2，到
OO|2，议
UI|3
B\\|3 
OO|3 0
OO|3 2
LR|3 6
OO|3 8
OO|3 |
TJ|30
PN|32
VH|32 
NP|328
NP|32不
OO|32到
RL|32取
WG|32在
NP|32应
QM|32我
OO|32来
OO|32要
OO|32请
MQ|32，
OO|33
OO|33请
NP|35
WG|352
OO|358
HV|35上
MQ|35在
UI|35开
OO|35我
TJ|35的
IU|35，
>`|36
OO|36 
NP|362
OO|36再
>`|36咱
MQ|36开
PN|36，
IU|37
EY|38
HV|38个
OO|3、
OO|3、3
RL|3。
IU|3上
IU|3上2
a=|3不
ZD|3不是
MQ|3之
MQ|3之前
QM|3也
OO|3也别
LR|3交
OO|3以
OO|3以前
A]|3先
NP|3再
NP|3再开
`>|3出
OO|3出差
OO|3别
OO|3别再
OO|3到
OO|3到期
MQ|3前
OO|3前交
MQ|3前完
OO|3前把
OO|3前改
OO|3前整
OO|3前补
MQ|3午
RL|3去
HV|3吧
JT|3吧，
PN|3和
OO|3在
OO|3在家
OO|3在社
OO|3学
FX|3完
FX|3完成
RL|3就
OO|3就整
RL|3开
LR|3开2
SK|3开会
OO|3开的
RL|3得
PN|3我
ZD|3我们
OO|3我和
OO|3我在
OO|3我是
OO|3我要
OO|3我请
[C|3整
KS|3整改
DZ|3早
OO|3早2
NP|3是
OO|3是2
IU|3晚
OO|3晚把
OO|3机
OO|3照
RL|3的
MQ|3的2
NP|3的会
RL|3的假
OO|3的课
OO|3的那
IU|3的，
ZD|3签
ZD|3签到
OO|3算
OO|3给
OO|3给他
SK|3自
OO|3至
OO|3至3
OO|3行
OO|3行不
KS|3补
XF|3要
XF|3要出
OO|3要我
PN|3讲
OO|3请
UI|3请假
QM|3谁
QM|3谁没
OO|3起
OO|3跟
MQ|3还
OO|3还在
OO|3这
\\B|3那
ZD|3那个
OO|3那堂
OO|3那天
NP|3那次
OO|3那节
4j|3，
OO|3，3
OO|3，6
OO|3，7
OO|3，8
OO|3，地
OO|3，我
LR|3，那
QM|4
OO|4 
PN|41
OO|42
OO|42我
OO|42没
OO|42缺
NP|4党
IU|4党建
UI|4党费
OO|4别
MQ|4去
MQ|4去看
OO|4又
IU|4我
OO|4我还
QM|4提
QM|4提醒
KS|4最
KS|4最后
]A|4有
YE|4有啥
OO|4没
]A|4的
QM|4的2
TJ|4的党
OO|4的记
OO|4的，
OO|4要
HV|4谁
QM|4还
OO|4还是
QM|4还有
OO|4那
OO|4那个
KS|4，
OO|5
MQ|52
VH|5我
B\\|5的
B\\|5的2
NP|6
OO|6开
NP|6，
OO|6，0
OO|6，8
OO|6，先
PN|7
OO|7 
OO|78
MQ|7。
OO|7。3
OO|7内
OO|7内补
OO|7出
OO|7出头
KS|7前
OO|7改
OO|7改完
OO|7整
OO|7整改
OO|7的
OO|7重
OO|7重开
FX|7，
OO|7，3
OO|7，8
MQ|7，学
OO|7，我
OO|7，收
OO|7，记
KS|7，讲
IU|8
LR|8 
TJ|8-
TJ|8-8
[C|8.
SK|8.9
XF|8、
TJ|8、3
OO|8、时
DZ|8个
OO|8个不
VH|8个人
OO|8个党
OO|8个到
OO|8个同
OO|8个名
OO|8个在
OO|8个委
OO|8个应
OO|8个支
>`|8个来
OO|8个没
OO|8个签
OO|8个组
OO|8个老
MQ|8个腿
OO|8个请
OO|8个都
OO|8个，
?_|8人
UI|8人全
OO|8人出
OO|8人到
KS|8人参
OO|8人实
LR|8人应
KS|8人来
MQ|8人都
LR|8人，
OO|8位
MQ|8分
MQ|8到
MQ|8到8
OO|8句
OO|8句话
RL|8号
OO|8同
OO|8同意
OO|8名
OO|8名党
NP|8年
IU|8应
OO|8应8
OO|8张
JT|8星
OO|8星有
QM|8星汇
MQ|8星还
JT|8条
OO|8楼
LR|8次
LR|8次性
OO|8票
OO|8票全
OO|8票同
OO|8票弃
i5|8组
KS|8组2
QM|8组3
HV|8组4
OO|8组8
OO|8组的
OO|8缺
OO|8缺8
g7|9
TJ|9 
MQ|9不
LR|9不行
PN|9不认
TJ|9也
MQ|9作
MQ|9作废
MQ|9可
MQ|9可以
OO|9处
OO|9处理
C[|9完
C[|9完成
QM|9已
QM|9已经
IU|9延
OO|9延到
IU|9延期
NP|9异
NP|9异议
d:|9我
OO|9我们
ZD|9我弄
JT|9改
GW|9改好
OO|9改成
OO|9材
OO|9材料
OO|9由
OO|9由0
PN|9申
PN|9申请
OO|9签
OO|9签收
WG|9让
WG|9让0
VH|9过
VH|9退
VH|9退回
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
OO|e
RL|一
XF|一共
ZD|一共几
IU|一般
OO|一般8
OO|一般。
NP|一般问
LR|一般，
OO|一起
WG|上
]A|上回
NP|上次
OO|上面
PN|下
IU|下8
IU|下8个
OO|下回
OO|下回2
VH|下次
VH|下次2
OO|下班
OO|下班前
EY|不
OO|不予
OO|不准
OO|不去
OO|不合
TJ|不同
TJ|不同意
OO|不对
OO|不对，
OO|不开
OO|不归
JT|不批
KS|不批，
MQ|不是
MQ|不是3
OO|不是7
OO|不是8
OO|不是他
OO|不是我
OO|不是支
SK|不用
OO|不算
NP|不能
OO|不能算
OO|不行
OO|不认
OO|不认，
KS|不过
OO|与
OO|与3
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
DZ|主
OO|主持
OO|主持0
OO|主要
OO|主要是
KS|主讲
LR|主讲0
OO|主讲人
NP|主讲：
HV|主题
OO|主题“
IU|主题是
OO|举
OO|么
OO|么样
MQ|之
MQ|之前
LR|也
LR|也算
OO|予
OO|予以
OO|予以撤
OO|事
NP|交
OO|交整
OO|交整改
VH|人
OO|人不
OO|人家
TJ|人数
OO|人齐
OO|人齐，
QM|什
QM|什么
QM|什么时
OO|今
MQ|从
OO|从6
MQ|从哪
IU|他
NP|他们
OO|他们3
NP|他们5
OO|他们又
OO|他们自
OO|他是
OO|他的
OO|他给
OO|他给我
OO|他讲
TJ|以
TJ|以后
OO|任
OO|任期
OO|休
HV|会
]A|会上
OO|会上定
OO|会上的
NP|会不
NP|会不会
MQ|会后
FX|会后开
VH|会后我
OO|会开
NP|会扣
OO|会掉
?_|会议
OO|会议室
DZ|会议由
VH|会议记
OO|但
OO|但是
OO|余
OO|作
OO|作为
OO|作废
OO|作废吧
NP|你
KS|你们
OO|你先
IU|你再
SK|你再催
OO|你别
LR|你发
DZ|你帮
DZ|你帮我
OO|你把
OO|你看
OO|你看看
NP|你给
NP|你给我
OO|你说
KS|你那
SK|你都
OO|依
OO|依据
RL|信
RL|信息
RL|信息中
KS|俺
OO|俺没
OO|俺还
OO|俺还有
SK|借
OO|值
OO|值班
HV|假
OO|假不
OO|假先
OO|假先请
HV|假如
OO|假撤
OO|假条
OO|假条啊
]A|催
KS|催他
KS|催他们
IU|先
OO|先把
OO|先理
OO|先理8
OO|先给
OO|先给我
MQ|先记
MQ|先记志
GW|先锋
OO|先锋创
RL|党
SK|党务
SK|党务公
EY|党员
OO|党员名
EY|党员承
OO|党员活
PN|党小
OO|党校
XF|党费
OO|党费 
IU|党费台
LR|党费收
OO|党费那
NP|入
NP|入一
NP|入一下
KS|全
MQ|全交
OO|全到
OO|全勤
OO|全支
OO|全支部
OO|全程
OO|全部
OO|全院
OO|全齐
OO|八
NP|公
NP|公示
OO|共
EY|其
OO|其他
OO|其他人
OO|其他都
LR|其余
LR|其余8
GW|其实
LR|其实是
MQ|具
MQ|具体
KS|内
KS|内容
OO|内容是
NP|冇
NP|冇得
\\B|再
NP|再帮
NP|再帮我
SK|再把
OO|再报
OO|再抽
OO|再抽8
WG|再看
WG|再看看
OO|再给
OO|写
OO|写得
OO|写成
OO|写的
OO|写进
OO|写进问
FX|决
MQ|决定
OO|决议
NP|准
OO|准了
JT|几
OO|几个
TJ|几分
OO|几号
JT|几条
OO|凡
OO|凡是
OO|凡是等
KS|出
RL|出差
OO|分
OO|分会
IU|分支
IU|分支部
OO|分数
OO|分数会
OO|分能
OO|分能回
SK|刑
SK|刑8
SK|刑8庭
NP|列
OO|列入
OO|列入问
NP|列席
NP|列席8
OO|列给
OO|列给我
LR|刚
JT|刚刚
NP|刚才
NP|刚才那
RL|刚散
OO|删
OO|删了
OO|删了吧
OO|删掉
B\\|别
NP|别人
IU|别再
NP|别又
MQ|别的
LR|别给
LR|别给我
YE|到
OO|到3
OO|到8
OO|到8 
OO|到8个
]A|到了
OO|到了8
OO|到会
OO|到会8
WG|到底
OO|到课
PN|制
PN|制度
OO|制度上
PN|制度执
OO|前
LR|剩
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
HV|压
EY|压在
EY|压在我
IU|原
KS|原因
OO|原定
OO|原定3
QM|原本
KS|原来
OO|原来那
B\\|去
OO|去掉
FX|去的
FX|去的敬
OO|去的方
NP|参
NP|参加
OO|参加8
NP|参加了
OO|参加，
OO|又
HV|反
OO|反对
OO|反对8
KS|反正
GW|发
LR|发一
LR|发一下
OO|发展
OO|发展对
OO|发我
UI|发言
OO|变
OO|变多
OO|变多少
e9|另
^@|另外
OO|另外1
OO|另外3
OO|另外4
OO|另外8
`>|另外我
YE|另外看
OO|另有
OO|另有8
OO|另，
OO|另，3
VH|另：
NP|只
OO|只能
OO|叫
OO|叫他
DZ|可
LR|可以
OO|可以验
LR|可以，
FX|可我
OO|可是
LR|台
NP|台下
NP|台下8
MQ|台账
OO|各
OO|各8
OO|各8次
^@|合
OO|合格
>`|同
OO|同8
OO|同上
>`|同意
HV|同意8
OO|同意延
NP|名
NP|名单
OO|名单上
OO|名字
RL|后
OO|后头
MQ|后来
TJ|后面
OO|后面那
RL|听
OO|告
OO|告诉
OO|周
@^|咋
OO|咋还
WG|和
A]|咱
OO|咱们
QM|咱去
QM|咱去了
OO|哎
OO|哎。
OO|哎。8
OO|哦
OO|哦不
IU|哪
OO|哪个
OO|哪个1
ZD|哪些
\\B|哪些1
VH|哪些是
OO|哪几
OO|哪几个
MQ|哪天
C[|哪条
OO|哪来
OO|哪来的
OO|唔
HV|啥
HV|啥情
HV|啥情况
OO|啥时
OO|啥时候
OO|嗯
OO|嗯，
VH|回
VH|回头
OO|回来
VH|因
VH|因为
SK|国
SK|国庆
SK|国庆前
KS|在
OO|在8
OO|在8楼
OO|在党
OO|在党员
OO|在哪
GW|地
GW|地点
MQ|地点8
KS|地点改
OO|地点老
KS|均
OO|坐
OO|堆
OO|堆在
OO|堆在我
OO|外
OO|外出
JT|多
JT|多少
JT|多少分
OO|多的
B\\|够
OO|够不
OO|够不够
\\B|大
\\B|大家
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
GW|学了
GW|学了7
OO|学咗
OO|学咗7
OO|学时
VH|学时够
JT|学的
OO|学的8
OO|学的是
KS|学的监
SK|孩
SK|孩子
SK|孩子发
OO|安
OO|安排
HV|完
VH|完了
VH|完了把
QM|完事
C[|完成
SK|定
OO|定性
QM|实
OO|实8
QM|实到
XF|实到8
HV|实到是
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
NP|宽
NP|宽限
NP|宽限7
UI|对
RL|对了
OO|对了4
TJ|对了我
_?|对照
JT|对，
OO|导
KS|小
OO|少
OO|少8
OO|少的
OO|少的是
NP|就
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
LR|工
PN|差
UI|差8
UI|差8人
OO|差多
OO|差多少
OO|差的
DZ|已
KS|已完
KS|已完成
OO|已经
NP|带
UI|带老
UI|带老人
^@|帮
OO|帮忙
OO|帮我
PN|帮我登
OO|帮我看
PN|帮我记
OO|平
FX|年
@^|应
LR|应8
LR|应8 
OO|应8到
OO|应8实
C[|应到
DZ|应到8
OO|应到也
MQ|应到人
OO|应到：
OO|应知
OO|应知应
OO|应该
OO|应该是
OO|应该来
[C|庭
OO|延
OO|延7
OO|延到
OO|延到3
OO|延期
IU|开
OO|开2
HV|开了
OO|开会
OO|开会用
OO|开庭
OO|异
OO|异议
OO|异议不
OO|弃
OO|弃权
OO|弃权8
OO|归
OO|归我
OO|归我管
OO|当
OO|当时
OO|当时检
JT|录
OO|往
OO|往后
OO|往后推
TJ|待
QM|得
TJ|得分
OO|得分8
OO|得分变
QM|心
QM|志
QM|志愿
OO|志愿时
QM|志愿服
B\\|忘
B\\|忘了
B\\|忘了跟
<b|怎
<b|怎么
OO|怎么个
OO|怎么写
LR|怎么弄
KS|怎么改
OO|怎么没
OO|怎么能
OO|怎么还
OO|性
OO|性质
OO|性质严
DZ|总
MQ|总共
MQ|总共几
FX|总分
IU|总分变
LR|总分多
OO|恢
OO|恢复
OO|恢复吧
HV|想
QM|想问
RL|成
RL|成绩
RL|成绩单
LR|我
QM|我3
OO|我35
NP|我3晚
MQ|我3要
KS|我4
QM|我4学
XF|我4请
OO|我8
OO|我、
OO|我、0
LR|我不
OO|我不抽
XF|我个
XF|我个人
OO|我主
OO|我主持
NP|我也
KS|我人
KS|我人在
RL|我们
KS|我们4
OO|我们8
OO|我们会
RL|我们几
HV|我们去
OO|我们开
OO|我们得
OO|我们报
OO|我们现
OO|我们的
OO|我们离
A]|我们组
OO|我们能
QM|我们还
VH|我们这
OO|我做
OO|我做了
OO|我先
OO|我全
OO|我全程
UI|我出
UI|我出差
OO|我刚
OO|我到
OO|我到了
OO|我去
OO|我去看
JT|我参
JT|我参加
MQ|我又
OO|我同
OO|我同意
OO|我和
OO|我哪
e9|我回
OO|我在
OO|我好
OO|我学
MQ|我就
OO|我已
OO|我已经
OO|我怎
OO|我怎么
OO|我怕
JT|我想
OO|我想知
OO|我手
OO|我拿
IU|我是
FX|我是0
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
SK|我现
SK|我现在
OO|我登
OO|我登的
XF|我的
OO|我看
OO|我看看
OO|我答
OO|我签
OO|我签收
VH|我组
OO|我给
e9|我自
e9|我自己
VH|我补
WG|我补学
OO|我被
FX|我要
OO|我要去
OO|我要申
OO|我要的
FX|我记
LR|我记录
OO|我记得
OO|我记混
IU|我记的
JT|我讲
JT|我讲的
NP|我说
OO|我说的
OO|我请
OO|我请假
OO|我谈
OO|我还
KS|我还差
TJ|我还有
OO|我还欠
C[|我这
OO|我这个
OO|我这条
SK|我这边
@^|我这还
OO|我都
OO|我重
OO|我重新
OO|我，
OO|我，请
RL|截
OO|截图
RL|截止
MQ|所
NP|所以
QM|所以我
OO|所以请
OO|手
OO|手机
FX|打
OO|打回
OO|打回去
OO|打开
IU|扣
RL|扣分
OO|扣多
OO|扣完
OO|扣完还
PN|执
PN|执行
PN|执行局
OO|扫
QM|批
GW|批了
OO|批了吧
NP|批准
OO|找
VH|承
VH|承诺
RL|把
WG|把2
OO|把3
OO|把3的
OO|把4
OO|把他
OO|投
OO|投票
HV|报
HV|报8
OO|报8星
OO|报一
OO|报一下
OO|押
OO|押解
SK|抽
SK|抽8
SK|抽8个
OO|拿
NP|按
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
OO|掉多
OO|掉多少
OO|排
NP|接
NP|接下
NP|接下来
LR|推
OO|推到
OO|推到3
VH|提
OO|提交
OO|提交整
OO|提前
OO|提异
OO|提异议
XF|提醒
OO|提醒一
OO|提醒也
JT|提醒他
OO|提醒关
NP|撤
OO|撤了
OO|撤了吧
OO|撤回
NP|撤掉
OO|撤销
]A|支
YE|支委
XF|支委都
UI|支部
OO|支部这
MQ|支队
SK|收
VH|改
OO|改3
OO|改35
OO|改6
OO|改7
OO|改一
OO|改一下
OO|改一般
LR|改了
OO|改到
OO|改到3
YE|改完
SK|改完了
UI|改完把
PN|改成
OO|改成0
OO|改成7
OO|改过
OO|改过来
OO|放
ZD|教
KS|散
KS|散了
KS|散了支
OO|散会
VH|整
VH|整改
OO|整改3
OO|整改到
TJ|整改完
MQ|整改期
RL|整改还
QM|整改逾
OO|整整
OO|整整7
OO|文
OO|文件
]A|新
OO|无
OO|无故
OO|无故缺
OO|既
OO|既然
IU|日
IU|日期
OO|早
KS|时
MQ|时长
NP|时长7
LR|时间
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
HV|是不
HV|是不是
OO|是升
OO|是升还
OO|是压
OO|是压根
MQ|是哪
OO|是哪些
MQ|是哪天
OO|是啥
OO|是我
OO|是按
OO|是第
OO|是第几
OO|是要
GW|显
GW|显示
QM|晚
QM|晚点
KS|替
KS|替0
OO|替他
LR|最
OO|最后
OO|最后8
LR|最近
OO|最近该
NP|有
OO|有8
OO|有什
OO|有什么
NP|有几
OO|有几条
NP|有啥
OO|有异
OO|有异议
QM|有没
QM|有没有
OO|望
OO|望批
OO|望批准
OO|期
OO|期间
OO|期间不
OO|期限
KS|未
OO|本
OO|本人
OO|本人全
OO|本子
OO|本来
OO|本来8
UI|机
UI|机关
OO|李
KS|材
KS|材料
OO|材料我
JT|条
JT|条件
JT|条件够
GW|来
OO|来8
OO|来8个
OO|来不
IU|来了
NP|来了8
OO|来了多
OO|来回
OO|来回7
\\B|查
b<|查出
b<|查出来
OO|标
OO|标准
RL|标准我
OO|标准里
OO|检
OO|检查
MQ|欠
MQ|欠的
MQ|欠的那
OO|正
OO|正确
OO|民
OO|民法
OO|民法典
OO|求
IU|没
OO|没人
OO|没到
OO|没到的
JT|没意
JT|没意见
OO|没改
NP|没有
OO|没有党
OO|没有请
OO|没来
OO|没来得
OO|没来的
YE|没签
OO|没签到
YE|没签的
OO|没问
OO|没问题
SK|法
SK|法官
VH|活
OO|活动
OO|活动室
UI|清
UI|清明
OO|漏
OO|点
IU|烦
^@|然
^@|然后
OO|然后3
YE|照
SK|照片
XF|照片补
OO|照片里
JT|特
JT|特此
IU|现
IU|现在
OO|现在8
OO|现在不
KS|现在又
MQ|现在多
MQ|现在就
OO|现在是
OO|现在显
OO|现在补
EY|现在说
OO|现已
OO|现已补
OO|理
OO|理由
OO|理由充
OO|用
OO|用时
OO|用时7
RL|由
RL|由0
RL|由0负
QM|申
QM|申报
OO|申报8
OO|申诉
OO|申请
OO|申请8
OO|申请延
OO|病
OO|病假
PN|登
OO|登8
OO|登8条
OO|登了
PN|登记
OO|登记8
OO|登记，
OO|登问
OO|登问题
OO|白
OO|目
OO|目前
NP|直
NP|直接
LR|看
EY|看了
FX|看了7
NP|看看
NP|看看我
OO|眼
OO|眼下
OO|瞅
OO|瞅瞅
IU|研
IU|研究
OO|研究4
IU|研究了
OO|确
OO|确实
OO|确实是
PN|社
PN|社区
KS|票
OO|票数
PN|离
PN|离8
PN|离8星
OO|空
OO|窗
OO|窗口
SK|立
SK|立案
SK|立案庭
MQ|笔
MQ|笔记
MQ|笔记也
OO|符
OO|符合
OO|符合要
SK|第
SK|第8
OO|第8，
UI|等
OO|答
XF|签
OO|签 
OO|签了
JT|签到
HV|签到表
OO|签字
WG|签收
OO|签收了
OO|签收吧
NP|签收，
JT|算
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
HV|系
HV|系统
HV|系统里
OO|纪
OO|纪要
YE|组
WG|组织
WG|组织生
QM|组里
OO|终
OO|终于
OO|结
SK|结对
SK|结对共
LR|结果
MQ|结论
PN|给
OO|给7
KS|给8
KS|给8分
OO|给个
OO|给个数
OO|给他
OO|给他们
OO|给他过
UI|给我
OO|给我们
NP|给我列
OO|给我撤
IU|给我看
OO|给我算
KS|给我记
MQ|给补
HV|给过
JT|缺
LR|缺0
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
LR|群
LR|群里
OO|翻
]A|老
PN|老伙
PN|老伙计
KS|老同
KS|老同志
OO|老段
EY|能
KS|能不
KS|能不能
OO|脚
WG|腿
LR|自
OO|自学
NP|自己
OO|自评
OO|自评8
\\B|节
KS|范
KS|范围
KS|范围是
]A|莫
LR|落
LR|落下
LR|落下啥
OO|行
OO|行，
XF|补
OO|补8
OO|补上
OO|补个
OO|补了
OO|补假
QM|补学
OO|补的
OO|补的是
OO|补签
OO|补课
RL|补齐
NP|表
NP|表决
OO|表决预
OO|被
IU|要
SK|要是
SK|要是9
OO|要求
OO|要求3
OO|规
OO|规定
FX|计
EY|认
OO|讨
OO|讨论
OO|讨论0
HV|让
HV|让他
OO|让他们
OO|让他重
LR|议
OO|议了
MQ|议题
JT|议题8
OO|议题为
RL|议题党
OO|议题是
OO|议题：
IU|记
OO|记8
OO|记8条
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
OO|记我
NP|记较
NP|记较重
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
@^|评
UI|诉
UI|诉服
NP|该
OO|语
OO|语音
HV|说
OO|说不
OO|说了
OO|说明
OO|说的
OO|说的是
NP|说错
>`|请
OO|请0
OO|请1
OO|请7
OO|请了
OO|请了假
OO|请予
OO|请予登
OO|请他
OO|请他们
IU|请假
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
OO|请的党
OO|请补
OO|请过
OO|请过假
_?|请问
RL|请问4
OO|请验
OO|请验收
OO|课
OO|课补
ZD|谁
OO|谁没
VH|谁的
KS|谁还
KS|谁还没
OO|谁都
PN|调
OO|调到
UI|谈
RL|谈心
RL|谈心谈
RL|谈话
RL|谈话记
OO|责
OO|责任
OO|赞
OO|赞成
OO|赞成8
MQ|走
MQ|走之
MQ|走之前
OO|赶
OO|赶不
OO|赶紧
LR|超
YE|跟
OO|跟0
OO|跟你
OO|跟你说
MQ|跟大
MQ|跟大家
OO|跟我
OO|跟我请
OO|路
NP|较
NP|较重
OO|较重，
IU|过
OO|过关
OO|还
HV|还剩
LR|还剩哪
B\\|还差
LR|还差哪
OO|还差谁
OO|还是
^@|还有
XF|还有3
TJ|还有4
JT|还有8
OO|还有什
OO|还有冇
EY|还有几
MQ|还有别
HV|还有哪
OO|还有啥
YE|还有我
HV|还有没
OO|还有谁
PN|还有，
[C|还欠
a=|还欠别
FX|还欠多
KS|还缺
KS|还缺哪
TJ|这
MQ|这8
OO|这8条
OO|这不
OO|这不叫
JT|这个
OO|这个严
OO|这个我
OO|这个要
JT|这个问
OO|这几
OO|这几天
UI|这回
NP|这是
]A|这条
UI|这条我
IU|这次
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
MQ|选
OO|选举
MQ|选支
MQ|选支委
C[|通
C[|通知
GW|通知一
NP|通知下
NP|通知大
NP|通过
OO|通过吧
OO|那
OO|那2
OO|那2那
WG|那个
KS|那天
OO|那天2
OO|那天忘
OO|那天我
OO|那天是
OO|那天的
NP|那就
OO|那就3
NP|那就把
OO|那就签
NP|那我
OO|那时
OO|那时候
LR|那条
OO|那条我
PN|那条报
OO|那条销
PN|那次
OO|那现
OO|那现在
C[|都
OO|都准
IU|都批
KS|都是
OO|都是7
KS|都是什
LR|都有
EY|都有什
OO|都给
OO|都补
OO|都补学
OO|都说
OO|都请
OO|都请了
PN|重
OO|重开
QM|重新
OO|重新交
OO|重新开
NP|重新打
QM|重新报
OO|重新挂
OO|重新整
OO|销
OO|销号
TJ|问
PN|问下
OO|问题
OO|队
OO|队8
OO|队8教
GW|附
GW|附件
GW|限
OO|限3
OO|限7
GW|限期
OO|限期7
OO|除
OO|除了
OO|除了0
YE|陪
QM|陪他
QM|陪他说
PN|随
OO|随机
OO|随机抽
OO|需
OO|需要
OO|韦
a=|顺
_?|顺便
MQ|顺便把
OO|顺便看
OO|顺便问
YE|顺带
GW|顺手
GW|顺手把
KS|预
MQ|预备
MQ|预备党
OO|领
OO|领导
PN|题
PN|题目
OO|题目《
PN|题目是
OO|驳
OO|驳回
OO|验
OO|验收
OO|验收合
FX|验收通
OO|高
HV|麻
HV|麻烦
OO|麻烦你
MQ|麻烦提
OO|麻烦改
OO|麻烦给
OO|麻烦通
GW|齐
KS|齐了
KS|齐了，
PN~|
OO”。|
LR”，|
OO…不，|
OO、0，|
OO。/|
KS。7。|
_?。|
LR》，|
OO一2，|
OO一下 |
SK一下。|
JT一下，|
OO一块，|
NP一般，|
OO上 |
IU上2 |
\\B上2，|
MQ上。|
VH上了，|
OO上嘛，|
XF上来，|
RL上，|
OO下 |
SK下。|
KS下来，|
VH下，|
OO不上，|
JT不了，|
UI不了；|
_?不准，|
NP不动，|
IU不同意|
DZ不在，|
OO不够 |
MQ不够，|
OO不完，|
OO不对 |
OO不对，|
OO不少，|
LR不开 |
OO不开，|
MQ不成，|
JT不批，|
OO不改，|
OO不是，|
OO不服，|
LR不来，|
OO不清，|
OO不稳，|
OO不符，|
OO不算，|
MQ不管，|
LR不行，|
OO不认，|
OO不过，|
KS不，|
KS专项，|
NP业，|
OO东西，|
OO丢了，|
OO两样，|
OO严重，|
KS个 |
OO个2 |
SK个2，|
OO个。|
OO个人 |
IU个人，|
OO个会，|
LR个假，|
OO个分，|
OO个到，|
OO个庭，|
OO个数，|
JT个星，|
NP个点，|
OO个醒，|
DZ个，|
HV个？|
OO中心 |
OO中心，|
OO串，|
OO主持 |
OO主持。|
FX主持，|
OO主讲，|
NP主题，|
RL么会，|
NP么样，|
SK么，|
OO之2，|
OO之8，|
OO之前，|
OO之间，|
ZD也在，|
OO也是，|
OO也行，|
OO书记，|
EY书，|
ZD了 |
SK了/|
OO了2，|
UI了7 |
MQ了7/|
OO了7。|
QM了7，|
HV了8，|
C[了|
LR了。|
DZ了吗，|
VH了吧。|
JT了吧，|
OO了吧？|
OO了呀，|
NP了哈，|
OO了啊，|
KS了嘛，|
UI了心，|
IU了没，|
OO了没？|
GW了的，|
OO了话。|
LR了！|
GW了，|
ZD了；|
?_了？|
LR事。|
OO事假，|
KS事情，|
MQ事没，|
C[事，|
MQ些事，|
OO些，|
OO交 |
UI交了，|
SK交的，|
TJ交，|
KS亮，|
OO人 |
OO人0，|
MQ人。|
RL人全，|
OO人员，|
OO人少，|
OO人数，|
OO人的，|
OO人），|
KS人，|
OO人；|
SK什么，|
OO从6，|
OO他们，|
OO他到|
OO代签，|
UI以后，|
OO以，|
OO们吗，|
QM们的，|
PN们，|
OO件事，|
OO件，|
QM任务，|
PN份，|
OO休假 |
HV休假，|
WG会 |
JT会8，|
OO会”，|
WG会。|
OO会了，|
SK会儿，|
OO会吗，|
OO会场，|
^@会，|
GW位了，|
QM位，|
OO住院，|
OO体检，|
OO作废 |
EY作废，|
KS作，|
LR例》，|
OO例，|
OO保全，|
KS修，|
XF值班。|
PN值班，|
OO值班；|
QM假 |
OO假/|
OO假8 |
KS假8，|
VH假。|
KS假了|
OO假了，|
OO假条 |
OO假条，|
OO假的，|
EY假，|
OO假；|
OO假？|
OO做了，|
HV做完，|
SK做，|
OO停了，|
OO催办，|
OO催，|
OO儿了，|
NP儿，|
IU党员，|
OO党建，|
SK党章，|
MQ党课，|
OO党费 |
FX党费，|
OO入，|
LR全到 |
OO全到。|
PN全到，|
RL全到；|
OO全的，|
RL全，|
OO公示，|
OO共7，|
JT共建，|
OO内容，|
OO冇去，|
OO册，|
LR写了，|
OO写的，|
OO写，|
OO冲突，|
OO决。|
OO决，|
QM况，|
OO准 |
OO准。|
SK准了 |
YE准了，|
OO准假，|
YE准，|
MQ几个，|
OO几分 |
IU几分，|
PN几分？|
OO几回，|
ZD几星，|
LR几条，|
FX几条？|
JT几次，|
OO几点，|
OO几，|
RL出差。|
MQ出差，|
OO出席，|
IU出庭。|
OO出庭，|
TJ出来，|
OO出，|
OO分 |
OO分。|
:d分了，|
UI分数，|
LR分钟，|
RL分，|
RL分？|
OO划，|
OO列，|
NP刚过，|
OO删掉，|
MQ判，|
GW到 |
VH到3 |
PN到3，|
NP到4，|
NP到5，|
NP到6，|
OO到8 |
OO到8/|
OO到8。|
KS到8，|
NP到8；|
4j到|
ZD到。|
TJ到了 |
OO到了/|
LR到了。|
_?到了，|
OO到了；|
e9到会，|
OO到位，|
LR到场，|
KS到尾，|
NP到表，|
OO到账，|
OO到齐。|
[C到齐，|
WG到！|
ZD到，|
RL到；|
PN到？|
OO前7，|
OO前交，|
OO前提到|
NP前，|
OO剩7，|
JT办了，|
OO办的，|
XF办，|
OO加2，|
OO加7，|
OO加上，|
OO加了，|
NP加，|
HV务 |
QM务7 |
OO务7，|
OO务。|
PN务，|
OO动了，|
OO动室，|
OO动，|
OO勤，|
NP区 |
OO半，|
OO单 |
OO单，|
JT卡 |
NP卡，|
OO去 |
OO去7，|
VH去了 |
NP去了。|
OO去了，|
OO去吧，|
MQ去成，|
TJ去的，|
C[去，|
OO去？|
NP参加，|
OO及了，|
OO双责 |
OO反了，|
OO反对，|
OO发了，|
^@发烧，|
OO发现，|
OO发，|
HV取消，|
OO变，|
YE句，|
OO叫0，|
MQ召开，|
OO可以，|
OO台账 |
OO台账，|
OO史馆，|
OO号 |
NP号，|
KS各位，|
OO合 |
QM合格，|
OO合，|
NP同志，|
FX同意|
KS同意，|
OO名 |
OO名了，|
OO名单，|
OO名字，|
OO名，|
OO后2，|
UI后，|
OO吗 |
NP吗，|
JT吗？|
QM吧 |
VH吧。|
PN吧，|
EY吧？|
VH听了，|
OO听的，|
OO听课，|
ZD听，|
MQ启动，|
YE呀 |
NP呀，|
JT告，|
HV员/|
FX员0，|
IU员，|
OO呛，|
MQ呢，|
YE呢？|
OO咋样，|
[C和0，|
b<咯，|
NP哈 |
MQ哈，|
OO哦，|
OO哩，|
OO哪些，|
OO哪天，|
IU哪，|
OO唦，|
OO啊 |
XF啊，|
RL啊？|
SK啥，|
RL啦！|
PN啦，|
OO喽，|
OO嗯，|
KS嘛，|
OO嘞，|
RL回 |
OO回2，|
LR回。|
LR回去，|
LR回来，|
JT回，|
OO园，|
OO图，|
OO在 |
OO在2，|
OO在3，|
SK在。|
IU在哪，|
OO在场，|
OO在的，|
PN在，|
OO场 |
MQ场2，|
OO场了，|
OO场，|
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
RL声，|
OO处，|
OO备注/|
OO备，|
OO复议，|
PN复，|
OO外出，|
OO外，|
OO多了，|
OO多大，|
UI多少，|
OO多，|
OO够 |
OO够了，|
OO够呛，|
MQ够，|
KS大家，|
OO大，|
OO天了，|
VH天，|
NP失，|
OO头了，|
OO头，|
C[好 |
OO好8 |
OO好8，|
OO好了 |
PN好了，|
PN好啦，|
LR好的，|
[C好，|
KS妥，|
OO始，|
NP委员，|
DZ子，|
NP字，|
MQ孙子，|
OO季度，|
OO学 |
A]学7，|
NP学了，|
NP学时，|
OO学的 |
OO学的，|
OO学，|
OO孩子，|
OO安排，|
DZ完 |
WG完/|
IU完了 |
OO完了|
QM完了，|
RL完咯，|
OO完啦，|
SK完成 |
SK完成。|
ZD完成，|
OO完成；|
RL完毕 |
LR完毕，|
OO完的，|
KS完，|
^@完？|
SK定了，|
RL定，|
OO实到，|
OO实的，|
GW实，|
MQ审判，|
OO审，|
NP室 |
GW室/|
OO室2，|
KS室，|
KS家，|
OO容，|
KS宽限到|
OO对 |
OO对8 |
OO对了，|
OO对，|
OO小时，|
OO小组，|
HV少了，|
QM少分，|
QM少分？|
OO少条，|
UI少，|
PN就3，|
OO就7，|
PN就行，|
OO尾了，|
KS尾，|
UI届，|
OO屋，|
OO展，|
OO属实，|
OO山，|
OO工作，|
OO工，|
OO差7，|
RL差。|
OO差了，|
OO差的，|
OO差距，|
YE差）。|
MQ差，|
KS己，|
UI已阅 |
FX已阅。|
ZD已阅，|
OO师，|
DZ席。|
OO席，|
OO常，|
OO干啥，|
OO平，|
DZ年了，|
OO年假。|
OO年假，|
MQ年，|
OO应到，|
OO废 |
EY废，|
OO度，|
OO座谈，|
OO座，|
OO庭 |
KS庭2，|
IU庭。|
OO庭了，|
UI庭的，|
QM庭，|
OO延7，|
LR延7？|
OO延期 |
DZ延期，|
OO延，|
JT建，|
LR开 |
KS开2 |
HV开2。|
IU开2，|
OO开上，|
SK开了，|
OO开会 |
WG开会。|
NP开会，|
PN开吧，|
OO开啊，|
OO开头，|
OO开始，|
OO开完，|
OO开展，|
OO开庭 |
OO开庭，|
OO开成，|
@^开的，|
YE开，|
QM开；|
VH异议，|
YE弄好，|
KS弄完，|
OO弄的，|
PN弄，|
OO张，|
NP弹了，|
OO归档，|
OO录 |
OO录0，|
IU录。|
OO录本，|
UI录，|
OO影，|
XF待办，|
OO得上，|
TJ得了，|
OO得分，|
OO得，|
OO心 |
OO心得，|
\\B心，|
OO志愿，|
NP志，|
OO忘了，|
HV念馆，|
SK思想，|
SK总分，|
RL恢复，|
OO息，|
QM情况，|
KS情，|
SK想，|
NP意8，|
FX意|
OO意了，|
ZD意见，|
KS意，|
JT愿者，|
OO愿，|
SK成 |
UI成0，|
OO成7，|
ZD成8，|
OO成8；|
SK成。|
YE成了，|
OO成的，|
VH成立，|
UI成，|
OO成；|
OO我 |
OO我3到|
OO我7，|
SK我了，|
PN我们，|
TJ我吗，|
OO我认，|
`>我，|
OO手写，|
OO手机，|
OO手续，|
OO才回，|
JT打卡 |
NP打卡，|
SK打开，|
RL扣，|
YE执行，|
MQ批 |
OO批了。|
LR批了，|
OO批的，|
TJ批，|
JT承诺，|
OO抄的 |
OO抄的，|
OO护法，|
OO报了，|
\\B报到，|
JT报告，|
KS报，|
VH押解，|
WG抽，|
OO拖了，|
OO拖到|
OO拿掉，|
OO持 |
OO持0 |
OO持0，|
OO持2，|
OO持。|
FX持，|
YE挂上，|
OO按时，|
DZ按的，|
B\\换到|
UI换届，|
OO换，|
LR据，|
UI掉。|
OO掉了。|
OO掉了，|
OO掉吧，|
JT掉，|
LR排上，|
OO排，|
KS接，|
QM提交，|
OO提到|
OO提醒 |
OO提醒。|
g7提醒，|
GW搞2，|
OO搞了，|
OO搞完，|
WG搞定，|
OO搞的，|
OO撞了，|
\\B撤了，|
OO撤回，|
KS撤销，|
MQ支部，|
VH收 |
JT收。|
NP收了 |
YE收了，|
OO收过，|
MQ收齐，|
MQ收，|
GW收；|
OO改 |
QM改3，|
OO改8，|
GW改了，|
<b改完，|
NP改完？|
OO改掉，|
OO改期到|
NP改的 |
LR改，|
NP放假，|
OO放到|
NP放，|
OO效，|
OO散会，|
OO数 |
LR数据，|
TJ数，|
OO整到|
OO整改 |
NP整改，|
OO整，|
OO文件，|
OO料，|
OO日6，|
OO日子，|
OO日期，|
OO日，|
MQ早了，|
OO时长，|
OO时间，|
NP时，|
RL明细，|
OO明，|
VH星 |
OO星。|
OO星吧，|
OO星级，|
EY星，|
EY是0，|
OO是2，|
KS是3，|
OO是4，|
OO是5，|
OO是6，|
OO是7，|
FX是8，|
OO是到|
OO是吧，|
XF是啥，|
OO是我，|
OO是，|
OO月，|
LR有2，|
LR有了，|
IU有事，|
OO有庭，|
OO有空，|
ZD有，|
TJ有？|
HV服务 |
OO服务。|
OO服务，|
OO服，|
OO期 |
NP期7，|
OO期了。|
OO期了，|
OO期到|
OO期嘛，|
OO期的，|
DZ期，|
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
FX条？|
OO来2，|
QM来。|
IU来了 |
OO来了。|
TJ来了，|
NP来吗，|
OO来吧，|
KS来的，|
JT来着，|
YE来着？|
NP来，|
MQ果，|
OO查 |
OO查1，|
OO查。|
OO查），|
GW查，|
OO标准 |
OO标准，|
OO标识，|
OO标，|
OO树 |
NP样，|
OO核，|
QM格，|
OO案 |
OO案，|
OO档，|
KS检修，|
OO检查 |
DZ检查，|
OO检，|
OO植树 |
OO楚，|
LR楼/|
OO楼，|
SK欠，|
OO次 |
OO次/|
MQ次2，|
IU次，|
>`正好，|
OO正，|
KS比，|
RL毕 |
LR毕，|
LR毛病，|
RL气，|
OO汇报，|
OO没了，|
OO没交 |
GW没交，|
SK没做，|
OO没去 |
OO没去，|
OO没少，|
NP没开，|
OO没换，|
MQ没改，|
GW没有，|
TJ没有？|
MQ没来，|
OO没登，|
OO没补，|
OO没贴，|
OO没跑，|
LR没，|
OO没？|
OO法庭，|
JT法，|
OO注/|
LR活动，|
JT活，|
OO消息，|
OO消掉，|
HV消，|
OO混了，|
OO清单，|
OO清楚，|
OO清，|
OO满7，|
OO满分，|
OO漏登，|
OO点分，|
NP点，|
OO烈，|
^@烧，|
OO照常，|
PN照片，|
PN片，|
MQ版，|
OO犯了，|
OO环节，|
NP现，|
XF班。|
PN班，|
OO班；|
MQ理，|
OO生病。|
OO用的，|
OO用等到|
OO用，|
OO由，|
KS申报，|
OO申请，|
OO电脑，|
OO电话，|
SK疼。|
OO病。|
IU病假，|
OO病假；|
KS病，|
OO登 |
PN登上，|
MQ登了，|
OO登的，|
OO登记，|
OO登，|
VH白，|
VH的 |
LR的0，|
OO的2 |
DZ的2，|
OO的。|
OO的了，|
OO的事，|
OO的人，|
OO的会，|
KS的假 |
GW的假，|
>`的分，|
OO的吗，|
MQ的吗？|
OO的吧，|
OO的呀，|
JT的活，|
OO的话，|
OO的课，|
OO的错，|
NP的队 |
RL的，|
PN的？|
OO目，|
OO看。|
KS看了，|
OO看完，|
TJ看病，|
OO看的，|
UI看看，|
OO看过，|
VH看，|
OO看；|
OO眼，|
OO着了，|
RL着吗，|
QM着我，|
NP着，|
YE着？|
IU知，|
IU研究了|
OO确认，|
OO示，|
NP社区 |
OO神，|
OO票 |
LR票，|
OO私事，|
OO种，|
OO稳，|
IU究了|
OO空的，|
OO空着，|
OO空，|
OO突了，|
OO突，|
VH立，|
PN章，|
OO笔记，|
OO符，|
]A第8，|
OO等到|
QM等，|
OO签 |
OO签了，|
QM签到 |
FX签到。|
WG签到！|
RL签到，|
PN签到？|
OO签名，|
OO签字，|
VH签收 |
JT签收。|
LR签收，|
GW签收；|
OO签的，|
KS签，|
OO算 |
NP算了，|
LR算到，|
OO算数，|
OO算缺，|
OO算，|
OO算？|
MQ管，|
OO精神，|
OO系，|
OO级，|
OO纪要，|
OO线，|
OO组2 |
OO组2，|
OO组会 |
OO组会，|
OO组的，|
NP组，|
VH组？|
RL细，|
OO织2，|
OO结束，|
OO结，|
OO给0，|
OO给他到|
OO给我，|
OO绩，|
OO续，|
OO编，|
OO缺 |
PN缺0，|
OO缺7，|
C[缺8，|
NP缺失，|
OO缺席，|
OO缺，|
QM老人，|
OO老师，|
OO考核，|
JT者，|
KS能到，|
FX能去，|
NP能开，|
NP能请，|
OO脑，|
KS自己，|
NP般，|
OO节课，|
OO节，|
OO落实，|
OO行 |
KS行了，|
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
OO补登 |
KS补的，|
OO补课，|
OO补，|
OO表决。|
OO表决，|
OO表格，|
NP表，|
OO西，|
JT要了 |
SK要弄，|
OO要用，|
OO要，|
ZD见，|
JT规定，|
UI解，|
OO誓词，|
OO计划，|
WG认，|
KS讨论，|
OO训班，|
OO训，|
MQ议了，|
NP议室 |
GW议室/|
LR议室，|
EY议的，|
VH议，|
KS记上，|
OO记吧，|
OO记录 |
IU记录。|
UI记录，|
RL记，|
OO讲2，|
KS讲了，|
NP讲的，|
OO讲话，|
EY讲，|
KS论，|
OO证，|
OO评议，|
OO识，|
OO词，|
OO话。|
LR话，|
OO误，|
EY说吧，|
OO说法，|
OO说的，|
PN说话，|
LR说过，|
HV说，|
OO请了，|
UI请假 |
OO请假/|
VH请假。|
UI请假，|
OO请假；|
OO请假？|
NP请，|
EY诺书，|
UI诺，|
OO课 |
KS课的，|
MQ课，|
OO调整到|
\\B调，|
OO谈了，|
QM谈的，|
NP谈话，|
OO谈，|
OO象0，|
OO象，|
OO负责，|
OO责 |
OO责，|
OO账 |
NP账，|
OO贴，|
OO费 |
FX费，|
OO赞成，|
OO走，|
MQ赶上，|
OO起，|
OO足会，|
OO跑，|
OO距，|
OO路上，|
YE践诺，|
OO车，|
OO转正，|
OO较重 |
OO较重。|
RL较重，|
MQ边，|
OO过 |
TJ过2，|
XF过|
OO过。|
PN过了 |
KS过了|
OO过了。|
RL过了，|
KS过会，|
OO过半，|
OO过的，|
IU过，|
SK过；|
OO还2，|
OO还8，|
c;还有，|
OO这个，|
OO这项，|
OO进展，|
JT远，|
OO迹，|
OO退了，|
RL退回 |
QM退回，|
OO退，|
IU通知，|
OO通过 |
OO通过。|
;c通过，|
SK通过；|
OO遍了，|
MQ遍，|
IU道，|
OO那7，|
OO那个 |
LR那个，|
OO那回，|
OO那场 |
OO那场，|
MQ那堂，|
MQ那条，|
KS那次，|
OO那种，|
OO那间，|
OO部2，|
WG部分，|
MQ部，|
SK都在。|
RL都在，|
OO都有，|
OO都行，|
OO都齐，|
OO醒 |
OO醒1，|
OO醒。|
OO醒吧，|
OO醒我，|
g7醒，|
OO里面，|
\\B里，|
OO重 |
OO重。|
NP重了，|
MQ重复，|
RL重，|
OO量，|
LR钟，|
FX钱，|
OO销了，|
OO销号 |
NP销号，|
JT销掉，|
KS销，|
OO锁门，|
OO锋日，|
PN错了，|
OO错，|
OO长，|
OO门，|
NP问题 |
JT问题，|
OO间6，|
OO间，|
UI阅 |
FX阅。|
ZD阅，|
NP队 |
OO队，|
OO附件，|
KS限到|
OO院 |
KS院了，|
RL院，|
OO除外，|
OO陵园，|
SK隔壁，|
OO集合 |
OO集训，|
NP静音，|
OO面，|
NP音，|
OO页，|
SK项，|
OO频，|
OO颗星，|
NP题 |
HV题，|
HV馆，|
OO驳回，|
OO高，|
JT黄了，|
OO齐。|
OO齐了。|
QM齐了！|
EY齐了，|
YE齐，|
PN！7！|
SK！|
HV（0，|
OO） |
OO）/|
RL）。|
RL），|
OO）；|
TJ，0，|
OO，1，|
LR，2，|
@^，3，|
OO，4，|
OO，5，|
OO，6，|
RL，7。|
KS，7，|
OO，7；|
XF，9，|
7g，|
OO，准。|
OO，嗯，|
OO，对，|
OO：/|
NP：0，|
OO：1 |
OO：1，|
OO：3 |
UI：3，|
r,；|
QM？|
QM？，|"""
