#pragma once

#include <QList>
#include <QWidget>
#include <memory>
#include <vector>

#include "engine/sim/frame/lab_frame.h"

class QLabel;
class QToolButton;

namespace swimscope::gui {

class RefreshThrottle;
class LabModel;
class RuleGlyph;

/// Why the viewpoint did what it did last, about the selected node or about anybody: the newest
/// step as a headline, those before it below, newest first. Stands still while the pointer is over
/// it.
class DecisionList final : public QWidget {
    Q_OBJECT

public:
    static constexpr int kRows = 12;

    explicit DecisionList(LabModel& model, QWidget* parent = nullptr);
    /// What is shown, a line each, for the clipboard.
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
    QWidget* makeStepList();
    Row makeRow(int row);
    /// Newest first, at most one more than there are rows.
    std::vector<const sim::LabDecision*> recentSteps() const;
    bool matchesSelection(const sim::LabDecision& step) const;
    void refresh();
    void showHeadline(const sim::LabDecision* newest);
    QString placeholderText() const;
    void copyToClipboard() const;
    void retranslate();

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
