// test_state_machine() on an application with one planted bug at a time.
#include <doctest/doctest.h>
#include <fcntl.h>
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

#include <chrono>
#include <condition_variable>
#include <csignal>
#include <ctime>
#include <future>
#include <map>
#include <mutex>
#include <semaphore>
#include <set>
#include <shared_mutex>
#include <stdexcept>
#include <thread>

#include "base/text.h"
#include "testing/simulation/application_case.h"
#include "testing/simulation/wall_clock.h"
#include "testing/state_machine_test.h"
#include "tests/files.h"

namespace paxoscope::application_test {

struct Transfer {
  uint32_t account = 0;
  uint32_t amount = 0;  ///< 0 closes the account.
};
template <class A>
void fields(A& a, Transfer& m) {
  a(m.account, m.amount);
}

enum class Bug : uint8_t {
  none,
  reorders_snapshot,  // This one is harmless.
  stores_seconds,
  stores_hours,
  answers_with_date,
  compares_deadline,
  expires_by_steady_clock,
  omits_member,
  snapshot_changes,
  restore_merges,
  throws,
  overdraws,
};

class Bank : public StateMachine<Transfer> {
 public:
  explicit Bank(Bug bug) : bug_(bug), reverses_(bug == Bug::reorders_snapshot && ++instances % 2 == 0) {}

  [[nodiscard]] bool is_well_formed(const Transfer& transfer) const override { return transfer.amount != 7; }
  std::string apply(LogIndex /*position*/, const Transfer& transfer) override {
    if (bug_ == Bug::throws && balances_.size() == 3) throw std::out_of_range("no room");
    if (bug_ == Bug::compares_deadline && std::time(nullptr) > transfer.amount) return "too late";
    if (bug_ == Bug::expires_by_steady_clock &&
        std::chrono::steady_clock::now() - created_ > std::chrono::hours(1))
      return "expired";
    if (transfer.amount == 0) {
      balances_.erase(transfer.account);
      return concat("closed ", ++closed_);
    }
    uint32_t& balance = balances_[transfer.account];
    balance =
        bug_ == Bug::overdraws ? balance + transfer.amount : std::min(balance + transfer.amount, kLimit);
    if (bug_ == Bug::stores_seconds) stamp_ = static_cast<uint64_t>(std::time(nullptr));
    if (timespec now{}; bug_ == Bug::stores_hours && std::timespec_get(&now, TIME_UTC) != 0)
      stamp_ = static_cast<uint64_t>(now.tv_sec / 3'600);
    const auto day = std::chrono::floor<std::chrono::days>(std::chrono::system_clock::now());
    return concat(balance, bug_ == Bug::answers_with_date ? day.time_since_epoch().count() : 0);
  }
  std::unique_ptr<Parts> snapshot() override {
    struct Late final : Parts {
      explicit Late(const Bank& late) : bank(late) {}
      std::string next() override { return std::exchange(is_read, true) ? "" : to_bytes(bank.rows()); }
      const Bank& bank;
      bool is_read = false;
    };
    return bug_ == Bug::snapshot_changes ? std::make_unique<Late>(*this) : parts_of(rows());
  }
  Result<void> restore(Parts& parts) override {
    std::vector<Transfer> saved;
    if (!read_parts(parts, saved) || saved.empty()) return fail("not a bank");
    if (bug_ != Bug::restore_merges) balances_.clear();
    closed_ = saved.back().account;
    stamp_ = saved.back().amount;
    saved.pop_back();
    for (const Transfer& row : saved) balances_[row.account] = row.amount;
    return {};
  }

  [[nodiscard]] std::string check() const {
    for (const auto& [account, balance] : balances_)
      if (balance > kLimit) return concat("account ", account, " is over the limit");
    return "";
  }

 protected:
  [[nodiscard]] std::vector<Transfer> rows() const {
    std::vector<Transfer> all;
    all.reserve(balances_.size() + 1);
    for (const auto& [account, balance] : balances_) all.push_back({account, balance});
    if (reverses_) std::reverse(all.begin(), all.end());
    all.push_back({bug_ == Bug::omits_member ? 0 : closed_, static_cast<uint32_t>(stamp_)});
    return all;
  }

  static constexpr uint32_t kLimit = 20;
  static inline uint32_t instances = 0;
  Bug bug_;
  bool reverses_;
  std::map<uint32_t, uint32_t> balances_;
  uint32_t closed_ = 0;
  uint64_t stamp_ = 0;
  std::chrono::steady_clock::time_point created_ = std::chrono::steady_clock::now();
};

/// Its snapshots have different bytes on each instance, so only operator== can compare them.
class SaltedBank final : public Bank {
 public:
  SaltedBank() : Bank(Bug::none) { stamp_ = ++instances; }
  bool operator==(const SaltedBank& other) const {
    return balances_ == other.balances_ && closed_ == other.closed_;
  }
};

/// Its snapshot omits a member on which no answer depends.
struct Tally final : StateMachine<Transfer> {
  std::string apply(LogIndex /*position*/, const Transfer& transfer) override {
    total += transfer.amount;
    return "";
  }
  std::unique_ptr<Parts> snapshot() override { return parts_of(Transfer()); }
  Result<void> restore(Parts& /*parts*/) override { return {}; }
  bool operator==(const Tally&) const = default;

