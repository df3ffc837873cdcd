#pragma once

#include <QList>
#include <QWidget>
#include <vector>

#include "engine/sim/frame/lab_frame.h"

class QLabel;
class QToolButton;

namespace swimscope::gui {

class RefreshThrottle;
class LabModel;
class RuleGlyph;

/// Lists the recent protocol decisions of the viewpoint node (the node whose member list is
/// displayed). If a node is selected, only decisions that involve that node are listed. The newest
/// is shown as a headline. Updates pause while the mouse is over the list.
class DecisionList final : public QWidget {
    Q_OBJECT

public:
    static constexpr int kRows = 12;

    explicit DecisionList(LabModel& model, QWidget* parent = nullptr);
    /// Returns the displayed entries, one per line, for the clipboard.
    QString text() const;

protected:
    void enterEvent(QEnterEvent* event) override;
    void leaveEvent(QEvent* event) override;

private:
    struct Row {
        QWidget* line;
        QLabel* time;
        RuleGlyph* glyph;
        QLabel* description;
    };

    QWidget* makeHeader();
    QWidget* makeDecisionRows();
    Row makeRow(int row);
    /// Returns the matching decisions, newest first: one for the headline and up to kRows for the
    /// list.
    std::vector<const sim::LabDecision*> recentDecisions() const;
    bool matchesSelection(const sim::LabDecision& step) const;
    void refresh();
    void showHeadline(const sim::LabDecision* newest);
    QString placeholderText() const;
    void copyToClipboard() const;

    LabModel& m_model;
    RefreshThrottle* m_throttle;
    QLabel* m_title;
    QLabel* m_timeLabel;
    QToolButton* m_copy;
    QWidget* m_scroll;
    QLabel* m_headline;
    QList<Row> m_rows;
    QString m_text;
};

}  // namespace swimscope::gui
