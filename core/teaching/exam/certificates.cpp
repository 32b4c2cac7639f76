// Kind 15: whether a PBFT backup is prepared or has committed, once some votes have reached it.
#include <algorithm>

#include "base/text.h"
#include "exam/kinds.h"
#include "exam/pbft_draft.h"
#include "view/spoken.h"

namespace paxoscope::exam {
namespace {

bool is_pbft_vote(const MessageView& message) {
  return type_of(message) == "Prepare" || type_of(message) == "Commit";
}

/// Makes some of the traitors' votes useless: they name another request, are forged, or are repeated.
void tamper_with_votes(Rng& rng, Draft& run, ServerSet traitors, ServerSet others) {
  for (const MessageView& vote : messages_in_flight(run)) {
    if (!contains(traitors, vote.from)) continue;
    const uint64_t trick = rng.below(4);
    if (trick == 0) run.act(concat("lie ", vote.id, " request y=2"));
    if (trick == 1) run.act(concat("lie ", vote.id, " forge ", server_label(pick(rng, others))));
    if (trick == 2) run.act(concat("duplicate ", vote.id));
  }
}

/// Returns "Prepares from C and D (for y=2)", or "no Prepare".
std::string list_votes(const Draft& run, std::string_view type, uint64_t request) {
  std::vector<std::string> votes;
  for (const MessageView& vote : messages_in_flight(run)) {
    if (type_of(vote) != type) continue;
    const bool forged = vote.slot.forged_name != 0;
    const char* remark = forged ? " (bad signature)" : vote.slot.request != request ? " (for y=2)" : "";
    votes.push_back(server_label(forged ? vote.slot.forged_name : vote.from) + remark);
  }
  if (votes.empty()) return concat("no ", type);
  std::sort(votes.begin(), votes.end());
  for (size_t i = 0; i + 1 < votes.size(); ++i) {
    if (votes[i] != votes[i + 1]) continue;
    votes.erase(votes.begin() + static_cast<std::ptrdiff_t>(i));
    votes[i] += " (twice)";
  }
  const std::string lead = votes.size() == 1 ? concat("a ", type, " from ") : concat(type, "s from ");
  return lead + list_in_words(votes);
}

std::string count_sentence(const ServerView& backup, CertificateKind kind, const char* votes) {
  const auto certificate = std::find_if(backup.certificates.begin(), backup.certificates.end(),
                                        [&](const CertificateView& one) { return one.kind == kind; });
  PAXO_ASSERT(certificate != backup.certificates.end());
  return concat("Valid ", votes, ": ", certificate->counted, ", with ", certificate->needed, " needed.");
}

}  // namespace

bool draw_certificate(Rng& rng, Level level, Question& question) {
  const uint32_t faults = by_level(level, 1, 1, 2);
  const uint32_t servers = 3 * faults + 1;
  const ServerSet all = all_servers(servers);
  const ServerId backup = pick(rng, all & ~server_bit(1));
  const ServerSet traitors = level == Level::easy ? 0 : pick_set(rng, all & ~server_bit(backup), faults);
  Draft run({"Prepared or committed?", "pbft", servers}, 1);
  for (const ServerId id : servers_in(traitors)) run.act("byzantine " + server_label(id));
  if (traitors != 0) sign_without_sending(run, "y=2");

  // The other servers run to the end. Of their votes for the backup, some are lost and the rest are in
  // flight.
  run.act("propose A x=1");
  const auto is_pending = [backup](const MessageView& message) {
    return message.to == backup && is_pbft_vote(message);
  };
  deliver_matching(
      run, [&](const MessageView& message) { return !is_pending(message) && type_of(message) != "Reply"; });
  drop_matching(run, [&](const MessageView& message) {
    return !is_pending(message) || (!contains(traitors, message.from) && rng.below(5) < 2);
  });
  tamper_with_votes(rng, run, traitors, all & ~traitors & ~server_bit(backup));

  Draft after = run;
  for (const MessageView& vote : messages_in_flight(run)) after.act(concat("deliver ", vote.id));
  const ServerView result = view_of_server(after, backup);
  const AgreementPhase phase = result.cells.at(0).phase;
  constexpr AgreementPhase kPhases[] = {AgreementPhase::pre_prepared, AgreementPhase::prepared,
                                        AgreementPhase::committed};
  if (phase != kPhases[wanted(question, std::size(kPhases))] || run.world().flight_count() < 2) return false;

  const std::string name = server_label(backup);
  const uint64_t request = result.cells.at(0).attempt_id;
  question.text = concat("PBFT runs on ", servers,
                         " servers, with primary **A**. How far does `x=1` get at backup **", name, "**?");
  question.detail = concat(
      name,
      " has accepted the PrePrepare for x=1, sent its own Prepare and heard nothing else. It now receives ",
      list_votes(run, "Prepare", request), "; and ", list_votes(run, "Commit", request), ".");
  question.options = {{"Only pre-prepared", phase == AgreementPhase::pre_prepared},
                      {"Prepared, but not committed", phase == AgreementPhase::prepared},
                      {"Committed", phase == AgreementPhase::committed}};
  question.answer = std::find_if(question.options.begin(), question.options.end(),
                                 [](const Option& option) { return option.right; })
                        ->words +
                    ".";
  question.rule = concat(count_sentence(result, CertificateKind::prepare, "Prepares"), " ",
                         phase == AgreementPhase::pre_prepared
                             ? "A server commits only what it has prepared."
                             : count_sentence(result, CertificateKind::commit, "Commits"),
                         " Each signer counts once, including ", name, " itself.");
  question.at = run.moment();
  // The proof lets time pass, so that the votes can be seen to arrive.
  const uint64_t last_vote = messages_in_flight(run).back().id;
  while (run.world().flight_count() > 0 && run.world().flights().front()->info.id <= last_vote && run.step())
    continue;
  question.proofs = {{concat(name, " receives the votes"), run.moment()}};
  return true;
}

}  // namespace paxoscope::exam
