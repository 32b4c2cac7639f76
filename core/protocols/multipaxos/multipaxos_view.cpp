// What a person sees of Multi-Paxos: its messages and its servers.
#include "base/quantity.h"
#include "base/text.h"
#include "multipaxos/factory.h"
#include "multipaxos/multipaxos_replica.h"
#include "view/fields.h"
#include "view/message_text.h"
#include "view/named_text.h"
#include "view/observation.h"
#include "view/roles.h"
#include "view/shown_fields.h"
#include "view/variables.h"

namespace paxoscope {

namespace {

using namespace multipaxos;
constexpr uint32_t kMostAttempts = 64;  // a picture of a message, not a copy of it

constexpr MessageKind kKinds[] = {{MessageFamily::heartbeat, "Heartbeat", {}, "ballot {e}"},
                                  {MessageFamily::heartbeat, "Heartbeat reply", kNeutralReply, "ok"},
                                  {MessageFamily::request, "Prepare", {}, "ballot {e}"},
                                  {MessageFamily::reply, "Promise", kPromiseReply, "promise"},
                                  {MessageFamily::request, "Accept", {}, "slot {n}"},
                                  {MessageFamily::reply, "Accepted", kAcknowledgement, "accepted"},
                                  {MessageFamily::refusal, "Refused", kNegativeReply, "no"},
                                  {MessageFamily::decision, "Decide", {}, "up to slot {n}"},
                                  {MessageFamily::request, "Learn", {}, "from slot {n}"},
                                  {MessageFamily::transfer, "Learnt", {}, "up to slot {n}"},
                                  {MessageFamily::request, "Forward", {}, "{c}"},
                                  {MessageFamily::request, "Read", {}, "which slot?"},
                                  {MessageFamily::reply, "Read reply", kPositiveReply, "read after slot {n}"}};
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
    add_field(view, {"entries", "Entries"}, text_value(count == 0 ? "none" : words));
    if (report.snapshot) add_field(view, {"snapshot_index", "Snapshot up to"}, index_value(report.snapshot->index));
    view.value = quantity(count, "entry", "entries");
  }
  void entry(const Origin& origin, const T& command) const {
    view.value = label_of(origin, command.label());
    add_field(view, {"entry", "Entry"}, text_value(view.value));
    view.attempts.push_back(command.identity());
  }
  void operator()(const Prepare& m) const { view.value = ballot_name(view.names, epoch_of(m.ballot)); }
  void operator()(const Promise<T>& m) const { entries(m.report); }
  void operator()(const Accept<T>& m) const {
    entry(m.entry.origin, m.entry.value);
    view.value = concat(m.slot, " ", view.value);
  }
  void operator()(const Accepted& m) const { view.value = std::to_string(m.slot); }
  void operator()(const Refused& m) const { view.value = ballot_name(view.names, epoch_of(m.promised)); }
  void operator()(const Decide& m) const { view.value = concat("up to ", m.decided); }
  void operator()(const Learn& m) const { view.value = concat("from ", m.from); }
  void operator()(const Learnt<T>& m) const { entries(m.report); }
  void operator()(const Forward<T>& m) const { entry(m.origin, m.value); }
  void operator()(const ReadAnswer& m) const { view.value = concat("after ", m.index); }
  template <class Other>
  void operator()(const Other&) const {}
};

/// Sets a message's summary and detail.
struct MultiPaxosWording {
  MessageView& view;

