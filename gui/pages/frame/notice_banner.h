#pragma once

#include <QFrame>
#include <QLabel>

class QToolButton;

namespace swimscope::gui {

class GlyphLabel;
class SessionStatus;

/// Banner above the page for a persistent session condition, such as an unresponsive seed or a
/// questionable address. Once dismissed, it stays hidden until the notice changes.
class NoticeBanner final : public QFrame {
    Q_OBJECT

public:
    explicit NoticeBanner(const SessionStatus& status, QWidget* parent = nullptr);

private:
    void refresh();

    const SessionStatus& m_status;
    GlyphLabel* m_glyph;
    QLabel* m_text;
    QToolButton* m_dismiss;
    QString m_dismissed;
};

}  // namespace swimscope::gui
