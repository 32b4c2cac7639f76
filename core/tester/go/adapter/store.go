package adapter

import (
	"bytes"
	"reflect"
	"strconv"
	"strings"
	"unsafe"
)

// store is the key/value service of one incarnation of a server.
type store struct {
	services       []interface{} // What StartKVServer has returned.
	applied        int           // The highest index that the service has received.
	sizes          [2]int        // Of Raft's state and of the snapshot, as last reported.
	savedSnapshot  func() []byte
	reader         uint64 // The goroutine that last received from applyCh.
	hasManyReaders bool   // They may report their entries in another order than they received them.
	missedMessage  bool   // The last message from applyCh was not understood.
}

const (
	maxRaftState        = 1000 // As in the course's tests with snapshots.
	maxRaftSearchDepth  = 3
	maxCommandTextBytes = 1000
	maxSnapshotBytes    = 16 << 10 // Of a longer snapshot, only the beginning is reported.
)

// What a goroutine does, for the explanation of a stall.
const (
	applierJob      = 1
	firstHandlerJob = 2 // Plus the number of the Clerk's call.
)

var (
	goroutineJobs   = map[uint64]int{}
	commandTypes    = map[reflect.Type]bool{}
	snapshotIndexes = map[string]int{} // Of the snapshots that the services have handed to Raft, by their bytes.
)

func isStore() bool { return solution.StartKVServer != nil }

func setGoroutineJob(job int) {
	tableLock.Lock()
	goroutineJobs[goroutineID()] = job
	tableLock.Unlock()
}

// newStorePersister checks that StartKVServer takes (servers, me, persister, maxraftstate), perhaps with a group's ID.
func newStorePersister() reflect.Value {
	signature := reflect.TypeOf(solution.StartKVServer)
	count := signature.NumIn()
	if count != 4 && count != 5 || signature.NumOut() != 1 || signature.In(0).Kind() != reflect.Slice ||
		!isInteger(signature.In(1)) || !isInteger(signature.In(count-3)) ||
		signature.In(count-2).Kind() != reflect.Ptr || !isInteger(signature.In(count-1)) {
		giveUp("StartKVServer must have the lab's parameters, but it is " + signature.String())
	}
	return reflect.New(signature.In(count - 2).Elem())
}

func (s *server) startStore() {
	become(s.owner)
	if persister, ok := s.persister.Interface().(interface{ ReadSnapshot() []byte }); ok {
		s.store.savedSnapshot = persister.ReadSnapshot
	}
	function := reflect.ValueOf(solution.StartKVServer)
	signature := function.Type()
	arguments := []reflect.Value{s.peers(signature.In(0))}
	addNumber := func(number int) {
		arguments = append(arguments, reflect.ValueOf(number).Convert(signature.In(len(arguments))))
	}
	if signature.NumIn() == 5 {
		addNumber(0)
	}
	addNumber(s.id - 1)
	arguments = append(arguments, s.persister)
	if header.snapshotEvery > 0 {
		addNumber(maxRaftState)
	} else {
		addNumber(-1)
	}

	result := function.Call(arguments)[0]
	s.store.services = []interface{}{result.Interface()}
	if result.Kind() == reflect.Slice {
		s.store.services = nil
		for i := 0; i < result.Len(); i++ {
			s.store.services = append(s.store.services, result.Index(i).Interface())
		}
	}
	for depth := 0; depth < maxRaftSearchDepth; depth++ {
		for _, service := range s.store.services {
			if made := findRaft(reflect.ValueOf(service), depth); made != nil {
				s.setRaft(made)
				return
			}
		}
	}
	giveUp("no Raft was found in what StartKVServer returns; keep it in a field, such as rf")
}

