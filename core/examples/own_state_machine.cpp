// Seats that are given away once, over Raft: an own state machine decides, and its answer goes to whoever asked. In three terminals:
// ./own_state_machine 1, and likewise 2 and 3; then "12A Ada" in one of them and "12A Grace" in another one.
#include <iostream>
#include <map>
#include <sstream>
#include <thread>

#include <paxoscope/node/node.h>
#include <paxoscope/protocols.h>

struct Booking {
  std::string seat, name;
};
template <class A>
void fields(A& a, Booking& m) {
  a(m.seat, m.name);
}

class Seats final : public paxoscope::StateMachine<Booking> {
 public:
  std::string apply(paxoscope::LogIndex, const Booking& booking) override {
    const auto [place, is_free] = names_.emplace(booking.seat, booking.name);
    return is_free ? booking.seat + " is yours" : booking.seat + " belongs to " + place->second;
  }
  std::unique_ptr<paxoscope::Parts> snapshot() override {
    return paxoscope::parts_of(names_);
  }
  paxoscope::Result<void> restore(paxoscope::Parts& parts) override {
    if (!paxoscope::read_parts(parts, names_)) return paxoscope::fail("the snapshot does not contain seat bookings");
    return {};
  }

 private:
  std::map<std::string, std::string> names_;
};

int main(int count, char** arguments) {
  if (count != 2) return 2;
  paxoscope::NodeOptions options;
  options.protocol = "raft-both";
  options.id = static_cast<paxoscope::ServerId>(std::atoi(arguments[1]));
  options.servers = {{1, "127.0.0.1", 7361}, {2, "127.0.0.1", 7362}, {3, "127.0.0.1", 7363}};
  options.data = std::string("seats-") + arguments[1];

  Seats seats;
  const auto node = paxoscope::Node<Booking>::open(paxoscope::server_protocols(), options, seats);
  if (!node) return std::cerr << node.error().text << std::endl, 1;
  std::thread([&] {
    for (std::string line; std::getline(std::cin, line);) {
      Booking booking;
      std::istringstream(line) >> booking.seat >> booking.name;
      (*node)->post([&, booking] {  // on the node's thread
        (*node)->propose(booking, [](const paxoscope::Ending& ending) { std::cout << ending.text << std::endl; });
      });
    }
    (*node)->stop();
  }).detach();
  return (*node)->run() ? 0 : 1;
}
