//go:build tools

// Package capd pins Cluster API's docker provider. It is not in the module capi, because it does not compile with etcd 3.7.
package capd

import (
	_ "sigs.k8s.io/cluster-api/test/infrastructure/docker"
)
