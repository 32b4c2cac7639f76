// Names the seed that was running when the user's code crashes, because no report is written then.
#pragma once

#include <string>
#include <vector>

namespace paxoscope::simulation {

/// While it exists, a fatal signal on this thread first writes `text` to standard error, and is then handled
/// as it would have been.
class CrashNote {
 public:
  explicit CrashNote(std::string text);
  CrashNote(const CrashNote&) = delete;
  CrashNote& operator=(const CrashNote&) = delete;
  ~CrashNote();

 private:
  std::string text_;
  std::vector<char> stack_;  ///< For the handler after a stack overflow. Empty if the thread has its own.
};

}  // namespace paxoscope::simulation
