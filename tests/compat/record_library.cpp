// Writes the fixtures that need a release's library: peer messages, a peer's greeting, a storage file and
// saved progress. It prints exam result codes. record_release.py builds and runs it: record_library
// OUTPUT_DIRECTORY
#include <cstdio>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "base/rng.h"
#include "exam/result_code.h"
#include "grading/submission.h"
#include "node/io/peers.h"
#include "node/storage_file/storage_file.h"
#include "omnipaxos/omnipaxos.h"
#include "protocols.h"
#include "replica/codec.h"
#include "replica/register_request.h"
#include "ui/app/settings.h"

namespace {

using namespace paxoscope;

/// Five replicas, three of them members at first, under random proposals, isolation and reconfiguration.
class SampleCluster {
 public:
  SampleCluster(const Protocol<Payload>& protocol, uint64_t seed) : random_(seed) {
    for (ServerId id = 1; id <= kServers; ++id) {
      Start start;
      start.id = id;
      start.members = server_bit(1) | server_bit(2) | server_bit(3);
      start.seed = seed * kServers + id;
      auto started = protocol.start(start, *protocol.empty());
      replicas_.push_back(started ? std::move(*started) : nullptr);
    }
  }

  /// Advances every replica by a few ticks. Returns the messages that they sent.
  std::vector<Envelope> step() {
    if (random_.chance_permille(6)) isolated_ = static_cast<ServerId>(random_.below(kServers));
    Output<Payload> output;
    for (ServerId id = 1; id <= kServers; ++id) {
      if (!replicas_[id - 1]) continue;
      Replica<Payload>& replica = *replicas_[id - 1];
      replica.tick(10);
      for (const Envelope& message : in_flight_)
        if (message.to == id && id != isolated_ && message.from != isolated_ && !random_.chance_permille(30))
          replica.deliver(message);
      act(replica);
      replica.take(output);
    }
    return in_flight_ = output.messages;
  }

 private:
  static constexpr ServerId kServers = 5;

  /// Returns a register's write request, which the protocols with a log take as opaque bytes.
  static Payload entry() {
    ByteWriter bytes;
    bytes.value(RegisterRequest{true, "key", "value", 0, 0});
    return Payload(bytes.bytes());
  }

  void act(Replica<Payload>& replica) {
    if (random_.chance_permille(30)) (void)replica.propose(entry());
    if (random_.chance_permille(30)) (void)replica.read();
    if (random_.chance_permille(5)) (void)replica.compact(0, Compaction::here);
    if (random_.chance_permille(1)) (void)replica.compact(0, Compaction::everywhere);
    if (random_.chance_permille(1))
      (void)replica.reconfigure(Payload("change"), server_bit(1) | server_bit(4) | server_bit(5), 0);
  }

