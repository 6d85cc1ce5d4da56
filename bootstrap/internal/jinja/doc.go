// Package jinja parses the Jinja that cloud-init renders, and splits a template into text, expressions and statements.
//
// If a single tag is invalid, cloud-init discards the whole cloud-config but still reports success. This package therefore keeps
// only the tags that it can parse, and treats the rest as plain text. It also rewrites each tag to use only printable ASCII
// without double quotes or backslashes, so that the tag can be embedded in a double-quoted YAML string.
package jinja
