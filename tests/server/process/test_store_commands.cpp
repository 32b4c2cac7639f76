// The key-value store without sockets: inline commands, globs, entry versions, transactions and SCAN.
#ifdef PAXOSCOPE_SERVERS

#include <doctest/doctest.h>

#include <algorithm>
#include <map>

#include "node/socket/admission.h"
#include "node/store/command_entry.h"
#include "node/store/glob.h"
#include "node/store/inline_command.h"
#include "node/store/key_values.h"

namespace store_command_tests {

using namespace paxoscope;
using namespace paxoscope::native;
using Strings = std::vector<std::string>;
using ParseState = resp::Parsed::State;

ParseState parse_state(const std::string& bytes) {
  std::vector<std::string_view> words;
  Strings storage;
  return resp::read_request(bytes, words, storage).state;
}

Strings inline_words(const std::string& line) {
  const std::string bytes = line + "\r\n";
  std::vector<std::string_view> words;
  Strings storage;
  const resp::Parsed parsed = resp::read_request(bytes, words, storage);
  REQUIRE(parsed.state == ParseState::whole);
  REQUIRE(parsed.bytes == bytes.size());
  return {words.begin(), words.end()};
}

std::vector<std::string_view> views_of(const Strings& words) {
  return {words.begin(), words.end()};
}

/// A state machine that takes commands in inline syntax and returns RESP replies.
struct Replica {
  native::KeyValues machine;
  LogIndex index = 0;

  std::string apply(const std::string& entry) { return machine.apply(++index, {entry, 1}); }
  std::string write(const std::string& line) {
    return apply(encode_command_entry(views_of(inline_words(line))));
  }
  std::string write_version_1(const std::string& line) {
    return apply(resp::command(views_of(inline_words(line))));
  }
  std::string transaction(const Strings& lines) {
    std::string commands;
    for (const std::string& line : lines) commands += resp::command(views_of(inline_words(line)));
    return apply(encode_transaction_entry(commands));
  }
  std::string read(const std::string& line) const {
    const Strings words = inline_words(line);
    std::string reply;
    resp::Replies out(reply);
    client_command_named(words[0])->read(machine.state(), views_of(words), out);
    return reply;
  }
  std::string value(const std::string& key) const {
    const std::string* found = machine.state().values.find(key);
    return found == nullptr ? "(nil)" : *found;
  }
};

TEST_SUITE("store commands") {
  TEST_CASE("inline commands are split at blanks and support quotes") {
    CHECK(inline_words("").empty());
    CHECK(inline_words(" \t ").empty());
    CHECK(inline_words("  SET\tk  v ") == Strings{"SET", "k", "v"});
    CHECK(inline_words(R"(SET "a b" "" "\x41\n\"\\\xZ")") == Strings{"SET", "a b", "", "A\n\"\\xZ"});
    CHECK(inline_words(R"(SET 'it\'s' '\n' a"b c")") == Strings{"SET", "it's", "\\n", "ab c"});
    CHECK(inline_words(R"(SET protocol "HTTP/1.1")") == Strings{"SET", "protocol", "HTTP/1.1"});
    CHECK(parse_state("PING\n") == ParseState::whole);
    CHECK(parse_state("PING\r") == ParseState::partial);
    for (const char* bytes : {"GET \"a\r\n", "GET 'a\r\n", "GET \"a\"b\r\n", "GET \"a\\\r\n"})
      CHECK(parse_state(bytes) == ParseState::wrong);
    CHECK(parse_state(std::string(resp::kMaxInlineBytes, 'x')) == ParseState::wrong);
    std::string many = "DEL";
    for (size_t i = 0; i < resp::kMostWords; ++i) many += " k";
    CHECK(parse_state(many + "\n") == ParseState::wrong);
  }

  TEST_CASE("HTTP and TLS are protocol errors, whatever the method") {
    for (const char* bytes :
         {"GET / HTTP/1.1\r\n", "SET /x HTTP/1.1\r\n", "DEL /x http/1.0\n", "post /\r\n",
          "PRI * HTTP/2.0\r\n", "Host: a\r\n", "host:a\r\n", "Accept: */*\r\n", "\x16\x03\x01"}) {
      CAPTURE(std::string(bytes));
      CHECK(parse_state(bytes) == ParseState::wrong);
    }
  }

