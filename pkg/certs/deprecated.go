package certs

import "log/slog"

// KubeconfigRenewedEvent is the event reason used when the kubeconfig is renewed.
//
// Deprecated: Compare the event's reason with "KubeconfigRenewed".
const KubeconfigRenewedEvent = "KubeconfigRenewed"

// GoString returns a placeholder instead of the key pair.
//
// Deprecated: Use [KeyPair.String]. [KeyPair.Format] redacts every verb.
func (KeyPair) GoString() string { return redacted }

// MarshalLog returns a placeholder for logr.
//
// Deprecated: Pass the KeyPair to the logger. It is redacted without this method.
func (KeyPair) MarshalLog() any { return redacted }

// LogValue returns a placeholder for log/slog.
//
// Deprecated: Pass the KeyPair to the logger. It is redacted without this method.
func (KeyPair) LogValue() slog.Value { return slog.StringValue(redacted) }
