package main

import (
	"slices"
	"strings"
)

// node is a value as a file has it: a literal, a list, or else a table.
type node struct {
	isScalar, isList bool
	literal          string
	members          []member
}

// member has no key in a list.
type member struct {
	key   string
	value node
}

func (n node) isTable() bool { return !n.isScalar && !n.isList }

// inline writes a value on one line. TOML has " = " after a key, and YAML ": ".
func (n node) inline(separator string) string {
	if n.isScalar {
		return n.literal
	}
	var parts []string
	for _, one := range n.members {
		text := one.value.inline(separator)
		if text == "" {
			text = "null"
		}
		if !n.isList {
			text = one.key + separator + text
		}
		parts = append(parts, text)
	}
	if n.isList {
		return "[" + strings.Join(parts, ", ") + "]"
	}
	return "{" + strings.Join(parts, ", ") + "}"
}

func (n node) tomlTable(path []string) string {
	var values, tables string
	for _, one := range n.members {
		below := append(slices.Clip(path), one.key)
		switch items := one.value.members; {
		case one.value.isTable():
			tables += "[" + strings.Join(below, ".") + "]\n" + one.value.tomlTable(below)
		case one.value.isList && len(items) > 1 && items[0].value.isTable():
			for _, item := range items {
				tables += "[[" + strings.Join(below, ".") + "]]\n" + item.value.tomlTable(below)
			}
		default:
			values += one.key + " = " + one.value.inline(" = ") + "\n"
		}
	}
	if text := values + tables; text != "" || path != nil {
		return text
	}
	return "unknown = 1\n"
}

func (n node) yamlBlock(indent string) string {
	if !n.isTable() || len(n.members) == 0 {
		return " " + n.inline(": ") + "\n"
	}
	var text strings.Builder
	text.WriteString("\n")
	for _, one := range n.members {
		text.WriteString(indent + one.key + ":" + one.value.yamlBlock(indent+"  "))
	}
	return text.String()
}
