package main

import (
	"context"
	_ "embed"
	"fmt"
	"strings"

	"github.com/blang/semver/v4"

	"github.com/capk3s/capk3s/internal/spec/k3srelease"
)

//go:embed releases.md.tmpl
var releasesTemplate string

var reportedBy = map[k3srelease.Kind]string{
	k3srelease.Problem: "`SpecValid`, `validate` and `upgrade` warn",
	k3srelease.Advice:  "`validate` and `upgrade` warn",
	k3srelease.Change:  "`upgrade` warns",
}

func releasesPage(context.Context) (string, error) {
	table := []string{"| releases | each of them | remedy | check |", "|---|---|---|---|"}
	for _, fact := range k3srelease.Facts {
		releases := make([]string, len(fact.Releases))
		for i, r := range fact.Releases {
			releases[i] = describeRange(r)
		}
		effect, check := fact.Effect, reportedBy[fact.Kind]
		if fact.Source != 0 {
			effect += fmt.Sprintf(" ([#%[1]d](https://github.com/k3s-io/k3s/issues/%[1]d))", fact.Source)
		}
		if fact.Etcd != nil {
			check = "the rollout waits, and `upgrade` refuses"
		}
		table = append(table, "| "+strings.Join([]string{strings.Join(releases, ", "), effect, fact.Remedy, check}, " | ")+" |")
	}
	return strings.Replace(releasesTemplate, "{{table}}", strings.Join(table, "\n"), 1), nil
}

func describeRange(r k3srelease.Range) string {
	if r.Before == "" {
		return r.From + " and all newer"
	}
	last := semver.MustParse(r.Before)
	if last.Patch == 0 {
		return fmt.Sprintf("%s and newer 1.%d", r.From, last.Minor-1)
	}
	last.Patch--
	switch r.From {
	case "":
		return last.String() + " and all older"
	case last.String():
		return r.From
	}
	return r.From + " to " + last.String()
}
