files:
  /etc/rancher/k3s/config.yaml: |
    agent-token: "f83317d34d401debc51d88e91e3ffb89"
    cluster-init: true
    disable-cloud-controller: true
    kube-apiserver-arg:
      - "anonymous-auth=true"
    kubelet-arg:
      - "provider-id=sandbox:///released-rotation/example-sspp5"
    service-cidr:
      - "10.96.0.0/12"
    tls-san:
      - "10.213.250.65"
    token: "K109c17858b5fb4665834f2efe0768c485dda05fea1689615ce4d290f2a547636d5::server:13a9096a23610bd2ad6d30d61018439b"
  /etc/rancher/k3s/config.yaml.d/90-join.yaml: |
    server: "https://10.213.250.65:6443"
  /etc/rancher/k3s/renew-capk3s.sh: |
    cd "$1" && exec 9<. && flock -n 9 || exit 0
    [ ! -d capk3s/task ] || [ -e capk3s/task/result ] || exit 0
    own=agent/client-kubelet.crt
    [ -n "$(find $own -mtime +6)" ] && systemctl is-active -q "$2" || exit 0
    due=$(date -ud "$((840 + $(cksum <$own | cut -d ' ' -f 1) % 480)) hours" +%y%m%d%H%M%S)
    for file in $own server/tls/*-kube-apiserver.crt; do
    [ ! -e "$file" ] || sed '1d;/-/,$d' "$file" | base64 -d | tr -c 0-9Z '\n' | grep -Eo '[0-9]{12}Z' | sed -n 2p
    done | while read -r expiry; do
    [ "${expiry%Z}" -gt "$due" ] || exec systemctl restart "$2"
    done
  /etc/rancher/k3s/token-rotation/ab1c4a726165.yaml: |
    # Managed by capk3s. Token hash: ab1c4a726165
    token: "K109c17858b5fb4665834f2efe0768c485dda05fea1689615ce4d290f2a547636d5::server:13a9096a23610bd2ad6d30d61018439b"
    agent-token: "f83317d34d401debc51d88e91e3ffb89"
  /etc/rancher/k3s/token-rotation/added-backdating: |2+

  /etc/rancher/k3s/token-rotation/b6ec7ec959c2.yaml: |
    # Managed by capk3s. Token hash: b6ec7ec959c2
    token: "K109c17858b5fb4665834f2efe0768c485dda05fea1689615ce4d290f2a547636d5::server:47f5d1d7335cb67c16ff1356284940ee"
    agent-token: "27f036d651255ca5f5ac0159b3187d80"
  /etc/rancher/k3s/token-rotation/order: |
    b6ec7ec959c2
    ab1c4a726165
  /etc/rancher/k3s/token-rotation/selector.sh: "# These functions change files so
    that a power cut leaves either the previous or the new state. If a change fails,
    they call\n# \"fail REASON MESSAGE\", which the including script defines.\nset
    -eu\numask 077\nexport LC_ALL=C PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin\n\n#
    Neither K3s nor systemd reads a file with these suffixes.\nnew=.capk3s-new\nold=.capk3s-old\n\n#
    In GNU coreutils and BusyBox, \"sync FILE\" flushes that file and reports its
    write errors, which BusyBox ignores with -f. Without -f,\n# uutils flushes every
    file system, including network volumes that may hang.\ncase $(sync --version 2>&1)
    in\n*GNU* | *BusyBox*) sync_option=-- ;;\n*) sync_option=-f ;;\nesac\n\n# flush
    PATH... writes files or directories to their disks.\nflush() {\n\tsync \"$sync_option\"
    \"$@\"\n}\n\n# flush_trees DIRECTORY... also flushes everything below the directories.\nflush_trees()
    {\n\tfind \"$@\" ! -type l -exec sync \"$sync_option\" {} +\n}\n\ncannot_write()
    {\n\trm -rf \"$1$new\" || true\n\tfail WriteFailed \"Cannot write $1. Make sure
    that its file system is writable and has free space.\"\n}\n\n# commit PATH renames
    the temporary file or directory PATH$new to PATH.\ncommit() {\n\t{ flush \"$1$new\"
    && mv -f \"$1$new\" \"$1\" && flush \"${1%/*}\"; } || cannot_write \"$1\"\n}\n\n#
    write PATH TEXT replaces a file with TEXT and a newline. TEXT may be secret, because
    printf is built into the shell.\nwrite() {\n\tprintf '%s\\n' \"$2\" >\"$1$new\"
    || cannot_write \"$1\"\n\tcommit \"$1\"\n}\n\n# write_unit PATH TEXT writes a
    unit or a drop-in. systemd warns about such files unless everyone can read them.\nwrite_unit()
    {\n\t(umask 022 && make_directory \"${1%/*}\" && write \"$1\" \"$2\")\n}\n\n#
    make_directory PATH creates a directory whose parent exists.\nmake_directory()
    {\n\t{ mkdir -p \"$1\" && flush \"${1%/*}\"; } || cannot_write \"$1\"\n}\n\n#
    remove PATH removes a file or a directory, if it exists. A directory is renamed
    first, so it is never seen half empty.\nremove() {\n\t[ -d \"${1%/*}\" ] || return
    0\n\tif [ -d \"$1\" ]; then\n\t\t{ rm -rf \"$1$old\" && mv \"$1\" \"$1$old\" &&
    flush \"${1%/*}\"; } || cannot_write \"$1\"\n\tfi\n\t{ rm -rf \"$1\" \"$1$old\"
    && flush \"${1%/*}\"; } || cannot_write \"$1\"\n}\n# The selector and the tasks
    share these paths and functions.\n#\n# A candidate is a set of tokens with which
    K3s can be started. The candidate \"config\" is the configuration without the
    override.\n# Every other candidate is named by its hash, and becomes current when
    the selector copies it to the override.\nconfig=/etc/rancher/k3s/config.yaml\noverride=$config.d/95-token.yaml\nstate=/etc/rancher/k3s/token-rotation\n#
    The first line of a candidate's file is this text and the hash.\nheader='# Managed
    by capk3s. Token hash: '\n\n# current prints the name of the current candidate.\ncurrent()
    {\n\tfirst_line=\n\t[ ! -e \"$override\" ] || read -r first_line <\"$override\"
    || true\n\tcase $first_line in\n\t\"$header\"*) echo \"${first_line#\"$header\"}\"
    ;;\n\t*) echo config ;;\n\tesac\n}\n\n# staged prints the hashes of the staged
    candidates, most recent first.\nstaged() {\n\t[ -e \"$state/order\" ] || return
    0\n\twhile read -r name; do\n\t\t[ ! -e \"$state/$name.yaml\" ] || echo \"$name\"\n\tdone
    <\"$state/order\"\n}\n\n# lock keeps the selector and a task from changing files
    at the same time.\nlock() {\n\texec 9<\"${config%/*}\"\n\ttimeout 30 flock 9 ||
    fail Locked \"A different process has locked ${config%/*} for 30 seconds.\"\n}\n#
    Selects the tokens for a start of K3s: selector.sh starting|ready\n#\n# K3s exits
    if its token does not decrypt the datastore. The file \"attempts\" lists the candidates
    that were tried since K3s was\n# last ready, so its presence means that the previous
    start failed.\n\nfail() {\n\techo \"capk3s: $2\" >&2\n\texit 1\n}\n\n# first_except
    NAMES prints the most recent candidate that is not among NAMES.\nfirst_except()
    {\n\tfor name in $(staged) config; do\n\t\tcase \" $1 \" in\n\t\t*\" $name \"*)
    ;;\n\t\t*) echo \"$name\" && return ;;\n\t\tesac\n\tdone\n}\n\nif [ \"$1\" = ready
    ]; then\n\tremove \"$state/attempts\"\n\texit\nfi\n\nlock\n# A task may have removed
    the selector while this script waited for the lock.\n[ -d \"$state\" ] || exit
    0\nprevious=$(current)\nchoice=$previous\nattempts=\nif requested=$(cat \"$state/requested\"
    2>/dev/null) && [ -e \"$state/$requested.yaml\" ]; then\n\tchoice=$requested\nelif
    attempts=$(cat \"$state/attempts\" 2>/dev/null); then\n\tchoice=$(first_except
    \"$attempts $previous\")\n\tif [ -z \"$choice\" ]; then\n\t\t# Every candidate
    has failed, so the cause was probably not the token.\n\t\tattempts=\n\t\tchoice=$(first_except
    \"$previous\")\n\t\t: \"${choice:=$previous}\"\n\tfi\nfi\n\n# The attempt is recorded
    first, so that an override without an attempt is always one with which K3s became
    ready.\nwrite \"$state/attempts\" \"$attempts $choice\"\ncase $choice in\n\"$previous\")
    ;;\nconfig) remove \"$override\" ;;\n*)\n\ttokens=$(cat \"$state/$choice.yaml\")\n\tmake_directory
    \"${override%/*}\"\n\twrite \"$override\" \"$tokens\"\n\t;;\nesac\n[ ! -e \"$state/requested\"
    ] || remove \"$state/requested\"\necho \"capk3s: starting K3s with token candidate
    $choice\"\n"
  /etc/systemd/system/capk3s-task.service: |
    [Unit]
    Description=capk3s node task
    RequiresMountsFor=/var/lib/rancher/k3s
    ConditionPathExists=/var/lib/rancher/k3s/capk3s/task
    StartLimitIntervalSec=0

    [Service]
    ExecStart=/bin/sh /var/lib/rancher/k3s/capk3s/task/run.sh /var/lib/rancher/k3s
    Restart=on-failure
    RestartSec=5s

    [Install]
    WantedBy=multi-user.target
  /etc/systemd/system/k3s.service.d/10-no-rejoin.conf: |
    [Unit]
    RequiresMountsFor=/var/lib/rancher/k3s
    Wants=capk3s-renew.timer capk3s-removed.path
    [Service]
    ExecStartPre=/bin/sh -c '! test -e /var/lib/rancher/k3s/server/db/etcd/tombstone'
  /etc/systemd/system/k3s.service.d/zz-10-token-selector.conf: |
    # Managed by capk3s during a token rotation. K3s is restarted until it starts with a token that decrypts the datastore.
    [Unit]
    StartLimitIntervalSec=0

    [Service]
    Restart=always
    ExecStartPre=-/bin/sh /etc/rancher/k3s/token-rotation/selector.sh starting
    ExecStartPost=-/bin/sh /etc/rancher/k3s/token-rotation/selector.sh ready
  /etc/systemd/system/k3s.service.d/zz-20-backdate-passwd.conf: |
    # Managed by capk3s. K3s exits if its passwd file differs from the datastore's copy and is newer, as it is after a change of
    # the agent token. The time zone is fixed because K3s may store the time and compare it on other servers.
    [Service]
    ExecStartPre=-/bin/sh -c 'TZ=UTC0 touch -c -t 200001010000 /var/lib/rancher/k3s/server/cred/passwd'
  /var/lib/rancher/k3s/capk3s/task/id: token-stage-b6ec7ec959c2-0
  /var/lib/rancher/k3s/capk3s/task/result: |
    Succeeded
  /var/lib/rancher/k3s/capk3s/task/run.sh: "# These functions change files so that
    a power cut leaves either the previous or the new state. If a change fails, they
    call\n# \"fail REASON MESSAGE\", which the including script defines.\nset -eu\numask
    077\nexport LC_ALL=C PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin\n\n#
    Neither K3s nor systemd reads a file with these suffixes.\nnew=.capk3s-new\nold=.capk3s-old\n\n#
    In GNU coreutils and BusyBox, \"sync FILE\" flushes that file and reports its
    write errors, which BusyBox ignores with -f. Without -f,\n# uutils flushes every
    file system, including network volumes that may hang.\ncase $(sync --version 2>&1)
    in\n*GNU* | *BusyBox*) sync_option=-- ;;\n*) sync_option=-f ;;\nesac\n\n# flush
    PATH... writes files or directories to their disks.\nflush() {\n\tsync \"$sync_option\"
    \"$@\"\n}\n\n# flush_trees DIRECTORY... also flushes everything below the directories.\nflush_trees()
    {\n\tfind \"$@\" ! -type l -exec sync \"$sync_option\" {} +\n}\n\ncannot_write()
    {\n\trm -rf \"$1$new\" || true\n\tfail WriteFailed \"Cannot write $1. Make sure
    that its file system is writable and has free space.\"\n}\n\n# commit PATH renames
    the temporary file or directory PATH$new to PATH.\ncommit() {\n\t{ flush \"$1$new\"
    && mv -f \"$1$new\" \"$1\" && flush \"${1%/*}\"; } || cannot_write \"$1\"\n}\n\n#
    write PATH TEXT replaces a file with TEXT and a newline. TEXT may be secret, because
    printf is built into the shell.\nwrite() {\n\tprintf '%s\\n' \"$2\" >\"$1$new\"
    || cannot_write \"$1\"\n\tcommit \"$1\"\n}\n\n# write_unit PATH TEXT writes a
    unit or a drop-in. systemd warns about such files unless everyone can read them.\nwrite_unit()
    {\n\t(umask 022 && make_directory \"${1%/*}\" && write \"$1\" \"$2\")\n}\n\n#
    make_directory PATH creates a directory whose parent exists.\nmake_directory()
    {\n\t{ mkdir -p \"$1\" && flush \"${1%/*}\"; } || cannot_write \"$1\"\n}\n\n#
    remove PATH removes a file or a directory, if it exists. A directory is renamed
    first, so it is never seen half empty.\nremove() {\n\t[ -d \"${1%/*}\" ] || return
    0\n\tif [ -d \"$1\" ]; then\n\t\t{ rm -rf \"$1$old\" && mv \"$1\" \"$1$old\" &&
    flush \"${1%/*}\"; } || cannot_write \"$1\"\n\tfi\n\t{ rm -rf \"$1\" \"$1$old\"
    && flush \"${1%/*}\"; } || cannot_write \"$1\"\n}\n# The unit runs this script
    until the task has a result: run.sh DATA-DIR\ntask=${0%/*}\n\nfail() {\n\techo
    \"$2\" >&2\n\texit 1\n}\n\nif [ ! -e \"$task/result\" ]; then\n\techo \"Running
    task $(cat \"$task/id\")\"\n\tstatus=0\n\t{ report=$(TASK_DATA_DIR=$1 TASK_INPUTS=$task/inputs
    /bin/sh \"$task/script\" 3>&1 >&4 4>&-) || status=$?; } 4>&1\n\tif [ \"$status\"
    -eq 0 ]; then\n\t\tresult=Succeeded\n\telif [ \"$status\" -gt 128 ] || [ \"$(systemctl
    is-system-running 2>/dev/null)\" = stopping ]; then\n\t\tfail Interrupted \"The
    task was interrupted and will run again.\"\n\telse\n\t\t: \"${report:=ScriptFailed
    The script exited with status $status. For details, run journalctl -u capk3s-task
    on the host.}\"\n\t\tresult=\"Failed $(printf %s \"$report\" | tr '\\n' ' ')\"\n\tfi\n\twrite
    \"$task/result\" \"$result\"\n\tprintf '%s\\n' \"$result\"\nfi\n# The inputs are
    removed last, because a task without a result needs them to resume.\nremove \"$task/inputs\"\n"
  /var/lib/rancher/k3s/capk3s/task/script: "# These functions change files so that
    a power cut leaves either the previous or the new state. If a change fails, they
    call\n# \"fail REASON MESSAGE\", which the including script defines.\nset -eu\numask
    077\nexport LC_ALL=C PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin\n\n#
    Neither K3s nor systemd reads a file with these suffixes.\nnew=.capk3s-new\nold=.capk3s-old\n\n#
    In GNU coreutils and BusyBox, \"sync FILE\" flushes that file and reports its
    write errors, which BusyBox ignores with -f. Without -f,\n# uutils flushes every
    file system, including network volumes that may hang.\ncase $(sync --version 2>&1)
    in\n*GNU* | *BusyBox*) sync_option=-- ;;\n*) sync_option=-f ;;\nesac\n\n# flush
    PATH... writes files or directories to their disks.\nflush() {\n\tsync \"$sync_option\"
    \"$@\"\n}\n\n# flush_trees DIRECTORY... also flushes everything below the directories.\nflush_trees()
    {\n\tfind \"$@\" ! -type l -exec sync \"$sync_option\" {} +\n}\n\ncannot_write()
    {\n\trm -rf \"$1$new\" || true\n\tfail WriteFailed \"Cannot write $1. Make sure
    that its file system is writable and has free space.\"\n}\n\n# commit PATH renames
    the temporary file or directory PATH$new to PATH.\ncommit() {\n\t{ flush \"$1$new\"
    && mv -f \"$1$new\" \"$1\" && flush \"${1%/*}\"; } || cannot_write \"$1\"\n}\n\n#
    write PATH TEXT replaces a file with TEXT and a newline. TEXT may be secret, because
    printf is built into the shell.\nwrite() {\n\tprintf '%s\\n' \"$2\" >\"$1$new\"
    || cannot_write \"$1\"\n\tcommit \"$1\"\n}\n\n# write_unit PATH TEXT writes a
    unit or a drop-in. systemd warns about such files unless everyone can read them.\nwrite_unit()
    {\n\t(umask 022 && make_directory \"${1%/*}\" && write \"$1\" \"$2\")\n}\n\n#
    make_directory PATH creates a directory whose parent exists.\nmake_directory()
    {\n\t{ mkdir -p \"$1\" && flush \"${1%/*}\"; } || cannot_write \"$1\"\n}\n\n#
    remove PATH removes a file or a directory, if it exists. A directory is renamed
    first, so it is never seen half empty.\nremove() {\n\t[ -d \"${1%/*}\" ] || return
    0\n\tif [ -d \"$1\" ]; then\n\t\t{ rm -rf \"$1$old\" && mv \"$1\" \"$1$old\" &&
    flush \"${1%/*}\"; } || cannot_write \"$1\"\n\tfi\n\t{ rm -rf \"$1\" \"$1$old\"
    && flush \"${1%/*}\"; } || cannot_write \"$1\"\n}\n# These functions hand a file
    of the Pod's image from a request to the task. The request has the file open as
    descriptor 8, and the\n# task opens it again through /proc. From then on, the
    task can read the file at its own pace, even if the Pod is deleted.\n\n# The offer
    is on a tmpfs, so it never names a process of an earlier boot.\noffer=/run/capk3s-image-file\n#
    image_file is \"open\" or \"missing\" once the task has accepted an offer.\nimage_file=\n\n#
    started_at PID prints the start time of a process, which distinguishes it from
    a later process with the same PID.\nstarted_at() {\n\tsed 's/.*) //' \"/proc/$1/stat\"
    2>/dev/null | cut -d ' ' -f 20\n}\n\n# offer_image_file offers descriptor 8 until
    this process ends.\noffer_image_file() {\n\tfound=open\n\t[ -f \"/proc/$$/fd/8\"
    ] || found=missing\n\ttrap 'rm -f \"$offer\"' EXIT\n\techo \"$$ $(started_at $$)
    $found\" >\"$offer\" || cannot_write \"$offer\"\n}\n\n# accept_image_file opens
    the offered file as descriptor 8. It returns false if there is no valid offer.\naccept_image_file()
    {\n\t[ -z \"$image_file\" ] || return 0\n\t{ read -r pid since found <\"$offer\";
    } 2>/dev/null && [ \"$(started_at \"$pid\")\" = \"$since\" ] || return\n\tif [
    \"$found\" = open ]; then\n\t\t# The second comparison proves that the PID was
    not reused before the file was opened.\n\t\tcommand exec 8<\"/proc/$pid/fd/8\"
    && [ \"$(started_at \"$pid\")\" = \"$since\" ] || return\n\tfi\n\timage_file=$found\n}\n#
    fail REASON MESSAGE ends the task. The runner reads file descriptor 3.\nfail()
    {\n\tprintf '%s %s\\n' \"$1\" \"$2\" >&3\n\texit 1\n}\n\n# copy_image_file DESTINATION
    writes the task's file from the Pod's image to a new file, and does not sync it.\ncopy_image_file()
    {\n\tpolls=600\n\tuntil accept_image_file; do\n\t\t[ $((polls -= 1)) -gt 0 ] ||
    fail ImageFileUnavailable \"The task Pod did not provide $(cat \"${0%/*}/image-file\")
    within 2 minutes.\"\n\t\tsleep 0.2\n\tdone\n\t[ \"$image_file\" = open ] ||\n\t\tfail
    ImageFileUnavailable \"The image of the task Pod does not contain $(cat \"${0%/*}/image-file\").
    Use a copy of rancher/k3s-upgrade.\"\n\tcat <&8 >\"$1\" || cannot_write \"$1\"\n\texec
    8<&-\n\timage_file=\n}\n\n# The request that started the task waits only for a
    few seconds. Accepting its offer now saves waiting for the next request.\n[ !
    -e \"${0%/*}/image-file\" ] || accept_image_file || true\n# The selector and the
    tasks share these paths and functions.\n#\n# A candidate is a set of tokens with
    which K3s can be started. The candidate \"config\" is the configuration without
    the override.\n# Every other candidate is named by its hash, and becomes current
    when the selector copies it to the override.\nconfig=/etc/rancher/k3s/config.yaml\noverride=$config.d/95-token.yaml\nstate=/etc/rancher/k3s/token-rotation\n#
    The first line of a candidate's file is this text and the hash.\nheader='# Managed
    by capk3s. Token hash: '\n\n# current prints the name of the current candidate.\ncurrent()
    {\n\tfirst_line=\n\t[ ! -e \"$override\" ] || read -r first_line <\"$override\"
    || true\n\tcase $first_line in\n\t\"$header\"*) echo \"${first_line#\"$header\"}\"
    ;;\n\t*) echo config ;;\n\tesac\n}\n\n# staged prints the hashes of the staged
    candidates, most recent first.\nstaged() {\n\t[ -e \"$state/order\" ] || return
    0\n\twhile read -r name; do\n\t\t[ ! -e \"$state/$name.yaml\" ] || echo \"$name\"\n\tdone
    <\"$state/order\"\n}\n\n# lock keeps the selector and a task from changing files
    at the same time.\nlock() {\n\texec 9<\"${config%/*}\"\n\ttimeout 30 flock 9 ||
    fail Locked \"A different process has locked ${config%/*} for 30 seconds.\"\n}\n#
    All tasks share these paths and functions.\ndrop_ins=/etc/systemd/system/k3s.service.d\n#
    The prefix sorts after override.conf, so these commands run after the other ExecStartPre
    commands have succeeded.\nselector_unit=$drop_ins/zz-10-token-selector.conf\nbackdating_unit=$drop_ins/zz-20-backdate-passwd.conf\n\n#
    hash_of ROLE prints the hash of a pair, which becomes part of file names.\nhash_of()
    {\n\tgrep -Ex '[0-9a-f]{12}' \"$TASK_INPUTS/$1-hash\" || fail InvalidInput \"The
    hash of the $1 token is not 12 hexadecimal digits.\"\n}\n\n# setting KEY INPUT
    prints a line of the K3s configuration.\nsetting() {\n\tvalue=$(sed 's/[\\\\\"]/\\\\&/g'
    \"$TASK_INPUTS/$2\") || exit\n\tcase $1:$value in\n\ttoken: | *[[:cntrl:]]*) fail
    InvalidInput \"The input $2 is not a valid token.\" ;;\n\tesac\n\tprintf '%s:
    \"%s\"\\n' \"$1\" \"$value\"\n}\n\nis_staged() {\n\t[ -e \"$state/$1.yaml\" ]
    && [ -e \"$selector_unit\" ]\n}\n\n# lock_after_start takes the lock at a time
    when K3s has become ready with the current candidate.\nlock_after_start() {\n\tuntil
    lock && { [ ! -e \"$state/attempts\" ] || systemctl is-active --quiet k3s.service;
    }; do\n\t\texec 9<&-\n\t\tsleep 0.2\n\tdone\n}\n\n# remove_selector removes everything
    except the backdating. The state is removed last, because a resumed task reads
    it.\nremove_selector() {\n\tremove \"$override$new\"\n\t[ \"$(current)\" = config
    ] || remove \"$override\"\n\tremove \"$selector_unit\"\n\tsystemctl daemon-reload\n\tremove
    \"$state\"\n}\n\n# succeed_unless_staged ends the task on a host without a selector.
    An interrupted task may have left the renamed state.\nsucceed_unless_staged()
    {\n\tif [ ! -d \"$state\" ] && [ \"$(current)\" = config ]; then\n\t\t[ ! -e \"$state$old\"
    ] || remove \"$state\"\n\t\texit 0\n\tfi\n}\n\nnext=$(hash_of next)\n# These functions
    read a systemd unit. systemd shows ExecStart as \"{ path=PROGRAM ; argv[]=NAME
    ARGUMENT... ; ignore_errors=no ; ... }\".\n\n# unit_property UNIT NAME\nunit_property()
    {\n\tsystemctl show --value --property=\"$2\" \"$1\"\n}\n\n# unit_program UNIT
    prints the path of the file that the unit runs, or nothing.\nunit_program() {\n\tunit_property
    \"$1\" ExecStart | sed -n '1s/^{ path=\\([^;]*\\) ; .*/\\1/p'\n}\n\n# unit_arguments
    UNIT prints the arguments of that file, each after a space. They may contain secrets.\nunit_arguments()
    {\n\tunit_property \"$1\" ExecStart | sed 's/^{ path=[^;]* ; argv\\[\\]=[^ ]*//;
    s/ ; ignore_errors=.*//'\n}\n\n# runs_k3s_directly UNIT returns false for a wrapper,
    which can add flags and variables that the unit does not show. A script is a\n#
    wrapper even if its name is k3s.\nruns_k3s_directly() {\n\tset -- \"$(unit_program
    \"$1\")\"\n\tcase $1 in\n\t/*/k3s) ! head -c 2 \"$1\" 2>/dev/null | grep -q '#!'
    ;;\n\t*) false ;;\n\tesac\n}\n# These functions check and edit the K3s configuration
    files. They understand YAML in block style, with each top-level key at the\n#
    start of a line. Messages name files and keys, never values.\n\nunsupported()
    {\n\tfail UnsupportedConfig \"$1\"\n}\n\n# sorts_after A B succeeds if K3s and
    systemd read a drop-in named A after one named B.\nsorts_after() {\n\t[ \"$(printf
    '%s\\n' \"$1\" \"$2\" | sort | tail -n 1)\" != \"$2\" ]\n}\n\n# each_config_file
    COMMAND runs COMMAND FILE for every file that K3s reads, except the override.\neach_config_file()
    {\n\t\"$1\" \"$config\"\n\tfor file in \"$config.d\"/.* \"$config.d\"/*; do\n\t\tcase
    $file in\n\t\t\"$override\") ;;\n\t\t*.[yY][aA][mM][lL] | *.[yY][mM][lL]) [ !
    -f \"$file\" ] || \"$1\" \"$file\" ;;\n\t\tesac\n\tdone\n}\n\n# classify LINE
    sets $kind to blank, nested, key or unknown. For a key, it also sets $key and
    $value.\nclassify() {\n\tkind=unknown key='' value=''\n\tcase ${1#\"${1%%[![:space:]]*}\"}
    in\n\t'' | '#'*) kind=blank && return ;;\n\tesac\n\tcase $1 in\n\t[[:space:]]*
    | - | -[[:space:]]*) kind=nested ;;\n\t*: | *:[[:space:]]*)\n\t\tkey=${1%%:*}
    value=${1#*:}\n\t\tkey=${key%\"${key##*[![:space:]]}\"} value=${value#\"${value%%[![:space:]]*}\"}\n\t\tcase
    $key in\n\t\t\\\"*\\\" | \\'*\\') key=${key#?} && key=${key%?} ;;\n\t\tesac\n\t\tcase
    $key in\n\t\t'' | *[!A-Za-z0-9_.+-]*) ;;\n\t\t*) kind=key ;;\n\t\tesac\n\t\t;;\n\tesac\n}\n\n#
    is_block_style FILE succeeds if the file is a single mapping whose keys all start
    a line.\nis_block_style() {\n\thas_key=false\n\twhile IFS= read -r line || [ -n
    \"$line\" ]; do\n\t\tclassify \"$line\"\n\t\tcase $kind in\n\t\tkey) has_key=true
    ;;\n\t\tnested) $has_key || return 1 ;;\n\t\tunknown) { ! $has_key && [ \"${line%[[:space:]]}\"
    = --- ]; } || return 1 ;;\n\t\tesac\n\tdone <\"$1\"\n}\n\ncheck_editable() {\n\t{
    [ -f \"$1\" ] && [ ! -L \"$1\" ] && [ -w \"$1\" ] && [ -w \"${1%/*}\" ]; } ||\n\t\tunsupported
    \"$1 cannot be replaced. Make it a regular file in a writable directory.\"\n}\n\n#
    shellcheck disable=SC2094 # The file is only read.\ncheck_config_file() {\n\tif
    ! is_block_style \"$1\"; then\n\t\tif [ \"$1\" = \"$config\" ] || grep -Eq \"(^|[^A-Za-z0-9_-])(t|l|log|(agent-)?token(-file)?)[+]?[\\\"']?[[:space:]]*(:|$)\"
    \"$1\"; then\n\t\t\tunsupported \"$1 cannot be edited safely. Rewrite it as one
    YAML document in block style, with unindented keys.\"\n\t\tfi\n\t\treturn 0\n\tfi\n\twhile
    IFS= read -r line || [ -n \"$line\" ]; do\n\t\tclassify \"$line\"\n\t\tcase $key
    in\n\t\tt | t+ | token+ | agent-token+ | token-file | token-file+ | agent-token-file
    | agent-token-file+)\n\t\t\tunsupported \"$1 sets $key, which would override the
    new tokens. Set token and agent-token in $config instead.\"\n\t\t\t;;\n\t\tl |
    l+ | log | log+)\n\t\t\tcase $value in\n\t\t\t'\"\"' | \"''\") ;;\n\t\t\t*) unsupported
    \"$1 sets $key. With a log file, K3s reports that it is ready even if its token
    is wrong. Remove the setting.\" ;;\n\t\t\tesac\n\t\t\t;;\n\t\ttoken | agent-token)\n\t\t\tcheck_editable
    \"$1\"\n\t\t\tif [ \"$1\" != \"$config\" ] && sorts_after \"$1\" \"$override\";
    then\n\t\t\t\tunsupported \"$1 sets $key, which would override the new tokens.
    Move the setting to $config.\"\n\t\t\tfi\n\t\t\tcase $value in\n\t\t\t'&'* | '!'*'&'*)
    unsupported \"$1 defines a YAML anchor at $key. Remove the anchor.\" ;;\n\t\t\tesac\n\t\t\t;;\n\t\tesac\n\tdone
    <\"$1\"\n}\n\n# check_config fails unless the override takes effect and store_tokens
    can edit the files.\ncheck_config() {\n\tcheck_editable \"$config\"\n\tif [ -e
    \"$override\" ] && [ \"$(current)\" = config ]; then\n\t\tunsupported \"$override
    is reserved for the operator. Move its settings to $config.\"\n\tfi\n\t[ ! -e
    \"$config.d\" ] || [ -w \"$config.d\" ] || unsupported \"$config.d is read-only.
    Make it writable.\"\n\teach_config_file check_config_file\n}\n# These functions
    check k3s.service. Its command line and environment may contain secrets, so messages
    never quote them.\n\n# check_environment SOURCE TEXT checks variables, and the
    flags that ExecStart may take from them.\ncheck_environment() {\n\tif printf '%s\\n'
    \"$2\" | grep -Eq \"(^|[[:space:]\\\"'])K3S_(AGENT_)?TOKEN_FILE=[\\\"']?[^[:space:]\\\"']\";
    then\n\t\tunsupported \"$1 sets K3S_TOKEN_FILE or K3S_AGENT_TOKEN_FILE, which
    would override the new tokens. Set token and agent-token in $config instead.\"\n\tfi\n\tif
    printf '%s\\n' \"$2\" | grep -Eo \"K3S_CONFIG_FILE=[\\\"']?[^[:space:]\\\"']+\"
    | tr -d \"\\\"'\" | grep -Fqvx \"K3S_CONFIG_FILE=$config\"; then\n\t\tunsupported
    \"$1 sets K3S_CONFIG_FILE. Remove the variable, and use $config.\"\n\tfi\n\tcase
    $arguments in\n\t*'$'*) check_flags \"$1\" \"$2\" ;;\n\tesac\n}\n\n# check_flags
    SOURCE TEXT\ncheck_flags() {\n\tflag=\"(^|[[:space:]\\\"'=])--?\"\n\tif printf
    '%s\\n' \"$2\" | grep -Eq \"$flag(t|(agent-)?token(-file)?)[[:space:]=]\"; then\n\t\tunsupported
    \"$1 passes a token flag to K3s, which would override the new tokens. Set token
    and agent-token in $config instead.\"\n\tfi\n\tif printf '%s\\n' \"$2\" | grep
    -Eq \"$flag(l|log)[[:space:]=]\"; then\n\t\tunsupported \"$1 passes --log to K3s.
    With a log file, K3s reports that it is ready even if its token is wrong. Remove
    the flag.\"\n\tfi\n\tif printf '%s\\n' \"$2\" | grep -Eo \"[[:space:]\\\"']--?(c|config)[[:space:]=][^[:space:]\\\"']*\"
    | grep -Eqv \"[[:space:]=]$config\\$\"; then\n\t\tunsupported \"$1 passes --config
    to K3s. Remove the flag, and use $config.\"\n\tfi\n}\n\n# check_service fails
    unless K3s reads its tokens from the configuration files, and the selector learns
    the result of each start.\ncheck_service() {\n\t# The checks apply to the unit
    files as the next boot would read them.\n\tsystemctl daemon-reload\n\t[ \"$(unit_property
    k3s.service LoadState)\" = loaded ] || unsupported \"The host has no k3s.service.
    Token rotation requires the unit of K3s' install script.\"\n\t[ \"$(unit_property
    k3s.service Type)\" = notify ] || unsupported \"k3s.service does not report when
    K3s is ready. Set Type=notify in the unit.\"\n\t[ -e \"$TASK_DATA_DIR/server/token\"
    ] ||\n\t\tunsupported \"$TASK_DATA_DIR/server/token does not exist. Make sure
    that agentConfig.dataDir matches the host.\"\n\n\truns_k3s_directly k3s.service
    ||\n\t\tunsupported \"k3s.service starts K3s through a different program, which
    could override the new tokens. Run k3s directly in ExecStart.\"\n\targuments=$(unit_arguments
    k3s.service)\n\t# The patterns expect a space after a flag.\n\tcheck_flags \"ExecStart
    of k3s.service\" \"$arguments \"\n\tcheck_environment \"Environment of k3s.service\"
    \"$(unit_property k3s.service Environment)\"\n\tcheck_environment \"The environment
    of systemd\" \"$(systemctl show-environment)\"\n\tunit_property k3s.service EnvironmentFiles
    | while IFS= read -r pattern; do\n\t\tIFS=\n\t\tfor file in ${pattern% (ignore_errors=*};
    do\n\t\t\t[ ! -f \"$file\" ] || check_environment \"$file\" \"$(grep -v '^[[:space:]]*[#;]'
    \"$file\")\"\n\t\tdone\n\tdone\n\n\tfor file in $(unit_property k3s.service DropInPaths);
    do\n\t\tif [ \"$file\" != \"$backdating_unit\" ] && sorts_after \"${file##*/}\"
    \"${selector_unit##*/}\" &&\n\t\t\tgrep -Eq '^[[:space:]]*(ExecStartPre|ExecStartPost|Restart|StartLimit[A-Za-z]*)[[:space:]]*='
    \"$file\"; then\n\t\t\tunsupported \"$file could disable the operator's drop-ins.
    Rename it so that it sorts before ${selector_unit##*/}.\"\n\t\tfi\n\tdone\n}\n#
    Installs the selector, and adds the previous and the next tokens as candidates.
    The current candidate does not change.\nprevious=$(hash_of previous)\n\n# candidate
    ROLE HASH prints the file of a candidate. An empty agent-token is written too,
    so that it overrides config.yaml.\ncandidate() {\n\techo \"$header$2\" && setting
    token \"$1-server\" && setting agent-token \"$1-agent\"\n}\nprevious_tokens=$(candidate
    previous \"$previous\")\nnext_tokens=$(candidate next \"$next\")\n\ncheck_config\ncheck_service\n\nlock\nmake_directory
    \"$state\"\nremove \"$state/finishing\"\nwrite \"$state/selector.sh\" \"$(cat
    \"$TASK_INPUTS/selector.sh\")\"\nwrite \"$state/$previous.yaml\" \"$previous_tokens\"\nwrite
    \"$state/$next.yaml\" \"$next_tokens\"\n# The next tokens come first, so that
    only one start fails after the re-encryption.\nwrite \"$state/order\" \"$(echo
    \"$next\" && echo \"$previous\" && staged | grep -Fvx -e \"$next\" -e \"$previous\")\"\n\n#
    The backdating precedes the selector, because a start with the wrong tokens may
    rewrite the passwd file.\n[ -e \"$backdating_unit\" ] || write \"$state/added-backdating\"
    \"\"\nwrite_unit \"$backdating_unit\" \"# Managed by capk3s. K3s exits if its
    passwd file differs from the datastore's copy and is newer, as it is after a change
    of\n# the agent token. The time zone is fixed because K3s may store the time and
    compare it on other servers.\n[Service]\nExecStartPre=-/bin/sh -c 'TZ=UTC0 touch
    -c -t 200001010000 $TASK_DATA_DIR/server/cred/passwd'\"\nwrite_unit \"$selector_unit\"
    \"$(cat \"$TASK_INPUTS/selector.conf\")\"\nsystemctl daemon-reload\n"
  /var/lib/rancher/k3s/server/token: |
    K109c17858b5fb4665834f2efe0768c485dda05fea1689615ce4d290f2a547636d5::server:47f5d1d7335cb67c16ff1356284940ee
secret:
  agent-token: f83317d34d401debc51d88e91e3ffb89
  next-agent-token: 27f036d651255ca5f5ac0159b3187d80
  next-value: 47f5d1d7335cb67c16ff1356284940ee
  value: 13a9096a23610bd2ad6d30d61018439b
serverCA: |
  -----BEGIN CERTIFICATE-----
  MIIBpTCCAUugAwIBAgIQNr0trqKhiqSmKVwkLnJspTAKBggqhkjOPQQDAjAhMR8w
  HQYDVQQDDBZrM3Mtcm9vdC1jYUAxNzk5NTEwODA3MB4XDTI3MDEwOTE2MDE0N1oX
  DTM3MDEwNjE2MDY0N1owIzEhMB8GA1UEAwwYazNzLXNlcnZlci1jYUAxNzk5NTEw
  ODA3MFkwEwYHKoZIzj0CAQYIKoZIzj0DAQcDQgAEnY0IwRjyAbgavkiAyN5JQFKs
  ONZPUx8HL6Yuzcu0AR7hO0WHj+PB8dwmCIl0fUyBpcZqcdk+qPZI02nvxSXY0KNj
  MGEwDgYDVR0PAQH/BAQDAgGGMA8GA1UdEwEB/wQFMAMBAf8wHQYDVR0OBBYEFJwF
  x77zPmo227CC+7xkRwRRWNb7MB8GA1UdIwQYMBaAFAdmWqmPNNNEYoQY5ay5inVG
  yCMvMAoGCCqGSM49BAMCA0gAMEUCIQCMy6anST8B16SoXA/+fEvsJBM8gk83rv+c
  DDmf/LORgQIgdMCYVb0v8UFKlxLgjfYr6xNWBLhUPXYUb8NXsdoZMHA=
  -----END CERTIFICATE-----
  -----BEGIN CERTIFICATE-----
  MIIBhDCCASqgAwIBAgIQfMGWMjYTpI2ffzJykHS4IzAKBggqhkjOPQQDAjAhMR8w
  HQYDVQQDDBZrM3Mtcm9vdC1jYUAxNzk5NTEwODA3MCAXDTI3MDEwOTE2MDE0N1oY
  DzIwNTcwMTAxMTYwNjQ3WjAhMR8wHQYDVQQDDBZrM3Mtcm9vdC1jYUAxNzk5NTEw
  ODA3MFkwEwYHKoZIzj0CAQYIKoZIzj0DAQcDQgAEl/PmayO+c6rv/62BOA29wQ9v
  rqxpnu0+uFbfM4swImQe5dhHnNliFk+44KFbOPA6NdzvbSQ4V1O/Kv3t34eeFaNC
  MEAwDgYDVR0PAQH/BAQDAgGGMA8GA1UdEwEB/wQFMAMBAf8wHQYDVR0OBBYEFAdm
  WqmPNNNEYoQY5ay5inVGyCMvMAoGCCqGSM49BAMCA0gAMEUCIQDUVOfUeQLZewp5
  84M3qPcPOGU8/TW3PuL1GKPaVkwAxwIgKPIEtivqJjvqhN4rkiD+DmOtsxX30Nco
  gmDX84qeapY=
  -----END CERTIFICATE-----
