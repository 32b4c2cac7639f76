#include "solve/translator/paxos_messages.h"

#include <algorithm>
#include <tuple>
#include <utility>

#include "base/ascii.h"
#include "base/text.h"
#include "notation/tokens.h"
#include "notation/translator/log_words.h"

namespace paxoscope::solve::servers {
namespace {

using notation::Cursor;
using notation::is_among;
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

/// Returns the names as a list in the plain notation.
std::string plain_names(const std::vector<std::string>& names) {
  std::string list;
  for (const std::string& name : names) append_item(list, ", ", "\"", name, "\"");
  return list;
}

class MessageTranslator {
 public:
  Result<MessageTranslation> translate(const std::vector<Line>& lines) {
    for (const Line& line : lines)
      if (const Result<void> done = read_line(line); !done) return tl::unexpected<Error>(done.error());
    if (acceptors_.empty())
      return lines[0].refuse("name the acceptors on a line such as 'acceptors: K, L, M'");
    for (const Line* line : other_lines_)
      if (const Result<void> skipped = skip(*line); !skipped) return tl::unexpected<Error>(skipped.error());
    result_.lines = {"acceptors: " + plain_names(acceptors_)};
    result_.numbers = {std::max(listing_line_, 1U)};
    for (const Step& step : steps_) {
      const std::string receivers = plain_names(step.receivers.empty() ? acceptors_ : step.receivers);
      result_.lines.push_back(
          step.sender.empty() ? receivers + " are down"
                              : concat(plain_names({step.sender}), " -> ", receivers, ": ", step.request));
      result_.numbers.push_back(step.line);
    }
    if (listing_line_ == 0) {
      std::string names;
      for (const std::string& name : acceptors_) append_item(names, ", ", name);
      result_.doubts.push_back(
          {steps_[0].line, concat("there could be acceptors that receive no message; list all of them ",
                                  "above the messages, as in 'acceptors: ", names, "'")});
    }
    for (const std::string& name : acceptors_)
      if (const auto step = first_mention(name, false); listing_line_ == 0 && step == steps_.end())
        return Line{first_mention(name, true)->line}.refuse(
            "no message names this server; list it under 'acceptors:', or leave out the crash of a proposer");
    return std::move(result_);
  }

 private:
  /// A message, or a crash if it has no sender.
  struct Step {
    uint32_t line = 0;
    std::vector<std::string> receivers = {};  ///< Empty for all acceptors.
    std::string sender = {};
    std::string request = {};
  };

  [[nodiscard]] std::vector<Step>::const_iterator first_mention(const std::string& name,
                                                                bool is_crash) const {
    return std::find_if(steps_.begin(), steps_.end(), [&](const Step& step) {
      return step.sender.empty() == is_crash && is_among(step.receivers, name);
    });
  }

  Result<void> read_line(const Line& line) {
    if (line.is_question()) {
      add_skipped(result_.skipped, line.number, line.text());
      return {};
    }
    if (line[0].is("acceptors") && line[1].is(": = are")) return read_acceptors(line);
    if (const std::vector<std::string> crashed = crashed_in(line); !crashed.empty())
      return add_step(line, {line.number, crashed});
    const auto mentions = [&](std::string_view words) {
      return std::any_of(line.tokens.begin(), line.tokens.end(),
                         [&](const Token& token) { return token.is(words); });
    };
    if (!mentions(kRequests) && !mentions(notation::kDownWords) && mentions(kReplies) &&
        mentions("reply replies respond responds")) {
      skip_reply(line.number, line.text());
      return {};
    }
    if (!mentions("->") && !mentions(kRequests) && !mentions(kReplies)) {
      other_lines_.push_back(&line);
      last_number_ = 0;  // The numbers may begin again under a heading.
      return {};
    }
    if (const auto number = log_syntax::whole_number(line[0].text);
        number && line[1].is(". )") && *number < std::exchange(last_number_, *number))
      result_.doubts.push_back({line.number,
                                "the messages could arrive in the order of the lines or of their numbers; "
                                "put the lines in the order of arrival, and remove the numbers"});
    for (Cursor cursor{&line}; !cursor.done(); cursor.take("; .")) {
      const size_t first = cursor.at;
      MessagePhrase phrase;
      if (!take_message(cursor, phrase)) return unreadable(line, cursor.at);
      if (!line[phrase.request].is(kReplies)) {
        if (Result<void> read = read_request(line, phrase); !read) return read;
        continue;
      }
      skip_reply(line.number, line.text(first, cursor.at));
    }
    return {};
  }

