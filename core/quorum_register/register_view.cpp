// What a person sees of the quorum register: its messages and its servers.
#include <algorithm>

#include "base/text.h"
#include "quorum_register/factory.h"
#include "quorum_register/register_replica.h"
#include "view/client_history.h"
#include "view/describe_text.h"
#include "view/futures.h"
#include "view/observation.h"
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

void describe_values(const Values& values, ServerView& view) {
  Stamp newest;
  for (const auto& cell : values.cells) {
    view.registers.push_back({text_of(cell.key.text), text_of(cell.written.value.text), stamp_epoch(cell.written.stamp)});
    newest = std::max(newest, cell.written.stamp);
  }
  view.epoch = stamp_epoch(newest);
  for (const RegisterCell& cell : view.registers)
    show_variable(view, "Register " + cell.key, cell.key + ": value, ts", text_value(cell.value + "  " + epoch_label(cell.stamp)), true);
  show_variable(view, "Incarnation", "incarnation", count_value(values.incarnation), true);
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
  const WrittenValue* kept = carried(envelope.letter.as<RegisterMessage>());
  return {envelope.kind % 2 == 0 ? MessageFamily::request : MessageFamily::reply, kNames[envelope.kind],
          kept != nullptr ? stamp_epoch(kept->stamp) : Epoch{}};
}

void RegisterProtocol::describe(const Envelope& envelope, MessageView& view) const {
  const RegisterMessage& message = envelope.letter.as<RegisterMessage>();
  const auto* query = std::get_if<Query<RegisterKey>>(&message.body);
  const auto* store = std::get_if<Store<RegisterValue, RegisterKey>>(&message.body);
  if (query != nullptr) view.value = text_of(query->key.text);
  if (query != nullptr || store != nullptr)
    view.fields.push_back({"Key", text_value(text_of(query != nullptr ? query->key.text : store->key.text))});
  if (const WrittenValue* kept = carried(message)) {
    const std::string value = text_of(kept->value.text);
    view.value = view.epoch ? epoch_label(view.epoch) : "nothing";
    view.fields.push_back({"Value", text_value(value.empty() ? "none" : value)});
    view.fields.push_back({"Timestamp", epoch_value(view.epoch)});
    view.fields.push_back({"Writer", server_value(kept->stamp.writer.server)});
    view.fields.push_back({"Incarnation, counter", text_value(concat(kept->stamp.writer.incarnation, ", ", kept->stamp.writer.counter))});
  }
  if (const auto* answer = std::get_if<QueryAnswer<RegisterValue>>(&message.body); answer != nullptr && answer->repeated)
    view.fields.push_back({"Duplicate write", boolean_value(true)});
  view.fields.push_back({"Operation", text_value(concat(message.operation >> 32, ", ", message.operation & UINT32_MAX))});
}

void RegisterReplica::describe(const LogWindow&, ServerView& view) const {
  const Config& config = server_.config();
  describe_rounds(view);
  view.role_text = view.rounds.empty() ? "Server" : "Coordinator";
  if (view.activity.empty()) view.activity = view.rounds.empty() ? "Serving queries and stores" : "Requests are queued";
  view.members = count_of(config.members);
  show_variable(view, "Role", "role", text_value(view.role_text));
  view.show("Requests", count_value(static_cast<int64_t>(view.rounds.size())));
  view.show("Read quorum", count_value(config.to_read()));
  view.show("Write quorum", count_value(config.to_write()));
  view.show("Waiting for disk", count_value(static_cast<int64_t>(server_.waiting_for_disk())));
  for (auto round = view.rounds.begin(); round != view.rounds.end(); ++round) {
    // A retry runs beside the first attempt, and rows are told apart by their names.
    const auto earlier = std::count_if(view.rounds.begin(), round, [&](const RoundView& other) { return other.id == round->id; });
    const std::string name = earlier == 0 ? "op " + round->id : concat("op ", round->id, " (", earlier + 1, ")");
    show_detail(view, name, text_value(concat(round->command, ", ", round->answers, " of ", round->needed))).leader_only = true;
  }
  describe_values(server_.values(), view);
  if (const uint32_t ticks = server_.ticks_to_next_timer(); ticks != UINT32_MAX)
    view.timers.push_back({"resend", TimerKind::resend, ticks * tick_us_, config.resend_ticks * tick_us_});
}

void RegisterDurable::describe(const LogWindow&, ServerView& view) const {
  view.role_text = "Down";
  view.activity = view.state_lost ? "Down, disk lost" : "Down; persistent state is on disk";
  show_variable(view, "Role", "role", text_value("Down"));
  describe_values(storage().values(), view);
}

const Protocol<Command>* new_register(const char* id, const char* name, bool local_reads) {
  return new RegisterProtocol(id, name, local_reads);
}

}  // namespace paxoscope
