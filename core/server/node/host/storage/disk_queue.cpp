#include "node/host/storage/disk_queue.h"

#include <memory>

namespace paxoscope::native {

// The storage may call these callbacks on its own thread, and while the host is being destroyed. They
// therefore touch nothing but the runtime.

void DiskQueue::write_idle_mark() {
  storage_.rest([this, runtime = &runtime_](const Result<void, StorageError>& result) {
    if (result) return;
    runtime->post([this, error = result.error()] {
      if (!closed_) on_failure_(error);
    });
  });
}

void DiskQueue::keep_backup(LogIndex index, BackupHandler handler) {
  const auto path = std::make_shared<std::string>();
  const Storage::Done done =
      returning_to([path, handler = std::move(handler)](const StorageError* full) { handler(*path, full); });
  storage_.keep_backup(index, [path, done](const Result<std::string, StorageError>& kept) {
    done(kept.map([&](const std::string& name) { *path = name; }));
  });
}

Storage::Done DiskQueue::returning_to(Handler handler) {
  return [this, runtime = &runtime_, handler = std::move(handler)](const Result<void, StorageError>& result) {
    runtime->post([this, handler, result] {
      if (closed_) return;
      if (!result && !result.error().full) return on_failure_(result.error());
      handler(result ? nullptr : &result.error());
      on_result_();
    });
  };
}

}  // namespace paxoscope::native
