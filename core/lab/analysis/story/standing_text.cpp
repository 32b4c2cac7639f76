#include "analysis/story/standing_text.h"

#include <algorithm>

#include "analysis/availability/trial_pace.h"
#include "base/text.h"
#include "view/named_text.h"
#include "view/spoken.h"
#include "world/describe_names.h"

namespace paxoscope {
namespace {

/// Returns the servers whose links would do for a quorum of a configuration that is still in force.
ServerSet connected_servers(const Connectivity& network) {
  return (network.quorum_connected() & ~network.outdated()) | network.potential_leaders();
}

bool has_active_client(const World& world) {
  return std::any_of(world.clients().begin(), world.clients().end(), [](const World::Client& client) {
    return !client.gone &&
           (client.waiting() || client.config.operations == 0 || client.number < client.config.operations);
  });
}

class StandingWriter {
 public:
  StandingWriter(const Phrases& phrases, const ClusterFacts& facts, const ClusterStanding& standing)
      : phrases_(phrases),
        facts_(facts),
        world_(*facts.world()),
        standing_(standing),
        network_(standing.network) {}

  /// Says why no server can decide anything. The result is empty if one reaches a quorum.
  [[nodiscard]] std::string missing_quorum() const {
    const ServerSet running = network_.running() & standing_.members;
    if (network_.running() == 0) return "No server is running.";
    if (standing_.informed == 0) return "No server knows who the members are.";
    if (standing_.leader != 0) return "";
    const std::string size = phrases_.quorum_size(facts_, standing_.informed, QuorumUse::electing);
    if (running == 0) return "No member is running.";
    if (const ServerSet voters = running & ~standing_.joining;
        !standing_.has_running_quorum && voters != running)
      return concat(
          voters == 0 ? "No running member" : "Of the running members, only " + phrases_.list(voters),
          " can vote, and ", size, ".");
    if (!standing_.has_running_quorum)
      return concat(running != network_.running() ? "Of the members, only " : "Only ",
                    phrases_.subject(running, "is", "are"), " running, and ", size, ".");
    if (connected_servers(network_) != 0) return "";
    uint32_t largest = 0;
    const char* verb = "reaches";
    for (const ServerId id : servers_in(running)) {
      largest = std::max(largest, count_of(network_.peers_of(id) & standing_.members));
      if (network_.heard_by(id) != network_.peers_of(id)) verb = "has a two-way link to";
    }
    return concat(largest == 1
                      ? concat("No member ", verb, " another")
                      : concat("No server ", verb, " more than ", largest, " members, counting itself"),
                  ", and ", size, ".");
  }

  [[nodiscard]] std::string leader_reach(ServerId leader) const {
    const ServerSet others = network_.running() & standing_.members & ~server_bit(leader),
                    peers = network_.peers_of(leader) & others;
    ServerSet listeners = 0;
    for (const ServerId id : servers_in(others & ~peers))
      if (contains(network_.heard_by(id), leader)) listeners |= server_bit(id);
    const bool has_quorum = leader == standing_.leader || network_.reaches_quorum(leader);
    std::string text =
        concat("The ", phrases_.words.leader, ", ", phrases_.name(leader), ", ",
               has_quorum ? "still " : "now ", listeners != 0 ? "exchanges messages with " : "reaches ",
               peers == 0   ? "no other member"
               : has_quorum ? phrases_.list(peers)
                            : "only " + phrases_.list(peers),
               ", and ", phrases_.quorum_size(facts_, leader, QuorumUse::accepting), ".");
    if (listeners != 0)
      append_sentences(
          text, concat("Its messages still reach ", phrases_.list(listeners), ", but the replies are lost."));
    if (!has_quorum || leader == standing_.leader) return text;
    if (const ServerSet full = standing_.full & network_.peers_of(leader))
      append_sentences(text, "But " + phrases_.subject(full, "has a full disk.", "have full disks."));
    ServerSet ahead = 0;
    for (const ServerId id : servers_in(peers))
      if (supersedes(facts_.server(id).facts.promised, facts_.server(leader).facts.leads))
        ahead |= server_bit(id);
    if (ahead != 0)
      append_sentences(text, concat("But ", phrases_.subject(ahead, "has ", "have "), phrases_.words.joined,
                                    " a higher ", phrases_.words.epoch, "."));
    return text;
  }

