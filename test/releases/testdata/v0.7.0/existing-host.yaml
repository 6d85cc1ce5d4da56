/etc/cluster-api/k3s/done: ""
/etc/hosts: |
  own
  appended
/etc/rancher/k3s/config.yaml: |
  token: "hunter2"
/etc/rancher/k3s/config.yaml.d/zz-machine.yaml: |
  node-label+:
    - "k0smotron.io/machine-name=m"
/etc/rancher/node/password: ""
/etc/systemd/system/k3s.service: ""
/etc/systemd/system/k3s.service.d/10-no-rejoin.conf: |
  [Unit]
  RequiresMountsFor=/var/lib/rancher/k3s
  [Service]
  ExecStartPre=/bin/sh -c '! test -e /var/lib/rancher/k3s/server/db/etcd/tombstone'
/run/cluster-api/bootstrap-success.complete: |
  success
/run/k3s.service: ""
/run/k3s.state: active
/run/systemd/system/.keep: ""
/test/bin/k3s-uninstall.sh: |
  rm -rf /etc/systemd/system/k3s.service /etc/rancher/k3s "$K3S_DATA_DIR" "$0"
/var/lib/cluster-api-k3s/bootstrap.log: |
  k3s-bootstrap: k3s is up
  k3s-bootstrap: this machine is a K3s server
