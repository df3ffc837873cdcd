#pragma once

#include <QWidget>
#include <vector>

#include "gui/models/common/member_state.h"

namespace swimscope::gui {

class NodeTableModel;

/// Shows the number of nodes in each state with glyphs, such as "21 alive 1
/// suspect 1 dead 1 left". The state names are omitted if they do not fit. A disputed node also
/// counts under its verdict, so a node that responds is alive even in a partition. A state
/// appears only if its count is not zero. While the connection is lost, the glyphs are
/// gray and the time of the last data is shown.
class StateCounts final : public QWidget {
    Q_OBJECT

public:
    explicit StateCounts(const NodeTableModel& model, QWidget* parent = nullptr);
    /// Returns the text for the tooltip and screen readers.
    QString summaryText() const;
    QSize sizeHint() const override;
    QSize minimumSizeHint() const override;

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    /// Returns the states whose counts are displayed.
    std::vector<MemberState> visibleStates() const;
    /// Returns a text such as "as of 10:42:05" while the connection is lost, and an empty string
    /// otherwise.
    QString staleSinceText() const;
    int count(MemberState state) const;
    QString label(MemberState state) const;
    int contentWidth(bool withNames) const;
    void refresh();

    const NodeTableModel& m_model;
    /// Number of nodes that failed and were then forced to leave.
    int m_removedCount = 0;
    bool m_hasUnreachableNode = false;
};

}  // namespace swimscope::gui
