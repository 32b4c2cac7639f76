// Checker: what servers say of their logs, against each other and against their disks.
#include <algorithm>
#include <optional>

#include "base/quantity.h"
#include "check/atomic_commit.h"
#include "check/checker.h"
#include "check/invariant_text.h"
#include "kinds/kinds.h"
#include "world/optimizations.h"

namespace paxoscope {

/// How a sentence about an entry that `host` holds begins.
static std::string decided_at(const EntryEvidence& evidence) {
  return concat("server ", evidence.name(evidence.server), " decided ", entry_words(*evidence.entry), " at index ", evidence.index);
}

/// Returns how many correct servers a quorum of `size` contains at least.
static uint32_t correct_share(uint32_t size, ServerSet members, ServerSet byzantine) {
  return byzantine == 0 ? size : size - std::min(size, count_of(members & byzantine));
}

static bool was_proposed(const World& world, const Command& command) {
  if (world.traits().signs_messages) return command.client == 0 ? command.label().empty() : world.was_signed(command);
  return command.client == 0 || (command.client <= world.clients().size() && command.number <= world.clients()[command.client - 1].number);
}

/// Returns the words that tell the user that a disagreement is no bug, unless a disabled rule or a liar may be the cause.
static std::string known_limit_note(const World& world) {
  const char* limit = world.protocol().info().known_limit;
  return limit != nullptr && world.switches().bits() == 0 && world.marked() == 0 ? concat(": ", limit) : "";
}

std::string Checker::explain(CheckId check, EntryEvidence evidence, const std::string& standard_ending) const {
  evidence.name = name_slot;
  const InvariantWording* own = own_wording(check, *protocol_);
  return own != nullptr && own->explain != nullptr ? own->explain(evidence) : decided_at(evidence) + standard_ending;
}

Checker::Checker(const World& world, bool live)
    : seen_(world.hosts().size()), registers_(world.hosts().size()), protocol_(&world.protocol().info()), added_(*protocol_),
      theorems_(*protocol_, name_slot),
      is_signed_(world.protocol().byzantine() != nullptr),
      checks_history_(invariant_applies(CheckId::linearizable, *protocol_)), live_(live && checks_history_) {
  registers_.name_servers_with(name_slot);
  byzantine_.name_servers_with(name_slot);
  count_servers(world);
  // A server alone has decided before anything happened.
  for (size_t i = 0; i < seen_.size(); ++i) check_server(world, world.hosts()[i], seen_[i]);
  if (!added_.empty()) check_added(world);
  if (is_signed_) check_signed(world);
}

void Checker::count_servers(const World& world) {
  exempt_ = world.marked();
  seen_.resize(world.hosts().size());
  correct_servers_ = 0;
  for (const World::Host& host : world.hosts()) correct_servers_ += contains(exempt_, host.id) ? 0 : 1;
}

void Checker::check_signed(const World& world) {
  for (ByzantineChecks::Failure& failure : byzantine_.check(world))
    if (lists_invariant(signing_kind_of(*protocol_), check_info(failure.check).id)) report(failure.check, failure.text, std::move(failure.events));
}

void Checker::check_added(const World& world) {
  for (AddedInvariants::Failure& failure : added_.check(world))
    record(failure.invariant->id, std::move(failure.text), {world.event()});
}

void Checker::after_event(const World& world) {
  if (own_chosen_)
    own_chosen_->look(world);
  else if (theorems_.needs_chosen_log())
    own_chosen_.emplace(world);
  check_event(world, own_chosen_ ? &*own_chosen_ : nullptr);
}

void Checker::after_event(const World& world, const ChosenLog& chosen) {
  own_chosen_.reset();
  check_event(world, theorems_.needs_chosen_log() ? &chosen : nullptr);
}

void Checker::check_theorems(const World& world, const World::Host& host, const ChosenLog* chosen, LogIndex decided_before) {
  std::vector<LogTheorems::Failure> failures;
  if (!contains(exempt_, host.id)) theorems_.check_log(world, host, failures);
  if (chosen != nullptr && (chosen->breach() != nullptr || decided_before < chosen_.length()))
    theorems_.check_chosen(world, host, *chosen, decided_before + 1, chosen_.length(), failures);
  // Each is reported once, because its repetitions would use up the room for the violations that follow from it.
  for (LogTheorems::Failure& failure : failures)
    if (std::none_of(violations_.begin(), violations_.end(), [&](const Violation& one) { return one.check == check_info(failure.check).id; }))
      report(failure.check, failure.text, std::move(failure.events), {failure.index, 0});
}

void Checker::check_event(const World& world, const ChosenLog* chosen) {
  const ServerId touched = world.touched();
  if (exempt_ != world.marked() || seen_.size() < world.hosts().size()) count_servers(world);
  if (touched == 0 && !is_signed_) return;
  const World::Host* host = world.host(touched);
  const LogIndex decided_before = chosen_.length();
  if (host != nullptr) check_server(world, *host, seen_[static_cast<size_t>(host - world.hosts().data())]);
  if (!world.told().empty()) check_told(world);
  if (protocol_->traits.has_log && looked_at_ < world.history().length()) check_failed(world);
  if (protocol_->traits.reads_beside_log) check_reads(world);
  if (world.kind().has_registers) check_ends(world);
  if (!added_.empty()) check_added(world);
  if (is_signed_) check_signed(world);
  if (live_ && history_.look(world.history())) report(CheckId::linearizable, history_.text(), history_.events());
  if (host != nullptr) check_theorems(world, *host, chosen, decided_before);
}

void Checker::check_server(const World& world, const World::Host& host,
                                     Seen& seen) {
  if (exempt_ != 0 && contains(exempt_, host.id)) return note_unconfirmed(host, seen);
  if (host.state_lost) {
    seen = Seen{};
    // `registers_` has no place for a spare that started later, which a register's cluster cannot have.
    if (world.kind().has_registers) registers_.forget(static_cast<size_t>(&seen - seen_.data()));
    return;
  }
  if (world.kind().has_registers) return check_registers(world, host);
  if (!protocol_->traits.has_log) {
    if (host.server) check_facts(world, host);
    return;
  }
  const DiskFacts durable = world.disk_of(host).facts();
  const auto promise = durable.promised <=> seen.promised;
  if (durable.promised.configuration != 0 && promise < 0) {
    report(CheckId::promises_grow, concat("server ", name_slot(host.id), " returned to an older ballot or retracted its promise"),
           {seen.promised_event, world.event()});
  } else if (promise > 0) {
    seen.promised_event = world.event();
    seen.promised = durable.promised;
  }
  // A volatile decided index may fall only in a crash. What the server then decides and applies again is checked again.
  if (!host.server && runs_without(world.config(), *protocol_, optimization_id::kStoredCommitIndex))
    seen.decided = seen.compared = seen.applied = 0;
  if (durable.decided < seen.decided)
    report(CheckId::decided_grow,
           concat("server ", name_slot(host.id), "'s decided index decreased from ", seen.decided, " to ", durable.decided),
           {seen.decided_event, world.event()});
  if (durable.decided > seen.decided) seen.decided_event = world.event();
  seen.decided = durable.decided;
  if (!host.server) {
    seen.leads = {};
    return;
  }
  check_facts(world, host);
  if (host.facts.decided != seen.compared) check_decided(world, host, host.facts.decided, seen);
  check_snapshot(world, host, seen);
  check_store(world, host, seen);
  if (const Epoch& leads = host.facts.leads; leads != seen.leads) {
    seen.leads = leads;
    if (leads) check_leader(world, host, leads);
  }
  if (std::exchange(seen.left, host.facts.left) != host.facts.left && host.facts.left != 0) check_leaving(world, host);
}

void Checker::note_unconfirmed(const World::Host& host, Seen& seen) {
  if (!host.server || !protocol_->traits.has_log) return;
  const Durable<Command>& log = host.storage();
  for (LogIndex index = std::max(seen.compared, chosen_.length()) + 1; index <= host.facts.decided; ++index)
    if (const Command* command = log.at(index)) unconfirmed_.try_emplace(index, Unconfirmed{*command, log.identity(index)});
  seen.compared = host.facts.decided;
}

/// The log outlives the servers that leave (C5, R7): a quorum of those who follow holds all that came before them.
void Checker::check_leaving(const World& world, const World::Host& host) {
  const ConfigurationId left = host.facts.left;
  const Quorum next = host.server->quorum(host.facts.length + 1);
  ServerSet holding = next.members & exempt_;  // A Byzantine server may have claimed to hold it.
  for (const auto& other : world.hosts())
    if (contains(next.members, other.id) && world.disk_of(other).facts().holds >= left) holding |= server_bit(other.id);
  if (const uint32_t holders = count_of(holding); holders < next.count)
    report(CheckId::sealed_kept,
           concat("server ", name_slot(host.id), " considers it safe to shut down, but too few of the new members have ",
                  "the log up to the reconfiguration (found ", holders, ", need ", next.count, ")"),
           {world.event()});
}

void Checker::check_decided(const World& world, const World::Host& host,
                                      LogIndex decided, Seen& seen) {
  const Durable<Command>& log = host.storage();
  if (decided < seen.compared) seen.compared = decided;
  while (seen.compared < decided) {
    const LogIndex index = ++seen.compared;
    if (index > chosen_.length()) {
      choose(world, host, index);
      continue;
    }
    if (log.at(index) == nullptr) continue;  // trimmed: compared when it was decided here
    const Chosen& chosen = chosen_.at(index);
    if (log.identity(index) != chosen.identity)
      report(CheckId::decided_agree,
             explain(CheckId::decided_agree, {host.id, index, log.at(index)}, ", but a different entry had already been decided there") +
                 known_limit_note(world),
             {chosen.event, world.event()}, {index, 0});
  }
}

/// A snapshot is what the decided commands up to its index add up to.
void Checker::check_snapshot(const World& world, const World::Host& host,
                                       Seen& seen) {
  const auto found = host.server->durable().snapshot();
  if (found.index == seen.snapshot || found.state == nullptr) return;
  seen.snapshot = found.index;
  if (found.index > chosen_.length()) {
    report(CheckId::snapshots_agree, concat("server ", name_slot(host.id), "'s snapshot extends past the end of the decided log"),
           {world.event()});
    return;
  }
  if (found.state->digest == chosen_.at(found.index).digest) return;
  report(CheckId::snapshots_agree,
         concat("server ", name_slot(host.id), "'s snapshot at index ", found.index,
                 " does not match the decided log"),
         {chosen_.at(found.index).event, world.event()});
}

/// A server is the first to call entry `index` decided.
void Checker::choose(const World& world, const World::Host& host,
                               LogIndex index) {
  const Durable<Command>& log = host.storage();
  const Command* command = log.at(index);
  uint64_t identity = log.identity(index);
  std::optional<Unconfirmed> unconfirmed;
  if (const auto found = unconfirmed_.find(index); found != unconfirmed_.end()) {
    unconfirmed = found->second;
    unconfirmed_.erase(found);
  }
  if (command == nullptr && unconfirmed && index <= log.facts().gone) {
    command = &unconfirmed->command;
    identity = unconfirmed->identity;
  }
  const Quorum quorum = host.server->quorum(index);
  // A server that has gone on to the next configuration no longer tells under which ballot it learned this.
  const Epoch& promised = host.facts.promised;
  const Epoch seen_ballot = promised.configuration == quorum.configuration
                                ? promised
                                : Epoch{quorum.configuration, UINT64_MAX, UINT32_MAX, UINT32_MAX};
  if (command == nullptr) {
    report(CheckId::decided_agree,
           concat("server ", name_slot(host.id), " considers index ", index, " decided but has no entry there"),
           {world.event()}, {index, 0});
    chosen_.append({{}, 0, world.event(), state_.digest, seen_ballot});
    return;
  }
  if (!was_proposed(world, *command))
    report(CheckId::decided_proposed,
           explain(CheckId::decided_proposed, {host.id, index, command}, is_signed_ ? ", but no client signed it" : ", but no client proposed it"),
           {world.event()}, {index, command->identity()});
  check_chosen(world, host, index, *command);
  for (const auto& [members, size] : {std::pair(quorum.members, quorum.count), std::pair(quorum.outgoing, quorum.outgoing_count)}) {
    const uint32_t count = correct_share(size, members, exempt_);
    if (const uint32_t holders = durable_holders(world, members & ~exempt_, index, identity); holders < count && protocol_->traits.keeps_disks)
      report(CheckId::decided_durable,
             explain(CheckId::decided_durable, {host.id, index, command, holders, count},
                     concat(", but too few ", exempt_ != 0 ? "correct " : "", "servers have it on disk (found ", holders, ", need ", count, ")")),
             {world.event()}, {index, command->identity()});
  }
  // A Byzantine server may vote for anybody, so with one it is only the elections that do happen that are checked.
  if (protocol_->traits.leader_per_number && quorum.outgoing == 0 && exempt_ == 0) check_kept(world, host, quorum.members, index, identity);
  chosen_.append({*command, identity, world.event(), state_.digest, seen_ballot});
}

/// Votes go by logs: of the same members nobody who lacks a decided entry could win, were it to campaign now.
void Checker::check_kept(const World& world, const World::Host& host, ServerSet members,
                                   LogIndex index, uint64_t identity) {
  for (const auto& candidate : world.hosts()) {
    if (!contains(members, candidate.id) || candidate.storage().identity(index) == identity) continue;
    const DiskFacts own = candidate.storage().facts();
    if (index <= own.gone || own.members != members) continue;
    uint32_t votes = 0;
    for (const auto& voter : world.hosts()) {
      if (!contains(members, voter.id)) continue;
      const DiskFacts its = world.disk_of(voter).facts();
      votes += std::pair(own.last, own.length) >= std::pair(its.last, its.length) ? 1 : 0;
    }
    if (votes <= count_of(members) / 2) continue;
    report(CheckId::leader_complete,
           concat(decided_at({host.id, index, host.storage().at(index), 0, 0, name_slot}), ", but ", name_slot(candidate.id),
                  " is missing it and could still be elected"),
           {world.event()}, {index, 0});
    return;
  }
}

uint32_t Checker::durable_holders(const World& world, ServerSet members, LogIndex index,
                                            uint64_t identity) const {
  uint32_t holders = 0;
  for (const auto& host : world.hosts()) {
    if (!contains(members, host.id)) continue;
    const Durable<Command>& disk = world.disk_of(host);
    // A trimmed entry was durable everywhere before it was trimmed.
    if (disk.identity(index) == identity || index <= disk.facts().gone) ++holders;
  }
  return holders;
}

void Checker::check_leader(const World& world, const World::Host& host,
                                     const Epoch& ballot) {
  const Epoch counted = protocol_->traits.leader_per_number ? Epoch{ballot.configuration, ballot.number, 0, 0} : ballot;
  const auto [led, fresh] = leaders_.try_emplace(counted, Led{host.id, world.event()});
  // Whose a view is follows from its number: its primary may crash, and goes on leading it.
  const bool goes_on = ballot.is_term && !protocol_->traits.leader_per_number && led->second.server == host.id;
  if (!fresh && !goes_on)
    report(CheckId::one_leader,
           led->second.server == host.id
               ? concat("server ", name_slot(host.id), " became leader twice in the same ballot")
               : concat("servers ", name_slot(led->second.server), " and ", name_slot(host.id),
                        " both became leader in the same ballot"),
           {led->second.event, world.event()});
  if (leaders_may_lack_entries(*protocol_)) return;
  const Durable<Command>& log = host.storage();
  const LogIndex gone = log.facts().gone;
  for (LogIndex index = gone + 1; index <= chosen_.length(); ++index) {
    // A leader that comes late, while a higher ballot decides, need not know what that one decided.
    if (chosen_.at(index).ballot >= ballot) continue;
    if (log.identity(index) == chosen_.at(index).identity) continue;
    report(CheckId::leader_complete,
           concat("the new leader, ", name_slot(host.id), ", is missing the decided entry at index ", index),
           {chosen_.at(index).event, world.event()}, {index, 0});
    return;
  }
}

std::vector<CheckView> Checker::describe_with_names(const std::vector<std::string>& names) const {
  std::vector<CheckView> views;
  const std::string servers = concat(correct_servers_, exempt_ != 0 ? " correct " : " ");
  for (size_t i = 0; i < kCheckCount; ++i) {
    const CheckInfo& info = check_info(static_cast<CheckId>(i));
    if (!invariant_applies(static_cast<CheckId>(i), *protocol_)) continue;
    CheckView view{info.id, invariant_text(static_cast<CheckId>(i), *protocol_).label, {}, true, {}};
    switch (static_cast<CheckId>(i)) {
      case CheckId::decided_agree:
      case CheckId::decided_grow:
      case CheckId::log_matching:
      case CheckId::leader_append_only:
      case CheckId::chosen_kept:
        view.detail = servers + "logs";
        break;
      case CheckId::one_leader:
      case CheckId::leader_complete:
        view.detail = std::to_string(leaders_.size()) + " " + protocol_->words.epoch + (leaders_.size() == 1 ? "" : "s");
        break;
      case CheckId::resolved_decided:
        view.detail = quantity(resolved_, "future");
        break;
      case CheckId::linearizable:
        view.detail = quantity(history_.operations(), "operation");
        if (history_.verdict() == Linearizable::undecided) view.detail += ", not all checked";
        break;
      case CheckId::stamps_unique:
        view.detail = quantity(registers_.writes(), "write");
        break;
      case CheckId::acknowledged_held:
      case CheckId::stamps_ordered:
        view.detail = quantity(registers_.ended(), "operation");
        break;
      case CheckId::stamps_grow:
      case CheckId::stores_agree:
      case CheckId::promises_grow:
      case CheckId::facts_hold:
        view.detail = servers + "servers";
        break;
      case CheckId::one_certificate:
        view.detail = quantity(byzantine_.certified_slots(), "certificate");
        break;
      case CheckId::reply_correct:
        view.detail = quantity(byzantine_.accepted_results(), "result");
        break;
      case CheckId::no_forgery:
        view.detail = quantity(byzantine_.signatures(), "signature");
        break;
      default:
        view.detail = quantity(chosen_.length(), "entry", "entries");
        break;
    }
    views.push_back(std::move(view));
  }
  for (const InvariantInfo* added : added_invariants(*protocol_))
    views.push_back({added->id, invariant_text(*added).label, servers + "servers", true, {}});
  const std::vector<Violation> violations = named_violations(names);
  for (CheckView& view : views)
    for (size_t i = 0; i < violations.size(); ++i)
      if (const Violation& violation = violations[i]; violation.check == view.id && view.holds) {
        view.holds = false;
        view.text = violation.text;
        view.event = violation.events.empty() ? 0 : violation.events.back();
        view.index = violated_entries_[i].index;
        view.attempt_id = violated_entries_[i].attempt_id;
      }
  return views;
}

}  // namespace paxoscope
