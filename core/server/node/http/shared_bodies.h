// Keeps one copy of each response body that is being sent, so that browsers that do not read cannot hold more
// than the size of the site.
#pragma once

#include <memory>
#include <string>
#include <utility>
#include <vector>

namespace paxoscope::native {

class SharedBodies {
 public:
  /// Returns an equal body that is still in use, or else `body` itself.
  std::shared_ptr<const std::string> share(std::string body) {
    std::erase_if(bodies_, [](const auto& known) { return known.expired(); });
    for (const auto& known : bodies_)
      if (auto same = known.lock(); *same == body) return same;
    auto added = std::make_shared<const std::string>(std::move(body));
    bodies_.emplace_back(added);
    return added;
  }

 private:
  std::vector<std::weak_ptr<const std::string>> bodies_;
};

}  // namespace paxoscope::native
