// Gossip for routing discovery: from any one server that it can reach, a server learns the current
// addresses of the others and who leads. It does no I/O; the host delivers messages and ticks the clock.
#pragma once

#include <algorithm>
#include <string>
#include <utility>
#include <vector>

#include "base/hash.h"
#include "base/rng.h"
#include "raft/log/marks.h"

namespace paxoscope::raft {

/// The address that a server announces. The highest version wins, and only the server itself raises it.
struct Contact {
  ServerId server = 0;
  uint64_t version = 0;
  std::string address;
  bool operator==(const Contact&) const = default;
};
template <class A>
void fields(A& a, Contact& m) {
  a.id(m.server)(m.version, m.address);
}

/// What one server tells another.
struct Rumours {
  std::vector<Contact> contacts;  ///< Ascending by server.
  Term term = 0;
  ServerId leader = 0;  ///< The leader of `term`, or 0 if it is unknown.
  bool wants_answer = false;
};

/// A message is sent to an address, because the id of a seed is not known in advance.
struct GossipMessage {
  std::string to;
  std::string from;
  Rumours rumours;
};

class Gossip {
 public:
  static constexpr size_t kMaxContacts = 64;  ///< Further contacts are ignored.
  static constexpr size_t kMaxAddress = 256;  ///< In bytes. Longer addresses are ignored.

  /// `own.server` is 0 for a server without an id, and `own.version` must rise when the address changes.
  /// `seeds` are the first addresses to try and may include the server's own. It starts one exchange every
  /// `interval_ticks`.
  Gossip(Contact own, std::vector<std::string> seeds, uint32_t interval_ticks, uint64_t seed)
      : own_(std::move(own)), seeds_(std::move(seeds)), interval_(std::max(interval_ticks, 1U)), rng_(seed) {
    if (own_.server != 0) contacts_.push_back(own_);
  }

  void tick() {
    if (++elapsed_ < interval_) return;
    elapsed_ = 0;
    if (const std::string* to = pick_target()) send(*to, true);
  }
  void handle(const GossipMessage& message) {
    for (const Contact& contact : message.rumours.contacts) learn(contact);
    learn_leader(message.rumours.term, message.rumours.leader);
    if (message.rumours.wants_answer && message.from != own_.address && message.from.size() <= kMaxAddress)
      send(message.from, false);
  }
  /// Records the leader that the local Raft server or a rumour reports, unless a newer term is known.
  void learn_leader(Term term, ServerId leader) {
    if (term < term_ || leader == 0) return;
    term_ = term;
    leader_ = leader;
  }
  std::vector<GossipMessage> take_outgoing() { return std::exchange(outgoing_, {}); }

  ServerId leader() const { return leader_; }
  Term term() const { return term_; }
  /// Returns null if the address is unknown.
  const std::string* address_of(ServerId server) const {
    for (const Contact& contact : contacts_)
      if (contact.server == server) return &contact.address;
    return nullptr;
  }
  const std::vector<Contact>& contacts() const { return contacts_; }

 private:
  void learn(const Contact& contact) {
    const bool contradicts_own = contact.server != 0 && contact.server == own_.server && contact != own_ &&
                                 contact.version >= own_.version;
    // Another server remembers an earlier address of this one, which only a higher version replaces.
    if (contradicts_own) own_.version = contact.version + 1;
    store(contradicts_own ? own_ : contact);
  }
  void store(const Contact& contact) {
    if (contact.server == 0 || contact.address.size() > kMaxAddress) return;
    const auto at = std::find_if(contacts_.begin(), contacts_.end(),
                                 [&](const Contact& known) { return known.server >= contact.server; });
    if (at != contacts_.end() && at->server == contact.server) {
      if (contact.version > at->version) *at = contact;
    } else if (contacts_.size() < kMaxContacts) {
      contacts_.insert(at, contact);
    }
  }
  /// Returns a random contact or seed other than this server, or null if there is none.
  const std::string* pick_target() {
    std::vector<const std::string*> others;
    for (const Contact& contact : contacts_)
      if (contact.address != own_.address) others.push_back(&contact.address);
    for (const std::string& seed : seeds_)
      if (seed != own_.address) others.push_back(&seed);
    return others.empty() ? nullptr : others[rng_.below(others.size())];
  }
  void send(const std::string& to, bool wants_answer) {
    outgoing_.push_back({to, own_.address, {contacts_, term_, leader_, wants_answer}});
  }

  Contact own_;
  std::vector<std::string> seeds_;
  uint32_t interval_;
  uint32_t elapsed_ = 0;
  Rng rng_;
  std::vector<Contact> contacts_;  ///< Ascending by server.
  Term term_ = 0;
  ServerId leader_ = 0;
  std::vector<GossipMessage> outgoing_;
};

}  // namespace paxoscope::raft
