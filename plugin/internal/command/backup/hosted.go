package backup

import (
	"context"
	"errors"
	"fmt"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/initialization"
	"github.com/capk3s/capk3s/plugin/internal/manifest"
	"github.com/capk3s/capk3s/plugin/internal/target"
)

// The backup of a hosted cluster holds its CAs but not its data. A server that was seeded with those CAs would start an empty
// cluster that the workers trust. The operator seeds no server once the record shows a finished initialization, so the
// checks in this file ensure that every restored control plane has such a record.

// hostedIn returns the hosted control plane among the objects, or nil if there is none.
func hostedIn(objects ...unstructured.Unstructured) (target.ControlPlane, error) {
	for i := range objects {
		if object := &objects[i]; object.GetKind() == target.KindHosted.Name {
			hosted := target.NewControlPlane(target.KindHosted)
			return hosted, manifest.Redact(runtime.DefaultUnstructuredConverter.FromUnstructured(object.Object, hosted.Fields().Object), object)
		}
	}
	return nil, nil
}

var errInitAllowed = errors.New("it has the annotation " + controlplanev1.AllowInitAnnotation + ": remove the annotation")

// initializedRecord returns a hosted control plane's record, or an error if the operator could seed a new cluster for it.
func initializedRecord(hosted target.ControlPlane) (*initialization.Record, error) {
	record, err := hosted.Record()
	switch {
	case err != nil:
		return nil, err
	case hosted.Fields().Meta.Annotations[controlplanev1.AllowInitAnnotation] == "true":
		return nil, errInitAllowed
	case record == nil || !record.Served || record.ClusterUID == "":
		return nil, errors.New("it does not record a finished initialization: wait until the control plane is initialized")
	}
	return record, nil
}

// checkHostedBackup returns an error if a restore of the objects could start an empty cluster.
func checkHostedBackup(objects []unstructured.Unstructured) error {
	hosted, err := hostedIn(objects...)
	if hosted == nil || err != nil {
		return err
	}
	if _, err := initializedRecord(hosted); err != nil {
		return fmt.Errorf("nothing was backed up: a restore of %s %s could start an empty cluster, because %w",
			target.KindHosted.Name, hosted.Fields().Meta.Name, err)
	}
	return nil
}

// checkHostedRestore returns an error if the operator could start an empty cluster after the restore. The argument is the control
// plane in the backup. An existing control plane without a record is safe, because [restoreRecords] adds the backup's record.
func checkHostedRestore(ctx context.Context, m *target.Management, hosted target.ControlPlane) error {
	saved := hosted.Fields().Meta
	refuse := func(where string, err error) error {
		return fmt.Errorf("nothing was restored: %s %s %s could start an empty cluster that the workers trust, because %w",
			target.KindHosted.Name, saved.Name, where, err)
	}
	record, err := initializedRecord(hosted)
	if err != nil {
		return refuse("in the backup", err)
	}
	existing := &target.Scope{Client: m}
	if err := existing.ReadControlPlane(ctx, saved.Namespace, target.Reference{Kind: target.KindHosted, Name: saved.Name}); err != nil {
		return client.IgnoreNotFound(err)
	}
	current, err := existing.ControlPlane.Record()
	isSameInitialization := current != nil && current.Served && current.ClusterUID == record.ClusterUID
	switch {
	case err != nil:
	case existing.Fields().Meta.Annotations[controlplanev1.AllowInitAnnotation] == "true":
		err = errInitAllowed
	case current != nil && !isSameInitialization:
		err = errors.New("it records a different initialization than the backup: if the cluster was initialized again on purpose, restore a newer backup")
	default:
		return nil
	}
	return refuse("in namespace "+saved.Namespace, err)
}

// missingDataNote says which data of a hosted cluster is not in its backup. It returns "" for other clusters.
func missingDataNote(cp target.Fields) string {
	if !cp.RunsPods {
		return ""
	}
	place := "the external database"
	if cp.Claim != "" {
		place = "the volume of PersistentVolumeClaim " + cp.Claim
	}
	return "The backup does not contain the cluster's data, which is in " + place + ". Back up and restore the data separately; " +
		"without it, the control plane reports DataLost. See https://github.com/capk3s/capk3s/blob/main/docs/hosted.md#back-up-and-restore"
}
