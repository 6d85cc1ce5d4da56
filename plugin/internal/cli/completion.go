package cli

import (
	"context"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/labels"

	"github.com/capk3s/capk3s/plugin/internal/target"
)

// completionTimeout limits each request, so that an unreachable management cluster does not block the shell.
const completionTimeout = 3 * time.Second

// Completer turns a function that lists candidates into a shell completion function. It keeps the candidates that start with the
// typed text, and drops those that are already on the command line. If the management cluster is unreachable, there are no
// completions.
func (c *Env) Completer(candidates func(ctx context.Context, m *target.Management, args []string, typed string) ([]string, error)) cobra.CompletionFunc {
	return func(cmd *cobra.Command, args []string, typed string) ([]string, cobra.ShellCompDirective) {
		c.Access.Timeout = completionTimeout
		m, err := c.Access.Connect()
		if err == nil {
			err = m.PreferOwnNamespace(cmd.Context())
		}
		var all []string
		if err == nil {
			all, err = candidates(cmd.Context(), m, args, typed)
		}
		if err != nil {
			cobra.CompErrorln(err.Error())
		}
		all = slices.DeleteFunc(all, func(s string) bool { return !strings.HasPrefix(s, typed) || slices.Contains(args, s) })
		if len(all) == 1 && strings.HasSuffix(all[0], "/") {
			return all, cobra.ShellCompDirectiveNoFileComp | cobra.ShellCompDirectiveNoSpace
		}
		return all, cobra.ShellCompDirectiveNoFileComp
	}
}

// CompleteReferences completes NAME, KIND/NAME and KIND NAME, for Clusters and the given kinds.
func (c *Env) CompleteReferences(kinds ...target.Kind) cobra.CompletionFunc {
	return c.Completer(func(ctx context.Context, m *target.Management, args []string, typed string) ([]string, error) {
		var word, prefix string
		var candidates []string
		if before, _, qualified := strings.Cut(typed, "/"); qualified {
			word, prefix = before, before+"/"
		} else if target.StartsWithKind(append(slices.Clone(args), typed)) {
			word = args[0]
		} else {
			return kindsAndClusters(ctx, m, kinds)
		}
		k, _ := target.FindKind(word)
		if k != target.KindCluster && !slices.Contains(kinds, k) {
			return nil, nil
		}
		references, err := m.ListReferences(ctx, k, labels.Everything())
		for _, r := range references {
			candidates = append(candidates, prefix+r.Name)
		}
		return candidates, err
	})
}

// kindsAndClusters returns the prefixes of the kinds, and the names of the Clusters. It offers the hosted kind only if a Cluster
// uses it, because the two control plane kinds begin with the same letters.
func kindsAndClusters(ctx context.Context, m *target.Management, kinds []target.Kind) ([]string, error) {
	clusters, err := m.ListClusters(ctx, labels.Everything())
	var prefixes, names []string
	anyHosted := false
	for i := range clusters {
		names, anyHosted = append(names, clusters[i].Name), anyHosted || target.IsHosted(&clusters[i])
	}
	for _, k := range kinds {
		if k != target.KindHosted || anyHosted {
			prefixes = append(prefixes, k.Singular()+"/")
		}
	}
	return append(prefixes, names...), err
}

// CompleteTarget completes the arguments of a command that accepts one control plane.
func (c *Env) CompleteTarget(cmd *cobra.Command, args []string, typed string) ([]string, cobra.ShellCompDirective) {
	if len(args) > 1 || len(args) == 1 && !target.StartsWithKind([]string{args[0], typed}) {
		return nil, cobra.ShellCompDirectiveNoFileComp
	}
	return c.CompleteReferences(target.KindControlPlane, target.KindHosted)(cmd, args, typed)
}

// CompleteContexts completes the name of a kubeconfig context.
func (c *Env) CompleteContexts(_ *cobra.Command, _ []string, typed string) ([]string, cobra.ShellCompDirective) {
	selected, err := c.Access.ClientConfig()
	if err != nil {
		cobra.CompErrorln(err.Error())
		return nil, cobra.ShellCompDirectiveNoFileComp
	}
	config, err := selected.RawConfig()
	if err != nil {
		cobra.CompErrorln(err.Error())
	}
	names := slices.Sorted(maps.Keys(config.Contexts))
	return slices.DeleteFunc(names, func(name string) bool { return !strings.HasPrefix(name, typed) }), cobra.ShellCompDirectiveNoFileComp
}

// CompleteNamespaces completes the name of a namespace.
func (c *Env) CompleteNamespaces(cmd *cobra.Command, _ []string, typed string) ([]string, cobra.ShellCompDirective) {
	// Do not pass the positional arguments to the completer. It filters them out of its suggestions, which would hide a namespace
	// that has the same name as the Cluster.
	return c.Completer(func(ctx context.Context, m *target.Management, _ []string, _ string) ([]string, error) {
		list := &corev1.NamespaceList{}
		err := m.List(ctx, list)
		var names []string
		for _, namespace := range list.Items {
			names = append(names, namespace.Name)
		}
		return names, err
	})(cmd, nil, typed)
}

// CompleteFlag registers the completion function for a flag of cmd.
func CompleteFlag(cmd *cobra.Command, flag string, complete cobra.CompletionFunc) {
	if err := cmd.RegisterFlagCompletionFunc(flag, complete); err != nil {
		panic(err) // Registration can fail only through a programming error.
	}
}
