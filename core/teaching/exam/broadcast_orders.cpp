// Practice questions on the delivery orders that FIFO, causal and total order broadcast allow.
#include <algorithm>
#include <numeric>

#include "base/text.h"
#include "exam/draft.h"
#include "exam/kinds.h"

namespace paxoscope::exam {
namespace {

enum class BroadcastGuarantee : uint8_t { total, fifo, causal };

struct BroadcastMessage {
  ServerId sender = 0;
  size_t delivered_before = 0;  ///< How many messages the sender had delivered when it sent this one.
  uint64_t forward_id = 0;      ///< The Forward that is carrying it to the leader; 0 once it is delivered.
};

/// Messages are identified by their position in the order of sending.
using DeliveryOrder = std::vector<size_t>;

std::string broadcast_name(size_t message) {
  return concat("m", message + 1);
}

std::string delivery_text(const DeliveryOrder& order) {
  std::string text;
  for (const size_t message : order) append_item(text, " ", broadcast_name(message));
  return text;
}

/// Returns the commands that `server` knows to be committed, in log order.
std::vector<std::string> delivered_at(const Draft& run, ServerId server) {
  ServerView view;
  run.host(server).storage().describe({1, 64}, view);
  std::vector<std::string> commands;
  for (const LogCell& cell : view.cells)
    if (cell.content == CellContent::command && cell.index <= run.host(server).facts.decided)
      commands.push_back(cell.label);
  return commands;
}

/// Commits what is pending. The followers learn of that only from the next heartbeat.
void deliver_everywhere(Draft& run, ServerId leader) {
  constexpr TimeUs kRoundTripUs = 25'000;
  run.settle();
  run.act(concat("fire ", server_label(leader), " heartbeat"));
  run.pass(kRoundTripUs);  // settle() does not always wait for a heartbeat.
}

/// Returns why `guarantee` forbids `order`, or an empty string if it allows it.
std::string delivery_violation(BroadcastGuarantee guarantee, const std::vector<BroadcastMessage>& messages,
                               const DeliveryOrder& order) {
  for (size_t i = 0; i < order.size(); ++i) {
    const BroadcastMessage& early = messages[order[i]];
    const std::string sender = concat("**", server_label(early.sender), "**"),
                      name = broadcast_name(order[i]);
    for (size_t j = i + 1; j < order.size(); ++j) {
      const size_t overtaken = order[j];
      if (overtaken > order[i]) continue;
      if (guarantee != BroadcastGuarantee::total && messages[overtaken].sender == early.sender)
        return concat(sender, " broadcast ", broadcast_name(overtaken), " before ", name, ".");
      if (guarantee != BroadcastGuarantee::fifo && overtaken < early.delivered_before)
        return concat(sender, " delivered ", broadcast_name(overtaken), " before it broadcast ", name, ".");
    }
  }
  return {};
}

/// Lets the pending messages reach the leader as in `order`, and returns the order that Raft then delivers.
std::string play_delivery(Draft& run, ServerId leader, const std::vector<BroadcastMessage>& messages,
                          const DeliveryOrder& order) {
  for (const size_t message : order)
    if (messages[message].forward_id != 0) run.act(concat("deliver ", messages[message].forward_id));
  deliver_everywhere(run, leader);
  std::string text;
  for (const std::string& command : delivered_at(run, leader)) append_item(text, " ", command);
  return text;
}

void word_broadcast_question(BroadcastGuarantee guarantee, Question& question) {
  switch (guarantee) {
    case BroadcastGuarantee::total:
      question.text = "Which order can Raft's total order broadcast still deliver?";
      question.rule =
          "What has been delivered stays first. The rest may follow in any one order. Raft is FIFO only if "
          "followers forward over FIFO links.";
      break;
    case BroadcastGuarantee::fifo:
      question.text =
          "With FIFO broadcast instead of Raft, in which order may a further server deliver all of these?";
      question.rule = "FIFO order constrains only messages from the same sender.";
      break;
    case BroadcastGuarantee::causal:
      question.text =
          "With causal broadcast instead of Raft, in which order may a further server deliver all of these?";
      question.rule = "In causal order, a message follows all that its sender had broadcast or delivered.";
      break;
  }
}

}  // namespace

bool draw_broadcast_order(Rng& rng, Level level, Question& question) {
  constexpr size_t kOrdersOffered = 4;
  const auto guarantee = static_cast<BroadcastGuarantee>(wanted(question, 3));
  const uint32_t servers = by_level(level, 4, 4, 5);
  const size_t delivered = by_level(level, 1, 1, 2), count = by_level(level, 3, 4, 5);
  Draft run(in_mode_of(question, {"Which delivery order is allowed?", "raft", servers}), 1 + rng.below(1000));
  const ServerId leader = pick(rng, all_servers(servers));
  if (!campaign(run, leader).won) return false;
  deliver_everywhere(run, leader);

  std::vector<BroadcastMessage> messages;
  ServerSet senders = 0;
  for (size_t i = 0; i < count; ++i) {
    const ServerId sender = pick(rng, all_servers(servers) & ~server_bit(leader));
    senders |= server_bit(sender);
    BroadcastMessage message{sender, delivered_at(run, sender).size()};
    PAXO_ASSERT(message.delivered_before == std::min(i, delivered));
    run.act(concat("propose ", server_label(sender), " ", broadcast_name(i)));
    question.detail += concat(i == 0           ? ""
                              : i <= delivered ? "Then "
                                               : ", then ",
                              "**", server_label(sender), "** broadcasts ", broadcast_name(i));
    if (i < delivered) {
      deliver_everywhere(run, leader);
      question.detail += ", which all deliver. ";
    } else {
      for (const World::Flight* flight : run.world().flights())
        message.forward_id = std::max<uint64_t>(message.forward_id, seen(run.world(), *flight).id);
    }
    messages.push_back(message);
  }
  question.detail += ". These are still in flight, on non-FIFO links.";
  // The guarantees differ only if there are several senders and one of them sends twice.
  if (count_of(senders) == 1 || static_cast<size_t>(count_of(senders)) == count) return false;

  std::vector<DeliveryOrder> allowed, forbidden;
  DeliveryOrder order(count);
  std::iota(order.begin(), order.end(), size_t{0});
  // This skips the order of sending, which every guarantee allows.
  while (std::next_permutation(order.begin(), order.end())) {
    const auto allows = [&](BroadcastGuarantee one) {
      return delivery_violation(one, messages, order).empty();
    };
    // Above the easy level, a wrong option is tempting because another guarantee allows it.
    if (allows(guarantee)) {
      allowed.push_back(order);
    } else if (level == Level::easy || allows(BroadcastGuarantee::fifo) ||
               allows(BroadcastGuarantee::total)) {
      forbidden.push_back(order);
    }
  }
  if (allowed.empty() || forbidden.size() < kOrdersOffered - 1) return false;

  const uint64_t right_option = rng.below(kOrdersOffered);
  for (size_t option = 0; option < kOrdersOffered; ++option) {
    const bool right = option == right_option;
    std::vector<DeliveryOrder>& pool = right ? allowed : forbidden;
    order = pool[rng.below(pool.size())];
    std::erase(pool, order);
    Draft trial = run;
    const std::string label = delivery_text(order), outcome = play_delivery(trial, leader, messages, order);
    PAXO_ASSERT((outcome == label) == delivery_violation(BroadcastGuarantee::total, messages, order).empty());
    const std::string why =
        right ? "" : concat("Not ", label, ": ", delivery_violation(guarantee, messages, order));
    question.options.push_back({label, right, 0, 0, why});
    if (!right) continue;
    question.answer = concat("Of these orders, only ", label, " is allowed.");
    // FIFO broadcast allows orders that Raft, which has delivered a prefix already, cannot produce.
    question.proofs = {
        {outcome == label ? "Raft delivers this order" : "What Raft delivers instead", trial.moment()}};
  }
  word_broadcast_question(guarantee, question);
  question.at = run.moment();
  return true;
}

}  // namespace paxoscope::exam
