#include "engine/run/proof_branch.h"

namespace paxoscope {

Result<Moves> proof_for_run(const Simulation& simulation, const ExamAnswers& answers,
                            std::string_view claim) {
  const Result<AnswerClaim> parsed = parse_answer_claim(claim);
  if (!parsed) return tl::unexpected<Error>(parsed.error());
  Result<Moves> moves = prove_claim(*parsed, simulation.state().world, answers);
  if (!moves) return moves;

  // While a proof waits for a disk, time passes, so the script can act and the run can end.
  const Scenario& scenario = simulation.scenario();
  RunState state = simulation.state();
  for (const std::optional<Action>& move : *moves) {
    bool acted = false;
    const auto played = play_event(state, scenario, scenario.duration_us, {}, [&](RunRecorder& recorder) {
      acted = move && act_on_world(state, *move, recorder, EventKind::action);
      return acted;
    });
    if (state.world.now_us() > scenario.duration_us)
      return fail("the run ends before the disks have written enough; go back, or make the run longer");
    if (!played || acted != move.has_value()) break;
  }
  if (has_come_true(*parsed, answers, state.world)) return moves;
  return fail("the scenario's script interferes; try another moment");
}

}  // namespace paxoscope
