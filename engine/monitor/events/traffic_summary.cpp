#include "engine/monitor/events/traffic_summary.h"

#include <algorithm>
#include <chrono>
#include <functional>
#include <ranges>

#include "engine/common/base/format.h"
#include "engine/payload/payload.h"

namespace swimscope::events {

namespace {

/// The table has one row for the less frequent shares of a kind.
constexpr std::size_t kMaxListedShares = 8;

std::string toKindId(std::string name) {
    for (char& c : name) {
        if (c >= 'A' && c <= 'Z') {
            c = static_cast<char>(c - 'A' + 'a');
        } else if (c == ' ') {
            c = '-';
        }
    }
    return name;
}

TrafficKind makeTypeByteKind(std::uint8_t type) {
    const std::string number = std::to_string(type);
    return {"type-" + number, base::phrase("type byte {0}", number)};
}

TrafficKind classifyContent(const MessageRecord& message) {
    using Format = payload::DecodedPayload::Format;
    if (!message.header->format.empty()) {
        return {toKindId(message.header->format), base::verbatim(message.header->format)};
    }
    const base::Bytes& payload = *message.payload;
    if (payload.empty()) {
        return message.omitted > 0 ? TrafficKind() : TrafficKind{"empty", base::phrase("empty")};
    }
    const payload::DecodedPayload decoded = payload::decodePayload(payload);
    if (decoded.typeByte) {
        return makeTypeByteKind(*decoded.typeByte);
    }
    switch (decoded.format) {
        case Format::Text:
            return {"text", decoded.describeFormat()};
        case Format::Json:
            return {"json", decoded.describeFormat()};
        case Format::Msgpack:
            return {"msgpack", decoded.describeFormat()};
        case Format::Gob:
            return {"gob", decoded.describeFormat()};
        case Format::Protobuf:
            return {"protobuf", decoded.describeFormat()};
        case Format::Keys:
        case Format::Binary:
            break;
    }
    return makeTypeByteKind(payload.front());
}

base::Phrase formatTrafficCount(std::uint64_t count) {
    return base::phrase("{0}", count);
}

base::Phrase formatTrafficRange(const base::Phrase& low, const base::Phrase& high) {
    return low == high ? low : base::phrase("{0} to {1}", low, high);
}

std::string formatTrafficRate(double rate) {
    if (rate < 0.01) {
        return "<0.01";
    }
    return base::formatFixed(rate, rate < 10 ? 2 : 0);
}

/// A share that is neither nothing nor everything never rounds to 0% or 100%.
base::Phrase formatTrafficPercent(std::uint64_t count, std::uint64_t total) {
    if (count * 100 < total) {
        return base::verbatim("<1%");
    }
    return base::verbatim(std::to_string(count * 100 / total) + "%");
}

void addDistributionRows(const KindTraffic& traffic, std::vector<TrafficRow>& rows) {
    std::vector<std::pair<SentShare, std::uint64_t>> shares(traffic.distribution.rbegin(),
                                                            traffic.distribution.rend());
    std::ranges::stable_sort(shares, std::greater(), &std::pair<SentShare, std::uint64_t>::second);
    const std::uint64_t measured = traffic.measuredCount();
    std::uint64_t unlisted = measured;
    for (const auto& [share, count] : shares | std::views::take(kMaxListedShares)) {
        unlisted -= count;
        rows.push_back({true,
                        base::plural(count, "{0} message was sent to {1} of {2} nodes",
                                     "{0} messages were sent to {1} of {2} nodes", count,
                                     share.sent, share.total),
                        formatTrafficPercent(count, measured), traffic.kind.id, share});
    }
    if (unlisted > 0) {
        rows.push_back({true,
                        base::counted(unlisted, "{0} message was sent to another number of nodes",
                                      "{0} messages were sent to other numbers of nodes"),
                        formatTrafficPercent(unlisted, measured)});
    }
}

base::Phrase nameTrafficKind(const TrafficKind& kind, const payload::SchemaRef& schema) {
    if (!schema) {
        return kind.name;
    }
    for (const auto& [target, type] : schema->assignedTypes()) {
        const std::string content =
            target.typeByte ? makeTypeByteKind(*target.typeByte).id : "protobuf";
        if (target.role == payload::PayloadRole::Message && kind.id.ends_with('-' + content)) {
            return base::phrase("{0} ({1})", kind.name, type->name);
        }
    }
    return kind.name;
}

void addKindRows(const TrafficSummary& summary, const KindTraffic& traffic,
                 const payload::SchemaRef& schema, std::vector<TrafficRow>& rows) {
    const auto addDetail = [&rows](base::Phrase label, base::Phrase value) {
        rows.push_back({true, std::move(label), std::move(value)});
    };
    rows.push_back({false, nameTrafficKind(traffic.kind, schema), formatTrafficCount(traffic.count),
                    traffic.kind.id});
    if (const std::optional<double> rate = summary.findRate(traffic)) {
        addDetail(base::phrase("Rate"), base::phrase("{0}/s", formatTrafficRate(*rate)));
    }
    addDetail(base::phrase("Size"), formatTrafficRange(base::formatSize(traffic.minSize),
                                                       base::formatSize(traffic.maxSize)));
    if (traffic.isTcp) {
        return;
    }
    addDistributionRows(traffic, rows);
    if (traffic.omittedCount > 0) {
        addDetail(base::phrase("Omitted, because the capture may lack copies"),
                  formatTrafficCount(traffic.omittedCount));
    }
    const std::uint64_t closed = traffic.measuredCount() + traffic.omittedCount;
    if (closed < traffic.count) {
        addDetail(base::phrase("Waiting for further copies"),
                  formatTrafficCount(traffic.count - closed));
    }
    if (!traffic.distribution.empty()) {
        addDetail(base::phrase("Transmissions per sender"),
                  formatTrafficRange(formatTrafficCount(traffic.minTransmissions),
                                     formatTrafficCount(traffic.maxTransmissions)));
    }
    if (closed > 0) {
        addDetail(base::phrase("Relayed"), traffic.relayedCount > 0
                                               ? formatTrafficCount(traffic.relayedCount)
                                               : base::phrase("none seen"));
    }
}

}  // namespace

TrafficKind classifyMessage(const MessageRecord& message) {
    switch (message.delivery) {
        case Delivery::UserEvent:
            return {"user-event", formatDelivery(message)};
        case Delivery::Query:
            return {"query", formatDelivery(message)};
        case Delivery::Response:
            return {"response", formatDelivery(message)};
        case Delivery::Reliable:
        case Delivery::BestEffort:
        case Delivery::Broadcast:
            break;
    }
    const TrafficKind content = classifyContent(message);
    if (content.id.empty()) {
        return {};
    }
    if (message.delivery == Delivery::Reliable) {
        return {"tcp-" + content.id, base::phrase("TCP, {0}", content.name)};
    }
    return {"udp-" + content.id, base::phrase("UDP, {0}", content.name)};
}

std::uint64_t KindTraffic::measuredCount() const {
    return std::ranges::fold_left(distribution | std::views::values, std::uint64_t{0}, std::plus());
}

std::uint64_t TrafficSummary::messageCount() const {
    return std::ranges::fold_left(kinds | std::views::transform(&KindTraffic::count),
                                  std::uint64_t{0}, std::plus());
}

std::uint64_t TrafficSummary::rejectedCount() const {
    return std::ranges::fold_left(rejected | std::views::transform(&RejectedPackets::count),
                                  std::uint64_t{0}, std::plus());
}

std::optional<double> TrafficSummary::findRate(const KindTraffic& traffic) const {
    if (duration < std::chrono::seconds(1)) {
        return std::nullopt;
    }
    return static_cast<double>(traffic.count) / base::toSeconds(duration);
}

std::vector<TrafficRow> tabulateTraffic(const TrafficSummary& summary,
                                        std::optional<std::uint64_t> droppedCount,
                                        const payload::SchemaRef& schema) {
    std::vector<TrafficRow> rows{
        {false, base::phrase("Messages"), formatTrafficCount(summary.messageCount())}};
    if (summary.missingLink) {
        rows.push_back(
            {true, base::phrase("The capture has no packets between {0} and {1}",
                                summary.missingLink->first, summary.missingLink->second)});
    }
    for (const KindTraffic& traffic : summary.kinds) {
        addKindRows(summary, traffic, schema, rows);
    }
    rows.push_back(
        {false, base::phrase("Rejected packets"), formatTrafficCount(summary.rejectedCount())});
    for (const RejectedPackets& packets : summary.rejected) {
        rows.push_back({true, packets.reason, formatTrafficCount(packets.count)});
    }
    rows.push_back({false, base::phrase("Dropped packets"),
                    droppedCount ? formatTrafficCount(*droppedCount) : base::phrase("unknown")});
    return rows;
}

}  // namespace swimscope::events
