//go:build linux

package environment

import (
	"context"
	"errors"
	"fmt"
	"net"
	"net/netip"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	authenticationv1 "k8s.io/api/authentication/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
	"k8s.io/apimachinery/pkg/util/uuid"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/capk3s/capk3s/test/programs"
)

// Pods is the part of Subnet that pods get their addresses from.
var Pods = netip.MustParsePrefix("10.213.254.0/24")

// imagePrograms are the test programs that stand for images.
var imagePrograms = map[string]string{operatorImage: "capk3s-manager"}

// secretsFolder is where a pod finds the credentials of its service account.
const secretsFolder = "/var/run/secrets/kubernetes.io/serviceaccount"

// Pod is the one pod of a Deployment. In place of a kubelet, the environment runs it with a network of its own, and with
// the arguments, environment, probes and service account of the Deployment. It is a container if the management cluster
// has a Docker Engine and no program stands for the image, and a process otherwise.
type Pod struct {
	*Process
	// Address of the pod.
	Address netip.Addr
	// User is what the API server calls its service account.
	User string
	// Container is the name of its container, if it has one.
	Container string
}

// podPlan is what a process or a container needs to run a pod.
type podPlan struct {
	// name is unique in the environment.
	name    string
	address netip.Addr
	spec    corev1.PodSpec
	// args are all arguments of the container, environment its variables as NAME=VALUE.
	args, environment []string
	// credentials is the directory with the service account's token.
	credentials string
	// certificate is the directory with the webhook's certificate. It is empty if the pod has no webhook.
	certificate string
}

func (p *podPlan) container() *corev1.Container { return &p.spec.Containers[0] }

// startPod runs a Deployment's pod and waits for its probes. Further arguments
// come after those of the Deployment.
func (m *Management) startPod(ctx context.Context, key client.ObjectKey, more []string) (*Pod, error) {
	pod, err := m.newPod(ctx, key, more)
	if err != nil {
		return nil, fmt.Errorf("running Deployment %s: %w", key.Name, err)
	}
	return pod, m.launch(ctx, pod.Process)
}

func (m *Management) newPod(ctx context.Context, key client.ObjectKey, more []string) (*Pod, error) {
	deployment := &appsv1.Deployment{}
	err := m.Client.Get(ctx, key, deployment)
	if err != nil {
		return nil, err
	}
	spec := deployment.Spec.Template.Spec
	if len(spec.Containers) != 1 || len(spec.InitContainers) > 0 {
		return nil, errors.New("only pods with one container can be run")
	}
	container := &spec.Containers[0]
	pod := &Pod{Address: m.env.nextPodAddress(), User: "system:serviceaccount:" + key.Namespace + ":" + spec.ServiceAccountName}
	plan := &podPlan{name: "pod_" + m.options.Name + "_" + key.Name, address: pod.Address, spec: spec, args: slices.Concat(container.Args, more)}
	if plan.environment, err = m.podEnvironment(key, container, pod); err != nil {
		return nil, err
	}
	if plan.credentials, err = m.mountServiceAccount(ctx, key.Namespace, spec.ServiceAccountName); err != nil {
		return nil, err
	}
	// Release v0.1.0 has no webhook.
	if len(spec.Volumes) > 0 {
		if plan.certificate, err = m.serveWebhook(ctx, netip.AddrPortFrom(pod.Address, 9443), deployment); err != nil {
			return nil, err
		}
	}
	newProcess := m.podProcess
	if _, err := m.programOf(container); err != nil && m.options.Docker != nil {
		newProcess, pod.Container = m.options.Docker.podProcess, plan.name
	}
	if pod.Process, err = newProcess(ctx, plan); err != nil {
		return nil, err
	}
	pod.Name, pod.restarts = key.Name, true
	pod.ready = func(ctx context.Context) error {
		return errors.Join(probe(ctx, pod, container, container.ReadinessProbe), probe(ctx, pod, container, container.LivenessProbe))
	}
	return pod, nil
}

// podProcess returns a process that runs the binary that stands for the pod's image.
func (m *Management) podProcess(ctx context.Context, plan *podPlan) (*Process, error) {
	if len(plan.spec.Volumes) > 1 {
		return nil, errors.New("a process can have no volume besides a webhook certificate")
	}
	program, err := m.programOf(plan.container())
	if err != nil {
		return nil, err
	}
	if err := makePodNetwork(ctx, plan.name, plan.address); err != nil {
		return nil, err
	}
	ip, err := exec.LookPath("ip")
	if err != nil {
		return nil, err
	}
	// Each step replaces the one before, so that the process stays the same.
	args := slices.Concat([]string{
		"netns", "exec", plan.name,
		"sh", "-c", `mount --bind "$0" ` + secretsFolder + ` && exec env -i "$@"`, plan.credentials,
	}, plan.environment, []string{program}, plan.args)
	if plan.certificate != "" {
		args = append(args, "--webhook-cert-dir="+plan.certificate)
	}
	return &Process{path: ip, args: args}, nil
}

