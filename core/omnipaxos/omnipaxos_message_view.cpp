// OmniPaxos' messages, named and described.
#include <string>

#include "base/text.h"
#include "omnipaxos/omnipaxos_replica.h"
#include "view/shown_fields.h"

namespace paxoscope {

namespace {

using namespace omnipaxos;

/// What is said of a message everywhere: family, name, the ballot that colours it.
template <class T>
struct BodyNamer {
  ConfigurationId configuration;
  MessageLabel set(MessageFamily family, const char* name, const Ballot& ballot) const {
    return {family, name, ballot ? epoch_of(ballot, configuration) : Epoch{}};
  }
  MessageLabel operator()(const HeartbeatRequest&) const { return set(MessageFamily::heartbeat, "Heartbeat request", {}); }
  MessageLabel operator()(const HeartbeatReply&) const { return set(MessageFamily::heartbeat, "Heartbeat reply", {}); }
  MessageLabel operator()(const Prepare& m) const { return set(MessageFamily::request, "Prepare", m.ballot); }
  MessageLabel operator()(const Promise<T>& m) const { return set(MessageFamily::reply, "Promise", m.ballot); }
  MessageLabel operator()(const AcceptSync<T>& m) const { return set(MessageFamily::request, "AcceptSync", m.ballot); }
  MessageLabel operator()(const Accept<T>& m) const { return set(MessageFamily::request, "Accept", m.ballot); }
  MessageLabel operator()(const Accepted& m) const { return set(MessageFamily::reply, "Accepted", m.ballot); }
  MessageLabel operator()(const Decide& m) const { return set(MessageFamily::decision, "Decide", m.ballot); }
  MessageLabel operator()(const NotAccepted& m) const { return set(MessageFamily::refusal, "NotAccepted", m.promised); }
  MessageLabel operator()(const PrepareRequest& m) const { return set(MessageFamily::request, "PrepareRequest", m.promised); }
  MessageLabel operator()(const Forward<T>& m) const { return set(MessageFamily::request, "Forward", m.tag); }
  MessageLabel operator()(const Rejected& m) const { return set(MessageFamily::refusal, "Rejected", m.promised); }
  MessageLabel operator()(const NewConfiguration&) const { return set(MessageFamily::request, "NewConfiguration", {}); }
  MessageLabel operator()(const Complete&) const { return set(MessageFamily::reply, "Complete", {}); }
  MessageLabel operator()(const SegmentRequest&) const { return set(MessageFamily::request, "SegmentRequest", {}); }
  MessageLabel operator()(const Segment<T>& m) const {
    return set(MessageFamily::transfer, m.snapshot ? "Snapshot" : "Segment", {});
  }
  MessageLabel operator()(const Compact& m) const { return set(MessageFamily::decision, m.keep_state ? "Compact" : "Trim", {}); }
  MessageLabel operator()(const Relay<T>& m) const { return set(MessageFamily::request, "Relay", m.forward.tag); }
  MessageLabel operator()(const Report& m) const { return set(MessageFamily::reply, "Report", m.synced); }
};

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
  std::string of(const Ballot& ballot) const { return ballot ? epoch_label(epoch_of(ballot, configuration)) : std::string(); }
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
  /// So many of the origin's attempts are decided.
  std::string operator()(const Report& m) const {
    uint64_t decided = 0;
    m.runs.each([&](const AttemptRun& run) {
      for (LogIndex i = run.first; i < run.end() && i <= m.decided; ++i) ++decided;
    });
    return std::to_string(decided);
  }
  template <class Heartbeat>
  std::string operator()(const Heartbeat&) const { return {}; }
};

}  // namespace

template <class T>
MessageLabel BasicOmniPaxosProtocol<T>::label(const Envelope& envelope) const {
  const omnipaxos::Message<T>& message = envelope.letter.as<omnipaxos::Message<T>>();
  return std::visit(BodyNamer<T>{message.configuration}, message.body);
}

template <class T>
void BasicOmniPaxosProtocol<T>::describe(const Envelope& envelope, MessageView& view) const {
  const omnipaxos::Message<T>& message = envelope.letter.as<omnipaxos::Message<T>>();
  OmniPaxosFields<T> shown(view, message.configuration);
  shown(const_cast<omnipaxos::Body<T>&>(message.body));
  view.value = std::visit(BodySummary<T>{message.configuration}, message.body);
}

template MessageLabel BasicOmniPaxosProtocol<Command>::label(const Envelope&) const;
template void BasicOmniPaxosProtocol<Command>::describe(const Envelope&, MessageView&) const;
#ifndef __EMSCRIPTEN__
template MessageLabel BasicOmniPaxosProtocol<Payload>::label(const Envelope&) const;
template void BasicOmniPaxosProtocol<Payload>::describe(const Envelope&, MessageView&) const;
#endif

}  // namespace paxoscope
