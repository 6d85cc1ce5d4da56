//go:build e2e

package e2e

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"net/netip"
	"os"
	"path/filepath"
	"strings"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/pkg/certs"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/pkg/token"
	"github.com/capk3s/capk3s/test/environment"
)

// tokens returns the tokens in the token Secret.
func (c *cluster) tokens() token.Token {
	c.t.Helper()
	data := c.tokenSecret().Data
	return token.Token{Server: string(data["value"]), Agent: string(data["agent-token"])}
}

// rotateTokens rotates the tokens with the plugin, and waits until the rotation is complete.
func (c *cluster) rotateTokens() {
	c.t.Helper()
	c.clusterctl("token", "rotate", c.name, "--yes")
	require.NoError(c.t, c.checkRotationPhase(controlplanev1.TokenRotationCompleted))
}

func (c *cluster) requestRotation() {
	c.t.Helper()
	c.patch(c.controlPlane(), fmt.Sprintf(`{"spec":{"rollout":{"rotateTokensAfter":%q}}}`, time.Now().UTC().Format(time.RFC3339)))
}

func (c *cluster) checkRotationPhase(phase controlplanev1.TokenRotationPhase) error {
	if rotation := c.controlPlane().Status.Token.Rotation; rotation.Phase != phase {
		return fmt.Errorf("the rotation is in phase %q: %s", rotation.Phase, rotation.Message)
	}
	return nil
}

func (c *cluster) awaitRotationPhase(phase controlplanev1.TokenRotationPhase) {
	c.t.Helper()
	c.await("phase "+string(phase), 100*time.Millisecond, func(context.Context) error { return c.checkRotationPhase(phase) })
}

// onServer calls request with a client that connects straight to a server, unlike the operator, which uses a tunnel.
func (c *cluster) onServer(ctx context.Context, address netip.Addr, request func(*k3s.Supervisor) error) error {
	// Existing hosts may be behind NAT, so their requests are tunneled through the endpoint.
	object, tunneled := get(c, &clusterv1.Cluster{}), c.existingHosts
	if !tunneled {
		object.Spec.ControlPlaneEndpoint = clusterv1.APIEndpoint{Host: address.String(), Port: 6443}
	}
	// K3s opens a tunnel only for an administrator, which the client of certs.SupervisorOf is not.
	serverCAs, serverErr := certs.LookupTrustedServerCAs(ctx, c.at.Client, client.ObjectKeyFromObject(object))
	clientCA, clientErr := certs.LookupPair(ctx, c.at.Client, client.ObjectKeyFromObject(object), certs.ClientCA)
	if err := errors.Join(serverErr, clientErr); err != nil {
		return err
	}
	supervisor, err := certs.NewSupervisor(object, serverCAs, &clientCA, time.Now())
	if err != nil {
		return err
	}
	if tunneled {
		supervisor = supervisor.Server(netip.AddrPortFrom(address, 6443))
	}
	defer supervisor.Close()
	return request(supervisor)
}

// awaitServersReady waits until K3s is ready on every server. A Node's conditions would not show a short outage.
func (c *cluster) awaitServersReady() {
	c.t.Helper()
	for _, host := range c.serverHosts() {
		c.await("K3s on "+host.Name(), 200*time.Millisecond, func(ctx context.Context) error {
			return c.onServer(ctx, host.Address(), func(s *k3s.Supervisor) error { return s.Ready(ctx) })
		})
	}
}

// requireRotated checks that every server accepts the tokens in the Secret, and rejects the given earlier ones.
func (c *cluster) requireRotated(earlier ...token.Token) {
	c.t.Helper()
	ctx, current := k3s.WithKubeconfigProxy(c.t.Context(), c.at.Client, client.ObjectKey{Namespace: c.namespace, Name: c.name}), c.tokens()
	require.NotEmpty(c.t, current.Agent)
	for _, host := range c.serverHosts() {
		require.NoError(c.t, c.onServer(ctx, host.Address(), func(s *k3s.Supervisor) error {
			for i, candidate := range append([]token.Token{current}, earlier...) {
				for _, user := range token.Users {
					accepted, err := s.AcceptsToken(ctx, user, candidate.Of(user))
					if err != nil {
						return err
					}
					assert.Equal(c.t, i == 0, accepted, "whether %s accepts token %d for user %s", host.Name(), i, user)
				}
			}
			return nil
		}))
	}
	c.requireNoTraceOfRotation(earlier...)
	assert.WithinDuration(c.t, time.Now(), c.controlPlane().Status.Token.CreatedAt.Time, patience)
}

