// What a person sees of the quorum register: its messages and its servers.
#include <algorithm>

#include "base/text.h"
#include "quorum_register/factory.h"
#include "quorum_register/register_replica.h"
#include "view/client_history.h"
#include "view/describe_text.h"
#include "view/fields.h"
#include "view/futures.h"
#include "view/message_text.h"
#include "view/named_text.h"
#include "view/observation.h"
#include "view/roles.h"
#include "view/variables.h"

namespace paxoscope {

namespace {

using namespace quorum_register;
using Values = RegisterValues<RegisterValue, RegisterKey>;
using WrittenValue = Written<RegisterValue>;

constexpr const char* kNames[] = {"Query", "Query reply", "Store", "Store reply"};

std::string text_of(const ShortText& text) { return std::string(text.view()); }

/// What a message carries; null: nothing.
const WrittenValue* carried(const RegisterMessage& message) {
  if (const auto* answer = std::get_if<QueryAnswer<RegisterValue>>(&message.body)) return &answer->written;
  if (const auto* store = std::get_if<Store<RegisterValue, RegisterKey>>(&message.body)) return &store->written;
  return nullptr;
}

/// Sets a message's summary and detail. None is ever stale: an older value is acknowledged like a newer one.
void word_register_message(const RegisterMessage& message, MessageView& view) {
  if (const auto* query = std::get_if<Query<RegisterKey>>(&message.body))
    return set_text(view, "key " + short_command(query->key.text.view()), concat("asks for the value of ", query->key.text.view()));
  const WrittenValue* kept = carried(message);
  if (kept == nullptr) return set_text(view, "stored", "holds this value or a newer one");
  const Epoch stamp = stamp_epoch(kept->stamp);
  if (!stamp) return set_text(view, "no value", "nothing has been written");
  const auto* store = std::get_if<Store<RegisterValue, RegisterKey>>(&message.body);
  const std::string_view value = kept->value.text.view();
  const std::string what = value.empty()      ? "no value"
                           : store != nullptr ? concat(store->key.text.view(), "=", value)
                                              : concat("value ", value);
  set_text(view, concat(short_command(what), ", timestamp ", ballot_name(view.names, stamp)), (store != nullptr ? "stores " : "holds ") + what);
}

void describe_values(const Values& values, ServerView& view) {
  Stamp newest;
  for (const auto& cell : values.cells) {
    view.registers.push_back({text_of(cell.key.text), text_of(cell.written.value.text), stamp_epoch(cell.written.stamp)});
    newest = std::max(newest, cell.written.stamp);
  }
  view.epoch = stamp_epoch(newest);
  for (const RegisterCell& cell : view.registers)
    add_field(view, {"register." + cell.key, "Register " + cell.key, cell.key + ": value, ts"}, text_value(cell.value + "  " + ballot_name(view.names, cell.stamp)), true);
  add_field(view, {"incarnation", "Incarnation", "incarnation"}, count_value(values.incarnation), true);
}

const char* const kDoing[] = {"Requests are queued", "Querying ", "Storing ", "Writing back "};

}  // namespace

/// The server's requests, and in a line what it does.
void RegisterReplica::describe_rounds(ServerView& view) const {
  const Config& config = server_.config();
  for (const auto& operation : server_.operations()) {
    RoundView& round = view.rounds.emplace_back();
    for (const auto& [id, command] : asked_) {
      if (id != operation.id) continue;
      round.id = operation_id(command.client, command.number);
      round.command = std::string(command.label());
      round.attempt_id = command.identity();
    }
    const bool stores = operation.phase == Phase::store;
    round.phase = operation.phase == Phase::waiting ? RoundPhase::waiting
                  : !stores                         ? RoundPhase::query
                  : operation.request.kind == RequestKind::write && !operation.repeated ? RoundPhase::store
                                                                                        : RoundPhase::write_back;
    round.answered = operation.answered;
    round.answers = operation.answers;
    round.needed = stores ? config.to_write() : config.to_read();
    round.value = text_of(operation.written.value.text);
    round.stamp = stamp_epoch(operation.written.stamp);
    if (view.activity.empty() && round.phase != RoundPhase::waiting)
      view.activity = concat(kDoing[static_cast<size_t>(round.phase)], text_of(operation.request.key.text), ", ", round.answers,
                             " of ", round.needed, " replies");
  }
}

Epoch stamp_epoch(const WriteStamp& stamp) {
  if (stamp.number == 0) return {};
  return {1, stamp.number, stamp.incarnation << 20 | (stamp.counter & 0xfffff), stamp.server};
}

MessageLabel RegisterProtocol::label(const Envelope& envelope) const {
  const RegisterMessage& message = envelope.letter.as<RegisterMessage>();
  const WrittenValue* kept = carried(message);
  MessageLabel label{envelope.kind % 2 == 0 ? MessageFamily::request : MessageFamily::reply, kNames[envelope.kind],
                     kept != nullptr ? stamp_epoch(kept->stamp) : Epoch{}, kMessages[envelope.kind]};
  if (const auto* query = std::get_if<Query<RegisterKey>>(&message.body)) {
    label.brief = {.format = "key {c}", .command = query->key.text};
  } else if (kept != nullptr) {
    label.brief = {.format = kept->value.text.view().empty() ? "no value" : "value {c}", .command = kept->value.text};
    if (label.family == MessageFamily::reply) label.traits = kNeutralReply;
  } else {
    label.brief = {"ok"};
    label.traits = kPositiveReply;
  }
  return label;
}

void RegisterProtocol::describe(const Envelope& envelope, MessageView& view) const {
  const RegisterMessage& message = envelope.letter.as<RegisterMessage>();
  const auto* query = std::get_if<Query<RegisterKey>>(&message.body);
  const auto* store = std::get_if<Store<RegisterValue, RegisterKey>>(&message.body);
  word_register_message(message, view);
  if (query != nullptr) view.value = text_of(query->key.text);
  if (query != nullptr || store != nullptr)
    add_field(view, {"key", "Key"}, text_value(text_of(query != nullptr ? query->key.text : store->key.text)));
  if (const WrittenValue* kept = carried(message)) {
    const std::string value = text_of(kept->value.text);
    view.value = view.epoch ? ballot_name(view.names, view.epoch) : "nothing";
    add_field(view, {field_id::kValue, "Value"}, text_value(value.empty() ? "none" : value));
    add_field(view, {"timestamp", "Timestamp"}, epoch_value(view.epoch));
    add_field(view, {"writer", "Writer"}, server_value(kept->stamp.writer.server));
    add_field(view, {"writer_counter", "Incarnation, counter"}, text_value(concat(kept->stamp.writer.incarnation, ", ", kept->stamp.writer.counter)));
  }
  if (const auto* answer = std::get_if<QueryAnswer<RegisterValue>>(&message.body); answer != nullptr && answer->repeated)
    add_field(view, {"duplicate", "Duplicate write"}, boolean_value(true));
  add_field(view, {"operation", "Operation"}, text_value(concat(message.operation >> 32, ", ", message.operation & UINT32_MAX)));
}

void RegisterReplica::describe(const LogWindow&, ServerView& view) const {
  const Config& config = server_.config();
  describe_rounds(view);
  name_role(view, view.rounds.empty() ? RoleId::server : RoleId::coordinator);
  if (view.activity.empty()) view.activity = view.rounds.empty() ? "Serving queries and stores" : "Requests are queued";
  view.members = count_of(config.members);
  show_role(view);
  add_field(view, {"requests", "Requests"}, count_value(static_cast<int64_t>(view.rounds.size())));
  add_field(view, {"read_quorum", "Read quorum"}, count_value(config.to_read()));
  add_field(view, {"write_quorum", "Write quorum"}, count_value(config.to_write()));
  add_field(view, {"disk_queue", "Waiting for disk"}, count_value(static_cast<int64_t>(server_.waiting_for_disk())));
  for (auto round = view.rounds.begin(); round != view.rounds.end(); ++round) {
    // A retry runs beside the first attempt, and rows are told apart by their IDs.
    const auto earlier = std::count_if(view.rounds.begin(), round, [&](const RoundView& other) { return other.id == round->id; });
    const std::string name = earlier == 0 ? "op " + round->id : concat("op ", round->id, " (", earlier + 1, ")");
    add_detail(view, concat("round.", round->id, ".", earlier), name, text_value(concat(round->command, ", ", round->answers, " of ", round->needed))).leader_only = true;
  }
  describe_values(server_.values(), view);
  if (const uint32_t ticks = server_.ticks_to_next_timer(); ticks != UINT32_MAX)
    view.timers.push_back({"resend", TimerKind::resend, ticks * tick_us_, config.resend_ticks * tick_us_});
}

void RegisterDurable::describe(const LogWindow&, ServerView& view) const {
  show_down(view);
  describe_values(storage().values(), view);
}

const Protocol<Command>* new_register(const char* id, const char* name, bool local_reads) {
  return new RegisterProtocol(id, name, local_reads);
}

}  // namespace paxoscope
