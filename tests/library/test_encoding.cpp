// The encoding of maps, sets and optionals.
#include <doctest/doctest.h>

#include <map>
#include <optional>
#include <set>
#include <unordered_map>
#include <unordered_set>

#include "library/encoding.h"
#include "node/storage_file/storage_prelude.h"
#include "raft/log/storage.h"
#include "replica/changes.h"

namespace test_library::encoding {

using namespace paxoscope;
using namespace std::string_literals;

struct Account {
  std::optional<std::string> owner = "nobody";
  std::set<int32_t> cards = {1};
  std::unordered_map<std::string, std::map<uint8_t, std::optional<std::unordered_set<uint64_t>>>> nested;
  std::vector<bool> flags;
  bool operator==(const Account&) const = default;
};
template <class A>
void fields(A& a, Account& m) {
  a(m.owner, m.cards, m.nested, m.flags);
}

/// An application had to encode its optionals itself before the codec did.
enum class Colour : uint8_t { none, red };
template <class A>
void fields(A& a, std::optional<Colour>& m) {
  Colour colour = m.value_or(Colour::none);
  a(colour);
  if constexpr (A::kReads) m = colour == Colour::none ? std::nullopt : std::optional(colour);
}

Account full_account() {
  return {"Ada", {-1, 4}, {{"a", {{1, std::nullopt}, {2, {{7, 300, 9}}}}}, {"", {}}}, {true, false}};
}

static_assert(native::is_encodable<std::map<std::string, std::optional<std::set<int>>>>());
static_assert(native::is_encodable<std::vector<bool>>());
static_assert(!native::is_encodable<std::map<std::string, std::variant<int, double>>>());
static_assert(!native::is_encodable<std::multiset<int>>());
static_assert(!native::is_encodable<std::set<std::shared_ptr<int>>>());

TEST_SUITE("library") {
  TEST_CASE("RaftValues keep their lease promise, and without one they have the bytes of earlier releases") {
    raft::RaftValues values{.term = 3, .vote = 2, .commit = 9, .incarnation = 4, .initial = nullptr};
    const std::string released = to_bytes(values.term) + to_bytes(values.vote) + to_bytes(values.commit) +
                                 to_bytes(values.incarnation) + to_bytes(values.initial);
    CHECK(to_bytes(values) == released);
    CHECK(from_bytes<raft::RaftValues>(released).value().vote == 2);
    values.lease_promise_ticks = 100;
    const raft::RaftValues decoded = from_bytes<raft::RaftValues>(to_bytes(values)).value();
    CHECK(decoded.lease_promise_ticks == 100);
    CHECK(decoded.vote == 2);
    CHECK(decoded.incarnation == 4);
  }

  TEST_CASE("nested maps, sets and optionals replace a struct's defaults") {
    for (const Account& account : {full_account(), Account{std::nullopt, {}, {}, {}}}) {
      CHECK(from_bytes<Account>(to_bytes(account)).value() == account);
      Account changed;
      const std::string changes = ChangeWriter(changed, account).take();
      ChangeReader(changes).value(changed);
      CHECK(changed == account);
    }
  }

  TEST_CASE("maps, sets and optionals have fixed bytes") {
    CHECK(to_bytes(std::optional<uint8_t>()) == "\0"s);
    CHECK(to_bytes(std::optional<uint8_t>(7)) == "\1\7"s);
    CHECK(to_bytes(std::map<uint8_t, std::string>{{2, "x"}, {1, ""}}) == "\2\0\0\0\1\0\0\0\0\2\1\0\0\0x"s);
    CHECK(to_bytes(std::set<uint16_t>{256, 1}) == "\2\0\0\0\1\0\0\1"s);
    CHECK(to_bytes(std::unordered_set<uint16_t>{256, 1, 255}) == "\3\0\0\0\0\1\1\0\xff\0"s);
  }

  TEST_CASE("a hash table's bytes and hash do not depend on its history") {
    std::unordered_map<uint32_t, uint32_t> up, down(4'096);
    for (uint32_t i = 0; i < 500; ++i) up[i * 37] = i;
    for (uint32_t i = 500; i-- > 0;) down[i * 37] = i;
    CHECK(to_bytes(up) == to_bytes(down));
    Hasher first, second;
    HashWriter(first).value(up);
    HashWriter(second).value(down);
    CHECK(first.value() == second.value());
    CHECK(from_bytes<std::map<uint32_t, uint32_t>>(to_bytes(up)).value() == std::map(up.begin(), up.end()));
  }

  TEST_CASE("an application's own fields function for a standard type keeps its bytes") {
    CHECK(to_bytes(std::optional(Colour::red)) == "\1");
    CHECK(from_bytes<std::optional<Colour>>("\1").value() == Colour::red);
  }

  TEST_CASE("truncated bytes, duplicate keys, bad flags and huge counts are refused") {
    const std::string bytes = to_bytes(full_account());
    for (size_t size = 0; size < bytes.size(); ++size) CHECK(!from_bytes<Account>(bytes.substr(0, size)));
    CHECK(!from_bytes<std::optional<uint8_t>>("\2"));
    CHECK(!from_bytes<std::optional<uint8_t>>("\2\7"));
    for (const std::string& damaged : {"\2\0\0\0\1\7\1\7"s, "\xff\xff\xff\xff\1\7"s}) {
      CHECK(!from_bytes<std::set<uint16_t>>(damaged));
      CHECK(!from_bytes<std::unordered_set<uint16_t>>(damaged));
      CHECK(!from_bytes<std::map<uint8_t, uint8_t>>(damaged));
      CHECK(!from_bytes<std::unordered_map<uint8_t, uint8_t>>(damaged));
    }
  }
}

}  // namespace test_library::encoding
