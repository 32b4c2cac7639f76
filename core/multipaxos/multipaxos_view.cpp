// What a person sees of Multi-Paxos: its messages and its servers.
#include "base/text.h"
#include "multipaxos/factory.h"
#include "multipaxos/multipaxos_replica.h"
#include "view/observation.h"
#include "view/shown_fields.h"
#include "view/variables.h"

namespace paxoscope {

namespace {

using namespace multipaxos;
constexpr uint32_t kMostAttempts = 64;  // a picture of a message, not a copy of it

constexpr MessageKind kKinds[] = {{MessageFamily::heartbeat, "Heartbeat"}, {MessageFamily::heartbeat, "Heartbeat reply"},
                           {MessageFamily::request, "Prepare"},     {MessageFamily::reply, "Promise"},
                           {MessageFamily::request, "Accept"},      {MessageFamily::reply, "Accepted"},
                           {MessageFamily::refusal, "Refused"},     {MessageFamily::decision, "Decide"},
                           {MessageFamily::request, "Learn"},       {MessageFamily::transfer, "Learnt"},
                           {MessageFamily::request, "Forward"},     {MessageFamily::request, "Read"},
                           {MessageFamily::reply, "Read reply"}};
static_assert(std::size(kKinds) == std::variant_size_v<Body<Command>>);

std::string label_of(const Origin& origin, std::string_view label) {
  return origin.server == 0 ? kEmptyEntry : label.empty() ? "read" : std::string(label);
}

struct MultiPaxosFields final : ShownFields<MultiPaxosFields> {
  using ShownFields::ShownFields;
  MultiPaxosFields& ballot(const char* name, const Ballot& ballot) { return add(name, epoch_value(epoch_of(ballot))); }
};

/// What its fields do not say: the value beside its name, and entries in words.
template <class T>
struct Summary {
  MessageView& view;

