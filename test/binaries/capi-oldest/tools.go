//go:build tools

// Package capi pins the manager of the oldest supported Cluster API.
package capi

import _ "sigs.k8s.io/cluster-api"
