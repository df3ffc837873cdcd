#pragma once

#include <QWidget>
#include <vector>

#include "gui/models/common/member_state.h"

namespace swimscope::gui {

class NodeTableModel;

/// "21 alive 1 suspect 1 dead 1 left" with glyphs, at the right of the tool bar; compact without
/// the words. What is rare (disputed, unknown) is counted only where there is any. While nobody
/// answers us the marks have no colours, and the time as of which they are true stands beside them.
class StateCounts final : public QWidget {
    Q_OBJECT

public:
    explicit StateCounts(const NodeTableModel& model, QWidget* parent = nullptr);
    void setCompact(bool compact);
    /// What a screen reader says and the tooltip shows.
    QString summaryText() const;
    QSize sizeHint() const override;

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    /// States that are shown now.
    std::vector<MemberState> visibleStates() const;
    /// "as of 10:42"; empty while somebody answers.
    QString staleSinceText() const;
    void refresh();

    const NodeTableModel& m_model;
    bool m_compact = false;
};

}  // namespace swimscope::gui
