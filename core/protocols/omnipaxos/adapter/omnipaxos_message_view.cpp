// OmniPaxos' messages, named and described.
#include <string>

#include "base/quantity.h"
#include "base/text.h"
#include "omnipaxos/adapter/omnipaxos_replica.h"
#include "view/message_text.h"
#include "view/named_text.h"
#include "view/shown_fields.h"

namespace paxoscope {

namespace {

using namespace omnipaxos;

/// What is said of a message everywhere: family, name, the ballot that colours it.
template <class T>
struct BodyNamer {
  ConfigurationId configuration;
  MessageLabel set(MessageFamily family, const char* name, const Ballot& ballot, const MessageBrief& brief,
                   MessageTraits traits = {}) const {
    return {.family = family, .name = name, .epoch = ballot ? epoch_of(ballot, configuration) : Epoch{},
            .traits = traits, .brief = brief};
  }
  static MessageBrief run(LogIndex from, const Entries<T>& entries, bool stops) {
    if (entries.size() == 1 && stops) return {"stop-sign"};
    if (entries.size() == 1 && !has_invented_command(entries[0])) return command_brief(entries[0].label());
    return {"{r}", from, entries.size()};
  }
  MessageLabel operator()(const HeartbeatRequest& m) const {
    return set(MessageFamily::heartbeat, "Heartbeat request", {}, {"round {n}", m.round});
  }
  MessageLabel operator()(const HeartbeatReply& m) const {
    return set(MessageFamily::heartbeat, "Heartbeat reply", {}, {m.quorum_connected ? "QC" : "not QC"}, kNeutralReply);
  }
  MessageLabel operator()(const Prepare& m) const { return set(MessageFamily::request, "Prepare", m.ballot, {"ballot {e}"}); }
  MessageLabel operator()(const Promise<T>& m) const { return set(MessageFamily::reply, "Promise", m.ballot, {"promise"}, kPromiseReply); }
  MessageLabel operator()(const AcceptSync<T>& m) const {
    return set(MessageFamily::request, "AcceptSync", m.ballot, run(m.sync_index + 1, m.suffix, m.stop != nullptr));
  }
  MessageLabel operator()(const Accept<T>& m) const {
    return set(MessageFamily::request, "Accept", m.ballot, run(m.from, m.entries, m.stop != nullptr));
  }
  MessageLabel operator()(const Accepted& m) const {
    MessageLabel label = set(MessageFamily::reply, "Accepted", m.ballot, {"accepted"}, kAcknowledgement);
    label.acknowledged = m.length;
    return label;
  }
  MessageLabel operator()(const Decide& m) const {
    return set(MessageFamily::decision, "Decide", m.ballot, {m.decided == 0 ? "no entries" : "up to index {n}", m.decided});
  }
  MessageLabel operator()(const NotAccepted& m) const { return set(MessageFamily::refusal, "NotAccepted", m.promised, {"no"}, kNegativeReply); }
  MessageLabel operator()(const PrepareRequest& m) const {
    return set(MessageFamily::request, "PrepareRequest", m.promised, {m.promised ? "promised {e}" : "nothing promised"});
  }
  MessageLabel operator()(const Forward<T>& m) const { return set(MessageFamily::request, "Forward", m.tag, commands_brief(m.entries)); }
  MessageLabel operator()(const Rejected& m) const { return set(MessageFamily::refusal, "Rejected", m.promised, {"no"}, kNegativeReply); }
  MessageLabel operator()(const NewConfiguration& m) const {
    return set(MessageFamily::request, "NewConfiguration", {}, {"c{n}", m.configuration});
  }
  MessageLabel operator()(const Complete&) const { return set(MessageFamily::reply, "Complete", {}, {"complete"}, kPositiveReply); }
  MessageLabel operator()(const SegmentRequest& m) const {
    return set(MessageFamily::request, "SegmentRequest", {}, {"{r}", m.from, static_cast<uint32_t>(m.to - m.from)});
  }
  MessageLabel operator()(const Segment<T>& m) const {
    if (m.snapshot) return set(MessageFamily::transfer, "Snapshot", {}, {"up to index {n}", m.snapshot->index});
    return set(MessageFamily::transfer, "Segment", {}, {"{r}", m.from, m.entries.size()});
  }
  MessageLabel operator()(const Compact& m) const {
    return set(MessageFamily::decision, m.keep_state ? "Compact" : "Trim", {}, {"up to index {n}", m.index});
  }
  MessageLabel operator()(const Relay<T>& m) const {
    return set(MessageFamily::request, "Relay", m.forward.tag, commands_brief(m.forward.entries));
  }
  MessageLabel operator()(const Report& m) const { return set(MessageFamily::reply, "Report", m.synced, {"up to index {n}", m.decided}, kNeutralReply); }
};

/// Returns the message's position in ProtocolInfo::message_names, where Segment and Compact have two IDs each.
template <class T>
size_t type_position(const Body<T>& body) {
  size_t position = body.index();
  const auto* segment = std::get_if<Segment<T>>(&body);
  const auto* compact = std::get_if<Compact>(&body);
  if (body.index() > kBodyIndex<Segment<T>, T> || (segment != nullptr && segment->snapshot)) ++position;
  if (body.index() > kBodyIndex<Compact, T> || (compact != nullptr && !compact->keep_state)) ++position;
  return position;
}

/// Returns how many of the origin's attempts a report knows to be decided.
uint64_t decided_attempts(const Report& report) {
  uint64_t decided = 0;
  report.runs.each([&](const AttemptRun& run) {
    for (LogIndex i = run.first; i < run.end() && i <= report.decided; ++i) ++decided;
  });
  return decided;
}

constexpr uint32_t kMostAttempts = 64;  // a picture of a message, not a copy of it

template <class T>
std::string snapshot_text(const Snapshot<T>& snapshot) {
  const std::string to = concat("up to ", snapshot.index);
  return snapshot.is_delta() ? concat("delta from ", snapshot.from, " ", to) : to;
}

template <class T>
struct OmniPaxosFields final : ShownFields<OmniPaxosFields<T>> {
  using Base = ShownFields<OmniPaxosFields<T>>;
  using Base::add;
  using Base::view_;
  ConfigurationId configuration;
  OmniPaxosFields(MessageView& view, ConfigurationId of) : Base(view), configuration(of) {}

