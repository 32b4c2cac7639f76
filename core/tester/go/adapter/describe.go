package adapter

import (
	"fmt"
	"reflect"
	"sort"
	"time"
)

// The first number of a described value.
const (
	valueNull = iota
	valueBoolean
	valueNumber
	valueText
	valueBytes
	valueList
	valueRecord // Followed by the number of its shape. A new number is followed by the field names.
	valueMap
)

// shape lists the exported fields of a struct type, which are those that gob transfers.
type shape struct {
	number int
	fields []int
}

var (
	shapes   = map[reflect.Type]*shape{}
	timeType = reflect.TypeOf(time.Time{})
)

// describe appends a message body to the current record. It sets *snapshotIndex if the body contains a snapshot.
func describe(v reflect.Value, snapshotIndex *int) {
	v = indirect(v)
	if number, ok := integerOf(v); ok {
		putInt(valueNumber)
		putInt(number)
		return
	}
	switch v.Kind() {
	case reflect.Bool:
		putInt(valueBoolean)
		putBool(v.Bool())
	case reflect.String:
		describeText(v.String())
	case reflect.Float32, reflect.Float64:
		describeText(fmt.Sprint(v.Float()))
	case reflect.Slice, reflect.Array:
		describeList(v, snapshotIndex)
	case reflect.Struct:
		describeStruct(v, snapshotIndex)
	case reflect.Map:
		describeMap(v, snapshotIndex)
	default:
		putInt(valueNull)
	}
}

func describeText(text string) {
	putInt(valueText)
	putString(text)
}

func describeList(v reflect.Value, snapshotIndex *int) {
	if isBytes(v.Type()) {
		if commands, ok := snapshotCommands(v.Bytes()); ok {
			*snapshotIndex = len(commands)
		}
		putInt(valueBytes)
		putInt(int64(v.Len()))
		return
	}
	putInt(valueList)
	putInt(int64(v.Len()))
	for i := 0; i < v.Len(); i++ {
		describe(v.Index(i), snapshotIndex)
	}
}

func describeStruct(v reflect.Value, snapshotIndex *int) {
	t := v.Type()
	if t == timeType {
		describeText(v.Interface().(time.Time).UTC().Format("15:04:05.000"))
		return
	}
	putInt(valueRecord)
	s := shapes[t]
	if s != nil {
		putInt(int64(s.number))
	} else {
		s = &shape{number: len(shapes)}
		shapes[t] = s
		for i := 0; i < t.NumField(); i++ {
			if t.Field(i).PkgPath == "" {
				s.fields = append(s.fields, i)
			}
		}
		putInt(int64(s.number))
		putInt(int64(len(s.fields)))
		for _, i := range s.fields {
			putString(t.Field(i).Name)
		}
	}
	for _, i := range s.fields {
		describe(v.Field(i), snapshotIndex)
	}
}

func describeMap(v reflect.Value, snapshotIndex *int) {
	putInt(valueMap)
	putInt(int64(v.Len()))
	for _, key := range sortedKeys(v) {
		putString(keyText(key))
		describe(v.MapIndex(key), snapshotIndex)
	}
}

// keyText calls no String method, since the solution's code must not run in the middle of a record.
func keyText(key reflect.Value) string {
	if number, ok := integerOf(key); ok {
		return fmt.Sprint(number)
	}
	return key.String()
}

func sortedKeys(m reflect.Value) []reflect.Value {
	keys := m.MapKeys()
	sort.SliceStable(keys, func(i, j int) bool {
		if a, ok := integerOf(keys[i]); ok {
			b, _ := integerOf(keys[j])
			return a < b
		}
		return keys[i].String() < keys[j].String()
	})
	return keys
}

// indirect follows pointers and interfaces. It returns the invalid value for nil.
func indirect(v reflect.Value) reflect.Value {
	for v.Kind() == reflect.Ptr || v.Kind() == reflect.Interface {
		v = v.Elem()
	}
	return v
}

func isBytes(t reflect.Type) bool {
	return t.Kind() == reflect.Slice && t.Elem().Kind() == reflect.Uint8
}

func isInteger(t reflect.Type) bool { return t.Kind() >= reflect.Int && t.Kind() <= reflect.Uint64 }

func integerOf(v reflect.Value) (int64, bool) {
	switch kind := v.Kind(); {
	case kind >= reflect.Int && kind <= reflect.Int64:
		return v.Int(), true
	case kind >= reflect.Uint && kind <= reflect.Uint64:
		return int64(v.Uint()), true
	}
	return 0, false
}

// commandIn returns the client command that v holds, directly or in a field, or 0.
func commandIn(v reflect.Value) int {
	v = indirect(v)
	if v.Kind() != reflect.Struct {
		return asCommand(v)
	}
	for i := 0; i < v.NumField(); i++ {
		if command := asCommand(indirect(v.Field(i))); command != 0 {
			return command
		}
	}
	return 0
}

func asCommand(v reflect.Value) int {
	if number, _ := integerOf(v); uint64(number)-header.firstCommand < header.commandCount {
		return int(number)
	}
	return 0
}
