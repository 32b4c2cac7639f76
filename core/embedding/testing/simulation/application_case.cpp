#include "testing/simulation/application_case.h"

#include <utility>

#include "base/text.h"
#include "testing/simulation/checked_machine.h"
#include "testing/simulation/state_rows.h"
#include "trace/events.h"

namespace paxoscope::simulation {
namespace {

namespace sim = native::sim;
using sim::workload::Action;
using sim::workload::CaseStep;
using sim::workload::ServerReply;
using Steps = std::vector<sim::ServerStep>;

class ApplicationPlayer final : public sim::Application {
 public:
  ApplicationPlayer(const ServerCase& played, const detail::TestedApplication& application,
                    const std::vector<detail::GeneratedEntry>& entries,
                    const std::optional<TraceRequest>& trace)
      : played_(played),
        trace_(trace),
        ledger_(application, entries),
        driver_(played, trace.has_value(), this) {}

  ApplicationRun play() {
    driver_.start_cluster();
    driver_.run_with_faults([this] { schedule_requests(); }, [this](const CaseStep& task) { perform(task); });
    if (!testbed_.failure()) testbed_.cluster.heal();
    driver_.recover([] { return true; });
    driver_.catch_up();
    if (postponed_) fail(*postponed_);

    ApplicationRun run{driver_.result(), failed_};
    for (const auto& [index, applied] : ledger_.applied()) run.applied.emplace_back(index, applied.entry);
    run.coverage.add(ledger_);
    if (failed_.entry && ledger_.at(failed_.index) == nullptr)
      run.applied.emplace_back(failed_.index, *failed_.entry);
    run.states = states_;
    if (trace_) run.trace = trace_with_states(driver_, run.result, states_, trace_->replay);
    return run;
  }

 private:
  std::unique_ptr<NodeCore::Machine> start(ServerId server, NodeCore::Machine& store,
                                           std::function<void()> interrupt) override {
    const auto found = [this, interrupt = std::move(interrupt)](const Finding& finding) {
      // Two real replicas usually differ soon afterwards, which makes a clearer recording.
      if (finding.check != Check::determinism)
        fail(finding);
      else if (!postponed_)
        postponed_ = finding;
      interrupt();
    };
    const auto applied = [this, found](LogIndex index, const AppliedEntry& entry, bool is_first,
                                       const std::optional<Finding>& finding) {
      if (testbed_.failure()) return;
      if (trace_) trace_application(index, entry, index == trace_->story.index && (is_first || finding));
      if (trace_ && finding && finding->copy) trace_copy(entry, *finding->copy);
      if (finding) found(*finding);
      if (testbed_.failure() && failed_.index == index) failed_.entry = entry.entry;
    };
    const auto replaced = [this, server](const std::optional<Restore>& restore,
                                         const StateDescription& rows) {
      if (trace_ && !testbed_.failure()) trace_new_state(server, restore, rows);
    };
    starting_steps_.emplace();
    return std::make_unique<CheckedMachine>(server, store, ledger_,
                                            CheckedMachine::Listener{applied, replaced, found});
  }

  void finish_start() override {
    for (const sim::ServerStep& step : std::exchange(starting_steps_, std::nullopt).value_or(Steps()))
      testbed_.cluster.trace_step(step);
  }

  [[nodiscard]] std::string label(std::string_view proposal) const override {
    const std::optional<EntryNumber> entry = entry_of_proposal(proposal);
    return entry ? ledger_.entry(*entry).label : "";
  }

  void fail(const Finding& finding) {
    if (testbed_.failure()) return;
    failed_.index = finding.index;
    failed_.restore = finding.restore;
    states_ = finding.states;
    if (const AppliedEntry* applied = ledger_.at(finding.index)) failed_.entry = applied->entry;
    testbed_.fail(
        {.check = finding.check, .text = finding.text, .at_us = testbed_.now(), .advice = finding.advice});
  }

  void trace_application(LogIndex index, const AppliedEntry& applied, bool is_evidence) {
    testbed_.cluster.trace_step(
        {applied.server,
         concat(server_label(applied.server), " applies ", ledger_.entry(applied.entry).label, " at index ",
                index, ", and answers ", in_quotes(applied.answer)),
         is_evidence, rows_.update(applied.server, applied.state.rows)});
  }

