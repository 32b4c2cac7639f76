#include "notation/state_parser.h"

#include <algorithm>
#include <utility>

#include "base/ascii.h"
#include "base/plain_line.h"
#include "base/text.h"
#include "base/words.h"
#include "notation/tokens.h"
#include "notation/vocabulary.h"
#include "world/log_names.h"

namespace paxoscope {
namespace {

/// Until finish(), promises, accepted ballots and requests count in tenths.
class StateParser {
 public:
  explicit StateParser(LogReading& reading) : reading_(reading) {}

  ParsedLogs parse(std::span<const std::string> lines) {
    for (line_ = 0; line_ < lines.size() && parsed_.error.empty(); ++line_) {
      const notation::Line line = notation::tokenize_line(lines[line_]);
      cursor_ = {&line};
      note(read_line(), line_);
      if (!cursor_.done()) note(cursor_.expected("the end of the line"), line_);
    }
    log_syntax::assign_letters(parsed_.logs);
    for (size_t i = 0; i < parsed_.logs.size(); ++i)
      note(finish(parsed_.logs[i], votes_[i]), parsed_.lines[i]);
    for (AcceptorStep& step : reading_.steps) step.ballot /= scale();
    for (PaxosMessage& message : reading_.messages) message.ballot /= scale();
    if (has_proposers_) parsed_.warning = "a ballot such as 3.1 is shown as 31, which keeps the order";
    if (reading_.first_index > 1)
      parsed_.warning = concat("every server is taken to have the same entries before index ",
                               reading_.first_index, ", from term 1");
    return std::move(parsed_);
  }

 private:
  void note(const Result<void>& result, size_t line) {
    if (result || !parsed_.error.empty()) return;
    parsed_.error = result.error().text;
    parsed_.error_line = line;
  }
  [[nodiscard]] uint32_t scale() const { return has_proposers_ ? 1 : 10; }
  InitialLog& log() { return parsed_.logs.back(); }
  static std::string name_of(const InitialLog& log) { return typed_name({&log, 1}, log.server); }
  [[nodiscard]] size_t position_of(const std::string& name) const {
    size_t position = 0;
    while (position < parsed_.logs.size() &&
           !notation::equal_ignoring_case(name_of(parsed_.logs[position]), name))
      ++position;
    return position;
  }

  std::vector<std::string> take_names() {
    std::vector<std::string> names = {cursor_.take_word()};
    while (cursor_.take(",")) names.push_back(cursor_.take_word());
    return names;
  }

  Result<void> read_line() {
    if (has_messages_) return read_message();
    const bool is_heading = line_ == 0 && cursor_.peek(1).is(":");
    has_messages_ = is_heading && cursor_.take("acceptors");
    if (is_heading && cursor_.take("index")) return read_indexes();
    if (has_messages_) cursor_.take(":");
    const std::vector<std::string> names = take_names();
    if (!has_messages_ && !cursor_.take(":")) return cursor_.expected("a colon");
    Result<void> read;
    for (size_t i = 0, start = cursor_.at; read && i < names.size(); ++i) {
      cursor_.at = start;
      read = add_server(names[i]);
      if (read && !has_messages_ && !cursor_.take("empty")) read = read_entries();
      while (read && !has_messages_ && !cursor_.done()) read = read_state();
    }
    return read;
  }

  Result<void> read_indexes() {
    cursor_.take(":");
    const std::vector<std::string> indexes = take_names();
    reading_.first_index = static_cast<uint32_t>(read_number(indexes[0], kMaxInitialEntries).value_or(0));
    for (size_t i = 0; i < indexes.size(); ++i)
      if (reading_.first_index == 0 || indexes[i] != concat(reading_.first_index + i))
        return fail("the indexes must count up by 1");
    return {};
  }

  Result<void> add_server(const std::string& name) {
    if (name.empty()) return cursor_.expected("a server's name");
    if (name.size() > log_syntax::kMaxTypedNameBytes)
      return fail(concat("the name ", quote(name), " is longer than ", log_syntax::kMaxTypedNameBytes,
                         " characters"));
    if (position_of(name) < parsed_.logs.size())
      return fail(concat("server ", name, " has two logs; remove one"));
    if (parsed_.logs.size() == kMaxServers)
      return fail(concat("a cluster can have at most ", kMaxServers, " servers"));
    const ServerId letter = log_syntax::lettered_server(name);
    parsed_.logs.push_back({.server = letter, .name = letter != 0 ? "" : name});
    log().terms.assign(reading_.first_index - 1, 1);
    parsed_.lines.push_back(line_);
    reading_.decided.push_back(0);
    votes_.emplace_back();
    given_.clear();
    return {};
  }

