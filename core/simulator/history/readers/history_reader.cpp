#include "history/readers/history_reader.h"

#include "history/readers/history_builder.h"
#include "history/readers/operation_records.h"

namespace paxoscope::histories {

namespace {

/// Holds back the first events until the workload can be detected from them, then streams into a builder.
class DetectingBuilder {
 public:
  DetectingBuilder(const TextInput& input, Format format, const ReadOptions& options)
      : input_(input), format_(format), options_(options) {}

  Result<void> add(Event event) {
    constexpr uint64_t kSampleBytes = uint64_t{1} << 20;
    if (builder_) return builder_->add(event);
    // The sample is measured from the first invocation, since a log may start with pages of setup.
    if (!sample_end_ && !event.from_nemesis()) sample_end_ = input_.offset() + kSampleBytes;
    if (event.from_nemesis())
      event.fields = Value::object(
          {{"process", "nemesis"}, {"f", event.word("f")}, {"time", event.fields.value("time", Value())}});
    sample_.push_back(std::move(event));
    constexpr size_t kMaxSampleEvents = 100'000;
    const bool enough =
        input_.offset() >= sample_end_.value_or(UINT64_MAX) || sample_.size() >= kMaxSampleEvents;
    return enough ? flush() : Result<void>();
  }

  /// Detects the workload and processes the events that were held back, unless that is already done.
  Result<void> flush() {
    if (builder_ || sample_.empty()) return {};
    const std::vector<Event> events = std::exchange(sample_, {});
    Result<Workload> workload = detect_workload(events, options_);
    if (!workload) return tl::unexpected<Error>(workload.error());
    workload->absent_is_zero = absent_is_zero_;
    builder_.emplace(format_, *workload, options_);
    for (const Event& event : events)
      if (auto added = builder_->add(event); !added) return added;
    return {};
  }

  /// Sets Workload::absent_is_zero. Call it before the first event.
  void set_absent_is_zero(bool absent_is_zero) { absent_is_zero_ = absent_is_zero; }

  /// Returns whether there was an event. Call flush() first.
  [[nodiscard]] bool has_events() const { return builder_.has_value(); }
  /// Requires has_events().
  Result<RecordedHistory> finish() { return std::move(*builder_).finish(); }

 private:
  const TextInput& input_;
  Format format_;
  const ReadOptions& options_;
  std::vector<Event> sample_;
  std::optional<uint64_t> sample_end_;
  std::optional<HistoryBuilder> builder_;
  bool absent_is_zero_ = false;
};

Result<void> read_events(TextInput& input, Format format, const EventSink& sink) {
  if (format == Format::edn) return read_edn_events(input, sink);
  if (format == Format::log_text) return read_log_events(input, sink);
  return read_json_events(input, format == Format::json_array, sink);
}

Result<RecordedHistory> read_input(TextInput& input, const ReadOptions& options) {
  const Format format = detect_format(input);
  const std::string start(input.lookahead(64));
  DetectingBuilder builder(input, format, options);
  const EventSink add_event = [&](Event event) { return builder.add(std::move(event)); };
  OperationRecords records;
  std::optional<bool> has_records;  // The first event decides.
  Result<void> read = read_events(input, format, [&](Event event) {
    if (!has_records) has_records = is_operation_record(event) || is_porcupine_event(event);
    return *has_records ? records.add(event) : add_event(std::move(event));
  });
  if (read) read = records.finish();
  builder.set_absent_is_zero(records.absent_is_zero());
  if (read) read = records.replay(add_event);
  // To a parser, input that failed looks truncated, so the real cause takes precedence.
  if (!input.error().empty()) return fail_at(input.error_line(), input.error());
  // Events that were held back precede a syntax error in the file.
  if (const auto flushed = builder.flush(); !flushed) return tl::unexpected<Error>(flushed.error());
  if (!read) return tl::unexpected<Error>(read.error());
  if (builder.has_events()) {
    Result<RecordedHistory> history = builder.finish();
    if (history && records.has_numbered_operations())
      history->warnings.emplace_back(
          "The operations 0, 1 and 2 were read as get, put and append, as in Porcupine's key-value model.");
    return history;
  }
  if (start.empty()) return fail_at(1, "no operations found; the file is empty");
  return fail_at(
      1, concat("no operations found; the file starts with ", quote(start.substr(0, start.find('\n'))),
                ", but must hold JSON lines, a JSON array, Jepsen EDN or Jepsen log text"));
}

}  // namespace

const char* model_name(HistoryModel model) {
  if (model == HistoryModel::kv) return "kv";
  return model == HistoryModel::cas_register ? "cas-register" : "register";
}

Result<HistoryModel> parse_model(std::string_view name) {
  for (const HistoryModel model : {HistoryModel::register_, HistoryModel::cas_register, HistoryModel::kv})
    if (name == model_name(model)) return model;
  return fail(concat("the model ", quote(name), " is not supported; choose register, cas-register or kv"));
}

Result<RecordedHistory> read_history(ByteSource source, const std::string& name, const ReadOptions& options) {
  TextInput input(std::move(source), options.max_bytes);
  Result<RecordedHistory> history = read_input(input, options);
  if (!history) return fail_as(history.error().id, concat(name, ":", history.error().text));
  return history;
}

Result<RecordedHistory> read_history_text(std::string_view text, const std::string& name,
                                          const ReadOptions& options) {
  const auto source = [&text](char* buffer, size_t capacity) -> Result<size_t> {
    const size_t count = text.copy(buffer, capacity);
    text.remove_prefix(count);
    return count;
  };
  return read_history(source, name, options);
}

}  // namespace paxoscope::histories