  OmniPaxosFields& ballot(const char* name, const Ballot& ballot) {
    return add(name, epoch_value(epoch_of(ballot, configuration)));
  }
  OmniPaxosFields& entries(LogIndex from, const Entries<T>& run) {
    std::string labels;
    for (uint32_t i = 0; i < run.size() && i < 8; ++i) labels.append(i == 0 ? "" : ", ").append(run[i].label());
    if (run.size() > 8) labels += ", …";
    for (uint32_t i = 0; i < run.size() && i < kMostAttempts; ++i) view_.attempts.push_back(run[i].identity());
    return add("Entries", text_value(run.empty() ? "none" : concat(range_text(from, run.size()), ": ", labels)));
  }
  OmniPaxosFields& snapshot(const SnapshotRef<T>& part) {
    if (!part) return *this;
    return add("Snapshot", text_value(snapshot_text(*part))).add("Snapshot data", text_value(text_of(part->state)));
  }
};

/// The value beside its name.
template <class T>
struct BodySummary {
  ConfigurationId configuration;
  const MessageView& view;
  std::string of(const Ballot& ballot) const { return ballot ? ballot_name(view.names, epoch_of(ballot, configuration)) : std::string(); }
  std::string operator()(const Prepare& m) const { return of(m.ballot); }
  std::string operator()(const Promise<T>& m) const { return of(m.ballot); }
  std::string operator()(const AcceptSync<T>& m) const { return of(m.ballot); }
  std::string operator()(const Accept<T>& m) const {
    return m.entries.empty() ? std::string(1, '?') : range_text(m.from, m.entries.size());
  }
  std::string operator()(const Accepted& m) const { return std::to_string(m.length); }
  std::string operator()(const Decide& m) const { return std::to_string(m.decided); }
  std::string operator()(const NotAccepted& m) const { return of(m.promised); }
  std::string operator()(const PrepareRequest& m) const { return of(m.promised); }
  std::string operator()(const Rejected& m) const { return of(m.promised); }
  std::string operator()(const Forward<T>& m) const {
    if (m.entries.empty()) return {};
    const std::string more = m.entries.size() > 1 ? concat(" +", m.entries.size() - 1) : std::string();
    return std::string(m.entries[0].label()) + more;
  }
  std::string operator()(const Relay<T>& m) const {
    return m.forward.entries.empty() ? std::string(1, '?') : (*this)(m.forward);
  }
  std::string operator()(const NewConfiguration& m) const { return concat("c", m.configuration); }
  std::string operator()(const Complete& m) const { return concat("c", m.configuration); }
  std::string operator()(const SegmentRequest& m) const { return range_text(m.from, m.to - m.from); }
  std::string operator()(const Segment<T>& m) const {
    return m.snapshot ? snapshot_text(*m.snapshot) : range_text(m.from, m.entries.size());
  }
  std::string operator()(const Compact& m) const { return std::to_string(m.index); }
  std::string operator()(const Report& m) const { return std::to_string(decided_attempts(m)); }
  template <class Heartbeat>
  std::string operator()(const Heartbeat&) const { return {}; }
};

/// Sets a message's summary and detail.
struct OmniPaxosWording {
  ConfigurationId configuration;
  MessageView& view;

