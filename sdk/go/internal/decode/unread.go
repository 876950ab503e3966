package decode

import (
	"cmp"
	"encoding/json"
	"os"
	"reflect"
	"regexp"
	"slices"
	"strings"
)

// A struct may be written for a library that this package does not imitate. A value to which that library would give
// another result is rejected. No message quotes a tag's value, because a default may be a password.

const useOwnLoader = "pass the service's own loader to WithDecoder"

// effect is what a tag or an option does in its own library.
type effect int

const (
	namesKey      effect = iota // the text is the field's key
	setsDefault                 // the text is the value without a key
	readsVariable               // the text names a variable of the environment
	readsPrefix                 // the text begins the names of such variables
	lifts                       // the field takes keys of the outer object
	inherits                    // without a key, the field takes that of an outer object
	setsFormat                  // the field's value has another encoding
	skipsDefaults               // without a key, the defaults of the field's own fields do not apply
)

// A tag that tagEffects lacks may name a key. An option that optionEffects lacks changes no value.
var (
	tagEffects = map[string]effect{
		"default": setsDefault, "envDefault": setsDefault, "env-default": setsDefault,
		"env": readsVariable, "envconfig": readsVariable, "envPrefix": readsPrefix, "env-prefix": readsPrefix,
	}
	optionEffects = map[string]effect{
		"default": setsDefault, "env": readsVariable, "prefix": readsPrefix, "inherit": inherits, "format": setsFormat,
		"inline": lifts, "squash": lifts, "embed": lifts, "remain": lifts, "unknown": lifts, "optional": skipsDefaults,
	}
	followedTags = []string{"json", "toml", "yaml", "mapstructure", "keeper"}
	// Other tags have such options, too, but for a database or a manual: gorm:"default:1", jsonschema:"default=1".
	loaderTags = slices.Concat(followedTags, []string{"env", "conf", "config", "koanf", "ini", "hcl", "fig", "key", "properties"})

	tagPair = regexp.MustCompile(`([^\s:"]+):"((?:[^"\\]|\\.)*)"`)
	// tagOption matches name, name=text and name:text. A comma in brackets ends no option, as in default=[a,b].
	tagOption  = regexp.MustCompile(`,\s*([^,=:]*)([=:](?:\[[^\]]*\]|[^,])*)?`)
	separators = strings.NewReplacer("_", "", "-", "")
)

// unread is a tag or an option that this package does not follow.
type unread struct {
	effect effect
	text   string
	name   string // for messages
}

func unreadOf(field reflect.StructField, known tags) (parts []unread) {
	for _, pair := range tagPair.FindAllStringSubmatch(string(field.Tag), -1) {
		tag, text := pair[1], field.Tag.Get(pair[1])
		first, _, _ := strings.Cut(text, ",")
		if tagEffects[tag] == setsDefault {
			parts = append(parts, unread{setsDefault, text, "the tag " + tag})
			continue
		}
		if !slices.Contains(followedTags, tag) {
			parts = append(parts, unread{tagEffects[tag], first, "the tag " + tag})
		}
		for at, option := range tagOption.FindAllStringSubmatch(","+text, -1) {
			effect, matters := optionEffects[option[1]]
			isKey := at == 0 && option[2] == ""
			// In a toml tag, inline only says how a table is written.
			if matters && slices.Contains(loaderTags, tag) && !isKey && !(effect == lifts && (known.inline || tag == "toml")) {
				parts = append(parts, unread{effect, option[2][min(1, len(option[2])):], "the option " + option[1] + " of its " + tag + " tag"})
			}
		}
	}
	return parts
}

