#pragma once

#include <QAbstractButton>

#include "gui/models/status/cluster_headline.h"

class QPushButton;

namespace swimscope::gui {

class FindingsModel;

/// One-sentence cluster summary, shown on every page below the tool bar. The glyph and
/// background show the severity, and the text is followed by the start time and a link to the most
/// relevant page. Clicking the bar requests that page. A button acknowledges the finding that
/// the summary names. The bar wraps to a second line if needed and is hidden unless
/// ClusterHeadline::isProblem() is true.
class HeadlineBar final : public QAbstractButton {
    Q_OBJECT

public:
    explicit HeadlineBar(const FindingsModel& model, QWidget* parent = nullptr);
    QSize sizeHint() const override;
    /// Returns the lines of the summary as painted. Text that does not fit is elided.
    QStringList elidedLines() const;
    /// Disables the Acknowledge button with `reason` as its tooltip. An empty string enables it.
    void setAcknowledgeDisabledReason(const QString& reason);

Q_SIGNALS:
    void acknowledgeRequested(const std::string& findingId, bool acknowledged);

protected:
    void paintEvent(QPaintEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    void refresh();
    void fitHeight();
    void placeAcknowledgeButton();
    /// Returns the area for the summary text, between the glyph and the items on the right.
    QRect textRect() const;
    QString targetPageName() const;
    /// Returns the width of the page link at the right edge.
    int pageLinkWidth() const;

    const FindingsModel& m_model;
    QPushButton* m_acknowledge;
};

}  // namespace swimscope::gui
