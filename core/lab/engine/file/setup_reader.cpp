#include "engine/file/setup_reader.h"

#include <algorithm>

#include "base/text.h"
#include "notation/translator/log_reader.h"
#include "protocols.h"
#include "world/describe_names.h"
#include "world/placement.h"

namespace paxoscope {
namespace {

/// A table of logs has headings and rules besides its rows, and may have a row for each index.
constexpr size_t kMaxLogLines = 256;

class SetupReader {
 public:
  explicit SetupReader(StepReader& source)
      : source_(source), reader_(source.reader()), world_(source.scenario().world) {}

  void read(const TomlNode& root) {
    const TomlNode* cluster = reader_.table(root, "cluster");
    if (cluster != nullptr) read_logs(*cluster);  // A [[server]] table may use a name from the logs.
    for (const TomlNode* table : reader_.tables(root, "server", kMaxServers)) read_server_settings(*table);
    match_disks(world_);
    read_regions(root);
    if (const TomlNode* network = reader_.table(root, "network")) read_links(*network);
    if (cluster != nullptr) read_heartbeat(*cluster);
  }

 private:
  void read_server_settings(const TomlNode& table) {
    reader_.check_keys(
        table, "in [[server]]",
        {"name", "disk_latency", "election_timeout", "pre_vote", "learner", "term", "voted_for"});
    reader_.require(table, "in [[server]]", "name");
    ServerSettings settings{.id = read_named_server(table, "name").value_or(0)};
    settings.disk_latency = read_latency(reader_, table, "disk_latency", 0);
    reader_.duration(table, "election_timeout", settings.election_timeout_us, kMinElectionTimeoutUs,
                     kMaxDelayUs);
    if (table.contains("pre_vote")) reader_.boolean(table, "pre_vote", settings.pre_vote.emplace(false));
    reader_.boolean(table, "learner", settings.learner);
    if (settings.id == 0) return;
    const std::string name = server_label(settings.id);
    if (contains(configured_, settings.id))
      return reader_.report(table, concat("server ", name, " has two [[server]] tables; merge them"));
    configured_ |= server_bit(settings.id);
    world_.server_settings.push_back(settings);
    read_term_and_vote(table, settings.id);
    if (!settings.learner) return;
    const TomlNode& learner = *table.get("learner");
    if (!contains(first_members(world_), settings.id))
      reader_.report(learner,
                     concat("server ", name, " is a spare; add it to 'members' to make it a learner"));
    else if (world_.first_leader == settings.id)
      reader_.report(learner, concat("server ", name, " cannot be both a learner and the first leader"));
    else if ((first_members(world_) & ~standing_learners(world_)) == 0)
      reader_.report(learner, "every member is a learner; at least one must vote");
  }

  /// Reads a server's letter, or its name in the initial logs.
  std::optional<ServerId> read_named_server(const TomlNode& table, std::string_view key) {
    const auto name = reader_.string(table, key);
    if (!name || parse_server(name->text, world_.names)) return source_.read_server(table, key);
    const auto id = find_named_server(world_.initial_logs, name->text);
    return id && contains(set_of(world_.servers), *id) ? id : source_.read_server(table, key);
  }

  void read_term_and_vote(const TomlNode& table, ServerId id) {
    const TomlNode *term = table.get("term"), *vote = table.get("voted_for");
    if (term == nullptr && vote == nullptr) return;
    const TomlNode& first = term != nullptr ? *term : *vote;
    const std::string name = server_label(id);
    if (!contains(first_members(world_), id))
      return reader_.report(first,
                            concat("server ", name, " is a spare, so it cannot have a term or a vote"));
    std::vector<InitialLog>& logs = world_.initial_logs;
    auto log =
        std::find_if(logs.begin(), logs.end(), [&](const InitialLog& one) { return one.server == id; });
    if (log == logs.end()) log = logs.insert(log, {.server = id, .name = name_in_series(logs, id)});
    if ((term != nullptr && log->term) || (vote != nullptr && log->voted_for))
      return reader_.report(first,
                            concat("'logs' already gives server ", name, "'s term or vote; remove one"));
    if (term != nullptr)
      reader_.integer(table, "term", log->term.emplace(kMaxInitialTerm), 0, kMaxInitialTerm);
    if (const auto candidate = reader_.string(table, "voted_for"))
      log->voted_for = candidate->text == "none" ? 0 : read_named_server(table, "voted_for").value_or(0);
    if (const auto valid = check_initial_log(*log); !valid) reader_.report(first, valid.error().text);
  }

