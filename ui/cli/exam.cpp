// paxoscope exam
#include <cstdio>
#include <random>

#include "base/json_writer.h"
#include "base/text.h"
#include "node/platform/output_file.h"
#include "ui/cli/command.h"
#include "exam/sheets.h"
#include "grading/gradebook.h"
#include "engine/link/link.h"

namespace paxoscope::command {

namespace {

/// What a person sees, so that others can check the answer.
Json state_of(const Run& run) {
  const Observation seen = run.observe({1, 64});
  const WorldConfig& world = run.scenario().world;
  Json state = {{"servers", seen.servers.size()}, {"down", Json::array()}, {"cut", Json::array()}};
  for (const ServerView& server : seen.servers) {
    const std::string name = server_label(server.id);
    if (server.status != ServerStatus::up) state["down"].push_back(name);
    if (!seen.has_log) continue;
    Json& log = state["logs"][name] = Json::array();
    for (const LogCell& cell : server.cells) log.push_back(cell.epoch.number);
    state["committed"][name] = server.decided_index;
    state["promised"][name] = epoch_label(server.epoch);
    if (seen.decides_one_value && !server.cells.empty())
      state["accepted"][name] = {{"ballot", epoch_label(server.cells[0].epoch)}, {"value", server.cells[0].label}};
  }
  for (const LinkView& link : seen.links)
    if (!link.up) state["cut"].push_back(server_label(link.from) + ">" + server_label(link.to));
  for (const MessageView& message : seen.messages)
    state["messages"].push_back({{"from", server_label(message.from)}, {"to", server_label(message.to)}, {"name", message.name}, {"value", message.value}});
  for (const OperationView& operation : seen.operations)
    if (!seen.has_log)
      state["operations"].push_back({{"server", server_label(operation.server)}, {"command", operation.command}, {"result", operation.result},
                                     {"invoked", operation.invoked_event}, {"returned", operation.returned_event}});
  if (world.read_quorum != 0) state["asked"] = world.read_quorum, state["stored"] = world.write_quorum;
  return state;
}

std::string link_of(const exam::Moment& moment) { return encode_link(link_to(*exam::open(moment), moment.source)); }

void print_json(const exam::Question& question) {
  Json options = Json::array(), right = Json::array(), also_accepted = Json::array(), proofs = Json::array();
  for (const exam::Option& option : question.options) {
    options.push_back(option.words);
    if (option.right) right.push_back(option.words);
    if (option.also_accepted) also_accepted.push_back(option.words);
  }
  for (const exam::Proof& proof : question.proofs) proofs.push_back({{"shows", proof.words}, {"link", link_of(proof.until)}});
  const std::unique_ptr<Run> run = exam::open(question.at);
  std::printf("%s\n", json_line({{"kind", question.kind}, {"seed", question.seed}, {"text", question.text}, {"detail", question.detail},
                           {"options", options}, {"right", right}, {"answer", question.answer}, {"rule", question.rule},
                           {"link", encode_link(link_to(*run, question.at.source))}, {"state", state_of(*run)}, {"proofs", proofs},
                           {"draws", question.draws}, {"also_accepted", also_accepted}}).c_str());
}

void print_text(const exam::Question& question) {
  std::printf("%s\n%s\n", question.text.c_str(), question.detail.c_str());
  for (const exam::Option& option : question.options) std::printf("  [%c] %s\n", option.right ? 'x' : ' ', option.words.c_str());
  std::printf("%s %s\n%s\n\n", question.answer.c_str(), question.rule.c_str(), link_of(question.at).c_str());
}

/// Returns a seed that students cannot guess. It leaves room for all the sheets' questions below the largest seed of an exam ID.
uint64_t random_sheet_seed() {
  std::random_device source;
  return std::uniform_int_distribution<uint64_t>(1'000'000, 900'000'000)(source);
}

int write_sheets(const ExamArguments& arguments, const std::vector<uint32_t>& kinds, exam::Level level) {
  if (arguments.count > exam::kMostQuestions) return bad_input(concat("--count: a sheet holds at most ", exam::kMostQuestions, " questions"));
  const auto file = native::OutputFile::claim("--sheet", arguments.sheet, native::OutputKind::exam_sheets);
  if (!file) return bad_input(file.error().text);
  const exam::Plan plan{.kinds = kinds, .seed = arguments.seed ? *arguments.seed : random_sheet_seed(),
                        .count = static_cast<uint32_t>(arguments.count), .level = level, .textbook = true};
  const std::string html = exam::write_sheets(plan, arguments.copies);
  if (const auto written = file->write(html); !written) return bad_input(written.error().text);
  if (!arguments.seed) say("Seed: ", plan.seed, ". To write the same sheets again, add --seed ", plan.seed, ".");
  return kHeld;
}

int check(const std::string& code) {
  const auto student = grading::read_submission(code);
  if (!student) return bad_input(student.error().text);
  grading::Gradebook gradebook;
  if (const auto added = gradebook.add(*student); !added) return bad_input(added.error().text);
  while (!gradebook.advance()) continue;
  const grading::Assignment& assignment = student->assignment;
  if (!student->name.empty()) say("Name: ", student->name);
  if (!student->number.empty()) say("Student number: ", student->number);
  if (assignment.individual) say("Individual questions: ", exam::plan_id(grading::student_plan(*student)));
  for (size_t i = 0; i < assignment.plan.count; ++i) {
    const grading::Mark mark = gradebook.mark(*student, i);
    say("Question ", i + 1, ": ", mark == grading::Mark::correct ? "correct" : mark == grading::Mark::incorrect ? "incorrect" : "unanswered");
  }
  const size_t correct = gradebook.correct_answers(*student);
  say(correct, " of ", assignment.plan.count, " correct");
  if (assignment.pass_mark) say(grading::outcome_label(assignment, correct), " (pass mark ", *assignment.pass_mark, "%)");
  return kHeld;
}

}  // namespace

int exam(const ExamArguments& arguments) {
  if (!arguments.check.empty()) return check(arguments.check);
  constexpr uint32_t kLastDefaultKind = 22;  // Further kinds would change the questions that a seed has always given.
  std::vector<uint32_t> kinds;
  for (const exam::Kind& kind : exam::kinds())
    if (arguments.kind == 0 ? arguments.all_kinds || kind.number <= kLastDefaultKind : arguments.kind == kind.number) kinds.push_back(kind.number);
  const auto unknown_kind = [](const char* flag, uint32_t number) {
    std::string known;
    for (const exam::Kind& kind : exam::kinds()) known += concat(known.empty() ? "" : ", ", kind.number, " (", kind.name, ")");
    return bad_input(concat(flag, ": unknown question kind ", number, "; choose one of ", known));
  };
  if (kinds.empty()) return unknown_kind("--kind", arguments.kind);
  for (const uint32_t number : arguments.skipped) {
    if (exam::find_kind(number) == nullptr) return unknown_kind("--skip", number);
    std::erase(kinds, number);
  }
  if (kinds.empty()) return bad_input("--skip: no kind of question is left");
  const auto* level = std::find_if(std::begin(exam::kLevels), std::end(exam::kLevels), [&](exam::Level one) { return arguments.level == level_id(one); });
  if (level == std::end(exam::kLevels)) return bad_input(concat("--level: unknown level ", quote(arguments.level), "; choose easy, medium or hard"));
  if (!arguments.sheet.empty()) return write_sheets(arguments, kinds, *level);
  for (uint64_t i = 0; i < arguments.count; ++i) {
    const exam::Question question = exam::next_question({.kinds = {kinds[i % kinds.size()]}, .seed = arguments.seed.value_or(1) + i / kinds.size(),
                                                         .level = *level, .textbook = true}, {});
    arguments.json ? print_json(question) : print_text(question);
  }
  return kHeld;
}

}  // namespace paxoscope::command
