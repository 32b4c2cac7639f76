// Commands that the server answers which was asked: about the connection, and about itself.
#include <algorithm>
#include <cctype>

#include "base/text.h"
#include "node/store/introspection.h"
#include "node/store/requests.h"

namespace paxoscope::native {

namespace {

using resp::Replies;
using resp::Words;

struct Asked {
  Client& client;
  Words words;
  const Here& here;
  Replies& out;

  /// The word at this place in capitals; empty: there is none.
  std::string word(size_t place) const {
    std::string word(place < words.size() ? words[place] : std::string_view());
    std::transform(word.begin(), word.end(), word.begin(), [](unsigned char c) { return static_cast<char>(std::toupper(c)); });
    return word;
  }
};

void ping(const Asked& asked) { asked.words.size() == 1 ? asked.out.status("PONG") : asked.out.text(asked.words[1]); }
void echo(const Asked& asked) { asked.out.text(asked.words[1]); }

/// Returns the error line for an invalid client name, or null if it is valid.
const char* client_name_error(std::string_view name) {
  if (name.size() > kMostKeyBytes) return "ERR client name is too long: the limit is 1 KiB";
  const bool printable = std::all_of(name.begin(), name.end(), [](char c) { return c >= '!' && c <= '~'; });
  return printable ? nullptr : "ERR Client names cannot contain spaces, newlines or special characters.";
}

/// A HELLO that fails changes nothing about the connection.
void hello(const Asked& asked) {
  if (asked.words.size() > 1) {
    const std::string_view version = asked.words[1];
    if (version.empty() || version.find_first_not_of("-0123456789") != std::string_view::npos)
      return asked.out.error("ERR Protocol version is not an integer or out of range");
    if (version != "2" && version != "3") return asked.out.error("NOPROTO unsupported protocol version; use 2 or 3");
    std::string name = asked.client.name;
    for (size_t i = 2; i < asked.words.size(); i += 2) {
      if (asked.word(i) == "AUTH") return asked.out.error("ERR this server does not use passwords; connect without AUTH");
      if (asked.word(i) != "SETNAME" || i + 1 == asked.words.size())
        return asked.out.error(concat("ERR Syntax error in HELLO option ", quote(asked.words[i])));
      if (const char* error = client_name_error(asked.words[i + 1])) return asked.out.error(error);
      name = asked.words[i + 1];
    }
    asked.client.name = std::move(name);
    asked.client.version = version == "3" ? 3 : 2;
    asked.out.speak(asked.client.version);
  }
  asked.out.map(7);
  asked.out.text("server");
  asked.out.text("paxoscope");
  asked.out.text("version");
  asked.out.text(kRedisVersion);
  asked.out.text("proto");
  asked.out.number(asked.client.version);
  asked.out.text("id");
  asked.out.number(static_cast<int64_t>(asked.client.id));
  asked.out.text("mode");
  asked.out.text("standalone");  // any server takes any command, so clients need not know of the others
  asked.out.text("role");
  asked.out.text("master");
  asked.out.text("modules");
  asked.out.list(0);
}

void select(const Asked& asked) {
  asked.words[1] == "0" ? asked.out.status("OK") : asked.out.error("ERR DB index is out of range; only database 0 exists");
}

void client(const Asked& asked) {
  const std::string what = asked.word(1);
  if (what == "ID") return asked.out.number(static_cast<int64_t>(asked.client.id));
  if (what == "GETNAME") return asked.client.name.empty() ? asked.out.null() : asked.out.text(asked.client.name);
  if (what == "SETNAME") {
    if (const char* error = client_name_error(asked.words[2])) return asked.out.error(error);
    asked.client.name = asked.words[2];
  } else if (asked.word(2) != "LIB-NAME" && asked.word(2) != "LIB-VER") {
    return asked.out.error(concat("ERR Unrecognized option ", quote(asked.words[2]), "; use LIB-NAME or LIB-VER"));
  }
  asked.out.status("OK");
}

void command(const Asked& asked) { reply_to_command(asked.words, asked.out); }
void config(const Asked& asked) { reply_to_config(asked.client, asked.words, asked.out); }

void quit(const Asked& asked) {
  asked.client.leaves = true;
  asked.out.status("OK");
}
void read_only(const Asked& asked) {
  asked.client.reads_here = true;
  asked.out.status("OK");
}
void read_write(const Asked& asked) {
  asked.client.reads_here = false;
  asked.out.status("OK");
}

/// The connection's TransactionQueue has already reset itself for these two.
void reset_connection(const Asked& asked) {
  asked.client.version = 2;
  asked.client.reads_here = false;
  asked.client.name.clear();
  asked.out.status("RESET");
}
void unwatch(const Asked& asked) { asked.out.status("OK"); }

void info(const Asked& asked) { reply_to_info(asked.client, asked.words, asked.here, asked.out); }
void members(const Asked& asked) { reply_to_members(asked.here.status(), asked.out); }

constexpr struct {
  std::string_view name;
  void (*answer)(const Asked&);
} kAnswers[] = {
    {"PING", ping},     {"ECHO", echo},     {"HELLO", hello},        {"SELECT", select},        {"CLIENT", client},   {"COMMAND", command},
    {"CONFIG", config}, {"QUIT", quit},     {"READONLY", read_only}, {"READWRITE", read_write}, {"INFO", info},       {"MEMBERS", members},
    {"RESET", reset_connection}, {"UNWATCH", unwatch},
};

}  // namespace

void answer_here(const ClientCommand& command, Client& client, Words words, const Here& here, Replies& out) {
  const auto* found = std::find_if(std::begin(kAnswers), std::end(kAnswers), [&](const auto& each) { return each.name == command.name; });
  if (found == std::end(kAnswers)) return out.error(concat("ERR ", command.name, " requires a connection to the Redis port"));
  found->answer({client, words, here, out});
}

}  // namespace paxoscope::native
