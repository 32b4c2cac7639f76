// Answers the questions about typed logs.
#include <algorithm>

#include "base/quantity.h"
#include "base/text.h"
#include "engine/answers/running_servers.h"
#include "engine/file/answer_claim.h"
#include "solve/solve.h"
#include "solve/typed_servers.h"
#include "view/observation.h"
#include "view/spoken.h"

namespace paxoscope::solve {
namespace servers {
namespace {

constexpr size_t kMaxEntryRuns = 6;

/// Returns "Index 1", "Indexes 1 and 2" or "Indexes 1 to 3 and 5" for ascending indexes.
std::string indexes_in_words(const std::vector<LogIndex>& indexes) {
  std::vector<std::string> parts;
  for (size_t first = 0, last = 0; first < indexes.size(); first = ++last) {
    while (last + 1 < indexes.size() && indexes[last + 1] == indexes[last] + 1) ++last;
    if (last == first + 1) last = first;
    parts.push_back(concat(indexes[first], last == first ? "" : concat(" to ", indexes[last])));
  }
  return concat(indexes.size() == 1 ? "Index " : "Indexes ", list_in_words(parts));
}

class LogAnswers {
 public:
  LogAnswers(const TypedServers& typed, const Analysis& analysis, const Diagram& diagram)
      : typed_(typed),
        answers_(analysis.answers),
        running_(analysis.running),
        diagram_(diagram),
        words_(typed.protocol->words),
        sections_(write_typed_sections(analysis.start.world(), analysis.answers)),
        rule_(answers_.holdings.rule),
        quorum_(answers_.holdings.quorums.read),
        winners_(winners_of(running_)) {}

  void answer_winners(Answer& answer) const {
    const bool by_votes = rule_ == RecoveryRule::by_votes;
    answer.verdict = winners_ == 0      ? "Nobody"
                     : by_votes         ? typed_.names(winners_, " or ")
                     : typed_.down == 0 ? "Any server"
                                        : "Any running server";
    answer.tone = winners_ == 0 ? AnswerTone::no : AnswerTone::yes;
    if (winners_ == 0)
      answer.reason =
          concat("A ", words_.leader, " needs the support of ", quorum_, " of the ", typed_.logs().size(),
                 " servers, including those that are down, and too few are running.");
    else
      answer.reason = by_votes ? election_reason() : adoption_reason();
    if (typed_.down != 0) append_item(answer.reason, " ", sections_[0].restarts);

    answer.evidence.notes_title = by_votes ? concat("Votes it can get (", quorum_, " needed)")
                                  : rule_ == RecoveryRule::whole_log
                                      ? concat("Logs that are no more recent (", quorum_, " needed)")
                                      : "";
    for (const InitialLog& log : typed_.logs())
      answer.evidence.notes.push_back(log.is_down ? RowNote{.detail = "Down: cannot win or vote"}
                                                  : note_on(log.server));
    offer_elections(answer);
    if (rule_ == RecoveryRule::per_slot && winners_ != 0) add_adoptable_entries(answer);
    // Typed terms and votes can make a server lose its next election, and win a later one.
    for (const Candidacy& candidacy : running_.candidacies)
      if (candidacy.can_win() && !candidacy.next.won && answer.details.empty())
        add_rows(sections_[0], answer);
  }

  void answer_safety(Answer& answer) const {
    std::vector<LogIndex> safe;
    const EntryFate* exposed = nullptr;  // The most widespread entry at the first index that is not safe.
    for (const EntryFate& fate : answers_.entries)
      if (fate.is_safe()) safe.push_back(fate.index);
    for (const EntryFate& fate : answers_.entries)
      if (std::find(safe.begin(), safe.end(), fate.index) == safe.end() &&
          (exposed == nullptr ||
           (fate.index == exposed->index && count_of(fate.holders) > count_of(exposed->holders))))
        exposed = &fate;
    answer.verdict = safe.empty() ? "None" : indexes_in_words(safe);
    answer.tone = safe.empty() ? AnswerTone::no : AnswerTone::yes;
    answer.reason = concat("An entry is safe if every future ", words_.leader, " must have it.");
    if (exposed != nullptr) {
      append_item(answer.reason, " ", loss_reason(*exposed));
      offer_fate(concat("entry ", exposed->index, ".", exposed->entry.term, " can be lost"), answer);
    }
    if (typed_.down != 0) append_item(answer.reason, " ", sections_[1].restarts);

    for (uint32_t item = 0; item < diagram_.items.size(); ++item)
      for (const EntryFate& fate : answers_.entries)
        if (fate.index == index_of(item) && contains(fate.holders, holder_of(item)))
          answer.evidence.marks.push_back({item, tone_of(fate)});
    if (!answers_.entries.empty())
      answer.details.push_back(concat("Entries are written as index.", words_.epoch, "."));
    add_rows(sections_[1], answer);
    if (answers_.winners_by_single_entries != 0)
      answer.details.push_back(single_entry_caveat(typed_.names(answers_.winners_by_single_entries)));
    if (rule_ == RecoveryRule::per_slot)
      answer.details.emplace_back("Entries with different ballots count as different values.");
    for (const AnswerRow& row : sections_[1].rows)
      for (const ProofOffer& offer : row.proofs) offer_fate(offer.claim, answer);
  }

