#include "ui/cli/reports/history_report.h"

#include <algorithm>

#include "base/json_writer.h"
#include "base/quantity.h"
#include "history/readers/diagnosis.h"
#include "history/readers/history_reader.h"
#include "ui/cli/reports/terminal.h"

namespace paxoscope::command {

namespace {

constexpr size_t kMaxPrintedOrder = 20;

Json parse_recorded(const std::string& text) {
  return Json::parse(text, nullptr, /*allow_exceptions=*/false);
}

Json operation_json(const histories::RecordedHistory& history, uint32_t index) {
  const histories::RecordedOperation& record = history.records[index];
  const HistoryOperation& operation = history.operations[index];
  Json json{{"process", parse_recorded(history.processes[record.process])}, {"f", record.f}};
  if (const std::string& key = history.keys[operation.key]; !key.empty()) json["key"] = parse_recorded(key);
  if (!record.value.empty()) json["value"] = parse_recorded(record.value);
  if (operation.applied != Applied::unknown) json["applied"] = operation.applied == Applied::yes;
  json["invoked_line"] = record.invoked_line;
  json["returned_line"] = record.returned_line;
  if (shares_line(record)) {
    json["invoked_event"] = operation.invoked;
    json["returned_event"] = operation.returned;
  }
  return json;
}

/// Returns the failing operation, and then the others that the conflict needs.
std::vector<uint32_t> accused_operations(const HistoryReport& report) {
  std::vector<uint32_t> operations = {report.result.failing_operation};
  for (const uint32_t index : report.conflict.operations)
    if (index != operations.front()) operations.push_back(index);
  return operations;
}

/// Returns the JSON text of each key's order. It is built as text, because it can have millions of
/// operations.
std::string orders_text(const histories::RecordedHistory& history, const LinearizabilityResult& result) {
  std::string orders;
  for (const KeyOrder& key : result.keys) {
    const Json head{{"key", history.keys[key.key].empty() ? Json() : parse_recorded(history.keys[key.key])},
                    {"complete", result.verdict == Linearizable::yes}};
    std::string text = json_line(head), operations;
    text.pop_back();
    for (const uint32_t index : key.order)
      append_item(operations, ",", json_line(operation_json(history, index)));
    append_item(orders, ",", text, ",\"operations\":[", operations, "]}");
  }
  return concat("[", orders, "]");
}

void add_sequential_json(const histories::RecordedHistory& history, const SequentialResult& sequential,
                         Json& json) {
  json["sequentially_consistent"] = nullptr;
  if (sequential.verdict == ConsistencyVerdict::undecided) return;
  const bool consistent = sequential.verdict == ConsistencyVerdict::yes;
  json["sequentially_consistent"] = consistent;
  Json operations = Json::array();
  for (const uint32_t index : consistent ? sequential.order : sequential.conflict)
    operations.push_back(operation_json(history, index));
  if (consistent) {
    json["sequential_order"] = std::move(operations);
  } else {
    json["linearizable"] = false;  // This follows even if its own search was inconclusive.
    json["sequential_conflict"] =
        Json{{"operations", std::move(operations)}, {"minimal", sequential.conflict_is_minimal}};
  }
}

}  // namespace

void print_history_text(const HistoryReport& report) {
  const auto& [file, history, result, hints, conflict] = report;
  const bool linearizable = result.verdict == Linearizable::yes;
  say(file, linearizable ? ": " : ": NOT ", "linearizable (", histories::model_name(history.model), ", ",
      quantity(history.operations.size(), "operation"), ", ", quantity(result.keys.size(), "key"), ")");
  if (linearizable) return;
  const histories::RecordedOperation& failing = history.records[result.failing_operation];
  say("  No valid linearization ",
      failing.is_whole_line  ? concat("explains line ", failing.returned_line)
      : shares_line(failing) ? concat("exists from event ", result.failing_event, " on")
                             : concat("exists from line ", failing.returned_line, " on"),
      result.prefix_is_shortest ? "" : " (possibly earlier)", ". These operations cannot be ordered:");
  for (const uint32_t index : accused_operations(report)) say("    ", operation_text(history, index));
  if (conflict.earlier_operations > 0)
    say("  That takes the key's ", quantity(conflict.earlier_operations, "earlier operation"), " as given.");
  for (const std::string& hint : hints) say("  Hint: ", hint);
}

void print_sequential_text(const HistoryReport& report, const SequentialResult& sequential) {
  const auto& [file, history, result, hints, conflict] = report;
  const bool consistent = sequential.verdict == ConsistencyVerdict::yes;
  say(file, consistent ? ": " : ": NOT ", "sequentially consistent",
      !consistent                           ? ", and so not linearizable"
      : result.verdict == Linearizable::yes ? " and linearizable"
      : result.verdict == Linearizable::no  ? ", but not linearizable"
                                            : "; the linearizability check was inconclusive",
      " (", histories::model_name(history.model), ", ", quantity(history.operations.size(), "operation"),
      ", ", quantity(result.keys.size(), "key"), ")");
  if (consistent) {
    const size_t printed = std::min(sequential.order.size(), kMaxPrintedOrder);
    if (printed > 0) say("  One valid order:");
    for (size_t i = 0; i < printed; ++i)
      say("    ", i + 1, ". ", operation_text(history, sequential.order[i]));
    if (printed < sequential.order.size())
      say("    and ", sequential.order.size() - printed, " more; --json lists the whole order.");
    return;
  }
  if (!sequential.conflict.empty())
    say("  No order that respects each process's program order explains these results:");
  for (const uint32_t index : sequential.conflict) say("    ", operation_text(history, index));
  if (!sequential.conflict_is_minimal)
    say("  The search reached its limit while narrowing the violation down.");
  for (const std::string& hint : hints) say("  Hint: ", hint);
}

void print_history_json(const HistoryReport& report, const SequentialResult* sequential) {
  const auto& [file, history, result, hints, conflict] = report;
  Json json{{"file", file}, {"model", histories::model_name(history.model)}, {"linearizable", nullptr}};
  if (result.verdict != Linearizable::undecided) json["linearizable"] = result.verdict == Linearizable::yes;
  json["operations"] = history.operations.size();
  json["keys"] = result.keys.size();
  if (result.verdict == Linearizable::no) {
    json["failing_prefix"] = Json{{"event", result.failing_event},
                                  {"line", history.records[result.failing_operation].returned_line},
                                  {"shortest", result.prefix_is_shortest}};
    json["cannot_be_ordered"] = Json::array();
    for (const uint32_t index : accused_operations(report))
      json["cannot_be_ordered"].push_back(operation_json(history, index));
  }
  if (sequential != nullptr) add_sequential_json(history, *sequential, json);
  if (!hints.empty()) json["hints"] = hints;
  if (!history.warnings.empty()) json["warnings"] = history.warnings;
  std::string text = json_line(json);
  text.pop_back();
  say(text, ",\"orders\":", orders_text(history, result), "}");
}

}  // namespace paxoscope::command