  Rng random_;
  std::vector<std::unique_ptr<Replica<Payload>>> replicas_;
  std::vector<Envelope> in_flight_;
  ServerId isolated_ = 0;
};

std::string hexadecimal(const std::string& bytes) {
  std::string text;
  for (const unsigned char byte : bytes)
    text += {"0123456789abcdef"[byte >> 4], "0123456789abcdef"[byte & 15]};
  return text;
}

/// Writes one line per protocol and message kind: protocol, kind, sender, receiver, term or ballot, and
/// bytes.
void write_messages(const std::string& path) {
  constexpr size_t kMaxBytes = 400;
  std::ofstream file(path);
  for (const Protocol<Payload>* protocol : server_protocols()) {
    std::map<int, Envelope> longest;
    for (uint64_t seed = 1; seed <= 20; ++seed) {
      SampleCluster cluster(*protocol, seed);
      for (int step = 0; step < 1500; ++step) {
        for (const Envelope& message : cluster.step()) {
          Envelope& kept = longest.try_emplace(message.kind, message).first->second;
          const size_t size = protocol->bytes(message).size();
          if (size <= kMaxBytes && size >= protocol->bytes(kept).size()) kept = message;
        }
      }
    }
    for (const auto& [kind, message] : longest)
      file << protocol->info().id << ' ' << kind << ' ' << message.from << ' ' << message.to << ' '
           << protocol->label(message).epoch.number << ' ' << hexadecimal(protocol->bytes(message)) << '\n';
  }
}

void write_greeting(const std::string& path, uint32_t incarnation) {
  native::Hello hello;
  hello.seed = 11;
  hello.cluster = 12;
  hello.protocol = "omnipaxos";
  hello.id = 2;
  hello.to = 3;
  hello.incarnation = incarnation;
  hello.folder = 13;
  hello.address = {2, "two.example", 7102};
  ByteWriter payload;
  payload.value(hello);
  std::string record;
  native::append_record(record, 0, {1, native::RecordKind::hello, payload.bytes()});
  std::ofstream(path, std::ios::binary) << record;
}

/// Writes the storage of a single server that decided "abc" in ballot 7.
void write_storage_file(const std::string& path) {
  std::filesystem::remove(path);
  auto file = *native::StorageFile<char>::create(path);
  omnipaxos::Config config;
  config.pid = 1;
  config.peers = {};
  auto server = *omnipaxos::OmniPaxos<char>::with(config, {{}, {}, MemoryState(false), {}}, {.elect = false});
  const auto save = [&] {
    auto& state = server.paxos().storage().state;
    do {
      if (!file.write(server.paxos().storage())) std::abort();
      state.set_durable(state.written());
      server.storage_progress();
      server.get_outgoing_msgs();
    } while (state.durable() != state.written());
  };
  save();
  server.handle_leader({7, 0, 1});
  save();
  for (const char entry : {'a', 'b', 'c'}) {
    (void)server.propose_normal(entry);
    save();
  }
}

void write_saved_progress(const std::string& settings_path, const std::string& link_path) {
  ui::Settings settings;
  settings.theme = ui::ThemeName::projector;
  settings.letter_keys = false;
  settings.lab = true;
  settings.speed = 2;
  settings.width = 1280;
  settings.height = 720;
  settings.hidden = {"Heartbeat"};
  settings.progress = {
      {"raft-one-entry", "omni-chain"}, "raft-five-logs", 3, 8, {{1, 0, 20811}, {9, 1, 20790}}};
  std::ofstream(settings_path) << ui::write_settings(settings);
  std::ofstream(link_path) << ui::progress_link(settings.progress);
}

/// Returns the result code, in format 1, of a student who answers every question correctly.
std::string perfect_result(const exam::Plan& plan) {
  std::vector<exam::Question> asked;
  exam::Ticks ticks;
  while (asked.size() < plan.count) {
    asked.push_back(exam::next_question(plan, asked));
    ticks.emplace_back();
    for (const auto& option : asked.back().options) ticks.back().push_back(option.right);
  }
  return exam::result_code(plan, ticks);
}

void print_submission(const grading::Assignment& exam, const std::string& number = {}) {
  grading::Submission student{exam, "Student Ö", {}, number};
  student.answers = exam::read_result_code(perfect_result(grading::student_plan(student)))->ticked;
  std::puts(grading::submission_code(student).c_str());
}

/// Prints the codes, in all formats, of exams in which every answer is right, so that any changed question
/// lowers the score.
void print_exam_codes() {
  for (const char* id : {"exam-1.2.3.4.5.6.7.8.9.10-7-10", "exam-1.9-12-4", "exam-11.12.13-5-6"}) {
    const exam::Plan plan = exam::read_plan(id).value();
    std::puts(perfect_result(plan).c_str());
    print_submission({plan, 60});
  }
  exam::Plan every_kind{.seed = 3, .count = static_cast<uint32_t>(exam::kinds().size()), .textbook = true};
  for (const exam::Kind& kind : exam::kinds()) every_kind.kinds.push_back(kind.number);
  print_submission({every_kind, 60, true, true}, "s-1001");
  const exam::Plan short_exam = exam::read_plan("exam-textbook-hard-1.9-12-4").value();
  print_submission({short_exam, 60, true, false});
  print_submission({short_exam, 60, false, true}, "s-1001");
}

}  // namespace

int main(int argc, char** argv) {
  if (argc != 2) return 2;
  const std::string directory = argv[1];
  write_messages(directory + "/peer-messages.txt");
  write_greeting(directory + "/peer-greeting.bin", 4);
  write_greeting(directory + "/peer-greeting-flags.bin", native::Hello::kRequiredFlags);
  write_storage_file(directory + "/storage-file.bin");
  write_saved_progress(directory + "/settings.txt", directory + "/progress-link.txt");
  print_exam_codes();
}
