// The lines of an etcd trace: what a message and a server's state are called there. Terms and indexes are
// Raft's here, and one higher in the lines: as etcd has it, the first membership is the committed entry 1
// there, of term 1.
#pragma once

#include <optional>
#include <ostream>
#include <string>

#include "base/json_writer.h"
#include "raft/state/steps.h"
#include "raft/adapter/raft_replica.h"

namespace paxoscope::etcd {

/// A message as a trace says it.
struct TracedMessage {
  const char* about = "";  ///< "AppendEntriesRequest": the line's name without Send or Receive
  const char* type = "";   ///< "MsgApp"
  raft::Term term = 0;
  ServerId from = 0;
  ServerId to = 0;
  LogIndex entries = 0;    ///< how many; of a snapshot: up to which
  raft::Term log_term = 0;
  LogIndex index = 0;
  LogIndex commit = 0;
  bool reject = false;
  LogIndex reject_hint = 0;
  bool unheard = false;  ///< from a leader that has no answer of this follower yet…
  bool founds = false;   ///< …who was not there at first: its entries begin with the first membership
};

/// Nothing for what the vocabulary has no word for; `left_out` names it then.
std::optional<TracedMessage> traced(const RaftMessage& message, const char** left_out);
TracedMessage vote_request(ServerId from, ServerId to, raft::Term term, LogIndex last_index, raft::Term last_term);
/// A candidate's vote for itself.
TracedMessage own_vote(ServerId server, raft::Term term);
/// A leader's acknowledgement of its own log.
TracedMessage own_ack(ServerId server, raft::Term term, LogIndex log);

/// What lines say of a server. `conf`: the membership that it knows to be committed.
struct TracedState {
  raft::Term term = 0;
  ServerId vote = 0;
  LogIndex commit = 0;
  raft::Role role = raft::Role::follower;  ///< a pre-candidate is a follower
  LogIndex log = 0;
  raft::Servers voters = {}, outgoing = {};
  bool founded = true;  ///< it holds the first membership; who is added later does once a leader has sent it
  bool operator==(const TracedState&) const = default;
};

class Lines {
 public:
  explicit Lines(std::ostream& out) : out_(out) {}
  void at(TimeUs time_us) { time_us_ = time_us; }
  /// `prop`: the object of that name, or null.
  void write(const std::string& name, ServerId server, const TracedState& state, const TracedMessage* message = nullptr,
             const Json& prop = Json());

 private:
  std::ostream& out_;
  TimeUs time_us_ = 0;
  uint64_t number_ = 0;
};

/// The `prop` of a ChangeConf and of an ApplyConfChange.
Json change_prop(const raft::Membership& from, const raft::Membership& to);
Json applied_prop(const raft::Servers& voters);

}  // namespace paxoscope::etcd
