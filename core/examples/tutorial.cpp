// A key-value store that three processes share, over OmniPaxos. In three terminals: ./tutorial 1, ./tutorial 2, ./tutorial 3. Then
// "color=blue" in one of them writes, and "color" in another one reads.
#include <iostream>
#include <map>
#include <thread>

#include <paxoscope/node/node.h>
#include <paxoscope/protocols.h>

/// An entry of the log. `fields` names what is sent and kept.
struct Write {
  std::string key, value;
};
template <class A>
void fields(A& a, Write& m) {
  a(m.key, m.value);
}

/// All servers apply the same writes in the same order.
class Store final : public paxoscope::StateMachine<Write> {
 public:
  std::string apply(paxoscope::LogIndex, const Write& write) override {
    values[write.key] = write.value;
    return "written";
  }
  std::unique_ptr<paxoscope::Parts> snapshot() override {
    return paxoscope::parts_of(values);
  }
  paxoscope::Result<void> restore(paxoscope::Parts& parts) override {
    if (!paxoscope::read_parts(parts, values)) return paxoscope::fail("the snapshot does not contain a key-value store");
    return {};
  }

  std::map<std::string, std::string> values;
};

int main(int count, char** arguments) {
  if (count != 2) return 2;
  paxoscope::NodeOptions options;
  options.protocol = "omnipaxos";
  options.id = static_cast<paxoscope::ServerId>(std::atoi(arguments[1]));
  options.servers = {{1, "127.0.0.1", 7351}, {2, "127.0.0.1", 7352}, {3, "127.0.0.1", 7353}};
  options.data = std::string("tutorial-") + arguments[1];

  Store store;
  const auto node = paxoscope::Node<Write>::open(paxoscope::server_protocols(), options, store);
  if (!node) return std::cerr << node.error().text << std::endl, 1;
  std::thread([&] {
    for (std::string line; std::getline(std::cin, line);)
      (*node)->post([&, line] {  // on the node's thread
        const size_t equals = line.find('=');
        if (equals != std::string::npos)
          (*node)->propose({line.substr(0, equals), line.substr(equals + 1)},
                           [](const paxoscope::Ending& ending) { std::cout << ending.text << std::endl; });
        else
          (*node)->read([&, line](const paxoscope::Ending& ending) {
            std::cout << (ending.kind == paxoscope::Ending::Kind::done ? store.values[line] : ending.text) << std::endl;
          });
      });
    (*node)->stop();
  }).detach();
  return (*node)->run() ? 0 : 1;
}
