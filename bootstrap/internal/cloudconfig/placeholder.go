package cloudconfig

import "regexp"

// Some infrastructure providers replace placeholders in the text of the bootstrap data before the machine gets it.

// knownPlaceholder finds those of Scaleway and Tinkerbell. A shell variable called PROVIDER_ID is not one.
var knownPlaceholder = regexp.MustCompile(`\[\[\[[^\n\]]*\.[A-Z][^\n]*?\]\]\]|(?:^|[^\w${])PROVIDER_ID(?:$|[^\w=])`)

// settingPlaceholder also finds any word in the style of PROVIDER_ID, as the CRDs do for addresses and names.
var settingPlaceholder = regexp.MustCompile(`\[\[\[.*?\]\]\]|[A-Z0-9_]*[A-Z]_[A-Z][A-Z0-9_]*`)

// bracedPlaceholder is a placeholder that Jinja would take for an expression, such as {{ .NodeIP }} or {{NODE_IP}}.
const bracedPlaceholder = `\{\{ *\.?[A-Z][A-Za-z0-9_.]* *\}\}`

// providerExpressions are expressions that the providers for CloudStack and Nutanix replace themselves, by their result of
// [forgiving]. They are written as those providers expect them. Their values are names, which need no escaping.
var providerExpressions = map[string]string{
	forgiving("ds.meta_data.hostname"):      "{{ ds.meta_data.hostname }}",
	forgiving("ds.meta_data.failuredomain"): "{{ ds.meta_data.failuredomain }}",
}
