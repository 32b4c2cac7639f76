// What a person sees of Viewstamped Replication: its messages and its servers.
#include "base/text.h"
#include "view/observation.h"
#include "view/shown_fields.h"
#include "view/variables.h"
#include "vr/factory.h"
#include "vr/vr_replica.h"

namespace paxoscope {

namespace {

using namespace vr;

constexpr uint32_t kMostAttempts = 64;  // a picture of a message, not a copy of it

constexpr MessageKind kKinds[] = {{MessageFamily::heartbeat, "Heartbeat"},     {MessageFamily::request, "Request"},
                           {MessageFamily::request, "Prepare"},         {MessageFamily::reply, "PrepareOk"},
                           {MessageFamily::decision, "Commit"},         {MessageFamily::request, "StartViewChange"},
                           {MessageFamily::reply, "DoViewChange"},      {MessageFamily::decision, "StartView"},
                           {MessageFamily::request, "GetState"},        {MessageFamily::transfer, "NewState"},
                           {MessageFamily::request, "Recovery"},        {MessageFamily::transfer, "Recovery reply"}};
static_assert(std::size(kKinds) == std::variant_size_v<Body>);

/// What its fields do not say: the value beside its name, and operations in words.
struct Summary {
  MessageView& view;

  void operation(const Command& command) const {
    view.fields.push_back({"Operation", text_value(std::string(command.label()))});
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
    view.fields.push_back({"Operations", text_value(words)});
    view.value = concat(end - first, end - first == 1 ? " operation" : " operations");
  }
  void log(const Log& log) const {
    operations(log.gone() + 1, log.length() + 1, [&](LogIndex i) -> const Command& { return log.operations.at(i).value; });
    if (log.snapshot) view.fields.push_back({"Snapshot up to", index_value(log.snapshot->index)});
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
    cell.epoch = epoch_of(operation.view, values.members);
    cell.state = index <= values.commit ? CellState::decided : CellState::accepted;
    cell.attempt_id = operation.value.identity();
    return true;
  });
}

void describe_state(const Storage& storage, bool on_disk, const LogWindow& window, ServerView& view) {
  const Values& values = storage.state.values();
  show_variable(view, "view-number", "view-number", count_value(values.view), on_disk);
  show_variable(view, "Last normal view", "last-normal-view", count_value(values.last_normal), on_disk);
  show_variable(view, "op-number", "op-number", index_value(storage.log.length()), on_disk);
  show_variable(view, "commit-number", "commit-number", index_value(values.commit), on_disk);
  show_variable(view, "Incarnation", "incarnation", count_value(values.starts), true);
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
  return {kKinds[envelope.kind].family, kKinds[envelope.kind].name, view == 0 ? Epoch{} : Epoch{1, view, 0, 0, true}};
}

void VrProtocol::describe(const Envelope& envelope, MessageView& view) const {
  const Body& body = envelope.letter.as<vr::Message>().body;
  NamedFields shown(view);
  shown(const_cast<Body&>(body));
  std::visit(Summary{view}, body);
}

void VrDurable::describe(const LogWindow& window, ServerView& view) const {
  view.role_text = "Down";
  view.activity = view.state_lost ? "Down, all state lost" : "Down; persistent state is on disk";
  show_variable(view, "Role", "role", text_value("Down"));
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
      view.role_text = server_.leads() ? "Primary" : "Backup";
      if (server_.leads()) view.leads = epoch_of(values.view, values.members);
      view.activity = server_.leads() ? concat("Primary of view ", values.view) : "Backup of " + server_label(primary);
      break;
    case Status::changing:
      view.role = primary == config.id ? Role::candidate : Role::follower;
      view.role_text = primary == config.id ? "Next primary" : "Backup";
      view.support = primary == config.id && server_.told_by() != 0 ? concat(count_of(server_.told_by()), " of ", majority, " logs")
                                                                    : concat(count_of(server_.asked_by()), " of ", majority, " agree");
      view.activity = concat("Changing to view ", values.view, ": ", view.support);
      break;
    case Status::recovering:
      view.role = Role::recovering;
      view.role_text = "Recovering";
      view.activity = "Recovering its state from the others";
      break;
  }
  show_variable(view, "Role", "role", text_value(view.role_text));
  show_detail(view, "status", text_value(server_.status() == Status::normal     ? "normal"
                                         : server_.status() == Status::changing ? "view-change"
                                                                                : "recovering"));
  show_variable(view, "Primary", "primary", server_value(primary));
  describe_state(server_.storage(), config.disks, window, view);
  view.show("Pending proposals", count_value(static_cast<int64_t>(server_.waiting().size())));
  if (server_.leads())
    for (ServerId id : servers_in(config.members)) {
      Field& element = show_variable(view, "PrepareOk from " + server_label(id), "prepared", index_value(server_.acknowledged(id)));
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
