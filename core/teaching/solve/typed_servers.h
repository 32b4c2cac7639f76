// What the questions about logs and about Paxos acceptors have in common.
#pragma once

#include <string>
#include <string_view>

#include "engine/answers/answer_sheet.h"
#include "engine/answers/trial.h"
#include "engine/file/scenario.h"
#include "feasibility/log_feasibility.h"
#include "notation/translator/log_reader.h"
#include "solve/solution.h"

namespace paxoscope::solve::servers {

/// The RunOffer::claim of a run from empty servers to the typed state.
inline constexpr std::string_view kOriginClaim = "logs are possible";

inline constexpr size_t kMaxAcceptorSteps = 200;

/// A cluster of exactly the servers that the text names.
struct TypedServers {
  const ProtocolInfo* protocol = nullptr;
  Scenario scenario = {};  ///< Its initial logs are in the order of the diagram's rows.
  ServerSet down = 0;
  std::string warning = {};
  /// It has steps only if the acceptances were typed as steps or messages, and then each acceptor's complete
  /// history.
  LogReading reading = {};

  [[nodiscard]] const std::vector<InitialLog>& logs() const { return scenario.world.initial_logs; }
  [[nodiscard]] const std::vector<AcceptorStep>& steps() const { return reading.steps; }
  [[nodiscard]] const std::vector<PaxosMessage>& messages() const { return reading.messages; }
  [[nodiscard]] std::string names(ServerSet servers, const char* last_separator = " and ") const {
    return typed_names(scenario.world, servers, last_separator);
  }
  [[nodiscard]] std::string name(ServerId id) const { return names(server_bit(id)); }
  [[nodiscard]] ServerId acceptor_of(const AcceptorStep& step) const { return logs()[step.log].server; }
};

/// Replaces each "A (S1)" in `text` with "S1".
std::string without_letters(std::string text, const TypedServers& typed);

/// Reads a question about logs or about Paxos. It neither simulates nor searches.
Result<TypedServers> read_servers(const Question& question);

/// Returns a solution with the diagram's rows and the question whether the state can occur. `noun` is
/// "server" or "acceptor", and `contents` continues the line that says what was understood.
Solution begin_solution(const TypedServers& typed, const char* noun, const std::string& contents);

struct Occurrence {
  LogVerdict verdict;
  /// If it is not 0, the verdict is about terms above this one, and the state cannot occur without them.
  uint32_t highest_typed = 0;
  std::string otherwise = {};  ///< Why it cannot.
};
/// Raft's logs do not show a leader that appended nothing. If only such later terms explain the logs, this
/// moves the servers without a typed term into the last of them.
Occurrence judge_occurrence(TypedServers& typed);
/// Answers whether the state can occur. It changes `typed` as judge_occurrence() does.
void answer_occurrence(TypedServers& typed, Answer& answer);
/// If the first answer is that the state cannot occur, makes the others say so, and withdraws their runs.
/// The `contradicted` answer is withheld.
void qualify_answers(Solution& solution, std::optional<Topic> contradicted);
/// Returns "one of {A, B}, {A, C}": the quorums in which one of `best` ranks highest, at `index` or, if that
/// is 0, as a whole.
std::string list_quorums(const TypedServers& typed, const Holdings& holdings, ServerSet best, LogIndex index);

/// The typed state in the simulator.
struct Analysis {
  TrialRun start;  ///< The servers have started, and whatever they sent at once is lost.
  ExamAnswers answers;
  ExamAnswers running;  ///< See answers_without_restarts().
};
Result<Analysis> analyse(const TypedServers& typed);

/// Appends a line to the answer's details for each row of `section`.
void add_rows(const AnswerSection& section, Answer& answer);
AnswerTone tone_of(const EntryFate& fate);

}  // namespace paxoscope::solve::servers
