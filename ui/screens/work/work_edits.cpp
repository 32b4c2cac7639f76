#include "ui/screens/work/work_edits.h"

#include <algorithm>
#include <utility>

#include "base/assert.h"
#include "base/plain_line.h"
#include "base/text.h"
#include "base/words.h"
#include "work/saved_assignment.h"
#include "work/saved_lecture.h"
#include "work/saved_run.h"

namespace paxoscope::ui {
namespace {

Result<WorkItem> renamed_item(const WorkItem& item, const std::string& name) {
  if (can_be_part(item.summary.kind)) return rename_saved_run(item, name);
  if (item.summary.kind == WorkKind::lecture) {
    Result<Lecture> lecture = open_saved_lecture(item);
    if (lecture) lecture->title = name;
    Result<WorkItem> renamed = lecture.and_then(save_lecture);
    if (renamed) renamed->summary.changed_ms = item.summary.changed_ms;
    return renamed;
  }
  Result<AssignmentForm> form = open_saved_assignment(item);
  if (!form) return fail(form.error().text);
  form->choices.title = name;
  WorkItem renamed = save_assignment(std::move(*form));
  renamed.summary.changed_ms = item.summary.changed_ms;
  return renamed;
}

/// Returns "Hub (copy)", then "Hub (copy 2)". A long name is shortened between two characters.
std::string name_of_copy(std::string name, int number) {
  const std::string suffix = number == 1 ? " (copy)" : concat(" (copy ", number, ")");
  size_t length = std::min(name.size(), kMaxWorkNameBytes - suffix.size());
  while (length > 0 && (static_cast<unsigned char>(name[length]) & 0xc0U) == 0x80) --length;
  name.resize(length);
  return name + suffix;
}

}  // namespace

Result<std::string> WorkEdits::rename(const std::string& key, const std::string& typed_name) {
  const std::string name(trim_spaces(plain_line(typed_name)));
  if (name.empty()) return fail("A name cannot be blank.");
  if (const auto* entry = library_.find(key);
      entry != nullptr && entry->summary && entry->summary->is_handed_out)
    return fail(
        "This assignment has been handed out, and its title is part of its link. Duplicate it, and rename "
        "the copy.");
  const Result<WorkItem> item =
      library_.read(key).and_then([&](const WorkItem& old) { return renamed_item(old, name); });
  if (!item) return fail(item.error().text);
  const std::string& new_key = item->summary.key;
  // The same name can still lose its number.
  if (new_key != key && library_.find(new_key) != nullptr)
    return fail("An identical item has this name already.");
  changes_.push_back({key, library_.find(key)->text, new_key});
  library_.put(*item, key);
  return new_key;
}

Result<void> WorkEdits::duplicate(const std::string& key, uint64_t now_ms) {
  const Result<WorkItem> item = library_.read(key);
  if (!item) return fail(item.error().text);
  for (int number = 1;; ++number) {
    Result<WorkItem> copy = renamed_item(*item, name_of_copy(item->summary.name, number));
    if (!copy) return fail(copy.error().text);
    if (library_.find(copy->summary.key) != nullptr) continue;
    copy->summary.changed_ms = now_ms;
    changes_.push_back({.added_key = copy->summary.key});
    library_.put(std::move(*copy));
    return {};
  }
}

void WorkEdits::remove(const std::string& key) {
  const WorkLibrary::Entry* entry = library_.find(key);
  if (entry == nullptr) return;
  changes_.push_back({key, entry->text});
  library_.remove(changes_.back().removed_key);
}

WorkEdits::Change WorkEdits::undo() {
  PAXO_ASSERT(can_undo());
  Change change = std::move(changes_.back());
  changes_.pop_back();
  const auto is_handed_out = [this](const std::string& key) {
    const WorkLibrary::Entry* entry = library_.find(key);
    return entry != nullptr && entry->summary && entry->summary->is_handed_out;
  };
  // What has been handed out since stays as it is. So does an edited item, because it has another key.
  if (is_handed_out(change.added_key)) change.added_key.clear();
  if (!change.removed_key.empty() && !is_handed_out(change.removed_key))
    library_.put(change.removed_key, change.removed_text, change.added_key);
  else if (!change.added_key.empty())
    library_.remove(change.added_key);
  return change;
}

}  // namespace paxoscope::ui
