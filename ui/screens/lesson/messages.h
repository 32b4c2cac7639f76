// Messages of a lesson, each with its name, its term or ballot, and what it carries.
#pragma once

#include <string>
#include <vector>

#include "ui/screens/lesson/look.h"

namespace paxoscope::ui {

struct ServerPlace {
  ServerId id;
  ImVec2 centre;
  float side;  ///< what stands beside it: 1 right, -1 left
};

struct StagePlaces {
  Rect area;
  float radius = 0;
  std::vector<ServerPlace> servers;
  const ServerPlace* find(ServerId id) const {
    for (const ServerPlace& place : servers)
      if (place.id == id) return &place;
    return nullptr;
  }
};

/// One capsule.
struct LessonMessage {
  const MessageView* message = nullptr;
  ServerId from = 0, to = 0;
  std::string name, epoch, value;  ///< For example "AppendEntries", "term 2" and "x=1". The last two may be empty.
  bool labelled = true;            ///< False if there is no room for the text.
  bool outlined = false, refused = false, told = false, heartbeat = false;
  ImVec2 centre, unit;
  float half = 0;      ///< of its width
  float behind = 0;    ///< free link behind it
  float back = 0, forth = 0;  ///< how far it may move aside along its link
};

/// Of the part that both cover.
float common_area(const Rect& a, const Rect& b);
/// Where and how large its capsule is.
Rect box_of(const LessonMessage& capsule, const LessonLook& look);
std::vector<LessonMessage> place_lesson_messages(const StagePlaces& stage, const LessonLook& look, const std::vector<Rect>& taken);
void draw_lesson_messages(Context& context, const std::vector<LessonMessage>& messages, LessonLook& look);

}  // namespace paxoscope::ui
