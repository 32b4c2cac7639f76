#include "work/work_library.h"

#include <algorithm>
#include <utility>

#include "base/sort_items.h"

namespace paxoscope {
namespace {

Result<WorkSummary> read_work_summary(std::string_view text) {
  Result<WorkItem> item = read_work_item(text);
  if (!item) return fail(item.error().text);
  return std::move(item->summary);
}

}  // namespace

const WorkLibrary::Entry* WorkLibrary::find(std::string_view key) const {
  const auto found = entries_.find(key);
  return found == entries_.end() ? nullptr : &found->second;
}

Result<WorkItem> WorkLibrary::read(std::string_view key) const {
  const Entry* entry = find(key);
  if (entry == nullptr) return fail("This item has been changed or deleted in another window.");
  return read_work_item(entry->text);
}

std::vector<const WorkLibrary::Entry*> WorkLibrary::list() const {
  std::vector<const Entry*> listed;
  listed.reserve(entries_.size());
  for (const auto& [key, entry] : entries_) listed.push_back(&entry);
  sort_items(listed, [](const Entry* a, const Entry* b) {
    return a->summary && (!b->summary || a->summary->changed_ms > b->summary->changed_ms);
  });
  return listed;
}

uint32_t WorkLibrary::namesakes_for(std::string_view name, std::string_view replaced) const {
  uint32_t namesakes = 0;
  for (const auto& [key, entry] : entries_) {
    if (!entry.summary || entry.summary->name != name) continue;
    if (key == replaced) return entry.summary->namesakes;
    namesakes = std::max(namesakes, entry.summary->namesakes + 1);
  }
  return namesakes;
}

size_t WorkLibrary::failed_count() const {
  return static_cast<size_t>(std::count_if(entries_.begin(), entries_.end(), [](const auto& entry) {
    return entry.second.state == State::failed;
  }));
}

void WorkLibrary::take_out(const std::string& key, std::vector<std::string>& keys) {
  keys.push_back(key);
  const auto found = entries_.find(key);
  if (found == entries_.end()) return;
  keys.insert(keys.end(), found->second.replaces.begin(), found->second.replaces.end());
  entries_.erase(found);
}

void WorkLibrary::put(const std::string& key, std::string text, const std::string& replaced) {
  Entry entry{.key = key, .summary = read_work_summary(text), .state = State::queued};
  entry.text = std::move(text);
  if (const Entry* same = find(key)) entry.replaces = same->replaces;
  if (!replaced.empty() && replaced != key) take_out(replaced, entry.replaces);
  Entry& place = entries_[entry.key];
  place = std::move(entry);
}

void WorkLibrary::put(WorkItem item, const std::string& replaced) {
  const std::string key = item.summary.key;
  put(key, write_work_item(std::move(item)), replaced);
}

void WorkLibrary::remove(const std::string& key) {
  take_out(key, removed_);
  retry();
}

void WorkLibrary::retry() {
  for (auto& [key, entry] : entries_)
    if (entry.state == State::failed) entry.state = State::queued;
}

void WorkLibrary::note_stored(const std::string& key, std::string text) {
  if (const Entry* own = find(key); own != nullptr && own->state != State::stored) return;
  Entry entry{.key = key, .summary = read_work_summary(text)};
  entry.text = std::move(text);
  entries_[key] = std::move(entry);
}

void WorkLibrary::note_removed(std::string_view key) {
  const auto found = entries_.find(key);
  if (found != entries_.end() && found->second.state == State::stored) entries_.erase(found);
}

std::vector<WorkWrite> WorkLibrary::take_writes() {
  // Undo can bring back a key that was obsolete.
  const auto is_in_use = [this](const std::string& key) { return entries_.contains(key); };
  std::vector<WorkWrite> writes;
  std::erase_if(removed_, is_in_use);
  if (!removed_.empty()) writes.push_back({.obsolete = std::exchange(removed_, {})});
  for (auto& [key, entry] : entries_) {
    if (entry.state != State::queued) continue;
    entry.state = State::writing;
    std::erase_if(entry.replaces, is_in_use);
    writes.push_back({key, entry.text, entry.replaces});
  }
  return writes;
}

void WorkLibrary::finish_write(std::string_view key, std::string error) {
  if (const auto found = entries_.find(key);
      found != entries_.end() && found->second.state != State::queued) {
    found->second.state = error.empty() ? State::stored : State::failed;
    if (error.empty()) found->second.replaces.clear();
  }
  if (!error.empty() || (!error_.empty() && failed_count() == 0)) error_ = std::move(error);
}

}  // namespace paxoscope
