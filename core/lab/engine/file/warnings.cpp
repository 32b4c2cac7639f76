#include "engine/file/warnings.h"

#include <algorithm>
#include <utility>

#include "base/quantity.h"
#include "base/text.h"
#include "base/words.h"
#include "engine/file/compound_condition.h"
#include "engine/file/ignored_settings.h"
#include "engine/file/typed_command.h"
#include "feasibility/log_feasibility.h"
#include "kinds/kinds.h"
#include "protocols.h"
#include "replica/byzantine_support.h"
#include "view/describe_text.h"
#include "view/observation.h"
#include "view/pseudo_code.h"
#include "world/action_text.h"
#include "world/initial_logs.h"
#include "world/optimizations.h"
#include "world/placement.h"

namespace paxoscope {

namespace {

/// Compares one side of a scenario with what its protocol supports.
class SupportCheck {
 public:
  SupportCheck(const Scenario& scenario, const Protocol<Command>& protocol,
               std::vector<std::string>& warnings)
      : scenario_(scenario), world_(scenario.world), protocol_(protocol.info()), warnings_(warnings) {
    if (const ByzantineSupport* support = protocol.byzantine())
      bounds_ = support->bounds(set_of(world_.servers), world_.byzantine);
  }

  /// Returns the keys that the protocol ignores.
  std::vector<IgnoredKey> check_setup() {
    check_membership();
    check_quorums();
    check_fault_bounds();
    check_election();
    check_replication();
    check_clients();
    check_disk();
    check_server_settings();
    return ignored_;
  }

  void check_side(Side side, bool judges_logs) {
    check_setup();
    check_initial_logs(judges_logs);
    check_disabled_rules(scenario_.switches_off);
    if (side == Side::right && scenario_.right) check_disabled_rules(scenario_.right->switches_off);
    for (const ScenarioStep& step : scenario_.steps) {
      if (step.side >= Side::only_left && step.side != only_on(side)) continue;
      for (const Condition* simple : simple_conditions(step.when))
        check_condition(*simple, simple == &step.when);
      if (step.side != Side::both && step.side != side && step.side != only_on(side)) continue;
      for (const Action& action : step.actions) check_action(action);
    }
    check_marked_servers();
    for (const Expectation& expectation : scenario_.expectations) check_expectation(expectation);
  }

 private:
  void warn(std::string text) {
    if (std::find(warnings_.begin(), warnings_.end(), text) == warnings_.end())
      warnings_.push_back(std::move(text));
  }

  /// Reports `what` if the condition `ignored` holds. `instead` says what the protocol does instead.
  void ignores(bool ignored, std::string_view what, std::string_view instead) {
    if (!ignored) return;
    ignored_.push_back({std::string(what), concat(protocol_.id, " ignores ", quote(what), ": ", instead)});
    warn(ignored_.back().message);
  }

  /// The servers among which this protocol counts its first quorums.
  ServerSet voters() const {
    const bool has_spares = protocol_.traits.reconfigures && !world_.members.empty();
    const ServerSet members = set_of(has_spares ? world_.members : world_.servers);
    if (protocol_.traits.has_learners) return members & ~standing_learners(world_);
    return protocol_.supports.roles ? members & world_.roles.acceptors : members;
  }

  void check_membership() {
    const bool has_spares = !world_.members.empty() && world_.members != world_.servers;
    ignores(has_spares && !protocol_.traits.reconfigures, "members",
            "every server is a member from the start");
    if (protocol_.supports.roles) return;
    ignores(world_.roles.proposers != Roles::kAll, "proposers",
            "every member handles requests; the key only limits where clients fail over to");
    ignores(world_.roles.acceptors != Roles::kAll, "acceptors", "every member counts toward a quorum");
    ignores(world_.roles.learners != Roles::kAll, "learners",
            protocol_.traits.has_learners
                ? "it is a Paxos role; for a non-voting server, set 'learner' in [[server]]"
                : "every member has all roles, so a learner also votes");
  }

