package adapter

import (
	"reflect"
	"time"
)

// raft is what Make returns in every year. Start is called by reflection, because its parameter may have a named type.
type raft interface {
	GetState() (term int, isLeader bool)
}

// server is one incarnation of a server, from its start to its crash.
type server struct {
	serviceDelay time.Duration // How long its service takes for each message, if the parent has slowed it.

	id          int // From 1.
	incarnation int
	owner       *owner
	persister   reflect.Value
	raft        raft          // nil until Make has returned.
	made        chan struct{} // Closed when Make has returned.
	handlers    map[string]reflect.Value
	observer    observer
	store       store // Only in the key/value lab.
}

// servers holds the latest incarnation of each server, by ID.
var servers []*server

// startServer calls Make with what the previous incarnation had persisted.
func startServer(id int) {
	s := &server{id: id, made: make(chan struct{}), handlers: map[string]reflect.Value{}}
	if previous := servers[id]; previous != nil {
		s.incarnation, s.persister = previous.incarnation+1, previous.persister
	} else if isStore() {
		s.persister = newStorePersister()
	} else {
		s.persister = reflect.ValueOf(solution.MakePersister).Call(nil)[0]
	}
	s.owner = newOwner(id, s.seed(0))
	s.observer.owner = newOwner(id, s.seed(1))
	s.observer.owner.Silent = true
	servers[id] = s
	if isStore() {
		go s.startStore()
	} else {
		go s.make()
	}
}

// seed returns the seed of one of the incarnation's random streams.
func (s *server) seed(stream int) uint64 {
	return header.seed*0xd1342543de82ef95 + uint64(s.incarnation<<16|s.id<<8|stream)*0xaf251af3b0f025b5
}

func (s *server) make() {
	become(s.owner)
	function := reflect.ValueOf(solution.Make)
	signature := function.Type()
	count := signature.NumIn()
	hasPersister := count == 4 && s.persister.Type().AssignableTo(signature.In(2))
	if count != 3 && !hasPersister || signature.NumOut() != 1 || signature.In(0).Kind() != reflect.Slice ||
		signature.In(count-1).Kind() != reflect.Chan {
		giveUp("Make must have the parameters (peers, me, persister, applyCh) or (peers, me, applyCh), but it is " +
			signature.String())
	}
	applyType := signature.In(count - 1).Elem()
	if commandIndexField(applyType) == "" {
		giveUp("applyCh must carry a struct with the fields Command and either CommandIndex or Index, but it carries " +
			applyType.String())
	}
	applyCh := reflect.MakeChan(reflect.ChanOf(reflect.BothDir, applyType), 0)
	arguments := []reflect.Value{s.peers(signature.In(0)), reflect.ValueOf(s.id - 1).Convert(signature.In(1))}
	if hasPersister {
		arguments = append(arguments, s.persister)
	}
	startService(s, applyCh)

	made, ok := function.Call(append(arguments, applyCh))[0].Interface().(raft)
	if !ok || !hasStart(made) {
		giveUp("Make must return a Raft with the lab's methods Start and GetState")
	}
	s.setRaft(made)
}

// peers returns a slice of this type with an end for each server.
func (s *server) peers(slice reflect.Type) reflect.Value {
	peers := reflect.MakeSlice(slice, 0, len(servers)-1)
	for to := 1; to < len(servers); to++ {
		peers = reflect.Append(peers, reflect.ValueOf(solution.NewEnd(&End{from: s, to: to})))
	}
	return peers
}

// startMethod holds the lock, so that the runtime does not count reflection's own locks as the server's polling.
func startMethod(made raft) reflect.Value {
	tableLock.Lock()
	defer tableLock.Unlock()
	return reflect.ValueOf(made).MethodByName("Start")
}

func hasStart(made raft) bool {
	method := startMethod(made)
	if !method.IsValid() {
		return false
	}
	t := method.Type()
	return t.NumIn() == 1 && t.In(0).Kind() == reflect.Interface && t.In(0).NumMethod() == 0 &&
		t.NumOut() == 3 && isInteger(t.Out(0)) && isInteger(t.Out(1)) && t.Out(2).Kind() == reflect.Bool
}

// setRaft lets requests and observations reach the server.
func (s *server) setRaft(made raft) {
	s.raft = made
	if value := reflect.ValueOf(made); value.Kind() == reflect.Ptr && !s.owner.Dead {
		beginRecord(recordMade, s.id)
		putInt(int64(value.Pointer()))
		endRecord()
	}
	close(s.made)
	noteActivity(s.owner)
}

// crash keeps what the persister holds at this instant.
func (s *server) crash() {
	if s == nil || s.owner.Dead { // The parent leaves out a start that a crash follows at once.
		return
	}
	s.owner.Dead, s.observer.owner.Dead = true, true
	for _, name := range []string{"Copy", "Checkpoint"} {
		if method := s.persister.MethodByName(name); method.IsValid() && method.Type().NumIn() == 0 {
			s.persister = method.Call(nil)[0]
			break
		}
	}
	stop(s)
}

func (s *server) propose(command int) {
	go func() {
		become(s.owner)
		<-s.made
		results := startMethod(s.raft).Call([]reflect.Value{reflect.ValueOf(command)})
		index, _ := integerOf(results[0])
		term, _ := integerOf(results[1])
		if s.owner.Dead {
			return
		}
		beginRecord(recordProposed, s.id)
		putInt(int64(command))
		putBool(results[2].Bool())
		putInt(index)
		putInt(term)
		endRecord()
		noteActivity(s.owner)
	}()
}