  void trace_copy(const AppliedEntry& applied, const StateDescription& copy) {
    testbed_.cluster.trace_step({applied.server,
                                 concat("The test restores a snapshot of ", server_label(applied.server),
                                        " in a copy of the state machine"),
                                 true, rows_.update(applied.server, applied.state.rows, copy)});
  }

  void trace_new_state(ServerId server, const std::optional<Restore>& restore, const StateDescription& rows) {
    sim::ServerStep step{
        server,
        concat(server_label(server), restore ? " restores " + ledger_.describe_snapshot(restore->index)
                                             : " creates an empty state machine"),
        restore == trace_->story.restore, rows_.update(server, rows)};
    if (!restore && step.fields.empty()) return;
    if (starting_steps_)
      starting_steps_->push_back(std::move(step));
    else
      testbed_.cluster.trace_step(step);
  }

  void schedule_requests() {
    for (const CaseStep& request : played_.requests)
      testbed_.after(request.at, [this, &request] { send(request); });
  }

  void send(const CaseStep& request) {
    const EntryNumber entry = request.detail;
    const sim::MachineId machine =
        sim::workload::select(driver_.inventory.reachable_machines(), request.server);
    if (const ServerId server = trace_ ? testbed_.id_on(machine) : 0; server != 0)
      testbed_.cluster.trace_step(
          {server, concat("A client sends ", ledger_.entry(entry).label, " to ", server_label(server)),
           trace_->story.entry == entry});
    const sim::ConnectionId connection = testbed_.connections.open(machine, false, sim::FrontEnd::library);
    testbed_.connections.send(connection, {"PROPOSE", encode_proposal(ledger_, entry)},
                              [this, entry, connection](const ServerReply& reply) {
                                testbed_.connections.close(connection);
                                if (reply.is_uncertain()) return;
                                const std::optional<Finding> finding =
                                    reply.type == ServerReply::Type::error
                                        ? ledger_.refuse(entry)
                                        : ledger_.acknowledge(entry, reply.text);
                                if (finding) fail(*finding);
                              });
  }

  void perform(const CaseStep& task) {
    if (task.action != Action::snapshot) return driver_.membership.perform(task);
    testbed_.call(sim::workload::select(driver_.inventory.members(), task.server)->machine,
                  {{"SNAPSHOT", "LOCAL"}}, 300 * sim::workload::kMillisecond);
  }

  const ServerCase& played_;
  const std::optional<TraceRequest>& trace_;
  Ledger ledger_;
  sim::workload::CaseDriver driver_;
  sim::workload::Testbed& testbed_ = driver_.testbed;
  FailedEntry failed_;
  StatePair states_;
  std::optional<Finding> postponed_;
  StateRows rows_;
  /// Set while a server starts. Its steps wait here until the trace has its start.
  std::optional<Steps> starting_steps_;
};

/// The other tasks test the server's own commands, which an application does not have.
bool concerns_application(Action task) {
  return task == Action::snapshot || task == Action::join || task == Action::remove ||
         task == Action::replace || task == Action::add_again || task == Action::transfer ||
         task == Action::promote;
}

}  // namespace

std::string trace_with_states(const sim::workload::CaseDriver& driver, sim::workload::CaseResult result,
                              const StatePair& states, const std::string& replay) {
  if (result.failure) {
    std::string difference;
    for (const std::string& sentence : state_difference(states)) difference += sentence + " ";
    result.failure->advice.insert(0, difference);
    result.failure->states = state_table(states);
  }
  return driver.trace(result, "your state machine", replay);
}

ServerCase draw_application_case(const Protocol<Payload>& protocol, uint64_t seed) {
  ServerCase drawn = sim::workload::draw_server_case(protocol, seed);
  std::erase_if(drawn.tasks, [](const CaseStep& task) { return !concerns_application(task.action); });
  // The bandwidths suit the store's values. The user's entries may be larger.
  drawn.bandwidth = {};
  EntryNumber next = 0;
  for (CaseStep& request : drawn.requests) request = {request.at, Action::set, 0, request.server, next++};
  return drawn;
}

ApplicationRun play_application_case(const ServerCase& played, const detail::TestedApplication& application,
                                     const std::vector<detail::GeneratedEntry>& entries,
                                     const std::optional<TraceRequest>& trace) {
  return ApplicationPlayer(played, application, entries, trace).play();
}

}  // namespace paxoscope::simulation
