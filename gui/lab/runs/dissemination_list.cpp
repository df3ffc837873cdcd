#include "gui/lab/runs/dissemination_list.h"

#include <QPainter>
#include <QPixmap>
#include <algorithm>
#include <variant>

#include "gui/lab/runs/update_words.h"
#include "gui/models/lab_model.h"
#include "gui/models/text_format.h"
#include "gui/views/widget_kit.h"
#include "gui/views/zoom.h"

namespace swimscope::gui {

namespace {

constexpr int kToldLength = 60;
constexpr int kUpdateGlyph = 13;

QPixmap updateGlyph(sim::MarkKind kind) {
    const qreal ratio = 2;
    QPixmap pixmap(QSize(scaled(kUpdateGlyph), scaled(kUpdateGlyph)) * ratio);
    pixmap.setDevicePixelRatio(ratio);
    pixmap.fill(Qt::transparent);
    QPainter painter(&pixmap);
    painter.setRenderHint(QPainter::Antialiasing);
    paintGlyph(painter, QRectF(0, 0, scaled(kUpdateGlyph), scaled(kUpdateGlyph)),
               UpdateWords::glyph(kind));
    return pixmap;
}

}  // namespace

DisseminationListModel::DisseminationListModel(LabModel& model, QObject* parent)
    : QAbstractListModel(parent), m_model(model) {}

int DisseminationListModel::rowCount(const QModelIndex& parent) const {
    return parent.isValid() ? 0 : static_cast<int>(m_shown.size());
}

QVariant DisseminationListModel::data(const QModelIndex& index, int role) const {
    if (!index.isValid() || index.row() >= rowCount()) {
        return {};
    }
    const sim::Mark& one = mark(index.row());
    if (role == Qt::DisplayRole) {
        return UpdateWords::time(one.at) + QStringLiteral("  ") +
               UpdateWords::beginning(m_model, one, told(one));
    }
    return role == Qt::DecorationRole ? QVariant(updateGlyph(one.kind)) : QVariant();
}

/// A fault of a script or of a person that is a text or metadata for all.
void DisseminationListModel::learnTold() {
    m_told.clear();
    if (m_script != nullptr) {
        for (const sim::ScriptEntry& entry : m_script->entries) {
            if (const auto* fault = std::get_if<sim::Fault>(&entry.what)) {
                learn(entry.at, *fault);
            }
        }
    }
    for (const sim::LabBranch& branch : m_branches ? *m_branches : std::vector<sim::LabBranch>()) {
        if (branch.id != m_model.frame().branch) {
            continue;
        }
        for (const sim::PlacedIntervention& placed : branch.interventions) {
            if (const auto* fault = std::get_if<sim::Fault>(&placed.intervention)) {
                learn(placed.place.at, *fault);
            }
        }
    }
}

void DisseminationListModel::learn(base::Instant at, const sim::Fault& fault) {
    if (const auto* text = std::get_if<sim::BroadcastText>(&fault)) {
        m_told[{at, text->host}] = TextFormat::preview(text->bytes, kToldLength);
    } else if (const auto* meta = std::get_if<sim::SetMeta>(&fault)) {
        m_told[{at, meta->host}] = TextFormat::preview(meta->meta, kToldLength);
    }
}

QString DisseminationListModel::told(const sim::Mark& mark) const {
    const auto found = m_told.find({mark.at, mark.host});
    return mark.kind == sim::MarkKind::Touched && found != m_told.end() ? found->second : QString();
}

bool DisseminationListModel::begins(const sim::Mark& mark) const {
    switch (mark.kind) {
        case sim::MarkKind::Started:
        case sim::MarkKind::Suspected:
        case sim::MarkKind::Refuted:
        case sim::MarkKind::Died:
        case sim::MarkKind::Left:
            return true;
        case sim::MarkKind::Touched:
            return !told(mark).isEmpty();
        case sim::MarkKind::Killed:
        case sim::MarkKind::Leaving:
        case sim::MarkKind::Message:
            break;
    }
    return false;
}

void DisseminationListModel::look() {
    const sim::LabFrame& frame = m_model.frame();
    const bool told = frame.branches != m_branches || frame.script != m_script;
    if (frame.marks == m_marks && !told) {
        return;
    }
    m_marks = frame.marks;
    m_branches = frame.branches;
    m_script = frame.script;
    if (told) {
        learnTold();
    }
    std::vector<sim::Mark> wanted;
    for (auto it = m_marks ? m_marks->rbegin() : decltype(m_marks->rbegin()){};
         m_marks && it != m_marks->rend() && wanted.size() < kMost; ++it) {
        if (begins(*it)) {
            wanted.push_back(*it);
        }
    }
    if (wanted == m_shown) {
        return;
    }
    // Nearly always something new on top of what was there.
    const std::size_t fresh = wanted.size() - std::min(m_shown.size(), wanted.size());
    const bool grown =
        wanted.size() >= m_shown.size() &&
        std::equal(m_shown.begin(), m_shown.end(),
                   wanted.begin() + static_cast<std::ptrdiff_t>(fresh), wanted.end());
    if (grown) {
        beginInsertRows({}, 0, static_cast<int>(fresh) - 1);
        m_shown = std::move(wanted);
        endInsertRows();
    } else {
        beginResetModel();
        m_shown = std::move(wanted);
        endResetModel();
    }
}

int DisseminationListModel::rowOf(const sim::Mark& mark) const {
    const auto found = std::find(m_shown.begin(), m_shown.end(), mark);
    return found == m_shown.end() ? -1 : static_cast<int>(found - m_shown.begin());
}

void DisseminationListModel::retranslate() {
    if (!m_shown.empty()) {
        Q_EMIT dataChanged(index(0), index(rowCount() - 1));
    }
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
    followLanguage(*this, [this] { m_updates->retranslate(); });
}

void DisseminationList::look() {
    m_quiet = true;
    m_updates->look();
    showFollowed();
    m_quiet = false;
}

void DisseminationList::showFollowed() {
    const auto& dissemination = m_model.frame().dissemination;
    const int row = dissemination ? m_updates->rowOf(dissemination->mark) : -1;
    if (row != currentIndex().row()) {
        setCurrentIndex(row < 0 ? QModelIndex() : m_updates->index(row));
    }
}

void DisseminationList::currentChanged(const QModelIndex& current, const QModelIndex& previous) {
    QListView::currentChanged(current, previous);
    if (!m_quiet && current.isValid()) {
        Q_EMIT chosen(sim::Mark(m_updates->mark(current.row())));
    }
}

}  // namespace swimscope::gui

#include "moc_dissemination_list.cpp"