  void check_quorums() {
    const uint32_t servers = count_of(voters());
    const uint32_t majority = servers / 2 + 1;
    if (kind_of(protocol_).has_fixed_coordinator) {
      ignores(world_.read_quorum != 0, "read_quorum", "it needs every server's vote");
      ignores(world_.write_quorum != 0, "write_quorum", "it needs every server's vote");
      return;
    }
    if (protocol_.traits.signs_messages) {
      const std::string instead = concat("its quorum size (", bounds_.quorum, " of ", servers,
                                         ") follows from 'tolerated' in [byzantine]");
      ignores(world_.read_quorum != 0 && world_.read_quorum != bounds_.quorum, "read_quorum", instead);
      ignores(world_.write_quorum != 0 && world_.write_quorum != bounds_.quorum, "write_quorum", instead);
      return;
    }
    if (!protocol_.traits.flexible_quorums) {
      const std::string instead = concat("it always uses a majority (", majority, " of ", servers, ")");
      ignores(world_.read_quorum != 0 && world_.read_quorum != majority, "read_quorum", instead);
      ignores(world_.write_quorum != 0 && world_.write_quorum != majority, "write_quorum", instead);
      return;
    }
    const uint32_t write = world_.write_quorum != 0 ? world_.write_quorum : majority;
    if (world_.read_quorum > servers || write > servers) {
      const std::string instead = concat("it has only ", servers, " voters, and uses a majority of them");
      ignores(world_.read_quorum != 0, "read_quorum", instead);
      ignores(world_.write_quorum != 0, "write_quorum", instead);
      return;
    }
    const auto allows_disjoint_quorums = [this](const std::string& id) {
      return id.ends_with(".intersect") && protocol_.has_switch(id);
    };
    const auto& disabled = scenario_.switches_off;
    if (std::any_of(disabled.begin(), disabled.end(), allows_disjoint_quorums)) return;
    ignores(world_.read_quorum != 0 && world_.read_quorum + write <= servers, "read_quorum",
            concat("it uses ", servers + 1 - write, " of ", servers, " so that its quorums intersect"));
  }

  void check_fault_bounds() {
    const ByzantineOptions& options = world_.byzantine;
    const ByzantineOptions& usual = defaults_.byzantine;
    const bool applies = protocol_.supports.byzantine;
    const char* why =
        applies ? "it has no checkpoints" : "it tolerates no Byzantine faults, so [byzantine] does not apply";
    ignores(!applies && options.tolerated != usual.tolerated, "tolerated", why);
    if (!kind_of(protocol_).has_checkpoints) {
      ignores(options.checkpoint_interval != usual.checkpoint_interval, "checkpoint_interval", why);
      ignores(options.window != 2 * options.checkpoint_interval, "window", why);
    }
    ignores(!applies && options.replies != usual.replies, "replies", why);
    if (!applies) return;
    const size_t servers = world_.servers.size();
    if (const uint32_t needed = servers_per_fault(protocol_) * bounds_.tolerated + 1; servers < needed)
      warn(concat(protocol_.id, " needs ", needed, " servers to tolerate ",
                  quantity(bounds_.tolerated, "Byzantine server"), ", but this cluster has ", servers,
                  ", so progress is not guaranteed"));
    if (bounds_.replies <= bounds_.tolerated)
      warn(concat("a client accepts a result after ", quantity(bounds_.replies, "reply", "replies"),
                  ", but needs f + 1 = ", bounds_.tolerated + 1,
                  " to know that a correct server computed it"));
  }

  void check_marked_servers() {
    if (count_of(marked_) <= bounds_.tolerated) return;
    const std::string marks =
        concat("the script marks ", labels_of(marked_), " as Byzantine, but ", protocol_.id, " tolerates ");
    warn(concat(marks,
                protocol_.traits.signs_messages
                    ? concat("only ", bounds_.tolerated, " of ", world_.servers.size(), " servers")
                    : "no Byzantine faults",
                ", so safety is not guaranteed"));
  }

  void check_election() {
    const SupportedOptions& supports = protocol_.supports;
    const bool rotates = protocol_.traits.rotates_leaders;
    ignores(world_.first_leader != 0 && !supports.first_leader &&
                !(rotates && world_.first_leader == world_.servers.front()),
            "first_leader", rotates ? "its first server is always the first primary" : "it has no leader");
    ignores(supports.priorities && first_leader_is_outranked(world_), "first_leader",
            "'priorities' favours another server");
    ignores(world_.election_timeout_us != defaults_.election_timeout_us && !supports.election_timeout,
            "election_timeout", "it holds no elections");
    ignores(world_.heartbeat_us != 0 && !supports.heartbeat, "heartbeat",
            "only Raft has a heartbeat interval that is independent of the election timeout");
    ignores(!world_.priorities.empty() && !supports.priorities, "priorities",
            "its servers have no priorities");
    ignores(world_.calm_takeover && !supports.calm_takeover, "calm_takeover",
            "it has no ballot leader election");
  }

