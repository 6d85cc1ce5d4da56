package main

import (
	"strings"

	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
)

// versionNumber is a CEL expression that converts the K3s version v to a comparable number, with three digits each for major, minor,
// patch, release candidate (999 for a release) and k3s suffix. The rule on spec.version limits each part to three digits.
const versionNumber = `((((int(v.split('.')[0].substring(1)) * 1000 + int(v.split('.')[1])) * 1000` +
	` + int(v.split('.')[2].split('+')[0].split('-')[0])) * 1000` +
	` + (v.contains('-rc') ? int(v.split('-rc')[1].split('+')[0]) : 999)) * 1000` +
	` + int(v.split('+k3s')[1]))`

// wellFormed is a CEL expression that is true if versionNumber can convert the version v.
const wellFormed = `v.matches('^v[0-9]{1,3}[.][0-9]{1,3}[.][0-9]{1,3}(-rc[0-9]{1,3})?[+]k3s[0-9]{1,3}$')`

// skipVersionRules is a CEL prefix that skips the version rules if the version is unchanged, if it is malformed (a separate rule reports
// that), or if the cluster was never initialized and therefore has no data.
const skipVersionRules = `self.spec.version == oldSelf.spec.version || ` +
	`![oldSelf.spec.version, self.spec.version].all(v, WELLFORMED) || ` +
	`!(has(self.status) && has(self.status.initialization) && self.status.initialization.controlPlaneInitialized == true) || `

// orderVersions adds the rules for changes to spec.version. They are on the whole object because they also read the status:
// reverting to the version that the servers run is not a downgrade.
func orderVersions(schema *apiextensionsv1.JSONSchemaProps) {
	expand := strings.NewReplacer("NUMBER", versionNumber, "WELLFORMED", wellFormed).Replace
	schema.XValidations = append(schema.XValidations,
		apiextensionsv1.ValidationRule{
			Rule: expand(skipVersionRules +
				`[oldSelf.spec.version, self.spec.version].map(v, NUMBER).isSorted() || ` +
				`has(self.status) && has(self.status.versions) && self.status.versions.size() > 0 && ` +
				`self.status.versions.all(s, [s.version, self.spec.version].all(v, WELLFORMED) && ` +
				`[s.version, self.spec.version].map(v, NUMBER).isSorted())`),
			Message: "version cannot be downgraded, because K3s cannot read data that a newer version wrote. Use the " +
				"current version or a newer one",
			FieldPath: ".spec.version",
		},
		apiextensionsv1.ValidationRule{
			Rule: expand(skipVersionRules +
				`[has(self.status) && has(self.status.version) ? self.status.version : oldSelf.spec.version].all(v, ` +
				`int(self.spec.version.split('.')[0].substring(1)) == int(v.split('.')[0].substring(1)) && ` +
				`int(self.spec.version.split('.')[1]) <= int(v.split('.')[1]) + 1)`),
			Message: "version can only be upgraded by one minor version at a time. Upgrade to the next minor version first, and " +
				"wait until all servers run it",
			FieldPath: ".spec.version",
		})
}
