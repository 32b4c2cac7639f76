// test_snapshots() on a correct StateOf, and on one with a planted bug at a time.
#include <doctest/doctest.h>

#include <algorithm>
#include <map>

#include "base/text.h"
#include "testing/snapshot_test.h"

namespace paxoscope::snapshot_test_test {

enum class Bug : uint8_t {
  none,
  omits_total,
  omits_ticket,
  encodes_nothing,
  reads_less,
  entry_omits_amount,
  reads_global,
  shares_state,
  changes_omit_deletions,
  merge_adds,
  part_skips_item,
  throws,
  overdraws,
};
Bug planted = Bug::none;

/// An amount of 0 closes the account.
template <bool HasEquality>
struct Deposit {
  uint32_t account = 0, amount = 0;
};
template <class A, bool HasEquality>
void fields(A& a, Deposit<HasEquality>& deposit) {
  a(deposit.account);
  if (planted != Bug::entry_omits_amount) a(deposit.amount);
}

struct Account {
  uint32_t id = 0, balance = 0, ticket = 0;
  bool operator==(const Account&) const = default;
};
template <class A>
void fields(A& a, Account& account) {
  a(account.id, account.balance, account.ticket);
}

template <bool HasEquality>
struct Bank {
  std::vector<Account> accounts;  ///< Ascending. In changes, a balance of 0 is a deletion.
  uint32_t total = 0;             ///< Nothing else depends on it.
  uint32_t tickets = 0;
  std::shared_ptr<uint32_t> shared = std::make_shared<uint32_t>(0);

  bool operator==(const Bank& other) const requires HasEquality {
    return accounts == other.accounts && total == other.total && tickets == other.tickets;
  }
  [[nodiscard]] Account find(uint32_t id) const {
    const auto found = std::ranges::find(accounts, id, &Account::id);
    return found == accounts.end() ? Account{id} : *found;
  }
  void put(const Account& account, bool keeps_deletion = false) {
    std::erase_if(accounts, [&](const Account& other) { return other.id == account.id; });
    if (account.balance != 0 || keeps_deletion)
      accounts.insert(std::ranges::lower_bound(accounts, account.id, {}, &Account::id), account);
  }
};
template <class A, bool HasEquality>
void fields(A& a, Bank<HasEquality>& bank) {
  if (planted == Bug::encodes_nothing) return;
  a(bank.accounts, *bank.shared);
  if (planted != Bug::omits_total) a(bank.total);
  if (planted != Bug::omits_ticket && !(planted == Bug::reads_less && A::kReads)) a(bank.tickets);
}

}  // namespace paxoscope::snapshot_test_test

template <bool HasEquality>
struct paxoscope::StateOf<paxoscope::snapshot_test_test::Deposit<HasEquality>> {
  using Bug = snapshot_test_test::Bug;
  using Entry = snapshot_test_test::Deposit<HasEquality>;
  using Type = snapshot_test_test::Bank<HasEquality>;
  static constexpr bool exists = true;

  static bool has(Bug bug) { return snapshot_test_test::planted == bug; }
  static void apply(Type& bank, LogIndex, const Entry& deposit) {
    static uint32_t calls = 0;
    if (has(Bug::throws) && deposit.amount == 0) throw std::runtime_error("no such account");
    if (has(Bug::shares_state)) ++*bank.shared;
    bank.total += deposit.amount;
    const uint32_t closed = has(Bug::overdraws) ? UINT32_MAX : 0;
    bank.put({deposit.account,
              deposit.amount == 0 ? closed : bank.find(deposit.account).balance + deposit.amount,
              has(Bug::reads_global) ? ++calls : ++bank.tickets});
  }
  template <class Visit>
  static Type changes(const Type& at_end, Visit&& visit) {
    Type changed{{}, at_end.total, at_end.tickets};
    visit([&](LogIndex, const Entry& deposit) {
      changed.put(at_end.find(deposit.account), !has(Bug::changes_omit_deletions));
    });
    return changed;
  }
  static void merge(Type& into, const Type& changes) {
    for (const auto& account : changes.accounts) into.put(account);
    into.total = changes.total + (has(Bug::merge_adds) ? into.total : 0);
    into.tickets = changes.tickets;
  }
  static uint32_t items(const Type& bank) { return static_cast<uint32_t>(bank.accounts.size()); }
  static Type part(const Type& bank, uint32_t first, uint32_t count) {
    Type some{{}, bank.total, bank.tickets};
    for (uint32_t i = first; i < first + count && i < items(bank); ++i)
      if (!has(Bug::part_skips_item) || i != 2) some.put(bank.accounts[i]);
    return some;
  }
  static void add_to(const Type&, Hasher&) {}
};

