//go:build e2e && docker

package e2e

import (
	"path/filepath"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/capk3s/capk3s/hack/checkout"
	"github.com/capk3s/capk3s/test/quickstart"
)

// testReadme applies the README's complete example, and replays its transcript.
func (s *dockerSuite) testReadme(t *testing.T) {
	c := &dockerCluster{engine: s.engine, user: s.user, cluster: &cluster{
		t: t, at: s.user.At, namespace: metav1.NamespaceDefault,
		name: "example", controlPlaneName: "example", workersName: "example-workers", version: s.current,
	}}
	c.removeAfter(t)
	sample := filepath.Join(checkout.Root(), "docs", "samples", "cluster.yaml")
	s.user.Run(t, "sed s/"+quickstart.SecondK3s+"/"+s.current+"/ '"+sample+"' | kubectl apply -f -")
	want := clusterSpec{Servers: 3, Workers: 2, Version: s.current}
	c.awaitSpec(want)
	kept := c.keepsakes().secrets

	for _, step := range quickstart.Transcript(t) {
		s.user.Do(t, step)
	}
	c.awaitSpec(want)
	c.requireConsistent(kept)
}
