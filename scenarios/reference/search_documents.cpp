#include "scenarios/reference/search_documents.h"

#include <algorithm>
#include <utility>

#include "base/text.h"
#include "base/words.h"
#include "scenarios/file/lesson_text.h"
#include "scenarios/file/scenario.h"
#include "scenarios/reference/search_topics.h"

namespace paxoscope::reference {
namespace {

SearchDocument make_document(ResultGroup group, const std::string& title, std::string context,
                             SearchTarget target) {
  return {group, title, std::move(context), "", std::move(target), {NormalizedText(title)}};
}

/// Adds `marked` without its bold and code markers.
void add_passage(SearchDocument& document, std::string_view marked, size_t step_number = 0) {
  std::string text = without_marks(std::string(marked));
  std::replace(text.begin(), text.end(), '\n', ' ');
  NormalizedText normalized(text);
  document.passages.push_back({std::move(text), std::move(normalized), step_number});
}

void add_questions(SearchDocument& document, std::string_view questions) {
  for (const std::string_view question : split_list(questions, '?')) document.headings.emplace_back(question);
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
    add_passage(document, row.name);
  }
  for (const std::string& alias : row.aliases) document.names.emplace_back(alias);
  if (kind != SectionKind::rules) document.headings.assign(row.aliases.begin(), row.aliases.end());
  add_passage(document, row.text);
  if (kind == SectionKind::messages || kind == SectionKind::terms) add_passage(document, row.detail);
  return document;
}

SearchDocument practice_document() {
  SearchDocument document = make_document(ResultGroup::practice, "Practice questions", "", {});
  for (const char* alias : {"practice", "practise", "exam", "quiz", "test", "exercise"})
    document.names.emplace_back(alias);
  add_passage(document, "Practise with questions generated from real runs, or take an exam.");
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
     "Progress is stored on this device. The course map exports it as a link, or resets it.",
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
};

SearchDocument feature_document(const AppFeature& feature) {
  SearchDocument document =
      make_document(ResultGroup::features, feature.title, "", {.screen = feature.screen});
  add_passage(document, feature.description);
  add_questions(document, feature.questions);
  return document;
}

/// Adds what a lesson says after its steps.
void add_conclusions(SearchDocument& document, const Lesson& lesson) {
  for (const std::string& line : lesson.summary) add_passage(document, line);
  add_passage(document, lesson.answer);
  if (lesson.task) add_passage(document, lesson.task->solved);
}

}  // namespace

std::string_view group_title(ResultGroup group) {
  constexpr std::string_view kTitles[] = {
      "Glossary",         "Lessons",  "Experiments", "Rules and invariants", "Messages and variables",
      "Reference sheets", "Practice", "Features"};
  return kTitles[static_cast<size_t>(group)];
}

std::vector<SearchDocument> reference_documents() {
  std::vector<SearchDocument> documents;
  for (const Page& page : pages()) {
    documents.push_back(make_document(ResultGroup::sheets, page.title, "", {{&page}}));
    add_passage(documents.back(), page.summary);
    for (const Section& section : page.sections) {
      // The protocols share most invariants, so only the combined page lists them in the results.
      if (section.kind == SectionKind::invariants && page.id != kInvariantsPage) continue;
      if (section.kind == SectionKind::textbook) continue;  // The implementation has the same handlers.
      for (const Row& row : section.rows) documents.push_back(row_document(page, section.kind, row));
    }
  }
  documents.push_back(practice_document());
  for (const AppFeature& feature : kAppFeatures) documents.push_back(feature_document(feature));
  return documents;
}

SearchDocument scenario_document(const BuiltinScenario& entry, std::string_view toml) {
  const bool is_lesson = entry.minutes != 0;
  const Page* sheet = find_page(entry.protocol);
  SearchDocument document =
      make_document(is_lesson ? ResultGroup::lessons : ResultGroup::experiments, entry.title,
                    sheet != nullptr ? sheet->title : "", {.scenario = entry.id});
  if (is_lesson) document.headings.emplace_back(entry.question);
  for (const CommonQuestions& common : common_questions())
    if (common.scenario == entry.id) add_questions(document, common.questions);
  const auto scenario = load_scenario(toml, entry.id);
  add_passage(document, is_lesson ? entry.question : scenario ? scenario->summary.c_str() : "");
  if (scenario) {
    size_t step_number = 0;
    for (const ScenarioStep& step : scenario->steps) {
      if (step.title.empty()) continue;
      ++step_number;
      const bool punctuated = step.title.ends_with('?') || step.title.ends_with('.');
      add_passage(document, concat(step.title, punctuated ? " " : ". ", step.text),
                  is_lesson ? step_number : 0);
    }
    if (scenario->lesson) add_conclusions(document, *scenario->lesson);
  }
  for (const std::string_view rule : split_words(entry.rules))
    add_passage(document, concat("Shows what happens without ", rule, "."));
  add_passage(document, concat(is_lesson ? "Track: " : "Topic: ", entry.topic));
  return document;
}

}  // namespace paxoscope::reference
