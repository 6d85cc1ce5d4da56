//go:build tools

// Package capioperator pins the Cluster API Operator.
package capioperator

import (
	_ "sigs.k8s.io/cluster-api-operator/cmd"
)
