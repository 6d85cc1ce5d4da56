package main

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/go-logr/logr"
	clientv3 "go.etcd.io/etcd/client/v3"
	"go.uber.org/zap"
	authenticationv1 "k8s.io/api/authentication/v1"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/transport"
	"k8s.io/client-go/util/cert"
	"k8s.io/klog/v2"
	"sigs.k8s.io/cluster-api/util/test/builder"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/capk3s/capk3s/test/envtest"
)

const (
	// namespace holds all clusters, which is the worst case for a provider that scans a namespace.
	namespace = "default"

	// certificateDir is where controller-runtime looks for the diagnostics certificate, relative to TMPDIR.
	certificateDir = "k8s-metrics-server/serving-certs"
)

// fleet is a management cluster with one provider and its workload clusters.
type fleet struct {
	provider provider
	options  options

	dir       string
	env       *envtest.Env
	etcd      *clientv3.Client
	audit     auditLog
	workloads *workloads
	template  *template
	cancel    context.CancelFunc

	// diagnostics is a client for the metrics and profiles of the managers.
	diagnostics *http.Client
	// managers are the provider's running processes, in the order of provider.programs. started is their start time.
	managers []*manager
	started  time.Time
}

func init() {
	// The simulation's own logs would only bury the results.
	klog.SetLogger(logr.Discard())
	ctrl.SetLogger(logr.Discard())
}

// startFleet starts a management cluster without controllers or clusters. The caller must stop the fleet. It is not safe for
// concurrent use, because it changes the environment of this process.
func startFleet(ctx context.Context, p provider, o options) (*fleet, error) {
	ctx, cancel := context.WithCancel(ctx)
	f := &fleet{provider: p, options: o, cancel: cancel}
	if err := f.start(ctx); err != nil {
		return nil, errors.Join(fmt.Errorf("starting the management cluster: %w", err), f.stop())
	}
	return f, nil
}

func (f *fleet) start(ctx context.Context) (err error) {
	if f.dir, err = os.MkdirTemp("", "fleet-"); err != nil {
		return fmt.Errorf("creating a directory: %w", err)
	}
	if err := f.startAPIServer(); err != nil {
		return err
	}
	if f.etcd, err = clientv3.New(clientv3.Config{Endpoints: []string{f.env.EtcdURL()}, Logger: zap.NewNop()}); err != nil {
		return fmt.Errorf("connecting to etcd: %w", err)
	}
	if err := f.prepareManagers(ctx); err != nil {
		return err
	}
	var documents *discovery
	// The API server adds a new CRD to each of its discovery documents asynchronously.
	err = await(ctx, time.Minute, time.Second, func(ctx context.Context) (string, error) {
		if documents, err = readDiscovery(ctx, f.env.Config); err != nil {
			return "", err
		}
		for _, crd := range f.provider.workloadCRDs {
			if !strings.Contains(string(documents.aggregated["/apis"]), `"`+crd.Spec.Names.Plural+`"`) {
				return "CRD " + crd.Name + " to appear in discovery", nil
			}
		}
		return "", nil
	})
	if err != nil {
		return err
	}
	f.workloads, err = startWorkloads(ctx, f.provider, documents)
	return err
}

func (f *fleet) startAPIServer() error {
	var flags []envtest.Option
	var err error
	if f.audit, flags, err = newAuditLog(f.dir); err != nil {
		return err
	}
	// etcd and the API server inherit this soft limit. It leaves room for their live heap, but not for twice as much.
	limit := 1024 + f.options.clusters*(f.options.servers+f.options.workers+2)*4/10
	if err := os.Setenv("GOMEMLIMIT", fmt.Sprintf("%dMiB", limit)); err != nil {
		return fmt.Errorf("setting GOMEMLIMIT: %w", err)
	}
	flags = append(flags,
		envtest.WithCRDs(builder.GenericInfrastructureClusterCRD.DeepCopy(), builder.GenericInfrastructureMachineCRD.DeepCopy(),
			builder.GenericInfrastructureMachineTemplateCRD.DeepCopy()),
		envtest.WithClusterAPICRDs("bootstrap/kubeadm"), envtest.WithClusterAPICRDs("controlplane/kubeadm"),
		envtest.WithOnlyStorageVersions(), envtest.WithEtcdFlag("quota-backend-bytes", "8000000000"))
	for _, crd := range f.provider.workloadCRDs {
		flags = append(flags, envtest.WithCRDs(crd.DeepCopy()))
	}
	f.env, err = envtest.Start(flags...)
	return err
}

