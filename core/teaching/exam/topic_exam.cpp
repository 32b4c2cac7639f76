#include "exam/topic_exam.h"

#include <algorithm>
#include <cstddef>
#include <string_view>

namespace paxoscope::exam {

TopicSet all_topics() {
  return (TopicSet{1} << topics().size()) - 1;
}

std::vector<uint32_t> balanced_kinds(TopicSet chosen, uint32_t count, uint64_t entropy) {
  std::vector<std::string_view> names;
  for (size_t i = 0; i < topics().size(); ++i)
    if ((chosen >> i & 1U) != 0) names.emplace_back(topics()[i]);
  if (names.empty()) return {};
  std::vector<uint32_t> asked;
  for (size_t i = 0; i < count; ++i) {
    std::vector<uint32_t> of_topic;
    for (const Kind& kind : kinds())
      if (kind.topic == names[(entropy + i) % names.size()]) of_topic.push_back(kind.number);
    asked.push_back(of_topic[(entropy / names.size() + i / names.size()) % of_topic.size()]);
  }
  // A plan repeats its kinds, so one period is enough, and keeps the exam's ID short.
  std::ptrdiff_t period = asked.empty() ? 0 : 1;
  while (!std::equal(asked.begin() + period, asked.end(), asked.begin())) ++period;
  asked.resize(static_cast<size_t>(period));
  return asked;
}

bool is_about_protocol(const Kind& kind) {
  constexpr uint32_t kProtocolKinds[] = {1, 2, 3, 4, 5, 7, 8, 11, 12, 13, 14, 15, 16, 22, 23, 24, 25, 26};
  return std::find(std::begin(kProtocolKinds), std::end(kProtocolKinds), kind.number) !=
         std::end(kProtocolKinds);
}

bool introduces_origin(const Kind& kind) {
  return kind.origin != nullptr && std::none_of(kinds().begin(), kinds().end(), [&](const Kind& other) {
           return other.number < kind.number && other.origin == kind.origin;
         });
}

}  // namespace paxoscope::exam
