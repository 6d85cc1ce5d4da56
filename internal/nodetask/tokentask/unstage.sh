# Removes the candidates of a canceled rotation, and the selector if no other candidate needs it.
previous=$(hash_of previous)

# password FILE prints the password of a token in the form K10<CA hash>::<user>:<password>.
password() {
	sed 's/^K10[0-9a-f]*::[^:]*://' "$1"
}

succeed_unless_staged
lock_after_start
[ "$(current)" != "$next" ] || fail InUse "K3s already runs with the new tokens."
if [ -e "$TASK_DATA_DIR/server/token" ] && [ "$(password "$TASK_DATA_DIR/server/token")" = "$(password "$TASK_INPUTS/next-server")" ]; then
	fail InUse "K3s has begun to encrypt the datastore's keys with the new token."
fi

remove "$override$new"
remove "$state/$next.yaml"
# If an earlier rotation was abandoned, config.yaml may be out of date, and K3s may need the previous tokens for its next start.
if [ "$(current)" != config ] || staged | grep -Fqvx "$previous"; then
	exit 0
fi
remove "$state/$previous.yaml"
[ ! -e "$state/added-backdating" ] || remove "$backdating_unit"
remove_selector
