#include "lecture/lecture.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "base/text.h"
#include "base/toml_writer.h"
#include "engine/file/setup_edit.h"
#include "world/toml_reader.h"

namespace paxoscope {
namespace {

constexpr std::string_view kLectureMark = "lecture = ";
constexpr uint32_t kLectureVersion = 1;
constexpr std::string_view kLecturePartKinds[] = {"slide", "builtin", "run", "lesson"};

/// Calls `visit(key, text, max_bytes)` for each text of a part.
template <class Part, class Visit>
void visit_part_texts(Part& part, const Visit& visit) {
  visit("title", part.title, kMaxLectureTitleBytes);
  visit("remark", part.remark, kMaxRemarkBytes);
  visit("id", part.inputs.name, kMaxLectureTitleBytes);
  visit("protocol", part.inputs.protocol, kMaxLectureTitleBytes);
  visit("seed", part.inputs.seed, kMaxLectureTitleBytes);
  visit("without", part.inputs.off, kMaxScenarioBytes);
  visit("right", part.inputs.right, kMaxLectureTitleBytes);
  visit("right_seed", part.inputs.right_seed, kMaxLectureTitleBytes);
  visit("right_without", part.inputs.right_off, kMaxScenarioBytes);
  visit("actions", part.inputs.journal, kMaxScenarioBytes);
  visit("scenario", part.source, kMaxScenarioBytes);
}

tl::unexpected<Error> oversized_lecture() {
  return fail(concat("A lecture can have at most ", kMaxLectureParts, " parts and ", kMaxScenarioBytes / 1024,
                     " KiB. Split it into two."));
}

LecturePart read_lecture_part(TomlReader& reader, const TomlNode& table) {
  LecturePart part;
  std::string kind;
  reader.text(table, "kind", kind, kMaxLectureTitleBytes);
  const auto* known = std::find(std::begin(kLecturePartKinds), std::end(kLecturePartKinds), kind);
  if (known == std::end(kLecturePartKinds))
    reader.report(table, concat(quote(kind), " is not a kind of part"));
  else
    part.kind = static_cast<LecturePart::Kind>(known - std::begin(kLecturePartKinds));
  visit_part_texts(part, [&](const char* key, std::string& text, size_t max_bytes) {
    reader.text(table, key, text, max_bytes, max_bytes == kMaxScenarioBytes);
  });
  reader.boolean(table, "derived", part.is_derived);
  reader.boolean(table, "vote", part.has_vote);
  if (part.kind == LecturePart::Kind::run || part.kind == LecturePart::Kind::lesson)
    reader.take(load_edited_scenario(part.source, "part"), table);
  return part;
}

}  // namespace

bool is_lecture_text(std::string_view text) {
  return text.starts_with(kLectureMark);
}

Result<std::string> write_lecture(const Lecture& lecture) {
  TomlWriter writer;
  writer.line(concat(kLectureMark, kLectureVersion));
  writer.text("title", lecture.title);
  if (!lecture.shows_futures) writer.flag("futures", false);
  for (const LecturePart& part : lecture.parts) {
    writer.line("[[part]]");
    writer.text("kind", kLecturePartKinds[static_cast<size_t>(part.kind)]);
    if (part.is_derived) writer.flag("derived", true);
    if (part.has_vote) writer.flag("vote", true);
    visit_part_texts(part, [&](const char* key, const std::string& text, size_t) {
      if (!text.empty()) writer.text(key, text);
    });
  }
  std::string text = writer.take();
  if (text.size() > kMaxScenarioBytes || lecture.parts.size() > kMaxLectureParts) return oversized_lecture();
  return text;
}

Result<Lecture> read_lecture(std::string_view text) {
  if (text.size() > kMaxScenarioBytes) return oversized_lecture();
  const auto damaged = [](const std::string& cause) {
    return fail(concat("This lecture is damaged: ", cause, "."));
  };
  TomlDocument document;
  if (const std::optional<TomlError> error = document.parse(text, kMaxScenarioBytes))
    return damaged(error->text);
  const TomlNode& root = document.root();
  const TomlNode* version = root.get("lecture");
  if (version == nullptr || version->number < 1) return damaged("it has no version");
  if (version->number > kLectureVersion)
    return fail("This lecture was made by a newer version of Paxoscope. Upgrade to open it.");
  if (const TomlNode* parts = root.get("part"); parts != nullptr && parts->size() > kMaxLectureParts)
    return oversized_lecture();
  TomlReader reader;
  Lecture lecture;
  reader.text(root, "title", lecture.title, kMaxLectureTitleBytes);
  reader.boolean(root, "futures", lecture.shows_futures);
  const std::vector<const TomlNode*> tables = reader.tables(root, "part", kMaxLectureParts);
  if (reader.error()) return damaged(reader.error()->text);
  for (const TomlNode* table : tables) {
    lecture.parts.push_back(read_lecture_part(reader, *table));
    if (reader.error()) return damaged(concat("in part ", lecture.parts.size(), ", ", reader.error()->text));
  }
  return lecture;
}

}  // namespace paxoscope
