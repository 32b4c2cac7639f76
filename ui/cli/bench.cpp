// paxoscope bench
#include "analysis/benchmarks/bench.h"

#include <unistd.h>

#include <cerrno>
#include <chrono>
#include <cstdio>
#include <cstdlib>
#include <cstring>

#include <filesystem>
#include <memory>
#include <vector>

#include "base/json_writer.h"
#include "base/text.h"
#include "node/storage_file/storage_file.h"

#include "ui/cli/command.h"

namespace paxoscope::command {

namespace {

double steady_seconds() {
  return std::chrono::duration<double>(std::chrono::steady_clock::now().time_since_epoch()).count();
}

/// Three storage files, in a new directory below `folder`.
class Files : public BenchDisk {
 public:
  explicit Files(const std::string& folder) {
    std::string directory = (std::filesystem::path(folder) / "paxoscope-bench-XXXXXX").string();
    if (::mkdtemp(directory.data()) == nullptr) {
      error_ = concat("cannot create a directory in ", folder, ": ", std::strerror(errno));
      return;
    }
    directory_ = std::move(directory);
    for (int i = 0; i < 3; ++i) {
      auto file = native::StorageFile<BenchEntry>::create(concat(directory_, "/", i));
      if (!file) {
        error_ = file.error().text;
        return;
      }
      files_.push_back(std::make_unique<native::StorageFile<BenchEntry>>(std::move(*file)));
    }
  }
  ~Files() override {
    std::error_code ignored;
    if (!directory_.empty()) std::filesystem::remove_all(directory_, ignored);
  }
  void write(size_t replica, const BenchStorage& storage) override {
    if (!error_.empty()) return;
    ++writes_;
    if (auto done = files_[replica]->write(storage); !done) error_ = done.error().text;
  }
  uint64_t writes() const { return writes_; }
  const std::string& error() const { return error_; }

 private:
  std::string directory_;
  std::vector<std::unique_ptr<native::StorageFile<BenchEntry>>> files_;
  std::string error_;
  uint64_t writes_ = 0;
};

/// A sync costs far more than all else, so a second's worth of batches says enough.
struct FileRate {
  uint32_t batch;
  double entries_per_s;
  double writes_per_s;
};
Result<std::vector<FileRate>> bench_files(const std::string& folder, uint64_t batches) {
  std::vector<FileRate> rates;
  for (size_t i = 0; i < kBenchSetupCount; ++i) {
    if (!kBenchSetups[i].delayed_writes) continue;
    Files files(folder);
    if (!files.error().empty()) return fail(files.error());
    const double start = steady_seconds();
    const uint64_t decided = bench_decide(batches * kBenchSetups[i].batch, kBenchSetups[i], &files);
    const double passed = steady_seconds() - start;
    if (!files.error().empty()) return fail(files.error());
    rates.push_back({kBenchSetups[i].batch, static_cast<double>(decided) / passed, static_cast<double>(files.writes()) / passed});
  }
  return rates;
}

uint64_t whole(double rate) { return static_cast<uint64_t>(rate); }

}  // namespace

int bench(const BenchArguments& arguments) {
  const uint64_t divisor = arguments.quick ? 100 : 1;
  std::vector<FileRate> in_files;
  if (!arguments.files.empty()) {
    auto measured = bench_files(arguments.files, 1000 / divisor);
    if (!measured) return bad_input(measured.error().text);
    in_files = std::move(*measured);
  }
  const BenchSizes full;
  const BenchReport report = run_bench(steady_seconds, {full.entries / divisor, full.events / divisor, full.copies / divisor});
  if (arguments.json) {
    Json json;
    for (size_t i = 0; i < kBenchSetupCount; ++i)
      json["decided_per_s"][kBenchSetups[i].id] = whole(report.decided_per_s[i]);
    for (const FileRate& rate : in_files)
      json["decided_per_s"]["batch_" + std::to_string(rate.batch) + "_files"] = whole(rate.entries_per_s);
    json["world_copies_per_s"] = whole(report.world_copies_per_s);
    json["events_per_s"] = whole(report.events_per_s);
    say(json_line(json));
    return kHeld;
  }
  const auto million = [](double rate) { return rate / 1e6; };
  std::printf("OmniPaxos, three replicas in one thread, 16-byte entries decided by every replica:\n");
  for (size_t i = 0; i < kBenchSetupCount; ++i) {
    const BenchSetup& setup = kBenchSetups[i];
    std::printf("  batch %3u  %8.2f million entries/s%s\n", setup.batch, million(report.decided_per_s[i]),
                setup.delayed_writes ? ", writes become durable one round later" : setup.snapshots ? ", with snapshots" : "");
  }
  for (const FileRate& rate : in_files)
    std::printf("  batch %3u  %8.4f million entries/s, each write synced to a file (%.0f writes/s)\n", rate.batch,
                million(rate.entries_per_s), rate.writes_per_s);
  std::printf("Simulator, five servers, invariants checked:\n");
  std::printf("  events     %8.2f million/s\n", million(report.events_per_s));
  std::printf("  copies     %8.3f million simulator states/s\n", million(report.world_copies_per_s));
  return kHeld;
}

}  // namespace paxoscope::command
