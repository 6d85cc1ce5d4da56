# Clears the bootstrap data from vSphere's guestinfo.

# Flatcar has VMware Tools on its OEM partition.
PATH=$PATH:/usr/share/oem/bin
cloud_config=/var/lib/cloud/instance/cloud-config.txt
kept=/etc/cloud/cloud.cfg.d/99-capk3s.cfg

# cloud-init reads the user data at each boot, for settings such as bootcmd and hostname. Without it, a reboot could rename the Node.
# This keeps the keys of cloudConfig.additionalConfig. cloud-init has formatted its copy, so only a top-level key starts in column 1.
# The key network has no effect in user data, but would override the metadata in this file.
keep_settings() {
	[ -e "$cloud_config" ] && [ ! -e "$kept" ] || return 0
	settings=$(awk '/^[^ -]/ { keep = !/^(#|[.][.][.]$|write_files:|runcmd:|network:)/ } keep' "$cloud_config") || return
	[ -n "$settings" ] || return 0
	umask 077
	mkdir -p "${kept%/*}" && printf '%s\n' "$settings" >"$kept.new" && sync && mv "$kept.new" "$kept" && sync
}

# Like cloud-init, this tries both commands of VMware Tools.
rpc() {
	vmware-rpctool "$1" 2>/dev/null || vmtoolsd --cmd "$1" 2>/dev/null
}

has_data() {
	value=$(rpc "info-get $1") && [ -n "$value" ] && [ "$value" != "$2" ]
}

# clear_key KEY PLACEHOLDER replaces a value, because a guest can neither delete a key nor set an empty value.
clear_key() {
	has_data "$1" "$2" || return 0
	rpc "info-set $1 $2" >/dev/null
	has_data "$1" "$2" || return 0
	echo "k3s-bootstrap: cannot clear $1, which Pods can read. Allow the virtual machine to set its guestinfo" >&2
	return 1
}

# cloud-init treats "---" as no data. The second placeholder is "{}" in base64.
keep_settings && clear_key guestinfo.userdata --- && clear_key guestinfo.ignition.config.data e30=
