#include "gui/widgets/banner.h"

#include <QAction>
#include <QLabel>
#include <QMetaEnum>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QToolButton>
#include <utility>

#include "gui/models/common/text_format.h"
#include "gui/widgets/box_layout.h"
#include "gui/widgets/disabled_reason.h"
#include "gui/widgets/style/state_glyph.h"
#include "gui/widgets/style/zoom.h"
#include "gui/widgets/widget_events.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {
namespace {

/// Limits the height, because a message may quote a long error from a peer or a command.
constexpr qsizetype kMaxBannerTextLength = 500;
constexpr int kBannerDetailsHeight = 112;
constexpr int kBannerLineHeight = 24;
/// Allowance for the margins, the glyph and the dismiss button.
constexpr int kBannerFrameWidth = 100;

Glyph bannerGlyph(Banner::Severity severity) {
    switch (severity) {
        case Banner::Severity::Ok:
            return Glyph::Ok;
        case Banner::Severity::Warning:
            return Glyph::Warning;
        case Banner::Severity::Error:
            return Glyph::Error;
        default:
            return Glyph::Info;
    }
}

QString toBannerHtml(const QString& text) {
    const QString shown = text.size() > kMaxBannerTextLength
                              ? text.left(kMaxBannerTextLength) + QStringLiteral("…")
                              : text;
    return shown.toHtmlEscaped().replace(QLatin1Char('\n'), QLatin1String("<br>"));
}

QFont makeBannerTitleFont(QFont font) {
    font.setBold(true);
    return font;
}

/// Includes the gap before the text.
int measureBannerTitle(const QString& title, const QFont& font) {
    if (title.isEmpty()) {
        return 0;
    }
    return QFontMetrics(makeBannerTitleFont(font)).horizontalAdvance(title + QLatin1String("  "));
}

}  // namespace

Banner::Banner(const QString& objectName, QWidget* parent) : QFrame(parent) {
    setObjectName(objectName);
    m_glyph = new GlyphLabel(Glyph::Info, 16, this);
    m_text = makeParagraph(this, QStringLiteral("bannerText"));
    m_text->setTextFormat(Qt::RichText);
    m_text->setTextInteractionFlags(Qt::TextSelectableByMouse);
    m_text->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    m_text->setContentsMargins(0, 3, 0, 3);
    m_toggle = makeButton(this, QStringLiteral("bannerToggle"), "link");
    m_toggle->setAutoDefault(false);
    m_toggle->setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Fixed);
    m_details = makeWidget<QPlainTextEdit>(this, QStringLiteral("bannerDetails"));
    m_details->setFont(fontForRole(FontRole::Mono));
    m_details->setReadOnly(true);
    m_details->setTabChangesFocus(true);
    m_details->setAccessibleName(tr("Details"));
    setScaledHeight(*m_details, kBannerDetailsHeight);
    m_dismiss = makeIconButton(this, QStringLiteral("bannerDismiss"), QStringLiteral("close"));
    m_dismiss->setToolTip(tr("Dismiss"));
    m_dismiss->setAccessibleName(m_dismiss->toolTip());
    m_buttons = makeRowLayout(nullptr, {m_toggle}, {.spacing = 8});
    m_body = makeRowLayout(nullptr, {{m_text, 1}, m_buttons}, {.spacing = 4});
    m_body->setAlignment(m_buttons, Qt::AlignLeft);
    auto* glyphCell = makeColumnLayout(nullptr, {m_glyph, Stretch{}},
                                       {.margins = {0, (kBannerLineHeight - 16) / 2, 0, 0}});
    makeRowLayout(this,
                  {glyphCell,
                   {makeColumnLayout(nullptr, {m_body, m_details}, {.spacing = 6}), 1},
                   {m_dismiss, 0, Qt::AlignTop}},
                  {.margins = {12, 3, 12, 3}, .spacing = 10});
    connect(m_toggle, &QPushButton::clicked, this,
            [this] { setDetailsVisible(m_details->isHidden()); });
    connect(m_dismiss, &QToolButton::clicked, this, &QWidget::hide);
    onWidgetEvents(*m_text, {QEvent::Resize, QEvent::FontChange}, [this] { updateText(); });
    hide();
}

