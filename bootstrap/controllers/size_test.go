package controllers

import (
	"crypto/rand"
	"fmt"
	"os"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/yaml"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	"github.com/capk3s/capk3s/bootstrap/rendered"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/test/envtest"
)

// awsCluster has the servers' spec of the AWS flavor, with the bucket that a restore needs.
type awsCluster struct {
	*fixture
	spec bootstrapv1.KThreesConfigSpec
}

func newAWSCluster(t *testing.T) *awsCluster {
	template, err := os.ReadFile("../../config/templates/cluster-template-aws.yaml")
	require.NoError(t, err)
	controlPlane := &controlplanev1.KThreesControlPlane{}
	for document := range strings.SplitSeq(regexp.MustCompile(`\$\{\w+:=([^}]*)\}`).ReplaceAllString(string(template), "$1"), "\n---\n") {
		if strings.Contains(document, "\nkind: KThreesControlPlane\n") {
			require.NoError(t, yaml.Unmarshal([]byte(document), controlPlane))
		}
	}
	c := &awsCluster{fixture: newFixture(t).withGeneratedSecrets(), spec: controlPlane.Spec.KThreesConfigSpec}
	require.NotEmpty(t, c.spec.Files)
	const bucket = "s3: {bucket: snapshots, region: eu-central-1, folder: prod, secret: {name: s3}}"
	require.NoError(t, yaml.Unmarshal([]byte(bucket), &c.spec.ServerConfig.EtcdSnapshots))
	keys := map[string]string{"etcd-s3-access-key": "EXAMPLE-ACCESS-KEY-0", "etcd-s3-secret-key": "example/Qz7Lw0mXv3Rk9TbY5cHn2JdF8sPa6GeU"}
	env.Create(t, envtest.Secret(c.cluster, "s3", keys, opaque))
	return c
}

// sizes renders the data of three servers and of one that restores a snapshot.
func (c *awsCluster) sizes() (first, joining, restored int) {
	size := func(name, role string, changes ...func(*clusterv1.Machine, *bootstrapv1.KThreesConfig)) int {
		config := c.machine(name, role, append(changes, func(machine *clusterv1.Machine, config *bootstrapv1.KThreesConfig) {
			machine.Spec.InfrastructureRef.Kind = "AWSMachine"
			config.Spec = c.spec
		})...)
		c.mustReconcile(config)
		c.requireData(config)
		return len(c.secret(config).Data["value"])
	}
	var servers []int
	for i, role := range []string{bootstrapv1.RoleInit, bootstrapv1.RoleJoin, bootstrapv1.RoleJoin} {
		machine := envtest.Machine(c.cluster, fmt.Sprint("m", i))
		servers = append(servers, size(machine.Name, role))
		c.initialize().updateStatus(machine, func() {
			machine.Status.Addresses = clusterv1.MachineAddresses{{Type: clusterv1.MachineInternalIP, Address: fmt.Sprint("10.0.101.2", i)}}
		})
	}
	return servers[0], servers[2], size("restored", bootstrapv1.RoleRestore, restores("etcd-snapshot-ip-10-0-101-23.ec2.internal-1767225600"))
}

func TestReconcile_LaterServersFitWhereTheFirstDoes(t *testing.T) {
	t.Parallel()
	first, joining, restored := newAWSCluster(t).sizes()
	t.Logf("first server %d, joining %d, restored %d bytes", first, joining, restored)
	assert.LessOrEqual(t, first, userDataLimit)
	assert.Less(t, max(joining, restored)+2000, first)
}

func TestCheckSize_EstimatesTheDataAndKnowsTheOptionsOfTheAWSProvider(t *testing.T) {
	t.Parallel()
	c := newAWSCluster(t)
	content := ""
	for range 360 {
		content += rand.Text()
	}
	c.spec.Files = append(c.spec.Files, bootstrapv1.File{Path: "/large", Content: content})
	_, _, size := c.sizes()
	require.Greater(t, size, userDataLimit)
	for machineSpec, limited := range map[string]bool{
		"{cloudInit: {insecureSkipSecretsManager: true}}":                              true,
		"{cloudInit: {insecureSkipSecretsManager: true}, uncompressedUserData: false}": false,
		"{ignition: {storageType: UnencryptedUserData}}":                               true,
		"{ignition: {version: '3.4'}}":                                                 false,
		"{}":                                                                           false,
	} {
		template := &unstructured.Unstructured{}
		require.NoError(t, yaml.Unmarshal([]byte("{kind: AWSMachineTemplate, spec: {template: {spec: "+machineSpec+"}}}"), template))
		template.SetNamespace(c.cluster.Namespace)
		_, problem := rendered.CheckSize(t.Context(), &c.spec, "v1.36.3+k3s1", k3s.EndpointOf(c.cluster), nil, template, env.Client)
		require.Equal(t, limited, problem != "", machineSpec)
		if limited {
			var estimate int
			_, err := fmt.Sscanf(problem, "The bootstrap data of a restored server would be about %d", &estimate)
			require.NoError(t, err)
			assert.InDelta(t, size+200, estimate, 200, "the estimate is slightly too high")
			assert.Contains(t, problem, "uncompressedUserData")
		}
	}
}
