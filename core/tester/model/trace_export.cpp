#include "model/trace_export.h"

#include <algorithm>
#include <set>
#include <utility>

#include "base/text.h"
#include "model/trace_clerks.h"
#include "model/trace_clients.h"
#include "model/trace_messages.h"
#include "model/trace_states.h"
#include "model/trace_steps.h"
#include "trace/trace_writer.h"

namespace paxoscope::testing {
namespace {

// These keep a trace within what a recording holds, so that its verdict is always read.
constexpr size_t kMaxTracedPrintBytes = 2'000;
constexpr size_t kMaxTracedPrints = 100'000;
constexpr size_t kMaxTracedOutputBytes = size_t{16} << 20U;

/// The check under which a log that has become shorter lacks entries that it had to keep.
constexpr std::string_view kKeptEntriesCheck = "ack-kept";

traces::FailureType traced_failure_type(FailureKind kind) {
  switch (kind) {
    case FailureKind::violation:
      break;
    case FailureKind::crash:
    case FailureKind::output:
      return traces::FailureType::crash;
    case FailureKind::hang:
      return traces::FailureType::hang;
    case FailureKind::deadlock:
      return traces::FailureType::deadlock;
    case FailureKind::stall:
      return traces::FailureType::stall;
    case FailureKind::limit:
      return traces::FailureType::limit;
  }
  return traces::FailureType::violation;
}

/// Returns the first event whose print the trace has room for. The last prints are nearest to the failure.
size_t first_traced_print(const Transcript& transcript) {
  size_t prints = 0, bytes = 0;
  for (size_t index = transcript.events.size(); index-- > 0;) {
    const Event& event = transcript.events[index];
    if (event.type != EventType::print) continue;
    bytes += std::min(event.text.size(), kMaxTracedPrintBytes);
    if (++prints > kMaxTracedPrints || bytes > kMaxTracedOutputBytes) return index + 1;
  }
  return 0;
}

/// Removes the date and time with which Go's `log` package begins a line. The lab shows a print's time, and
/// the date is not real.
std::string_view without_log_time(std::string_view print) {
  for (const std::string_view shape :
       {"0000/00/00 00:00:00 ", "0000/00/00 00:00:00.000000 ", "00:00:00 ", "00:00:00.000000 "}) {
    const auto matches = [](char wanted, char c) {
      return wanted == '0' ? c >= '0' && c <= '9' : c == wanted;
    };
    if (print.size() > shape.size() && std::equal(shape.begin(), shape.end(), print.begin(), matches))
      return print.substr(shape.size());
  }
  return print;
}

/// A step takes its headline from its first line, so its lines are written in this order.
int headline_rank(const traces::TraceLine& line) {
  constexpr traces::LineKind kOrder[] = {
      traces::LineKind::start,  traces::LineKind::stop,  traces::LineKind::receive, traces::LineKind::ask,
      traces::LineKind::action, traces::LineKind::event, traces::LineKind::link,    traces::LineKind::step,
      traces::LineKind::answer, traces::LineKind::state, traces::LineKind::send,    traces::LineKind::hold,
      traces::LineKind::drop,   traces::LineKind::print, traces::LineKind::story};
  return static_cast<int>(std::find(std::begin(kOrder), std::end(kOrder), line.kind) - std::begin(kOrder));
}

class TraceExporter {
 public:
  TraceExporter(const Transcript& transcript, const Failure* failure)
      : transcript_(transcript),
        failure_(failure),
        placer_(transcript),
        states_(transcript, placer_, texts_),
        clients_(transcript, texts_),
        first_print_(first_traced_print(transcript)),
        lengths_(transcript.servers + 1),
        ended_(transcript.messages.size() + 1) {}

