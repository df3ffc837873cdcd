#include "gui/views/state_counts.h"

#include <QPainter>

#include "gui/models/node_table_model.h"
#include "gui/models/text_format.h"
#include "gui/views/state_glyph.h"
#include "gui/views/theme.h"
#include "gui/views/type_scale.h"
#include "gui/views/widget_kit.h"

namespace swimscope::gui {
namespace {

constexpr int kGlyph = 14;
constexpr int kGap = 6;
constexpr int kBetween = 12;

}  // namespace

StateCounts::StateCounts(const NodeTableModel& model, QWidget* parent)
    : QWidget(parent), m_model(model) {
    setObjectName(QStringLiteral("stateCounts"));
    setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Preferred);
    connect(&model, &NodeTableModel::countsChanged, this, &StateCounts::refresh);
    connect(&model, &QAbstractItemModel::modelReset, this, &StateCounts::refresh);
    followLanguage(*this, [this] { refresh(); });
}

void StateCounts::setCompact(bool compact) {
    m_compact = compact;
    refresh();
}

std::vector<MemberState> StateCounts::shown() const {
    std::vector<MemberState> states(kMemberStates.begin(), kMemberStates.end());
    std::erase_if(states, [this](MemberState state) {
        const bool rare = state == MemberState::Disputed || state == MemberState::Unknown;
        return rare && m_model.countOf(state) == 0;
    });
    return states;
}

QString StateCounts::asOf() const {
    const auto blind = m_model.blindSince();
    return blind ? tr("as of %1").arg(TextFormat::moment(*blind)) : QString();
}

QString StateCounts::sentence() const {
    QStringList parts;
    for (const MemberState state : shown()) {
        parts << QStringLiteral("%1 %2")
                     .arg(m_model.countOf(state))
                     .arg(TextFormat::stateWord(state));
    }
    if (const QString when = asOf(); !when.isEmpty()) {
        parts << when;
    }
    return TextFormat::list(parts);
}

QSize StateCounts::sizeHint() const {
    const QFontMetrics strong(typeFont(TypeRole::Heading));
    const QFontMetrics body(typeFont(TypeRole::Body));
    int width = kGap;
    for (const MemberState state : shown()) {
        width += kGlyph + kGap + strong.horizontalAdvance(QString::number(m_model.countOf(state)));
        width += m_compact ? 0 : 4 + body.horizontalAdvance(TextFormat::stateWord(state));
        width += kBetween;
    }
    return {width + body.horizontalAdvance(asOf()), 28};
}

void StateCounts::paintEvent(QPaintEvent*) {
    QPainter painter(this);
    const QFont strong = typeFont(TypeRole::Heading);
    const QFont body = typeFont(TypeRole::Body);
    const QString when = asOf();
    const bool past = !when.isEmpty();
    int left = 0;
    const auto draw = [&](const QString& text, const QFont& font, const QColor& colour) {
        painter.setFont(font);
        painter.setPen(colour);
        const int width = QFontMetrics(font).horizontalAdvance(text);
        painter.drawText(QRect(left, 0, width, height()), Qt::AlignVCenter, text);
        left += width;
    };
    for (const MemberState state : shown()) {
        const int count = m_model.countOf(state);
        paintGlyph(painter, QRectF(left, (height() - kGlyph) / 2.0, kGlyph, kGlyph), glyphOf(state),
                   past);
        left += kGlyph + kGap;
        draw(QString::number(count), strong, count > 0 && !past ? theme().text : theme().text3);
        if (!m_compact) {
            left += 4;
            draw(TextFormat::stateWord(state), body, past ? theme().text3 : theme().text2);
        }
        left += kBetween;
    }
    draw(when, body, theme().text2);
}

void StateCounts::refresh() {
    setAccessibleName(sentence());
    setToolTip(sentence());
    updateGeometry();
    update();
}

}  // namespace swimscope::gui

#include "moc_state_counts.cpp"
