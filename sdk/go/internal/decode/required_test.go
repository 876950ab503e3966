package decode

import (
	"fmt"
	"testing"
)

type zone struct {
	Max     int               `json:"max" keeper:"required"`
	Note    *string           `json:"note,omitempty"`
	Backups map[string][]zone `json:"backups,omitempty"`
	Next    *zone             `json:"next,omitempty"`
}

func TestRequired(t *testing.T) {
	for document, want := range map[string]string{
		`{"max":0}`:             "<nil>",
		`{"max":1,"next":null}`: "<nil>",
		`{"mxa":7}`:             "/max: it is missing",
		`{"max":1,"next":{}}`:   "/next/max: it is missing",
		`{"max":1,"backups":{"a/b":[{"max":1},{}]}}`: "/backups/a~1b/1/max: it is missing",
	} {
		if _, err := JSON[zone]([]byte(document)); fmt.Sprint(err) != want {
			t.Errorf("%s: %v, want %s", document, err, want)
		}
	}
}
