#include "reference/search_documents.h"

#include <algorithm>
#include <utility>

#include "base/text.h"
#include "base/words.h"
#include "engine/file/scenario.h"
#include "engine/file/server_marks.h"
#include "reference/search_topics.h"

namespace paxoscope::reference {
namespace {

SearchDocument make_document(ResultGroup group, const std::string& title, std::string protocol,
                             SearchTarget target) {
  return {group, title, std::move(protocol), "", std::move(target), {NormalizedText(title)}};
}

void add_questions(SearchDocument& document, std::string_view questions) {
  for (const std::string_view question : split_list(questions, '?')) document.headings.emplace_back(question);
}

/// The document's first passage must be followed by the `points` of its summary.
void add_common_questions(SearchDocument& document, const CommonQuestions& common, size_t points) {
  document.nearest_to = common.nearest_to;
  const size_t own_answer = document.passages.size();
  if (!common.answer.empty()) add_passage(document.passages, common.answer);
  for (const CommonQuestion& question : common.questions) {
    document.answers.resize(document.headings.size() + 1);
    if (question.point && *question.point <= points)
      document.answers.back() = *question.point == 0 ? own_answer : *question.point;
    document.headings.emplace_back(question.text);
  }
}

ResultGroup group_of(SectionKind kind) {
  switch (kind) {
    case SectionKind::terms:
      return ResultGroup::glossary;
    case SectionKind::state:
    case SectionKind::messages:
      return ResultGroup::messages;
    case SectionKind::rules:
    case SectionKind::invariants:
      return ResultGroup::rules;
    case SectionKind::differences:
    case SectionKind::pseudo_code:
    case SectionKind::textbook:
    case SectionKind::optimizations:
    case SectionKind::properties:
      break;
  }
  return ResultGroup::sheets;
}

/// Adds a sentence for a handler, and one that quotes each of its statements.
void add_listing(std::vector<Passage>& passages, const Page& page, const Row& handler) {
  add_passage(passages, concat("The sheet for ", page.title, " has the pseudo-code of this handler."),
              PassageKind::example);
  for (size_t i = 0; i < handler.code.size();) {
    std::string line = handler.code[i++].text;
    for (; i < handler.code.size() && handler.code[i].kind == CodeLineKind::continuation; ++i)
      line += concat(" ", handler.code[i].text);
    add_passage(passages, concat("The handler says “", line, "”."), PassageKind::example);
  }
}

SearchDocument row_document(const Page& page, SectionKind kind, const Row& row) {
  const bool has_protocol = page.id != kGlossaryPage && page.id != kInvariantsPage;
  SearchDocument document =
      make_document(group_of(kind), row.name, has_protocol ? page.title : "", {{&page, &row}});
  if (kind == SectionKind::rules) {
    document.code = row.name;
    document.title = row.heading;
    document.names = {NormalizedText(row.heading), NormalizedText(row.name),
                      NormalizedText("Rule " + row.name)};
  }
  if (kind == SectionKind::differences) {
    document.title = "Difference from the paper";
    document.names = {NormalizedText(document.title)};
  }
  for (const std::string& alias : row.aliases) document.names.emplace_back(alias);
  if (kind != SectionKind::rules) document.headings.assign(row.aliases.begin(), row.aliases.end());
  if (kind == SectionKind::messages) document.headings.push_back(row.name + " message");
  std::vector<Passage>& passages = document.passages;
  if (kind == SectionKind::rules) {
    add_sentences(passages, row.text);
  } else if (kind == SectionKind::differences) {
    add_passage(passages, concat(row.name, " ", row.text, " ", row.detail));
  } else if (!row.code.empty()) {
    add_listing(passages, page, row);
  } else {
    add_passage(passages, row.text);
  }
  if (kind == SectionKind::messages)
    add_passage(passages, concat(row.text, " ", row.detail, "."), PassageKind::example);
  else if (kind != SectionKind::differences)
    add_passage(passages, row.detail, PassageKind::label);
  return document;
}

SearchDocument practice_document() {
  SearchDocument document = make_document(ResultGroup::practice, "Practice questions", "", {});
  for (const char* alias : {"practice", "practise", "exam", "quiz", "test", "exercise"})
    document.names.emplace_back(alias);
  add_passage(
      document.passages,
      "Practise with questions generated from real runs, or take an exam on the topics that you choose.");
  add_questions(document,
                "How can I test myself or my knowledge? Are there mock, sample or past exam questions? Where "
                "can I practise Raft, Paxos, OmniPaxos or PBFT questions for the exam?");
  return document;
}

/// Something that the app can do, and the screen on which one starts.
struct AppFeature {
  const char* title;
  TargetScreen screen;
  const char* description;
  const char* questions;
};

constexpr AppFeature kAppFeatures[] = {
    {"Revision routes", TargetScreen::course,
     "The course map has a short route through the key lessons on each protocol.",
     "What should I revise or review to prepare for the exam tomorrow? How do I revise Raft, Paxos, "
     "OmniPaxos or PBFT? Is there a quick summary?"},
    {"Your progress", TargetScreen::course,
     "Progress is stored on this device, and the course map exports it as a link or resets it.",
     "How do I save, reset or move my progress?"},
    {"Assignments", TargetScreen::assignment_setup,
     "Set a task in which students construct a run. They press Hand in to get a code with their moves.",
     "How does a teacher set or create an assignment or task for students or a class? How do I hand in or "
     "submit my assignment or solution? Can each student get a different variant?"},
    {"Setting an exam", TargetScreen::exam_setup,
     "Choose the questions and share one link. Each student can get their own questions.",
     "How does a teacher create or make an exam, test or quiz for students or a class? Can each student get "
     "different questions? Can I ask for a student number?"},
    {"Marking results", TargetScreen::marking,
     "Paste your students' codes into the results table, which marks them and flags identical solutions.",
     "How do I mark or grade students' assignments, submissions or exams? Can students cheat, copy or forge "
     "a code? How do I detect plagiarism?"},
    {"Figures and animations", TargetScreen::lab,
     "The lab exports space-time diagrams and plots as SVG or PNG, and animations as video or GIF.",
     "How do I export, save or download a picture, image or diagram for my lecture slides? How do I make, "
     "record or export an animation, video, movie or GIF of a run or lesson?"},
    {"LMS packages", TargetScreen::exam_setup,
     "Export a lesson, an exam or an assignment as a SCORM package for Moodle, ILIAS or Canvas.",
     "How do I use this in my LMS course? Is SCORM supported?"},
    {"Links and embedding", TargetScreen::lab,
     "Share copies a link to the current moment of a run. To embed a lesson or a run in a web page, use its "
     "link as the address of an iframe.",
     "How do I share or save a run or a link? How do I embed this in my website or slides?"},
    {"Injecting faults", TargetScreen::lab,
     "In the lab, right-click a server to crash, restart, pause or isolate it, or to change its disk or "
     "clock. "
     "Click a link to cut it, or draw a circle around servers to partition the network. Drag a message to "
     "deliver, delay or drop it.",
     "How do I crash a server? How do I restart a server? How do I simulate or create a network partition? "
     "How do I cut a "
     "link? "
     "How do I drop or delay a message?"},
    {"Solve: logs", TargetScreen::solve_logs,
     "To solve an exam question, enter its logs in Solve. It shows whether they can occur, who can win an "
     "election, and which entries are safe.",
     "Solve? Solver? How do I enter, type or edit my own logs? How do I solve or check an exam question or "
     "my "
     "homework?"},
    {"Solve: Paxos state", TargetScreen::solve_paxos,
     "Type the acceptors of an exam question into Solve. It works out what the next proposer must propose.",
     "How do I enter or type my own acceptors? How do I solve a Paxos exam question?"},
    {"Solve: a history", TargetScreen::solve_history,
     "Type reads and writes into Solve. It checks them against three consistency models.",
     "How do I enter, type or check my own history? Consistency checker? Linearizability checker?"},
    {"Solve: clocks", TargetScreen::solve_clocks,
     "Type events and messages into Solve. It computes their timestamps, and checks a cut.",
     "How do I enter or type my own events? Vector clock calculator? Lamport clock calculator? Is my cut "
     "consistent?"},
    {"Raft, Multi-Paxos, VR and OmniPaxos compared", TargetScreen::comparison,
     "A page of the book compares the protocols, with a run for each difference.",
     "How do Raft and Paxos differ? How do Raft and OmniPaxos differ? How do Raft and VR differ? "
     "How do their leader elections differ? How does their log repair differ? How does their reconfiguration "
     "differ?"},
    {"Lab controls", TargetScreen::lab,
     "Press ? for the keyboard shortcuts. Press T to switch between dark mode, light mode and the projector "
     "theme. Press "
     "[ or ] to slow down or speed up the playback of the animation. Space plays or pauses, and the arrow "
     "keys rewind or step "
     "forward. Ctrl+Z undoes your last action. Compare runs two protocols side by side. Setup changes the "
     "number of servers, the timeouts and the latency.",
     "Keyboard shortcuts? Dark mode? Light mode? Undo my last action? Playback speed? Rewind? Compare side "
     "by side?"},
    {"Symbols and colours", TargetScreen::lab,
     "Legend, in the lab, explains every symbol. A crown marks the leader, and horns mark a Byzantine "
     "server. A "
     "thick bar marks an entry that its server knows to be committed. A colour stands for a term, a view or "
     "a "
     "ballot. The ring around a server shows how much of its timeout remains.",
     "Legend?"},
};

/// Adds what a lesson says after its steps.
void add_conclusions(std::vector<Passage>& passages, const Lesson& lesson) {
  add_points(passages, lesson.summary);
  // The answer leans on the lesson's question, and may begin with a fragment: "Not if both must decide."
  const size_t answer = passages.size();
  add_sentences(passages, lesson.answer);
  for (size_t i = answer; i < passages.size(); ++i)
    passages[i].kind = i == answer ? PassageKind::label : PassageKind::example;
  if (lesson.task) add_sentences(passages, lesson.task->solved);
}

}  // namespace

std::string_view group_title(ResultGroup group) {
  constexpr std::string_view kTitles[] = {
      "Glossary",         "Lessons",  "Experiments", "Rules and invariants", "Messages and variables",
      "Reference sheets", "Practice", "Features"};
  return kTitles[static_cast<size_t>(group)];
}

SearchDocument feature_document(const std::string& title, TargetScreen screen, std::string_view description) {
  SearchDocument document = make_document(ResultGroup::features, title, "", {.screen = screen});
  add_sentences(document.passages, description);
  return document;
}

std::vector<SearchDocument> reference_documents() {
  std::vector<SearchDocument> documents;
  for (const Page& page : pages()) {
    documents.push_back(make_document(ResultGroup::sheets, page.title, "", {{&page}}));
    add_passage(documents.back().passages, page.summary);
    std::string parts;
    for (const Section& section : page.sections)
      if (section.kind != SectionKind::terms) append_item(parts, ", ", section.title);
    if (page.sections.size() > 1 && !parts.empty())
      add_passage(documents.back().passages, concat("The reference sheet has these sections: ", parts, "."));
    for (const Section& section : page.sections) {
      // The protocols share most invariants, so only the combined page lists them in the results.
      if (section.kind == SectionKind::invariants && page.id != kInvariantsPage) continue;
      for (const Row& row : section.rows) documents.push_back(row_document(page, section.kind, row));
    }
  }
  documents.push_back(practice_document());
  for (const AppFeature& feature : kAppFeatures) {
    documents.push_back(feature_document(feature.title, feature.screen, feature.description));
    SearchDocument& document = documents.back();
    add_questions(document, feature.questions);
    for (const std::string& question : document.headings) document.names.emplace_back(question);
  }
  return documents;
}

SearchDocument scenario_document(const BuiltinScenario& entry, std::string_view toml) {
  const bool is_lesson = entry.minutes != 0;
  const Page* sheet = find_page(entry.protocol);
  SearchDocument document =
      make_document(is_lesson ? ResultGroup::lessons : ResultGroup::experiments, entry.title,
                    sheet != nullptr ? sheet->title : "", {.scenario = entry.id});
  std::vector<Passage>& passages = document.passages;
  auto scenario = load_scenario(toml, entry.id);
  if (scenario) scenario = with_named_texts(std::move(*scenario), {});
  if (is_lesson) {
    document.headings.emplace_back(entry.question);
    add_passage(passages, entry.question, PassageKind::label);
  } else if (scenario) {
    add_sentences(passages, scenario->summary);
  }
  if (scenario && scenario->lesson) add_conclusions(passages, *scenario->lesson);
  for (const CommonQuestions& common : common_questions()) {
    if (common.scenario != entry.id) continue;
    add_common_questions(document, common,
                         scenario && scenario->lesson ? scenario->lesson->summary.size() : 0);
  }
  // The lesson on vector clocks is played with Paxos, but neither its name nor its conclusions mention Paxos.
  const NormalizedText protocol(document.protocol);
  document.is_about_protocol =
      !is_lesson || !NormalizedText(concat(entry.topic, " ", entry.title)).find(protocol, false).empty() ||
      std::any_of(passages.begin(), passages.end(),
                  [&](const Passage& passage) { return !passage.normalized.find(protocol, false).empty(); });
  if (scenario) {
    size_t step_number = 0;
    for (const ScenarioStep& step : scenario->steps) {
      if (step.title.empty()) continue;
      step_number += is_lesson ? 1 : 0;
      add_passage(passages, step.title, PassageKind::label, step_number);
      add_sentences(passages, step.text, step_number);
    }
  }
  for (const std::string_view rule : split_words(entry.rules))
    add_passage(passages, concat("The run shows what happens without ", rule, "."), PassageKind::example);
  add_passage(passages, concat(is_lesson ? "Track: " : "Topic: ", entry.topic), PassageKind::label);
  return document;
}

}  // namespace paxoscope::reference
