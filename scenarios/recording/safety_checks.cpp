#include "scenarios/recording/safety_checks.h"

#include <utility>

#include "base/text.h"

namespace paxoscope::traces {
namespace {

/// Compares epochs by what every way of writing them has: a term may come with or without an owner.
bool is_older(const Epoch& a, const Epoch& b) {
  return std::pair(a.configuration, a.number) < std::pair(b.configuration, b.number);
}

std::vector<uint64_t> proof(uint64_t earlier, uint64_t event) {
  if (earlier == event) return {event};
  return {earlier, event};
}

}  // namespace

std::string counted(uint64_t count, std::string_view singular, std::string_view plural) {
  if (count == 1) return concat("1 ", singular);
  return plural.empty() ? concat(count, " ", singular, "s") : concat(count, " ", plural);
}

std::optional<Violation> SafetyChecks::check_leader(uint64_t event, ServerId server, const Epoch& leads) {
  const Epoch key = leads.is_term ? Epoch{leads.configuration, leads.number} : leads;
  const Witness first = leaders_.try_emplace(key, Witness{event, server}).first->second;
  if (first.server == server || std::exchange(leader_failed_, true)) return {};
  return Violation{kOneLeader,
                   concat("Servers ", server_label(first.server), " and ", server_label(server),
                          " were both leader in ", words_.epoch, " ", epoch_label(leads), "."),
                   proof(first.event, event)};
}

std::optional<Violation> SafetyChecks::check_decided(uint64_t event, ServerId server, LogIndex index,
                                                     const ReportedEntry& entry) {
  const Witness first =
      decided_.try_emplace(index, Witness{event, server, entry.label, entry.id}).first->second;
  const auto differ = [](TextId a, TextId b) { return a != 0 && b != 0 && a != b; };
  const bool labels_differ = differ(first.label, entry.label);
  if (!(labels_differ || differ(first.id, entry.id)) || std::exchange(decided_failed_, true)) return {};
  return Violation{
      kDecidedAgree,
      concat("Server ", server_label(server), " ", words_.final, " ", quote(texts_.shown(entry.label)),
             " at index ", index, ", but server ", server_label(first.server), " had ", words_.final, " ",
             labels_differ ? quote(texts_.shown(first.label)) : std::string("an entry with another id"),
             " there."),
      proof(first.event, event)};
}

std::optional<Violation> SafetyChecks::check_persistence(uint64_t event, const TraceLine& line) {
  Disk& disk = disks_[line.server];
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
  if (!line.claim) return {};
  const PersistenceClaim& claim = *line.claim;
  if ((claim.promises && disk.promise_known) || (claim.acks != 0 && disk.length_known) ||
      (claim.write != 0 && disk.durable))
    ++claims_checked_;
  const std::string missing = unpersisted(line, disk);
  if (missing.empty() || std::exchange(persistence_failed_, true)) return {};
  return Violation{kPersistedFirst,
                   concat("Server ", server_label(line.server), " sent ",
                          line.name != 0 ? texts_.shown(line.name) : "a message", " to ",
                          server_label(line.peer), " before ", missing, " was on its disk."),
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

void SafetyChecks::forget_disk(ServerId server) {
  Disk& disk = disks_[server];
  disk.promise_known = disk.length_known = false;
  disk.durable.reset();
}

std::vector<TraceVerdict> SafetyChecks::coverage() const {
  const auto verdict = [](const char* id, std::string name, uint64_t count, std::string covered,
                          const char* lacking) {
    if (count == 0) return TraceVerdict{id, std::move(name), TraceVerdict::Outcome::skipped, lacking};
    return TraceVerdict{id, std::move(name), TraceVerdict::Outcome::holds, std::move(covered)};
  };
  return {verdict(kOneLeader, concat("One leader per ", words_.epoch), leaders_.size(),
                  counted(leaders_.size(), words_.epoch), "no server reports that it is leader"),
          verdict(kPersistedFirst, "Persisted before acknowledged", claims_checked_,
                  counted(claims_checked_, "message"),
                  "no message says what must be persisted first, or no server reports its disk writes"),
          verdict(kDecidedAgree, words_.say("Decided logs agree"), decided_.size(),
                  counted(decided_.size(), "entry", "entries"),
                  "no server reports the contents of a committed entry")};
}

}  // namespace paxoscope::traces
