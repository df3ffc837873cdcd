#include "engine/common/base/rewording.h"

#include <mutex>
#include <utility>

namespace swimscope::base {

namespace {

struct RewordingTable {
    std::mutex mutex;
    std::vector<Rewording> rows;
};

RewordingTable& rewordingTable() {
    static RewordingTable table;
    return table;
}

}  // namespace

void setRewordings(std::vector<Rewording> rewordings) {
    RewordingTable& table = rewordingTable();
    const std::lock_guard lock(table.mutex);
    table.rows = std::move(rewordings);
}

std::string reword(std::string text) {
    RewordingTable& table = rewordingTable();
    const std::lock_guard lock(table.mutex);
    for (const Rewording& row : table.rows) {
        if (row.from == text) {
            return row.to;
        }
    }
    return text;
}

}  // namespace swimscope::base
