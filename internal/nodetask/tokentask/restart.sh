# Restarts K3s with the next tokens, unless it already runs with them.
is_staged "$next" || fail NotStaged "The new tokens are not staged on this server."

await_ready() {
	until systemctl is-active --quiet k3s.service; do
		sleep 0.2
	done
}

# After a reboot, this task resumes while K3s is starting. That start may already use the next tokens.
systemctl start --no-block k3s.service
await_ready
if [ "$(current)" != "$next" ]; then
	pin_node_ip "$TASK_DATA_DIR"
	write "$state/requested" "$next"
	hand_over_virtual_ip "$TASK_DATA_DIR"
	# This command fails if the first attempt fails. systemd then tries the other candidates.
	systemctl restart k3s.service || true
	await_ready
fi
remove "$state/requested$new"
remove "$state/requested"
[ "$(current)" = "$next" ] ||
	fail FellBack "K3s did not start with the new tokens, and runs with earlier ones. For details, run journalctl -u k3s on the server."
