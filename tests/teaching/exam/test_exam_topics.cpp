// Exams that are balanced over chosen topics, and their IDs.
#include <doctest/doctest.h>

#include <algorithm>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "exam/result_code.h"
#include "exam/topic_exam.h"

namespace paxoscope::exam::topics_test {

TEST_SUITE("exam") {
  TEST_CASE("every choice of topics gives a balanced exam, which its ID describes") {
    for (TopicSet chosen = 1; chosen <= all_topics(); ++chosen) {
      CAPTURE(chosen);
      const Plan plan{.kinds = balanced_kinds(chosen, 10, uint64_t{chosen} * 7919), .textbook = true};
      std::map<std::string, uint32_t> asked;
      for (size_t i = 0; i < plan.count; ++i) ++asked[find_kind(plan.kinds[i % plan.kinds.size()])->topic];
      std::set<uint32_t> shares;
      for (size_t i = 0; i < topics().size(); ++i) {
        const bool is_chosen = (chosen >> i & 1U) != 0;
        CHECK(asked.contains(topics()[i]) == is_chosen);
        if (is_chosen) shares.insert(asked[topics()[i]]);
      }
      CHECK(*shares.rbegin() - *shares.begin() <= 1);
      CHECK(read_plan(plan_id(plan)).value() == plan);
    }
    CHECK(balanced_kinds(0, 10, 1).empty());
  }

  TEST_CASE("mixed exams reach every kind of question") {
    std::set<uint32_t> asked;
    for (uint64_t entropy = 0; entropy < 100; ++entropy)
      for (const uint32_t kind : balanced_kinds(all_topics(), 10, entropy)) asked.insert(kind);
    CHECK(asked.size() == kinds().size());
  }

  TEST_CASE("a kind has a further turn only if the ID marks it") {
    CHECK(read_plan("exam-9.4.9.22-1-4").value().kinds == std::vector<uint32_t>{9, 4, 22});
    const Plan plan = read_plan("exam-9.4.r9.22-1-4").value();
    CHECK(plan.kinds == std::vector<uint32_t>{9, 4, 9, 22});
    CHECK(check_result(result_code(plan, Ticks(4, {true}))).value().plan == plan);
    for (const char* id : {"exam-9.r-1-4", "exam-9.rr9-1-4", "exam-9.r99-1-4"}) CHECK_FALSE(read_plan(id));
  }
}

}  // namespace paxoscope::exam::topics_test
