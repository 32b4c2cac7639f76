// Writes the fixtures of the formats that 0.2.0 and later added: a compacted storage file, StorageChanges
// records, configuration options, trivially copyable entries, a library's trace, a store's snapshot parts,
// test cases, server cases, Solve links, and assignments with hand-ins.
// record_release.py builds and runs it: record_formats OUTPUT_DIRECTORY
#define DOCTEST_CONFIG_IMPLEMENT  // solutions.h uses its assertions.
#include <doctest/doctest.h>

#include <filesystem>
#include <fstream>
#include <string>
#include <vector>

#include "library/encoding.h"
#include "node/storage_file/storage_file.h"
#include "node/store/key_values.h"
#include "node_simulation/workload/case_file.h"
#include "protocols.h"
#include "sample_cases.h"
#include "sample_entries.h"
#include "sample_questions.h"
#include "solve/question_link.h"
#include "tests/library/key_value.h"
#include "tests/teaching/assignment/solutions.h"

namespace {

using namespace paxoscope;

void write_file(const std::string& path, const std::string& bytes) {
  std::ofstream(path, std::ios::binary) << bytes;
}

/// Server 2 decides a, b and c, replaces a and b by a snapshot, and decides d. Each write goes both to a
/// storage file and to a list of records.
void write_compacted_storage(const std::string& file_path, const std::string& records_path) {
  using test_library::KeyValue;
  std::filesystem::remove(file_path);
  auto file = native::StorageFile<KeyValue>::create(file_path, "blue").value();
  auto server = omnipaxos::Paxos<KeyValue>::with(1, 2, {}, file.storage()).value();
  omnipaxos::WritePosition written;
  std::vector<std::string> records;
  const auto run = [&] {
    for (int tick = 0; tick < 60; ++tick) {
      server.tick();
      server.get_outgoing_msgs();
      if (server.storage().state.durable() == server.written()) continue;
      records.push_back(to_bytes(omnipaxos::StorageChanges<KeyValue>::of(server.storage(), written)));
      REQUIRE(file.write(server.storage()));
      written = omnipaxos::WritePosition(server.storage());
      server.completed(server.written());
    }
  };
  for (const KeyValue& entry : {KeyValue{"a", 1}, {"b", 2}, {"c", 3}}) REQUIRE(server.propose_normal(entry));
  run();
  REQUIRE(server.snapshot(2));
  run();
  REQUIRE(server.propose_normal({"d", 4}));
  run();
  write_file(records_path, to_bytes(records));
}

/// Server 2 starts configuration 2 with metadata, and stores the undecided stop-sign of configuration 3,
/// which also has flexible quorums. It then announces that configuration. It traces all of this.
void write_configuration_options(const std::string& directory) {
  auto server = omnipaxos::Paxos<char>::with(1, 2, {}, {}).value();
  std::filesystem::remove(directory + "/trace-library.jsonl");
  REQUIRE(server.trace_to(directory + "/trace-library.jsonl", [](char entry) { return std::string{entry}; }));
  const auto run = [&] {
    for (int tick = 0; tick < 40; ++tick) {
      server.tick();
      for (const auto& message : server.get_outgoing_msgs())
        if (std::holds_alternative<omnipaxos::NewConfiguration>(message.body))
          write_file(directory + "/peer-options.bin", to_bytes(message));
    }
  };
  run();
  REQUIRE(server.propose_configuration({2}, 2, {.metadata = "second"}));
  run();
  // Paxos would refuse these members, which do not exist.
  REQUIRE(server.Service::propose_configuration(char{}, server.member_set({2, 5, 7, 16}).value(), 5,
                                                {3, 2, "third"}));
  std::filesystem::remove(directory + "/storage-options.bin");
  REQUIRE(
      native::StorageFile<char>::create(directory + "/storage-options.bin").value().write(server.storage()));
  write_file(directory + "/storage-changes-options.bin",
             to_bytes(omnipaxos::StorageChanges<char>::of(server.storage(), {})));
  run();
}

/// Server 2 decides the sample bookings. The first has a record of its own, and the others share one.
void write_bookings(const std::string& path) {
  using compat::kSampleBookings;
  std::filesystem::remove(path);
  auto file = native::StorageFile<compat::Booking>::create(path).value();
  auto server = omnipaxos::Paxos<compat::Booking>::with(1, 2, {}, file.storage()).value();
  const auto run = [&] {
    for (int tick = 0; tick < 60; ++tick) {
      server.tick();
      server.get_outgoing_msgs();
      if (server.storage().state.durable() == server.written()) continue;
      REQUIRE(file.write(server.storage()));
      server.completed(server.written());
    }
  };
  REQUIRE(server.propose_normal(kSampleBookings[0]));
  run();
  REQUIRE(server.propose_normal(kSampleBookings[1]));
  REQUIRE(server.propose_normal(kSampleBookings[2]));
  run();
}

/// Writes a snapshot with one row in each part: a session, two values and a watched key.
void write_store_parts(const std::string& path) {
  native::KeyValues store(1);
  const std::vector<std::vector<std::string_view>> commands = {{"SESSION"},
                                                               {"ONCE", "1", "7", "INCRBY", "counter", "41"},
                                                               {"WATCH", "kept", "changed"},
                                                               {"SET", "changed", "value"}};
  LogIndex position = 0;
  for (const auto& words : commands) {
    const auto encode = words[0] == "WATCH" ? native::encode_watch_entry : native::encode_command_entry;
    ++position;
    store.apply(position, {encode(words), 1000 * position});
  }
  std::vector<std::string> parts;
  const auto snapshot = store.snapshot();
  for (std::string part = snapshot->next(); !part.empty(); part = snapshot->next()) parts.push_back(part);
  write_file(path, to_bytes(parts));
}

/// Writes a case that has every action, fault, trigger, victim and read mode.
void write_server_case(const std::string& path, native::sim::Bandwidth bandwidth) {
  using namespace native::sim;
  workload::ServerCase saved{.seed = UINT64_MAX, .leases = true, .warm_up = false, .duration = 2'000'000};
  saved.bandwidth = bandwidth;
  for (const auto* protocol : server_protocols())
    if (protocol->info().id == std::string_view("raft-both")) saved.protocol = protocol;
  saved.servers = {{100, 500, ReadPath::read_index, 2'000, 600, 64'000},
                   {110, 510, ReadPath::lease, 2'100, 610, 65'000},
                   {120, 520, ReadPath::log, 2'200, 620, 66'000}};
  for (uint32_t i = 0; i < workload::kActionCount; ++i) {
    const auto action = static_cast<workload::Action>(i);
    const bool is_task = workload::is_operator_task(action);
    if (!workload::supports(saved.protocol->info(), action)) continue;
    (is_task ? saved.tasks : saved.requests)
        .push_back({50'000 * i, action, is_task ? 0 : i % 8, i + 1, i + 2});
  }
  for (uint32_t i = 0; i < std::max(kFaultKinds, kTriggers); ++i)
    saved.faults.push_back({static_cast<FaultKind>(i % kFaultKinds), 60'000 * i, 20'000 + i,
                            static_cast<Trigger>(i % kTriggers), static_cast<Victim>(i % 5), i + 1, i + 2});
  write_file(path, workload::write_server_case(saved));
}

/// Writes each ready-made assignment, followed by a hand-in that solves it and one that stops after a move.
void write_assignments(const std::string& path) {
  using namespace assignment;
  std::ofstream file(path);
  for (const ReadyMadeTask& task : ready_made_tasks()) {
    const std::string script = solution_script(task.id);
    HandIn unfinished = scripted_hand_in(task.assignment, {"Student Å"}, script);
    unfinished.moves.resize(1);
    file << format_assignment(task.assignment) << ' '
         << format_hand_in(scripted_hand_in(task.assignment, {"Student Ö", "s-1001"}, script)) << ' '
         << format_hand_in(unfinished) << '\n';
  }
}

void write_solve_links(const std::string& path) {
  std::ofstream file(path);
  for (const solve::Question& question : solve::sample_linked_questions_since_060())
    file << solve::question_link(question) << '\n';
}

std::string output_directory;

TEST_CASE("record") {
  const std::string& directory = output_directory;
  write_compacted_storage(directory + "/storage-compacted.bin", directory + "/storage-changes.bin");
  write_configuration_options(directory);
  write_bookings(directory + "/storage-padded.bin");
  write_store_parts(directory + "/store-parts.bin");
  write_file(directory + "/lab.case", testing::write_case_file(testing::sample_lab_case()));
  write_file(directory + "/node.case", testing::write_case_file(testing::sample_node_case()));
  write_file(directory + "/key-value.case", testing::write_case_file(testing::sample_key_value_case()));
  write_server_case(directory + "/server.case", {});
  write_server_case(directory + "/server-bandwidth.case", {.disk = 1'000'000, .link = 5'000'000});
  write_solve_links(directory + "/solve-links.txt");
  write_assignments(directory + "/assignments.txt");
}

}  // namespace

int main(int argc, char** argv) {
  if (argc != 2) return 2;
  output_directory = argv[1];
  return doctest::Context().run();
}