  std::string write(const TraceInfo& info) {
    const std::vector<StoryStep> no_story;
    const std::vector<StoryStep>& story = failure_ != nullptr ? failure_->story : no_story;
    for (const StoryStep& step : story) tell_message(message_of(step));
    if (failure_ != nullptr) tell_message(failure_->message);

    const std::vector<TraceStep> steps = trace_steps(transcript_, story);
    std::vector<std::vector<traces::TraceLine>> lines;
    size_t verdict_step = steps.size() - 1;
    for (const TraceStep& step : steps) {
      if (step.story != nullptr) verdict_step = lines.size();
      lines.push_back(lines_of(step, lines.empty()));
      if (step.story != nullptr) removal_at_verdict_ = last_removal_;
    }
    if (removal_at_verdict_.state != nullptr && failure_->check == kKeptEntriesCheck)
      removal_at_verdict_.state->removed = removal_at_verdict_.up_to;
    lines[verdict_step].push_back(verdict_line());

    std::string text = traces::header_line(header(info), texts_);
    uint64_t number = 0;
    for (size_t i = 0; i < steps.size(); ++i) {
      for (traces::TraceLine& line : lines[i]) {
        line.time_us = steps[i].time_us;
        text += traces::event_line(line, texts_, 0, number);
      }
      if (!lines[i].empty()) ++number;
    }
    return text;
  }

 private:
  /// A report in which the server at fault lost entries that it had acknowledged.
  struct Removal {
    traces::StateReport* state = nullptr;
    LogIndex up_to = 0;
  };

  traces::TraceHeader header(const TraceInfo& info) {
    traces::TraceHeader header;
    const std::vector<Message>& messages = transcript_.messages;
    const auto is_raft = [](const Message& message) { return message.raft.type != RaftType::other; };
    const bool raft = !transcript_.front_end.clients || messages.empty() ||
                      std::any_of(messages.begin(), messages.end(), is_raft);
    header.protocol = texts_.intern(raft ? "raft" : "lin-kv");
    header.title =
        texts_.intern(concat(info.program.empty() ? "Your Raft" : info.program, ", seed ", info.seed));
    for (ServerId server = 1; server <= transcript_.servers; ++server) {
      header.servers |= server_bit(server);
      header.names.emplace_back(server, texts_.intern(transcript_.name(server)));
    }
    header.test = {texts_.intern(info.program), texts_.intern(std::to_string(info.seed)),
                   texts_.intern(info.replay_command), texts_.intern(info.provenance)};
    return header;
  }

  /// Returns the message that a step of the story is about. The last step is about the offending message
  /// unless a lab solution's step has one of its own.
  [[nodiscard]] MessageId message_of(const StoryStep& step) const {
    const MessageId own = step.event < transcript_.events.size() ? transcript_.events[step.event].message : 0;
    const bool last = &step == &failure_->story.back();
    // A node's fault often shows only in a later message.
    const bool blames = failure_->message != 0 && (own == 0 || transcript_.front_end.clients);
    return last && blames ? failure_->message : own;
  }

  void tell_message(MessageId id) {
    if (id == 0) return;
    told_messages_.insert(id);
    told_messages_.insert(transcript_.message(id).reply_to);
  }

  traces::TraceLine line_of(traces::LineKind kind, ServerId server, std::string_view text = {},
                            MessageId message = 0) {
    traces::TraceLine line;
    line.kind = kind;
    line.server = server;
    line.text = texts_.intern(text);
    if (message != 0) line.id = texts_.intern(std::to_string(message));
    return line;
  }

  traces::TraceLine titled_line(traces::LineKind kind, ServerId server, std::string_view title) {
    traces::TraceLine line = line_of(kind, server);
    line.title = texts_.intern(title);
    return line;
  }

  std::vector<traces::TraceLine> lines_of(const TraceStep& step, bool initial) {
    std::vector<traces::TraceLine> lines;
    // The first line fixes the recording's time 0.
    if (initial) lines.push_back(line_of(traces::LineKind::event, 0));
    ServerSet acting = 0;
    for (const EventIndex index : step.events) {
      const Event& event = transcript_.events[index];
      states_.observe(event);
      acting |= server_bit(event.server);
      if (event.type != EventType::started || !initial) add_event(index, lines);
    }
    for (const ServerId server : servers_in(acting)) add_state(server, lines);
    if (step.story != nullptr) {
      const EventIndex last = static_cast<EventIndex>(transcript_.events.size()) - 1;
      const MessageId message = message_of(*step.story);
      ServerId server = transcript_.events[std::min(step.story->event, last)].server;
      if (const auto ask =
              std::ranges::find_if(lines, [](const auto& line) { return line.operation != nullptr; });
          server == 0 && ask != lines.end())
        server = ask->server;
      if (step.server == 0 && message != 0) server = transcript_.message(message).from;
      lines.push_back(line_of(traces::LineKind::story, server, step.story->detail, message));
      lines.back().title = texts_.intern(step.story->title);
    }
    std::stable_sort(lines.begin(), lines.end(), [](const traces::TraceLine& a, const traces::TraceLine& b) {
      return headline_rank(a) < headline_rank(b);
    });
    return lines;
  }

