#include "testing/storage/torn_write.h"

#include <algorithm>
#include <filesystem>

#include "base/quantity.h"
#include "base/text.h"

namespace paxoscope::storage_model {
namespace {

using EventKind = FileEvent::Kind;

/// Joins consecutive events into one for each file. Writing a temporary file is a part of renaming it.
std::optional<std::vector<FileEvent>> changes_in_order(const ObservedWrite& write) {
  std::vector<FileEvent> changes;
  for (const FileEvent& event : write.events) {
    if (event.kind == EventKind::renamed && !event.source.empty()) {
      if (!changes.empty() && changes.back().path == event.source)
        changes.pop_back();
      else if (event.is_source_named)
        return {};
    }
    if (changes.empty() || changes.back().path != event.path) {
      changes.push_back(event);
    } else if (changes.back().kind == EventKind::renamed || event.kind == EventKind::renamed) {
      return {};
    } else if (event.kind != EventKind::modified) {
      changes.back().kind = event.kind;
    }
  }
  // Each change must be the only one of its file, and together they must explain the new contents.
  FileImage replayed = write.before;
  for (const FileEvent& change : changes) {
    if (std::ranges::count(changes, change.path, &FileEvent::path) != 1) return {};
    if (!write.before.contains(change.path) && !write.after.contains(change.path)) return {};
    replayed.erase(change.source);
    replayed.erase(change.path);
    if (write.after.contains(change.path)) replayed[change.path] = write.after.at(change.path);
  }
  if (changes.empty() || replayed != write.after) return {};
  return changes;
}

/// Shortens what follows the first `kept` bytes. The file's size may have reached the disk before its data.
std::string tear_tail(std::string& bytes, size_t kept, Rng& random) {
  const size_t added = bytes.size() - kept;
  const size_t written = added == 0 || random.chance_permille(250) ? 0 : random.below(added);
  std::string text = concat("has ", written, " of its ", quantity(added, "new byte"));
  bytes.resize(kept + written);
  const uint64_t tail = random.below(3);
  if (tail == 0 || added == 0) return text;
  const size_t size =
      kept + (random.chance_permille(700) ? added : written + 1 + random.below(added - written));
  while (bytes.size() < size) bytes += tail == 1 ? '\0' : static_cast<char>(random.below(256));
  return concat(text, ", and then ", quantity(size - kept - written, "byte"),
                tail == 1 ? " of zeros" : " of garbage");
}

/// Returns `front` up to `cut`, and `back` from there on.
std::string splice(const std::string& front, const std::string& back, size_t cut) {
  std::string bytes = front.substr(0, cut);
  if (cut >= back.size()) return bytes;
  bytes.resize(cut);
  return bytes + back.substr(cut);
}

TornWrite tear_overwritten(FileImage image, const std::string& path, const std::string& now, Rng& random) {
  const std::string old = image[path];
  const auto first = static_cast<size_t>(std::ranges::mismatch(old, now).in1 - old.begin());
  // A cut among the first changed bytes tears a header, which may be all that is overwritten.
  const size_t span = std::min(now.size() - first, random.chance_permille(300) ? size_t{8} : SIZE_MAX);
  const size_t cut = first + random.below(span + 1);
  TornWrite torn{concat("was being overwritten in place, and has new bytes on only one side of offset ", cut),
                 {image, std::move(image)}};
  torn.images[0][path] = splice(now, old, cut);
  torn.images[1][path] = splice(old, now, cut);
  return torn;
}

std::string file_name(const std::string& path) {
  return std::filesystem::path(path).filename().string();
}

TornWrite tear_file(FileImage image, const FileEvent& change, const FileImage& after, Rng& random) {
  if (!after.contains(change.path)) return {"has not been removed yet", {std::move(image)}};
  std::string bytes = after.at(change.path);
  std::string text;
  if (change.kind == EventKind::renamed) {
    text = "has not been replaced yet";
    // A source that existed earlier may be a log that is being rotated, whose old bytes are safe.
    if (change.is_source_named && !image.contains(change.source)) {
      text += concat("; ", file_name(change.source), " ", tear_tail(bytes, 0, random));
      image[change.source] = std::move(bytes);
    }
    return {text, {std::move(image)}};
  }
  if (change.kind == EventKind::created) image[change.path].clear();
  if (!bytes.starts_with(image[change.path]))
    return tear_overwritten(std::move(image), change.path, bytes, random);
  text = tear_tail(bytes, image[change.path].size(), random);
  image[change.path] = std::move(bytes);
  return {text, {std::move(image)}};
}

}  // namespace

std::optional<TornWrite> tear(const ObservedWrite& write, Rng& random) {
  const std::optional<std::vector<FileEvent>> changes = changes_in_order(write);
  if (!changes) return {};
  const size_t completed = random.below(changes->size());
  FileImage image = write.before;
  std::string text;
  for (size_t i = 0; i < completed; ++i) {
    const FileEvent& change = (*changes)[i];
    image.erase(change.source);
    image.erase(change.path);
    if (write.after.contains(change.path)) image[change.path] = write.after.at(change.path);
    text += concat(file_name(change.path),
                   write.after.contains(change.path) ? " is complete; " : " is removed; ");
  }
  TornWrite torn = tear_file(std::move(image), (*changes)[completed], write.after, random);
  torn.description = concat(text, file_name((*changes)[completed].path), " ", torn.description);
  return torn;
}

}  // namespace paxoscope::storage_model
