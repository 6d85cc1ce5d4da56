package up

import (
	"context"
	"fmt"
	"time"

	"github.com/spf13/cobra"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/client-go/tools/clientcmd"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/plugin/internal/cli"
	"github.com/capk3s/capk3s/plugin/internal/command/backup"
	"github.com/capk3s/capk3s/plugin/internal/target"
	"github.com/capk3s/capk3s/plugin/internal/up/files"
)

// verificationTimeout limits the wait for the operator to verify the token after a rotation.
const verificationTimeout = 2 * time.Minute

// BackupAfterRotation returns a backup for one command. It runs "up NAME" if the working directory has the cluster's files.
func BackupAfterRotation(c *cli.Env, release string) cli.BackupAfterRotation {
	return &rotationBackup{env: c, release: release}
}

type rotationBackup struct {
	systems
	env     *cli.Env
	release string
	vault   backup.Vault
}

// AddFlags implements [cli.BackupAfterRotation].
func (b *rotationBackup) AddFlags(cmd *cobra.Command) {
	b.vault.AddFlags(cmd)
	b.vault.AddRecipientFlags(cmd)
}

// Prepare implements [cli.BackupAfterRotation]. A script that names no key gets no prompt and no error.
func (b *rotationBackup) Prepare(ctx context.Context, cmd *cobra.Command, s *target.Scope) (func(context.Context) error, error) {
	directory := &files.Directory{Path: b.directory, Name: s.Cluster.Name, Vault: &b.vault}
	newest, err := directory.NewestBackup()
	isOwnDirectory := err == nil && newest != "" && isDirectoryOf(ctx, directory, s)
	skipsPrompts, _ := cmd.Flags().GetBool("yes") // Both rotations have that flag.
	mayPrompt := isOwnDirectory && !skipsPrompts && cli.IsInteractive(cmd) && backup.HasPassphrase(newest)
	switch {
	case !isOwnDirectory && b.vault.HasFlags():
		return nil, fmt.Errorf("nothing was changed, because this directory does not have the files that clusterctl k3s up wrote for cluster %s. "+
			"Use that directory, or remove the flags for the backup's key", s.Cluster.Name)
	case !b.vault.HasFlags() && !mayPrompt:
		return nil, nil
	}
	err = b.vault.Load(cmd.InOrStdin())
	if err == nil && !b.vault.IsWriteOnly() {
		_, err = directory.ReadBackup(ctx, newest, cmd.ErrOrStderr())
	}
	if err != nil {
		return nil, fmt.Errorf("nothing was changed, because the backup after the rotation would fail: %w", err)
	}
	return func(ctx context.Context) error {
		if err := b.write(ctx, cmd, s); err != nil {
			return fmt.Errorf("the rotation is complete, but its backup has failed. Run clusterctl k3s up %s soon, because older backups lack the new keys: %w",
				s.Cluster.Name, err)
		}
		return nil
	}, nil
}

// isDirectoryOf reports whether a cluster is from "up", and the directory has its kubeconfig. A different cluster can have the same name.
func isDirectoryOf(ctx context.Context, directory *files.Directory, s *target.Scope) bool {
	config, err := clientcmd.BuildConfigFromFlags("", directory.KubeconfigFile())
	if err != nil {
		return false
	}
	hasSameServer := config.Host == s.Client.Host || config.Host == k3s.EndpointOf(s.Cluster).URL()
	keySecret := client.ObjectKey{Namespace: s.Cluster.Namespace, Name: target.SSHKeySecretName(s.Cluster.Name)}
	return hasSameServer && s.ManagesItself(ctx) && s.Client.Get(ctx, keySecret, &corev1.Secret{}) == nil
}

// write prints only to the standard error, so that the rotation's JSON stays one document.
func (b *rotationBackup) write(ctx context.Context, rotation *cobra.Command, s *target.Scope) error {
	// After a timeout, the backup still saves the keys, and reports the token.
	_ = wait.PollUntilContextTimeout(ctx, cli.PollInterval, verificationTimeout, true, func(ctx context.Context) (bool, error) {
		return backup.VerifiedTokenHash(ctx, s) != "", nil
	})
	r := &run{systems: b.systems, release: b.release}
	cmd := r.command(&cli.Env{Program: b.env.Program, Access: target.Access{Namespace: s.Cluster.Namespace}, Out: rotation.ErrOrStderr(), Now: b.env.Now})
	r.vault = b.vault // The definition of the flags has reset it.
	cmd.SetContext(ctx)
	cmd.SetIn(rotation.InOrStdin())
	cmd.SetErr(rotation.ErrOrStderr())
	return cmd.RunE(cmd, []string{s.Cluster.Name})
}
