#include "model/trace_states.h"

#include <algorithm>
#include <string>
#include <utility>

namespace paxoscope::testing {

Epoch traced_term(std::optional<int64_t> term) {
  if (term.value_or(0) <= 0) return {};
  return {.number = static_cast<uint64_t>(*term), .is_term = true};
}

traces::ReportedEntry traced_entry(const LogEntry& entry, const Transcript& transcript,
                                   traces::TextPool& texts) {
  if (entry.command != 0 && transcript.front_end.has_clerks()) {
    const std::string& label = transcript.entry_labels[entry.command - kFirstCommand];
    return {.kind = traces::ReportedEntry::Kind::entry,
            .label = texts.intern(label.empty() ? "entry" : label),
            .epoch = traced_term(entry.term)};
  }
  return {.kind = traces::ReportedEntry::Kind::entry,
          .label = texts.intern(entry.command != 0      ? std::to_string(entry.command)
                                : entry.unnumbered_read ? "read"
                                                        : kEmptyEntry),
          .epoch = traced_term(entry.term)};
}

StateReporter::StateReporter(const Transcript& transcript, const LogPlacer& placer, traces::TextPool& texts)
    : transcript_(transcript), placer_(placer), texts_(texts), servers_(transcript.servers + 1) {
  has_true_logs_ = std::any_of(transcript.events.begin(), transcript.events.end(), [](const Event& event) {
    return event.type == EventType::state && event.state->log;
  });
}

void StateReporter::observe(const Event& event) {
  Server& server = servers_[event.server];
  switch (event.type) {
    case EventType::started:
      server.down = false;
      server.reported.reset();
      server.applied = server.campaign_term = server.leader_term = 0;
      if (transcript_.front_end.clients) server.state.reset();
      break;
    case EventType::crashed:
      server.down = true;
      return;
    case EventType::state:
      server.state = event.state;
      break;
    case EventType::sent:
      hear(transcript_.message(event.message), server);
      break;
    case EventType::delivered:
      // The server may install it before the service hears of it. Nothing is reported until its log changes.
      if (const LogIndex index = transcript_.message(event.message).snapshot_index; index != 0)
        server.snapshot = std::max(server.snapshot, placer_.from_service(static_cast<int64_t>(index)));
      return;
    case EventType::snapshot_restored:
      server.applied = placer_.from_service(event.index);
      [[fallthrough]];
    case EventType::snapshot_taken:
      server.snapshot = std::max(server.snapshot, placer_.from_service(event.index));
      server.heard_log.hear_snapshot(server.snapshot);
      break;
    case EventType::applied:
      server.applied = placer_.from_service(event.index);
      break;
    default:
      return;
  }
  server.changed = true;
}

void StateReporter::hear(const Message& message, Server& sender) {
  const RaftMessage& raft = message.raft;
  const int64_t term = raft.term.value_or(0);
  sender.heard_term = std::max(sender.heard_term, term);
  if (raft.type == RaftType::vote_request) sender.campaign_term = std::max(sender.campaign_term, term);
  if (raft.type == RaftType::vote_request && raft.log_index && transcript_.front_end.clients &&
      placer_.votes_count_alike())
    sender.heard_log.hear_end(placer_.from_wire(*raft.log_index));
  if (raft.type == RaftType::append || raft.type == RaftType::snapshot)
    sender.leader_term = std::max(sender.leader_term, term);
  const bool accepts = message.likely_type() == RaftType::append_reply && raft.accepted.value_or(false) &&
                       message.likely_request() != 0;
  const RaftMessage& append = accepts ? transcript_.message(message.likely_request()).raft : raft;
  if (append.type != RaftType::append) return;
  if (accepts) sender.campaign_term = 0;
  if (!append.log_index) return;
  const int64_t previous = placer_.from_wire(*append.log_index);
  if (!has_true_logs_) sender.heard_log.hear_append(previous, append);
  // A node does not show what it applies, so its commit index is the one that it sends or accepts.
  if (transcript_.front_end.clients && append.leader_commit) {
    const int64_t vouched =
        accepts ? previous + static_cast<int64_t>(append.entries.size()) : sender.heard_log.length();
    const int64_t announced = placer_.from_wire(*append.leader_commit);
    sender.applied =
        std::max(sender.applied, has_true_logs_ && !accepts ? announced : std::min(announced, vouched));
  }
  if (accepts)
    sender.acknowledged =
        std::max(sender.acknowledged, previous + static_cast<int64_t>(append.entries.size()));
}

StateReporter::Shown StateReporter::shown(const Server& server) const {
  static const ServerState kUnread;
  const ServerState& state = server.state ? *server.state : kUnread;
  Shown now{.term = state.term.value_or(server.heard_term), .voted_for = state.voted_for};
  if (now.term > 0 && server.campaign_term == now.term && server.leader_term != now.term)
    now.role = Role::candidate;
  if (state.campaigns) now.role = *state.campaigns ? Role::candidate : Role::follower;
  if (state.leads.value_or(now.term > 0 && server.leader_term == now.term)) now.role = Role::leader;
  now.committed =
      std::max<int64_t>(state.commit_index ? placer_.from_wire(*state.commit_index) : server.applied, 0);
  if (state.log && state.first_index)
    now.log = placer_.place_at(*state.log, *state.first_index);
  else if (state.log)
    now.log = placer_.place(*state.log, server.snapshot);
  else
    now.log = has_true_logs_ && server.reported ? server.reported->log : server.heard_log;
  return now;
}

std::unique_ptr<traces::StateReport> StateReporter::report(ServerId id) {
  Server& server = servers_[id];
  if (server.down || !std::exchange(server.changed, false)) return nullptr;
  Shown now = shown(server);
  const Shown* before = server.reported ? &*server.reported : nullptr;
  traces::StateReport changes;
  if (before == nullptr || now.role != before->role || now.term != before->term) {
    changes.role = now.role;
    changes.promised = traced_term(now.term);
  }
  if (before == nullptr || now.committed != before->committed) changes.decided = now.committed;
  if (now.voted_for && (before == nullptr || now.voted_for != before->voted_for))
    changes.fields.emplace_back(
        texts_.intern("Voted for"),
        texts_.intern(*now.voted_for != 0 ? transcript_.name(*now.voted_for) : "nobody"));
  report_log(before != nullptr ? &before->log : nullptr, now.log, changes);
  server.reported = std::move(now);
  if (changes == traces::StateReport{}) return nullptr;
  changes.inferred = !has_true_logs_;
  return std::make_unique<traces::StateReport>(std::move(changes));
}

/// Reports the entries from the first difference on.
void StateReporter::report_log(const PlacedLog* before, const PlacedLog& after, traces::StateReport& report) {
  if (before == nullptr || before->compacted != after.compacted) report.snapshot = after.compacted;
  int64_t first = after.compacted + 1;
  while (before != nullptr && after.at(first) != nullptr && before->at(first) != nullptr &&
         *before->at(first) == *after.at(first))
    ++first;
  if (first > after.length()) {
    if (before == nullptr || before->length() != after.length()) report.length = after.length();
    return;
  }
  report.length = after.length();
  // Entries that have not been heard need no report, unless they replace some.
  while (first > (before != nullptr ? before->length() : after.compacted) && first <= after.length() &&
         !*after.at(first))
    ++first;
  if (first <= after.length()) report.first = static_cast<LogIndex>(first);
  for (; first <= after.length(); ++first) {
    const std::optional<LogEntry>& entry = *after.at(first);
    report.entries.push_back(entry ? traced_entry(*entry, transcript_, texts_)
                                   : traces::ReportedEntry{.kind = traces::ReportedEntry::Kind::entry});
  }
}

}  // namespace paxoscope::testing
