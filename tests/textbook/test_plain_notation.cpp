// Properties of random questions: the translators account for every token, and the parsers read what they
// write.
#include <doctest/doctest.h>

#include <algorithm>

#include "base/rng.h"
#include "base/words.h"
#include "notation/state_parser.h"
#include "notation/tokens.h"
#include "solve/plain/clock_execution.h"
#include "solve/plain/typed_history.h"
#include "tests/effort.h"
#include "tests/textbook/typed_question.h"

namespace paxoscope::test::plain_notation_test {

using solve::QuestionKind;
using typed_question::solved;
using typed_question::understood;
using typed_question::verdicts;

/// The pieces from which random questions of one kind are drawn. A line takes one from each group.
struct Forms {
  QuestionKind kind;
  std::vector<std::string> titles;
  std::vector<std::vector<std::string>> line;
  std::vector<std::string> endings;
};

/// In a piece, @ is the line's number, and a tilde separates the alternatives.
std::vector<Forms> all_forms() {
  const auto either = [](const char* pieces) { return split_at(pieces, '~'); };
  return {
      {QuestionKind::logs,
       either("~~Raft logs\n~index 1 2 3\n~index 4 5 6\n~Server Log\n~Figure 7: The logs\n"),
       {either("S@: ~S@ ~- S@ = ~Server @: ~S@ (leader): ~S@, T@: ~@. n@: "),
        either("1 1~[1, 1, 2]~1.1 2.2~(1,1) (2,1)~1:x 2:y=@~(1, set x) (2, add)~empty~2 1~t1 t3~1"),
        either("~~ term 4~ down~ term 4 voted none~ (crashed)~ # a remark")},
       either("~Who can win?~S1 is down~Is index 2 committed?")},
      {QuestionKind::logs,
       either("Server,1,2,Term,Notes\n~Results\nNode,Slot 1,Slot 2,Current term,Role\n"),
       {either("S@,~Server @,~**n@**,"), either("1,1,~1,2,~1 x,,~,,"), either("3,~,~3,very slow~,down")},
       either("~Table 2. The logs")},
      {QuestionKind::paxos,
       either("~~Acceptor states\n"),
       {either("A@: ~A@ ~Acceptor @: ~A@, B@: "),
        either("(@, x)~⟨2, y⟩~promised 5~empty~promised 5 accepted 3 x~accepted 7 at ballot @~np=4 na=2 "
               "va=x'~(2.@, x)"),
        either("~~ down")},
       either("~Which value is chosen?")},
      {QuestionKind::paxos,
       either("~"),
       {either("A@: "), either("p1 a1x~prepare(2)~prepare(3) accept(2, y)~P2.1 A2.1X"),
        either("~ p4~ accept(4, x)~ down")},
       either("~Is x chosen?")},
      {QuestionKind::paxos,
       either("~acceptors: K, L, M\n~A lost message\n~M is down\n"),
       {either("Q -> K, L: ~@. R → {L, M}: ~Proposer Q -> all: ~P@ -> Acceptor K "),
        either("prepare(@)~accept(@, oak)~Accept(n=2, v=elm)~prepare 2.1~accept(x, 3)")},
       either("~K -> Q: promise(1)~Q sends accept(3, 7) to K and M~What is chosen?")},
      {QuestionKind::history,
       either("~~x starts at 5\n~All variables are initially NIL.\n~History 1:\n~Consider this history.\n"),
       {either("P@: ~Client @: ~Ann: ~Process @ "),
        either(
            "W(x)@~write(y, a)~R(x)@~get(x) -> not found~append(z, b)~Rx0~x := 2~read(z) = \"bb\"~R(y)NIL"),
        either("~~ R(x)1~, then reads 0 from y")},
       either("~Is it linearizable?")},
      {QuestionKind::history,
       either("~initially 3\n"),
       {either("P@: ~Server @: "), either("write(@)~read() = @~write(ok2)~read() -> ok2"),
        either(" 0-@~ [@, 7.5]~ from 2 to 4~ at @")},
       either("~Explain.")},
      {QuestionKind::clocks,
       either("~~Vector clocks\n~There are three processes.\n"),
       {either("P@: ~Process @: ~P@ has events ~P@ = "), either("a@ b@~a@, b@, c@~a@ -> b@~b@ then a@")},
       either("~a1 -> b2~m1: a1 -> b2\nP2 starts at 5~a1 sends to b2\nDid a1 happen before b2?~a1 -> "
              "nobody\ncut a1 b2~"
              "Messages: (a1, b2)\nIs a1, a2, b1 a possible order?~Which events are concurrent?~Question: a1 "
              "-> b2")},
      {QuestionKind::clocks,
       either("~P9: send(m) send hello\n"),
       {either("P@: ~Node@: "), either("local~recv(m)~x@=recv(hello)~send k@ to P1~y@ (internal)"),
        either("~, local")},
       either("~compare P1.1 P2.1~cut [1,0]")},
      {QuestionKind::clocks,
       either("~Timestamps\n"),
       {either("e@: ~V(e@) = ~~Event e@ has "), either("(@,1,0)~[2,@,1]~⟨1, 1, @⟩")},
       either("~compare e1 e2~order e2 e1~Is [1,0,0] < [1,1,0]?")},
  };
}

/// The question is stored, so that the properties also cover readings that are in doubt.
solve::Question random_question(Rng& rng, const Forms& forms) {
  const auto one_of = [&](const std::vector<std::string>& pieces) {
    return pieces[rng.below(pieces.size())];
  };
  std::string text = one_of(forms.titles);
  for (char number = '1', last = static_cast<char>('2' + rng.below(2)); number <= last; ++number) {
    for (const std::vector<std::string>& group : forms.line) text += one_of(group);
    std::replace(text.begin(), text.end(), '@', number);
    text += '\n';
  }
  return {.kind = forms.kind, .text = text + one_of(forms.endings), .is_stored = true};
}

std::string joined(const std::vector<std::string>& lines) {
  std::string text;
  for (const std::string& line : lines) text += line + "\n";
  return text;
}

bool is_plain(QuestionKind kind, const std::vector<std::string>& lines) {
  if (kind == QuestionKind::history) return solve::history::parse_plain_history(lines).has_value();
  if (kind == QuestionKind::clocks) return solve::clocks::parse_plain_execution(lines).has_value();
  LogReading reading;
  return parse_plain_state(lines, reading).error.empty();
}

TEST_CASE("notation: the parsers read none of the other spellings") {
  for (const char* text :
       {"A 1 1", "A: [1, 1]", "A: 1, 1", "A: t1", "A: 1 crashed", "A: (3, x) p4", "A: term 2 1", "A: 2.1",
        "A: 1 # note", "Raft logs", "acceptors: K\nQ sends prepare(1) to K", "index: 3, 5\nA: 1"})
    CHECK_MESSAGE(!is_plain(QuestionKind::logs, split_at(text, '\n')), text);
  for (const char* text :
       {"P1: W(x)1", "P1 write(x,1)", "P1: read(x) -> 1", "P1: write(x,1) [0,2]", "x starts at 5"})
    CHECK_MESSAGE(!is_plain(QuestionKind::history, {text}), text);
  for (const char* text : {"P3 has e", "a to d", "a -> z", "a -> d, b", "cut a b", "compare a b c",
                           "Is a before d?", "P1 starts at [1]"})
    CHECK_MESSAGE(!is_plain(QuestionKind::clocks, {"P1: a b", "P2: c d", text}), text);
}

TEST_CASE("notation: a question's plain notation is read as the same question") {
  Rng rng(90);
  for (const Forms& forms : all_forms()) {
    uint64_t read = 0;
    const uint64_t rounds = effort(2'000, 150, 60);
    for (uint64_t round = 0; round < rounds; ++round) {
      const solve::Question question = random_question(rng, forms);
      const Result<solve::Solution> first = solved(question);
      if (!first) continue;
      ++read;
      const std::string plain = joined(first->plain);
      INFO(concat(question.text, "\nis\n", plain));
      const Result<solve::Solution> second =
          solved({.kind = question.kind, .text = plain, .is_stored = true});
      REQUIRE_MESSAGE(second, second.error().text);
      REQUIRE(joined(second->plain) == plain);
      REQUIRE(second->skipped.empty());
      REQUIRE(verdicts(*second) == verdicts(*first));
      REQUIRE(is_plain(question.kind, first->plain));
    }
    CHECK_MESSAGE(read > rounds / 8, forms.line[0][0]);
  }
}

/// The words that only spell a form, and so have no place of their own in the plain notation.
constexpr std::string_view kSpellingWords =
    "acceptor all and are ballot before current did empty event events from happen has is node notes "
    "proposer role sends server slot term then to v which";

TEST_CASE("notation: every token of an accepted question is in its reading, or is marked as skipped") {
  Rng rng(92);
  size_t checked = 0;
  for (const Forms& forms : all_forms())
    for (uint64_t round = effort(1'000, 60, 20); round > 0; --round) {
      const solve::Question question = random_question(rng, forms);
      if (!solve::solve_question(question, solve::Depth::questions)) continue;
      const std::string reading = understood(question.kind, question.text, /*is_stored=*/true);
      const std::vector<std::string> lines = split_at(question.text, '\n');
      for (const notation::Line& line : notation::tokenize(question.text))
        for (size_t at = 0; at < line.tokens.size(); ++at) {
          const notation::Token& token = line[at];
          const bool numbers_line = at == 0 && line[1].is(".");
          if (token.kind == notation::TokenKind::mark || token.is(kSpellingWords) || numbers_line ||
              line[0].is("index"))
            continue;
          // Mere occurrence would prove little for a number, so the reading must depend on the token.
          notation::Line changed = line;
          changed.tokens[at].text = token.kind == notation::TokenKind::number ? "8" : "z9";
          std::vector<std::string> others = lines;
          others[line.number - 1] = changed.text();
          REQUIRE_MESSAGE(understood(question.kind, joined(others), /*is_stored=*/true) != reading,
                          concat(token.text, " in\n", question.text));
          changed.tokens[at].text = "";
          others[line.number - 1] = changed.text();
          // A question may say twice that a server is down, and the reading has one word for that.
          CHECK_MESSAGE((understood(question.kind, joined(others), /*is_stored=*/true) != reading ||
                         reading.find(token.is("crashed") ? "down" : token.text) != std::string::npos),
                        concat(token.text, " in\n", question.text));
          ++checked;
        }
    }
  CHECK(checked > 1'000);
}

TEST_CASE("notation: an unknown word anywhere is refused, or shows in what was understood") {
  Rng rng(91);
  size_t shown = 0, refused = 0;
  for (const Forms& forms : all_forms())
    for (uint64_t round = effort(300, 25, 10); round > 0; --round) {
      const solve::Question question = random_question(rng, forms);
      const std::string& text = question.text;
      for (size_t at = 0; at <= text.size(); ++at) {
        const bool is_boundary = at == 0 || at == text.size() || text[at - 1] == '\n' ||
                                 std::string_view(" \n,:()").find(text[at]) != std::string_view::npos;
        const size_t line = at == 0 ? 0 : text.rfind('\n', at - 1) + 1;
        if (!is_boundary || text.find('#', line) < at) continue;
        const std::string word = rng.below(2) == 0 ? "zork" : "Zork";
        const std::string changed = concat(text.substr(0, at), " ", word, " ", text.substr(at));
        const std::string reading = understood(question.kind, changed);
        const bool is_refused = !solve::solve_question({question.kind, changed}, solve::Depth::questions);
        ++(is_refused ? refused : shown);
        REQUIRE_MESSAGE((is_refused || reading.find(word) != std::string::npos),
                        concat(changed, "\nis\n", reading));
      }
    }
  CHECK(std::min(shown, refused) > 100);
}

}  // namespace paxoscope::test::plain_notation_test
