# These functions receive files from the user's computer, and hand the providers' image to K3s.

# look_for PATH prepares the upload of a file, unless it exists.
look_for() {
	(umask 077 && mkdir -p "$own/images")
	[ -e "$1" ] || report missing
}

# accept PATH SUM completes an upload.
accept() {
	if [ "$(sha256sum <"$1.part" | cut -d ' ' -f 1)" != "$2" ]; then
		rm -f "$1.part"
		echo "the copy of the file is damaged. Check the free space in $own"
		return 1
	fi
	sync
	mv "$1.part" "$1"
}

# K3s imports the files in agent/images at each start and when they change, and pins the images, so the kubelet does not collect them.
install_import() {
	cat >"$own/import.new" <<-END
		set -e
		. $state/settings
		mkdir -p "\$data/agent/images"
		for image in $own/images/*.tar.gz; do
			link=\$data/agent/images/capk3s-\${image##*/}
			[ ! -e "\$link" ] || continue
			ln "\$image" "\$link" 2>/dev/null || { cp "\$image" "\$data/agent/image.part" && sync && mv "\$data/agent/image.part" "\$link"; }
		done
	END
	sync
	mv "$own/import.new" "$own/import.sh"
	# A bootstrap that is still running may have passed its own import.
	[ -z "$(ls -A /etc/cluster-api/k3s 2>/dev/null)" ] || [ ! -e "$state/settings" ] || sh "$own/import.sh"
	sync
}

# find_image PATH reports whether K3s has an image, or gets it with the next bootstrap. It changes nothing.
find_image() {
	read_settings
	[ -e "$1" ] && [ -e "$own/import.sh" ] || return 0
	[ ! -e /etc/cluster-api/k3s/done ] || [ -e "$data/agent/images/capk3s-${1##*/}" ] || return 0
	report found
}
