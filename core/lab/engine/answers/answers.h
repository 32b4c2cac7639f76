// The answers to an exam's questions about one moment: who can win, and what can become of each entry.
//
// A future may restart any server from its disk, use any link, and deliver or lose any message in flight. It
// loses no disk and changes no membership.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "check/chosen.h"
#include "engine/answers/elections.h"
#include "engine/answers/takeovers.h"

namespace paxoscope {

/// What can become of an entry, or of a single value.
struct EntryFate {
  LogIndex index = 0;
  HeldEntry entry = {};    ///< As the server with the lowest ballot for it holds it.
  ServerSet holders = 0;   ///< Empty for a value that is only on its way to an acceptor.
  bool committed = false;  ///< A server knows that the entry is committed, or the value is chosen.
  std::optional<Takeover> kept_by = {};  ///< A future leader that has the entry, and so can commit it.
  std::optional<Takeover> lost_by = {};  ///< A future leader that lacks it.

  [[nodiscard]] bool is_safe() const { return kept_by && !lost_by; }
};

struct ExamAnswers {
  Holdings holdings;
  std::vector<Candidacy> candidacies = {};  ///< One for each voter, unless slots are ranked.
  std::vector<EntryFate> entries = {};      ///< Those after `holdings.base`, by index and term.
  LogIndex safe_up_to = 0;  ///< The last index up to which every future leader has the same entries.
  std::optional<Takeover> free_choice = {};  ///< For a single value: a quorum that has accepted nothing.
  ServerSet winners_by_single_entries = 0;   ///< See TakeoverFinder.
  bool complete = true;                      ///< False if a search stopped at its limit.

  // These return null if there is none.
  [[nodiscard]] const Candidacy* candidacy_of(ServerId server) const;
  [[nodiscard]] const EntryFate* entry(LogIndex index, uint64_t term) const;
  [[nodiscard]] const EntryFate* value(std::string_view text) const;
  [[nodiscard]] const EntryFate* chosen_value() const;
};

/// Fails, with the reason, if the protocol or the moment has no such answers. It assumes that no rule is
/// disabled.
Result<ExamAnswers> exam_answers(const World& world, const ChosenLog& chosen);

}  // namespace paxoscope
