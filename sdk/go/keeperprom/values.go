package keeperprom

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"example.com/keeper/internal/pb"
)

// use says whether a selector is of the role's expect, or of its errors.
type use int

const (
	sampled use = iota
	counted
)

const firstStatus, lastStatus = 100, 511

var (
	statusLabel = regexp.MustCompile(`(?i)status|code`)
	statusCode  = regexp.MustCompile(`^[1-5]\d\d$`)
	statusClass = regexp.MustCompile(`^[1-5]xx$`)
)

// checkValues refuses a matcher that may be misspelled, because it would count no failure, for ever. seen has the values of its label.
func checkValues(metric string, matcher *pb.LabelMatcher, regex *regexp.Regexp, seen []string, use use) error {
	statuses := statusesOf(matcher.Label, seen)
	possible := slices.Concat(seen, statuses)
	selectsFailure := func(value string) bool {
		return strings.HasPrefix(value, "5") && regex.MatchString(value) != matcher.IsNegated
	}
	if use == counted && statuses != nil && !slices.ContainsFunc(possible, selectsFailure) {
		return fmt.Errorf(`%s selects no server error of %s: those are %s=~"5.."`, textOf(matcher), metric, matcher.Label)
	}
	if len(seen) > 0 && !matcher.IsNegated && !slices.ContainsFunc(possible, regex.MatchString) {
		return fmt.Errorf("no series of %s has %s: correct the value, create its series at the start, or exclude the other values by != or !~", metric, textOf(matcher))
	}
	return nil
}

// statusesOf returns the HTTP statuses in the form of these values, if any is one. A selector may name such a status before it has a series.
func statusesOf(label string, seen []string) (statuses []string) {
	switch {
	case !statusLabel.MatchString(label):
	case slices.ContainsFunc(seen, statusCode.MatchString):
		for status := firstStatus; status <= lastStatus; status++ {
			statuses = append(statuses, strconv.Itoa(status))
		}
	case slices.ContainsFunc(seen, statusClass.MatchString):
		statuses = []string{"1xx", "2xx", "3xx", "4xx", "5xx"}
	}
	return statuses
}

func textOf(matcher *pb.LabelMatcher) string {
	operator := "="
	switch {
	case matcher.IsNegated && matcher.IsRegex:
		operator = "!~"
	case matcher.IsNegated:
		operator = "!="
	case matcher.IsRegex:
		operator = "=~"
	}
	return matcher.Label + operator + strconv.Quote(matcher.Value)
}
