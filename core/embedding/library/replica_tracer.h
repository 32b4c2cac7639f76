// Connects a replica with any type of entries and storage to its ReplicaTrace.
#pragma once

#include <functional>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "library/replica_trace.h"

namespace paxoscope::omnipaxos::detail {

/// `Server` is a Service. The interface is abstract, so that only a program that traces compiles and links
/// the rest.
template <class Server>
class ReplicaTracer {
 public:
  virtual ~ReplicaTracer() = default;
  virtual void report_message(const typename Server::MessageType& message) = 0;
  virtual void report_state(const Server& server, const std::vector<Settled>& settled) = 0;
  virtual void report_notes(const std::vector<Note>& /*notes*/) {}
};

template <class Server>
class LabellingTracer final : public ReplicaTracer<Server> {
 public:
  using Label = std::function<std::string(const typename Server::Entry&)>;

  LabellingTracer(std::unique_ptr<ReplicaTrace> trace, Label label)
      : trace_(std::move(trace)), label_(std::move(label)) {}

  void report_message(const typename Server::MessageType& message) override {
    trace_->report_message(convert_message<std::string>(message, label_));
  }

  void report_notes(const std::vector<Note>& notes) override { trace_->report_notes(notes); }

  void report_state(const Server& server, const std::vector<Settled>& settled) override {
    const auto& storage = server.storage();
    const auto& proposer = server.proposer();
    TracedState state;
    state.values = &server.values();
    state.attempts = &storage.attempts;
    state.trimmed_to = storage.log.trimmed_to();
    if (storage.snapshot) {
      state.compacted = &storage.snapshot->proposers;
      state.has_snapshot = storage.snapshot->has_state;
    }
    if (const auto* running = server.instance()) {
      state.config = &running->config();
      state.election = &running->election();
      state.phase = running->paxos().phase();
      state.leading = running->paxos().leading();
      state.overtaken = running->paxos().overtaken();
    } else if (const auto* joining = server.joining()) {
      state.joining = joining->next.configuration;
      for (const auto& piece : joining->migration.pieces())
        state.fetching.push_back({piece.from, piece.to, piece.donor, piece.done});
    }
    proposer.each([&](uint64_t counter, const auto& waiting) {
      if (state.open.size() < ReplicaTrace::kMaxOpenAttempts)
        state.open.push_back({waiting.future, proposer.attempt_at(counter), waiting.index});
    });
    state.next_counter = proposer.end_counter();
    state.label_at = [&](LogIndex index) { return label_(storage.log.at(index)); };
    state.label_of_attempt = [&](uint64_t counter) {
      return proposer.stop_at(counter) ? std::nullopt
                                       : std::optional(label_(proposer.waiting_at(counter)->entry));
    };
    trace_->report_state(state, settled);
  }

 private:
  std::unique_ptr<ReplicaTrace> trace_;
  Label label_;
};

}  // namespace paxoscope::omnipaxos::detail
