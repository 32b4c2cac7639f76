// Raft's messages, named and described.
#include <string>
#include <vector>

#include "base/text.h"
#include "raft/adapter/raft_replica.h"
#include "raft/explain/raft_view.h"
#include "view/describe_text.h"
#include "view/fields.h"
#include "view/message_text.h"
#include "view/named_text.h"
#include "view/shown_fields.h"

namespace paxoscope {

namespace {

using namespace raft;

/// What is said of a message everywhere: family, name, whose term colours it.
template <class T>
struct BodyNamer {
  const Message<T>& message;
  MessageLabel set(MessageFamily family, const char* name, ServerId owner, const MessageBrief& brief,
                   MessageTraits traits = {}) const {
    return {.family = family, .name = name, .epoch = owner != 0 ? term_epoch(message.term, owner) : Epoch{},
            .traits = traits, .brief = brief};
  }
  MessageLabel reply(bool positive, const char* name, const char* brief, MessageTraits traits) const {
    return positive ? set(MessageFamily::reply, name, to(), {brief}, traits)
                    : set(MessageFamily::refusal, name, to(), {"no"}, kNegativeReply);
  }
  MessageBrief term() const { return {"term {n}", message.term}; }
  ServerId from() const { return message.from; }
  ServerId to() const { return message.to; }
  MessageLabel operator()(const Heartbeat&) const { return set(MessageFamily::heartbeat, "Heartbeat", 0, term()); }
  MessageLabel operator()(const HeartbeatAnswer&) const {
    return set(MessageFamily::heartbeat, "Heartbeat reply", 0, {"ok"}, kNeutralReply);
  }
  MessageLabel operator()(const PreVoteRequest&) const { return set(MessageFamily::request, "PreVote", from(), term()); }
  MessageLabel operator()(const PreVoteAnswer& m) const { return reply(m.granted, "PreVote reply", "would vote", kPositiveReply); }
  MessageLabel operator()(const VoteRequest&) const { return set(MessageFamily::request, "RequestVote", from(), term()); }
  MessageLabel operator()(const VoteAnswer& m) const { return reply(m.granted, "RequestVote reply", "vote", kPromiseReply); }
  MessageLabel operator()(const AppendEntries<T>& m) const {
    if (m.heartbeat_part().routine) return set(MessageFamily::heartbeat, "AppendEntries", 0, term());
    const bool one_command = m.entries.size() == 1 && m.mark.kind == EntryKind::normal && !has_invented_command(m.entries[0]);
    return set(m.entries.empty() ? MessageFamily::decision : MessageFamily::request, "AppendEntries", from(),
               one_command ? command_brief(m.entries[0].label()) : MessageBrief{"after {n}", m.previous});
  }
  MessageLabel operator()(const AppendAnswer& m) const {
    if (m.taken && m.beat.routine) return set(MessageFamily::heartbeat, "AppendEntries reply", 0, {"ok"}, kNeutralReply);
    MessageLabel label = reply(m.taken, "AppendEntries reply", "ok", kAcknowledgement);
    if (m.taken) label.acknowledged = m.match;
    return label;
  }
  MessageLabel operator()(const Refused&) const { return set(MessageFamily::refusal, "Refused", from(), {"no"}, kNegativeReply); }
  MessageLabel operator()(const TimeoutNow&) const { return set(MessageFamily::decision, "TimeoutNow", from(), term()); }
  MessageLabel operator()(const Forward<T>& m) const {
    return set(MessageFamily::request, "Forward", 0, commands_brief(m.entries));
  }
  MessageLabel operator()(const ReadRequest& m) const {
    return set(MessageFamily::request, "ReadIndex", 0, {"read {n}", m.ticket & UINT32_MAX});
  }
  MessageLabel operator()(const ReadAnswer& m) const {
    return set(MessageFamily::reply, "ReadIndex reply", 0, {"read at index {n}", m.index}, kPositiveReply);
  }
  MessageLabel operator()(const InstallSnapshot<T>& m) const {
    return set(MessageFamily::transfer, "InstallSnapshot", from(), {"up to index {n}", m.index});
  }
  MessageLabel operator()(const SnapshotAnswer& m) const { return reply(m.index != 0, "InstallSnapshot reply", "next chunk", kPositiveReply); }
};

constexpr uint32_t kMostAttempts = 64;  // a picture of a message, not a copy of it

/// What its fields do not say: the value beside its name, and entries, parts and states in words.
template <class T>
struct BodySummary {
  const Message<T>& message;
  MessageView& view;
  void text(const FieldName& name, std::string value) const { add_field(view, name, text_value(std::move(value))); }
  void operator()(const AppendEntries<T>& m) const {
    const LogIndex from = m.previous + 1;
    const uint32_t size = m.entries.size();
    view.value = size == 0 ? "commit " + std::to_string(m.commit) : range_text(from, size);
    std::string labels, terms;
    Term last_term = 0;
    m.for_each_run([&](const Mark& mark, LogIndex first, LogIndex end) {
      if (mark.term != last_term) terms += (terms.empty() ? "" : ", ") + std::to_string(mark.term);
      last_term = mark.term;
      for (LogIndex i = first; i < end && i < from + kMostAttempts; ++i) {
        const T& entry = m.entries[static_cast<uint32_t>(i - from)];
        if (i < from + 8) labels += (i == from ? "" : ", ") + entry_label(mark, entry.label());
        view.attempts.push_back(entry_identity(mark, entry, i));
      }
    });
    if (size > 8) labels += ", …";
    text({"entries", "Entries"}, size == 0 ? "none" : range_text(from, size) + ": " + labels);
    if (size != 0) text({"entry_terms", "Entry terms"}, terms);
    m.for_each_run([&](const Mark& mark, LogIndex, LogIndex) {
      if (mark.membership) text({"membership", "Membership"}, named_membership(view.names, *mark.membership));
    });
  }
  void operator()(const HeartbeatAnswer& m) const {
    const RoundField field(m.round);
    if (field.requests_promise()) add_field(view, {"lease_ticks", "Lease promise (ticks)"}, count_value(field.promise().ticks));
  }
  void operator()(const PreVoteRequest&) const { view.value = std::to_string(message.term); }
  void operator()(const VoteRequest& m) const {
    view.value = std::to_string(message.term);
    if (m.transfer) add_field(view, {"transfer", "Leadership transfer"}, boolean_value(true));
  }
  void operator()(const PreVoteAnswer& m) const { view.value = m.granted ? "yes" : "no"; }
  void operator()(const VoteAnswer& m) const { view.value = m.granted ? "yes" : "no"; }
  void operator()(const AppendAnswer& m) const {
    view.value = m.taken ? std::to_string(m.match) : m.has_hint ? "no, hint " + std::to_string(m.hint) : "no";
  }
  void operator()(const Refused&) const { view.value = std::to_string(message.term); }
  void operator()(const Forward<T>& m) const {
    if (m.entries.empty()) return;
    for (uint32_t i = 0; i < m.entries.size() && i < kMostAttempts; ++i)
      view.attempts.push_back(entry_identity<T>({}, m.entries[i], 1 + i));
    view.value = std::string(m.entries[0].label());
    if (m.entries.size() > 1) view.value += " +" + std::to_string(m.entries.size() - 1);
  }
  void operator()(const ReadRequest& m) const { text({"read_id", "Read ID"}, std::to_string(m.ticket & UINT32_MAX)); }
  void operator()(const ReadAnswer& m) const {
    text({"read_id", "Read ID"}, std::to_string(m.ticket & UINT32_MAX));
    view.value = std::to_string(m.index);
  }
  void operator()(const InstallSnapshot<T>& m) const {
    text({"chunk", "Chunk"}, std::to_string(m.part + 1) + " of " + std::to_string(m.parts));
    text({"membership", "Membership"}, named_membership(view.names, *m.membership));
    text({"snapshot_data", "Snapshot data"}, text_of(*m.state));
    view.value = "up to " + std::to_string(m.index);
  }
  template <class Other>
  void operator()(const Other&) const {}
};

/// Sets a message's summary and detail.
template <class T>
struct RaftWording {
  Term term;
  MessageView& view;

