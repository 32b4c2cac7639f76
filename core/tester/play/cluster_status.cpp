#include "play/cluster_status.h"

#include <algorithm>
#include <functional>

#include "model/recognizer.h"

namespace paxoscope::testing {

namespace {

bool is_from_leader(const Message& message) {
  const RaftMessage& raft = message.raft;
  return raft.term &&
         (raft.type == RaftType::append || raft.type == RaftType::snapshot || is_heartbeat(message));
}

}  // namespace

void ClusterStatus::observe(const Transcript& transcript, EventIndex index) {
  const Event& event = transcript.events[index];
  if (event.server == 0) return;
  if (transcript.front_end.clients && event.type != EventType::started && event.type != EventType::crashed)
    return observe_node(transcript, event);
  ServerStatus& server = servers_[event.server - 1];
  switch (event.type) {
    case EventType::started:
      server = {.up = true, .started = index};
      break;
    case EventType::crashed:
      server.up = server.leads = false;
      break;
    case EventType::state:
      if (!event.state->leads) break;
      has_true_state_ = true;
      set_role(event.server, event.state->term.value_or(server.term), *event.state->leads);
      break;
    case EventType::sent:
      if (const RaftMessage& raft = transcript.message(event.message).raft;
          !has_true_state_ && raft.term && *raft.term >= server.term)
        set_role(event.server, *raft.term, raft.type == RaftType::append || raft.type == RaftType::snapshot);
      break;
    case EventType::applied:
      server.applied = event.index;
      server.newest_command = std::max(server.newest_command, event.command);
      break;
    case EventType::snapshot_restored:
      server.applied = event.index;
      for (const int64_t command : event.snapshot->commands)
        server.newest_command = std::max(server.newest_command, command);
      break;
    default:
      break;
  }
}

void ClusterStatus::observe_node(const Transcript& transcript, const Event& event) {
  if (event.type == EventType::sent) observe_node_send(transcript, transcript.message(event.message));
  if (event.type == EventType::delivered) observe_node_receipt(transcript.message(event.message));
}

void ClusterStatus::observe_node_send(const Transcript& transcript, const Message& message) {
  const RaftMessage& raft = message.raft;
  ServerStatus& sender = servers_[message.from - 1];
  const bool campaigns = raft.type == RaftType::vote_request;
  const bool is_about_votes = campaigns || message.likely_type() == RaftType::vote_reply;
  // A refusal may only echo the term of a stale request.
  const bool may_correct_term = !is_about_votes && raft.accepted != false;
  if (raft.term >= (may_correct_term ? sender.certain_term : sender.term)) {
    const bool still_leads = sender.leads && raft.term == sender.term && !campaigns;
    set_role(message.from, *raft.term, still_leads || is_from_leader(message));
    if (!is_about_votes) sender.certain_term = *raft.term;
  }
  if (message.likely_type() != RaftType::append_reply || raft.accepted == false) return;
  const Message& append = transcript.message(message.likely_request());
  if (!append.raft.entries.empty())
    sender.acknowledged_entries = std::max(sender.acknowledged_entries, append.sent);
  for (const LogEntry& entry : append.raft.entries)
    sender.newest_command = std::max(sender.newest_command, entry.command);
  if (!append.raft.log_index || !(append.raft.term >= sender.acknowledged_term)) return;
  // A faulty node can send any index.
  const int64_t last =
      std::min(*append.raft.log_index, 2 * kMaxCommands) + static_cast<int64_t>(append.raft.entries.size());
  sender.applied = append.raft.term == sender.acknowledged_term ? std::max(sender.applied, last) : last;
  sender.acknowledged_term = *append.raft.term;
}

void ClusterStatus::observe_node_receipt(const Message& message) {
  ServerStatus& receiver = servers_[message.to - 1];
  const bool acknowledges = message.likely_type() == RaftType::append_reply && receiver.leads;
  if (!is_from_leader(message) && !acknowledges) return;
  receiver.certain_term = std::max(receiver.certain_term, message.raft.term.value_or(0));
  if (is_from_leader(message)) receiver.followed_term = std::max(receiver.followed_term, *message.raft.term);
  if (message.raft.term > receiver.term) return set_role(message.to, *message.raft.term, false);
  if (!acknowledges) return;
  std::vector<int64_t> matches;
  for (const ServerStatus& follower : servers_)
    if (&follower != &receiver && follower.acknowledged_term == receiver.term)
      matches.push_back(follower.applied);
  if (matches.size() < size() / 2) return;
  std::sort(matches.begin(), matches.end(), std::greater<>());
  receiver.applied = std::max(receiver.applied, matches[size() / 2 - 1]);
}

void ClusterStatus::set_role(ServerId server, int64_t term, bool leads) {
  servers_[server - 1].term = term;
  servers_[server - 1].leads = leads;
  if (leads) latest_leader_ = leader() != 0 ? leader() : server;
}

ServerId ClusterStatus::leader() const {
  ServerId best = 0;
  for (const ServerId server : servers_in(all()))
    if ((*this)[server].up && (*this)[server].leads &&
        (best == 0 || (*this)[server].term > (*this)[best].term))
      best = server;
  return best;
}

ServerSet ClusterStatus::minority_from(ServerId server) const {
  ServerSet minority = 0;
  for (uint32_t steps = 0; steps < (size() - 1) / 2; ++steps) minority |= server_bit(after(server, steps));
  return minority;
}

}  // namespace paxoscope::testing
