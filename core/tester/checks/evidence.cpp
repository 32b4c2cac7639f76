#include "checks/evidence.h"

#include <algorithm>

#include "base/assert.h"
#include "model/field_names.h"

namespace paxoscope::testing::checks {

namespace {

void raise_to(int64_t& value, int64_t at_least) {
  value = std::max(value, at_least);
}

}  // namespace

Evidence::Evidence(uint32_t servers) : servers_(servers), wire_(servers) {
  PAXO_ASSERT(servers >= 1 && servers <= kMaxServers);
}

void Evidence::add(const Transcript& transcript, EventIndex index) {
  const Event& event = transcript.events[index];
  claimed_term_.reset();
  confirmed_operation_ = newly_committed_ = 0;
  switch (event.type) {
    case EventType::sent:
      return add_sent(transcript, transcript.message(event.message), index);
    case EventType::delivered:
      return add_delivered(transcript.message(event.message), index);
    case EventType::proposed:
      return commands_.add_proposed(event, index);
    case EventType::applied:
      raise_to(highest_applied_index_, event.index);
      commands_.add_applied(event, index, leaders_.empty() ? INT64_MAX : latest_leader_term());
      if (commands_.facts(event.command).applied == index) newly_committed_ = event.command;
      return;
    case EventType::invoked:
    case EventType::answered:
      return add_client_event(transcript, event, index);
    case EventType::snapshot_taken:
    case EventType::snapshot_restored:
      return raise_to(servers_[event.server - 1].snapshot_index, event.index);
    case EventType::state:
      if (!transcript.front_end.clients) add_state(event, index);
      return;
    case EventType::started:
      servers_[event.server - 1].started = index;
      return;
    case EventType::crashed:
      servers_[event.server - 1].crashed = index;
      return;
    default:
      return;
  }
}

void Evidence::add_sent(const Transcript& transcript, const Message& message, EventIndex index) {
  const RaftMessage& raft = message.raft;
  messages_.emplace_back();
  PAXO_ASSERT(message.id == messages_.size() && message.likely_request() < message.id);
  commands_.add_sent(message);
  vote_kinds_.add_sent(message);
  const bool carries_entries = !raft.commands.empty() || !raft.entries.empty();
  other_transfers_ |= carries_entries && (raft.type != RaftType::append || raft.entries.empty());

  // Term 0 is what a field holds that the program never fills in.
  if ((raft.type == RaftType::append || raft.type == RaftType::snapshot) && raft.term > 0)
    add_leadership(message.from, *raft.term, index);
  if (raft.type == RaftType::append) add_append(transcript, message);
  if (raft.type == RaftType::append && transcript.front_end.clients)
    add_node_append(transcript, message, index);
  servers_[message.from - 1].asked_for_votes |= raft.type == RaftType::vote_request;
  if (raft.type == RaftType::vote_reply) vote_kinds_.add_reply(message, transcript.events[index].time_us);
  if (message.likely_request() == 0) return;

  messages_[message.likely_request() - 1].reply = message.id;
  if (raft.type != RaftType::append_reply || !raft.accepted) return;
  const Message& request = transcript.message(message.reply_to);
  if (*raft.accepted)
    add_acknowledgement(request, message);
  else
    commands_.add_refused(request);
}

void Evidence::add_append(const Transcript& transcript, const Message& append) {
  wire_.add_sent(append);
  if (!wire_.reliable() || append.raft.entries.empty()) return;
  int64_t index = *append.raft.log_index;
  int64_t previous_start_index = 0;
  for (const LogEntry& entry : append.raft.entries) {
    ++index;
    const EventIndex proposed = commands_.facts(entry.command).proposed;
    if (proposed == kNever) continue;
    // The fields must agree with what Start() said. Hidden no-ops can only raise an index, and a log without
    // a dummy lowers it by one.
    const Event& start = transcript.events[proposed];
    if (*entry.term < start.term) wire_.distrust();
    if (*entry.term != start.term) continue;
    if (index < start.index - 1 || start.index < previous_start_index) wire_.distrust();
    previous_start_index = start.index;
  }
  raise_to(highest_wire_index_, index);
}

void Evidence::add_node_append(const Transcript& transcript, const Message& append, EventIndex index) {
  const RaftMessage& raft = append.raft;
  for (const LogEntry& entry : raft.entries)
    if (operation(entry.command).invoked != kNever)
      kinds_in_entries_ |= 1U << static_cast<uint32_t>(transcript.operation(entry.command).kind);
  if (raft.term && raft.leader_commit > wire_.dummy_index() && wire_.commit_is_index())
    add_committed(wire_.sent_by_leader(*raft.term, *raft.leader_commit), index);
}

void Evidence::add_client_event(const Transcript& transcript, const Event& event, EventIndex index) {
  const auto position = static_cast<size_t>(event.command - kFirstCommand);
  if (event.type == EventType::invoked) {
    PAXO_ASSERT(is_command(event.command) && operation(event.command).invoked == kNever);
    operations_.resize(std::max(operations_.size(), position + 1));
    operations_[position].invoked = index;
    return;
  }
  const OperationFacts facts = operation(event.command);
  if (facts.invoked == kNever || facts.answered != kNever) return;
  PAXO_ASSERT(facts.invoked < index && event.answer != nullptr);
  operations_[position].answered = index;
  if (event.answer->kind != Answer::Kind::ok ||
      transcript.operation(event.command).kind == OperationKind::read)
    return;
  confirmed_operation_ = event.command;
  add_committed(wire_.entry_of(event.command), index);
}

void Evidence::add_committed(const WireEntry* entry, EventIndex index) {
  if (entry == nullptr || entry->command == 0 || !wire_is_complete()) return;
  raise_to(highest_applied_index_, entry->index);
  if (commands_.add_committed(entry->command, entry->index, index, latest_leader_term()))
    newly_committed_ = entry->command;
}

OperationFacts Evidence::operation(int64_t id) const {
  const auto position = static_cast<size_t>(id - kFirstCommand);
  return is_command(id) && position < operations_.size() ? operations_[position] : OperationFacts{};
}

void Evidence::add_acknowledgement(const Message& request, const Message& reply) {
  ServerFacts& follower = servers_[reply.from - 1];
  const RaftMessage& append = request.raft;
  if (append.entries.empty() || !(append.term > 0) || append.term < follower.acknowledged_term) return;
  if (append.term > follower.acknowledged_term) follower.acknowledged.clear();
  follower.acknowledged_term = *append.term;
  std::optional<int64_t> index = wire_.reliable() ? append.log_index : std::nullopt;
  // A follower that reports its own matchIndex or nextIndex may have taken only some of the entries.
  // A nextIndex that has not advanced is only the default for a refusal.
  std::optional<int64_t> taken = reply.raft.log_index;
  for (const Value& field : reply.body.items)
    if (!taken && index && field.number > *index + 1 &&
        fold_name(field.name).find("next") != std::string::npos)
      taken = field.number - 1;
  for (const LogEntry& entry : append.entries) {
    if (index) ++*index;
    if (taken && (!index || index > taken)) return;
    if (entry.command != 0)
      follower.acknowledged.try_emplace(entry.command, Acknowledgement{reply.id, index, entry.term});
  }
}

void Evidence::add_delivered(const Message& message, EventIndex index) {
  PAXO_ASSERT(message.id <= messages_.size() && message.sent < index);
  const RaftMessage& raft = message.raft;
  if (messages_[message.id - 1].delivered != kNever) return;
  messages_[message.id - 1].delivered = index;
  commands_.add_delivered(message);
  if (raft.type == RaftType::append) wire_.add_delivered(message);
  if (raft.type == RaftType::vote_request)
    vote_kinds_.add_delivered(message, server(message.from).true_terms, server(message.to).true_terms);

  ServerFacts& receiver = servers_[message.to - 1];
  const bool snapshot = raft.type == RaftType::snapshot || message.snapshot_index != 0;
  if (snapshot) {
    const auto service_index = static_cast<int64_t>(message.snapshot_index);
    raise_to(receiver.snapshot_index, service_index != 0 ? service_index : highest_applied_index_);
    const bool indexed = raft.type == RaftType::snapshot && raft.log_index;
    raise_to(receiver.snapshot_wire_index, indexed ? *raft.log_index : highest_wire_index_);
  }
  raise_to(receiver.heard_commit,
           raft.leader_commit.value_or(raft.type == RaftType::append ? INT64_MAX : -1));

  const bool unknown_request = raft.type == RaftType::other && message.likely_request() == 0 && raft.term;
  if (raft.type == RaftType::append || snapshot || unknown_request || !raft.commands.empty())
    raise_to(receiver.heard_leader_term, raft.term > 0 ? *raft.term : latest_leader_term());
}

void Evidence::add_state(const Event& event, EventIndex index) {
  ServerFacts& facts = servers_[event.server - 1];
  const ServerState& state = *event.state;
  if (state.term) {
    // Some servers start an election before their first state can be read.
    if (!facts.true_terms)
      facts.true_terms =
          TermRange{std::max<int64_t>(*state.term - (facts.asked_for_votes ? 1 : 0), 0), *state.term};
    vote_kinds_.add_true_term(event.server, *state.term, event.time_us);
    raise_to(facts.true_terms->highest, *state.term);
    if (state.leads == true && *state.term > 0) add_leadership(event.server, *state.term, index);
  }
  if (!state.log) return;
  commands_.add_true_log(event.server, facts.logged_state ? &*facts.logged_state->log : nullptr, *state.log);
  PAXO_ASSERT(facts.logged_at == kNever || facts.logged_at < index);
  facts.logged_state = event.state;
  facts.previously_logged_at = facts.logged_at;
  facts.logged_at = index;
}

void Evidence::add_leadership(ServerId id, int64_t term, EventIndex index) {
  PAXO_ASSERT(term > 0);
  claimed_term_ = term;
  leaders_.try_emplace(term, Leadership{id, index});
  raise_to(servers_[id - 1].led_term, term);
  past_leaders_ |= server_bit(id);
}

const Leadership* Evidence::leader_of(int64_t term) const {
  const auto found = leaders_.find(term);
  return found != leaders_.end() ? &found->second : nullptr;
}

bool Evidence::leads(ServerId server, int64_t term) const {
  const Leadership* leader = leader_of(term);
  return leader != nullptr && leader->server == server;
}

bool Evidence::acts_as_leader(ServerId id) const {
  const ServerFacts& facts = server(id);
  PAXO_ASSERT(facts.led_term <= latest_leader_term());
  return facts.led_term > 0 && facts.led_term >= facts.heard_leader_term &&
         (!facts.true_terms || facts.true_terms->highest <= facts.led_term) &&
         !facts.restarted_since(leader_of(facts.led_term)->event);
}

bool Evidence::snapshot_covers(ServerId id, int64_t command) const {
  const CommandFacts& facts = commands_.facts(command);
  return facts.applied != kNever && facts.applied_index <= server(id).snapshot_index;
}

ServerSet Evidence::receivers(const WireEntry& entry) const {
  ServerSet servers = entry.received | commands_.facts(entry.command).received;
  if (const Leadership* creator = leader_of(entry.term)) servers |= server_bit(creator->server);
  for (const ServerId id : servers_in(all_servers()))
    if (entry.index <= server(id).snapshot_wire_index || snapshot_covers(id, entry.command))
      servers |= server_bit(id);
  return servers;
}

}  // namespace paxoscope::testing::checks
