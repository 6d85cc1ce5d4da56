// Package jinja parses the Jinja that cloud-init renders, and splits a template into text, expressions and statements.
//
// cloud-init discards the whole cloud-config if one tag is invalid, and still reports success. This package therefore keeps only
// the tags that it can parse, and treats the rest as text. It rewrites each tag to printable ASCII without double quotes or
// backslashes, so the tag keeps its meaning inside a double-quoted YAML string.
package jinja
