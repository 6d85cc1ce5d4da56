package validate

import (
	"context"
	"errors"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	"github.com/capk3s/capk3s/internal/spec/documents"
	"github.com/capk3s/capk3s/internal/spec/speccheck"
)

// secretReader lets the operator's code read an object's Secrets from the input.
type secretReader struct {
	object *object

	// missed is true once a Secret was not found.
	missed bool
}

// Get implements [client.Reader] for Secrets. It reports a missing or encrypted Secret as a skipped check.
func (r *secretReader) Get(_ context.Context, key client.ObjectKey, into client.Object, _ ...client.GetOption) error {
	source := r.object.input.find(r.object.Object, reference{Kind: "Secret", Name: key.Name})
	if source == nil {
		return r.miss(key.Name, "the input does not have exactly one such Secret")
	}
	content, err := source.Decode()
	if err != nil {
		return err
	}
	if content.Object["sops"] != nil {
		return r.miss(key.Name, "it is encrypted")
	}
	secret := into.(*corev1.Secret)
	if runtime.DefaultUnstructuredConverter.FromUnstructured(content.Object, secret) != nil {
		return fmt.Errorf("the Secret at %s is malformed: data must be base64, and stringData must be strings", source.Source)
	}
	if secret.Data == nil {
		secret.Data = map[string][]byte{}
	}
	for name, value := range secret.StringData {
		secret.Data[name] = []byte(value)
	}
	return nil
}

func (r *secretReader) miss(name, cause string) error {
	r.missed = true
	r.object.report(skipped, "", "Secret "+name+" and the Secrets referenced after it were not checked, because "+cause)
	return apierrors.NewNotFound(corev1.Resource("secrets"), name)
}

// List implements [client.Reader].
func (*secretReader) List(context.Context, client.ObjectList, ...client.ListOption) error {
	return errors.ErrUnsupported
}

// checkRegistriesSecret checks the content of agentConfig.registries.contentFrom, if the input has it.
func (o *object) checkRegistriesSecret(ctx context.Context, reader client.Reader, source bootstrapv1.SecretFileSource) {
	secret := &corev1.Secret{}
	if source.Name == "" || reader.Get(ctx, client.ObjectKey{Name: source.Name}, secret) != nil {
		return
	}
	for _, finding := range documents.CheckRegistries(documents.Document{Source: "agentConfig.registries", Content: secret.Data[source.Key], Secret: true}) {
		if finding.Fatal {
			o.reportSpec(speccheck.Result{Errors: []string{finding.Message}})
		} else {
			o.reportSpec(speccheck.Result{Warnings: []string{finding.Message}})
		}
	}
}
