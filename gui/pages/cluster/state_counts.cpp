#include "gui/pages/cluster/state_counts.h"

#include <QPainter>
#include <algorithm>
#include <ranges>

#include "engine/monitor/diagnosis/status/unreachable_node.h"
#include "gui/models/common/text_format.h"
#include "gui/models/nodes/node_table_model.h"
#include "gui/widgets/style/state_glyph.h"
#include "gui/widgets/style/theme.h"
#include "gui/widgets/style/type_scale.h"

namespace swimscope::gui {
namespace {

constexpr int kCountGlyphSize = 14;
constexpr int kCountsHeight = 28;
constexpr int kGap = 6;
constexpr int kItemSpacing = 12;

int countRemovedNodes(const NodeStore& store) {
    int removed = 0;
    for (int i = 0; i < store.size(); ++i) {
        const NodeRecord& record = store.at(i);
        if (record.state() == MemberState::Left && record.status.wasRemoved()) {
            ++removed;
        }
    }
    return removed;
}

bool hasUnreachableNode(const NodeStore& store) {
    return std::ranges::any_of(std::views::iota(0, store.size()), [&store](int i) {
        return diagnosis::isOnlyUnreachable(store.at(i).status);
    });
}

}  // namespace

StateCounts::StateCounts(const NodeTableModel& model, QWidget* parent)
    : QWidget(parent), m_model(model) {
    setObjectName(QStringLiteral("stateCounts"));
    setSizePolicy(QSizePolicy::Maximum, QSizePolicy::Preferred);
    connect(&model, &NodeTableModel::countsChanged, this, &StateCounts::refresh);
    connect(&model, &QAbstractItemModel::modelReset, this, &StateCounts::refresh);
    refresh();
}

int StateCounts::count(MemberState state) const {
    return m_model.countByState(state);
}

QString StateCounts::label(MemberState state) const {
    if (state == MemberState::Left && m_removedCount > 0) {
        return tr("left (%1 after failure)").arg(m_removedCount);
    }
    if (state == MemberState::Dead && m_hasUnreachableNode) {
        return tr("marked dead");
    }
    return TextFormat::stateLabel(state);
}

std::vector<MemberState> StateCounts::visibleStates() const {
    std::vector<MemberState> states(kMemberStates.begin(), kMemberStates.end());
    std::erase_if(states, [this](MemberState state) { return count(state) == 0; });
    if (states.empty()) {
        return {MemberState::Alive};
    }
    return states;
}

QString StateCounts::staleSinceText() const {
    const auto lostSince = m_model.connectionLostSince();
    return lostSince ? tr("no response since %1").arg(TextFormat::shortTime(*lostSince))
                     : QString();
}

QString StateCounts::summaryText() const {
    QStringList parts;
    for (const MemberState state : visibleStates()) {
        parts << QStringLiteral("%1 %2").arg(count(state)).arg(label(state));
    }
    if (const QString when = staleSinceText(); !when.isEmpty()) {
        parts << when;
    }
    return TextFormat::joinList(parts);
}

QSize StateCounts::sizeHint() const {
    return {contentWidth(/*withNames=*/true), kCountsHeight};
}

QSize StateCounts::minimumSizeHint() const {
    return {contentWidth(/*withNames=*/false), kCountsHeight};
}

int StateCounts::contentWidth(bool withNames) const {
    const QFontMetrics strong(fontForRole(FontRole::Heading));
    const QFontMetrics body(fontForRole(FontRole::Body));
    int width = kGap;
    for (const MemberState state : visibleStates()) {
        width += kCountGlyphSize + kGap + strong.horizontalAdvance(QString::number(count(state)));
        width += !withNames ? 0 : 4 + body.horizontalAdvance(label(state));
        width += kItemSpacing;
    }
    return width + body.horizontalAdvance(staleSinceText());
}

void StateCounts::paintEvent(QPaintEvent*) {
    QPainter painter(this);
    const QFont strong = fontForRole(FontRole::Heading);
    const QFont body = fontForRole(FontRole::Body);
    const QString when = staleSinceText();
    const bool stale = !when.isEmpty();
    const bool withNames = sizeHint().width() <= width();
    int left = qMax(0, width() - contentWidth(withNames));
    const auto draw = [&](const QString& text, const QFont& font, const QColor& color) {
        painter.setFont(font);
        painter.setPen(color);
        const int width = QFontMetrics(font).horizontalAdvance(text);
        painter.drawText(QRect(left, 0, width, height()), Qt::AlignVCenter, text);
        left += width;
    };
    for (const MemberState state : visibleStates()) {
        const int nodes = count(state);
        paintGlyph(
            painter,
            QRectF(left, (height() - kCountGlyphSize) / 2.0, kCountGlyphSize, kCountGlyphSize),
            severityGlyph(state), stale);
        left += kCountGlyphSize + kGap;
        draw(QString::number(nodes), strong, nodes > 0 && !stale ? theme().text : theme().text3);
        if (withNames) {
            left += 4;
            draw(label(state), body, stale ? theme().text3 : theme().text2);
        }
        left += kItemSpacing;
    }
    draw(when, body, theme().text2);
}

void StateCounts::refresh() {
    m_removedCount = countRemovedNodes(m_model.store());
    m_hasUnreachableNode = hasUnreachableNode(m_model.store());
    setAccessibleName(summaryText());
    setToolTip(summaryText());
    updateGeometry();
    update();
}

}  // namespace swimscope::gui

#include "moc_state_counts.cpp"
