#include <sys/wait.h>

#include <algorithm>
#include <array>
#include <charconv>

#include "base/assert.h"
#include "go/adapter_process.h"
#include "go/go_program.h"
#include "go/go_source.h"
#include "go/playback_stream.h"
#include "go/record_decoder.h"
#include "go/toolchain.h"

namespace paxoscope::testing {
namespace {

constexpr size_t kMaxAbortTextBytes = 500;

/// Removes the date and time that package log puts before a line.
std::string_view without_log_time(std::string_view line) {
  for (int part = 0; part < 2; ++part) {
    const size_t end = line.find_first_not_of("0123456789/:.");
    if (end == std::string_view::npos || end < 8 || line[end] != ' ') break;
    line.remove_prefix(end + 1);
  }
  return line;
}

/// All servers of a run, in one process of the built solution.
class GoCluster final : public Cluster {
 public:
  GoCluster(std::shared_ptr<const GoBinary> binary, std::unique_ptr<AdapterProcess> process, uint32_t servers)
      : binary_(std::move(binary)),
        process_(std::move(process)),
        servers_(servers),
        decoder_(servers),
        prints_(servers) {}

  void start(ServerId server) override { queue(adapter::Input::start, server); }
  void crash(ServerId server) override { queue(adapter::Input::crash, server); }
  void deliver(MessageId message) override { inputs_.push_back({adapter::Input::deliver, message}); }
  void time_out(MessageId request) override { lose(request); }
  void delay_service(ServerId server, TimeUs delay_us) override {
    queue(adapter::Input::delay_service, server, delay_us);
  }
  void lose(MessageId message) override { inputs_.push_back({adapter::Input::lose, message}); }
  void propose(ServerId server, int64_t command) override { queue(adapter::Input::propose, server, command); }
  void invoke(size_t position, const ClerkOperation& operation) override {
    std::string details;
    adapter::append_number(details, static_cast<int64_t>(operation.action));
    adapter::append_number(details, operation.version);
    adapter::append_text(details, operation.key);
    adapter::append_text(details, operation.value);
    inputs_.push_back(
        {adapter::Input::invoke, operation.clerk, static_cast<int64_t>(position), std::move(details)});
  }
  void deliver_call(size_t call) override {
    inputs_.push_back({adapter::Input::deliver_call, static_cast<uint32_t>(call)});
  }
  void end_call(size_t call, bool with_reply) override {
    inputs_.push_back({adapter::Input::end_call, static_cast<uint32_t>(call), with_reply ? 1 : 0});
  }

  Result<TimeUs> run_until(TimeUs deadline_us, Transcript& transcript) override {
    if (ended_) return fail("The run cannot continue, because the solution's process has ended.");
    const auto first_event = std::ssize(transcript.events);
    deadline_us_ = std::max(deadline_us, now_us_);
    const Result<std::optional<RecordDecoder::Ending>> ending = exchange(take_inputs(transcript), transcript);
    ended_ = !ending || ending->has_value();
    if (auto running = check_not_stopped(); !running) return tl::unexpected(running.error());
    if (!ending) return tl::unexpected(ending.error());

    // Prints that came through the pipe, or had no line break, arrived out of order.
    prints_.flush(transcript.events);
    const auto is_earlier = [](const Event& a, const Event& b) { return a.time_us < b.time_us; };
    const auto added = transcript.events.begin() + first_event;
    if (!std::is_sorted(added, transcript.events.end(), is_earlier))
      std::stable_sort(added, transcript.events.end(), is_earlier);
    now_us_ = std::max(now_us_, process_->now_us());
    if (added != transcript.events.end()) now_us_ = std::max(now_us_, transcript.events.back().time_us);

    if (const std::optional<RecordDecoder::Ending>& last = *ending) {
      // Our edits may compile with a newer runtime and still break it.
      if (binary_->has_untested_go && last->abort.kind != Abort::Kind::output_limit &&
          last->abort.kind != Abort::Kind::memory_limit && last->abort.location.empty())
        return fail("The run ended outside your code (" + last->abort.text +
                    "), so this Go may be too new for Paxoscope. " + kSupportedGoAdvice);
      now_us_ = std::clamp(last->time_us, now_us_, deadline_us_);
      transcript.events.push_back({.type = EventType::aborted,
                                   .time_us = now_us_,
                                   .server = last->server,
                                   .abort = std::make_shared<const Abort>(last->abort)});
    }
    return now_us_;
  }

