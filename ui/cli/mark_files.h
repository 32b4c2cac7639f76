// Reads the files that are given to `paxoscope mark`, and accounts for each of them.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "assignment/markbook.h"
#include "base/result.h"

namespace paxoscope::command {

struct CodeFileText {
  std::string text;        ///< In UTF-8. Of a binary file, it has what can be read without decompressing.
  bool is_binary = false;  ///< It is a document, an image or an archive.
};
/// Reads a text file or a document. "-" is standard input.
Result<CodeFileText> read_code_file(const std::string& path);

/// Adds the codes in `paths`, which are files or directories, to `book`. A file without a code is recorded in
/// the book as rejected, or as ignored if that cannot hide a student. `teacher_files` are the link's and the
/// class list's, which are not hand-ins. Returns the files that are known to be one student's. Fails if a
/// path cannot be listed.
Result<std::set<std::string>> import_code_files(const std::vector<std::string>& paths,
                                                const std::vector<std::string>& teacher_files,
                                                assignment::Markbook& book);

}  // namespace paxoscope::command
