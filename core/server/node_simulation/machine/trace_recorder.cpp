#include "node_simulation/machine/trace_recorder.h"

#include <utility>

#include "base/text.h"
#include "node/host/host.h"
#include "node/live/request_labels.h"
#include "node/live/state_reporter.h"
#include "node/live/trace.h"
#include "node_simulation/machine/cluster.h"
#include "trace/events.h"
#include "trace/trace_writer.h"

namespace paxoscope::native::sim {

class TraceRecorder::Observer final : public HostObserver {
 public:
  Observer(TraceRecorder& recorder, const Host& host, uint64_t cluster)
      : protocol_(host.protocol()),
        labeller_([application = recorder.application_](std::string_view entry) {
          const std::string label = application != nullptr ? application->label(entry) : "";
          return label.empty() ? label_of_request(entry) : label;
        }),
        trace_(protocol_, host.identity().id),
        state_(host.replica(), labeller_, trace_) {
    trace_.simulated_clock = [&recorder] { return recorder.simulation_.now(); };
    trace_.listener = [&recorder, cluster, id = host.identity().id](const ReportedEvent& event) {
      if (cluster != recorder.cluster_) return;
      recorder.servers_ |= server_bit(id);
      recorder.events_ += traces::stamped_line({id, event.time_us}, event.members);
    };
    trace_.report(traces::plain_event(traces::LineKind::start));
  }

  void received(const Envelope& message, uint64_t number) override {
    trace_.report(trace_.message_event(message, number));
  }
  void stepped(const Output<Payload>& output) override {
    for (const Note& note : output.notes) trace_.note(note);
    state_.report_step(protocol_.info(), output.news);
  }
  void sent(const Envelope& message, uint64_t number) override {
    traces::TraceLine event = trace_.message_event(message, number);
    // The register that servers run does not describe its messages.
    if (protocol_.info().traits.has_log) {
      MessageView view;
      protocol_.describe(message, view);
      traces::add_description(protocol_.label(message).family, view.value, event, trace_.texts());
      traces::add_fields(view.fields, event, trace_.texts());
    }
    trace_.report(event);
  }
  void began_write(uint64_t write) override { trace_.report(traces::LineKind::write, write); }
  void finished_write(uint64_t write, int64_t /*duration_us*/) override {
    trace_.report(traces::LineKind::durable, write);
  }
  void applied(LogIndex index) override { trace_.step(index); }

 private:
  const Protocol<Payload>& protocol_;
  StateReporter::EntryLabeller labeller_;
  Trace trace_;
  StateReporter state_;
};

void TraceRecorder::begin_cluster() {
  ++cluster_;
  servers_ = 0;
  events_.clear();
}

std::unique_ptr<HostObserver> TraceRecorder::observe(const Host& host, uint64_t cluster) {
  return std::make_unique<Observer>(*this, host, cluster);
}

void TraceRecorder::add(uint64_t cluster, traces::TraceLine event) {
  event.time_us = simulation_.now();
  if (cluster == cluster_) events_ += traces::event_line(event, texts_);
  texts_.clear();
}

void TraceRecorder::add_action(std::string_view title) {
  traces::TraceLine event = traces::plain_event(traces::LineKind::action);
  event.title = texts_.intern(title);
  add(cluster_, std::move(event));
}

void TraceRecorder::add_step(const ServerStep& step) {
  ++steps_;
  const auto write = [this](traces::TraceLine& line) {
    line.time_us = simulation_.now();
    events_ += traces::event_line(line, texts_, 0, steps_);
  };
  traces::TraceLine titled =
      traces::plain_event(step.is_evidence ? traces::LineKind::story : traces::LineKind::event, step.server);
  titled.title = texts_.intern(step.title);
  write(titled);
  if (!step.fields.empty()) {
    traces::TraceLine state = traces::plain_event(traces::LineKind::state, step.server);
    state.state = std::make_unique<traces::StateReport>();
    for (const auto& [name, value] : step.fields)
      state.state->fields.emplace_back(texts_.intern(name), texts_.intern(value));
    write(state);
  }
  texts_.clear();
}

void TraceRecorder::add_to_log(MachineId machine, std::string_view text) {
  const TimeUs now = simulation_.now();
  const std::string microseconds = std::to_string(kSecondUs + now % kSecondUs).substr(1);
  log_ += concat(now / kSecondUs, ".", microseconds, " s, machine ", machine, ": ", text, "\n");
}

std::string TraceRecorder::trace(std::string_view more) const {
  traces::TextPool texts;
  traces::TraceHeader header = traces::header_for(protocol_.info(), texts);
  header.servers = servers_;
  return traces::header_line(header, texts, more) + events_;
}

}  // namespace paxoscope::native::sim
