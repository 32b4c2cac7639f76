#include "node/store/register_requests.h"

#include "base/text.h"

namespace paxoscope::native {

void RegisterRequests::ask(const RegisterRequest& request, std::function<void(const Ending&, const RegisterAnswer&)> done) {
  const std::optional<Ending> refusal = check_retry_ ? check_retry_(request) : std::nullopt;
  if (!refusal) return ask_in_order(0, request, std::move(done));
  ++answered_;
  done(*refusal, {});
}

void RegisterRequests::ask_in_order(uint64_t stream, const RegisterRequest& request,
                                    std::function<void(const Ending&, const RegisterAnswer&)> done) {
  ByteWriter bytes;
  bytes.value(request);
  NodeCore::Done decode = [this, writes = request.writes, done = std::move(done)](Ending ending) {
    ++answered_;
    if (!writes && ending.kind == Ending::Kind::unknown) ending.kind = Ending::Kind::never;
    RegisterAnswer answer;
    if (ending.kind == Ending::Kind::done) Reader(ending.text).value(answer);
    done(ending, answer);
  };
  stream == 0 ? node_.propose(bytes.bytes(), std::move(decode)) : node_.propose_in_order(stream, bytes.bytes(), std::move(decode));
}

void RegisterRequests::take(Client& client, const ClientCommand& command, resp::Words words, Answer answer) {
  std::string reply;
  resp::Replies out(reply, client.version);
  const bool writes = command.name == "SET", reads = command.name == "GET";
  if (!writes && !reads) {
    const bool here = command.read == nullptr && command.write == nullptr && command.name != "WATCH" && !is_cluster_command(command, words);
    if (here)
      answer_here(command, client, words, {[this] { return node_.status(); }, [] { return std::string(); }}, out);
    else
      out.error(concat("ERR the register protocol supports only GET and SET, not ", command.name));
    return answer(std::move(reply));
  }
  if (words.size() > 3 || words.back().size() > kMostBytes) {
    out.error(words.size() > 3 ? "ERR the register protocol does not support SET options; usage: SET key value"
                               : "ERR value is too large: the limit for a register is 64 KiB");
    return answer(std::move(reply));
  }
  ask_in_order(client.id, {writes, std::string(words[1]), writes ? std::string(words[2]) : ""},
      [writes, version = client.version, answer = std::move(answer)](const Ending& ending, const RegisterAnswer& told) {
        if (ending.kind != Ending::Kind::done) return answer(error_of(ending));
        std::string text;
        resp::Replies out(text, version);
        if (writes)
          out.status("OK");
        else if (told.timestamp == 0)
          out.null();
        else
          out.text(told.value);
        answer(std::move(text));
      });
}

}  // namespace paxoscope::native
