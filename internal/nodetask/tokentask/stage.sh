# Installs the selector, and adds the previous and the next tokens as candidates. The current candidate does not change.
previous=$(hash_of previous)

# candidate ROLE HASH prints the file of a candidate. An empty agent-token is written too, so that it overrides config.yaml.
candidate() {
	echo "$header$2" && setting token "$1-server" && setting agent-token "$1-agent"
}
previous_tokens=$(candidate previous "$previous")
next_tokens=$(candidate next "$next")

check_config
check_service

lock
make_directory "$state"
remove "$state/finishing"
write "$state/selector.sh" "$(cat "$TASK_INPUTS/selector.sh")"
write "$state/$previous.yaml" "$previous_tokens"
write "$state/$next.yaml" "$next_tokens"
# The next tokens come first, so that only one start fails after the re-encryption.
write "$state/order" "$(echo "$next" && echo "$previous" && staged | grep -Fvx -e "$next" -e "$previous")"

# The backdating precedes the selector, because a start with the wrong tokens may rewrite the passwd file.
[ -e "$backdating_unit" ] || write "$state/added-backdating" ""
write_unit "$backdating_unit" "# Managed by capk3s. K3s exits if its passwd file differs from the datastore's copy and is newer, as it is after a change of
# the agent token. The time zone is fixed because K3s may store the time and compare it on other servers.
[Service]
ExecStartPre=-/bin/sh -c 'TZ=UTC0 touch -c -t 200001010000 $TASK_DATA_DIR/server/cred/passwd'"
write_unit "$selector_unit" "$(cat "$TASK_INPUTS/selector.conf")"
systemctl daemon-reload
