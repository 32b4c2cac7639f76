// Checker: what servers tell of futures, what their state machines hold, what clients see.
#include "check/checker.h"
#include "kinds/kinds.h"

namespace paxoscope {

/// What was found out during this event, against what is decided.
void Checker::check_told(const World& world) {
  for (const auto& [server, news] : world.told()) {
    if (contains(exempt_, server)) continue;
    const uint64_t* index = decided_attempts_.find(news.attempt.key());
    if (news.fate == Fate::never) {
      if (news.attempt.counter == 0) continue;
      // A start that is not durable lets no proposal out, and after a crash the next one may use its names again.
      if (news.attempt.incarnation > world.disk_of(*world.host(server)).facts().incarnation) continue;
      if (index != nullptr)
        report(CheckId::cancelled_never,
               concat("server ", name_slot(server), " cancelled a future whose entry is decided at index ", *index),
               {chosen_.at(*index).event, world.event()}, {*index, chosen_.at(*index).command.identity()});
      cancelled_attempts_.set(news.attempt.key(), world.event());
      cancelled_sum_ += hash_of(news.attempt.key());
      continue;
    }
    if (news.fate == Fate::unknown) continue;
    ++resolved_;
    if (news.attempt.proposer == 0) continue;  // a read, which is in no log
    if (index != nullptr && *index == news.index) continue;
    report(CheckId::resolved_decided,
           concat("server ", name_slot(server), " resolved a future at index ", news.index,
                  index == nullptr ? ", but its entry is not decided" : ", but its entry is decided at index " + std::to_string(*index)),
           {world.event()}, {news.index, 0});
  }
}

/// A new entry of the decided log: which attempt it came from, and what it does.
void Checker::check_chosen(const World& world, const World::Host& host,
                                     LogIndex index, const Command& command) {
  const auto what = [&] { return concat(entry_words(command), " at index ", index); };
  if (protocol_->traits.decides_once && (!is_signed_ || lists_invariant(signing_kind_of(*protocol_), "decided-once"))) {
    if (const uint64_t* before = decided_.find(command.identity()))
      report(CheckId::decided_once, concat(what(), " was already decided at index ", *before),
             {chosen_.at(*before).event, world.event()}, {index, command.identity()});
    decided_.set(command.identity(), index);
  }
  const AttemptName attempt = host.server->durable().attempt(index);
  if (attempt.proposer != 0) {
    if (const uint64_t* cancelled = cancelled_attempts_.find(attempt.key()))
      report(CheckId::cancelled_never,
             concat(what(), " is decided, but ", name_slot(attempt.proposer), " had already cancelled its future"),
             {*cancelled, world.event()}, {index, command.identity()});
    decided_attempts_.set(attempt.key(), index);
  }
  const Effect effect = apply_command(state_, index, command);
  if (!effect.fresh || refused(command, effect.result)) return;
  const uint64_t operation = operation_key(command.client, command.number);
  const uint64_t* before = applied_.find(operation);
  if (before != nullptr && parse_operation(command.label()).kind != OperationKind::none)
    report(CheckId::applied_once,
           operation_id(command.client, command.number) + " (" + std::string(command.label()) + ") was applied twice: at index " +
               std::to_string(index) + " and earlier at index " + std::to_string(applied_index(*before)),
           {chosen_.at(applied_index(*before)).event, world.event()}, {index, command.identity()});
  if (const uint64_t* failed = failed_.find(operation)) report_failed(command, index, *failed, world.event());
  applied_.set(operation, applied_at(index, false));
}

/// Who is told that an operation has failed may do something else instead, whatever the servers call its end.
void Checker::check_failed(const World& world) {
  while (looked_at_ < world.history().length()) {
    const HistoryEvent& told = world.history().at(++looked_at_);
    if (told.kind != HistoryEventKind::failed) continue;
    const uint64_t operation = operation_key(told.command.client, told.command.number);
    if (const uint64_t* at = applied_.find(operation))
      report_failed(told.command, applied_index(*at), told.event, chosen_.at(applied_index(*at)).event);
    failed_.set(operation, told.event);
  }
}

/// Reads beside the log take place between two entries (R12). Whoever calls an entry decided first is a leader, so a read
/// that is asked later must see it, also where no client has an answer yet that would show it.
void Checker::check_reads(const World& world) {
  for (const auto& read : world.reads()) {
    if (!contains(exempt_, world.touched()) && read.index < chosen_.length() && chosen_.at(read.index + 1).event < read.asked_event)
      report(CheckId::reads_fresh,
             std::string(read.command.label()) + " read the state as of index " + std::to_string(read.index) +
                 ", but index " + std::to_string(read.index + 1) + " was reported as decided before the read started",
             {chosen_.at(read.index + 1).event, read.asked_event, world.event()}, {read.index + 1, 0});
    applied_.set(operation_key(read.command.client, read.command.number), applied_at(read.index, true));
  }
}

/// What it holds and what its disk holds.
void Checker::check_registers(const World& world, const World::Host& host) {
  std::vector<HeldValue> memory, disk;
  host.storage().registers(memory);
  const bool same = &world.disk_of(host) == &host.storage();
  if (!same) world.disk_of(host).registers(disk);
  registers_.look(static_cast<size_t>(&host - world.hosts().data()), host.id, memory, same ? memory : disk, world.event(), applied_);
  report_registers();
  if (host.server) check_facts(world, host);
}

/// Whoever asks from now on must find what has come to its end. A read that asked nobody promises nothing.
void Checker::check_ends(const World& world) {
  if (contains(exempt_, world.touched())) return;
  std::vector<HeldValue> disk;
  for (const auto& read : world.reads()) {
    const Operation operation = parse_operation(read.command.label());
    if (operation.kind == OperationKind::get && protocol_->traits.reads_locally) continue;
    RegisterChecks::Ended ended{read.command, read.stamp, read.asked_event};
    ended.needed = world.host(world.touched())->server->quorum(0).count;
    ended.needed -= std::min(ended.needed, count_of(exempt_));
    for (const auto& host : world.hosts()) {
      if (contains(exempt_, host.id)) continue;
      world.disk_of(host).registers(disk);
      ended.holders += stamp_in(disk, ShortText(operation.key)) >= read.stamp ? 1 : 0;
    }
    registers_.look_at_end(world.touched(), ended, world.event(), applied_);
  }
  report_registers();
}

/// Its state machine holds what the decided commands add up to.
void Checker::check_store(const World& world, const World::Host& host, Seen& seen) {
  if (host.applied == seen.applied || host.applied == 0) return;
  seen.applied = host.applied;
  if (!host.store_whole || host.applied > chosen_.length()) return;
  const Chosen& last = chosen_.at(host.applied);
  if (host.store->digest == last.digest) return;
  report(CheckId::stores_agree,
         concat("server ", name_slot(host.id), "'s state machine at index ", host.applied,
                 " does not match the decided log"),
         {last.event, world.event()});
}

}  // namespace paxoscope
