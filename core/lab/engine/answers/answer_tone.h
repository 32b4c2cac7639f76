// How an answer is coloured.
#pragma once

#include <cstdint>

namespace paxoscope {

enum class AnswerTone : uint8_t { yes, maybe, no };

}  // namespace paxoscope