  std::vector<BlockedThread> blocked_threads() override {
    if (std::exchange(ended_, true)) return {};
    Transcript ignored;
    inputs_ = {{adapter::Input::list_goroutines}};
    deadline_us_ = now_us_;
    if (!exchange(take_inputs(ignored), ignored)) return {};

    std::vector<BlockedThread> threads;
    const RecordDecoder::GoroutineList& list = decoder_.goroutines();
    for (const Goroutine& goroutine : parse_goroutines(list.dump)) {
      const auto listed = list.servers.find(goroutine.id);
      const ServerId server = listed != list.servers.end() ? listed->second
                              : binary_->exact             ? 0
                                                           : server_by_address(goroutine);
      if (!contains(up_, server)) continue;
      const int64_t job = listed != list.servers.end() ? list.jobs.at(goroutine.id) : 0;
      const auto reason = binary_->sources.blocking_reason(goroutine);
      if (reason)
        threads.push_back({.server = server,
                           .reason = *reason,
                           .location = binary_->sources.location(goroutine),
                           .reads_applies = job == adapter::kApplierJob && !goroutine.calls("(*Raft)."),
                           .call = job >= adapter::kFirstHandlerJob
                                       ? std::optional(static_cast<size_t>(job - adapter::kFirstHandlerJob))
                                       : std::nullopt});
    }
    return threads;
  }

 private:
  struct QueuedInput {
    adapter::Input kind = adapter::Input::start;
    uint32_t subject = 0;  ///< A server or a message.
    int64_t command = 0;
    std::string details = {};
  };

  void queue(adapter::Input kind, ServerId server, int64_t command = 0) {
    PAXO_ASSERT(server >= 1 && server <= servers_);
    PAXO_ASSERT(contains(up_, server) == (kind != adapter::Input::start));
    if (kind == adapter::Input::start || kind == adapter::Input::crash) up_ ^= server_bit(server);
    inputs_.push_back({kind, server, command});
  }

  /// Returns the server that reacts to an input.
  static ServerId recipient(const QueuedInput& input, const Transcript& transcript) {
    if (input.kind >= adapter::Input::invoke) return 0;
    if (input.kind != adapter::Input::deliver && input.kind != adapter::Input::lose) return input.subject;
    PAXO_ASSERT(input.subject >= 1 && input.subject <= transcript.messages.size());
    const Message& message = transcript.message(input.subject);
    return input.kind == adapter::Input::lose && message.reply_to == 0 ? message.from : message.to;
  }

  /// Encodes the queued inputs. A server that crashes at this instant does so before it can react to earlier
  /// ones; otherwise its reaction would follow the crash in the transcript, and be blamed on its next
  /// incarnation.
  std::string take_inputs(const Transcript& transcript) {
    std::array<size_t, kMaxServers + 1> last_crash = {};
    for (size_t i = 0; i < inputs_.size(); ++i)
      if (inputs_[i].kind == adapter::Input::crash) last_crash[inputs_[i].subject] = i;
    std::string bytes;
    for (size_t i = 0; i < inputs_.size(); ++i) {
      if (i < last_crash[recipient(inputs_[i], transcript)]) continue;
      adapter::append_number(bytes, static_cast<int64_t>(inputs_[i].kind));
      adapter::append_number(bytes, inputs_[i].subject);
      adapter::append_number(bytes, inputs_[i].command);
      bytes += inputs_[i].details;
    }
    inputs_.clear();
    return bytes;
  }

  /// Sends one request and reads the answer. Returns how the run ended, if it did.
  Result<std::optional<RecordDecoder::Ending>> exchange(const std::string& inputs, Transcript& transcript) {
    using Status = AdapterProcess::Status;
    const PlaybackStream::PrintHandler print = [&](TimeUs time_us, std::string_view text) {
      prints_.add(0, std::clamp(time_us, now_us_, deadline_us_), text, text.size(), transcript.events);
    };
    const AdapterProcess::OutputHandler output = [&](std::string_view bytes) { playback_.add(bytes, print); };
    decoder_.begin_step();
    if (auto sent = process_->request(inputs, deadline_us_); !sent) return tl::unexpected(sent.error());
    for (;;) {
      const Status status = process_->wait(output);
      if (status != Status::working)
        if (auto decoded = decoder_.decode(process_->take_records(), transcript, prints_); !decoded)
          return tl::unexpected(decoded.error());
      if (status == Status::ended) return explain_end();

      std::optional<Abort> limit = prints_.exceeded_limit();
      if (!limit) limit = decoder_.exceeded_limit();
      if (!limit) limit = process_->exceeded_limit();
      if (limit) {
        process_->dump_stacks_and_end(output);
        if (auto decoded = decoder_.decode(process_->take_records(), transcript, prints_); !decoded)
          return tl::unexpected(decoded.error());
        return blame_busy_goroutine(std::move(*limit));
      }
      if (status == Status::more) process_->resume();
      if (status == Status::done) {
        playback_.release_crash_report(print);
        return std::nullopt;
      }
    }
  }

