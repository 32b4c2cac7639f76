// Scenario files: TOML to Scenario, with bounds on everything. web/docs/scenarios.md is the reference for
// people.
#include <algorithm>

#include "base/ascii.h"
#include "base/text.h"
#include "base/words.h"
#include "protocols.h"
#include "engine/file/bare_letters.h"
#include "engine/file/lesson_reader.h"
#include "engine/file/optimizations_reader.h"
#include "engine/file/setup_reader.h"
#include "engine/file/step_reader.h"
#include "engine/file/timeline_claim.h"
#include "engine/file/unused_keys.h"
#include "engine/file/warnings.h"
#include "view/server_names.h"
#include "world/describe_names.h"
#include "world/placement.h"

namespace paxoscope {

namespace {

constexpr TimeUs kSecondUs = 1'000'000;

class Loader : private StepReader {
 public:
  explicit Loader(bool is_strict) { is_strict_ = is_strict; }

  Scenario load(const TomlNode& root) {
    if (const TomlNode* servers = root.get("servers")) {
      reader_.report(*servers, "'servers' belongs below [cluster]");
      return std::move(scenario_);
    }
    reader_.check_keys(
        root, "in the scenario",
        {"title",   "topic",         "summary",   "protocols",       "duration",      "without",
         "cluster", "network",       "disk",      "options",         "client",        "step",
         "expect",  "lesson",        "task",      "concept",         "right",         "region",
         "server",  "optimizations", "byzantine", "separate_events", "marks_servers", "seed", "shows_futures"});
    for (const char* key : {"title", "duration"}) reader_.require(root, "in the scenario", key);
    read_head(root);
    read_cluster(root);
    if (has_faulty_servers_) return std::move(scenario_);
    read_network(root);
    read_setup(*this, root);
    read_disk(root);
    read_options(root);
    read_optimizations(reader_, root, world());
    read_byzantine(root);
    for (const TomlNode* table : reader_.tables(root, "client", kMaxClients)) read_client(*table);
    if (const TomlNode* table = reader_.table(root, "right")) read_right(*table);
    if (const TomlNode* table = reader_.table(root, "lesson")) read_lesson(*this, *table);
    read_steps(root);
    read_lesson_end(*this, root);
    if (!scenario_.states_topics) infer_topics_from_narration(scenario_);
    scenario_.expectations = read_expectations(root, "expect");
    scenario_.separate_events = !uses_clock_events(scenario_);
    reader_.boolean(root, "separate_events", scenario_.separate_events);
    reader_.boolean(root, "marks_servers", scenario_.marks_servers);
    reader_.boolean(root, "shows_futures", scenario_.shows_futures);
    if (!world().names.empty()) mark_bare_servers(scenario_);
    return std::move(scenario_);
  }
  const std::optional<TomlError>& error() const { return reader_.error(); }

 private:
  WorldConfig& world() { return scenario_.world; }
  /// Everything else names the servers, and its errors would hide that one.
  bool has_faulty_servers_ = false;

  void read_steps(const TomlNode& root) {
    const std::vector<const TomlNode*> tables = reader_.tables(root, "step", kMaxScenarioSteps);
    for (const TomlNode* table : tables) scenario_.steps.push_back(read_step(*table));
    if (!is_strict_) return;
    for (const LateStep& late : late_steps(scenario_.steps)) reader_.report(*tables[late.position]->get("at"), late.message);
  }

