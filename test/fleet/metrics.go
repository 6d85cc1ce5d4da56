package main

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"net/http"
	"strings"

	dto "github.com/prometheus/client_model/go"
	"github.com/prometheus/common/expfmt"
	"github.com/prometheus/common/model"
)

// counters are read from the metrics of a provider's processes. They start at zero when the provider starts.
type counters struct {
	// reconciles counts the reconciles of each process' main controller, and failures those that returned an error.
	reconciles [2]int
	failures   int
	// reads counts the GET requests to the management cluster. A watch is one read.
	reads int
	// pending is the number of objects that are queued or being reconciled.
	pending int
}

// readCounters scrapes both processes. A scrape costs a process CPU and memory for each cluster, so call it sparingly.
func (f *fleet) readCounters(ctx context.Context) (counters, error) {
	var c counters
	apiServer := strings.Trim(strings.TrimPrefix(f.env.Config.Host, "https://"), "/")
	for i, m := range f.managers {
		metrics, err := m.scrape(ctx)
		if err != nil {
			return counters{}, errors.Join(m.checkRunning(), err)
		}
		// Cluster API's controllers postpone some requests without reconciling. Only controller-runtime counts those.
		reconciles := metrics.series("capi_reconcile_total").with("controller", m.controller)
		if len(reconciles) == 0 {
			reconciles = metrics.series("controller_runtime_reconcile_total").with("controller", m.controller)
		}
		c.reconciles[i] = reconciles.sum()
		c.failures += reconciles.with("result", "error").sum()
		c.reads += metrics.series("rest_client_requests_total").with("host", apiServer).with("method", http.MethodGet).sum()
		for _, name := range []string{"workqueue_depth", "controller_runtime_active_workers"} {
			c.pending += metrics.series(name).with("controller", m.controller).sum()
		}
	}
	return c, nil
}

type families map[string]*dto.MetricFamily

func (m *manager) scrape(ctx context.Context) (families, error) {
	ctx, cancel := context.WithTimeout(ctx, requestTimeout)
	defer cancel()
	body, err := get(ctx, m.client, m.diagnostics+"/metrics")
	if err != nil {
		return nil, fmt.Errorf("reading the metrics of %s: %w", m.name, err)
	}
	parser := expfmt.NewTextParser(model.UTF8Validation)
	metrics, err := parser.TextToMetricFamilies(bytes.NewReader(body))
	if err != nil {
		return nil, fmt.Errorf("parsing the metrics of %s: %w", m.name, err)
	}
	return metrics, nil
}

func (f families) series(name string) series { return f[name].GetMetric() }

// series are the counters or gauges of one metric.
type series []*dto.Metric

func (s series) with(name, value string) series {
	var matching series
	for _, metric := range s {
		for _, label := range metric.GetLabel() {
			if label.GetName() == name && label.GetValue() == value {
				matching = append(matching, metric)
			}
		}
	}
	return matching
}

func (s series) sum() int {
	total := 0.0
	for _, metric := range s {
		total += metric.GetCounter().GetValue() + metric.GetGauge().GetValue()
	}
	return int(total)
}
