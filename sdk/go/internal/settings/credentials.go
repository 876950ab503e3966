package settings

import (
	"cmp"
	"crypto/tls"
	"crypto/x509"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"os"
	"strings"
	"sync"
	"unicode/utf16"

	"example.com/keeper/internal/fault"
	"example.com/keeper/internal/limits"
)

// Credentials give the token and the TLS of each connection. They read their files anew each time,
// and fall back on the last good content, because a renewal may be half done.
type Credentials struct {
	secure                                           bool
	caFile, certFile, keyFile, serverName, tokenFile string
	log                                              *slog.Logger

	mu    sync.Mutex
	token string
	roots *x509.CertPool // nil: the system's
	own   *tls.Certificate
	// certText is the content of the file from which own was read.
	certText string
	renewal  renewal
}

func (s *Settings) credentials(given Given, env environment) error {
	c := &Credentials{
		caFile:     cmp.Or(given.CAFile, env("KEEPER_CACERT")),
		certFile:   cmp.Or(given.CertFile, env("KEEPER_CERT")),
		keyFile:    cmp.Or(given.KeyFile, env("KEEPER_KEY")),
		serverName: cmp.Or(given.ServerName, env("KEEPER_TLS_SERVER_NAME")),
		token:      given.Token,
		tokenFile:  given.TokenFile,
		log:        s.Log,
	}
	s.Credentials = c
	on, err := env.flag("KEEPER_TLS", false)
	if err != nil {
		return err
	}
	c.secure = on || given.TLS || cmp.Or(c.caFile, c.certFile, c.keyFile, c.serverName) != ""
	if (c.certFile == "") != (c.keyFile == "") {
		return fault.Invalid("a client certificate needs both KEEPER_CERT and KEEPER_KEY, or CertFile and KeyFile")
	}
	// A token or a token file in the options overrides both variables.
	if c.token == "" && c.tokenFile == "" {
		c.token, c.tokenFile = env("KEEPER_TOKEN"), env("KEEPER_TOKEN_FILE")
	}
	if c.token != "" && c.tokenFile == "" {
		c.token = strings.TrimSpace(c.token)
		err = checkToken("the token", c.token)
	}
	if err = cmp.Or(err, c.readToken(), c.readTLS()); err != nil {
		return fault.Wrap(err, fault.InvalidArgument, "%v", err)
	}
	return nil
}

func (c *Credentials) readToken() error {
	if c.tokenFile == "" {
		return nil
	}
	token, err := readText(c.tokenFile)
	if err != nil {
		return fmt.Errorf("the token file: %w", err)
	}
	if err := checkToken(c.tokenFile, token); err != nil {
		return err
	}
	c.token = token
	return nil
}

func checkToken(source, token string) error {
	if token == "" || len(token) > limits.TokenBytes || strings.ContainsFunc(token, func(r rune) bool { return r < '!' || r > '~' }) {
		return fmt.Errorf("%s: expected one token of 1 to %d ASCII characters without spaces", source, limits.TokenBytes)
	}
	return nil
}

// TLS returns the configuration for a connection to host, or nil without TLS.
// learned says that another keeper named the endpoint. The certificate may then name host in place of the server name.
func (c *Credentials) TLS(credential Credential, host string, learned bool) *tls.Config {
	if !c.secure {
		return nil
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	roots, own := c.roots, cmp.Or(credential.own, new(tls.Certificate))
	config := &tls.Config{
		ServerName: cmp.Or(c.serverName, host),
		RootCAs:    roots,
		NextProtos: []string{"h2"},
		MinVersion: tls.VersionTLS12,
		// Go would withhold a certificate whose CA the keeper does not list. Sending it gives a clearer error.
		GetClientCertificate: func(*tls.CertificateRequestInfo) (*tls.Certificate, error) { return own, nil },
	}
	if learned && c.serverName != "" {
		// crypto/tls checks one name. VerifyConnection replaces its whole check with one for two names.
		config.InsecureSkipVerify = true
		config.VerifyConnection = func(state tls.ConnectionState) error {
			if verify(state.PeerCertificates, roots, host) == nil {
				return nil
			}
			return verify(state.PeerCertificates, roots, c.serverName)
		}
	}
	return config
}

func verify(chain []*x509.Certificate, roots *x509.CertPool, name string) error {
	if len(chain) == 0 {
		return errors.New("the keeper showed no certificate")
	}
	options := x509.VerifyOptions{DNSName: name, Roots: roots, Intermediates: x509.NewCertPool()}
	for _, issuer := range chain[1:] {
		options.Intermediates.AddCert(issuer)
	}
	_, err := chain[0].Verify(options)
	return err
}

func (c *Credentials) readTLS() error {
	if c.caFile != "" {
		text, err := readText(c.caFile)
		if err != nil {
			return fmt.Errorf("the CA file: %w", err)
		}
		roots := x509.NewCertPool()
		if !roots.AppendCertsFromPEM([]byte(text)) {
			return fmt.Errorf("the CA file %s has no certificate in PEM", c.caFile)
		}
		c.roots = roots
	}
	return c.readCertificate()
}

func (c *Credentials) readCertificate() error {
	if c.certFile == "" {
		return nil
	}
	cert, certErr := readText(c.certFile)
	if certErr == nil && c.own != nil && cert == c.certText {
		return nil
	}
	key, keyErr := readText(c.keyFile)
	own, err := tls.X509KeyPair([]byte(cert), []byte(key))
	if err = cmp.Or(certErr, keyErr, err); err != nil {
		return fmt.Errorf("the client certificate %s with the key %s: %w", c.certFile, c.keyFile, err)
	}
	c.own, c.certText = &own, cert
	return nil
}

// readText reads a small file in UTF-8 or UTF-16. It removes a byte order mark and surrounding white space.
func readText(path string) (string, error) {
	file, err := os.Open(path)
	if err != nil {
		return "", err
	}
	defer file.Close()
	data, err := io.ReadAll(io.LimitReader(file, limits.CredentialFile+1))
	if err != nil {
		return "", err
	}
	if len(data) > limits.CredentialFile {
		return "", fmt.Errorf("%s has more than %d bytes", path, limits.CredentialFile)
	}
	text := string(data)
	for mark, order := range map[string]binary.ByteOrder{"\xff\xfe": binary.LittleEndian, "\xfe\xff": binary.BigEndian} {
		if strings.HasPrefix(text, mark) {
			units := make([]uint16, len(data)/2)
			_, _ = binary.Decode(data, order, units)
			text = string(utf16.Decode(units))
		}
	}
	return strings.TrimSpace(strings.TrimPrefix(text, "\uFEFF")), nil
}
