#include "ui/desktop/line_feed.h"

#include <condition_variable>
#include <mutex>
#include <thread>
#include <utility>

namespace paxoscope::ui {

struct LineFeed::Mailbox final : LineSink {
  static constexpr size_t kWakeBytes = size_t{1} << 20U, kMaxQueuedBytes = size_t{4} << 20U;

  void add(std::string_view lines) override {
    std::unique_lock lock(mutex);
    changed.wait(lock, [this] { return !wake || batch.lines.size() < kMaxQueuedBytes; });
    if (!wake || lines.empty()) return;
    batch.lines += lines;
    if (is_visible || batch.lines.size() >= kWakeBytes) wake();
  }
  bool wait(std::chrono::milliseconds duration) override {
    std::unique_lock lock(mutex);
    return !changed.wait_for(lock, duration, [this] { return !wake; });
  }

  std::mutex mutex;
  std::condition_variable changed;
  std::function<void()> wake;  ///< Empty once the feed is gone.
  Batch batch;
  bool is_visible = true;
};

LineFeed::LineFeed(Reader reader, std::function<void()> wake) : mailbox_(std::make_shared<Mailbox>()) {
  mailbox_->wake = std::move(wake);
  std::thread([mailbox = mailbox_, reader = std::move(reader)] {
    std::string end = reader(*mailbox);
    const std::scoped_lock lock(mailbox->mutex);
    mailbox->batch.end = std::move(end);
    if (mailbox->wake) mailbox->wake();
  }).detach();
}

LineFeed::~LineFeed() {
  const std::scoped_lock lock(mailbox_->mutex);
  mailbox_->wake = nullptr;
  mailbox_->changed.notify_one();
}

LineFeed::Batch LineFeed::take() {
  const std::scoped_lock lock(mailbox_->mutex);
  mailbox_->changed.notify_one();
  return std::exchange(mailbox_->batch, {});
}

void LineFeed::set_visible(bool is_visible) {
  const std::scoped_lock lock(mailbox_->mutex);
  mailbox_->is_visible = is_visible;
}

}  // namespace paxoscope::ui
