// Solve's answers about a history agree with the definitions of the three consistency models.
#include <doctest/doctest.h>

#include <algorithm>
#include <array>
#include <bit>

#include "base/rng.h"
#include "base/text.h"
#include "solve/solve.h"
#include "tests/effort.h"

namespace paxoscope::test::solve_history_test {

using solve::Answer;
using solve::Topic;

struct Operation {
  uint64_t process = 0;
  bool is_write = false;
  uint64_t variable = 0;
  uint64_t value = 0;
  uint64_t start = 0;
  uint64_t end = 0;
};
/// By process, and then in program order.
using Operations = std::vector<Operation>;
/// For each operation, a mask of those that must precede it.
using Precedence = std::vector<uint64_t>;
using Memory = std::array<uint64_t, 3>;

uint64_t bit(size_t index) {
  return uint64_t{1} << index;
}

solve::Solution solved(const std::string& text) {
  const auto solution = solve::solve_history({solve::QuestionKind::history, text}, solve::Depth::answers);
  REQUIRE_MESSAGE(solution, text, " gives ", solution.error().text);
  return *solution;
}

Precedence given_order(const Operations& all, bool has_real_time) {
  Precedence before(all.size());
  for (size_t b = 0; b < all.size(); ++b)
    for (size_t a = 0; a < all.size(); ++a)
      if ((all[a].process == all[b].process && a < b) || (has_real_time && all[a].end <= all[b].start))
        before[b] |= bit(a);
  return before;
}

void close(Precedence& before) {
  for (size_t middle = 0; middle < before.size(); ++middle)
    for (uint64_t& earlier : before)
      if ((earlier & bit(middle)) != 0) earlier |= before[middle];
}

/// Tries every order of the operations in `left`.
bool has_order(const Operations& all, const Precedence& before, uint64_t left, Memory memory = {}) {
  for (size_t i = 0; i < all.size(); ++i) {
    const Operation& next = all[i];
    if ((left & bit(i)) == 0 || (before[i] & left) != 0) continue;
    if (!next.is_write && memory[next.variable] != next.value) continue;
    Memory after = memory;
    after[next.variable] = next.value;
    if (has_order(all, before, left & ~bit(i), after)) return true;
  }
  return left == 0;
}

bool could_see(const Operation& read, const Operation& write) {
  return !read.is_write && write.is_write && write.variable == read.variable && write.value == read.value;
}

/// Tries every source for each read from `at` on, and then every order for each process. In `tagged`, a value
/// identifies its write.
bool is_causal(const Operations& all, Operations& tagged, Precedence before, size_t at = 0) {
  if (at < all.size()) {
    tagged[at].value = all[at].is_write ? at + 1 : 0;
    if ((all[at].is_write || all[at].value == 0) && is_causal(all, tagged, before, at + 1)) return true;
    for (size_t source = 0; source < all.size(); ++source) {
      if (!could_see(all[at], all[source])) continue;
      Precedence with_source = before;
      with_source[at] |= bit(source);
      tagged[at].value = source + 1;
      if (is_causal(all, tagged, with_source, at + 1)) return true;
    }
    return false;
  }
  close(before);
  for (const Operation& viewer : all) {
    uint64_t visible = 0;
    for (size_t i = 0; i < all.size(); ++i)
      if (all[i].is_write || all[i].process == viewer.process) visible |= bit(i);
    if (!has_order(tagged, before, visible)) return false;
  }
  return true;
}

bool holds(const Operations& all, Topic model, uint64_t kept = UINT64_MAX) {
  Operations part;
  for (size_t i = 0; i < all.size(); ++i)
    if ((kept & bit(i)) != 0) part.push_back(all[i]);
  const Precedence before = given_order(part, model == Topic::linearizable);
  Operations tagged = part;
  return model == Topic::causal ? is_causal(part, tagged, before)
                                : has_order(part, before, bit(part.size()) - 1);
}

/// Returns whether `kept` has every write that its reads could have seen.
bool is_closed(const Operations& all, uint64_t kept) {
  for (size_t read = 0; read < all.size(); ++read)
    for (size_t write = 0; write < all.size(); ++write)
      if ((kept & bit(read)) != 0 && (kept & bit(write)) == 0 && could_see(all[read], all[write]))
        return false;
  return true;
}

bool is_valid_order(const Operations& all, const std::vector<uint32_t>& order, Precedence before,
                    uint64_t members) {
  uint64_t placed = 0;
  for (const uint32_t index : order) {
    before[index] |= placed;
    placed |= bit(index);
  }
  return placed == members && has_order(all, before, members);
}

/// An arrow is forced if it is given, or if a read, its sources and one more write have no valid order
/// against it. What is known about those grows in rounds, and only for as long as it has no cycle.
Precedence forced_order(const Operations& all, Topic model, uint64_t kept, uint64_t viewer,
                        bool orders_writes) {
  Precedence known = given_order(all, model == Topic::linearizable);
  for (size_t i = 0; i < all.size(); ++i) {
    std::vector<size_t> sources;
    for (size_t write = 0; write < all.size(); ++write)
      if (could_see(all[i], all[write])) sources.push_back(write);
    if (sources.size() == 1 && all[i].value != 0) known[i] |= bit(sources[0]);
    known[i] = (kept & bit(i)) != 0 ? known[i] & kept : 0;
  }
  for (Precedence previous; previous != known;) {
    close(known);
    previous = known;
    for (size_t i = 0; i < all.size(); ++i)
      if ((known[i] & bit(i)) != 0) return known;
    for (size_t read = 0; read < all.size(); ++read) {
      if (all[read].is_write || (kept & bit(read)) == 0 ||
          (model == Topic::causal && all[read].process != viewer))
        continue;
      for (size_t rival = 0; rival < all.size(); ++rival) {
        if (!all[rival].is_write || (kept & bit(rival)) == 0) continue;
        uint64_t few = bit(read) | bit(rival);
        for (size_t write = 0; write < all.size(); ++write)
          few |= could_see(all[read], all[write]) ? bit(write) : 0;
        for (size_t other = 0; other < all.size(); ++other) {
          if ((few & bit(other)) == 0 || other == rival ||
              (other != read && (!orders_writes || std::popcount(few) != 3)))
            continue;
          const size_t from = other == read ? read : rival, to = other == read ? rival : other;
          Precedence reversed = previous;
          reversed[from] |= bit(to);
          if (!has_order(all, reversed, few)) known[to] |= bit(from);
        }
      }
    }
  }
  return known;
}

void check_conflict(const Operations& all, Topic model, const Answer& answer) {
  uint64_t marked = 0;
  for (const solve::ItemMark& mark : answer.evidence.marks) marked |= bit(mark.item);
  REQUIRE(is_closed(all, marked));
  REQUIRE(!holds(all, model, marked));
  for (size_t i = 0; i < all.size(); ++i)
    if ((marked & bit(i)) != 0 && is_closed(all, marked & ~bit(i)))
      REQUIRE(holds(all, model, marked & ~bit(i)));
  const std::vector<solve::DiagramArrow>& arrows = answer.evidence.arrows;
  bool is_forced = arrows.empty();
  for (uint64_t attempt = 0; attempt < 8 && !is_forced; ++attempt) {
    const Precedence forced = forced_order(all, model, marked, attempt / 2, attempt % 2 == 1);
    is_forced = std::all_of(arrows.begin(), arrows.end(),
                            [&](const auto& arrow) { return (forced[arrow.to] & bit(arrow.from)) != 0; });
  }
  REQUIRE(is_forced);
  for (size_t i = 0; i < arrows.size(); ++i) {
    REQUIRE(arrows[i].to == arrows[(i + 1) % arrows.size()].from);
    REQUIRE(arrows[i].label.size() <= 28);
  }
}

/// Most reads return a value that is written, and half of the histories never repeat a value.
Operations random_history(Rng& rng, uint64_t size, uint64_t processes) {
  Operations all(size);
  const uint64_t variables = 1 + rng.below(5) / 2, values = rng.below(2) == 0 ? 0 : 3;
  for (uint64_t i = 0; i < size; ++i) {
    const uint64_t process = i * processes / size;
    const uint64_t start =
        i > 0 && all[i - 1].process == process ? all[i - 1].end + rng.below(3) : rng.below(6);
    all[i] = {process, rng.below(2) == 0,       rng.below(variables), values == 0 ? i + 1 : rng.below(values),
              start,   start + 1 + rng.below(5)};
  }
  for (Operation& read : all) {
    if (read.is_write || rng.below(50) == 0) continue;
    read.value = 0;
    for (int tries = 0; tries < 6; ++tries)
      if (const Operation& write = all[rng.below(size)];
          write.is_write && write.variable == read.variable &&
          (write.process != read.process || write.start < read.start))
        read.value = write.value;
  }
  return all;
}

std::string printed(const Operations& all, bool has_times, Rng& rng) {
  // In a form, V is the variable, N the value, and B and E the times.
  constexpr std::array kWrites{"W(V)N", "write(V,N)", "WVN", "V := N", "V.write(N)", "w(V=N)", "put(V, N)"};
  constexpr std::array kReads{"R(V)N",  "read(V)=N",       "RVN", "R(V) → N", "V.read():N",
                              "r(V,N)", "get(V) returns N"};
  constexpr std::array kTimes{" B-E", " [B,E]", " B..E", " from B to E"};
  constexpr std::array kSeparators{"  ", ", ", "; ", " | "};
  std::string text;
  for (size_t i = 0; i < all.size(); ++i) {
    const Operation& one = all[i];
    const bool continues = i > 0 && all[i - 1].process == one.process && rng.below(4) != 0;
    text += continues ? kSeparators[rng.below(4)] : concat("\nP", one.process + 1, ": ");
    const char* form = (one.is_write ? kWrites : kReads)[rng.below(7)];
    for (const char c : concat(form, has_times ? kTimes[rng.below(4)] : ""))
      text += c == 'V'   ? std::string(1, "xyz"[one.variable])
              : c == 'N' ? concat(one.value)
              : c == 'B' ? concat(one.start)
              : c == 'E' ? concat(one.end)
                         : std::string(1, c);
  }
  return text;
}

/// Checks the lines such as "P3 sees: P1's W(x)1 → P3's R(x)1".
void check_views(const Operations& all, const solve::Solution& solution) {
  constexpr std::string_view kNumbers = "1234";
  for (const std::string& line : solution.answers[2].details) {
    const uint64_t viewer = kNumbers.find(line[1]);
    std::vector<uint32_t> order;
    uint64_t left = 0;
    for (size_t i = 0; i < all.size(); ++i) left |= all[i].is_write || all[i].process == viewer ? bit(i) : 0;
    const uint64_t members = left;
    for (size_t at = line.find("'s "); at != std::string::npos; at = line.find("'s ", at + 1))
      for (uint32_t i = 0; i < all.size(); ++i)
        if ((left & bit(i)) != 0 && all[i].process == kNumbers.find(line[at - 1])) {
          REQUIRE(line.substr(at + 3).starts_with(solution.diagram.items[i].label));
          order.push_back(i);
          left &= ~bit(i);
          break;
        }
    REQUIRE(is_valid_order(all, order, given_order(all, false), members));
  }
}

TEST_CASE("solve history: random histories agree with a brute-force search") {
  Rng rng(1);
  std::array<uint64_t, 4> by_models_that_hold{};
  for (uint64_t round = effort(100'000, 10'000, 4'000); round > 0; --round) {
    const uint64_t size = 4 + rng.below(6);
    const Operations all = random_history(rng, size, 2 + rng.below(3));
    const bool has_times = rng.below(4) != 0;
    const std::string text = printed(all, has_times, rng);
    INFO(text);
    const solve::Solution solution = solved(text);
    size_t count = 0;
    for (const Answer& answer : solution.answers) {
      const bool lacks_times = answer.topic == Topic::linearizable && !has_times;
      const Topic model = lacks_times ? Topic::sequential : answer.topic;
      const bool expected = holds(all, model);
      count += expected ? 1 : 0;
      REQUIRE(answer.verdict == std::string(!expected ? "No" : lacks_times ? "Not judged" : "Yes"));
      if (!expected)
        check_conflict(all, model, answer);
      else if (model == Topic::causal)
        check_views(all, solution);
      else if (!lacks_times)
        REQUIRE(is_valid_order(all, answer.evidence.order, given_order(all, model == Topic::linearizable),
                               bit(size) - 1));
    }
    ++by_models_that_hold[count];
  }
  for (const uint64_t count : by_models_that_hold) CHECK(count >= 30);
}

TEST_CASE("solve history: the largest histories are answered within the step limits") {
  Rng rng(2);
  for (uint64_t round = effort(300, 30, 6); round > 0; --round) {
    Operations all = random_history(rng, 60, 9);
    // Reading what a random interleaving holds makes the history sequentially consistent.
    Memory memory{};
    for (uint64_t placed = 0; placed != bit(60) - 1;) {
      const uint64_t i = rng.below(60);
      if ((placed & bit(i)) != 0 ||
          (i > 0 && all[i - 1].process == all[i].process && (placed & bit(i - 1)) == 0))
        continue;
      placed |= bit(i);
      if (all[i].is_write) memory[all[i].variable] = all[i].value;
      all[i].value = memory[all[i].variable];
    }
    const solve::Solution solution = solved(printed(all, true, rng));
    CHECK(solution.answers[1].verdict != "No");
    CHECK(solution.answers[2].verdict != "No");
    if (solution.answers[1].verdict == "Yes")
      CHECK(is_valid_order(all, solution.answers[1].evidence.order, given_order(all, false), bit(60) - 1));
  }
}

TEST_CASE("solve history: an arrow between two writes names the read that orders them") {
  const solve::Solution solution = solved("p: W(x)1 1-5\nq: W(x)2 2-3\nr: R(x)2 6-7 R(x)1 8-9");
  std::string arrows;
  for (const solve::DiagramArrow& arrow : solution.answers[0].evidence.arrows)
    append_item(arrows, "; ", arrow.from, " ", arrow.label);
  CHECK(arrows == "0 r later reads 2; 1 r later reads 1");
}

TEST_CASE("solve history: a stale read is a cycle of three arrows") {
  const solve::Solution solution = solved(
      "P1: write(x,1) 0-2\nP1: write(x,2) 3-11\nP2: read(x)=2 4-6\nP3: read(x)=1 7-9\nP3: read(x)=2 10-12");
  CHECK(solution.understood == "3 processes, 5 operations, x starts at 0");
  CHECK(solution.warning.empty());
  std::string arrows;
  for (const solve::DiagramArrow& arrow : solution.answers[0].evidence.arrows)
    append_item(arrows, "; ", arrow.from, " ", arrow.label);
  CHECK(arrows == "1 P2 reads this write; 2 ends before P3 begins; 3 P3 still sees the old value");
  CHECK(solution.answers[1].evidence.order == std::vector<uint32_t>{0, 3, 1, 2, 4});
}

TEST_CASE("solve history: an answer says where conventions differ") {
  const auto causal = [](const std::string& text) { return solved(text).answers[2]; };
  const Answer diverging = causal("P1: W(x)a\nP2: W(x)b\nP3: R(x)b R(x)a\nP4: R(x)a R(x)b");
  CHECK(diverging.verdict == "Yes");
  CHECK(diverging.reason.find("convergence") != std::string::npos);
  CHECK(causal("P1: W(x)1 R(y)0\nP2: W(y)1 R(x)0").reason.find("convergence") == std::string::npos);
  const Answer wavering = causal("P1: W(x)a\nP2: W(x)b\nP3: R(x)a R(x)b R(x)a");
  CHECK(wavering.verdict == "No");
  CHECK(wavering.reason.find("weaker") != std::string::npos);
  CHECK(causal("P1: W(x)a\nP2: R(x)a W(x)b\nP3: R(x)b R(x)a").reason.find("weaker") == std::string::npos);

  const solve::Solution touching = solved("P1: W(x)1 0-2\nP2: R(x)0 2-4");
  CHECK(touching.warning.find("ends exactly when") != std::string::npos);
  CHECK(touching.answers[0].verdict == "No");
  CHECK(touching.answers[0].details.size() == 1);
  CHECK(solved("P1: W(x)1 0-2 R(x)0 2-4").answers[0].details.empty());
}

}  // namespace paxoscope::test::solve_history_test
