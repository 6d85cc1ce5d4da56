# Stores the next tokens in the K3s configuration, and removes the selector and all candidates.
server_line=$(setting token next-server)
agent_line=$(setting agent-token next-agent)

# with_next_tokens FILE prints the file with its tokens replaced. It adds the keys that config.yaml lacks.
with_next_tokens() {
	has_server=false has_agent=false in_token=false newline='
'
	while IFS= read -r line || { [ -n "$line" ] && newline=''; }; do
		classify "$line"
		case $kind:$key in
		key:token) line=$server_line has_server=true in_token=true ;;
		key:agent-token) line=$agent_line has_agent=true in_token=true ;;
		key:*) in_token=false ;;
		# A previous token may continue on further lines.
		nested:*) ! $in_token || continue ;;
		esac
		printf %s "$line$newline" || return
	done <"$1"
	if [ "$1" = "$config" ] && ! { $has_server && $has_agent; }; then
		[ -n "$newline" ] || echo || return
		$has_server || printf '%s\n' "$server_line" || return
		$has_agent || printf '%s\n' "$agent_line"
	fi
}

store_tokens() {
	if [ "$1" = "$config" ] || grep -Eq "^[\"']?(agent-)?token[\"']?[[:space:]]*:" "$1"; then
		# The copy gives the new file the mode and owner of the previous one.
		{ cp -p "$1" "$1$new" && with_next_tokens "$1" >"$1$new"; } || cannot_write "$1"
		commit "$1"
	fi
}

succeed_unless_staged
lock_after_start
# Once config.yaml may hold the next tokens, the current candidate no longer shows whether K3s runs with them.
if [ "$(cat "$state/finishing" 2>/dev/null)" != "$next" ] && [ "$(current)" != "$next" ]; then
	is_staged "$next" || fail NotStaged "The new tokens are not staged on this server."
	fail FellBack "K3s runs with earlier tokens, and must be restarted with the new ones."
fi
check_config
make_directory "$state"
write "$state/finishing" "$next"
each_config_file store_tokens
remove_selector
