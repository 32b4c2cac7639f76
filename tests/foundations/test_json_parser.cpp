#include <doctest/doctest.h>

#include "base/json_parser.h"
#include "base/text.h"

namespace paxoscope::json_parser_test {

std::string error_of(std::string_view line, JsonLimits limits = {}) {
  JsonParser parser(limits);
  const Result<const JsonValue*> parsed = parser.parse_line(line);
  return parsed ? "" : parsed.error().text;
}

TEST_CASE("json: numbers keep every digit, and keys and strings are decoded") {
  JsonParser parser;
  const Result<const JsonValue*> parsed = parser.parse_line(
      R"({"a":18446744073709551615,"b":-9223372036854775808,"c":18446744073709551617,"d":1.50,)"
      R"("\u0065":["\ud83d\ude00\n"]})");
  REQUIRE(parsed);
  const JsonValue& json = **parsed;
  CHECK(json["a"].whole_number() == UINT64_MAX);
  CHECK(json["b"].text == "-9223372036854775808");
  CHECK(json["c"].text == "18446744073709551617");
  CHECK_FALSE(json["c"].whole_number());
  CHECK(json["d"].text == "1.50");
  CHECK((*json["e"].begin()).text == "\U0001F600\n");
  CHECK((*json["e"].begin()).key.empty());
}

TEST_CASE("json: a value is taken from the start of a text") {
  JsonParser parser;
  for (const char* value : {"{}", " [1]", "12", "1.5e3", "true", "\"a\""})
    for (const std::string_view after : {"", ",1", " 7"}) {
      const std::string text = concat(value, after);
      std::string_view rest = text;
      CHECK(parser.parse_prefix(rest).has_value());
      CHECK(rest == after);
    }
}

TEST_CASE("json: a line that is cut anywhere is recognized as cut") {
  const std::string line = R"({"a":[-1.5e3,true,null,12],"é":"\ud83d\ude00\n"})";
  for (size_t size = 1; size < line.size(); ++size)
    CHECK_MESSAGE(error_of(line.substr(0, size)) == "the line ends before its JSON object does", size);
}

TEST_CASE("json: invalid UTF-8 and lone surrogates in a line become U+FFFD") {
  JsonParser parser;
  const auto text_of = [&parser](std::string_view written) {
    const Result<const JsonValue*> parsed = parser.parse_line(concat("{\"a\":\"", written, "\"}"));
    return parsed ? std::string((**parsed)["a"].text) : parsed.error().text;
  };
  CHECK(text_of("Zo\xeb é") == "Zo\uFFFD é");
  CHECK(text_of("\xed\xb2\x80") == "\uFFFD\uFFFD\uFFFD");
  CHECK(text_of(R"(\udc80\udc80\uD800)") == "\uFFFD\uFFFD\uFFFD");
  CHECK(text_of(R"(\ud800\ud83d\ude00\ud800\u0041)") == "\uFFFD\U0001F600\uFFFDA");
  CHECK(text_of(R"(\\ud800\\\ud800)") == "\\ud800\\\uFFFD");
}

TEST_CASE("json: an error names its column and cause") {
  CHECK(error_of(R"({"a":"\q"})").starts_with("invalid JSON at column 8: invalid string"));
  CHECK(error_of(R"({"a":1e999})").find("number overflow") != std::string::npos);
  CHECK(error_of(std::string("{} \0", 4)) == "invalid JSON at column 4: unexpected '?' after the object");
}

TEST_CASE("json: nesting and the number of values are bounded") {
  CHECK(error_of(R"({"a":[1]})", {.max_depth = 2, .max_values = 3}).empty());
  CHECK(error_of(R"({"a":[[]]})", {.max_depth = 2}) == "values are nested more than 2 levels deep");
  CHECK(error_of(R"({"a":[1,2]})", {.max_values = 3}) == "there are more than 3 JSON values");
}

}  // namespace paxoscope::json_parser_test
