package rotation

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestCompare_PrefersTheLaterRecord(t *testing.T) {
	in := inputIn(staging, staged)
	earlier := *Decide(in).Record
	in.Record, in.Now = earlier, now.Add(-time.Hour)
	succeeded("reencrypt")(&in)
	first, err := earlier.Annotation()
	require.NoError(t, err)
	second, err := Decide(in).Record.Annotation()
	require.NoError(t, err)

	assert.Positive(t, Compare(second, first), "although the clock went back")
	assert.Positive(t, Compare(first, ""))
	assert.Positive(t, Compare(first, "{invalid"))
	assert.NotContains(t, first, "5ec2e7")
}

func TestMayMislabel_CoversOnlyTheReencryption(t *testing.T) {
	in := inputIn(staging, staged)
	assert.False(t, in.Record.MayMislabel(now))
	in.Record = *Decide(in).Record
	assert.False(t, in.Record.MayMislabel(now.Add(-time.Second)))
	assert.True(t, in.Record.MayMislabel(now.Add(time.Hour)))

	in.Now = now.Add(time.Minute)
	succeeded("reencrypt")(&in)
	in.Record = *Decide(in).Record
	assert.True(t, in.Record.MayMislabel(in.Now))
	assert.False(t, in.Record.MayMislabel(in.Now.Add(time.Second)))
}
