#include "ui/views/tools/setup/setup_panel.h"

#include <algorithm>
#include <numeric>
#include <utility>

#include "base/text.h"
#include "engine/file/lesson_text.h"
#include "engine/file/setup_edit.h"
#include "engine/file/setup_reader.h"
#include "engine/run/run.h"
#include "kinds/kinds.h"
#include "protocols.h"
#include "ui/kit/values.h"
#include "ui/views/tools/setup/byzantine_fields.h"
#include "ui/views/tools/setup/paper_fields.h"
#include "ui/views/tools/setup/presets.h"
#include "ui/views/tools/setup/ready_setups.h"
#include "ui/views/tools/setup/typed_logs.h"
#include "view/server_names.h"

namespace paxoscope::ui {
namespace {

constexpr NumberFormat kTimeoutFormat{"ms", 1000, kMinElectionTimeoutUs, kMaxDelayUs};
constexpr NumberFormat kLatencyFormat{"ms", 1000, kMinLinkLatencyUs, kMaxDelayUs};

/// The user's edits that have not been applied yet. The lab forgets them when it shows another run.
struct SetupDraft {
  bool loaded = false;
  std::string protocol;
  TimeUs duration_us = 0;
  WorldConfig world;
  TypedLogs logs;
  std::string typed_names;
  std::string names_error;
  size_t shown_server = 0;  ///< The position of the server whose own settings are shown.
  bool shows_optimizations = false;
  bool optimizations_chosen =
      false;  ///< The user has set them in this draft, so typed logs leave them alone.
  FieldState fields;

  /// Typing "12" passes through "1", which must not drop servers or clients. So while a field has the
  /// keyboard, each keystroke starts again from the setup that the field found.
  WorldConfig world_before_edit;
  std::string edited_field;

  std::string original_source;
  bool only_renames = false;  ///< Applying the draft keeps the run where it is.
  Result<std::string> source = std::string();
};

TimeUs mean_us(const LatencyConfig& latency) {
  return (latency.min_us + latency.max_us) / 2;
}

/// Returns the jitter that results from both a range of latencies and the `jitter` key.
uint32_t total_jitter_permille(const WorldConfig& world) {
  const TimeUs spread = (world.latency.max_us - world.latency.min_us) * 1000 / (2 * mean_us(world.latency));
  return std::min(world.jitter_permille + static_cast<uint32_t>(spread), kMaxJitterPermille);
}

int64_t write_percent(const OperationMix& mix) {
  const int all = std::accumulate(mix.begin(), mix.end(), 0);
  return all == 0 ? 0 : (all - mix[static_cast<size_t>(OperationKind::get)]) * 100 / all;
}

std::vector<std::string> server_names(const WorldConfig& world, const std::vector<ServerId>& servers) {
  std::vector<std::string> names;
  names.reserve(servers.size());
  for (const ServerId id : servers) names.push_back(server_name(world.names, id));
  return names;
}

template <class T>
size_t position_in(const std::vector<T>& items, const T& wanted) {
  return static_cast<size_t>(std::find(items.begin(), items.end(), wanted) - items.begin());
}

/// Checks the draft, and writes the scenario that "Apply and rerun" would run.
void validate_draft(SetupDraft& draft, const Scenario& original) {
  const ProtocolInfo& protocol = find_protocol(draft.protocol)->info();
  const auto names = parse_server_names(draft.typed_names, draft.world.servers.back());
  draft.names_error = names ? "" : concat("Server names: ", without_marks(names.error().text), ".");
  draft.world.names = names ? *names : resize_server_names(draft.world.names, draft.world.servers.back());
  draft.logs.parse(protocol, draft.world.names);
  draft.world.initial_logs = draft.logs.logs();
  draft.logs.judge(draft.world, protocol);
  Scenario scenario = original;
  scenario.duration_us = draft.duration_us;
  WorldConfig with_old_names = draft.world;
  with_old_names.names = original.world.names;
  draft.only_renames =
      draft.world.names != original.world.names &&
      rewrite_setup(scenario, with_old_names, draft.protocol).value_or("") == draft.original_source;
  draft.source = draft.only_renames ? renamed_source(original, draft.world.names)
                                    : rewrite_setup(scenario, draft.world, draft.protocol);
}

void load_draft(SetupDraft& draft, const Run& run) {
  const Scroll scroll = draft.fields.scroll;
  draft = {};
  draft.fields.scroll = scroll;
  draft.loaded = true;
  draft.protocol = run.options().protocol;
  draft.duration_us = run.scenario().duration_us;
  draft.world = run.scenario().world;
  draft.shows_optimizations = !draft.world.optimizations.empty();
  draft.logs.assign(draft.world.initial_logs);
  draft.typed_names = format_server_names(draft.world.names);
  validate_draft(draft, run.scenario());
  draft.original_source = draft.source.value_or("");
}

/// Returns why the draft cannot be applied; empty if it can.
std::string draft_error(const SetupDraft& draft) {
  if (!draft.fields.invalid.empty()) return draft.fields.invalid.begin()->second.message;
  if (!draft.names_error.empty()) return draft.names_error;
  if (!draft.logs.error().empty()) return "Correct the initial logs first.";
  Roles roles = draft.world.roles;
  roles.learners |= roles.proposers;  // A proposer learns the outcome of its own ballots.
  if (!roles.fit(set_of(draft.world.servers)))
    return "The cluster needs at least one proposer and one acceptor.";
  return draft.source ? "" : concat("Cannot apply: ", draft.source.error().text, ".");
}

class SetupSections {
 public:
  SetupSections(Context& context, SetupDraft& draft, Fields& fields)
      : context_(context),
        draft_(draft),
        world_(draft.world),
        fields_(fields),
        right_(context.frame.run->beside()) {}

