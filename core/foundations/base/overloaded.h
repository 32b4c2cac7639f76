// One function for each type that a std::variant may hold, for std::visit.
#pragma once

namespace paxoscope {

template <class... Functions>
struct Overloaded : Functions... {
  using Functions::operator()...;
};
template <class... Functions>
Overloaded(Functions...) -> Overloaded<Functions...>;

}  // namespace paxoscope
