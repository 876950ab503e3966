package settings

import (
	"bytes"
	"crypto/tls"
	"time"

	"example.com/keeper/internal/limits"
)

// Credential is what one connection shows to a keeper.
type Credential struct {
	// Token is "" without one.
	Token string
	own   *tls.Certificate
}

func (c Credential) equal(other Credential) bool {
	return c.Token == other.Token && (c.own == other.own || bytes.Equal(c.own.Certificate[0], other.own.Certificate[0]))
}

type renewal struct {
	accepted, tried               Credential // that of the last welcomed stream, and that of the last renewal
	checkedAt, triedAt            time.Time
	hasAccepted, wasNewestDialled bool
}

// Next returns the credential for a new connection. A wrong new credential must not end the session. So while the files
// differ from the accepted credential, Next alternates between the two.
func (c *Credentials) Next() Credential {
	c.mu.Lock()
	defer c.mu.Unlock()
	if err := c.readToken(); err != nil {
		c.log.Warn("using the last token", "error", err)
	}
	if err := c.readTLS(); err != nil {
		c.log.Warn("using the last certificates", "error", err)
	}
	r, newest := &c.renewal, Credential{c.token, c.own}
	r.wasNewestDialled = !r.wasNewestDialled || !r.hasAccepted || newest.equal(r.accepted)
	if r.wasNewestDialled {
		return newest
	}
	return r.accepted
}

// Accepted notes that a keeper has welcomed a connection with this credential.
func (c *Credentials) Accepted(credential Credential) {
	c.mu.Lock()
	defer c.mu.Unlock()
	r := &c.renewal
	r.accepted, r.hasAccepted, r.wasNewestDialled = credential, true, false
}

// IsRenewed reports whether the files have another token or certificate than the live stream. The caller must then
// connect again.
func (c *Credentials) IsRenewed(now time.Time) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	r := &c.renewal
	if now.Sub(r.checkedAt) < limits.CredentialCheck {
		return false
	}
	r.checkedAt = now
	// A file that cannot be used may be in the middle of a renewal, so its last content stays.
	_, _ = c.readToken(), c.readCertificate()
	newest := Credential{c.token, c.own}
	if newest.equal(r.accepted) || now.Sub(r.triedAt) < limits.CredentialRetry && newest.equal(r.tried) {
		return false
	}
	r.tried, r.triedAt = newest, now
	return true
}
