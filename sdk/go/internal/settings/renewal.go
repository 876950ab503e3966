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

// trialStep says which credential the next connection shows after a renewal. A wrong new one must not cost the session,
// so the process dials with the new and the accepted one in turn, until a keeper welcomes it.
type trialStep int

const (
	trialOver trialStep = iota
	trialNew
	trialAccepted
)

type renewal struct {
	accepted, tried    Credential // that of the last welcomed stream, and that of the last renewal
	checkedAt, triedAt time.Time
	step               trialStep
}

// Next returns the credential for a new connection.
func (c *Credentials) Next() Credential {
	c.mu.Lock()
	defer c.mu.Unlock()
	switch r := &c.renewal; r.step {
	case trialAccepted:
		r.step = trialNew
		return r.accepted
	case trialNew:
		r.step = trialAccepted
	}
	if err := c.readToken(); err != nil {
		c.log.Warn("using the last token", "error", err)
	}
	if err := c.readTLS(); err != nil {
		c.log.Warn("using the last certificates", "error", err)
	}
	return Credential{c.token, c.own}
}

// Accepted notes that a keeper has welcomed a connection with this credential.
func (c *Credentials) Accepted(credential Credential) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.renewal.accepted, c.renewal.step = credential, trialOver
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
	r.tried, r.triedAt, r.step = newest, now, trialNew
	return true
}