  /// Returns true if the user has changed the draft.
  bool draw() {
    if (std::exchange(draft_.edited_field, draft_.fields.editing) != draft_.fields.editing)
      draft_.world_before_edit = world_;
    const size_t size = world_.servers.size();
    cluster();
    names();
    optimizations();
    roles();
    byzantine();
    timeouts();
    network();
    workload();
    initial_logs();
    region_latencies();
    server_settings();
    start_and_end();
    if (world_.servers.size() != size && draft_.names_error.empty() && !names_replaced_)
      draft_.typed_names = format_server_names(resize_server_names(world_.names, world_.servers.back()));
    return changed_;
  }

 private:
  /// Passes a field's result through, and notes whether it has one.
  template <class T>
  std::optional<T> edited(std::optional<T> value) {
    changed_ |= value.has_value();
    return value;
  }
  void restart_edit() {
    if (!draft_.fields.editing.empty()) world_ = draft_.world_before_edit;
  }
  /// Returns whether `has` holds for the chosen protocol or for the one that it is compared with.
  template <class Has>
  [[nodiscard]] bool either_protocol(Has has) const {
    return has(find_protocol(draft_.protocol)->info()) ||
           (right_ != nullptr && has(find_protocol(right_->options().protocol)->info()));
  }
  [[nodiscard]] const std::vector<ServerId>& members() const {
    return world_.members.empty() ? world_.servers : world_.members;
  }
  [[nodiscard]] uint32_t member_count() const { return static_cast<uint32_t>(members().size()); }
  [[nodiscard]] uint32_t spare_count() const {
    return static_cast<uint32_t>(world_.servers.size()) - member_count();
  }

  /// Applies the edits first, so that both sides run with them.
  void compare_with(const std::string& protocol) {
    if (protocol != kNobody && *draft_.source != draft_.original_source)
      ask(context_, cmd::ApplySetup{*draft_.source});
    ask(context_, cmd::CompareWith{{protocol}});
  }

  void cluster() {
    fields_.section("Cluster");
    const std::vector<std::string> ids = known_protocols();
    std::vector<std::string> names(ids.size());
    std::transform(ids.begin(), ids.end(), names.begin(), protocol_name);
    fields_.columns(2);
    if (const auto chosen = edited(fields_.select("Protocol", names, position_in(ids, draft_.protocol)))) {
      draft_.protocol = ids[*chosen];
      if (const uint32_t size = size_for_protocol(world_, draft_.protocol)) set_cluster_size(world_, size, 0);
    }
    names.insert(names.begin(), "Nothing");
    const size_t compared = right_ == nullptr ? 0 : position_in(ids, right_->options().protocol) + 1;
    if (!draft_error(draft_).empty())
      fields_.unavailable("Compare with", "Fix the error first");
    else if (const auto chosen = fields_.select("Compare with", names, compared))
      compare_with(*chosen == 0 ? kNobody : ids[*chosen - 1]);

    fields_.columns(2);
    if (const auto count = edited(
            fields_.stepper("Servers", "server", member_count(), {"", 1, 1, kMaxServers - spare_count()}))) {
      restart_edit();
      set_cluster_size(world_, static_cast<uint32_t>(*count), spare_count());
    }
    if (spare_count() == 0 &&
        !either_protocol([](const ProtocolInfo& info) { return info.traits.reconfigures; }))
      return fields_.unavailable("Spares", "No reconfiguration");
    if (const auto count = edited(
            fields_.stepper("Spares", "spare", spare_count(), {"", 1, 0, kMaxServers - member_count()}))) {
      restart_edit();
      set_cluster_size(world_, member_count(), static_cast<uint32_t>(*count));
    }
  }

