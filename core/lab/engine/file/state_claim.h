// What holds at a moment, whatever has led to it: "log A 112|2", "holds A,B x=1". Steps of a lesson claim such things, tasks
// aim at them, and scripts can wait for them.
#pragma once

#include <string>
#include <vector>

#include "base/types.h"
#include "base/words.h"

namespace paxoscope {

enum class StateKind : uint8_t {
  none,
  log,        ///< the entries of `servers` bear `terms`, and each knows the first `committed` of them to be committed
  holds,      ///< each of `servers` has the entry `text`
  lacks,      ///< none of them has it
  committed,  ///< one of `servers` knows it to be committed
  nowhere,    ///< no server and no disk has it
  chosen,     ///< a quorum has accepted it in one ballot, whether or not anybody knows
  ballot,     ///< each of `servers` has promised the ballot `number` of `to`
  accepted,   ///< what each of them has accepted last was of that ballot
  term,       ///< each of `servers` is in term `number`
  role,       ///< each of them is what `text` says: "candidate", "down"
  in_flight,  ///< a message called `text` is on its way; without a name: nothing but heartbeats is
  promised,   ///< `from` votes for `to`, or follows it
  refused,    ///< a refusal is on its way from `from` to `to`
  can_lead,   ///< of the servers that run, exactly these would win an election if all links worked
  can_choose, ///< where one value is chosen: exactly these can still be
  no_leader,  ///< term `number` has begun, nobody has led it, and no vote for it is on its way
  cut,        ///< the links `text` are cut, as actions name them: "A-B,C>D"
  // OmniPaxos only: see omnipaxos_claim.h.
  shadow,     ///< each of `servers` holds the shadow entry `number` of `from`, and has not cleaned it up
  cleaned,    ///< each of them has a low-water mark of `from` that is past it
  life,       ///< the future `text` has gone through exactly these `stages`
  heard,      ///< `from` heard exactly `servers` in its last heartbeat round, itself included
  elected,    ///< each of `servers` has elected the ballot `number` of `to`
  fetched,    ///< `from` is joining, and has fetched at least `number` entries
  // Any protocol.
  returned,   ///< the newest operation `text` succeeded with the result `result`
  // Raft only.
  next_index,   ///< the leader of the highest term has this nextIndex, `number`, for each of `servers`
  match_index,  ///< The leader of the highest term has `number` as matchIndex for each of `servers`.
  answer,       ///< `written` is a claim about what can still happen: see answer_claim.h.
  // Any protocol; see byzantine_claim.h for these and the following kinds.
  entry,      ///< Each of `servers` has the entry `text` at `index`.
  executed,   ///< Each of `servers` has decided exactly `number` entries.
  byzantine,  ///< Exactly `servers` are marked as Byzantine.
  held,       ///< A message called `text` waits in the tray. Without a name, none does.
  // Protocols that sign their messages.
  pre_prepared,  ///< Each of `servers` has accepted the request `text`.
  prepared,      ///< Each of `servers` holds a certificate for the request `text`, or has committed it.
  stable,        ///< The low watermark of each of `servers` is `number`.
  votes,         ///< Each of `servers` counts `number` votes in its certificate `text` for `index`, or else in its newest one.
  replies,       ///< Exactly `servers` have replied to the newest request of the client `from`.
  result,        ///< The client `from` has accepted `result`.
  // These are about the run so far: see timeline_claim.h.
  happened_before,   ///< `event` happened before `other_event`.
  concurrent,        ///< `event` and `other_event` are concurrent.
  lamport,           ///< The Lamport timestamp of `event` is `number`.
  vector,            ///< The vector timestamp of `event` is `counters`.
  suspects,          ///< Each of `servers` is running, and suspects exactly `suspected`.
  trusts,            ///< Each of `servers` trusts `to` as the leader.
  detected,          ///< `from` has crashed, and every running server suspected it within `number` microseconds.
  false_suspicions,  ///< A running server has come under suspicion exactly `number` times.
};

/// Names an event by its server and its position there: B2 is the second step in which B sends or receives.
struct EventName {
  ServerId server = 0;  ///< 0 names no event.
  uint32_t ordinal = 0;

  bool operator==(const EventName&) const = default;
};

struct StateClaim {
  StateKind kind = StateKind::none;
  ServerSet servers = 0;              ///< committed: 0 means any
  ServerId from = 0, to = 0;          ///< 0: any
  uint64_t number = 0;
  uint64_t committed = 0;
  std::vector<uint64_t> terms = {};
  std::string text = {};
  std::string written = {};           ///< the whole claim, as it was read
  uint32_t incarnation = 1;           ///< For shadow and cleaned.
  std::string stages = {};            ///< For life: "pending,accepted,resolved".
  std::string result = {};            ///< For returned and result.
  ServerSet twins = 0;                ///< The twins that it names besides `servers`.
  LogIndex index = 0;                 ///< For entry and votes.
  bool negated = false;               ///< It was written with "not" before it.
  EventName event = {}, other_event = {};
  std::vector<uint32_t> counters = {};  ///< For vector: A's counter first.
  ServerSet suspected = 0;

  bool operator==(const StateClaim&) const = default;
};

/// Terms up to here can be spoken of by `no leader in term`.
inline constexpr uint64_t kMaxSpokenTerm = 63;

/// The longest log that a claim can describe.
inline constexpr uint32_t kMaxClaimedEntries = 64;
/// Stands for a missing entry in a claimed log.
inline constexpr char kLogGap = '.';

/// Whether a claim of this kind begins with these words.
bool begins_state_claim(WordReader words);
/// Reads all that are left.
Result<StateClaim> parse_state_claim(WordReader& words);
/// All servers that it names.
ServerSet named_servers(const StateClaim& claim);

}  // namespace paxoscope
