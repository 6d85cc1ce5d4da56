package status

import (
	"context"
	"errors"
	"fmt"
	"io"
	"time"

	"k8s.io/client-go/tools/clientcmd"
	"sigs.k8s.io/cluster-api/util/kubeconfig"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/capk3s/capk3s/internal/localvolume"
	"github.com/capk3s/capk3s/pkg/certs"
	"github.com/capk3s/capk3s/plugin/internal/output"
	"github.com/capk3s/capk3s/plugin/internal/target"
)

// volumesTimeout limits each request, because the user's computer may have no route to the workload cluster.
const volumesTimeout = 5 * time.Second

// volumes lists the local volumes that have no Node, and the directories that hosts keep. The zero value means that there are none.
type volumes struct {
	// Lost volumes are gone. Those that are Away need the user's help, and those that are Waiting do not.
	Lost    []volume `json:"lost,omitempty"`
	Away    []volume `json:"away,omitempty"`
	Waiting []volume `json:"waiting,omitempty"`

	// KeptDirectories belong to no PersistentVolume.
	KeptDirectories []keptDirectory `json:"keptDirectories,omitempty"`

	// Error says why the volumes could not be checked. The other fields are then empty.
	Error string `json:"error,omitempty"`
}

type volume struct {
	Name string `json:"name"`

	// Claim is NAMESPACE/NAME, or empty if the volume has no claim.
	Claim   string `json:"claim,omitempty"`
	Message string `json:"message"`
}

type keptDirectory struct {
	Host    string `json:"host"`
	Path    string `json:"path"`
	Message string `json:"message"`
}

func readVolumes(ctx context.Context, s *target.Scope) volumes {
	workload, err := workloadReader(ctx, s)
	if err != nil {
		return volumes{Error: err.Error()}
	}
	found, err := localvolume.Inspect(ctx, s.Client, workload, s.Cluster)
	if err != nil {
		return volumes{Error: err.Error()}
	}
	v := volumes{Lost: volumesOf(found.Lost), Away: volumesOf(found.Away), Waiting: volumesOf(found.Waiting)}
	for _, directory := range found.Unused {
		v.KeptDirectories = append(v.KeptDirectories, keptDirectory{Host: directory.Host, Path: directory.Path, Message: directory.Message})
	}
	return v
}

func workloadReader(ctx context.Context, s *target.Scope) (client.Reader, error) {
	if s.ManagesItself(ctx) {
		return s.Client, nil
	}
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
	return client.New(config, client.Options{Scheme: target.Scheme()})
}

func volumesOf(findings []localvolume.Finding) (list []volume) {
	for _, finding := range findings {
		list = append(list, volume{Name: finding.Name, Claim: finding.Claim, Message: finding.Message})
	}
	return list
}

func (v *volumes) text(w io.Writer, palette output.Palette) {
	// The messages quote the workload cluster and the hosts.
	line := func(label string, color output.Color, message string) {
		fmt.Fprintf(w, "%s:\t%s\n", label, palette.Paint(color, output.OneLine(message)))
	}
	for _, lost := range v.Lost {
		line("Lost volume", output.Red, lost.Message)
	}
	for _, away := range v.Away {
		line("Volume", output.Red, away.Message)
	}
	for _, waiting := range v.Waiting {
		line("Volume", output.Yellow, waiting.Message)
	}
	for _, directory := range v.KeptDirectories {
		line("Kept files", output.Yellow, directory.Message)
	}
	if v.Error != "" {
		output.Row(w, "Volumes:", "unknown: "+v.Error)
	}
}