  void names() {
    fields_.columns(1);
    changed_ |= fields_.line("Server names", draft_.typed_names, "A B C…, or type your own: S1 S2 S3",
                             draft_.names_error.empty());
  }

  void replace_names(const std::vector<std::string>& names) {
    draft_.typed_names = format_server_names(names);
    names_replaced_ = changed_ = true;
  }

  /// Adopts the names that the typed logs use, such as S1 to S5. Otherwise it returns to the names from
  /// before the edit, because the last keystroke may have adopted others.
  void adopt_typed_names() {
    if (!draft_.names_error.empty()) return;
    world_.initial_logs = draft_.logs.logs();
    const std::vector<std::string> typed = names_in_logs(world_);
    const bool keeps_names = typed.empty() || draft_.logs.uses_server_names();
    replace_names(keeps_names ? resize_server_names(world_.names, world_.servers.back()) : typed);
  }

  void optimizations() {
    std::vector<const ProtocolInfo*> compared = {&find_protocol(draft_.protocol)->info()};
    if (right_ != nullptr) compared.push_back(&find_protocol(right_->options().protocol)->info());
    if (!edit_optimizations(fields_, compared, world_, draft_.shows_optimizations)) return;
    draft_.optimizations_chosen = true;
    changed_ = true;
  }

  void roles() {
    Roles& roles = world_.roles;
    if (roles == Roles{} && !either_protocol([](const ProtocolInfo& info) { return info.supports.roles; }))
      return;
    // An option's position plus one is the set of its roles, with a bit for each of `sets`.
    const std::vector<std::string> options = {"Proposer", "Acceptor",          "Proposer, acceptor",
                                              "Learner",  "Proposer, learner", "Acceptor, learner",
                                              "All three"};
    ServerSet* const sets[] = {&roles.proposers, &roles.acceptors, &roles.learners};
    const ServerSet all = set_of(world_.servers);
    fields_.section("Roles", "proposer, acceptor, learner");
    if (choose_role_preset(fields_)) {
      use_two_proposers(world_);
      return replace_names(world_.names);
    }
    int count = 0;
    for (const ServerId id : world_.servers) {
      if (count++ % 2 == 0) fields_.columns(2);
      const std::string name = server_name(world_.names, id);
      size_t held = 0;
      for (size_t i = 0; i < std::size(sets); ++i) held |= contains(*sets[i], id) ? size_t{1} << i : 0;
      const auto chosen = edited(
          fields_.select(concat("Roles of server ", name), options, held - 1, concat("Server ", name)));
      for (size_t i = 0; chosen && i < std::size(sets); ++i) {
        const ServerSet others = *sets[i] & all & ~server_bit(id);
        const ServerSet servers = ((*chosen + 1) >> i & 1) != 0 ? others | server_bit(id) : others;
        *sets[i] = servers == all ? Roles::kAll : servers;
      }
    }
  }

  void byzantine() {
    const ProtocolKind* kind = &kByzantineLogKind;  // It has every option, so that ignored ones can be reset.
    const bool is_supported = either_protocol([&kind](const ProtocolInfo& info) {
      if (info.supports.byzantine) kind = &kind_of(info);
      return info.supports.byzantine;
    });
    if (is_supported || world_.byzantine != ByzantineOptions{})
      changed_ |= edit_byzantine_options(fields_, *kind, member_count(), world_.byzantine);
  }