  std::string of(const Ballot& ballot) const { return "ballot " + ballot_name(view.names, epoch_of(ballot)); }
  static std::string decided(LogIndex slot) { return slot == 0 ? "nothing decided" : concat("decided up to slot ", slot); }
  void operator()(const Heartbeat& m) const { set_text(view, of(m.ballot), decided(m.decided)); }
  void operator()(const HeartbeatAnswer& m) const { set_text(view, of(m.ballot), "still follows this leader"); }
  void operator()(const Prepare& m) const { set_text(view, of(m.ballot), concat("for all slots from slot ", m.from, " on")); }
  void operator()(const Promise<Command>& m) const {
    Ballot highest;
    uint32_t count = 0;
    for (const Slot<Command>& slot : m.report.slots) {
      if (slot) ++count;
      highest = std::max(highest, slot.ballot);
    }
    // It does not report the slots that the candidate knows to be decided.
    set_text(view,
             count == 0 && m.report.from > 1 ? concat(of(m.ballot), ", none after slot ", m.report.from - 1)
                                             : promise_text(view.names, epoch_of(m.ballot), epoch_of(highest)),
             concat(entry_count_text(count), " from slot ", m.report.from, " on",
                    count == 0 ? "" : ", highest " + of(highest)));
  }
  void operator()(const Accept<Command>& m) const {
    const std::string label = label_of(m.entry.origin, m.entry.value.label());
    const std::string entry = is_placeholder(m.entry.value) ? concat("slot ", m.slot) : concat(short_command(label), " at slot ", m.slot);
    set_text(view, entry, concat(entry, ", ", decided(m.decided)));
  }
  void operator()(const Accepted& m) const { set_text(view, concat("slot ", m.slot), concat("has accepted the entry at slot ", m.slot)); }
  void operator()(const Refused& m) const { set_text(view, "promised " + of(m.promised), "refused: has promised " + of(m.promised)); }
  void operator()(const Decide& m) const { set_text(view, concat("up to slot ", m.decided), decided(m.decided)); }
  void operator()(const Learn& m) const {
    set_text(view, concat("from slot ", m.from), concat("asks for the decided entries from slot ", m.from, " on"));
  }
  void operator()(const Learnt<Command>& m) const {
    set_text(view, concat("up to slot ", m.report.decided),
             concat(m.report.snapshot ? "a snapshot and " : "", entry_range_text(m.report.from, m.report.slots.size()), ", ",
                    decided(m.report.decided)));
  }
  void operator()(const Forward<Command>& m) const {
    const std::string label = label_of(m.origin, m.value.label());
    set_text(view, short_command(label), label + ", for the leader");
  }
  void operator()(const Read&) const { set_text(view, "which slot?", "asks after which slot it may read"); }
  void operator()(const ReadAnswer& m) const {
    set_text(view, concat("read after slot ", m.index), concat("read once slot ", m.index, " is applied"));
  }
};

/// Returns the slot that a message is about, or 0.
template <class T>
LogIndex slot_in(const Body<T>& body) {
  if (const auto* accept = std::get_if<Accept<T>>(&body)) return accept->slot;
  if (const auto* accepted = std::get_if<Accepted>(&body)) return accepted->slot;
  if (const auto* decide = std::get_if<Decide>(&body)) return decide->decided;
  if (const auto* learn = std::get_if<Learn>(&body)) return learn->from;
  if (const auto* learnt = std::get_if<Learnt<T>>(&body)) return learnt->report.decided;
  if (const auto* answer = std::get_if<ReadAnswer>(&body)) return answer->index;
  return 0;
}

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
    cell.content = entry->origin.server == 0 ? CellContent::no_op : content_of(entry->value);
    cell.epoch = epoch_of(entry->ballot);
    cell.state = index <= view.decided_index ? CellState::decided : CellState::accepted;
    cell.attempt_id = entry->value.identity();
    return true;
  });
}

template <class T>
void describe_disk(const Storage<T>& storage, const LogWindow& window, ServerView& view) {
  const Values& values = storage.state.values();
  add_field(view, {field_id::kPromised, "Promised ballot", "promised"}, epoch_value(epoch_of(values.promised)), true);
  add_field(view, {field_id::kDecidedIndex, "Decided index", "decidedIdx"}, index_value(storage.decided.length()), true);
  add_field(view, {field_id::kLogLength, "Last accepted slot"}, index_value(storage.length()), true);
  add_field(view, {"round", "Last ballot number used", "round"}, count_value(values.number), true);
  add_field(view, {"incarnation", "Incarnation"}, count_value(values.incarnation), true);
  view.epoch = epoch_of(values.promised);
  describe_log(storage, window, view);
  show_log_variable(view, "slots");
}

}  // namespace

