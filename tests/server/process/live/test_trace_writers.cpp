// A real server and the simulator report the same events with the same lines.
#ifdef PAXOSCOPE_SERVERS

#include <doctest/doctest.h>

#include <fstream>
#include <map>
#include <nlohmann/json.hpp>
#include <set>

#include "base/text.h"
#include "node/live/reporter.h"
#include "protocols.h"
#include "tests/server/process/processes.h"

namespace paxoscope::native::trace_writers_test {

using Json = nlohmann::ordered_json;
constexpr ServerId kServerCount = 3;

std::vector<Json> lines_in(const std::string& path) {
  std::vector<Json> lines;
  std::ifstream file(path);
  for (std::string line; std::getline(file, line);) lines.push_back(Json::parse(line));
  return lines;
}

/// Returns the simulator's lines of a first election, up to the second timer.
std::vector<Json> simulated_election(const std::string& protocol, const test::Scratch& scratch) {
  std::ofstream(scratch.file("run.toml"))
      << "title = 'Election'\nduration = '2s'\nprotocols = ['" << protocol
      << "']\n[cluster]\nservers = 3\nelection_timeout = '400ms'\n[network]\nlatency = '1ms'\n"
      << "[[step]]\nat = '1900ms'\ndo = ['reconfigure A,B']\n";  // The simulator then reports membership too.
  test::Process run(
      {"run", scratch.file("run.toml"), "--trace", scratch.file("run"), "--trace-format", "live"});
  REQUIRE(run.wait() == 0);
  std::vector<Json> lines = lines_in(scratch.file("run"));
  int timers = 0;
  std::erase_if(lines,
                [&timers](const Json& line) { return (timers += line.value("k", "") == "timer") > 1; });
  return lines;
}

/// A replica and its reporter, without the sockets and the disk.
class ReportingServer {
 public:
  ReportingServer(const Protocol<Payload>& protocol, ServerId id, const std::string& path)
      : replica_(
            std::move(*protocol.start({.id = id, .members = 0b111, .explain = true}, *protocol.empty()))),
        reporter_({{id, 1, protocol.info().id, 1, 1},
                   protocol,
                   *replica_,
                   [] { return std::vector<ServerAddress>(); },
                   [this] { return &replica_->durable(); }}) {
    REQUIRE(reporter_.open_file(path, /*complete=*/true));
    finish_step();
  }

  Reporter& reporter() { return reporter_; }
  void time_out() {
    replica_->fire("election");
    finish_step();
  }
  void receive_from(ReportingServer& sender) {
    auto& queue = sender.sent_[reporter_.server()];
    REQUIRE(!queue.empty());
    reporter_.received(queue.front().first, queue.front().second);
    replica_->deliver(queue.front().first);
    queue.erase(queue.begin());
    finish_step();
  }

 private:
  void finish_step() {
    Output<Payload> out;
    replica_->take(out);
    reporter_.report_step(out);
    reporter_.finished_write(out.write);
    for (const Envelope& message : out.messages) {
      reporter_.sent(message, ++messages_);
      sent_[message.to].emplace_back(message, messages_);
    }
    reporter_.flush();
  }

  std::unique_ptr<Replica<Payload>> replica_;
  Reporter reporter_;
  std::map<ServerId, std::vector<std::pair<Envelope, uint64_t>>> sent_;
  uint64_t messages_ = 0;
};

/// Returns a server's messages, with its whole state at each send. It leaves out the source's own clock,
/// counters and inspector rows.
std::string comparable(const std::vector<Json>& lines, ServerId server) {
  std::string text;
  nlohmann::json state;
  for (Json line : lines) {
    if (line.value("s", 0U) != server) continue;
    for (const char* key : {"e", "n", "t", "m", "title", "fields", "activity"}) line.erase(key);
    if (line.contains("entries"))
      for (Json& entry : line["entries"]) entry.erase("id");
    const std::string kind = line["k"];
    if (kind == "state") state.update(nlohmann::json(line));
    if (kind == "send") text += state.dump() + "\n";
    if (kind == "send" || kind == "receive") text += line.dump() + "\n";
  }
  return text + state.dump();
}

std::set<std::string> notes_in(const std::vector<Json>& lines) {
  std::set<std::string> notes;
  for (Json line : lines) {
    for (const char* key : {"e", "n", "t", "title"}) line.erase(key);
    if (line.value("k", "") == "note") notes.insert(line.dump());
  }
  return notes;
}

TEST_CASE("trace writers: a server and the simulator give the same lines for the same election") {
  for (const std::string id : {"raft", "raft-prevote"}) {
    CAPTURE(id);
    const test::Scratch scratch;
    const std::vector<Json> simulated = simulated_election(id, scratch);
    const auto protocol = std::ranges::find(server_protocols(), id,
                                            [](const auto* one) { return std::string(one->info().id); });
    std::map<ServerId, ReportingServer> servers;
    for (ServerId server = 1; server <= kServerCount; ++server)
      servers.try_emplace(server, **protocol, server, scratch.file(concat(server)));
    for (const Json& line : simulated) {
      if (line.value("k", "") == "timer") servers.at(line["s"]).time_out();
      if (line.value("k", "") == "receive") servers.at(line["s"]).receive_from(servers.at(line["from"]));
    }

    std::string all;
    for (ServerId server = 1; server <= kServerCount; ++server) {
      const std::vector<Json> reported = lines_in(scratch.file(concat(server)));
      for (const char* key : {"trace", "protocol", "terms", "complete"})
        CHECK(reported.front().at(key) == simulated.front().at(key));
      CHECK(comparable(reported, server) == comparable(simulated, server));
      // The simulator adds notes of its own to those of the protocol.
      CHECK(!notes_in(reported).empty());
      for (const std::string& note : notes_in(reported))
        CHECK_MESSAGE(notes_in(simulated).contains(note), note);
      all += comparable(reported, server);
    }
    for (const char* part : {R"("role":"leader")", R"("promises":)", R"("acks":1)", R"("entries":)"})
      CHECK_MESSAGE(all.find(part) != std::string::npos, part);
  }
}

}  // namespace paxoscope::native::trace_writers_test

#endif
