#include "node_simulation/workload/history_recorder.h"

#include <algorithm>
#include <utility>

#include "base/text.h"
#include "node_simulation/workload/history_checks.h"
#include "trace/events.h"

namespace paxoscope::native::sim::workload {

namespace {

/// Three such values fill more than one part of a snapshot, and one fits into a register.
constexpr size_t kLargeValueBytes = 48'000;
constexpr char kValuePadding = '.';

bool has_large_values(Key key) {
  return key >= kFirstLargeKey && key < kFirstRegisterKey;
}

/// Copies a command's result into its access. Returns false if the command cannot have that result.
bool read_result(const ServerReply& result, Access& access) {
  using Type = ServerReply::Type;
  switch (access.kind) {
    case Access::Kind::read:
    case Access::Kind::stale_read: {
      std::optional<std::string> value = value_in(result, access.key);
      if (value) access.value = std::move(*value);
      return value.has_value();
    }
    case Access::Kind::write:
      return result.type == (access.value.empty() ? Type::integer : Type::status);
    case Access::Kind::compare_and_set:
      access.applied = result.type == Type::status;
      return access.applied || result.type == Type::null;
    case Access::Kind::append:
      access.length = static_cast<uint64_t>(result.number);
      return result.type == Type::integer;
  }
  return false;
}

traces::OperationType traced_type(const Operation& operation) {
  using traces::OperationType;
  if (operation.accesses.size() != 1) return OperationType::other;
  const Access& access = operation.accesses.front();
  switch (access.kind) {
    case Access::Kind::read:
      return OperationType::get;
    case Access::Kind::stale_read:
      return OperationType::none;
    case Access::Kind::write:
      return access.value.empty() ? OperationType::del : OperationType::put;
    case Access::Kind::compare_and_set:
      return OperationType::cas;
    case Access::Kind::append:
      return OperationType::append;
  }
  return OperationType::other;
}

void trace_invocation(Cluster& cluster, MachineId machine, const Operation& operation) {
  constexpr uint32_t kLanes = 10;  // A lane for each connection would make hundreds.
  const Access& first = operation.accesses.front();
  const std::string label = concat(operation.number, ": ", label_of(operation));
  traces::ClientRequest request{.client = static_cast<uint32_t>(1 + operation.connection % kLanes),
                                .type = traced_type(operation),
                                .key = key_name(first.key),
                                .expected = first.expected,
                                .label = label};
  if (!first.value.empty()) request.value = first.value;
  cluster.trace_request(machine, operation.number, request);
}

void trace_end(Cluster& cluster, MachineId machine, const Operation& operation) {
  const Access& first = operation.accesses.front();
  traces::ClientResponse response;
  if (!operation.ok())
    response.end =
        operation.outcome == Operation::Outcome::failed ? OperationEnd::failed : OperationEnd::unknown;
  else if (first.kind == Access::Kind::compare_and_set)
    response.value = first.applied ? "true" : "false";
  else if (first.reads())
    response.value = first.value;
  cluster.trace_response(machine, operation.number, response);
}

}  // namespace

CommandWords command_for(const Access& access) {
  const char* key = key_name(access.key);
  switch (access.kind) {
    case Access::Kind::read:
    case Access::Kind::stale_read:
      return {"GET", key};
    case Access::Kind::write: {
      if (access.value.empty()) return {"DEL", key};
      CommandWords words{"SET", key, access.value};
      if (has_large_values(access.key)) words.back().resize(kLargeValueBytes, kValuePadding);
      return words;
    }
    case Access::Kind::compare_and_set:
      if (access.expected.empty()) return {"SET", key, access.value, "NX"};
      return {"SET", key, access.value, "IFEQ", access.expected};
    case Access::Kind::append:
      return {"APPEND", key, access.value};
  }
  return {};
}

std::optional<std::string> value_in(const ServerReply& reply, Key key) {
  if (reply.type == ServerReply::Type::null) return "";
  if (reply.type != ServerReply::Type::string || reply.text.empty()) return std::nullopt;
  if (!has_large_values(key)) return reply.text;
  const size_t end = reply.text.find(kValuePadding);
  const bool is_intact = reply.text.size() == kLargeValueBytes &&
                         reply.text.find_first_not_of(kValuePadding, end) == std::string::npos;
  return is_intact ? std::optional(reply.text.substr(0, end)) : std::nullopt;
}

std::string HistoryRecorder::unique_value(Key key) {
  std::string value = concat(++values_);
  if (is_list(key)) value += kElementEnd;
  return value;
}

HistoryRecorder::Handle HistoryRecorder::invoke(MachineId machine, ConnectionId connection,
                                                std::vector<Access> accesses) {
  PAXO_ASSERT(!accesses.empty());
  const std::optional<NodeStatus> status = testbed_.cluster.status(machine);
  Operation& operation = history_.operations.emplace_back();
  operation.number = ++operations_;
  operation.connection = connection;
  operation.server = status ? status->id : 0;
  operation.accesses = std::move(accesses);
  operation.invoked = tick();
  machines_.push_back(machine);
  if (traces_) trace_invocation(testbed_.cluster, machine, operation);
  return history_.operations.size() - 1;
}

bool HistoryRecorder::complete(Handle handle, const ServerReply& reply,
                               const std::vector<const ServerReply*>& results) {
  Operation& operation = history_.operations[handle];
  if (reply.is_uncertain() || reply.is_transient_refusal()) {
    end(handle, reply.is_uncertain() ? Operation::Outcome::unknown : Operation::Outcome::failed);
    return false;
  }
  bool fits = results.size() == operation.accesses.size();
  for (size_t i = 0; fits && i < results.size(); ++i) fits = read_result(*results[i], operation.accesses[i]);
  if (fits)
    end(handle, Operation::Outcome::ok);
  else
    testbed_.fail({Check::reply,
                   concat(describe(operation), " got ", describe(reply)),
                   testbed_.now(),
                   operation.server,
                   {operation.number}});
  return fits;
}

void HistoryRecorder::end(Handle handle, Operation::Outcome outcome) {
  Operation& operation = history_.operations[handle];
  operation.outcome = outcome;
  operation.ended_us = testbed_.now();
  if (outcome != Operation::Outcome::unknown) operation.returned = tick();
  testbed_.milestones.count(outcome == Operation::Outcome::ok       ? Milestone::operation_ok
                            : outcome == Operation::Outcome::failed ? Milestone::operation_refused
                                                                    : Milestone::operation_unknown);
  if (traces_) trace_end(testbed_.cluster, machines_[handle], operation);
}

void HistoryRecorder::check() {
  HistoryVerdict verdict = check_client_history(history_);
  undecided_ = undecided_ || verdict.undecided;
  if (verdict.failure) testbed_.fail(std::move(*verdict.failure));
}

void HistoryRecorder::record_backup(const std::vector<std::string>& values, uint64_t began) {
  PAXO_ASSERT(values.size() == kKeys);
  Operation& backup = history_.operations.emplace_back();
  backup.number = ++operations_;
  backup.outcome = Operation::Outcome::ok;
  backup.is_backup = backup.is_final = true;
  backup.invoked = began;
  backup.returned = tick();
  backup.ended_us = testbed_.now();
  for (Key key = 0; key < kKeys; ++key) backup.accesses.push_back({Access::Kind::read, key, values[key]});
  machines_.push_back(0);
}

void HistoryRecorder::begin_history(const std::vector<std::string>& values) {
  PAXO_ASSERT(values.size() == kKeys);
  history_ = {};
  machines_.clear();
  for (Key key = 0; key < kKeys; ++key) history_.initial[key] = values[key];
}

}  // namespace paxoscope::native::sim::workload
