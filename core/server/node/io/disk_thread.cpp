// The thread that writes a server's files, so that a slow disk delays no heartbeat.
#include <functional>
#include <memory>
#include <string>
#include <utility>
#include <vector>

// Boost 1.74 needs <utility> first.
#include <boost/asio/post.hpp>
#include <boost/asio/thread_pool.hpp>

#include "node/files/file_storage.h"
#include "node/files/log_files.h"
#include "node/platform/private_file.h"

namespace paxoscope::native {

namespace {

/// A server creates private files, but a data directory that was copied or unpacked may have wider rights. A
/// file whose rights cannot be changed must still open.
void make_stored_files_private(Folder& folder) {
  for (const char* ending : {".log", ".state", ".backup"})
    for (const NumberedFile& file : numbered_files(folder, ending).value_or(std::vector<NumberedFile>()))
      platform::make_private(folder.path() + "/" + file.name(ending));
}

}  // namespace

Result<std::unique_ptr<Storage>, StorageError> open_storage(const std::string& path) {
  auto folder = open_folder(path);
  if (!folder) return tl::unexpected<StorageError>(folder.error());
  make_stored_files_private(**folder);
  const auto thread = std::make_shared<boost::asio::thread_pool>(1);
  return std::make_unique<FileStorage>(std::move(*folder), [thread](std::function<void()> job) {
    boost::asio::post(*thread, std::move(job));
  });
}

}  // namespace paxoscope::native
