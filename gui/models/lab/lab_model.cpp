#include "gui/models/lab/lab_model.h"

#include <utility>

#include "gui/models/common/text_format.h"

namespace swimscope::gui {

LabModel::LabModel(QObject* parent)
    : QObject(parent), m_frame(std::make_shared<const sim::LabFrame>()) {}

void LabModel::setFrame(Frame frame) {
    if (frame == nullptr || frame == m_frame || frame->number < m_frame->number) {
        return;
    }
    const Frame before = std::exchange(m_frame, std::move(frame));
    if (before->identities != m_frame->identities ||
        before->nodes.size() != m_frame->nodes.size()) {
        rebuildNameIndex();
    }
    Q_EMIT frameChanged();
}

void LabModel::markEnded() {
    if (!hasNodes()) {
        return clear();
    }
    auto last = std::make_shared<sim::LabFrame>(*m_frame);
    ++last->number;
    last->running = false;
    last->seekProgress.reset();
    last->canUndo = false;
    last->canRedo = false;
    m_ended = true;
    m_frame = std::move(last);
    Q_EMIT frameChanged();
}

void LabModel::clear() {
    m_ended = false;
    m_frame = std::make_shared<const sim::LabFrame>();
    rebuildNameIndex();
    Q_EMIT frameChanged();
}

/// Emits nodesChanged() before selectionChanged(), so that views have the new nodes when the
/// selection changes.
void LabModel::rebuildNameIndex() {
    m_hosts.clear();
    for (const sim::LabNode& node : m_frame->nodes) {
        m_hosts.insert(nodeName(node.id), node.id);
    }
    const auto removed = m_selection.removeIf([this](sim::HostId host) { return !node(host); });
    Q_EMIT nodesChanged();
    if (removed > 0) {
        Q_EMIT selectionChanged();
    }
}

MemberState LabModel::displayState(const sim::LabNode& node) const {
    if (frame().viewpoint == sim::kNoHost && node.verdict.disputed) {
        return MemberState::Disputed;
    }
    return node.reportedState ? toMemberState(*node.reportedState) : MemberState::Unknown;
}

QString LabModel::nodeName(sim::HostId host) const {
    const auto& identities = m_frame->identities;
    if (host == sim::kNoHost || identities == nullptr || host > identities->size()) {
        return {};
    }
    return TextFormat::nodeName((*identities)[host - 1].name);
}

sim::HostId LabModel::findHost(const QString& name) const {
    return m_hosts.value(name, sim::kNoHost);
}

const sim::LabNode* LabModel::node(sim::HostId host) const {
    const bool exists = host != sim::kNoHost && host <= m_frame->nodes.size();
    return exists ? &m_frame->nodes[host - 1] : nullptr;
}

std::optional<bool> LabModel::isNodeRunning(const QString& name) const {
    const sim::LabNode* found = node(findHost(name));
    if (m_ended || found == nullptr || found->external ||
        found->truth == sim::HostStatus::NotStarted) {
        return std::nullopt;
    }
    return found->truth != sim::HostStatus::Killed && found->truth != sim::HostStatus::Left;
}

int LabModel::externalNodeCount() const {
    return static_cast<int>(
        std::count_if(m_frame->nodes.begin(), m_frame->nodes.end(), [](const sim::LabNode& node) {
            const diagnosis::Verdict verdict = node.verdict.verdict;
            return node.external &&
                   (verdict == diagnosis::Verdict::Alive || verdict == diagnosis::Verdict::Suspect);
        }));
}

sim::HostId LabModel::currentHost() const {
    return m_selection.isEmpty() ? sim::kNoHost : m_selection.last();
}

void LabModel::select(const QList<sim::HostId>& hosts) {
    QList<sim::HostId> unique;
    for (const sim::HostId host : hosts) {
        if (node(host) != nullptr && !unique.contains(host)) {
            unique.append(host);
        }
    }
    if (unique != m_selection) {
        m_selection = unique;
        Q_EMIT selectionChanged();
    }
}

}  // namespace swimscope::gui

#include "moc_lab_model.cpp"
