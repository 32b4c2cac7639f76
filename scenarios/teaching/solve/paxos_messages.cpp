#include "scenarios/teaching/solve/paxos_messages.h"

#include <algorithm>
#include <tuple>
#include <utility>

#include "base/ascii.h"
#include "base/text.h"
#include "base/words.h"
#include "notation/log_names.h"
#include "notation/tokens.h"

namespace paxoscope::solve::servers {
namespace {

using notation::Cursor;
using notation::Line;
using notation::Token;
using notation::TokenKind;

constexpr std::string_view kRequests = "prepare accept propose";
constexpr std::string_view kReplies = "promise promised accepted ack nack nak reject rejected ok";
constexpr std::string_view kRoles = "proposer acceptor server node";
constexpr std::string_view kMessageForm =
    "write a message as 'Q -> K, L: prepare(5)' or 'Q -> K: accept(5, x)'";

/// A message as it was typed.
struct MessagePhrase {
  std::string sender = {};
  std::vector<std::string> receivers = {};  ///< Empty for all acceptors.
  size_t request = 0;                       ///< The position of its verb.
  size_t request_end = 0;
};

bool is_name(const Token& token) {
  return token.kind != TokenKind::mark && token.text.find('.') == std::string::npos && !token.is(kRequests) &&
         !token.is(kReplies) && !token.is("all are have") && !log_syntax::is_reserved(token.text) &&
         log_syntax::keyword_of(token.text) == log_syntax::Keyword::none;
}

/// Takes "K, L and M" or "{K, L}".
bool take_names(Cursor& cursor, std::vector<std::string>& names) {
  cursor.take("acceptors");
  const bool has_brackets = cursor.take("{ [ (");
  for (cursor.take(kRoles); is_name(cursor.peek()); cursor.take(kRoles)) {
    names.push_back(cursor.peek().text);
    ++cursor.at;
    while (cursor.take(", and &")) continue;
  }
  return !names.empty() && (!has_brackets || cursor.take("} ] )"));
}

bool take_receivers(Cursor& cursor, MessagePhrase& phrase) {
  if (!cursor.take("all everyone")) return take_names(cursor, phrase.receivers);
  cursor.take("acceptors");
  return true;
}

/// Moves past a verb and its arguments, without reading them.
bool take_request(Cursor& cursor, MessagePhrase& phrase) {
  phrase.request = cursor.at;
  if (!cursor.take(kRequests) && !cursor.take(kReplies)) return false;
  for (int depth = 0; !cursor.done() && (depth > 0 || !cursor.peek().is("; . to from ->")); ++cursor.at)
    depth += cursor.peek().is("( [ < {") ? 1 : cursor.peek().is(") ] > }") ? -1 : 0;
  phrase.request_end = cursor.at;
  return true;
}

/// Takes "Q -> K, L: prepare(5)", "Q sends prepare(5) to K, L" or "prepare(5) from Q to K, L". If it fails,
/// the cursor is at the fault.
bool take_message(Cursor& cursor, MessagePhrase& phrase) {
  if (cursor.peek().kind == TokenKind::number && cursor.peek(1).is(". )")) cursor.at += 2;
  const bool begins_with_request = take_request(cursor, phrase);
  if (begins_with_request && !cursor.take("from")) return false;
  cursor.take(kRoles);
  if (!is_name(cursor.peek())) return false;
  phrase.sender = cursor.peek().text;
  ++cursor.at;
  if (!begins_with_request && cursor.take("-> to")) {
    if (!take_receivers(cursor, phrase)) return false;
    cursor.take(":");
    return take_request(cursor, phrase);
  }
  return (begins_with_request || (cursor.take(": sends") && take_request(cursor, phrase))) &&
         cursor.take("-> to") && take_receivers(cursor, phrase) &&
         (cursor.done() || cursor.peek().is("; .") || cursor.peek().is(kRequests) ||
          cursor.peek().is(kReplies));
}

/// Returns whether both names are letters, numbers, numbered names such as S1, or words.
bool are_alike(std::string_view a, std::string_view b) {
  const auto shape = [](std::string_view name) {
    return std::tuple(is_ascii_digit(name.front()), is_ascii_digit(name.back()),
                      name.size() == 1 && is_ascii_letter(name[0]));
  };
  return shape(a) == shape(b);
}

/// Returns the names in "K is down" or "K and L have crashed", and nothing for any other line.
std::vector<std::string> crashed_in(const Line& line) {
  Cursor cursor{&line};
  std::vector<std::string> names;
  take_names(cursor, names);
  cursor.take(": is are has have");
  if (!cursor.take(notation::kDownWords)) return {};
  cursor.take(".");
  return cursor.done() ? names : std::vector<std::string>();
}

/// In "A -> p1 prepare(2)" and "A: prepare(1) -> a1x", the arrow only separates an acceptor's steps.
bool may_be_history(const Line& line, const MessagePhrase& phrase) {
  const bool names_receivers =
      line[phrase.request - 1].is("sends") || (line[phrase.request - 1].is(":") && phrase.request > 2);
  return !names_receivers &&
         std::any_of(phrase.receivers.begin(), phrase.receivers.end(), [](const std::string& name) {
           return name[0] == ascii_lower(name[0]) && log_syntax::is_acceptor_step(name);
         });
}

class MessageReader {
 public:
  Result<ServerText> read(const std::vector<Line>& lines) {
    for (const Line& line : lines)
      if (const Result<void> done = read_line(line); !done) return tl::unexpected<Error>(done.error());
    std::vector<InitialLog>& logs = read_.parsed.logs;
    for (size_t position = 0; position < logs.size() && !are_listed_; ++position)
      if ((addressed_ >> position & 1) == 0)
        return Line{static_cast<uint32_t>(read_.parsed.lines[position] + 1)}.refuse(
            "no message names this server; list it under 'acceptors:', or leave out the crash of a proposer");
    if (logs.empty()) return lines[0].refuse("name the acceptors on a line such as 'acceptors: K, L, M'");
    for (const Line* line : other_lines_)
      if (const Result<void> skipped = skip(*line); !skipped) return tl::unexpected<Error>(skipped.error());
    log_syntax::assign_letters(logs);
    for (PaxosMessage& message : read_.messages) {
      if (!has_owners_) message.ballot /= 10;
      if (message.ballot > kMaxInitialTerm)
        return fail(concat("a ballot such as 3.1 can have at most the round ", kMaxInitialTerm / 10));
      if (message.receivers.empty())  // It goes to all.
        while (message.receivers.size() < logs.size()) message.receivers.push_back(message.receivers.size());
      const size_t steps = read_.reading.steps.size();
      deliver(message);
      if (!message.is_crash() && message.steps_end == steps)
        return Line{message.line}.refuse("every receiver of this message is down; leave it out");
    }
    add_warnings();
    return std::move(read_);
  }

