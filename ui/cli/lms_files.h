// What the names in an LMS's download say about its files.
#pragma once

#include <filesystem>
#include <string>

namespace paxoscope::command {

struct LmsFile {
  /// The same for all files of one student's submission. Empty if the path follows no known layout.
  std::string owner;
  /// The LMS or the operating system added the file: a receipt, an index page or a hidden file, for example.
  bool is_generated = false;
  /// The file describes the others in its directory.
  bool is_index = false;
};

/// Recognizes the layouts of Blackboard, Brightspace, Canvas, Gradescope, Moodle and Sakai. It looks only at
/// the path.
LmsFile describe_lms_file(const std::filesystem::path& path);

/// Returns whether `path` is a hidden file or directory, or one that macOS adds to a ZIP file.
bool is_hidden_entry(const std::filesystem::path& path);
/// Returns whether `path` is hidden, or is a file that Windows adds, such as Thumbs.db.
bool is_system_entry(const std::filesystem::path& path);

}  // namespace paxoscope::command
