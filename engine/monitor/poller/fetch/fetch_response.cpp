#include "engine/monitor/poller/fetch/fetch_response.h"

#include <algorithm>
#include <utility>

#include "engine/common/base/checksum.h"
#include "engine/monitor/poller/limits.h"
#include "engine/node/wire/push_pull_reader.h"

namespace swimscope::poller {

namespace {

/// Sorts the rows by name. If several rows have the same name, keeps the last one received.
void sortAndDeduplicate(std::vector<ViewRow>& rows) {
    std::stable_sort(rows.begin(), rows.end(),
                     [](const ViewRow& a, const ViewRow& b) { return a.name() < b.name(); });
    std::size_t count = 0;
    for (std::size_t i = 0; i < rows.size(); ++i) {
        if (i + 1 < rows.size() && rows[i].name() == rows[i + 1].name()) {
            continue;
        }
        if (count != i) {
            rows[count] = std::move(rows[i]);
        }
        ++count;
    }
    rows.resize(count);
    rows.shrink_to_fit();
}

/// Marks the response as partial. The first reason is kept.
void markPartial(FetchResponse& response, base::Phrase reason) {
    if (!response.partial) {
        response.partial = true;
        response.reason = std::move(reason);
    }
}

/// Returns the number of bytes that the rows add to the shared identities.
std::size_t readRows(wire::PushPullReader& reader, IdentityCache& identities,
                     std::size_t availableBytes, std::uint16_t port, FetchResponse& response) {
    std::vector<ViewRow>& rows = response.rows;
    std::size_t bytes = 0;
    std::size_t tooLong = 0;
    while (rows.size() < kMaxRows && bytes <= availableBytes) {
        const auto node = reader.next();
        if (!node) {
            break;
        }
        if (node->name.size() > kMaxNameBytes || node->meta.size() > kMaxMetaBytes) {
            ++tooLong;
            continue;
        }
        wire::IdentityRef identity = identities.intern(*node, port);
        bytes += sizeof(ViewRow) + (identity.isShared() ? 0 : estimateSize(*identity));
        rows.push_back({std::move(identity), node->incarnation, wire::parseNodeState(node->state)});
    }
    if (const std::size_t missing = reader.unreadNodeCount(); missing > 0) {
        if (rows.size() == kMaxRows) {
            markPartial(response, base::phrase("only the first {0} nodes are shown", kMaxRows));
        } else if (bytes > availableBytes) {
            markPartial(response,
                        base::phrase("{0} of {1} member list entries exceed the memory limit",
                                     missing, missing + rows.size()));
        } else {
            markPartial(response, base::phrase("{0} of {1} member list entries are missing",
                                               missing, missing + rows.size()));
        }
    }
    if (tooLong > 0) {
        markPartial(
            response,
            base::plural(tooLong, "{0} node is omitted because its name or metadata is too long",
                         "{0} nodes are omitted because their names or metadata are too long",
                         tooLong));
    }
    sortAndDeduplicate(rows);
    return bytes;
}

std::string formatChecksum(base::BytesView bytes) {
    const std::uint32_t checksum = base::crc32(bytes);
    base::Bytes bigEndian;
    for (const int shift : {24, 16, 8, 0}) {
        bigEndian.push_back(static_cast<std::uint8_t>(checksum >> shift));
    }
    return base::toHex(bigEndian);
}

}  // namespace

FetchResponse parseFetchResponse(base::BytesView body, IdentityCache& identities,
                                 ViewBudget& budget, std::uint16_t port, bool isOnDemand) {
    FetchResponse response;
    wire::PushPullReader reader(body);
    const std::size_t rowBytes =
        readRows(reader, identities, budget.availableBytes(), port, response);

    const base::BytesView state = reader.userState();
    response.userStateBytes = state.size();
    if (!reader.isUserStateComplete()) {
        markPartial(response, base::phrase("the application state is truncated"));
    }
    if (budget.canKeepState(state.size(), isOnDemand)) {
        response.userState = base::toBytes(state.first(std::min(state.size(), kMaxUserStateBytes)));
    } else {
        if (reader.isUserStateComplete()) {
            response.omitted = {state.size(), base::crc32(state)};
        }
        markPartial(
            response,
            base::phrase("the application state ({0} bytes, CRC-32 {1}) exceeds the memory limit",
                         state.size(), formatChecksum(state)));
    }
    response.lease = budget.lease(rowBytes + response.userState.size());
    return response;
}

}  // namespace swimscope::poller
