#include "solve/typed_servers.h"

#include <algorithm>

#include "base/ascii.h"
#include "base/plain_line.h"
#include "base/quantity.h"
#include "base/text.h"
#include "base/words.h"
#include "engine/answers/running_servers.h"
#include "engine/run/run.h"
#include "notation/tokens.h"
#include "protocols.h"
#include "solve/acceptor_history.h"
#include "solve/server_doubts.h"
#include "solve/server_notation.h"
#include "solve/solution_runs.h"
#include "solve/translator/paxos_messages.h"
#include "view/describe_text.h"

namespace paxoscope::solve::servers {
namespace {

constexpr TimeUs kRunDurationUs = 10'000'000;

Result<const ProtocolInfo*> protocol_of(const Question& question) {
  const bool wants_acceptors = question.kind == QuestionKind::paxos;
  const std::vector<LogProtocol> offered = log_protocols();
  const std::string& id = question.protocol.empty() ? offered[0].id : question.protocol;
  for (const Protocol<Command>* protocol : protocols()) {
    const ProtocolInfo& info = protocol->info();
    if (wants_acceptors ? info.supports.initial_acceptors : info.supports.initial_logs && id == info.id)
      return &info;
  }
  std::string ids;
  for (const LogProtocol& protocol : offered) append_item(ids, ", ", protocol.id);
  return fail(concat("logs cannot be typed for the protocol ", quote(id), "; use one of ", ids));
}

/// Names the server of a single log: "1 1 2", or "term 1 1 2" below a row of indexes. Returns nothing for
/// other text.
std::string with_server_name(std::string_view typed) {
  std::string text(typed.substr(0, typed.find_last_not_of(" \t\r\n") + 1));
  const size_t start = text.find_first_not_of(" \t|", text.rfind('\n') + 1);
  if (start == std::string::npos) return {};
  const std::string label =
      ascii_lowercase(text.substr(start, text.find_first_of(" \t|:=,;", start) - start));
  // The padding keeps the entries below their indexes.
  if (std::string_view(" term terms log ").find(concat(" ", label, " ")) != std::string_view::npos)
    return text.replace(start, label.size(), concat(std::string(label.size() - 1, ' '), "A"));
  const bool has_label =
      is_ascii_letter(text[start]) || (text.find(')') != std::string::npos && text.back() != ')');
  return !has_label && start == text.find_first_not_of(" \t\r\n") ? text.insert(start, "A: ") : "";
}

/// Matches "last term", "Last Log Index" and "lastLogEntry", except in a question.
bool mentions_last_entry(const notation::Line& line) {
  std::string letters = ascii_lowercase(line.text());
  if (letters.find('?') != std::string::npos) return false;
  std::erase_if(letters, [](char c) { return c == ' ' || c == '_' || c == '-'; });
  for (std::string_view names = "term index entr logterm logindex logentr"; !names.empty();)
    if (letters.find(concat("last", take_until(names, ' '))) != std::string::npos) return true;
  return false;
}

/// Counts the pairs such as "(3, 7)". "[1, 2]" is the usual way to write the start of a log.
size_t count_pairs(const notation::Line& line) {
  size_t pairs = 0;
  for (size_t at = 0; at < line.tokens.size(); ++at) {
    const size_t second = at + (line[at + 2].is(", ;") ? 3 : 2);
    if (line[at].is(line[at + 1].is("1") ? "( { <" : "( { < [") && line[second + 1].is(") } > ]") &&
        line[at + 1].kind == notation::TokenKind::number && line[second].kind == notation::TokenKind::number)
      ++pairs;
  }
  return pairs;
}

/// Exams often give only the term and index of each last entry, which look like a log of two entries. Returns
/// the first line of such text, from 1, or 0.
size_t line_of_last_entries(std::string_view text, const ParsedLogs& parsed, bool terms_may_decrease) {
  size_t mention = 0, in_brackets = 0, logs = 0, decreasing = 0;
  for (const notation::Line& line : notation::tokenize(text)) {
    if (mentions_last_entry(line)) {
      if (!parsed.error.empty() && line.number == parsed.error_line + 1) return line.number;
      if (mention == 0) mention = line.number;
    }
    size_t on_line = 0;
    for (size_t i = 0; i < parsed.logs.size() && parsed.error.empty(); ++i) {
      const std::vector<uint32_t>& terms = parsed.logs[i].terms;
      if (parsed.lines[i] + 1 != line.number || terms.empty()) continue;
      if (terms.size() != 2) return 0;
      ++on_line;
      if (terms[0] > terms[1] && !terms_may_decrease) ++decreasing;
    }
    if (on_line == 0) continue;
    // In "(1,2) (2,1)" and "1.2 2.1", each entry has its index.
    const size_t pairs = count_pairs(line);
    if (pairs > on_line) return 0;
    for (const notation::Token& token : line.tokens)
      if (token.kind == notation::TokenKind::number && token.text.find('.') != std::string::npos) return 0;
    in_brackets += pairs;
    logs += on_line;
  }
  if (!parsed.error.empty()) return 0;
  return logs != 0 && (in_brackets == logs || decreasing > 1) ? parsed.lines[0] + 1 : mention;
}

struct ServerText {
  ParsedLogs parsed = {};
  LogReading reading = {};
};

Result<ServerText> read_messages(std::string_view text) {
  Result<MessageTranslation> translation = translate_paxos_messages(text);
  if (!translation) return fail(translation.error().text);
  ServerText read{
      .reading = {.skipped = std::move(translation->skipped), .doubts = std::move(translation->doubts)}};
  ParsedLogs& parsed = read.parsed = parse_plain_state(translation->lines, read.reading);
  if (!parsed.error.empty())
    return notation::Line{translation->numbers[parsed.error_line]}.refuse(parsed.error);
  return read;
}

/// Reads a line for each server or acceptor.
Result<ServerText> read_states(std::string_view text, const ProtocolInfo& protocol) {
  const bool has_acceptors = protocol.supports.initial_acceptors;
  ServerText read;
  ParsedLogs& parsed = read.parsed = read_typed_state(text, state_subject_of(protocol), read.reading);
  if (LogReading alone; !parsed.error.empty() && !has_acceptors)
    if (ParsedLogs named = read_typed_state(with_server_name(text), StateSubject::logs, alone);
        named.logs.size() == 1 && (named.error.empty() || parsed.logs.empty()))
      read = {std::move(named), std::move(alone)};
  const bool has_slots = recovery_rule(protocol) == RecoveryRule::per_slot;
  if (const size_t line = has_acceptors ? 0 : line_of_last_entries(text, parsed, has_slots);
      line != 0 && read.reading.commands.empty())
    return fail(
        concat("line ", line,
               ": this may give only each server's last entry, but Solve needs whole logs; type every "
               "entry's term, as in 'A: 1 1 2', or its index.term, as in 'A: 1.1 2.1 3.2'"));
  if (recovery_rule(protocol) != RecoveryRule::whole_log) refuse_decided_indexes(parsed, read.reading);
  if (!parsed.error.empty())
    return fail(concat("line ", parsed.error_line + 1, ": ", plain_line(parsed.error)));
  if (parsed.logs.empty())
    return fail(has_acceptors ? "type a line for each acceptor, as in 'A1: promised 5 accepted (3, x)'"
                              : "type a line for each server, as in 'S1: 1 1 2'");
  std::vector<AcceptorStep>& steps = read.reading.steps;
  // Promises alone say no more than the state does.
  const bool has_values = std::any_of(parsed.logs.begin(), parsed.logs.end(),
                                      [](const InitialLog& log) { return !log.value.empty(); });
  if (!has_acceptors || std::all_of(steps.begin(), steps.end(), [&](const AcceptorStep& step) {
        return step.value.empty() && (has_values || !step.is_rejected);
      }))
    steps.clear();
  return read;
}

/// Fails if the protocol cannot start from `log`.
Result<void> check_log(const TypedServers& typed, const InitialLog& log) {
  const std::string name = typed.name(log.server);
  WorldConfig alone = typed.scenario.world;
  alone.initial_logs = {log};
  if (log.voted_for > 0U && !contains(set_of(alone.servers), *log.voted_for))
    return fail(concat(name, " voted for a server that has no line; add a line for every server"));
  const Result<void> usable = check_initial_state(alone, *typed.protocol);
  if (usable) return check_steps(typed, log);
  if (!typed.protocol->supports.initial_acceptors) return fail(without_letters(usable.error().text, typed));
  return fail(concat("say what ", name, " has promised or accepted, as in '", name, ": promised 5' or '",
                     name, ": promised 5 accepted (3, x)'"));
}

/// `plain` is the reading of the plain notation without indexes.
bool is_clearer_with_indexes(const TypedServers& typed, const LogReading& plain) {
  if (plain.doubts.empty()) return false;
  std::string text;
  for (const std::string& line : plain_lines(typed, true)) text += line + "\n";
  const Result<ServerText> indexed = read_states(text, *typed.protocol);
  return indexed && indexed->reading.doubts.empty();
}

}  // namespace

std::string without_letters(std::string text, const TypedServers& typed) {
  for (const InitialLog& log : typed.logs()) {
    const std::string both = label_with_name(typed.logs(), log.server);
    for (size_t at = 0; !log.name.empty() && (at = text.find(both, at)) != std::string::npos;)
      text.replace(at, both.size(), log.name);
  }
  return text;
}

Result<TypedServers> read_servers(const Question& question) {
  const Result<const ProtocolInfo*> protocol = protocol_of(question);
  if (!protocol) return fail(protocol.error().text);
  const bool has_acceptors = (*protocol)->supports.initial_acceptors;
  Result<ServerText> read = has_acceptors && has_paxos_messages(question.text)
                                ? read_messages(question.text)
                                : read_states(question.text, **protocol);
  if (!read) return fail(read.error().text);
  if (read->reading.steps.size() > kMaxAcceptorSteps)
    return fail(
        concat("the acceptors receive more than ", kMaxAcceptorSteps, " messages in all; leave some out"));
  ParsedLogs& parsed = read->parsed;
  TypedServers typed{
      .protocol = *protocol, .warning = plain_line(parsed.warning), .reading = std::move(read->reading)};
  Scenario& scenario = typed.scenario;
  scenario.title = has_acceptors ? "Typed acceptors" : "Typed logs";
  scenario.protocols = {typed.protocol->id};
  scenario.duration_us = kRunDurationUs;
  scenario.world.textbook = true;
  scenario.world.initial_logs = std::move(parsed.logs);
  ServerSet present = 0;
  for (const InitialLog& log : typed.logs()) {
    present |= server_bit(log.server);
    if (log.is_down) typed.down |= server_bit(log.server);
  }
  scenario.world.servers = servers_of(present);

  for (size_t i = 0; i < typed.logs().size(); ++i)
    if (const Result<void> usable = check_log(typed, typed.logs()[i]); !usable)
      return fail(concat("line ", parsed.lines[i] + 1, ": ", usable.error().text));
  review_cluster(typed, question.text, parsed.lines);
  return typed;
}

Solution begin_solution(const TypedServers& typed, const char* noun, const std::string& contents) {
  Solution solution{.understood = quantity(typed.logs().size(), noun),
                    .warning = typed.warning,
                    .plain = plain_lines(typed, false),
                    .skipped = typed.reading.skipped,
                    .doubts = typed.reading.doubts};
  // Without their indexes, some entries would look like a label's number or a last entry's term and index.
  std::string plain;
  for (const std::string& line : solution.plain) plain += line + "\n";
  if (typed.messages().empty()) {
    const Result<ServerText> again = read_states(plain, *typed.protocol);
    // A stored question shows the reading that it has always shown.
    if (!again || (typed.reading.doubts.empty() && is_clearer_with_indexes(typed, again->reading)))
      solution.plain = plain_lines(typed, true);
  }
  uint32_t lowest = UINT32_MAX, highest = 0;
  for (const InitialLog& log : typed.logs()) {
    solution.diagram.rows.push_back({typed.name(log.server), log.is_down});
    std::vector<uint32_t> terms(log.terms.begin() + (typed.reading.first_index - 1), log.terms.end());
    terms.insert(terms.end(), {log.term.value_or(0), log.accepted});
    for (const uint32_t term : terms) {
      if (term != 0) lowest = std::min(lowest, term);
      highest = std::max(highest, term);
    }
  }
  if (highest != 0)
    append_item(solution.understood, ", ", typed.protocol->words.epoch,
                lowest == highest ? " " : concat("s ", lowest, " to "), highest);
  solution.understood += contents;
  if (typed.down != 0)
    append_item(solution.understood, ", ", typed.names(typed.down),
                count_of(typed.down) == 1 ? " is" : " are", " down");
  solution.answers.push_back({Topic::occurs, "Can this state occur?"});
  return solution;
}

Occurrence judge_occurrence(TypedServers& typed) {
  constexpr uint32_t kMaxLaterTerms = 4;
  if (const auto conflict =
          find_command_conflict(typed.logs(), typed.reading.commands, typed.protocol->words.epoch))
    return {{LogVerdict::Kind::impossible, conflict->server, conflict->text}};
  const LogVerdict as_typed = judge_initial_logs(typed.scenario.world, *typed.protocol);
  if (as_typed.kind != LogVerdict::Kind::impossible ||
      recovery_rule(*typed.protocol) != RecoveryRule::by_votes)
    return {as_typed};
  uint32_t highest = 0;
  for (const InitialLog& log : typed.logs())
    highest = std::max(highest, initial_term(typed.scenario.world, log.server));
  Occurrence occurrence{as_typed};
  for (uint32_t term = highest + 1; term <= std::min(highest + kMaxLaterTerms, kMaxInitialTerm); ++term) {
    WorldConfig later = typed.scenario.world;
    for (InitialLog& log : later.initial_logs)
      if (!log.term && !log.voted_for) log.term = term;
    const LogVerdict verdict = judge_initial_logs(later, *typed.protocol);
    if (verdict.kind != LogVerdict::Kind::impossible) occurrence = {verdict, highest, as_typed.text};
    if (verdict.kind != LogVerdict::Kind::possible) continue;
    typed.scenario.world = std::move(later);
    break;
  }
  return occurrence;
}

void answer_occurrence(TypedServers& typed, Answer& answer) {
  answer.verdict = "Yes";
  answer.tone = AnswerTone::yes;
  if (!has_initial_state(typed.scenario.world)) {
    answer.reason = "Nothing is stored yet, as at the start of every run.";
    return;
  }
  const Occurrence occurrence = judge_occurrence(typed);
  const LogVerdict& verdict = occurrence.verdict;
  answer.reason = without_letters(verdict.text, typed);
  if (verdict.kind == LogVerdict::Kind::possible) {
    if (answer.reason.empty()) answer.reason = "A run from empty servers reaches it";
    if (verdict.lacks_run)
      answer.reason += ". Solve cannot play such a run";
    else
      answer.runs = {{std::string(kOriginClaim), "how it arises"}};
  } else if (verdict.kind == LogVerdict::Kind::unknown) {
    answer.verdict = "Unknown";
    answer.tone = AnswerTone::maybe;
    answer.reason =
        "The state breaks none of the rules that are checked, but the search found no run that reaches it";
  } else {
    answer.verdict = "No";
    answer.tone = AnswerTone::no;
    for (const InitialLog& log : typed.logs())
      answer.evidence.notes.push_back(
          log.server == verdict.server ? RowNote{AnswerTone::no, "breaks the rule"} : RowNote{});
  }
  if (!answer.reason.ends_with('.')) answer.reason += '.';
  if (occurrence.highest_typed == 0) return;
  if (verdict.kind == LogVerdict::Kind::possible) {
    answer.verdict = concat("Only if a term above ", occurrence.highest_typed, " has begun");
    answer.tone = AnswerTone::maybe;
  }
  answer.details.push_back(concat("If ", occurrence.highest_typed, " is the highest term, the answer is No. ",
                                  occurrence.otherwise, "."));
}

void qualify_answers(Solution& solution, std::optional<Topic> contradicted) {
  if (solution.answers[0].tone != AnswerTone::no) return;
  for (Answer& answer : std::span(solution.answers).subspan(1)) {
    if (answer.topic == Topic::replies) continue;  // An acceptor replies to whatever it receives.
    answer.details.insert(answer.details.begin(), "This state cannot occur, so this answer may not hold.");
    answer.tone = AnswerTone::maybe;
    answer.runs.clear();
    if (answer.topic == contradicted)
      answer = {.topic = answer.topic,
                .question = answer.question,
                .verdict = "Not answered",
                .reason =
                    "This state cannot occur, and the protocol's rules contradict each other in it. Correct "
                    "the state first."};
  }
}

std::string list_quorums(const TypedServers& typed, const Holdings& holdings, ServerSet best,
                         LogIndex index) {
  constexpr uint32_t kMaxListedQuorums = 10;  // Five servers have this many.
  std::vector<ServerSet> below(kMaxServers + 1);
  for (const ServerId id : servers_in(best)) below[id] = ranked_no_higher(holdings, holdings.of(id), index);
  std::string list;
  uint32_t count = 0;
  for (ServerSet quorum = 0; (quorum = (quorum - holdings.voters) & holdings.voters) != 0;) {
    bool fits = false;
    for (const ServerId id : servers_in(count_of(quorum) == holdings.quorums.read ? quorum & best : 0))
      fits |= (quorum & ~below[id]) == 0;
    if (fits && ++count <= kMaxListedQuorums) append_item(list, ", ", "{", typed.names(quorum, ", "), "}");
  }
  return concat(count > 1 ? "one of " : "", list,
                count > kMaxListedQuorums ? concat(" and ", count - kMaxListedQuorums, " more") : "");
}

Result<Analysis> analyse(const TypedServers& typed) {
  const Result<std::unique_ptr<Run>> run = Run::create(typed.scenario, {});
  if (!run) return fail(run.error().text);
  TrialRun start((*run)->world());
  start.drop_messages();
  Result<ExamAnswers> answers = exam_answers(start.world(), (*run)->simulation().state().chosen);
  if (!answers) return fail(answers.error().text);
  PAXO_ASSERT(answers->complete);  // Only messages in flight and `message_entries` lead to a bounded search.
  ExamAnswers running = answers_without_restarts(start.world(), *answers);
  return Analysis{std::move(start), std::move(*answers), std::move(running)};
}

void add_rows(const AnswerSection& section, Answer& answer) {
  for (const AnswerRow& row : section.rows)
    answer.details.push_back(concat(row.subject, ": ", row.verdict, ". ", row.reason));
}

AnswerTone tone_of(const EntryFate& fate) {
  return fate.is_safe() ? AnswerTone::yes : fate.kept_by ? AnswerTone::maybe : AnswerTone::no;
}

}  // namespace paxoscope::solve::servers