  void check_replication() {
    const SupportedOptions& supports = protocol_.supports;
    ignores(world_.resend_us != defaults_.resend_us && !supports.resend, "resend", "it has no resend timer");
    ignores(world_.delta_after != 0 && !supports.delta_after, "delta_after", "it sends no delta snapshots");
    const bool batches = world_.batch_entries != defaults_.batch_entries;
    ignores(batches && !supports.batching, "batch", "it does not wait for a batch to fill");
    ignores(world_.batch_wait_us != defaults_.batch_wait_us && !(supports.batching && batches), "batch_wait",
            supports.batching ? "it applies only when 'batch' is above 1"
                              : "it does not wait for a batch to fill");
    ignores(world_.message_entries != 0 && !supports.message_entries, "message_entries",
            "its message size is not configurable");
    ignores(world_.empty_probes && !supports.empty_probes, "empty_probes",
            "it does not probe its followers' logs");
  }

  void check_clients() {
    const SupportedOptions& supports = protocol_.supports;
    ignores(!world_.relay && !supports.relay, "relay", "it has no relays");
    ignores(!world_.resubmit && !supports.resubmit, "resubmit", "it has no shadow log to resubmit from");
    ignores(world_.buffer && !supports.one_at_a_time, "buffer",
            "only a register's coordinator queues requests");
    ignores(!world_.sessions && kind_of(protocol_).clients.always_has_sessions, "sessions",
            "its servers always answer a repeated request from the saved reply");
    const bool leases = world_.reads == ReadPath::lease;
    ignores(leases && !supports.lease_reads, "reads", "leases require Raft with CheckQuorum");
    ignores(world_.reads == ReadPath::log && !supports.log_reads, "reads",
            "it has no log, so reads cannot go through one");
    ignores(
        world_.clock_drift_permille != defaults_.clock_drift_permille && !(leases && supports.lease_reads),
        "clock_drift", "it applies only to lease reads");
    for (const ClientConfig& client : world_.clients) {
      const bool beyond_put_and_get =
          std::any_of(client.mix.begin() + 2, client.mix.end(), [](auto n) { return n != 0; });
      if (beyond_put_and_get && kind_of(protocol_).clients.only_put_and_get)
        warn(concat(protocol_.id, " supports only put and get: the other operations in 'mix' fail"));
    }
  }

  void check_disk() {
    const ProtocolTraits& traits = protocol_.traits;
    ignores(world_.disk.max_us != 0 && !traits.keeps_disks, "latency",
            "it has no disk, so [disk] does not apply");
    ignores(world_.disk.torn && !traits.keeps_disks, "torn", "it has no disk");
    ignores(world_.disk.values_first && (!traits.keeps_disks || !kind_of(protocol_).elects_leaders),
            "values_first", "it stores no decided index");
  }

  void check_server_settings() {
    for (const ServerSettings& server : world_.server_settings) {
      ignores(server.disk_latency && !protocol_.traits.keeps_disks, "disk_latency", "it has no disk");
      ignores(server.election_timeout_us != 0 && !protocol_.supports.election_timeout, "election_timeout",
              "it holds no elections");
      ignores(server.pre_vote && !protocol_.supports.pre_vote, "pre_vote", "only Raft has PreVote");
      ignores(server.learner && !protocol_.traits.has_learners, "learner",
              "only Raft has non-voting members");
    }
  }

  /// A protocol that cannot start from initial logs refuses to run, so it needs no warning.
  void check_initial_logs(bool judges_logs) {
    if (!has_initial_state(world_) || !check_initial_state(world_, protocol_)) return;
    if (const std::string ignored = ignored_initial_state(world_, protocol_); !ignored.empty()) warn(ignored);
    if (!judges_logs) return;
    if (const LogVerdict verdict = judge_initial_logs(world_, protocol_);
        verdict.kind == LogVerdict::Kind::impossible)
      warn(concat("the typed state is impossible in ", protocol_.name, ", because ",
                  action_text::letter(verdict.server),
                  protocol_.supports.initial_acceptors ? "'s state violates " : "'s log violates ",
                  verdict.text));
  }

  void check_disabled_rules(const std::vector<std::string>& ids) {
    for (const std::string& id : ids) {
      ignores(!protocol_.has_switch(id), "without", concat("it has no rule ", quote(id), " to disable"));
      ignores(belongs_to_unused_optimization(id), "without",
              concat("the rule ", quote(id), " belongs to an optimization that is off"));
    }
  }

