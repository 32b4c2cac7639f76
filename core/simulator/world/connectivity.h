// Who can really exchange messages with whom, and so reach a quorum, whatever the servers believe.
#pragma once

#include <optional>
#include <vector>

#include "replica/facts.h"
#include "replica/options.h"

namespace paxoscope {

class World;  // world/world.h

/// What a flapping link counts as.
enum class Flapping : uint8_t {
  working,  ///< In the long run, messages get through.
  as_now,   ///< It is cut during an outage.
  cut,
};

/// The facts at one moment. A server that is down or paused has no working links, and a link that loses every
/// message counts as cut. Functions take the address of a server or a twin, and sets contain identities.
class Connectivity {
 public:
  Connectivity() = default;
  explicit Connectivity(const World& world, Flapping flapping = Flapping::working);

  [[nodiscard]] bool is_running(ServerId server) const { return find(server).peers != 0; }
  /// Returns the servers whose messages reach `server`, including itself.
  [[nodiscard]] ServerSet heard_by(ServerId server) const { return find(server).heard; }
  /// Returns the servers with which `server` can exchange messages in both directions, including itself.
  [[nodiscard]] ServerSet peers_of(ServerId server) const { return find(server).peers; }
  /// Returns what `server` needs to decide a new entry, in the newest configuration that it knows itself. It
  /// has no members if the server takes part in no configuration.
  [[nodiscard]] const Quorum& quorum_for(ServerId server) const { return find(server).quorum; }
  /// Returns whether `servers` include such a quorum.
  [[nodiscard]] bool is_quorum_for(ServerId server, ServerSet servers) const;
  [[nodiscard]] bool reaches_quorum(ServerId server) const { return is_quorum_for(server, peers_of(server)); }

  [[nodiscard]] ServerSet running() const { return running_; }
  [[nodiscard]] ServerSet quorum_connected() const { return quorum_connected_; }
  /// Returns the running servers that have missed a reconfiguration which can no longer be undone. They still
  /// act on an older configuration, or on none.
  [[nodiscard]] ServerSet outdated() const { return outdated_; }
  /// Returns the running servers that may lead, propose or coordinate. No outdated one does.
  [[nodiscard]] ServerSet eligible() const { return eligible_; }
  /// Returns the eligible servers that reach a quorum. Nothing can be decided without one.
  [[nodiscard]] ServerSet possible_leaders() const { return eligible_ & quorum_connected_; }
  /// Returns those, and the servers that would be among them if they acted on another server's configuration,
  /// or caught up with the settled one. If there are none, no exchange of messages can lead to a decision.
  [[nodiscard]] ServerSet potential_leaders() const { return possible_leaders() | potential_leaders_; }
  /// Returns the servers that vote in any configuration that may still decide entries.
  [[nodiscard]] ServerSet voters() const { return voters_; }

  bool operator==(const Connectivity&) const = default;

 private:
  struct Server {
    ServerId address = 0;
    ServerSet heard = 0;
    ServerSet peers = 0;
    Quorum quorum;

    bool operator==(const Server&) const = default;
  };

  /// Compares the servers' configurations with each other, and with the settled one.
  void compare_configurations(const World& world);
  /// Takes note of a configuration that may still decide entries.
  void add_live_quorum(const Quorum& quorum);
  /// Returns an empty record for a server that is not running.
  [[nodiscard]] const Server& find(ServerId address) const;

  std::vector<Server> servers_;
  ServerSet running_ = 0;
  ServerSet quorum_connected_ = 0;
  ServerSet eligible_ = 0;
  ServerSet outdated_ = 0;
  ServerSet potential_leaders_ = 0;
  ServerSet voters_ = 0;
};

/// A configuration that can no longer be undone.
struct SettledConfiguration {
  Configuration configuration;
  QuorumSizes chosen_quorums;  ///< As Durable::chosen_quorums() has them.
};
/// Returns the newest one that a running server knows.
std::optional<SettledConfiguration> settled_configuration(const World& world);

/// Returns whether a server that has promised `promised` refuses a leader of `epoch`.
bool supersedes(const Epoch& promised, const Epoch& epoch);
/// Returns a leader that reaches a quorum of servers which would accept its entries, or 0.
ServerId established_leader(const World& world, const Connectivity& network);

/// Returns whether a message can cross this link if both ends are running.
bool link_works(const World& world, ServerId from, ServerId to, Flapping flapping = Flapping::working);

}  // namespace paxoscope
