#include "gui/views/headline_bar.h"

#include <QPainter>
#include <QPushButton>
#include <QTextLayout>

#include "gui/models/findings_model.h"
#include "gui/models/text_format.h"
#include "gui/views/icons.h"
#include "gui/views/row_menu.h"
#include "gui/views/severity_mark.h"
#include "gui/views/theme.h"
#include "gui/views/type_scale.h"
#include "gui/views/widget_kit.h"
#include "gui/views/zoom.h"

namespace swimscope::gui {
namespace {

constexpr int kHeadlineHeight = 32;
constexpr int kHeadlineEdge = 6;
constexpr int kHeadlineMarkLeft = 20;
constexpr int kHeadlineMark = 16;
constexpr int kSentenceLeft = 46;
constexpr int kHeadlineRight = 12;
constexpr int kHeadlineGap = 16;

using Level = ClusterHeadline::Level;
using Place = diagnosis::Headline::Place;

struct Look {
    QColor ground;
    QColor edge;
    QColor ink;
};

/// Health is quiet; only what is wrong has a ground of its own.
Look lookOf(Level level) {
    const Theme& t = theme();
    switch (level) {
        case Level::Critical:
            return {t.errorB, t.danger, t.text};
        case Level::Warning:
            return {t.warnB, t.warnF, t.text};
        case Level::Note:
            return {t.window, t.info, t.text};
        case Level::Healthy:
        case Level::Unknown:
            break;
    }
    return {t.window, t.window, t.text2};
}

QFont fontOf(Level level) {
    return typeFont(level == Level::Healthy ? TypeRole::Body : TypeRole::BodyStrong);
}

QString iconOf(Place place) {
    switch (place) {
        case Place::Beliefs:
            return QStringLiteral("beliefs");
        case Place::Links:
            return QStringLiteral("links");
        case Place::Findings:
            return QStringLiteral("findings");
        case Place::Nodes:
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
        const DeadNodes dead = m_model.headline().deadNodes();
        Q_EMIT acknowledgeRequested(dead.names, !dead.acknowledged);
    });
    connect(&model, &FindingsModel::concluded, this, &HeadlineBar::refresh);
    connect(&Zoom::instance(), &Zoom::changed, this, &HeadlineBar::fitHeight);
    followLanguage(*this, [this] { refresh(); });
}

QSize HeadlineBar::sizeHint() const {
    return {600, scaled(kHeadlineHeight)};
}

QString HeadlineBar::placeWord() const {
    switch (m_model.headline().place()) {
        case Place::Beliefs:
            return tr("Beliefs");
        case Place::Links:
            return tr("Links");
        case Place::Findings:
            return tr("Findings");
        case Place::Nodes:
            break;
    }
    return tr("Nodes");
}

void HeadlineBar::refresh() {
    const ClusterHeadline& headline = m_model.headline();
    const QString said = QStringList{headline.text(), headline.when()}.join(QLatin1Char(' '));
    setVisible(headline.isKnown());
    setAccessibleName(
        headline.isKnown()
            ? tr("%1: %2", "how grave, what").arg(headline.levelWord(), said.trimmed())
            : tr("Nothing is known of the cluster yet"));
    setAccessibleDescription(tr("Press to see it in %1").arg(placeWord()));
    setToolTip(TextFormat::toolTip(said.trimmed() + QLatin1Char('\n') + accessibleDescription()));
    placeAcknowledgeButton();
    fitHeight();
    update();
}

void HeadlineBar::placeAcknowledgeButton() {
    RowMenu::updateAcknowledgeButton(*m_acknowledge, m_model.headline().deadNodes());
    const QSize size = m_acknowledge->sizeHint();
    m_acknowledge->setGeometry(width() - placeRoom() - size.width(),
                               (scaled(kHeadlineHeight) - size.height()) / 2, size.width(),
                               size.height());
}

int HeadlineBar::placeRoom() const {
    return kHeadlineRight + QFontMetrics(typeFont(TypeRole::Body)).horizontalAdvance(placeWord()) +
           6 + kHeadlineMark + kHeadlineGap;
}

QRect HeadlineBar::textLimit() const {
    const QFontMetrics body(typeFont(TypeRole::Body));
    const QString when = m_model.headline().when();
    const int right = placeRoom() +
                      (m_acknowledge->isHidden() ? 0 : m_acknowledge->width() + kHeadlineGap) +
                      (when.isEmpty() ? 0 : body.horizontalAdvance(when) + kHeadlineGap);
    return rect().adjusted(kSentenceLeft, 0, -right, 0);
}

QStringList HeadlineBar::lines() const {
    const ClusterHeadline& headline = m_model.headline();
    const QFont font = fontOf(headline.level());
    const QFontMetrics metrics(font);
    const int room = qMax(40, textLimit().width());
    const QString text = headline.text();
    if (metrics.horizontalAdvance(text) <= room) {
        return {text};
    }
    QTextLayout layout(text, font);
    layout.beginLayout();
    QTextLine first = layout.createLine();
    first.setLineWidth(room);
    const int cut = first.textLength();
    layout.endLayout();
    return {text.left(cut).trimmed(), elideText(text.mid(cut), font, room)};
}

void HeadlineBar::fitHeight() {
    const int more = lines().size() > 1 ? QFontMetrics(typeFont(TypeRole::Body)).height() : 0;
    const int height = scaled(kHeadlineHeight) + more;
    if (height != minimumHeight() || height != maximumHeight()) {
        setFixedHeight(height);
    }
}

void HeadlineBar::paintEvent(QPaintEvent*) {
    const ClusterHeadline& headline = m_model.headline();
    const Look look = lookOf(headline.level());
    QPainter painter(this);
    painter.fillRect(rect(), look.ground);
    painter.fillRect(QRect(0, 0, kHeadlineEdge, height()), look.edge);
    painter.fillRect(QRect(0, height() - 1, width(), 1), theme().border);
    paintGlyph(painter,
               QRectF(kHeadlineMarkLeft, (scaled(kHeadlineHeight) - kHeadlineMark) / 2.0,
                      kHeadlineMark, kHeadlineMark),
               glyphOf(headline.level()));

    const QStringList shown = lines();
    const QFontMetrics metrics(fontOf(headline.level()));
    const QRect room = textLimit();
    const int top = (height() - metrics.height() * static_cast<int>(shown.size())) / 2;
    painter.setFont(fontOf(headline.level()));
    painter.setPen(look.ink);
    int widest = 0;
    for (int i = 0; i < shown.size(); ++i) {
        const QRect line(room.left(), top + i * metrics.height(), room.width(), metrics.height());
        painter.drawText(line, Qt::AlignLeft | Qt::AlignVCenter | Qt::TextSingleLine, shown[i]);
        widest = qMax(widest, metrics.horizontalAdvance(shown[i]));
    }
    const QFont body = typeFont(TypeRole::Body);
    painter.setFont(body);
    painter.setPen(theme().text2);
    painter.drawText(QRect(room.left() + widest + 8, top, width(), metrics.height()),
                     Qt::AlignLeft | Qt::AlignVCenter, headline.when());

    const int word = QFontMetrics(body).horizontalAdvance(placeWord());
    const QRect target(width() - kHeadlineRight - word, 0, word, scaled(kHeadlineHeight));
    const QColor link = underMouse() || hasFocus() ? theme().link : theme().text2;
    painter.setPen(link);
    painter.drawText(target, Qt::AlignVCenter | Qt::AlignLeft, placeWord());
    painter.drawPixmap(
        target.left() - kHeadlineMark - 6, (target.height() - kHeadlineMark) / 2,
        iconPixmap(iconOf(headline.place()), link, kHeadlineMark, devicePixelRatioF()));
    if (hasFocus()) {
        painter.setPen(QPen(theme().focus, 2));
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
