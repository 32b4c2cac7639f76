#include "work/saved_run.h"

#include <utility>

#include "base/hash.h"
#include "base/text.h"
#include "engine/file/setup_edit.h"
#include "engine/file/writer.h"
#include "engine/run/experiment_file.h"
#include "engine/run/properties/old_leaders.h"
#include "engine/run/run_inputs.h"
#include "view/describe_text.h"
#include "work/line_archive.h"
#include "work/run_memo.h"

namespace paxoscope {
namespace {

struct RunBody {
  std::string source;
  RunInputs inputs;  ///< The memo has the disabled rules and the journal, because they differ by branch.
  RunMemo memo;
};

template <class Archive>
void visit_inputs(Archive& archive, RunBody& body) {
  archive.text(body.source);
  archive.text(body.inputs.protocol);
  archive.text(body.inputs.seed);
  archive.text(body.inputs.right);
  archive.text(body.inputs.right_seed);
  archive.text(body.inputs.right_off);
}

/// Sets the item's body and its key.
void put_body(RunBody body, WorkItem& item) {
  LineWriter inputs;
  visit_inputs(inputs, body);
  item.body = inputs.written + write_run_memo(body.memo);
  body.memo.event = 0;
  body.memo.branch = 0;
  for (Branch& branch : body.memo.branches) branch.event = branch.last_event = 0;
  item.summary.key = hex16(hash_of(inputs.written, write_run_memo(std::move(body.memo))));
}

/// Release 0.4.0 saved a lesson's opening example with a task that names a step which the example lacks. The
/// task stands after everything that determines the run, so the scenario is cut off before it.
void remove_dangling_task(std::string& source) {
  const size_t task = source.find("\n[[task]]\n");
  if (task == std::string::npos || load_edited_scenario(source, "experiment")) return;
  if (load_edited_scenario(source.substr(0, task), "experiment")) source.resize(task);
}

Result<RunBody> read_body(const WorkItem& item) {
  LineReader reader(item.body);
  RunBody body;
  visit_inputs(reader, body);
  std::optional<RunMemo> memo = read_run_memo(reader.rest());
  if (reader.failed || !memo || memo->branch >= memo->branches.size()) return fail(kDamagedItem);
  body.memo = std::move(*memo);
  remove_dangling_task(body.source);
  return body;
}

/// Describes only the servers. A run is saved after every interaction, and observing all of it would cost
/// more than drawing a frame.
ClusterSketch sketch_of(const Run& run) {
  const World& world = run.world();
  Observation seen;
  for (ServerId id = 1; id <= kMaxServers; ++id) {
    const World::Host* host = world.host(id);
    if (host == nullptr) continue;
    ServerView& server = seen.servers.emplace_back();
    server.id = id;
    server.status = host->status;
    if (host->server) host->server->describe({1, 0}, server);
  }
  mark_old_leaders(run.timeline(), run.simulation().event(), seen);
  ClusterSketch sketch;
  for (const ServerView& server : seen.servers) {
    const ServerId id = server.id;
    sketch.servers.push_back(
        {id, server_name(run.names(), id), server.role == Role::leader, server.status == ServerStatus::down});
    for (const ServerView& peer : seen.servers)
      if (id < peer.id && !(world.link(id, peer.id).up && world.link(peer.id, id).up))
        sketch.cut_links.push_back({id, peer.id});
  }
  return sketch;
}

tl::unexpected<Error> cannot_open(const Error& error) {
  return fail(concat("This item cannot be opened: ", error.text));
}

}  // namespace

Result<WorkItem> save_run(const Run& run, const Draft* draft) {
  Result<std::string> source = write_scenario(run.scenario());
  if (!source) return fail(source.error().text);
  const RightInputs right = right_inputs(run);
  WorkItem item;
  item.summary = {.kind = draft != nullptr ? WorkKind::lesson : WorkKind::experiment,
                  .name = draft != nullptr ? draft->title : experiment_title(run),
                  .protocol = run.options().protocol,
                  .steps = static_cast<uint32_t>(draft != nullptr ? draft->cards.size() : 0),
                  .sketch = sketch_of(run)};
  RunBody body{std::move(*source), {}, run_memo_of(run, draft)};
  body.inputs.protocol = run.options().protocol;
  body.inputs.seed = concat(run.options().seed);
  body.inputs.right = right.protocol;
  body.inputs.right_seed = right.seed;
  body.inputs.right_off = right.off;
  put_body(std::move(body), item);
  return item;
}

Result<OpenedRun> open_saved_run(const WorkItem& item) {
  Result<RunBody> body = read_body(item);
  if (!body) return fail(body.error().text);
  const Branch current = body->memo.branches[body->memo.branch];
  body->inputs.off = switches_text(current.switches_off);
  const Result<Scenario> scenario = load_edited_scenario(body->source, "experiment");
  if (!scenario) return cannot_open(scenario.error());
  Result<std::unique_ptr<Run>> started = start_run(*scenario, body->inputs);
  if (!started) return cannot_open(started.error());
  Run& run = **started;
  if (const auto loaded = run.load_journal(current.journal); !loaded) return cannot_open(loaded.error());
  run.seek(current.last_event);
  run.seek(body->memo.event);
  if (!run.branches().restore(std::move(body->memo.branches), body->memo.branch)) return fail(kDamagedItem);
  if (std::optional<Draft>& draft = body->memo.draft) {
    draft->reattach(run);
    uint64_t earliest = 0;
    for (const DraftCard& card : draft->cards) {
      const bool is_past_end = Draft::comes(card, run) && card.event > run.timeline().last_event;
      if (card.event < std::exchange(earliest, card.event) || is_past_end) return fail(kDamagedItem);
    }
  }
  return OpenedRun{std::move(*started), std::move(body->memo.draft)};
}

Result<std::string> saved_lesson_text(const OpenedRun& opened) {
  if (!opened.draft) return fail("this item is not a lesson");
  return opened.draft->lesson(*opened.run).and_then(write_loadable_scenario);
}

Result<WorkItem> resave_run(WorkItem item) {
  Result<RunBody> body = read_body(item);
  if (!body) return fail(body.error().text);
  put_body(std::move(*body), item);
  return item;
}

Result<WorkItem> rename_saved_run(WorkItem item, const std::string& name) {
  Result<RunBody> body = read_body(item);
  if (!body) return fail(body.error().text);
  if (body->memo.draft) {
    body->memo.draft->title = name;
  } else {
    Result<Scenario> scenario = load_edited_scenario(body->source, "experiment");
    if (!scenario) return cannot_open(scenario.error());
    scenario->title = name;
    scenario->topic = kOwnTopic;
    Result<std::string> source = write_loadable_scenario(*scenario);
    if (!source) return fail(source.error().text);
    body->source = std::move(*source);
  }
  item.summary.name = name;
  item.summary.namesakes = 0;
  put_body(std::move(*body), item);
  return item;
}

}  // namespace paxoscope
