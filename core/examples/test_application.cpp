// A unit test of an application's state machine and of its storage, under faults. With the argument --bug,
// the snapshot omits a member, and the test says where that shows.
#include <paxoscope/node/storage_file/storage_file.h>
#include <paxoscope/testing/state_machine_test.h>
#include <paxoscope/testing/storage_test.h>

#include <filesystem>
#include <iostream>
#include <map>

namespace {

struct Booking {
  std::string seat;
  std::string name;  ///< An empty name cancels the seat's booking.
};
template <class A>
void fields(A& a, Booking& m) {
  a(m.seat, m.name);
}

struct SavedSeats {
  std::vector<Booking> bookings;
  uint64_t tickets = 0;
};
template <class A>
void fields(A& a, SavedSeats& m) {
  a(m.bookings, m.tickets);
}

/// Gives each seat to one name at a time, and numbers the tickets.
class Seats final : public paxoscope::StateMachine<Booking> {
 public:
  explicit Seats(bool has_bug) : has_bug_(has_bug) {}

  std::string apply(paxoscope::LogIndex /*position*/, const Booking& booking) override {
    if (booking.name.empty()) return names_.erase(booking.seat) != 0 ? "cancelled" : "not booked";
    if (!names_.emplace(booking.seat, booking.name).second) return "taken";
    return "ticket " + std::to_string(++tickets_);
  }
  std::unique_ptr<paxoscope::Parts> snapshot() override {
    SavedSeats saved{{}, has_bug_ ? 0 : tickets_};
    for (const auto& [seat, name] : names_) saved.bookings.push_back({seat, name});
    return paxoscope::parts_of(saved);
  }
  paxoscope::Result<void> restore(paxoscope::Parts& parts) override {
    SavedSeats saved;
    if (!paxoscope::read_parts(parts, saved)) return paxoscope::fail("the snapshot does not contain seats");
    names_.clear();
    for (const Booking& booking : saved.bookings) names_.emplace(booking.seat, booking.name);
    tickets_ = saved.tickets;
    return {};
  }

  [[nodiscard]] bool has_empty_name() const {
    return std::any_of(names_.begin(), names_.end(), [](const auto& seat) { return seat.second.empty(); });
  }

  [[nodiscard]] paxoscope::StateDescription describe() const {
    paxoscope::StateDescription rows = names_;
    rows["tickets"] = std::to_string(tickets_);
    return rows;
  }

 private:
  bool has_bug_;
  std::map<std::string, std::string> names_;
  uint64_t tickets_ = 0;
};

/// Few seats, so that the entries often meet.
Booking random_booking(paxoscope::Rng& random) {
  const char* names[] = {"", "Ada", "Grace"};
  return {"seat " + std::to_string(1 + random.below(4)), names[random.below(3)]};
}

paxoscope::TestOutcome test_seats(bool has_bug) {
  return paxoscope::test_state_machine<Seats>({
      .generate = random_booking,
      .invariant = [](const Seats& seats) { return seats.has_empty_name() ? "a seat has no name" : ""; },
      .label =
          [](const Booking& b) { return b.name.empty() ? "cancel " + b.seat : b.name + " books " + b.seat; },
      .create = [has_bug] { return std::make_unique<Seats>(has_bug); },
      .describe = &Seats::describe,
  });
}

paxoscope::TestOutcome test_file() {
  using File = paxoscope::native::StorageFile<Booking>;
  using Stored = paxoscope::DriverStorage<Booking>;
  const auto open = [] {
    const auto file = std::make_shared<File>(File::open("seats.storage").value());
    return Stored{file->storage(),
                  [file](const auto& changes, const auto& done) { done(file->write(changes)); }};
  };
  const auto erase = [] {
    std::filesystem::remove("seats.storage");
    File::create("seats.storage").value();
  };
  return paxoscope::test_storage<Stored>(
      {.generate = random_booking, .erase = erase, .open = open, .files = {"seats.storage"}});
}

}  // namespace

int main(int count, char** arguments) try {
  const paxoscope::TestOutcome seats = test_seats(count > 1 && std::string_view(arguments[1]) == "--bug");
  const paxoscope::TestOutcome file = test_file();
  std::cout << seats.report << file.report;
  return seats && file ? 0 : 1;
} catch (const std::exception& failure) {
  std::cerr << failure.what() << '\n';
  return 2;
}
