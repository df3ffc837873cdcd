#include "engine/monitor/events/journal_entry.h"

#include <algorithm>
#include <array>

#include "engine/common/base/check.h"
#include "engine/common/base/format.h"
#include "engine/common/base/text_list.h"
#include "engine/monitor/events/journal_text.h"
#include "engine/node/app_protocols/app_protocol.h"
#include "engine/node/app_protocols/display_tags.h"
#include "engine/node/app_protocols/limits.h"

namespace swimscope::events {

namespace {

const std::vector<JournalKindInfo>& listKinds() {
    using base::phrase;
    using enum JournalKind;
    using enum JournalCategory;
    static const std::vector<JournalKindInfo> kinds{
        {Joined, "joined", phrase("join"), Members},
        {ClusterJoined, "clusterJoined", phrase("join"), Members},
        {Suspected, "suspected", phrase("suspect"), Members},
        {Confirmed, "confirmed", phrase("confirm"), Members},
        {Refuted, "refuted", phrase("refute"), Members},
        {Died, "died", phrase("dead"), Members},
        {Recovered, "recovered", phrase("recovered"), Members},
        {Left, "left", phrase("leave"), Members},
        {Reaped, "reaped", phrase("reap"), Members},
        {Updated, "updated", phrase("update"), Members},
        {Moved, "moved", phrase("moved"), Members},
        {Restarted, "restarted", phrase("restart"), Members},
        {Replaced, "replaced", phrase("replaced"), Members},
        {Disputed, "disputed", phrase("disputed"), Members},
        {DisputeEnded, "disputeEnded", phrase("undisputed"), Members},
        {LeaderChanged, "leaderChanged", phrase("leader"), Members},
        {SerfStatus, "serfStatus", phrase("status"), Members},
        {NameConflict, "nameConflict", phrase("conflict"), Members},
        {LocalNameConflict, "localNameConflict", phrase("conflict"), Members},
        {LocalRefutation, "localRefutation", phrase("refute"), Members},
        {Summary, "summary", phrase("summary"), Members},
        {FindingBegan, "findingBegan", phrase("finding"), Findings},
        {FindingChanged, "findingChanged", phrase("finding"), Findings},
        {FindingResolved, "findingResolved", phrase("resolved"), Findings},
        {FindingUnchecked, "findingUnchecked", phrase("no longer checked"), Findings},
        {Incident, "incident", phrase("incident"), Findings},
        {IncidentResolved, "incidentResolved", phrase("resolved"), Findings},
        {ConnectionLost, "connectionLost", phrase("offline"), Findings},
        {ConnectionRestored, "connectionRestored", phrase("reconnected"), Findings},
        {Gossip, "gossip", phrase("gossip"), Traffic},
        {Ping, "ping", phrase("ping"), Traffic},
        {ProbeFailed, "probeFailed", phrase("probe"), Traffic},
        {UdpBlocked, "udpBlocked", phrase("probe"), Traffic},
        {PushPull, "pushPull", phrase("push/pull"), Traffic},
        {PollFailed, "pollFailed", phrase("poll failed"), Traffic},
        {Rejected, "rejected", phrase("error"), Traffic},
        {InternalQuery, "internalQuery", phrase("query"), Traffic},
        {Health, "health", phrase("health"), Session},
        {Diagnosis, "diagnosis", phrase("diagnosis"), Session},
        {CommandFailed, "commandFailed", phrase("command"), Session},
        {Notice, "notice", phrase("notice"), Session},
        {RecordsDropped, "recordsDropped", phrase("dropped"), Session},
        {Unknown, "unknown", phrase("unknown"), Session},
    };
    return kinds;
}

}  // namespace

const JournalKindInfo& describeKind(JournalKind kind) {
    const auto row = std::ranges::find(listKinds(), kind, &JournalKindInfo::kind);
    base::check(row != listKinds().end());
    return *row;
}

JournalKind parseJournalKind(std::string_view name) {
    for (const JournalKindInfo& row : listKinds()) {
        if (name == row.name) {
            return row.kind;
        }
    }
    return JournalKind::Unknown;
}

const char* journalCategoryName(JournalCategory category) {
    constexpr std::array kNames{"members", "findings", "traffic", "session"};
    return kNames[static_cast<std::size_t>(category)];
}

const char* journalSeverityName(JournalSeverity severity) {
    constexpr std::array kNames{"info", "notice", "warning", "error"};
    return kNames[static_cast<std::size_t>(severity)];
}

std::string JournalEntry::subject() const {
    if (!node().empty()) {
        return base::printableName(node());
    }
    return peer.ip.empty() ? "" : peer.toString();
}

JournalEntry JournalEntry::makeSingleJoin(std::size_t index) const {
    JournalEntry entry = describeJoin((*joinedNodes)[index]);
    entry.id = id + 1 + index;
    entry.time = time;
    entry.isRoutine = true;
    entry.source = source;
    if (callback.empty()) {
        entry.callback.clear();
    }
    return entry;
}

std::string formatMetadata(base::BytesView meta, const payload::SchemaRef& schema) {
    std::string text;
    for (const auto& [key, value] : app_protocols::readTags(meta)) {
        base::appendItem(text, " ", base::printable(key) + "=" + base::printable(value));
    }
    if (!text.empty()) {
        return text;
    }
    return app_protocols::previewMeta(meta, app_protocols::kMaxMetaBytes, schema).english();
}

}  // namespace swimscope::events