  /// Reads "2", "3.2", "2:x", "(2, set x)" and "-".
  Result<void> read_entries() {
    std::vector<uint32_t>& terms = log().terms;
    while (cursor_.peek().kind == notation::TokenKind::number || cursor_.peek().is("- (")) {
      const bool has_brackets = cursor_.take("(");
      const std::string entry = cursor_.take_word();
      const size_t dot = entry.find('.');
      const Result<uint32_t> term = entry == "-" ? 0 : parse_entry_term(entry.substr(dot + 1), entry);
      if (!term) return fail(term.error().text);
      terms.push_back(*term);
      if (terms.size() > kMaxInitialEntries)
        return fail(concat("an initial log can have at most ", kMaxInitialEntries, " entries"));
      if (dot != std::string::npos && entry.substr(0, dot) != concat(terms.size()))
        return fail(concat("the entry ", quote(entry), " is at index ", terms.size()));
      std::string command;
      if (*term != 0 && cursor_.take(has_brackets ? "," : ":")) do
          append_item(command, " ", cursor_.take_word(")"));
        while (has_brackets && !cursor_.done() && !cursor_.peek().is(")"));
      if (has_brackets && (command.empty() || !cursor_.take(")")))
        return cursor_.expected("a command and a bracket");
      if (!command.empty()) reading_.commands.push_back({parsed_.logs.size() - 1, terms.size(), command});
    }
    while (!terms.empty() && terms.back() == 0) terms.pop_back();
    return {};
  }

  Result<void> read_state() {
    if (cursor_.peek().is("prepare accept"))
      return read_request().map(
          [&](const PaxosMessage& request) { receive(parsed_.logs.size() - 1, request); });
    const std::string keyword = cursor_.peek().text,
                      part = cursor_.peek().is("term promised") ? "promised" : ascii_lowercase(keyword);
    if (!cursor_.take("term promised accepted value voted decidedidx down"))
      return cursor_.expected("a part of a server's state");
    log().is_down |= part == "down";
    if (part == "down") return {};
    const bool replaces_value =
        part == "value" && !log().value.empty() && !notation::is_listed("accepted", given_);
    if (notation::is_listed(part, given_) || replaces_value)
      return fail(concat(name_of(log()), " has ", quote(keyword), " twice; remove one"));
    append_item(given_, " ", part);
    if (part == "value") return read_value(log().value);
    const std::string word = cursor_.take_word();
    if (part == "voted") votes_.back() = word;
    if (part == "voted") return word.empty() ? fail("'voted' needs a server, or 'none'") : Result<void>();
    if (part == "decidedidx") {
      reading_.decided.back() = log_syntax::whole_number(word).value_or(UINT32_MAX);
      if (reading_.decided.back() <= log().terms.size()) return {};
      return fail(concat(name_of(log()), "'s decidedIdx must be from 0 to its log's length, ",
                         log().terms.size(), ", not ", quote(word)));
    }
    has_proposers_ |= word.find('.') != std::string::npos;
    const Result<uint32_t> ballot = parse_ballot_in_tenths(keyword, word);
    if (ballot &&
        (part == "promised" ? *ballot < log().term.value_or(0) : *ballot != 0 && *ballot <= log().accepted))
      return fail(concat(quote(concat(keyword, " ", word)), " would undo an earlier step of ", name_of(log()),
                         "; give its steps or its state"));
    return put(ballot, part == "promised" ? log().term.emplace(0) : log().accepted);
  }

  Result<void> read_value(std::string& value) {
    value = cursor_.take_word(", )");
    if (!value.empty() && value.size() <= Command::kMaxText && plain_line(value) == value) return {};
    return fail(concat("a value must be one word of 1 to ", Command::kMaxText, " bytes"));
  }

  /// Reads "prepare(5)" or "accept(5, x)".
  Result<PaxosMessage> read_request() {
    const bool has_value = cursor_.peek().is("accept");
    if (!cursor_.take("prepare accept") || !cursor_.take("("))
      return cursor_.expected("prepare(N) or accept(N, V)");
    const std::string ballot = cursor_.take_word();
    has_proposers_ |= ballot.find('.') != std::string::npos;
    PaxosMessage request{.ballot = parse_ballot_in_tenths("", ballot).value_or(0)};
    if (request.ballot < 10)
      return fail(concat("the ballot ", quote(ballot), " must be a number from 1 to ", kMaxInitialTerm,
                         ", or a round and a proposer's digit, as in 3.1"));
    if (has_value && !cursor_.take(",")) return cursor_.expected("a value");
    if (const Result<void> read = has_value ? read_value(request.value) : Result<void>(); !read)
      return fail(read.error().text);
    if (!cursor_.take(")")) return cursor_.expected("a closing bracket");
    return request;
  }

  void receive(size_t position, const PaxosMessage& request) {
    InitialLog& log = parsed_.logs[position];
    const bool is_rejected = request.value.empty() ? log.term >= request.ballot : log.term > request.ballot;
    reading_.steps.push_back({position, request.ballot, request.value, is_rejected});
    if (is_rejected) return;
    log.term = request.ballot;
    if (request.value.empty() || request.ballot < log.accepted) return;
    log.accepted = request.ballot;
    log.value = request.value;
  }

