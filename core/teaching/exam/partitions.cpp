// Kind 10: who can go on while links between groups fail?
#include <algorithm>

#include "base/text.h"
#include "exam/draft.h"
#include "exam/kinds.h"

namespace paxoscope::exam {

namespace {

/// A server of the group leads, or is elected, and adds an entry. True: it is committed.
bool commits(Draft& run, ServerId server) {
  if (!run.host(server).facts.leads && !campaign(run, server).won) return false;
  run.settle();
  const LogIndex before = run.host(server).facts.decided;
  run.act(concat("propose ", server_label(server), " x=2"));
  run.settle();
  return run.host(server).facts.decided > before;
}

/// Returns what a student is told of it.
std::string join_one_way(Draft& run, ServerSet senders, ServerSet receivers) {
  for (ServerId from : servers_in(senders))
    for (ServerId to : servers_in(receivers)) run.act(concat("heal ", server_label(from), ">", server_label(to)));
  return concat("Messages from ", listed_servers(senders), " reach ", listed_servers(receivers), ", but not the other way round.");
}

}  // namespace

bool draw_partition(Rng& rng, Level level, Question& question) {
  const bool somebody = wanted(question, 2) == 0;
  const uint32_t servers = by_level(level, 5, rng.between(5, 9), 7);
  const ServerSet all = all_servers(servers);
  Draft run(in_mode_of(question, {"Which group can commit?", "raft", servers}), 1 + rng.below(1000));
  const ServerId leader = pick(rng, all);
  campaign(run, leader);
  run.act(concat("propose ", server_label(leader), " x=1"));
  run.settle();

  std::vector<ServerSet> groups(2 + rng.below(2));
  for (ServerId id = 1; id <= servers; ++id) groups[rng.below(groups.size())] |= server_bit(id);
  const ServerSet down = pick_set(rng, all & ~server_bit(leader), static_cast<uint32_t>(rng.below(3)));
  std::string action = "partition ";
  for (ServerSet group : groups) {
    if ((group & ~down) == 0) return false;
    action += (group == groups.front() ? "" : "|") + letters(group);
  }
  for (ServerId id = 1; id <= servers; ++id)
    if (contains(down, id)) run.act("crash " + server_label(id));
  run.act(action);
  const std::string links = level == Level::hard ? join_one_way(run, groups[0] & ~down, groups[1] & ~down) : "Only the links shown still work.";

  size_t right = groups.size();
  for (size_t i = 0; i < groups.size(); ++i) {
    const ServerSet alive = groups[i] & ~down;
    Proof proof;
    for (ServerId id = 1; id <= servers && right != i; ++id) {
      if (!contains(alive, id)) continue;
      Draft trial = run;
      if (commits(trial, id)) right = i;
      if (right == i || proof.words.empty()) proof = {server_label(id) + (right == i ? " commits" : " cannot commit"), trial.moment()};
    }
    question.proofs.push_back(std::move(proof));
    question.options.push_back({listed_servers(alive), false, 0, i});
  }
  if ((right != groups.size()) != somebody) return false;

  // A majority of those alive, the most, and those with the old leader: two of them at least must mislead.
  const auto size = [&](ServerSet group) { return count_of(group & ~down); };
  size_t of_alive = groups.size(), largest = 0, old = 0;
  for (size_t i = 0; i < groups.size(); ++i) {
    if (size(groups[i]) * 2 > count_of(all & ~down)) of_alive = i;
    if (size(groups[i]) > size(groups[largest])) largest = i;
    if (contains(groups[i], leader)) old = i;
  }
  if ((of_alive != right) + (largest != right) + (old != right) < (somebody ? 1 : 2)) return false;

  // The trials above fire timeouts, and decide which situation a seed gives. But followers that still hear
  // the leader over one-way links never time out, so the key must not count on an election among them.
  const bool hears_leader = level == Level::hard && contains(groups[0], leader);
  const bool never_elects = hears_leader && right == 1;
  if (hears_leader) {
    Draft trial = run;
    const bool is_committed = commits(trial, leader);
    question.proofs[1] = {server_label(leader) + (is_committed ? " stays the leader" : " gets no reply"),
                          trial.moment()};
  }
  if (never_elects) right = groups.size();

  question.options.push_back({"None of them", right == groups.size(), 0, largest});
  if (right != groups.size()) question.options[right].right = true, question.options.back().proof = right;
  question.text = "In which group can a Raft leader commit a new entry?";  // over a one-way link others learn
                                                                           // of the commit, too
  question.detail = concat(
      "Before the partition, ", server_label(leader), " was the leader of all ", in_words(servers),
      " servers. ",
      down == 0 ? "" : concat(listed_servers(down), count_of(down) == 1 ? " is" : " are", " down. "), links);
  if (level == Level::hard)
    question.detail += " There is no CheckQuorum, and a follower that hears a leader does not time out.";
  const std::string needed = in_words(servers / 2 + 1);
  question.answer = right == groups.size() ? concat("None: no group has ", needed, " running servers.")
                                           : concat(listed_servers(groups[right] & ~down), " are a majority: ", in_words(size(groups[right])), " of ", in_words(servers), ".");
  question.rule = "A majority is counted over all members, including those that are down or unreachable.";
  if (level == Level::hard)
    question.rule += " A vote or an acknowledgement counts only if the reply gets through.";
  if (never_elects) {
    question.answer =
        concat("None: ", server_label(leader), " stays the leader, but no majority can reply to it.");
    question.rule = concat(
        listed_servers(groups[1] & ~down), " are a majority, but they still receive ", server_label(leader),
        "'s heartbeats, so none of them starts an election. With CheckQuorum, the leader would step down.");
  }
  question.at = run.moment();
  return true;
}

}  // namespace paxoscope::exam
