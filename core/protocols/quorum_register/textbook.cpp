// How the quorum register relates to the algorithm of Attiya, Bar-Noy and Dolev.
#include "replica/textbook.h"

#include "quorum_register/rules.h"

namespace paxoscope::quorum_register {

namespace {

/// The last one applies only to the variant with local reads.
constexpr DifferenceInfo kRegisterDifferences[] = {
    {"There is one writer, which knows the last timestamp, so a write takes one round trip.",
     "Any server can write. It first queries a quorum for the highest timestamp, so a write takes two.",
     "This is the multi-writer version by Lynch and Shvartsman, which most courses teach (A2)."},
    {"A timestamp is a counter, and a second version of the algorithm bounds its size.",
     "It is an unbounded counter, followed by the writer's ID, its incarnation and a request number.",
     "Two writes must never share a timestamp."},
    {"A crashed process never returns.",
     "A server persists a value before it acknowledges it, and restarts from its disk.",
     "Its earlier acknowledgements must stay true."},
    {"Links between running processes are reliable.",
     "The coordinator retransmits unanswered messages, and counts each reply once and only for its own "
     "phase.",
     "The network can lose and duplicate messages (A3)."},
    {"A process runs one operation at a time.",
     "A server coordinates many clients' operations at once, and can recognize a retried write.",
     "Clients are separate from the servers."},
    {"The algorithm implements one register.", "Each key is an independent register.",
     "Together they form a key-value store."},
    {"Every quorum is a majority.",
     "A scenario can give reads and writes different quorum sizes, as long as they intersect.",
     "The default is a majority (A4)."},
    {"A read queries a majority and writes the value back.",
     "In this variant, a read returns the server's own copy.",
     "It is not linearizable, and exists to show stale reads."},
};

constexpr const char* kRegisterTextbookCode = R"code(
== State
at each server:                          @ state.server
  value: its copy of the register
  ts: that copy's timestamp, a pair of
      a number and the writer's ID
for an operation that it coordinates:    @ state.operation
  t, v: the highest timestamp that it
      has seen, and its value
  id: names the operation in messages

== Query phase / Coordinator queries
on read() or write(x):                   @ request.on
  if it is a read: return value          @ request.local ?local
  send Query(id) to all servers          @ request.send
on QueryReply(id, ts', value'):          @ found.on
  if id is not querying: return          @ found.none
  if ts' > t:                            @ found.newer
    t ← ts'; v ← value'                  @ then
  if a majority has replied:             @ !found.quorum
    if it is write(x):                   @ found.write
      t ← (t's number + 1, own ID)       @ stamp.number
      v ← x                              @ stamp.value
    else: keep t and v, to write back    @ found.write-back ?!local
    send Store(id, t, v) to all servers  @ begin.send

== Query phase / Server reports
on Query(id):                            @ query.on
  reply QueryReply(id, ts, value)        @ query.reply

== Store phase / Server stores
on Store(id, t, v):                      @ store.on
  if t > ts:                             @ store.newer
    ts ← t; value ← v                    @ then
  reply StoreReply(id)                   @ store.reply

== Store phase / Coordinator returns
on StoreReply(id):                       @ stored.on
  if id is not storing: return           @ stored.none
  count the reply                        @ stored.count
  once a majority has replied:           @ stored.answer
    a read returns v, a write returns
)code";

}  // namespace

const TextbookInfo& textbook(bool local_reads) {
  constexpr const char* kSource = "the ABD algorithm, in its version for many writers";
  static constexpr std::span<const DifferenceInfo> kAll = kRegisterDifferences;
  static constexpr TextbookInfo kAtomic{kSource, {}, kAll.first(kAll.size() - 1), kRegisterTextbookCode};
  static constexpr TextbookInfo kLocal{"the ABD algorithm for writes only", {}, kAll, kRegisterTextbookCode};
  return local_reads ? kLocal : kAtomic;
}

}  // namespace paxoscope::quorum_register
