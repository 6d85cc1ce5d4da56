// Package conversion converts objects between the versions of this project's API: v1beta4, the storage version; v1beta3 of release v0.1.0;
// and v1beta1 and v1beta2, which cluster-api-k3s uses.
//
// A round trip loses nothing. Fields that have an equivalent are converted directly. The result is then converted back and compared with
// the original, and the differences are recorded in an annotation. When the object is later converted to its original version, each
// recorded field is restored, unless it was modified in the meantime.
//
// convert.go implements this for all kinds, and changes.go records and restores the differences. config.go, controlplane.go and status.go
// convert the individual fields, and aliases.go those that have two names. webhook.go serves the conversion webhook.
package conversion
