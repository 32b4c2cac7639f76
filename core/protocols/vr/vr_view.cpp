// What a person sees of Viewstamped Replication: its messages and its servers.
#include "base/quantity.h"
#include "base/text.h"
#include "view/fields.h"
#include "view/message_text.h"
#include "view/observation.h"
#include "view/roles.h"
#include "view/shown_fields.h"
#include "view/variables.h"
#include "vr/factory.h"
#include "vr/vr_replica.h"

namespace paxoscope {

namespace {

using namespace vr;

constexpr uint32_t kMostAttempts = 64;  // a picture of a message, not a copy of it

constexpr MessageKind kKinds[] = {{MessageFamily::heartbeat, "Heartbeat", {}, "view {e}"},
                                  {MessageFamily::request, "Request", {}, "{c}"},
                                  {MessageFamily::request, "Prepare", {}, "op {n}"},
                                  {MessageFamily::reply, "PrepareOk", kAcknowledgement, "ok"},
                                  {MessageFamily::decision, "Commit", {}, "up to op {n}"},
                                  {MessageFamily::request, "StartViewChange", {}, "view {e}"},
                                  {MessageFamily::reply, "DoViewChange", {}, "view {e}"},
                                  {MessageFamily::decision, "StartView", {}, "view {e}"},
                                  {MessageFamily::request, "GetState", {}, "after op {n}"},
                                  {MessageFamily::transfer, "NewState", {}, "after op {n}"},
                                  {MessageFamily::request, "Recovery", {}, "nonce {n}"},
                                  {MessageFamily::transfer, "Recovery reply", kNeutralReply, "in view {e}"}};
static_assert(std::size(kKinds) == std::variant_size_v<Body>);

/// What its fields do not say: the value beside its name, and operations in words.
struct Summary {
  MessageView& view;

  void operation(const Command& command) const {
    add_field(view, {"operation", "Operation"}, text_value(std::string(command.label())));
    view.attempts.push_back(command.identity());
  }
  /// `at(i)` is operation i, of [first, end).
  template <class At>
  void operations(LogIndex first, LogIndex end, const At& at) const {
    std::string words = first == end ? "none" : "";
    for (LogIndex i = first; i < end && i < first + kMostAttempts; ++i) {
      const Command& command = at(i);
      if (i < first + 8) words += concat(i == first ? "" : ", ", i, " ", command.label());
      view.attempts.push_back(command.identity());
    }
    if (end > first + 8) words += ", …";
    add_field(view, {"operations", "Operations"}, text_value(words));
    view.value = quantity(end - first, "operation", "operations");
  }
  void log(const Log& log) const {
    operations(log.gone() + 1, log.length() + 1, [&](LogIndex i) -> const Command& { return log.operations.at(i).value; });
    if (log.snapshot) add_field(view, {"snapshot_index", "Snapshot up to"}, index_value(log.snapshot->index));
  }
  void operator()(const Request& m) const {
    operation(m.value);
    view.value = std::string(m.value.label());
  }
  void operator()(const Prepare& m) const {
    operation(m.operation.value);
    view.value = concat(m.number, " ", m.operation.value.label());
  }
  void operator()(const PrepareOk& m) const { view.value = std::to_string(m.number); }
  void operator()(const Commit& m) const { view.value = concat("up to ", m.commit); }
  void operator()(const StartViewChange& m) const { view.value = std::to_string(m.view); }
  void operator()(const DoViewChange& m) const { log(m.log); }
  void operator()(const StartView& m) const { log(m.log); }
  void operator()(const GetState& m) const { view.value = concat("after ", m.after); }
  void operator()(const NewState& m) const {
    const LogIndex first = m.after + 1;
    operations(first, first + m.operations.size(),
               [&](LogIndex i) -> const Command& { return m.operations[static_cast<uint32_t>(i - first)].value; });
  }
  void operator()(const RecoveryAnswer& m) const {
    if (m.has_log) log(m.log);
    view.value = concat("view ", m.view);
  }
  template <class Other>
  void operator()(const Other&) const {}
};

/// Sets a message's summary and detail.
struct VrWording {
  MessageView& view;

