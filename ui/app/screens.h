// The app's screen objects, and the mapping from a ScreenId to each.
#pragma once

#include "ui/app/location.h"
#include "ui/screens/assignment/assignment_screen.h"
#include "ui/screens/author/new_lesson_screen.h"
#include "ui/screens/course/map.h"
#include "ui/screens/history/history_screen.h"
#include "ui/screens/home/home_screen.h"
#include "ui/screens/lecture/lecture_screen.h"
#include "ui/screens/practice/practice_host.h"
#include "ui/screens/reference/reference_screen.h"
#include "ui/screens/solve/solve_screen.h"
#include "ui/screens/sweep/sweep_screen.h"
#include "ui/screens/teachers/teachers_screen.h"
#include "ui/screens/work/work_screen.h"

namespace paxoscope::ui {

class RunOwner;

/// Every screen lives as long as the app, and keeps its state while another is shown. The three screens that
/// can hold the current run belong to the RunOwner.
class Screens {
 public:
  Screens(Shell& shell, SearchModel& search, RunOwner& runs);

  AppScreen& at(ScreenId id);
  /// `id` must name a page.
  PageScreen& page(ScreenId id);

  HomeScreen home;
  CourseMap course;
  ReferenceScreen reference;
  TeachersScreen teachers;
  HistoryScreen recorded_history;
  SolveScreen solve;
  SweepScreen sweep;
  WorkScreen work;
  NewLessonScreen new_lesson;
  LectureScreen lecture;
  PracticeHost practice;
  AssignmentScreen assignment;

 private:
  RunOwner& runs_;
};

}  // namespace paxoscope::ui
