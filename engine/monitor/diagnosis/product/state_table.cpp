#include "engine/monitor/diagnosis/product/state_table.h"

#include <algorithm>
#include <cmath>
#include <map>
#include <tuple>

#include "engine/common/base/format.h"
#include "engine/monitor/diagnosis/limits.h"
#include "engine/monitor/diagnosis/status/formatting.h"
#include "engine/monitor/diagnosis/status/observer_key.h"

namespace swimscope::diagnosis {

namespace {

constexpr std::size_t kMaxNamedCopies = 64;

struct StateValueFormatter {
    base::Phrase operator()(std::monostate) const { return {}; }
    base::Phrase operator()(const std::string& text) const {
        return text.empty() ? base::Phrase() : base::verbatim(text);
    }
    base::Phrase operator()(const base::Phrase& text) const { return text; }
    base::Phrase operator()(bool flag) const { return flag ? phrase("yes") : base::Phrase(); }
    base::Phrase operator()(std::uint64_t number) const {
        return base::verbatim(std::to_string(number));
    }
    base::Phrase operator()(double percent) const {
        const long tenths = std::lround(percent * 10);
        return base::verbatim(std::to_string(tenths / 10) + '.' + std::to_string(tenths % 10) +
                              '%');
    }
    base::Phrase operator()(ByteCount size) const {
        return base::formatSize(size.bytes, base::SizeStyle::Exact);
    }
    base::Phrase operator()(base::WallTime time) const {
        return base::verbatim(base::formatTime(time, base::TimeStyle::Utc));
    }
    /// Heartbeats have a resolution of one second.
    base::Phrase operator()(base::Duration age) const {
        if (age <= -std::chrono::seconds(1)) {
            return base::phrase("{0} ahead",
                                base::formatDuration(-age, base::DurationStyle::OneUnit));
        }
        return age < std::chrono::minutes(1)
                   ? base::formatDuration(std::chrono::floor<std::chrono::seconds>(age),
                                          base::DurationStyle::Seconds, 0)
                   : base::formatDuration(age);
    }
    base::Phrase operator()(const std::vector<std::string>& names) const {
        return base::formatList(names, 10);
    }
};

}  // namespace

bool StateTable::isDisplayed(std::size_t column) const {
    const auto hasValue = [column](const StateRow& row) {
        return !formatStateValue(row.cells.at(column).value).empty();
    };
    return !columns[column].title.empty() &&
           (!columns[column].isOptional || std::ranges::any_of(rows, hasValue));
}

void StateReport::addNote(const base::Phrase& note) {
    if (std::ranges::count(notes, note) == 0) {
        notes.push_back(note);
    }
}

std::vector<RecordCopies> StateCopies::collectRecords(std::string_view kind,
                                                      StateReport& report) const {
    struct Holders {
        poller::StateRecord record;
        /// The positions in StateCopies::views of the responses that have the record, sorted.
        std::vector<std::size_t> views;
    };
    // By scope, key and value.
    std::map<std::tuple<std::string_view, std::string_view, std::string_view>, Holders> contents;
    std::map<std::string_view, std::vector<std::size_t>> viewsByScope;
    for (std::size_t i = 0; i < views.size(); ++i) {
        for (const poller::RecordTable& table : views[i]->state->tables) {
            if (table.kind != kind) {
                continue;
            }
            if (views[i]->hasCompleteState()) {
                viewsByScope[table.scope].push_back(i);
            }
            for (const poller::StateRecord record : table.records) {
                const std::tuple id(std::string_view(table.scope), record.key, record.value);
                if (contents.size() >= kMaxStateRows && !contents.contains(id)) {
                    report.addNote(phrase("A table lists at most {0} rows.", kMaxStateRows));
                    continue;
                }
                Holders& holders = contents[id];
                if (record.version >= holders.record.version) {
                    holders.record = record;
                }
                holders.views.push_back(i);
            }
        }
    }
    std::vector<RecordCopies> all;
    for (const auto& [id, holders] : contents) {
        RecordCopies copies{
            std::get<0>(id), holders.record, {}, ObserverKey(*views[holders.views.front()]).text()};
        for (const std::size_t i : viewsByScope[copies.scope]) {
            if (copies.missingOn.size() < kMaxNamedCopies &&
                !std::ranges::binary_search(holders.views, i)) {
                copies.missingOn.push_back(ObserverKey(*views[i]).text());
            }
        }
        all.push_back(std::move(copies));
    }
    return all;
}

StateValue toStateTime(std::optional<base::WallTime> time) {
    return time && *time != base::WallTime() ? StateValue(*time) : StateValue();
}

base::Phrase formatStateValue(const StateValue& value) {
    return std::visit(StateValueFormatter(), value);
}

}  // namespace swimscope::diagnosis
