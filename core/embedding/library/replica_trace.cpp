#include "library/replica_trace.h"

#include <chrono>
#include <fstream>
#include <tuple>

#include "node/live/private_trace.h"
#include "node/live/trace_file.h"
#include "omnipaxos/adapter/describe.h"
#include "omnipaxos/adapter/omnipaxos_replica.h"
#include "trace/description_diff.h"
#include "trace/detail_diff.h"
#include "trace/events.h"
#include "trace/trace_writer.h"
#include "view/notes.h"

namespace paxoscope::omnipaxos::detail {
namespace {

template <class Clock>
TimeUs microseconds_on() {
  return Clock::now().time_since_epoch() / std::chrono::microseconds(1);
}

/// Shortens a long label, so that a line of many entries can be read. A hash keeps different labels apart.
std::string bounded_label(const std::string& label) {
  constexpr size_t kKeptBytes = 256;
  if (label.size() <= 2 * kKeptBytes) return label;
  return concat(label.substr(0, kKeptBytes), "…", hex16(hash_of(std::string_view(label))));
}

/// Describes the replica with the simulator's code, which it gives messages and a storage of the simulator's
/// types.
class ReplicaTraceFile final : public ReplicaTrace {
 public:
  ReplicaTraceFile(const std::string& path, uint64_t bytes, ServerId server)
      : file_(path, std::ios::binary | std::ios::app), bytes_(bytes), server_(server) {}
  ~ReplicaTraceFile() override { write(traces::stop_event(traces::StopReason::exit)); }

  /// Returns false if the file cannot be written.
  bool write_header(const PaxosValues& values) {
    traces::TraceHeader header = traces::header_for(protocol_.info(), texts_);
    header.server = server_;
    header.repeats_ids = true;
    header.servers = values.members;
    header.incarnation = values.incarnation;
    header.directory = texts_.intern(hex16(server_));
    header.utc_us = microseconds_on<std::chrono::system_clock>();
    header.time_us = microseconds_on<std::chrono::steady_clock>();
    file_ << traces::header_line(header, texts_);
    write(traces::plain_event(traces::LineKind::start));
    return file_.good();
  }

  void report_message(const Message<std::string>& message) override {
    if (!file_.is_open()) return;
    const auto command = [](const std::string& label) {
      return Command::make(0, 0, label.size() <= Command::kMaxText ? label : "entry");
    };
    Letters<OmniPaxosMessage> letters;
    letters.open().push_back(convert_message<Command>(message, command));
    std::vector<Envelope> envelopes;
    letters.hand_out(envelopes);
    const Envelope& envelope = envelopes.front();
    // The library's messages carry no numbers, so both ends identify one by its contents.
    Hasher contents;
    contents.add(std::string_view(protocol_.bytes(envelope)));
    const std::string id = hex16(contents.value());
    const MessageLabel label = protocol_.label(envelope);
    const traces::MessageIdentity identity{id, message.from, message.to, type_of(label), label.epoch};
    if (message.from != server_) return write(traces::receive_event(identity, texts_));
    traces::TraceLine send = traces::send_event(identity, texts_);
    MessageView view;
    protocol_.describe(envelope, view);
    const auto* forward = std::get_if<Forward<std::string>>(&message.body);
    traces::add_description(label.family,
                            forward != nullptr && forward->stop ? traces::kStopSignLabel : view.value, send,
                            texts_);
    traces::add_fields(view.fields, send, texts_);
    write(std::move(send));
  }

  void report_notes(const std::vector<Note>& notes) override {
    for (const Note& note : notes) {
      if (!file_.is_open()) return;
      const NoteView explained = render_note(note, protocol_.info().rules);
      write(traces::note_event(explained.rule, explained.sentence, texts_));
    }
  }

  void report_state(const TracedState& now, const std::vector<Settled>& settled) override {
    if (!file_.is_open()) return;
    const LogIndex first = first_changed_index(now);
    mirror(now);
    const OmniPaxosDurable durable(storage_);
    ServerView view;
    durable.describe({first, UINT32_MAX}, view);
    describe_volatile_state(now, view);

    traces::StateReport state;
    for (LogCell& cell : view.cells) {
      if (state.entries.size() == kEntriesPerLine) {
        state.promised = view.epoch;
        state.length = cell.index - 1;
        state.decided = std::min(view.decided_index, cell.index - 1);
        state.trimmed = view.trimmed_to;
        if (auto event = traces::state_event(std::exchange(state, {}))) write(std::move(*event));
      }
      cell.label = cell.state == CellState::stop_sign ? traces::kStopSignLabel
                                                      : bounded_label(now.label_at(cell.index));
      if (cell.label.empty()) cell.label = "entry";
      if (state.entries.empty()) state.first = cell.index;
      state.entries.push_back(traces::entry_of(cell, "", view.decided_index, texts_));
    }
    std::vector<Configuration> configurations;
    durable.configurations(configurations);
    details_.add_server(view, configurations, now.config != nullptr ? now.config->accept_quorum() : 0,
                        durable.facts().next, texts_);
    view.fields.clear();
    description_.add_changes(view, state, texts_);
    if (state.role) state.leads = view.leads;
    if (const Position position{view.epoch, view.log_length, view.decided_index, view.trimmed_to};
        std::exchange(position_, position) != position || !state.entries.empty()) {
      std::tie(state.promised, state.length, state.decided, state.trimmed) = position;
      state.snapshot = view.snapshot_to;
    }
    for (const Settled& how : settled) {
      if (details_.count_futures() == kEntriesPerLine) write_state(std::exchange(state, {}));
      News<Command> news;
      describe_outcome(how, now.values->configuration, news);
      details_.add_outcome(news, texts_);
    }
    add_open_futures(now);
    write_state(std::move(state));
  }

