package adapter

import (
	"reflect"
	"strings"
)

// layout says where a solution keeps its state. A field that was not found is nil.
type layout struct {
	commitIndex, lastApplied, votedFor *field

	log *field
	// A log of structs has the command and the term in these fields of each entry; the term's may be -1.
	entryCommand, entryTerm int
	// A log of bare commands may have their terms in a parallel slice.
	terms *field
	// Checks rely on the log, so it is reported only after a client command has appeared in it.
	logConfirmed bool
}

// field is a field of the Raft struct, or of a struct that it contains or points to.
type field struct {
	name    string // In lower case, without underscores.
	parents string // The names of the enclosing fields, in the same form.
	typ     reflect.Type
	path    []pathStep
}

type pathStep struct {
	owner reflect.Type
	index int
}

const maxFieldDepth = 3

// in returns the field's value in a server, or the invalid value.
func (f *field) in(raft reflect.Value) reflect.Value {
	if f == nil {
		return reflect.Value{}
	}
	v := raft
	for _, step := range f.path {
		if v = indirect(v); !v.IsValid() || v.Type() != step.owner {
			return reflect.Value{}
		}
		v = v.Field(step.index)
	}
	return indirect(v)
}

func findLayout(raft reflect.Value) *layout {
	fields := collectFields(indirect(raft), &field{})
	l := &layout{
		commitIndex: findInteger(fields, []string{"commitindex", "commitidx", "committed", "commit"}),
		lastApplied: findInteger(fields, []string{"lastapplied", "appliedindex", "applyindex", "applied"}),
		votedFor:    findInteger(fields, []string{"votedfor", "votefor", "votedto"}),
		log:         findLog(fields),
	}
	if l.log == nil {
		return l
	}
	if entry := pointee(l.log.typ.Elem()); entry.Kind() == reflect.Struct {
		l.entryCommand, l.entryTerm = commandField(entry), termField(entry)
		return l
	}
	for _, f := range fields {
		if f.parents == l.log.parents && f.typ.Kind() == reflect.Slice && isInteger(f.typ.Elem()) &&
			strings.Contains(f.name, "term") {
			if l.terms != nil {
				l.terms = nil // It could be either.
				break
			}
			l.terms = f
		}
	}
	return l
}

// collectFields lists the fields of v, and of the solution's own structs within it.
func collectFields(v reflect.Value, parent *field) []*field {
	if v.Kind() != reflect.Struct || len(parent.path) >= maxFieldDepth {
		return nil
	}
	t := v.Type()
	for _, step := range parent.path {
		if step.owner == t {
			return nil
		}
	}
	switch strings.SplitN(t.PkgPath(), "/", 2)[0] {
	case "sync", "time", "os", "log", "context", "math", "bytes", "strings", "container":
		return nil
	}
	var own, nested []*field
	for i := 0; i < t.NumField(); i++ {
		f := &field{name: plainName(t.Field(i).Name), parents: parent.parents + parent.name, typ: pointee(t.Field(i).Type)}
		f.path = append(append(f.path, parent.path...), pathStep{t, i})
		own = append(own, f)
		inner := indirect(v.Field(i))
		if !inner.IsValid() {
			inner = reflect.Zero(f.typ)
		}
		nested = append(nested, collectFields(inner, f)...)
	}
	return append(own, nested...)
}

// findInteger returns the integer field whose name contains the earliest of the words.
func findInteger(fields []*field, words []string) *field {
	for _, word := range words {
		for _, f := range fields {
			if isInteger(f.typ) && strings.Contains(f.name, word) && !containsAny(f.name, "term", "snapshot", "count") {
				return f
			}
		}
	}
	return nil
}

// findLog returns the one list of commands that can be the log. Mistaking a queue for the log would cause false
// alarms, so in doubt it returns nil.
func findLog(fields []*field) *field {
	var named, others []*field
	for _, f := range fields {
		if !holdsCommands(f.typ) {
			continue
		}
		if containsAny(f.parents+f.name, "unstable", "uncommit") { // The log is divided among several lists.
			return nil
		}
		if containsAny(f.parents+f.name, "appl", "pending", "queue", "snapshot", "msg", "args") ||
			containsAny(f.name, "buf", "commit", "cache", "batch", "tmp", "temp", "persist") {
			continue
		}
		if containsAny(f.parents+f.name, "log", "entries") {
			named = append(named, f)
		} else {
			others = append(others, f)
		}
	}
	if len(named) == 0 {
		named = others
	}
	if len(named) != 1 {
		return nil
	}
	return named[0]
}

func holdsCommands(t reflect.Type) bool {
	if t.Kind() != reflect.Slice && (t.Kind() != reflect.Map || !isInteger(t.Key())) {
		return false
	}
	entry := pointee(t.Elem())
	return entry.Kind() == reflect.Interface && entry.NumMethod() == 0 ||
		entry.Kind() == reflect.Struct && entry.Name() != "ClientEnd" && commandField(entry) >= 0
}

// commandField returns the index of the field that holds an entry's command, or a struct with it, or -1.
func commandField(entry reflect.Type) int {
	found := interfaceField(entry)
	for i := 0; found < 0 && i < entry.NumField(); i++ {
		if t := pointee(entry.Field(i).Type); t.Kind() == reflect.Struct && interfaceField(t) >= 0 {
			found = i
		}
	}
	return found
}

func interfaceField(t reflect.Type) int {
	for i := 0; i < t.NumField(); i++ {
		if member := t.Field(i).Type; member.Kind() == reflect.Interface && member.NumMethod() == 0 {
			return i
		}
	}
	return -1
}

// termField returns the index of the field named "term", or of the only one with that word in its name, or -1.
func termField(entry reflect.Type) int {
	found, count := -1, 0
	for i := 0; i < entry.NumField(); i++ {
		name := plainName(entry.Field(i).Name)
		if !isInteger(entry.Field(i).Type) || !strings.Contains(name, "term") {
			continue
		}
		if name == "term" {
			return i
		}
		if !containsAny(name, "snapshot", "prev") {
			found, count = i, count+1
		}
	}
	if count != 1 {
		return -1
	}
	return found
}

func pointee(t reflect.Type) reflect.Type {
	if t.Kind() == reflect.Ptr {
		return t.Elem()
	}
	return t
}

func plainName(name string) string { return strings.ToLower(strings.ReplaceAll(name, "_", "")) }

func containsAny(text string, words ...string) bool {
	for _, word := range words {
		if strings.Contains(text, word) {
			return true
		}
	}
	return false
}
