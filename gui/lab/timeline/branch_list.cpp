#include "gui/lab/timeline/branch_list.h"

#include <QHeaderView>
#include <QLabel>
#include <QLineEdit>
#include <QRegularExpression>
#include <QScreen>
#include <QSignalBlocker>
#include <QTreeWidget>
#include <QTreeWidgetItemIterator>
#include <algorithm>

#include "gui/lab/panels/fault_formatter.h"
#include "gui/lab/timeline/time_text.h"
#include "gui/models/common/text_format.h"
#include "gui/models/lab/lab_model.h"
#include "gui/widgets/style/zoom.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {

namespace {

constexpr int kBranchRole = Qt::UserRole;
constexpr int kListWidth = 560;
constexpr int kMaxRows = 12;
constexpr int kMaxActionsListed = 4;
enum Column { Name, Fork, End, Actions, ColumnCount };

/// Describes the actions, such as injected faults, taken on this branch (an alternative history of
/// the simulation). Excludes the actions inherited from its parents.
QString formatBranchActions(const LabModel& model, const sim::LabBranch& branch) {
    QStringList lines;
    int omitted = 0;
    for (const sim::RecordedAction& placed : branch.actions) {
        if (placed.position.at < branch.fork) {
            continue;
        }
        if (lines.size() < kMaxActionsListed) {
            lines << FaultFormatter::formatAction(model, placed.action);
        } else {
            ++omitted;
        }
    }
    if (omitted > 0) {
        lines << BranchList::tr("and %n more", nullptr, omitted);
    }
    return lines.join(FaultFormatter::tr("; "));
}

}  // namespace

BranchList::BranchList(LabModel& model, QWidget* parent)
    : QFrame(parent, Qt::Popup), m_model(model) {
    setObjectName(QStringLiteral("branchList"));
    setProperty("panel", QStringLiteral("card"));
    m_tree = makeWidget<QTreeWidget>(this, QStringLiteral("branchTree"));
    m_tree->setColumnCount(ColumnCount);
    m_tree->setUniformRowHeights(true);
    m_tree->setEditTriggers(QAbstractItemView::EditKeyPressed);
    m_tree->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_tree->setIndentation(scaled(14));
    m_tree->setAllColumnsShowFocus(true);
    m_tree->setAccessibleName(tr("Branches"));
    m_tree->setHeaderLabels({tr("Branch"), tr("Start"), tr("End"), tr("Actions")});
    m_hint = makeLabel(this, QStringLiteral("branchHint"), FontRole::Small, "secondary");
    m_hint->setContentsMargins(8, 4, 8, 0);
    m_hint->setText(tr("Click a branch to switch to it. Press F2 to rename it."));
    makeColumnLayout(this, {m_tree, m_hint}, {.margins = {6, 6, 6, 8}, .spacing = 2});
    connect(m_tree, &QTreeWidget::itemClicked, this, &BranchList::switchToBranch);
    connect(m_tree, &QTreeWidget::itemActivated, this, &BranchList::switchToBranch);
    connect(m_tree, &QTreeWidget::itemChanged, this, &BranchList::rename);
    connect(&model, &LabModel::frameChanged, this, &BranchList::onFrame);
    setAccessibleName(tr("Branches"));
    QHeaderView* head = m_tree->header();
    head->setStretchLastSection(true);
    head->resizeSection(Name, scaled(190));
    head->resizeSection(Fork, scaled(90));
    head->resizeSection(End, scaled(90));
}

void BranchList::popUp(const QWidget& owner) {
    onFrame();
    const int rows = std::clamp(m_model.frame().branches != nullptr
                                    ? static_cast<int>(m_model.frame().branches->size())
                                    : 1,
                                2, kMaxRows);
    const int row = std::max(scaled(26), m_tree->sizeHintForRow(0));
    m_tree->setFixedHeight(m_tree->header()->sizeHint().height() + rows * row + 4);
    resize(scaled(kListWidth), 0);
    adjustSize();
    resize(scaled(kListWidth), sizeHint().height());
    const QPoint corner = owner.mapToGlobal(QPoint(owner.width(), 0));
    const QRect screen = owner.screen()->availableGeometry();
    QPoint at(corner.x() - width(), corner.y() - height() - 4);
    at.setX(std::max(screen.left(), at.x()));
    at.setY(std::max(screen.top(), at.y()));
    move(at);
    show();
    m_tree->setFocus();
}