namespace paxoscope::snapshot_test_test {

static_assert(detail::HasEquality<std::map<std::string, std::vector<Bank<true>>>>::value);
static_assert(!detail::HasEquality<std::map<std::string, std::vector<Bank<false>>>>::value);
static_assert(!detail::HasEquality<std::vector<std::shared_ptr<int>>>::value);

template <bool HasEquality>
TestOutcome test_bank(Bug bug) {
  planted = bug;
  return test_snapshots<Deposit<HasEquality>>(
      {.generate =
           [](Rng& random) {
             return Deposit<HasEquality>{static_cast<uint32_t>(random.below(4)),
                                         static_cast<uint32_t>(random.below(3))};
           },
       .invariant = [](const auto& bank) { return bank.find(0).balance == UINT32_MAX ? "overdrawn" : ""; },
       .label = [](const auto& deposit) { return concat("deposit ", deposit.amount); },
       .describe = [](const auto& bank) { return concat("total ", bank.total); }},
      {.seeds = 10});
}

TEST_SUITE("test_snapshots") {
  TEST_CASE("each planted bug is found, or the report warns that it could not be") {
    struct Expected {
      Bug bug;
      const char* with_equality;
      const char* without = with_equality;
    };
    for (const Expected& expected : {Expected{Bug::none, ""},
                                     {Bug::omits_total, "snapshot", ""},
                                     {Bug::omits_ticket, "snapshot"},
                                     {Bug::encodes_nothing, "snapshot", ""},
                                     {Bug::reads_less, "snapshot"},
                                     {Bug::entry_omits_amount, "encoding"},
                                     {Bug::reads_global, "determinism"},
                                     {Bug::shares_state, "copy"},
                                     {Bug::changes_omit_deletions, "delta"},
                                     {Bug::merge_adds, "delta"},
                                     {Bug::part_skips_item, "parts"},
                                     {Bug::throws, "application"},
                                     {Bug::overdraws, "invariant"}}) {
      const TestOutcome with = test_bank<true>(expected.bug), without = test_bank<false>(expected.bug);
      INFO(with.report, without.report);
      CHECK(with.check == expected.with_equality);
      CHECK(without.check == expected.without);
      CHECK(with.report.find("WARNING") == std::string::npos);
      if (without) CHECK(without.report.find("\nWARNING: the state has no operator==") != std::string::npos);
      CHECK((without.report.find("\nWARNING: no entry ever") != std::string::npos) ==
            (expected.bug == Bug::encodes_nothing));
    }
  }

  TEST_CASE("a report shows both states and the fewest entries") {
    const TestOutcome outcome = test_bank<true>(Bug::omits_total);
    INFO(outcome.report);
    CHECK(outcome.report.find("it is “total 0” instead of “total ") != std::string::npos);
    CHECK(outcome.report.find("has 1 entry.\n  index ") != std::string::npos);
  }

  TEST_CASE("only a generator is required") {
    planted = Bug::omits_total;
    using Entry = Deposit<true>;
    const auto random_entry = [](Rng& random) { return Entry{1, static_cast<uint32_t>(random.below(3))}; };
    const paxoscope::TestOutcome outcome = paxoscope::test_snapshots<Entry>({.generate = random_entry});
    CHECK(outcome.check == "snapshot");
  }

  TEST_CASE("an entry type without a StateOf is a usage error") {
    CHECK(test_snapshots<std::string>({.generate = [](Rng&) { return ""; }}).check == "usage");
  }
}

}  // namespace paxoscope::snapshot_test_test
