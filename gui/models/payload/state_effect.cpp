#include "gui/models/payload/state_effect.h"

#include <algorithm>
#include <ranges>
#include <utility>

#include "engine/monitor/diagnosis/status/cluster_status.h"
#include "engine/payload/comparison.h"
#include "engine/payload/payload.h"
#include "gui/models/common/engine_text.h"
#include "gui/models/common/node_label.h"
#include "gui/models/common/text_format.h"
#include "gui/models/logs/payload_text.h"

namespace swimscope::gui {

namespace {

constexpr std::size_t kMaxEffectBytes = 10'000;

/// A broadcast has every node as its recipient, so the polled ones are the useful sample.
std::vector<std::string> chooseCheckedNodes(const events::MessageRecord& message,
                                            const diagnosis::ClusterStatus& status) {
    std::vector<std::string> nodes = message.addressees;
    if (nodes.empty()) {
        for (const poller::MemberViewRef& view : status.applicationViews()) {
            nodes.push_back(view->observer);
        }
    }
    std::erase(nodes, "");
    nodes.resize(std::min(nodes.size(), SendBaselines::kMaxNodes));
    return nodes;
}

}  // namespace

bool hasWholeRawState(const poller::MemberView& view) {
    const bool isOmitted = view.omitted.size > 0 || view.omitted.isRestored;
    return !view.state && !view.partial && !isOmitted;
}

PolledState PolledState::fromView(const poller::MemberView& view, const WallClock& clock) {
    return {clock.toWallTime(view.receivedAt), view.receivedAt,
            hasWholeRawState(view) ? std::make_shared<const base::Bytes>(view.userState) : nullptr};
}

QString NodeEffect::describe(const payload::SchemaRef& schema) const {
    const QString name = labelNode(node, address);
    const auto formatPollTime = [](const PolledState& state) {
        return TextFormat::dayPrefix(state.time) + TextFormat::timeOfDay(state.time);
    };
    if (!after) {
        return tr("%1: cannot poll the node: %2").arg(name, error);
    }
    const QString later = formatPollTime(*after);
    if (!after->bytes) {
        return tr("%1: the poll at %2 has no state that can be compared here.").arg(name, later);
    }
    if (!before || !before->bytes) {
        return tr("%1: polled at %2. There is no earlier state to compare with.").arg(name, later);
    }
    const QString earlier = formatPollTime(*before);
    if (before->bytes->empty() && after->bytes->empty()) {
        return tr("%1: returned no application state at %2 and at %3.").arg(name, earlier, later);
    }
    // An empty state has no format, although it is a valid message without fields.
    const auto differences = payload::listDifferences(
        *before->bytes, *after->bytes, kMaxEffectBytes, {schema, payload::PayloadRole::State});
    if (differences ? differences->entries.empty() : *before->bytes == *after->bytes) {
        return tr("%1: unchanged between the polls at %2 and %3.").arg(name, earlier, later);
    }
    const QString heading =
        tr("%1: changed between the polls at %2 (-) and %3 (+).").arg(name, earlier, later);
    if (differences) {
        return heading + u'\n' + formatDifferences(*differences);
    }
    const auto preview = [&schema](const PolledState& state) {
        return state.bytes->empty() ? tr("(empty)")
                                    : translatePhrase(payload::previewPayloadTree(
                                          *state.bytes, kMaxEffectBytes / 10,
                                          {schema, payload::PayloadRole::State}));
    };
    return QStringList{heading, QStringLiteral("- ") + preview(*before),
                       QStringLiteral("+ ") + preview(*after)}
        .join(u'\n');
}

void SendBaselines::apply(const events::FeedRecord& record) {
    if (const auto* update = record.as<events::StatusUpdate>()) {
        m_status = update->status;
        m_clock = WallClock::fromRecord(record);
    }
    const auto* message = record.as<events::MessageRecord>();
    if (message == nullptr || !message->isOutgoing()) {
        return;
    }
    if (!message->isUpdate) {
        m_baselines.emplace_back(message->id, Baseline{m_status, m_clock});
    }
    for (auto& [id, baseline] : m_baselines) {
        if (id == message->id && baseline.status) {
            addRecipients(*message, baseline);
        }
    }
    discardOldest();
}

void SendBaselines::addRecipients(const events::MessageRecord& message, Baseline& baseline) {
    const std::vector<std::string> nodes = chooseCheckedNodes(message, *baseline.status);
    for (const poller::MemberViewRef& view : baseline.status->applicationViews()) {
        if (std::ranges::contains(nodes, view->observer) &&
            !baseline.states.contains(view->observer)) {
            baseline.states[view->observer] = PolledState::fromView(*view, baseline.clock);
        }
    }
    if (!message.isPending || message.addressees.empty()) {
        baseline.status.reset();
    }
}

void SendBaselines::discardOldest() {
    std::size_t bytes = 0;
    std::size_t kept = 0;
    for (const auto& [id, baseline] : std::views::reverse(m_baselines)) {
        for (const auto& [node, state] : baseline.states) {
            bytes += state.bytes ? state.bytes->size() : 0;
        }
        if (kept == kMaxMessages || bytes > kMaxBytes) {
            break;
        }
        ++kept;
    }
    m_baselines.erase(m_baselines.begin(), m_baselines.end() - static_cast<std::ptrdiff_t>(kept));
}

std::vector<NodeEffect> SendBaselines::listRecipients(const events::MessageRecord& message) const {
    if (!m_status) {
        return {};
    }
    std::map<std::string, PolledState> states;
    for (const auto& [id, baseline] : m_baselines) {
        if (id == message.id) {
            states = baseline.states;
        }
    }
    std::vector<std::string> nodes = chooseCheckedNodes(message, *m_status);
    if (message.addressees.empty() && !states.empty()) {
        nodes = states | std::views::keys | std::ranges::to<std::vector>();
    }
    std::vector<NodeEffect> effects;
    for (const std::string& name : nodes) {
        NodeEffect& effect = effects.emplace_back(NodeEffect{NodeName(name)});
        if (const diagnosis::MemberStatus* member = m_status->find(name)) {
            effect.address = member->address();
        }
        if (const auto state = states.find(name); state != states.end()) {
            effect.before = state->second;
        }
    }
    return effects;
}

std::optional<PolledState> SendBaselines::findLatestState(const NodeName& node) const {
    if (!m_status) {
        return std::nullopt;
    }
    for (const poller::MemberViewRef& view : m_status->applicationViews()) {
        if (view->observer == node.wireBytes()) {
            return PolledState::fromView(*view, m_clock);
        }
    }
    return std::nullopt;
}

}  // namespace swimscope::gui