  /// A decided entry is on a quorum, and safe. Otherwise this turns the first answer into "No".
  void check_decided_indexes(Answer& occurs) const {
    for (size_t row = 0; row < typed_.logs().size() && occurs.tone != AnswerTone::no; ++row) {
      const ServerId id = typed_.logs()[row].server;
      for (const EntryFate& fate : answers_.entries) {
        if (fate.index > typed_.reading.decided[row] || !contains(fate.holders, id) ||
            (fate.is_safe() && count_of(fate.holders) >= answers_.holdings.quorums.write))
          continue;
        occurs = {.question = occurs.question,
                  .verdict = "No",
                  .tone = AnswerTone::no,
                  .reason = concat("Agreement: ", typed_.name(id), " has decided index ", fate.index, ". ",
                                   fate.is_safe() ? "No quorum has that entry." : loss_reason(fate))};
        occurs.evidence.notes.resize(typed_.logs().size());
        occurs.evidence.notes[row] = {AnswerTone::no, "breaks the rule"};
        return;
      }
      if (typed_.reading.decided[row] != 0 && occurs.details.empty())
        occurs.details.emplace_back(
            "A decidedIdx is checked only against the safe entries. The run does not reproduce it.");
    }
  }

  /// Returns whether calling entries safe would contradict the typed commands or Log Matching.
  [[nodiscard]] bool has_contradictory_safety() const {
    LogIndex safe = 0, highest = 0;
    for (const EntryFate& fate : answers_.entries)
      if (fate.is_safe()) {
        ++safe;
        highest = fate.index;
      }
    return (rule_ != RecoveryRule::per_slot && highest > safe) ||
           find_command_conflict(typed_.logs(), typed_.reading.commands, "");
  }

  void answer_adoption(Answer& answer) const {
    answer.reason =
        concat("A new ", words_.leader, " hears from ", quorum_, " of the ", typed_.logs().size(),
               " servers. It adopts the log that was accepted in the highest ", words_.epoch,
               ", and among those the longest. What a server has decided plays no part in that choice.");
    for (ServerSet rest = winners_; rest != 0;) {
      const ServerLog& log = running_.holdings.of(first_of(rest));
      ServerSet equal = 0;
      for (const ServerId id : servers_in(rest))
        equal |= supporters_of(id) == supporters_of(log.id) ? server_bit(id) : 0;
      rest &= ~equal;
      answer.details.push_back(concat("It adopts the log of ", typed_.names(equal), " (", rank_in_words(log),
                                      ") from ", list_quorums(typed_, running_.holdings, equal, 0), "."));
    }
    const bool depends = answer.details.size() > 1;
    answer.verdict = winners_ == 0 ? "None: too few servers are running"
                                   : concat("That of ", typed_.names(winners_, depends ? " or " : " and "),
                                            depends ? ", depending on the quorum" : "");
    answer.tone = winners_ == 0 ? AnswerTone::no : depends ? AnswerTone::maybe : AnswerTone::yes;
    answer.evidence.notes_title = "Can its log be adopted?";
    for (const InitialLog& log : typed_.logs()) {
      const bool can = contains(winners_, log.server);
      answer.evidence.notes.push_back(log.is_down ? RowNote{.detail = "Down: cannot reply"}
                                                  : RowNote{can ? AnswerTone::yes : AnswerTone::no,
                                                            can ? "Yes" : "No",
                                                            rank_in_words(running_.holdings.of(log.server))});
    }
    offer_elections(answer);
  }

