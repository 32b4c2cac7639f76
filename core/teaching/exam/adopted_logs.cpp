// Kind 12: which of the logs in its promises does a new OmniPaxos leader adopt?
#include <algorithm>

#include "base/text.h"
#include "exam/kinds.h"
#include "exam/omnipaxos_draft.h"

namespace paxoscope::exam {

bool draw_adopted_log(Rng& rng, Level level, Question& question) {
  const bool longest_wins = wanted(question, 3) == 0;
  const uint32_t servers = by_level(level, 3, 5, 5);
  const ServerSet all = all_servers(servers);
  ServerId leader = pick(rng, all);
  Draft run = start_omnipaxos(question, "Which log is adopted?", servers, leader);
  uint32_t value = 0;
  ServerSet group = all;
  std::optional<Draft> preparing;
  for (uint32_t changes = by_level(level, 2, 2, 3); changes > 0; --changes) {
    run.settle();
    append_to_some(rng, run, leader, group, value);
    leader = pick(rng, all & ~server_bit(leader));
    group = majority_with(rng, servers, leader);
    preparing = take_over(run, leader, group);
    if (!preparing) return false;
  }

  const std::vector<std::string> adopted = commands_in_log(run, leader);
  ServerSet sources = 0;
  size_t longest = 0;
  for (const ServerId id : servers_in(group)) {
    const std::vector<std::string> log = commands_in_log(*preparing, id);
    if (log == adopted) sources |= server_bit(id);
    longest = std::max(longest, log.size());
  }
  if (count_of(sources) != 1 || adopted.empty() || (adopted.size() == longest) != longest_wins) return false;

  const ServerId source = first_of(sources);
  const Epoch highest = accepted_ballot(*preparing, source);
  bool tied = false;
  for (const ServerId id : servers_in(group)) {
    const Epoch ballot = accepted_ballot(*preparing, id);
    const std::string name = server_label(id);
    std::string because;
    if (id != source) because = name + (ballot == highest ? "'s log is shorter." : "'s ballot is lower.");
    tied = tied || (id != source && ballot == highest);
    question.options.push_back(
        {concat(name, "'s log, accepted in ", epoch_label(ballot)), id == source, 0, 0, because});
  }
  const std::string name = server_label(leader);
  question.text = concat("Which log does the new OmniPaxos leader, **", name, "**, adopt?");
  question.detail = concat(name, " has sent Prepare for ballot ", epoch_label(run.host(leader).facts.leads),
                           ". Its majority consists of ", listed_servers(group), ".");
  question.answer = concat("**", server_label(source), "**'s: ",
                           tied ? "it is the longest log accepted in the highest ballot."
                                : "it was accepted in the highest ballot.");
  question.rule =
      "The leader compares the promises by the ballot in which each log was accepted, and only then by "
      "length.";
  question.at = preparing->moment();
  run.settle();
  question.proofs = {{concat(name, " synchronizes the logs"), run.moment()}};
  return true;
}

}  // namespace paxoscope::exam
