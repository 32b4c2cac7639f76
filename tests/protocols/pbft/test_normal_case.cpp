// PBFT without a view change: message counts, quorum sizes, certificates, checkpoints and state transfer.
#include "base/text.h"
#include "tests/protocols/pbft/pbft_bench.h"

namespace paxoscope::pbft_test {
namespace {

/// Returns a certificate's votes, such as "B C A!": "?" is for another request, "!" is forged, and "-" is
/// from a server that has no vote.
std::string votes_at(const Bench& bench, ServerId server, CertificateKind kind, LogIndex index) {
  constexpr const char* kMarks[] = {"", "?", "!", "-"};
  std::string text;
  for (const CertificateView& certificate : bench.server(server).certificates)
    if (certificate.kind == kind && certificate.index == index)
      for (const VoteView& vote : certificate.votes)
        text +=
            concat(text.empty() ? "" : " ", server_label(vote.signer), kMarks[static_cast<int>(vote.status)]);
  return text;
}

}  // namespace

TEST_CASE("pbft: a request takes 24, 84 and 180 messages and five message delays") {
  for (const auto& [servers, expected] : {std::pair(4U, 24U), std::pair(7U, 84U), std::pair(10U, 180U)}) {
    // The request starts at every phase of the Status exchange, which must never cause a retransmission.
    for (TimeUs start_us = 440 * kMs; start_us <= 560 * kMs; start_us += 15 * kMs) {
      Bench bench(cluster_of(servers));
      bench.run_for(start_us);
      bench.act({"propose A x=1"});
      bench.run_for(600 * kMs);
      CHECK(bench.messages["PrePrepare"] + bench.messages["Prepare"] + bench.messages["Commit"] == expected);
      CHECK(bench.messages["Request"] == 1);
      CHECK(bench.messages["Reply"] == servers);
      CHECK(bench.messages["Transfer"] + bench.messages["ViewChange"] == 0);
      CHECK(bench.last_result_us - start_us == 50 * kMs);
    }
  }
}

TEST_CASE("pbft: a checkpoint takes 12, 42 and 90 messages, and moves the watermarks") {
  for (const auto& [servers, expected] : {std::pair(4U, 12U), std::pair(7U, 42U), std::pair(10U, 90U)}) {
    Bench bench(cluster_of(servers));
    bench.submit(5);
    bench.run_for(600 * kMs);
    CHECK(bench.messages["Checkpoint"] == expected);
    CHECK(bench.messages["Transfer"] == 0);
    CHECK(bench.server(2).low_watermark == 4);
    CHECK(bench.server(2).high_watermark == 12);
    CHECK(bench.log(2) == "x=5");
    CHECK(bench.violation() == "");
  }
}

TEST_CASE("pbft: many clients fill the window without a view change or a retransmission") {
  WorldConfig config = cluster_of(4);
  config.latency = {5 * kMs, 15 * kMs};
  config.datagram = true;
  Bench bench(config);
  for (int client = 0; client < 20; ++client) bench.act({concat("propose A x=", client)});
  bench.run_for(1000 * kMs);
  CHECK(bench.results == 20);
  CHECK(bench.messages["PrePrepare"] == 20 * 3);
  CHECK(bench.messages["ViewChange"] == 0);
  CHECK(bench.violation() == "");
}

TEST_CASE("pbft: any two quorums share a correct server, and the correct servers form one") {
  for (uint32_t servers = 1; servers <= kMaxServers; ++servers) {
    const FaultBounds bounds = protocol().byzantine()->bounds(server_bit(servers + 1) - 1, {});
    CHECK(2 * bounds.quorum > servers + bounds.tolerated);
    CHECK(2 * (bounds.quorum - 1) <= servers + bounds.tolerated);
    CHECK(bounds.quorum <= servers - bounds.tolerated);
    CHECK(bounds.replies == bounds.tolerated + 1);
  }
}

TEST_CASE("pbft: five servers need quorums of four") {
  const auto split = [](const SwitchSet& switches) {
    Bench bench(cluster_of(5), switches);
    bench.act({"byzantine A", "twin A", "partition A,B,C|A',D,E", "propose A x=1", "propose A' y=2"});
    bench.run_for(60 * kMs);
    return std::pair(bench.log(2) + " " + bench.log(4), bench.executed(2) + bench.executed(4));
  };
  CHECK(split({}) == std::pair(std::string("x=1 y=2"), LogIndex{0}));
  // Quorums of 2f + 1 = 3 may share only the liar.
  CHECK(split(without({"Z1.size"})) == std::pair(std::string("x=1 y=2"), LogIndex{2}));
}

TEST_CASE("pbft: one to three servers work without tolerating a fault") {
  for (uint32_t servers = 1; servers <= 3; ++servers) {
    Bench bench(cluster_of(servers));
    bench.submit(14);
    CHECK(bench.results == 14);
    CHECK(bench.server(1).low_watermark == 12);
    CHECK(bench.violation() == "");
  }
}

TEST_CASE("pbft: certificates show the votes that do not count") {
  Bench bench(cluster_of(4));
  bench.act({"byzantine A", "lie every PrePrepare A>D request y=2", "lie every Commit A>B forge D",
             "propose A x=1", "propose A y=2", "lose Request k2>A"});
  bench.run_for(45 * kMs);
  CHECK(bench.log(4) == "y=2");
  CHECK(bench.server(4).cells[0].phase == AgreementPhase::pre_prepared);
  CHECK(votes_at(bench, 4, CertificateKind::prepare, 1) == "D B? C?");
  CHECK(bench.server(2).cells[0].phase == AgreementPhase::prepared);
  CHECK(votes_at(bench, 2, CertificateKind::commit, 1).find("D!") != std::string::npos);
  CHECK(bench.server(3).cells[0].phase == AgreementPhase::committed);
}

TEST_CASE("pbft: a withheld Commit counts once another server forwards it") {
  Bench bench(cluster_of(4));
  bench.act({"crash D", "byzantine A", "withhold every Commit A>C", "withhold every Transfer A>C",
             "propose A x=1"});
  bench.run_for(50 * kMs);
  CHECK(votes_at(bench, 3, CertificateKind::commit, 1) == "C B");
  bench.act({"fire C resend"});
  bench.run_for(25 * kMs);
  CHECK(votes_at(bench, 3, CertificateKind::commit, 1) == "C B A");
  CHECK(bench.executed(3) == 1);
}

TEST_CASE("pbft: with a slow disk, votes wait for their write") {
  WorldConfig config = cluster_of(4);
  config.disk.min_us = config.disk.max_us = 5 * kMs;
  Bench bench(config);
  bench.run_for(20 * kMs);
  bench.act({"propose A x=1"});
  bench.run_for(80 * kMs);
  CHECK(bench.last_result_us == (20 + 5 * 10 + 3 * 5) * kMs);

  bench.act({"disk C full", "disk D full", "propose A x=2"});
  const uint32_t commits = bench.messages["Commit"];
  bench.run_for(80 * kMs);
  CHECK(bench.messages["Commit"] == commits);
  CHECK(bench.violation() == "");
}

TEST_CASE("pbft: lost votes are repeated") {
  WorldConfig config = cluster_of(4);
  config.election_timeout_us = 5'000 * kMs;
  Bench bench(config);
  bench.run_for(3'000 * kMs);
  bench.act({"partition A,B|C,D", "propose A x=1"});
  bench.run_for(100 * kMs);
  bench.act({"heal all"});
  bench.run_for(800 * kMs);
  CHECK(bench.results == 1);
  CHECK(bench.view(3) == 1);
}

TEST_CASE("pbft: a lagging server takes a snapshot only if it matches the checkpoint") {
  for (const char* lie : {"corrupt-snapshot", "invent-certificate"}) {
    Bench bench(cluster_of(4));
    bench.act({"byzantine A", concat("lie every Transfer A>D ", lie), "isolate D"});
    bench.submit(6);
    bench.act({"heal A-D", "fire D resend"});
    bench.run_for(30 * kMs);
    CHECK(bench.messages["Transfer"] > 0);
    CHECK(bench.executed(4) == 0);
    bench.act({"honest A", "fire D resend"});
    bench.run_for(30 * kMs);
    CHECK(bench.executed(4) == 6);
    CHECK(bench.log(4) == "x=5 x=6");
    CHECK(bench.violation() == "");
  }
}

TEST_CASE("pbft: a restarted server answers a repeated request from its saved reply") {
  Bench bench(cluster_of(4));
  bench.submit(4);
  bench.act({"propose A x+=a"});
  bench.run_for(35 * kMs);
  bench.act({"isolate k1"});
  bench.run_for(20 * kMs);
  for (const char* server : {"A", "B", "C", "D"})
    bench.act({concat("crash ", server), concat("restart ", server)});
  bench.act({"heal all", "fire k1 timeout"});
  bench.run_for(25 * kMs);
  CHECK(bench.results == 5);
  CHECK(bench.executed(1) == 5);
  CHECK(bench.violation() == "");
}

}  // namespace paxoscope::pbft_test