 private:
  [[nodiscard]] std::string rank_in_words(const ServerLog& log) const {
    return concat(words_.epoch, " ", log.rank.epoch.number, ", length ", log.rank.length);
  }
  [[nodiscard]] ServerId holder_of(uint32_t item) const {
    return typed_.logs()[diagram_.items[item].row].server;
  }
  [[nodiscard]] LogIndex index_of(uint32_t item) const {
    return typed_.reading.first_index + diagram_.items[item].begin;
  }
  /// Returns the running servers that rank no higher than `id`. In a late enough term, they all vote for it.
  [[nodiscard]] ServerSet supporters_of(ServerId id, LogIndex index = 0) const {
    return ranked_no_higher(running_.holdings, running_.holdings.of(id), index);
  }

  [[nodiscard]] std::string election_reason() const {
    std::string rule =
        "A server votes only for a log that is at least as up-to-date as its own: the last term counts "
        "first, then the length.";
    const ServerLog* loser = nullptr;
    LogIndex longest_winner = 0;
    for (const ServerLog& log : running_.holdings.logs) {
      if (contains(winners_, log.id))
        longest_winner = std::max(longest_winner, log.rank.length);
      else if (loser == nullptr || log.rank.length > loser->rank.length)
        loser = &log;
    }
    if (loser == nullptr) return rule;
    const ServerSet refusers = running_.holdings.voters & ~supporters_of(loser->id);
    return concat(rule, " ", typed_.name(loser->id),
                  loser->rank.length > longest_winner
                      ? concat(" has a longer log than any winner, but it ends in term ",
                               loser->rank.epoch.number, ", so ")
                      : " cannot win, because ",
                  typed_.names(refusers), count_of(refusers) == 1 ? " refuses." : " refuse.");
  }

  [[nodiscard]] std::string adoption_reason() const {
    const std::string start = concat("A new ", words_.leader, " needs no particular log, because it ");
    const std::string quorum = concat(" among ", quorum_, " of the ", typed_.logs().size(), " servers");
    if (rule_ == RecoveryRule::per_slot)
      return concat(start, "adopts, for each index, the entry with the highest ballot", quorum, ".");
    return concat(start, "adopts the most recent one", quorum, ": the ", words_.epoch,
                  " in which it was accepted counts first, then the length. That can be the log of ",
                  typed_.names(winners_, " or "), ".");
  }

  [[nodiscard]] RowNote note_on(ServerId id) const {
    const bool wins = contains(winners_, id);
    RowNote note{wins ? AnswerTone::yes : AnswerTone::no, wins ? "can win" : "cannot win"};
    if (rule_ == RecoveryRule::per_slot) return note;
    const ServerSet supporters = supporters_of(id);
    note.verdict = quantity(count_of(supporters), rule_ == RecoveryRule::by_votes ? "vote" : "log");
    note.detail = typed_.names(supporters, ", ");
    return note;
  }

  /// The narrowest win comes first, because it is the least obvious.
  void offer_elections(Answer& answer) const {
    const bool adopts_log = rule_ == RecoveryRule::whole_log;
    for (uint32_t votes = quorum_; votes <= typed_.logs().size(); ++votes)
      for (const ServerId id : servers_in(winners_))
        if (count_of(supporters_of(id)) == votes)
          answer.runs.push_back({concat(server_label(id), adopts_log ? "'s log can be adopted" : " can win"),
                                 concat(typed_.name(id), adopts_log ? "'s log is adopted" : " wins")});
  }

  void add_adoptable_entries(Answer& answer) const {
    for (uint32_t item = 0; item < diagram_.items.size(); ++item)
      if (const ServerId id = holder_of(item); !contains(typed_.down, id))
        answer.evidence.marks.push_back({item, count_of(supporters_of(id, index_of(item))) >= quorum_
                                                   ? AnswerTone::yes
                                                   : AnswerTone::no});
    for (LogIndex index = typed_.reading.first_index;
         index < typed_.reading.first_index + diagram_.axis.size(); ++index) {
      std::vector<std::string> outcomes;
      for (const ServerLog& log : running_.holdings.logs) {
        const uint64_t ballot = log.at(index).term;
        std::string outcome = ballot == 0 ? "nothing" : concat("the entry of ballot ", ballot);
        if (count_of(supporters_of(log.id, index)) >= quorum_ &&
            std::find(outcomes.begin(), outcomes.end(), outcome) == outcomes.end())
          outcomes.push_back(std::move(outcome));
      }
      answer.details.push_back(
          concat("At index ", index, ", it adopts ", list_in_words(outcomes, " or "), "."));
    }
  }

