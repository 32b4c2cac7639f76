// Raft's messages, named and described.
#include <string>
#include <vector>

#include "raft/raft_replica.h"
#include "raft/raft_view.h"
#include "view/describe_text.h"
#include "view/shown_fields.h"

namespace paxoscope {

namespace {

using namespace raft;

/// What is said of a message everywhere: family, name, whose term colours it.
template <class T>
struct BodyNamer {
  const Message<T>& message;
  MessageLabel set(MessageFamily family, const char* name, ServerId owner) const {
    return {family, name, owner != 0 ? term_epoch(message.term, owner) : Epoch{}};
  }
  ServerId from() const { return message.from; }
  ServerId to() const { return message.to; }
  MessageLabel operator()(const Heartbeat&) const { return set(MessageFamily::heartbeat, "Heartbeat", 0); }
  MessageLabel operator()(const HeartbeatAnswer&) const { return set(MessageFamily::heartbeat, "Heartbeat reply", 0); }
  MessageLabel operator()(const PreVoteRequest&) const { return set(MessageFamily::request, "PreVote", from()); }
  MessageLabel operator()(const PreVoteAnswer& m) const {
    return set(m.granted ? MessageFamily::reply : MessageFamily::refusal, "PreVote reply", to());
  }
  MessageLabel operator()(const VoteRequest&) const { return set(MessageFamily::request, "RequestVote", from()); }
  MessageLabel operator()(const VoteAnswer& m) const {
    return set(m.granted ? MessageFamily::reply : MessageFamily::refusal, "RequestVote reply", to());
  }
  MessageLabel operator()(const AppendEntries<T>& m) const {
    return set(m.entries.empty() ? MessageFamily::decision : MessageFamily::request, "AppendEntries", from());
  }
  MessageLabel operator()(const AppendAnswer& m) const {
    return set(m.taken ? MessageFamily::reply : MessageFamily::refusal, "AppendEntries reply", to());
  }
  MessageLabel operator()(const Refused&) const { return set(MessageFamily::refusal, "Refused", from()); }
  MessageLabel operator()(const TimeoutNow&) const { return set(MessageFamily::decision, "TimeoutNow", from()); }
  MessageLabel operator()(const Forward<T>&) const { return set(MessageFamily::request, "Forward", 0); }
  MessageLabel operator()(const ReadRequest&) const { return set(MessageFamily::request, "ReadIndex", 0); }
  MessageLabel operator()(const ReadAnswer&) const { return set(MessageFamily::reply, "ReadIndex reply", 0); }
  MessageLabel operator()(const InstallSnapshot<T>&) const {
    return set(MessageFamily::transfer, "InstallSnapshot", from());
  }
  MessageLabel operator()(const SnapshotAnswer&) const { return set(MessageFamily::reply, "InstallSnapshot reply", to()); }
};

constexpr uint32_t kMostAttempts = 64;  // a picture of a message, not a copy of it

/// What its fields do not say: the value beside its name, and entries, parts and states in words.
template <class T>
struct BodySummary {
  const Message<T>& message;
  MessageView& view;
  void text(const char* name, std::string value) const { view.fields.push_back({name, text_value(std::move(value))}); }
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
    text("Entries", size == 0 ? "none" : range_text(from, size) + ": " + labels);
    if (size != 0) text("Entry terms", terms);
    m.for_each_run([&](const Mark& mark, LogIndex, LogIndex) {
      if (mark.membership) text("Membership", membership_label(*mark.membership));
    });
  }
  void operator()(const HeartbeatAnswer& m) const {
    const RoundField field(m.round);
    if (field.requests_promise()) view.fields.push_back({"Lease promise (ticks)", count_value(field.promise().ticks)});
  }
  void operator()(const PreVoteRequest&) const { view.value = std::to_string(message.term); }
  void operator()(const VoteRequest& m) const {
    view.value = std::to_string(message.term);
    if (m.transfer) view.fields.push_back({"Leadership transfer", boolean_value(true)});
  }
  void operator()(const PreVoteAnswer& m) const { view.value = m.granted ? "yes" : "no"; }
  void operator()(const VoteAnswer& m) const { view.value = m.granted ? "yes" : "no"; }
  void operator()(const AppendAnswer& m) const {
    view.value = m.taken ? std::to_string(m.match) : "no, hint " + std::to_string(m.hint);
  }
  void operator()(const Refused&) const { view.value = std::to_string(message.term); }
  void operator()(const Forward<T>& m) const {
    if (m.entries.empty()) return;
    for (uint32_t i = 0; i < m.entries.size() && i < kMostAttempts; ++i)
      view.attempts.push_back(entry_identity<T>({}, m.entries[i], 1 + i));
    view.value = std::string(m.entries[0].label());
    if (m.entries.size() > 1) view.value += " +" + std::to_string(m.entries.size() - 1);
  }
  void operator()(const ReadRequest& m) const { text("Read ID", std::to_string(m.ticket & UINT32_MAX)); }
  void operator()(const ReadAnswer& m) const {
    text("Read ID", std::to_string(m.ticket & UINT32_MAX));
    view.value = std::to_string(m.index);
  }
  void operator()(const InstallSnapshot<T>& m) const {
    text("Chunk", std::to_string(m.part + 1) + " of " + std::to_string(m.parts));
    text("Membership", membership_label(*m.membership));
    text("Snapshot data", text_of(*m.state));
    view.value = "up to " + std::to_string(m.index);
  }
  template <class Other>
  void operator()(const Other&) const {}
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

std::string membership_label(const raft::Membership& membership) {
  std::string text = labels_of(membership.outgoing, " ");
  if (membership.joint()) text += " → ";
  text += labels_of(membership.voters, " ");
  return text.empty() ? "none" : text;
}

template <class T>
MessageLabel BasicRaftProtocol<T>::label(const Envelope& envelope) const {
  const raft::Message<T>& message = envelope.letter.as<raft::Message<T>>();
  return std::visit(BodyNamer<T>{message}, message.body);
}

template <class T>
void BasicRaftProtocol<T>::describe(const Envelope& envelope, MessageView& view) const {
  const raft::Message<T>& message = envelope.letter.as<raft::Message<T>>();
  if (message.term != 0) view.fields.push_back({"Term", count_value(message.term)});
  raft::Body<T> body = message.body;
  if (auto* beat = std::get_if<Heartbeat>(&body)) beat->round = RoundField(beat->round).short_round();
  if (auto* reply = std::get_if<HeartbeatAnswer>(&body)) reply->round = RoundField(reply->round).short_round();
  NamedFields shown(view);
  shown(body);
  std::visit(BodySummary<T>{message, view}, message.body);
}

template MessageLabel BasicRaftProtocol<Command>::label(const Envelope&) const;
template void BasicRaftProtocol<Command>::describe(const Envelope&, MessageView&) const;
#ifndef __EMSCRIPTEN__
template MessageLabel BasicRaftProtocol<Payload>::label(const Envelope&) const;
template void BasicRaftProtocol<Payload>::describe(const Envelope&, MessageView&) const;
#endif

}  // namespace paxoscope
