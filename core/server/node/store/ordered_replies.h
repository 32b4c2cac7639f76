// The replies of one connection. They are produced in any order, and leave in the order of their commands.
#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <functional>
#include <string>
#include <string_view>
#include <vector>

namespace paxoscope::native {

/// The memory that a command is charged until it is answered.
struct CommandCharge {
  size_t command_bytes = 0;
  size_t reply_bytes = 0;
};

class OrderedReplies {
 public:
  /// Reserves the next place for a reply of at most about `bound` bytes, and returns its number.
  uint64_t reserve(size_t bound, const CommandCharge& charge = {});
  /// Supplies the reply for a reserved place. Each place is filled exactly once.
  void fill(uint64_t number, std::string&& reply);
  /// Moves the replies that are next in order to the output, joining small ones. `amend_error` may first
  /// change each error reply; it is told whether that reply has the last place.
  void collect(const std::function<void(std::string& reply, bool is_last)>& amend_error);

  /// Returns the next bytes to send. They stay valid, and in place, until consume() is called.
  std::string_view output() const { return std::string_view(sending_).substr(sent_bytes_, kChunkBytes); }
  /// Removes the first `bytes` bytes of output().
  void consume(size_t bytes);
  /// Frees the replies that will not be sent. The one that output() points into stays.
  void discard();

  /// Returns the number of places that collect() has not moved to the output.
  size_t places() const { return places_.size() - collected_; }
  /// Returns the number of places that have not been filled.
  size_t unanswered() const { return unanswered_; }
  /// Returns the size of the replies that have not been sent.
  size_t unsent_bytes() const { return unsent_bytes_; }
  /// Returns unsent_bytes() plus the bounds of the replies that are still to come.
  size_t committed_bytes() const { return unsent_bytes_ + reserved_bytes_; }
  /// Returns the memory of the replies, including the part of a large one that has been sent.
  size_t held_bytes() const { return unsent_bytes_ + sent_bytes_; }
  /// Returns the sum of the charges of the places that have not been filled.
  const CommandCharge& charged() const { return charged_; }
  /// Returns the charge of a place that has not been filled.
  const CommandCharge& charge_of(uint64_t number) const { return places_[number - first_number_].charge; }
  /// Returns whether there is output, or will be after collect().
  bool has_output() const { return !sending_.empty() || (places() != 0 && places_[collected_].filled); }
  bool empty() const { return places() == 0 && sending_.empty(); }

 private:
  static constexpr size_t kChunkBytes = size_t{256} << 10;
  /// A larger output buffer is freed when it has been sent, so that idle connections hold little memory.
  static constexpr size_t kMaxKeptBytes = size_t{16} << 10;

  struct Place {
    std::string reply = {};
    size_t bound = 0;
    CommandCharge charge = {};
    bool filled = false;
  };

  void check_invariants() const;

  std::vector<Place> places_;
  size_t collected_ = 0;       ///< How many of `places_` have been moved to the output.
  uint64_t first_number_ = 0;  ///< The number of `places_.front()`.
  size_t unanswered_ = 0;
  std::string sending_;              ///< The front of the output. It is empty only if `backlog_` is.
  size_t sent_bytes_ = 0;            ///< The part of `sending_` that has been sent.
  std::deque<std::string> backlog_;  ///< The output after `sending_`.
  size_t unsent_bytes_ = 0;
  size_t reserved_bytes_ = 0;
  CommandCharge charged_;
};

}  // namespace paxoscope::native
