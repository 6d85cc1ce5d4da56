// Package cachetrim provides the transforms that remove unread fields from the objects in the management cluster's cache.
//
// A trimmed object is incomplete. Change it only with a patch that is computed against the trimmed object, and never with Update.
package cachetrim

import (
	"strconv"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

const (
	// omittedKey marks a Secret whose content was removed. It is stored in StringData, which the API server never returns, so no
	// stored Secret can have the mark. The key is invalid, so the API server rejects an Update that would erase the content.
	omittedKey = "content omitted from the cache"

	// valueKey and formatKey are the keys of a bootstrap data Secret in Cluster API's contract.
	valueKey  = "value"
	formatKey = "format"
)

// omittedWithoutValue is the mark of all Secrets that have no value key. They can share it, because cached objects are read-only.
var omittedWithoutValue = map[string]string{omittedKey: "0"}

// ContentOmitted reports whether a Secret's data, annotations and managed fields were removed. Such a Secret exists and is not
// empty. Read it from the API server to get these fields.
func ContentOmitted(secret *corev1.Secret) bool {
	_, omitted := secret.StringData[omittedKey]
	return omitted
}

// ValueSize returns the number of bytes in a Secret's value key, even if the content was omitted.
func ValueSize(secret *corev1.Secret) int {
	if size, err := strconv.Atoi(secret.StringData[omittedKey]); err == nil {
		return size
	}
	return len(secret.Data[valueKey])
}

// omitContent returns a Secret's identity, type, labels and owners. Annotations count as content, because kubectl apply copies
// the data into an annotation.
func omitContent(secret *corev1.Secret) *corev1.Secret {
	trimmed := &corev1.Secret{TypeMeta: secret.TypeMeta, ObjectMeta: identity(&secret.ObjectMeta), Type: secret.Type, StringData: omittedWithoutValue}
	trimmed.Labels, trimmed.OwnerReferences = secret.Labels, secret.OwnerReferences
	if size := ValueSize(secret); size > 0 {
		trimmed.StringData = map[string]string{omittedKey: strconv.Itoa(size)}
	}
	return trimmed
}

// identity returns the metadata that every trimmed object keeps.
func identity(meta *metav1.ObjectMeta) metav1.ObjectMeta {
	return metav1.ObjectMeta{
		Namespace: meta.Namespace, Name: meta.Name, UID: meta.UID, ResourceVersion: meta.ResourceVersion, Generation: meta.Generation,
		CreationTimestamp: meta.CreationTimestamp, DeletionTimestamp: meta.DeletionTimestamp,
	}
}
