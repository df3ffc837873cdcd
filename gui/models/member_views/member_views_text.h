#pragma once

#include <QCoreApplication>
#include <QString>

#include "gui/models/member_views/member_views_model.h"

namespace swimscope::gui {

/// Beliefs in words, translated.
class MemberViewsText {
    Q_DECLARE_TR_FUNCTIONS(MemberViewsText)

public:
    static QString stateLabel(poller::ReportedState state);
    /// "dead at incarnation 2", "does not list it".
    static QString describeCell(const diagnosis::ViewCell& cell);
    /// What the belief means and what becomes of it; empty when there is nothing to say.
    static QString explainCell(const ViewCellDetails& details);
    /// "web-1 first, by its own word, 14:06:20"; empty when nobody saw it happen.
    static QString describeFirstReport(const ViewCellDetails& details);
    /// "22 of 22 answer, swept in 1.9 s".
    static QString pollSummary(const diagnosis::ResponseCount& responses,
                               const poller::PollProgress& progress);
    /// "seen live in the lab, 20 observers", and how much of it is shown.
    static QString labSummary(const MemberViewsModel& model);
    /// An age that fits over a narrow column: "1.8", "45", "12m", "3h".
    static QString formatShortAge(qint64 milliseconds);
};

}  // namespace swimscope::gui
