// paxoscope check-history
#include <algorithm>
#include <cerrno>
#include <cstring>
#include <filesystem>
#include <memory>

#include "base/quantity.h"
#include "history/linearizability.h"
#include "history/readers/history_reader.h"
#include "node/platform/output_file.h"
#include "engine/history_picture/history_html.h"
#include "ui/cli/command.h"
#include "ui/cli/reports/history_report.h"

namespace paxoscope::command {

namespace {

using histories::RecordedHistory;

/// Streams the file at `path`, or standard input for "-". An oversized file is refused without reading it.
Result<RecordedHistory> read_history_file(const std::string& path, const histories::ReadOptions& options) {
  const auto close = [](std::FILE* file) {
    if (file != stdin) std::fclose(file);
  };
  const std::unique_ptr<std::FILE, decltype(close)> file(path == "-" ? stdin : std::fopen(path.c_str(), "rb"), close);
  if (!file) return fail(concat("cannot open ", path, ": ", std::strerror(errno)));
  std::error_code no_size;
  if (const uintmax_t size = std::filesystem::file_size(path, no_size); !no_size && size > options.max_bytes)
    return fail(concat(path, ":1: ", histories::too_large_message(options.max_bytes)));
  const auto source = [&file](char* buffer, size_t capacity) -> Result<size_t> {
    const size_t count = std::fread(buffer, 1, capacity, file.get());
    if (std::ferror(file.get()) != 0) return fail(concat("cannot read the file: ", std::strerror(errno)));
    return count;
  };
  return histories::read_history(source, path, options);
}

LinearizabilityBudget budget_for(const RecordedHistory& history, const CheckHistoryArguments& arguments) {
  LinearizabilityBudget budget = histories::default_budget(history);
  if (arguments.steps) budget.steps = *arguments.steps;
  if (arguments.memory_mib) budget.cache_bytes = *arguments.memory_mib << 20;
  return budget;
}

/// Flags under which the violation may disappear: the file does not say which conventions its test used.
std::vector<std::string> hints_for(const RecordedHistory& history, const LinearizabilityResult& result,
                                   const CheckHistoryArguments& arguments) {
  if (result.verdict != Linearizable::no) return {};
  std::vector<std::string> hints;
  if (std::string hint = histories::failed_write_hint(history, result); !hint.empty()) hints.push_back(std::move(hint));
  const auto initial = arguments.initial ? std::nullopt : histories::suggest_initial_value(history, result, budget_for(history, arguments));
  if (initial) {
    const bool plain = initial->find_first_of("\"[{#\\") == std::string::npos;
    const bool quotable = initial->find('\'') == std::string::npos;
    hints.push_back(concat(*initial, " is observed before any write has completed. If that is the initial value, pass --initial",
                           plain ? " " + *initial : quotable ? " '" + *initial + "'" : "", "."));
  }
  if (histories::fails_at_null_read(history, result))
    hints.emplace_back("a read of null counts as \"the key is absent\". If it means \"result unknown\", as in Knossos, pass --null-reads any.");
  if (history.operations[result.failing_operation].kind == HistoryKind::read && history.records[result.failing_operation].value == "\"unknown\"")
    hints.emplace_back("\"unknown\" is an ordinary value. If the read's result was lost, record its completion as info.");
  return hints;
}

/// Narrowing a conflict checks the key's operations up to 32 times, so after very many it has only the failing one.
histories::Conflict reported_conflict(const RecordedHistory& history, const LinearizabilityResult& result, const LinearizabilityBudget& budget) {
  constexpr size_t kMaxNarrowedOperations = 2'000;
  if (result.verdict != Linearizable::no) return {};
  const uint64_t key = history.operations[result.failing_operation].key;
  const auto earlier = static_cast<size_t>(std::count_if(history.operations.begin(), history.operations.end(), [&](const HistoryOperation& operation) {
    return operation.key == key && operation.returned < result.failing_event;
  }));
  return earlier <= kMaxNarrowedOperations ? histories::find_conflict(history, result, budget) : histories::Conflict{{result.failing_operation}, false, earlier};
}

int print_verdict(const HistoryReport& report, const LinearizabilityBudget& budget, const CheckHistoryArguments& arguments) {
  const LinearizabilityResult& result = report.result;
  if (result.verdict == Linearizable::undecided) {
    if (arguments.json) print_history_json(report);
    const auto undecided = std::count_if(result.keys.begin(), result.keys.end(), [](const KeyOrder& key) {
      return key.verdict == Linearizable::undecided;
    });
    return bad_input(concat(report.file, ": inconclusive: ", undecided, " of ", quantity(result.keys.size(), "key"), " not fully checked within ",
                            result.steps >= budget.steps ? concat(result.steps, " steps. Raise --steps")
                                                         : concat(budget.cache_bytes >> 20, " MiB. Raise --memory"),
                            " to search further."));
  }
  arguments.json ? print_history_json(report) : print_history_text(report);
  return result.verdict == Linearizable::yes ? kHeld : kNotHeld;
}

int print_sequential_verdict(const HistoryReport& report, const SequentialResult& sequential, const LinearizabilityBudget& budget, bool json) {
  if (json) print_history_json(report, &sequential);
  if (sequential.verdict == ConsistencyVerdict::undecided)
    return bad_input(concat(report.file, ": inconclusive: ", report.result.verdict == Linearizable::no ? "not linearizable, but " : "",
                            "sequential consistency was not decided within ",
                            sequential.out_of_memory ? concat(budget.cache_bytes >> 20, " MiB. Raise --memory")
                                                     : concat(quantity(budget.steps, "step"), ". Raise --steps"),
                            " to search further."));
  if (!json) print_sequential_text(report, sequential);
  return sequential.verdict == ConsistencyVerdict::yes ? kHeld : kNotHeld;
}

int check_file(const std::string& path, const CheckHistoryArguments& arguments, const histories::ReadOptions& options,
               const std::optional<native::OutputFile>& picture) {
  auto history = read_history_file(path, options);
  if (!history) return bad_input(history.error().text);
  const LinearizabilityBudget budget = budget_for(*history, arguments);
  const LinearizabilityResult result = history->check(history->initial, budget);
  const std::vector<std::string> hints = hints_for(*history, result, arguments);
  for (const std::string& warning : history->warnings) print_safe_line(stderr, concat("paxoscope: warning: ", path, ": ", warning));
  const bool sequential = arguments.consistency == "sequential";
  const histories::Conflict conflict = reported_conflict(*history, result, budget);
  int code = sequential ? kHeld : print_verdict({path, *history, result, hints, conflict}, budget, arguments);
  if (!sequential && !picture) return code;
  const histories::CheckedHistory checked(path == "-" ? "Standard input" : path, std::move(*history), result, budget,
                                          sequential ? histories::Consistency::sequential : histories::Consistency::linearizable);
  if (const Result<void> ordered = checked.check_program_order(); !ordered) return bad_input(ordered.error().text);
  if (checked.sequential) code = print_sequential_verdict({path, checked.history, result, hints, conflict}, *checked.sequential, budget, arguments.json);
  if (!picture) return code;
  if (const auto written = picture->write(histories::history_html(checked)); !written) return bad_input(written.error().text);
  return code;
}

}  // namespace

int check_history(const CheckHistoryArguments& arguments) {
  std::optional<native::OutputFile> picture;
  if (!arguments.html.empty()) {
    if (arguments.files.size() != 1) return bad_input("--html draws one history; pass a single FILE");
    const auto claimed = native::OutputFile::claim("--html", arguments.html, native::OutputKind::history_picture, arguments.files);
    if (!claimed) return bad_input(claimed.error().text);
    picture = *claimed;
  }
  histories::ReadOptions options;
  if (!arguments.model.empty()) {
    const auto model = histories::parse_model(arguments.model);
    if (!model) return bad_input("--model: " + model.error().text);
    options.model = *model;
  }
  if (arguments.independent != "auto") options.independent = arguments.independent == "yes";
  options.initial = arguments.initial;
  options.null_reads_match_any = arguments.null_reads == "any";
  options.failed_cas_is_mismatch = arguments.failed_cas == "mismatch";
  int worst = kHeld;
  for (const std::string& path : arguments.files) worst = std::max(worst, check_file(path, arguments, options, picture));
  return worst;
}

}  // namespace paxoscope::command
