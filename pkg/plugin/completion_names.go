package plugin

import (
	"context"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/labels"
)

// completionTimeout limits each request, so that an unreachable management cluster does not block the shell.
const completionTimeout = 3 * time.Second

// completer turns a function that lists candidates into a shell completion function. It keeps the candidates that start with the
// typed text, and drops those that are already on the command line. If the management cluster is unreachable, there are no
// completions.
func (c *command) completer(candidates func(ctx context.Context, m *management, args []string, typed string) ([]string, error)) cobra.CompletionFunc {
	return func(cmd *cobra.Command, args []string, typed string) ([]string, cobra.ShellCompDirective) {
		c.access.timeout = completionTimeout
		m, err := c.access.connect()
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

// completeReferences completes NAME, KIND/NAME and KIND NAME, for Clusters and the given kinds.
func (c *command) completeReferences(kinds ...resourceKind) cobra.CompletionFunc {
	return c.completer(func(ctx context.Context, m *management, args []string, typed string) ([]string, error) {
		var word, prefix string
		var candidates []string
		if before, _, qualified := strings.Cut(typed, "/"); qualified {
			word, prefix = before, before+"/"
		} else if startsWithKind(append(slices.Clone(args), typed)) {
			word = args[0]
		} else {
			return m.kindsAndClusters(ctx, kinds)
		}
		k, _ := findKind(word)
		if k != kindCluster && !slices.Contains(kinds, k) {
			return nil, nil
		}
		references, err := m.listReferences(ctx, k, labels.Everything())
		for _, r := range references {
			candidates = append(candidates, prefix+r.name)
		}
		return candidates, err
	})
}

// kindsAndClusters returns the prefixes of the kinds, and the names of the Clusters. It offers the hosted kind only if a Cluster
// uses it, because the two control plane kinds begin with the same letters.
func (m *management) kindsAndClusters(ctx context.Context, kinds []resourceKind) ([]string, error) {
	clusters, err := m.listClusters(ctx, labels.Everything())
	var prefixes, names []string
	anyHosted := false
	for i := range clusters {
		names, anyHosted = append(names, clusters[i].Name), anyHosted || isHosted(&clusters[i])
	}
	for _, k := range kinds {
		if k != kindHosted || anyHosted {
			prefixes = append(prefixes, k.singular()+"/")
		}
	}
	return append(prefixes, names...), err
}

// completeTarget completes the arguments of a command that accepts one control plane.
func (c *command) completeTarget(cmd *cobra.Command, args []string, typed string) ([]string, cobra.ShellCompDirective) {
	if len(args) > 1 || len(args) == 1 && !startsWithKind([]string{args[0], typed}) {
		return nil, cobra.ShellCompDirectiveNoFileComp
	}
	return c.completeReferences(kindControlPlane, kindHosted)(cmd, args, typed)
}

func (c *command) completeContexts(_ *cobra.Command, _ []string, typed string) ([]string, cobra.ShellCompDirective) {
	config, err := c.access.clientConfig().RawConfig()
	if err != nil {
		cobra.CompErrorln(err.Error())
	}
	names := slices.Sorted(maps.Keys(config.Contexts))
	return slices.DeleteFunc(names, func(name string) bool { return !strings.HasPrefix(name, typed) }), cobra.ShellCompDirectiveNoFileComp
}

func (c *command) completeNamespaces(cmd *cobra.Command, _ []string, typed string) ([]string, cobra.ShellCompDirective) {
	// Do not pass the positional arguments to the completer. It filters them out of its suggestions, which would hide a namespace
	// that has the same name as the Cluster.
	return c.completer(func(ctx context.Context, m *management, _ []string, _ string) ([]string, error) {
		list := &corev1.NamespaceList{}
		err := m.List(ctx, list)
		var names []string
		for _, namespace := range list.Items {
			names = append(names, namespace.Name)
		}
		return names, err
	})(cmd, nil, typed)
}

// completeFlag registers the completion function for a flag of cmd.
func completeFlag(cmd *cobra.Command, flag string, complete cobra.CompletionFunc) {
	if err := cmd.RegisterFlagCompletionFunc(flag, complete); err != nil {
		panic(err) // Registration can fail only through a programming error.
	}
}
