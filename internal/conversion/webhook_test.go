package conversion

import (
	"encoding/json"
	"io"
	"net/http"
	"net/http/httptest"
	"runtime/debug"
	"runtime/metrics"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	"github.com/capk3s/capk3s/internal/webhooklimit"
)

func controlPlaneJSON(version, spec string) string {
	return `{"apiVersion":"controlplane.cluster.x-k8s.io/` + version + `","kind":"KThreesControlPlane","metadata":{"name":"a"},"spec":` + spec + `}`
}

// post sends a review without holding all of it in memory.
func post(w http.ResponseWriter, version string, objects ...string) {
	opening := `{"apiVersion":"apiextensions.k8s.io/v1","request":{"uid":"1","desiredAPIVersion":"controlplane.cluster.x-k8s.io/` + version + `","objects":[`
	parts := []io.Reader{strings.NewReader(opening)}
	for _, object := range objects {
		parts = append(parts, strings.NewReader(object), strings.NewReader(","))
	}
	parts[len(parts)-1] = strings.NewReader("]}}")
	(&webhooklimit.Limits{}).Handler(Webhook()).ServeHTTP(w, httptest.NewRequest(http.MethodPost, Path, io.MultiReader(parts...)))
}

func TestWebhook_ConvertsAListWithAnUndecodableValue(t *testing.T) {
	response, review := httptest.NewRecorder(), apiextensionsv1.ConversionReview{}
	post(response, "v1beta2", controlPlaneJSON(hub, `{"replicas":3,"rollout":{"after":"2026-12-17T21:00:00z"}}`), controlPlaneJSON(hub, `{"replicas":5}`))
	require.NoError(t, json.Unmarshal(response.Body.Bytes(), &review))
	require.Equal(t, metav1.Status{Status: metav1.StatusSuccess}, review.Response.Result)
	assert.Contains(t, string(review.Response.ConvertedObjects[0].Raw), `"replicas":3`)
	assert.Contains(t, string(review.Response.ConvertedObjects[1].Raw), `"replicas":5`)
}

func TestWebhook_RefusesAnObjectThatEtcdCouldNotStore(t *testing.T) {
	for _, size := range []int{2 << 20, 20 << 20} {
		response := httptest.NewRecorder()
		post(response, "v1beta3", controlPlaneJSON(hub, `{"a":[`+strings.Repeat("{},", size/3)+`{}]}`))
		assert.True(t, strings.Contains(response.Body.String(), "too large to decode"), "%.200s", response.Body)
	}
}

// firstBytes keeps the start of a response, which has its result.
type firstBytes struct{ *httptest.ResponseRecorder }

func (w firstBytes) Write(p []byte) (int, error) {
	w.Body.Write(p[:min(len(p), 300-w.Body.Len())])
	return len(p), nil
}

// Each request has the largest permitted size, and ends with an object of the largest size that etcd stores.
func BenchmarkWebhook_WorstRequest(b *testing.B) {
	defer debug.SetGCPercent(debug.SetGCPercent(50)) // The operator's default.
	fill := func(item string) string { return "[" + strings.Repeat(item+",", 1590<<10/(len(item)+1)) + item + "]" }
	kubelet := func(value string) string { return `{"agentConfig":{"kubeletConfiguration":{"a":` + value + `}}}` }
	text := controlPlaneJSON("v1beta3", `{"version":"`+strings.Repeat("x", 1<<20)+`"}`)
	for name, config := range map[string]string{
		"empty files":    `{"files":` + fill("{}") + `}`,
		"nested objects": kubelet(fill(strings.Repeat(`{"":`, 200) + "1" + strings.Repeat("}", 200))),
		"nested lists":   kubelet(fill(strings.Repeat("[", 200) + strings.Repeat("]", 200))),
		"depth":          kubelet(strings.Repeat(`{"a":`, 9000) + "1" + strings.Repeat("}", 9000)),
	} {
		objects := append(slices.Repeat([]string{text}, 126), controlPlaneJSON("v1beta3", `{"kthreesConfigSpec":`+config+`}`))
		for _, version := range []string{hub, "v1beta2"} {
			b.Run(name+" to "+version, func(b *testing.B) {
				for b.Loop() {
					response := firstBytes{httptest.NewRecorder()}
					peak := peakMemory(func() { post(response, version, objects...) }) >> 20
					b.ReportMetric(float64(peak), "peak-MiB")
					assert.Less(b, peak, uint64(900), "the operator itself must also fit into 1 GiB")
					assert.Contains(b, response.Body.String(), metav1.StatusSuccess)
				}
			})
		}
	}
}

// peakMemory returns the most memory that the Go runtime held during a call.
func peakMemory(call func()) (peak uint64) {
	debug.FreeOSMemory()
	done := make(chan struct{})
	go func() {
		defer close(done)
		call()
	}()
	samples := []metrics.Sample{{Name: "/memory/classes/total:bytes"}, {Name: "/memory/classes/heap/released:bytes"}}
	for {
		metrics.Read(samples)
		peak = max(peak, samples[0].Value.Uint64()-samples[1].Value.Uint64())
		select {
		case <-done:
			return peak
		case <-time.After(time.Millisecond):
		}
	}
}

func FuzzConvert_StoredObject(f *testing.F) {
	annotations := []string{
		"null",
		`{"v1beta2":[{"path":["spec","kthreesConfigSpec","files","-1:"]}]}`,
		`{"v1beta4":[{"path":["spec","replicas"],"original":"a"}]}`,
	}
	for _, annotation := range annotations {
		f.Add(`{"kthreesConfigSpec":{"files":[{"path":"/a"}]},"rollout":{"after":"2026-12-17T21:00:00z"},"rolloutAfter":"9999-12-31T23:59:59-01:00"}`, annotation)
	}
	f.Fuzz(func(t *testing.T, spec, annotation string) {
		for from, to := range map[string]string{hub: "v1beta2", "v1beta2": hub, "v1beta1": "v1beta2"} {
			object := &unstructured.Unstructured{}
			if !json.Valid([]byte(spec)) || object.UnmarshalJSON([]byte(controlPlaneJSON(from, spec))) != nil {
				return
			}
			object.SetAnnotations(map[string]string{bootstrapv1.ConversionAnnotation: annotation})
			_, err := Convert(object, to)
			require.NoError(t, err)
		}
	})
}
