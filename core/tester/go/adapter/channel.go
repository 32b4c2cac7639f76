package adapter

import (
	"os"
	"syscall"
	"unsafe"
)

// The channel to the parent is shared memory, so that the parent can read every event even after this process has
// died. A byte on a pipe hands the memory to the other side. adapter_protocol.h describes the same layout.

const (
	requestPipe, responsePipe, memoryFile = 3, 4, 5

	inputOffset  = 4096
	outputOffset = 4 << 20
	memorySize   = 68 << 20
	flushSize    = 1 << 20

	responseDone, responseMore = 0, 1
)

type sharedHeader struct {
	servers, seed, snapshotEvery, serviceDelay uint64
	firstCommand, commandCount                 uint64
	deadline                                   int64 // In microseconds, like all times here.
	inputSize, outputSize                      uint64
	now                                        int64
	runningServer                              uint64
}

const (
	inputStart = iota
	inputCrash
	inputDeliver
	inputLose
	inputPropose
	inputListGoroutines
	inputDelayService
	inputInvoke
	inputDeliverCall
	inputEndCall
)

const (
	recordSent = iota
	recordProposed
	recordApplied
	recordSnapshotTaken
	recordSnapshotRestored
	recordState
	recordPrint
	recordAborted
	recordMade
	recordGoroutines
	recordUnusable
	recordCallSent
	recordCallAnswered
	recordReturned
	recordReceived
	recordSizes
	recordServiceSnapshot
	recordBusyLoop
)

// The values of Abort::Kind.
const (
	abortPanic = iota
	abortExit
	abortEndlessLoop
	abortOutputLimit
)

var (
	memory []byte
	header *sharedHeader
	output []byte // The records so far, in memory.
	bell   [1]byte
)

func openChannel() {
	var err error
	memory, err = syscall.Mmap(memoryFile, 0, memorySize, syscall.PROT_READ|syscall.PROT_WRITE, syscall.MAP_SHARED)
	if err != nil {
		os.Stderr.WriteString("This program can be run only by paxoscope test: " + err.Error() + "\n")
		os.Exit(2)
	}
	header = (*sharedHeader)(unsafe.Pointer(&memory[0]))
	output = memory[outputOffset:outputOffset]
}

// awaitRequest blocks the whole process, and so stops virtual time, until the parent hands the memory back.
func awaitRequest() {
	for {
		n, err := syscall.Read(requestPipe, bell[:])
		if n == 1 {
			return
		}
		if err != syscall.EINTR {
			syscall.Exit(0)
		}
	}
}

// respond hands the records to the parent, and waits until it has read them.
func respond(response byte) {
	header.now = now()
	bell[0] = response
	for {
		if _, err := syscall.Write(responsePipe, bell[:]); err != syscall.EINTR {
			break
		}
	}
	awaitRequest()
	output = output[:0]
}

// beginRecord is followed by the record's fields and then by endRecord, with no call of the solution's code between.
func beginRecord(kind int, server int) {
	recordLock.Lock()
	putInt(int64(kind))
	putInt(now())
	putInt(int64(server))
}

func endRecord() {
	if cap(output) != memorySize-outputOffset { // append has moved it
		output = memory[outputOffset : outputOffset+int(header.outputSize)]
		recordLock.Unlock()
		abort(abortOutputLimit, "the limit is 64 MB for one message")
	}
	header.outputSize = uint64(len(output))
	if len(output) >= flushSize {
		respond(responseMore)
	}
	recordLock.Unlock()
}

// putInt appends a zigzag varint.
func putInt(number int64) {
	bits := uint64(number<<1) ^ uint64(number>>63)
	for ; bits >= 0x80; bits >>= 7 {
		output = append(output, byte(bits)|0x80)
	}
	output = append(output, byte(bits))
}

func putBool(flag bool) {
	if flag {
		putInt(1)
	} else {
		putInt(0)
	}
}

func putString(text string) {
	putInt(int64(len(text)))
	output = append(output, text...)
}

func putBytes(text []byte) {
	putInt(int64(len(text)))
	output = append(output, text...)
}