  /// Explains why the process has ended by itself.
  Result<std::optional<RecordDecoder::Ending>> explain_end() {
    if (std::optional<RecordDecoder::Ending> ending = decoder_.ending()) {
      const std::vector<Goroutine> goroutines = parse_goroutines(std::exchange(ending->abort.stack, {}));
      if (!goroutines.empty() && (goroutines[0].calls("log.Fatal") || goroutines[0].calls("Logger).Fatal")))
        ending->abort.text = "log.Fatal: " + std::string(without_log_time(prints_.last_line()));
      ending->abort.text = as_valid_utf8(ending->abort.text.substr(0, kMaxAbortTextBytes));
      if (!goroutines.empty()) locate(goroutines[0], *ending);
      return ending;
    }
    if (const std::optional<std::string> message = go_crash_message(playback_.crash_report())) {
      if (has_text(*message, "out of memory") || has_text(*message, "cannot allocate memory"))
        return blame_busy_goroutine({Abort::Kind::memory_limit, "the machine has no more"});
      return blame_busy_goroutine(
          {Abort::Kind::panic, as_valid_utf8(message->substr(0, kMaxAbortTextBytes))});
    }
    const int status = process_->exit_status();
    if (!WIFEXITED(status))
      return fail("The solution's process was killed by signal " + std::to_string(WTERMSIG(status)) +
                  ". The machine may be short of memory.");
    return RecordDecoder::Ending{{Abort::Kind::exit, "os.Exit(" + std::to_string(WEXITSTATUS(status)) + ")"},
                                 running_server(),
                                 playback_.last_time_us()};
  }

  /// Attributes an abort to the goroutine that was running when the runtime wrote its crash report.
  [[nodiscard]] RecordDecoder::Ending blame_busy_goroutine(Abort abort) const {
    RecordDecoder::Ending ending{std::move(abort), running_server(), playback_.last_time_us()};
    const std::vector<Goroutine> goroutines = parse_goroutines(playback_.crash_report());
    for (const std::string_view status : {"running", "syscall", "runnable", "preempted"})
      for (const Goroutine& goroutine : goroutines) {
        if (goroutine.status != status || binary_->sources.innermost(goroutine) == nullptr) continue;
        locate(goroutine, ending);
        return ending;
      }
    return ending;
  }

  void locate(const Goroutine& goroutine, RecordDecoder::Ending& ending) const {
    ending.abort.location = binary_->sources.location(goroutine);
    ending.abort.stack = binary_->sources.stack(goroutine);
    // Raft is the first to encode a command, but the service must have registered its type.
    if (!has_text(ending.abort.text, "gob: ")) ending.abort.layer = binary_->sources.layer(goroutine);
    if (ending.server == 0) ending.server = server_by_address(goroutine);
  }

  [[nodiscard]] ServerId running_server() const {
    const uint64_t server = process_->running_server();
    return server <= servers_ ? static_cast<ServerId>(server) : 0;
  }

  /// An unedited runtime does not say whom a goroutine belongs to, but its stack trace often shows the
  /// receiver `rf`.
  [[nodiscard]] ServerId server_by_address(const Goroutine& goroutine) const {
    for (const GoFrame& frame : goroutine.frames) {
      uint64_t address = 0;
      if (!frame.arguments.starts_with("(0x")) continue;
      const char* end = std::from_chars(frame.arguments.data() + 3,
                                        frame.arguments.data() + frame.arguments.size(), address, 16)
                            .ptr;
      if (*end == '?' || address == 0) continue;  // Go marks a value that may be stale.
      for (ServerId server = 1; server <= servers_; ++server)
        if (decoder_.raft_address(server) == address) return server;
    }
    return 0;
  }

  std::shared_ptr<const GoBinary> binary_;
  std::unique_ptr<AdapterProcess> process_;
  uint32_t servers_;
  ServerSet up_ = 0;
  std::vector<QueuedInput> inputs_;
  RecordDecoder decoder_;
  PrintCollector prints_;
  PlaybackStream playback_;
  TimeUs now_us_ = 0, deadline_us_ = 0;
  bool ended_ = false;
};

}  // namespace

ClusterFactory go_cluster_factory(const GoProgram& program) {
  return [binary = program.binary](const ClusterOptions& options) -> Result<std::unique_ptr<Cluster>> {
    PAXO_ASSERT(options.servers >= 1 && options.servers <= kMaxServers);
    auto process = AdapterProcess::start(*binary, options);
    if (!process) return tl::unexpected(process.error());
    return std::make_unique<GoCluster>(binary, std::move(*process), options.servers);
  };
}

}  // namespace paxoscope::testing
