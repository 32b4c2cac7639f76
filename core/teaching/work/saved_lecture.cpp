#include "work/saved_lecture.h"

#include <string>
#include <utility>

#include "base/hash.h"
#include "work/line_archive.h"

namespace paxoscope {

Result<WorkItem> save_lecture(const Lecture& lecture) {
  return write_lecture(lecture).map([&](const std::string& text) {
    LineWriter writer;
    writer.text(text);
    return WorkItem{{.key = hex16(hash_of(text)),
                     .kind = WorkKind::lecture,
                     .name = lecture.title,
                     .steps = static_cast<uint32_t>(lecture.parts.size())},
                    std::move(writer.written)};
  });
}

Result<Lecture> open_saved_lecture(const WorkItem& item) {
  LineReader reader(item.body);
  std::string text;
  reader.text(text);
  if (reader.failed) return fail(kDamagedItem);
  return read_lecture(text);
}

}  // namespace paxoscope
