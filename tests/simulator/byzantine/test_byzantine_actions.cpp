// The text of the Byzantine actions, and the errors for those that cannot be read or performed.
#include "base/text.h"
#include "traitor_bench.h"

namespace test_byzantine_actions {

using namespace paxoscope;
using namespace paxoscope::traitor_bench;

TEST_CASE("Byzantine actions: each is written as it is read, and has a sentence") {
  const std::pair<const char*, const char*> actions[] = {
      {"byzantine A", "A becomes Byzantine"},
      {"twin A", "twin A′ starts as a copy of A"},
      {"twin P empty", "twin P′ starts with an empty disk"},
      {"play A", "you play as A"},
      {"play A off", "you stop playing as A"},
      {"send 42", "message 42 is sent"},
      {"send Commit A'>C", "Commit A′→C is sent"},
      {"send all", "every waiting message is sent"},
      {"withhold 42", "message 42 is withheld"},
      {"withhold AppendEntries reply A>C", "AppendEntries reply A→C is withheld"},
      {"withhold every Commit A>C", "every Commit from A to C is withheld"},
      {"withhold every message A'>all", "every message from A′ is withheld"},
      {"lie 42 request y=2", "message 42 is altered: it names y=2"},
      {"lie 42 request cas x 1 2", "message 42 is altered: it names cas x 1 2"},
      {"lie Commit A>C request", "Commit A→C is altered: it names another request"},
      {"lie 1 next-view", "message 1 is altered: it names the next view"},
      {"lie 1 previous-view", "message 1 is altered: it names the previous view"},
      {"lie 1 previous-index", "message 1 is altered: it names the previous index"},
      {"lie 1 far-index", "message 1 is altered: it names an index far above the high watermark"},
      {"lie 1 omit-certificate", "message 1 is altered: it omits a certificate"},
      {"lie 1 invent-certificate y=2", "message 1 is altered: it claims a certificate for y=2"},
      {"lie 1 corrupt-snapshot", "message 1 is altered: it describes a corrupt snapshot"},
      {"lie 1 forge D", "message 1 is altered: it claims to come from D"},
      {"lie 1 forge D y=2", "message 1 is altered: it claims to come from D and names y=2"},
      {"lie Reply A>k1 wrong-reply", "Reply A→k1 is altered: it reports a wrong result"},
      {"lie every Commit A>C next-index", "every Commit from A to C is altered: it names the next index"},
      {"lie every Reply A>clients wrong-reply",
       "every Reply from A to a client is altered: it reports a wrong result"},
      {"honest A'", "A′ stops lying"},
      {"partition A,B|A',C,D", "partition A,B|A′,C,D"},
      {"partition A,A'|B'", "partition A,A′|B′"},
      {"cut A'-B,k32>C", "cut A′–B and k32→C"},
      {"crash A'", "A′ crashes"},
      {"propose A' y=2", "a client sends y=2 to A′"},
      {"fire k1 timeout", "k1's timeout timer fires"},
      {"isolate k2", "k2 is isolated"},
      {"lose Request k1>A'", "Request k1→A′ is dropped"},
      {"delay Reply A>k1 by 20ms", "Reply A→k1 is delayed by 20ms"},
      {"hold 5ms send all", "every waiting message is sent"},
  };
  for (const auto& [text, sentence] : actions) {
    CHECK(format_action(parsed(text)) == text);
    CHECK(describe_action(parsed(text)) == sentence);
  }
}

TEST_CASE("Byzantine actions: a twin may be written with a prime") {
  CHECK(parsed("partition A,B|A′,C") == parsed("partition A,B|A',C"));
  CHECK(parsed("deliver Commit A′>B′") == parsed("deliver Commit A'>B'"));
  CHECK(parsed("restart A′").a == twin_address(kA));
  CHECK(parsed("partition A,B|C").twin_groups.empty());
}

TEST_CASE("Byzantine actions: text that means nothing is refused with a reason") {
  const std::pair<const char*, const char*> errors[] = {
      {"byzantine A'", "not a server"},
      {"twin A'", "not a server"},
      {"twin A full", "unexpected"},
      {"play k1", "not a server"},
      {"crash k1", "not a server"},
      {"crash A''", "not a server"},
      {"reconfigure A,B'", "not a server"},
      {"partition A,k1|B", "not a server"},
      {"partition A',B|A'", "two groups"},
      {"cut A-A'", "two different servers"},
      {"cut k1-k2", "clients talk only to servers"},
      {"cut k33-A", "not a client"},
      {"reconnect A-k1", "only two servers"},
      {"send Commit", "by its name and link"},
      {"send every Commit A>all", "not a server"},
      {"withhold every", "needs a message name and a link"},
      {"withhold every A>C", "by its name and link"},
      {"withhold 42 next-view", "unexpected"},
      {"lie 42", "the lie is missing"},
      {"lie 42 signature 1234", "is not a lie"},
      {"lie 42 next-view y=2", "unexpected"},
      {"lie 42 forge", "forge needs the server"},
      {"lie 42 request aaaaaaaaaaaaaaaaaaaaaaaa", "longer than 23 bytes"},
      {"lie Commit A>all next-view", "not a server"},
  };
  for (const auto& [text, reason] : errors) {
    const Result<Action> action = parse_action(text);
    const std::string outcome = concat(text, ": ", action ? "accepted" : action.error().text);
    const bool gives_reason = !action && action.error().text.find(reason) != std::string::npos;
    CHECK_MESSAGE(gives_reason, outcome);
  }
}

TEST_CASE("Byzantine actions: a correct server has no twin, tray or lies") {
  Bench bench("pbft", cluster_of(4));
  bench.act({"propose A x=1", "deliver Request k1>A"});
  for (const char* text :
       {"twin A", "honest A", "withhold PrePrepare A>B", "lie PrePrepare A>B next-index",
        "withhold every message A>all", "lie every Commit A>B next-view", "send Commit A>B"})
    CHECK(bench.refusal(text) == "server A is correct; mark it first with: byzantine A");
  CHECK(bench.refusal("send all") == "there is no tray, because no server is Byzantine; start with: play A");
  CHECK(bench.refusal("play A off") == "server A is not being played");
  CHECK(bench.refusal("crash A'") == "there is no twin A′; start it with: twin A");
  CHECK(bench.refusal("partition A|A'") == "there is no twin A′; start it with: twin A");
  CHECK(bench.refusal("byzantine E") == "there is no server E in this cluster");
  CHECK(bench.refusal("withhold every Request k1>A") == "clients are always correct, so k1 cannot lie");
  CHECK(bench.world.traitors() == nullptr);
}

TEST_CASE("Byzantine actions: a marked server is still held to what exists") {
  Bench bench("pbft", cluster_of(4));
  bench.act({"byzantine A", "propose A x=1", "deliver Request k1>A", "twin A"});
  CHECK(bench.refusal("twin A empty") == "server A already has a twin");
  CHECK(bench.refusal("lie PrePrepare A>B wrong-reply")
            .starts_with("the lie 'wrong-reply' does not apply to this PrePrepare; it allows request, "));
  CHECK(bench.refusal("lie PrePrepare A>B forge A") == "a forged message needs another server's name");
  CHECK(bench.refusal("lie PrePrepare A>B forge E") == "there is no server E in this cluster");
  CHECK(bench.refusal("lie every Comit A>B next-view") == "PBFT has no message named 'Comit'");
  CHECK(bench.refusal("lie Commit A>B next-view") == "no Commit from A to B is in the tray or in flight");
  CHECK(bench.refusal("send PrePrepare A>B") == "no PrePrepare from A to B is in the tray");
  CHECK(bench.refusal("send 9999") == "message 9999 is not in the tray");
  CHECK(bench.refusal("cut k2-A") == "there is no client k2");
  CHECK(bench.refusal("fire k1 election") ==
        "a client has no timer named 'election'; its timer is named timeout");
}

TEST_CASE("Byzantine actions: a protocol without signatures has no lies and no client messages") {
  Bench bench("raft", cluster_of(3));
  bench.act({"byzantine A", "client add A", "twin A"});
  CHECK(bench.refusal("lie every message A>all next-view")
            .ends_with("use a twin or withhold messages instead"));
  for (const char* text : {"cut k1-A", "fire k1 timeout", "isolate k1", "withhold every message A>clients"})
    CHECK(bench.refusal(text).find("call servers directly") != std::string::npos);
  CHECK(bench.refusal("spare D") ==
        "a spare server cannot start after a twin; start it before the first twin");
}

}  // namespace test_byzantine_actions
