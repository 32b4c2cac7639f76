// PBFT's messages, the proofs inside them, and the digests that their signatures cover.
#pragma once

#include <cstdint>
#include <memory>
#include <variant>
#include <vector>

#include "replica/command.h"
#include "replica/key_value.h"
#include "replica/signature.h"
#include "storage/entries.h"

namespace paxoscope::pbft {

/// Views are numbered from 1; 0 means none.
using View = uint32_t;

/// A client's operation with the client's signature. The null request has client 0 and no signature.
struct Request {
  Command command = {};
  Signature signature = {};
};

/// The primary's proposal of a request for an index.
struct PrePrepare {
  View view = 0;
  LogIndex index = 0;
  Request request = {};
  Signature signature = {};
};

struct Vote {
  View view = 0;
  LogIndex index = 0;
  /// Stands for the request's digest, so that the screen can name it. Servers only compare it.
  Command request = {};
  Signature signature = {};
};
struct Prepare : Vote {};
struct Commit : Vote {};

struct Reply {
  View view = 0;
  Command request = {};
  ShortText result = {};
  Signature signature = {};
};

/// States that the sender's state after executing `index` has this digest.
struct Checkpoint {
  LogIndex index = 0;
  uint64_t digest = 0;
  Signature signature = {};
};

/// The signatures of a quorum of equal Checkpoint messages. Index 0, the initial state, needs none.
struct CheckpointProof {
  LogIndex index = 0;
  uint64_t digest = 0;
  Entries<Signature> signatures = {};
};

/// A PrePrepare and the signatures of the Prepares that match it.
struct PreparedCertificate {
  PrePrepare proposal = {};
  Entries<Signature> prepares = {};
};

/// A request and the signatures of the Commits for it.
struct CommitCertificate {
  View view = 0;
  LogIndex index = 0;
  Command request = {};
  Entries<Signature> commits = {};
};

struct ViewChange {
  View view = 0;
  CheckpointProof checkpoint = {};
  Entries<PreparedCertificate> certificates = {};  ///< Ascending by index.
  Signature signature = {};
};

struct NewView {
  View view = 0;
  Entries<ViewChange> view_changes = {};
  Entries<PrePrepare> proposals = {};  ///< Ascending by index.
  Signature signature = {};
};

/// Tells a peer how far the sender has got, so that the peer can send what is missing.
struct Status {
  View view = 0;        ///< The highest view that the sender has entered or asked for.
  View entered = 0;     ///< The highest view that it has entered.
  View heard = 0;       ///< The view of the newest ViewChange that it holds from the receiver.
  bool urgent = false;  ///< The receiver should also repeat messages that may still be on their way.
  LogIndex low_watermark = 0;
  LogIndex executed = 0;
  Signature signature = {};
};

struct Transfer {
  CheckpointProof checkpoint = {};              ///< Its index is 0 if the receiver does not need it.
  std::shared_ptr<const KeyValues> state = {};  ///< The state at that checkpoint; null if it is not needed.
  Entries<CommitCertificate> commits = {};      ///< Ascending by index.
  Signature signature = {};
};

using Body = std::variant<Status, Request, PrePrepare, Prepare, Commit, Reply, Checkpoint, ViewChange,
                          NewView, Transfer>;

/// `from` is the last hop and proves nothing. The body's signature names its author.
struct Message {
  ServerId from = 0;
  ServerId to = 0;
  Body body = {};
};

/// The three phases, in each of which servers sign a view, an index and a request.
enum class Phase : uint8_t { pre_prepare, prepare, commit };

inline bool is_null(const Command& request) {
  return request.client == 0;
}

uint64_t vote_digest(Phase phase, View view, LogIndex index, const Command& request);
uint64_t state_digest(const KeyValues& state);

/// Each of these returns the digest that the message's signature must cover.
uint64_t digest_of(const Status& message);
uint64_t digest_of(const Request& message);
uint64_t digest_of(const PrePrepare& message);
uint64_t digest_of(const Prepare& message);
uint64_t digest_of(const Commit& message);
uint64_t digest_of(const Reply& message);
uint64_t digest_of(const Checkpoint& message);
uint64_t digest_of(const ViewChange& message);
uint64_t digest_of(const NewView& message);
uint64_t digest_of(const Transfer& message);

template <class M>
M signed_by(const Signer& key, M message) {
  message.signature = key.sign(digest_of(message));
  return message;
}

/// Returns the message's outermost signature.
const Signature& signature_of(const Body& body);
/// Adds every signature in the message to `out`, including those in its proofs.
void collect_signatures(const Body& body, std::vector<Signature>& out);

/// Keeps the signatures of a proof ascending by signer, so that it does not depend on their order of arrival.
void insert_by_signer(std::vector<Signature>& signatures, const Signature& signature);

/// Returns an immutable list that copies share.
template <class T>
Entries<T> shared_list(const std::vector<T>& items) {
  return Entries<T>::copy_of(items.begin(), items.end());
}

// clang-format off
template <class A> void fields(A& a, Request& m) { a(m.command, m.signature); }
template <class A> void fields(A& a, PrePrepare& m) { a(m.view, m.index, m.request, m.signature); }
template <class A> void fields(A& a, Vote& m) { a(m.view, m.index, m.request, m.signature); }
template <class A> void fields(A& a, Reply& m) { a(m.view, m.request, m.result, m.signature); }
template <class A> void fields(A& a, Checkpoint& m) { a(m.index, m.digest, m.signature); }
template <class A> void fields(A& a, CheckpointProof& m) { a(m.index, m.digest, m.signatures); }
template <class A> void fields(A& a, PreparedCertificate& m) { a(m.proposal, m.prepares); }
template <class A> void fields(A& a, CommitCertificate& m) { a(m.view, m.index, m.request, m.commits); }
template <class A> void fields(A& a, ViewChange& m) { a(m.view, m.checkpoint, m.certificates, m.signature); }
template <class A> void fields(A& a, NewView& m) { a(m.view, m.view_changes, m.proposals, m.signature); }
template <class A> void fields(A& a, Transfer& m) { a(m.checkpoint, m.state, m.commits, m.signature); }
template <class A> void fields(A& a, Message& m) { a(m.from, m.to, m.body); }
// clang-format on
template <class A>
void fields(A& a, Status& m) {
  a(m.view, m.entered, m.heard, m.urgent, m.low_watermark, m.executed, m.signature);
}

}  // namespace paxoscope::pbft
