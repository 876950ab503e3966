// Package mask keeps the secrets of configs out of the SDK's own log lines.
//
// Only the keepers know which part of a value is secret. So it masks each word that shares a piece with a string of a
// config that holds secrets.
package mask

import (
	"encoding/base64"
	"encoding/json"
	"maps"
	"net/url"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"

	"example.com/keeper/internal/limits"
)

const stars = "***"

var (
	words      = regexp.MustCompile(`[^\s"']+`)
	colours    = regexp.MustCompile("\x1b(?:\\[[\\d;:]*[mK]|\\(B)")
	loneSign   = regexp.MustCompile(`^[[:punct:]]$`)
	insideWord = regexp.MustCompile(`^[[:alnum:]]{2}$`)
)

// Secrets has the strings of the configs that hold secrets, and their former ones. Its zero value has none.
type Secrets struct {
	mu       sync.Mutex
	byConfig map[string][]string // the slices are replaced, never changed
	order    []string            // the configs, the one that was learned first in front
}

// Learn notes the strings of a value, which is JSON. short has its secrets that are too short to be found by a piece.
func (s *Secrets) Learn(config string, value []byte, short ...string) {
	current := map[string]bool{}
	for _, secret := range short {
		current[secret] = true
	}
	var decoded any
	if json.Unmarshal(value, &decoded) != nil {
		decoded = string(value)
	}
	collect(decoded, current)
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.byConfig == nil {
		s.byConfig = map[string][]string{}
	}
	former := slices.DeleteFunc(slices.Clone(s.byConfig[config]), func(text string) bool { return current[text] })
	s.byConfig[config] = slices.AppendSeq(newest(former), maps.Keys(current))
	s.order = append(slices.DeleteFunc(s.order, func(name string) bool { return name == config }), config)
	if len(s.order) > limits.Subscriptions {
		delete(s.byConfig, s.order[0])
		s.order = s.order[1:]
	}
}

func collect(value any, into map[string]bool) {
	switch typed := value.(type) {
	case string:
		// A lone sign, such as the path /, would garble every line. If it is a secret, it is among the short ones.
		if !loneSign.MatchString(typed) {
			into[typed] = true
		}
	case []any:
		for _, inner := range typed {
			collect(inner, into)
		}
	case map[string]any:
		for _, inner := range typed {
			collect(inner, into)
		}
	}
}

// newest returns the last of the former strings, within the limits.
func newest(former []string) []string {
	size := 0
	for at, text := range slices.Backward(former) {
		size += len(text)
		if count := len(former) - at; count > limits.FormerSecrets || count > 1 && size > limits.FormerSecretBytes {
			return slices.Clone(former[at+1:])
		}
	}
	return former
}

// formsOf returns a string as it is, quoted, in JSON, in a URL and in base64.
func formsOf(text string) []string {
	quoted := strconv.Quote(text)
	asJSON, _ := json.Marshal(text) // A string always has a JSON form.
	forms := []string{text, quoted[1 : len(quoted)-1], string(asJSON[1 : len(asJSON)-1]), url.QueryEscape(text), url.PathEscape(text)}
	// Python's quote keeps slashes.
	forms = append(forms, strings.ReplaceAll(url.QueryEscape(text), "%2F", "/"), base64.StdEncoding.EncodeToString([]byte(text)))
	// Inside a longer text, such as user:password, base64 has two more alignments.
	if len(text) >= limits.SecretPiece {
		forms = append(forms, base64.StdEncoding.EncodeToString([]byte(text[1:])), base64.StdEncoding.EncodeToString([]byte(text[2:])))
	}
	slices.Sort(forms)
	return slices.Compact(forms)
}

func (s *Secrets) all() []string {
	s.mu.Lock()
	defer s.mu.Unlock()
	return slices.Concat(slices.Collect(maps.Values(s.byConfig))...)
}

// Text masks a text. Call it before the text is cut.
func (s *Secrets) Text(text string) string {
	known := s.all()
	if len(known) == 0 {
		return text
	}
	isCut := len(text) > limits.MaskedBytes
	text = colours.ReplaceAllString(text[:min(len(text), limits.MaskedBytes)], "")
	var forms []string
	for _, one := range known {
		forms = append(forms, formsOf(one)...)
	}
	hidden := make([]bool, len(text))
	hidePieces(text, forms, hidden)
	hideShort(text, forms, hidden)
	if isCut {
		// The cut may leave a piece that is too short to be found.
		hide(hidden[max(0, len(text)-limits.SecretPiece):])
	}
	var shown strings.Builder
	for at, isHidden := range hidden {
		if !isHidden {
			shown.WriteByte(text[at])
		} else if at == 0 || !hidden[at-1] {
			shown.WriteString(stars)
		}
	}
	return shown.String()
}

func hide(part []bool) {
	for at := range part {
		part[at] = true
	}
}

// hidePieces hides each word that shares limits.SecretPiece bytes in a row with a form.
func hidePieces(text string, forms []string, hidden []bool) {
	const size = limits.SecretPiece
	offsets := map[string][]int{}
	for at := 0; at+size <= len(text); at++ {
		offsets[text[at:at+size]] = append(offsets[text[at:at+size]], at)
	}
	for _, form := range forms {
		for from := 0; from+size <= len(form); from++ {
			if found, has := offsets[form[from:from+size]]; has {
				for _, at := range found {
					hide(hidden[at : at+size])
				}
				delete(offsets, form[from:from+size])
			}
		}
	}
	for _, span := range words.FindAllStringIndex(text, -1) {
		if word := hidden[span[0]:span[1]]; slices.Contains(word, true) {
			hide(word)
		}
	}
}

// hideShort hides the forms that are shorter than a piece, where they are a word of their own.
func hideShort(text string, forms []string, hidden []bool) {
	splitsWord := func(at int) bool { return at > 0 && at < len(text) && insideWord.MatchString(text[at-1:at+1]) }
	for _, form := range forms {
		if form == "" || len(form) >= limits.SecretPiece {
			continue
		}
		for at := range len(text) {
			if strings.HasPrefix(text[at:], form) && !splitsWord(at) && !splitsWord(at+len(form)) {
				hide(hidden[at : at+len(form)])
			}
		}
	}
}