// findRaft looks in the fields of v that are exactly `depth` levels down, exported or not.
func findRaft(v reflect.Value, depth int) raft {
	if depth == 0 {
		if made, ok := interfaceOf(v).(raft); ok && indirect(v).IsValid() && hasStart(made) {
			return made
		}
		return nil
	}
	if v = indirect(v); v.Kind() != reflect.Struct || !v.CanAddr() {
		return nil
	}
	for i := 0; i < v.NumField(); i++ {
		field := reflect.NewAt(v.Field(i).Type(), unsafe.Pointer(v.Field(i).UnsafeAddr())).Elem()
		if made := findRaft(field, depth-1); made != nil {
			return made
		}
	}
	return nil
}

func interfaceOf(v reflect.Value) interface{} {
	if !v.IsValid() {
		return nil
	}
	return v.Interface()
}

// receiver returns the object that a name such as "KVServer.Get" addresses. Services are named after their types.
func (s *server) receiver(name string) reflect.Value {
	for _, service := range s.store.services {
		if service != nil && strings.HasPrefix(name, pointee(reflect.TypeOf(service)).Name()+".") {
			return reflect.ValueOf(service)
		}
	}
	return reflect.ValueOf(s.raft)
}

// currentServer returns the incarnation that the running goroutine belongs to, unless it has crashed.
func currentServer() *server {
	if o := currentOwner(); o.Server != 0 && !o.Dead {
		return servers[o.Server]
	}
	return nil
}

// WatchApplies is called at the start of Make, with its applyCh.
func WatchApplies(applyCh interface{}) {
	channel, s := reflect.ValueOf(applyCh), currentServer()
	if s != nil && channel.Kind() == reflect.Chan && commandIndexField(pointee(channel.Type().Elem())) != "" {
		watchReceives(s.owner, channel, s.reportReceived)
	}
}

func (s *server) reportReceived(message reflect.Value) {
	if message = indirect(message); !message.IsValid() {
		return
	}
	read := readApplyMessage(message, true)
	setGoroutineJob(applierJob)
	s.store.hasManyReaders = s.store.hasManyReaders || s.store.reader != 0 && s.store.reader != goroutineID()
	s.store.reader = goroutineID()
	if !read.isSnapshot && (!read.isCommand || read.index <= 0 || mayCarrySnapshot(message, read.command)) {
		s.store.missedMessage = true
		return
	}
	isUncertain := s.store.missedMessage || s.store.hasManyReaders || hasSnapshotFlag(message) || mayBeBareSnapshot(message, read.command)
	s.store.missedMessage = false
	if read.isCommand {
		noteCommandType(read.command)
	}
	if read.index > s.store.applied {
		s.store.applied = read.index
	}
	var text commandText
	text.add(read.command, 0)
	beginRecord(recordReceived, s.id)
	putBool(read.isSnapshot)
	putInt(int64(read.index))
	putBool(!text.isShared)
	putBool(isUncertain)
	putBytes(text.bytes)
	endRecord()
}

// mayCarrySnapshot recognizes the snapshots from before 2021, for which each solution added its own fields.
func mayCarrySnapshot(message, command reflect.Value) bool {
	for i := 0; i < message.NumField(); i++ {
		if field := message.Field(i); isBytes(field.Type()) && field.Len() > 0 {
			return true
		}
	}
	// Beside a type of command that has also arrived without it, a flag is only a hint, such as ShouldSnapshot.
	return hasSnapshotFlag(message) && !isCommandType(command)
}

func hasSnapshotFlag(message reflect.Value) bool {
	for i := 0; i < message.NumField(); i++ {
		field := message.Field(i)
		if field.Kind() == reflect.Bool && field.Bool() && strings.Contains(plainName(message.Type().Field(i).Name), "snap") {
			return true
		}
	}
	return false
}

// mayBeBareSnapshot returns whether an ApplyMsg without fields for a snapshot may have one as its command.
func mayBeBareSnapshot(message, command reflect.Value) bool {
	if header.snapshotEvery == 0 || message.FieldByName("SnapshotValid").IsValid() {
		return false
	}
	command = indirect(command)
	return command.Kind() != reflect.Struct || strings.Contains(plainName(command.Type().Name()), "snap")
}

