#include "ui/screens/player/step_scene.h"

#include <algorithm>
#include <cfloat>
#include <utility>

#include "base/text.h"
#include "engine/file/emphasis.h"
#include "ui/kit/widgets.h"
#include "ui/views/common/server_following.h"

namespace paxoscope::ui {

void StepScene::describe(const SubjectRequest& request, const LogWindow& window,
                         std::optional<uint64_t> since_event) {
  const Timeline& timeline = request.run.timeline();
  picture_ = describe_subject(request);
  before_.reset();
  if (since_event && *since_event < request.run.event()) {
    Observation seen = request.run.observe_at(*since_event, window);
    SubjectPicture picture = describe_subject({request.run, request.catalogue, seen, request.subject,
                                               request.milestone, request.mergeable, request.is_narrow});
    before_ = EarlierStep{std::move(seen), std::move(picture)};
    colours_ = colours_only(timeline);
  }
  motion_.set_waves(before_ && request.milestone != nullptr
                        ? messages_leading_to(timeline, *since_event, request.run.event())
                        : std::vector<MessageWave>());
  tidy_cluster(request);
}

void StepScene::tidy_cluster(const SubjectRequest& request) {
  constexpr std::ptrdiff_t kMaxMessages = 8;
  const Observation& seen = request.seen;
  const ServerId actor = picture_.actor;
  const auto is_drawn = [](const MessageView& message) { return message.family != MessageFamily::heartbeat; };
  cluster_.reset();
  is_thinned_ =
      actor != 0 && std::count_if(seen.messages.begin(), seen.messages.end(), is_drawn) > kMaxMessages;
  if (request.milestone == nullptr) return;
  Observation& cluster = cluster_.emplace(seen);
  if (is_thinned_)
    std::erase_if(cluster.messages,
                  [&](const MessageView& message) { return message.from != actor && message.to != actor; });
  for (LinkView& link : cluster.links)
    link.in_use = link.in_use && (!is_thinned_ || link.from == actor || link.to == actor);
  // The headline counts the servers that have joined, but a candidate's label only the replies that have
  // arrived.
  if (request.milestone->stage == Stage::majority_joined)
    for (ServerView& server : cluster.servers) server.support.clear();
  // One label names the lost messages, and crosses mark the others.
  if (motion_.lost().empty()) return;
  MessageView& lost = cluster.messages.emplace_back(message_view_of(motion_.lost().back(), seen));
  lost.deliver_us = kNeverDelivered;
}

void StepScene::advance(double now_s, const Observation& seen) {
  before_ ? motion_.advance(now_s, before_->seen, seen) : motion_.finish();
}

ClusterResult StepScene::draw_cluster(Context& context, const Rect& area, StageStyle style,
                                      bool ignores_pointer) const {
  const StepMotion::Flight* flight = motion_.flight();
  Frame frame = flight != nullptr ? context.frame.with(flight->seen, colours_)
                                  : context.frame.with(cluster_ ? *cluster_ : context.frame.observation,
                                                       context.frame.timeline);
  const std::string note =
      is_thinned_ ? concat("Only ", server_name(frame.observation, picture_.actor), "'s messages are drawn")
                  : "";
  if (style.name.empty()) style.name = note;
  style.is_step_by_step = true;
  style.lost = motion_.lost();
  if (flight != nullptr) {
    frame.playing = true;
    frame.shown_us = flight->shown_us;
  }
  Context shown = context.with(frame);
  // A selection that the user has not made would be taken for a part of the picture.
  const ServerId selected = context.selection.server;
  if (follows_servers(context.memory)) context.selection.server = 0;
  ImVec2& pointer = ImGui::GetIO().MousePos;
  const ImVec2 position = pointer;
  if (ignores_pointer) pointer = {-FLT_MAX, -FLT_MAX};
  ClusterResult result = draw_stage(shown, area, style);
  pointer = position;
  if (context.selection.server == 0) context.selection.server = selected;
  // These views have no panel that shows a chosen message, so a click offers what can be done to it. A
  // travelling one has arrived long since.
  if (context.selection.chosen.kind == Item::Kind::message)
    if (const Item message = std::exchange(context.selection.chosen, {}); flight == nullptr)
      open_menu(context, message, pointer);

  std::string words;
  for (const ArrowRecord& message : style.lost)
    append_item(words, "; ", message.name, " from ", server_name(frame.observation, message.from), " to ",
                server_name(frame.observation, message.to));
  if (!words.empty())
    context.semantics.add("lost messages", SemanticRole::text, "Lost messages", words, area);
  return result;
}

}  // namespace paxoscope::ui
