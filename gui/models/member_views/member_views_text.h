#pragma once

#include <QCoreApplication>
#include <QString>

#include "engine/base/time.h"
#include "gui/models/member_views/member_views_model.h"

namespace swimscope::gui {

/// Translated text for the Member views page.
class MemberViewsText {
    Q_DECLARE_TR_FUNCTIONS(MemberViewsText)

public:
    /// Returns the state in a cell, such as "dead at incarnation 2" or "does not list it".
    static QString describeCell(const diagnosis::ViewCell& cell);
    /// Explains what the reported state means and what will happen next. May return an empty
    /// string.
    static QString stateExplanation(const ViewCellDetails& details);
    /// Returns which node first reported the failure, how and when. Empty if the transition was not
    /// observed.
    static QString describeFirstReport(const ViewCellDetails& details);
    /// Returns how many observers responded and how long the poll round took.
    static QString pollSummary(const diagnosis::ResponseCount& responses,
                               const events::PollRound& progress);
    /// Formats an age to fit above a narrow column: "1.8", "45", "12m", "3h".
    static QString formatShortAge(base::Duration age);
    /// Dates a member view that does not count toward the verdicts.
    static QString describeOldView(base::WallTime responseTime);
};

}  // namespace swimscope::gui
