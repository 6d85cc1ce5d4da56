package target

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	corev1client "k8s.io/client-go/kubernetes/typed/core/v1"
	"k8s.io/client-go/tools/clientcmd"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/kubeconfig"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/capk3s/capk3s/internal/localvolume"
	"github.com/capk3s/capk3s/pkg/certs"
	"github.com/capk3s/capk3s/pkg/plugin/internal/output"
)

// volumesTimeout keeps an unreachable cluster from delaying a command that only warns.
const volumesTimeout = 10 * time.Second

// VolumeWarnings returns a warning for each bound local volume on the Node of an affected Machine. A failure to check is a
// warning too. The scope needs no control plane.
func (s *Scope) VolumeWarnings(ctx context.Context, affected func(*clusterv1.Machine) bool) []string {
	machines, err := s.Machines(ctx, &client.ListOptions{})
	machineOf := map[string]*clusterv1.Machine{}
	for i := range machines {
		if machine := &machines[i]; machine.Status.NodeRef.IsDefined() && affected(machine) {
			machineOf[machine.Status.NodeRef.Name] = machine
		}
	}
	var volumes []corev1.PersistentVolume
	if len(machineOf) > 0 {
		volumes, err = s.listVolumes(ctx)
	}
	if err != nil {
		return []string{"replacing a Machine deletes its local-path volumes, which could not be listed: " + output.OneLine(err.Error())}
	}
	var warnings []string
	for i := range volumes {
		volume, isLocal := localvolume.Of(&volumes[i])
		machine := machineOf[volume.Node]
		if !isLocal || machine == nil {
			continue
		}
		warning := fmt.Sprintf("replacing or removing Machine %s deletes the data of claim %s, in the local volume %s", machine.Name, volume.Claim, volume.Name)
		if localvolume.Protects(machine.Annotations) && !localvolume.HasConsent(machine) {
			warning += ". Its deletion waits until you run: " + localvolume.ConsentCommand(machine)
		}
		warnings = append(warnings, output.OneLine(warning))
	}
	slices.Sort(warnings)
	return warnings
}

func (s *Scope) listVolumes(ctx context.Context) ([]corev1.PersistentVolume, error) {
	// This reader rejects a kubeconfig that would run a command or read a file on the user's computer.
	content, err := kubeconfig.FromSecret(ctx, certs.NewKubeconfigReader(s.Client), client.ObjectKeyFromObject(s.Cluster))
	if err != nil {
		return nil, err
	}
	config, err := clientcmd.RESTConfigFromKubeConfig(content)
	if err != nil {
		// Omit the cause, because it can quote credentials.
		return nil, errors.New("the cluster's kubeconfig is invalid")
	}
	config.Timeout = volumesTimeout
	core, err := corev1client.NewForConfig(config)
	if err != nil {
		return nil, err
	}
	list, err := core.PersistentVolumes().List(ctx, metav1.ListOptions{})
	if err != nil {
		return nil, err
	}
	return list.Items, nil
}
