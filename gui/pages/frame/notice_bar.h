#pragma once

#include <QCoreApplication>
#include <QFrame>
#include <QList>
#include <optional>
#include <string>

class QToolButton;

namespace swimscope::gui {

class Banner;
class FindingsModel;

/// A row that shows the headline or the most urgent banner, whichever is more
/// urgent or, if both are equally urgent, newer. Only the replay marker shares the row with the
/// headline.
///
/// If the row omits anything, a button expands all banners. The bar then grows, so that it covers
/// no control. The banners start expanded while the headline is hidden, because they then explain
/// why the page has no current data. A dismissible banner never takes the row from an alarm. It
/// starts expanded below the headline instead.
class NoticeBar final : public QFrame {
    Q_DECLARE_TR_FUNCTIONS(NoticeBar)

public:
    /// Takes ownership of `headline`, which displays `findings`. The caller places the bar in
    /// `host`.
    NoticeBar(QWidget* headline, const FindingsModel& findings, QWidget& host);

    /// Creates a banner, which the bar owns.
    Banner* addBanner(const QString& objectName);
    /// By default an empty bar keeps its row, so that a notice does not move the page.
    void setKeepsEmptyRow(bool keepsRow);

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    void moveToFront(QWidget* item);
    void followAlarm(const FindingsModel& findings);
    /// Returns the items of m_active that are not hidden, the most urgent first.
    QList<QWidget*> listByUrgency() const;
    /// Returns true if the most urgent item is a dismissible banner during an alarm.
    bool wouldHideAlarm() const;
    bool startsExpanded() const;
    void arrange();
    /// Returns the width of the collapsed `banner` in pixels.
    int findLineWidth(const Banner& banner) const;
    /// Moves the toggle into `banner`, or to the end of the row for null.
    void updateToggle(Banner* banner, qsizetype hiddenCount, bool isExpanded);

    QWidget* m_headline;
    /// Contains the headline, which controls its own visibility.
    QWidget* m_headlineArea;
    /// Contains the banners.
    QWidget* m_panel;
    QToolButton* m_toggle;
    /// The banners that have a message, and the headline during an alarm, newest first.
    QList<QWidget*> m_active;
    /// The finding of the headline's alarm, unless the alarm is acknowledged.
    std::optional<std::string> m_alarmId;
    /// The user's choice, which lasts until no banner is active.
    std::optional<bool> m_wantsExpansion;
    bool m_keepsEmptyRow = true;
};

}  // namespace swimscope::gui
