// Package conversion converts objects between the versions of this project's API: v1beta4, in which they are stored;
// v1beta3 of release v0.1.0; and v1beta1 and v1beta2, which clusters of cluster-api-k3s and their manifests use.
//
// Nothing is lost on the way there and back. What has an equivalent is converted field by field. Then the result is
// converted back and compared with the original, and the differences are recorded in an annotation. When the object
// returns, each is undone, unless the field was changed meanwhile.
//
// Files: convert.go does that for any kind; changes.go finds and undoes the differences; config.go, controlplane.go and
// status.go have the equivalents; webhook.go serves it all to the API server.
package conversion
