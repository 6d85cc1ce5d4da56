// Package clusterapik3s makes what there is in a management cluster that cluster-api-k3s v0.6.0 looks after: the
// components of its two providers, and clusters as it creates them. Its controllers aren't here: tests play them.
package clusterapik3s