  /// Reads and delivers "Q -> K, L: prepare(5)" or "K is down".
  Result<void> read_message() {
    std::vector<std::string> names = take_names();
    const std::string sender = names.size() == 1 && cursor_.take("->") ? names[0] : "";
    if (!sender.empty()) names = take_names();
    if (sender.empty() ? !cursor_.take("is are") || !cursor_.take("down") : !cursor_.take(":"))
      return cursor_.expected("a message or a crash");
    Result<PaxosMessage> message = sender.empty() ? PaxosMessage() : read_request();
    if (!message) return fail(message.error().text);
    message->sender = sender;
    for (const PaxosMessage& earlier : reading_.messages)
      if (earlier.ballot == message->ballot && !notation::equal_ignoring_case(earlier.sender, sender))
        return fail(concat(earlier.sender,
                           " has already used this ballot; give each proposer its own, as in 5.1 and 5.2"));
    const size_t earlier_steps = reading_.steps.size();
    for (const std::string& name : names) {
      const size_t position = position_of(name);
      if (position == parsed_.logs.size())
        return fail(concat(quote(name), " is not among the acceptors; add it, or correct the name"));
      if (std::count(message->receivers.begin(), message->receivers.end(), position) != 0)
        return fail(concat(name, " is named twice; give a copy of a message its own line"));
      message->receivers.push_back(position);
      parsed_.logs[position].is_down |= sender.empty();
      if (!parsed_.logs[position].is_down) receive(position, *message);
    }
    message->steps_end = reading_.steps.size();
    if (!sender.empty() && message->steps_end == earlier_steps)
      return fail("every receiver of this message is down; leave it out");
    reading_.messages.push_back(std::move(*message));
    return {};
  }

  Result<void> finish(InitialLog& log, const std::string& vote) const {
    if (log.term) *log.term /= scale();
    log.accepted /= scale();
    if (has_proposers_ && !log.terms.empty())
      return fail("the ballots of a log are whole numbers; write 31 instead of 3.1");
    if (std::max(log.term.value_or(0), log.accepted) > kMaxInitialTerm)
      return fail(concat("a ballot such as 3.1 can have at most the round ", kMaxInitialTerm / 10));
    if (!log.value.empty()) {
      if (log.accepted == 0 || !log.terms.empty())
        return fail(concat("write ", name_of(log),
                           "'s value with its ballot and without a log, as in 'A: promised 5 accepted 3 x'"));
      log.terms = {std::exchange(log.accepted, 0)};
    }
    if (!vote.empty()) log.voted_for = vote == "none" ? 0 : find_named_server(parsed_.logs, vote);
    if (!vote.empty() && !log.voted_for)
      return fail(concat(name_of(log), " voted for ", quote(vote), ", which is not a server"));
    return check_initial_log(log);
  }

  LogReading& reading_;
  ParsedLogs parsed_;
  std::vector<std::string> votes_;  ///< For each log. A vote may name a server of a later line.
  std::string given_;               ///< The parts of the last log's state so far.
  notation::Cursor cursor_;
  size_t line_ = 0;
  bool has_messages_ = false;
  bool has_proposers_ = false;  ///< Some ballot is written like "3.1".
};

}  // namespace

ParsedLogs parse_plain_state(std::span<const std::string> lines, LogReading& reading) {
  reading = {.skipped = std::move(reading.skipped), .doubts = std::move(reading.doubts)};
  return StateParser(reading).parse(lines);
}

Result<uint32_t> parse_entry_term(std::string_view text, std::string_view entry) {
  if (const uint64_t term = read_number(text, kMaxInitialTerm).value_or(0))
    return static_cast<uint32_t>(term);
  return fail(concat("the term ", quote(text), entry.size() > text.size() ? " in " + quote(entry) : "",
                     " must be a whole number from 1 to ", kMaxInitialTerm));
}

Result<uint32_t> parse_ballot_in_tenths(std::string_view keyword, std::string_view text) {
  std::string_view rest = text;
  const std::optional<uint64_t> round = read_number(take_until(rest, '.'), kMaxInitialTerm);
  const std::optional<uint64_t> proposer =
      text.find('.') == std::string_view::npos ? 0 : read_number(rest, 9);
  if (!round)
    return fail(concat(quote(keyword), " needs a whole number from 0 to ", kMaxInitialTerm,
                       text.empty() ? "" : ", not " + quote(text)));
  if (!proposer)
    return fail(concat("the proposer in the ballot ", quote(text), " must be 0 to 9, or A to I"));
  return static_cast<uint32_t>(*round * 10 + *proposer);
}

}  // namespace paxoscope
