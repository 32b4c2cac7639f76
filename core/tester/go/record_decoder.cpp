#include "go/record_decoder.h"

namespace paxoscope::testing {
namespace {

constexpr size_t kMaxStepValues = 3'000'000;
constexpr int kMaxValueDepth = 2000;

std::optional<int64_t> read_optional_number(adapter::Reader& reader) {
  if (!reader.flag()) return std::nullopt;
  return reader.number();
}

std::shared_ptr<const SnapshotContents> read_snapshot_contents(adapter::Reader& reader) {
  auto contents = std::make_shared<SnapshotContents>();
  contents->from_disk = reader.flag();
  contents->readable = reader.flag();
  contents->commands.resize(reader.count());
  for (int64_t& command : contents->commands) command = reader.number();
  return contents;
}

}  // namespace

Result<void> RecordDecoder::decode(std::string_view records, Transcript& transcript, PrintCollector& prints) {
  using adapter::Record;
  adapter::Reader reader(records);
  while (!reader.at_end()) {
    const auto kind = static_cast<Record>(reader.up_to(static_cast<size_t>(Record::busy_loop)));
    Event event;
    event.time_us = reader.number();
    event.server = static_cast<ServerId>(reader.up_to(states_.size() - 1));
    switch (kind) {
      case Record::sent:
        event.type = EventType::sent;
        read_message(reader, event, transcript);
        break;
      case Record::proposed:
        event.type = EventType::proposed;
        event.command = reader.number();
        event.accepted = reader.flag();
        event.index = reader.number();
        event.term = reader.number();
        break;
      case Record::applied:
        event.type = EventType::applied;
        event.index = reader.number();
        event.command = reader.number();
        break;
      case Record::snapshot_taken:
        event.type = EventType::snapshot_taken;
        event.index = reader.number();
        break;
      case Record::snapshot_restored:
        event.type = EventType::snapshot_restored;
        event.index = reader.number();
        event.snapshot = read_snapshot_contents(reader);
        break;
      case Record::state:
        event.type = EventType::state;
        event.state = read_state(reader, event.server);
        break;
      case Record::print: {
        const auto size = static_cast<uint64_t>(reader.number());
        prints.add(event.server, event.time_us, reader.text(), size, transcript.events);
        continue;
      }
      case Record::aborted:
        ending_ = {.server = event.server, .time_us = event.time_us};
        ending_->abort.kind =
            static_cast<Abort::Kind>(reader.up_to(static_cast<size_t>(Abort::Kind::output_limit)));
        ending_->abort.text = reader.text();
        ending_->abort.stack = reader.text();
        continue;
      case Record::made:
        addresses_[event.server] = static_cast<uint64_t>(reader.number());
        continue;
      case Record::goroutines:
        goroutines_ = {.dump = std::string(reader.text())};
        while (const int64_t id = reader.number()) {
          goroutines_.servers[id] = static_cast<ServerId>(reader.up_to(states_.size() - 1));
          goroutines_.jobs[id] = reader.number();
        }
        continue;
      case Record::busy_loop:
        transcript.busy_loops.push_back(as_valid_utf8(reader.text()));
        continue;
      case Record::unusable:
        return fail("The solution cannot be tested: " + as_valid_utf8(reader.text()) + ".");
      default:
        read_store_record(kind, reader, event, transcript);
    }
    if (!reader.damaged()) transcript.events.push_back(std::move(event));
  }
  if (reader.damaged())
    return fail("The solution's process sent a damaged report, which suggests that it overwrites memory.");
  return {};
}

void RecordDecoder::read_store_record(adapter::Record kind, adapter::Reader& reader, Event& event,
                                      Transcript& transcript) {
  using adapter::Record;
  std::vector<ClerkOperation>& operations = transcript.clerk_operations;
  std::vector<ClerkCall>& calls = transcript.clerk_calls;
  const auto read_position = [&](size_t count) {
    if (count == 0) reader.mark_damaged();
    event.index = static_cast<int64_t>(reader.up_to(count - 1));
    return static_cast<size_t>(event.index);
  };
  if (kind == Record::call_sent) {
    const size_t operation = read_position(operations.size());
    event.type = EventType::call_sent;
    event.index = std::ssize(calls);
    calls.push_back(
        {.operation = operation, .server = event.server, .arguments = std::string(reader.text())});
  } else if (kind == Record::call_answered) {
    event.type = EventType::call_answered;
    if (const size_t call = read_position(calls.size()); !reader.damaged())
      read_value(reader, calls[call].reply, 0);
  } else if (kind == Record::returned) {
    event.type = EventType::operation_returned;
    const size_t operation = read_position(operations.size());
    if (reader.damaged()) return;
    operations[operation].result = {.value = as_valid_utf8(reader.text()),
                                    .version = reader.number(),
                                    .error = as_valid_utf8(reader.text())};
  } else if (kind == Record::received) {
    event.type = reader.flag() ? EventType::snapshot_restored : EventType::applied;
    if (event.type == EventType::snapshot_restored) event.snapshot = std::make_shared<SnapshotContents>();
    event.index = reader.number();
    event.accepted = reader.flag();
    event.is_uncertain = reader.flag();
    event.text = reader.text();
  } else if (kind == Record::sizes) {
    event.type = EventType::sizes;
    event.index = reader.number();
    event.term = reader.number();
  } else {
    event.type = EventType::snapshot_taken;
    event.index = reader.number();
    event.text = reader.text();
  }
}

void RecordDecoder::read_message(adapter::Reader& reader, Event& event, Transcript& transcript) {
  Message message;
  message.id = event.message = static_cast<MessageId>(transcript.messages.size() + 1);
  message.from = event.server;
  message.to = static_cast<ServerId>(reader.up_to(states_.size() - 1));
  message.reply_to = static_cast<MessageId>(reader.up_to(transcript.messages.size()));
  message.name = as_valid_utf8(reader.text());
  read_value(reader, message.body, 0);
  message.snapshot_index = static_cast<LogIndex>(reader.number());
  transcript.messages.push_back(std::move(message));
}

void RecordDecoder::read_value(adapter::Reader& reader, Value& value, int depth) {
  using adapter::ValueTag;
  using Kind = Value::Kind;
  ++step_values_;
  if (depth > kMaxValueDepth) reader.mark_damaged();
  const auto tag = static_cast<ValueTag>(reader.up_to(static_cast<size_t>(ValueTag::map)));
  switch (tag) {
    case ValueTag::null:
      break;
    case ValueTag::boolean:
    case ValueTag::number:
    case ValueTag::bytes:
      value.kind = tag == ValueTag::boolean  ? Kind::boolean
                   : tag == ValueTag::number ? Kind::number
                                             : Kind::bytes;
      value.number = reader.number();
      break;
    case ValueTag::text:
      value.kind = Kind::text;
      value.text = as_valid_utf8(reader.text());
      break;
    case ValueTag::list:
    case ValueTag::map:
      value.kind = tag == ValueTag::list ? Kind::list : Kind::record;
      value.items.resize(reader.count());
      for (Value& item : value.items) {
        if (tag == ValueTag::map) item.name = as_valid_utf8(reader.text());
        read_value(reader, item, depth + 1);
      }
      break;
    case ValueTag::record:
      read_record_value(reader, value, depth);
      break;
  }
}

void RecordDecoder::read_record_value(adapter::Reader& reader, Value& value, int depth) {
  const size_t shape = reader.up_to(shapes_.size());
  if (shape == shapes_.size())
    for (std::string& name : shapes_.emplace_back(reader.count())) name = reader.text();
  value.kind = Value::Kind::record;
  value.items.resize(shapes_[shape].size());
  for (size_t i = 0; i < value.items.size(); ++i) {
    value.items[i].name = shapes_[shape][i];
    read_value(reader, value.items[i], depth + 1);
  }
}

std::shared_ptr<const ServerState> RecordDecoder::read_state(adapter::Reader& reader, ServerId server) {
  auto state = std::make_shared<ServerState>();
  state->term = reader.number();
  state->leads = reader.flag();
  state->commit_index = read_optional_number(reader);
  state->last_applied = read_optional_number(reader);
  if (const std::optional<int64_t> vote = read_optional_number(reader))
    state->voted_for = *vote >= 0 && *vote < std::ssize(states_) - 1 ? static_cast<ServerId>(*vote + 1) : 0;

  // The log is the start of the previous one, followed by new entries.
  const bool has_log = reader.flag();
  std::vector<LogEntry> log;
  if (states_[server] && states_[server]->log) log = *states_[server]->log;
  log.resize(reader.up_to(log.size()));
  for (size_t added = reader.count(); added > 0; --added)
    log.push_back({read_optional_number(reader), reader.number()});
  if (has_log) state->log = std::move(log);
  return states_[server] = state;
}

std::optional<Abort> RecordDecoder::exceeded_limit() const {
  if (step_values_ > kMaxStepValues)
    return Abort{Abort::Kind::output_limit, "the limit is 3,000,000 message fields at one instant"};
  return std::nullopt;
}

}  // namespace paxoscope::testing
