#include "ui/screens/lecture/open_lecture.h"

#include <utility>

#include "base/hash.h"
#include "base/text.h"
#include "base/words.h"
#include "work/saved_lecture.h"

namespace paxoscope::ui {

Result<void> OpenLecture::open(Lecture lecture, std::string key) {
  return write_lecture(lecture).map([&](const std::string& text) {
    lecture_ = std::move(lecture);
    text_ = text;
    id_ = hex16(hash_of(text));
    key_ = std::move(key);
  });
}

Result<void> OpenLecture::edit(Lecture edited, WorkLibrary& library, uint64_t now_ms) {
  Result<WorkItem> item = save_lecture(edited);
  if (!item) return fail(item.error().text);
  std::string key = item->summary.key;
  // Passing through the contents of another lecture must not swallow that one.
  if (key != key_ && library.find(key) != nullptr)
    key = item->summary.key = hex16(hash_of(key, key_, now_ms));
  item->summary.changed_ms = now_ms;
  item->summary.namesakes = library.namesakes_for(item->summary.name, key_);
  library.put(std::move(*item), key_);
  return open(std::move(edited), std::move(key));
}

std::optional<LecturePlace> OpenLecture::saved_place(const std::vector<std::string>& places) const {
  for (std::string_view place : places) {
    if (take_until(place, ' ') != id_) continue;
    const std::optional<uint64_t> part = read_number(take_until(place, ' '), kMaxLectureParts);
    if (part && *part < lecture_.parts.size())
      return LecturePlace{static_cast<size_t>(*part),
                          static_cast<size_t>(read_number(place, kMaxScenarioSteps).value_or(0))};
  }
  return std::nullopt;
}

void OpenLecture::save_place(std::vector<std::string>& places, std::optional<LecturePlace> place) const {
  constexpr size_t kMaxPlaces = 30;
  std::erase_if(places, [&](const std::string& one) { return one.starts_with(id_); });
  if (place) places.insert(places.begin(), concat(id_, " ", place->part, " ", place->step));
  if (places.size() > kMaxPlaces) places.resize(kMaxPlaces);
}

}  // namespace paxoscope::ui
