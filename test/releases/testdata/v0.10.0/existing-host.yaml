/etc/cluster-api/k3s/done: ""
/etc/hosts: |
  own
  appended
/etc/rancher/k3s/config.yaml: |
  token: "hunter2"
/etc/rancher/k3s/config.yaml.d/zz-machine.yaml: |
  node-label+:
    - "k0smotron.io/machine-name=m"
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
/etc/rancher/node/password: |
  8693ec58-bc03-4a92-b9d9-d1d705a14155
/etc/systemd/system/capk3s-removed.path: |
  [Unit]
  PartOf=k3s.service
  [Path]
  PathChanged=/var/lib/rancher/k3s/server/db/etcd/tombstone
/etc/systemd/system/capk3s-removed.service: |
  [Service]
  ExecStart=/bin/systemctl kill --kill-who=main -s KILL k3s
/etc/systemd/system/capk3s-renew.service: |
  [Unit]
  ConditionPathExists=!/etc/rancher/k3s/no-renewal
  [Service]
  ExecStart=/bin/sh /etc/rancher/k3s/renew-capk3s.sh /var/lib/rancher/k3s k3s.service
/etc/systemd/system/capk3s-renew.timer: |
  [Unit]
  PartOf=k3s.service
  [Timer]
  OnCalendar=hourly
  RandomizedDelaySec=1h
/etc/systemd/system/k3s.service: ""
/etc/systemd/system/k3s.service.d/10-no-rejoin.conf: |
  [Unit]
  RequiresMountsFor=/var/lib/rancher/k3s
  Wants=capk3s-renew.timer capk3s-removed.path
  [Service]
  ExecStartPre=/bin/sh -c '! test -e /var/lib/rancher/k3s/server/db/etcd/tombstone'
/etc/systemd/system/k3s.service.d/99-etcd-only.conf: |
  [Service]
  ExecStartPre=/bin/sh -c 'test ! -e /etc/systemd/system/k3s.service.d/etcd-only.sh || exec sh /etc/systemd/system/k3s.service.d/etcd-only.sh /var/lib/rancher/k3s'