  void add_state(ServerId server, std::vector<traces::TraceLine>& lines) {
    auto state = states_.report(server);
    if (!state) return;
    if (state->length) {
      const LogIndex had = std::exchange(lengths_[server], *state->length);
      const LogIndex kept = std::min(had, static_cast<LogIndex>(states_.acknowledged(server)));
      // A node's vote request shows where its log ends.
      const bool certain = !state->inferred || transcript_.front_end.clients;
      if (failure_ != nullptr && server == failure_->server && certain && *state->length < kept)
        last_removal_ = {state.get(), kept};
    }
    lines.push_back(line_of(traces::LineKind::state, server));
    lines.back().state = std::move(state);
  }

  void add_event(EventIndex index, std::vector<traces::TraceLine>& lines) {
    const Event& event = transcript_.events[index];
    const ServerId server = event.server;
    const auto add_title = [&](traces::LineKind kind, const std::string& words) {
      lines.push_back(titled_line(kind, server, words));
    };
    switch (event.type) {
      case EventType::sent:
        return lines.push_back(traced_send(transcript_.message(event.message),
                                           told_messages_.contains(event.message), transcript_, placer_,
                                           texts_));
      case EventType::delivered:
        return end_arrow(line_of(traces::LineKind::receive, server), event.message, lines);
      case EventType::lost:
        return end_arrow(line_of(traces::LineKind::drop, 0), event.message, lines);
      case EventType::duplicated:
        copied_.insert(event.message);
        lines.push_back(traced_send(transcript_.message(event.message),
                                    told_messages_.contains(event.message), transcript_, placer_, texts_));
        lines.back().id = copy_id(event.message);
        return;
      case EventType::held:
        return lines.push_back(line_of(traces::LineKind::hold, 0, {}, event.message));
      case EventType::proposed:
        if (event.accepted)
          add_title(traces::LineKind::action,
                    concat(transcript_.name(server), " accepts command ", event.command,
                           " from a client for index ", event.index));
        return;
      case EventType::applied:
        lines.push_back(
            line_of(traces::LineKind::step, server, event.command != 0 ? std::to_string(event.command) : ""));
        lines.back().number = static_cast<uint64_t>(std::max<int64_t>(event.index, 0));
        return;
      case EventType::snapshot_taken:
        return add_title(
            traces::LineKind::event,
            concat(transcript_.name(server), "'s service takes a snapshot up to index ", event.index));
      case EventType::snapshot_restored:
        lines.push_back(titled_line(
            traces::LineKind::step, server,
            concat(transcript_.name(server), "'s service restores a snapshot up to index ", event.index)));
        lines.back().number = static_cast<uint64_t>(std::max<int64_t>(event.index, 0));
        return;
      case EventType::print:
        return add_print(index, lines);
      case EventType::aborted:
        return add_abort(event, lines);
      case EventType::started:
        return lines.push_back(line_of(traces::LineKind::start, server));
      case EventType::crashed:
        lines.push_back(line_of(traces::LineKind::stop, server));
        lines.back().title = texts_.intern(concat("The test crashes ", transcript_.name(server)));
        return;
      case EventType::invoked:
      case EventType::answered:
      case EventType::gave_up:
        if (std::optional<traces::TraceLine> line = clients_.report(index)) lines.push_back(std::move(*line));
        return;
      case EventType::link_cut:
      case EventType::link_healed:
        lines.push_back(line_of(traces::LineKind::link, server));
        lines.back().peer = event.peer;
        lines.back().up = event.type == EventType::link_healed;
        return;
      case EventType::operation_began:
      case EventType::operation_returned:
      case EventType::call_sent:
      case EventType::call_delivered:
      case EventType::call_answered:
      case EventType::call_ended:
        if (auto line = traced_clerk_event(transcript_, event, texts_)) lines.push_back(std::move(*line));
        return;
      case EventType::state:
      case EventType::sizes:
        return;
    }
  }

