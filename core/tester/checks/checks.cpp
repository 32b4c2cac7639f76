#include "checks/checks.h"

#include <algorithm>

#include "checks/ack_checks.h"
#include "checks/commit_checks.h"
#include "checks/completeness_check.h"
#include "checks/evidence.h"
#include "checks/leader_checks.h"
#include "checks/linearizable_check.h"
#include "checks/log_matching_check.h"
#include "checks/one_vote_check.h"
#include "checks/service_checks.h"
#include "checks/stale_term_check.h"
#include "checks/store_checks.h"

namespace paxoscope::testing {

namespace {

/// Such a reply can still be unpaired, because a restarted node may use a msg_id again.
bool names_its_request(const Message& reply) {
  return std::any_of(reply.body.items.begin(), reply.body.items.end(), [](const Value& field) {
    return field.name == "in_reply_to" && field.kind != Value::Kind::null;
  });
}

/// If one event breaks several rules, the first of these is reported, because it says most about the cause.
constexpr RaftCheck kReportingOrder[] = {
    RaftCheck::one_leader,      RaftCheck::leader_majority,  RaftCheck::stale_term,
    RaftCheck::one_vote,        RaftCheck::vote_restriction, RaftCheck::log_matching,
    RaftCheck::ack_kept,        RaftCheck::apply_order,      RaftCheck::decided_agree,
    RaftCheck::commit_majority, RaftCheck::commit_term,      RaftCheck::leader_complete,
    RaftCheck::snapshots_agree, RaftCheck::linearizable,
};

}  // namespace

struct Checks::Parts {
  Parts(uint32_t servers, bool takes_snapshots, bool has_store)
      : evidence(servers), snapshots(takes_snapshots), store(has_store) {}

  [[nodiscard]] bool proves_nothing(const checks::Moment& now) const;
  std::optional<Failure> run(RaftCheck check, const checks::Moment& now);
  std::optional<Failure> run_for_store(RaftCheck check, const checks::Moment& now);
  void add_coverage(const checks::Moment& now);
  void add_reply_coverage(const checks::Moment& now, const Message& reply);

