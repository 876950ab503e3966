package decode

import (
	"encoding/json"
	"testing"
	"time"
)

// Pool and Auth read their own keys from the whole object that they are inlined in, and set their defaults first.
type Pool struct {
	Size int `json:"size" yaml:"size"`
}

func (p *Pool) UnmarshalYAML(data []byte) error {
	type plain Pool
	*p = Pool{8}
	return json.Unmarshal(data, (*plain)(p))
}

type Auth struct {
	Auth  bool `yaml:"auth"`
	Tries int  `yaml:"tries"`
}

func (a *Auth) UnmarshalYAML(data []byte) error {
	type plain Auth
	*a = Auth{Tries: 3}
	return json.Unmarshal(data, (*plain)(a))
}

func TestAnInlinedStructUnmarshalsItselfOnlyWhereItsLibraryAsks(t *testing.T) {
	expect[struct {
		Client client `yaml:",inline"`
		Pool   Pool   `mapstructure:",squash"`
	}](t, map[string]string{`{"follow":true}`: "{{0 true} {0}}"})
	expect[struct {
		Pool `yaml:",inline"`
		Auth `yaml:",inline"`
	}](t, map[string]string{`{"auth":true}`: "{{8} {true 3}}"})
}

func TestAnInlinedStructKeepsWhatItGotUnderItsName(t *testing.T) {
	expect[struct {
		Pool Pool `json:"pool" yaml:",inline"`
	}](t, map[string]string{`{"pool":{"size":1}}`: "{{1}}", `{"size":2}`: "{{2}}"})
}

func TestAnInlinedStructGetsAKeyThatIsAlsoItsName(t *testing.T) {
	expect[struct {
		Auth Auth `yaml:",inline"`
	}](t, map[string]string{`{"auth":true}`: "{{true 3}}"})
}

func TestTheUnitOfAnInlinedStructReachesItsFields(t *testing.T) {
	type timeouts struct {
		Read  time.Duration
		Write time.Duration `keeper:"unit=ms"`
	}
	expect[struct {
		timeouts `keeper:"unit=s"`
	}](t, map[string]string{`{"read":1,"write":1}`: "{{1s 1ms}}"})
}
