// The standard kinds: which protocol has which, their invariants, and the contents of their state tables.
#include <doctest/doctest.h>

#include <algorithm>
#include <string>

#include "check/atomic_commit.h"
#include "check/chosen.h"
#include "check/invariant_text.h"
#include "protocols.h"
#include "view/state_table.h"
#include "world/describe.h"

namespace paxoscope::test_kinds {
namespace {

/// Three servers whose messages are delivered by hand.
class Cluster {
 public:
  explicit Cluster(const char* protocol)
      : world_(*find_protocol(protocol), three_servers(), {}, 1), chosen_(world_) {}

  void act(std::initializer_list<const char*> actions) {
    for (const std::string text : actions) {
      CAPTURE(text);
      const auto action = parse_action(text);
      REQUIRE(action.has_value());
      REQUIRE(world_.perform(*action).has_value());
      chosen_.look(world_);
    }
  }
  StateTable table() const {
    Observation seen = describe(world_, {});
    chosen_.describe(world_, {}, seen);
    return kind_of(seen).state_table(seen);
  }
  /// Returns the cells of a server's row: "1·A|-|x=1 (note)". An absent cell has no text.
  std::string row(char server) const {
    const StateTable whole = table();
    std::string text;
    for (const StateTable::Cell& cell : whole.rows.at(static_cast<size_t>(server - 'A')).cells)
      text += concat(cell.style == StateTable::Style::empty ? "-" : cell.text,
                     cell.note.empty() ? "" : concat(" (", cell.note, ")"), "|");
    text.pop_back();
    return text;
  }

 private:
  static WorldConfig three_servers() {
    WorldConfig config;
    config.servers = {1, 2, 3};
    return config;
  }

  World world_;
  ChosenLog chosen_;
};

const ProtocolInfo& info_of(const char* id) {
  return find_protocol(id)->info();
}

}  // namespace

TEST_SUITE("protocol kinds") {
  TEST_CASE("every protocol names its kind") {
    for (const Protocol<Command>* protocol : protocols()) CHECK(protocol->info().kind != nullptr);
    for (const char* id : {"omnipaxos", "raft-both", "multipaxos", "vr"})
      CHECK(info_of(id).kind == &kReplicatedLogKind);
    CHECK(info_of("paxos").kind == &kSingleValueKind);
    CHECK(info_of("register-local").kind == &kRegisterKind);
  }

  TEST_CASE("a protocol that names no kind gets it from its traits, with the same invariants as ever") {
    for (const char* id : {"omnipaxos", "raft", "vr-diskless", "paxos", "register"}) {
      CAPTURE(id);
      ProtocolInfo kindless = info_of(id);
      kindless.kind = nullptr;
      kindless.further_invariants = {};
      CHECK(&kind_of(kindless) == info_of(id).kind);
      for (size_t i = 0; i < kCheckCount; ++i)
        CHECK(invariant_applies(static_cast<CheckId>(i), kindless) ==
              (applies(static_cast<CheckId>(i), kindless.traits) &&
               !is_early_warning(check_info(static_cast<CheckId>(i)).id)));
    }
  }

  TEST_CASE("a kind lists and rewords only invariants that exist") {
    for (const Protocol<Command>* protocol : protocols()) {
      const ProtocolKind& kind = kind_of(protocol->info());
      for (const std::string id : kind.built_in_invariants)
        CHECK_MESSAGE(find_invariant(id, protocol->info()), id);
      for (const InvariantWording& wording : kind.wordings)
        CHECK(find_invariant(wording.id, protocol->info()));
    }
    CHECK_FALSE(find_invariant("no-such-invariant", info_of("raft")));
    CHECK(invariants_of(info_of("2pc")).front().title == "Atomicity");
    CHECK(invariants_of(info_of("2pc")).size() == 8);
  }

  TEST_CASE("the Paxos table follows a value from the promise to the learner") {
    Cluster cluster("paxos");
    CHECK(cluster.row('B') == "-|-|-|-");
    cluster.act({"propose A x=1", "deliver Prepare A>B"});
    CHECK(cluster.row('B') == "1·A|-|-|-");
    cluster.act({"deliver Promise B>A"});
    CHECK(cluster.table().global_view.empty());
    cluster.act({"deliver Accept A>B"});
    CHECK(cluster.row('A') == "1·A|1·A|x=1|-");
    CHECK(cluster.table().global_view == "x=1 is chosen: A, B accepted it in ballot 1·A.");
    cluster.act({"deliver Accepted B>A", "crash A"});
    CHECK(cluster.row('A') == "1·A|1·A|x=1|x=1");
    CHECK(cluster.row('C') == "-|-|-|-");
  }

  TEST_CASE("the table of two-phase commit shows votes and then the outcome") {
    Cluster cluster("2pc");
    CHECK(cluster.row('B') == "-|-");
    cluster.act({"propose A x=1", "deliver Prepare A>B", "deliver Prepare A>C", "deliver Yes B>A"});
    CHECK(cluster.table().columns.front().group == "Transaction 1: x=1");
    CHECK(cluster.row('A') == "1 of 2 (Yes votes)|- (undecided)");
    CHECK(cluster.row('B') == "Yes (received)|- (in doubt)");
    CHECK(cluster.row('C') == "Yes (not received)|- (in doubt)");
    cluster.act({"deliver Yes C>A", "deliver Commit A>B"});
    CHECK(cluster.row('A') == "|Commit");
    CHECK(cluster.row('B') == "Yes|Commit");
    CHECK(cluster.row('C') == "Yes|- (in doubt)");
  }

  TEST_CASE("after an abort, the table tells Yes, No and no vote apart") {
    Cluster cluster("2pc");
    cluster.act({"propose A x=1", "deliver Prepare A>B", "fire A transaction", "deliver Abort A>B",
                 "deliver Abort A>C"});
    CHECK(cluster.row('B') == "Yes|Abort");
    CHECK(cluster.row('C') == "-|Abort");
    cluster.act({"deliver Prepare A>C"});
    CHECK(cluster.row('C') == "No|Abort");
  }

  TEST_CASE("a signing protocol keeps PBFT's checks unless its kind was written for signatures") {
    ProtocolInfo info = info_of("pbft");
    info.kind = &kReplicatedLogKind;
    CHECK(&signing_kind_of(info) == &kByzantineLogKind);
    CHECK(leaders_may_lack_entries(info));
    const std::array listed = {"no-forgery", "leader-complete"};
    const ProtocolKind own{.built_in_invariants = listed};
    info.kind = &own;
    CHECK_FALSE(leaders_may_lack_entries(info));
  }

  TEST_CASE("a command that reads like an outcome is still a command") {
    Cluster cluster("2pc");
    cluster.act({"propose A abort", "deliver Prepare A>B", "deliver Prepare A>C", "deliver Yes B>A",
                 "deliver Yes C>A"});
    CHECK(cluster.row('A') == "|Commit");
  }
}

}  // namespace paxoscope::test_kinds
