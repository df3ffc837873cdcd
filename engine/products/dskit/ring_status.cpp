#include "engine/products/dskit/ring_status.h"

#include <algorithm>
#include <set>

#include "dskit/dskit.pb.h"
#include "engine/products/protobuf_parse.h"

namespace swimscope::products {

namespace {

/// The key is the ring's key. All heartbeat ages change with each response, so they are stored as
/// one version: the wall time in nanoseconds to which they refer.
constexpr std::string_view kMergedRingTable = "merged-ring";
/// Like kRingTable, with a dskit::MergedInstancePb as the value.
constexpr std::string_view kMergedInstanceTable = "merged-instance";

/// Returns the time of the heartbeat plus its age, in nanoseconds modulo 2^64.
std::uint64_t addHeartbeatAge(const RingRow& row) {
    return std::uint64_t{row.entry.heartbeat} * std::nano::den +
           static_cast<std::uint64_t>(row.heartbeatAge.count());
}

}  // namespace

bool RingStatus::isIngesterRing() const {
    return name() == "ingester";
}

std::string_view RingStatus::name() const {
    // Mimir's rulers use the same key as the ingesters of all products, with another prefix.
    if (key.starts_with("rulers/")) {
        return "ruler";
    }
    const std::string_view last = std::string_view(key).substr(key.rfind('/') + 1);
    return last == "ring" ? "ingester" : last;
}

std::size_t RingStatus::healthyCount() const {
    return static_cast<std::size_t>(std::ranges::count(rows, true, &RingRow::isHealthy));
}

base::Phrase RingStatus::summary() const {
    std::set<std::string_view> zones;
    std::size_t readOnly = 0;
    std::size_t unknown = 0;
    for (const RingRow& row : rows) {
        if (row.isHealthy && !row.entry.zone.empty()) {
            zones.insert(row.entry.zone);
        }
        if (row.entry.isReadOnly()) {
            ++readOnly;
        }
        if (!row.entry.hasKnownState()) {
            ++unknown;
        }
    }
    base::Phrase text =
        isIngesterRing()
            ? base::phrase("{0} of {1} ingesters healthy", healthyCount(), rows.size())
            : base::phrase("{0} of {1} {2} instances healthy", healthyCount(), rows.size(), name());
    if (!zones.empty()) {
        text =
            base::plural(zones.size(), "{0}, in {1} zone", "{0}, in {1} zones", text, zones.size());
    }
    if (readOnly > 0) {
        text = base::phrase("{0}, {1} read-only", text, readOnly);
    }
    if (unknown > 0) {
        text = base::phrase("{0}, {1} in an unknown state", text, unknown);
    }
    return text;
}

void addMergedRings(std::span<const RingStatus> rings, StateBuilder& out) {
    for (const RingStatus& ring : rings) {
        const std::uint64_t time = ring.rows.empty() ? 0 : addHeartbeatAge(ring.rows.front());
        dskit::MergedRingPb header;
        header.set_left_count(ring.leftCount);
        out.selectTable(kMergedRingTable);
        out.add({ring.key, time, header.SerializeAsString()});
        out.selectTable(kMergedInstanceTable, ring.key);
        for (const RingRow& row : ring.rows) {
            dskit::MergedInstancePb pb;
            pb.set_entry(encodeInstanceValue(row.entry));
            pb.set_node(row.node);
            pb.set_state(row.state);
            pb.set_age_correction(static_cast<std::int64_t>(addHeartbeatAge(row) - time));
            pb.set_is_healthy(row.isHealthy);
            pb.mutable_outdated_copies()->Add(row.outdatedCopies.begin(), row.outdatedCopies.end());
            out.add({row.entry.id, row.entry.heartbeat, pb.SerializeAsString()});
        }
    }
}

std::vector<RingStatus> readMergedRings(const poller::DecodedState& state) {
    constexpr base::Duration kMaxAge = std::chrono::hours(24 * 365 * 200);
    std::vector<RingStatus> rings;
    for (const poller::StateRecord header : state.records(kMergedRingTable)) {
        RingStatus ring{std::string(header.key),
                        {},
                        parseRecord<dskit::MergedRingPb>(header.value).left_count()};
        for (const poller::StateRecord record : state.records(kMergedInstanceTable, header.key)) {
            const auto pb = parseRecord<dskit::MergedInstancePb>(record.value);
            RingRow row{readInstance({record.key, record.version, pb.entry()}),
                        pb.node(),
                        pb.state(),
                        {},
                        pb.is_healthy(),
                        {pb.outdated_copies().begin(), pb.outdated_copies().end()}};
            const std::uint64_t age = header.version +
                                      static_cast<std::uint64_t>(pb.age_correction()) -
                                      addHeartbeatAge(row);
            row.heartbeatAge =
                std::clamp(base::Duration(static_cast<std::int64_t>(age)), -kMaxAge, kMaxAge);
            ring.rows.push_back(std::move(row));
        }
        rings.push_back(std::move(ring));
    }
    std::ranges::stable_sort(rings, std::greater(), &RingStatus::isIngesterRing);
    return rings;
}

StateTable describeRing(const RingStatus& ring) {
    StateTable table{"ringInstance",
                     base::verbatim(std::string(ring.name())),
                     phrase("Ring {0}: {1}", ring.key, ring.summary()),
                     {{"id", phrase("Instance")},
                      {"zone", phrase("Zone"), true},
                      {"state", phrase("State")},
                      {"readOnly", phrase("Read-only"), true},
                      {"address", phrase("Address")},
                      {"registeredAt", phrase("Registered")},
                      {"heartbeatAgeMs", phrase("Heartbeat age")},
                      {"tokens", phrase("Tokens")},
                      {"ownership", phrase("Ownership")},
                      {"outdatedOn", phrase("Outdated on"), true},
                      {"ring"},
                      {"node"},
                      {"heartbeat"}}};
    for (const RingRow& row : ring.rows) {
        const RingInstance& entry = row.entry;
        table.rows.push_back(
            {entry.id,
             {{entry.id},
              {entry.zone},
              {row.state, !row.isHealthy},
              {entry.isReadOnly()},
              {entry.address},
              {toStateTime(base::WallTime(std::chrono::seconds(entry.registered)))},
              {row.heartbeatAge},
              {std::uint64_t{entry.tokenCount}},
              {entry.ownership / 1e4},
              {row.outdatedCopies, !row.outdatedCopies.empty()},
              {ring.key},
              {row.node},
              {std::uint64_t{entry.heartbeat}}},
             {row.node}});
    }
    return table;
}

}  // namespace swimscope::products
