// The invariants cover correct servers only, and each of those for signed messages can fail.
#include "check/invariant_text.h"
#include "protocols.h"
#include "replica/byzantine_support.h"
#include "tests/lab/byzantine/played_run.h"
#include "world/key_authority.h"

namespace paxoscope::byzantine_tests {
namespace {

/// PBFT in a simulator that hands every liar D's key.
class StolenKeyProtocol final : public Protocol<Command>, public ByzantineSupport {
 public:
  const ProtocolInfo& info() const override { return real_.info(); }
  std::unique_ptr<Durable<Command>> empty() const override { return real_.empty(); }
  Result<std::unique_ptr<Replica<Command>>> start(const Start& start,
                                                  const Durable<Command>& disk) const override {
    return real_.start(start, disk);
  }
  MessageLabel label(const Envelope& message) const override { return real_.label(message); }
  void describe(const Envelope& message, MessageView& view) const override { real_.describe(message, view); }
  void add_to(const Envelope& message, Hasher& hasher) const override { real_.add_to(message, hasher); }
  std::string bytes(const Envelope& message) const override { return real_.bytes(message); }
  const KeyValues* state_in(const Envelope& message) const override { return real_.state_in(message); }
  Result<Envelope> read_message(std::string_view bytes) const override { return real_.read_message(bytes); }
  Result<std::unique_ptr<Durable<Command>>> read(std::string_view bytes) const override {
    return real_.read(bytes);
  }
  const ByzantineSupport* byzantine() const override { return this; }

  FaultBounds bounds(ServerSet members, const ByzantineOptions& options) const override {
    return support_.bounds(members, options);
  }
  std::unique_ptr<ProtocolClient> start_client(const Start& start) const override {
    return support_.start_client(start);
  }
  std::vector<LieKind> lies_for(const Envelope& message) const override { return support_.lies_for(message); }
  Result<Envelope> tell(const Envelope& message, const Lie& lie, const LiarMeans& means) const override {
    const Signer stolen = KeyAuthority::key_of(4);
    return support_.tell(message, lie, {stolen, means.members, means.bounds, means.requests});
  }
  void signatures_in(const Envelope& message, std::vector<Signature>& out) const override {
    support_.signatures_in(message, out);
  }
  void certificates(const Durable<Command>& storage, std::vector<HeldCertificate>& out) const override {
    support_.certificates(storage, out);
  }
  std::span<const char* const> phases() const override { return support_.phases(); }
  uint8_t normal_phases() const override { return support_.normal_phases(); }

