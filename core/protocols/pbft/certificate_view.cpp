#include "pbft/certificate_view.h"

#include <algorithm>
#include <utility>

namespace paxoscope::pbft {
namespace {

bool counts_signer(const CertificateView& certificate, ServerId signer) {
  return std::any_of(certificate.votes.begin(), certificate.votes.end(), [&](const VoteView& vote) {
    return vote.signer == signer && vote.status == VoteStatus::counted;
  });
}

void add_vote_view(CertificateView& certificate, ServerId signer, VoteStatus status, uint64_t request) {
  certificate.votes.push_back({signer, status, request});
  if (status == VoteStatus::counted) ++certificate.counted;
}

/// Adds the signers of a stored proof whose own messages the server has lost or never received.
void add_stored_signers(CertificateView& certificate, const Entries<Signature>& signatures) {
  for (const Signature& signature : signatures)
    if (!counts_signer(certificate, signature.signer()))
      add_vote_view(certificate, signature.signer(), VoteStatus::counted, certificate.request);
}

/// `slot` is null if the server has only votes for the index. None of them counts until it has a proposal.
CertificateView vote_certificate(const Server& server, Phase phase, LogIndex index, const Slot* slot) {
  const Cluster& cluster = server.config().cluster;
  const bool is_prepare = phase == Phase::prepare;
  const View view = slot != nullptr ? slot->view() : server.storage().entered;
  CertificateView certificate{.kind = is_prepare ? CertificateKind::prepare : CertificateKind::commit,
                              .name = is_prepare ? "Prepare" : "Commit",
                              .index = index,
                              .epoch = epoch_of_view(cluster.members, view),
                              .request = slot != nullptr ? slot->request().identity() : 0,
                              .needed = cluster.quorum() - (is_prepare ? 1 : 0)};
  for (const LoggedVote& logged : server.votes().at(index)) {
    if (logged.phase != phase || logged.vote.view != view) continue;
    const ServerId signer = logged.vote.signature.signer();
    const bool matches =
        slot != nullptr && (logged.vote.request == slot->request() || !cluster.has(Switch::Z3_digest));
    VoteStatus status =
        matches && !counts_signer(certificate, signer) ? VoteStatus::counted : VoteStatus::other_request;
    if (logged.defect == VoteDefect::forged) status = VoteStatus::bad_signature;
    if (logged.defect == VoteDefect::from_primary) status = VoteStatus::not_allowed;
    for (uint8_t copy = 0; copy < logged.copies; ++copy)
      add_vote_view(certificate, signer, status, logged.vote.request.identity());
  }
  if (slot == nullptr) return certificate;
  const PrePrepare& prepared = slot->prepared.proposal;
  if (!is_prepare)
    add_stored_signers(certificate, slot->committed.commits);
  else if (prepared.view == view && prepared.request.command == slot->request())
    add_stored_signers(certificate, slot->prepared.prepares);
  return certificate;
}

/// Digests count if they equal the server's own, or the first one while it has not reached the index.
CertificateView checkpoint_certificate(const Server& server, LogIndex index) {
  CertificateView certificate{.kind = CertificateKind::checkpoint,
                              .name = "Checkpoint",
                              .index = index,
                              .needed = server.config().cluster.quorum()};
  if (index == server.storage().low_watermark())
    add_stored_signers(certificate, server.storage().checkpoint.signatures);
  const Checkpoint* reference = nullptr;
  for (const Checkpoint& vote : server.checkpoints().votes())
    if (vote.index == index && (reference == nullptr || vote.signature.signer() == server.config().id))
      reference = &vote;
  if (reference == nullptr) return certificate;
  for (const Checkpoint& vote : server.checkpoints().votes())
    if (vote.index == index)
      add_vote_view(certificate, vote.signature.signer(),
                    vote.digest == reference->digest ? VoteStatus::counted : VoteStatus::other_request, 0);
  return certificate;
}

/// Describes the view that the server has asked for, or else the lowest one that another server has.
CertificateView view_change_certificate(const Server& server) {
  const Cluster& cluster = server.config().cluster;
  View view = server.storage().is_changing_view() ? server.storage().view : 0;
  if (view == 0)
    for (const ViewChange& message : server.views().view_changes())
      if (view == 0 || message.view < view) view = message.view;
  CertificateView certificate{.kind = CertificateKind::view_change,
                              .name = "ViewChange",
                              .epoch = epoch_of_view(cluster.members, view),
                              .needed = cluster.view_change_quorum()};
  for (const ViewChange& message : server.views().view_changes())
    if (message.view == view) add_vote_view(certificate, message.signature.signer(), VoteStatus::counted, 0);
  return certificate;
}

}  // namespace

std::vector<CertificateView> describe_certificates(const Server& server, const LogWindow& window) {
  std::vector<CertificateView> certificates;
  const auto add_unless_empty = [&](CertificateView certificate) {
    if (!certificate.votes.empty()) certificates.push_back(std::move(certificate));
  };
  add_unless_empty(view_change_certificate(server));
  // A trace asks for the whole log, with a window of billions of indexes.
  const Storage& storage = server.storage();
  const LogIndex last = std::max(storage.length(), storage.high_watermark() + 2 * LogIndex{storage.window});
  for (LogIndex index = window.first; index < window.first + window.count && index <= last; ++index) {
    const Slot* slot = storage.find(index);
    if (slot != nullptr || !server.votes().at(index).empty())
      for (const Phase phase : {Phase::prepare, Phase::commit})
        certificates.push_back(vote_certificate(server, phase, index, slot));
    add_unless_empty(checkpoint_certificate(server, index));
  }
  return certificates;
}

}  // namespace paxoscope::pbft