void BranchList::showEvent(QShowEvent* event) {
    QFrame::showEvent(event);
    rebuild();
}

void BranchList::onFrame() {
    const sim::LabFrame& frame = m_model.frame();
    // Do not rebuild during a rename, because that would discard the text being typed.
    const bool editing = m_tree->findChild<QLineEdit*>() != nullptr;
    if (isVisible() && !editing &&
        (frame.branches != m_branches || frame.branch != m_currentBranch)) {
        rebuild();
    }
}

QTreeWidgetItem* BranchList::findItem(sim::BranchId branch) const {
    for (QTreeWidgetItemIterator at(m_tree); *at != nullptr; ++at) {
        if ((*at)->data(Name, kBranchRole).toUInt() == branch) {
            return *at;
        }
    }
    return nullptr;
}

/// Returns the branch name to display. Automatic names are stored in English and describe the
/// action that created the branch, so they are translated here. Other names are returned unchanged.
QString BranchList::displayName(const sim::LabBranch& branch) {
    static const QRegularExpression generatedName(
        QStringLiteral("^(without )?(.+) at ([0-9.]+) s$"));
    QString name = QString::fromStdString(branch.name);
    if (name == QLatin1String("main")) {
        return tr("main");
    }
    const auto parts = generatedName.match(name);
    if (!parts.hasMatch()) {
        return name;
    }
    const auto action = sim::readAction(parts.captured(2).toStdString());
    const QString done =
        action ? FaultFormatter::formatAction(m_model, *action) : parts.captured(2);
    return parts.captured(1).isEmpty() ? tr("%1 at %2 s").arg(done, parts.captured(3))
                                       : tr("Undone: %1 at %2 s").arg(done, parts.captured(3));
}

QTreeWidgetItem* BranchList::addItem(const sim::LabBranch& branch) {
    QTreeWidgetItem* parent = findItem(branch.parent);
    auto* item = parent != nullptr ? new QTreeWidgetItem(parent) : new QTreeWidgetItem(m_tree);
    item->setData(Name, kBranchRole, branch.id);
    item->setText(Name, displayName(branch));
    item->setToolTip(Name, TextFormat::toolTip(item->text(Name)));
    if (parent != nullptr) {
        item->setText(Fork, TimeText::formatTime(branch.fork));
    }
    item->setText(End, TimeText::formatTime(branch.end));
    item->setText(Actions, formatBranchActions(m_model, branch));
    item->setToolTip(Actions, TextFormat::toolTip(item->text(Actions)));
    item->setFlags(item->flags() | Qt::ItemIsEditable);
    return item;
}

void BranchList::rebuild() {
    const sim::LabFrame& frame = m_model.frame();
    const QSignalBlocker blocker(m_tree);
    m_branches = frame.branches;
    m_currentBranch = frame.branch;
    m_tree->clear();
    if (m_branches == nullptr) {
        return;
    }
    for (const sim::LabBranch& branch : *m_branches) {
        QTreeWidgetItem* item = addItem(branch);
        if (branch.id != m_currentBranch) {
            continue;
        }
        QFont bold = m_tree->font();
        bold.setBold(true);
        item->setFont(Name, bold);
        item->setIcon(Name, icon(QStringLiteral("check"), IconTone::Accent));
        item->setData(Name, Qt::AccessibleTextRole,
                      tr("%1 (current branch)").arg(item->text(Name)));
        m_tree->setCurrentItem(item);
    }
    m_tree->expandAll();
}

void BranchList::switchToBranch(QTreeWidgetItem* item) {
    const sim::BranchId branch = item->data(Name, kBranchRole).toUInt();
    if (branch != m_model.frame().branch) {
        m_model.requestCommand(sim::SwitchBranch{branch});
    }
}

void BranchList::rename(QTreeWidgetItem* item, int column) {
    const QString name = item->text(Name).trimmed();
    if (column == Name && !name.isEmpty()) {
        m_model.requestCommand(
            sim::RenameBranch{item->data(Name, kBranchRole).toUInt(), name.toStdString()});
    }
}

}  // namespace swimscope::gui

#include "moc_branch_list.cpp"
