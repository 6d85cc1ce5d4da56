package supervisor

import (
	"bytes"
	"crypto/tls"
	"encoding/json"
	"io"
	"net/http"
	"net/http/httputil"
	"net/url"
	"strconv"
	"strings"

	apiversion "k8s.io/apimachinery/pkg/version"

	"github.com/capk3s/capk3s/test/k3s/internal/pki"
	"github.com/capk3s/capk3s/test/k3s/internal/version"
)

// apiProxy passes requests on to kube-apiserver, and tells it who the client
// is: real K3s shares the connection with kube-apiserver, here a front proxy's
// headers stand in for the client's certificate.
type apiProxy struct {
	target     *url.URL
	identified *httputil.ReverseProxy
	anonymous  *httputil.ReverseProxy
	identify   func(*http.Request) (*identity, error)
}

func newAPIProxy(address string, files pki.Files, identify func(*http.Request) (*identity, error)) (*apiProxy, error) {
	target, err := url.Parse(address)
	if err != nil {
		return nil, err
	}
	pool, err := loadPool(files.ServerCA)
	if err != nil {
		return nil, err
	}
	cert, err := tls.LoadX509KeyPair(files.Leaf("client-auth-proxy"))
	if err != nil {
		return nil, err
	}
	plain := &tls.Config{RootCAs: pool, MinVersion: tls.VersionTLS12}
	asProxy := plain.Clone()
	asProxy.Certificates = []tls.Certificate{cert}
	return &apiProxy{
		target:     target,
		identified: reverseProxy(target, asProxy),
		anonymous:  reverseProxy(target, plain),
		identify:   identify,
	}, nil
}

func reverseProxy(target *url.URL, tlsConfig *tls.Config) *httputil.ReverseProxy {
	return &httputil.ReverseProxy{
		Rewrite:        func(pr *httputil.ProxyRequest) { pr.SetURL(target) },
		Transport:      newSwitch(tlsConfig),
		FlushInterval:  -1,
		ModifyResponse: reportK3sVersion,
		ErrorHandler: func(w http.ResponseWriter, r *http.Request, _ error) {
			sendError(w, r, http.StatusServiceUnavailable, errAPINotReady)
		},
	}
}

// reportK3sVersion replaces the version in kube-apiserver's response to /version, because one kube-apiserver serves every release.
func reportK3sVersion(resp *http.Response) error {
	if strings.TrimSuffix(resp.Request.URL.Path, "/") != "/version" || resp.Request.Method != http.MethodGet || resp.StatusCode != http.StatusOK {
		return nil
	}
	var info apiversion.Info
	err := json.NewDecoder(resp.Body).Decode(&info)
	_ = resp.Body.Close()
	if err != nil {
		return err
	}
	minor := version.Minor(version.Current())
	info.GitVersion, info.Minor = version.Current(), strconv.Itoa(minor)
	info.EmulationMinor, info.MinCompatibilityMinor = info.Minor, strconv.Itoa(minor-1)
	body, err := json.MarshalIndent(info, "", "  ")
	resp.Body, resp.ContentLength = io.NopCloser(bytes.NewReader(body)), int64(len(body))
	resp.Header.Set("Content-Length", strconv.Itoa(len(body)))
	return err
}

// switchTransport uses HTTP/2, except for connections that are upgraded.
type switchTransport struct {
	normal, upgrade http.RoundTripper
}

func newSwitch(tlsConfig *tls.Config) *switchTransport {
	protocols := new(http.Protocols)
	protocols.SetHTTP1(true)
	return &switchTransport{
		normal:  &http.Transport{TLSClientConfig: tlsConfig.Clone(), ForceAttemptHTTP2: true},
		upgrade: &http.Transport{TLSClientConfig: tlsConfig.Clone(), Protocols: protocols},
	}
}

// RoundTrip picks the transport.
func (t *switchTransport) RoundTrip(r *http.Request) (*http.Response, error) {
	if r.Header.Get("Upgrade") != "" {
		return t.upgrade.RoundTrip(r)
	}
	return t.normal.RoundTrip(r)
}

// allowsAnonymous reports whether kube-apiserver authenticates a request without credentials for the same path. It asks
// kube-apiserver, because both anonymous-auth and the file in authentication-config can allow that, the latter for single paths.
func (p *apiProxy) allowsAnonymous(r *http.Request) bool {
	probe, err := http.NewRequestWithContext(r.Context(), http.MethodGet, p.target.JoinPath(r.URL.Path).String(), http.NoBody)
	if err != nil {
		return false
	}
	resp, err := p.anonymous.Transport.RoundTrip(probe)
	if err != nil {
		return false
	}
	_ = resp.Body.Close()
	return resp.StatusCode != http.StatusUnauthorized
}

// ServeHTTP passes one request on.
func (p *apiProxy) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	for name := range r.Header {
		if strings.HasPrefix(name, "X-Remote-") {
			r.Header.Del(name)
		}
	}
	who, err := p.identify(r)
	if err != nil && !strings.HasPrefix(r.Header.Get("Authorization"), "Bearer ") {
		// kube-apiserver cannot see the invalid certificate. An invalid token makes it reject the request instead of treating it
		// as anonymous.
		r.Header.Set("Authorization", "Bearer invalid-certificate")
	}
	if who == nil {
		p.anonymous.ServeHTTP(w, r)
		return
	}
	r.Header.Set("X-Remote-User", who.name)
	for _, group := range who.groups {
		r.Header.Add("X-Remote-Group", group)
	}
	p.identified.ServeHTTP(w, r)
}
