// Computes what a crash in the middle of a write could have left in a storage's files. It does no I/O.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "base/rng.h"

namespace paxoscope::storage_model {

/// The contents of files, by their absolute paths.
using FileImage = std::map<std::string, std::string>;

struct FileEvent {
  enum class Kind : uint8_t { created, modified, removed, renamed };

  Kind kind = Kind::modified;
  std::string path;
  std::string source = {};  ///< For a rename: the earlier path, if it is known.
  bool is_source_named = false;
};

struct ObservedWrite {
  FileImage before, after;
  std::vector<FileEvent> events;  ///< In the order in which they happened.
};

struct TornWrite {
  std::string description;
  /// The order of the writes within a file cannot be seen. An overwritten file therefore has an image for
  /// each direction, and the storage must recover from at least one of them.
  std::vector<FileImage> images;
};

/// Returns nothing unless the events show which states the files went through. They do not if the write
/// alternates between files, or uses a journal that it removes again.
std::optional<TornWrite> tear(const ObservedWrite& write, Rng& random);

}  // namespace paxoscope::storage_model
