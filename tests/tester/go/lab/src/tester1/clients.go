package tester

// Tgid identifies a group of servers.
type Tgid int

// Clnt is a Clerk's connection to the servers. `paxoscope test` replaces it.
type Clnt struct{}

func (*Clnt) Call(server, method string, args, reply interface{}) bool { return false }
