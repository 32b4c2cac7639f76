#include "pbft/messages.h"

#include "base/hash.h"
#include "replica/codec.h"

namespace paxoscope::pbft {
namespace {

/// Begins each digest, so that a signature on one type of message is worthless on another. The values below
/// these belong to Phase.
enum class DigestTag : uint8_t { status = 3, request, reply, checkpoint, view_change, new_view, transfer };

template <class... Parts>
uint64_t digest_of_parts(const Parts&... parts) {
  Hasher hasher;
  HashWriter writer(hasher);
  writer(parts...);
  return hasher.value();
}

/// Visits the signatures in the proofs of a message.
struct NestedSignatures {
  std::vector<Signature>& out;

  void add(const Entries<Signature>& signatures) const {
    out.insert(out.end(), signatures.begin(), signatures.end());
  }
  template <class M>
  void add_signed(const M& message) const {
    out.push_back(message.signature);
    (*this)(message);
  }

  void operator()(const PrePrepare& message) const {
    if (!is_null(message.request.command)) out.push_back(message.request.signature);
  }
  void operator()(const ViewChange& message) const {
    add(message.checkpoint.signatures);
    for (const PreparedCertificate& certificate : message.certificates) {
      add_signed(certificate.proposal);
      add(certificate.prepares);
    }
  }
  void operator()(const NewView& message) const {
    for (const ViewChange& view_change : message.view_changes) add_signed(view_change);
    for (const PrePrepare& proposal : message.proposals) add_signed(proposal);
  }
  void operator()(const Transfer& message) const {
    add(message.checkpoint.signatures);
    for (const CommitCertificate& certificate : message.commits) add(certificate.commits);
  }
  template <class WithoutProofs>
  void operator()(const WithoutProofs&) const {}
};

}  // namespace

uint64_t vote_digest(Phase phase, View view, LogIndex index, const Command& request) {
  return hash_of(phase, view, index, request);
}

uint64_t state_digest(const KeyValues& state) {
  // KeyValues::digest alone would not do, because a liar can set it to anything.
  return digest_of_parts(state);
}

uint64_t digest_of(const Status& message) {
  return hash_of(DigestTag::status, message.view, message.entered, message.heard, message.urgent,
                 message.low_watermark, message.executed);
}

uint64_t digest_of(const Request& message) {
  return hash_of(DigestTag::request, message.command);
}

uint64_t digest_of(const PrePrepare& message) {
  return vote_digest(Phase::pre_prepare, message.view, message.index, message.request.command);
}

uint64_t digest_of(const Prepare& message) {
  return vote_digest(Phase::prepare, message.view, message.index, message.request);
}

uint64_t digest_of(const Commit& message) {
  return vote_digest(Phase::commit, message.view, message.index, message.request);
}

uint64_t digest_of(const Reply& message) {
  return hash_of(DigestTag::reply, message.view, message.request, message.result.view());
}

uint64_t digest_of(const Checkpoint& message) {
  return hash_of(DigestTag::checkpoint, message.index, message.digest);
}

uint64_t digest_of(const ViewChange& message) {
  return digest_of_parts(DigestTag::view_change, message.view, message.checkpoint, message.certificates);
}

uint64_t digest_of(const NewView& message) {
  return digest_of_parts(DigestTag::new_view, message.view, message.view_changes, message.proposals);
}

uint64_t digest_of(const Transfer& message) {
  return digest_of_parts(DigestTag::transfer, message.checkpoint, message.state, message.commits);
}

const Signature& signature_of(const Body& body) {
  return std::visit([](const auto& message) -> const Signature& { return message.signature; }, body);
}

void insert_by_signer(std::vector<Signature>& signatures, const Signature& signature) {
  auto position = signatures.begin();
  while (position != signatures.end() && position->signer() < signature.signer()) ++position;
  signatures.insert(position, signature);
}

void collect_signatures(const Body& body, std::vector<Signature>& out) {
  out.push_back(signature_of(body));
  std::visit(NestedSignatures{out}, body);
}

}  // namespace paxoscope::pbft