// programOf finds the program that stands for a container's image.
func (m *Management) programOf(container *corev1.Container) (string, error) {
	if path := m.options.Images[container.Image]; path != "" {
		return path, nil
	}
	if released := m.options.Release; released != nil && container.Image == operatorImage+":"+released.Version {
		return released.Operator, nil
	}
	image, _, _ := strings.Cut(container.Image, ":")
	name, found := imagePrograms[image]
	if !found || len(container.Command) > 0 {
		return "", fmt.Errorf("there is no program for image %s with command %q", container.Image, container.Command)
	}
	return programs.Find(name)
}

// podEnvironment is what a kubelet sets for a container, as NAME=VALUE.
func (m *Management) podEnvironment(key client.ObjectKey, container *corev1.Container, pod *Pod) ([]string, error) {
	host, port, err := net.SplitHostPort(strings.TrimPrefix(m.apiURL(), "https://"))
	if err != nil {
		return nil, err
	}
	fields := map[string]string{
		"metadata.namespace": key.Namespace, "metadata.name": key.Name + "-0",
		"metadata.uid": string(uuid.NewUUID()), "status.podIP": pod.Address.String(),
	}
	environment := []string{"KUBERNETES_SERVICE_HOST=" + host, "KUBERNETES_SERVICE_PORT=" + port, "HOSTNAME=" + key.Name + "-0"}
	for _, variable := range container.Env {
		value := variable.Value
		if variable.ValueFrom != nil {
			var known bool
			if variable.ValueFrom.FieldRef != nil {
				value, known = fields[variable.ValueFrom.FieldRef.FieldPath]
			}
			if !known {
				return nil, fmt.Errorf("the source of variable %s isn't known", variable.Name)
			}
		}
		environment = append(environment, variable.Name+"="+value)
	}
	return environment, nil
}

// mountServiceAccount writes the credentials of a service account into a folder.
func (m *Management) mountServiceAccount(ctx context.Context, namespace, name string) (string, error) {
	token, err := m.serviceAccountToken(ctx, namespace, name)
	if err != nil {
		return "", err
	}
	if err := os.MkdirAll(secretsFolder, 0o755); err != nil {
		return "", fmt.Errorf("making the folder of service account %s: %w", name, err)
	}
	folder := m.path(filepath.Join("serviceaccounts", namespace, name))
	return folder, writeFiles(folder, map[string][]byte{"token": []byte(token), "ca.crt": m.ca.pem, "namespace": []byte(namespace)})
}

// serviceAccountToken asks for a token that outlives any test.
func (m *Management) serviceAccountToken(ctx context.Context, namespace, name string) (string, error) {
	account := &corev1.ServiceAccount{Namespace: namespace, Name: name}
	request := &authenticationv1.TokenRequest{Spec: authenticationv1.TokenRequestSpec{ExpirationSeconds: new(int64(86400))}}
	if err := m.Client.SubResource("token").Create(ctx, account, request); err != nil {
		return "", fmt.Errorf("asking for a token of service account %s: %w", name, err)
	}
	return request.Status.Token, nil
}

func (w *Env) nextPodAddress() netip.Addr {
	address := Pods.Addr().As4()
	address[3] = byte(w.pods.Add(1))
	return netip.AddrFrom4(address)
}

// makePodNetwork makes a network namespace that is plugged into the bridge, or
// makes it again.
func makePodNetwork(ctx context.Context, name string, address netip.Addr) error {
	_ = exec.CommandContext(ctx, "ip", "netns", "delete", name).Run() // of the pod's last run
	octets := address.As4()
	port := "p" + strconv.Itoa(int(octets[3]))
	return ip(ctx,
		"netns add "+name,
		fmt.Sprintf("link add %s type veth peer name eth0 netns %s", port, name),
		fmt.Sprintf("link set %s master %s up", port, Bridge),
		fmt.Sprintf("-n %s link set lo up", name),
		fmt.Sprintf("-n %s address add %s/%d dev eth0", name, address, Subnet.Bits()),
		fmt.Sprintf("-n %s link set eth0 up", name),
	)
}

// probe is nil if the pod's answer is what the probe waits for.
func probe(ctx context.Context, pod *Pod, container *corev1.Container, probe *corev1.Probe) error {
	if probe == nil {
		return nil
	}
	if probe.HTTPGet == nil {
		return errors.New("only HTTP probes can be run")
	}
	port := probe.HTTPGet.Port.IntVal
	for _, named := range container.Ports {
		if probe.HTTPGet.Port.Type == intstr.String && named.Name == probe.HTTPGet.Port.StrVal {
			port = named.ContainerPort
		}
	}
	return getOK(ctx, fmt.Sprintf("http://%s:%d%s", pod.Address, port, probe.HTTPGet.Path))
}
