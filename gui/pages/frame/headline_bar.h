#pragma once

#include <QAbstractButton>

#include "gui/models/status/cluster_headline.h"

class QPushButton;

namespace swimscope::gui {

class FindingsModel;

/// One-sentence cluster summary, shown on every page below the tool bar. The glyph and
/// background show the severity, and the text is followed by the start time and a link to the most
/// relevant page. Clicking the bar requests that page. A button acknowledges the incident that
/// the summary names. A narrow bar omits the link, then the time, and then elides the summary.
class HeadlineBar final : public QAbstractButton {
    Q_OBJECT

public:
    explicit HeadlineBar(const FindingsModel& model, QWidget* parent = nullptr);
    /// Disables the Acknowledge button with `reason` as its tooltip. An empty string enables it.
    void setAcknowledgeDisabledReason(const QString& reason);

Q_SIGNALS:
    void acknowledgeRequested(const std::string& findingId, bool acknowledged);

protected:
    void paintEvent(QPaintEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    void refresh();
    void placeAcknowledgeButton();
    /// Returns the area for the summary and the time, between the glyph and the items on the right.
    QRect textRect() const;
    /// Returns the width that the summary and the time need.
    int textWidth() const;
    int acknowledgeWidth() const;
    void paintPageLink(QPainter& painter, const QColor& color) const;
    QString targetPageName() const;
    /// Returns the width of the page link at the right edge, or 0 if it does not fit.
    int pageLinkWidth() const;

    const FindingsModel& m_model;
    QPushButton* m_acknowledge;
};

}  // namespace swimscope::gui
