// The network between servers, which tests can cut.
#pragma once

#include <utility>  // Boost 1.74 needs it first

#include <boost/asio.hpp>

#include <future>
#include <memory>
#include <thread>
#include <vector>

namespace paxoscope::test {

/// A way to a port of the loopback, for each direction between two servers.
class Links {
 public:
  enum class State { open, silent, broken, forgetful };

  Links() : keeps_running_(context_.get_executor()), thread_([this] { context_.run(); }) {}
  ~Links() {
    context_.stop();
    thread_.join();
  }

  /// The port whose connections end at `to`. Before the first set().
  int add(int to) {
    links_.push_back(std::make_shared<Link>(context_, to));
    const int port = links_.back()->acceptor.local_endpoint().port();
    Link::accept(links_.back());
    return port;
  }
  size_t size() const { return links_.size(); }
  /// Silent: bytes wait and come later. Broken: connections end, and there are no new ones. Forgetful: the present
  /// connections stay open but never carry anything again, and new ones work. The state holds when this returns.
  void set(size_t link, State state) {
    const auto applied = std::make_shared<std::promise<void>>();
    boost::asio::post(context_, [link = links_[link], state, applied] {
      link->set(state);
      applied->set_value();
    });
    applied->get_future().wait();
  }

 private:
  using tcp = boost::asio::ip::tcp;
  using Error = boost::system::error_code;

  struct Link;
  /// A connection and what it is joined to.
  struct Pair : std::enable_shared_from_this<Pair> {
    Pair(tcp::socket accepted, boost::asio::io_context& context, std::weak_ptr<Link> on)
        : ends{std::move(accepted), tcp::socket(context)}, link(std::move(on)) {}
    void pump(int from) {
      const auto own = link.lock();
      if (!own || own->state == State::silent || forgotten || pumping[from]) return;
      pumping[from] = true;
      ends[from].async_wait(tcp::socket::wait_read, [self = shared_from_this(), from](Error error) {
        if (error) return self->close();
        self->pumping[from] = false;
        if (const auto on = self->link.lock(); on && on->state != State::silent && !self->forgotten) self->forward(from);
      });
    }
    void forward(int from) {
      pumping[from] = true;
      ends[from].async_read_some(boost::asio::buffer(bytes[from]), [self = shared_from_this(), from](Error error, size_t size) {
        if (error) return self->close();
        boost::asio::async_write(self->ends[1 - from], boost::asio::buffer(self->bytes[from], size), [self, from](Error failed, size_t) {
          self->pumping[from] = false;
          if (failed) return self->close();
          self->pump(from);
        });
      });
    }
    void close() {
      Error ignored;
      for (tcp::socket& end : ends) end.close(ignored);
    }

    tcp::socket ends[2];
    std::weak_ptr<Link> link;
    std::array<char, 1 << 16> bytes[2];
    bool pumping[2] = {};
    bool forgotten = false;
  };
  struct Link {
    Link(boost::asio::io_context& io, int port)
        : context(io), acceptor(io, {boost::asio::ip::address_v4::loopback(), 0}), to(boost::asio::ip::address_v4::loopback(), static_cast<uint16_t>(port)) {}
    static void accept(const std::shared_ptr<Link>& link) {
      link->acceptor.async_accept([link](Error error, tcp::socket socket) {
        if (error) return;
        if (link->state != State::broken) link->join(link, std::move(socket));
        accept(link);
      });
    }
    void join(const std::shared_ptr<Link>& self, tcp::socket socket) {
      std::erase_if(pairs, [](const auto& pair) { return pair.expired(); });
      const auto pair = std::make_shared<Pair>(std::move(socket), context, self);
      pairs.push_back(pair);
      pair->ends[1].async_connect(to, [pair](Error error) {
        if (error) return pair->close();
        // Nagle's algorithm would hold many messages back for 40 ms.
        for (tcp::socket& end : pair->ends) end.set_option(tcp::no_delay(true), error);
        for (const int end : {0, 1}) pair->pump(end);
      });
    }
    void set(State next) {
      state = next;
      for (const auto& weak : pairs)
        if (const auto pair = weak.lock()) {
          if (state == State::broken) pair->close();
          if (state == State::forgetful) {
            pair->forgotten = true;
            forgotten.push_back(pair);
          }
          if (state == State::open)
            for (const int end : {0, 1}) pair->pump(end);
        }
    }

    boost::asio::io_context& context;
    tcp::acceptor acceptor;
    tcp::endpoint to;
    State state = State::open;
    std::vector<std::weak_ptr<Pair>> pairs;
    std::vector<std::shared_ptr<Pair>> forgotten;  ///< Keeps their sockets open.
  };

  boost::asio::io_context context_{1};
  boost::asio::executor_work_guard<boost::asio::io_context::executor_type> keeps_running_;
  std::vector<std::shared_ptr<Link>> links_;
  std::thread thread_;
};

}  // namespace paxoscope::test
