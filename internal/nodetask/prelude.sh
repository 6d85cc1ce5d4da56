# fail REASON MESSAGE ends the task. The runner reads file descriptor 3.
fail() {
	printf '%s %s\n' "$1" "$2" >&3
	exit 1
}

# copy_image_file DESTINATION writes the task's file from the Pod's image to a new file, and does not sync it.
copy_image_file() {
	polls=600
	until accept_image_file; do
		[ $((polls -= 1)) -gt 0 ] || fail ImageFileUnavailable "The task Pod did not provide $(cat "${0%/*}/image-file") within 2 minutes."
		sleep 0.2
	done
	[ "$image_file" = open ] ||
		fail ImageFileUnavailable "The image of the task Pod does not contain $(cat "${0%/*}/image-file"). Use a copy of rancher/k3s-upgrade."
	cat <&8 >"$1" || cannot_write "$1"
	exec 8<&-
	image_file=
}

# The request that started the task waits only for a few seconds. Accepting its offer now saves waiting for the next request.
[ ! -e "${0%/*}/image-file" ] || accept_image_file || true
