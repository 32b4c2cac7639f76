#include "ui/desktop/following.h"

#include <chrono>
#include <filesystem>
#include <utility>

#include "trace/trace_reader.h"
#include "ui/desktop/file_tail.h"
#include "ui/desktop/live_url.h"

namespace paxoscope::ui {
namespace {

/// Returns why new lines cannot be appended to the recording of `files`, or "".
std::string obstacle_to_following(const std::vector<NamedText>& files) {
  if (files.size() > 1)
    return "Only a single file can be followed. Open the cluster's URL, or the file that paxoscope watch "
           "--save writes.";
  if (traces::detect_trace_format(files.front().text) != traces::TraceFormat::paxoscope)
    return "Its format cannot be followed. Open it again to see its new events.";
  if (files.front().text.size() >= LiveSession::kMaxBytes)
    return "It is too long to be followed. Open the cluster's URL instead.";
  return {};
}

LineFeed::Reader tail_reader(FileTail tail) {
  return [tail = std::move(tail)](LineSink& sink) {
    for (FileTail position = tail; sink.wait(LineSink::kInterval);) {
      const Result<std::string> lines = position.read();
      if (!lines) return lines.error().text;
      sink.add(*lines);
    }
    return std::string();
  };
}

}  // namespace

Following::Cluster::Cluster(App& app, const LiveUrl& first)
    : url(live_url(first.address)), follower(app, first) {}

Result<void> Following::open_cluster(std::string_view url) {
  const Result<LiveUrl> parsed = parse_live_url(url);
  if (!parsed) return fail(parsed.error().text);
  pending_ = std::make_unique<Cluster>(app_, *parsed);
  return update_cluster(pending_);
}

void Following::follow_files(Recording& recording, const std::vector<std::string>& paths,
                             std::vector<NamedText> files) {
  pending_.reset();
  shown_.reset();
  stop_files();
  if (recording.over_limit()) return;
  const std::string obstacle = obstacle_to_following(files);
  for (size_t i = 0; i < files.size(); ++i) {
    std::string& text = files[i].text;
    if (recording.truncated()) text.erase(text.rfind('\n') + 1);  // Its last line is still being written.
    if (std::error_code ignored; std::filesystem::is_regular_file(paths[i], ignored))
      tails_.emplace_back(tail_reader({paths[i], text}), wake_);
  }
  trace_.emplace(app_, recording, obstacle.empty() ? std::move(files.front().text) : "", obstacle);
}

Result<void> Following::update() {
  update_files();
  const Result<void> continued = update_cluster(shown_), opened = update_cluster(pending_);
  if (pending_ && pending_->follower.has_opened()) {
    shown_ = std::move(pending_);
    stop_files();
  }
  return opened ? continued : opened;
}

bool Following::is_streaming() const {
  const LiveSession* session = app_.live_session();
  return shown_ && session != nullptr && session->view().state == LiveState::live && is_lab_visible();
}

Result<void> Following::update_cluster(std::unique_ptr<Cluster>& cluster) {
  if (!cluster) return {};
  ClusterFollower& follower = cluster->follower;
  if (cluster->feed) {
    const LineFeed::Batch batch = cluster->feed->take();
    follower.take_lines(batch.lines);
    if (batch.end) follower.take_end(*batch.end);
    if (batch.end || !follower.wants_connection()) {
      cluster->feed.reset();
      app_.wake();
    }
  }
  if (follower.is_finished()) {
    const std::string error = follower.error();
    if (!error.empty() && follower.has_opened()) app_.lab_screen().model().live.reset();
    cluster.reset();
    return error.empty() ? Result<void>() : fail(error);
  }
  if (!cluster->feed)
    if (std::optional<LiveRequest> request = follower.next_request())
      cluster->feed.emplace(
          [request = std::move(*request)](LineSink& sink) { return read_live_stream(request, sink); }, wake_);
  if (cluster->feed) cluster->feed->set_visible(!follower.has_opened() || is_lab_visible());
  return {};
}

void Following::update_files() {
  const int64_t now_us = std::chrono::system_clock::now().time_since_epoch() / std::chrono::microseconds(1);
  for (LineFeed& tail : tails_) {
    if (trace_->is_finished()) break;
    tail.set_visible(trace_->wants_lines() && is_lab_visible());
    if (!trace_->wants_lines()) continue;
    const LineFeed::Batch batch = tail.take();
    trace_->take_lines(batch.lines, time_of_day(now_us));
    if (batch.end && !trace_->is_finished()) trace_->take_end(*batch.end);
    if (batch.end || !batch.lines.empty()) app_.wake();
  }
  if (trace_ && trace_->is_finished()) stop_files();
}

void Following::stop_files() {
  tails_.clear();
  trace_.reset();
}

}  // namespace paxoscope::ui
