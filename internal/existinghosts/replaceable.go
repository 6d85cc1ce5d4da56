package existinghosts

// ReplaceableCondition of a server's KThreesSSHMachine is false if the deletion of its Machine could never finish. The policy of a cluster that
// manages itself refuses that deletion, and quotes the message. The policy cannot search the hosts itself.
const ReplaceableCondition = "Replaceable"

// These are the reasons of [ReplaceableCondition].
const (
	OtherServersReason    = "OtherServers"
	SpareHostReason       = "SpareHost"
	NoSpareHostReason     = "NoSpareHost"
	EndpointAddressReason = "EndpointAddress"
)