  uint32_t total = 0;
};
static_assert(!std::equality_comparable<Bank>);

/// Nothing that the test can see of it ever changes.
struct BlindTally : StateMachine<Transfer> {
  std::string apply(LogIndex /*position*/, const Transfer& /*transfer*/) override { return "ok"; }
  std::unique_ptr<Parts> snapshot() override { return parts_of(Transfer()); }
  Result<void> restore(Parts& /*parts*/) override { return {}; }
};

struct AlwaysEqualTally final : BlindTally {
  bool operator==(const AlwaysEqualTally& /*other*/) const { return true; }
};

struct AbortingTally final : BlindTally {
  std::string apply(LogIndex /*position*/, const Transfer& /*transfer*/) override { std::abort(); }
};

/// Its snapshot omits the total, which only a description shows.
struct HiddenTally final : BlindTally {
  std::string apply(LogIndex /*position*/, const Transfer& transfer) override {
    total += reads_clock ? static_cast<uint64_t>(std::time(nullptr)) : transfer.amount;
    return "ok";
  }
  uint64_t total = 0;
  bool reads_clock = false;
};

/// Its second answer after a restore is wrong, so only a server's own restore shows the bug.
struct Echo final : StateMachine<Transfer> {
  std::string apply(LogIndex /*position*/, const Transfer& transfer) override {
    amounts.push_back(transfer.amount);
    ++since_restore;
    return concat(since_restore == 2 && was_restored ? 0 : amounts.size());
  }
  std::unique_ptr<Parts> snapshot() override { return parts_of(amounts); }
  Result<void> restore(Parts& parts) override {
    was_restored = true;
    since_restore = 0;
    return read_parts(parts, amounts) ? Result<void>() : fail("no amounts");
  }
  std::vector<uint32_t> amounts;
  uint32_t since_restore = 0;
  bool was_restored = false;
};

/// It has an index that the snapshot need not save, because restore() derives it.
struct Accounts final : StateMachine<Transfer> {
  std::string apply(LogIndex /*position*/, const Transfer& transfer) override {
    for (std::set<uint32_t>* accounts : {&open, &index}) {
      accounts->erase(transfer.account);
      if (transfer.amount != 0) accounts->insert(transfer.account);
    }
    if (reads_clock) stamp = std::time(nullptr);
    return "";
  }
  std::unique_ptr<Parts> snapshot() override { return parts_of(std::vector(open.begin(), open.end())); }
  Result<void> restore(Parts& parts) override {
    std::vector<uint32_t> all;
    if (!read_parts(parts, all)) return fail("no accounts");
    open = {all.begin(), all.end()};
    if (!keeps_index) index.clear();
    index.insert(all.begin(), all.end());
    return {};
  }
  bool operator==(const Accounts&) const = default;

