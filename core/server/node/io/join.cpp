#include "node/io/join.h"

#include <boost/asio/connect.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/read.hpp>
#include <boost/asio/write.hpp>

#include <chrono>

#include "node/links/join_answer.h"
#include "replica/codec.h"

namespace paxoscope::native {

namespace asio = boost::asio;
using asio::ip::tcp;
using boost::system::error_code;

namespace {

constexpr auto kPatience = std::chrono::seconds(10);

/// One question and its answer.
class Question {
 public:
  Question(std::string request, uint64_t seed, const Tls& tls) : request_(std::move(request)), seed_(seed), socket_(tcp::socket(context_), tls) {}

  void ask(const ServerAddress& at) {
    const auto found = tcp::resolver(context_).resolve(at.host, std::to_string(at.port), error_);
    if (error_) return;
    asio::async_connect(socket_.socket(), found, [this, host = at.host](error_code error, const tcp::endpoint&) {
      if ((error_ = error)) return;
      socket_.greet(host, [this](error_code refused) {
        if ((error_ = refused)) return;
        asio::async_write(socket_, asio::buffer(request_), [this](error_code failed, size_t) {
          error_ = failed;
          sent_ = !failed;
          if (sent_) read();
        });
      });
    });
    context_.run_for(kPatience);
  }
  const FoundRecord& answer() const { return answer_; }
  /// Returns whether the request may have been carried out although its answer is missing. A TLS alert rules that out.
  bool is_unanswered() const {
    return sent_ && answer_.state == FoundRecord::State::unfinished && error_.category() != asio::error::get_ssl_category();
  }
  std::string error() { return error_ ? socket_.describe(error_) : "it did not answer within 10 seconds"; }

 private:
  void read() {
    asio::async_read(socket_, asio::buffer(in_.data() + in_.size() - left_, left_), asio::transfer_at_least(1), [this](error_code error, size_t bytes) {
      left_ -= bytes;
      answer_ = find_record(std::string_view(in_).substr(0, in_.size() - left_), seed_, in_.size());
      if (answer_.state != FoundRecord::State::unfinished) return;
      error_ = error;
      if (!error && left_ != 0) read();
    });
  }

  std::string request_;
  uint64_t seed_;
  asio::io_context context_{1};
  Channel socket_;
  error_code error_;
  std::string in_ = std::string(64u << 10, '\0');
  size_t left_ = in_.size();
  FoundRecord answer_{FoundRecord::State::unfinished, 0, {}};
  bool sent_ = false;
};

}  // namespace

Result<std::string> ask_to_join(const ServerAddress& at, Hello hello, const Tls& tls) {
  hello.seed = draw_seed();
  ByteWriter bytes;
  bytes.value(hello);
  std::string request;
  append_record(request, 0, {1, RecordKind::hello, bytes.bytes()});
  Question question(std::move(request), hello.seed, tls);
  question.ask(at);
  const FoundRecord& answer = question.answer();
  const std::string server = "the server at " + text_of(at);
  if (question.is_unanswered()) return unknown_join_outcome(server, question.error());
  if (answer.state != FoundRecord::State::whole) return fail("--join: cannot reach a server at " + text_of(at) + ": " + question.error());
  return read_join_answer(answer.record, server);
}

}  // namespace paxoscope::native
