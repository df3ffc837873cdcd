#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "engine/app_protocols/event.h"
#include "engine/base/phrase.h"
#include "engine/base/time.h"

/// The path of a user message through a cluster whose packets are visible: a capture or the demo.
/// A packet proves neither delivery nor authorship, so all texts read "sent to" and "first seen".
/// A node is given by its name, or by its address if no name is known.
namespace swimscope::events {

/// One packet with a copy of the message.
struct Transmission {
    /// Time since the first transmission.
    base::Duration elapsed{};
    std::string from{};
    std::string to{};
    bool isTcp = false;
    /// True for the first copy to each node in Spread::reached.
    bool isFirstCopy = false;

    bool operator==(const Transmission&) const = default;
};

/// The equal user messages within capture::CopyDetector::kCopyWindow.
struct Spread {
    /// Identifies the message; see app_protocols::AppMessage::copyGroup.
    std::uint64_t copyGroup = 0;
    /// The MessageSent::group if the session has sent the message, otherwise 0.
    swim::CommandId sentGroup = 0;
    /// Time of the first transmission.
    base::WallTime time{};
    /// An AppMessage, a UserEvent or a QueryReceived.
    app_protocols::AppEvent message{};
    /// The node from which the message was first seen.
    std::string origin{};
    /// Oldest first. Shorter than `transmissionCount` beyond the limits in capture/limits.h.
    std::vector<Transmission> transmissions{};
    std::size_t transmissionCount = 0;
    /// The nodes other than `origin` to which a copy was sent, in the order of their first copies.
    std::vector<std::string> reached{};
    /// The nodes to which no copy was seen, sorted. At most kMaxListedUnknownRecipients of
    /// `missedCount`. Nodes that were already dead or had left are not included.
    std::vector<std::string> missed{};
    std::size_t missedCount = 0;
    /// Why copies can be missing from the capture, as a sentence without a period. Can be empty.
    base::Phrase caveat{};
    /// True if no further update follows.
    bool isFinal = false;
};

/// Replaces the earlier spread with the same Spread::copyGroup. `spread` is never null.
struct SpreadUpdated {
    std::shared_ptr<const Spread> spread;
};

/// Returns a text such as "Sent to 5 of 6 nodes" or, for a single recipient, "Sent to db-1".
base::Phrase summarizeSpread(const Spread& spread);
/// Returns an estimate in bytes.
std::size_t estimateSize(const Spread& spread);

}  // namespace swimscope::events
