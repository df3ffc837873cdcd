#pragma once

#include <QAbstractButton>

#include "gui/models/status/cluster_headline.h"

class QPushButton;

namespace swimscope::gui {

class FindingsModel;

/// One-sentence cluster summary. The glyph and the background show the severity. A click on the bar
/// requests the details, and a button acknowledges the incident that the summary names. A narrow
/// bar omits the link, then the time, and then elides the summary.
class HeadlineBar final : public QAbstractButton {
    Q_OBJECT

public:
    explicit HeadlineBar(const FindingsModel& model, QWidget* parent = nullptr);
    /// Hides the Acknowledge button if `canAcknowledge` is false, as in a read-only session.
    void setCanAcknowledge(bool canAcknowledge);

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
    /// Returns the width of the Show link at the right edge, or 0 if it does not fit.
    int linkWidth() const;

    const FindingsModel& m_model;
    QPushButton* m_acknowledge;
};

}  // namespace swimscope::gui