  void timeouts() {
    const bool has_heartbeat =
        either_protocol([](const ProtocolInfo& info) { return info.supports.heartbeat; });
    const TimeUs timeout_us = world_.election_timeout_us;
    fields_.section("Timeouts", has_heartbeat ? concat("Raft randomizes: ", format_decimal(timeout_us, 1000),
                                                       "–", format_decimal(2 * timeout_us, 1000), " ms")
                                              : "");
    fields_.columns(2);
    if (const auto typed = edited(fields_.number("Election timeout", timeout_us, kTimeoutFormat)))
      world_.election_timeout_us = *typed;
    if (!has_heartbeat && world_.heartbeat_us == 0)
      return fields_.unavailable("Heartbeat interval", "Raft only");
    const TimeUs heartbeat_us = world_.heartbeat_us != 0 ? world_.heartbeat_us : timeout_us / 5000 * 1000;
    if (const auto typed = edited(
            fields_.number("Heartbeat interval", heartbeat_us, {"ms", 1000, 1000, kMaxDelayUs, "Default"})))
      world_.heartbeat_us = std::max<TimeUs>(*typed, 0);
  }

  void network() {
    fields_.section("Network", world_.regions.empty() ? "one-way latency" : "latency within a region");
    if (const auto preset = edited(choose_preset(fields_, network_preset(world_)))) {
      set_latency(mean_us(world_.latency), total_jitter_permille(world_));
      apply_preset(world_, *preset);
    }
    fields_.columns(3);
    if (const auto typed = edited(fields_.number("Latency", mean_us(world_.latency), kLatencyFormat)))
      set_latency(*typed, total_jitter_permille(world_));
    if (const auto typed =
            edited(fields_.number("Jitter", total_jitter_permille(world_), {"%", 10, 0, kMaxJitterPermille})))
      set_latency(mean_us(world_.latency), static_cast<uint32_t>(*typed));
    if (const auto typed = edited(fields_.number("Packet loss", world_.loss_permille, {"%", 10, 0, 1000})))
      world_.loss_permille = static_cast<uint32_t>(*typed);
  }

  void set_latency(TimeUs latency_us, uint32_t jitter_permille) {
    world_.latency = {latency_us, latency_us};
    world_.jitter_permille = jitter_permille;
  }

  void workload() {
    std::vector<ClientConfig>& clients = world_.clients;
    const bool closed_loop = std::all_of(clients.begin(), clients.end(),
                                         [](const ClientConfig& client) { return client.every_us == 0; });
    fields_.section("Workload", closed_loop ? "one request at a time per client" : "");
    fields_.columns(3);
    if (const auto count = edited(
            fields_.number("Clients", static_cast<int64_t>(clients.size()), {"", 1, 0, kMaxClients}))) {
      restart_edit();
      set_client_count(world_, static_cast<uint32_t>(*count));
    }
    if (clients.empty()) {
      fields_.unavailable("At server", "No clients");
      return fields_.unavailable("Writes", "No clients");
    }
    const ServerId first = clients.front().server;
    const bool together = std::all_of(clients.begin(), clients.end(),
                                      [&](const ClientConfig& client) { return client.server == first; });
    if (const auto chosen =
            edited(fields_.select("At server", server_names(world_, world_.servers),
                                  position_in(world_.servers, together ? first : ServerId{0}))))
      for (ClientConfig& client : clients) client.server = world_.servers[*chosen];
    if (const auto writes =
            edited(fields_.number("Writes", write_percent(clients.front().mix), {"%", 1, 0, 100})))
      for (ClientConfig& client : clients)
        client.mix = {static_cast<uint16_t>(*writes), static_cast<uint16_t>(100 - *writes)};
  }

  void initial_logs() {
    const ProtocolInfo& protocol = find_protocol(draft_.protocol)->info();
    if (protocol.supports.initial_acceptors)
      fields_.section("Initial acceptors", "promised 5 accepted 3 x");
    else
      fields_.section("Initial logs", "one term or ballot per entry");
    if (draft_.logs.edit(fields_, draft_.fields.editing == TypedLogs::kFieldName)) {
      changed_ = true;
      restart_edit();
      draft_.logs.parse(protocol, world_.names);
      ServerId last = 0;
      for (const InitialLog& log : draft_.logs.logs())
        last = std::max({last, log.server, log.voted_for.value_or(0)});
      // A single log describes no cluster, and a server that is not an acceptor has no state to type.
      const bool is_whole_cluster =
          draft_.logs.logs().size() > 1 && (set_of(world_.servers) & ~world_.roles.acceptors) == 0;
      if (last > members().back() || (is_whole_cluster && last < members().back()))
        set_cluster_size(world_, last, std::min(spare_count(), kMaxServers - last));
      adopt_typed_names();
      if (last == 0 || has_initial_state(context_.frame.scenario.world)) return;
      // Whoever types logs wants to choose the candidate, so nobody gets a head start.
      world_.first_leader = 0;
      // Typed logs come from exams, whose answers are the paper's.
      if (!draft_.optimizations_chosen) world_.textbook = true;
    }
  }

