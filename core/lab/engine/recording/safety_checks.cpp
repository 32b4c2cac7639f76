#include "engine/recording/safety_checks.h"

#include <algorithm>
#include <utility>

#include "base/quantity.h"
#include "base/text.h"
#include "engine/recording/proof.h"
#include "protocols.h"
#include "view/describe_text.h"

namespace paxoscope::traces {
namespace {

/// Compares epochs by what every way of writing them has: a term may come with or without an owner.
bool is_older(const Epoch& a, const Epoch& b) {
  return std::pair(a.configuration, a.number) < std::pair(b.configuration, b.number);
}

/// Bounds the verdicts of an event list, whose violations may have any ids.
constexpr size_t kMaxFailedChecks = 64;

}  // namespace

std::vector<std::string> SafetyChecks::warnings(uint64_t gaps, ServerSet silent) const {
  std::vector<std::string> warnings;
  if (gaps != 0)
    warnings.push_back(concat("The recording has ", quantity(gaps, "gap"), " in which events were lost."));
  if (silent != 0)
    warnings.push_back(concat("The recording has no events from ",
                              count_of(silent) == 1 ? "server " : "servers ", names_.list(silent), "."));
  if (has_tested_part() && !passed_ && reported_.empty()) warnings.emplace_back(kUnfinishedTestWarning);
  return warnings;
}

void SafetyChecks::add_header(const TraceHeader& header) {
  names_.add(header, texts_);
  tested_parts_.push_back(header.test.has_value());
  part_starts_.emplace_back(header.utc_us.value_or(0), header.incarnation);
  if (!protocol_.empty()) return;
  protocol_ = texts_.shown(header.protocol);
  rules_ = header.rules;
  const auto* known = find_protocol(protocol_);
  if (known == nullptr && (header.terms || rules_.raft_log)) known = find_protocol("raft");
  if (known == nullptr) return;
  words_ = known->info().words;
  replies_bind_ = known->info().traits.keeps_disks && known->info().traits.has_log;
}

std::vector<Violation> SafetyChecks::add(uint64_t event, const TraceLine& line, size_t part) {
  if (line.kind == LineKind::byzantine) byzantine_ |= server_bit(line.server);
  const bool is_checked = line.server <= kMaxServerId && !contains(byzantine_, line.server);
  if (is_checked) forget_what_may_have_changed(line, part);
  std::vector<Violation> found;
  const auto report = [&](std::optional<Violation> violation) {
    if (violation && failed_.size() < kMaxFailedChecks && failed_.insert(violation->check).second)
      found.push_back(std::move(*violation));
  };
  report(take_test_finding(event, line));
  if (part < tested_parts_.size() && tested_parts_[part]) return found;
  if (line.violation)
    report(Violation{texts_.shown(line.name),
                     concat("The simulator reported: ", texts_.shown(line.text, TextPool::kMaxNoteBytes)),
                     {event}});
  if (!is_checked) return found;
  if (line.state && line.state->inferred) {
    forget(line.server);
    return found;
  }
  KnownState& state = servers_[line.server].state;
  if (line.state) {
    const CommittedChanges changes = state.apply(event, *line.state);
    if (state.leads()) report(check_leader(event, line.server, state.leads()));
    for (Violation& violation : logs_.add(event, line, changes, state)) report(std::move(violation));
  }
  report(check_persistence(event, line));
  report(promises_.add(event, line, state, replies_bind_));
  if (rules_.one_vote) report(votes_.add(event, line, state));
  return found;
}

std::optional<Violation> SafetyChecks::take_test_finding(uint64_t event, const TraceLine& line) {
  passed_ = passed_ || line.kind == LineKind::passed;
  if (line.kind != LineKind::story && !line.failure) return {};
  if (story_.empty() || story_.back() != event) story_.push_back(event);
  if (!line.failure) {
    if (story_.size() > kMaxStoryEvents) story_.erase(story_.begin());
    return {};
  }
  const std::string check = line.name != 0 ? texts_.shown(line.name) : kTestVerdict;
  if (reported_.size() < kMaxFailedChecks)
    reported_.try_emplace(
        check, line.failure->check_name != 0 ? capital(texts_.shown(line.failure->check_name)) : "The test");
  return Violation{
      check,
      line.text != 0 ? texts_.shown(line.text, TextPool::kMaxNoteBytes) : "The test reported a failure.",
      std::exchange(story_, {})};
}

bool SafetyChecks::has_tested_part() const {
  return std::find(tested_parts_.begin(), tested_parts_.end(), true) != tested_parts_.end();
}

void SafetyChecks::forget_what_may_have_changed(const TraceLine& line, size_t part) {
  if (line.kind == LineKind::gap && line.server == 0)
    for (size_t id = 1; id < servers_.size(); ++id) forget(static_cast<ServerId>(id));
  Server& server = servers_[line.server];
  const bool stops = line.kind == LineKind::stop && line.why != StopReason::pause;
  // Files that are read one after another may be in any order.
  if (part < part_starts_.size() && part_starts_[part] < part_starts_[server.part])
    promises_.forget(line.server);
  const bool other_part = std::exchange(server.part, part) != part;
  if (stops || other_part || server.down || line.after_gap || line.kind == LineKind::gap ||
      line.kind == LineKind::start)
    forget(line.server);
  const bool runs = other_part || line.kind == LineKind::start || line.kind == LineKind::resume ||
                    line.kind == LineKind::receive || line.kind == LineKind::timer ||
                    (!line.same_step && (line.state || line.kind == LineKind::send));
  server.down = stops || (server.down && !runs);
}

std::optional<Violation> SafetyChecks::check_leader(uint64_t event, ServerId server, const Epoch& leads) {
  const Epoch key = leads.is_term ? Epoch{leads.configuration, leads.number} : leads;
  const Witness first = leaders_.try_emplace(key, Witness{event, server}).first->second;
  if (first.server == server) return {};
  return Violation{kOneLeader,
                   concat("Servers ", names_.of(first.server), " and ", names_.of(server),
                          " were both leader in ", words_.epoch, " ", epoch_label(leads), "."),
                   proof(first.event, event)};
}

std::optional<Violation> SafetyChecks::check_persistence(uint64_t event, const TraceLine& line) {
  Disk& disk = servers_[line.server].disk;
  if (line.state && (line.state->disk_promised || line.state->disk_length)) {
    const StateReport& state = *line.state;
    if (state.disk_promised && is_older(disk.promised, *state.disk_promised))
      disk.promised = *state.disk_promised;
    disk.length = std::max(disk.length, state.disk_length.value_or(0));
    disk.promise_known = disk.promise_known || state.disk_promised.has_value();
    disk.length_known = disk.length_known || state.disk_length.has_value();
    disk.event = event;
  } else if (line.kind == LineKind::durable && line.number != 0) {
    disk.durable = std::max(disk.durable.value_or(0), line.number);
    disk.event = event;
  } else if (line.kind == LineKind::write && line.number != 0) {
    // Nothing is known about earlier writes, so they count as durable.
    if (!disk.durable) disk.durable = line.number - 1;
    disk.event = event;
  }
  if (!line.claim || !is_send(line.kind)) return {};
  const PersistenceClaim& claim = *line.claim;
  if ((claim.promises && disk.promise_known) || (claim.acks != 0 && disk.length_known) ||
      (claim.write != 0 && disk.durable))
    ++claims_checked_;
  const std::string missing = unpersisted(line, disk);
  if (missing.empty()) return {};
  return Violation{kPersistedFirst,
                   concat("Server ", names_.of(line.server), " sent ",
                          line.name != 0 ? texts_.shown(line.name) : "a message", " to ",
                          names_.of(line.peer), " before ", missing, " was on its disk."),
                   proof(disk.event, event)};
}

/// Returns what the message relies on and the disk certainly lacks, or "".
std::string SafetyChecks::unpersisted(const TraceLine& line, const Disk& disk) const {
  const PersistenceClaim& claim = *line.claim;
  if (claim.promises && disk.promise_known && is_older(disk.promised, claim.promises))
    return concat("its ", words_.promise, " for ", words_.epoch, " ", epoch_label(claim.promises));
  // A newer leader may have overwritten the entries before they were ever written; the late reply is then
  // harmless.
  const bool superseded = line.epoch && is_older(line.epoch, disk.promised);
  if (disk.length_known && claim.acks > disk.length && !superseded)
    return concat("the entry at index ", claim.acks);
  if (disk.durable && claim.write > *disk.durable) return concat("write ", claim.write);
  return {};
}

void SafetyChecks::forget(ServerId server) {
  servers_[server].state.forget();
  votes_.forget_volatile(server);
  Disk& disk = servers_[server].disk;
  disk.promise_known = disk.length_known = false;
  disk.durable.reset();
}

std::vector<TraceVerdict> SafetyChecks::verdicts(const TraceVerdict& clients,
                                                 std::span<const Violation> violations,
                                                 uint64_t event) const {
  const auto verdict = [](const char* id, std::string name, uint64_t count, std::string covered,
                          const char* lacking) {
    if (count == 0) return TraceVerdict{id, std::move(name), TraceVerdict::Outcome::skipped, lacking};
    return TraceVerdict{id, std::move(name), TraceVerdict::Outcome::holds, std::move(covered)};
  };
  const char* const not_raft = "the header does not say that the protocol is Raft";
  std::vector<TraceVerdict> all = {
      verdict(kOneLeader, concat("One leader per ", words_.epoch), leaders_.size(),
              quantity(leaders_.size(), words_.epoch), "no server reports that it is leader"),
      verdict(kPersistedFirst, "Persisted before acknowledged", claims_checked_,
              quantity(claims_checked_, "message"),
              "no message says what must be persisted first, or no server reports its disk writes"),
      verdict(kDecidedAgree, words_.say("Decided logs agree"), logs_.entries_checked(),
              quantity(logs_.entries_checked(), "entry", "entries"),
              "no server reports the contents of a committed entry"),
      clients,
      verdict(kOneVote, "One vote per term", votes_.votes(), quantity(votes_.votes(), "vote"),
              rules_.one_vote ? "no server reports a vote in a term" : not_raft),
      verdict(kLeaderComplete, "Leader completeness", logs_.leaders_checked(),
              quantity(logs_.leaders_checked(), "leader"),
              rules_.complete_leaders ? "no leader reports the length of its log" : not_raft),
      verdict(kPromiseKept, "Promises survive restarts", promises_.restarts(),
              quantity(promises_.restarts(), "restart"),
              "no server restarts after it has replied or reported its disk")};
  if (has_tested_part())
    for (TraceVerdict& own : all)
      if (own.outcome == TraceVerdict::Outcome::skipped)
        own.detail = "the test that wrote the trace has judged the run";
  if (passed_ && reported_.empty())
    all.push_back({kTestVerdict, "The test", TraceVerdict::Outcome::holds, "every check of the test"});
  for (const Violation& violation : violations) {
    const auto reported = reported_.find(violation.check);
    const bool reached = violation.events.back() <= event;
    if (!reached && reported == reported_.end()) continue;
    auto own = std::find_if(all.begin(), all.end(),
                            [&](const TraceVerdict& one) { return one.id == violation.check; });
    if (own == all.end()) own = all.insert(own, {violation.check, "Invariant of the simulator", {}, {}});
    if (reported != reported_.end()) own->name = reported->second;
    own->outcome = reached ? TraceVerdict::Outcome::violated : TraceVerdict::Outcome::holds;
    own->detail = reached ? violation.text : "the events so far";
  }
  return all;
}

}  // namespace paxoscope::traces