  std::string of(const Ballot& ballot) const { return ballot_name(view.names, epoch_of(ballot, configuration)); }
  static std::string up_to(LogIndex index) { return concat("up to index ", index); }
  /// Index 0 says nothing, and is all that a leader without piggybacking sends.
  static std::string piggybacked(LogIndex decided) { return decided == 0 ? "" : concat(", decided index ", decided); }
  static std::string run(LogIndex from, const Entries<Command>& entries, bool stops) {
    if (entries.size() != 1) return entry_range_text(from, entries.size());
    return stops ? concat("stop-sign at index ", from) : command_at_text(entries[0], "index", from);
  }
  std::string log_state(const Ballot& accepted, LogIndex length, LogIndex decided) const {
    return concat(accepted ? "accepted ballot " + of(accepted) : "no accepted ballot", ", log length ", length, ", decided index ", decided);
  }
  std::string promised(const Ballot& ballot) const { return ballot ? "promised ballot " + of(ballot) : "nothing promised"; }
  void operator()(const HeartbeatRequest& m) const { set_text(view, concat("round ", m.round), concat("election round ", m.round)); }
  void operator()(const HeartbeatReply& m) const {
    set_text(view, concat("ballot ", of(m.ballot), m.quorum_connected ? ", QC" : ", not QC"),
             concat("own ballot ", of(m.ballot), m.quorum_connected ? ", " : ", not ", "quorum-connected"));
  }
  void operator()(const Prepare& m) const { set_text(view, "ballot " + of(m.ballot), log_state(m.accepted, m.length, m.decided)); }
  void operator()(const Promise<Command>& m) const {
    // The summary has the two values that decide which log is adopted. It leaves out the configuration.
    set_text(view, concat(m.accepted ? "accepted " + ballot_name(view.names, epoch_of(m.accepted)) : "none accepted", ", length ", m.length),
             concat(log_state(m.accepted, m.length, m.decided),
                    m.suffix.empty() ? "" : ", sends " + entry_range_text(m.suffix_from, m.suffix.size())));
  }
  void operator()(const AcceptSync<Command>& m) const {
    const std::string entries = run(m.sync_index + 1, m.suffix, m.stop != nullptr);
    const std::string base = m.snapshot          ? "snapshot " + up_to(m.snapshot->index)
                             : m.sync_index == 0 ? "replace the log"
                                                 : "keep " + up_to(m.sync_index);
    const bool is_empty_log = m.suffix.empty() && m.sync_index == 0;
    set_text(view, is_empty_log ? "empty log" : m.suffix.empty() ? base : entries, concat(base, ", ", entries, piggybacked(m.decided)));
  }
  void operator()(const Accept<Command>& m) const {
    const std::string entries = run(m.from, m.entries, m.stop != nullptr);
    set_text(view, entries, concat(entries, m.entries.empty() ? ", asks for a reply" : "", piggybacked(m.decided)));
  }
  void operator()(const Accepted& m) const {
    const std::string log = m.length == 0 ? "empty log" : up_to(m.length);
    set_text(view, log, concat(m.length == 0 ? "accepted an " : "accepted ", log, m.gap ? ", missed later entries" : ""));
  }
  void operator()(const Decide& m) const {
    if (m.decided != 0) return set_text(view, up_to(m.decided), "decided " + up_to(m.decided));
    set_text(view, m.sync_decided ? "quorum synchronized" : "no entries",
             m.sync_decided ? "a quorum is synchronized, no entries decided" : "no entries decided");
  }
  void operator()(const NotAccepted& m) const { set_text(view, promised(m.promised), "refused: the sender has promised a higher ballot"); }
  void operator()(const PrepareRequest& m) const { set_text(view, promised(m.promised), "asks the leader for a Prepare"); }
  void operator()(const Forward<Command>& m) const {
    const std::string commands = m.entries.size() == 1 && m.stop != nullptr ? "stop-sign" : commands_text(m.entries);
    set_text(view, commands, concat(commands, ", proposed at ", server_name(view.names, m.proposer)));
  }
  void operator()(const Rejected& m) const {
    if (m.promised == m.tag) return set_text(view, promised(m.promised), "refused: a new member would need trimmed entries");
    set_text(view, promised(m.promised), concat("refused: the proposal's ballot ", of(m.tag), " is too old"));
  }
  void operator()(const NewConfiguration& m) const {
    set_text(view, concat("configuration ", m.configuration),
             concat("members ", name_list(view.names, m.members), ", after index ", m.sealed_length));
  }
  void operator()(const Complete& m) const { set_text(view, concat("configuration ", m.configuration), "the sender holds the sealed log"); }
  void operator()(const SegmentRequest& m) const {
    const std::string entries = entry_range_text(m.from, m.to - m.from);
    set_text(view, entries, concat("asks for ", entries, " of the sealed log"));
  }
  void operator()(const Segment<Command>& m) const {
    if (m.snapshot) return set_text(view, up_to(m.snapshot->index), "snapshot of the sealed log, " + up_to(m.snapshot->index));
    const std::string entries = entry_range_text(m.from, m.entries.size());
    set_text(view, entries, entries + " of the sealed log");
  }
  void operator()(const Compact& m) const {
    set_text(view, up_to(m.index), (m.keep_state ? "replace by a snapshot the entries " : "drop the entries ") + up_to(m.index));
  }
  void operator()(const Relay<Command>& m) const {
    if (!m.forward.entries.empty()) return (*this)(m.forward);
    set_text(view, "asks for outcomes", concat("asks what became of ", server_name(view.names, m.forward.proposer), "'s proposals"));
  }
  void operator()(const Report& m) const {
    const uint64_t decided = decided_attempts(m);
    const std::string count = quantity(decided, "proposal", "proposals") + " decided";
    set_text(view, count, concat(count, " for ", server_name(view.names, m.proposer), ", ", up_to(m.decided)));
  }
};

}  // namespace

template <class T>
MessageLabel BasicOmniPaxosProtocol<T>::label(const Envelope& envelope) const {
  const omnipaxos::Message<T>& message = envelope.letter.as<omnipaxos::Message<T>>();
  MessageLabel label = std::visit(BodyNamer<T>{message.configuration}, message.body);
  label.type = info().message_names[type_position<T>(message.body)];
  return label;
}

template <class T>
void BasicOmniPaxosProtocol<T>::describe(const Envelope& envelope, MessageView& view) const {
  const omnipaxos::Message<T>& message = envelope.letter.as<omnipaxos::Message<T>>();
  OmniPaxosFields<T> shown(view, message.configuration);
  shown(const_cast<omnipaxos::Body<T>&>(message.body));
  view.value = std::visit(BodySummary<T>{message.configuration, view}, message.body);
  // These three are useful whatever their ballot.
  const bool never_stale = std::holds_alternative<omnipaxos::PrepareRequest>(message.body) ||
                           std::holds_alternative<omnipaxos::Relay<T>>(message.body) ||
                           std::holds_alternative<omnipaxos::Report>(message.body);
  if (!never_stale) view.fencing_epoch = view.epoch;
  // Real servers display no labels.
  if constexpr (std::is_same_v<T, Command>) std::visit(OmniPaxosWording{message.configuration, view}, message.body);
}

template MessageLabel BasicOmniPaxosProtocol<Command>::label(const Envelope&) const;
template void BasicOmniPaxosProtocol<Command>::describe(const Envelope&, MessageView&) const;
#ifndef __EMSCRIPTEN__
template MessageLabel BasicOmniPaxosProtocol<Payload>::label(const Envelope&) const;
template void BasicOmniPaxosProtocol<Payload>::describe(const Envelope&, MessageView&) const;
#endif

}  // namespace paxoscope
