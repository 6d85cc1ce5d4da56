//go:build linux

package environment

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"
)

// dockerSocket is the host path that the docker provider mounts.
const dockerSocket = "/var/run/docker.sock"

// podProcess returns a process that runs a pod from its image, as a kubelet would. Stopping the process removes the
// container; killing it does not.
func (e *Engine) podProcess(ctx context.Context, plan *podPlan) (*Process, error) {
	container := plan.container()
	if len(container.Command) > 0 {
		return nil, fmt.Errorf("the command %q is not supported: use the entry point of the image", container.Command)
	}
	security, err := e.securityFlags(ctx, plan.spec.SecurityContext, container)
	if err != nil {
		return nil, err
	}
	mounts, err := e.mountFlags(plan)
	if err != nil {
		return nil, err
	}
	args := slices.Concat([]string{
		"run", "--rm", "--name=" + plan.name, "--network=" + DockerNetwork, "--ip=" + plan.address.String(),
	}, security, mounts)
	for _, variable := range plan.environment {
		args = append(args, "--env="+variable)
	}
	args = slices.Concat(args, []string{container.Image}, plan.args)
	return &Process{path: filepath.Join(e.binaries, "docker"), args: args, env: e.variables()}, nil
}

// securityFlags translates the security contexts of a pod into flags of "docker run".
func (e *Engine) securityFlags(ctx context.Context, pod *corev1.PodSecurityContext, container *corev1.Container) ([]string, error) {
	shared, own := ptr.Deref(pod, corev1.PodSecurityContext{}), ptr.Deref(container.SecurityContext, corev1.SecurityContext{})
	if shared.RunAsUser != nil || shared.RunAsGroup != nil || own.RunAsUser != nil || own.RunAsGroup != nil {
		return nil, fmt.Errorf("runAsUser and runAsGroup are not supported: use the user of image %s", container.Image)
	}
	if ptr.Deref(own.RunAsNonRoot, ptr.Deref(shared.RunAsNonRoot, false)) {
		if err := e.checkNonRoot(ctx, container.Image); err != nil {
			return nil, err
		}
	}
	flags := []string{
		"--privileged=" + strconv.FormatBool(ptr.Deref(own.Privileged, false)),
		"--read-only=" + strconv.FormatBool(ptr.Deref(own.ReadOnlyRootFilesystem, false)),
		"--security-opt=no-new-privileges=" + strconv.FormatBool(!ptr.Deref(own.AllowPrivilegeEscalation, true)),
	}
	for _, capability := range ptr.Deref(own.Capabilities, corev1.Capabilities{}).Drop {
		flags = append(flags, "--cap-drop="+string(capability))
	}
	return flags, nil
}

// checkNonRoot pulls an image and makes the kubelet's check for runAsNonRoot: its user must be a number other than 0.
func (e *Engine) checkNonRoot(ctx context.Context, image string) error {
	if _, err := e.Docker(ctx, "pull", image); err != nil {
		return err
	}
	user, err := e.Docker(ctx, "image", "inspect", "--format={{.Config.User}}", image)
	if err != nil {
		return err
	}
	uid, _, _ := strings.Cut(user, ":")
	if number, err := strconv.Atoi(uid); err != nil || number == 0 {
		return fmt.Errorf("the pod has runAsNonRoot, but image %s has the user %q", image, user)
	}
	return nil
}

// mountFlags mounts the service account, the webhook's certificate and this engine's socket.
func (e *Engine) mountFlags(plan *podPlan) ([]string, error) {
	secrets := map[string]string{secretsFolder: plan.credentials}
	var flags []string
	for _, mount := range plan.container().VolumeMounts {
		// The API server has checked that the volume exists.
		volume := plan.spec.Volumes[slices.IndexFunc(plan.spec.Volumes, func(v corev1.Volume) bool { return v.Name == mount.Name })]
		switch {
		case volume.Secret != nil:
			secrets[mount.MountPath] = plan.certificate
		case volume.HostPath != nil && volume.HostPath.Path == dockerSocket:
			flags = append(flags, "--volume="+e.socket()+":"+mount.MountPath)
		default:
			return nil, fmt.Errorf("volume %s is not supported: only a webhook certificate and Docker's socket are", volume.Name)
		}
	}
	for target, dir := range secrets {
		files, err := os.ReadDir(dir)
		if err != nil {
			return nil, err
		}
		for _, file := range files {
			if err := os.Chmod(filepath.Join(dir, file.Name()), os.FileMode(corev1.SecretVolumeSourceDefaultMode)); err != nil {
				return nil, err
			}
		}
		flags = append(flags, "--volume="+dir+":"+target+":ro")
	}
	return flags, nil
}
