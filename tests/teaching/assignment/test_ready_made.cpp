// The ready-made tasks, their variants, and a student's attempt at one.
#include <set>

#include "assignment/attempt.h"
#include "engine/run/pending.h"
#include "feasibility/log_feasibility.h"
#include "tests/teaching/assignment/solutions.h"

namespace paxoscope::assignment::test_ready_made {

/// Deliveries and timeouts come from the Pending tool; the other moves are on the control bar or in a
/// server's menu.
bool is_offered(const World& world, const Action& move) {
  if (move.kind != ActionKind::deliver && move.kind != ActionKind::fire) return true;
  const std::vector<PendingItem> items = pending_items(world);
  return std::any_of(items.begin(), items.end(),
                     [&](const PendingItem& item) { return item.possible && item.action == move; });
}

void check_variants(const ReadyMadeTask& task) {
  std::set<uint64_t> starts;
  std::set<std::string> solutions;
  size_t length = 0;
  for (int student = 0; student < 50; ++student) {
    const uint32_t number = variant_number(task.assignment, {"Student", concat(student)});
    CAPTURE(number);
    const Variant variant = required(make_variant(task.assignment, number));
    REQUIRE(variant.description.find('{') == std::string::npos);
    const auto referee = required(Referee::create(variant));
    const auto run = required(start_attempt(variant));
    REQUIRE_FALSE(referee->status().reached);
    REQUIRE_FALSE(run->violated());
    if (!task.assignment.logs.empty())
      REQUIRE(judge_initial_logs(variant.scenario.world, run->world().protocol().info()).kind !=
              LogVerdict::Kind::impossible);
    Hasher start;
    for (const World::Host& host : run->world().hosts()) start.add(host.storage());
    starts.insert(hash_of(start.value(), run->state_hash()));
    const std::vector<Action> moves = scripted_moves(variant, solution_script(task.id));
    for (const Action& move : moves) {
      REQUIRE(is_offered(run->world(), move));
      REQUIRE(play_move(variant, *run, move));
      REQUIRE(referee->play(move));
    }
    REQUIRE(referee->status().reached);
    REQUIRE(run->state_hash() == referee->world().state_hash());
    REQUIRE(moves_of(*run) == moves);
    if (task.assignment.disabled_rules.empty()) REQUIRE_FALSE(run->violated());
    solutions.insert(format_hand_in({.moves = moves}));
    length = std::max<size_t>(length, referee->status().moves_to_goal);
  }
  INFO(concat(task.id, ": ", starts.size(), " starts, ", solutions.size(), " solutions, ", length, " moves"));
  CHECK(starts.size() >= 20);
  CHECK(solutions.size() >= 10);
}

TEST_CASE("assignments: the teacher's title shows no placeholder") {
  Assignment task = ready_made_tasks().front().assignment;
  task.title = "Elect {B}, not {A}";
  CHECK(original_title(task) == "Elect B, not A");
}

TEST_CASE("assignments: every ready-made task is solvable in 50 variants, and not by doing nothing") {
  REQUIRE(ready_made_tasks().size() >= 10);
  for (const ReadyMadeTask& task : ready_made_tasks()) {
    SUBCASE(std::string(task.id).c_str()) {
      CHECK(required(parse_assignment(format_assignment(task.assignment))) == task.assignment);
      check_variants(task);
      CHECK(check_assignment(task.assignment));
    }
  }
}

TEST_CASE("assignments: a solution that violates an invariant needs the disabled rule") {
  for (ReadyMadeTask& task : ready_made_tasks()) {
    if (task.assignment.disabled_rules.empty()) continue;
    CAPTURE(task.assignment.title);
    const auto moves = scripted_moves(required(make_variant(task.assignment, 0)), solution_script(task.id));
    task.assignment.disabled_rules.clear();
    const auto status = judge(required(make_variant(task.assignment, 0)), moves);
    CHECK_FALSE((status && status->reached));
  }
}

TEST_CASE("assignments: the student number decides the variant, however it is typed") {
  Assignment task = ready_made("raft-elect");
  CHECK(variant_number(task, {"One", "s-123"}) == variant_number(task, {"Other", " S 123"}));
  CHECK(variant_number(task, {"One", "s123"}) != variant_number(task, {"One", "s124"}));
  CHECK(variant_number(task, {"Student One", ""}) == variant_number(task, {"student  one.", ""}));
  task.has_variants = false;
  CHECK(variant_number(task, {"One", "s123"}) == 0);
}

TEST_CASE("assignments: a student can go back and move again any number of times, but not into the opening") {
  const Variant variant = required(make_variant(ready_made("raft-figure-8"), 0));
  const Action timeout = required(parse_action("fire E election"));
  const auto run = required(start_attempt(variant, {timeout}));
  for (size_t i = 0; i < 2 * kMaxBranches; ++i) {
    run->seek(variant.start_event() + 1);
    REQUIRE(play_move(variant, *run, timeout));
  }
  CHECK(moves_of(*run).size() == 2);
  run->seek(variant.start_event() - 1);
  CHECK_FALSE(play_move(variant, *run, timeout));
}

}  // namespace paxoscope::assignment::test_ready_made
