#pragma once

#include <QCoreApplication>
#include <QString>
#include <map>
#include <memory>
#include <optional>
#include <vector>

#include "engine/monitor/events/feed.h"
#include "gui/models/common/node_name.h"
#include "gui/models/common/wall_clock.h"

namespace swimscope::gui {

/// Returns false if a part of the state is missing, or if a product has decoded it.
bool hasWholeRawState(const poller::MemberView& view);

/// A node's application state in one poll. It is a copy, because a view would keep its share of the
/// poller's memory.
struct PolledState {
    base::WallTime time{};
    base::Instant receivedAt{};
    /// Null unless hasWholeRawState().
    std::shared_ptr<const base::Bytes> bytes{};

    static PolledState fromView(const poller::MemberView& view, const WallClock& clock);
};

/// One recipient of a message, before and after the send.
struct NodeEffect {
    Q_DECLARE_TR_FUNCTIONS(NodeEffect)

public:
    NodeName node;
    base::Endpoint address{};
    std::optional<PolledState> before{};
    std::optional<PolledState> after{};
    /// Why `after` is unset.
    QString error{};

    /// Returns a line with the result and the times of both polls, followed by the differences.
    /// Slow, but thread-safe.
    QString describe(const payload::SchemaRef& schema) const;
};

/// Keeps the state that the recipients of the latest sent messages had in their last poll before
/// the send.
class SendBaselines {
public:
    static constexpr std::size_t kMaxNodes = 5;
    static constexpr std::size_t kMaxMessages = 100;
    static constexpr std::size_t kMaxBytes = 64u << 20;

    /// Takes every record of the live session, in order.
    void apply(const events::FeedRecord& record);
    /// Returns up to kMaxNodes recipients of `message`, with their earlier state if it is known.
    std::vector<NodeEffect> listRecipients(const events::MessageRecord& message) const;
    /// Returns the node's state in its latest poll, if the node responds.
    std::optional<PolledState> findLatestState(const NodeName& node) const;

private:
    struct Baseline {
        /// The status at the send, while further recipients can be added to the message.
        diagnosis::ClusterStatusRef status;
        WallClock clock;
        std::map<std::string, PolledState> states{};
    };

    void addRecipients(const events::MessageRecord& message, Baseline& baseline);
    void discardOldest();

    diagnosis::ClusterStatusRef m_status;
    WallClock m_clock;
    /// Oldest first.
    std::vector<std::pair<events::MessageId, Baseline>> m_baselines;
};

}  // namespace swimscope::gui