void Banner::setMessage(const Message& message) {
    if (message == m_message) {
        return;
    }
    const Message previous = std::exchange(m_message, message);
    const QString fullText = (message.title + QLatin1Char(' ') + message.text).trimmed();
    m_text->setAccessibleName(fullText);
    setAccessibleName(fullText);
    const char* severity = QMetaEnum::fromType<Severity>().valueToKey(int(message.severity));
    setStyleProperty(*this, "severity", QLatin1String(severity));
    setStyleProperty(*m_text, "bannerText", QLatin1String(severity));
    m_glyph->setGlyph(bannerGlyph(message.severity));
    m_glyph->setVisible(message.severity != Severity::Replay);
    m_dismiss->setVisible(message.isDismissible);
    const bool isTruncated = qMax(message.title.size(), message.text.size()) > kMaxBannerTextLength;
    const QString details =
        isTruncated ? fullText + QLatin1Char('\n') + message.details : message.details;
    m_details->setPlainText(details);
    m_toggle->setVisible(!details.isEmpty() && !isSingleLine());
    updateText();
    if (message.title != previous.title || message.text != previous.text) {
        setDetailsVisible(false);
        setVisible(!fullText.isEmpty());
    }
    arrangeButtons();
    Q_EMIT messageChanged();
}

void Banner::updateText() {
    QString title = m_message.title;
    QString text = m_message.text;
    if (isSingleLine()) {
        const QFont font = m_text->font();
        const int rest = m_text->width() - measureBannerTitle(title, font);
        title = QFontMetrics(makeBannerTitleFont(font))
                    .elidedText(title.simplified(), Qt::ElideRight, m_text->width());
        text = QFontMetrics(font).elidedText(text.simplified(), Qt::ElideRight, qMax(0, rest));
    }
    QString html = toBannerHtml(text);
    if (!title.isEmpty()) {
        html.prepend(QStringLiteral("<b>%1</b>&nbsp; ").arg(toBannerHtml(title)));
    }
    m_text->setText(html);
    m_text->setToolTip(isSingleLine() ? TextFormat::toolTip(accessibleName()) : QString());
}

void Banner::setSingleLine(bool singleLine) {
    if (singleLine == isSingleLine()) {
        return;
    }
    m_text->setWordWrap(!singleLine);
    m_toggle->setVisible(!singleLine && !m_details->document()->isEmpty());
    setDetailsVisible(false);
    updateText();
    arrangeButtons();
}

bool Banner::isSingleLine() const {
    return !m_text->wordWrap();
}

int Banner::controlsWidth() const {
    return m_buttons->sizeHint().width() + scaled(kBannerFrameWidth);
}

int Banner::textWidth() const {
    return measureBannerTitle(m_message.title, m_text->font()) +
           m_text->fontMetrics().horizontalAdvance(m_message.text);
}

bool Banner::fitsOnLine(int lineWidth) const {
    return m_details->document()->isEmpty() && textWidth() + controlsWidth() <= lineWidth;
}

void Banner::addWidget(QWidget* widget) {
    m_buttons->insertWidget(m_buttons->indexOf(m_toggle), widget, 0, Qt::AlignVCenter);
    setTabOrderFromLayout(*this);
}

QAction* Banner::addButton(const char* name, const QString& text) {
    auto* action = new QAction(text, this);
    auto* button = makeWidget<QToolButton>(this, QLatin1String(name) + QStringLiteral("Button"));
    button->setProperty("kind", QStringLiteral("outlined"));
    button->setFocusPolicy(Qt::TabFocus);
    bindButton(*button, *action);
    addWidget(button);
    connect(action, &QAction::changed, button, [this, action, button] {
        button->setVisible(action->isVisible());
        arrangeButtons();
    });
    return action;
}

void Banner::resizeEvent(QResizeEvent*) {
    arrangeButtons();
}

void Banner::setDetailsVisible(bool visible) {
    m_details->setVisible(visible);
    m_toggle->setText(visible ? tr("Hide details") : tr("Show details"));
}

void Banner::arrangeButtons() {
    m_buttons->invalidate();
    const int buttonsWidth = m_buttons->sizeHint().width();
    const bool wraps = !isSingleLine() && textWidth() + controlsWidth() > width();
    const bool isStacked = wraps && 3 * buttonsWidth > width();
    m_body->setDirection(isStacked ? QBoxLayout::TopToBottom : QBoxLayout::LeftToRight);
}

}  // namespace swimscope::gui

#include "moc_banner.cpp"
