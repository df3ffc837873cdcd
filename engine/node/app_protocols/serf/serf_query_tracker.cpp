#include "engine/node/app_protocols/serf/serf_query_tracker.h"

#include <algorithm>
#include <utility>

#include "engine/common/msgpack/field.h"
#include "engine/common/msgpack/writer.h"
#include "engine/node/app_protocols/limits.h"
#include "engine/payload/gossip_keys.h"

namespace swimscope::app_protocols {

namespace {

/// Returns a Go regular expression that matches exactly `text`.
std::string makeExactExpression(std::string_view text) {
    std::string expression = "^";
    for (const char letter : text) {
        if (std::string_view("\\.+*?()|[]{}^$").contains(letter)) {
            expression += '\\';
        }
        expression += letter;
    }
    return expression + "$";
}

}  // namespace

base::Bytes encodeNodeFilter(const std::vector<std::string>& names) {
    base::Bytes out{0};
    msgpack::Writer(out).writeArray(names);
    return out;
}

base::Bytes encodeTagFilter(std::string_view expression, std::string_view tag) {
    base::Bytes out{1};
    msgpack::Writer(out).writeFields(msgpack::Field{"Expr", expression},
                                     msgpack::Field{"Tag", tag});
    return out;
}

SerfQuery toSerfQuery(const UserQuery& query) {
    SerfQuery message;
    if (!query.nodes.empty()) {
        message.filters.push_back(encodeNodeFilter(query.nodes));
    }
    for (const auto& [key, value] : query.tags) {
        message.filters.push_back(encodeTagFilter(makeExactExpression(value), key));
    }
    message.flags = kSerfFlagAck;
    message.timeoutNs = std::chrono::nanoseconds(query.timeout).count();
    message.name = query.name;
    message.payload = query.payload;
    return message;
}

base::Status SerfQueryTracker::add(base::Instant now, const SerfQuery& message,
                                   const QueryContext& context) {
    if (m_open.size() >= kMaxOpenQueries || m_open.contains(message.ltime)) {
        return base::Error{base::phrase("Cannot send: too many queries are in progress.")};
    }
    OpenQuery query{context.id, message.id, now, now + std::chrono::nanoseconds(message.timeoutNs)};
    for (const std::string& name : context.expectedNodes) {
        query.nodes[name].isExpected = true;
    }
    query.outstanding = query.nodes.size();
    query.maxNodes = query.nodes.size() + kMaxUnexpectedResponders;
    m_open.emplace(message.ltime, std::move(query));
    return {};
}

void SerfQueryTracker::handleResponse(base::Instant now, SerfQueryResponse response,
                                      AppOutput& out) {
    const auto found = m_open.find(response.ltime);
    if (found == m_open.end() || found->second.id != response.id) {
        return;
    }
    OpenQuery& query = found->second;
    if (!query.nodes.contains(response.from) &&
        (query.nodes.size() >= query.maxNodes || response.from.size() > kMaxDisplayedText)) {
        return;
    }
    Replies& replies = query.nodes[response.from];
    const bool isAck = (response.flags & kSerfFlagAck) != 0;
    bool& wasReceived = isAck ? replies.hasAck : replies.hasResponse;
    if (wasReceived) {
        return;
    }
    wasReceived = true;
    QueryResponse event{query.command, std::move(response.from), isAck, now - query.sentAt};
    if (!isAck && payload::containsKeys(response.payload)) {
        event.omitted = response.payload.size();
    } else if (!isAck) {
        event.payload = std::move(response.payload);
    }
    out.events.emplace_back(std::move(event));
    if (isAck || !replies.isExpected) {
        return;
    }
    --query.outstanding;
    if (query.outstanding == 0) {
        out.events.emplace_back(summarize(query));
        m_open.erase(found);
    }
}

std::optional<base::Instant> SerfQueryTracker::deadline() const {
    std::optional<base::Instant> earliest;
    for (const auto& [ltime, query] : m_open) {
        earliest = std::min(earliest.value_or(query.deadline), query.deadline);
    }
    return earliest;
}

void SerfQueryTracker::expire(base::Instant now, AppOutput& out) {
    for (auto entry = m_open.begin(); entry != m_open.end();) {
        if (now < entry->second.deadline) {
            ++entry;
            continue;
        }
        out.events.emplace_back(summarize(entry->second));
        entry = m_open.erase(entry);
    }
}

QueryFinished SerfQueryTracker::summarize(const OpenQuery& query) {
    QueryFinished summary{.id = query.command};
    for (const auto& [name, replies] : query.nodes) {
        if (replies.hasResponse) {
            ++summary.responses;
        } else {
            (replies.hasAck ? summary.ackOnly : summary.noReply).push_back(name);
        }
    }
    return summary;
}

}  // namespace swimscope::app_protocols
