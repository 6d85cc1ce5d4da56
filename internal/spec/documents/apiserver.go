package documents

import (
	"fmt"
	"maps"
	"reflect"
	"regexp"
	"slices"
	"strconv"

	"k8s.io/apimachinery/pkg/runtime"
	apiserverv1 "k8s.io/apiserver/pkg/apis/apiserver/v1"
	auditv1 "k8s.io/apiserver/pkg/apis/audit/v1"
)

const apiServer = "kube-apiserver"

// APIServer describes the configuration of kube-apiserver.
type APIServer struct {
	// Minor is the minor version of Kubernetes.
	Minor int
	Flags []Flag

	// File returns the document at a path, or false if its content is unknown.
	File func(path string) (Document, bool)

	// Hardened is true for the profile cis.
	Hardened bool
}

// excludedFlags matches the flags that kube-apiserver refuses beside the flag of a file.
var excludedFlags = map[string]*regexp.Regexp{
	"authentication-config": regexp.MustCompile(`^oidc-[a-z-]+$`),
	"authorization-config":  regexp.MustCompile(`^authorization-(mode|webhook-[a-z-]+)$`),
}

// Check checks the files that the flags name, and the flags that conflict with those files.
func (a APIServer) Check() []Finding {
	var f findings
	for _, flag := range a.Flags {
		for file, excluded := range excludedFlags {
			if a.last(file).Value != "" && excluded.MatchString(flag.Name) {
				f.fail(fmt.Sprintf("%s has the flag %s beside %s, so kube-apiserver will not start. Move the setting into the file", flag.Source, flag.Name, file))
			}
		}
	}
	const group = apiserverv1.GroupName
	versions := []string{group + "/v1", group + "/v1beta1", group + "/v1alpha1"}
	a.decode(&f, "audit-policy-file", &auditv1.Policy{}, auditv1.SchemeGroupVersion.String())
	a.decode(&f, "authorization-config", &apiserverv1.AuthorizationConfiguration{}, versions...)
	if a.Minor == 33 {
		versions = versions[1:]
	}
	authentication := &apiserverv1.AuthenticationConfiguration{}
	a.decode(&f, "authentication-config", authentication, versions...)
	a.checkAnonymous(&f, authentication.Anonymous)
	return f
}

// last returns the zero value if the flag is not set.
func (a APIServer) last(name string) Flag {
	if flags := named(a.Flags, name); len(flags) > 0 {
		return flags[len(flags)-1]
	}
	return Flag{}
}

// decode decodes the file that a flag names. All the given versions have the same fields.
func (a APIServer) decode(f *findings, flag string, into runtime.Object, versions ...string) {
	d, known := a.File(a.last(flag).Value)
	if !known {
		return
	}
	fields := f.parse(d, apiServer)
	if fields == nil {
		return
	}
	kind := reflect.TypeOf(into).Elem().Name()
	if !slices.Contains(versions, fields.text("apiVersion")) || fields.text("kind") != kind {
		f.fail(fmt.Sprintf("%s has the wrong type for %s, so kube-apiserver will not start. Set apiVersion: %s and kind: %s", d.Source, flag, versions[0], kind))
		return
	}
	for _, name := range slices.Sorted(maps.Keys(fields)) {
		f.decodeField(d, apiServer, name, fields[name], into)
	}
}

// checkAnonymous checks the flag anonymous-auth and the authentication file's field, which is nil if it is not set or unknown.
func (a APIServer) checkAnonymous(f *findings, inFile *apiserverv1.AnonymousAuthConfig) {
	flag := a.last("anonymous-auth")
	file := a.last("authentication-config")
	enabled, _ := strconv.ParseBool(flag.Value)
	_, known := a.File(file.Value)
	switch {
	case flag.Name != "" && inFile != nil:
		f.fail(flag.Source + " has the flag anonymous-auth, and the authentication file has the field anonymous, so kube-apiserver will not start. Remove the flag")
	case !a.Hardened:
	case enabled:
		f.warn(flag.Source + " allows anonymous requests, which the cis profile forbids. Remove anonymous-auth. " +
			"If a load balancer needs them, allow only its path in an authentication file")
	case flag.Name != "", file.Value == "":
	case !known:
		f.warn(file.Source + " names an authentication file that was not checked, and K3s then allows anonymous requests by default. " +
			"For the cis profile, add anonymous-auth=false, unless the file has the field anonymous")
	case inFile == nil:
		f.warn(file.Source + " names an authentication file, so K3s allows anonymous requests, which the cis profile forbids. " +
			"Add anonymous: {enabled: false} to the file")
	case inFile.Enabled && len(inFile.Conditions) == 0:
		f.warn(file.Source + " names an authentication file that allows all anonymous requests, which the cis profile forbids. " +
			"List the paths in anonymous.conditions")
	}
}
