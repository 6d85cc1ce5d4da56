package encrypt

import (
	"context"
	"fmt"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/labels/format"
	"sigs.k8s.io/controller-runtime/pkg/client"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/pkg/k3s"
)

// temporaryDropIn lets the API server accept a change of the immutable field. No server gets it, because the control plane is paused.
var temporaryDropIn = bootstrapv1.File{Path: k3s.DropInDir + "/zz-enabling-encryption.yaml", Content: "secrets-encryption: true"}

// encryptRemainingSecrets encrypts the Secrets that a server stored before it had the key.
func (p *Procedure) encryptRemainingSecrets(ctx context.Context) error {
	return p.Await(ctx, "Encrypting the remaining Secrets", func() error { return p.rewriteSecrets(ctx) })
}

// rewriteSecrets sends an empty patch for each Secret. The API server then stores a Secret again unless it has the current encryption.
func (p *Procedure) rewriteSecrets(ctx context.Context, options ...client.PatchOption) error {
	secrets := &metav1.PartialObjectMetadataList{APIVersion: "v1", Kind: "SecretList"}
	if err := p.Client.List(ctx, secrets); err != nil {
		return fmt.Errorf("the Secrets cannot be listed: %w", err)
	}
	for i := range secrets.Items {
		secret := &secrets.Items[i]
		key := client.ObjectKeyFromObject(secret)
		if err := p.Client.Patch(ctx, secret, client.RawPatch(types.MergePatchType, []byte("{}")), options...); client.IgnoreNotFound(err) != nil {
			return fmt.Errorf("the Secret %s cannot be updated: %w", key, err)
		}
	}
	return nil
}

// updateSpecs sets the field in the servers' KThreesConfigs, so that they stay up to date, and then in the control plane.
func (p *Procedure) updateSpecs(ctx context.Context) error {
	return p.Await(ctx, "Setting secretsEncryption in the control plane", func() error {
		if err := p.updateConfigs(ctx); err != nil {
			return err
		}
		err := p.change(ctx, func(controlPlane *controlplanev1.KThreesControlPlane) {
			spec := &controlPlane.Spec.KThreesConfigSpec
			spec.ServerConfig.SecretsEncryption = new(true)
			spec.Files = append(slices.DeleteFunc(spec.Files, isTemporary), temporaryDropIn)
		})
		if err != nil {
			return err
		}
		return p.change(ctx, func(controlPlane *controlplanev1.KThreesControlPlane) {
			spec := &controlPlane.Spec.KThreesConfigSpec
			spec.Files = slices.DeleteFunc(spec.Files, isTemporary)
		})
	})
}

func isTemporary(file bootstrapv1.File) bool { return file.Path == temporaryDropIn.Path }

func (p *Procedure) updateConfigs(ctx context.Context) error {
	configs := &bootstrapv1.KThreesConfigList{}
	ofServers := client.MatchingLabels{clusterv1.MachineControlPlaneNameLabel: format.MustFormatValue(p.ControlPlane.Name)}
	if err := p.Client.List(ctx, configs, client.InNamespace(p.ControlPlane.Namespace), ofServers); err != nil {
		return err
	}
	for i := range configs.Items {
		config := &configs.Items[i]
		patch := client.MergeFrom(config.DeepCopy())
		config.Spec.ServerConfig.SecretsEncryption = new(true)
		if err := p.Client.Patch(ctx, config, patch); err != nil {
			return err
		}
	}
	return nil
}
