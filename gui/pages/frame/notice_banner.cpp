#include "gui/pages/frame/notice_banner.h"

#include <QLabel>
#include <QToolButton>

#include "gui/models/status/session_status.h"
#include "gui/widgets/style/state_glyph.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {

NoticeBanner::NoticeBanner(const SessionStatus& status, QWidget* parent)
    : QFrame(parent), m_status(status) {
    setObjectName(QStringLiteral("noticeBanner"));
    m_glyph = new GlyphLabel(Glyph::Warning, 16, this);
    m_text = makeParagraph(this, QStringLiteral("noticeText"));
    m_text->setTextInteractionFlags(Qt::TextSelectableByMouse);
    m_dismiss = makeIconButton(this, QStringLiteral("noticeDismiss"), QStringLiteral("close"));
    makeRowLayout(this, {m_glyph, {m_text, 1}, m_dismiss},
                  {.margins = {12, 6, 8, 6}, .spacing = 8});
    connect(m_dismiss, &QToolButton::clicked, this, [this] {
        m_dismissed = m_status.notices().text();
        refresh();
    });
    connect(&status, &SessionStatus::changed, this, &NoticeBanner::refresh);
    refresh();
}

void NoticeBanner::refresh() {
    const QString text = m_status.notices().text();
    const bool isError = m_status.notices().isError();
    m_text->setText(text);
    m_glyph->setGlyph(isError ? Glyph::Error : Glyph::Warning);
    setStyleProperty(*this, "banner",
                     isError ? QStringLiteral("error") : QStringLiteral("warning"));
    m_text->setAccessibleName(text.isEmpty() ? tr("Notice") : text);
    m_dismiss->setToolTip(tr("Dismiss"));
    m_dismiss->setAccessibleName(tr("Dismiss this notice"));
    setAccessibleName(tr("Notice"));
    if (text.isEmpty()) {
        m_dismissed.clear();
    }
    // Hide a warning while the failure banner above explains the same problem in more detail.
    const bool coveredByFailure = m_status.notices().failure() != nullptr && !isError;
    setVisible(!text.isEmpty() && text != m_dismissed && !coveredByFailure);
}

}  // namespace swimscope::gui

#include "moc_notice_banner.cpp"
