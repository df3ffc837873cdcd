#pragma once

#include <atomic>
#include <concepts>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "engine/common/base/bytes.h"
#include "engine/common/base/result.h"
#include "engine/monitor/recording/store/limits.h"
#include "engine/monitor/recording/summary.h"

struct sqlite3;
struct sqlite3_stmt;

/// Internals of the store.
namespace swimscope::recording::storage {

/// A statement parameter. A time is stored as milliseconds since the Unix epoch, rounded down.
struct Value {
    Value() = default;
    template <std::integral Number>
    Value(Number number) : content(static_cast<std::int64_t>(number)) {}
    Value(base::WallTime time) : Value(base::toUnixMilliseconds(time)) {}
    Value(std::string text) : content(std::move(text)) {}
    Value(std::string_view text) : Value(std::string(text)) {}
    Value(const char* text) : Value(std::string(text)) {}
    Value(base::Bytes bytes) : content(std::move(bytes)) {}

    std::variant<std::monostate, std::int64_t, std::string, base::Bytes> content;
};
using Values = std::vector<Value>;

/// A statement that runs in a later transaction. `sql` must have static storage duration.
struct PendingStatement {
    const char* sql = nullptr;
    Values parameters;
};
using Batch = std::vector<PendingStatement>;

class Database;

/// The current row of a query. A value of the wrong type or outside its range marks the database as
/// damaged and is replaced by a valid one.
class Row {
public:
    Row(Database& database, sqlite3_stmt* statement)
        : m_database(database), m_statement(statement) {}

    bool isNull(int column) const;
    /// Returns a number from 0 to `max`.
    std::int64_t integer(int column, std::int64_t max = INT64_MAX) const;
    base::WallTime time(int column) const;
    /// Returns the range in `column` and the next column.
    TimeRange range(int column) const;
    /// Returns at most kMaxTextBytes.
    std::string text(int column) const;
    /// The view is valid until the next row.
    base::BytesView blob(int column) const;
    Values values() const;

private:
    Database& m_database;
    sqlite3_stmt* m_statement;
};

/// A SQLite connection with defensive settings. After a failure, all statements are skipped until
/// the next transaction, so that callers check for errors only once. Not thread-safe.
class Database {
public:
    enum class Access : std::uint8_t {
        Write,
        Read,
        /// Reads without locks and ignores the write-ahead log. The file must have no writer.
        ReadImmutable,
    };

    /// Opens an existing file or a memory location; see status(). Errors refer to `displayName`.
    Database(const std::string& location, Access access, std::string displayName);

    /// Runs `work` in a transaction, and rolls it back after a failure. A reader fails if its
    /// queries return more than `maxBytes` or take more than kMaxReadSteps.
    base::Status transact(const std::function<void()>& work,
                          std::uint64_t maxBytes = kMaxReadBytes);
    /// Runs one statement and calls `onRow` for each row. `onRow` may run other statements.
    void run(std::string_view sql, const Values& parameters = {},
             const std::function<void(const Row&)>& onRow = {});
    /// Returns the first column of a single row, or 0 if it is null or there is no row.
    std::int64_t queryInteger(std::string_view sql, const Values& parameters = {});
    /// Returns the size of the pages, without the write-ahead log.
    std::uint64_t querySize();
    /// Sets whether statements wait for the locks of other connections. The default is true.
    void setWaitsForLocks(bool waits);
    /// Makes the statements of a reader fail while `*flag` is true, until a transaction has failed.
    /// `flag` may be null.
    void setCancellationFlag(const std::atomic<bool>* flag) { m_isCanceled = flag; }
    /// Returns true if the file has been deleted, renamed or replaced since it was opened.
    bool hasMoved() const;
    /// Returns true if the file starts like a SQLite database. Bypasses the cache and the
    /// write-ahead log.
    bool hasValidHeader() const;

    base::Status status() const;
    const std::string& displayName() const { return m_displayName; }
    /// Keeps the first error.
    void fail(base::Error error);
    void failAsDamaged();

private:
    struct Closer {
        void operator()(sqlite3* connection) const;
        void operator()(sqlite3_stmt* statement) const;
    };

    void configure();
    bool isCanceled() const { return m_isCanceled != nullptr && *m_isCanceled; }
    sqlite3_stmt* prepare(std::string_view sql);
    /// Records the error if `code` is one. Returns true if no error has occurred.
    bool check(int code);
    void chargeRow(sqlite3_stmt* statement);

    std::string m_displayName;
    Access m_access;
    std::unique_ptr<sqlite3, Closer> m_connection;
    std::map<std::string, std::unique_ptr<sqlite3_stmt, Closer>, std::less<>> m_statements;
    std::optional<base::Error> m_error;
    std::uint64_t m_remainingBytes = kMaxReadBytes;
    std::uint64_t m_steps = 0;
    const std::atomic<bool>* m_isCanceled = nullptr;
};

inline constexpr std::string_view kMemoryPrefix = "memdb:/";

inline bool isMemoryLocation(std::string_view location) {
    return location.starts_with(kMemoryPrefix);
}

}  // namespace swimscope::recording::storage
