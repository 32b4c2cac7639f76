#include "work/work_file.h"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "base/decode_text.h"
#include "base/hash.h"
#include "base/text.h"
#include "base/utf8.h"
#include "base/words.h"
#include "work/line_archive.h"
#include "work/saved_assignment.h"
#include "work/saved_lecture.h"
#include "work/saved_run.h"

namespace paxoscope {
namespace {

constexpr std::string_view kWorkFileMark = "Paxoscope work file ";
constexpr uint64_t kWorkFileVersion = 1;

/// Removes the next line that is not blank from `text`, and returns it. Mail may have changed the line ends.
std::string_view take_work_line(std::string_view& text) {
  text.remove_prefix(std::min(text.find_first_not_of(" \t\r\n"), text.size()));
  return trim_blanks(take_field(text, "\r\n"));
}

std::string work_file_limit() {
  return concat("A file of exported work can have at most ", kMaxWorkFileItems, " items and ",
                kMaxWorkFileBytes >> 20U, " MiB.");
}

/// Returns the key that the item's contents have. The key that it states can differ, for example if another
/// version wrote it.
std::string content_key(const WorkItem& item) {
  const Result<WorkItem> resaved =
      item.summary.kind == WorkKind::assignment ? open_saved_assignment(item).map(save_assignment)
      : item.summary.kind == WorkKind::lecture  ? open_saved_lecture(item).and_then(save_lecture)
                                                : resave_run(item);
  // A later version may have appended fields, which saving again would drop.
  return resaved && resaved->body == item.body ? resaved->summary.key : hex16(hash_of(item.body));
}

/// Adds items to a library. It recognizes an item by its contents, so every version is kept exactly once.
class WorkMerger {
 public:
  explicit WorkMerger(WorkLibrary& library) : library_(library) {
    for (const WorkLibrary::Entry* entry : library.list()) {
      const Result<WorkItem> item = library.read(entry->key);
      if (!item) continue;
      keys_[content_key(*item)] = entry->key;
      labels_.emplace(item->summary.name, item->summary.namesakes);
    }
  }

  /// Returns false if the library has these contents already.
  bool merge(WorkItem item) {
    item.summary.key = content_key(item);
    if (const auto known = keys_.find(item.summary.key); known != keys_.end()) {
      if (item.summary.is_handed_out) mark_handed_out(known->second);
      return false;
    }
    while (!labels_.emplace(item.summary.name, item.summary.namesakes).second) ++item.summary.namesakes;
    store(std::move(item));
    return true;
  }

 private:
  /// Keeps later edits away from an assignment that was handed out on another device.
  void mark_handed_out(const std::string& key) {
    Result<WorkItem> own = library_.read(key);
    if (!own || std::exchange(own->summary.is_handed_out, true)) return;
    library_.put(key, write_work_item(std::move(*own)));
  }

  /// Stores an item whose key is its content key. Other contents under that key move to their own.
  void store(WorkItem item) {
    for (;;) {
      const std::string key = item.summary.key;
      Result<WorkItem> displaced = library_.read(key);
      keys_[key] = key;
      library_.put(std::move(item));
      if (!displaced) return;
      item = std::move(*displaced);
      item.summary.key = content_key(item);
      if (keys_[item.summary.key] != key || item.summary.key == key) return;  // The library has another copy.
    }
  }

  WorkLibrary& library_;
  std::map<std::string, std::string> keys_;  ///< The library's key for each intact item, by content key.
  std::set<std::pair<std::string, uint32_t>> labels_;  ///< The names in the list, with their numbers.
};

}  // namespace

bool is_work_file(std::string_view name, std::string_view text) {
  return name.ends_with(kWorkFileExtension) || without_byte_order_mark(text).starts_with(kWorkFileMark);
}

Result<void> check_work_file_size(uint64_t bytes) {
  if (bytes > kMaxWorkFileBytes) return fail(concat("This file is too large. ", work_file_limit()));
  return {};
}

Result<std::string> export_work(std::span<const WorkLibrary::Entry* const> entries) {
  LineWriter writer;
  writer.text(concat(kWorkFileMark, kWorkFileVersion));
  writer.number(entries.size());
  for (const WorkLibrary::Entry* entry : entries) writer.text(entry->text);
  if (entries.size() > kMaxWorkFileItems || writer.written.size() > kMaxWorkFileBytes)
    return fail(concat(work_file_limit(), " Filter the list in My work, and export it in parts."));
  return std::move(writer.written);
}

Result<ImportedWork> import_work(std::string_view text, WorkLibrary& library) {
  if (const Result<void> fits = check_work_file_size(text.size()); !fits) return fail(fits.error().text);
  text = without_byte_order_mark(text);
  // Only the first line must be text. The items may hold any bytes, and each has its own checksum.
  const auto first_line = decode_text(take_work_line(text));
  if (!first_line) return fail(concat("On the first line, ", first_line.error().text, "."));
  std::string_view mark = *first_line;
  const uint64_t version = take_prefix(mark, kWorkFileMark) ? read_number(mark, UINT32_MAX).value_or(0) : 0;
  if (version > kWorkFileVersion)
    return fail("This file was made by a newer version of Paxoscope. Upgrade to import it.");
  const std::optional<uint64_t> stated = read_number(take_work_line(text), UINT32_MAX);
  if (version == 0 || !stated)
    return fail("This file was not exported from My work, or its first two lines are damaged.");
  std::vector<std::string_view> lines;
  for (std::string_view line; lines.size() <= kMaxWorkFileItems && !(line = take_work_line(text)).empty();)
    lines.push_back(line);
  const size_t count = std::max(static_cast<size_t>(*stated), lines.size());
  if (count > kMaxWorkFileItems) return fail(concat("This file has too many items. ", work_file_limit()));

  ImportedWork imported;
  WorkMerger merger(library);
  for (const std::string_view line : lines) {
    const std::string terminated = concat(line, "\n");
    Result<WorkItem> item = read_work_item(LineReader(terminated).line());
    if (item) ++(merger.merge(std::move(*item)) ? imported.added : imported.known);
    // A whole item ends in an escaped line break. One that was cut off may end inside a character.
    if (!item && line.ends_with("\\n") && !is_utf8(line)) imported.has_other_encoding = true;
  }
  imported.unreadable = count - imported.added - imported.known;
  return imported;
}

}  // namespace paxoscope
