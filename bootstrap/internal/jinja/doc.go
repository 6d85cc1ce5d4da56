// Package jinja parses the Jinja that cloud-init renders, and splits a template into text, expressions and statements.
//
// cloud-init drops the whole cloud-config if a single tag is invalid, and reports success. So only the tags that parse here are
// passed on; everything else is text. The code of a tag is rewritten to printable ASCII without double quotes and backslashes,
// so that it means the same inside a double-quoted YAML string.
package jinja
