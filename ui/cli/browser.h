// Starts the user's web browser.
#pragma once

#include <string>
#include <utility>

#include "base/result.h"
#include "process/subprocess.h"

namespace paxoscope::command {

/// Passes a URL or a path to the program named by $BROWSER, or else to the system's opener. Does not wait,
/// and the browser outlives this process. Returns false if no program could be started.
bool launch_browser(const std::string& url);

/// A temporary HTML file that redirects to a URL, and that only its owner can read. Other users can read the
/// browser's command line, so this file stands in for a URL that has a token or a file's contents.
class RedirectFile {
 public:
  static Result<RedirectFile> create(const std::string& url);

  [[nodiscard]] std::string path() const { return (directory_.path() / "open.html").string(); }

 private:
  explicit RedirectFile(testing::TemporaryDirectory directory) : directory_(std::move(directory)) {}

  testing::TemporaryDirectory directory_;
};

}  // namespace paxoscope::command
