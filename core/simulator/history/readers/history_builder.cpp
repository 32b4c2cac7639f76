#include "history/readers/history_builder.h"

#include <algorithm>

#include "history/readers/edn_parser.h"
#include "history/readers/history_reader.h"

namespace paxoscope::histories {

namespace {

bool is_unknown(const Value& value) {
  return value.is_string() && value.get_ref<const std::string&>() == "unknown";
}

/// A text that is equal for equal values.
std::string identity_of(const Value& value) {
  if (has_text(value)) return concat(value.is_string() ? "\"" : "'", text_of(value));
  return json_line(value);
}

/// The text that a value stands for in the kv model.
std::string kv_text(const Value& value) {
  if (value.is_null()) return {};
  return has_text(value) ? std::string(text_of(value)) : to_json_text(value);
}

HistoryValue digest_of(const Value& value, HistoryModel model) {
  if (model == HistoryModel::kv) return HistoryValue::of(kv_text(value));
  return value.is_null() ? HistoryValue::null() : HistoryValue::of(identity_of(value));
}

bool is_json(Format format) {
  return format == Format::json_lines || format == Format::json_array;
}

/// A bare word or a date is also an EDN token, but on a command line it means a string. So does a keyword if
/// the history is JSON, which has none.
bool stays_atom(std::string_view token, Format format) {
  if (token.find_first_not_of(is_json(format) ? "0123456789" : "0123456789/",
                              token.starts_with('-') ? 1 : 0) == std::string_view::npos)
    return token.find_first_of("0123456789") != std::string_view::npos;
  return !is_json(format) && token.find_first_of(":\\#") == 0;
}

Value parse_initial(const std::string& text, Format format) {
  Value json = parse_json_value(text);
  if (!json.is_discarded() && !json.is_number() && (is_json(format) || !json.is_structured())) return json;
  TextInput input(text);
  Result<Value> edn = EdnParser(input).parse();
  if (!edn || input.peek() != TextInput::kEnd || (edn->is_binary() && !stays_atom(text_of(*edn), format)))
    return text;
  return std::move(*edn);
}

tl::unexpected<Error> not_a_key_value_pair() {
  return fail_as(kNeedsIndependentNo,
                 "\"value\" must be a [key value] pair in a history with independent keys; "
                 "if the pairs are ordinary values, pass --independent no");
}

}  // namespace

HistoryDigest parse_initial_state(const std::string& text, HistoryModel model, Format format) {
  return digest_of(parse_initial(text, format), model).digest;
}

HistoryBuilder::HistoryBuilder(Format format, Workload workload, ReadOptions options)
    : workload_(workload), options_(std::move(options)) {
  history_.format = format;
  history_.model = workload.model;
  history_.initial = initial_state(workload.model);
  if (workload.absent_is_zero) history_.initial = digest_of(0, workload.model).digest;
  if (!options_.initial) return;
  history_.initial = parse_initial_state(*options_.initial, workload.model, format);
  writes_only_numbers_ = !has_text(parse_initial(*options_.initial, format));
}

Result<void> HistoryBuilder::add(const Event& event) {
  ++events_;
  if (event.from_nemesis()) {
    nemesis_.add(event.word("f"), events_);
    times_.add(event, TimeOrder::EventRole::other);
    return {};
  }
  Result<const OperationType*> type = nullptr;
  if (event.word("type") == "invoke") type = operation_type(event);
  if (!type) return tl::unexpected<Error>(type.error());
  if (const auto added = dispatch(event, *type); !added)
    return fail_at(event.line, added.error().text, added.error().id);
  return {};
}

/// `type` is null unless the event is an invocation.
Result<void> HistoryBuilder::dispatch(const Event& event, const OperationType* type) {
  const Value* name = event.find("process");
  if (name == nullptr && event.find("type") == nullptr)
    return fail(
        "an event needs \"process\" and \"type\", and a record of a whole operation needs \"call\" and "
        "\"return\"");
  if (name == nullptr || !(name->is_number_integer() || has_text(*name)))
    return fail("\"process\" must be a whole number or a name");
  const uint32_t process = process_index(*name, event.lane);
  if (type != nullptr) return invoke(event, process, *type);
  const std::string_view outcome = event.word("type");
  if (outcome.empty()) return fail("\"type\" must be invoke, ok, fail or info");
  if (outcome != "ok" && outcome != "fail" && outcome != "info")
    return fail(concat("\"type\" is ", quote(outcome), ", but must be invoke, ok, fail or info"));
  if (open_[process] != kIdle) return complete(event, std::exchange(open_[process], kIdle), outcome);
  // Jepsen also logs notes as info events, and a failure constrains nothing.
  times_.add(event, TimeOrder::EventRole::other);
  if (outcome != "ok") return {};
  return fail(
      concat("process ", history_.processes[process], " completes an operation that it never invoked"));
}

Result<void> HistoryBuilder::invoke(const Event& event, uint32_t process, const OperationType& type) {
  if (open_[process] != kIdle)
    return fail(concat("process ", history_.processes[process],
                       " invokes an operation while the one from line ",
                       history_.records[open_[process]].invoked_line, " is still pending"));
  // Maelstrom's lin-kv workload is a key-value store whose operations are called read and write.
  const bool lin_kv = workload_.independent && workload_.model == HistoryModel::kv;
  if (!type.belongs_to(workload_.model) && !lin_kv)
    return fail(concat("\"f\" is ", quote(type.f), ", not an operation of the model ",
                       model_name(workload_.model), "; it belongs to ",
                       type.in_cas_register ? "cas-register" : "kv", " (see --model)"));
  const Value* key = event.find("key");
  const Value* argument = event.find("value");
  if (workload_.independent) {
    if (argument == nullptr || !is_pair(*argument)) return not_a_key_value_pair();
    key = &(*argument)[0];
    argument = &(*argument)[1];
  }
  if (key == nullptr && options_.model == HistoryModel::kv)
    return fail("\"key\" is missing; every operation of the kv model needs one");

  HistoryOperation operation;
  operation.kind = type.kind;
  operation.key = key_index(key);
  operation.invoked = events_;
  RecordedOperation record;
  record.f = type.f;
  record.process = process;
  record.invoked_line = event.line;
  record.is_whole_line = event.is_whole_line;
  times_.add(event, TimeOrder::EventRole::invocation, process);
  if (auto read = read_argument(argument, operation, record); !read) return read;
  only_reads_and_writes_ = only_reads_and_writes_ && type.in_register;
  has_appends_ = has_appends_ || type.kind == HistoryKind::append;
  open_[process] = history_.operations.size();
  history_.operations.push_back(operation);
  history_.records.push_back(std::move(record));
  failed_.push_back(false);
  return {};
}

Result<void> HistoryBuilder::read_argument(const Value* argument, HistoryOperation& operation,
                                           RecordedOperation& record) {
  if (operation.kind == HistoryKind::read) return {};
  if (std::string_view(record.f) == "delete") {
    operation.value = digest_of(workload_.absent_is_zero ? Value(0) : Value(), workload_.model);
    return {};
  }
  if (argument == nullptr) return fail(concat("\"value\" is missing; a ", record.f, " needs one"));
  record.value = to_json_text(*argument);
  if (operation.kind == HistoryKind::cas) {
    if (!is_pair(*argument))
      return fail(
          concat("\"value\" of a cas must be ", workload_.independent ? "[key, [old, new]]" : "[old, new]"));
    const Result<HistoryValue> expected = to_value((*argument)[0]);
    if (!expected) return tl::unexpected<Error>(expected.error());
    operation.expected = *expected;
    note_observed((*argument)[0]);
    argument = &(*argument)[1];
  }
  const Result<HistoryValue> written = to_value(*argument);
  if (!written) return tl::unexpected<Error>(written.error());
  operation.value = *written;
  writes_only_numbers_ = writes_only_numbers_ && argument->is_number();
  return {};
}

Result<void> HistoryBuilder::complete(const Event& event, size_t index, std::string_view outcome) {
  HistoryOperation& operation = history_.operations[index];
  RecordedOperation& record = history_.records[index];
  const std::string_view f = event.word("f");
  if (event.find("f") != nullptr && f.substr(f.rfind('/') + 1) != record.f)
    return fail(concat("\"f\" differs from the invocation on line ", record.invoked_line));
  const Value* key = event.find("key");
  if (key != nullptr && !key->is_null() && !workload_.independent && key_index(key) != operation.key)
    return fail(concat("\"key\" differs from the invocation on line ", record.invoked_line));

  const bool cas = operation.kind == HistoryKind::cas;
  const bool mismatch = outcome == "fail" && cas && options_.failed_cas_is_mismatch;
  const bool is_definite = outcome == "ok" || mismatch;
  times_.add(event, is_definite ? TimeOrder::EventRole::completion : TimeOrder::EventRole::abandonment,
             record.process);
  if (!is_definite) {
    failed_[index] = outcome == "fail";
    record.abandoned = events_;
    if (failed_[index] && operation.kind != HistoryKind::read)
      history_.failed_writes.push_back({operation.key, operation.value, operation.invoked, event.line});
    return {};
  }
  operation.returned = events_;
  record.returned_line = event.line;
  if (operation.kind == HistoryKind::read) return read_result(event, index);
  if (!cas) return {};
  const Value* applied = event.find("applied");
  if (applied != nullptr && !applied->is_boolean()) return fail("\"applied\" must be true or false");
  operation.applied = mismatch || (applied != nullptr && !applied->get<bool>()) ? Applied::no : Applied::yes;
  return {};
}

Result<void> HistoryBuilder::read_result(const Event& event, size_t index) {
  HistoryOperation& operation = history_.operations[index];
  RecordedOperation& record = history_.records[index];
  const Value* result = event.find("value");
  if (result == nullptr)
    return fail("\"value\" is missing; a completed read needs the value that it returned");
  if (workload_.independent) {
    if (!is_pair(*result)) return not_a_key_value_pair();
    if (key_index(&(*result)[0]) != operation.key)
      return fail(concat("the key differs from the invocation on line ", record.invoked_line));
    result = &(*result)[1];
  }
  const Result<HistoryValue> seen = to_value(*result);
  if (!seen) return tl::unexpected<Error>(seen.error());
  operation.value = *seen;
  note_observed(*result);
  operation.value_seen = !(result->is_null() && options_.null_reads_match_any);
  record.value = to_json_text(*result);
  if (is_json(history_.format) && is_unknown(*result)) unknown_reads_.push_back(index);
  return {};
}

Result<HistoryValue> HistoryBuilder::to_value(const Value& value) const {
  // A collection usually means another model (a set, several registers), whose verdict would be wrong.
  if (value.is_structured() && !options_.independent.has_value())
    return fail_as(
        workload_.independent ? kNeedsIndependentYes : kNeedsIndependentNo,
        concat("\"value\" must be null, a number, a string or a boolean, not ", quote(to_json_text(value)),
               "; set, list and multi-register models are not supported. To treat a collection as one "
               "value, pass --independent ",
               workload_.independent ? "yes" : "no"));
  return digest_of(value, workload_.model);
}

void HistoryBuilder::note_observed(const Value& value) {
  if (workload_.model == HistoryModel::kv) observed_.add(kv_text(value));
}

uint32_t HistoryBuilder::process_index(const Value& process, uint32_t lane) {
  const auto [entry, added] = process_indexes_.try_emplace(concat(lane, " ", identity_of(process)),
                                                           static_cast<uint32_t>(open_.size()));
  if (added) {
    open_.push_back(kIdle);
    history_.processes.push_back(to_json_text(process));
  }
  return entry->second;
}

/// A missing, null or empty key is the unnamed key.
uint64_t HistoryBuilder::key_index(const Value* key) {
  const bool named =
      key != nullptr && !key->is_null() && !(key->is_string() && key->get_ref<const std::string&>().empty());
  const auto [entry, added] = key_indexes_.try_emplace(named ? identity_of(*key) : "", history_.keys.size());
  if (added) history_.keys.push_back(named ? to_json_text(*key) : "");
  return entry->second;
}

void HistoryBuilder::drop_failed() {
  size_t kept = 0;
  for (size_t i = 0; i < failed_.size(); ++i) {
    if (failed_[i]) continue;
    history_.operations[kept] = history_.operations[i];
    if (kept != i) history_.records[kept] = std::move(history_.records[i]);
    ++kept;
  }
  history_.operations.resize(kept);
  history_.records.resize(kept);
}

/// Porcupine's etcd histories, of one compare-and-set register of numbers, record a read that timed out as a
/// read of "unknown". In any other history that string is an ordinary value.
void HistoryBuilder::forget_lost_reads() {
  const bool has_cas =
      std::any_of(history_.operations.begin(), history_.operations.end(),
                  [](const HistoryOperation& operation) { return operation.kind == HistoryKind::cas; });
  if (unknown_reads_.empty() || !has_cas || !writes_only_numbers_ ||
      history_.model != HistoryModel::cas_register || history_.keys != std::vector<std::string>{""})
    return;
  for (const size_t index : unknown_reads_) history_.operations[index].value_seen = false;
  history_.warnings.emplace_back(
      "The register holds only numbers, so a read of \"unknown\" counts as a read that timed out, as in "
      "Porcupine's etcd histories.");
}

Result<RecordedHistory> HistoryBuilder::finish() && {
  forget_lost_reads();
  drop_failed();
  history_.nemesis = std::move(nemesis_).finish();
  if (const Result<void> ordered = times_.apply(history_); !ordered)
    return tl::unexpected<Error>(ordered.error());
  if (has_appends_) history_.observed = std::move(observed_);
  if (!options_.model && history_.model == HistoryModel::cas_register && only_reads_and_writes_)
    history_.model = HistoryModel::register_;
  return std::move(history_);
}

}  // namespace paxoscope::histories
