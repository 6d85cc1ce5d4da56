package isolation

import (
	"context"
	"testing"

	"github.com/stretchr/testify/assert"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// largeItems has objects of which only a few fit into a response.
type largeItems struct {
	client.Reader
	fit int64
}

func (l largeItems) ListRaw(_ context.Context, _ schema.GroupVersionKind, opts ...client.ListOption) ([]byte, error) {
	if (&client.ListOptions{}).ApplyOptions(opts).Limit > l.fit {
		return nil, ErrTooLarge
	}
	return []byte(`{"kind":"NodeList"}`), nil
}

func TestEachItem_HalvesAPageThatIsTooLarge(t *testing.T) {
	for fit, want := range map[int64]error{49: nil, 6: nil, 5: ErrTooLarge} {
		assert.Equal(t, want, EachItem(t.Context(), largeItems{fit: fit}, schema.GroupVersionKind{Kind: "Node"}, 50, func(*struct{}) error { return nil }), fit)
	}
}