  TEST_CASE("glob patterns") {
    const std::pair<const char*, const char*> matching[] = {
        {"*", ""},      {"a*c", "abcbc"}, {"a?c", "abc"}, {"[ab]x", "bx"}, {"[^a]x", "bx"}, {"[c-a]", "b"},
        {"a\\*", "a*"}, {"[\\]]", "]"},   {"[ab", "b"},   {"a\\", "a\\"},  {"*a*b", "xaab"}};
    for (const auto& row : matching)
      CHECK_MESSAGE(glob_matches(row.first, row.second), std::string(row.first));
    const std::pair<const char*, const char*> different[] = {
        {"", "a"}, {"?", ""}, {"a*c", "abcb"}, {"[^a]", "a"}, {"a\\*", "ab"}, {"[]", "a"}, {"A", "a"}};
    for (const auto& row : different)
      CHECK_MESSAGE(!glob_matches(row.first, row.second), std::string(row.first));
    std::string stars;
    for (int i = 0; i < 200; ++i) stars += "a*";
    CHECK_FALSE(glob_matches(stars + "b", std::string(kMostKeyBytes, 'a')));
  }

  TEST_CASE("IFEQ compares its argument even if the key is missing") {
    Replica replica;
    for (const std::string expected : {"old", "GET", "NX", "EX", "''"})
      CHECK(replica.write("SET k v IFEQ " + expected) == "$-1\r\n");
    CHECK(replica.value("k") == "(nil)");
    CHECK(replica.write("SET k v IFEQ").starts_with("-ERR syntax error"));
    CHECK(replica.write("SET k EX NX nx GET GET") == "$-1\r\n");
    CHECK(replica.write("SET k v IFEQ EX") == "+OK\r\n");
  }

  TEST_CASE("counters accept only canonical integers") {
    Replica replica;
    for (const std::string text :
         {"007", "-0", "-01", "00", "+1", " 1", "1 ", "", "1.0", "9223372036854775808"}) {
      CAPTURE(text);
      replica.write("SET n '" + text + "'");
      CHECK(replica.write("INCR n") == "-ERR value is not an integer or out of range\r\n");
      CHECK(replica.write("DECRBY other '" + text + "'") ==
            "-ERR value is not an integer or out of range\r\n");
      CHECK(replica.value("n") == text);
    }
    CHECK(replica.write("INCRBY zero 0") == ":0\r\n");
    CHECK(replica.write("DECR zero") == ":-1\r\n");
    CHECK(replica.write("DECRBY zero -9223372036854775808") == "-ERR decrement would overflow\r\n");
  }

  TEST_CASE("version 1 entries keep their meaning") {
    Replica replica;
    replica.write("SET n 007");
    CHECK(replica.write_version_1("INCR n") == ":8\r\n");
    CHECK(replica.write_version_1("INCRBY n 002") == ":10\r\n");
    const std::string session = std::to_string(replica.index + 1);
    replica.write_version_1("SESSION");
    CHECK(replica.write_version_1("ONCE " + session + " 1 SETNX k v").starts_with("-ERR unknown command"));
    CHECK(replica.write_version_1("ONCE " + session + " 1 SET k v NX NX NX NX")
              .starts_with("-ERR wrong number"));
    CHECK(replica.write_version_1("SET k v NX NX").starts_with("-ERR syntax error"));
    CHECK(replica.value("k") == "(nil)");
    CHECK(replica.write("ONCE " + session + " 1 SETNX k v") == ":1\r\n");
    CHECK(replica.write("SETNX k w") == ":0\r\n");
    CHECK(replica.value("k") == "v");
  }