  void read_regions(const TomlNode& root) {
    const std::vector<const TomlNode*> tables = reader_.tables(root, "region", kMaxRegions);
    if (tables.empty()) return;
    for (const TomlNode* table : tables) read_region(*table);
    if (const ServerSet missing = set_of(world_.servers) & ~placed_; missing != 0)
      reader_.report(*tables.back(), concat("server ", server_label(first_of(missing)),
                                            " is in no region; add it to the 'servers' of a [[region]]"));
  }

  void read_region(const TomlNode& table) {
    reader_.check_keys(table, "in [[region]]", {"name", "servers", "latency"});
    for (const char* key : {"name", "servers"}) reader_.require(table, "in [[region]]", key);
    Region region;
    reader_.text(table, "name", region.name, kMaxRegionNameBytes);
    const auto same_name = [&](const Region& other) { return other.name == region.name; };
    if (const TomlNode* name = table.get("name");
        name != nullptr &&
        (region.name.empty() || std::any_of(world_.regions.begin(), world_.regions.end(), same_name)))
      reader_.report(*name, "every region needs a unique name");
    for (const TomlString& name : reader_.server_names(table, "servers", kMaxServers)) {
      const auto id = reader_.take(parse_server(name.text, world_.names), *name.node);
      if (!id) continue;
      if (!contains(set_of(world_.servers), *id))
        reader_.report(*name.node, concat("there is no server ", server_label(*id), " in this cluster"));
      if (contains(placed_, *id))
        reader_.report(*name.node, concat("server ", server_label(*id), " is already in a region"));
      placed_ |= server_bit(*id);
      region.servers |= server_bit(*id);
    }
    read_region_latencies(table, region);
    world_.regions.push_back(std::move(region));
  }

  void read_region_latencies(const TomlNode& table, Region& region) {
    const TomlNode* latencies = reader_.table(table, "latency");
    for (const Region& earlier : world_.regions) {
      TimeUs& latency_us = region.latency_us.emplace_back(kMinLinkLatencyUs);
      if (latencies != nullptr && latencies->contains(earlier.name))
        reader_.duration(*latencies, earlier.name, latency_us, kMinLinkLatencyUs, kMaxDelayUs);
      else
        reader_.report(latencies != nullptr ? *latencies : table,
                       concat("region ", quote(region.name), " needs a latency to ", quote(earlier.name),
                              ", as in latency = { \"", earlier.name, "\" = \"40ms\" }"));
    }
    if (latencies == nullptr) return;
    for (const TomlNode& latency : *latencies) {
      const auto named = [&](const Region& earlier) { return earlier.name == latency.key; };
      if (std::none_of(world_.regions.begin(), world_.regions.end(), named))
        reader_.report(latency.key_place, concat("no earlier region is named ", quote(latency.key),
                                                 "; a region lists its latency to the regions before it"));
    }
  }

  void read_links(const TomlNode& network) {
    reader_.permille(network, "jitter", world_.jitter_permille);
    if (world_.jitter_permille > kMaxJitterPermille)
      reader_.report(*network.get("jitter"),
                     concat("'jitter' must be at most ", kMaxJitterPermille / 10, "%"));
    const auto name = reader_.string(network, "topology");
    if (!name) return;
    const auto* found = std::find(std::begin(kTopologyNames), std::end(kTopologyNames), name->text);
    if (found == std::end(kTopologyNames))
      return reader_.report(*name->node,
                            concat("unknown topology ", quote(name->text), "; use mesh, chain or star"));
    world_.topology = static_cast<Topology>(found - std::begin(kTopologyNames));
  }

