package decode

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"example.com/keeper/internal/pb"
)

// anyStep stands in a path for each item of a list and each key of a map.
const anyStep = "*"

// Unit is the unit of bare numbers in the time.Duration fields at and below a path.
type Unit struct {
	// Path is a JSON Pointer, such as /routes/*/timeout. "/" is the whole value.
	Path string
	Unit time.Duration
}

// Units is a list in which the longer path wins, and of two equal ones the later.
type Units []Unit

// unitTree holds Units by the folded steps of their paths.
type unitTree struct {
	unit     time.Duration
	children map[string]*unitTree
}

func (u Units) tree() *unitTree {
	if len(u) == 0 {
		return nil
	}
	root := &unitTree{}
	for _, one := range u {
		node := root
		for _, step := range stepsOf(one.Path) {
			if node.children == nil {
				node.children = map[string]*unitTree{}
			}
			if node.child(step) == nil {
				node.children[fold(step)] = &unitTree{}
			}
			node = node.child(step)
		}
		node.unit = one.Unit
	}
	return root
}

func (t *unitTree) child(step string) *unitTree {
	if t == nil || t.children == nil {
		return nil
	}
	return t.children[fold(step)]
}

var unescape = strings.NewReplacer("~1", "/", "~0", "~")

func stepsOf(path string) []string {
	if path = strings.TrimPrefix(path, "/"); path == "" {
		return nil
	}
	steps := strings.Split(path, "/")
	for at, step := range steps {
		steps[at] = unescape.Replace(step)
	}
	return steps
}

// Check returns an error for a unit that T has no use for, be it in the list or in a tag. A misspelled path would
// otherwise leave a timeout in the unit of a shorter path.
func Check[T any](units Units) error {
	plain := describe[T]()
	if plain.badTag != nil {
		return plain.badTag
	}
	for _, one := range units {
		if one.Unit <= 0 {
			return fmt.Errorf("the unit of %s must be positive, such as time.Second", one.Path)
		}
		if steps := stepsOf(one.Path); len(steps) > 0 && !plain.leadsToDuration(steps) {
			return fmt.Errorf("no time.Duration without a unit is at or below %s: expected a path such as /routes/*/timeout", one.Path)
		}
	}
	return nil
}

func (d *description) leadsToDuration(steps []string) bool {
	var at uint32
	for _, step := range steps {
		node := d.Nodes[at]
		found := slices.IndexFunc(node.Fields, func(f *pb.TypeField) bool {
			return slices.ContainsFunc(f.Keys, func(key string) bool { return strings.EqualFold(key, step) })
		})
		switch {
		case found >= 0:
			at = node.Fields[found].Node
		case step == anyStep && hasElement(node):
			at = node.Element
		default:
			return false
		}
	}
	return d.hasDuration(at, map[uint32]bool{})
}

func (d *description) hasDuration(at uint32, seen map[uint32]bool) bool {
	if seen[at] {
		return false
	}
	seen[at] = true
	node := d.Nodes[at]
	return d.isBareDuration(at) || hasElement(node) && d.hasDuration(node.Element, seen) ||
		slices.ContainsFunc(node.Fields, func(f *pb.TypeField) bool { return d.hasDuration(f.Node, seen) })
}

func hasElement(node *pb.TypeNode) bool {
	return node.Kind == pb.TypeKind_TYPE_KIND_LIST || node.Kind == pb.TypeKind_TYPE_KIND_MAP
}

func (d *description) isBareDuration(at uint32) bool {
	index, isUsed := d.known[bareDuration]
	return isUsed && at == index
}
