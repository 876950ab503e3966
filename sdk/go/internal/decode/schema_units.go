package decode

import (
	"encoding/json"
	"regexp"
	"slices"
)

// schemaUnits is ConfigChange.units, whose form proto/PROTOCOL.md has. Each []int names nodes.
type schemaUnits struct {
	Root  []int
	Nodes []struct {
		Unit           string
		Keys, Patterns map[string][]int
		Others, Items  []int
		Tuple          [][]int
	}
	compiled map[string]*regexp.Regexp
}

// parseSchemaUnits takes "" for a value without units.
func parseSchemaUnits(text string) (schemaUnits, error) {
	s := schemaUnits{compiled: map[string]*regexp.Regexp{}}
	if text == "" {
		return s, nil
	}
	return s, json.Unmarshal([]byte(text), &s)
}

// at returns the units that the schema gives the value at a path, each once. It fails for a pattern that Go cannot read.
func (s *schemaUnits) at(path []step) (units []string, err error) {
	nodes := s.Root
	for _, one := range path {
		var next []int
		for _, node := range nodes {
			below, err := s.below(node, one)
			if err != nil {
				return nil, err
			}
			next = append(next, below...)
		}
		slices.Sort(next)
		nodes = slices.Compact(next)
	}
	for _, node := range nodes {
		if unit := s.Nodes[node].Unit; unit != "" && !slices.Contains(units, unit) {
			units = append(units, unit)
		}
	}
	return units, nil
}

func (s *schemaUnits) below(index int, one step) (below []int, err error) {
	node := &s.Nodes[index]
	if one.isIndex && one.index < len(node.Tuple) {
		return node.Tuple[one.index], nil
	} else if one.isIndex {
		return node.Items, nil
	}
	below, isNamed := node.Keys[one.key]
	for pattern, targets := range node.Patterns {
		if s.compiled[pattern] == nil {
			if s.compiled[pattern], err = regexp.Compile(pattern); err != nil {
				return nil, err
			}
		}
		if s.compiled[pattern].MatchString(one.key) {
			below, isNamed = slices.Concat(below, targets), true
		}
	}
	if !isNamed {
		return node.Others, nil
	}
	return below, nil
}
