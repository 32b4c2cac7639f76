#include "analysis/subjects/subject_picture.h"

#include "base/text.h"
#include "view/named_text.h"

namespace paxoscope {

std::string plain_text(const PictureLine& line) {
  std::string text;
  for (const PictureSpan& span : line)
    if (!span.text.empty()) append_item(text, " ", span.text);
  return text;
}

PictureSpan epoch_span(const Observation& seen, const Epoch& epoch) {
  if (epoch.number == 0)
    return {epoch.owner != 0 ? ballot_name(seen.names, epoch) : "–", PictureSpan::Tone::faint};
  return {.text = ballot_name(seen.names, epoch), .epoch = epoch};
}

PictureSpan servers_span(const Observation& seen, ServerSet servers, ServerSet faint) {
  return {.text = listed_names(seen.names, servers), .servers = servers, .faint_servers = faint};
}

PictureTable::Row& add_server_row(const Observation& seen, const ServerView& server, PictureTable& table) {
  table.rows.push_back({.server = server.id,
                        .cells = {{servers_span(seen, server_bit(server.id))}},
                        .is_dimmed = server.status == ServerStatus::down});
  return table.rows.back();
}

}  // namespace paxoscope
