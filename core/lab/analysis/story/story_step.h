// One step of a story, and what each stage is for it.
#pragma once

#include <cstdint>
#include <optional>

#include "analysis/subjects/milestone.h"

namespace paxoscope {

enum class StepKind : uint8_t { action, progress, obstacle, ending, rest };

/// Everything that is told of one event.
struct StoryStep {
  uint64_t event = 0;
  TimeUs time_us = 0;
  Milestones milestones;  ///< The weightiest first. There is at least one.

  /// Returns the first milestone of this stage, or null.
  [[nodiscard]] const Milestone* find(Stage stage) const;
};

/// Returns the enumerator's name, as JSON and JavaScript spell it.
const char* step_kind_name(StepKind kind);
StepKind kind_of(const StoryStep& step);
/// Returns a lower number for the stage that leads if one event reaches both.
size_t rank_of(Stage stage);
/// Returns whether the stage is worth a sentence in a step that another one leads.
bool is_told_aside(Stage stage);
/// Returns whether the stage exists only in the protocols that list it.
bool is_worded_by_protocol(Stage stage);

/// Returns the subject's entry in the catalogue, or null if the protocol lacks it.
const SubjectInfo* find_subject(const SubjectCatalogue& catalogue, Subject subject);
/// Returns the stage's texts, from `preferred` if that subject has its own. Returns null if the protocol does
/// not have the stage.
const StageText* find_stage(const SubjectCatalogue& catalogue, Stage stage,
                            std::optional<Subject> preferred = {});

/// Returns the view that shows the milestone best. An action that is about no subject has none.
std::optional<Subject> subject_of(const SubjectCatalogue& catalogue, const Milestone& milestone);
/// Returns whether the view of `subject` tells the milestone.
bool belongs_to(const SubjectCatalogue& catalogue, const Milestone& milestone, Subject subject);
/// Returns the milestone that the headline is about, in the view of `subject` or else in the story as a
/// whole.
const Milestone& leading_milestone(const SubjectCatalogue& catalogue, const StoryStep& step,
                                   std::optional<Subject> subject = {});
/// Returns whether somebody who follows only `subject` stops at the step.
bool concerns(const SubjectCatalogue& catalogue, const StoryStep& step, Subject subject);

}  // namespace paxoscope
