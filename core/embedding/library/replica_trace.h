// The trace file of one Paxos replica. It knows entries only by their labels, so it is compiled once.
#pragma once

#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "omnipaxos/reconfiguration/service.h"

namespace paxoscope::omnipaxos::detail {

/// A replica at one moment, whatever its entries and its storage are.
struct TracedState {
  struct OpenAttempt {
    uint64_t future = 0;
    Attempt attempt;
    LogIndex index = 0;
  };
  struct Piece {
    LogIndex from = 0, to = 0;
    ServerId donor = 0;
    bool done = false;
  };

  const PaxosValues* values = nullptr;
  const AttemptLog* attempts = nullptr;
  const ProposerTable* compacted = nullptr;  ///< Null unless the log is compacted.
  LogIndex trimmed_to = 0;
  bool has_snapshot = false;

  const Config* config = nullptr;  ///< Null, like `election`, unless it runs a configuration.
  const BallotLeaderElection* election = nullptr;
  Phase phase = Phase::recover;
  bool leading = false, overtaken = false;

  ConfigurationId joining = 0;
  std::vector<Piece> fetching;
  std::vector<OpenAttempt> open;  ///< The oldest, ascending by counter.
  uint64_t next_counter = 0;

  std::function<std::string(LogIndex)> label_at;
  /// Returns nothing for a stop-sign.
  std::function<std::optional<std::string>(uint64_t counter)> label_of_attempt;
};

class ReplicaTrace {
 public:
  static constexpr size_t kMaxOpenAttempts = 256;

  /// Continues the file of an earlier start of this replica, and sets any other aside.
  static Result<std::unique_ptr<ReplicaTrace>> open(const std::string& path, ServerId server,
                                                    const PaxosValues& values);
  virtual ~ReplicaTrace() = default;

  /// Reports a message that the replica sends or receives.
  virtual void report_message(const Message<std::string>& message) = 0;
  /// Reports what has changed, and the attempts that have settled since the last call.
  virtual void report_state(const TracedState& state, const std::vector<Settled>& settled) = 0;
  /// Reports the rules behind the changes that report_state() is about to report.
  virtual void report_notes(const std::vector<Note>& /*notes*/) {}
};

/// Returns a copy of a message's body in which `convert` has replaced each entry. A snapshot loses its state.
template <class To, class From, class Convert>
struct BodyConverter {
  const Convert& convert;

  template <class Plain>
  Plain operator()(const Plain& body) const {
    return body;
  }
  Promise<To> operator()(const Promise<From>& m) const {
    return {m.ballot,      m.session,         m.accepted, m.length, m.decided,
            m.suffix_from, entries(m.suffix), m.attempts, m.stop,   snapshot(m.snapshot),
            m.takes_delta};
  }
  AcceptSync<To> operator()(const AcceptSync<From>& m) const {
    return {m.ballot,  m.session,      m.sync_index, entries(m.suffix),   m.attempts,
            m.decided, m.sync_decided, m.stop,       snapshot(m.snapshot)};
  }
  Accept<To> operator()(const Accept<From>& m) const {
    return {m.ballot, m.from, entries(m.entries), m.attempts, m.decided, m.sync_decided, m.stop};
  }
  Forward<To> operator()(const Forward<From>& m) const {
    return {m.tag, m.proposer, m.incarnation, m.counter, m.previous, entries(m.entries), m.stop, m.mark};
  }
  Relay<To> operator()(const Relay<From>& m) const { return {(*this)(m.forward), m.known, m.hops, m.trail}; }
  Segment<To> operator()(const Segment<From>& m) const {
    return {m.configuration, m.from, entries(m.entries), m.attempts, snapshot(m.snapshot)};
  }

  [[nodiscard]] Entries<To> entries(const Entries<From>& originals) const {
    std::vector<To> converted;
    for (const From& entry : originals) converted.push_back(convert(entry));
    return Entries<To>::copy_of(converted.begin(), converted.end());
  }
  static SnapshotRef<To> snapshot(const SnapshotRef<From>& original) {
    if (!original) return nullptr;
    return std::make_shared<Snapshot<To>>(Snapshot<To>{original->index, original->from, false, {}, {}, {}});
  }
};

template <class To, class From, class Convert>
Message<To> convert_message(const Message<From>& message, const Convert& convert) {
  const BodyConverter<To, From, Convert> converter{convert};
  return std::visit(
      [&](const auto& body) {
        return Message<To>(message.from, message.to, message.configuration, converter(body));
      },
      message.body);
}

}  // namespace paxoscope::omnipaxos::detail
