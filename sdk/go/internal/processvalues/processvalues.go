// Package processvalues fills in ${ref:process#/…}: the values that only the host knows, such as a port that the agent has picked.
package processvalues

import (
	"bytes"
	"encoding/json"
	"fmt"
	"regexp"
	"strconv"
	"strings"
)

var (
	// A keeper escapes the $ of such a text inside a secret, so a search of the JSON text never finds it there.
	opening     = []byte("${ref:process#")
	placeholder = regexp.MustCompile(`\$\{ref:process#/(instance|address|data|ports/\w+)\}`)
	// A JSON string, with the colon that makes it a key.
	jsonString = regexp.MustCompile(`"(?:[^"\\]|\\.)*":?`)
)

// Values are those of one process. Env returns a variable that an agent sets.
type Values struct {
	Instance string
	Env      func(name string) string
}

// Fill returns canonical JSON with the values in place. A port that is a whole string becomes a number. Keys stay as they are.
func (v *Values) Fill(data []byte) (filled []byte, err error) {
	if !bytes.Contains(data, opening) {
		return data, nil
	}
	asJSON := func(text []byte) []byte {
		value, lack := v.lookUp(string(placeholder.FindSubmatch(text)[1]))
		if lack != "" && err == nil {
			err = fmt.Errorf("%s: name it in the role's deploy, or set %s", text, lack)
		}
		encoded, _ := json.Marshal(value) // It is a string or a number.
		return encoded
	}
	filled = jsonString.ReplaceAllFunc(data, func(literal []byte) []byte {
		if bytes.HasSuffix(literal, []byte(":")) || !bytes.Contains(literal, opening) {
			return literal
		}
		if first := placeholder.Find(literal); len(first) == len(literal)-len(`""`) {
			return asJSON(first)
		}
		return placeholder.ReplaceAllFunc(literal, func(text []byte) []byte {
			return bytes.TrimSuffix(bytes.TrimPrefix(asJSON(text), []byte(`"`)), []byte(`"`))
		})
	})
	return filled, err
}

// lookUp returns a value, or the name of the variable that lacks it.
func (v *Values) lookUp(what string) (value any, lack string) {
	if what == "instance" {
		return v.Instance, ""
	}
	variable := "KEEPER_DATA_DIR"
	if what == "address" {
		variable = "KEEPER_ADDRESS"
	}
	if (what == "data" || what == "address") && v.Env(variable) != "" {
		return v.Env(variable), ""
	}
	if name, isPort := strings.CutPrefix(what, "ports/"); isPort {
		variable = "KEEPER_PORT_" + strings.ToUpper(name)
		if port, err := strconv.ParseUint(v.Env(variable), 10, 16); err == nil {
			return port, ""
		}
	}
	return nil, variable
}
