// What a lesson's picture shows beside servers and logs. A scenario file states it with the keys `draws`,
// `about`, `entry` and `introduces`, so that the screen never has to read the narration.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"

namespace paxoscope {

struct Scenario;

enum class Topic : uint8_t {
  heartbeats,
  clients,
  waiting,  ///< That a client is waiting for its reply.
  timers,
  decisions,  ///< The messages that announce what is decided.
  messages,
  logs,
  shop,     ///< The whole lesson is drawn as a shop with a warehouse and a customer, and without ballots.
  ballots,  ///< Each server's ballot, term or view is written on it.
};

/// A set of topics and message types.
class Topics {
 public:
  void add(Topic topic) { bits_ |= bit_of(topic); }
  void add_message_type(std::string_view type);
  void add_all(const Topics& other);

  bool has(Topic topic) const { return (bits_ & bit_of(topic)) != 0; }
  bool has_message_type(std::string_view type) const;
  /// Returns the names that a scenario file lists.
  std::vector<std::string> names() const;

  bool operator==(const Topics&) const = default;

 private:
  static unsigned bit_of(Topic topic) { return 1U << static_cast<unsigned>(topic); }

  unsigned bits_ = 0;
  std::vector<std::string> message_types_;  ///< Sorted.
};

/// The lists of topics in a scenario file.
enum class TopicList : uint8_t {
  drawn,  ///< What a picture adds.
  asked,  ///< What a question is about. A small comparison of two runs leaves out the rest.
};

/// Adds the topic or message type called `name`. Fails if that kind of list cannot contain it.
Result<void> add_topic(Topics& topics, TopicList list, std::string_view name);

/// The default for a lesson that states nothing about its pictures: sets every topic that its text mentions.
void infer_topics_from_narration(Scenario& scenario);

}  // namespace paxoscope
