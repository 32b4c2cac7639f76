// The client history as a lesson shows it: a lane for each server's client, and a letter for each operation.
#pragma once

#include "analysis/subjects/history_order.h"
#include "analysis/subjects/subject_picture.h"
#include "ui/kit/view.h"

namespace paxoscope::ui {

/// Returns a row each for linearizability, sequential consistency and causal consistency, with the orders
/// that satisfy the model or the reads that break it.
PictureTable models_table(const Observation& seen, const HistoryModels& models);

/// Returns whether the history is short enough for this view.
bool has_lesson_history(const Observation& seen);
/// Returns the view's height in device pixels.
float lesson_history_height(Context context, float width, StepView view, float zoom);
/// Draws the view from the top of `area` down. StepView::history shows no verdict, so it gives no answer
/// away.
void draw_lesson_history(Context& context, const Rect& area, StepView view, float zoom);

}  // namespace paxoscope::ui
