# These functions hand a file of the Pod's image from a request to the task. The request has the file open as descriptor 8, and the
# task opens it again through /proc. From then on, the task can read the file at its own pace, even if the Pod is deleted.

# The offer is on a tmpfs, so it never names a process of an earlier boot.
offer=/run/capk3s-image-file
# image_file is "open" or "missing" once the task has accepted an offer.
image_file=

# started_at PID prints the start time of a process, which distinguishes it from a later process with the same PID.
started_at() {
	sed 's/.*) //' "/proc/$1/stat" 2>/dev/null | cut -d ' ' -f 20
}

# offer_image_file offers descriptor 8 until this process ends.
offer_image_file() {
	found=open
	[ -f "/proc/$$/fd/8" ] || found=missing
	trap 'rm -f "$offer"' EXIT
	echo "$$ $(started_at $$) $found" >"$offer" || cannot_write "$offer"
}

# accept_image_file opens the offered file as descriptor 8. It returns false if there is no valid offer.
accept_image_file() {
	[ -z "$image_file" ] || return 0
	{ read -r pid since found <"$offer"; } 2>/dev/null && [ "$(started_at "$pid")" = "$since" ] || return
	if [ "$found" = open ]; then
		# The second comparison proves that the PID was not reused before the file was opened.
		command exec 8<"/proc/$pid/fd/8" && [ "$(started_at "$pid")" = "$since" ] || return
	fi
	image_file=$found
}