  traces::TextId copy_id(MessageId message) { return texts_.intern(concat(message, " (copy)")); }

  /// Adds `line` as the end of the message's arrow or, if that has ended, of its copy's.
  void end_arrow(traces::TraceLine line, MessageId message, std::vector<traces::TraceLine>& lines) {
    // A call is also lost if its receiver crashes before it replies, but its arrow has ended by then.
    if (ended_[message] && !copied_.contains(message)) return;
    line.id = ended_[message] ? copy_id(message) : texts_.intern(std::to_string(message));
    ended_[message] = true;
    lines.push_back(std::move(line));
  }

  void add_print(EventIndex index, std::vector<traces::TraceLine>& lines) {
    const Event& event = transcript_.events[index];
    if (index >= first_print_)
      lines.push_back(line_of(traces::LineKind::print, event.server,
                              without_log_time(event.text).substr(0, kMaxTracedPrintBytes)));
    else if (index + 1 == first_print_)
      lines.push_back(
          line_of(traces::LineKind::print, 0, "(Earlier prints are left out, because there are too many.)"));
  }

  void add_abort(const Event& event, std::vector<traces::TraceLine>& lines) {
    const Abort& abort = *event.abort;
    const std::string cause =
        concat(abort.text, abort.location.empty() ? "" : concat(" (", abort.location, ")"));
    const bool stops = abort.kind == Abort::Kind::panic || abort.kind == Abort::Kind::exit;
    if (!stops || event.server == 0)
      return lines.push_back(titled_line(traces::LineKind::event, event.server,
                                         concat("The run ends", cause.empty() ? "" : ": ", cause)));
    lines.push_back(line_of(traces::LineKind::stop, event.server, cause));
    lines.back().why = abort.kind == Abort::Kind::exit ? traces::StopReason::exit : traces::StopReason::crash;
  }

  traces::TraceLine verdict_line() {
    if (failure_ == nullptr) return line_of(traces::LineKind::passed, 0, "No check failed in this run.");
    traces::TraceLine line =
        line_of(traces::LineKind::violation, failure_->server, failure_->verdict, failure_->message);
    line.name = texts_.intern(failure_->check);
    const std::string diagnosis = failure_->diagnosis();
    const std::string advice = concat(diagnosis, diagnosis.empty() ? "" : " ", failure_->advice);
    line.failure = std::make_unique<traces::FailureReport>(
        traces::FailureReport{.type = traced_failure_type(failure_->kind),
                              .check_name = texts_.intern(failure_->check_name),
                              .rule = texts_.intern(failure_->rule),
                              .advice = texts_.intern(advice),
                              .location = texts_.intern(failure_->location),
                              .stack = texts_.intern(failure_->stack),
                              .lesson = texts_.intern(failure_->lesson),
                              .switch_id = texts_.intern(failure_->switch_id)});
    for (const FieldRemark& remark : failure_->remarks)
      line.failure->remarks.push_back(
          {texts_.intern(remark.field), texts_.intern(remark.text), remark.offending});
    return line;
  }

  const Transcript& transcript_;
  const Failure* failure_;
  traces::TextPool texts_;
  LogPlacer placer_;
  StateReporter states_;
  ClientReporter clients_;
  size_t first_print_;
  std::set<MessageId> told_messages_;  ///< The messages of the story, and the requests that they answer.
  std::vector<LogIndex> lengths_;      ///< By server: the length of its log as last reported.
  std::vector<bool> ended_;            ///< By message: it has been delivered or lost.
  std::set<MessageId> copied_;
  Removal last_removal_, removal_at_verdict_;
};

}  // namespace

std::string export_trace(const Transcript& transcript, const Failure* failure, const TraceInfo& info) {
  return TraceExporter(transcript, failure).write(info);
}

}  // namespace paxoscope::testing
