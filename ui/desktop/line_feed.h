// Carries lines from a thread that reads a connection or a file to the window's thread.
#pragma once

#include <chrono>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

namespace paxoscope::ui {

/// The side of a LineFeed that its reader uses.
class LineSink {
 public:
  /// Readers add what they have at most this often, because each addition costs frames.
  static constexpr std::chrono::milliseconds kInterval{80};

  virtual ~LineSink() = default;
  /// Passes on whole lines. It blocks while the window has not taken several MiB of earlier ones.
  virtual void add(std::string_view lines) = 0;
  /// Sleeps for `duration`. Returns false at once if the feed is gone; the reader must then return.
  virtual bool wait(std::chrono::milliseconds duration) = 0;
};

class LineFeed {
 public:
  /// Returns why it has ended, as a sentence. It may outlive the feed, so it must hold no references.
  using Reader = std::function<std::string(LineSink&)>;
  struct Batch {
    std::string lines;
    std::optional<std::string> end;  ///< What the reader has returned. No lines follow.
  };

  /// Starts `reader` on a thread of its own, which calls `wake` when take() has something.
  LineFeed(Reader reader, std::function<void()> wake);
  /// Does not wait for the reader.
  ~LineFeed();
  LineFeed(const LineFeed&) = delete;
  LineFeed& operator=(const LineFeed&) = delete;

  /// Never waits for the reader.
  Batch take();
  /// While nobody sees the lines, they wake the window only once a MiB of them has accumulated.
  void set_visible(bool is_visible);

 private:
  struct Mailbox;
  std::shared_ptr<Mailbox> mailbox_;
};

}  // namespace paxoscope::ui
