#include "node/host/peers/peer_admission.h"

#include <utility>

#include "base/assert.h"
#include "base/text.h"
#include "node/host/peers/quorum_probe.h"

namespace paxoscope::native {

std::string PeerAdmission::admit(const Hello& hello, ServerSet removed, bool has_commits) {
  PAXO_ASSERT(hello.id != 0 && hello.folder != 0);
  Verdict verdict = judge(hello, removed, has_commits);
  if (hello.to != roster_.self()) {
    // A server that was looking for another one, such as this server's predecessor, is not at fault.
    PAXO_ASSERT(!verdict.refusal.empty());
    paths_.count(HostPath::refused_wrong_recipient);
  } else if (verdict.refusal.empty()) {
    if (rejections_.erase(hello.id) != 0)
      log_(concat("accepting connections from server ", hello.id, " again"));
  } else if (verdict.is_problem) {
    record_rejection(hello.id, verdict.refusal);
  }
  return std::move(verdict.refusal);
}

PeerAdmission::Verdict PeerAdmission::judge(const Hello& hello, ServerSet removed, bool has_commits) {
  const Identity::Server* known = roster_.find(hello.id);
  // This server will learn of an unknown server of its own cluster from the log.
  const bool is_stranger = known == nullptr && hello.cluster == roster_.identity().cluster;
  if (std::string mismatch = cluster_mismatch(hello); !mismatch.empty())
    return {std::move(mismatch), !is_stranger};
  if (!hello.is_supported()) return {concat("server ", hello.id, " ", Hello::kTooOld)};
  if (std::string conflict = directory_conflict(hello, has_commits); !conflict.empty()) {
    paths_.count(HostPath::refused_other_directory);
    return {std::move(conflict)};
  }
  // This precedes record_directory(), so a late founder with the wrong sizes can start again from nothing.
  if (std::string mismatch = quorums_.admit(hello); !mismatch.empty()) return {std::move(mismatch)};
  // RemovalNotifier refuses it later. Its data directory is not recorded, because it may return with another.
  if (known != nullptr && contains(removed, hello.id)) return {};

  if (known == nullptr) {
    // A server that was down while another one joined does not know it, yet may need it as its leader. The
    // stranger is admitted once it has accepted this server, which shows that both belong to one cluster.
    if (!reconfigures_ || !dialer_.dial_stranger(hello) || !network_.accepted(hello.id))
      return {concat("server ", roster_.self(), " has not heard of server ", hello.id, " yet"), false};
    paths_.count(HostPath::stranger_admitted);
    return {};
  }
  // A waiting founder records all directories at once (founding.h).
  if (!gate_.is_closed()) roster_.record_directory(hello.id, hello.folder);
  return {};
}

/// Returns the reason for a refusal if the hello is not meant for this server of this cluster.
std::string PeerAdmission::cluster_mismatch(const Hello& hello) const {
  const Identity& identity = roster_.identity();
  const std::string self = concat("server ", identity.id), other = concat("server ", hello.id);
  if (hello.version != Hello::kVersion) return concat(self, " and ", other, " run incompatible versions");
  if (hello.to != identity.id)
    return concat(other, " expected server ", hello.to, " at the address of ", self, "; check --peers");
  if (hello.protocol != identity.protocol)
    return concat(other, " runs ", quote(hello.protocol), ", but ", self, " runs ", quote(identity.protocol));
  if (hello.cluster != identity.cluster || hello.id == identity.id)
    return concat(other, " belongs to a different cluster than ", self,
                  "; check that --peers lists the same IDs");
  return {};
}

/// Returns the reason for a refusal if either server has recorded another data directory for the other one.
std::string PeerAdmission::directory_conflict(const Hello& hello, bool has_commits) const {
  const Identity::Server* known = roster_.find(hello.id);
  const bool self_unrecognized = hello.expects_other_than(roster_.identity().folder);
  const ConflictParty other{hello.id, known != nullptr && known->folder != 0 && known->folder != hello.folder,
                            hello.has_commits(), hello.has_majority()};
  if (!self_unrecognized && !other.unrecognized) return {};
  return explain_directory_conflict(own_party(self_unrecognized, has_commits), other, reconfigures_);
}

ConflictParty PeerAdmission::own_party(bool unrecognized, bool has_commits) const {
  QuorumProbe reachable(roster_.voters(), roster_.self());
  for (const ServerId id : servers_in(roster_.voters()))
    if (network_.accepted(id) && network_.hears(id)) reachable.record_answer(id);
  return {roster_.self(), unrecognized, has_commits, !gate_.is_closed() && reachable.has_majority()};
}

void PeerAdmission::record_rejection(ServerId id, const std::string& reason) {
  if (std::exchange(rejections_[id], reason) == reason) return;
  log_(id == 0 ? concat("refused a request to join: ", reason)
               : concat("refused a connection from server ", id, ": ", reason));
}

void PeerAdmission::record_refusal(ServerId peer, const std::string& reason) {
  // Another server may have taken over the address of a removed one.
  if (!contains(roster_.wanted(), peer)) return;
  if (std::exchange(refusals_[peer], reason) != reason)
    log_(concat("the connection to server ", peer, " was refused: ", reason));
}

void PeerAdmission::update_hello(Hello& hello, bool has_commits) const {
  const Identity::Server* recipient = roster_.find(hello.to);
  const ConflictParty self = own_party(false, has_commits);
  hello.incarnation = Hello::kRequiredFlags | Hello::kSince07 | (self.has_commits ? Hello::kHasCommits : 0) |
                      (self.has_majority ? Hello::kHasMajority : 0) |
                      Hello::fingerprint(recipient != nullptr ? recipient->folder : 0);
  quorums_.announce(hello);
}

NodeStatus::Member PeerAdmission::status_of(const ServerAddress& member) const {
  const auto rejected = rejections_.find(member.id);
  // A refused impostor says nothing about a member whose own connection is open.
  if (rejected != rejections_.end() && !network_.hears(member.id) && network_.connected(member.id))
    return {member, false, rejected->second};
  return {member, network_.accepted(member.id), network_.problem(member.id)};
}

}  // namespace paxoscope::native
