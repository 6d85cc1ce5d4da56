# Removes the files of this update. Those of a different update stay, because that update may be more recent.
if is_this_update || [ ! -e "$state" ]; then
	discard
fi