// prepareManagers writes the managers' kubeconfig and certificate, and creates the client for their diagnostics endpoints.
func (f *fleet) prepareManagers(ctx context.Context) error {
	certificate, key, err := cert.GenerateSelfSignedCertKey("127.0.0.1", nil, nil)
	if err != nil {
		return fmt.Errorf("generating the managers' certificate: %w", err)
	}
	if err := os.MkdirAll(filepath.Join(f.dir, certificateDir), 0o700); err != nil {
		return fmt.Errorf("creating a directory: %w", err)
	}
	for name, content := range map[string][]byte{"kubeconfig": f.env.KubeConfig, certificateDir + "/tls.crt": certificate, certificateDir + "/tls.key": key} {
		if err := os.WriteFile(filepath.Join(f.dir, name), content, 0o600); err != nil {
			return fmt.Errorf("writing %s: %w", name, err)
		}
	}
	account := &corev1.ServiceAccount{ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: "benchmark"}}
	binding := &rbacv1.ClusterRoleBinding{
		ObjectMeta: metav1.ObjectMeta{Name: account.Name},
		RoleRef:    rbacv1.RoleRef{APIGroup: rbacv1.GroupName, Kind: "ClusterRole", Name: "cluster-admin"},
		Subjects:   []rbacv1.Subject{{Kind: rbacv1.ServiceAccountKind, Namespace: namespace, Name: account.Name}},
	}
	for _, object := range []client.Object{account, binding} {
		if err := f.env.Client.Create(ctx, object); err != nil {
			return fmt.Errorf("creating the account that reads diagnostics: %w", err)
		}
	}
	request := &authenticationv1.TokenRequest{Spec: authenticationv1.TokenRequestSpec{ExpirationSeconds: new(int64(7 * 24 * 60 * 60))}}
	if err := f.env.Client.SubResource("token").Create(ctx, account, request); err != nil {
		return fmt.Errorf("requesting the token that reads diagnostics: %w", err)
	}
	roots := x509.NewCertPool()
	roots.AppendCertsFromPEM(certificate)
	f.diagnostics = &http.Client{Transport: transport.NewBearerAuthRoundTripper(request.Status.Token,
		&http.Transport{TLSClientConfig: &tls.Config{MinVersion: tls.VersionTLS12, RootCAs: roots}, ForceAttemptHTTP2: true})}
	return nil
}

// stop ends all processes of the fleet and deletes its data. It may be called more than once.
func (f *fleet) stop() error {
	f.stopProvider()
	f.cancel()
	var errs []error
	if f.etcd != nil {
		errs = append(errs, f.etcd.Close())
	}
	if f.env != nil {
		errs = append(errs, f.env.Stop())
	}
	f.etcd, f.env = nil, nil
	return errors.Join(append(errs, os.RemoveAll(f.dir))...)
}

func (f *fleet) size() int { return len(f.workloads.all()) }

// startProvider starts both processes of the provider. They are killed when ctx ends.
func (f *fleet) startProvider(ctx context.Context) error {
	f.workloads.resetMilestones()
	f.started = time.Now()
	for _, p := range f.provider.programs {
		if f.options.syncPeriod > 0 {
			p.args = append(slices.Clone(p.args), "--sync-period="+f.options.syncPeriod.String())
		}
		m, err := f.startManager(ctx, p)
		if err != nil {
			return err
		}
		f.managers = append(f.managers, m)
	}
	return nil
}

func (f *fleet) stopProvider() {
	for _, m := range f.managers {
		m.stop()
	}
	f.managers = nil
}

// checkRunning returns an error if a process of the provider has exited.
func (f *fleet) checkRunning() error {
	var errs []error
	for _, m := range f.managers {
		errs = append(errs, m.checkRunning())
	}
	return errors.Join(errs...)
}
