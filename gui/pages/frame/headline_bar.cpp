#include "gui/pages/frame/headline_bar.h"

#include <QPainter>
#include <QPushButton>

#include "gui/models/common/text_format.h"
#include "gui/models/status/findings_model.h"
#include "gui/pages/row_menu.h"
#include "gui/widgets/style/severity_glyph.h"
#include "gui/widgets/style/theme.h"
#include "gui/widgets/style/type_scale.h"
#include "gui/widgets/style/zoom.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {
namespace {

constexpr int kHeadlineMarkLeft = 12;
constexpr int kHeadlineMark = 16;
constexpr int kHeadlineTextLeft = 38;
constexpr int kHeadlineRight = 12;
constexpr int kHeadlineGap = 16;
/// In a narrower bar, the button would displace the summary. The inspector also has the button.
constexpr int kMinWidthForAcknowledge = 420;

using diagnosis::Health;

struct HeadlineColors {
    QColor background;
    QColor text;
    QColor secondaryText;
};

/// Returns the colors for a status. Only the critical status has a saturated background.
HeadlineColors headlineColors(const ClusterHeadline& headline) {
    const Theme& t = theme();
    if (headline.health() == Health::Healthy && !headline.isProblem() && !headline.hasEnded()) {
        return {t.okTint, t.text, t.text2};
    }
    if (headline.isAcknowledged() || !headline.isProblem()) {
        return {t.window, t.text, t.text2};
    }
    switch (headline.health()) {
        case Health::Critical:
            return {t.danger, t.onAccent, t.onAccent};
        case Health::Warning:
            return {t.warningTint, t.text, t.text2};
        default:
            return {t.infoTint, t.text, t.text2};
    }
}

QFont headlineFont(const ClusterHeadline& headline) {
    return fontForRole(headline.isProblem() ? FontRole::Heading : FontRole::Body);
}

Glyph headlineGlyph(const ClusterHeadline& headline) {
    const bool isInDoubt = headline.isProblem() || headline.hasEnded();
    return isInDoubt && !headline.isAlarm() ? Glyph::Notice : severityGlyph(headline.health());
}

}  // namespace

HeadlineBar::HeadlineBar(const FindingsModel& model, QWidget* parent)
    : QAbstractButton(parent), m_model(model) {
    setObjectName(QStringLiteral("headlineBar"));
    setFocusPolicy(Qt::TabFocus);
    setCursor(Qt::PointingHandCursor);
    m_acknowledge = makeButton(this, QStringLiteral("headlineAcknowledge"), "link");
    m_acknowledge->hide();
    connect(m_acknowledge, &QPushButton::clicked, this, [this] {
        const Acknowledgment current = m_model.headline().acknowledgment();
        if (current.findingId) {
            Q_EMIT acknowledgeRequested(std::string(*current.findingId), !current.isSet);
        }
    });
    connect(&model, &FindingsModel::statusUpdated, this, &HeadlineBar::refresh);
    connect(&Zoom::instance(), &Zoom::changed, this, &HeadlineBar::refresh);
    refresh();
}

void HeadlineBar::refresh() {
    const ClusterHeadline& headline = m_model.headline();
    const QString fullText =
        QStringList{headline.text(), headline.timeText()}.join(QLatin1Char(' '));
    // A headline without an alarm already starts with its status.
    const QString labeled =
        fullText.startsWith(headline.healthLabel())
            ? fullText.trimmed()
            : tr("%1: %2", "severity, headline").arg(headline.healthLabel(), fullText.trimmed());
    setAccessibleName(headline.isAvailable() ? labeled : tr("No cluster data yet"));
    setAccessibleDescription(tr("Show the details in the inspector"));
    setToolTip(
        TextFormat::toolTip(fullText.trimmed() + QLatin1Char('\n') + accessibleDescription()));
    setStyleProperty(*m_acknowledge, "onDanger",
                     headline.health() == Health::Critical && !headline.isAcknowledged());
    placeAcknowledgeButton();
    update();
}

