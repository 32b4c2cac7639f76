#include "engine/file/topics.h"

#include <algorithm>
#include <initializer_list>
#include <iterator>

#include "base/text.h"
#include "engine/file/scenario.h"
#include "protocols.h"

namespace paxoscope {
namespace {

using Phrases = std::initializer_list<std::string_view>;

struct TopicName {
  std::string_view name;
  bool drawn;  ///< TopicList::drawn may contain it.
  bool asked;  ///< TopicList::asked may contain it.
};

/// Indexed by Topic.
constexpr TopicName kTopicNames[] = {
    {"heartbeats", true, false}, {"clients", true, true},    {"waiting", true, false},
    {"timers", true, true},      {"decisions", true, false}, {"messages", false, true},
    {"logs", false, true},       {"shop", true, false},      {"ballots", true, false}};
static_assert(std::size(kTopicNames) == static_cast<size_t>(Topic::ballots) + 1);

bool is_message_type(std::string_view name) {
  for (const Protocol<Command>* protocol : protocols())
    for (const char* type : protocol->info().message_names)
      if (name == type) return true;
  return false;
}

bool has_phrase(std::string_view text, std::string_view phrase) {
  return text.find(phrase) != std::string_view::npos;
}

void add_if_mentioned(Topics& topics, Topic topic, std::string_view text, Phrases phrases) {
  for (const std::string_view phrase : phrases)
    if (has_phrase(text, phrase)) topics.add(topic);
}

Topics mentioned_message_types(std::string_view text) {
  Topics topics;
  for (const Protocol<Command>* protocol : protocols())
    for (const char* type : protocol->info().message_names)
      if (has_phrase(text, type)) topics.add_message_type(type);
  return topics;
}

Topics topics_of_narration(std::string_view text) {
  Topics topics = mentioned_message_types(text);
  add_if_mentioned(topics, Topic::heartbeats, text, {"eartbeat"});
  add_if_mentioned(topics, Topic::clients, text, {"client", "Client"});
  add_if_mentioned(topics, Topic::waiting, text, {"wait"});
  add_if_mentioned(topics, Topic::timers, text, {" timer", "timeout", "times out"});
  add_if_mentioned(topics, Topic::decisions, text, {"tells"});
  return topics;
}

Topics topics_of_question(std::string_view text) {
  Topics topics = mentioned_message_types(text);
  add_if_mentioned(topics, Topic::clients, text, {"client"});
  add_if_mentioned(topics, Topic::timers, text, {"timer", "timeout", "times out"});
  add_if_mentioned(topics, Topic::messages, text, {"message", "reply"});
  add_if_mentioned(topics, Topic::logs, text, {" log", "index"});
  return topics;
}

/// A variant counts as mentioned if the text has the last word of its extension.
std::vector<std::string> mentioned_variants(std::string_view text) {
  std::vector<std::string> ids;
  for (const Protocol<Command>* protocol : protocols()) {
    const ProtocolInfo& info = protocol->info();
    if (info.extension == nullptr) continue;
    const std::string_view name = info.extension;
    if (has_phrase(text, name.substr(name.rfind(' ') + 1))) ids.emplace_back(info.id);
  }
  return ids;
}

}  // namespace

void Topics::add_message_type(std::string_view type) {
  const auto place = std::lower_bound(message_types_.begin(), message_types_.end(), type);
  if (place == message_types_.end() || *place != type) message_types_.emplace(place, type);
}

void Topics::add_all(const Topics& other) {
  bits_ |= other.bits_;
  for (const std::string& type : other.message_types_) add_message_type(type);
}

bool Topics::has_message_type(std::string_view type) const {
  return std::binary_search(message_types_.begin(), message_types_.end(), type);
}

std::vector<std::string> Topics::names() const {
  std::vector<std::string> names;
  for (size_t i = 0; i < std::size(kTopicNames); ++i)
    if (has(static_cast<Topic>(i))) names.emplace_back(kTopicNames[i].name);
  names.insert(names.end(), message_types_.begin(), message_types_.end());
  return names;
}

Result<void> add_topic(Topics& topics, TopicList list, std::string_view name) {
  std::string allowed;
  for (size_t i = 0; i < std::size(kTopicNames); ++i) {
    const TopicName& topic = kTopicNames[i];
    if (!(list == TopicList::drawn ? topic.drawn : topic.asked)) continue;
    if (name == topic.name) {
      topics.add(static_cast<Topic>(i));
      return {};
    }
    allowed += concat(topic.name, ", ");
  }
  if (!is_message_type(name))
    return fail(concat("unknown topic ", quote(name), "; expected ", allowed, "or a message such as Decide"));
  topics.add_message_type(name);
  return {};
}

void infer_topics_from_narration(Scenario& scenario) {
  scenario.states_topics = false;
  if (!scenario.lesson) return;
  for (ScenarioStep& step : scenario.steps) {
    step.picture = {topics_of_narration(step.text), mentioned_variants(step.text)};
    step.question.about = topics_of_question(step.question.words);
    step.question.entry = step.question.words;
  }
  Lesson& lesson = *scenario.lesson;
  lesson.answer_draws = topics_of_narration(lesson.answer);
  lesson.consequence_draws = topics_of_narration(lesson.consequence);
  if (lesson.task) lesson.task->draws = topics_of_narration(lesson.task->words);
  if (!lesson.hook) return;
  lesson.hook->draws = topics_of_narration(lesson.hook->text);
  lesson.hook->answer_draws = topics_of_narration(lesson.hook->answer);
}

}  // namespace paxoscope
