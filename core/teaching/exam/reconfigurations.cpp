// Kinds 25 and 26: what OmniPaxos's stop-sign and Raft's joint configuration allow.
#include <algorithm>

#include "base/text.h"
#include "exam/draft.h"
#include "exam/kinds.h"
#include "view/describe_text.h"

namespace paxoscope::exam {
namespace {

/// A membership change that adds every server that is not yet a member.
struct MembershipChange {
  uint32_t servers = 0;
  ServerSet old_members = 0, new_members = 0;
  ServerId leader = 0;

  [[nodiscard]] std::string in_words() const {
    return concat("from ", listed_servers(old_members), " to ", listed_servers(new_members));
  }
};

MembershipChange draw_membership_change(Rng& rng, uint32_t servers, uint32_t old_size, uint32_t staying) {
  const ServerSet old_members = all_servers(old_size);
  const ServerSet new_members = (all_servers(servers) & ~old_members) | pick_set(rng, old_members, staying);
  return {servers, old_members, new_members, pick(rng, old_members)};
}

bool has_majority_of(ServerSet group, ServerSet members) {
  return 2 * count_of(group & members) > count_of(members);
}

/// Returns "2 of the 3 old members".
std::string share_of_members(ServerSet group, ServerSet members, const char* which) {
  if ((members & ~group) == 0) return concat("all ", count_of(members), " ", which, " members");
  return concat(count_of(group & members), " of the ", count_of(members), " ", which, " members");
}

/// No timeout is fired in these runs: they are short enough to expire by themselves.
constexpr TimeUs kChangeTimeoutUs = 200'000;

/// Returns a cluster whose old members have all decided `writes` writes.
Draft start_old_configuration(const Question& question, const char* title, const char* protocol,
                              const MembershipChange& change, uint64_t writes) {
  std::string members;
  for (const ServerId id : servers_in(change.old_members))
    append_item(members, ", ", "\"", server_label(id), "\"");
  const std::string leader = server_label(change.leader);
  Draft run(
      in_mode_of(question, {.title = title,
                            .protocol = protocol,
                            .servers = change.servers,
                            .cluster = concat("members = [", members, "]\nfirst_leader = \"", leader, "\"\n"),
                            .election_timeout = "200ms",
                            .resend = "200ms"}),
      1);
  while (!run.host(change.leader).facts.leads && run.step()) continue;
  for (uint64_t value = 1; value <= writes; ++value) run.act(concat("propose ", leader, " x=", value));
  run.pass(kChangeTimeoutUs / 2);
  return run;
}

/// How far the stop-sign has got when the servers crash.
enum class StopSignStage : uint8_t { appended, accepted, decided };
enum DecidingConfiguration : uint8_t { kOldConfiguration, kNewConfiguration, kNoConfiguration };

bool has_reached(const Draft& run, const MembershipChange& change, StopSignStage stage, LogIndex index) {
  for (const ServerId id :
       servers_in(stage == StopSignStage::appended ? server_bit(change.leader) : change.old_members)) {
    const Facts& facts = run.host(id).facts;
    if ((stage == StopSignStage::decided ? facts.decided : facts.length) < index) return false;
  }
  return true;
}

/// Lets the cluster recover for as long as it can, and then sends a write to its leader.
DecidingConfiguration decide_next_write(Draft& run) {
  constexpr int kMaxRounds = 12;
  for (int round = 0; round < kMaxRounds; ++round) {
    run.pass(kChangeTimeoutUs + 1'000);
    for (const ServerId id : servers_in(run.running())) {
      if (!run.host(id).facts.leads) continue;
      Draft trial = run;
      trial.act(concat("propose ", server_label(id), " y=9"));
      trial.pass(kChangeTimeoutUs / 4);
      const World::Host& host = trial.host(id);
      const Command* last = host.facts.decided == 0 ? nullptr : host.storage().at(host.facts.decided);
      if (last == nullptr || last->label() != "y=9") continue;
      const bool is_old = host.facts.runs == 1;
      run = std::move(trial);
      return is_old ? kOldConfiguration : kNewConfiguration;
    }
  }
  return kNoConfiguration;
}

std::string stop_sign_rule(DecidingConfiguration outcome, StopSignStage stage, const MembershipChange& change,
                           ServerSet running) {
  const std::string old_share = share_of_members(running, change.old_members, "old"),
                    new_share = share_of_members(running, change.new_members, "new");
  if (outcome == kOldConfiguration)
    return "No running server has the stop-sign, so the next leader adopts a log without it. Only a decided "
           "stop-sign ends a configuration.";
  if (outcome == kNewConfiguration)
    return concat(stage == StopSignStage::decided ? "The stop-sign is decided"
                                                  : "A majority of the old members can decide the stop-sign",
                  ", and ", new_share, " are running and can fetch the old log.");
  if (stage != StopSignStage::decided && !has_majority_of(running, change.old_members))
    return concat(
        "The new configuration starts only once the stop-sign is decided, which is impossible with ",
        old_share, ".");
  if ((running & change.old_members) == 0)
    return "A new member takes part only once it has the whole old log, and no running server can supply it.";
  return concat(
      "Nothing can follow the stop-sign in the old configuration, and the new one has no majority "
      "with ",
      new_share, ".");
}

/// Returns a random group that includes the leader, and is a majority of just those configurations that the
/// flags name. Returns 0 if it finds none.
ServerSet draw_acknowledging_group(Rng& rng, const MembershipChange& change, bool of_old, bool of_new) {
  constexpr int kMaxAttempts = 40;
  const ServerSet followers = all_servers(change.servers) & ~server_bit(change.leader);
  for (int attempt = 0; attempt < kMaxAttempts; ++attempt) {
    const ServerSet group =
        server_bit(change.leader) | pick_set(rng, followers, rng.between(1, change.servers / 2 + 1));
    if (has_majority_of(group, change.old_members) == of_old &&
        has_majority_of(group, change.new_members) == of_new)
      return group;
  }
  return 0;
}

}  // namespace

bool draw_stop_sign(Rng& rng, Level level, Question& question) {
  // The old configuration continues in only one kind of run, so that answer is rarer.
  const uint64_t outcome = (wanted(question, 5) + 1) / 2;
  const MembershipChange change =
      draw_membership_change(rng, by_level(level, 4, 5, 6), 3, by_level(level, 2, 1, 2 * rng.below(2)));
  const auto stage = static_cast<StopSignStage>(rng.below(3));
  const ServerSet all = all_servers(change.servers);
  const ServerSet down = pick_set(rng, all, rng.between(1, by_level(level, 2, 3, 3))), running = all & ~down;
  // With neither majority running, the stop-sign would not matter.
  if (!has_majority_of(running, change.old_members) && !has_majority_of(running, change.new_members))
    return false;
  if (outcome == kOldConfiguration && (stage != StopSignStage::appended || !contains(down, change.leader)))
    return false;

  Draft run = start_old_configuration(question, "Which configuration decides?", "omnipaxos", change,
                                      rng.between(1, by_level(level, 2, 3, 3)));
  const LogIndex index = run.host(change.leader).facts.length + 1;
  run.act("reconfigure " + letters(change.new_members));
  while (!has_reached(run, change, stage, index))
    if (!run.step()) return false;
  std::string lost;
  for (const World::Flight* flight : run.world().flights())
    if (contains(down, flight->info.from)) append_item(lost, ",", flight->info.id);
  if (!lost.empty()) run.act("drop " + lost);
  for (const ServerId id : servers_in(down)) run.act("crash " + server_label(id));
  question.at = run.moment();
  if (decide_next_write(run) != outcome) return false;

  const std::string leader = server_label(change.leader);
  question.text = "Which OmniPaxos configuration can decide the next write?";
  question.detail = concat(
      "Leader **", leader, "** appended a stop-sign to change ", change.in_words(), ". ",
      stage == StopSignStage::appended ? "Before any other server had it, "
      : stage == StopSignStage::accepted
          ? concat("When all old members had accepted it, but before ", leader, " had any reply, ")
          : "Just as all old members had decided it, ",
      listed_servers(down), " crashed for good. Messages from crashed servers are lost; all others arrive.");
  question.options = {{"The old configuration", outcome == kOldConfiguration},
                      {"The new configuration", outcome == kNewConfiguration},
                      {"Neither", outcome == kNoConfiguration}};
  question.answer = outcome == kNoConfiguration ? "Neither configuration can decide it."
                                                : question.options[outcome].words + " decides it.";
  question.rule = stop_sign_rule(static_cast<DecidingConfiguration>(outcome), stage, change, running);
  question.proofs = {{outcome == kNoConfiguration ? "The servers wait" : "y=9 is decided", run.moment()}};
  return true;
}

bool draw_joint_configuration(Rng& rng, Level level, Question& question) {
  const uint32_t old_size = by_level(level, 3, 3 + 2 * rng.below(2), 5);
  const MembershipChange change = draw_membership_change(
      rng, old_size + 2, old_size, old_size - (level == Level::easy ? 2 * rng.below(2) : rng.between(1, 2)));
  // Only hard questions have a leader that is leaving, and so does not count toward the new majority.
  if (level != Level::hard && !contains(change.new_members, change.leader)) return false;
  std::vector<ServerSet> groups = {draw_acknowledging_group(rng, change, true, true),
                                   draw_acknowledging_group(rng, change, true, false),
                                   draw_acknowledging_group(rng, change, false, true)};
  // The right group must not stand out as the largest.
  if (std::count(groups.begin(), groups.end(), ServerSet{0}) != 0 ||
      count_of(groups[0]) > std::max(count_of(groups[1]), count_of(groups[2])))
    return false;
  std::swap(groups[0], groups[wanted(question, groups.size())]);
  if (rng.below(2) == 0) std::reverse(groups.begin(), groups.end());

  Draft run = start_old_configuration(question, "Which group can commit?", "raft", change, rng.between(1, 3));
  // The first configuration entry adds the new servers as learners, and the second is the joint one.
  const LogIndex index = run.host(change.leader).facts.length + 2;
  run.act("reconfigure " + letters(change.new_members));
  while (run.host(change.leader).facts.length < index)
    if (!run.step()) return false;
  question.at = run.moment();

  const std::string leader = server_label(change.leader);
  for (const ServerSet group : groups) {
    Draft trial = run;
    trial.act(concat("partition ", letters(group), "|", letters(all_servers(change.servers) & ~group)));
    trial.pass(kChangeTimeoutUs / 2);
    const bool is_committed = trial.host(change.leader).facts.decided >= index;
    const std::string names = listed_servers(group);
    const std::string shares = concat(names, " are ", share_of_members(group, change.old_members, "old"),
                                      " and ", share_of_members(group, change.new_members, "new"), ".");
    if (is_committed) {
      question.answer = concat(names, " are a majority of both configurations.");
      question.rule =
          "A joint configuration takes effect as soon as it is appended, so it needs a majority "
          "of the old members and a majority of the new.";
    }
    question.options.push_back({names, is_committed, 0, question.proofs.size(), is_committed ? "" : shares});
    question.proofs.push_back({labels_of(group), trial.moment()});
  }
  if (question.answer.empty()) return false;
  question.text = "Which group is enough to commit Raft's joint configuration?";
  question.detail = concat("Leader **", leader, "** has just appended it, to change ", change.in_words(),
                           ". The added servers have caught up as learners. "
                           "Only the servers in the group store and acknowledge the entry.");
  return true;
}

}  // namespace paxoscope::exam
