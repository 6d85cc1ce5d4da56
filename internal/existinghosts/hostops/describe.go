package hostops

import (
	"cmp"
	"context"
	_ "embed" // For the script.
	"encoding/base64"
	"slices"

	"github.com/capk3s/capk3s/internal/hostreport"
)

//go:embed describe.sh
var describeFunctions string

// Description is the state of a host beyond the provider's [Report].
type Description struct {
	// Architecture has Go's name. ServerCA and Version are empty unless the host has run K3s.
	Architecture, Version string
	ServerCA              []byte

	HasSystemd, HasImage bool

	// Addresses has the host's current IP addresses, unchecked.
	Addresses []string

	// HasPrevious is true while a recovery has files of a previous server on the host. PreviousClaim is empty until they are complete,
	// and IsSetAside is true once its data is moved too.
	HasPrevious, IsSetAside bool
	PreviousClaim           string

	// Attempts lists the claims of restored servers, until their recovery can no longer be canceled.
	Attempts []string
}

var architectures = map[string]string{"x86_64": "amd64", "aarch64": "arm64", "armv7l": "arm", "armv8l": "arm"}

// Describe changes nothing. recoveryDropIn is the path of the file that only the first server of a recovery has.
func (s Shell) Describe(ctx context.Context, recoveryDropIn string) (Description, error) {
	reported, err := s.call(ctx, describeFunctions, "describe", recoveryDropIn)
	return descriptionOf(reported), err
}

func descriptionOf(reported hostreport.Entries) Description {
	machine := reported.Last("architecture")
	found := Description{
		Architecture:  cmp.Or(architectures[machine], machine),
		Version:       reported.Last("version"),
		HasSystemd:    reported.Has("systemd"),
		HasImage:      reported.Has("image"),
		Addresses:     reported["address"],
		HasPrevious:   reported.Has("previous"),
		IsSetAside:    reported.Has("moved"),
		PreviousClaim: reported.Last("previous"),
		Attempts:      slices.DeleteFunc(reported["attempt"], func(id string) bool { return id == "" }),
	}
	for _, encoded := range reported["ca"] {
		bundle, _ := base64.StdEncoding.DecodeString(encoded) // A damaged file matches no cluster.
		found.ServerCA = append(found.ServerCA, bundle...)
	}
	return found
}

// Diagnosis is the state of a server, as the server itself sees it.
type Diagnosis struct {
	// HasDatabase is true if the server has the data of an etcd member.
	HasDatabase bool

	// IsReady is true if its API server can use the datastore, and ReachesEndpoint if the endpoint is ready too. Each of these three
	// implies the one before it.
	IsRunning, IsReady, ReachesEndpoint bool
}

// Diagnose changes nothing.
func (s Shell) Diagnose(ctx context.Context, endpointURL string) (Diagnosis, error) {
	reported, err := s.call(ctx, describeFunctions, "diagnose", endpointURL)
	return Diagnosis{
		HasDatabase:     reported.Has("database"),
		IsRunning:       reported.Has("running"),
		IsReady:         reported.Has("ready"),
		ReachesEndpoint: reported.Has("endpoint"),
	}, err
}
