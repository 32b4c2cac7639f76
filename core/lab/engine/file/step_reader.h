// Reads steps and what they are made of: conditions, actions, questions and claims, checked against the scenario as far as it
// was read.
#pragma once

#include <algorithm>
#include <string>
#include <vector>

#include "protocols.h"
#include "engine/file/scenario.h"
#include "world/toml_reader.h"

namespace paxoscope {

inline constexpr size_t kMaxTitleBytes = 120;
inline constexpr size_t kMaxTextBytes = 2000;

class StepReader {
 public:
  TomlReader& reader() { return reader_; }
  Scenario& scenario() { return scenario_; }
  /// Returns whether it reads for load_scenario_file().
  bool is_strict() const { return is_strict_; }

  ScenarioStep read_step(const TomlNode& table);
  /// With `answers`, and without what only steps have.
  void read_focus(const TomlNode& table, ScenarioStep& step);
  /// Reads a list of topics. A file that has one states all of its topics itself.
  Topics read_topics(const TomlNode& table, std::string_view key, TopicList list);
  /// Reads a text that may mark servers. The marks do not count towards `max_bytes`.
  void read_narration(const TomlNode& table, std::string_view key, std::string& place, size_t max_bytes, bool lines = false);
  Question read_question(const TomlNode& table);
  /// Without `must_apply`, the action may name servers and messages that the scenario lacks.
  void read_action(const TomlString& text, std::vector<Action>& actions, bool must_apply = true);
  std::vector<Expectation> read_expectations(const TomlNode& table, std::string_view key);
  /// "words | claim | because"
  std::optional<Answer> read_answer(const TomlString& text);
  void check_expectation(const Expectation& expectation, const TomlNode& node);
  /// Names of switches that one of the protocols has.
  std::vector<std::string> read_switches(const TomlNode& table, std::string_view key);
  std::optional<ServerId> read_server(const TomlNode& table, std::string_view key);
  /// The value of `side`: left or right.
  std::optional<Side> read_side(const TomlNode& table);

 protected:
  static bool among(const std::vector<ServerId>& servers, ServerId id) {
    return std::find(servers.begin(), servers.end(), id) != servers.end();
  }
  bool exists(ServerId id) const { return among(scenario_.world.servers, id) || among(added_spares_, id); }
  /// Reports a server, or a twin's server or a client, that is not in the scenario; 0 is no server.
  void check_server(ServerId id, const TomlNode& node);
  void check_servers(ServerSet set, const TomlNode& node);
  /// Registers can only be read and written.
  void check_registers(const TomlNode& node, const char* what);
  /// Than puts and gets.
  static bool asks_for_more(const OperationMix& mix);

  template <class Holds>
  bool any_protocol(Holds&& holds) const {
    for (const std::string& id : scenario_.protocols) {
      const Protocol<Command>* protocol = find_protocol(id);
      if (protocol != nullptr && holds(protocol->info())) return true;
    }
    return false;
  }

  TomlReader reader_;
  Scenario scenario_;
  bool is_strict_ = false;

 private:
  // These report an error only if the reader is strict.
  void check_message_name(std::string_view name, const TomlNode& node);
  void check_command(std::string_view command, const TomlNode& node);

  void read_condition(const TomlString& text, Condition& target);
  bool signs_messages() const {
    return any_protocol([](const ProtocolInfo& protocol) { return protocol.traits.signs_messages; });
  }
  StepPicture read_picture(const TomlNode& table);
  void check_client(ServerId address, const TomlNode& node);
  void check_side(const TomlNode& node);
  void check_claim(const Claim& claim, const TomlNode& node);
  void check_state(const StateClaim& claim, const TomlNode& node);

  size_t added_clients_ = 0;  ///< by the steps read so far
  std::vector<ServerId> added_spares_;  ///< The servers that those steps have started.
};

}  // namespace paxoscope