template <class T>
MessageLabel BasicMultiPaxosProtocol<T>::label(const Envelope& envelope) const {
  const Body<T>& body = envelope.letter.as<multipaxos::Message<T>>().body;
  const MessageKind& kind = kKinds[envelope.kind];
  MessageLabel label{kind.family, kind.name, epoch_of(ballot_in(body)), kMessages[envelope.kind], kind.traits, 0, {kind.brief, slot_in(body)}};
  if (const auto* accepted = std::get_if<Accepted>(&body)) label.acknowledged = accepted->slot;
  if (const auto* forward = std::get_if<Forward<T>>(&body))
    label.brief = forward->value.label().empty() ? MessageBrief{"read"} : command_brief(forward->value.label());
  return label;
}

template <class T>
void BasicMultiPaxosProtocol<T>::describe(const Envelope& envelope, MessageView& view) const {
  const Body<T>& body = envelope.letter.as<multipaxos::Message<T>>().body;
  MultiPaxosFields shown(view);
  shown(const_cast<Body<T>&>(body));
  std::visit(Summary<T>{view}, body);
  const auto* refused = std::get_if<Refused>(&body);
  view.fencing_epoch = epoch_of(refused != nullptr ? refused->promised : ballot_in(body));
  // Real servers display no labels.
  if constexpr (std::is_same_v<T, Command>) std::visit(MultiPaxosWording{view}, body);
}

template <class T>
void BasicMultiPaxosDurable<T>::describe(const LogWindow& window, ServerView& view) const {
  show_down(view);
  describe_disk(storage(), window, view);
}

template <class T>
void BasicMultiPaxosReplica<T>::describe(const LogWindow& window, ServerView& view) const {
  const Config& config = server_.config();
  const std::string ballot = ballot_name(view.names, epoch_of(server_.ballot()));
  const auto us = [&](uint32_t ticks) { return static_cast<TimeUs>(ticks) * this->tick_us_; };
  view.members = count_of(config.members);
  switch (server_.role()) {
    case multipaxos::Role::leader:
      view.role = paxoscope::Role::leader;
      name_role(view, RoleId::leader);
      view.leads = epoch_of(server_.ballot());
      view.activity = concat("Leader in ballot ", ballot);
      break;
    case multipaxos::Role::candidate:
      view.role = paxoscope::Role::candidate;
      name_role(view, RoleId::candidate);
      view.support = concat(count_of(server_.promised_by()), " of ", config.promises, " promises");
      view.activity = concat("Phase 1 of ", ballot, ": ", view.support);
      break;
    case multipaxos::Role::follower:
      name_role(view, RoleId::follower);
      view.activity = server_.follows() ? "Follower of " + server_name(view.names, server_.follows().server) : "Follower, no known leader";
      break;
  }
  show_role(view);
  add_field(view, {"leader_ballot", "Leader's ballot", "leader"}, epoch_value(epoch_of(server_.follows())));
  add_field(view, {"requests", "Pending requests"}, count_value(static_cast<int64_t>(server_.requests().size())));
  describe_disk(server_.storage(), window, view);
  show_applied_index(view, "appliedIdx");
  if (view.leads) add_detail(view, field_id::kOwnBallot, "ballot", epoch_value(view.leads)).leader_only = true;
  if (server_.role() == multipaxos::Role::leader)
    for (LogIndex slot = server_.decided() + 1; slot <= server_.storage().length() && slot <= server_.decided() + 8; ++slot)
      add_field(view, {concat("acceptances.", slot), concat("Slot ", slot, " accepted by"), concat("acceptances[", slot, "]")},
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
