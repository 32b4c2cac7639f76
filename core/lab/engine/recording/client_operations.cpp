#include "engine/recording/client_operations.h"

#include <algorithm>
#include <array>
#include <map>

#include "base/quantity.h"
#include "base/text.h"
#include "engine/recording/safety_checks.h"
#include "history/linearizability.h"
#include "view/describe_text.h"

namespace paxoscope::traces {
namespace {

// The search's budget grows with the history, and keeps a hard one from delaying a recording's opening for
// long.
constexpr uint64_t kBaseSearchSteps = 3'000'000, kSearchStepsPerOperation = 50;

HistoryKind history_kind(OperationType type) {
  return type == OperationType::get      ? HistoryKind::read
         : type == OperationType::append ? HistoryKind::append
         : type == OperationType::cas    ? HistoryKind::cas
                                         : HistoryKind::write;
}

}  // namespace

std::optional<uint64_t> order_of(std::span<const TracePart> parts, size_t part, size_t position) {
  if (!parts[part].header.complete) return {};
  return parts.size() == 1 ? position
                           : static_cast<uint64_t>(parts[part].lines[position].time_us + kMaxTraceTimeUs);
}

Result<uint64_t> complete_horizon(std::span<const TracePart> parts, const ServerNames& names) {
  ServerSet mentioned = 0, covered = 0;
  uint64_t horizon = UINT64_MAX;
  const TraceHeader* first = nullptr;
  for (size_t part = 0; part < parts.size(); ++part) {
    const TraceHeader& header = parts[part].header;
    const std::vector<TraceLine>& lines = parts[part].lines;
    ServerSet named = header.servers;
    for (const TraceLine& line : lines) named |= server_bit(line.server) | server_bit(line.peer);
    mentioned |= named;
    if (!header.complete) continue;
    if (first == nullptr)
      first = &header;
    else if (header.clock == 0 || header.clock != first->clock)
      return fail("the files do not use the same clock");
    const ServerSet own = header.server != 0 ? server_bit(header.server) : named;
    if ((covered & own) != 0) return fail("several files record the same server");
    covered |= own;

    // Events that are lost, in a gap or after the end, may follow directly on their server's last line.
    std::array<uint64_t, kMaxTraceAddress + 1> last_orders{};
    uint64_t last_order = 0;
    for (size_t position = 0; position < lines.size(); ++position) {
      const TraceLine& line = lines[position];
      if (line.kind == LineKind::gap || line.after_gap ||
          (line.kind == LineKind::stop && line.why == StopReason::unreachable))
        horizon = std::min(horizon, line.server != 0 ? last_orders[line.server] : last_order);
      last_order = last_orders[line.server] = *order_of(parts, part, position) + (parts.size() == 1 ? 1 : 0);
    }
    horizon = std::min(horizon, last_order);
  }
  if (first == nullptr)
    return fail("the header does not say \"complete\":true, so other clients may have written");
  if (covered != mentioned)
    return fail("there is no complete trace of server " + names.list(mentioned & ~covered));
  return horizon;
}

std::string ClientOperations::add(uint64_t event, TimeUs time_us, std::optional<uint64_t> order,
                                  const TraceLine& line) {
  const auto known = by_id_.find(line.id);
  Operation* operation = known == by_id_.end() ? nullptr : &operations_[known->second];
  const OperationEnd end = operation != nullptr ? operation->report.end : OperationEnd::ok;
  // An operation whose outcome is unknown may still get a late answer.
  const bool open = end == OperationEnd::open || end == OperationEnd::unknown;
  if (line.kind == LineKind::ask) {
    if (end != OperationEnd::open) {
      by_id_[line.id] = operations_.size();
      operation = &operations_.emplace_back();
      operation->report = *line.operation;
      operation->report.end = OperationEnd::open;
      operation->id = line.id;
      operation->type_name = line.name;
      operation->value = line.text;
      operation->invoked_event = event;
      operation->invoked_us = time_us;
      operation->invoked_order = order;
    } else if (operation->report.key != line.operation->key || operation->value != line.text ||
               operation->type_name != line.name) {
      ambiguous_ = true;
    }
    operation->server = line.server;
    return label(*operation);
  }
  if (operation == nullptr) {
    ambiguous_ = ambiguous_ || order.has_value();
    return "operation " + texts_.shown(line.id);
  }
  if (open) {
    operation->report.end = line.operation->end;
    operation->report.cut = operation->report.cut || line.operation->cut;
    operation->result = line.text;
    operation->has_result = line.operation->has_value;
    operation->returned_event = event;
    operation->returned_us = time_us;
    operation->returned_order = order;
  }
  return label(*operation);
}

std::pair<TraceVerdict, std::optional<Violation>> ClientOperations::check(const Result<uint64_t>& horizon) {
  TraceVerdict verdict{kLinearizable, "Client history is linearizable", TraceVerdict::Outcome::skipped, {}};
  const auto skip = [&verdict](std::string reason) {
    verdict.detail = std::move(reason);
    return std::pair(verdict, std::optional<Violation>());
  };
  if (operations_.empty()) return skip("the trace has no client operations");
  if (!horizon) return skip(horizon.error().text);
  if (ambiguous_)
    return skip("an answer event has no matching ask event, or two open operations share an id");

  // A key's value is unknown from the first operation whose effect on it is unknown. Key 0 stands for all
  // keys.
  std::map<TextId, uint64_t> horizons = {{0, *horizon}};
  uint64_t opaque_operations = 0;
  for (const Operation& operation : operations_) {
    const OperationReport& report = operation.report;
    const bool opaque = report.type == OperationType::other || report.cut;
    if (!opaque || !operation.invoked_order || report.end == OperationEnd::failed) continue;
    ++opaque_operations;
    uint64_t& key_horizon = horizons.try_emplace(report.key, *horizon).first->second;
    key_horizon = std::min(key_horizon, *operation.invoked_order);
  }
  std::vector<HistoryOperation> history;
  std::vector<Operation*> sources;
  for (Operation& operation : operations_) {
    const OperationReport& report = operation.report;
    const auto own = horizons.find(report.key);
    const uint64_t end = std::min(horizons[0], own == horizons.end() ? *horizon : own->second);
    const auto counts = [end](const std::optional<uint64_t>& order) { return order && *order < end; };
    const bool answered = report.end == OperationEnd::ok && counts(operation.returned_order);
    const bool reads = report.type == OperationType::get;
    if (!counts(operation.invoked_order) || report.type == OperationType::none ||
        report.end == OperationEnd::failed || (reads && !answered))
      continue;
    HistoryOperation& checked = history.emplace_back();
    const std::string& result = texts_.raw(operation.result);
    checked.kind = history_kind(report.type);
    checked.key = report.key;
    checked.value = HistoryValue::of(
        reads ? result : texts_.raw(report.type == OperationType::del ? 0 : operation.value));
    checked.value_seen = reads && operation.has_result;
    checked.expected = HistoryValue::of(texts_.raw(report.expected));
    checked.invoked = *operation.invoked_order;
    if (answered) checked.returned = std::max(*operation.returned_order, checked.invoked);
    if (answered && (result == "true" || result == "false"))
      checked.applied = result == "true" ? Applied::yes : Applied::no;
    sources.push_back(&operation);
  }
  if (history.empty())
    return skip("no operation precedes the first gap, shortened value or unknown kind of operation");

  const LinearizabilityResult result =
      check_linearizable(history, initial_state(HistoryModel::kv),
                         {.steps = kBaseSearchSteps + kSearchStepsPerOperation * history.size()});
  if (result.verdict == Linearizable::undecided) return skip(kSearchLimitDetail);
  verdict.outcome = TraceVerdict::Outcome::holds;
  verdict.detail = quantity(history.size(), "operation");
  if (opaque_operations != 0)
    verdict.detail += concat("; ", quantity(opaque_operations, "operation"),
                             " of another kind or with a shortened value ended the check of a key early");
  if (result.verdict == Linearizable::yes) return {verdict, std::nullopt};
  for (const uint32_t position : result.cannot_be_ordered) sources[position]->cannot_be_ordered = true;
  const Operation& failing = *sources[result.failing_operation];
  violation_event_ = failing.returned_event;
  return {verdict, Violation{kLinearizable,
                             concat("No order of the operations explains why ", quote(label(failing)),
                                    " returned ", quote(texts_.shown(failing.result)), " at server ",
                                    names_.of(failing.server), "."),
                             {failing.invoked_event, failing.returned_event}}};
}

std::vector<OperationView> ClientOperations::describe(uint64_t event) const {
  const auto end =
      std::partition_point(operations_.begin(), operations_.end(),
                           [event](const Operation& operation) { return operation.invoked_event <= event; });
  std::vector<OperationView> views;
  for (auto operation = end - std::min<std::ptrdiff_t>(end - operations_.begin(), kMaxShown);
       operation != end; ++operation) {
    OperationView& view = views.emplace_back();
    view.id = texts_.shown(operation->id);
    view.client = operation->report.client;
    view.number = static_cast<uint32_t>(operation - operations_.begin()) + 1;
    view.command = label(*operation);
    view.key = texts_.shown(operation->report.key);
    view.server = operation->server;
    view.invoked_us = operation->invoked_us;
    view.invoked_event = operation->invoked_event;
    view.cannot_be_ordered = operation->cannot_be_ordered && event >= violation_event_;
    if (operation->returned_us < 0 || operation->returned_event > event) continue;
    view.end = operation->report.end;
    view.result = texts_.shown(operation->result);
    view.returned_us = operation->returned_us;
    view.returned_event = operation->returned_event;
  }
  return views;
}

std::string ClientOperations::label(const Operation& operation) const {
  if (operation.report.label != 0) return texts_.shown(operation.report.label);
  const std::string key = texts_.shown(operation.report.key), value = texts_.shown(operation.value);
  switch (operation.report.type) {
    case OperationType::put:
      return concat(key, "=", value);
    case OperationType::append:
      return concat(key, "+=", value);
    case OperationType::cas:
      return concat("cas ", key, " ", texts_.shown(operation.report.expected), " ", value);
    default:
      return concat(operation.type_name != 0 ? texts_.shown(operation.type_name) : "operation",
                    key.empty() ? "" : " ", key);
  }
}

}  // namespace paxoscope::traces