  bool keeps_index = false, reads_clock = false;
  std::set<uint32_t> open, index;
  time_t stamp = 0;
};

Transfer random_transfer(Rng& random) {
  const auto account = static_cast<uint32_t>(random.below(4));
  return {account, static_cast<uint32_t>(random.below(9))};
}

TestOutcome test_bank(Bug bug, const StateMachineTestOptions& options) {
  return test_state_machine<Bank>(
      {.generate = random_transfer,
       .invariant = &Bank::check,
       .label = [](const Transfer& m) { return concat(m.amount, " to ", m.account); },
       .create = [bug] { return std::make_unique<Bank>(bug); }},
      options);
}

TEST_SUITE("test_state_machine") {
  TEST_CASE("equal states are no alarm, whatever the order or the bytes of their snapshots") {
    const StateMachineTestOptions options{.seeds = 12, .directory = ""};
    for (const TestOutcome& outcome :
         {test_bank(Bug::reorders_snapshot, options),
          test_state_machine<SaltedBank>({random_transfer}, options),
          test_bank(Bug::none, {.seeds = 3, .protocol = "multipaxos", .directory = ""})})
      CHECK_MESSAGE(outcome.check.empty(), outcome.report);
  }

  TEST_CASE("each planted bug is named, shrunk, repeated from its seed and recorded") {
    struct Expected {
      Bug bug;
      const char* check;
      const char* words;
    };
    const Expected cases[] = {
#ifdef __linux__
        {Bug::stores_seconds, "agreement", "have different states after"},
        {Bug::stores_hours, "agreement", "have different states after"},
        {Bug::answers_with_date, "agreement", "answered"},
        {Bug::compares_deadline, "agreement", "“too late”"},
        {Bug::expires_by_steady_clock, "agreement", "“expired”"},
#endif
        {Bug::omits_member, "snapshot", "answered “closed 1” instead of “closed 2”"},
        {Bug::snapshot_changes, "snapshot", "it had changed"},
        {Bug::restore_merges, "snapshot", "did not replace it"},
        {Bug::throws, "application", "apply() threw an exception: no room"},
        {Bug::overdraws, "invariant", "is over the limit"}};
    for (const Expected& expected : cases) {
      const test::Scratch scratch;
      const TestOutcome outcome = test_bank(expected.bug, {.directory = scratch.file("failures")});
      INFO(outcome.report);
      CHECK(outcome.check == expected.check);
      CHECK(outcome.report.find(expected.words) != std::string::npos);
      CHECK(outcome.report.find(", 0 faults and 0 operator tasks") != std::string::npos);
      CHECK(outcome.report.find(concat("index ", outcome.index, ": ")) != std::string::npos);
      CHECK(read_file(outcome.recording).find(R"("k":"story")") != std::string::npos);
      CHECK(test_bank(expected.bug, {1, outcome.seed, "", scratch.file("failures")}).report ==
            outcome.report);
    }
  }

  TEST_CASE("a defaulted operator== finds a member that the snapshot omits") {
    CHECK(test_state_machine<Tally>({random_transfer}, {.seeds = 2, .directory = ""}).check == "snapshot");
  }

  TEST_CASE("operator== finds what restore() keeps, and tells a clock from a faulty snapshot") {
    const auto test_accounts = [](bool keeps_index, bool reads_clock) {
      const auto create = [=] {
        auto accounts = std::make_unique<Accounts>();
        accounts->keeps_index = keeps_index;
        accounts->reads_clock = reads_clock;
        return accounts;
      };
      return test_state_machine<Accounts>({.generate = random_transfer, .create = create},
                                          {.seeds = 4, .directory = ""});
    };
    CHECK(test_accounts(false, false)
              .report.ends_with("the snapshots and operator==.\nNot tested: a member that the entry's "
                                "`fields` omits, because the entry has no operator==.\n"));
    CHECK(test_accounts(true, false).check == "snapshot");
    CHECK(test_accounts(false, true).check == "determinism");
  }

  TEST_CASE("a passing report warns if no state could be compared") {
    const StateMachineTestOptions options{.seeds = 2, .directory = ""};
    CHECK(test_state_machine<BlindTally>({random_transfer}, options)
              .report.find("WARNING: neither a reply nor") != std::string::npos);
    CHECK(test_state_machine<AlwaysEqualTally>({random_transfer}, options)
              .report.find("that operator== compares it") != std::string::npos);
    CHECK(test_bank(Bug::none, options).report.find("WARNING") == std::string::npos);
  }

  TEST_CASE("a description shows the difference, and tells a clock from a faulty snapshot") {
    const test::Scratch scratch;
    const auto test_tally = [&](bool reads_clock) {
      const auto create = [=] {
        auto tally = std::make_unique<HiddenTally>();
        tally->reads_clock = reads_clock;
        return tally;
      };
      const auto describe = [](const HiddenTally& tally) {
        return StateDescription{{"total", concat(tally.total)}, {"same", "1"}};
      };
      return test_state_machine<HiddenTally>({.generate =
                                                  [](Rng&) {
                                                    return Transfer{0, 5};
                                                  },
                                              .create = create,
                                              .describe = describe},
                                             {.directory = scratch.file("failures")});
    };
    const TestOutcome omitted = test_tally(false);
    INFO(omitted.report);
    CHECK(omitted.check == "snapshot");
    CHECK(omitted.report.find(
              "\n  “total” is “5” in the original, but “0” in the restored copy.\nsnapshot()") !=
          std::string::npos);
    CHECK(std::filesystem::status(omitted.recording).permissions() ==
          (std::filesystem::perms::owner_read | std::filesystem::perms::owner_write));
    const std::string recording = read_file(omitted.recording);
    CHECK(recording.find(R"("fields":{"App: total":"10"})") != std::string::npos);
    CHECK(recording.find(R"("fields":{"Copy: total":"0"})") != std::string::npos);
    CHECK(recording.find(R"("states":[["","Original","Restored copy"],["total","5","0"],)"
                         R"(["same","1","1"]])") != std::string::npos);
#ifdef __linux__
    const TestOutcome clocked = test_tally(true);
    INFO(clocked.report);
    CHECK(clocked.check == "agreement");
    CHECK(clocked.report.find("” at server ") != std::string::npos);
    CHECK(read_file(clocked.recording).find(R"("states":[["","At server )") != std::string::npos);
    CHECK(clocked.report.find("Look for a clock") != std::string::npos);
#endif
  }

  TEST_CASE("a difference names missing rows, the place in a long value and the number of further rows") {
    StateDescription one = {{"a", std::string(200, 'x') + "1"}}, other = {{"a", std::string(200, 'x') + "2"}};
    for (const char* name : {"b", "c", "d", "e", "f", "g", "h"}) one[name] = "";
    const simulation::StatePair states{{"here", {.rows = one}}, {"there", {.rows = other}}};
    const std::vector<std::string> lines = simulation::state_difference(states);
    REQUIRE(lines.size() == 7);
    CHECK(lines[0].ends_with("xx2” there."));
    CHECK(lines[1] == "“b” is “” here, but missing there.");
    CHECK(lines[6] == "2 more rows differ.");
    CHECK(simulation::state_table(states).at(2) == std::array<std::string, 3>{"b", "", "(missing)"});
  }

  TEST_CASE("the restore that is to blame is a step of the failure's story, named as in the report") {
    const test::Scratch scratch;
    const TestOutcome outcome =
        test_state_machine<Echo>({random_transfer}, {.directory = scratch.file("failures")});
    INFO(outcome.report);
    REQUIRE(outcome.check == "snapshot");
    const size_t begin = outcome.report.find("a snapshot of the state after");
    REQUIRE(begin != std::string::npos);
    const std::string snapshot = outcome.report.substr(begin, outcome.report.find('.', begin) - begin);
    const std::string recording = read_file(outcome.recording);
    const size_t step = recording.rfind(" restores " + snapshot);
    REQUIRE(step != std::string::npos);
    CHECK(recording.rfind(R"("k":"story")", step) > recording.rfind('\n', step));
  }

  TEST_CASE("every kind of timed wait returns under the simulated clock") {
    using std::chrono::steady_clock, std::chrono::system_clock;
    constexpr std::chrono::milliseconds kWait(1);
    std::mutex mutex;
    std::condition_variable never_notified;
    std::timed_mutex held;
    std::shared_timed_mutex shared;
    std::counting_semaphore<> empty(0);
    std::promise<void> locked, finished;
    std::future<void> holder = std::async(std::launch::async, [&] {
      const std::scoped_lock both(held, shared);
      locked.set_value();
      finished.get_future().wait();
    });
    locked.get_future().wait();
    constexpr int64_t kYear2100Us = 4'102'444'800'000'000;
    const simulation::SimulatedWallClock clock(kYear2100Us);
    std::unique_lock lock(mutex);
    CHECK_FALSE(never_notified.wait_for(lock, kWait, [] { return false; }));
    CHECK_FALSE(never_notified.wait_until(lock, system_clock::now() + kWait, [] { return false; }));
    CHECK_FALSE(held.try_lock_for(kWait));
    CHECK_FALSE(held.try_lock_until(system_clock::now() + kWait));
    CHECK_FALSE(shared.try_lock_for(kWait));
    CHECK_FALSE(shared.try_lock_shared_until(system_clock::now() + kWait));
    CHECK_FALSE(empty.try_acquire_for(kWait));
    CHECK(holder.wait_for(kWait) == std::future_status::timeout);
    std::this_thread::sleep_until(system_clock::now() + kWait);
    finished.set_value();
    CHECK(holder.wait_for(std::chrono::hours(1)) == std::future_status::ready);

    const simulation::SimulatedWallClock stopped(kYear2100Us);
    for (const auto end = steady_clock::now() + kWait; steady_clock::now() < end;) std::this_thread::yield();
  }

  TEST_CASE("two failures of one check and seed get two files") {
    const test::Scratch scratch;
    const StateMachineTestOptions options{.directory = scratch.file("failures")};
    const TestOutcome first = test_bank(Bug::omits_member, options),
                      second = test_bank(Bug::snapshot_changes, options);
    REQUIRE(first.seed == second.seed);
    CHECK(read_file(first.recording) != read_file(second.recording));
  }

  TEST_CASE("a crash in the application's code prints its seed") {
    StateMachineTest<AbortingTally> crashing{random_transfer};
    int signal = SIGABRT;
    SUBCASE("in apply") {}
    SUBCASE("a stack overflow in generate") {
      signal = SIGSEGV;
      crashing.generate = [&crashing](Rng& random) {
        Transfer transfer = crashing.generate(random);
        ++transfer.amount;
        return transfer;
      };
    }
    const test::Scratch scratch;
    const pid_t child = fork();
    if (child == 0) {
      const rlimit no_core_dump = {};
      setrlimit(RLIMIT_CORE, &no_core_dump);
      (void)std::signal(signal, SIG_DFL);
      stack_t no_stack = {};  // doctest has installed one.
      no_stack.ss_flags = SS_DISABLE;
      sigaltstack(&no_stack, nullptr);
      dup2(creat(scratch.file("errors").c_str(), S_IRUSR | S_IWUSR), STDERR_FILENO);
      _exit(test_state_machine(crashing, {.first_seed = 7}) ? 0 : 1);
    }
    int status = 0;
    REQUIRE(waitpid(child, &status, 0) == child);
    CHECK((WIFSIGNALED(status) && WTERMSIG(status) == signal));
    CHECK(read_file(scratch.file("errors")).find("{.seeds = 1, .first_seed = 7}") != std::string::npos);
  }

  TEST_CASE("the real clock applies outside the state machine") {
    const auto before = std::chrono::system_clock::now();
    CHECK(test_bank(Bug::none, {.seeds = 1, .directory = ""}).check == "");
    CHECK(std::chrono::abs(std::chrono::system_clock::now() - before) < std::chrono::hours(12));
  }

  TEST_CASE("a test that could not test anything says so") {
    CHECK(test_bank(Bug::none, {.seeds = 0}).check == "usage");
    CHECK(test_bank(Bug::none, {.protocol = "register"}).report.find("omnipaxos") != std::string::npos);
    CHECK(test_state_machine<Bank>({random_transfer}).check == "usage");
    CHECK(test_state_machine<SaltedBank>({[](Rng&) {
                                           return Transfer{0, 7};
                                         }},
                                         {.seeds = 1})
              .check == "usage");
  }

  // A correct library never gives these, so the ledger gets them directly.
  TEST_CASE("the ledger finds a repeated, a skipped, a refused and a misreported entry") {
    using simulation::Check;
    const detail::TestedApplication application;
    const std::vector<detail::GeneratedEntry> entries = {{"", "a", true}, {"", "b", true}, {"", "c", true}};
    const auto check_of = [](const std::optional<simulation::Finding>& finding) {
      return finding ? std::optional(finding->check) : std::nullopt;
    };
    simulation::Ledger ledger(application, entries);
    CHECK(check_of(ledger.acknowledge(0, "yes")) == Check::lost_write);
    CHECK(!ledger.add(3, {.server = 1, .entry = 0, .answer = "yes"}));
    CHECK(!ledger.acknowledge(0, "yes"));
    CHECK(check_of(ledger.acknowledge(0, "no")) == Check::reply);
    CHECK(check_of(ledger.refuse(0)) == Check::no_effect);
    CHECK(check_of(ledger.add(3, {.server = 2, .entry = 1})) == Check::agreement);
    CHECK(check_of(ledger.add(4, {.server = 2, .entry = 1})) == Check::lost_write);
    CHECK(!ledger.refuse(2));
    CHECK(check_of(ledger.add(4, {.server = 1, .entry = 2, .previous = 3})) == Check::no_effect);
    CHECK(check_of(ledger.add(5, {.server = 1, .entry = 0, .previous = 4})) == Check::exactly_once);
  }
}

}  // namespace paxoscope::application_test
