// The blocks in which messages travel: used again, but never while a letter still points into them.
#include <doctest/doctest.h>

#include <variant>

#include "replica/envelope.h"

namespace test_letters {

using namespace paxoscope;

struct Mail {
  ServerId from = 1, to = 2;
  std::variant<std::shared_ptr<int>> body;
};

Envelope post(Letters<Mail>& letters, int number) {
  letters.open().push_back({.body = std::make_shared<int>(number)});
  std::vector<Envelope> out;
  letters.hand_out(out);
  REQUIRE(out.size() == 1);
  return out.front();
}

const std::shared_ptr<int>& content(const Envelope& envelope) { return std::get<0>(envelope.letter.as<Mail>().body); }

TEST_SUITE("letters") {
  TEST_CASE("a block lets go of its messages with its last letter, and then carries the next ones") {
    Letters<Mail> letters;
    Envelope first = post(letters, 1);
    Envelope copy = first;
    const Mail* place = &first.letter.as<Mail>();
    const std::weak_ptr<int> carried = content(first);
    first = {};
    const Envelope second = post(letters, 2);
    CHECK(*content(copy) == 1);
    copy = {};
    CHECK(carried.expired());
    const Envelope third = post(letters, 3);
    CHECK(&third.letter.as<Mail>() == place);
  }

  TEST_CASE("letters outlive the server that wrote them") {
    std::vector<Envelope> flying;
    {
      Letters<Mail> letters;
      for (int number = 0; number < 20; ++number) flying.push_back(post(letters, number));
    }
    for (int number = 0; number < 20; ++number) CHECK(*content(flying[static_cast<size_t>(number)]) == number);
  }
}

}  // namespace test_letters
