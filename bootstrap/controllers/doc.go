// Package controllers implements the bootstrap provider, which renders a KThreesConfig into a bootstrap data Secret. It reads the
// cluster's token and CAs, but never creates or changes them.
package controllers
