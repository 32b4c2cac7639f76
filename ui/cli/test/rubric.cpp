#include "ui/cli/test/rubric.h"

#include <algorithm>
#include <cstdlib>
#include <optional>

#include "base/text.h"
#include "play/schedules.h"

namespace paxoscope::command {
namespace {

constexpr int kMaxPoints = 10'000;

std::optional<double> parse_points(const std::string& text) {
  if (text.empty() || text.find_first_not_of("0123456789.") != std::string::npos) return std::nullopt;
  char* end = nullptr;
  const double points = std::strtod(text.c_str(), &end);
  if (*end != '\0' || points > kMaxPoints) return std::nullopt;
  return points;
}

/// Returns the item that `name` stands for. A schedule is added if the rubric lacks it.
Result<RubricItem*> item_named(const std::string& name, const testing::TestPlan& plan,
                               std::vector<RubricItem>& rubric) {
  const std::optional<testing::Part> part = find_part(name);
  const auto found = std::find_if(rubric.begin(), rubric.end(), [&](const RubricItem& item) {
    return part ? item.schedule.empty() && item.part == *part : item.schedule == name;
  });
  if (found != rubric.end()) return &*found;
  if (testing::find_schedule(name) == nullptr) {
    std::string names;
    for (const RubricItem& item : rubric) names += item.name + ", ";
    return fail(concat("--points: this test has no case ", quote(name), "; name ", names, "or a schedule"));
  }
  testing::TestPlan aimed = plan;
  aimed.schedule = name;
  if (const Result<void> playable = testing::check_plan(aimed); !playable)
    return fail("--points: " + playable.error().text);
  return &rubric.emplace_back(RubricItem{.name = name, .part = plan.part, .schedule = name});
}

}  // namespace

Result<std::vector<RubricItem>> read_rubric(const TestRequest& request) {
  const testing::FrontEnd front_end = testing::front_end_of(request.arguments);
  const testing::TestPlan plan = request.plan_for(front_end, testing::parts_of(front_end).back());
  std::vector<RubricItem> rubric;
  if (!plan.schedule.empty())
    rubric.push_back({.name = plan.schedule, .part = plan.part, .schedule = plan.schedule});
  for (const testing::Part part : testing::parts_of(front_end))
    if (plan.schedule.empty() && part <= plan.part)
      rubric.push_back({.name = std::string(testing::kPartNames[static_cast<size_t>(part)]), .part = part});

  for (const std::string& assignment : request.arguments.points) {
    const size_t equals = assignment.find('=');
    const std::optional<double> points =
        equals == std::string::npos ? std::nullopt : parse_points(assignment.substr(equals + 1));
    if (!points)
      return fail(concat("--points takes a case and a number from 0 to ", kMaxPoints,
                         ", such as log=30, not ", quote(assignment)));
    const Result<RubricItem*> item = item_named(assignment.substr(0, equals), plan, rubric);
    if (!item) return tl::unexpected<Error>(item.error());
    (*item)->points = *points;
  }
  return rubric;
}

}  // namespace paxoscope::command