  void region_latencies() {
    if (world_.regions.size() < 2) return;
    fields_.section("Between regions", "one-way latency");
    int count = 0;
    for (Region& region : world_.regions) {
      for (size_t earlier = 0; earlier < region.latency_us.size(); ++earlier) {
        if (count++ % 2 == 0) fields_.columns(2);
        const std::string name = concat(world_.regions[earlier].name, " to ", region.name);
        if (const auto typed = edited(fields_.number(name, region.latency_us[earlier], kLatencyFormat)))
          region.latency_us[earlier] = *typed;
      }
    }
  }

  void server_settings() {
    fields_.section("One server");
    fields_.columns(2);
    draft_.shown_server = std::min(draft_.shown_server, world_.servers.size() - 1);
    if (const auto chosen =
            fields_.select("Settings for server", server_names(world_, world_.servers), draft_.shown_server))
      draft_.shown_server = *chosen;
    const ServerId id = world_.servers[draft_.shown_server];
    const std::string owner = server_name(world_.names, id) + "'s ";
    server_region(id, owner + "region");

    ServerSettings settings = settings_of(world_, id);
    const bool changed_elsewhere = std::exchange(changed_, false);
    server_delays(settings, owner);
    server_raft_options(settings, owner);
    if (changed_) {
      std::erase_if(world_.server_settings, [&](const ServerSettings& old) { return old.id == id; });
      world_.server_settings.push_back(settings);
    }
    changed_ |= changed_elsewhere;
  }

  void server_region(ServerId id, const std::string& name) {
    if (world_.regions.empty()) return fields_.unavailable(name, "No regions", "Region");
    std::vector<std::string> names;
    names.reserve(world_.regions.size());
    for (const Region& region : world_.regions) names.push_back(region.name);
    const auto chosen = edited(fields_.select(name, names, region_of(world_, id), "Region"));
    if (chosen) move_to_region(world_, id, *chosen);
  }

  void server_delays(ServerSettings& settings, const std::string& owner) {
    fields_.columns(2);
    const TimeUs timeout_us = settings.election_timeout_us != 0 ? settings.election_timeout_us : kUnsetNumber;
    if (const auto typed = edited(fields_.number(owner + "election timeout", timeout_us,
                                                 {"ms", 1000, kMinElectionTimeoutUs, kMaxDelayUs, "Default"},
                                                 "Election timeout")))
      settings.election_timeout_us = std::max<TimeUs>(*typed, 0);
    const TimeUs disk_us = settings.disk_latency ? mean_us(*settings.disk_latency) : kUnsetNumber;
    if (const auto typed = edited(fields_.number(owner + "disk latency", disk_us,
                                                 {"ms", 1000, 0, kMaxDelayUs, "Default"}, "Disk latency")))
      settings.disk_latency =
          *typed == kUnsetNumber ? std::nullopt : std::optional(LatencyConfig{*typed, *typed});
  }

  void server_raft_options(ServerSettings& settings, const std::string& owner) {
    fields_.columns(2);
    const size_t pre_vote = !settings.pre_vote ? 0 : *settings.pre_vote ? 1 : 2;
    if (pre_vote == 0 && !either_protocol([](const ProtocolInfo& info) { return info.supports.pre_vote; }))
      fields_.unavailable(owner + "PreVote", "Raft only", "PreVote");
    else if (const auto chosen =
                 edited(fields_.select(owner + "PreVote", {"Default", "On", "Off"}, pre_vote, "PreVote")))
      settings.pre_vote = *chosen == 0 ? std::nullopt : std::optional(*chosen == 1);
    if (!settings.learner &&
        !either_protocol([](const ProtocolInfo& info) { return info.traits.has_learners; }))
      fields_.unavailable(owner + "role", "Raft only", "Role");
    else if (const auto chosen = edited(
                 fields_.select(owner + "role", {"Voter", "Learner"}, settings.learner ? 1 : 0, "Role")))
      settings.learner = *chosen == 1;
  }

