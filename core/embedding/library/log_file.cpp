#include "library/log_file.h"

#include <filesystem>

#include "node/configuration/file_logger.h"

namespace paxoscope::omnipaxos {

Result<std::unique_ptr<Logger>> open_log_file(Config& config) {
  if (config.logger != nullptr || config.log_file_path.empty()) return std::unique_ptr<Logger>();
  const std::filesystem::path directory = std::filesystem::path(config.log_file_path).parent_path();
  std::error_code error;
  if (!directory.empty()) std::filesystem::create_directories(directory, error);
  if (error)
    return fail("cannot create the directory of the log file " + config.log_file_path + ": " +
                error.message());
  Result<std::unique_ptr<Logger>> logger = native::open_file_logger(config.log_file_path);
  if (logger) config.logger = logger->get();
  return logger;
}

}  // namespace paxoscope::omnipaxos
