#include "analysis/atlas/atlas.h"

#include <bit>
#include <string_view>

#include "analysis/atlas/networks.h"
#include "analysis/benchmarks/survival.h"
#include "analysis/sweep/sweep_text.h"
#include "base/json_writer.h"
#include "base/rng.h"
#include "base/text.h"
#include "base/words.h"
#include "protocols.h"

namespace paxoscope::atlas {
namespace {

constexpr uint32_t kClusterSizes[] = {3, 4, 5};
/// Five servers have 45,960 networks with one-way links, which would take most of a day. So the atlas has
/// those with few cuts, for the smallest defeats, and a random sample of all, for the totals.
constexpr uint32_t kMaxOneWayCutsOfFive = 4;
constexpr size_t kOneWaySampleSize = 300;

uint32_t cut_directions(const Network& network) {
  return network.servers * (network.servers - 1) - static_cast<uint32_t>(std::popcount(network.links));
}

std::string cutting_action(const Network& network) {
  std::string links;
  for (uint32_t from = 0; from < network.servers; ++from)
    for (uint32_t to = 0; to < network.servers; ++to)
      if (!network.is_up(from, to) && (from < to || network.is_up(to, from)))
        append_item(links, ",", server_label(from + 1), network.is_up(to, from) ? ">" : "-",
                    server_label(to + 1));
  return links.empty() ? "" : "cut " + links;
}

const char* script_in_paper(const Case& tested) {
  if (tested.servers == 3 && !tested.lags && tested.fault == "cut A-C") return "chained";
  if (tested.servers == 5 && !tested.lags && tested.fault == "cut A-C,A-D,A-E,C-D,C-E,D-E")
    return "quorum-loss";
  if (tested.servers == 5 && tested.lags && tested.fault == "cut A-B,A-C,A-D,A-E,C-D,C-E,D-E")
    return "constrained";
  return nullptr;
}

/// Draws from the networks of five servers that have a quorum, without replacement.
std::vector<Network> sample_networks() {
  std::vector<Network> networks = all_networks(5, 1, [](const Network& one) { return one.has_quorum(); });
  Rng rng(1);
  for (size_t i = 0; i < kOneWaySampleSize; ++i)
    std::swap(networks[i], networks[i + static_cast<size_t>(rng.below(networks.size() - i))]);
  networks.resize(kOneWaySampleSize);
  return networks;
}

void add_networks(Case pattern, std::vector<Network> networks, std::vector<Case>& cases) {
  std::stable_sort(networks.begin(), networks.end(),
                   [](const Network& a, const Network& b) { return cut_directions(a) < cut_directions(b); });
  for (const Network& network : networks) {
    pattern.fault = cutting_action(network);
    pattern.has_quorum = network.has_quorum();
    pattern.paper = script_in_paper(pattern);
    cases.push_back(pattern);
  }
}

/// Makes one link of the leader, all links of a follower, or all links of the leader flap or lose messages.
void add_unreliable_links(uint32_t servers, std::vector<Case>& cases) {
  std::string of_follower = "A-B", of_leader = "A-B";
  for (ServerId id = 3; id <= servers; ++id) {
    of_follower += ",B-" + server_label(id);
    of_leader += ",A-" + server_label(id);
  }
  for (const std::string& links : {std::string("A-B"), of_follower, of_leader}) {
    for (const char* time : {"70ms", "250ms"})
      cases.push_back({"unreliable", servers, concat("flap ", links, " ", time)});
    for (const char* share : {"20%", "50%"})
      cases.push_back({"unreliable", servers, concat("loss ", links, " ", share)});
  }
}

// The only capitals from A to E in a scenario's text are its servers, so that the page can rename them too.
std::string setup_text(uint32_t servers) {
  std::string text =
      concat("title = 'Partition atlas'\nduration = '4500ms'\n[cluster]\nservers = ", servers,
             "\nfirst_leader = 'A'\nelection_timeout = '100ms'\n[network]\nlatency = ['8ms', '12ms']\n");
  for (ServerId id = 1; id <= servers; ++id)
    text += concat("[[client]]\nserver = '", server_label(id), "'\nstart = '", (id - 1) * 100 / servers,
                   "ms'\nthink = '100ms'\ntimeout = '100ms'\nstay = true\ntries = 0\n");
  return text;
}

std::string steps_text(const Case& tested) {
  std::string actions = tested.lags ? "'heal A-B'" : "";
  if (!tested.fault.empty()) append_item(actions, ", ", "'", tested.fault, "'");
  if (actions.empty()) return "";
  return concat(tested.lags ? "[[step]]\nat = '460ms'\ndo = ['cut A-B', 'propose A x=1']\n" : "",
                "[[step]]\nat = '500ms'\ndo = [", actions, "]\n");
}

/// Returns what A, B, C… are called with this seed. The stride is prime to the number of permutations, so no
/// naming repeats before all have been used.
std::string naming_for(uint32_t servers, uint64_t seed) {
  std::string names = std::string("ABCDE").substr(0, servers);
  for (uint64_t i = 0; i < (seed - 1) * 43 % 120; ++i) std::next_permutation(names.begin(), names.end());
  return names;
}

Scenario renamed_scenario(const Case& tested, uint64_t seed) {
  const std::string names = naming_for(tested.servers, seed);
  std::string text = setup_text(tested.servers) + steps_text(tested);
  for (char& letter : text)
    if (letter >= 'A' && letter <= 'E') letter = names[static_cast<size_t>(letter - 'A')];
  Result<Scenario> scenario = load_scenario(text, "atlas");
  PAXO_ASSERT(scenario.has_value());
  return std::move(*scenario);
}

std::vector<SweepRow> empty_rows() {
  std::vector<SweepRow> rows;
  for (const Protocol<Command>* protocol : protocols())
    if (is_compared_by_default(protocol->info())) rows.push_back({protocol});
  return rows;
}

/// Returns the array that public/atlas-data.js reads.
Json result_json(const SweepRow& row) {
  // The lowest seed is the most likely to have the names in the picture.
  PAXO_ASSERT(row.incomplete.empty());  // Every protocol can perform faults of links.
  const SeedResult* shown = &row.worst();
  for (const SeedResult& run : row.runs)
    if (run.outcome == shown->outcome && run.seed < shown->seed) shown = &run;
  const SeedResult& median = row.median();
  const Json downtime_ms =
      median.outcome < RunOutcome::stuck ? Json((median.downtime_us + 500) / 1000) : Json();
  return {static_cast<int>(shown->outcome),
          row.count(shown->outcome),
          downtime_ms,
          row.leader_changes().median,
          shown->seed,
          shown->last_event};
}

Json paper_json(const char* script) {
  Json claims = Json::array();
  for (const SweepRow& row : empty_rows()) {
    const Published* claim = published(row.protocol->info().id, script);
    claims.push_back(
        claim == nullptr ? Json() : Json{{"recovers", claim->recovers}, {"difference", claim->difference}});
  }
  return {{"script", script}, {"claims", claims}};
}

}  // namespace

std::vector<Case> all_cases() {
  const auto two_way = [](const Network& network) { return network.is_two_way(); };
  const auto one_way = [](const Network& network) {
    return network.servers == 3 ||
           ((network.servers == 4 || cut_directions(network) <= kMaxOneWayCutsOfFive) &&
            network.has_quorum());
  };
  std::vector<Case> cases;
  for (const uint32_t servers : kClusterSizes) {
    add_networks({"two-way", servers}, all_networks(servers, 1, two_way), cases);
    add_networks({.family = "lagging", .servers = servers, .lags = true}, all_networks(servers, 2, two_way),
                 cases);
    add_networks({"one-way", servers}, all_networks(servers, 1, one_way), cases);
    add_unreliable_links(servers, cases);
  }
  add_networks({"sample", 5}, sample_networks(), cases);
  return cases;
}

std::string header_line(uint64_t seeds) {
  Json header{{"seeds", seeds}};
  for (const SweepRow& row : empty_rows())
    header["protocols"].push_back(
        Json{{"id", row.protocol->info().id}, {"name", full_protocol_name(row.protocol->info())}});
  for (const uint32_t servers : kClusterSizes) {
    Json namings = Json::array();
    for (uint64_t seed = 1; seed <= seeds; ++seed) namings.push_back(naming_for(servers, seed));
    header["clusters"][concat(servers)] = {{"setup", setup_text(servers)}, {"namings", namings}};
  }
  return json_line(header);
}

std::string case_line(const Case& tested, uint64_t seeds) {
  std::vector<SweepRow> rows = empty_rows();
  for (uint64_t seed = 1; seed <= seeds; ++seed) {
    const Scenario scenario = renamed_scenario(tested, seed);
    for (SweepRow& row : rows) row.add(play_seed(*row.protocol, scenario, seed));
  }
  Json line{{"family", tested.family},
            {"servers", tested.servers},
            {"fault", tested.fault},
            {"quorum", tested.has_quorum},
            {"steps", steps_text(tested)}};
  if (tested.paper != nullptr) line["paper"] = paper_json(tested.paper);
  for (const SweepRow& row : rows) line["results"].push_back(result_json(row));
  return json_line(line);
}

}  // namespace paxoscope::atlas