  void read_head(const TomlNode& root) {
    reader_.text(root, "title", scenario_.title, kMaxTitleBytes);
    reader_.text(root, "topic", scenario_.topic, kMaxTitleBytes);
    read_narration(root, "summary", scenario_.summary, kMaxTextBytes, true);
    reader_.duration(root, "duration", scenario_.duration_us, 1000, kMaxScenarioDurationUs);
    for (const TomlString& id : reader_.strings(root, "protocols", 16)) {
      const std::string protocol = ascii_lowercase(id.text);
      if (find_protocol(protocol) == nullptr)
        reader_.report(*id.node, concat("unknown protocol ", quote(id.text), "; known: ", protocol_list()));
      else if (std::count(scenario_.protocols.begin(), scenario_.protocols.end(), protocol) != 0)
        reader_.report(*id.node, concat("protocol ", quote(id.text), " is named twice"));
      scenario_.protocols.push_back(protocol);
    }
    if (const TomlNode* node = root.get("protocols"); node != nullptr && scenario_.protocols.empty())
      reader_.report(*node, "'protocols' must name at least one protocol");
    if (scenario_.protocols.empty()) scenario_.protocols.emplace_back(protocols()[0]->info().id);
    scenario_.switches_off = read_switches(root, "without");
    scenario_.seed = read_seed(root).value_or(scenario_.seed);
  }

  /// A seed from 2^63 on is too large for a TOML integer, so it may also be written in quotes.
  std::optional<uint64_t> read_seed(const TomlNode& table) {
    const TomlNode* node = table.get("seed");
    if (node == nullptr) return std::nullopt;
    if (!node->is(TomlType::string)) return reader_.integer_of(*node, "seed", 0, INT64_MAX);
    const auto seed = read_number(node->text, UINT64_MAX);
    if (!seed) reader_.report(*node, "'seed' must be a whole number from 0 to 18446744073709551615");
    return seed;
  }

  void read_right(const TomlNode& table) {
    reader_.check_keys(table, "in [right]", {"protocol", "without", "seed"});
    RightSide& right = scenario_.right.emplace();
    right.switches_off = read_switches(table, "without");
    right.seed = read_seed(table);
    const auto id = reader_.string(table, "protocol");
    if (!id) return;
    right.protocol = ascii_lowercase(id->text);
    if (std::count(scenario_.protocols.begin(), scenario_.protocols.end(), right.protocol) == 0)
      reader_.report(*id->node, concat("protocol ", quote(id->text), " must also be listed in 'protocols'"));
  }

  // --- servers

