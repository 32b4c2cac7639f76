#include "ui/cli/reports/history_report.h"

#include <nlohmann/json.hpp>

#include "base/quantity.h"
#include "history/readers/diagnosis.h"
#include "history/readers/history_reader.h"
#include "ui/cli/reports/terminal.h"

namespace paxoscope::command {

namespace {

using Json = nlohmann::ordered_json;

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

}  // namespace

void print_history_text(const HistoryReport& report) {
  const auto& [file, history, result, hints] = report;
  const bool linearizable = result.verdict == Linearizable::yes;
  say(file, linearizable ? ": " : ": NOT ", "linearizable (", histories::model_name(history.model), ", ",
      quantity(history.operations.size(), "operation"), ", ", quantity(result.keys.size(), "key"), ")");
  if (linearizable) return;
  const histories::RecordedOperation& failing = history.records[result.failing_operation];
  say("  No valid linearization exists from ",
      shares_line(failing) ? concat("event ", result.failing_event) : concat("line ", failing.returned_line),
      " on", result.prefix_is_shortest ? "" : " (possibly earlier)", ". These operations cannot be ordered:");
  for (const uint32_t index : result.cannot_be_ordered) say("    ", operation_text(history, index));
  for (const std::string& hint : hints) say("  Hint: ", hint);
}

void print_history_json(const HistoryReport& report) {
  const auto& [file, history, result, hints] = report;
  Json json{{"file", file}, {"model", histories::model_name(history.model)}, {"linearizable", nullptr}};
  if (result.verdict != Linearizable::undecided) json["linearizable"] = result.verdict == Linearizable::yes;
  json["operations"] = history.operations.size();
  json["keys"] = result.keys.size();
  if (result.verdict == Linearizable::no) {
    json["failing_prefix"] = Json{{"event", result.failing_event},
                                  {"line", history.records[result.failing_operation].returned_line},
                                  {"shortest", result.prefix_is_shortest}};
    json["cannot_be_ordered"] = Json::array();
    for (const uint32_t index : result.cannot_be_ordered)
      json["cannot_be_ordered"].push_back(operation_json(history, index));
  }
  if (!hints.empty()) json["hints"] = hints;
  say(json.dump(-1, ' ', false, Json::error_handler_t::replace));
}

}  // namespace paxoscope::command
