#include "ui/kit/names.h"

#include <cmath>

#include "base/text.h"
#include "ui/kit/draw.h"
#include "view/describe_text.h"
#include "view/spoken.h"

namespace paxoscope::ui {

std::string joined_names(const Observation& seen, const std::vector<ServerId>& servers,
                         const char* separator) {
  std::string names;
  for (const ServerId id : servers) append_item(names, separator, server_name(seen, id));
  return names;
}

std::string joined_names(const Observation& seen, ServerSet servers, const char* separator) {
  return joined_names(seen, servers_of(servers), separator);
}

std::string names_in_words(const Observation& seen, const std::vector<ServerId>& servers,
                           const char* suffix) {
  std::vector<std::string> names(servers.size());
  for (size_t i = 0; i < servers.size(); ++i) names[i] = concat(server_name(seen, servers[i]), suffix);
  return list_in_words(names);
}

std::string names_in_words(const Observation& seen, ServerSet servers) {
  return names_in_words(seen, servers_of(servers));
}

float epoch_chip(Canvas* list, float x_left, float middle_y, const Epoch& epoch, const Frame& frame,
                 bool with_word) {
  const Observation& seen = frame.observation;
  const std::string label =
      with_word ? epoch_chip_text(epoch, seen.words, seen.names) : epoch_name(seen, epoch);
  const float width = std::ceil(text_width(Font::mono, 12, label) + 2 * px(6)), height = px(20);
  if (list == nullptr) return width;
  const EpochColours colours = colours_of(epoch, frame.timeline);
  const float x = std::floor(x_left), y = std::floor(middle_y - height / 2);
  rounded_rect(*list, {x, y}, {x + width, y + height}, px(4), colours.fill, colours.stroke, px(1));
  text(*list, {x + width / 2, middle_y}, Align::centre, Font::mono, 12, colours.text, label);
  return width;
}

}  // namespace paxoscope::ui
