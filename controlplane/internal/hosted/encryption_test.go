package hosted

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/initialization"
)

func TestReadEncryption_ExistingClustersKeepTheirSetting(t *testing.T) {
	const on, off = `{"enabled":true}`, `{"enabled":false}`
	starting := &initialization.Record{Time: created}
	for name, tc := range map[string]struct {
		record           *initialization.Record
		recorded, config string
		field            *bool
		want, refused    bool
	}{
		"created by a release":           {config: "token: t"},
		"moved from a release":           {},
		"encrypted by a release":         {field: new(true), want: true},
		"starting under a release":       {record: starting},
		"recorded":                       {recorded: on, want: true},
		"true with unencrypted data":     {recorded: off, field: new(true), refused: true},
		"true before the first record":   {config: "token: t", field: new(true), refused: true},
		"false with encrypted data":      {recorded: on, field: new(false), want: true, refused: true},
		"true after the server's start":  {record: starting, recorded: off, field: new(true), refused: true},
		"true corrects an assumption":    {record: starting, recorded: `{"assumed":true}`, field: new(true), want: true},
		"true after a proven assumption": {recorded: `{"assumed":true}`, field: new(true), refused: true},
	} {
		t.Run(name, func(t *testing.T) {
			s := running(t, 1)
			if tc.record != nil {
				s.record = tc.record
			}
			s.controlPlane.Annotations[controlplanev1.SecretsEncryptionAnnotation] = tc.recorded
			s.spec().ServerConfig.SecretsEncryption = tc.field
			var err error
			s.encryption, err = (&Reconciler{}).readEncryption(t.Context(), s, map[string][]byte{"config.yaml": []byte(tc.config)})
			require.NoError(t, err)
			assert.Equal(t, tc.want, s.encryption.Enabled)
			s.replan(t)
			assert.Equal(t, tc.refused, s.config.invalid() != nil)
			if !tc.refused {
				assert.Equal(t, tc.want, s.config.Config["secrets-encryption"] == true)
			}
		})
	}
}
