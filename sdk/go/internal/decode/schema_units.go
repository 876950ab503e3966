package decode

import (
	"regexp"
	"slices"
)

// schemaUnits is ConfigChange.units, whose form proto/PROTOCOL.md has. Each []int names nodes.
type schemaUnits struct {
	Root  []int
	Nodes []unitNode
}

type unitNode struct {
	Unit          string
	Keys          map[string][]int
	Others, Items []int
	Tuple         [][]int
	Patterns      []struct {
		Pattern *regexp.Regexp
		Nodes   []int
	}
}

// at returns the units that the schema gives the value at a path, each once.
func (s *schemaUnits) at(path []step) (units []string) {
	nodes := s.Root
	for _, one := range path {
		var next []int
		for _, node := range nodes {
			next = append(next, s.Nodes[node].below(one)...)
		}
		slices.Sort(next)
		nodes = slices.Compact(next)
	}
	for _, node := range nodes {
		if unit := s.Nodes[node].Unit; unit != "" && !slices.Contains(units, unit) {
			units = append(units, unit)
		}
	}
	return units
}

func (node *unitNode) below(one step) []int {
	if one.isIndex && one.index < len(node.Tuple) {
		return node.Tuple[one.index]
	} else if one.isIndex {
		return node.Items
	}
	below, isNamed := node.Keys[one.key]
	for _, rule := range node.Patterns {
		if rule.Pattern.MatchString(one.key) {
			below, isNamed = slices.Concat(below, rule.Nodes), true
		}
	}
	if !isNamed {
		return node.Others
	}
	return below
}
