package inplace

import (
	"encoding/json"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
)

func TestSettings_RecordOnlyChangedFilesAndRestoreTheList(t *testing.T) {
	current := []bootstrapv1.File{{Path: "/a", Content: "unchanged"}, {Path: "/a", Content: "appended"}, {Path: "/b", Content: "1"}, {Path: "/c"}}
	for _, desired := range [][]bootstrapv1.File{nil, {{Path: "/b", Content: "2"}, current[0], current[1], {Path: "/d"}}} {
		var settings, read Settings
		settings.SetFiles(current, desired)
		stored, err := json.Marshal(settings)
		require.NoError(t, err)
		assert.NotContains(t, string(stored), "unchanged")
		require.NoError(t, json.Unmarshal(stored, &read))
		assert.Equal(t, desired, read.Apply(&bootstrapv1.KThreesConfigSpec{Files: current}).Files)
	}
	assert.Equal(t, current, (&Settings{}).Apply(&bootstrapv1.KThreesConfigSpec{Files: current}).Files, "a record of v0.8.0 keeps the files")
}
