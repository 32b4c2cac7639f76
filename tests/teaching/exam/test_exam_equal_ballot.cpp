// When a Prepare equals the promised ballot, the paper's answer and the simulator's are both correct.
#include <doctest/doctest.h>

#include <string>
#include <vector>

#include "exam/result_code.h"

namespace paxoscope::exam_equal_ballot_test {

constexpr uint32_t kAcceptorReplies = 4;

bool repeats_promised_ballot(const exam::Question& question) {
  const Observation seen = exam::open(question.at)->observe({1, 1});
  const MessageView& message = seen.messages.at(0);
  return message.name == "Prepare" && message.epoch == seen.servers.at(message.to - 1).epoch;
}

TEST_CASE("exam: a Prepare that equals the promised ballot may be promised or rejected") {
  size_t equal = 0;
  size_t others = 0;
  for (uint64_t seed = 1; seed <= 60; ++seed) {
    CAPTURE(seed);
    const exam::Plan plan{.kinds = {kAcceptorReplies}, .seed = seed, .count = 1};
    const exam::Question question = exam::next_question(plan, {});
    const bool repeats = repeats_promised_ballot(question);
    ++(repeats ? equal : others);
    CHECK((question.rule.find("Paxos Made Simple") != std::string::npos) == repeats);
    for (size_t i = 0; i < question.options.size(); ++i) {
      const exam::Option& option = question.options[i];
      const bool correct = option.right || (repeats && option.words == "It rejects the request");
      CHECK(exam::is_correct(question, 1U << i) == correct);
      if (!repeats) continue;
      std::vector<bool> ticks(question.options.size());
      ticks[i] = true;
      CHECK(exam::check_result(exam::result_code(plan, {ticks})).value().right.at(0) == correct);
    }
    CHECK_FALSE(exam::is_correct(question, 0));
    CHECK_FALSE(exam::is_correct(question, (1U << question.options.size()) - 1));
  }
  CHECK(equal > 0);
  CHECK(others > equal);
}

TEST_CASE("exam: in a textbook exam, a Prepare that equals the promised ballot is never promised") {
  size_t equal = 0;
  for (uint64_t seed = 1; seed <= 120; ++seed) {
    CAPTURE(seed);
    const exam::Question question = exam::make_question(kAcceptorReplies, seed, exam::Level::medium, true);
    if (!repeats_promised_ballot(question)) continue;
    ++equal;
    for (size_t i = 0; i < question.options.size(); ++i)
      CHECK(exam::is_correct(question, 1U << i) ==
            (question.options[i].words == "It ignores or rejects the request"));
  }
  CHECK(equal > 0);
}

}  // namespace paxoscope::exam_equal_ballot_test
