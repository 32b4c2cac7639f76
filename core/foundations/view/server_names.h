// The names that a user gives the servers, such as S1 to S5. Element 0 of a list of names belongs to server
// A.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"
#include "base/types.h"

namespace paxoscope {

inline constexpr size_t kMaxServerNameLength = 3;

/// Reads names that are separated by spaces or commas, and returns one for each of `servers`. A series may
/// stop early: "S1" and "S1 S2" both mean S1, S2, S3 and so on. Blank text gives no names, so the letters
/// stay.
Result<std::vector<std::string>> parse_server_names(std::string_view typed, size_t servers);
/// Returns "S1 S2 S3", which parse_server_names() reads back.
std::string format_server_names(const std::vector<std::string>& names);
/// Fails unless the names are distinct, have one to three letters or digits, and cannot be mistaken for a
/// client or for another server's letter or number.
Result<void> check_server_names(const std::vector<std::string>& names);
/// Returns the name of server `index` (from 0) if `names` count up as S1, S2 or n0, n1 do, and otherwise "".
std::string name_continuing(const std::vector<std::string>& names, size_t index);
/// Returns valid names for a cluster that now has `servers`. A series continues; other new servers keep their
/// letters. No names stay none.
std::vector<std::string> resize_server_names(std::vector<std::string> names, size_t servers);

}  // namespace paxoscope
