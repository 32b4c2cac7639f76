// What the analyses read of the servers at one event, whether the run is simulated or recorded.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "replica/facts.h"
#include "replica/options.h"
#include "view/client_history.h"
#include "view/observation.h"
#include "world/action.h"

namespace paxoscope {

class World;  // world/world.h

struct ServerFacts {
  ServerId id = 0;
  bool is_running = false;
  Facts facts = {};  ///< This and `aims` are empty unless the server is running.
  Aims aims = {};
  DiskFacts disk = {};
  Epoch accepted = {};     ///< The epoch in which it has accepted its leader's log.
  bool is_paused = false;  ///< It counts as running.
  uint64_t write = 0;      ///< The number of its newest disk write since it started, or 0 in a recording.
};

struct EntryName {
  enum class Kind : uint8_t {
    command,         ///< The user's or the script's, or any command of a recording.
    client_command,  ///< A background client's.
    no_op,
    change,  ///< It changes the members.
  };

  std::string label = {};
  uint64_t identity = 0;  ///< Equals FutureLife::attempt_id, if the entry is a future's.
  Kind kind = Kind::command;
  uint64_t request =
      0;  ///< The same for all attempts of one request. It is 0 for a no-op, and in a recording.

  /// An entry without a command is named by these, as one that a scenario gives by its term alone. Others
  /// have neither.
  LogIndex index = 0;
  uint64_t term = 0;  ///< 0 if its log does not record one.

  bool operator==(const EntryName&) const = default;
};

struct ChosenEntry {
  LogIndex index = 0;
  uint64_t identity = 0;  ///< As ClusterFacts::identity() gives it.
  ServerSet by = 0;       ///< The quorum that has accepted it.
};

struct FutureChange {
  enum class Kind : uint8_t { proposed, overwritten, resolved, read, cancelled, retried, lost };
  Kind kind = Kind::proposed;
  ServerId server = 0;
  LogIndex index = 0;
  EntryName entry = {};
  const char* cause = "";  ///< As News::reason.
  Epoch ended_by = {};
  bool is_premature = false;  ///< It ends only because a rule is disabled.
};

struct MessageFacts {
  uint64_t id = 0;
  ServerId from = 0;
  ServerId to = 0;
  TimeUs sent_us = 0;
  std::string_view type = {};  ///< Empty for a heartbeat.
  ReplyKind reply = ReplyKind::none;
  Epoch epoch = {};
  bool has_snapshot = false;
  bool is_transfer = false;  ///< Its family is MessageFamily::transfer.
  bool is_late = false;      ///< An action has delayed it, or made it as a duplicate.
};

/// What one event has done.
struct FactsStep {
  bool is_action = false;       ///< The user, a script or a fault has acted.
  bool is_scripted = false;     ///< It was not the user.
  bool has_remark = false;      ///< The script has reached a step with a title.
  bool is_violation = false;    ///< An invariant that had held so far is violated.
  ServerSet touched = 0;        ///< No other server's facts have changed.
  ServerSet touched_twins = 0;  ///< The same for twins, which server() finds by their addresses.
  ServerSet introduced = 0;     ///< These report for the first time, so their facts tell of no change.
  std::optional<ChosenEntry> chosen = {};  ///< The newest entry that the event has made chosen.
  std::vector<FutureChange> futures = {};
  std::optional<MessageFacts> delivered = {};
  // Only a simulation has these.
  std::optional<Action> action = {};
  std::vector<MessageFacts> sent = {};      ///< Without heartbeats.
  std::vector<HistoryEvent> requests = {};  ///< What the clients and the user have sent and been told.
  bool is_client_timeout = false;
};

enum class QuorumUse : uint8_t { electing, accepting };

/// A position in a run. It leaves out twins, and the servers of which a recording knows nothing.
class ClusterFacts {
 public:
  ClusterFacts() = default;
  ClusterFacts(const ClusterFacts&) = delete;
  ClusterFacts& operator=(const ClusterFacts&) = delete;
  virtual ~ClusterFacts() = default;

  [[nodiscard]] virtual uint64_t event() const = 0;
  [[nodiscard]] virtual TimeUs now_us() const = 0;
  [[nodiscard]] virtual ServerSet servers() const = 0;
  /// The result is empty unless `id` is in servers(). The same holds for the next three.
  [[nodiscard]] virtual ServerFacts server(ServerId id) const = 0;
  /// Returns a number that is equal for the same entry on all servers; 0 if the entry is missing or unknown.
  [[nodiscard]] virtual uint64_t identity(ServerId id, LogIndex index) const = 0;
  /// Returns whether entries may be unknown. The older entries of that log are then taken to be unknown too.
  [[nodiscard]] virtual bool may_lack_entries() const { return false; }
  [[nodiscard]] virtual EntryName entry(ServerId id, LogIndex index) const = 0;
  /// Describes a running server, without its log. This is slow compared with server().
  [[nodiscard]] virtual ServerView describe(ServerId id) const = 0;
  /// Returns the configurations in the server's log, oldest first.
  [[nodiscard]] virtual std::vector<Configuration> configurations(ServerId id) const = 0;
  /// `configuration` is one that server `id` knows. Majorities apply unless the setup or a stop-sign chooses
  /// other sizes.
  [[nodiscard]] virtual QuorumSizes quorums(ServerId id, ConfigurationId configuration,
                                            ServerSet members) const = 0;
  /// Returns the servers' state, without the messages in flight.
  [[nodiscard]] virtual Observation observe(const LogWindow& window) const = 0;

  /// Returns null for a recording, which knows neither its links nor its disks.
  [[nodiscard]] virtual const World* world() const { return nullptr; }

  /// Returns the server's newest configuration. It has no members if the server knows none.
  [[nodiscard]] Configuration newest_configuration(ServerId id) const;
  /// Returns the servers whose logs have the entry with this identity at `index`, running or not.
  [[nodiscard]] ServerSet holders(LogIndex index, uint64_t identity) const;
  /// Returns those of `supporters` that vote in the newest configuration of server `id`, if they are a quorum
  /// of it, and otherwise none. A joint configuration also needs a majority of its outgoing voters.
  [[nodiscard]] ServerSet quorum_among(ServerId id, QuorumUse use, ServerSet supporters) const;
};

/// Goes through a run from its start. Moving it does not move the run.
class RunReplay {
 public:
  RunReplay() = default;
  RunReplay(const RunReplay&) = delete;
  RunReplay& operator=(const RunReplay&) = delete;
  virtual ~RunReplay() = default;

  [[nodiscard]] virtual std::unique_ptr<RunReplay> copy() const = 0;
  [[nodiscard]] virtual const ClusterFacts& facts() const = 0;
  /// Moves to the next event, in a simulation also after the scenario's end. Returns nothing if there is
  /// none.
  virtual std::optional<FactsStep> advance() = 0;
  /// Returns nothing unless the entry at `index` is chosen by now. Its identity is 0 if that is all one
  /// knows.
  [[nodiscard]] virtual std::optional<ChosenEntry> chosen_at(LogIndex index) const = 0;
  /// Returns a simulation's messages in flight, without heartbeats.
  [[nodiscard]] virtual std::span<const MessageFacts> in_flight() const { return {}; }
  /// Returns whether the user, the script or a client that has not started yet may still act.
  [[nodiscard]] virtual bool awaits_input() const = 0;
  /// Returns whether a simulation has had a fault.
  [[nodiscard]] virtual bool is_disturbed() const { return false; }
};

}  // namespace paxoscope