func noteCommandType(command reflect.Value) {
	if command = indirect(command); command.IsValid() {
		tableLock.Lock()
		commandTypes[command.Type()] = true
		tableLock.Unlock()
	}
}

func isCommandType(command reflect.Value) bool {
	command = indirect(command)
	tableLock.Lock()
	defer tableLock.Unlock()
	return command.IsValid() && commandTypes[command.Type()]
}

// commandText lists the values in a command that gob transfers, so that every server's copy has the same text.
type commandText struct {
	bytes    []byte
	isShared bool // The command refers to memory that the leader's service may have changed since Start.
}

func (t *commandText) add(v reflect.Value, depth int) {
	const maxDepth = 16
	if len(t.bytes) > maxCommandTextBytes || depth > maxDepth {
		return
	}
	if number, ok := integerOf(v); ok && number != 0 {
		t.bytes = append(strconv.AppendInt(t.bytes, number, 10), ' ')
	}
	switch v.Kind() {
	case reflect.String:
		if v.Len() > 0 {
			t.bytes = append(append(t.bytes, v.String()...), ' ')
		}
	case reflect.Ptr, reflect.Interface:
		t.isShared = t.isShared || v.Kind() == reflect.Ptr && !v.IsNil()
		t.add(v.Elem(), depth+1)
	case reflect.Slice, reflect.Array:
		t.isShared = t.isShared || v.Kind() == reflect.Slice && v.Len() > 0
		if isBytes(v.Type()) {
			t.bytes = append(t.bytes, v.Bytes()...)
			return
		}
		for i := 0; i < v.Len(); i++ {
			t.add(v.Index(i), depth+1)
		}
	case reflect.Struct:
		for i := 0; i < v.NumField(); i++ {
			if v.Type().Field(i).PkgPath == "" {
				t.add(v.Field(i), depth+1)
			}
		}
	}
}

// NoteSnapshot is called at the start of Raft's Snapshot, with its arguments.
func NoteSnapshot(index, snapshot interface{}) {
	number, isNumber := integerOf(reflect.ValueOf(index))
	data, isData := snapshot.([]byte)
	s := currentServer()
	if s == nil || !isNumber || !isData {
		return
	}
	tableLock.Lock()
	snapshotIndexes[string(data)] = int(number)
	tableLock.Unlock()
	if len(data) > maxSnapshotBytes {
		data = data[:maxSnapshotBytes]
	}
	beginRecord(recordServiceSnapshot, s.id)
	putInt(number)
	putBytes(data)
	endRecord()
}

// snapshotIndexIn returns how far a snapshot anywhere in the message's structs reaches at most, or 0 if it has none.
func (t *store) snapshotIndexIn(body reflect.Value) int {
	body = indirect(body)
	for i := 0; body.Kind() == reflect.Struct && i < body.NumField(); i++ {
		if field := body.Field(i); isBytes(field.Type()) && field.Len() > 0 {
			tableLock.Lock()
			index := snapshotIndexes[string(field.Bytes())]
			tableLock.Unlock()
			if index != 0 {
				return index
			}
			if t.savedSnapshot != nil && bytes.Equal(field.Bytes(), t.savedSnapshot()) {
				return t.applied + 1
			}
		} else if body.Type().Field(i).PkgPath == "" {
			if index := t.snapshotIndexIn(field); index != 0 {
				return index
			}
		}
	}
	return 0
}

func (s *server) reportSizes() {
	persister, ok := s.persister.Interface().(interface {
		RaftStateSize() int
		SnapshotSize() int
	})
	if !ok || header.snapshotEvery == 0 {
		return
	}
	if sizes := [2]int{persister.RaftStateSize(), persister.SnapshotSize()}; sizes != s.store.sizes {
		s.store.sizes = sizes
		beginRecord(recordSizes, s.id)
		putInt(int64(sizes[0]))
		putInt(int64(sizes[1]))
		endRecord()
	}
}