  TEST_CASE("the version 2 format is fixed, and a newer entry is not applied") {
    const std::string del = "*2\r\n$3\r\nDEL\r\n$1\r\nk\r\n";
    CHECK(encode_command_entry(views_of({"DEL", "k"})) == del + "#2\r\n");
    CHECK(encode_transaction_entry(del) == "*1\r\n$4\r\nEXEC\r\n#2\r\n" + del);
    Replica replica;
    replica.write("SET k v");
    CHECK_FALSE(replica.machine.try_apply(2, {del + "#4\r\n", 1}));
    CHECK(replica.value("k") == "v");
  }

  TEST_CASE("a transaction entry continues after a runtime error, but a malformed one does nothing") {
    Replica replica;
    CHECK(replica.transaction({"SET a x", "INCR a", "INCR b", "MGET a c"}) ==
          "*4\r\n+OK\r\n-ERR value is not an integer or out of range\r\n:1\r\n*2\r\n$1\r\nx\r\n$-1\r\n");
    for (const char* invalid : {"FLY", "GET", "PING", "SESSION"})
      CHECK(replica.transaction({"INCR b", invalid}).starts_with("-EXECABORT"));
    CHECK(replica.value("b") == "1");
  }

  TEST_CASE("a reply past the limit is an error, and the writes around it still apply") {
    Replica replica;
    replica.apply(encode_command_entry(views_of({"SET", "v", std::string(kMostValueBytes, 'x')})));
    std::string mget = "MGET";
    for (int i = 0; i < 1000; ++i) mget += " v";
    const std::string too_large = resp::error_reply(resp::kReplyTooLarge);
    CHECK(replica.read(mget) == too_large);
    Strings commands(200, "GET v");
    commands.emplace_back("INCR n");
    const std::string reply = replica.transaction(commands);
    CHECK(reply.size() <= resp::kMaxReplyBytes);
    CHECK(reply.ends_with(too_large + ":1\r\n"));
  }

  TEST_CASE("SCAN returns each stable key once, while keys change and replicas take turns") {
    Replica replicas[2];
    for (int i = 0; i < 300; ++i) {
      replicas[0].write("SET stable" + std::to_string(i) + " 0");
      replicas[1].write("SET stable" + std::to_string(299 - i) + " 0");
    }
    std::map<std::string, int> seen;
    uint64_t cursor = 0;
    int step = 0;
    do {
      Replica& replica = replicas[++step % 2];
      cursor = replica.machine.state().values.scan(cursor, 7, [&](const std::string& key) { ++seen[key]; });
      const std::unique_ptr<Parts> snapshot = replica.machine.snapshot();
      for (int i = 0; i < 10; ++i) {
        replica.write("INCR stable" + std::to_string((step * 10 + i) % 300));
        replica.write("SET new" + std::to_string(step * 10 + i) + " 0");
      }
      replica.write("DEL new" + std::to_string(step * 10));
    } while (cursor != 0);
    for (int i = 0; i < 300; ++i) CHECK(seen["stable" + std::to_string(i)] == 1);
    CHECK(replicas[0].read("KEYS new20") == "*0\r\n");
    CHECK(replicas[0].read("SCAN 0 MATCH stable7 COUNT 100000") ==
          "*2\r\n$1\r\n0\r\n*1\r\n$7\r\nstable7\r\n");
    CHECK(replicas[0].read("SCAN 0 TYPE list") == "*2\r\n$1\r\n0\r\n*0\r\n");
    for (const char* invalid :
         {"SCAN x", "SCAN 0 COUNT 0", "SCAN 0 COUNT x", "SCAN 0 MATCH", "SCAN 0 MATCHES *"})
      CHECK(replicas[0].read(invalid).starts_with("-ERR "));
  }

  TEST_CASE("connection limits leave file descriptors for the server itself") {
    for (const size_t descriptors : {size_t{64}, size_t{256}, size_t{1024}, kWantedDescriptors}) {
      const ConnectionLimits limits = divide_descriptors(descriptors);
      CHECK(limits.clients + limits.http + limits.peers + std::min<size_t>(descriptors / 2, 64) <=
            descriptors);
    }
    CHECK(divide_descriptors(kWantedDescriptors).clients == ConnectionLimits{}.clients);
  }
}

}  // namespace store_command_tests

#endif
