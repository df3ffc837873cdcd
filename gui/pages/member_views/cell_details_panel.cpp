#include "gui/pages/member_views/cell_details_panel.h"

#include <QLabel>
#include <QPainter>
#include <QPushButton>
#include <QScrollArea>

#include "gui/models/common/saturating.h"
#include "gui/models/common/text_format.h"
#include "gui/models/member_views/member_views_text.h"
#include "gui/pages/member_views/member_views_matrix.h"
#include "gui/widgets/property_grid.h"
#include "gui/widgets/style/state_glyph.h"
#include "gui/widgets/style/theme.h"
#include "gui/widgets/style/zoom.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {
namespace {

constexpr int kDetailsPanelWidth = 292;
constexpr int kPanelTitleHeight = 32;

/// Legend icon for a matrix mark that is not a state glyph.
class MatrixLegendIcon final : public QWidget {
public:
    enum Kind { Dot, Self, Box, Absent, Missing, Changed };
    MatrixLegendIcon(Kind kind, QWidget* parent) : QWidget(parent), m_kind(kind) {
        setObjectName(QStringLiteral("keyMark"));
        setFixedSize(14, 14);
    }

protected:
    void paintEvent(QPaintEvent*) override {
        QPainter painter(this);
        painter.setRenderHint(QPainter::Antialiasing);
        const QPointF center(7, 7);
        if (m_kind == Box) {
            painter.setPen(QPen(theme().text, 2));
            painter.drawRoundedRect(QRectF(1, 1, 12, 12), 3, 3);
        } else if (m_kind == Missing) {
            painter.setFont(fontForRole(FontRole::Tiny));
            painter.setPen(theme().text2);
            painter.drawText(rect(), Qt::AlignCenter, QStringLiteral("?"));
        } else if (m_kind == Changed) {
            painter.fillRect(QRect(5, 5, 4, 4), theme().accent);
        } else if (m_kind == Absent) {
            painter.setPen(theme().text3);
            painter.drawLine(QPointF(4, 7), QPointF(10, 7));
        } else {
            if (m_kind == Self) {
                painter.setPen(QPen(theme().aliveOutline, 1.2));
                painter.drawEllipse(center, 5.5, 5.5);
            }
            painter.setPen(Qt::NoPen);
            painter.setBrush(theme().aliveFill);
            painter.drawEllipse(center, 2.6, 2.6);
        }
    }

private:
    Kind m_kind;
};

}  // namespace

CellDetailsPanel::CellDetailsPanel(QWidget* parent) : QFrame(parent) {
    setObjectName(QStringLiteral("viewPanel"));
    setProperty("panel", QStringLiteral("side"));
    setFixedWidth(kDetailsPanelWidth);
    auto* bar = makePanel(this, QStringLiteral("viewPanelBar"), "dockTitle");
    setScaledHeight(*bar, kPanelTitleHeight);
    m_title = makeLabel(bar, QStringLiteral("viewPanelTitle"), FontRole::Heading);
    m_title->setText(tr("Details"));
    makeRowLayout(bar, {m_title}, {.margins = {12, 0, 12, 0}, .spacing = kInheritedSpacing});
    auto* body = makeWidget<QWidget>(nullptr, QStringLiteral("viewPanelBody"));
    m_hint = makeParagraph(body, QStringLiteral("viewHint"), FontRole::Body, "secondary");
    m_hint->setText(tr("Select a cell for details."));
    m_cell = makeCellSection();
    makeColumnLayout(body, {m_hint, m_cell, makeHairline(body), makeLegend(), Stretch{}},
                     {.margins = {12, 14, 12, 12}, .spacing = 14});
    QScrollArea* scroll = makeScrollArea(this, QStringLiteral("viewPanelScroll"), body);
    makeColumnLayout(this, {bar, {scroll, 1}}, {.margins = {1, 0, 0, 0}});
    setAccessibleName(tr("Cell details"));
    const QStringList labels{tr("alive"),
                             TextFormat::stateLabel(wire::NodeState::Suspect),
                             TextFormat::stateLabel(wire::NodeState::Dead),
                             TextFormat::stateLabel(wire::NodeState::Left),
                             tr("a node's entry for itself"),
                             tr("not listed"),
                             tr("missing from a partial response (*)"),
                             tr("changed since the previous response"),
                             tr("partition group")};
    for (int i = 0; i < m_legendLabels.size(); ++i) {
        m_legendLabels[i]->setText(labels[i]);
    }
    showDetails();
}