// checkUnread runs after a struct is filled. ignored has the keys of its object that no field has taken.
func (d *decoder) checkUnread(v reflect.Value, members []taken, ignored []string) error {
	for _, f := range tableOf(v.Type()).fields {
		if len(f.unread)+len(ignored) == 0 && f.typ.Kind() != reflect.Struct {
			continue
		}
		value, err := v.FieldByIndexErr(f.index)
		if err != nil {
			value = reflect.Zero(f.typ) // It lies behind an embedded pointer that is nil.
		}
		isGiven := slices.ContainsFunc(members, func(one taken) bool { return f.isGivenBy(one) && !one.data.isNull() })
		for _, part := range f.unread {
			if why := part.change(f, value, isGiven, ignored); why != "" {
				return d.misfitAt(f.key(), "the built-in decoder cannot follow %s on the field %s, and %s: %s", part.name, f.name, why, useOwnLoader)
			}
		}
		if isGiven || f.hasParts {
			continue
		}
		for _, key := range ignored {
			if f.libraries == 0 && strings.EqualFold(separators.Replace(key), f.goName) {
				return d.misfitAt(key, "the field %s does not take this key: give it a tag, or %s", f.name, useOwnLoader)
			}
		}
		isOptional := slices.ContainsFunc(f.unread, func(part unread) bool { return part.effect == skipsDefaults })
		if own := methodsAt(f.typ, place{}); f.typ.Kind() == reflect.Struct && (own == nil || own.generated != nil) && !isOptional {
			d.enter(step{key: f.key(), isField: true})
			err := d.checkUnread(value, nil, nil)
			if d.leave(); err != nil {
				return err
			}
		}
	}
	return nil
}

// change says how a part would change the value of its field, or returns "".
func (part unread) change(f *field, value reflect.Value, isGiven bool, ignored []string) string {
	isUnset, inner := !isGiven && value.IsZero(), pointee(f.typ)
	isLifted := func(key string) bool {
		return inner.Kind() == reflect.Map || inner.Kind() == reflect.Struct && tableOf(inner).mayWant(key)
	}
	switch effect, text := part.effect, part.text; {
	case effect == inherits && isUnset,
		effect == setsDefault && isUnset && !slices.Contains([]string{"", "-", "[]", "{}"}, text) && !holds(value, text):
		return "its key is missing"
	case effect == readsVariable && os.Getenv(text) != "" && !holds(value, os.Getenv(text)),
		effect == readsPrefix && text != "" && slices.ContainsFunc(os.Environ(), func(one string) bool { return strings.HasPrefix(one, text) }):
		return "its variable is set"
	case effect == setsFormat && isGiven,
		effect == lifts && !f.hasParts && slices.ContainsFunc(ignored, isLifted),
		// The keys of a .env file are the names of the variables.
		(effect == namesKey || effect == readsVariable) && (!isGiven || f.libraries == 0) && slices.ContainsFunc(ignored, part.names):
		return "the value has a key for it"
	}
	return ""
}

// names reports whether the part names a key, or a path that begins with it.
func (part unread) names(key string) bool {
	first, _, _ := strings.Cut(part.text, ".")
	return key != "" && (strings.EqualFold(key, part.text) || strings.EqualFold(key, first))
}

// mayWant reports whether any tag or name gives the key to a field.
func (t *table) mayWant(key string) bool {
	return t.folded[fold(key)].claim != nil || slices.ContainsFunc(t.fields, func(f *field) bool {
		return slices.ContainsFunc(f.unread, func(part unread) bool { return part.names(key) })
	})
}

// holds reports whether a field already has the value that a text stands for.
func holds(value reflect.Value, text string) bool {
	quoted, _ := json.Marshal(text) // Every string has a JSON form.
	parsed := reflect.New(value.Type()).Elem()
	return new(decoder).value(quoted, parsed, place{}) == nil && value.CanInterface() && reflect.DeepEqual(parsed.Interface(), value.Interface())
}

// checkViperKey rejects a key that the program would get as it is written, while viper changes it. Viper leaves the dots
// of a key inside a list.
func (d *decoder) checkViperKey(key string, style libraries) error {
	switch {
	case !style.has(libMapstructure) || d.probe != 0:
	case strings.Contains(key, ".") && !slices.ContainsFunc(d.path, func(s step) bool { return s.isIndex }):
		return d.misfit("below a mapstructure tag, a key has a dot, at which viper would split it: nest the keys, or %s", useOwnLoader)
	case key != strings.ToLower(key):
		return d.misfit("below a mapstructure tag, a map has a key with capitals, which viper would turn to lower case: write it so, or %s", useOwnLoader)
	}
	return nil
}

// checkViperKeysIn checks the keys of a value that goes into an `any`.
func (d *decoder) checkViperKeysIn(data raw, style libraries) (err error) {
	if data.isArray() {
		d.enter(step{isIndex: true})
		defer d.leave()
		for item := range data.items() {
			err = cmp.Or(err, d.checkViperKeysIn(item, style))
		}
	} else if data.isObject() {
		for key, member := range data.members() {
			err = cmp.Or(err, d.checkViperKey(key.text(), style), d.checkViperKeysIn(member, style))
		}
	}
	return err
}
