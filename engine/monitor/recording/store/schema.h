#pragma once

#include <cstdint>
#include <optional>

#include "engine/common/base/bytes.h"
#include "engine/monitor/recording/store/database.h"
#include "engine/monitor/recording/store/stored_connection.h"

/// The tables of a recording, which recording.md describes. Errors are left in the Database.
namespace swimscope::recording::storage {

/// Creates the tables in an empty database. Requires a transaction.
void createSchema(Database& database);
/// Fails unless the database is a recording with a supported format and unmodified tables.
void checkSchema(Database& database);

/// The tables that a recording can lack. An export has no Connection, and the others were added
/// without a new version of the schema.
enum class OptionalTable : std::uint8_t { Connection, Journal, Leaders };
bool hasTable(Database& database, OptionalTable table);
/// Does nothing if the table exists.
void addTable(Database& database, OptionalTable table);
/// Brings a database that has passed checkSchema() to the form that a session writes.
void upgradeSchema(Database& database);

StoredConnection queryConnection(Database& database);

/// Returns the first and last recorded instant, or nullopt if nothing has been recorded.
std::optional<TimeRange> queryExtent(Database& database);
/// Returns the end of the last observed period, which is also the end of all open rows.
base::WallTime queryObservedUntil(Database& database);

/// Returns the time `age` before `now`, limited to the range from the epoch to `now`.
base::WallTime subtractAge(base::WallTime now, base::Duration age);

}  // namespace swimscope::recording::storage
