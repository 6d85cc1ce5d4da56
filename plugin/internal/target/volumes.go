package target

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	corev1client "k8s.io/client-go/kubernetes/typed/core/v1"
	"k8s.io/client-go/tools/clientcmd"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/kubeconfig"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/capk3s/capk3s/internal/localvolume"
	"github.com/capk3s/capk3s/pkg/certs"
	"github.com/capk3s/capk3s/plugin/internal/output"
)

// volumesTimeout keeps an unreachable cluster from delaying a command that only warns.
const volumesTimeout = 10 * time.Second

// VolumeWarnings returns a warning for each affected Machine that has local volumes. It says whether the deletion will wait. If the
// workload cluster is unreachable, the claims are those that the operator has recorded. The scope needs no control plane.
func (s *Scope) VolumeWarnings(ctx context.Context, affected func(*clusterv1.Machine) bool) (warnings []string) {
	machines, err := s.Machines(ctx, &client.ListOptions{})
	machines = slices.DeleteFunc(machines, func(machine clusterv1.Machine) bool {
		mayHaveVolumes := machine.Status.NodeRef.IsDefined() || localvolume.Recorded(&machine) != ""
		return !mayHaveVolumes || !affected(&machine)
	})
	var claims localvolume.Claims
	if len(machines) > 0 {
		claims, err = s.listClaims(ctx)
	}
	for i := range machines {
		machine := &machines[i]
		if names := cmp.Or(claims[machine.Status.NodeRef.Name], localvolume.Recorded(machine)); names != "" {
			warnings = append(warnings, output.OneLine(volumeWarning(machine, names)))
		}
	}
	slices.Sort(warnings)
	if err != nil {
		warnings = append(warnings, "a Machine's local volumes are deleted with it, and could not be listed: "+output.OneLine(err.Error()))
	}
	return warnings
}

func volumeWarning(machine *clusterv1.Machine, claims string) string {
	if !localvolume.Protects(machine.Annotations) || localvolume.HasConsent(machine) {
		return fmt.Sprintf("replacing or removing Machine %s deletes the local volumes of the claims %s", machine.Name, claims)
	}
	return fmt.Sprintf("the deletion of Machine %s will wait, because it has the local volumes of the claims %s. To accept their loss, run: %s",
		machine.Name, claims, localvolume.ConsentCommand(machine))
}

func (s *Scope) listClaims(ctx context.Context) (localvolume.Claims, error) {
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
	var volumes []localvolume.Volume
	for i := range list.Items {
		if volume, isLocal := localvolume.Of(&list.Items[i]); isLocal {
			volumes = append(volumes, volume)
		}
	}
	return localvolume.ClaimsByNode(volumes), nil
}