QWidget* CellDetailsPanel::makeCellSection() {
    auto* cell = makeWidget<QWidget>(this, QStringLiteral("viewCell"));
    m_pair = makeParagraph(cell, QStringLiteral("viewPair"), FontRole::Title);
    m_pair->setTextInteractionFlags(Qt::TextSelectableByMouse);
    m_glyph = new GlyphLabel(Glyph::Unknown, 14, cell);
    m_state = makeLabel(cell, QStringLiteral("viewCaption"));
    m_grid = new PropertyGrid(cell, QStringLiteral("viewFacts"),
                              {QStringLiteral("viewSince"), QStringLiteral("viewResponded"),
                               QStringLiteral("viewSelfReported"), QStringLiteral("viewFirst"),
                               QStringLiteral("viewSuspectedBy"), QStringLiteral("viewAgree"),
                               QStringLiteral("viewPartial")});
    m_banner = makeWidget<QFrame>(cell, QStringLiteral("viewBanner"));
    m_banner->setProperty("banner", QStringLiteral("info"));
    m_explanation = makeParagraph(m_banner, QStringLiteral("viewMeaning"));
    makeColumnLayout(m_banner, {m_explanation},
                     {.margins = {10, 8, 10, 8}, .spacing = kInheritedSpacing});
    m_showNode = makeButton(cell, QStringLiteral("viewShowNode"), nullptr, QStringLiteral("nodes"));
    m_showNode->setText(tr("Show node"));
    m_showNode->setAccessibleName(tr("Show the node on the Cluster page"));
    connect(m_showNode, &QPushButton::clicked, this, [this] {
        if (m_details) {
            // Pass a copy to the signal, because a connected slot may replace m_details and
            // invalidate a reference.
            Q_EMIT nodeRequested(NodeName(m_details->node));
        }
    });
    auto* line = makeRowLayout(nullptr, {m_glyph, {m_state, 1}}, {.spacing = 8});
    makeColumnLayout(cell, {m_pair, line, m_grid, m_banner, {m_showNode, 0, Qt::AlignLeft}},
                     {.spacing = 10});
    return cell;
}

QWidget* CellDetailsPanel::makeLegend() {
    auto* legend = makeWidget<QWidget>(this, QStringLiteral("viewKey"));
    m_legendTitle = makeLabel(legend, QStringLiteral("viewKeyTitle"), FontRole::Heading);
    m_legendTitle->setText(tr("Legend"));
    QLabel* numbers =
        makeParagraph(legend, QStringLiteral("viewKeyNumbers"), FontRole::Small, "secondary");
    numbers->setText(
        tr("The number in a cell is the incarnation, which a node increases to refute a suspicion "
           "or to update its metadata. The verdict “alive 4/7” means that 4 of 7 member lists "
           "agree. Data age is the time since a member list was fetched."));
    auto* column = makeColumnLayout(legend, {m_legendTitle, numbers}, {.spacing = 6});
    const QList<QWidget*> marks{new MatrixLegendIcon(MatrixLegendIcon::Dot, legend),
                                new GlyphLabel(Glyph::Suspect, 14, legend),
                                new GlyphLabel(Glyph::Dead, 14, legend),
                                new GlyphLabel(Glyph::Left, 14, legend),
                                new MatrixLegendIcon(MatrixLegendIcon::Self, legend),
                                new MatrixLegendIcon(MatrixLegendIcon::Absent, legend),
                                new MatrixLegendIcon(MatrixLegendIcon::Missing, legend),
                                new MatrixLegendIcon(MatrixLegendIcon::Changed, legend),
                                new MatrixLegendIcon(MatrixLegendIcon::Box, legend)};
    for (QWidget* mark : marks) {
        m_legendLabels << makeLabel(legend, QStringLiteral("viewKeyCaption"));
        m_legendLabels.last()->setWordWrap(true);
        auto* row = makeRowLayout(nullptr, {mark, {m_legendLabels.last(), 1}}, {.spacing = 12});
        column->addLayout(row);
    }
    return legend;
}

void CellDetailsPanel::setDetails(const std::optional<ViewCellDetails>& details,
                                  base::WallTime now) {
    m_details = details;
    m_now = now;
    showDetails();
}

void CellDetailsPanel::showDetails() {
    m_hint->setVisible(!m_details);
    m_cell->setVisible(m_details.has_value());
    if (!m_details) {
        return;
    }
    const ViewCellDetails& details = *m_details;
    const auto ago = [this](base::WallTime at) {
        return tr("%1, %2 ago")
            .arg(TextFormat::timeOfDay(at), TextFormat::duration(timeBetween(at, m_now)));
    };
    if (details.isSelf) {
        m_pair->setText(tr("%1 (self-reported)").arg(details.observer.escaped()));
    } else {
        m_pair->setText(
            tr("%2 as reported by %1").arg(details.observer.escaped(), details.node.escaped()));
    }
    m_glyph->setGlyph(details.cell.listed ? severityGlyph(toMemberState(details.cell.state))
                                          : Glyph::Unknown);
    m_state->setText(MemberViewsText::describeCell(details.cell));
    QString since;
    if (details.cell.listed) {
        if (details.cell.isStartTimeEstimated) {
            since = TextFormat::startTime(details.since, /*isStartTimeEstimated=*/true);
        } else {
            since = ago(details.since);
        }
    }
    m_grid->setRow(Since, tr("Since"), since);
    m_grid->setRow(LastResponse, tr("Last response"), ago(details.responseTime));
    QString selfReported;
    if (details.selfReported && !details.isSelf) {
        selfReported = MemberViewsText::describeCell(*details.selfReported);
    }
    m_grid->setRow(SelfReported, tr("Self-reported"), selfReported);
    m_grid->setRow(FirstReported, tr("First report"),
                   MemberViewsText::describeFirstReport(details));
    m_grid->setRow(SuspectedBy, tr("Suspected by"),
                   TextFormat::joinList(escapeAll(details.suspectedBy)));
    m_grid->setRow(Agree, tr("Agreement"),
                   tr("%1 of %2").arg(details.agreeing).arg(details.observers));
    m_grid->setRow(Partial, tr("Partial"), details.partialResponseReason.value_or(QString()));
    m_explanation->setText(MemberViewsText::stateExplanation(details));
    m_banner->setVisible(!m_explanation->text().isEmpty());
}

}  // namespace swimscope::gui

#include "moc_cell_details_panel.cpp"