  void say(std::string_view after_term, std::string detail) const {
    set_text(view, concat("term ", term, after_term.empty() ? "" : ", ", after_term), std::move(detail));
  }
  static std::string last_entry(LogIndex index, Term last_term) {
    return index == 0 ? "empty log" : concat("last entry: index ", index, ", term ", last_term);
  }
  void operator()(const Heartbeat& m) const { say("", concat("commit index ", m.commit)); }
  void operator()(const HeartbeatAnswer& m) const { say("", concat("logs match up to index ", m.agreed)); }
  void operator()(const PreVoteRequest& m) const { set_text(view, concat("for term ", term), last_entry(m.last_index, m.last_term)); }
  void operator()(const PreVoteAnswer& m) const { say(m.granted ? "granted" : "refused", m.granted ? "would vote" : "would not vote"); }
  void operator()(const VoteRequest& m) const { say("", last_entry(m.last_index, m.last_term)); }
  void operator()(const VoteAnswer& m) const { say(m.granted ? "granted" : "refused", m.granted ? "vote granted" : "vote refused"); }
  void operator()(const AppendEntries<T>& m) const {
    const std::string entries = entry_range_text(m.previous + 1, m.entries.size());
    std::string detail = entries;
    if (m.entries.size() == 1)
      detail += has_invented_command(m.entries[0])
                    ? concat(" (term ", m.mark.term, ")")
                    : concat(" (", entry_label(m.mark, m.entries[0].label()), ", term ", m.mark.term, ")");
    detail += concat(", after index ", m.previous);
    if (!m.entries.empty() || m.commit == 0) return say(entries, detail);
    const std::string commit = concat("commit index ", m.commit);
    say(commit, concat(detail, ", ", commit));
  }
  void operator()(const AppendAnswer& m) const {
    if (m.taken) return say(concat("up to index ", m.match), concat("success, up to index ", m.match));
    if (m.previous == 0) return (*this)(Refused());
    say("refused", m.match != 0 ? concat("refused: its log no longer reaches index ", m.match)
                                : concat("refused: no match at index ", m.previous));
  }
  void operator()(const Refused&) const { say("refused", "refused: the sender has a newer term"); }
  void operator()(const TimeoutNow&) const { say("", "start an election at once"); }
  void operator()(const Forward<T>& m) const {
    const std::string commands = commands_text(m.entries);
    set_text(view, commands, commands + ", for the leader");
  }
  void operator()(const ReadRequest& m) const {
    set_text(view, concat("read ", m.ticket & UINT32_MAX), "asks the leader for its commit index");
  }
  void operator()(const ReadAnswer& m) const {
    set_text(view, concat("read at index ", m.index), concat("read once index ", m.index, " is applied"));
  }
  void operator()(const InstallSnapshot<T>& m) const {
    say(concat("up to index ", m.index), concat("snapshot up to index ", m.index, ", chunk ", m.part + 1, " of ", m.parts));
  }
  void operator()(const SnapshotAnswer& m) const {
    if (m.index == 0) return (*this)(Refused());
    say(concat("needs chunk ", m.next + 1), concat("needs chunk ", m.next + 1, " of the snapshot up to index ", m.index));
  }
};

}  // namespace

std::string entry_label(const raft::Mark& mark, std::string_view label) {
  switch (mark.kind) {
    case EntryKind::no_op: return kEmptyEntry;
    case EntryKind::membership: return "c" + std::to_string(mark.membership->number);
    case EntryKind::normal: break;
  }
  return std::string(label);
}

std::string named_membership(const std::vector<std::string>& names, const raft::Membership& membership) {
  std::string text = name_list(names, membership.outgoing, " ");
  if (membership.joint()) text += " → ";
  text += name_list(names, membership.voters, " ");
  return text.empty() ? "none" : text;
}

template <class T>
MessageLabel BasicRaftProtocol<T>::label(const Envelope& envelope) const {
  const raft::Message<T>& message = envelope.letter.as<raft::Message<T>>();
  MessageLabel label = std::visit(BodyNamer<T>{message}, message.body);
  label.type = kMessages[message.body.index()];
  return label;
}

template <class T>
void BasicRaftProtocol<T>::describe(const Envelope& envelope, MessageView& view) const {
  const raft::Message<T>& message = envelope.letter.as<raft::Message<T>>();
  if (message.term != 0) add_field(view, {"term", "Term"}, count_value(message.term));
  raft::Body<T> body = message.body;
  if (auto* beat = std::get_if<Heartbeat>(&body)) beat->round = RoundField(beat->round).short_round();
  if (auto* reply = std::get_if<HeartbeatAnswer>(&body)) reply->round = RoundField(reply->round).short_round();
  NamedFields shown(view);
  shown(body);
  std::visit(BodySummary<T>{message, view}, message.body);
  view.fencing_epoch = term_epoch(message.term, 0);
  // Real servers display no labels.
  if constexpr (std::is_same_v<T, Command>) std::visit(RaftWording<T>{message.term, view}, message.body);
}

template MessageLabel BasicRaftProtocol<Command>::label(const Envelope&) const;
template void BasicRaftProtocol<Command>::describe(const Envelope&, MessageView&) const;
#ifndef __EMSCRIPTEN__
template MessageLabel BasicRaftProtocol<Payload>::label(const Envelope&) const;
template void BasicRaftProtocol<Payload>::describe(const Envelope&, MessageView&) const;
#endif

}  // namespace paxoscope
