#include "node/live/reporter.h"

#include <algorithm>
#include <array>
#include <fstream>

#include "base/text.h"
#include "node/clock.h"
#include "node/live/json_text.h"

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
  const std::string clock = boot_clock_name();
  const std::string header =
      concat(R"(,"t":)", now_us(), R"(,"servers":)", json_servers(server_.members()),
             clock.empty() ? "" : R"(,"clock":)" + json_string(clock), complete ? R"(,"complete":true)" : "");
  auto trace = Trace::resume(path, server_.protocol, server_.identity.id, server_.identity.incarnation,
                             server_.identity.directory, header);
  if (!trace) return tl::unexpected<Error>(trace.error());
  (*trace)->listener = std::move(trace_->listener);
  trace_ = std::move(*trace);
  has_file_ = active_ = true;
  trace_->event("start", "");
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
  if (active_) trace_->event("stop", R"(,"why":"exit")");
  flush();
  feed_.close();
  has_file_ = active_ = false;
}

void Reporter::sent(const Envelope& message, uint64_t number) {
  constexpr std::array kFamilies = {"request", "reply", "refusal", "decision", "heartbeat", "transfer"};
  if (!server_.protocol.info().traits.has_log) return trace_->message("send", message, number);
  const MessageLabel label = server_.protocol.label(message);
  MessageView view;
  server_.protocol.describe(message, view);
  trace_->message("send", message, number,
                  concat(R"(,"family":")", kFamilies.at(static_cast<size_t>(label.family)), "\"",
                         view.value.empty() ? "" : R"(,"value":)" + json_string(view.value),
                         durability_claims(label, view)));
}

/// Says what must be on disk before this message may leave.
std::string Reporter::durability_claims(const MessageLabel& label, const MessageView& view) const {
  const std::string_view name = label.name;
  if (label.family != MessageFamily::reply || disk_.empty()) return {};
  if (name == "RequestVote reply" || name == "Promise") return R"(,"promises":)" + json_epoch(label.epoch);
  // A reply that waited for the disk can be older than a new leader's truncation of the log.
  const Epoch promised = server_.replica.facts().promised;
  const bool is_current = promised.is_term ? label.epoch.number == promised.number : label.epoch == promised;
  const auto index =
      std::ranges::find(view.fields, FieldKind::index, [](const Field& f) { return f.value.kind; });
  if ((name != "AppendEntries reply" && name != "Accepted") || !is_current || index == view.fields.end())
    return {};
  return concat(R"(,"acks":)", index->value.number);
}

void Reporter::stepped(const std::vector<Note>& notes) {
  for (const Note& note : notes) trace_->note(note);
  state_->report();
}

void Reporter::finished_write(uint64_t write) {
  trace_->write("durable", write);
  report_disk();
}

std::string Reporter::asked(const std::string& members) {
  std::string operation =
      concat(R"(,"op":")", server_.identity.id, ".", server_.identity.incarnation, ".", ++operations_, "\"");
  trace_->event("ask", operation + members);
  return operation;
}

void Reporter::answered(const std::string& operation, const std::string& members) {
  trace_->event("answer", operation + members);
}

void Reporter::flush() {
  if (has_file_) trace_->flush();
  feed_.flush();
}

ServerSummary Reporter::summary() const {
  const Facts facts = server_.replica.facts();
  const char* role = !server_.protocol.info().traits.has_log                     ? "server"
                     : facts.leads                                               ? "leader"
                     : server_.replica.aims().stands                             ? "candidate"
                     : contains(server_.replica.learners(), server_.identity.id) ? "learner"
                                                                                 : "follower";
  return {now_us(), role, disk_write_us, server_.members()};
}

void Reporter::report_full_state() {
  state_.emplace(server_.replica, program.label_entry, *trace_);
  state_->report();
  disk_.clear();
  report_disk();
  flush();
}

void Reporter::report_disk() {
  const Durable<Payload>* disk = server_.disk();
  if (disk == nullptr || !server_.protocol.info().traits.has_log) return;
  const DiskFacts facts = disk->facts();
  std::string members =
      concat(R"(,"disk_promised":)", json_epoch(facts.promised), R"(,"disk_length":)", facts.length);
  if (members == disk_) return;
  disk_ = std::move(members);
  trace_->event("state", disk_);
}

}  // namespace paxoscope::native
