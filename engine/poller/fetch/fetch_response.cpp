#include "engine/poller/fetch/fetch_response.h"

#include <algorithm>
#include <utility>

#include "engine/poller/limits.h"
#include "engine/wire/push_pull_reader.h"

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

base::Phrase formatMissingRows(std::size_t missing, std::size_t read) {
    return base::phrase("{0} of {1} member list entries are missing", missing, missing + read);
}

}  // namespace

FetchResponse parseFetchResponse(base::BytesView body, IdentityCache& identities,
                                 std::uint16_t port) {
    FetchResponse response;
    wire::PushPullReader reader(body);
    std::size_t tooLong = 0;
    while (response.rows.size() < kMaxRows) {
        const auto node = reader.next();
        if (!node) {
            break;
        }
        if (node->name.size() > kMaxNameBytes || node->meta.size() > kMaxMetaBytes) {
            ++tooLong;
            continue;
        }
        response.rows.push_back(
            {identities.intern(*node, port), node->incarnation, wire::parseNodeState(node->state)});
    }
    if (reader.unreadNodeCount() > 0) {
        response.partial = true;
        response.reason = response.rows.size() == kMaxRows
                              ? base::phrase("only the first {0} nodes are shown", kMaxRows)
                              : formatMissingRows(reader.unreadNodeCount(), response.rows.size());
    }
    if (!response.partial && tooLong > 0) {
        response.partial = true;
        response.reason = base::plural(
            tooLong, "{0} node is omitted because its name or metadata is too long",
            "{0} nodes are omitted because their names or metadata are too long", tooLong);
    }
    const base::BytesView state = reader.userState();
    response.userState = base::toBytes(state.first(std::min(state.size(), kMaxUserStateBytes)));
    if (!response.partial && !reader.isUserStateComplete()) {
        response.partial = true;
        response.reason = base::phrase("the application state is truncated");
    }
    sortAndDeduplicate(response.rows);
    return response;
}

}  // namespace swimscope::poller