  [[nodiscard]] std::string at_rest(const Milestone& rest, const std::string& stall_rule) const {
    std::string text = missing_quorum();
    const bool lacks_quorum = !text.empty();
    const char* role = phrases_.words.leader;
    if (rest.rest() == Rest::leaders_repeat) {
      text = count_of(rest.servers) > 1
                 ? concat("No ", role, " lasts: ", phrases_.list(rest.servers),
                          " keep taking over or starting ", phrases_.election_word, "s.")
                 : concat(phrases_.list(rest.servers), " keeps losing its place as ", role,
                          ", and winning it back.");
    } else if (standing_.leader != 0) {
      text = concat(phrases_.name(standing_.leader), " is the ", role,
                    standing_.followers == 0
                        ? ""
                        : ", and " + phrases_.subject(standing_.followers, "follows it", "follow it"),
                    ".");
    } else if (!lacks_quorum) {
      text = concat("No ", role, " can ", phrases_.words.decide, " anything, although the links would let ",
                    phrases_.list(connected_servers(network_)), " reach a ",
                    Phrases::quorum_word(facts_, first_of(connected_servers(network_)), QuorumUse::accepting),
                    ".");
      if (const ServerSet outdated = network_.outdated() & standing_.members & ~standing_.joining)
        append_sentences(text,
                         phrases_.subject(outdated, "has", "have") + " missed the latest reconfiguration.");
    }
    if (rest.rest() != Rest::leaders_repeat && standing_.old_leaders != 0)
      append_sentences(text, old_leaders());
    if (rest.rest() == Rest::elections_repeat)
      append_sentences(text, concat(phrases_.subject(rest.servers, "keeps", "keep"), " starting ",
                                    phrases_.election_word, "s that fail."));
    append_sentences(text, stall_rule);
    if (const TrialPace pace = trial_pace(world_); pace.is_unreliable())
      append_sentences(text, pace.loses ? "The network keeps losing messages at random."
                                        : "A link keeps failing and recovering.");
    if (standing_.failed != 0)
      append_sentences(text, phrases_.subject(standing_.failed, "has", "have") + " failed an assertion.");
    if (!lacks_quorum) append_sentences(text, absentees(rest.rest() == Rest::leaders_repeat));
    append_sentences(text, waiting_entries());
    append_sentences(text, unknown_decisions());
    append_sentences(text, membership());
    append_sentences(text, clients());
    return text;
  }

 private:
  [[nodiscard]] std::string old_leaders() const {
    const ProtocolWords& words = phrases_.words;
    std::string text = concat(phrases_.subject(standing_.old_leaders, "still believes that it leads",
                                               "still believe that they lead"),
                              ", but can ", words.decide, " nothing");
    if (standing_.leader == 0) return text + ".";
    text = concat(text, ": no message has told ", count_of(standing_.old_leaders) == 1 ? "it" : "them",
                  " of ", words.epoch, " ",
                  ballot_name(phrases_.names, facts_.server(standing_.leader).facts.leads), ".");
    if ((network_.peers_of(first_of(standing_.old_leaders)) & standing_.followers) != 0)
      append_sentences(text, phrases_.old_leader_rule);
    return text;
  }

  [[nodiscard]] bool has_only_earlier_entries(ServerId leader) const {
    const ServerFacts server = facts_.server(leader);
    return server.disk.last && server.disk.last.number < server.facts.leads.number;
  }

  /// A leader that has committed nothing yet may not know how far an earlier one has come.
  [[nodiscard]] std::string unknown_decisions() const {
    const ServerFacts leader = facts_.server(standing_.leader);
    if (standing_.leader == 0 || !has_only_earlier_entries(standing_.leader)) return "";
    for (const ServerId id : servers_in(network_.running()))
      if (const LogIndex decided = facts_.server(id).facts.decided; decided > leader.facts.decided)
        return concat(phrases_.name(leader.id), " will learn that index ", decided, " is ",
                      phrases_.words.final, " only with an entry of its own ", phrases_.words.epoch, ".");
    return "";
  }

  /// Says which members are not with the leader, and why.
  [[nodiscard]] std::string absentees(bool is_passing) const {
    const ServerId leader = standing_.leader;
    ServerSet absent = standing_.members & ~standing_.followers & ~server_bit(leader);
    if (leader == 0) absent &= standing_.down | standing_.paused | standing_.full;
    std::string text =
        phrases_.why_unreached(world_, leader != 0 ? leader : first_of(standing_.full), absent);
    if (const ServerSet full = standing_.full & (standing_.followers | server_bit(leader)))
      append_sentences(text, phrases_.subject(full, "has a full disk.", "have full disks."));
    absent &= ~standing_.joining & ~standing_.old_leaders & ~standing_.failed;
    if (absent != 0 && !is_passing)
      append_sentences(
          text, concat(phrases_.subject(absent, "does", "do"), " not follow ", phrases_.name(leader), "."));
    return text;
  }

  [[nodiscard]] std::string why_waiting(const WaitingEntry& entry) const {
    const ProtocolWords& words = phrases_.words;
    const ServerId leader = standing_.leader;
    const std::string proposer = phrases_.name(entry.proposer), holders = phrases_.list(entry.holders);
    if (entry.is_decided) return concat(" is ", words.final, ", but ", proposer, " has not learned that.");
    if (entry.holders == 0) return concat(" waits at ", proposer, ", and is in no log.");
    if (entry.decided_at != 0 && entry.decided_at != entry.index)
      return concat(" is ", words.final, " at index ", entry.decided_at, ", and an old copy remains on ",
                    holders, " at index ", entry.index, ".");
    if (entry.decided_at != 0 && !entry.is_displaced)
      return concat(" was ", words.final, " earlier, and is on ", holders,
                    ", but a restart has made the servers forget that.",
                    leader != 0 && has_only_earlier_entries(leader)
                        ? concat(" ", phrases_.name(leader), " will learn it again with an entry of its own ",
                                 words.epoch, ".")
                        : "");
    if (entry.is_displaced)
      return concat(" remains only on ", holders, ": another entry is ", words.final, " at index ",
                    entry.index, ".");
    const std::string waits = count_of(entry.holders) == 1 ? concat(" waits in ", holders, "'s log")
                                                           : " waits in the logs of " + holders;
    if (leader == 0) return waits + ".";
    if (!contains(entry.holders, leader))
      return concat(waits, ", but ", phrases_.name(leader), "'s log lacks it.",
                    (entry.holders & standing_.followers) != 0
                        ? " A follower keeps such an entry until the leader sends one that conflicts with it."
                        : "");
    if (has_only_earlier_entries(leader))
      return concat(" is on ", holders, ", but is from an earlier ", words.epoch, ", so ",
                    phrases_.name(leader), " may ", words.decide, " it only together with a new entry.");
    return concat(" is on ", holders, ", but is not ", words.final, " yet.");
  }

