// Implements solution_runs.h.
#include "engine/answers/proofs.h"
#include "engine/file/writer.h"
#include "protocols.h"
#include "solve/solution_runs.h"
#include "solve/typed_servers.h"
#include "view/server_names.h"
#include "world/describe_names.h"

namespace paxoscope::solve {
namespace servers {
namespace {

Result<ProofRun> run_for_claim(TypedServers& typed, std::string_view text) {
  const Occurrence occurrence = judge_occurrence(typed);
  if (text == kOriginClaim) {
    if (occurrence.verdict.kind != LogVerdict::Kind::possible)
      return fail("no run is known that reaches this state");
    const RecoveryRule rule = *recovery_rule(*typed.protocol);
    return rule == RecoveryRule::by_votes || rule == RecoveryRule::whole_log
               ? find_log_origin(typed.scenario)
               : find_slot_origin(typed.scenario);
  }
  const Result<AnswerClaim> claim = parse_answer_claim(text);
  if (!claim) return fail(claim.error().text);
  const Result<Analysis> analysis = analyse(typed);
  if (!analysis) return fail(analysis.error().text);
  const Result<Moves> proof = prove_claim(*claim, analysis->start.world(), analysis->answers);
  if (!proof) return fail(proof.error().text);
  ProofRun run{typed.scenario, analysis->start.moves()};
  run.moves.insert(run.moves.end(), proof->begin(), proof->end());
  return run;
}

/// Returns a long name's capital letters, and a short name as it is.
std::string abbreviated(std::string name) {
  constexpr size_t kMaxNameBytes = 12;
  if (name.size() > kMaxNameBytes) std::erase_if(name, [](char c) { return c < 'A' || c > 'Z'; });
  return name;
}

}  // namespace
}  // namespace servers

Result<ProofRun> find_run(const Question& question, std::string_view claim) {
  if (question.kind > QuestionKind::paxos || question.text.size() > kMaxQuestionBytes)
    return fail("this question has no runs");
  Result<servers::TypedServers> typed = servers::read_servers(question);
  if (!typed) return fail(typed.error().text);
  Result<ProofRun> run = servers::run_for_claim(*typed, claim);
  if (!run) return run;
  WorldConfig& world = run->scenario.world;
  world.names = resize_server_names(names_in_logs(typed->scenario.world), world.servers.back());
  // A link to the run must store its scenario.
  const Result<std::string> source = write_scenario(run->scenario);
  if (!source) return fail(source.error().text);
  run->scenario.edited_source = *source;
  return run;
}

std::vector<LogProtocol> log_protocols() {
  std::vector<LogProtocol> offered;
  for (const Protocol<Command>* protocol : protocols()) {
    const ProtocolInfo& info = protocol->info();
    // A variant, whose ID has a hyphen, has the same answers.
    if (!info.supports.initial_logs || std::string_view(info.id).find('-') != std::string_view::npos)
      continue;
    offered.insert(recovery_rule(info) == RecoveryRule::by_votes ? offered.begin() : offered.end(),
                   {info.id, servers::abbreviated(info.name)});
  }
  return offered;
}

}  // namespace paxoscope::solve