  void entries(const Report<T>& report) const {
    std::string words;
    uint32_t count = 0;
    for (uint32_t i = 0; i < report.slots.size(); ++i) {
      const Slot<T>& entry = report.slots[i];
      if (!entry) continue;
      if (count < 8) words += concat(count == 0 ? "" : ", ", report.from + i, " ", label_of(entry.origin, entry.value.label()));
      if (++count <= kMostAttempts) view.attempts.push_back(entry.value.identity());
    }
    if (count > 8) words += ", …";
    view.fields.push_back({"Entries", text_value(count == 0 ? "none" : words)});
    if (report.snapshot) view.fields.push_back({"Snapshot up to", index_value(report.snapshot->index)});
    view.value = concat(count, count == 1 ? " entry" : " entries");
  }
  void entry(const Origin& origin, const T& command) const {
    view.value = label_of(origin, command.label());
    view.fields.push_back({"Entry", text_value(view.value)});
    view.attempts.push_back(command.identity());
  }
  void operator()(const Prepare& m) const { view.value = epoch_label(epoch_of(m.ballot)); }
  void operator()(const Promise<T>& m) const { entries(m.report); }
  void operator()(const Accept<T>& m) const {
    entry(m.entry.origin, m.entry.value);
    view.value = concat(m.slot, " ", view.value);
  }
  void operator()(const Accepted& m) const { view.value = std::to_string(m.slot); }
  void operator()(const Refused& m) const { view.value = epoch_label(epoch_of(m.promised)); }
  void operator()(const Decide& m) const { view.value = concat("up to ", m.decided); }
  void operator()(const Learn& m) const { view.value = concat("from ", m.from); }
  void operator()(const Learnt<T>& m) const { entries(m.report); }
  void operator()(const Forward<T>& m) const { entry(m.origin, m.value); }
  void operator()(const ReadAnswer& m) const { view.value = concat("after ", m.index); }
  template <class Other>
  void operator()(const Other&) const {}
};

template <class T>
Ballot ballot_in(const Body<T>& body) {
  return std::visit(
      [](const auto& message) {
        if constexpr (requires { message.ballot; })
          return message.ballot;
        else if constexpr (requires { message.entry.ballot; })
          return message.entry.ballot;
        else
          return Ballot{};
      },
      body);
}

template <class T>
void describe_log(const Storage<T>& storage, const LogWindow& window, ServerView& view) {
  view.decided_index = storage.decided.length();
  view.log_length = storage.length();
  view.trimmed_to = storage.decided.trimmed_to();
  view.snapshot_to = storage.snapshot ? storage.snapshot->index : 0;
  show_log(window, view, [&](LogIndex index, LogCell& cell) {
    const Slot<T>* entry = storage.at(index);
    if (entry == nullptr) return false;
    cell.label = label_of(entry->origin, entry->value.label());
    cell.epoch = epoch_of(entry->ballot);
    cell.state = index <= view.decided_index ? CellState::decided : CellState::accepted;
    cell.attempt_id = entry->value.identity();
    return true;
  });
}

template <class T>
void describe_disk(const Storage<T>& storage, const LogWindow& window, ServerView& view) {
  const Values& values = storage.state.values();
  show_variable(view, "Promised ballot", "promised", epoch_value(epoch_of(values.promised)), true);
  show_variable(view, "Decided index", "decidedIdx", index_value(storage.decided.length()), true);
  view.show("Last accepted slot", index_value(storage.length()), true);
  show_variable(view, "Last ballot number used", "round", count_value(values.number), true);
  view.show("Incarnation", count_value(values.incarnation), true);
  view.epoch = epoch_of(values.promised);
  describe_log(storage, window, view);
  show_log_variable(view, "slots");
}

}  // namespace

template <class T>
MessageLabel BasicMultiPaxosProtocol<T>::label(const Envelope& envelope) const {
  return {kKinds[envelope.kind].family, kKinds[envelope.kind].name,
          epoch_of(ballot_in(envelope.letter.as<multipaxos::Message<T>>().body))};
}

template <class T>
void BasicMultiPaxosProtocol<T>::describe(const Envelope& envelope, MessageView& view) const {
  const Body<T>& body = envelope.letter.as<multipaxos::Message<T>>().body;
  MultiPaxosFields shown(view);
  shown(const_cast<Body<T>&>(body));
  std::visit(Summary<T>{view}, body);
}

template <class T>
void BasicMultiPaxosDurable<T>::describe(const LogWindow& window, ServerView& view) const {
  view.role_text = "Down";
  view.activity = view.state_lost ? "Down, disk lost" : "Down; persistent state is on disk";
  show_variable(view, "Role", "role", text_value("Down"));
  describe_disk(storage(), window, view);
}

template <class T>
void BasicMultiPaxosReplica<T>::describe(const LogWindow& window, ServerView& view) const {
  const Config& config = server_.config();
  const std::string ballot = epoch_label(epoch_of(server_.ballot()));
  const auto us = [&](uint32_t ticks) { return static_cast<TimeUs>(ticks) * this->tick_us_; };
  view.members = count_of(config.members);
  switch (server_.role()) {
    case multipaxos::Role::leader:
      view.role = paxoscope::Role::leader;
      view.role_text = "Leader";
      view.leads = epoch_of(server_.ballot());
      view.activity = concat("Leader in ballot ", ballot);
      break;
    case multipaxos::Role::candidate:
      view.role = paxoscope::Role::candidate;
      view.role_text = "Candidate";
      view.support = concat(count_of(server_.promised_by()), " of ", config.promises, " promises");
      view.activity = concat("Phase 1 of ", ballot, ": ", view.support);
      break;
    case multipaxos::Role::follower:
      view.role_text = "Follower";
      view.activity = server_.follows() ? "Follower of " + server_label(server_.follows().server) : "Follower, no known leader";
      break;
  }
  show_variable(view, "Role", "role", text_value(view.role_text));
  show_variable(view, "Leader's ballot", "leader", epoch_value(epoch_of(server_.follows())));
  view.show("Pending requests", count_value(static_cast<int64_t>(server_.requests().size())));
  describe_disk(server_.storage(), window, view);
  show_applied_index(view, "appliedIdx");
  if (view.leads) show_detail(view, "ballot", epoch_value(view.leads)).leader_only = true;
  if (server_.role() == multipaxos::Role::leader)
    for (LogIndex slot = server_.decided() + 1; slot <= server_.storage().length() && slot <= server_.decided() + 8; ++slot)
      show_variable(view, concat("Slot ", slot, " accepted by"), concat("acceptances[", slot, "]"),
                    servers_value(servers_of(server_.accepted_by(slot)))).leader_only = true;
  if (server_.role() != multipaxos::Role::leader)
    view.timers.push_back({"election", TimerKind::election, us(server_.ticks_to_election()),
                           us(server_.role() == multipaxos::Role::candidate ? config.election_ticks : server_.timeout_ticks())});
  if (server_.role() != multipaxos::Role::follower && server_.ticks_to_heartbeat() != UINT32_MAX)
    view.timers.push_back({"heartbeat", TimerKind::heartbeat, us(server_.ticks_to_heartbeat()), us(server_.heartbeat_ticks())});
}

template <class T>
const Protocol<T>* new_multipaxos(const char* id, const char* name, bool candidates_beat) {
  return new BasicMultiPaxosProtocol<T>(id, name, candidates_beat);
}

template class BasicMultiPaxosDurable<Command>;
template class BasicMultiPaxosReplica<Command>;
template class BasicMultiPaxosProtocol<Command>;
template const Protocol<Command>* new_multipaxos(const char*, const char*, bool);
#ifndef __EMSCRIPTEN__
template class BasicMultiPaxosDurable<Payload>;
template class BasicMultiPaxosReplica<Payload>;
template class BasicMultiPaxosProtocol<Payload>;
template const Protocol<Payload>* new_multipaxos(const char*, const char*, bool);
#endif

}  // namespace paxoscope
