// Servers and ballots under the names that the scenario gives the servers. See also server_name().
#pragma once

#include <string>
#include <vector>

#include "ui/kit/canvas.h"
#include "ui/kit/view.h"

namespace paxoscope::ui {

/// Returns "S1, S2", or nothing if there are no servers.
std::string joined_names(const Observation& seen, const std::vector<ServerId>& servers,
                         const char* separator = ", ");
std::string joined_names(const Observation& seen, ServerSet servers, const char* separator = ", ");
/// Returns "S1", "S1 and S2" or "S1, S2 and S3", with `suffix` after each name.
std::string names_in_words(const Observation& seen, const std::vector<ServerId>& servers,
                           const char* suffix = "");
std::string names_in_words(const Observation& seen, ServerSet servers);

/// Draws a chip that is 20 high and reads "5·S1", and returns its width. A null `list` only measures.
/// `with_word` puts the protocol's word before a bare number, as in "term 4".
float epoch_chip(Canvas* list, float x_left, float middle_y, const Epoch& epoch, const Frame& frame,
                 bool with_word = false);

}  // namespace paxoscope::ui