/var/lib/cluster-api-k3s/cleanup.sh: "machine='default/m (released)'\ndata=/var/lib/rancher/k3s\nbin=/test/bin\nendpoint=192.0.2.10\n#
  The bootstrap and the cleanup share these paths and functions. The generated lines
  above set $machine, $data, $bin and $endpoint.\n#\n# The directory $state exists
  while a Machine has claimed the host:\n#\n#   machine        the Machine that has
  claimed the host\n#   files/N        a file that the bootstrap writes: its path,
  and its content before (previous) and after (written)\n#   written        exists
  once all files are written\n#   virtual-ip     exists if the endpoint is not one
  of the host's own addresses\n#   refused        the last Machine that was refused
  because of this claim\n#   cleanup.sh     releases the host\n#   bootstrap.log  the
  output of the last attempt\nset -eu\n: \"${machine:?}\" \"${data:?}\" \"${bin:?}\"
  \"${endpoint?}\"\nexport PATH=\"$PATH:/usr/local/sbin:/usr/local/bin:/usr/sbin:/sbin\"\numask
  022\nstate=/var/lib/cluster-api-k3s\nrun=/run/cluster-api-k3s\nsentinel=/run/cluster-api/bootstrap-success.complete\nunits=/etc/systemd/system\ndirectories=\"/etc/rancher/k3s
  /etc/rancher/node /etc/cluster-api/k3s /var/lib/rancher/k3s $data /var/lib/kubelet
  $units/k3s.service.d $units/k3s-agent.service.d\"\n\n# The provider logs only the
  standard output of a command.\nexec 2>&1\n\nfail() {\n\techo \"k3s-bootstrap: FAILED:
  $*\"\n\texit 1\n}\n\n# first_file PATH... prints one of the files at or below the
  paths, or nothing.\nfirst_file() {\n\tfind -H \"$@\" ! -type d 2>/dev/null | head
  -n 1\n}\n\nfirst_service() {\n\tfirst_file \"$units\"/k3s*.service /etc/init.d/k3s*\n}\n\n#
  first_trace prints a file of a K3s or kubelet installation, or nothing.\nfirst_trace()
  {\n\t# shellcheck disable=SC2086 # The paths have no special characters.\n\tfirst_file
  \"$(first_service)\" $directories\n}\n\n# endpoint_addresses prints the interface
  and the prefix of each of the host's addresses that is the endpoint.\nendpoint_addresses()
  {\n\t[ -z \"$endpoint\" ] || ip -o address show | awk -v address=\"$endpoint/\"
  'index($4, address) == 1 { print $2, $4 }'\n}\n# Removes K3s and the files of the
  bootstrap: cleanup.sh [--force]\n# The claim is released last, so the host is refused
  until a cleanup has succeeded.\n[ ! -e \"$state/refused\" ] || [ \"${1:-}\" = --force
  ] ||\n\tfail \"nothing was removed, because the host has the data of Machine $machine,
  and was also given to Machine $(cat \"$state/refused\").\" \\\n\t\t\"To delete that
  data, run: sh $state/cleanup.sh --force\"\n\n# A lost connection must not interrupt
  the cleanup.\ntrap '' HUP\n(umask 077 && mkdir -p \"$run\")\nexec 9<\"$run\"\nflock
  -n 9 || [ ! -e \"$run/pid\" ] || kill \"$(cat \"$run/pid\")\" || true\nflock 9\n#
  A different cleanup may have finished meanwhile, and a new Machine may have claimed
  the host.\n[ \"$(cat \"$state/machine\" 2>/dev/null)\" = \"$machine\" ] || exit
  0\n\n# A node task could start K3s again.\nif [ -e \"$units/capk3s-task.service\"
  ]; then\n\tsystemctl disable --quiet --now capk3s-task.service\n\trm \"$units/capk3s-task.service\"\nfi\n\n#
  The uninstall script removes a symbolic link, but not the data behind it.\ndirectories=\"$directories
  $(readlink -f \"$data\" | grep -Ex '(/[A-Za-z0-9_.-]+)+' || true)\"\nfor script
  in \"$bin/k3s-uninstall.sh\" \"$bin/k3s-agent-uninstall.sh\" /opt/bin/k3s-uninstall.sh
  /opt/bin/k3s-agent-uninstall.sh; do\n\t# The script ignores most errors, so its
  status means nothing.\n\t[ ! -e \"$script\" ] || K3S_DATA_DIR=$data sh \"$script\"
  >\"$state/uninstall.log\" 2>&1 9<&- || true\ndone\n[ -z \"$(first_service)\" ] ||
  fail \"K3s was not uninstalled: $(first_service) still exists. Stop and remove that
  service, and run: sh $state/cleanup.sh --force\"\n\n# The uninstall script kills
  kube-vip, which then cannot release its address.\nif [ -e \"$state/virtual-ip\"
  ]; then\n\tendpoint_addresses | while read -r interface prefix; do\n\t\tip address
  del \"$prefix\" dev \"$interface\"\n\tdone\nfi\n\n# A file that existed before is
  restored, unless it was edited after the bootstrap.\nfor record in $(find \"$state/files\"
  -mindepth 1 -maxdepth 1 | sort -r); do\n\t[ -s \"$record/path\" ] || continue\n\tpath=$(cat
  \"$record/path\")\n\tif [ ! -e \"$record/previous\" ]; then\n\t\trm -f \"$path\"\n\telif
  { [ ! -e \"$record/written\" ] && [ -e \"$path\" ]; } || cmp -s \"$record/written\"
  \"$path\"; then\n\t\tcp -p \"$record/previous\" \"$path\"\n\tfi\ndone\n\n# A directory
  may be a mount point, which stays. A volume that is still mounted below it keeps
  its files, and fails the cleanup.\nfor directory in $directories /var/log/pods /var/log/containers
  /run/containerd/runc/k8s.io; do\n\tfind -H \"$directory\" -xdev -mindepth 1 -delete
  2>/dev/null || true\n\trmdir \"$directory\" 2>/dev/null || true\ndone\n[ -z \"$(first_trace)\"
  ] || fail \"the file $(first_trace) could not be removed. Remove it, and run: sh
  $state/cleanup.sh --force\"\nrm -f \"$sentinel\"\nsync\nrm -rf \"$state\"\n"
/var/lib/cluster-api-k3s/files/0000/path: /etc/hosts
/var/lib/cluster-api-k3s/files/0000/previous: |
  own
/var/lib/cluster-api-k3s/files/0000/written: |
  own
  appended
/var/lib/cluster-api-k3s/files/0001/path: /etc/rancher/k3s/config.yaml
/var/lib/cluster-api-k3s/files/0002/path: /etc/systemd/system/k3s.service.d/10-no-rejoin.conf
/var/lib/cluster-api-k3s/files/0003/path: /etc/cluster-api/k3s/environment
/var/lib/cluster-api-k3s/files/0004/path: /etc/cluster-api/k3s/bootstrap.sh
/var/lib/cluster-api-k3s/files/0005/path: /etc/rancher/k3s/config.yaml.d/zz-machine.yaml
/var/lib/cluster-api-k3s/machine: |
  default/m (released)
/var/lib/cluster-api-k3s/virtual-ip: ""
/var/lib/cluster-api-k3s/written: ""
/var/lib/rancher/k3s/server/token: ""
