#include "checks/entry_names.h"

#include <algorithm>

namespace paxoscope::testing::checks {

EntryNames::EntryNames(const Transcript& transcript, const Evidence& evidence)
    : transcript_(transcript), evidence_(evidence) {
  const WireLog& wire = evidence.wire();
  differ_ = wire.reliable() && std::ranges::any_of(transcript.events, [&wire](const Event& event) {
              const bool proposed = event.type == EventType::proposed && event.accepted;
              if (!proposed && event.type != EventType::applied) return false;
              if (const WireEntry* entry = wire.entry_of(event.command)) return entry->index != event.index;
              const WireEntry* rival = proposed ? wire.find(event.index, event.term) : nullptr;
              return rival != nullptr && rival->command != event.command;
            });
}

std::optional<int64_t> EntryNames::wire_index(int64_t command, int64_t service_index) const {
  if (!differ_) return service_index;
  const WireEntry* entry = evidence_.wire().entry_of(command);
  return entry != nullptr ? std::optional(entry->index) : std::nullopt;
}

std::string EntryNames::entry(int64_t command, int64_t service_index) const {
  const std::optional<int64_t> index = wire_index(command, service_index);
  return index ? concat("entry ", *index) : command_text(command);
}

std::string EntryNames::snapshot_end(int64_t service_index) const {
  const CommandTracker& commands = evidence_.commands();
  const auto last = std::ranges::find(commands.applied(), service_index,
                                      [&](int64_t command) { return commands.facts(command).applied_index; });
  const int64_t command = last != commands.applied().end() ? *last : 0;
  const std::optional<int64_t> index = wire_index(command, service_index);
  return index ? concat("index ", *index) : command_text(command);
}

void EntryNames::add_proposal_step(FailureBuilder& failure, EventIndex proposed) const {
  const Event& event = transcript_.events[proposed];
  failure.step(
      proposed,
      concat(transcript_.name(event.server), " appends ", entry(event.command, event.index), " in term ",
             event.term),
      wire_index(event.command, event.index) ? concat("It has ", command_text(event.command), ".") : "");
}

}  // namespace paxoscope::testing::checks
