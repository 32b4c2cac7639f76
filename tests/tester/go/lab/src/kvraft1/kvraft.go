// Package kvraft is a key/value service with versions, as in the lab from 2025 on.
package kvraft

import (
	"bytes"
	"time"

	"6.5840/kvraft1/rsm"
	"6.5840/labgob"
	"6.5840/labrpc"
	tester "6.5840/tester1"
)

type Err string

type Version uint64

type Request struct {
	Key, Value string
	Version    Version
	Writes     bool
}

type Reply struct {
	Value   string
	Version Version
	Err     Err
}

type KVServer struct {
	rsm    *rsm.RSM
	values map[string]Reply
}

func StartKVServer(servers []*labrpc.ClientEnd, gid tester.Tgid, me int, persister *tester.Persister, maxRaftState int) []interface{} {
	labgob.Register(Request{})
	kv := &KVServer{values: map[string]Reply{}}
	kv.rsm = rsm.MakeRSM(servers, me, persister, maxRaftState, kv)
	return []interface{}{kv, kv.rsm.Raft()}
}

func (kv *KVServer) Serve(request *Request, reply *Reply) {
	submit := kv.rsm.Submit
	if rsm.Bug == "reads-locally" && !request.Writes {
		submit = kv.rsm.ReadLocally
	}
	reply.Err = "ErrWrongLeader"
	if result, ok := submit(*request); ok {
		*reply = result.(Reply)
	}
}

func (kv *KVServer) DoOp(untyped interface{}) interface{} {
	request := untyped.(Request)
	stored, exists := kv.values[request.Key]
	switch {
	case !exists && (!request.Writes || request.Version != 0):
		return Reply{Err: "ErrNoKey"}
	case !request.Writes:
		return stored
	case request.Version != stored.Version:
		return Reply{Err: "ErrVersion"}
	}
	kv.values[request.Key] = Reply{request.Value, request.Version + 1, "OK"}
	return Reply{Err: "OK"}
}

func (kv *KVServer) Snapshot() []byte {
	var data bytes.Buffer
	if err := labgob.NewEncoder(&data).Encode(kv.values); err != nil {
		panic(err)
	}
	return data.Bytes()
}

func (kv *KVServer) Restore(snapshot []byte) {
	kv.values = map[string]Reply{}
	if err := labgob.NewDecoder(bytes.NewReader(snapshot)).Decode(&kv.values); err != nil {
		panic(err)
	}
}

type Clerk struct {
	client  *tester.Clnt
	servers []string
	leader  int
}

func MakeClerk(client *tester.Clnt, servers []string) *Clerk {
	return &Clerk{client: client, servers: servers}
}

func (ck *Clerk) Get(key string) (string, Version, Err) {
	reply := ck.send(Request{Key: key})
	return reply.Value, reply.Version, reply.Err
}

func (ck *Clerk) Put(key, value string, version Version) Err {
	return ck.send(Request{key, value, version, true}).Err
}

func (ck *Clerk) send(request Request) Reply {
	for resent := false; ; ck.leader = (ck.leader + 1) % len(ck.servers) {
		var reply Reply
		delivered := ck.client.Call(ck.servers[ck.leader], "KVServer.Serve", &request, &reply)
		if delivered && reply.Err == "ErrVersion" && resent {
			return Reply{Err: "ErrMaybe"}
		}
		if delivered && reply.Err != "ErrWrongLeader" {
			return reply
		}
		resent = resent || !delivered || rsm.Bug != "omits-maybe"
		time.Sleep(20 * time.Millisecond)
	}
}