  /// The pseudo-code has a switch's line only while the optimization that contains it is on.
  bool belongs_to_unused_optimization(const std::string& switch_id) const {
    const SwitchSet optimizations = optimization_set(world_, protocol_);
    if (optimizations == SwitchSet()) return false;
    const auto has_line = [&](SwitchSet set) {
      for (const CodeHandler& handler : pseudo_code_of(protocol_, server_code_features(world_), set).handlers)
        for (const CodeLine& line : handler.lines)
          if (line.switch_id == switch_id) return true;
      return false;
    };
    return !has_line(optimizations) && has_line(SwitchSet());
  }

  bool lacks_message(std::string_view name) const { return !may_send(protocol_, name); }

  void check_action(const Action& action) {
    const std::string text = format_action(action);
    ignores(action.kind == ActionKind::reconnect && !protocol_.supports.reconnect, text,
            "it recovers lost messages by timeout alone");
    if (action.kind == ActionKind::propose)
      if (const Result<void> clear = check_typed_command(action.text, protocol_.traits); !clear)
        warn(clear.error().text);
    ignores(action.kind == ActionKind::set_clock, text,
            "it never reads the time of day; use 'rate' for clock drift");
    ignores(action.slows_kind() && lacks_message(action.text), text,
            concat("it sends no ", quote(action.text)));
    if (action.kind == ActionKind::mark_byzantine ||
        (action.kind == ActionKind::play_as && action.amount != 0))
      marked_ |= server_bit(action.a);
    ignores(action.standing && !action.text.empty() && lacks_message(action.text), text,
            concat("it sends no ", quote(action.text)));
    if (contains(marked_, action.a)) return;  // A Byzantine server may forget anything.
    if (action.kind != ActionKind::wipe || !protocol_.traits.keeps_disks) return;
    const std::string server = action_text::letter(action.a);
    warn(concat("server ", server, " loses its disk in ", quote(text), ". ", protocol_.id,
                " assumes stable storage, so safety is not guaranteed if ", server,
                " rejoins; in a real cluster it must be replaced by a new server"));
  }

  /// A step whose condition cannot hold also blocks every step after it.
  void check_condition(const Condition& when, bool stands_alone) {
    bool impossible = false;
    switch (when.kind) {
      case ConditionKind::message:
        impossible = !when.text.empty() && lacks_message(when.text);
        break;
      case ConditionKind::event_rule:
        impossible = !protocol_.has_rule(when.text);
        break;
      case ConditionKind::leader:
      case ConditionKind::new_leader:
        impossible = !kind_of(protocol_).elects_leaders;
        break;
      case ConditionKind::decided:
      case ConditionKind::decided_more:
        impossible = !protocol_.traits.has_log && when.value != 0;
        break;
      case ConditionKind::not_quorum_connected:
        impossible = !protocol_.traits.has_ballot_election && !protocol_.traits.leader_keeps_quorum;
        break;
      case ConditionKind::sealed:
      case ConditionKind::configuration:
        impossible = !protocol_.traits.reconfigures && (when.kind == ConditionKind::sealed || when.value > 1);
        break;
      default:
        break;
    }
    if (impossible)
      warn(concat("the condition ", quote(format_condition(when)), " never holds in ", protocol_.id,
                  stands_alone ? ", so its step and all later steps are skipped" : ""));
  }

  void check_expectation(const Expectation& expectation) {
    if (is_vacuous(expectation, protocol_))
      warn(concat("the expectation ", quote(expectation.text), " checks nothing in ", protocol_.id,
                  ", which has no log and no leader"));
  }