 private:
  Result<void> read_line(const Line& line) {
    if (line.is_question()) {
      add_skipped(read_.reading.skipped, line.number, line.text());
      return {};
    }
    if (line[0].is("acceptors") && line[1].is(": = are")) return read_acceptors(line);
    if (const std::vector<std::string> crashed = crashed_in(line); !crashed.empty())
      return add_message(line, {}, crashed);
    const auto mentions = [&](std::string_view words) {
      return std::any_of(line.tokens.begin(), line.tokens.end(),
                         [&](const Token& token) { return token.is(words); });
    };
    if (!mentions(kRequests) && !mentions(notation::kDownWords) && mentions(kReplies) &&
        mentions("reply replies respond responds")) {
      add_skipped(read_.reading.skipped, line.number, line.text());
      has_replies_ = true;
      return {};
    }
    if (!mentions("->") && !mentions(kRequests) && !mentions(kReplies)) {
      other_lines_.push_back(&line);
      return {};
    }
    for (Cursor cursor{&line}; !cursor.done(); cursor.take("; .")) {
      const size_t first = cursor.at;
      MessagePhrase phrase;
      if (!take_message(cursor, phrase)) return unreadable(line, cursor.at);
      if (!line[phrase.request].is(kReplies)) {
        if (Result<void> read = read_request(line, phrase); !read) return read;
        continue;
      }
      add_skipped(read_.reading.skipped, line.number, line.text(first, cursor.at));
      has_replies_ = true;
    }
    return {};
  }