  [[nodiscard]] std::string loss_reason(const EntryFate& fate) const {
    PAXO_ASSERT(fate.lost_by.has_value());
    const uint32_t copies = count_of(fate.holders);
    return concat(
        rule_ == RecoveryRule::by_votes
            ? concat(typed_.name(fate.lost_by->holder), " can win")
            : concat("A ", words_.leader, " that hears from ", typed_.names(fate.lost_by->quorum), " starts"),
        " without the entry of ", words_.epoch, " ", fate.entry.term, " at index ", fate.index,
        " and can overwrite it",
        copies >= answers_.holdings.quorums.write ? concat(", although ", copies, " servers have it.") : ".");
  }

  void offer_fate(const std::string& text, Answer& answer) const {
    if (answer.runs.size() == kMaxEntryRuns || (!answer.runs.empty() && answer.runs[0].claim == text)) return;
    const AnswerClaim claim = *parse_answer_claim(text);
    answer.runs.push_back({text, concat("entry ", claim.index, ".", claim.term, " is ",
                                        claim.kind == AnswerKind::entry_lost ? "lost" : words_.final)});
  }

  const TypedServers& typed_;
  const ExamAnswers& answers_;
  const ExamAnswers& running_;
  const Diagram& diagram_;
  const ProtocolWords& words_;
  const std::vector<AnswerSection> sections_;
  const RecoveryRule rule_;
  const uint32_t quorum_;
  const ServerSet winners_;
};

/// Says what was typed but is not in the diagram: ", S1 is in term 3 and voted for S2".
std::string undrawn_state(const TypedServers& typed) {
  std::string text;
  const char* epoch = typed.protocol->words.epoch;
  for (const InitialLog& log : typed.logs()) {
    std::vector<std::string> parts;
    if (log.term) parts.push_back(concat("is in ", epoch, " ", *log.term));
    if (log.voted_for > 0U) parts.push_back(concat("voted for ", typed.name(*log.voted_for)));
    if (log.accepted != 0) parts.push_back(concat("accepted its log in ", epoch, " ", log.accepted));
    if (const uint32_t decided = typed.reading.decided[static_cast<size_t>(&log - typed.logs().data())])
      parts.push_back(concat("has decided index ", decided));
    if (!parts.empty()) text += concat(", ", typed.name(log.server), " ", list_in_words(parts));
  }
  return text;
}

}  // namespace
}  // namespace servers

Result<Solution> solve_logs(const Question& question, Depth depth) {
  Result<servers::TypedServers> typed = servers::read_servers(question);
  if (!typed) return fail(typed.error().text);
  Solution solution = begin_solution(*typed, "server", servers::undrawn_state(*typed));
  Diagram& diagram = solution.diagram;
  diagram.axis_title = "index";
  for (uint32_t row = 0; row < diagram.rows.size(); ++row) {
    const uint32_t first_index = typed->reading.first_index;
    const std::span<const uint32_t> terms = std::span(typed->logs()[row].terms).subspan(first_index - 1);
    for (uint32_t i = 0; i < terms.size(); ++i) {
      if (i == diagram.axis.size()) diagram.axis.push_back(concat(first_index + i));
      if (terms[i] != 0) diagram.items.push_back({row, i, i + 1, concat(terms[i]), terms[i]});
    }
  }
  solution.answers.push_back({Topic::winners, "Who can win an election?"});
  solution.answers.push_back({Topic::safe_entries, "Which entries are safe?"});
  const bool adopts_log = recovery_rule(*typed->protocol) == RecoveryRule::whole_log;
  if (adopts_log) solution.answers.push_back({Topic::adopted_log, "Which log is adopted?"});
  if (depth == Depth::questions) return solution;

  answer_occurrence(*typed, solution.answers[0]);
  const Result<servers::Analysis> analysis = analyse(*typed);
  if (!analysis) return fail(analysis.error().text);
  const servers::LogAnswers answers(*typed, *analysis, diagram);
  answers.answer_winners(solution.answers[1]);
  answers.answer_safety(solution.answers[2]);
  if (adopts_log) answers.answer_adoption(solution.answers[3]);
  answers.check_decided_indexes(solution.answers[0]);
  servers::qualify_answers(
      solution, answers.has_contradictory_safety() ? std::optional(Topic::safe_entries) : std::nullopt);
  return solution;
}

}  // namespace paxoscope::solve
