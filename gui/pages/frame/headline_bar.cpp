#include "gui/pages/frame/headline_bar.h"

#include <QPainter>
#include <QPushButton>
#include <QTextLayout>

#include "gui/models/common/text_format.h"
#include "gui/models/status/findings_model.h"
#include "gui/pages/row_menu.h"
#include "gui/widgets/style/icons.h"
#include "gui/widgets/style/severity_glyph.h"
#include "gui/widgets/style/theme.h"
#include "gui/widgets/style/type_scale.h"
#include "gui/widgets/style/zoom.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {
namespace {

constexpr int kHeadlineHeight = 32;
constexpr int kHeadlineMarkLeft = 20;
constexpr int kHeadlineMark = 16;
constexpr int kHeadlineTextLeft = 46;
constexpr int kHeadlineRight = 12;
constexpr int kHeadlineGap = 16;

using diagnosis::Health;
using Target = diagnosis::Headline::Page;

struct HeadlineColors {
    QColor background;
    QColor text;
    QColor secondaryText;
};

/// Returns the colors for a status. Only the critical status has a saturated background.
HeadlineColors headlineColors(const ClusterHeadline& headline) {
    const Theme& t = theme();
    if (headline.isAcknowledged()) {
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

QFont headlineFont(Health health) {
    if (health == Health::Critical) {
        return fontForRole(FontRole::Heading);
    }
    return fontForRole(FontRole::BodyStrong);
}

QString targetIconName(Target target) {
    switch (target) {
        case Target::MemberViews:
            return QStringLiteral("member-views");
        case Target::Connectivity:
            return QStringLiteral("connectivity");
        case Target::Findings:
        case Target::Checks:
            return QStringLiteral("findings");
        case Target::Nodes:
            break;
    }
    return QStringLiteral("nodes");
}

}  // namespace

HeadlineBar::HeadlineBar(const FindingsModel& model, QWidget* parent)
    : QAbstractButton(parent), m_model(model) {
    setObjectName(QStringLiteral("headlineBar"));
    setFocusPolicy(Qt::TabFocus);
    setAttribute(Qt::WA_Hover);
    setCursor(Qt::PointingHandCursor);
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
    m_acknowledge = makeButton(this, QStringLiteral("headlineAcknowledge"), "link");
    m_acknowledge->hide();
    connect(m_acknowledge, &QPushButton::clicked, this, [this] {
        const Acknowledgment current = m_model.headline().acknowledgment();
        if (current.findingId) {
            Q_EMIT acknowledgeRequested(std::string(*current.findingId), !current.isSet);
        }
    });
    connect(&model, &FindingsModel::statusUpdated, this, &HeadlineBar::refresh);
    connect(&Zoom::instance(), &Zoom::changed, this, &HeadlineBar::fitHeight);
    refresh();
}

QSize HeadlineBar::sizeHint() const {
    return {600, scaled(kHeadlineHeight)};
}

QString HeadlineBar::targetPageName() const {
    switch (m_model.headline().targetPage()) {
        case Target::MemberViews:
            return tr("Member views");
        case Target::Connectivity:
            return tr("Connectivity");
        case Target::Findings:
            return tr("Findings");
        case Target::Checks:
            return tr("Checks");
        case Target::Nodes:
            break;
    }
    return tr("Nodes");
}

void HeadlineBar::refresh() {
    const ClusterHeadline& headline = m_model.headline();
    const QString fullText =
        QStringList{headline.text(), headline.timeText()}.join(QLatin1Char(' '));
    setVisible(headline.isProblem());
    // A headline without an alarm already starts with its status.
    const QString labeled =
        fullText.startsWith(headline.healthLabel())
            ? fullText.trimmed()
            : tr("%1: %2", "severity, headline").arg(headline.healthLabel(), fullText.trimmed());
    setAccessibleName(headline.isAvailable() ? labeled : tr("No cluster data yet"));
    setAccessibleDescription(tr("Open the %1 page").arg(targetPageName()));
    setToolTip(
        TextFormat::toolTip(fullText.trimmed() + QLatin1Char('\n') + accessibleDescription()));
    setStyleProperty(*m_acknowledge, "onDanger",
                     headline.health() == Health::Critical && !headline.isAcknowledged());
    placeAcknowledgeButton();
    fitHeight();
    update();
}

void HeadlineBar::setAcknowledgeDisabledReason(const QString& reason) {
    setDisabledReason(*m_acknowledge, reason);
    placeAcknowledgeButton();
}

void HeadlineBar::placeAcknowledgeButton() {
    RowMenu::updateAcknowledgeButton(*m_acknowledge, m_model.headline().acknowledgment());
    const QSize size = m_acknowledge->sizeHint();
    m_acknowledge->setGeometry(width() - pageLinkWidth() - size.width(),
                               (scaled(kHeadlineHeight) - size.height()) / 2, size.width(),
                               size.height());
}

int HeadlineBar::pageLinkWidth() const {
    return kHeadlineRight +
           QFontMetrics(fontForRole(FontRole::Body)).horizontalAdvance(targetPageName()) + 6 +
           kHeadlineMark + kHeadlineGap;
}

QRect HeadlineBar::textRect() const {
    const QFontMetrics body(fontForRole(FontRole::Body));
    const QString when = m_model.headline().timeText();
    const int right = pageLinkWidth() +
                      (m_acknowledge->isHidden() ? 0 : m_acknowledge->width() + kHeadlineGap) +
                      (when.isEmpty() ? 0 : body.horizontalAdvance(when) + kHeadlineGap);
    return rect().adjusted(kHeadlineTextLeft, 0, -right, 0);
}

QStringList HeadlineBar::elidedLines() const {
    const ClusterHeadline& headline = m_model.headline();
    const QFont font = headlineFont(headline.health());
    const QFontMetrics metrics(font);
    const int available = qMax(40, textRect().width());
    const QString text = headline.text();
    if (metrics.horizontalAdvance(text) <= available) {
        return {text};
    }
    QTextLayout layout(text, font);
    layout.beginLayout();
    QTextLine first = layout.createLine();
    first.setLineWidth(available);
    const int cut = first.textLength();
    layout.endLayout();
    return {text.left(cut).trimmed(), elideText(text.mid(cut), font, available)};
}

void HeadlineBar::fitHeight() {
    const int more =
        elidedLines().size() > 1 ? QFontMetrics(fontForRole(FontRole::Body)).height() : 0;
    setFixedHeight(scaled(kHeadlineHeight) + more);
}

void HeadlineBar::paintEvent(QPaintEvent*) {
    const ClusterHeadline& headline = m_model.headline();
    const HeadlineColors colors = headlineColors(headline);
    QPainter painter(this);
    painter.fillRect(rect(), colors.background);
    const bool isCritical = headline.health() == Health::Critical && !headline.isAcknowledged();
    const QRectF mark(kHeadlineMarkLeft, (scaled(kHeadlineHeight) - kHeadlineMark) / 2.0,
                      kHeadlineMark, kHeadlineMark);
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
    paintGlyph(painter, mark,
               headline.isAlarm() ? severityGlyph(headline.health()) : Glyph::Notice);

    const QStringList textLines = elidedLines();
    const QFontMetrics metrics(headlineFont(headline.health()));
    const QRect available = textRect();
    const int top = (height() - metrics.height() * static_cast<int>(textLines.size())) / 2;
    painter.setFont(headlineFont(headline.health()));
    painter.setPen(colors.text);
    int widest = 0;
    for (int i = 0; i < textLines.size(); ++i) {
        const QRect line(available.left(), top + i * metrics.height(), available.width(),
                         metrics.height());
        painter.drawText(line, Qt::AlignLeft | Qt::AlignVCenter | Qt::TextSingleLine, textLines[i]);
        widest = qMax(widest, metrics.horizontalAdvance(textLines[i]));
    }
    const QFont body = fontForRole(FontRole::Body);
    painter.setFont(body);
    painter.setPen(colors.secondaryText);
    painter.drawText(QRect(available.left() + widest + 12, top, width(), metrics.height()),
                     Qt::AlignLeft | Qt::AlignVCenter, headline.timeText());

    const int nameWidth = QFontMetrics(body).horizontalAdvance(targetPageName());
    const QRect target(width() - kHeadlineRight - nameWidth, 0, nameWidth, scaled(kHeadlineHeight));
    const QColor link =
        !isCritical && (underMouse() || hasFocus()) ? theme().link : colors.secondaryText;
    painter.setPen(link);
    painter.drawText(target, Qt::AlignVCenter | Qt::AlignLeft, targetPageName());
    painter.drawPixmap(target.left() - kHeadlineMark - 6, (target.height() - kHeadlineMark) / 2,
                       iconPixmap(targetIconName(headline.targetPage()), link, kHeadlineMark,
                                  devicePixelRatioF()));
    if (hasFocus()) {
        painter.setPen(QPen(isCritical ? colors.text : theme().focus, 2));
        painter.drawRect(rect().adjusted(1, 1, -1, -1));
    }
}

void HeadlineBar::resizeEvent(QResizeEvent* event) {
    QAbstractButton::resizeEvent(event);
    placeAcknowledgeButton();
    fitHeight();
}

}  // namespace swimscope::gui

#include "moc_headline_bar.cpp"
