// The sentences for the steps of the quorum register, in the format of world/narration.h. The line ids are
// those of pseudo_code.cpp. Blocks with weightier outcomes come first, because one step can run several
// handlers.
#include "quorum_register/rules.h"

namespace paxoscope::quorum_register {

const char* narration() {
  return R"text(
when request.local+
= {s} answers {request} from its own copy.
- It asks no quorum, so the value may be older than a write that has completed.

when stored.answer(value) stored.count(acknowledgements)
= [stored.quorum!] {s} completes the write of the value {value} too early.
= [stored.read|stored.quorum(_kind) {unsafe}] {s} completes the {_kind}.
= [stored.read|stored.quorum(_kind)] {s} completes the {_kind}, now that a quorum has acknowledged it.
= {s} completes the operation.
- [stored.quorum!(_, _, needed)] Only {last(acknowledgements)} of the {needed} servers needed
  {last(acknowledgements)|has|have} stored it.
| [{unsafe}] It has counted {last(acknowledgements)} {last(acknowledgements)|acknowledgement|acknowledgements}, which it
  takes for a write quorum.
| It has {last(acknowledgements)} {last(acknowledgements)|acknowledgement|acknowledgements}, which is a write quorum.
~ Every later read quorum overlaps these servers, so it finds this value or a newer one.

when stamp.value(value) begin.send(timestamp) stamp.number(highest number)
= {s} writes the value {value} with timestamp {timestamp}.
- [request.query!] It takes the timestamp from its own copy alone.
| [{highest number = 0}] Its read quorum knows of no earlier write, so it takes the first timestamp.
| The highest timestamp in its read quorum has the number {highest number}, so it takes the next.
- Phase 2 stores the value on a write quorum.

when begin.send(timestamp, value) found.count(replies)
= [{timestamp}] {s} writes back the value {value} with timestamp {timestamp}.
= [{unsafe}] {s} concludes that the register has never been written.
= {s} finds that the register has never been written.
- [found.write+] Another attempt has given this write a timestamp, so {s} finishes it instead of repeating it.
| [found.older!] It uses the last reply, although an earlier one had a higher timestamp.
| [{unsafe}] It goes by the reply that it has kept from phase 1.
| [{timestamp}] That is the highest timestamp in its read quorum.
| No server in its read quorum has a value.
- [{timestamp} found.write-] Before it answers, a quorum must store the value, so that no later read returns an older one.
| [found.write-] Phase 2 still runs, but has nothing to store.

when found.write-back!
= {s} answers the read without writing the value back.
- The value may be on a minority only, so a later read may return an older one.

when request.on
= [request.send] {s} receives {request} and asks all servers for their timestamps.
= {s} receives {request}, which has to wait.
- [request.send found.quorum+(_, needed)] Phase 1 finds the newest value, and needs replies from {needed} servers.
| [request.send] Phase 1 finds the newest value, and needs replies from a read quorum.
| Too many other operations are running at {s}.

when query.on {from} query.reply(timestamp, value)
= {s} reports the value {value} with timestamp {timestamp} to {from}.
= {s} tells {from} that it has no value for this register.
- A Query changes nothing.
~ {from} will take the highest timestamp that a quorum reports.

when store.on(_, timestamp, value) {from}
= [store.newer+] {s} stores the value {value} with timestamp {timestamp}.
= [store.older!] {s} overwrites a newer value with {value}.
= [store.newer] {s} keeps its value, and acknowledges {from}'s Store.
= {s} has nothing to store for {from}.
- [store.newer+(_, own timestamp)] That is higher than its own timestamp, {own timestamp}.
| [store.newer+] It had no value for this register.
| [store.newer(_, own timestamp) {own timestamp = timestamp}] Its own value has the same timestamp, {timestamp}.
| [store.newer(_, own timestamp)] The message has timestamp {timestamp}, and {s}'s was {own timestamp}.
| {from}'s read has found no value to write back.
- [!{sent} {writing}] It acknowledges once its disk write completes.

when found.none|stored.none+ {from}
= {s} no longer needs {from}'s {message}.
- That phase of the operation is over, so late replies are ignored.

when found.repeat|stored.repeat+(server)
= [{server = s}] {s} ignores a duplicate of its own reply.
= {s} ignores a duplicate reply from {server}.
- Each server counts only once towards a quorum.

when found.quorum+(replies, needed) found.on(_, timestamp, value)
= {s} counts {from}'s reply, but needs more.
= {s} counts its own value, and waits for the others.
- It has {replies} of the {needed} replies that a read quorum needs.
- [found.newer+] This one has the highest timestamp so far, {timestamp}.

when stored.read|stored.quorum+(_, acknowledgements, needed)
= {s} counts {from}'s acknowledgement, but needs more.
= {s} counts its own copy, and waits for the others.
- It has {last(acknowledgements)} of the {needed} acknowledgements that a write quorum needs.

when resend.send(unanswered)
= {s} repeats its request to {all(unanswered)}.
- The operation still lacks a quorum at the resend timeout, so a message may be lost.
)text";
}

}  // namespace paxoscope::quorum_register
