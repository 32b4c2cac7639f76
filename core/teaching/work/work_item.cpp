#include "work/work_item.h"

#include "base/hash.h"
#include "base/text.h"
#include "base/words.h"
#include "work/line_archive.h"

namespace paxoscope {
namespace {

constexpr std::string_view kWorkItemMark = "Paxoscope work item ";
/// Only a lecture has the newest version, so that earlier releases can open the other items.
constexpr uint64_t kWorkItemVersion = 2;

/// `kind` stands for the summary's, because a reader has to check it first.
template <class Archive>
void visit_summary(Archive& archive, WorkSummary& summary, uint8_t& kind) {
  archive.text(summary.key);
  archive.number(kind);
  archive.text(summary.name);
  archive.text(summary.protocol);
  archive.number(summary.steps);
  archive.number(summary.changed_ms);
  archive.number(summary.is_handed_out);
  archive.number(summary.namesakes);
  for (auto& server : archive.list(summary.sketch.servers)) {
    archive.number(server.id);
    archive.text(server.name);
    archive.number(server.leads);
    archive.number(server.is_down);
  }
  for (auto& link : archive.list(summary.sketch.cut_links)) {
    archive.number(link.from);
    archive.number(link.to);
  }
}

/// A key becomes a file's name, so an imported one must be harmless.
bool is_work_key(std::string_view key) {
  return key.size() == 16 && key.find_first_not_of("0123456789abcdef") == std::string_view::npos;
}

}  // namespace

std::string write_work_item(WorkItem item) {
  LineWriter writer;
  auto kind = static_cast<uint8_t>(item.summary.kind);
  visit_summary(writer, item.summary, kind);
  const std::string content = writer.written + item.body;
  return concat(kWorkItemMark, item.summary.kind == WorkKind::lecture ? kWorkItemVersion : 1, "\n",
                hex16(hash_of(content)), "\n", content);
}

Result<WorkItem> read_work_item(std::string_view text) {
  std::string_view version = take_until(text, '\n');
  const uint64_t number =
      take_prefix(version, kWorkItemMark) ? read_number(version, UINT32_MAX).value_or(0) : 0;
  if (number > kWorkItemVersion)
    return fail("This item was made by a newer version of Paxoscope. Upgrade to open it.");
  const std::string_view checksum = take_until(text, '\n');
  if (number == 0 || checksum != hex16(hash_of(text))) return fail(kDamagedItem);
  LineReader reader(text);
  WorkItem item;
  uint8_t kind = 0;
  visit_summary(reader, item.summary, kind);
  bool is_valid = !reader.failed && kind <= static_cast<uint8_t>(WorkKind::lecture) &&
                  is_work_key(item.summary.key) && item.summary.sketch.servers.size() <= kMaxServers;
  for (const ClusterSketch::Server& server : item.summary.sketch.servers)
    is_valid = is_valid && server.id >= 1 && server.id <= kMaxServers;
  if (!is_valid) return fail(kDamagedItem);
  item.summary.kind = static_cast<WorkKind>(kind);
  item.body = reader.rest();
  return item;
}

}  // namespace paxoscope