  checks::Evidence evidence;
  checks::ServiceTracker services;
  checks::LeaderMajorityCheck leader_majority;
  checks::OneVoteCheck one_vote;
  checks::StaleTermCheck stale_term;
  checks::LogMatchingCheck log_matching;
  checks::CompletenessCheck completeness;
  checks::AgreementCheck agreement;
  checks::DeliveryCheck deliveries;
  bool snapshots;
  bool store;
  std::vector<RaftCheck> enabled;
  Coverage coverage;
  bool votes_describe_logs = false;
  bool entries_acknowledged = false;
};

std::optional<Failure> Checks::Parts::run(RaftCheck check, const checks::Moment& now) {
  switch (check) {
    case RaftCheck::one_leader:
      return checks::check_one_leader(now);
    case RaftCheck::one_vote:
      return one_vote.observe(now);
    case RaftCheck::stale_term:
      return stale_term.observe(now);
    case RaftCheck::leader_majority:
      return leader_majority.observe(now);
    case RaftCheck::vote_restriction:
      return checks::check_vote_restriction(now);
    case RaftCheck::log_matching:
      return log_matching.observe(now);
    case RaftCheck::ack_kept:
      return checks::check_ack_kept(now);
    case RaftCheck::commit_majority:
      return checks::check_commit_majority(now);
    case RaftCheck::commit_term:
      return checks::check_commit_term(now);
    case RaftCheck::leader_complete:
      return completeness.observe(now);
    case RaftCheck::decided_agree:
      return agreement.observe(now);
    case RaftCheck::apply_order:
      return checks::check_apply_order(now, services, snapshots);
    case RaftCheck::snapshots_agree:
      return checks::check_snapshot(now, services);
    case RaftCheck::linearizable:
      return checks::check_linearizability(now);
  }
  return std::nullopt;
}

/// In the key/value lab, the service is the student's, and what it receives has no command of ours.
std::optional<Failure> Checks::Parts::run_for_store(RaftCheck check, const checks::Moment& now) {
  if (check == RaftCheck::decided_agree) return deliveries.check_agreement(now);
  if (check == RaftCheck::apply_order) return deliveries.check_order(now);
  if (check == RaftCheck::snapshots_agree) return checks::check_store_snapshot(now);
  if (check == RaftCheck::linearizable) return checks::check_clerk_history(now);
  if (now.event.type == EventType::applied ||
      (check >= RaftCheck::vote_restriction && !evidence.wire_is_complete()))
    return std::nullopt;
  return run(check, now);
}

bool Checks::Parts::proves_nothing(const checks::Moment& now) const {
  switch (now.event.type) {
    case EventType::print:
      return true;
    case EventType::state:
      return now.transcript.front_end.clients;
    case EventType::answered:
      return !store;
    case EventType::delivered:
      // A reply may answer either copy of a duplicated request, so only the first arrival counts.
      return evidence.message(now.event.message).delivered != checks::kNever;
    default:
      return false;
  }
}

void Checks::Parts::add_coverage(const checks::Moment& now) {
  const Event& event = now.event;
  if (evidence.claimed_term()) coverage.add_evidence(RaftCheck::one_leader);
  if (now.transcript.front_end.clients) coverage.set_nodes(store);
  if (evidence.newly_committed() != 0) coverage.add_evidence(RaftCheck::leader_complete);
  if (now.transcript.front_end.has_clerks()) {
    coverage.set_clerks();
    if (event.type == EventType::operation_returned) coverage.add_evidence(RaftCheck::linearizable);
    if (event.type == EventType::snapshot_taken) {
      coverage.add_evidence(RaftCheck::snapshots_agree);
      if (checks::holds_later_value(now)) coverage.add_oddity(Oddity::later_value_in_snapshot);
    }
  }
  if (event.type == EventType::proposed || event.type == EventType::invoked ||
      event.type == EventType::operation_began) {
    coverage.add_commands();
  } else if (event.type == EventType::answered) {
    if (event.answer->kind == Answer::Kind::ok) coverage.add_evidence(RaftCheck::linearizable);
  } else if (event.type == EventType::snapshot_restored) {
    coverage.add_evidence(RaftCheck::snapshots_agree);
  } else if (event.type == EventType::applied) {
    for (const RaftCheck check :
         {RaftCheck::leader_complete, RaftCheck::decided_agree, RaftCheck::apply_order})
      coverage.add_evidence(check);
    const checks::WireEntry* entry =
        evidence.wire().reliable() ? evidence.wire().entry_of(event.command) : nullptr;
    if (entry != nullptr && entry->index != event.index) coverage.add_oddity(Oddity::hidden_entries);
  } else if (event.type == EventType::sent) {
    const Message& message = now.transcript.message(event.message);
    if (message.raft.type != RaftType::other) coverage.add_raft_message();
    if (message.raft.guessed_type == RaftType::append_reply && !names_its_request(message))
      coverage.add_oddity(Oddity::unpaired_replies);
    if (message.reply_to != 0) add_reply_coverage(now, message);
  }
}

void Checks::Parts::add_reply_coverage(const checks::Moment& now, const Message& reply) {
  const Message& request = now.request_of(reply);
  if (reply.raft.type == RaftType::other || !request.raft.term) return;
  // Only a refused leader depends on the term in a reply.
  if (reply.raft.term == 0 && reply.raft.accepted != true && reply.raft.type == RaftType::append_reply)
    coverage.add_oddity(Oddity::reply_term_zero);
  if (!reply.raft.accepted) return;
  coverage.add_evidence(RaftCheck::stale_term);
  if (reply.raft.type == RaftType::vote_reply) {
    if (!*reply.raft.accepted || !evidence.vote_kinds().is_binding(request)) return;
    coverage.add_evidence(RaftCheck::leader_majority);
    coverage.add_evidence(RaftCheck::one_vote);
    votes_describe_logs |= request.raft.log_term.has_value();
  }
  entries_acknowledged |= !evidence.server(reply.from).acknowledged.empty();
}

Checks::Checks(uint32_t servers, const std::vector<std::string>& skipped_ids, bool snapshots, bool store)
    : parts_(std::make_unique<Parts>(servers, snapshots, store)) {
  parts_->coverage.set_snapshots(snapshots);
  for (const RaftCheck check : kReportingOrder) {
    if (std::find(skipped_ids.begin(), skipped_ids.end(), check_info(check).id) == skipped_ids.end())
      parts_->enabled.push_back(check);
    else
      parts_->coverage.disable(check);
  }
}

Checks::Checks(Checks&&) noexcept = default;
Checks& Checks::operator=(Checks&&) noexcept = default;
Checks::~Checks() = default;

std::optional<Failure> Checks::observe(const Transcript& transcript, EventIndex event) {
  const checks::Moment now{transcript, parts_->evidence, event, transcript.events[event]};
  if (parts_->proves_nothing(now)) return std::nullopt;
  parts_->evidence.add(transcript, event);
  parts_->add_coverage(now);
  const bool has_clerks = transcript.front_end.has_clerks();
  for (const RaftCheck check : parts_->enabled)
    if (auto failure = has_clerks ? parts_->run_for_store(check, now) : parts_->run(check, now))
      return failure;
  parts_->services.add(now);
  if (has_clerks) parts_->deliveries.add(now);
  return std::nullopt;
}

Coverage Checks::coverage() const {
  const checks::Evidence& evidence = parts_->evidence;
  Coverage coverage = parts_->coverage;
  const auto add_if = [&](RaftCheck check, bool had_fields) {
    if (had_fields) coverage.add_evidence(check);
  };
  const bool indexed = coverage.of_clerks() ? evidence.wire_is_complete() : evidence.wire().reliable();
  add_if(RaftCheck::vote_restriction, indexed && parts_->entries_acknowledged && parts_->votes_describe_logs);
  add_if(RaftCheck::log_matching, indexed);
  add_if(RaftCheck::ack_kept,
         parts_->entries_acknowledged && (indexed || evidence.commands().logs_readable()));
  add_if(RaftCheck::commit_majority,
         coverage.of_nodes() ? evidence.wire_is_complete() : evidence.commands().visible_in_messages());
  add_if(RaftCheck::commit_term, evidence.wire_is_complete());
  if (evidence.vote_kinds().found_pre_vote()) coverage.add_oddity(Oddity::unflagged_pre_vote);
  return coverage;
}

}  // namespace paxoscope::testing
