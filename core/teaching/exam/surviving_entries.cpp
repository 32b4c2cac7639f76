// Kind 23: does the next OmniPaxos leader adopt an entry, whichever majority promises?
#include "base/text.h"
#include "exam/kinds.h"
#include "exam/omnipaxos_draft.h"

namespace paxoscope::exam {
namespace {

/// Which of the possible majorities make the next leader adopt the entry.
enum class Survival : uint8_t { always, sometimes, never };

constexpr uint32_t kSurvivalServers = 5;

/// Returns the sentence that says why `adoption` has, or lacks, the entry.
std::string adoption_sentence(const Adoption& adoption, const char* outcome) {
  return concat("With promises from ", listed_servers(adoption.majority), ", it is ", outcome, ". ");
}

}  // namespace

bool draw_surviving_entry(Rng& rng, Level level, Question& question) {
  const auto survival = static_cast<Survival>(wanted(question, 3));
  const ServerSet all = all_servers(kSurvivalServers);
  ServerId leader = pick(rng, all);
  Draft run = start_omnipaxos(question, "Is the entry adopted?", kSurvivalServers, leader);
  uint32_t value = 0;
  append_to_some(rng, run, leader, all, value);
  for (uint32_t changes = by_level(level, 1, 2, 3); changes > 0; --changes) {
    leader = pick(rng, all & ~server_bit(leader));
    const ServerSet majority = majority_with(rng, kSurvivalServers, leader);
    if (!take_over(run, leader, majority)) return false;
    // The new log reaches only some of the servers that have promised.
    const ServerSet synchronized =
        server_bit(leader) | pick_set(rng, majority & ~server_bit(leader), rng.between(1, 2));
    connect_star(run, leader, synchronized);
    run.settle();
    append_to_some(rng, run, leader, synchronized, value);
  }

  // An entry that every server holds, or that one of them knows to be decided, needs no thought.
  std::vector<std::string> candidates;
  for (; value > 0; --value) {
    const std::string candidate = concat("x=", value);
    const uint32_t copies = count_of(holders_of(run, candidate));
    // The trials are slow, so they are skipped if the number of copies rules out the wanted answer.
    const bool is_promising =
        survival == Survival::sometimes || (survival == Survival::never) == (2 * copies < kSurvivalServers);
    if (copies != 0 && copies != kSurvivalServers && is_promising && !is_known_decided(run, candidate))
      candidates.push_back(candidate);
  }
  if (candidates.empty()) return false;
  const std::string command = candidates[rng.below(candidates.size())];
  const std::optional<AdoptionTrials> trials = try_every_majority(run, leader, command);
  if (!trials) return false;
  const auto& [kept, dropped] = *trials;
  if (survival != (!dropped ? Survival::always : kept ? Survival::sometimes : Survival::never)) return false;

  question.text = concat("Does the next OmniPaxos leader adopt a log that contains `", command, "`?");
  question.detail =
      "The logs do not change until then, but links may recover, so any three of the five servers may "
      "form its majority.";
  question.options = {{"Yes, with any majority", survival == Survival::always},
                      {"Only with some majorities", survival == Survival::sometimes},
                      {"No, not with any majority", survival == Survival::never}};
  question.answer = survival == Survival::always  ? "Yes: in every majority, the winning log has it."
                    : survival == Survival::never ? "No: every majority has a log from a higher ballot."
                                                  : "It depends on which majority promises.";
  if (kept && dropped) question.rule = adoption_sentence(*kept, "kept") + adoption_sentence(*dropped, "lost");
  question.rule += "The leader adopts the log with the highest accepted ballot, and the longest of those.";
  question.at = run.moment();
  if (kept) question.proofs.push_back({"The entry is kept", kept->run.moment()});
  if (dropped) question.proofs.push_back({"The entry is lost", dropped->run.moment()});
  question.options.front().proof = question.proofs.size() - 1;
  return true;
}

}  // namespace paxoscope::exam