  void say(View number, std::string_view rest, std::string detail) const {
    set_text(view, concat("view ", number, rest.empty() ? "" : ", ", rest), std::move(detail));
  }
  static std::string committed(LogIndex op) { return op == 0 ? "nothing committed" : concat("committed up to op ", op); }
  static std::string extent(const Log& log) { return log.length() == 0 ? "empty log" : concat("log up to op ", log.length()); }
  void operator()(const Heartbeat& m) const { say(m.view, "", committed(m.commit)); }
  void operator()(const Request& m) const { set_text(view, short_command(m.value.label()), concat(m.value.label(), ", for the primary")); }
  void operator()(const Prepare& m) const {
    const std::string operation = command_at_text(m.operation.value, "op", m.number);
    set_text(view, operation, concat(operation, ", ", committed(m.commit)));
  }
  void operator()(const PrepareOk& m) const { say(m.view, concat("up to op ", m.number), concat("has every operation up to op ", m.number)); }
  void operator()(const Commit& m) const { say(m.view, concat("up to op ", m.commit), committed(m.commit)); }
  void operator()(const StartViewChange& m) const { say(m.view, "", "asks for a view change"); }
  void operator()(const DoViewChange& m) const {
    say(m.view, extent(m.log), concat(extent(m.log), ", last normal view ", m.last_normal, ", ", committed(m.commit)));
  }
  void operator()(const StartView& m) const { say(m.view, extent(m.log), concat(extent(m.log), ", ", committed(m.commit))); }
  void operator()(const GetState& m) const { say(m.view, concat("after op ", m.after), concat("asks for the operations after op ", m.after)); }
  void operator()(const NewState& m) const {
    const std::string last = concat("up to op ", m.after + m.operations.size());
    say(m.view, last, concat(m.snapshot ? "a snapshot and " : "", "the operations after op ", m.after, ", ", last));
  }
  void operator()(const Recovery& m) const { set_text(view, concat("nonce ", m.nonce), "has lost its state, and asks for it"); }
  void operator()(const RecoveryAnswer& m) const {
    say(m.view, m.has_log ? extent(m.log) : "", m.has_log ? "from the primary: " + extent(m.log) : "from a backup, without a log");
  }
};

/// Returns the number that a message's brief shows, or 0.
uint64_t number_in(const Body& body) {
  if (const auto* prepare = std::get_if<Prepare>(&body)) return prepare->number;
  if (const auto* commit = std::get_if<Commit>(&body)) return commit->commit;
  if (const auto* request = std::get_if<GetState>(&body)) return request->after;
  if (const auto* state = std::get_if<NewState>(&body)) return state->after;
  if (const auto* recovery = std::get_if<Recovery>(&body)) return recovery->nonce;
  return 0;
}

void describe_log(const Storage& storage, const LogWindow& window, ServerView& view) {
  const Log& log = storage.log;
  const Values& values = storage.state.values();
  view.decided_index = values.commit;
  view.log_length = log.length();
  view.trimmed_to = log.gone();
  view.snapshot_to = log.snapshot ? log.snapshot->index : 0;
  show_log(window, view, [&](LogIndex index, LogCell& cell) {
    const vr::Operation& operation = *log.at(index);
    cell.label = std::string(operation.value.label());
    cell.content = content_of(operation.value);
    cell.epoch = epoch_of(operation.view, values.members);
    cell.state = index <= values.commit ? CellState::decided : CellState::accepted;
    cell.attempt_id = operation.value.identity();
    return true;
  });
}

void describe_state(const Storage& storage, bool on_disk, const LogWindow& window, ServerView& view) {
  const Values& values = storage.state.values();
  add_field(view, {"view", "view-number", "view-number"}, count_value(values.view), on_disk);
  add_field(view, {"normal_view", "Last normal view", "last-normal-view"}, count_value(values.last_normal), on_disk);
  add_field(view, {field_id::kLogLength, "op-number", "op-number"}, index_value(storage.log.length()), on_disk);
  add_field(view, {field_id::kDecidedIndex, "commit-number", "commit-number"}, index_value(values.commit), on_disk);
  add_field(view, {"incarnation", "Incarnation", "incarnation"}, count_value(values.starts), true);
  view.epoch = epoch_of(values.view, values.members);
  describe_log(storage, window, view);
  show_log_variable(view, "log", on_disk);
}

}  // namespace

MessageLabel VrProtocol::label(const Envelope& envelope) const {
  const auto& message = envelope.letter.as<vr::Message>();
  const View view = std::visit(
      [](const auto& body) -> View {
        if constexpr (requires { body.view; })
          return body.view;
        else
          return 0;
      },
      message.body);
  // Whose a view is follows from its number and the members, whom each message reaches; the colour goes by the number.
  const Epoch epoch = view == 0 ? Epoch{} : Epoch{1, view, 0, 0, true};
  const MessageKind& kind = kKinds[envelope.kind];
  MessageLabel label{kind.family, kind.name, epoch, kMessages[envelope.kind], kind.traits, 0, {kind.brief, number_in(message.body)}};
  // A Commit without news serves only as a heartbeat, and is drawn and skipped like one.
  if (const auto* commit = std::get_if<Commit>(&message.body); commit != nullptr && commit->is_repeat) label.family = MessageFamily::heartbeat;
  if (const auto* ok = std::get_if<PrepareOk>(&message.body)) label.acknowledged = ok->number;
  if (const auto* request = std::get_if<Request>(&message.body)) label.brief.command = request->value.text;
  return label;
}

void VrProtocol::describe(const Envelope& envelope, MessageView& view) const {
  const Body& body = envelope.letter.as<vr::Message>().body;
  NamedFields shown(view);
  shown(const_cast<Body&>(body));
  std::visit(Summary{view}, body);
  std::visit(VrWording{view}, body);
  // A recovering server counts replies from any view.
  if (!std::holds_alternative<RecoveryAnswer>(body)) view.fencing_epoch = view.epoch;
}

void VrDurable::describe(const LogWindow& window, ServerView& view) const {
  show_down(view);
  if (view.state_lost) view.activity = "Down, all state lost";
  describe_state(storage(), !view.state_lost, window, view);
}

void VrReplica::describe(const LogWindow& window, ServerView& view) const {
  const Config& config = server_.config();
  const Values& values = server_.values();
  const ServerId primary = server_.primary_of(values.view);
  const auto us = [&](uint32_t ticks) { return static_cast<TimeUs>(ticks) * tick_us_; };
  view.members = count_of(config.members);
  const uint32_t majority = view.members / 2 + 1;
  switch (server_.status()) {
    case Status::normal:
      view.role = server_.leads() ? Role::leader : Role::follower;
      name_role(view, server_.leads() ? RoleId::primary : RoleId::backup);
      if (server_.leads()) view.leads = epoch_of(values.view, values.members);
      view.activity = server_.leads() ? concat("Primary of view ", values.view) : "Backup of " + server_name(view.names, primary);
      break;
    case Status::changing:
      view.role = primary == config.id ? Role::candidate : Role::follower;
      name_role(view, primary == config.id ? RoleId::next_primary : RoleId::backup);
      view.support = primary == config.id && server_.told_by() != 0
                         ? concat(count_of(server_.told_by()), " of ", majority, " logs")
                         : concat(std::min<uint32_t>(count_of(server_.asked_by()), majority), " of ",
                                  majority, " agree");
      view.activity = concat("Changing to view ", values.view, ": ", view.support);
      break;
    case Status::recovering:
      view.role = Role::recovering;
      name_role(view, RoleId::recovering);
      view.activity = "Recovering its state from the others";
      break;
  }
  show_role(view);
  add_detail(view, "status", "status", text_value(server_.status() == Status::normal     ? "normal"
                                         : server_.status() == Status::changing ? "view-change"
                                                                                : "recovering"));
  add_field(view, {"primary", "Primary", "primary"}, server_value(primary));
  describe_state(server_.storage(), config.disks, window, view);
  add_field(view, {"proposals", "Pending proposals"}, count_value(static_cast<int64_t>(server_.waiting().size())));
  if (server_.leads())
    for (ServerId id : servers_in(config.members)) {
      Field& element = add_field(view, {field_id::kMatchIndex, "PrepareOk from " + server_name(view.names, id), "prepared"}, index_value(server_.acknowledged(id)));
      element.peer = id;
      element.leader_only = true;
    }
  if (server_.ticks_to_silence() != UINT32_MAX)
    view.timers.push_back({"election", TimerKind::election, us(server_.ticks_to_silence()), us(std::max(server_.timeout_ticks(), server_.ticks_to_silence()))});
  if (server_.ticks_to_heartbeat() != UINT32_MAX)
    view.timers.push_back({"heartbeat", TimerKind::heartbeat, us(server_.ticks_to_heartbeat()), us(server_.heartbeat_ticks())});
}

const Protocol<Command>* new_vr(const char* id, const char* name, bool disks) {
  return new VrProtocol(id, name, disks);
}

}  // namespace paxoscope
