package adapter

import "reflect"

// applyMessage is what an ApplyMsg of any year says.
type applyMessage struct {
	isCommand, isSnapshot bool
	index                 int // Of the command, or of the snapshot's last entry.
	command               reflect.Value
	snapshot              []byte
	snapshotTerm          int
}

// commandIndexField returns the name of the field with a command's index, or "" if the type is no ApplyMsg that we know.
func commandIndexField(t reflect.Type) string {
	if t.Kind() != reflect.Struct {
		return ""
	}
	_, hasCommand := t.FieldByName("Command")
	for _, name := range []string{"CommandIndex", "Index"} {
		if field, ok := t.FieldByName(name); ok && hasCommand && isInteger(field.Type) {
			return name
		}
	}
	return ""
}

// readApplyMessage requires a type for which commandIndexField finds a field.
func readApplyMessage(message reflect.Value, withSnapshots bool) applyMessage {
	isSet := func(name string) bool {
		flag := message.FieldByName(name)
		return flag.Kind() == reflect.Bool && flag.Bool()
	}
	number := func(name string) int {
		value, _ := integerOf(message.FieldByName(name))
		return int(value)
	}
	if withSnapshots && isSet("SnapshotValid") {
		read := applyMessage{isSnapshot: true, index: number("SnapshotIndex"), snapshotTerm: number("SnapshotTerm")}
		if field := message.FieldByName("Snapshot"); field.IsValid() && isBytes(field.Type()) {
			read.snapshot = field.Bytes()
		}
		return read
	}
	// The older ApplyMsg has no flag for a command.
	hasFlag := message.FieldByName("CommandValid").IsValid()
	if isSet("CommandValid") || !hasFlag && !isSet("UseSnapshot") && !isSet("SnapshotValid") {
		index := number(commandIndexField(message.Type()))
		return applyMessage{isCommand: true, index: index, command: message.FieldByName("Command")}
	}
	return applyMessage{}
}
