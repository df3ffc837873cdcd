#include "engine/programs/cli/output/feed_json.h"

#include <algorithm>

#include "engine/node/app_protocols/app_protocol.h"
#include "engine/programs/cli/output/metrics.h"

namespace swimscope::cli {

namespace {

JsonLine metricsJson(const events::NodeMetrics& metrics) {
    JsonLine json;
    for (const NamedMetric& metric : listMetrics(metrics)) {
        if (metric.fractional) {
            json.add(metric.name, metric.value);
        } else {
            json.add(metric.name, static_cast<std::uint64_t>(metric.value));
        }
    }
    return json;
}

JsonLine connectionJson(const events::ConnectionState& state, const events::FeedRecord& record) {
    JsonLine json = beginLine("connection", record.wallTime);
    json.add("mode", events::accessModeName(state.mode))
        .add("state", events::connectionStateName(state.kind))
        .addTime("since", record.wallTime - (record.instant - state.since))
        .add("listedBy", state.listedBy)
        .add("observers", state.observerCount);
    if (state.measuredNodes > 0) {
        json.add("measured", state.measuredNodes);
    }
    return json.add("text", state.text.english());
}

}  // namespace

void addIdentityFields(JsonLine& json, const wire::Identity& identity,
                       app_protocols::Tags productTags) {
    productTags.merge(app_protocols::readTags(identity.meta()));
    json.add("address", identity.address().ip.empty() ? "" : identity.address().toString())
        .addBytes(app_protocols::displayableMeta(identity.meta()), "meta", "metaHex")
        .add("tags", productTags);
}

JsonLine entryJson(const events::JournalEntry& entry) {
    JsonLine json = beginLine(events::describeKind(entry.kind).name, entry.time);
    json.add("id", entry.id)
        .add("category", events::journalCategoryName(entry.category()))
        .add("severity", events::journalSeverityName(entry.severity))
        .add("routine", entry.isRoutine)
        .addIfNotEmpty("node", entry.node())
        .add("text", entry.text.english())
        .add("source", entry.source.english())
        .add("count", std::max(entry.count, 1u))
        .addIfNotEmpty("callback", entry.callback)
        .addIfNotEmpty("from", entry.from);
    if (!entry.peer.ip.empty()) {
        json.add("peer", entry.peer.toString());
    }
    if (entry.state) {
        json.add("state", swim::stateName(*entry.state));
    }
    if (entry.incarnation) {
        json.add("incarnation", *entry.incarnation);
    }
    if (entry.identity) {
        addIdentityFields(json, *entry.identity);
    }
    if (!entry.findingId.empty()) {
        json.add("findingId", entry.findingId).add("nodes", entry.nodes);
    } else if (entry.kind == events::JournalKind::Summary) {
        json.add("nodes", entry.nodes);
    }
    return json;
}

JsonLine resultJson(const events::CommandResult& result, base::WallTime time) {
    JsonLine json = beginLine("result", time);
    json.add("id", result.id)
        .add("ok", result.ok)
        .add("final", result.final)
        .add("text", result.text);
    if (result.elapsed) {
        json.addMilliseconds("tookMs", result.elapsed);
    }
    if (result.members) {
        std::vector<JsonLine> members;
        for (const swim::Member& member : *result.members) {
            members.emplace_back()
                .add("node", member.name())
                .add("state", swim::stateName(member.state))
                .add("incarnation", member.incarnation);
            addIdentityFields(members.back(), *member.identity);
        }
        json.addObjects("members", members);
    }
    if (result.metrics) {
        json.addObject("metrics", metricsJson(*result.metrics));
    }
    return json;
}

std::string sessionJson(const events::FeedRecord& record) {
    const auto& update = std::get<events::SessionUpdate>(record.value);
    switch (update.changed) {
        case events::SessionUpdate::Part::Start:
            return beginLine("started", record.wallTime)
                .add("node", update.started->name)
                .add("address", update.started->address.toString())
                .add("app", update.started->app)
                .add("label", update.started->label)
                .add("encrypted", update.started->encrypted)
                .finish();
        case events::SessionUpdate::Part::Connection:
            return connectionJson(update.connection, record).finish();
        case events::SessionUpdate::Part::End:
            return beginLine("ended", record.wallTime)
                .add("reason", update.endReason->english())
                .finish();
        case events::SessionUpdate::Part::Polling:
        case events::SessionUpdate::Part::Capture:
            break;
    }
    return {};
}

}  // namespace swimscope::cli
