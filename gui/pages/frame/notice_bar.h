#pragma once

#include <QCoreApplication>
#include <QFrame>
#include <QList>
#include <optional>

class QToolButton;

namespace swimscope::gui {

class Banner;

/// A row of constant height for the headline and the banners, so that neither moves the page.
///
/// The newest banner shares the row with the headline, as one line with its buttons. If that line
/// omits anything, a button expands all banners on top of the page. They start expanded while the
/// headline is hidden, because they then explain why the page has no current data.
class NoticeBar final : public QFrame {
    Q_DECLARE_TR_FUNCTIONS(NoticeBar)

public:
    /// Takes ownership of `headline`. The caller places the bar above `page`, in the same window.
    NoticeBar(QWidget* headline, QWidget& page);
    /// Creates a banner, which the window owns.
    Banner* addBanner(const QString& objectName);

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    void moveToFront(Banner* banner);
    void arrange();
    /// Returns the width of the collapsed `banner` in pixels.
    int findLineWidth(const Banner& banner) const;
    void updateToggle(Banner& newest, bool isExpanded);

    QWidget* m_headline;
    const QWidget& m_page;
    /// Contains the banners. It is a child of the window, so that it can extend beyond the row.
    QWidget* m_panel;
    QToolButton* m_toggle;
    /// The banners that have a message and are not dismissed, newest first.
    QList<Banner*> m_active;
    /// The user's choice, which lasts until no banner is active.
    std::optional<bool> m_wantsExpansion;
};

}  // namespace swimscope::gui