  void start_and_end() {
    fields_.section("Start and end");
    fields_.columns(2);
    std::vector<std::string> names = server_names(world_, members());
    names.insert(names.begin(), "By election");
    const size_t first = world_.first_leader == 0 ? 0 : position_in(members(), world_.first_leader) + 1;
    if (const auto chosen = edited(fields_.select("First leader", names, first)))
      world_.first_leader = *chosen == 0 ? 0 : members()[*chosen - 1];
    if (const auto typed = edited(
            fields_.number("Duration", draft_.duration_us, {"s", 1'000'000, 1000, kMaxScenarioDurationUs})))
      draft_.duration_us = *typed;
  }

  Context& context_;
  SetupDraft& draft_;
  WorldConfig& world_;
  Fields& fields_;
  const Run* right_;
  bool changed_ = false;
  bool names_replaced_ = false;
};

bool is_edited(const SetupDraft& draft) {
  return !draft_error(draft).empty() || *draft.source != draft.original_source;
}

void draw_setup_buttons(Context& context, SetupDraft& draft, const Rect& row) {
  const bool valid = draft_error(draft).empty();
  const bool changed = is_edited(draft);
  const float split = row.max.x - px(96);
  const char* apply = draft.only_renames ? "Rename the servers" : "Apply and rerun";
  if (button(context, "setup apply", {row.min, {split - px(8), row.max.y}},
             valid && changed ? ButtonStyle::primary : ButtonStyle::outline, apply, apply, nullptr,
             valid && changed))
    ask(context, cmd::ApplySetup{*draft.source});
  if (button(context, "setup reset", {{split, row.min.y}, row.max}, ButtonStyle::outline, "Reset the setup",
             "Reset", nullptr, changed)) {
    load_draft(draft, *context.frame.run);
    context.animating = true;
  }
}

}  // namespace

bool has_unapplied_setup(Memory& memory) {
  const auto& draft = memory.of<SetupDraft>("setup");
  return draft.loaded && is_edited(draft);
}

void draw_setup(Context& context, const Rect& area) {
  auto& draft = context.memory.of<SetupDraft>("setup");
  if (!draft.loaded) load_draft(draft, *context.frame.run);

  // The verdict, the error and the buttons stay in view: under the fields, or beside them in a wide tool.
  const bool beside = area.width() >= px(900);
  const float left = area.min.x + px(beside ? 544 : 16),
              right = std::min(area.max.x - px(16), left + px(480));
  const Rect buttons{{left, area.max.y - px(phone() ? 52 : 44)}, {right, area.max.y - px(phone() ? 8 : 12)}};
  const std::string error = draft_error(draft);
  const auto with_gap = [](float height) { return height > 0 ? height + px(8) : 0; };
  const float error_height = with_gap(paragraph(nullptr, {0, 0}, right - left, 12, 18, 0, error));
  const float verdict_height = with_gap(draft.logs.verdict_height(right - left));
  const float foot = buttons.min.y - px(phone() ? 8 : 12) - error_height - verdict_height;

  Fields fields(context, draft.fields,
                {area.min, beside ? ImVec2{left - px(24), area.max.y} : ImVec2{area.max.x, foot}});
  if (SetupSections(context, draft, fields).draw()) {
    validate_draft(draft, context.frame.run->scenario());
    context.animating = true;
  }
  fields.finish();

  if (!beside) hairline(canvas(), {area.min.x, foot}, {area.max.x, foot}, ink.line);
  const float error_top = foot + verdict_height;
  draft.logs.draw_verdict(context, {{left, foot + px(8)}, {right, error_top}});
  if (!error.empty()) {
    paragraph(&canvas(), {left, error_top + px(8)}, right - left, 12, 18, ink.danger, error);
    context.semantics.add("setup error", SemanticRole::text, "Setup error", error, {left, error_top},
                          {right, buttons.min.y});
  }
  draw_setup_buttons(context, draft, buttons);
}

}  // namespace paxoscope::ui
