#include "exam/consistency_models.h"

#include <algorithm>

#include "base/text.h"
#include "exam/draft.h"
#include "exam/kinds.h"
#include "history/run_consistency.h"
#include "view/spoken.h"
#include "world/describe_clients.h"

namespace paxoscope::exam {
namespace {

constexpr uint32_t kLocalReadServers = 3;

/// Runs `count` operations on x and y, one at a time, on a register with local reads. Most writes miss a
/// server.
Draft run_with_local_reads(Rng& rng, uint32_t count) {
  Draft run({"Which consistency model holds?", "register-local", kLocalReadServers}, 1);
  const ServerSet servers = all_servers(kLocalReadServers);
  // Most operations run at the two ends of one unreliable link, or anomalies would be too rare.
  const ServerSet ends = pick_set(rng, servers, 2);
  uint32_t written[2] = {0, 0};
  for (uint32_t i = 0; i < count; ++i) {
    const ServerId server = pick(rng, rng.below(4) == 0 ? servers : ends);
    const size_t key = i == 0 ? 0 : static_cast<size_t>(rng.below(2));
    const char* name = key == 0 ? "x" : "y";
    if (written[key] == 0 || (i + 2 < count && rng.below(3) == 0)) {
      const ServerId missed = pick(rng, static_cast<ServerSet>(ends & ~server_bit(server)));
      if (rng.below(4) != 0) run.act(concat("cut ", server_label(server), "-", server_label(missed)));
      run.act(concat("propose ", server_label(server), " ", name, "=", ++written[key]));
    } else {
      run.act(concat("propose ", server_label(server), " get ", name));
    }
    run.pass(100'000);
    run.act("heal all");
  }
  return run;
}

std::string join_operation_letters(const std::vector<uint32_t>& operations, const char* last_separator) {
  std::vector<std::string> names;
  names.reserve(operations.size());
  for (const uint32_t operation : operations) names.push_back(operation_letter(operation));
  return list_in_words(names, last_separator);
}

bool has_several_keys(const std::vector<OperationView>& operations) {
  return std::any_of(operations.begin(), operations.end(),
                     [&](const OperationView& operation) { return operation.key != operations.front().key; });
}

}  // namespace

std::string keyed_caption(const OperationView& operation) {
  const OperationKind kind = parse_operation(operation.command).kind;
  if (kind != OperationKind::get)
    return concat(kind == OperationKind::put ? "write " : "", operation.command);
  if (operation.end != OperationEnd::ok) return "read " + operation.key;
  return concat("read ", operation.key, "=", operation.result.empty() ? "nil" : operation.result);
}

std::string effect_caption(const OperationView& operation) {
  if (parse_operation(operation.command).kind != OperationKind::get)
    return "writes " + operation.command.substr(operation.command.find('=') + 1);
  if (operation.returned_us < 0) return "reads\u2026";
  return operation.result.empty() ? "reads no value" : "reads " + operation.result;
}

bool draw_consistency_models(Rng& rng, Level level, Question& question) {
  const uint32_t count = by_level(level, 4, 5, 6);
  const Draft run = run_with_local_reads(rng, count);
  const std::vector<OperationView> operations = describe_operations(run.world().history());
  const auto completed = [](const OperationView& operation) { return operation.end == OperationEnd::ok; };
  if (operations.size() != count || !std::all_of(operations.begin(), operations.end(), completed) ||
      !has_several_keys(operations))
    return false;
  const RunConsistency checked = check_run_consistency(run.world().history());
  PAXO_ASSERT(checked.sequential.verdict != ConsistencyVerdict::undecided);
  const bool linearizable = checked.linearizable == ConsistencyVerdict::yes;
  const bool sequential = checked.sequential.verdict == ConsistencyVerdict::yes;
  if (wanted(question, 3) != (linearizable ? 0U : sequential ? 1U : 2U)) return false;

  question.text = "Is this quorum register history linearizable, sequentially consistent, both or neither?";
  question.detail =
      "Each row is one client, and time runs from left to right. Reads are local, and x and y start as nil.";
  question.options = {
      {"Both", linearizable},
      {"Only sequentially consistent", sequential && !linearizable},
      {.words = "Only linearizable", .because = "Every linearizable history is sequentially consistent."},
      {"Neither", !sequential}};
  const std::string order = join_operation_letters(checked.sequential.order, ", ");
  if (linearizable) {
    question.answer = concat("Both. One valid order is ", order, ".");
    question.rule =
        "In real-time order, every read returns the latest write, and that order also respects each client's "
        "program order.";
  } else if (sequential) {
    question.answer = concat("Only sequentially consistent. One valid order is ", order, ".");
    question.rule =
        "A read misses a write that had already completed, which linearizability forbids. Sequential "
        "consistency may order that read before the write.";
  } else {
    question.answer =
        concat("Neither. No order explains ", checked.sequential.conflict.size() == 1 ? "read " : "reads ",
               join_operation_letters(checked.sequential.conflict, " and "), ".");
    question.rule =
        "A read must follow the write that it returns and precede any write that it misses. Together with "
        "program order, these constraints form a cycle.";
  }
  question.at = run.moment();
  question.proofs = {{"The history", run.moment()}};
  return true;
}

}  // namespace paxoscope::exam
