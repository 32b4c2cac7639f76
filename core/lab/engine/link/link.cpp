#include "engine/link/link.h"

#include <algorithm>

#include "base/text.h"
#include "base/utf8.h"
#include "scenarios/builtin.h"
#include "engine/run/journal_text.h"
#include "base/words.h"
#include "engine/link/deflate.h"
#include "engine/link/url_text.h"

namespace paxoscope {
namespace {

constexpr std::string_view kOwn = "~";
constexpr size_t kMaxDigits = 15, kMaxVersionDigits = 4;
constexpr char kNewerLink[] = "This link requires a newer version of Paxoscope. Upgrade to open it.";

tl::unexpected<Error> not_understood() {
  return fail(concat("This link is not valid. It should look like ", link_start(), "quorum-loss/omnipaxos?seed=1"));
}

/// A whole number of the query into `number`, if it is there.
Result<void> read_whole(std::string_view query, const char* name, std::optional<uint64_t>& number) {
  const auto text = query_value(query, name);
  if (!text) return {};
  number = text->size() > kMaxDigits ? std::nullopt : read_number(*text, UINT64_MAX);
  if (!number) return fail(concat("The link is damaged: '", name, "' is not a whole number."));
  return {};
}

Result<std::string> read_bytes(std::string_view query, const char* name) {
  bool cut_off = false;
  auto bytes = from_base64url(query_value(query, name).value_or(""), &cut_off);
  if (bytes) return std::move(*bytes);
  return fail(cut_off ? "The link is damaged: its data is truncated. Check that you copied the whole link." : "The link is damaged: its data is not base64url.");
}

Result<std::string> read_part(std::string_view text) {
  auto part = percent_decoded(text);
  if (!part) return fail("The link is damaged: it contains a stray % sign.");
  return std::move(*part);
}

/// Reads "v1/" and moves `text` behind it.
Result<uint32_t> take_version(std::string_view& text) {
  const size_t end = text.find_first_not_of("0123456789", 1);
  if (!text.starts_with('v') || end < 2 || end > kMaxVersionDigits + 1 || text[end] != '/') return not_understood();
  const auto version = read_number(text.substr(1, end - 1), kLinkVersion);
  if (!version) return fail(kNewerLink);
  text.remove_prefix(end + 1);
  return static_cast<uint32_t>(*version);
}

/// Moves the edition that a journal from JavaScript names in its first line (web/link.js) into `link.edition`, unless that is set.
Result<void> take_edition_mark(Link& link) {
  constexpr std::string_view kMark = "# edition ";
  if (!link.journal.starts_with(kMark)) return {};
  const size_t end = std::min(link.journal.find('\n'), link.journal.size());
  const uint64_t edition = read_number(link.journal.substr(kMark.size(), end - kMark.size()), UINT64_MAX).value_or(0);
  if (edition == 0) return {};  // parse_journal() reports the line.
  if (edition > kCurrentEdition) return fail(kNewerLink);
  if (link.edition == 0) link.edition = static_cast<uint32_t>(edition);
  link.journal.erase(0, end + 1);
  return {};
}

Result<Link> read_query(Link link, bool own, std::string_view query) {
  std::optional<uint64_t> servers, step, edition;
  if (const auto read = read_whole(query, "step", step); !read) return tl::unexpected<Error>(read.error());
  if (const auto read = read_whole(query, "e", edition); !read) return tl::unexpected<Error>(read.error());
  if (edition > kCurrentEdition) return fail(kNewerLink);
  link.step = step.value_or(0);
  link.edition = static_cast<uint32_t>(edition.value_or(0));
  if (const auto read = read_whole(query, "at", link.at); !read) return tl::unexpected<Error>(read.error());
  if (const auto read = read_whole(query, "n", servers); !read) return tl::unexpected<Error>(read.error());
  link.servers = static_cast<uint32_t>(std::min<uint64_t>(servers.value_or(0), UINT32_MAX));
  if (const auto view = query_value(query, "view")) {
    const auto* name = std::find(std::begin(kViewNames), std::end(kViewNames), *view);
    if (name == std::end(kViewNames))
      return fail(
          "The link is damaged: 'view' must be election, leader-change, logs, futures or reconfiguration.");
    link.view = static_cast<Subject>(name - kViewNames);
  }
  if (const auto follows = query_value(query, "follow")) {
    if (*follows != "0" && *follows != "1") return fail("The link is damaged: 'follow' must be 0 or 1.");
    link.follows = *follows == "1";
  }
  link.seed = query_value(query, "seed").value_or("");
  link.off = query_value(query, "off").value_or("");
  link.right = query_value(query, "right").value_or("");
  link.right_seed = query_value(query, "rseed").value_or("");
  link.right_off = query_value(query, "roff").value_or("");
  auto journal = read_bytes(query, "d");
  if (!journal) return tl::unexpected<Error>(journal.error());
  if (!is_utf8(*journal)) return fail("The link is damaged: its actions are not valid text.");
  link.journal = std::move(*journal);
  if (const auto taken = take_edition_mark(link); !taken) return tl::unexpected<Error>(taken.error());
  if (!own) return link;
  const auto packed = read_bytes(query, "s");
  if (!packed) return tl::unexpected<Error>(packed.error());
  auto source = inflate_text(*packed, kMaxScenarioBytes);
  if (!source) return tl::unexpected<Error>(source.error());
  link.source = std::move(*source);
  return link;
}

}  // namespace

Result<Link> decode_link(std::string_view text) {
  if (text.size() > kMaxLinkBytes) return fail(concat("The link is longer than ", kMaxLinkBytes, " bytes."));
  const size_t hash = text.find('#');
  if (hash != std::string_view::npos) text.remove_prefix(hash + 1);
  const auto version = take_version(text);
  if (!version) return tl::unexpected<Error>(version.error());
  const size_t question = std::min(text.find('?'), text.size());
  const std::string_view path = text.substr(0, question), query = text.substr(std::min(question + 1, text.size()));
  const size_t slash = std::min(path.find('/'), path.size());
  const std::string_view name = path.substr(0, slash), protocol = path.substr(std::min(slash + 1, path.size()));
  if (name.empty() || protocol.find('/') != std::string_view::npos) return not_understood();
  const auto scenario_id = read_part(name), protocol_id = read_part(protocol);
  if (!scenario_id) return tl::unexpected<Error>(scenario_id.error());
  if (!protocol_id) return tl::unexpected<Error>(protocol_id.error());
  Link link;
  link.version = *version;
  const bool own = name == kOwn;
  if (!own) link.name = *scenario_id;
  link.protocol = *protocol_id;
  return read_query(std::move(link), own, query);
}

std::string encode_link(const Link& link) {
  std::string query;
  const auto add = [&query](const char* name, const std::string& value) {
    if (!value.empty()) query += concat(query.empty() ? "?" : "&", name, "=", value);
  };
  add("seed", form_encoded(link.seed));
  if (link.at) add("at", std::to_string(*link.at));
  if (link.step != 0) add("step", std::to_string(link.step));
  if (link.view) add("view", view_name(*link.view));
  if (link.follows) add("follow", *link.follows ? "1" : "0");
  if (link.edition != 0 && !link.source) add("e", std::to_string(link.edition));
  // Commas may stand in a query, and are easier to read.
  const auto add_switches = [&add](const char* name, const std::string& switches) {
    std::string off = form_encoded(switches);
    for (size_t at = 0; (at = off.find("%2C", at)) != std::string::npos;) off.replace(at, 3, ",");
    add(name, off);
  };
  add_switches("off", link.off);
  if (link.servers != 0) add("n", std::to_string(link.servers));
  add("right", form_encoded(link.right));
  add("rseed", form_encoded(link.right_seed));
  add_switches("roff", link.right_off);
  add("d", to_base64url(link.journal));
  if (link.source) add("s", to_base64url(deflate_text(*link.source)));
  return concat(link_start(link.version), link.source ? std::string(kOwn) : percent_encoded(link.name), "/",
                percent_encoded(link.protocol), query);
}

std::string_view builtin_text(std::string_view id) {
  const BuiltinScenario* entry = find_builtin(id);
  return entry == nullptr ? std::string_view() : std::string_view(entry->toml, entry->size);
}

std::string_view released_text(std::string_view id) {
  const BuiltinScenario* entry = find_builtin(id);
  return entry == nullptr || entry->released == nullptr ? std::string_view() : entry->released;
}

std::string_view linked_text(const Link& link) {
  if (link.source) return *link.source;
  const bool replays = !link.journal.empty() || link.at.value_or(0) != 0;
  const bool released = link.edition == kReleasedEdition || (link.edition == 0 && replays);
  return released && !released_text(link.name).empty() ? released_text(link.name) : builtin_text(link.name);
}

Result<std::unique_ptr<Run>> open_link(const Link& link, bool uses_names) {
  const std::string_view toml = linked_text(link);
  if (!link.source && toml.empty()) return fail(concat("There is no scenario named ", quote(link.name), "."));
  if (link.servers > kMaxServers) return fail(concat("A cluster can have at most ", kMaxServers, " servers."));
  return start_run(toml, link, uses_names);
}

Link link_to(const Run& run, std::string_view source) {
  const RightInputs right = right_inputs(run);
  Link link{{.name = run.scenario().id,
             .protocol = run.options().protocol,
             .seed = std::to_string(run.options().seed),
             .off = switches_text(run.options().switches_off),
             .servers = run.options().servers,
             .right = right.protocol,
             .right_seed = right.seed,
             .right_off = right.off,
             .journal = format_journal(run.journal())},
            std::nullopt, run.event()};
  if (!run.scenario().edited_source.empty()) source = run.scenario().edited_source;
  if (const std::string_view released = released_text(link.name); !released.empty())
    link.edition = released == source ? kReleasedEdition : kCurrentEdition;
  if (linked_text(link) == source) return link;
  link.edition = 0;
  link.name.clear();
  link.source = source;
  return link;
}

}  // namespace paxoscope
