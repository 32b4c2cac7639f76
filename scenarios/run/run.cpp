#include "scenarios/run/run.h"

#include "base/text.h"
#include "protocols.h"
#include "world/initial_logs.h"
#include "world/placement.h"

namespace paxoscope {

namespace {

/// Switches of a scenario that belong to another of its protocols are skipped.
Result<SwitchSet> read_switches(const ProtocolInfo& protocol, const Scenario& scenario, const RunOptions& options) {
  SwitchSet set;
  for (const std::string& id : scenario.switches_off) protocol.turn_off(id, set);
  for (const std::string& id : options.switches_off)
    if (!protocol.turn_off(id, set)) return fail(concat(protocol.name, " has no rule named ", quote(id)));
  return set;
}

}  // namespace

Result<Stop> parse_stop(std::string_view text) {
  constexpr std::pair<std::string_view, StepUnit> kUnits[] = {
      {"event", StepUnit::event},     {"delivery", StepUnit::delivery},   {"change", StepUnit::change},
      {"decided", StepUnit::decided}, {"leader", StepUnit::leader},       {"narration", StepUnit::narration},
      {"settled", StepUnit::settled}, {"violation", StepUnit::violation}};
  for (const auto& [name, unit] : kUnits)
    if (name == text) return unit;
  constexpr std::string_view kMessage = "message ";
  if (text.starts_with(kMessage) && text.size() > kMessage.size())
    return Stop(StepUnit::message, std::string(text.substr(kMessage.size())));
  constexpr std::string_view kLine = "line ";
  if (text.starts_with(kLine) && text.size() > kLine.size()) return Stop(StepUnit::line, std::string(text.substr(kLine.size())));
  constexpr std::string_view kInvariant = "invariant ";
  if (text.starts_with(kInvariant) && text.size() > kInvariant.size())
    return Stop(StepUnit::violation, std::string(text.substr(kInvariant.size())));
  return fail(concat("unknown step unit ", quote(text),
                     "; expected event, delivery, change, decided, leader, narration, settled, violation, message NAME, line ID or invariant ID"));
}

std::vector<std::string> known_protocols() {
  std::vector<std::string> ids;
  for (const Protocol<Command>* protocol : protocols()) ids.emplace_back(protocol->info().id);
  return ids;
}

Result<std::unique_ptr<Run>> Run::create(const Scenario& scenario, const RunOptions& options) {
  RunOptions chosen = options;
  if (chosen.protocol.empty()) chosen.protocol = scenario.protocols.empty() ? protocols()[0]->info().id : scenario.protocols[0];
  const Protocol<Command>* protocol = find_protocol(chosen.protocol);
  if (protocol == nullptr) return fail(concat("unknown protocol ", quote(chosen.protocol), "; expected one of: ",
                                               protocol_list()));
  const auto switches = read_switches(protocol->info(), scenario, chosen);
  if (!switches) return tl::unexpected<Error>(switches.error());
  Scenario played = scenario;
  if (chosen.servers > kMaxServers) return fail(concat("a cluster can have at most ", kMaxServers, " servers"));
  if (chosen.servers != 0) resize_cluster(played.world, chosen.servers);
  if (has_initial_entries(played.world) && !protocol->info().supports.initial_logs)
    return fail(concat(protocol->info().name, " cannot start from initial logs; remove them, or choose OmniPaxos, Raft, Multi-Paxos ",
                       "or Viewstamped Replication with disks"));
  std::unique_ptr<Run> run(new Run(*protocol, played, chosen, *switches));
  const std::optional<RightSide> right = chosen.right ? chosen.right : scenario.right;
  if (!right || right->protocol == kNobody) return run;
  const auto beside = run->stand_beside(*right);
  if (!beside) return tl::unexpected<Error>(beside.error());
  return run;
}

void Run::take_rules(const std::vector<std::string>& switches_off) {
  if (switches_off == options_.switches_off) return;
  options_.switches_off = switches_off;
  switches_ = *read_switches(protocol_.info(), scenario_, options_);
  journal_.clear();
  start();
}

bool Run::restore_branches(std::vector<Branch> branches, size_t present) {
  if (branches.size() > kMaxBranches || present >= branches.size()) return false;
  for (size_t i = 0; i < branches.size(); ++i) {
    const Branch& branch = branches[i];
    RunOptions options = options_;
    options.switches_off = branch.switches_off;
    const auto out_of_order = [](const JournalEntry& a, const JournalEntry& b) { return a.after_event >= b.after_event; };
    if (branch.parent >= std::max<size_t>(i, 1) || !read_switches(protocol_.info(), scenario_, options) ||
        std::adjacent_find(branch.journal.begin(), branch.journal.end(), out_of_order) != branch.journal.end())
      return false;
  }
  branches_ = std::move(branches);
  branch_ = present;
  return true;
}

Result<std::vector<SkippedAction>> Run::branch_with_rules(std::vector<std::string> switches_off, std::string_view name) {
  if (branches_.size() >= kMaxBranches)
    return fail(concat("this run has reached the limit of ", kMaxBranches, " branches; delete one to start another"));
  RunOptions changed = options_;
  changed.switches_off = std::move(switches_off);
  changed.servers = 0;  // scenario_ has that size already.
  changed.right = RightSide{kNobody};
  const auto created = create(scenario_, changed);
  if (!created) return tl::unexpected<Error>(created.error());
  Run& replay = **created;
  std::vector<SkippedAction> skipped = replay.replay_actions_of(*this);
  // Several events can share a time. Stay on the same one if the runs have not diverged before it.
  const bool same_event = event() <= replay.tip_event() && replay.timeline().event_times_us[event()] == own_us();
  const uint64_t present = same_event ? event() : replay.event();

  leave_branch();
  Branch fork{"", static_cast<uint32_t>(branch_)};
  fork.inherited = replay.journal_.size();
  branches_.push_back(std::move(fork));
  branch_ = branches_.size() - 1;
  name_branch(branch_, name);
  take_rules(changed.switches_off);
  take_journal(replay.journal_, replay.tip_event(), present);
  return skipped;
}

}  // namespace paxoscope
