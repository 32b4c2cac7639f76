#include "engine/recording/server_history.h"

namespace paxoscope::traces {

void ServerHistory::report(uint64_t event, TimeUs time_us, const StateReport& report) {
  ServerState state = state_.latest();
  state.reported_us = time_us;
  promise_known_ = promise_known_ || report.promised.has_value();
  state.promised = report.promised.value_or(state.promised);
  report_role(report, state);
  state.length = report.length.value_or(state.length);
  state.decided = report.decided.value_or(state.decided);
  state.snapshot = report.snapshot.value_or(state.snapshot);
  state.trimmed = report.trimmed.value_or(state.trimmed);
  state.inferred = report.inferred;
  if (report.removed != 0) {
    state.removed = report.removed;
    state.removed_event = event;
  }
  if (state.inferred || state.removed <= state.length || state.length > state_.latest().length)
    state.removed = 0;
  if (report.disk_length) state.disk_length = report.disk_length;
  if (report.disk_promised) state.disk_promised = report.disk_promised;
  if (report.details) report_details(report.details, state);
  const bool is_synchronized = state.shadow_log != nullptr
                                   ? state.shadow_log->synchronized
                                   : state.role == Role::leader || state.role == Role::follower;
  if (!state.reports_accepted && is_synchronized) state.accepted = state.promised;
  report_fields(event, report);

  if (report.forgets_undecided) forget_undecided(event);
  LogIndex index = report.first;
  for (const ReportedEntry& entry : report.entries) {
    log_[index].set(event, entry);
    known_.insert(known_.end(), index);
    undecided_.insert(undecided_.end(), index);
    ++index;
  }
  while (!known_.empty() && *known_.rbegin() > state.length) forget_entry(event, *known_.rbegin());
  while (!known_.empty() && *known_.begin() <= state.trimmed) forget_entry(event, *known_.begin());
  undecided_.erase(undecided_.begin(), undecided_.upper_bound(state.decided));
  if (const ReportedEntry last = entry(state.length, event); last.epoch || state.length == 0)
    state.last_epoch = last.epoch;
  set_state(event, state);
}

void ServerHistory::set_state(uint64_t event, const ServerState& state) {
  state_.set(event, state);
  if (changes_.empty() || changes_.back() != event) changes_.push_back(event);
}

void ServerHistory::set_open_futures(uint64_t event, uint64_t count) {
  ServerState state = state_.latest();
  state.open_futures = count;
  set_state(event, state);
}

/// `role` and `leads` each imply the other where only one is reported.
void ServerHistory::report_role(const StateReport& report, ServerState& state) const {
  const Role before = state.role;
  const auto leading = [&state] { return state.role == Role::leader || state.role == Role::old_leader; };
  state.role = report.role.value_or(state.role);
  if (report.leads) {
    state.leads = *report.leads;
    if (!report.role && static_cast<bool>(state.leads) != leading())
      state.role = state.leads ? Role::leader : Role::follower;
  } else if (report.role && state.role != Role::old_leader) {
    state.leads = leading() && promise_known_ ? state.promised : Epoch{};
  }
  state.role_text = report.role_text.value_or(state.role == before ? state.role_text : 0);
  state.activity = report.activity.value_or(state.role == before ? state.activity : 0);
}

void ServerHistory::report_details(const std::shared_ptr<const DetailReport>& details, ServerState& state) {
  state.accepted = details->accepted.value_or(state.accepted);
  state.reports_accepted |= details->accepted.has_value();
  if (details->membership) state.membership = &*details->membership;
  if (details->election) state.election = &*details->election;
  if (details->shadow_log) state.shadow_log = &*details->shadow_log;
  if (details->membership || details->election || details->shadow_log) details_.push_back(details);
}

void ServerHistory::report_fields(uint64_t event, const StateReport& report) {
  for (const auto& [key, value] : report.registers) registers_[key].set(event, value);
  for (const auto& field : report.fields) {
    const auto row = std::find_if(fields_.begin(), fields_.end(),
                                  [&field](const auto& known) { return known.first == field.first; });
    if (row != fields_.end())
      row->second.set(event, field.second);
    else if (fields_.size() < kMaxFields)
      fields_.emplace_back(field.first, Versioned<TextId>()).second.set(event, field.second);
  }
}

void ServerHistory::set_applied(uint64_t event, LogIndex index) {
  ServerState state = state_.latest();
  state.applied = index;
  set_state(event, state);
}

void ServerHistory::set_stopped(uint64_t event, std::optional<StopReason> reason) {
  ServerState state = state_.latest();
  state.stopped = reason;
  if (reason == StopReason::crash || reason == StopReason::exit) {
    state.role = Role::follower;
    state.role_text = state.activity = 0;
    state.leads = {};
    state.applied = 0;
  }
  set_state(event, state);
}

void ServerHistory::forget_uncertain(uint64_t event) {
  ServerState state = state_.latest();
  state.disk_length.reset();
  state.disk_promised.reset();
  set_state(event, state);
  promise_known_ = false;
  forget_undecided(event);
}

void ServerHistory::forget_undecided(uint64_t event) {
  while (!undecided_.empty()) forget_entry(event, *undecided_.begin());
}

void ServerHistory::forget_entry(uint64_t event, LogIndex index) {
  log_[index].set(event, {});
  known_.erase(index);
  undecided_.erase(index);
}

ReportedEntry ServerHistory::entry(LogIndex index, uint64_t event) const {
  const auto found = log_.find(index);
  return found == log_.end() ? ReportedEntry{} : found->second.at(event);
}

}  // namespace paxoscope::traces
