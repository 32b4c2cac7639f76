// A lab without a script: a person chooses the protocol and how many servers there are.
#pragma once

#include <string>

#include "default_protocols.h"
#include "ui/kit/scroll.h"

namespace paxoscope::ui {

/// The empty lab of released links, which retries cancelled proposals by itself. No page offers it.
inline constexpr char kReleasedEmptyLab[] = "empty-lab";

class EmptyLabCard {
 public:
  float height(float width) const;
  /// Opening it goes out as a command with a link, "#v1/lab/raft?n=5", since that says all of it.
  void draw(Context& context, const Rect& card, const Scroll& scroll);

 private:
  static constexpr uint32_t kDefaultServers = 5;

  void choose_protocol(const std::string& id);

  std::string protocol_ = kDefaultProtocol;
  uint32_t servers_ = kDefaultServers;
};

}  // namespace paxoscope::ui
