#include "scenarios/work/work_file.h"

#include <algorithm>

#include "base/text.h"
#include "base/words.h"
#include "scenarios/work/line_archive.h"

namespace paxoscope {
namespace {

constexpr std::string_view kWorkFileMark = "Paxoscope work file ";
constexpr uint64_t kWorkFileVersion = 1;

std::string_view after_byte_order_mark(std::string_view text) {
  take_prefix(text, "\xef\xbb\xbf");
  return text;
}

/// Removes the next line that is not blank from `text`, and returns it. Mail may have changed the line ends.
std::string_view take_work_line(std::string_view& text) {
  text.remove_prefix(std::min(text.find_first_not_of(" \t\r\n"), text.size()));
  return trim_blanks(take_field(text, "\r\n"));
}

std::string work_file_limit() {
  return concat("A file of exported work can have at most ", kMaxWorkFileItems, " items and ",
                kMaxWorkFileBytes >> 20U, " MiB.");
}

}  // namespace

bool is_work_file(std::string_view name, std::string_view text) {
  return name.ends_with(kWorkFileExtension) || after_byte_order_mark(text).starts_with(kWorkFileMark);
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
  text = after_byte_order_mark(text);
  std::string_view mark = take_work_line(text);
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
  for (const std::string_view line : lines) {
    const std::string terminated = concat(line, "\n");
    std::string item_text = LineReader(terminated).line();
    const Result<WorkItem> item = read_work_item(item_text);
    if (!item) continue;
    const WorkLibrary::Entry* own = library.find(item->summary.key);
    const bool is_known = own != nullptr && own->summary.has_value();
    ++(is_known ? imported.known : imported.added);
    if (!is_known) library.put(item->summary.key, std::move(item_text));
  }
  imported.unreadable = count - imported.added - imported.known;
  return imported;
}

}  // namespace paxoscope