  void skip_reply(uint32_t line, const std::string& reply) {
    add_skipped(result_.skipped, line, reply);
    if (std::exchange(has_replies_, true)) return;
    result_.doubts.push_back(
        {line, concat(quote(reply), " is not read, because Solve works out the replies; ",
                      "type every request, and put '# ' before each reply")});
  }

  static tl::unexpected<Error> unreadable(const Line& line, size_t at) {
    return line.refuse(concat(quote(line.text(at < line.tokens.size() ? at : 0)), " is not understood; ",
                              kMessageForm, ", and leave out those that are lost"));
  }

  Result<void> read_acceptors(const Line& line) {
    Cursor cursor{&line, 2};
    if (!acceptors_.empty() || !take_names(cursor, acceptors_) ||
        line.text(cursor.at).size() > (cursor.peek().is(".") ? 1U : 0U) ||
        (acceptors_.size() == 1 && is_ascii_digit(acceptors_[0][0])))
      return line.refuse("name the acceptors once, above the messages, as in 'acceptors: K, L, M'");
    listing_line_ = line.number;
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
    const Token& value = line[arguments.back()];
    const bool has_value = arguments.size() == 2;
    if (has_value && ((!line[arguments[1] - 1].is("\" '") && log_syntax::is_reserved(value.text)) ||
                      log_syntax::keyword_of(value.text) == log_syntax::Keyword::nothing))
      return line.refuse(concat(quote(value.text), " is not read as a value; use a short word such as x"));
    return add_step(line, {line.number, phrase.receivers, phrase.sender,
                           concat(has_value ? "accept(" : "prepare(", line[arguments[0]].text,
                                  has_value ? concat(", \"", value.text, "\"") : "", ")")});
  }

  Result<void> add_step(const Line& line, Step step) {
    for (const std::string& name : step.receivers) {
      if (listing_line_ != 0 || is_among(acceptors_, name)) continue;
      // "K and L only" has no acceptor called "only".
      const bool is_plain_word = name.size() > 1 && is_ascii_letter(name[0]) && name == ascii_lowercase(name);
      if (!log_syntax::is_short_name(name) &&
          (is_plain_word || (!acceptors_.empty() && !are_alike(name, acceptors_[0]))))
        return line.refuse(
            concat(quote(name), " is not read as an acceptor; remove it, or list it under 'acceptors:'"));
      acceptors_.push_back(name);
    }
    steps_.push_back(std::move(step));
    return {};
  }

  /// Skips a title, but refuses a sentence that may be about the acceptors.
  Result<void> skip(const Line& line) {
    for (size_t at = 0; at < line.tokens.size(); ++at) {
      const bool is_article = line[at].text == "a" && line[at + 1].kind == TokenKind::word;
      if (line[at].is("acceptor acceptors servers nodes majority quorum =") ||
          (line[at].kind == TokenKind::word && !is_article && is_among(acceptors_, line[at].text)))
        return line.refuse(concat(quote(line.text()),
                                  " is not understood; write 'acceptors: K, L, M' or 'K is down', ",
                                  "or put # before a comment"));
    }
    add_skipped(result_.skipped, line.number, line.text());
    return {};
  }

  MessageTranslation result_;
  std::vector<std::string> acceptors_;
  std::vector<Step> steps_;
  std::vector<const Line*> other_lines_;
  uint32_t listing_line_ = 0;  ///< The line that names all acceptors, or 0.
  uint32_t last_number_ = 0;   ///< That of the last numbered line.
  bool has_replies_ = false;
};

}  // namespace

bool has_paxos_messages(std::string_view text) {
  for (const Line& line : notation::tokenize(text)) {
    Cursor cursor{&line};
    MessagePhrase phrase;
    const bool is_request = take_message(cursor, phrase) && line[phrase.request].is(kRequests);
    // "Q -> A1-A5: prepare(3)" is refused as a message, because no state looks like it.
    const bool has_range = !phrase.receivers.empty() && cursor.peek().is("- ..") && cursor.peek(2).is(":") &&
                           cursor.peek(3).is(kRequests);
    if ((is_request || has_range) && !line.is_question() && (has_range || !may_be_history(line, phrase)))
      return true;
  }
  return false;
}

Result<MessageTranslation> translate_paxos_messages(std::string_view text) {
  return MessageTranslator().translate(notation::tokenize(text));
}

}  // namespace paxoscope::solve::servers
