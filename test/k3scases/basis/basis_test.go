package basis

import (
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func scanSuite(t *testing.T) *scan {
	t.Helper()
	sources := map[string]string{}
	for _, pattern := range []string{"../*.go", "../../k3s/conformance/*.go"} {
		paths, err := filepath.Glob(pattern)
		require.NoError(t, err)
		require.NotEmpty(t, paths, pattern)
		for _, path := range paths {
			source, err := os.ReadFile(path)
			require.NoError(t, err)
			sources[path] = string(source)
		}
	}
	return scanSources(t, sources)
}

func TestCases_AreAllMarked(t *testing.T) {
	s := scanSuite(t)
	assert.Empty(t, s.problems)
	assert.Greater(t, len(s.cases), 60, "the scan must find the suite")
}

func TestDocs_ListTheFeaturesThatDependOnDerivedCases(t *testing.T) {
	names, files := map[string][]string{}, map[string][]string{}
	for _, c := range scanSuite(t).cases {
		if c.feature != "" {
			names[c.feature] = append(names[c.feature], c.name)
			files[c.feature] = append(files[c.feature], c.files...)
		}
	}
	cell := func(values []string) string {
		return "`" + strings.Join(slices.Compact(slices.Sorted(slices.Values(values))), "`, `") + "`"
	}
	const header = "| feature | derived cases | source |\n|---|---|---|\n"
	var want []string
	for _, feature := range slices.Sorted(maps.Keys(names)) {
		want = append(want, fmt.Sprintf("| %s | %s | %s |", feature, cell(names[feature]), cell(files[feature])))
	}

	page, err := os.ReadFile("../README.md")
	require.NoError(t, err)
	_, table, found := strings.Cut(string(page), header)
	require.True(t, found, "the page has no table with the header\n%s", header)
	table, _, _ = strings.Cut(table, "\n\n")
	if rows := strings.Join(want, "\n"); strings.TrimSpace(table) != rows {
		t.Errorf("The table in test/k3scases/README.md differs from the marks. Replace its rows with:\n%s", rows)
	}
}

func TestScan_ReportsUnmarkedCases(t *testing.T) {
	const marked = `basis.Run(t, "a", basis.Observed(basis.Probe, "fact"), func(t *testing.T) { helper(t) }); `
	for name, tc := range map[string]struct{ body, want string }{
		"marked":                {marked, ""},
		"no case":               {``, "TestX has no marked case"},
		"plain subtest":         {marked + `t.Run("b", helper)`, "subtest without a mark"},
		"assertion in a helper": {marked + `helper(t)`, "assert.True outside a marked case"},
		"row outside a case":    {marked + `basis.Row(t, "b", helper)`, "basis.Row outside a marked case"},
		"zero mark":             {`basis.Run(t, "a", basis.Mark{}, helper)`, "the mark must be a call"},
		"no fact":               {`basis.Run(t, "a", basis.Observed(basis.Probe, ""), helper)`, "non-empty string literal"},
		"no source file":        {`basis.Run(t, "a", basis.Derived("feature"), helper)`, "must name source files"},
		"vague source":          {`basis.Run(t, "a", basis.Derived("feature", "the source"), helper)`, "must name source files"},
	} {
		t.Run(name, func(t *testing.T) {
			source := "package p\nfunc helper(t *testing.T) { assert.True(t, true) }\nfunc TestX(t *testing.T) { " + tc.body + " }"
			problems := scanSources(t, map[string]string{"x_test.go": source}).problems
			if tc.want == "" {
				assert.Empty(t, problems)
				return
			}
			require.Len(t, problems, 1)
			assert.Contains(t, problems[0], tc.want)
		})
	}
}
