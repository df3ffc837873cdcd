#pragma once

#include <QCoreApplication>
#include <QString>

#include "engine/common/base/time.h"
#include "gui/models/member_views/member_views_model.h"

namespace swimscope::gui {

/// Translated text about member views. A `status` supplies the addresses for labelNode().
class MemberViewsText {
    Q_DECLARE_TR_FUNCTIONS(MemberViewsText)

public:
    /// Returns the state in a cell, such as "dead at incarnation 2" or "does not list it".
    static QString describeCell(const diagnosis::ViewCell& cell);
    /// Explains what the reported state means and what will happen next. May return an empty
    /// string.
    static QString stateExplanation(const ViewCellDetails& details,
                                    const diagnosis::ClusterStatus* status = nullptr);
    /// Returns which node first reported the failure, how and when. Empty if the transition was not
    /// observed.
    static QString describeFirstReport(const ViewCellDetails& details,
                                       const diagnosis::ClusterStatus* status = nullptr);
    /// Dates a member view that does not count toward the verdicts.
    static QString describeOldView(base::WallTime responseTime);
};

}  // namespace swimscope::gui
