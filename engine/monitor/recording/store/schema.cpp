#include "engine/monitor/recording/store/schema.h"

#include <algorithm>
#include <array>
#include <set>
#include <string>
#include <utility>

#include "engine/common/base/output_file.h"
#include "engine/monitor/recording/store/files.h"

namespace swimscope::recording::storage {

namespace {

constexpr std::int64_t kSchemaVersion = 5;

/// checkSchema() compares this text with the file, so any change requires a new kSchemaVersion.
constexpr std::array kSchema = {
    "CREATE TABLE recording (id INTEGER PRIMARY KEY, cluster_name TEXT, writer_version TEXT)",
    "CREATE TABLE seeds (seed TEXT)",
    "CREATE TABLE segments (id INTEGER PRIMARY KEY, from_ms INTEGER, until_ms INTEGER, "
    "starts_session INTEGER, has_payloads INTEGER, data BLOB)",
    "CREATE INDEX segments_with_payloads ON segments (id) WHERE has_payloads",
    "CREATE TABLE blocks (id INTEGER PRIMARY KEY, segment_id INTEGER, data BLOB)",
    "CREATE TABLE periods (id INTEGER PRIMARY KEY, from_ms INTEGER, until_ms INTEGER)",
    "CREATE TABLE nodes (id INTEGER PRIMARY KEY AUTOINCREMENT, name TEXT UNIQUE, address TEXT, "
    "data BLOB)",
    "CREATE TABLE node_tags (node TEXT, key TEXT, value TEXT, PRIMARY KEY (node, key)) "
    "WITHOUT ROWID",
    "CREATE TABLE node_states (from_ms INTEGER, until_ms INTEGER, node TEXT, state TEXT)",
    "CREATE INDEX node_states_by_end ON node_states (until_ms, node)",
    "CREATE TABLE findings (id TEXT PRIMARY KEY, from_ms INTEGER, until_ms INTEGER, "
    "is_resolved INTEGER, detected_ms INTEGER, code TEXT, severity TEXT, title TEXT, data BLOB)",
    "CREATE INDEX findings_by_end ON findings (until_ms)",
    "CREATE TABLE events (at_ms INTEGER, kind TEXT, severity TEXT, node TEXT, text TEXT, "
    "data BLOB)",
    "CREATE INDEX events_by_time ON events (at_ms)",
    "CREATE TABLE suspicions (at_ms INTEGER, node TEXT, suspected_by TEXT)",
    "CREATE INDEX suspicions_by_time ON suspicions (at_ms)",
    "CREATE TABLE cluster_rtt (from_ms INTEGER PRIMARY KEY, until_ms INTEGER, answered INTEGER, "
    "lost INTEGER, p50_us INTEGER, p99_us INTEGER, slowest_node TEXT)",
    "CREATE TABLE node_rtt (from_ms INTEGER, node_id INTEGER, until_ms INTEGER, answered INTEGER, "
    "lost INTEGER, p50_us INTEGER, p99_us INTEGER, PRIMARY KEY (from_ms, node_id)) WITHOUT ROWID",
};

struct OptionalTableDefinition {
    const char* name;
    const char* sql;
};
/// In the order of OptionalTable. Any change requires a new kSchemaVersion too.
constexpr OptionalTableDefinition kOptionalTables[] = {
    {"connection",
     "CREATE TABLE connection (id INTEGER PRIMARY KEY, profile TEXT, requires_encryption INTEGER)"},
    {"journal",
     "CREATE TABLE journal (id INTEGER PRIMARY KEY, segment_id INTEGER, from_ms INTEGER, data "
     "BLOB)"},
    {"leaders",
     "CREATE TABLE leaders (from_ms INTEGER, until_ms INTEGER, site TEXT, leader TEXT, "
     "is_outage INTEGER)"},
};

bool hasDefinition(Database& database, const char* sql) {
    return database.queryInteger("SELECT count(*) FROM sqlite_schema WHERE sql = ?", {sql}) > 0;
}

void addDefinition(Database& database, const char* sql) {
    if (!hasDefinition(database, sql)) {
        database.run(sql);
    }
}

}  // namespace

void createSchema(Database& database) {
    database.run("PRAGMA application_id = " + std::to_string(base::kRecordingApplicationId));
    database.run("PRAGMA user_version = " + std::to_string(kSchemaVersion));
    for (const char* statement : kSchema) {
        database.run(statement);
    }
}

void checkSchema(Database& database) {
    database.run("PRAGMA application_id", {}, [&](const Row& row) {
        // Read as text, because the IDs of other applications can be negative.
        if (row.text(0) != std::to_string(base::kRecordingApplicationId)) {
            database.fail(makeNotRecordingError(database.displayName()));
        }
    });
    const std::int64_t version = database.queryInteger("PRAGMA user_version");
    if (version > kSchemaVersion) {
        database.fail(makeNewerVersionError(database.displayName()));
    } else if (version > 0 && version < kSchemaVersion) {
        database.fail(makeOlderVersionError(database.displayName()));
    }
    // An exact match rules out views, virtual tables and generated columns. Objects that a user has
    // added are ignored.
    std::set<std::string> missing(kSchema.begin(), kSchema.end());
    database.run("SELECT sql, lower(name) FROM sqlite_schema", {}, [&](const Row& row) {
        missing.erase(row.text(0));
        for (const OptionalTableDefinition& table : kOptionalTables) {
            if (row.text(1) == table.name && row.text(0) != table.sql) {
                database.failAsDamaged();
            }
        }
    });
    if (version != kSchemaVersion || !missing.empty()) {
        database.failAsDamaged();
    }
}

bool hasTable(Database& database, OptionalTable table) {
    return hasDefinition(database, kOptionalTables[std::to_underlying(table)].sql);
}

void addTable(Database& database, OptionalTable table) {
    addDefinition(database, kOptionalTables[std::to_underlying(table)].sql);
}

void upgradeSchema(Database& database) {
    for (const OptionalTableDefinition& table : kOptionalTables) {
        addDefinition(database, table.sql);
    }
}

StoredConnection queryConnection(Database& database) {
    StoredConnection connection;
    if (hasTable(database, OptionalTable::Connection)) {
        database.run("SELECT profile, requires_encryption FROM connection LIMIT 1", {},
                     [&](const Row& row) {
                         connection.profileId = row.text(0);
                         connection.requiresEncryption = row.integer(1, 1) == 1;
                     });
    }
    database.run("SELECT seed FROM seeds", {},
                 [&](const Row& row) { connection.seeds.push_back(row.text(0)); });
    return connection;
}

std::optional<TimeRange> queryExtent(Database& database) {
    std::optional<TimeRange> extent;
    for (const char* sql : {"SELECT from_ms, until_ms FROM segments ORDER BY id LIMIT 1",
                            "SELECT from_ms, until_ms FROM segments ORDER BY id DESC LIMIT 1",
                            "SELECT from_ms, until_ms FROM periods ORDER BY id LIMIT 1",
                            "SELECT from_ms, until_ms FROM periods ORDER BY id DESC LIMIT 1"}) {
        database.run(sql, {}, [&](const Row& row) {
            const TimeRange time = row.range(0);
            const TimeRange known = extent.value_or(time);
            extent = TimeRange{std::min(known.from, time.from), std::max(known.until, time.until)};
        });
    }
    return extent;
}

base::WallTime queryObservedUntil(Database& database) {
    base::WallTime until{};
    database.run("SELECT until_ms FROM periods ORDER BY id DESC LIMIT 1", {},
                 [&](const Row& row) { until = row.time(0); });
    return until;
}

base::WallTime subtractAge(base::WallTime now, base::Duration age) {
    return std::clamp(now - std::chrono::floor<std::chrono::milliseconds>(age), base::WallTime{},
                      now);
}

}  // namespace swimscope::recording::storage