// requireNoTraceOfRotation checks that no Pod, unit or file of a rotation is left, and that no configuration has the given tokens.
func (c *cluster) requireNoTraceOfRotation(earlier ...token.Token) {
	c.t.Helper()
	c.eventually("no Pod and no uncommitted token", func(ctx context.Context) error {
		if pods, err := c.taskPods(ctx); err != nil || len(pods) > 0 {
			return errors.Join(err, fmt.Errorf("%d Pods exist", len(pods)))
		}
		if _, found := c.tokenSecret().Data["next-value"]; found {
			return errors.New("the Secret has the key next-value")
		}
		return nil
	})
	for _, host := range c.serverHosts() {
		assert.NoDirExists(c.t, host.Path("/var/lib/rancher/k3s/capk3s"))
		for _, directory := range []string{"/etc/rancher", "/etc/systemd/system"} {
			require.NoError(c.t, filepath.WalkDir(host.Path(directory), func(path string, entry fs.DirEntry, err error) error {
				if err != nil {
					return err
				}
				if !isBootstrapFile(host, path) {
					assert.NotRegexp(c.t, "capk3s|token", entry.Name(), "in %s of %s", directory, host.Name())
				}
				if !entry.Type().IsRegular() {
					return nil
				}
				content, err := os.ReadFile(path)
				for _, old := range earlier {
					for _, user := range token.Users {
						assert.False(c.t, bytes.Contains(content, []byte(old.Of(user))), "%s has an earlier token", path)
					}
				}
				return err
			}))
		}
	}
}

// restartServers restarts K3s on one server after the other.
func (c *cluster) restartServers() {
	c.t.Helper()
	for _, host := range c.serverHosts() {
		ctx, cancel := context.WithTimeout(c.t.Context(), patience)
		out, err := host.Exec(ctx, "systemctl", "restart", "k3s")
		cancel()
		require.NoError(c.t, err, out)
		c.awaitServersReady()
	}
}

// requireServersRestart restarts every server twice, because K3s fails only at the second start if its passwd file is out of date.
func (c *cluster) requireServersRestart(servers, workers int) {
	c.t.Helper()
	c.restartServers()
	c.restartServers()
	c.awaitSettled(servers, workers)
}

// requireMachinesJoin replaces a server and adds a worker, and then restarts the servers again.
func (c *cluster) requireMachinesJoin(servers, workers int32) {
	c.t.Helper()
	replaced := c.servers()[0]
	require.NoError(c.t, c.at.Client.Delete(c.t.Context(), &replaced))
	c.scale(servers, workers)
	c.awaitMachineGone(replaced.Name)
	c.awaitSettled(int(servers), int(workers))
	c.restartServers()
}

const markLabel = "example.com/mark"

// mark creates an object in the workload cluster, which shows later whether a snapshot was taken before or after this call.
func (c *cluster) mark(name string) {
	c.t.Helper()
	require.NoError(c.t, c.workload.Client.Create(c.t.Context(), &corev1.ConfigMap{
		Namespace: metav1.NamespaceDefault, Name: name, Labels: map[string]string{markLabel: ""},
	}))
}

// marks returns the sorted names of the marks.
func (c *cluster) marks() (names []string) {
	c.t.Helper()
	list := &corev1.ConfigMapList{}
	require.NoError(c.t, c.workload.Client.List(c.t.Context(), list, client.HasLabels{markLabel}))
	for i := range list.Items {
		names = append(names, list.Items[i].Name)
	}
	return names
}

// phasesAnnotation on a control plane lists the phases that phasePolicy lets its token rotation enter.
const phasesAnnotation = "example.com/allowed-phases"

const phasePolicy = `
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: NAMESPACE}
spec:
  matchConstraints:
    namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: NAMESPACE}}
    resourceRules:
    - {apiGroups: [controlplane.cluster.x-k8s.io], apiVersions: ["*"], resources: [kthreescontrolplanes], operations: [UPDATE]}
  variables:
  - {name: record, expression: "object.metadata.?annotations[?'` + controlplanev1.TokenRotationAnnotation + `'].orValue('')"}
  - {name: phases, expression: "object.metadata.?annotations[?'` + phasesAnnotation + `'].orValue('').split(',')"}
  validations:
  - expression: "variables.record == '' || variables.phases.exists(p, variables.record.contains('\"phase\":\"' + p + '\"'))"
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: {name: NAMESPACE}
spec: {policyName: NAMESPACE, validationActions: [Deny]}
`

// installPhasePolicy installs phasePolicy for the cluster's namespace. It waits until the policy is enforced only if the cluster is
// in that management cluster already.
func (c *cluster) installPhasePolicy(at *environment.Management) {
	c.t.Helper()
	require.NoError(c.t, at.Apply(c.t.Context(), []byte(strings.ReplaceAll(phasePolicy, "NAMESPACE", c.namespace))))
	if at != c.at {
		return
	}
	c.eventually("the admission policy", func(ctx context.Context) error {
		probe := c.controlPlane()
		probe.Annotations[controlplanev1.TokenRotationAnnotation] = "{}"
		if err := at.Client.Update(ctx, probe, client.DryRunAll); err == nil || !strings.Contains(err.Error(), "ValidatingAdmissionPolicy") {
			return errors.Join(errors.New("it is not enforced"), err)
		}
		return nil
	})
}

func (c *cluster) allowPhases(phases ...string) {
	c.t.Helper()
	c.patch(c.controlPlane(), fmt.Sprintf(`{"metadata":{"annotations":{%q:%q}}}`, phasesAnnotation, strings.Join(phases, ",")))
}
