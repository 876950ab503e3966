// Package cron checks schedules, so that a wrong one fails at the call. The keepers fire them.
package cron

import (
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"example.com/keeper/internal/fault"
)

type field struct {
	name        string
	least, most int
	words       string // the names of the numbers, from least on
}

var fields = [...]field{
	{"minute", 0, 59, ""},
	{"hour", 0, 23, ""},
	{"day of the month", 1, 31, ""},
	{"month", 1, 12, "jan feb mar apr may jun jul aug sep oct nov dec"},
	{"day of the week", 0, 7, "sun mon tue wed thu fri sat"},
}

var item = sync.OnceValue(func() *regexp.Regexp { return regexp.MustCompile(`^(?:\*|(\w+)(?:-(\w+))?)(?:/(\d{1,2}))?$`) })

// Normal returns the expression with single spaces, or says what is wrong with it.
func Normal(expression string) (string, error) {
	parts := strings.Fields(expression)
	if len(parts) != len(fields) {
		return "", fault.Invalid(`cron %q: expected 5 fields (minute hour day month weekday), as in "30 4 * * *"`, expression)
	}
	var numbers [len(fields)][]int
	for at, f := range fields {
		for text := range strings.SplitSeq(parts[at], ",") {
			some := f.numbers(text)
			if some == nil {
				return "", fault.Invalid("cron %q: %q is no %s: expected %d to %d, *, a range, a list or a step",
					expression, text, f.name, f.least, f.most)
			}
			numbers[at] = append(numbers[at], some...)
		}
	}
	// Refuse a date such as February 30. A restricted weekday (parts[4]) lets the schedule fire anyway.
	const leapYear = 2000
	day := slices.Min(numbers[2])
	exists := func(month int) bool {
		return time.Date(leapYear, time.Month(month), day, 0, 0, 0, 0, time.UTC).Day() == day
	}
	if parts[4] == "*" && !slices.ContainsFunc(numbers[3], exists) {
		return "", fault.Invalid("cron %q: this date never comes", expression)
	}
	return strings.Join(parts, " "), nil
}

// numbers expands one item of a list, or returns nil if it is invalid.
func (f field) numbers(text string) (all []int) {
	match := item().FindStringSubmatch(text)
	if match == nil {
		return nil
	}
	from, to, by := match[1], match[2], match[3]
	first, last, step := f.least, f.most, 1
	if from != "" {
		first, last = f.number(from), f.number(from)
	}
	if to != "" {
		last = f.number(to)
	}
	if by != "" {
		step, _ = strconv.Atoi(by)
	}
	stepWithoutRange := by != "" && from != "" && to == ""
	if first < f.least || last > f.most || step < 1 || step > f.most || stepWithoutRange {
		return nil
	}
	for n := first; n <= last; n += step {
		all = append(all, n)
	}
	return all
}

// number parses a number or a name such as "jan". It returns -1 for anything else.
func (f field) number(text string) int {
	if at := slices.Index(strings.Fields(f.words), strings.ToLower(text)); at >= 0 {
		return f.least + at
	}
	if n, err := strconv.Atoi(text); err == nil && len(text) <= 2 {
		return n
	}
	return -1
}

// CheckZone refuses an unknown time zone. On a machine without a database of zones it leaves that to the keepers.
func CheckZone(zone string) error {
	_, err := time.LoadLocation(zone)
	_, probeErr := time.LoadLocation("Asia/Shanghai")
	hasDatabase := probeErr == nil
	if zone == "Local" || err != nil && hasDatabase {
		return fault.Invalid(`%q is not a time zone such as "Asia/Shanghai" or "UTC"`, zone)
	}
	return nil
}
