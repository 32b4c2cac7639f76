// The thread that writes a server's files, so that a slow disk delays no heartbeat.
#include <functional>
#include <memory>
#include <string>
#include <utility>

// Boost 1.74 needs <utility> first.
#include <boost/asio/post.hpp>
#include <boost/asio/thread_pool.hpp>

#include "node/files/file_storage.h"

namespace paxoscope::native {

Result<std::unique_ptr<Storage>, StorageError> open_storage(const std::string& path) {
  auto folder = open_folder(path);
  if (!folder) return tl::unexpected<StorageError>(folder.error());
  const auto thread = std::make_shared<boost::asio::thread_pool>(1);
  return std::make_unique<FileStorage>(std::move(*folder), [thread](std::function<void()> job) {
    boost::asio::post(*thread, std::move(job));
  });
}

}  // namespace paxoscope::native