  static tl::unexpected<Error> unreadable(const Line& line, size_t at) {
    return line.refuse(concat(quote(line.text(at < line.tokens.size() ? at : 0)), " is not understood; ",
                              kMessageForm, ", and leave out those that are lost"));
  }

  Result<void> read_acceptors(const Line& line) {
    Cursor cursor{&line, 2};
    std::vector<std::string> names;
    if (!take_names(cursor, names) || !(cursor.done() || cursor.peek().is(".")) ||
        !read_.parsed.logs.empty() || (names.size() == 1 && is_ascii_digit(names[0][0])))
      return line.refuse("name the acceptors once, above the messages, as in 'acceptors: K, L, M'");
    for (const std::string& name : names)
      if (const Result<size_t> added = acceptor_named(line, name); !added)
        return tl::unexpected<Error>(added.error());
    are_listed_ = true;
    return {};
  }

  /// Reads "(5)", "(5, x)", "(x, 5)" or "(n=5, v=x)", with any brackets or none.
  Result<void> read_request(const Line& line, const MessagePhrase& phrase) {
    std::vector<size_t> arguments;
    for (size_t at = phrase.request + 1; at < phrase.request_end; ++at) {
      const bool is_label = line[at + 1].is("=") && line[at].is(arguments.empty() ? "n b ballot" : "v value");
      at += is_label ? 1 : 0;
      if (is_label || line[at].is("( ) [ ] < > { } , \" ' !")) continue;
      if (line[at].kind == TokenKind::mark || arguments.size() == 2) return unreadable(line, at);
      arguments.push_back(at);
    }
    if (arguments.size() != (line[phrase.request].is("prepare") ? 1U : 2U))
      return unreadable(line, phrase.request);
    if (line[arguments[0]].kind != TokenKind::number) std::swap(arguments.front(), arguments.back());

    std::string_view owner = line[arguments[0]].text;
    const std::optional<uint64_t> round = read_number(take_until(owner, '.'), kMaxInitialTerm);
    if (round.value_or(0) == 0 || owner.size() > 1)
      return line.refuse(concat("the ballot ", quote(line[arguments[0]].text), " must be a number from 1 to ",
                                kMaxInitialTerm, ", or a round and a proposer's digit, as in 3.1"));
    has_owners_ |= !owner.empty();
    PaxosMessage message{
        phrase.sender, {}, static_cast<uint32_t>(*round * 10 + (owner.empty() ? 0 : owner[0] - '0'))};
    if (arguments.size() == 2) {
      message.value = line[arguments[1]].text;
      if (message.value.size() > Command::kMaxText ||
          (!line[arguments[1] - 1].is("\" '") && log_syntax::is_reserved(message.value)) ||
          log_syntax::keyword_of(message.value) == log_syntax::Keyword::nothing)
        return line.refuse(
            concat(quote(message.value), " is not read as a value; use a short word such as x"));
    }
    return add_message(line, std::move(message), phrase.receivers);
  }

  Result<void> add_message(const Line& line, PaxosMessage message,
                           const std::vector<std::string>& receivers) {
    message.line = line.number;
    for (const PaxosMessage& earlier : read_.messages)
      if (!message.is_crash() && earlier.ballot == message.ballot &&
          ascii_lowercase(earlier.sender) != ascii_lowercase(message.sender))
        return line.refuse(concat(
            earlier.sender, " has already used this ballot; give each proposer its own, as in 5.1 and 5.2"));
    for (const std::string& name : receivers) {
      // "K and L only" has no acceptor called "only".
      const bool is_plain_word = name.size() > 1 && is_ascii_letter(name[0]) && name == ascii_lowercase(name);
      if (!are_listed_ && !log_syntax::is_short_name(name) &&
          (is_plain_word || (!names_.empty() && !are_alike(name, names_[0]))))
        return line.refuse(
            concat(quote(name), " is not read as an acceptor; remove it, or list it under 'acceptors:'"));
      const Result<size_t> position = acceptor_named(line, name);
      if (!position) return tl::unexpected<Error>(position.error());
      if (std::count(message.receivers.begin(), message.receivers.end(), *position) != 0)
        return line.refuse(concat(name, " is named twice; give a copy of a message its own line"));
      message.receivers.push_back(*position);
      if (!message.is_crash()) addressed_ |= uint32_t{1} << *position;
    }
    read_.messages.push_back(std::move(message));
    return {};
  }

