// The pseudo-code of the quorum register (ABD with many writers), in the format of view/pseudo_code.h. The
// feature "local" selects the variant whose reads ask no quorum.
#include "quorum_register/rules.h"

namespace paxoscope::quorum_register {

const char* pseudo_code() {
  return R"code(
== Query phase / Client request
on Read(key) or Write(key, value):           @ request.on
id ← (incarnation, next counter)             @ request.id A3
add the new op to operations
if it is a read:                             @ request.local ?local
  return the local value of key              @ then ?local
# Phase 1: find the highest timestamp
wait until the operation may start           @ request.start
query a quorum even for a write              @ request.query A2.highest "would have asked a quorum first"
send Query(id, key) to all servers           @ request.send
hold it until incarnation is on disk         @ request.wait A2.start "would have waited for the disk"

== Query phase / Query handler
on Query(id, key):                           @ query.on
reply QueryReply(id, ts[key], value[key])    @ query.reply

== Query phase / Query reply handler
on QueryReply(id, ts, value):                @ found.on
op ← the querying operation with this id     @ found.operation A3.operation "would have ignored the reply"
if there is none: return                     @ found.none
if ts > op.ts:                               @ found.newer A1
  (op.ts, op.value) ← (ts, value)            @ then
else: ignore this value                      @ found.older A1.highest "would have kept the newer value"
# readQuorum and writeQuorum are sizes, of N servers
if the sender has already replied:           @ found.repeat A3.once "would have ignored the duplicate"
  return                                     @ then
op.replies ← op.replies + 1                  @ found.count A1
if op.replies < readQuorum: return           @ found.quorum
ensure op.replies + writeQuorum > N          @ found.intersect A4.intersect "would have waited for more replies"
if op is a write: Store(op)                  @ found.write A2
else: Store(op), to write the value back     @ found.write-back A1.write_back "would have written the value back" ?!local

== Store phase / Storing a value
procedure Store(op):                         @ begin.on
if op is a write, and not a retry that       @ begin.write A2
    already has a timestamp:
  # No two writes share a timestamp
  op.ts.number ← op.ts.number + 1            @ stamp.number A2
  op.ts.server ← self                        @ stamp.server A2.server "would have added the server ID"
  op.ts.incarnation ← incarnation            @ stamp.incarnation A2.incarnation "would have added the incarnation"
  op.ts.counter ← op's counter               @ stamp.counter A2.counter "would have added the counter"
  op.value ← the value to write              @ stamp.value
# Phase 2: store it on a quorum
op.replies ← 0                               @ begin.reset A2
send Store(id, key, op.ts, op.value)         @ begin.send
    to all servers

== Store phase / Store handler
on Store(id, key, ts, value):                @ store.on
if ts > ts[key]:                             @ store.newer A3
  (ts[key], value[key]) ← (ts, value)        @ then
else: keep the stored value                  @ store.older A3.order "would have kept the newer value"
wait until ts[key] is on disk                @ store.wait A2.durable "would have waited for the disk"
reply StoreReply(id)                         @ store.reply

== Store phase / Store reply handler
on StoreReply(id):                           @ stored.on
op ← the storing operation with this id      @ stored.operation A3.operation "would have ignored the reply"
if there is none: return                     @ stored.none
if the sender has already replied:           @ stored.repeat A3.once "would have ignored the duplicate"
  return                                     @ then
op.replies ← op.replies + 1                  @ stored.count A4
# Every later read quorum must see the value
if op is a read and                          @ stored.read A1 ?!local
    op.replies < writeQuorum: return
if op is a write and                         @ stored.quorum A2.majority "would have waited for a quorum"
    op.replies < writeQuorum: return
answer the client                            @ stored.answer A4
remove op from operations

== Failures / Resend timeout
on resend timeout of an operation:           @ resend.on
send its Query or Store again, to the        @ resend.send A3.resend "would have sent it again"
    servers that have not replied
)code";
}

}  // namespace paxoscope::quorum_register