  const Scenario& scenario_;
  const WorldConfig& world_;
  const WorldConfig defaults_ = {};
  const ProtocolInfo& protocol_;
  std::vector<std::string>& warnings_;
  std::vector<IgnoredKey> ignored_;
  FaultBounds bounds_;    ///< All zero for a protocol that tolerates no Byzantine faults.
  ServerSet marked_ = 0;  ///< By the actions that have been checked so far.
};

/// A comparison shares these settings, so they are returned only if neither side uses them.
std::vector<IgnoredKey> ignored_optimizations(const WorldConfig& world, const ProtocolInfo& left,
                                              const ProtocolInfo& right) {
  std::vector<IgnoredKey> ignored;
  if (world.textbook && !has_textbook_mode(left) && !has_textbook_mode(right))
    ignored.push_back(
        {"textbook", concat(left.id, " ignores 'textbook': it has no optimizations to turn off")});
  for (const OptimizationChoice& choice : world.optimizations)
    if (!has_optimization(left, choice.id) && !has_optimization(right, choice.id))
      ignored.push_back(
          {choice.id, concat(left.id, " ignores ", quote(choice.id), ": it has no such optimization")});
  return ignored;
}

}  // namespace

bool may_send(const ProtocolInfo& protocol, std::string_view message) {
  const auto names = protocol.message_names;
  return names.empty() || std::find(names.begin(), names.end(), message) != names.end();
}

bool is_vacuous(const Expectation& expectation, const ProtocolInfo& protocol) {
  using Kind = Expectation::Kind;
  const Kind kind = expectation.kind;
  return !protocol.traits.has_log &&
         (kind == Kind::all_caught_up || kind == Kind::decided_at_most ||
          kind == Kind::leader_changes_at_most || kind == Kind::elected_leader_changes_at_most);
}

std::vector<LateStep> late_steps(const std::vector<ScenarioStep>& steps) {
  // A saved run waits for event numbers, and the rest of its script follows whatever the user has done.
  const auto is_recorded = [](const ScenarioStep& step) { return step.when.kind == ConditionKind::event; };
  if (std::any_of(steps.begin(), steps.end(), is_recorded)) return {};
  std::vector<LateStep> late;
  TimeUs left_us = 0, right_us = 0;  // Neither side can reach the next step earlier.
  for (size_t i = 0; i < steps.size(); ++i) {
    const ScenarioStep& step = steps[i];
    TimeUs before_us = 0;
    for (const Side side : {Side::left, Side::right}) {
      if (step.side >= Side::only_left && step.side != only_on(side)) continue;
      TimeUs& earliest_us = side == Side::left ? left_us : right_us;
      before_us = std::max(before_us, earliest_us);
      earliest_us = std::max(step.at_us, earliest_us + std::max({step.after_us, step.then_us, TimeUs{0}}));
    }
    if (step.at_us >= 0 && step.at_us < before_us)
      late.push_back({i, concat("step ", i + 1, " is at ", time_label(step.at_us),
                                ", but steps run in the order of the file, so it waits until at least ",
                                time_label(before_us), "; move it up")});
  }
  return late;
}

std::vector<IgnoredKey> ignored_keys(const Scenario& scenario, std::string_view protocol_id) {
  const Protocol<Command>& protocol = *find_protocol(protocol_id);
  const ProtocolInfo& info = protocol.info();
  std::vector<std::string> warnings;
  std::vector<IgnoredKey> keys = SupportCheck(scenario, protocol, warnings).check_setup();
  // Without Paxos's roles, this key still limits where clients fail over to.
  std::erase_if(keys, [](const IgnoredKey& ignored) { return ignored.key == "proposers"; });
  for (IgnoredKey& ignored : ignored_optimizations(scenario.world, info, info))
    keys.push_back(std::move(ignored));
  for (const InitialLog& log : scenario.world.initial_logs)
    if (log.voted_for && !info.supports.initial_votes)
      keys.push_back({"voted_for", concat(info.id, " ignores 'voted_for': it has no votedFor")});
  return keys;
}

std::vector<std::string> scenario_warnings(const Scenario& scenario, std::string_view protocol_id,
                                           bool judges_logs) {
  std::vector<std::string> warnings;
  const Protocol<Command>* left = find_protocol(protocol_id);
  if (left == nullptr) return warnings;
  if (!scenario.logs_warning.empty()) warnings.push_back(scenario.logs_warning);
  if (!scenario.letters_warning.empty()) warnings.push_back(scenario.letters_warning);
  for (LateStep& late : late_steps(scenario.steps)) warnings.push_back(std::move(late.message));
  SupportCheck(scenario, *left, warnings).check_side(Side::left, judges_logs);
  const Protocol<Command>* right = nullptr;
  if (scenario.right)
    right = scenario.right->protocol.empty() ? left : find_protocol(scenario.right->protocol);
  if (right != nullptr) SupportCheck(scenario, *right, warnings).check_side(Side::right, judges_logs);
  for (IgnoredKey& ignored :
       ignored_optimizations(scenario.world, left->info(), (right != nullptr ? right : left)->info()))
    warnings.push_back(std::move(ignored.message));
  return warnings;
}

}  // namespace paxoscope