/etc/systemd/system/k3s.service.d/etcd-only.sh: |
  unit_property() {
  systemctl show --value --property="$2" "$1"
  }
  unit_program() {
  unit_property "$1" ExecStart | sed -n '1s/^{ path=\([^;]*\) ; .*/\1/p'
  }
  unit_arguments() {
  unit_property "$1" ExecStart | sed 's/^{ path=[^;]* ; argv\[\]=[^ ]*//; s/ ; ignore_errors=.*//'
  }
  runs_k3s_directly() {
  set -- "$(unit_program "$1")"
  case $1 in
  /*/k3s) ! head -c 2 "$1" 2>/dev/null | grep -q '#!' ;;
  *) false ;;
  esac
  }
  data=$1
  starts=$data/server/capk3s-starts
  [ -d "$data/server/db/etcd/member" ] || exit 0
  is_old() {
  [ ! -e "$1" ] || [ -n "$(find "$1" -mmin +1)" ]
  }
  count=$(cat "$starts" 2>/dev/null) || count=1
  done=/etc/cluster-api/k3s/done
  if [ $((count % 2)) = 1 ] && [ -e $done ] && is_old $done && is_old "$starts"; then
  exec rm -f "$0" "$starts"
  fi
  count=$((count < 8 ? count + 1 : 7))
  [ "$(unit_property k3s NRestarts)" != 0 ] || count=1
  echo $count >"$starts"
  [ $((count % 2)) = 0 ] || exit 0
  minutes=$((1 << (count - 1)))
  echo "k3s-etcd-only: K3s has exited soon after its start. Running only etcd for $minutes minutes, to keep the quorum" >&2
  k3s=$(unit_program k3s)
  timeout $((minutes * 60)) "$k3s" server --server= --bind-address=127.0.0.1 --disable-agent --disable-apiserver \
  --disable-controller-manager --disable-scheduler --disable-cloud-controller --disable=servicelb --etcd-disable-snapshots &
  trap 'kill $!; wait' TERM
  wait
  exit 1
/run/cluster-api/bootstrap-success.complete: |
  success
/run/k3s-restore.log: ""
/run/k3s.service: ""
/run/k3s.state: active
/run/systemd/system/.keep: ""
/test/bin/k3s-uninstall.sh: |
  rm -rf /etc/systemd/system/k3s.service /etc/rancher/k3s "$K3S_DATA_DIR" "$0"
/var/lib/cluster-api-k3s/bootstrap.log: |
  k3s-bootstrap: k3s is up
  k3s-bootstrap: this machine is a K3s server
/var/lib/cluster-api-k3s/cleanup.sh: "machine='default/m (released)'\ndata='/var/lib/rancher/k3s'\nbin='/test/bin'\nendpoint='192.0.2.10'\n#
  The bootstrap and the cleanup share these paths and functions. The generated lines
  above set $machine, $data, $bin and $endpoint.\n#\n# The directory $state exists
  while a Machine has claimed the host:\n#\n#   machine        the Machine that has
  claimed the host\n#   owner          for a KThreesSSHMachine, whose claim is its
  provider ID: its name\n#   addresses      for a KThreesSSHMachine: the host's addresses
  before the claim\n#   settings       for a KThreesSSHMachine: $data, $bin and $endpoint,
  once the bootstrap has begun\n#   files/N        a file that the bootstrap writes:
  its path and, if it existed, its content before (previous) and after (written)\n#
  \  written        exists once all files are written\n#   mounts         the mounts
  that the host had before the claim\n#   existing       the files that the host had
  before the claim, in the places that it shares with K3s\n#   saved          during
  the cleanup: copies of those files\n#   unfit          why the checks before the
  installation failed\n#   links          the cleaned directories that are symbolic
  links, and their targets\n#   virtual-ip     exists if the endpoint is not one of
  the host's own addresses\n#   refused        the last Machine that was refused because
  of this claim\n#   cleanup.sh     releases the host\n#   bootstrap.log  the output
  of the last attempt\nset -eu\nmachine=${machine:?} data=${data:?} bin=${bin:?} endpoint=${endpoint?}\nexport
  PATH=\"$PATH:/usr/local/sbin:/usr/local/bin:/usr/sbin:/sbin\"\numask 022\nstate=/var/lib/cluster-api-k3s\nrun=/run/cluster-api-k3s\nsentinel=/run/cluster-api/bootstrap-success.complete\nunits=/etc/systemd/system\n\n#
  This directory belongs to \"clusterctl k3s up\". During a recovery, it has the previous
  server, and the claims of the servers that were\n# to replace it.\nown=/var/lib/cluster-api-k3s-up\nprevious=$own/previous\nattempts=$own/attempts\n\nlist_directories()
  {\n\tdirectories=\"/etc/rancher/k3s /etc/rancher/node /etc/cluster-api/k3s /var/lib/rancher/k3s
  $data /var/lib/kubelet $units/k3s.service.d $units/k3s-agent.service.d\"\n}\nlist_directories\n\n#
  The host's own programs may have files in these places too. K3s' scripts erase the
  first two groups, and the kubelet writes to the third.\nshared_directories=\"/run/containerd/runc/k8s.io
  /run/k3s /run/flannel /var/lib/cni\"\nshared_programs=\"k3s kubectl crictl ctr\"\nlog_directories=\"/var/log/pods
  /var/log/containers\"\n\n# shared_files TEST... prints the files, links and Pod
  directories in those places that pass the tests of find.\nshared_files() {\n\tfor
  directory in $shared_directories; do\n\t\tfind -H \"$directory\" -xdev \\( -type
  f -o -type l \\) \"$@\" -print || true\n\tdone\n\tfor name in $shared_programs;
  do\n\t\tfind \"$bin/$name\" \"/opt/bin/$name\" -maxdepth 0 \"$@\" -print || true\n\tdone\n\t#
  shellcheck disable=SC2086 # The variable is a list.\n\tfind -H $log_directories
  -mindepth 1 -maxdepth 1 \"$@\" -print || true\n} 2>/dev/null\n\n# The providers
  read only the standard output of a command.\nexec 2>&1\n\nfail() {\n\techo \"k3s-bootstrap:
  FAILED: $*\"\n\texit 1\n}\n\n# has_claim [CLAIM] reports whether the host has a
  claim, by default that of $machine. An empty CLAIM matches a host without one.\nhas_claim()
  {\n\t[ \"$(cat \"$state/machine\" 2>/dev/null)\" = \"${1-$machine}\" ]\n}\n\n# begin_claim
  CLEANUP-SCRIPT prepares the state of a new claim.\nbegin_claim() {\n\trm -rf \"$state\"
  \"$sentinel\"\n\tmkdir -m 700 \"$state\" \"$state/files\"\n\tprintf %s \"$1\" |
  base64 -d >\"$state/cleanup.sh\"\n\tawk '{ print $2 }' /proc/self/mounts >\"$state/mounts\"\n\tlist_existing\n}\n\nlist_existing()
  {\n\tshared_files -name '*' >\"$state/existing\"\n}\n\ncommit_claim() {\n\twrite_durably
  machine \"$machine\"\n}\n\n# write_durably NAME TEXT [DIRECTORY] creates a file,
  by default of the state. After a power failure, it exists only if all earlier\n#
  writes do.\nwrite_durably() {\n\tprintf '%s\\n' \"$2\" >\"${3:-$state}/$1.new\"\n\tsync\n\tmv
  \"${3:-$state}/$1.new\" \"${3:-$state}/$1\"\n\tsync\n}\n\n# add_durably NAME LINE
  DIRECTORY adds a line to a file, unless it is there. After a power failure, an appended
  line can consist of zeros.\nadd_durably() {\n\tgrep -qsxF \"$2\" \"$3/$1\" || write_durably
  \"$1\" \"$(cat \"$3/$1\" 2>/dev/null || true; printf '%s\\n' \"$2\")\" \"$3\"\n}\n\n#
  has_lost_write PATH RECORD reports whether a file is empty, or has only its previous
  content and zeros, as a power failure can leave it.\nhas_lost_write() {\n\t[ ! -s
  \"$1\" ] || [ \"$(tr -d '\\000' <\"$1\" | cksum)\" = \"$({ [ ! -e \"$2/previous\"
  ] || tr -d '\\000' <\"$2/previous\"; } | cksum)\" ]\n}\n\n# first_file PATH... prints
  one of the files at or below the paths, or nothing.\nfirst_file() {\n\tfind -H \"$@\"
  ! -type d 2>/dev/null | head -n 1\n}\n\nfirst_service() {\n\tfirst_file \"$units\"/k3s*.service
  /etc/init.d/k3s*\n}\n\n# mounts_below DIRECTORIES prints the mount points below
  a list of directories, children first. It omits those directories themselves.\n#
  The paths are escaped as in /etc/fstab.\nmounts_below() {\n\tfor directory in $1;
  do\n\t\treadlink -f \"$directory\" || echo \"$directory\"\n\tdone | sed 's/\\\\/\\\\134/g;
  s/ /\\\\040/g' | awk '\n\t\tNR == FNR { roots[$0]; next }\n\t\t!($2 in roots) {
  for (root in roots) if (index($2, root \"/\") == 1) { print $2; next } }\n\t' -
  /proc/self/mounts | LC_ALL=C sort -r\n}\n\nunescape() {\n\tprintf %b \"$(printf
  %s \"$1\" | sed 's/\\\\/\\\\0/g')\"\n}\n\n# with_mounts DIRECTORIES COMMAND... runs
  a command, and appends the mount points below the directories to its arguments.
  The data of\n# a previous server counts as mounted, so that no cleanup erases it.\nwith_mounts()
  {\n\tescaped=$(cat \"$previous/kept\" 2>/dev/null || true; mounts_below \"$1\")\n\tshift\n\tset
  -f\n\tfor point in $escaped; do\n\t\tset -- \"$@\" \"$(unescape \"$point\")\"\n\tdone\n\tset
  +f\n\t\"$@\"\n}\n\n# files_outside MOUNT-POINT... prints a file of each directory
  of K3s, and skips the mounts.\nfiles_outside() {\n\tfor point; do\n\t\tshift\n\t\tset
  -- \"$@\" -path \"$point\" -prune -o\n\tdone\n\tfor directory in $directories; do\n\t\tfind
  \"$(readlink -f \"$directory\")\" \"$@\" ! -type d -print 2>/dev/null | head -n
  1\n\tdone\n}\n\n# first_trace prints a file of a K3s or kubelet installation, or
  nothing. A mount may have any files but the state of K3s.\nfirst_trace() {\n\t{\n\t\tfirst_file
  \"$(first_service)\" \"$data/server/db/etcd\" \"$data/server/db/state.db\" \"$data/server/token\"
  \"$data/server/tls\" \"$data/agent/client-kubelet.key\"\n\t\twith_mounts \"$directories\"
  files_outside\n\t} | sed -n 1p\n}\n\n# endpoint_addresses prints the interface and
  the prefix of each of the host's addresses that is the endpoint.\nendpoint_addresses()
  {\n\t[ -z \"$endpoint\" ] || ip -o address show | awk -v address=\"$endpoint/\"
  'index($4, address) == 1 { print $2, $4 }'\n}\n\n# release_virtual_ip deletes the
  endpoint's address, which a killed kube-vip cannot release.\nrelease_virtual_ip()
  {\n\t[ -e \"$state/virtual-ip\" ] || return 0\n\tendpoint_addresses | while read
  -r interface prefix; do\n\t\tip address del \"$prefix\" dev \"$interface\"\n\tdone\n}\n\n#
  kill_restore kills a K3s that is restoring a snapshot. Stopping the service would
  end only the script that has started it.\nkill_restore() {\n\t[ ! -e /etc/cluster-api/k3s/restore.sh
  ] || [ -e \"$data/restored\" ] || systemctl kill --signal=KILL k3s || true\n}\n#
  Functions of the cleanup for the parts of a host that K3s' own scripts miss, or
  that they erase although the host had them before.\n\n# save_existing_files copies
  the files that K3s' scripts would erase. A second attempt keeps the copies of the
  first.\nsave_existing_files() {\n\tgrep -v -e '^/var/log/' -e '^$' \"$state/existing\"
  | while read -r path; do\n\t\tif { [ -e \"$path\" ] || [ -L \"$path\" ]; } && [
  ! -e \"$state/saved$path\" ] && [ ! -L \"$state/saved$path\" ]; then\n\t\t\tmkdir
  -p \"$state/saved${path%/*}\"\n\t\t\tcopy_through \"$state/saving\" \"$path\" \"$state/saved$path\"\n\t\tfi\n\tdone\n\tsync\n}\n\nrestore_existing_files()
  {\n\t[ -d \"$state/saved\" ] || return 0\n\tfind \"$state/saved\" ! -type d | while
  read -r copy; do\n\t\tpath=${copy#\"$state/saved\"}\n\t\tmkdir -p \"${path%/*}\"\n\t\t[
  -e \"$path\" ] || [ -L \"$path\" ] || copy_through \"$path.capk3s-new\" \"$copy\"
  \"$path\"\n\tdone\n}\n\n# copy_through TEMPORARY FROM TO copies a file or a link.
  After a power failure, the copy is complete or missing.\ncopy_through() {\n\trm
  -f \"$1\"\n\tcp -a \"$2\" \"$1\"\n\t[ -L \"$1\" ] || sync \"$1\"\n\tmv \"$1\" \"$3\"\n}\n\n#
  remove_unfinished_installation takes the place of K3s' scripts, which a power failure
  during the installation leaves empty or missing.\nremove_unfinished_installation()
  {\n\t[ -e /etc/cluster-api/k3s/disabled ] && [ ! -e /etc/cluster-api/k3s/started
  ] && [ ! -e /etc/cluster-api/k3s/done ] || return 0\n\tfor service in k3s k3s-agent;
  do\n\t\trm -f \"$units/$service.service\" \"$units/$service.service.env\" \"$units\"/*.wants/$service.service
  /etc/init.d/$service /etc/runlevels/*/$service\n\tdone\n\t# These directories can
  be read-only.\n\tfor directory in \"$bin\" /opt/bin; do\n\t\tfor name in $shared_programs;
  do\n\t\t\t[ \"$(readlink \"$directory/$name\")\" != k3s ] || rm \"$directory/$name\"
  || true\n\t\tdone\n\t\trm -f \"$directory/k3s\" \"$directory/k3s-killall.sh\" \"$directory/k3s-uninstall.sh\"
  \"$directory/k3s-agent-uninstall.sh\" || true\n\tdone 2>/dev/null\n}\n\n# remove_pod_logs
  removes the directories and links that the Machine's kubelet has created. Other
  programs may log there too.\nremove_pod_logs() {\n\t{\n\t\tfind -H /var/log/pods
  -mindepth 1 -maxdepth 1 -type d -name '*_*_*' || true\n\t\tfind -H /var/log/containers
  -mindepth 1 -maxdepth 1 -type l -name '*_*_*.log'\n\t} 2>/dev/null | while read
  -r path; do\n\t\tgrep -qxF \"$path\" \"$state/existing\" || [ -n \"$(mounts_below
  \"$path\")\" ] || rm -rf \"$path\"\n\tdone\n}\n\n# remove_docker_containers removes
  the Pods of a K3s with the setting docker, which its scripts do not stop.\nremove_docker_containers()
  {\n\tgrep -Eqrs '^\"?docker\"?: *\"?true' /etc/rancher/k3s/config.yaml* && command
  -v docker >/dev/null || return 0\n\ttimeout 120 sh -c 'docker ps --all --quiet --filter
  label=io.kubernetes.pod.uid | xargs -r docker rm --force' || true\n}\n\n# remove_cni
  removes the interfaces and the firewall rules of Cilium and Calico.\nremove_cni()
  {\n\tcilium='cilium_(host|net|vxlan|geneve|wg0|ipip4|ipip6)|lxc_health|lxc[0-9a-f]{12}'\n\tcalico='cali[0-9a-f]{11}|vxlan(-v6)?\\.calico|(wireguard|wg-v6|bpfin|bpfout)\\.cali'\n\tfor
  link in $(ip -o link show | awk -F '[:@] *' '{ print $2 }' | grep -Ex \"$cilium|$calico\");
  do\n\t\tip link delete \"$link\" || true\n\tdone\n\tfor tables in iptables ip6tables
  iptables-legacy ip6tables-legacy iptables-nft ip6tables-nft; do\n\t\tremove_cni_rules
  $tables\n\tdone\n\tfor family in ip ip6 arp; do\n\t\t! command -v nft >/dev/null
  || nft delete table $family calico || true\n\tdone\n}\n\n# remove_cni_rules IPTABLES
  removes the CNIs' chains from all tables, with the rules that they have added to
  other chains.\nremove_cni_rules() (\n\t# K3s brings its own iptables to a host that
  has none.\n\tPATH=$PATH:$data/data/current/bin/aux\n\tchain='((OLD_)?CILIUM_|cali-)'\n\tpattern=\"^(:|-A
  )$chain| -[jg] $chain| --comment \\\"?(cali:|cilium[:-])\"\n\trules=$(\"$1-save\")
  && printf '%s\\n' \"$rules\" | grep -Eq -- \"$pattern\" || exit 0\n\t# Calico's
  rules in IP-in-IP mode show that the address of the kernel's tunnel interface is
  Calico's too.\n\t! printf '%s\\n' \"$rules\" | grep -q 'cali:.*IPIP packets' ||
  ip address flush dev tunl0 || true\n\tprintf '%s\\n' \"$rules\" | grep -Ev -- \"$pattern\"
  | \"$1-restore\" || true\n)\n\n# different_kubernetes prints a sign of a Kubernetes
  that is not the Machine's K3s, or nothing.\ndifferent_kubernetes() {\n\t{\n\t\t#
  The kubelet of K3s has no process of its own. One in a container counts only if
  it uses the host's directory.\n\t\tgrep -lxE 'kubelet|kubelite' /proc/[0-9]*/comm
  | while read -r name; do\n\t\t\troot=${name%/comm}/root\n\t\t\tif same_file \"$root/\"
  / || same_file \"$root/var/lib/kubelet\" /var/lib/kubelet; then echo \"a kubelet
  is running\"; fi\n\t\tdone\n\t\t# Every kubelet writes these files when it starts,
  and the uninstall script of K3s removes them, unless it is interrupted.\n\t\tif
  [ -z \"$(first_service)\" ] && [ ! -e \"$data/agent/client-kubelet.key\" ]; then\n\t\t\tset
  --\n\t\t\t[ ! -e \"$state/uninstall.log\" ] || set -- -newer \"$state/uninstall.log\"\n\t\t\tfind
  -H /var/lib/kubelet -maxdepth 1 -name '*_manager_state' \"$@\" || true\n\t\tfi\n\t\t#
  A stopped installation beside K3s can be recognized only by the place of its kubelet's
  credentials.\n\t\tfind /etc/kubernetes/kubelet.conf /var/lib/rancher/rke2/agent/client-kubelet.crt
  /var/lib/k0s/kubelet.conf \\\n\t\t\t/var/snap/microk8s/current/credentials/kubelet.config
  -type f -newer \"$state/machine\" || true\n\t} 2>/dev/null | sed -n 1p\n}\n\nsame_file()
  {\n\t[ -e \"$1\" ] && [ \"$(stat -Lc %d:%i \"$1\")\" = \"$(stat -Lc %d:%i \"$2\")\"
  ]\n}\n\n# remove_task_files removes the files that an interrupted node task has
  left outside the directories of K3s. Package updatetask\n# describes the state of
  an update.\nremove_task_files() {\n\tupdate=$data/capk3s-update\n\tfor entry in
  \"$update\"/files/*; do\n\t\t[ -s \"$entry/path\" ] || continue\n\t\tpath=$(cat
  \"$entry/path\")\n\t\tstem=$path\n\t\tcase ${path%/*} in */agent/pod-manifests)
  stem=${path%/*}/.${path##*/} ;; esac\n\t\tcase $(echo \"$update\"/phase.*) in *.exchanging-*
  | *.trying-next | *.done | *.failed) record_updated_file ;; esac\n\t\tremove_versions
  \"$stem\"\n\t\t# A second attempt must not record the file again.\n\t\trm \"$entry/path\"\n\tdone\n\trm
  -f \"$units/capk3s-task.service.capk3s-new\" \"$units/multi-user.target.wants/capk3s-task.service\"
  /run/capk3s-image-file\n\t# The state is lost if K3s was uninstalled by hand. A
  server that a recovery has set aside may still need its files.\n\t[ ! -e \"$previous/machine\"
  ] || return 0\n\tremove_versions \"$bin/k3s\" /opt/bin/k3s\n\tfor record in \"$state\"/files/*;
  do\n\t\t[ ! -s \"$record/path\" ] || remove_versions \"$(cat \"$record/path\")\"\n\tdone\n}\n\n#
  record_updated_file adds $path to the files that the cleanup removes or restores,
  as the end of the update would have done.\nrecord_updated_file() {\n\t[ \"${entry##*/}\"
  != binary ] && [ -e \"$path\" ] || return 0\n\trecord=$(grep -lFx \"$path\" \"$state\"/files/*/path
  2>/dev/null | tail -n 1)\n\trecord=${record%/path}\n\tif [ -z \"$record\" ]; then\n\t\trecord=$state/files/update-interrupted-${entry##*/}\n\t\tmkdir
  -p \"$record\"\n\t\t[ ! -e \"$stem.capk3s-previous\" ] || cp -p \"$stem.capk3s-previous\"
  \"$record/previous\"\n\t\tsync\n\t\tprintf %s \"$path\" >\"$record/path\"\n\tfi\n\t[
  ! -e \"$record/previous\" ] || cp \"$path\" \"$record/written\"\n\tsync\n}\n\n#
  remove_versions PATH... removes the other versions of each file.\nremove_versions()
  {\n\tfor file; do\n\t\tfor version in \"$file.capk3s-next\" \"$file.capk3s-previous\"
  \"$file.capk3s-switch\" \"$file.capk3s-revert\"; do\n\t\t\t[ ! -f \"$version\" ]
  || rm \"$version\"\n\t\tdone\n\tdone\n}\n# Removes K3s and the files of the bootstrap:
  cleanup.sh [--force]\n# The claim is released last, so the host is refused until
  a cleanup has succeeded.\n[ ! -e \"$state/refused\" ] || [ \"${1:-}\" = --force
  ] ||\n\tfail \"nothing was removed, because the host has the data of Machine $machine,
  and was also given to Machine $(cat \"$state/refused\").\" \\\n\t\t\"To delete that
  data, run: sh $state/cleanup.sh --force\"\n# k0smotron does not say for which Machine
  it runs this script.\n[ ! -e \"$state/owner\" ] || [ \"${1:-}\" = --force ] ||\n\tfail
  \"nothing was removed, because the host has the data of KThreesSSHMachine $(cat
  \"$state/owner\"). To delete that data, run: sh $state/cleanup.sh --force\"\n\n#
  A lost connection must not interrupt the cleanup.\ntrap '' HUP\n(umask 077 && mkdir
  -p \"$run\")\nexec 9<\"$run\"\nuntil flock -n 9; do\n\thas_claim || exit 0\n\t[
  ! -e \"$run/pid\" ] || kill \"$(cat \"$run/pid\")\" || true\n\tsleep 1\ndone\n#
  A different cleanup may have finished meanwhile, and a new Machine may have claimed
  the host.\nhas_claim || exit 0\n\nrelease() {\n\tsync\n\trm \"$state/machine\"\n\tsync\n\trm
  -rf \"$state\"\n}\n\nif [ -e \"$state/settings\" ]; then\n\t# shellcheck source=/dev/null\n\t.
  \"$state/settings\"\n\tlist_directories\nelif [ -e \"$state/owner\" ]; then\n\t#
  The bootstrap has written nothing, so any files of K3s belong to someone else.\n\trelease\n\texit\nfi\n\n#
  The scripts of K3s erase the directory, the network and the firewall rules of any
  kubelet, so they cannot run beside a different one.\nsign=$(different_kubernetes)\n[
  -z \"$sign\" ] || fail \"nothing was removed, because the host has a different Kubernetes
  ($sign). If you need it, remove the host from its pool,\" \\\n\t\"delete the files
  of K3s by hand, and delete $state. Otherwise uninstall it\"\n\n# Up to v0.8.0, this
  unit had a name that makes the uninstall script keep K3s.\nif [ -e \"$units/k3s-agent-unlock.service\"
  ]; then\n\tsystemctl stop k3s-agent-unlock.service || true\n\trm \"$units/k3s-agent-unlock.service\"\nfi\n\n#
  The uninstall script removes the service first, and then the configuration. A service
  without the Machine's drop-in file is therefore\n# a later installation.\ndrop_in=\nif
  [ -e \"$state/owner\" ]; then\n\tdrop_in=/etc/rancher/k3s/config.yaml.d/zz-host.yaml\nelif
  grep -qs /zz-machine.yaml \"$state\"/files/*/path; then\n\tdrop_in=/etc/rancher/k3s/config.yaml.d/zz-machine.yaml\nfi\n[
  -z \"$drop_in\" ] || [ -e \"$drop_in\" ] || [ -z \"$(first_service)\" ] ||\n\tfail
  \"nothing was removed, because the host has a K3s without the Machine's file $drop_in.
  If you need that K3s, remove the host\" \\\n\t\t\"from its pool, and delete $state.
  Otherwise run its uninstall script\"\n\n# A node task could start K3s again.\nif
  [ -e \"$units/capk3s-task.service\" ]; then\n\tsystemctl disable --quiet --now capk3s-task.service\n\trm
  \"$units/capk3s-task.service\"\nfi\nremove_task_files\n\n# The scripts of K3s delete
  these directories too, and descend into any mount below them.\ncleaned=\"$directories
  $shared_directories\"\n\n# machine_mounts prints the mounts to detach: all but the
  host's own, which predate the claim or are in /etc/fstab.\nmachine_mounts() {\n\tmounts_below
  \"$cleaned\" | while read -r point; do\n\t\tcase $point in\n\t\t# The killall script
  unmounts or deletes these, so they cannot stay.\n\t\t/run/* | /var/lib/cni/* | /var/lib/kubelet/pods*
  | /var/lib/kubelet/plugins*) ;;\n\t\t*) ! { cat \"$state/mounts\" || true; awk '$1
  !~ /^#/ { print $2 }' /etc/fstab; } 2>/dev/null | grep -qxF \"$point\" || continue
  ;;\n\t\tesac\n\t\tprintf '%s\\n' \"$point\"\n\tdone\n}\n\n# A lazy unmount also
  succeeds while a process has a file open.\ndetach_mounts() {\n\tmachine_mounts |
  while read -r point; do\n\t\tumount -l \"$(unescape \"$point\")\" 2>/dev/null ||
  true\n\tdone\n}\n\nrequire_detached() {\n\t# One mount can hide a different one
  from the first pass.\n\tdetach_mounts\n\tdetach_mounts\n\tremaining=$(machine_mounts
  | sed -n 1p)\n\t[ -z \"$remaining\" ] || fail \"K3s was not uninstalled, because
  $remaining could not be unmounted. Unmount it, and run: sh $state/cleanup.sh --force\"\n}\n\n#
  hide_mounts SCRIPT MOUNT-POINT... runs shell commands in a mount namespace in which
  the mounts look empty.\nhide_mounts() {\n\tif [ $# = 1 ]; then\n\t\tsh -c \"$1\"\n\telse\n\t\t#
  shellcheck disable=SC2016 # The inner shell expands the variables.\n\t\tunshare
  -m sh -c 'for point; do [ ! -d \"$point\" ] || mount -t tmpfs tmpfs \"$point\" ||
  exit; done; sh -c \"$0\"' \"$@\"\n\tfi\n}\n\n# The uninstall script deletes a directory
  that is a symbolic link. The next Machine would then use the root disk.\nrestore_links()
  {\n\twhile read -r link target; do\n\t\tmkdir -p \"$target\" \"${link%/*}/\"\n\t\t[
  -e \"$link\" ] || ln -s \"$target\" \"$link\"\n\tdone <\"$state/links\"\n}\n\ntouch
  \"$state/links\"\nfor directory in $cleaned; do\n\t[ ! -L \"$directory\" ] || [
  ! -d \"$directory\" ] || add_durably links \"$directory $(readlink -f \"$directory\")\"
  \"$state\"\ndone\nrestore_links\n\n# A claim from before v0.9.0 has no list.\n[
  -e \"$state/existing\" ] || write_durably existing \"$(shared_files ! -newer \"$state/machine\")\"\nsave_existing_files\n\n#
  A K3s that restores a snapshot would keep its ports, and write into the next data
  directory.\nkill_restore >/dev/null 2>&1 9<&-\n\n# The kubelet would mount the volumes
  again.\nfor service in k3s k3s-agent; do\n\tsystemctl stop $service || rc-service
  $service stop || true\ndone >\"$state/uninstall.log\" 2>&1 9<&-\n# From now on,
  the time of that log distinguishes the files of this kubelet from those of a later
  one.\ntouch \"$state/uninstall.log\"\nsync\nremove_docker_containers >>\"$state/uninstall.log\"
  2>&1 9<&-\nfor name in k3s-killall.sh k3s-uninstall.sh k3s-agent-uninstall.sh; do\n\trequire_detached\n\t#
  K3s' scripts can cut a host off its network while these exist. The CNI's Pod may
  create them again until it is killed.\n\tremove_cni >>\"$state/uninstall.log\" 2>&1
  9<&-\n\tfor script in \"$bin/$name\" \"/opt/bin/$name\"; do\n\t\t# The scripts ignore
  most errors, so their status means nothing.\n\t\t# shellcheck disable=SC2016 # The
  inner shell expands the variable.\n\t\t[ ! -e \"$script\" ] || (export script K3S_DATA_DIR=\"$data\"
  && with_mounts \"$cleaned\" hide_mounts 'sh \"$script\"') >>\"$state/uninstall.log\"
  2>&1 9<&- || true\n\t\trestore_links\n\tdone\ndone\nremove_unfinished_installation\n[
  -z \"$(first_service)\" ] || fail \"K3s was not uninstalled: $(first_service) still
  exists. Stop and remove that service, and run: sh $state/cleanup.sh --force\"\n\n#
  The uninstall script has killed kube-vip.\nrelease_virtual_ip\n\n# A file that existed
  before is restored, unless it was edited after the bootstrap.\nfor record in $(find
  \"$state/files\" -mindepth 1 -maxdepth 1 | sort -r); do\n\t[ -s \"$record/path\"
  ] || continue\n\tpath=$(cat \"$record/path\")\n\tif [ ! -e \"$record/previous\"
  ]; then\n\t\trm -f \"$path\"\n\telif [ ! -e \"$path\" ]; then\n\t\tcontinue\n\telif
  [ ! -e \"$record/written\" ] || cmp -s \"$record/written\" \"$path\" || has_lost_write
  \"$path\" \"$record\"; then\n\t\tcp -p \"$record/previous\" \"$path\"\n\tfi\ndone\n\n#
  A directory that is a mount point or a link is emptied, and stays.\nwith_mounts
  \"$cleaned\" hide_mounts \"find -H $cleaned -xdev -mindepth 1 ! -type d -exec rm
  -f {} +\nfind -H $cleaned -xdev -mindepth 1 -depth -type d -exec rmdir {} +; rmdir
  $cleaned\" 2>/dev/null || true\nrestore_links\nrestore_existing_files\nremove_pod_logs\n[
  -z \"$(first_trace)\" ] || fail \"the file $(first_trace) is on a mounted volume,
  or could not be removed. Remove it, and run: sh $state/cleanup.sh --force\"\nrm
  -f \"$sentinel\" /run/k3s-restore.log\nrelease\n"
/var/lib/cluster-api-k3s/existing: ""
/var/lib/cluster-api-k3s/files/0000/path: /etc/hosts
/var/lib/cluster-api-k3s/files/0000/previous: |
  own
/var/lib/cluster-api-k3s/files/0000/written: |
  own
  appended
/var/lib/cluster-api-k3s/files/0001/path: /etc/rancher/k3s/config.yaml
/var/lib/cluster-api-k3s/files/0002/path: /etc/systemd/system/k3s.service.d/10-no-rejoin.conf
/var/lib/cluster-api-k3s/files/0003/path: /etc/systemd/system/capk3s-renew.timer
/var/lib/cluster-api-k3s/files/0004/path: /etc/systemd/system/capk3s-renew.service
/var/lib/cluster-api-k3s/files/0005/path: /etc/rancher/k3s/renew-capk3s.sh
/var/lib/cluster-api-k3s/files/0006/path: /etc/systemd/system/capk3s-removed.path
/var/lib/cluster-api-k3s/files/0007/path: /etc/systemd/system/capk3s-removed.service
/var/lib/cluster-api-k3s/files/0008/path: /etc/systemd/system/k3s.service.d/99-etcd-only.conf
/var/lib/cluster-api-k3s/files/0009/path: /etc/systemd/system/k3s.service.d/etcd-only.sh
/var/lib/cluster-api-k3s/files/0010/path: /etc/cluster-api/k3s/environment
/var/lib/cluster-api-k3s/files/0011/path: /etc/cluster-api/k3s/bootstrap.sh
/var/lib/cluster-api-k3s/files/0012/path: /etc/rancher/k3s/config.yaml.d/zz-machine.yaml
/var/lib/cluster-api-k3s/machine: |
  default/m (released)
/var/lib/cluster-api-k3s/mounts: |
  /
  /dev
  /dev/null
  /dev/zero
  /dev/full
  /dev/random
  /dev/urandom
  /dev/tty
  /dev/pts
  /proc
  /proc/irq
  /proc/bus
  /tmp
  /usr
  /bin
  /sbin
  /lib
  /lib64
  /etc
  /var
  /run
  /test
  /usr/local
/var/lib/cluster-api-k3s/virtual-ip: ""
/var/lib/cluster-api-k3s/written: ""
/var/lib/rancher/k3s/server/token: ""
