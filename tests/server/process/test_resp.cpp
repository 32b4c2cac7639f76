// The Redis protocol as bytes.
#include <doctest/doctest.h>

#include "node/store/resp.h"

using namespace paxoscope::resp;
using State = Parsed::State;

namespace {

using Texts = std::vector<std::string_view>;

Parsed parse(std::string_view bytes) {
  Texts words;
  return read_command(bytes, words);
}

std::string reply(int version, void (*write)(Replies&)) {
  std::string out;
  Replies replies(out, version);
  write(replies);
  return out;
}

}  // namespace

TEST_SUITE("resp") {
  TEST_CASE("commands stand one behind the other, and hold any bytes") {
    const Texts set = {"SET", std::string_view("a\0b\r\n", 5), ""}, get = {"GET", "x"};
    const std::string first = command(set), both = first + command(get);
    Texts words;
    Parsed parsed = read_command(both, words);
    REQUIRE(parsed.state == State::whole);
    CHECK(parsed.bytes == first.size());
    CHECK(words == set);
    parsed = read_command(std::string_view(both).substr(parsed.bytes), words);
    CHECK(parsed.state == State::whole);
    CHECK(words == get);
  }

  TEST_CASE("a command that is cut anywhere waits for bytes that are part of it") {
    const std::string whole = command(Texts{"SET", "key", std::string(300, 'v')});
    for (size_t length = 0; length < whole.size(); ++length) {
      const Parsed parsed = parse(std::string_view(whole).substr(0, length));
      CAPTURE(length);
      CHECK(parsed.state == State::partial);
      CHECK(parsed.bytes > length);
      CHECK(parsed.bytes <= whole.size());
    }
  }

  TEST_CASE("what is no command is refused as soon as that shows, however long it claims to be") {
    for (const char* bytes : {"GET / HTTP/1.1\r\n", "*x\r\n", "*-1\r\n", "*\r\n\r\n", "*1025\r\n", "*1\r\n+PING\r\n", "*1\r\n$4194305\r\n",
                              "*1\r\n$99999999999999999999\r\n", "*1\r\n$4\r\nPINGxx", "*2\r\n$1\r\na\r\n:", "*11111111111111111111"}) {
      CAPTURE(bytes);
      const Parsed parsed = parse(bytes);
      CHECK(parsed.state == State::wrong);
      CHECK(std::string_view(parsed.reason).size() > 10);
    }
    std::string long_ones = "*5\r\n";
    for (int i = 0; i < 4; ++i) long_ones += "$1048576\r\n" + std::string(1 << 20, 'x') + "\r\n";
    CHECK(parse(long_ones + "$9\r\n").state == State::wrong);
  }

  TEST_CASE("replies in both versions of the protocol") {
    const auto write = [](Replies& out) {
      out.map(1);
      out.text("a\r\n");
      out.number(-7);
      out.null();
      out.copy("$-1\r\n");
      out.copy("$0\r\n\r\n");
      out.error("ERR 'a\r\nb'");
      out.status("OK");
    };
    CHECK(reply(2, write) == "*2\r\n$3\r\na\r\n\r\n:-7\r\n$-1\r\n$-1\r\n$0\r\n\r\n-ERR 'a  b'\r\n+OK\r\n");
    CHECK(reply(3, write) == "%1\r\n$3\r\na\r\n\r\n:-7\r\n_\r\n_\r\n$0\r\n\r\n-ERR 'a  b'\r\n+OK\r\n");
  }
}
