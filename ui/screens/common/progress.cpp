#include "ui/screens/common/progress.h"

#include <charconv>

#include "base/text.h"
#include "base/words.h"
#include "exam/exam.h"

namespace paxoscope::ui {
namespace {

constexpr size_t kMostLessons = 200, kMostSteps = 200, kLongestId = 48;

bool is_id(std::string_view text) {
  return !text.empty() && text.size() <= kLongestId &&
         std::all_of(text.begin(), text.end(), [](char c) { return (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9') || c == '-'; });
}

size_t take_number(std::string_view& text) {
  const std::string_view digits = take_until(text, '.');
  size_t value = 0;
  const auto [end, error] = std::from_chars(digits.data(), digits.data() + digits.size(), value);
  return error == std::errc() && end == digits.data() + digits.size() ? value : SIZE_MAX;
}

/// Returns whether `progress` lacks a lesson or a kind of question that `earlier` has, which only a reset can cause.
bool was_reset_since(const Progress& earlier, const Progress& progress) {
  const auto has_lesson = [&](const std::string& id) { return progress.has(id); };
  const auto has_kind = [&](const Review& review) {
    return std::any_of(progress.reviews.begin(), progress.reviews.end(), [&](const Review& one) { return one.kind == review.kind; });
  };
  return !std::all_of(earlier.done.begin(), earlier.done.end(), has_lesson) ||
         !std::all_of(earlier.reviews.begin(), earlier.reviews.end(), has_kind);
}

void subtract_progress(const Progress& removed, Progress& progress) {
  for (const std::string& id : removed.done) std::erase(progress.done, id);
  for (const Review& review : removed.reviews) std::erase(progress.reviews, review);
}

}  // namespace

std::string review_text(const Review& review) { return concat(review.kind, ".", review.passed, ".", review.day); }

void Progress::read_review(std::string_view text) {
  constexpr size_t kMostDays = 100'000;  // the year 2243
  const size_t kind = take_number(text), passed = take_number(text), day = take_number(text);
  const auto known = std::find_if(reviews.begin(), reviews.end(), [&](const Review& one) { return one.kind == kind; });
  if (kind > UINT32_MAX || exam::find_kind(static_cast<uint32_t>(kind)) == nullptr) return;
  if (passed > 2 || day > kMostDays || known != reviews.end()) return;
  reviews.push_back({static_cast<uint32_t>(kind), static_cast<uint32_t>(passed), static_cast<uint32_t>(day)});
}

void Progress::note_answer(uint32_t kind, bool right, uint32_t today) {
  auto review = std::find_if(reviews.begin(), reviews.end(), [&](const Review& one) { return one.kind == kind; });
  if (review == reviews.end()) review = reviews.insert(reviews.end(), Review{kind, 0, today});
  else if (!right) *review = {kind, 0, today};
  else if (today >= review->due()) *review = {kind, review->passed + 1, today};
}

std::vector<uint32_t> Progress::due(uint32_t today) const {
  std::vector<uint32_t> kinds;
  for (const Review& review : reviews)
    if (today >= review.due()) kinds.push_back(review.kind);
  std::sort(kinds.begin(), kinds.end());
  return kinds;
}

void Progress::join(const Progress& other) {
  for (const std::string& id : other.done)
    if (!has(id)) done.push_back(id);
  for (const Review& theirs : other.reviews) {
    const auto mine = std::find_if(reviews.begin(), reviews.end(), [&](const Review& one) { return one.kind == theirs.kind; });
    if (mine == reviews.end()) reviews.push_back(theirs);
    // The newer answer counts. Within one day, only a wrong answer can change a review.
    else if (theirs.day > mine->day || (theirs.day == mine->day && theirs.passed < mine->passed)) *mine = theirs;
  }
  if (!left.empty() || other.left.empty() || has(other.left)) return;
  left = other.left;
  step = other.step;
  steps = other.steps;
}

Progress merge_progress(const Progress& base, Progress own, Progress stored) {
  if (stored == base) return own;
  const bool was_reset_here = was_reset_since(base, own);
  // A record that merely lacks something was written at the same time as ours, or by a release that does not merge.
  if (stored.done.empty() && stored.reviews.empty()) subtract_progress(base, own);
  if (was_reset_here) subtract_progress(base, stored);
  const bool has_moved = own.left != base.left || own.step != base.step;
  // Finishing a lesson here must not forget the place in another window's lesson.
  if (has_moved && (!own.left.empty() || stored.left == base.left)) {
    stored.left = own.left;
    stored.step = own.step;
    stored.steps = own.steps;
  }
  own.left.clear();
  stored.join(own);
  return stored;
}

std::string progress_link(const Progress& progress) {
  std::string link = kProgressLink;
  for (const std::string& id : progress.done) link += concat(link.back() == '/' ? "" : ",", id);
  if (!progress.left.empty() || !progress.reviews.empty()) link += "/";
  if (!progress.left.empty()) link += concat(progress.left, ".", progress.step, ".", progress.steps);
  for (const Review& review : progress.reviews) link += concat(&review == &progress.reviews.front() ? "/" : ",", review_text(review));
  return link;
}

Progress read_progress_link(std::string_view link) {
  Progress progress;
  const size_t begins = link.find(kProgressLink);
  if (begins == std::string_view::npos) return progress;
  link.remove_prefix(begins + std::string_view(kProgressLink).size());
  for (std::string_view done = take_until(link, '/'); !done.empty() && progress.done.size() < kMostLessons;)
    if (const std::string_view id = take_until(done, ','); is_id(id) && !progress.has(id)) progress.done.emplace_back(id);
  std::string_view place = take_until(link, '/');
  while (!link.empty()) progress.read_review(take_until(link, ','));
  const std::string_view left = take_until(place, '.');
  const size_t step = take_number(place), steps = take_number(place);
  if (!is_id(left) || step >= steps || steps > kMostSteps) return progress;
  progress.left = left;
  progress.step = step;
  progress.steps = steps;
  return progress;
}

}  // namespace paxoscope::ui
