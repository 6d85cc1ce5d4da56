package controllers

import (
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/capk3s/capk3s/pkg/snapshot"
)

// taken is a snapshot of that age.
func taken(name, location string, age time.Duration) snapshot.Snapshot {
	return snapshot.Snapshot{Name: name, Location: location + name, Created: metav1.NewTime(testTime.Add(-age))}
}

const (
	inBucket = "s3://b/"
	onDisk   = "file:///"
)