  void read_cluster(const TomlNode& root) {
    world().servers = {1, 2, 3};
    const TomlNode* table = reader_.table(root, "cluster");
    if (table == nullptr) return;
    reader_.check_keys(*table, "in [cluster]",
                       {"servers",         "members",          "proposers",   "acceptors",  "learners",
                        "first_leader",    "election_timeout", "resend",      "priorities", "read_quorum",
                        "write_quorum",    "calm_takeover",    "delta_after", "batch",      "batch_wait",
                        "message_entries", "empty_probes",     "heartbeat",   "logs",       "names"});
    const bool had_error = error().has_value();
    read_servers(*table);
    read_server_names(*table);
    has_faulty_servers_ = !had_error && error();
    if (has_faulty_servers_) return;
    read_members(*table);
    read_role(*table, "proposers", world().roles.proposers);
    read_role(*table, "acceptors", world().roles.acceptors);
    const TomlNode* learners = table->get("learners");
    if (learners != nullptr && learners->is(TomlType::array) && learners->size() == 0)
      world().roles.learners = 0;
    else
      read_role(*table, "learners", world().roles.learners);
    const Roles& roles =
        world().roles;  // A proposer learns the outcome of its own ballots, so no learner is needed.
    if (!Roles{roles.proposers, roles.acceptors, roles.learners | roles.proposers}.fit(
            set_of(world().servers)))
      reader_.report(*table,
                     "every server must be in at least one of 'proposers', 'acceptors' and 'learners'");
    if (auto server = read_server(*table, "first_leader")) {
      world().first_leader = *server;
      if (exists(*server) && !is_member(*server))
        reader_.report(*table->get("first_leader"), "the first leader must be one of 'members'");
    }
    reader_.duration(*table, "election_timeout", world().election_timeout_us, kMinElectionTimeoutUs,
                     kMaxDelayUs);
    reader_.duration(*table, "resend", world().resend_us, 5000, 60 * kSecondUs);
    reader_.boolean(*table, "calm_takeover", world().calm_takeover);
    read_priorities(*table);
    reader_.integer(*table, "delta_after", world().delta_after, 1, 100'000);
    reader_.integer(*table, "message_entries", world().message_entries, 1, 4096);
    reader_.boolean(*table, "empty_probes", world().empty_probes);
    reader_.integer(*table, "batch", world().batch_entries, 1, 4096);
    reader_.duration(*table, "batch_wait", world().batch_wait_us, 1000, 60 * kSecondUs);
    reader_.integer(*table, "read_quorum", world().read_quorum, 1, voters());
    reader_.integer(*table, "write_quorum", world().write_quorum, 1, voters());
    check_quorums(*table);
  }

  void check_quorums(const TomlNode& table) {
    const uint32_t members = voters();
    const uint32_t majority = members / 2 + 1;
    const uint32_t read = world().read_quorum,
                   write = world().write_quorum != 0 ? world().write_quorum : majority;
    const auto& off = scenario_.switches_off;
    const auto about_quorums = [](const std::string& rule) {
      return rule.find(".intersect") != std::string::npos;
    };
    if (read == 0 || read + write > members || std::any_of(off.begin(), off.end(), about_quorums)) return;
    reader_.report(table, concat("read quorum ", read, " and write quorum ", write, " of ", members,
                                 " servers do not intersect; their sum must exceed the number of servers"));
  }

  void read_servers(const TomlNode& table) {
    const TomlNode* node = table.get("servers");
    if (node == nullptr) return;
    const bool is_quoted_list = node->is(TomlType::string) && node->text.find(',') != std::string_view::npos;
    if (!node->is(TomlType::array) && !is_quoted_list) {
      const auto count = reader_.integer_of(*node, "servers", 1, kMaxServers);
      if (!count) return;
      world().servers.clear();
      for (ServerId id = 1; id <= static_cast<ServerId>(*count); ++id) world().servers.push_back(id);
      return;
    }
    for (const TomlString& name : reader_.server_names(table, "servers", kMaxServers))
      if (!parse_server(name.text, {}))
        return reader_.report(
            *name.node, concat(quote(name.text),
                               " is not a server (A to P); to name the servers, write their number, as in "
                               "servers = 3, and add names = [\"S1\", \"S2\", \"S3\"]"));
    read_names(table, "servers", world().servers);
  }

  /// Reads a list, or one text as it is typed in Setup.
  void read_server_names(const TomlNode& table) {
    const TomlNode* node = table.get("names");
    if (node == nullptr) return;
    std::string typed;
    for (const TomlString& name : reader_.strings(table, "names", kMaxServers))
      append_item(typed, " ", name.text);
    if (auto names = reader_.take(parse_server_names(typed, world().servers.back()), *node))
      world().names = std::move(*names);
  }

  void read_members(const TomlNode& table) {
    const TomlNode* node = table.get("members");
    if (node == nullptr) return;
    read_names(table, "members", world().members);
    for (ServerId id : world().members) check_server(id, *node);
  }

  void read_role(const TomlNode& table, const char* key, ServerSet& role) {
    const TomlNode* node = table.get(key);
    if (node == nullptr) return;
    std::vector<ServerId> named;
    read_names(table, key, named);
    for (ServerId id : named) check_server(id, *node);
    role = set_of(named);
  }

  /// A list of servers, ascending and not empty.
  void read_names(const TomlNode& table, const char* key, std::vector<ServerId>& target) {
    std::vector<ServerId> ids;
    for (const TomlString& name : reader_.server_names(table, key, kMaxServers)) {
      const auto id = reader_.take(parse_server(name.text, world().names), *name.node);
      if (!id) return;
      if (!ids.empty() && *id <= ids.back())
        return reader_.report(*name.node,
                              concat("'", key, "' must list servers in ascending order, without duplicates"));
      ids.push_back(*id);
    }
    if (ids.empty())
      return reader_.report(*table.get(key), concat("'", key, "' must name at least one server"));
    target = std::move(ids);
  }

  void read_priorities(const TomlNode& table) {
    const TomlNode* node = table.get("priorities");
    if (node == nullptr) return;
    if (!node->is(TomlType::array) || node->size() != world().servers.size())
      return reader_.report(*node, "'priorities' must be a list with one whole number per server");
    for (const TomlNode& item : *node) {
      const auto priority = reader_.integer_of(item, "priorities", 0, kMaxPriority);
      world().priorities.push_back(static_cast<uint32_t>(priority.value_or(0)));
    }
  }

  /// Of whom a quorum consists.
  uint32_t voters() const { return count_of(set_of(first_members()) & scenario_.world.roles.acceptors); }
  bool is_member(ServerId id) const { return among(first_members(), id); }
  /// Of the first configuration.
  const std::vector<ServerId>& first_members() const {
    return scenario_.world.members.empty() ? scenario_.world.servers : scenario_.world.members;
  }

  // --- network, disk, clients

  void read_network(const TomlNode& root) {
    const TomlNode* table = reader_.table(root, "network");
    if (table == nullptr) return;
    reader_.check_keys(*table, "in [network]",
                       {"latency", "loss", "duplication", "datagram", "jitter", "topology"});
    world().latency = read_latency(reader_, *table, "latency", kMinLinkLatencyUs).value_or(world().latency);
    reader_.permille(*table, "loss", world().loss_permille);
    reader_.permille(*table, "duplication", world().duplication_permille);
    reader_.boolean(*table, "datagram", world().datagram);
  }

  void read_disk(const TomlNode& root) {
    const TomlNode* table = reader_.table(root, "disk");
    if (table == nullptr) return;
    reader_.check_keys(*table, "in [disk]", {"latency", "torn", "values_first"});
    DiskConfig& disk = world().disk;
    if (const auto latency = read_latency(reader_, *table, "latency", 0)) {
      disk.min_us = latency->min_us;
      disk.max_us = latency->max_us;
      match_disks(world());
    }
    reader_.boolean(*table, "torn", disk.torn);
    reader_.boolean(*table, "values_first", disk.values_first);
    if ((disk.torn || disk.values_first) && disk.max_us == 0)
      reader_.report(
          *table,
          "'torn' and 'values_first' need a disk 'latency'; without one, writes are durable immediately");
  }

  void read_options(const TomlNode& root) {
    const TomlNode* table = reader_.table(root, "options");
    if (table == nullptr) return;
    reader_.check_keys(
        *table, "in [options]",
        {"resubmit", "relay", "reads", "clock_drift", "sessions", "buffer", "textbook", "same_commands"});
    reader_.boolean(*table, "textbook", world().textbook);
    reader_.boolean(*table, "same_commands", world().same_commands);
    reader_.boolean(*table, "resubmit", world().resubmit);
    reader_.boolean(*table, "relay", world().relay);
    reader_.boolean(*table, "sessions", world().sessions);
    reader_.boolean(*table, "buffer", world().buffer);
    reader_.permille(*table, "clock_drift", world().clock_drift_permille);
    if (const auto reads = reader_.string(*table, "reads"))
      if (auto path = reader_.take(parse_read_path(reads->text), *reads->node)) world().reads = *path;
  }

  void read_byzantine(const TomlNode& root) {
    const TomlNode* table = reader_.table(root, "byzantine");
    if (table == nullptr) return;
    reader_.check_keys(*table, "in [byzantine]", {"tolerated", "checkpoint_interval", "window", "replies"});
    ByzantineOptions& options = world().byzantine;
    const auto servers = static_cast<int64_t>(world().servers.size());
    reader_.integer(*table, "tolerated", options.tolerated, 0, servers - 1);
    reader_.integer(*table, "replies", options.replies, 1, servers);
    reader_.integer(*table, "checkpoint_interval", options.checkpoint_interval, 1, kMaxCheckpointInterval);
    options.window = 2 * options.checkpoint_interval;
    reader_.integer(*table, "window", options.window, 1, kMaxWatermarkWindow);
    if (options.window < options.checkpoint_interval)
      reader_.report(*table->get("window"),
                     concat("'window' must be at least the checkpoint interval (",
                            options.checkpoint_interval, "), or no checkpoint could ever be reached"));
  }

  void read_client(const TomlNode& table) {
    reader_.check_keys(table, "in [[client]]",
                       {"server", "start", "think", "timeout", "stay", "operations", "loop", "every",
                        "outstanding", "tries", "mix", "keys"});
    reader_.require(table, "in [[client]]", "server");
    ClientConfig client;
    if (auto server = read_server(table, "server")) client.server = *server;
    reader_.duration(table, "start", client.start_us, 0, kMaxScenarioDurationUs);
    reader_.duration(table, "think", client.think_us, 100, kMaxScenarioDurationUs);
    if (any_protocol([](const ProtocolInfo& protocol) { return protocol.traits.signs_messages; }))
      client.timeout_us = signing_client_timeout(world());
    reader_.duration(table, "timeout", client.timeout_us, 1000, kMaxScenarioDurationUs);
    reader_.boolean(table, "stay", client.stay);
    reader_.integer(table, "operations", client.operations, 1, 1'000'000);
    read_loop(table, client);
    reader_.integer(table, "tries", client.tries, 0, 1000);
    if (auto text = reader_.string(table, "mix"))
      if (auto mix = reader_.take(parse_mix(text->text), *text->node)) {
        client.mix = *mix;
        if (asks_for_more(*mix)) check_registers(*text->node, "this client's mix includes other operations");
      }
    reader_.integer(table, "keys", client.keys, 1, ClientConfig::kMaxKeys);
    world().clients.push_back(client);
  }

  void read_loop(const TomlNode& table, ClientConfig& client) {
    const auto loop = reader_.string(table, "loop");
    const bool open = loop && loop->text == "open";
    if (loop && !open && loop->text != "closed")
      reader_.report(*loop->node,
                     "'loop' must be \"closed\" (each operation waits for the previous one) or \"open\"");
    if (open && !table.contains("every")) reader_.report(*loop->node, "an open loop needs 'every'");
    if (open && table.contains("think"))
      reader_.report(*table.get("think"),
                     "'think' does not apply to an open-loop client; set its interval with 'every'");
    for (const char* key : {"every", "outstanding"})
      if (!open && table.contains(key))
        reader_.report(*table.get(key), concat("'", key, "' needs loop = \"open\""));
    reader_.duration(table, "every", client.every_us, 100, kMaxScenarioDurationUs);
    reader_.integer(table, "outstanding", client.most_open, 1, ClientConfig::kMaxOpen);
  }
};

/// "quorum-loss" from "scenarios/quorum-loss.toml".
std::string scenario_id(std::string_view name) {
  const size_t slash = name.find_last_of("/\\");
  if (slash != std::string_view::npos) name.remove_prefix(slash + 1);
  if (name.size() > 5 && name.substr(name.size() - 5) == ".toml") name.remove_suffix(5);
  return std::string(name);
}

tl::unexpected<Error> file_error(std::string_view name, const TomlError& error) {
  std::string text = concat(name, ":", error.place.line, ":", error.place.column, ": ");
  for (char c : error.text) {
    const auto byte = static_cast<unsigned char>(c);
    text += byte < 0x20 || byte == 0x7f ? ' ' : c;
  }
  return fail(text);
}

Result<Scenario> load_scenario_text(std::string_view text, std::string_view name, bool is_strict) {
  TomlDocument document;
  if (const auto error = document.parse(text, kMaxScenarioBytes)) return file_error(name, *error);
  Loader loader(is_strict);
  Scenario scenario = loader.load(document.root());
  if (loader.error()) return file_error(name, *loader.error());
  if (const auto error = is_strict ? find_unused_key(scenario, document.root(), text) : std::nullopt) return file_error(name, *error);
  scenario.id = scenario_id(name);
  return scenario;
}

}  // namespace

Result<Scenario> load_scenario(std::string_view text, std::string_view name) { return load_scenario_text(text, name, /*is_strict=*/false); }

Result<Scenario> load_scenario_file(std::string_view text, std::string_view name) { return load_scenario_text(text, name, /*is_strict=*/true); }

}  // namespace paxoscope
