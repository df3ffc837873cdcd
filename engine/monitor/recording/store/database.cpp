#include "engine/monitor/recording/store/database.h"

#include <algorithm>
#include <cerrno>
#include <filesystem>
#include <system_error>
#include <utility>

#include <sqlite3.h>

#include "engine/common/base/redactor.h"
#include "engine/monitor/recording/store/files.h"

namespace swimscope::recording::storage {

namespace {

/// A database in memory has no write-ahead log, so its readers and its writer wait for each other.
constexpr int kBusyTimeoutMs = 10'000;
constexpr int kStepsPerCallback = 10'000;
constexpr int kMaxSqlBytes = 20'000;
/// Estimated memory that a caller needs per row in addition to the values.
constexpr std::uint64_t kRowOverheadBytes = 64;

std::string makeUri(const std::string& location, Database::Access access) {
    if (isMemoryLocation(location)) {
        return "file:/" + location.substr(kMemoryPrefix.size()) + "?vfs=memdb";
    }
    std::error_code ignored;
    std::string uri = "file://";
    for (const char c : std::filesystem::absolute(location, ignored).string()) {
        switch (c) {
            case '%':
                uri += "%25";
                break;
            case '?':
                uri += "%3f";
                break;
            case '#':
                uri += "%23";
                break;
            default:
                uri += c;
        }
    }
    return access == Database::Access::ReadImmutable ? uri + "?immutable=1" : uri;
}

struct Binder {
    sqlite3_stmt* statement;
    int index;