  void read_heartbeat(const TomlNode& cluster) {
    reader_.duration(cluster, "heartbeat", world_.heartbeat_us, 1'000, kMaxDelayUs);
    TimeUs shortest_us = world_.election_timeout_us;
    for (const ServerSettings& settings : world_.server_settings)
      if (settings.election_timeout_us != 0)
        shortest_us = std::min(shortest_us, settings.election_timeout_us);
    if (world_.heartbeat_us >= shortest_us)
      reader_.report(*cluster.get("heartbeat"),
                     "the heartbeat interval must be shorter than every server's election timeout");
  }

  /// A run knows an entry only by its index and term, so the typed commands must agree with those.
  static void check_commands(ParsedLogs& parsed, LogReading& reading, bool has_slots) {
    if (has_slots) doubt_repeated_commands(parsed.logs, parsed.lines, reading);
    const std::optional<CommandConflict> conflict =
        find_command_conflict(parsed.logs, reading.commands, "term");
    if (!conflict) return;
    const std::string text =
        concat("the logs violate ", conflict->text, "; the run takes them for one entry");
    append_item(parsed.warning, "; ", text);
    for (size_t i = 0; i < parsed.logs.size(); ++i)
      if (parsed.logs[i].server == conflict->server)
        reading.doubts.push_back({static_cast<uint32_t>(parsed.lines[i] + 1),
                                  text + ", so give them different terms or the same command"});
  }

  void read_logs(const TomlNode& cluster) {
    const std::vector<TomlString> lines = reader_.strings(cluster, "logs", kMaxLogLines);
    std::vector<std::string_view> texts(lines.size());
    std::transform(lines.begin(), lines.end(), texts.begin(),
                   [](const TomlString& line) { return line.text; });
    StateSubject subject = StateSubject::acceptors;
    bool has_slots = false;
    for (const std::string& id : source_.scenario().protocols) {
      const Protocol<Command>* protocol = find_protocol(id);
      if (protocol == nullptr || state_subject_of(protocol->info()) == StateSubject::logs)
        subject = StateSubject::logs;
      has_slots |= protocol != nullptr && protocol->info().traits.has_gaps;
    }
    LogReading reading;
    ParsedLogs parsed = read_stored_state(texts, subject, reading);
    for (const notation::SkippedText& skipped : reading.skipped)
      append_item(parsed.warning, "; ", quote(skipped.text), " among the logs was skipped");
    if (parsed.error.empty()) check_commands(parsed, reading, has_slots);
    if (source_.is_strict()) refuse_doubts(parsed, reading, texts);
    move_to_named_servers(parsed.logs, world_.names);
    world_.initial_logs = parsed.logs;
    if (world_.names.empty()) world_.names = names_in_logs(world_);
    source_.scenario().logs_warning = parsed.warning;
    if (!parsed.error.empty()) return reader_.report(*lines[parsed.error_line].node, parsed.error);
    for (size_t i = 0; i < parsed.logs.size(); ++i) {
      const InitialLog& log = parsed.logs[i];
      for (const ServerId id : {log.server, log.voted_for.value_or(0)}) {
        if (id == 0 || contains(first_members(world_), id)) continue;
        const std::string name = label_with_name(parsed.logs, id);
        return reader_.report(*lines[parsed.lines[i]].node,
                              contains(set_of(world_.servers), id)
                                  ? concat("server ", name, " is a spare, so it cannot have a log or a vote")
                                  : concat("there is no server ", name, " in this cluster"));
      }
    }
  }

  StepReader& source_;
  TomlReader& reader_;
  WorldConfig& world_;
  ServerSet configured_ = 0;
  ServerSet placed_ = 0;
};

}  // namespace

std::optional<LatencyConfig> read_latency(TomlReader& reader, const TomlNode& table, std::string_view key,
                                          TimeUs min_us) {
  const TomlNode* node = table.get(key);
  if (node == nullptr) return std::nullopt;
  const auto texts = reader.strings(table, key, 2);
  if (texts.empty()) {
    if (node->is(TomlType::array)) reader.report(*node, concat("'", key, "' is an empty list"));
    return std::nullopt;
  }
  const auto first = reader.duration(texts.front(), min_us, kMaxDelayUs);
  const auto last = reader.duration(texts.back(), min_us, kMaxDelayUs);
  if (!first || !last) return std::nullopt;
  if (*first <= *last) return LatencyConfig{*first, *last};
  reader.report(*node, concat("'", key, "' must be [shortest, longest]"));
  return std::nullopt;
}

bool move_to_named_servers(std::vector<InitialLog>& logs, const std::vector<std::string>& names) {
  ServerId moved[kMaxServers + 1] = {};
  for (const InitialLog& log : logs) {
    const auto name = std::find(names.begin(), names.end(), typed_name(logs, log.server));
    if (name == names.end() || log.server > kMaxServers) return false;
    moved[log.server] = static_cast<ServerId>(name - names.begin() + 1);
  }
  for (InitialLog& log : logs) {
    log.server = moved[log.server];
    const ServerId vote = log.voted_for.value_or(0);
    if (vote <= kMaxServers && moved[vote] != 0) log.voted_for = moved[vote];
  }
  return true;
}

void read_setup(StepReader& source, const TomlNode& root) {
  SetupReader(source).read(root);
}

}  // namespace paxoscope
