// Decides which servers may connect, and reports refusals in both directions.
#include "base/text.h"
#include "node/io/loop.h"
#include "node/platform/clock.h"

namespace paxoscope::native {

namespace {

constexpr const char* kNotIntroduced = "the two servers have not finished their first handshake yet";

}  // namespace

/// Returns why the server that sent `hello` is refused, or an empty string. Logs each reason once.
std::string Loop::refuse(const Hello& hello) {
  std::string reason = check_hello(hello);
  // A server that was looking for another one, such as this server's predecessor, is not at fault.
  if (hello.to != identity_.id) return reason;
  if (reason.empty()) {
    if (rejections_.erase(hello.id) != 0)
      options_.tell(concat("accepting connections from server ", hello.id, " again"));
    return reason;
  }
  const bool will_be_known = hello.cluster == identity_.cluster && identity_.find(hello.id) == nullptr &&
                             directory_conflict(hello).empty();
  if (!will_be_known && reason != kRemoved && reason != kNotIntroduced) reject(hello.id, reason);
  return reason;
}

void Loop::reject(ServerId id, const std::string& reason) {
  if (std::exchange(rejections_[id], reason) == reason) return;
  options_.tell(id == 0 ? concat("refused a request to join: ", reason)
                        : concat("refused a connection from server ", id, ": ", reason));
}

std::string Loop::check_hello(const Hello& hello) {
  const std::string self = concat("server ", identity_.id), other = concat("server ", hello.id);
  if (hello.version != Hello::kVersion) return concat(self, " and ", other, " run incompatible versions");
  if (hello.to != identity_.id)
    return concat(other, " expected server ", hello.to, " at the address of ", self, "; check --peers");
  if (hello.protocol != identity_.protocol)
    return concat(other, " runs ", quote(hello.protocol), ", but ", self, " runs ",
                  quote(identity_.protocol));
  if (hello.cluster != identity_.cluster || hello.id == identity_.id)
    return concat(other, " belongs to a different cluster than ", self,
                  "; check that --peers lists the same IDs");
  if (std::string conflict = directory_conflict(hello); !conflict.empty()) return conflict;
  Identity::Server* known = identity_.find(hello.id);
  if (known != nullptr && is_removed(hello.id)) return kRemoved;

  const ServerSet bit = server_bit(hello.id);
  current_format_ = hello.has_format_2() ? current_format_ | bit : current_format_ & ~bit;
  older_format_ = hello.has_format_2() ? older_format_ & ~bit : older_format_ | bit;
  if (contains(without_format_3_, hello.id) == hello.has_format_3()) {
    without_format_3_ ^= bit;
    identity_changed_ = true;
  }
  if (is_too_old(hello)) return concat(other, " ", kTooOld);
  if (known == nullptr) return admit_stranger(hello) ? "" : concat(self, " has not heard of ", other, " yet");
  // An older release does not say which server it expects here. It shows that by accepting this one.
  if (known->folder == 0 && !hello.has_format_3() && !peers_->accepted(hello.id)) return kNotIntroduced;
  identity_changed_ = identity_changed_ || known->folder == 0;
  known->folder = hello.folder;
  return {};
}

bool Loop::is_too_old(const Hello& hello) const {
  return (upgraded_ && !hello.has_format_2()) || (options_.requires_format_3() && !hello.has_format_3());
}

/// Adds what the recipient needs in order to tell this cluster from another one with the same IDs.
void Loop::update_hello(Hello& hello) const {
  const Identity::Server* recipient = identity_.find(hello.to);
  const ConflictParty self = own_party(false);
  hello.incarnation = this->hello().incarnation | (self.has_commits ? Hello::kHasCommits : 0) |
                      (self.has_majority ? Hello::kHasMajority : 0) |
                      Hello::fingerprint(recipient != nullptr ? recipient->folder : 0);
}

ConflictParty Loop::own_party(bool unrecognized) const {
  const ServerSet voters = identity_.wanted & ~wanted_learners_;
  QuorumProbe reachable(voters, identity_.id);
  for (const ServerId id : servers_in(voters))
    if (peers_->accepted(id) && peers_->hears(id)) reachable.record_answer(id);
  return {identity_.id, unrecognized, applied_ != 0, reachable.has_majority()};
}

/// Returns the reason for a refusal if either server has recorded another data directory for the other one.
std::string Loop::directory_conflict(const Hello& hello) const {
  const Identity::Server* known = identity_.find(hello.id);
  const uint32_t reported = hello.has_format_3() ? hello.incarnation : 0;
  const uint32_t expected = reported & Hello::kFingerprintMask;
  const bool self_unrecognized = hello.has_format_3()
                                     ? expected != 0 && expected != Hello::fingerprint(identity_.folder)
                                     : is_legacy_directory_refusal(peers_->problem(hello.id));
  const ConflictParty other{hello.id, known != nullptr && known->folder != 0 && known->folder != hello.folder,
                            (reported & Hello::kHasCommits) != 0, (reported & Hello::kHasMajority) != 0};
  if (!self_unrecognized && !other.unrecognized) return {};
  return explain_directory_conflict(own_party(self_unrecognized), other,
                                    protocol_->info().traits.reconfigures);
}

/// A server that was down while another one joined does not know it, yet may need it as its leader. The
/// stranger is accepted once it has accepted this server, which shows that both belong to one cluster. It
/// stays out of `identity_`, because the IDs of later servers are computed from that.
bool Loop::admit_stranger(const Hello& hello) {
  if (!protocol_->info().traits.reconfigures || !connects_ || !may_dial(hello.address)) return false;
  Identity::Server& stranger = strangers_[hello.id] = {hello.address, hello.folder};
  stranger.address.id = hello.id;
  peers_->connect(this->hello(), addresses());
  return peers_->accepted(hello.id);
}

bool Loop::may_dial(const ServerAddress& address) const {
  return tls_ || !options_.require_tls || is_loopback(address.host);
}

/// Called when another server refuses this one.
void Loop::refused(ServerId by, const std::string& reason) {
  if (finished_) return;
  if (reason == kRemoved) return leave();
  // Another server may have taken over the address of a removed one.
  if (!contains(identity_.wanted, by)) return;
  const std::string explanation =
      is_legacy_directory_refusal(reason)
          ? explain_directory_conflict(own_party(true), {by}, protocol_->info().traits.reconfigures)
          : reason;
  if (std::exchange(refusals_[by], explanation) != explanation)
    options_.tell(concat("the connection to server ", by, " was refused: ", explanation));
}

/// Spreads the addresses of servers that have moved, and follows them. It repeats until the server stops.
void Loop::gossip() {
  if (options_.requires_format_3())
    for (const ServerId id : servers_in(without_format_3_)) peers_->hang_up(id);
  const std::string message = address_book_->gossip();
  for (Identity::Server& server : identity_.servers) {
    const ServerId id = server.address.id;
    if (id == identity_.id) continue;
    if (!message.empty()) peers_->send_gossip(id, message);
    const auto address = address_book_->reroute(server.address, peers_->accepted(id), now_ms());
    if (!address || !may_dial(*address) || !contains(identity_.wanted, id)) continue;
    options_.tell(concat("server ", id, " is not responding at ", native::text_of(server.address),
                         "; trying ", native::text_of(*address)));
    server.address = *address;
    identity_changed_ = true;
    peers_->connect(hello(), addresses());
    wake();
  }
  gossip_timer_.expires_after(std::chrono::milliseconds(AddressBook::kGossipIntervalMs));
  gossip_timer_.async_wait([this](boost::system::error_code error) {
    if (!error && !finished_) gossip();
  });
}

bool Loop::deliver_from_gateway(Envelope message) {
  const Identity::Server* sender = identity_.find(message.from);
  if (gateway_ == nullptr || sender == nullptr || sender->folder != 0 || message.from == identity_.id)
    return false;
  received_.push_back({std::move(message), 0});
  wake();
  return true;
}

NodeStatus::Member Loop::status_of(const ServerAddress& member) const {
  const auto rejected = rejections_.find(member.id);
  // A refused impostor says nothing about a member whose own connection is open.
  if (rejected != rejections_.end() && !peers_->hears(member.id) && peers_->connected(member.id))
    return {member, false, rejected->second};
  return {member, peers_->accepted(member.id), peers_->problem(member.id)};
}

}  // namespace paxoscope::native
