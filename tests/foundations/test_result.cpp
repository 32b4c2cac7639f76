// Result<void>, which is our own specialization of tl::expected.
#include <doctest/doctest.h>

#include "base/result.h"
#include "replica/propose_error.h"

using namespace paxoscope;

TEST_SUITE("Result<void>") {
  TEST_CASE("value() returns after a success, and throws the error's text after a failure") {
    CHECK_NOTHROW(Result<void>().value());
    const Result<void> failed = fail("the log is empty");
    CHECK_THROWS_WITH_AS(failed.value(), "the log is empty", tl::bad_expected_access<Error>);
  }

  TEST_CASE("it keeps the interface of tl::expected") {
    static_assert(std::is_same_v<Result<void>, tl::expected<void, Error>>);
    Result<void> good;
    Result<void> bad(tl::unexpect, Error{"no"});
    CHECK(good.map([] { return 7; }).value() == 7);
    CHECK(bad.transform([] { return 7; }).error().text == "no");
    CHECK(good.and_then([]() -> Result<int> { return fail("later"); }).error().text == "later");
    CHECK(bad.or_else([](const Error&) { return Result<void>(); }).has_value());
    CHECK(bad.map_error([](const Error& error) { return error.text.size(); }).error() == 2);
    CHECK(Result<int>(fail("earlier")).map([](int) {}).error().text == "earlier");

    good.swap(bad);
    CHECK((bad && !good));
    good = {};
    CHECK(good.has_value());
    good = tl::make_unexpected(ProposeError<int>(1, Error{"refused"}));
    CHECK(good.error().text == "refused");
  }
}
