#include "node/live/reporter.h"

#include <fstream>

#include "base/text.h"
#include "node/live/reported_event.h"
#include "node/platform/clock.h"
#include "trace/events.h"

namespace paxoscope::native {

namespace {

/// Returns a name for the clock that all processes on this machine share until it restarts; empty if the
/// system has none.
std::string boot_clock_name() {
  std::string name;
  std::ifstream("/proc/sys/kernel/random/boot_id") >> name;
  return name;
}

}  // namespace

Reporter::Reporter(Server server)
    : server_(std::move(server)),
      trace_(std::make_unique<Trace>(server_.protocol, server_.identity.id)),
      feed_({.summary = [this] { return summary(); },
             .wants_state = [this] { report_full_state(); },
             .readers_changed = [this] { active_ = has_file_ || feed_.has_readers(); }}) {
  trace_->listener = [this](const ReportedEvent& event) { feed_.publish(event); };
}

Result<void> Reporter::open_file(const std::string& path, bool complete) {
  traces::TextPool& texts = trace_->texts();
  traces::TraceHeader header = traces::header_for(server_.protocol.info(), texts);
  add_members(server_.members(), header, texts);
  header.time_us = now_us();
  header.clock = texts.intern(boot_clock_name());
  header.complete = complete;
  const WatchWelcome& identity = server_.identity;
  if (auto begun = trace_->begin_file(path, std::move(header), identity.incarnation, identity.directory);
      !begun)
    return begun;
  has_file_ = active_ = true;
  trace_->report(traces::plain_event(traces::LineKind::start));
  state_.emplace(server_.replica, program.label_entry, *trace_);
  return {};
}

std::string Reporter::add_watcher(std::shared_ptr<Channel> channel, const WatchRequest& request) {
  if (std::string refusal = feed_.refusal(request); !refusal.empty()) return refusal;
  boost::system::error_code error;
  const bool is_local = channel->socket().remote_endpoint(error).address().is_loopback();
  if (is_local && program.on_viewer) program.on_viewer(request.origin);
  WatchWelcome welcome = server_.identity;
  welcome.page_port = is_local ? program.page_port : 0;
  welcome.summary = summary();
  feed_.add(std::move(channel), request, welcome);
  return {};
}

void Reporter::close() {
  if (active_) trace_->report(traces::stop_event(traces::StopReason::exit));
  flush();
  feed_.close();
  if (has_file_ && !trace_->finish() && warn)
    warn("the end of the trace is lost because it was not being read or could not be written");
  has_file_ = active_ = false;
}

void Reporter::received(const Envelope& message, uint64_t number) {
  trace_->report(trace_->message_event(message, number), message, number);
}

void Reporter::sent(const Envelope& message, uint64_t number) {
  traces::TraceLine event = trace_->message_event(message, number);
  // The register that servers run does not describe its messages.
  if (server_.protocol.info().traits.has_log) {
    const MessageLabel label = server_.protocol.label(message);
    MessageView view;
    server_.protocol.describe(message, view);
    traces::add_description(label.family, view.value, event, trace_->texts());
    traces::add_fields(view.fields, event, trace_->texts());
    // A server cannot report its disk while it is writing. A reply that waited for the disk can therefore
    // follow a new leader's truncation of the log, of which the trace says nothing yet.
    const LogIndex acknowledged = label.acknowledged != 0 && is_current(label.epoch) ? label.acknowledged : 0;
    if (disk_) traces::add_persistence_claim(label.traits.persisted, acknowledged, event);
  }
  trace_->report(event, message, number);
}

bool Reporter::is_current(const Epoch& epoch) const {
  const Epoch promised = server_.replica.facts().promised;
  return promised.is_term ? epoch.number == promised.number : epoch == promised;
}

void Reporter::report_step(const Output<Payload>& output) {
  for (const Note& note : output.notes) trace_->note(note);
  state_->report_step(server_.protocol.info(), output.news);
}

void Reporter::began_write(uint64_t write) {
  trace_->report(traces::LineKind::write, write);
}

void Reporter::finished_write(uint64_t write) {
  trace_->report(traces::LineKind::durable, write);
  report_disk();
}

std::string Reporter::next_operation() {
  return concat(server_.identity.id, ".", server_.identity.incarnation, ".", ++operations_);
}

std::string Reporter::report_request(const traces::ClientRequest& request) {
  std::string operation = next_operation();
  trace_->report(traces::ask_event(operation, request, trace_->texts()));
  return operation;
}

void Reporter::report_response(const std::string& operation, const traces::ClientResponse& response) {
  trace_->report(traces::answer_event(operation, response, trace_->texts()));
}

void Reporter::flush() {
  if (has_file_) trace_->flush();
  feed_.flush();
  if (const uint64_t missed = has_file_ ? trace_->end_gap() : 0; missed != 0) {
    if (warn)
      warn(concat("dropped ", missed,
                  " lines of the trace because it was not being read or could not be written"));
    report_full_state();
  }
}

ServerSummary Reporter::summary() const {
  const Facts facts = server_.replica.facts();
  // In ballot leader election, a follower has a ballot of its own too.
  const Aims aims = server_.replica.aims();
  const bool is_candidate = aims.stands && (!aims.follows || facts.promised.owner == server_.identity.id);
  const char* role = !server_.protocol.info().traits.has_log                     ? "server"
                     : facts.leads                                               ? "leader"
                     : is_candidate                                              ? "candidate"
                     : contains(server_.replica.learners(), server_.identity.id) ? "learner"
                                                                                 : "follower";
  return {now_us(), role, disk_write_us, server_.members()};
}

void Reporter::report_full_state() {
  state_.emplace(server_.replica, program.label_entry, *trace_);
  state_->report_step(server_.protocol.info(), {});
  disk_.reset();
  report_disk();
  flush();
}

void Reporter::report_disk() {
  const Durable<Payload>* disk = server_.disk();
  if (disk == nullptr || !server_.protocol.info().traits.has_log) return;
  const DiskFacts facts = disk->facts();
  const std::pair on_disk(facts.promised, facts.length);
  if (std::exchange(disk_, on_disk) == on_disk) return;
  traces::StateReport state;
  state.disk_promised = facts.promised;
  state.disk_length = facts.length;
  trace_->report(*traces::state_event(std::move(state)));
}

}  // namespace paxoscope::native