 private:
  static constexpr size_t kEntriesPerLine = 512;

  /// The promise, the log's length, the decided index and the compacted index.
  using Position = std::tuple<Epoch, LogIndex, LogIndex, LogIndex>;

  /// Entries are replaced only when the replica accepts another ballot's log, or installs a sealed one.
  [[nodiscard]] LogIndex first_changed_index(const TracedState& now) const {
    constexpr LogIndex kRecentEntries = 64;
    const PaxosValues &before = storage_.state.values(), &after = *now.values;
    const bool is_same_log = before.accepted == after.accepted &&
                             before.sealed.size() == after.sealed.size() &&
                             before.configuration == after.configuration;
    const LogIndex reported = !position_    ? after.decided - std::min(after.decided, kRecentEntries)
                              : is_same_log ? storage_.log.length()
                                            : before.decided;
    return std::max(reported, now.trimmed_to) + 1;
  }

  /// Makes `storage_` equal to the replica's, except that its entries are blank.
  void mirror(const TracedState& now) {
    storage_.state.edit() = *now.values;
    storage_.attempts = *now.attempts;
    if (storage_.log.trimmed_to() != now.trimmed_to) {
      storage_.log.reset_to(now.trimmed_to);
      storage_.snapshot = std::make_shared<Snapshot<Command>>(
          Snapshot<Command>{now.trimmed_to, 0, now.has_snapshot, {}, *now.compacted, {}});
    }
    while (storage_.log.length() < now.attempts->length()) storage_.log.append(Command());
    storage_.log.truncate(now.attempts->length());
  }

  static void describe_volatile_state(const TracedState& now, ServerView& view) {
    const PaxosValues& values = *now.values;
    view.activity.clear();
    view.configuration = values.configuration;
    view.joining = now.joining;
    for (const TracedState::Piece& piece : now.fetching)
      view.catch_up.push_back({piece.from, piece.to, piece.donor, piece.done});
    view.shadow_log.next_counter = now.next_counter;
    view.shadow_log.synchronized = now.phase == Phase::accept;
    if (now.config == nullptr) return describe_idle_role(now.joining != 0, values, view);
    describe_member_role(now.leading, now.overtaken, now.phase, values, view);
    if (view.role == Role::leader) view.leads = view.epoch;
    view.election.emplace(describe_election(*now.election, *now.config)).hand_over =
        hand_over_of(now.leading, now.overtaken, now.phase, values.promised, now.election->leader());
  }

  void write_state(traces::StateReport state) {
    details_.take(state);
    if (auto event = traces::state_event(std::move(state))) write(std::move(*event));
  }

  void add_open_futures(const TracedState& now) {
    const ConfigurationId configuration = now.values->configuration;
    std::vector<News<Command>> open;
    open.reserve(now.open.size());
    for (const TracedState::OpenAttempt& one : now.open)
      open.push_back({one.future, Fate::placed, false, one.index, paxoscope::name_of(one.attempt),
                      epoch_of(one.attempt.tag, configuration)});
    const auto label = [&](const News<Command>& news) {
      return bounded_label(now.label_of_attempt(news.attempt.counter).value_or(traces::kStopSignLabel));
    };
    details_.add_open(open, label, texts_);
  }

  /// Flushes each line, so that the trace of a crash is whole. A full file ends with a gap.
  void write(traces::TraceLine event) {
    if (bytes_ >= traces::kMaxFileBytes) event = traces::plain_event(traces::LineKind::gap);
    event.server = server_;
    event.time_us = microseconds_on<std::chrono::steady_clock>();
    const std::string line = traces::event_line(event, texts_, ++lines_);
    texts_.clear();
    file_ << line << std::flush;
    bytes_ += line.size();
    if (event.kind == traces::LineKind::gap) file_.close();
  }

  std::ofstream file_;
  uint64_t bytes_;
  uint64_t lines_ = 0;
  ServerId server_;
  OmniPaxosProtocol protocol_;
  OmniPaxosStorage storage_;
  std::optional<Position> position_;  ///< As last reported.
  traces::TextPool texts_;
  traces::DescriptionDiff description_;
  traces::DetailDiff details_;
};

}  // namespace

Result<std::unique_ptr<ReplicaTrace>> ReplicaTrace::open(const std::string& path, ServerId server,
                                                         const PaxosValues& values) {
  const Result<uint64_t> kept =
      native::prepare_trace_file(path, server, values.incarnation, traces::kMaxFileBytes / 2);
  if (!kept) return fail(kept.error().text);
  if (const Result<void> made = native::create_private_trace(path); !made) return fail(made.error().text);
  auto trace = std::make_unique<ReplicaTraceFile>(path, *kept, server);
  if (!trace->write_header(values)) return fail("cannot write the trace " + path);
  return trace;
}

}  // namespace paxoscope::omnipaxos::detail
