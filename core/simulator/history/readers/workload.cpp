#include "history/readers/workload.h"

namespace paxoscope::histories {

namespace {

constexpr OperationType kOperationTypes[] = {
    {"read", HistoryKind::read, true, true, false},    {"write", HistoryKind::write, true, true, false},
    {"cas", HistoryKind::cas, false, true, true},      {"get", HistoryKind::read, false, false, true},
    {"put", HistoryKind::write, false, false, true},   {"append", HistoryKind::append, false, false, true},
    {"delete", HistoryKind::write, false, true, true},
};

/// Common Jepsen and Maelstrom workloads that the checker has no model for.
struct UnsupportedModel {
  const char* name;
  std::string_view operations;  ///< Each name stands between two spaces.
};
constexpr UnsupportedModel kUnsupportedModels[] = {
    {"mutex", " acquire release lock unlock "},
    {"set or counter", " add "},
    {"set", " remove insert contains "},
    {"counter", " inc incr increment dec decr decrement "},
    {"queue", " enqueue dequeue drain "},
    {"stack", " push pop "},
    {"transaction (txn: multi-register, list-append or rw-register)", " txn "},
    {"bank", " transfer "},
    {"broadcast", " broadcast "},
    {"echo", " echo "},
    {"unique-ids", " generate "},
    {"Kafka log", " send poll assign subscribe "},
};

/// Whether an invocation's value can only be a `[key value]` pair. A plain cas has a pair too: `[old new]`.
bool has_key_value_pair(const Event& invocation, const OperationType& type) {
  const Value* key = invocation.find("key");
  const Value* value = invocation.find("value");
  if ((key != nullptr && !key->is_null()) || value == nullptr || !is_pair(*value)) return false;
  return type.kind != HistoryKind::cas || is_pair((*value)[1]);
}

}  // namespace

const OperationType* find_operation_type(std::string_view f) {
  for (const OperationType& type : kOperationTypes)
    if (f == type.f) return &type;
  return nullptr;
}

Result<const OperationType*> operation_type(const Event& invocation) {
  std::string_view f = invocation.word("f");
  if (const size_t slash = f.rfind('/'); slash != std::string_view::npos) f.remove_prefix(slash + 1);
  if (const OperationType* type = find_operation_type(f)) return type;
  const Value* field = invocation.find("f");
  if (field == nullptr)
    return fail_at(invocation.line, "\"f\" is missing; it names the operation, such as read");
  for (const UnsupportedModel& model : kUnsupportedModels)
    if (model.operations.find(concat(" ", f, " ")) != std::string_view::npos)
      return fail_at(invocation.line, concat(quote(f), " is an operation of the ", model.name,
                                             " model, which is not supported; the supported models are "
                                             "register, cas-register and kv"));
  return fail_at(invocation.line,
                 concat("\"f\" is ", quote(f.empty() ? to_json_text(*field) : std::string(f)),
                        ", which belongs to no supported model; the supported operations are "
                        "read, write, cas, get, put, append and delete"));
}

Result<Workload> detect_workload(std::span<const Event> events, const ReadOptions& options) {
  std::optional<HistoryModel> model = options.model;
  bool independent = false;
  for (const Event& event : events) {
    if (event.from_nemesis() || event.word("type") != "invoke") continue;
    const Result<const OperationType*> found = operation_type(event);
    if (!found) return tl::unexpected<Error>(found.error());
    const OperationType& type = **found;
    if (!model && type.in_kv != type.in_cas_register)
      model = type.in_kv ? HistoryModel::kv : HistoryModel::cas_register;
    independent = independent || has_key_value_pair(event, type);
  }
  return Workload{model.value_or(HistoryModel::cas_register), options.independent.value_or(independent)};
}

}  // namespace paxoscope::histories
