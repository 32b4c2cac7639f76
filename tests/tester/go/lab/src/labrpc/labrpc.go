// Package labrpc has the part of the lab's RPC interface that a Raft uses. `paxoscope test` supplies the network.
package labrpc

import (
	"bytes"

	"6.5840/labgob"
)

// ClientEnd is a connection to one server.
type ClientEnd struct {
	send func(method string, request []byte) (response []byte, delivered bool)
}

// Call sends a request and waits for the reply. It returns false if either is lost.
func (e *ClientEnd) Call(method string, args interface{}, reply interface{}) bool {
	var request bytes.Buffer
	if e.send == nil || labgob.NewEncoder(&request).Encode(args) != nil {
		return false
	}
	response, delivered := e.send(method, request.Bytes())
	return delivered && labgob.NewDecoder(bytes.NewReader(response)).Decode(reply) == nil
}
