package up

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestHostList_TakesEveryHostOfAFile(t *testing.T) {
	t.Parallel()
	for _, value := range []string{
		"pi1,a=admin@pi2,pi3", `"pi1","a=admin@pi2", pi3,`, "pi1 a=admin@pi2\tpi3", "pi1\na=admin@pi2\npi3\n", "pi1\ra=admin@pi2\rpi3",
		"\ufeff# servers\r\npi1\r\n\r\na=admin@pi2 # r\xe4ck 2\r\n#pi4\r\npi3\r", "\xff\xfepi1\r\na=admin@pi2\u00a0\r\npi3",
	} {
		var hosts hostList
		require.NoError(t, hosts.Set(value))
		assert.Equal(t, hostList{"pi1", "a=admin@pi2", "pi3"}, hosts, "%q", value)
	}
}