    int operator()(std::monostate) const { return sqlite3_bind_null(statement, index); }
    int operator()(std::int64_t number) const {
        return sqlite3_bind_int64(statement, index, number);
    }
    int operator()(const std::string& text) const {
        // The codec masks the contents of the blobs.
        const std::string masked = base::maskKnownKeys(text);
        return sqlite3_bind_text64(statement, index, masked.data(), masked.size(), SQLITE_TRANSIENT,
                                   SQLITE_UTF8);
    }
    int operator()(const base::Bytes& bytes) const {
        // A null pointer would bind NULL instead of an empty blob.
        return bytes.empty()
                   ? sqlite3_bind_zeroblob(statement, index, 0)
                   : sqlite3_bind_blob64(statement, index, bytes.data(), bytes.size(), nullptr);
    }
};

base::Error makeLimitError(const std::string& name) {
    return {base::phrase("Cannot read {0}: the recording exceeds the size limits", name)};
}

/// Converts an SQLite result code. `number` is the associated errno value, or 0.
std::error_code toErrorCode(int code, int number) {
    switch (code) {
        case SQLITE_FULL:
            return make_error_code(std::errc::no_space_on_device);
        case SQLITE_READONLY:
            return make_error_code(std::errc::read_only_file_system);
        case SQLITE_NOMEM:
            return make_error_code(std::errc::not_enough_memory);
        default:
            return number == 0 ? make_error_code(std::errc::io_error)
                               : std::error_code(number, std::generic_category());
    }
}

}  // namespace

bool Row::isNull(int column) const {
    return sqlite3_column_type(m_statement, column) == SQLITE_NULL;
}

std::int64_t Row::integer(int column, std::int64_t max) const {
    const bool isInteger = sqlite3_column_type(m_statement, column) == SQLITE_INTEGER;
    const std::int64_t number = sqlite3_column_int64(m_statement, column);
    if (!isInteger || number < 0 || number > max) {
        m_database.failAsDamaged();
        return 0;
    }
    return number;
}

base::WallTime Row::time(int column) const {
    return base::fromUnixMilliseconds(integer(column, base::toUnixMilliseconds(kLatestTime)));
}

TimeRange Row::range(int column) const {
    const TimeRange result{time(column), time(column + 1)};
    if (result.until < result.from) {
        m_database.failAsDamaged();
        return {};
    }
    return result;
}

std::string Row::text(int column) const {
    return std::string(base::asText(blob(column)).substr(0, kMaxTextBytes));
}

base::BytesView Row::blob(int column) const {
    const auto* data = static_cast<const std::uint8_t*>(sqlite3_column_blob(m_statement, column));
    return {data, data ? static_cast<std::size_t>(sqlite3_column_bytes(m_statement, column)) : 0};
}

Values Row::values() const {
    Values result;
    for (int column = 0; column < sqlite3_column_count(m_statement); ++column) {
        switch (sqlite3_column_type(m_statement, column)) {
            case SQLITE_NULL:
                result.emplace_back();
                break;
            case SQLITE_TEXT:
                result.emplace_back(base::asText(blob(column)));
                break;
            case SQLITE_BLOB:
                result.emplace_back(base::toBytes(blob(column)));
                break;
            default:
                result.emplace_back(integer(column));
                break;
        }
    }
    return result;
}

void Database::Closer::operator()(sqlite3* connection) const {
    sqlite3_close(connection);
}

void Database::Closer::operator()(sqlite3_stmt* statement) const {
    sqlite3_finalize(statement);
}

Database::Database(const std::string& location, Access access, std::string displayName)
    : m_displayName(std::move(displayName)), m_access(access) {
    const int mode = access == Access::Write ? SQLITE_OPEN_READWRITE : SQLITE_OPEN_READONLY;
    sqlite3* connection = nullptr;
    const int code = sqlite3_open_v2(makeUri(location, access).c_str(), &connection,
                                     mode | SQLITE_OPEN_URI | SQLITE_OPEN_NOMUTEX, nullptr);
    m_connection.reset(connection);
    if (check(code)) {
        configure();
    }
}

/// Follows https://www.sqlite.org/security.html.
void Database::configure() {
    sqlite3* connection = m_connection.get();
    sqlite3_db_config(connection, SQLITE_DBCONFIG_DEFENSIVE, 1, nullptr);
    sqlite3_db_config(connection, SQLITE_DBCONFIG_TRUSTED_SCHEMA, 0, nullptr);
    sqlite3_db_config(connection, SQLITE_DBCONFIG_ENABLE_TRIGGER, 0, nullptr);
    sqlite3_db_config(connection, SQLITE_DBCONFIG_ENABLE_VIEW, 0, nullptr);
    sqlite3_drop_modules(connection, nullptr);
    sqlite3_limit(connection, SQLITE_LIMIT_LENGTH, static_cast<int>(kMaxReadBytes));
    sqlite3_limit(connection, SQLITE_LIMIT_SQL_LENGTH, kMaxSqlBytes);
    sqlite3_limit(connection, SQLITE_LIMIT_ATTACHED, 0);
    setWaitsForLocks(true);
    if (m_access != Access::Write) {
        const auto mustStop = [](void* context) -> int {
            auto& self = *static_cast<Database*>(context);
            return (self.m_steps += kStepsPerCallback) > kMaxReadSteps || self.isCanceled();
        };
        sqlite3_progress_handler(connection, kStepsPerCallback, mustStop, this);
    }
    run("PRAGMA cell_size_check = ON");
    run("PRAGMA mmap_size = 0");
}

void Database::setWaitsForLocks(bool waits) {
    sqlite3_busy_timeout(m_connection.get(), waits ? kBusyTimeoutMs : 0);
}

bool Database::hasMoved() const {
    int moved = 0;
    sqlite3_file_control(m_connection.get(), "main", SQLITE_FCNTL_HAS_MOVED, &moved);
    return moved != 0;
}

bool Database::hasValidHeader() const {
    // Closing a second descriptor of the file would release the locks of this process.
    sqlite3_file* file = nullptr;
    sqlite3_file_control(m_connection.get(), "main", SQLITE_FCNTL_FILE_POINTER,
                         static_cast<void*>(&file));
    if (file == nullptr || file->pMethods == nullptr) {
        return false;
    }
    constexpr std::string_view kMagic = "SQLite format 3";
    std::string header(kMagic.size(), '\0');
    const int result =
        file->pMethods->xRead(file, header.data(), static_cast<int>(header.size()), /*offset=*/0);
    return result == SQLITE_OK && header == kMagic;
}

base::Status Database::transact(const std::function<void()>& work, std::uint64_t maxBytes) {
    m_error.reset();
    m_remainingBytes = maxBytes;
    m_steps = 0;
    run(m_access == Access::Write ? "BEGIN IMMEDIATE" : "BEGIN");
    work();
    run("COMMIT");
    if (m_error) {
        m_steps = 0;
        m_isCanceled = nullptr;
        sqlite3_exec(m_connection.get(), "ROLLBACK", nullptr, nullptr, nullptr);
    }
    return status();
}

sqlite3_stmt* Database::prepare(std::string_view sql) {
    if (const auto cached = m_statements.find(sql); cached != m_statements.end()) {
        return cached->second.get();
    }
    sqlite3_stmt* statement = nullptr;
    if (check(sqlite3_prepare_v2(m_connection.get(), sql.data(), static_cast<int>(sql.size()),
                                 &statement, nullptr))) {
        m_statements[std::string(sql)].reset(statement);
    }
    return statement;
}

void Database::run(std::string_view sql, const Values& parameters,
                   const std::function<void(const Row&)>& onRow) {
    sqlite3_stmt* statement = m_error ? nullptr : prepare(sql);
    if (statement == nullptr) {
        return;
    }
    int index = 0;
    for (const Value& parameter : parameters) {
        check(std::visit(Binder{statement, ++index}, parameter.content));
    }
    while (!m_error) {
        errno = 0;
        const int code = sqlite3_step(statement);
        if (!check(code) || code == SQLITE_DONE) {
            break;
        }
        chargeRow(statement);
        if (onRow && !m_error) {
            onRow(Row(*this, statement));
        }
    }
    sqlite3_reset(statement);
    sqlite3_clear_bindings(statement);
}

void Database::chargeRow(sqlite3_stmt* statement) {
    if (m_access == Access::Write) {
        return;
    }
    std::uint64_t bytes = kRowOverheadBytes;
    for (int column = 0; column < sqlite3_column_count(statement); ++column) {
        const int type = sqlite3_column_type(statement, column);
        if (type == SQLITE_TEXT || type == SQLITE_BLOB) {
            bytes += static_cast<std::uint64_t>(sqlite3_column_bytes(statement, column));
        }
    }
    if (isCanceled()) {
        fail(makeCanceledError());
    } else if (bytes > m_remainingBytes) {
        fail(makeLimitError(m_displayName));
    } else {
        m_remainingBytes -= bytes;
    }
}

std::int64_t Database::queryInteger(std::string_view sql, const Values& parameters) {
    std::int64_t result = 0;
    run(sql, parameters, [&](const Row& row) { result = row.isNull(0) ? 0 : row.integer(0); });
    return result;
}

std::uint64_t Database::querySize() {
    return static_cast<std::uint64_t>(queryInteger("PRAGMA page_count") *
                                      queryInteger("PRAGMA page_size"));
}

bool Database::check(int code) {
    switch (code) {
        case SQLITE_OK:
        case SQLITE_ROW:
        case SQLITE_DONE:
            break;
        case SQLITE_NOTADB:
            fail(makeNotRecordingError(m_displayName));
            break;
        // The statements are constant, so only an unexpected schema or content can make them fail.
        case SQLITE_ERROR:
        case SQLITE_CONSTRAINT:
        case SQLITE_CORRUPT:
            failAsDamaged();
            break;
        case SQLITE_INTERRUPT:
        case SQLITE_TOOBIG:
            fail(isCanceled() ? makeCanceledError() : makeLimitError(m_displayName));
            break;
        case SQLITE_BUSY:
            fail({base::phrase("Cannot access {0}: another program has locked the file",
                               m_displayName)});
            break;
        default:
            // SQLite does not save errno when a commit fails.
            const int number =
                code == SQLITE_IOERR ? errno : sqlite3_system_errno(m_connection.get());
            const std::error_code error = toErrorCode(code, number);
            // If SQLite cannot create the index of a log, it tries to open an existing one.
            if (code == SQLITE_CANTOPEN && number == ENOENT && hasValidHeader()) {
                fail(
                    {base::phrase("Cannot open {0}: its write-ahead log needs a writable folder. "
                                  "Copy the file and its -wal file to such a folder.",
                                  m_displayName)});
                break;
            }
            fail(m_access == Access::Write ? makeWriteError(m_displayName, error)
                                           : makeReadError(m_displayName, error));
    }
    return !m_error;
}

base::Status Database::status() const {
    return m_error ? base::Status(*m_error) : base::Status();
}

void Database::fail(base::Error error) {
    if (!m_error) {
        m_error = std::move(error);
    }
}

void Database::failAsDamaged() {
    fail(makeDamagedError(m_displayName));
}

}  // namespace swimscope::recording::storage
