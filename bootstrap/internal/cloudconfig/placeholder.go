package cloudconfig

import "regexp"

// Some infrastructure providers search the bootstrap data for placeholders, such as PROVIDER_ID, and replace them before the
// machine boots.

// knownPlaceholder matches the placeholders of the Scaleway and Tinkerbell providers, but not a shell variable named PROVIDER_ID.
var knownPlaceholder = regexp.MustCompile(`\[\[\[[^\n\]]*\.[A-Z][^\n]*?\]\]\]|(?:^|[^\w${])PROVIDER_ID(?:$|[^\w=])`)

// templateStart matches the start of a Jinja expression, statement or comment.
var templateStart = regexp.MustCompile(`\{[{%#]`)

// IsLiteral reports whether text is known to reach a machine unchanged: it has no Jinja syntax and no known placeholder.
func IsLiteral(text string) bool {
	return !templateStart.MatchString(text) && !HasPlaceholder(text)
}

// HasPlaceholder reports whether text has a placeholder that an infrastructure provider is known to replace.
func HasPlaceholder(text string) bool { return knownPlaceholder.MatchString(text) }

// settingPlaceholder matches anything that could be a placeholder: text in [[[...]]], or an upper-case word with an underscore,
// such as PROVIDER_ID. The CRDs accept the same forms in address and node name fields.
var settingPlaceholder = regexp.MustCompile(`\[\[\[.*?\]\]\]|[A-Z0-9_]*[A-Z]_[A-Z][A-Z0-9_]*`)

// bracedPlaceholder matches a placeholder that Jinja would parse as an expression, such as {{ .NodeIP }} or {{NODE_IP}}.
const bracedPlaceholder = `\{\{ *\.?[A-Z][A-Za-z0-9_.]* *\}\}`

// providerExpressions lists the Jinja tags that must appear in the cloud-config exactly as written here. The CloudStack and
// Nutanix providers search for this text and replace it with a host name or failure domain name. They would not find a tag to
// which this package had added its usual filters and escaping.
//
// Each key is an expression as withMissingDefaults rewrites it. The value is the tag to write for that expression.
var providerExpressions = map[string]string{
	withMissingDefaults("ds.meta_data.hostname"):      "{{ ds.meta_data.hostname }}",
	withMissingDefaults("ds.meta_data.failuredomain"): "{{ ds.meta_data.failuredomain }}",
}
