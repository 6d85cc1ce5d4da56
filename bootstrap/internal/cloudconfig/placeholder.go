package cloudconfig

import "regexp"

// Some infrastructure providers replace placeholders in the text of the bootstrap data before the machine gets it.

// knownPlaceholder matches the placeholders of the Scaleway and Tinkerbell providers, but not a shell variable named PROVIDER_ID.
var knownPlaceholder = regexp.MustCompile(`\[\[\[[^\n\]]*\.[A-Z][^\n]*?\]\]\]|(?:^|[^\w${])PROVIDER_ID(?:$|[^\w=])`)

// settingPlaceholder matches [[[...]]] and any word in the style of PROVIDER_ID, as the CRDs do for addresses and names.
var settingPlaceholder = regexp.MustCompile(`\[\[\[.*?\]\]\]|[A-Z0-9_]*[A-Z]_[A-Z][A-Z0-9_]*`)

// bracedPlaceholder matches a placeholder that Jinja would parse as an expression, such as {{ .NodeIP }} or {{NODE_IP}}.
const bracedPlaceholder = `\{\{ *\.?[A-Z][A-Za-z0-9_.]* *\}\}`

// providerExpressions maps the result of [withMissingDefaults] to the exact text that the CloudStack and Nutanix providers replace
// themselves. The values of these expressions are names, which need no escaping.
var providerExpressions = map[string]string{
	withMissingDefaults("ds.meta_data.hostname"):      "{{ ds.meta_data.hostname }}",
	withMissingDefaults("ds.meta_data.failuredomain"): "{{ ds.meta_data.failuredomain }}",
}