  [[nodiscard]] std::string waiting_entries() const {
    constexpr size_t kMaxExplained = 2, kMaxNamed = 12;
    const std::vector<WaitingEntry>& waiting = standing_.waiting;
    std::string text;
    std::vector<std::string> others;
    for (size_t i = 0; i < std::min(waiting.size(), kMaxNamed); ++i) {
      if (i < kMaxExplained)
        append_sentences(text, phrases_.entry(waiting[i].name, true) + why_waiting(waiting[i]));
      else if (waiting[i].decided_at == 0)
        others.push_back(phrases_.entry(waiting[i].name));
    }
    if (waiting.size() > kMaxNamed) others.push_back(concat(waiting.size() - kMaxNamed, " more"));
    if (!others.empty()) append_sentences(text, concat("Also waiting: ", list_in_words(others), "."));
    return text;
  }

  [[nodiscard]] std::string membership() const {
    std::string text;
    const bool has_entry =
        std::any_of(standing_.waiting.begin(), standing_.waiting.end(),
                    [](const WaitingEntry& one) { return one.name.kind == EntryName::Kind::change; });
    for (const ServerId id : servers_in(network_.running() | standing_.paused))
      if (const ServerSet wanted = facts_.server(id).aims.wants; wanted != 0 && !has_entry && text.empty())
        text =
            concat("The membership change to ", phrases_.list(wanted), " waits at ", phrases_.name(id), ".");
    if (standing_.joining != 0 && world_.traits().keeps_disks)
      append_sentences(text, phrases_.list(standing_.joining) + " cannot vote yet.");
    else if (standing_.joining != 0)
      append_sentences(
          text,
          concat(phrases_.subject(standing_.joining, "has lost its", "have lost their"),
                 " state, and can recover it only from a majority of replicas that still have theirs."));
    if (standing_.removed != 0)
      append_sentences(
          text, phrases_.subject(standing_.removed, "is no longer a member.", "are no longer members."));
    return text;
  }

  [[nodiscard]] std::string clients() const {
    if (!has_active_client(world_)) return "";
    for (const World::Client& client : world_.clients())
      if (client.waiting() && client.open.front().command.attempt > 0 && standing_.leader != 0)
        return concat("Client k", client.open.front().command.client, " has resent ",
                      client.open.front().command.label(), ", and still waits for an answer.");
    return standing_.leader != 0 ? "The clients keep sending commands." : "The clients get no answers.";
  }

  const Phrases& phrases_;
  const ClusterFacts& facts_;
  const World& world_;
  const ClusterStanding& standing_;
  const Connectivity& network_;
};

}  // namespace

std::string describe_fault(const Phrases& phrases, const ClusterFacts& facts, ServerId leader) {
  const ClusterStanding standing(facts);
  const StandingWriter writer(phrases, facts, standing);
  if (std::string text = writer.missing_quorum(); !text.empty() || leader == 0) return text;
  if (standing.network.is_running(leader)) return writer.leader_reach(leader);
  return concat(phrases.name(leader), " was the ", phrases.words.leader,
                ". The others are not told, and notice only that they no longer hear from it.");
}

bool needs_stall_rule(const ClusterStanding& standing, const Milestone& rest) {
  return rest.rest() == Rest::leaders_repeat ||
         (rest.rest() != Rest::run_ends && standing.leader == 0 && standing.has_running_quorum &&
          connected_servers(standing.network) != 0);
}

const char* rest_headline(const World& world, const Milestone& rest) {
  if (rest.rest() == Rest::run_ends) return "The run has reached its limit, and has not come to rest.";
  if (rest.rest() != Rest::settled) return "From here on, the same thing happens again and again.";
  if (trial_pace(world).is_unreliable()) return "Nothing new happens for a long time.";
  return has_active_client(world) ? "Nothing new happens until you act."
                                  : "Nothing more happens until you act.";
}

std::string describe_rest(const Phrases& phrases, const ClusterFacts& facts, const ClusterStanding& standing,
                          const Milestone& rest, const std::string& stall_rule) {
  return StandingWriter(phrases, facts, standing).at_rest(rest, stall_rule);
}

}  // namespace paxoscope