  [[nodiscard]] size_t position_of(const std::string& name) const {
    return static_cast<size_t>(std::find(names_.begin(), names_.end(), ascii_lowercase(name)) -
                               names_.begin());
  }

  /// Adds the acceptor if it is new.
  Result<size_t> acceptor_named(const Line& line, const std::string& name) {
    const size_t position = position_of(name);
    if (position < names_.size()) return position;
    if (are_listed_)
      return line.refuse(concat(quote(name), " is not among the acceptors; add it, or correct the name"));
    if (position == kMaxServers || name.size() > log_syntax::kMaxTypedNameBytes)
      return line.refuse(concat("there can be ", kMaxServers, " acceptors, with names of up to ",
                                log_syntax::kMaxTypedNameBytes, " characters"));
    const ServerId letter = log_syntax::lettered_server(name);
    names_.push_back(ascii_lowercase(name));
    read_.parsed.logs.push_back({.server = letter, .name = letter != 0 ? "" : name});
    read_.parsed.lines.push_back(line.number - 1);
    return position;
  }

  /// Skips a title, but refuses a sentence that may be about the acceptors.
  Result<void> skip(const Line& line) {
    for (size_t at = 0; at < line.tokens.size(); ++at) {
      const bool is_article = line[at].text == "a" && line[at + 1].kind == TokenKind::word;
      if (line[at].is("acceptor acceptors servers nodes majority quorum =") ||
          (line[at].kind == TokenKind::word && !is_article && position_of(line[at].text) < names_.size()))
        return line.refuse(concat(quote(line.text()),
                                  " is not understood; write 'acceptors: K, L, M' or 'K is down', ",
                                  "or put # before a comment"));
    }
    add_skipped(read_.reading.skipped, line.number, line.text());
    return {};
  }

  void deliver(PaxosMessage& message) {
    for (const size_t position : message.receivers) {
      InitialLog& log = read_.parsed.logs[position];
      log.is_down |= message.is_crash();
      if (log.is_down) continue;
      const bool is_rejected = message.value.empty() ? log.term >= message.ballot : log.term > message.ballot;
      read_.reading.steps.push_back({position, message.ballot, message.value, is_rejected});
      if (is_rejected) continue;
      log.term = message.ballot;
      if (message.value.empty()) continue;
      log.terms = {message.ballot};
      log.value = message.value;
    }
    message.steps_end = read_.reading.steps.size();
  }

  void add_warnings() {
    std::string& warning = read_.parsed.warning;
    if (!are_listed_)
      warning =
          "only the receivers count as acceptors; if there are more, list all, as in 'acceptors: K, L, M'";
    if (has_owners_) append_item(warning, "; ", "a ballot such as 3.1 is shown as 31, which keeps the order");
    if (has_replies_) append_item(warning, "; ", "typed replies are skipped, because Solve works them out");
  }

  ServerText read_;                 ///< Until the end, ballot 3 is 30 in its messages, and 3.1 is 31.
  std::vector<std::string> names_;  ///< The acceptors' names, in lower case.
  std::vector<const Line*> other_lines_;
  uint32_t addressed_ = 0;   ///< A bit for the position of each acceptor that a message names.
  bool are_listed_ = false;  ///< A line has named all acceptors.
  bool has_owners_ = false;
  bool has_replies_ = false;
};

}  // namespace

bool has_paxos_messages(std::string_view text) {
  for (const Line& line : notation::tokenize(text)) {
    Cursor cursor{&line};
    if (MessagePhrase phrase; take_message(cursor, phrase) && line[phrase.request].is(kRequests) &&
                              !line.is_question() && !may_be_history(line, phrase))
      return true;
  }
  return false;
}

Result<ServerText> read_paxos_messages(std::string_view text) {
  return MessageReader().read(notation::tokenize(text));
}

}  // namespace paxoscope::solve::servers
