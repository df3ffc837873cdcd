#include "gui/lab/runs/dissemination_list.h"

#include <QPainter>
#include <QPixmap>
#include <algorithm>
#include <variant>

#include "gui/lab/runs/dissemination_formatter.h"
#include "gui/models/common/text_format.h"
#include "gui/models/lab/lab_model.h"
#include "gui/widgets/style/zoom.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {

namespace {

constexpr int kPreviewLength = 60;
constexpr int kUpdateGlyph = 13;

QPixmap makeGossipIcon(sim::TimelineMarkKind kind) {
    const qreal ratio = 2;
    QPixmap pixmap(QSize(scaled(kUpdateGlyph), scaled(kUpdateGlyph)) * ratio);
    pixmap.setDevicePixelRatio(ratio);
    pixmap.fill(Qt::transparent);
    QPainter painter(&pixmap);
    painter.setRenderHint(QPainter::Antialiasing);
    paintGlyph(painter, QRectF(0, 0, scaled(kUpdateGlyph), scaled(kUpdateGlyph)),
               DisseminationFormatter::glyph(kind));
    return pixmap;
}

}  // namespace

DisseminationListModel::DisseminationListModel(LabModel& model, QObject* parent)
    : KeyedModel(parent), m_model(model) {}

int DisseminationListModel::rowCount(const QModelIndex& parent) const {
    return parent.isValid() ? 0 : static_cast<int>(m_rows.size());
}

QVariant DisseminationListModel::data(const QModelIndex& index, int role) const {
    if (!index.isValid() || index.row() >= rowCount()) {
        return {};
    }
    const sim::TimelineMark& entry = timelineMarkAt(index.row());
    if (role == Qt::DisplayRole) {
        return DisseminationFormatter::formatTime(entry.at) + QStringLiteral("  ") +
               DisseminationFormatter::describeUpdate(m_model, entry, payloadText(entry));
    }
    return role == Qt::DecorationRole ? QVariant(makeGossipIcon(entry.kind)) : QVariant();
}

/// Collects previews of the broadcasts and metadata changes made by the script or the user.
void DisseminationListModel::collectPayloads() {
    m_payloads.clear();
    if (m_script != nullptr) {
        for (const sim::ScriptEntry& entry : m_script->entries) {
            if (const auto* fault = std::get_if<sim::Fault>(&entry.content)) {
                addPayload(entry.at, *fault);
            }
        }
    }
    for (const sim::LabBranch& branch : m_branches ? *m_branches : std::vector<sim::LabBranch>()) {
        if (branch.id != m_model.frame().branch) {
            continue;
        }
        for (const sim::RecordedAction& placed : branch.actions) {
            if (const auto* fault = std::get_if<sim::Fault>(&placed.action)) {
                addPayload(placed.position.at, *fault);
            }
        }
    }
}

void DisseminationListModel::addPayload(base::Instant at, const sim::Fault& fault) {
    if (const auto* text = std::get_if<sim::BroadcastText>(&fault)) {
        m_payloads[{at, text->host}] = TextFormat::preview(text->bytes, kPreviewLength);
    } else if (const auto* meta = std::get_if<sim::SetMeta>(&fault)) {
        m_payloads[{at, meta->host}] = TextFormat::preview(meta->meta, kPreviewLength);
    }
}

QString DisseminationListModel::payloadText(const sim::TimelineMark& mark) const {
    const auto found = m_payloads.find({mark.at, mark.host});
    return mark.kind == sim::TimelineMarkKind::OtherFault && found != m_payloads.end()
               ? found->second
               : QString();
}

bool DisseminationListModel::triggersGossip(const sim::TimelineMark& mark) const {
    switch (mark.kind) {
        case sim::TimelineMarkKind::Started:
        case sim::TimelineMarkKind::Suspected:
        case sim::TimelineMarkKind::Refuted:
        case sim::TimelineMarkKind::Died:
        case sim::TimelineMarkKind::Left:
            return true;
        case sim::TimelineMarkKind::OtherFault:
            return !payloadText(mark).isEmpty();
        case sim::TimelineMarkKind::Killed:
        case sim::TimelineMarkKind::Leaving:
        case sim::TimelineMarkKind::Message:
            break;
    }
    return false;
}

void DisseminationListModel::refresh() {
    const sim::LabFrame& frame = m_model.frame();
    const bool actionsChanged = frame.branches != m_branches || frame.script != m_script;
    if (frame.marks == m_marks && !actionsChanged) {
        return;
    }
    m_marks = frame.marks;
    m_branches = frame.branches;
    m_script = frame.script;
    if (actionsChanged) {
        collectPayloads();
    }
    std::vector<sim::TimelineMark> rows;
    for (auto it = m_marks ? m_marks->rbegin() : decltype(m_marks->rbegin()){};
         m_marks && it != m_marks->rend() && rows.size() < kMaxRows; ++it) {
        if (triggersGossip(*it)) {
            rows.push_back(*it);
        }
    }
    if (rows != m_rows) {
        changeRows([&] { m_rows = std::move(rows); },
                   [this](int row) { return timelineMarkAt(row); },
                   [this](const sim::TimelineMark& mark) { return findRow(mark); });
    }
}

int DisseminationListModel::findRow(const sim::TimelineMark& mark) const {
    return findRowOf(m_rows, mark);
}

DisseminationList::DisseminationList(LabModel& model, QWidget* parent)
    : QListView(parent), m_model(model), m_updates(new DisseminationListModel(model, this)) {
    setObjectName(QStringLiteral("disseminationList"));
    setModel(m_updates);
    setFrameShape(QFrame::NoFrame);
    setUniformItemSizes(true);
    setSpacing(1);
    setTextElideMode(Qt::ElideRight);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
}

void DisseminationList::refresh() {
    m_refreshing = true;
    m_updates->refresh();
    selectTrackedUpdate();
    m_refreshing = false;
}

void DisseminationList::selectTrackedUpdate() {
    const auto& dissemination = m_model.frame().dissemination;
    const int row = dissemination ? m_updates->findRow(dissemination->mark) : -1;
    if (row != currentIndex().row()) {
        setCurrentIndex(row < 0 ? QModelIndex() : m_updates->index(row));
    }
}

void DisseminationList::currentChanged(const QModelIndex& current, const QModelIndex& previous) {
    QListView::currentChanged(current, previous);
    if (!m_refreshing && current.isValid()) {
        Q_EMIT updateSelected(sim::TimelineMark(m_updates->timelineMarkAt(current.row())));
    }
}

}  // namespace swimscope::gui

#include "moc_dissemination_list.cpp"