void HeadlineBar::setCanAcknowledge(bool canAcknowledge) {
    if (m_acknowledge->isEnabledTo(this) == canAcknowledge) {
        return;
    }
    m_acknowledge->setEnabled(canAcknowledge);
    placeAcknowledgeButton();
    updateGeometry();
    update();
}

void HeadlineBar::placeAcknowledgeButton() {
    RowMenu::updateAcknowledgeButton(*m_acknowledge, m_model.headline().acknowledgment());
    if (!m_acknowledge->isEnabledTo(this) || width() < scaled(kMinWidthForAcknowledge)) {
        m_acknowledge->hide();
    }
    const QSize size = m_acknowledge->sizeHint();
    m_acknowledge->setGeometry(width() - kHeadlineRight - linkWidth() - size.width(),
                               (height() - size.height()) / 2, size.width(), size.height());
}

int HeadlineBar::acknowledgeWidth() const {
    return m_acknowledge->isHidden() ? 0 : m_acknowledge->sizeHint().width() + kHeadlineGap;
}

int HeadlineBar::textWidth() const {
    const ClusterHeadline& headline = m_model.headline();
    return QFontMetrics(headlineFont(headline)).horizontalAdvance(headline.text()) + kHeadlineGap +
           QFontMetrics(fontForRole(FontRole::Body)).horizontalAdvance(headline.timeText());
}

int HeadlineBar::linkWidth() const {
    const int link =
        QFontMetrics(fontForRole(FontRole::Body)).horizontalAdvance(tr("Show")) + kHeadlineGap;
    const int rest = kHeadlineTextLeft + textWidth() + acknowledgeWidth() + kHeadlineRight;
    return m_model.headline().isProblem() && rest + link <= width() ? link : 0;
}

QRect HeadlineBar::textRect() const {
    return rect().adjusted(kHeadlineTextLeft, 0,
                           -(acknowledgeWidth() + linkWidth() + kHeadlineRight), 0);
}

void HeadlineBar::paintEvent(QPaintEvent*) {
    const ClusterHeadline& headline = m_model.headline();
    const HeadlineColors colors = headlineColors(headline);
    QPainter painter(this);
    painter.fillRect(rect(), colors.background);
    const bool isCritical = headline.health() == Health::Critical && !headline.isAcknowledged();
    const QRectF mark(kHeadlineMarkLeft, (height() - kHeadlineMark) / 2.0, kHeadlineMark,
                      kHeadlineMark);
    if (isCritical) {
        // The red glyph needs a contrasting background.
        painter.setRenderHint(QPainter::Antialiasing);
        painter.setPen(Qt::NoPen);
        painter.setBrush(colors.text);
        painter.drawEllipse(mark.adjusted(-2, -2, 2, 2));
        painter.setBrush(Qt::NoBrush);
    } else {
        painter.fillRect(QRect(0, height() - 1, width(), 1), theme().border);
    }
    paintGlyph(painter, mark, headlineGlyph(headline));

    QRect area = textRect();
    painter.setFont(headlineFont(headline));
    painter.setPen(colors.text);
    painter.drawText(area, Qt::AlignVCenter | Qt::TextSingleLine,
                     elideText(headline.text(), painter.font(), area.width()));
    painter.setFont(fontForRole(FontRole::Body));
    if (textWidth() <= area.width()) {
        area.setWidth(textWidth());
        painter.setPen(colors.secondaryText);
        painter.drawText(area, Qt::AlignVCenter | Qt::AlignRight, headline.timeText());
    }
    if (linkWidth() > 0) {
        painter.setPen(isCritical ? colors.text : theme().link);
        painter.drawText(rect().adjusted(0, 0, -kHeadlineRight, 0),
                         Qt::AlignVCenter | Qt::AlignRight, tr("Show"));
    }
    if (hasFocus()) {
        painter.setPen(QPen(isCritical ? colors.text : theme().focus, 2));
        painter.drawRect(rect().adjusted(1, 1, -1, -1));
    }
}

void HeadlineBar::resizeEvent(QResizeEvent* event) {
    QAbstractButton::resizeEvent(event);
    placeAcknowledgeButton();
}

}  // namespace swimscope::gui

#include "moc_headline_bar.cpp"