 private:
  const Protocol<Command>& real_ = *find_protocol("pbft");
  const ByzantineSupport& support_ = *real_.byzantine();
};

std::vector<Violation> violations_after_lie(const Protocol<Command>& protocol, const std::string& lie) {
  World world(protocol, test::load(cluster_toml("pbft", 4)).world, {}, 1);
  Checker checker(world);
  for (const std::string& text : {std::string("play A"), std::string("propose A x=1"),
                                  std::string("deliver Request k1>A"), "lie PrePrepare A>B " + lie}) {
    REQUIRE(world.perform(test::action(text)));
    checker.after_event(world);
  }
  return checker.violations();
}

std::string invariant_ids(std::string_view protocol) {
  std::string ids;
  for (const InvariantText& invariant : invariants_of(find_protocol(protocol)->info()))
    ids += invariant.id + " ";
  return ids;
}

}  // namespace

TEST_SUITE("Byzantine invariants") {
  TEST_CASE("only a protocol that signs its messages has the new invariants") {
    CHECK(invariant_ids("pbft") ==
          "decided-agree decided-grow decided-proposed decided-durable one-leader promises-grow facts-hold "
          "snapshots-agree applied-once stores-agree linearizable one-certificate reply-correct no-forgery "
          "chosen-kept decided-chosen ");
    for (const Protocol<Command>* protocol : protocols())
      CHECK(has_text(invariant_ids(protocol->info().id), "no-forgery") ==
            protocol->info().traits.signs_messages);
  }

  TEST_CASE("one twin makes the correct servers of a crash-tolerant protocol disagree") {
    for (const char* protocol : {"raft", "omnipaxos", "multipaxos"}) {
      CAPTURE(protocol);
      const PlayedRun run(protocol, 3);
      split_with_twin(run);
      CHECK(run.holds("committed x=1 at A"));
      CHECK(run.holds("committed y=2 at C"));
      const std::string disagreement = run.violation("decided-agree");
      CHECK_MESSAGE((disagreement.starts_with("server A") || disagreement.starts_with("server C")),
                    disagreement);
      // Each leader had its own disk and the liar's word, which is all that a quorum can promise.
      CHECK(run.violation("decided-durable") == "");
    }
  }

  TEST_CASE("a twin does not make PBFT's correct servers disagree") {
    const PlayedRun run;
    run.act({"byzantine A", "twin A", "partition A,B,C|A',D", "propose A x=1", "propose A' y=2"});
    run.wait_ms(100);
    CHECK(run.holds("entry B,C 1 x=1"));
    CHECK(run.holds("entry D 1 y=2"));
    run.act({"heal all"});
    run.wait_ms(2500);
    CHECK(run.violation() == "");
    CHECK(run.holds("committed x=1 at D"));
    CHECK(run.holds("committed y=2"));
  }

  TEST_CASE("a server that is marked in mid-run but never lies raises no alarm, whatever the protocol") {
    const std::string clients = "[[client]]\nserver = 'A'\nthink = '30ms'\ntimeout = '300ms'\n";
    for (const Protocol<Command>* protocol : protocols())
      for (const char* server : {"A", "B"}) {
        INFO(std::string(protocol->info().id), ", ", std::string(server));
        const PlayedRun run(protocol->info().id, 4, {}, clients);
        run.wait_ms(400);
        run.act({concat("byzantine ", server)});
        run.wait_ms(500);
        CHECK(run.violation() == "");
        CHECK(run->world().clients().front().completed > 0);
      }
  }

  TEST_CASE("entries that correct servers get only inside a Byzantine leader's snapshot count as decided") {
    const PlayedRun run("raft", 3, {}, "first_leader = 'A'\n");
    run.wait_ms(100);
    run.act({"byzantine A", "isolate C", "propose A x=1"});
    while (!run.holds("committed x=1 at A")) REQUIRE(run->step(StepUnit::event));
    run.act({"crash B", "snapshot A", "heal all"});
    run.wait_ms(90);
    REQUIRE(run->world().host(3)->storage().facts().gone == 2);
    CHECK(run.violation() == "");
    CHECK(run->simulation().state().checker.chosen_command(2).label() == "x=1");
  }

  TEST_CASE("a Byzantine server's own state is exempt, and the views count the correct servers") {
    const PlayedRun run("pbft", 4, {"Z4.commit"});
    run.act({"byzantine A", "byzantine D", "twin A", "twin D", "partition A,B,D|A',D'", "isolate C"});
    run.act({"propose A x=1", "propose A' y=2"});
    run.wait_ms(80);
    REQUIRE(run.holds("entry A',D' 1 y=2"));
    REQUIRE(run.holds("committed x=1 at B"));
    CHECK(run.violation("decided-agree") == "");
    CHECK(run.violation("one-leader") == "");
    CHECK(run.seen().checks.front().detail == "2 correct logs");
  }

  TEST_CASE("what a server decided before it was marked still counts") {
    const PlayedRun run("raft", 3);
    run.act({"byzantine B", "twin B", "partition A,B|B',C", "fire A election"});
    run.wait_ms(60);
    run.act({"propose A x=1"});
    run.wait_ms(30);
    REQUIRE(run.holds("committed x=1 at A"));
    run.act({"byzantine A", "fire C election"});
    run.wait_ms(60);
    run.act({"propose C y=2"});
    run.wait_ms(60);
    CHECK(run.violation("decided-agree").starts_with("server C"));
  }

  TEST_CASE("decided-proposed needs the exact text that a client signed") {
    for (const bool checks_requests : {true, false}) {
      const PlayedRun run(
          "pbft", 4, checks_requests ? std::vector<std::string>{} : std::vector<std::string>{"Z2.request"});
      run.act({"byzantine A", "lie every PrePrepare A>all request x=7", "propose A x=1"});
      run.wait_ms(90);
      CHECK(has_text(run.violation("decided-proposed"), "x=7 at index 1, but no client signed it") !=
            checks_requests);
    }
  }

  TEST_CASE("decided-durable needs q - b correct holders") {
    const PlayedRun run("pbft", 4, {"Z1.size"});
    run.act({"byzantine A", "partition A,B|C,D", "propose A x=1"});
    run.wait_ms(90);
    REQUIRE(run.holds("committed x=1 at B"));
    CHECK(has_text(run.violation("decided-durable"),
                   "too few correct servers have it on disk (found 1, need 2)"));
  }

  TEST_CASE("one-certificate fails if the primary's Prepare counts") {
    for (const bool only_backups : {true, false}) {
      const PlayedRun run("pbft", 4,
                          only_backups ? std::vector<std::string>{} : std::vector<std::string>{"Z3.backups"});
      run.act({"byzantine A", "twin A", "partition A,B|A',C,D", "propose A x=1", "propose A' y=2"});
      run.wait_ms(60);
      REQUIRE(run.holds("prepared C,D y=2"));
      CHECK(run.holds("prepared B x=1") != only_backups);
      CHECK(has_text(run.violation("one-certificate"), "at index 1 in view 1") != only_backups);
    }
  }

  TEST_CASE("reply-correct fails if a client trusts one reply") {
    for (const bool compares : {true, false}) {
      const PlayedRun run("pbft", 4,
                          compares ? std::vector<std::string>{} : std::vector<std::string>{"Z5.one"});
      run.act({"byzantine A", "lie every Reply A>clients wrong-reply", "propose A x=1", "latency B>k1 30ms",
               "latency C>k1 30ms", "latency D>k1 30ms"});
      run.wait_ms(150);
      REQUIRE(run.holds("result k1 ok"));
      CHECK(run.holds("result k1 9") != compares);
      CHECK(
          run.violation("reply-correct") ==
          (compares ? "" : "client k1 accepted the result 9 for x=1, but no correct server had computed it"));
    }
  }

  TEST_CASE(
      "no-forgery fails if a liar has another server's key, and not for a forgery that does not verify") {
    CHECK(violations_after_lie(*find_protocol("pbft"), "next-index").empty());
    CHECK(violations_after_lie(*find_protocol("pbft"), "forge D").empty());
    const std::vector<Violation> found = violations_after_lie(StolenKeyProtocol(), "next-index");
    REQUIRE(found.size() == 1);
    CHECK(found[0].check == "no-forgery");
    CHECK(found[0].text == "A's PrePrepare carries a valid signature of D, which never signed that content");
  }

  TEST_CASE("a request is chosen once q - b correct servers are prepared for it") {
    const PlayedRun run;
    run.act({"propose A x=1", "deliver Request k1>A", "deliver PrePrepare A>B", "deliver PrePrepare A>C",
             "deliver Prepare B>C", "deliver Prepare C>B"});
    REQUIRE(run.holds("prepared B,C x=1"));
    CHECK(run.holds("not chosen x=1"));
    const uint64_t two_prepared = run->event();
    run.act({"deliver Prepare B>A", "deliver Prepare C>A"});
    CHECK(run.holds("chosen x=1"));
    CHECK(run.holds("not committed x=1"));
    run->seek(two_prepared);
    run.act({"byzantine B"});
    CHECK(run.holds("not chosen x=1"));
    run->seek(two_prepared);
    run.act({"byzantine D"});
    REQUIRE(run.seen().chosen.size() == 1);
    CHECK(run.seen().chosen[0].by == std::vector<ServerId>{2, 3});
  }
}

}  // namespace paxoscope::byzantine_tests
