// Keeps the lab up to date with a live cluster or a growing trace file. Other threads do the reading.
#pragma once

#include <functional>
#include <list>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "ui/desktop/cluster_follower.h"
#include "ui/desktop/line_feed.h"
#include "ui/desktop/trace_follower.h"

namespace paxoscope::ui {

class Following {
 public:
  /// `app` must outlive this. `wake` is called on another thread when update() has work.
  Following(App& app, std::function<void()> wake) : app_(app), wake_(std::move(wake)) {}

  /// Checks the URL, and begins to connect. The lab stays as it is until the cluster answers.
  Result<void> open_cluster(std::string_view url);
  /// Follows the files at `paths`, whose contents `files` the lab has just opened as `recording`.
  void follow_files(Recording& recording, const std::vector<std::string>& paths,
                    std::vector<NamedText> files);

  /// Passes on what has arrived. Fails if a cluster cannot be opened or read any further.
  Result<void> update();
  /// Returns the URL of the cluster that has not answered yet, or "".
  [[nodiscard]] std::string connecting_to() const { return pending_ ? pending_->url : ""; }

  /// Returns whether the lab shows a cluster that sends several reports a second. One frame for each is then
  /// enough.
  [[nodiscard]] bool is_streaming() const;

 private:
  struct Cluster {
    Cluster(App& app, const LiveUrl& first);

    std::string url;
    ClusterFollower follower;
    std::optional<LineFeed> feed;
  };

  /// Resets `cluster` once it is finished.
  Result<void> update_cluster(std::unique_ptr<Cluster>& cluster);
  void update_files();
  void stop_files();
  [[nodiscard]] bool is_lab_visible() const { return app_.location().screen == ScreenId::lab; }

  App& app_;
  std::function<void()> wake_;
  std::unique_ptr<Cluster> pending_, shown_;
  std::optional<TraceFollower> trace_;
  std::list<LineFeed> tails_;
};

}  // namespace paxoscope::ui
