#pragma once

#include <algorithm>
#include <cstdint>
#include <deque>
#include <functional>
#include <iterator>
#include <utility>
#include <vector>

namespace swimscope::gui {

/// Filterable log storage, limited by line count and by bytes. The oldest line comes first. Each
/// line has a permanent number, whereas its row is its current position in the filtered view.
/// Numbers increase along the log and leave gaps, so that lines that arrive late can be inserted in
/// between. `Line` must provide `std::size_t memoryUsage() const`.
template <typename Line>
class FilteredLog {
public:
    using Predicate = std::function<bool(const Line&)>;
    /// Callbacks through which the owning table model signals row changes. The arguments are the
    /// first and last row.
    struct RowChangeCallbacks {
        std::function<void(int, int)> beginInsert;
        std::function<void()> endInsert;
        std::function<void(int, int)> beginRemove;
        std::function<void()> endRemove;
    };

    FilteredLog(std::size_t maxLines, std::size_t maxBytes, RowChangeCallbacks hooks)
        : m_maxLines(maxLines), m_maxBytes(maxBytes), m_hooks(std::move(hooks)) {}

    int rowCount() const { return static_cast<int>(m_filter ? m_matching.size() : m_lines.size()); }
    /// Returns the number of stored lines, including those hidden by the filter.
    std::size_t size() const { return m_lines.size(); }
    std::size_t memoryUsage() const { return m_bytes; }
    /// Returns the number of old lines that were dropped to stay within the limits.
    std::uint64_t droppedCount() const { return m_droppedCount; }
    bool hasDroppedLines() const { return m_droppedCount > 0; }
    /// Returns the number that the line at `index` of the next appended batch will get.
    std::uint64_t nextLineNumber(std::size_t index = 0) const {
        return m_nextNumber + index * kStep;
    }
    std::uint64_t lineNumberAt(int row) const {
        const auto index = static_cast<std::size_t>(row);
        return m_filter ? m_matching[index] : m_lines[index].number;
    }
    const Line& at(int row) const {
        const auto index = static_cast<std::size_t>(row);
        return m_lines[m_filter ? lowerBound(m_matching[index]) : index].line;
    }
    /// Returns the line with this number, or null if it was dropped. If the caller changes the
    /// line's size through the pointer, the log's byte total is not updated.
    Line* find(std::uint64_t number) {
        const std::size_t index = lowerBound(number);
        return hasLineNumberAt(index, number) ? &m_lines[index].line : nullptr;
    }
    /// Returns the nearest line after or before `row` that satisfies `predicate`, including the
    /// lines that the filter hides. Returns null if there is none within `maxDistance` lines.
    const Line* findNearest(int row, bool isForward, std::size_t maxDistance,
                            const Predicate& predicate) const {
        const std::size_t start = lowerBound(lineNumberAt(row));
        const std::size_t count =
            std::min(maxDistance, isForward ? m_lines.size() - start - 1 : start);
        for (std::size_t distance = 1; distance <= count; ++distance) {
            const Line& line = m_lines[isForward ? start + distance : start - distance].line;
            if (predicate(line)) {
                return &line;
            }
        }
        return nullptr;
    }
    /// Calls `visit` for every line, including those that the filter hides. `visit` must not
    /// change the size of a line.
    void forEachLine(const std::function<void(Line&)>& visit) {
        for (Entry& entry : m_lines) {
            visit(entry.line);
        }
    }
    /// Applies `update` to the line with this number, if it exists, and adjusts the total size.
    template <typename Update>
    void updateLine(std::uint64_t number, const Update& update) {
        if (Line* line = find(number)) {
            m_bytes -= line->memoryUsage();
            update(*line);
            m_bytes += line->memoryUsage();
        }
    }
    /// Shows or hides a line whose update has changed the result of the filter.
    void refilterLine(std::uint64_t number) {
        const Line* line = find(number);
        if (!m_filter || line == nullptr) {
            return;
        }
        const auto position = std::lower_bound(m_matching.begin(), m_matching.end(), number);
        const auto row = static_cast<int>(position - m_matching.begin());
        const bool isShown = position != m_matching.end() && *position == number;
        if (isShown == m_filter(*line)) {
            return;
        }
        if (isShown) {
            m_hooks.beginRemove(row, row);
            m_matching.erase(position);
            m_hooks.endRemove();
        } else {
            m_hooks.beginInsert(row, row);
            m_matching.insert(position, number);
            m_hooks.endInsert();
        }
    }
    /// Returns the row of a line, or -1 if it is filtered out or was dropped.
    int findRow(std::uint64_t number) const {
        if (!m_filter) {
            const std::size_t index = lowerBound(number);
            return hasLineNumberAt(index, number) ? static_cast<int>(index) : -1;
        }
        const auto found = std::lower_bound(m_matching.begin(), m_matching.end(), number);
        return found != m_matching.end() && *found == number
                   ? static_cast<int>(found - m_matching.begin())
                   : -1;
    }

    /// Appends a batch of lines with at most one row removal and one row insertion.
    void append(std::vector<Line> lines) {
        dropOldest(countLinesToEvict(lines));
        trimOversizedBatch(lines);
        const std::uint64_t first = m_nextNumber;
        m_nextNumber = nextLineNumber(lines.size());
        insertNumberedLines(m_lines.size(), first, kStep, lines.begin(), lines.end());
    }

    /// Inserts a sorted batch of lines that arrived late. Starting at the end of the log, each new
    /// line moves back past the existing lines for which `isLater(existing, incoming)` is true.
    template <typename IsLater>
    void insert(std::vector<Line> lines, IsLater isLater) {
        dropOldest(countLinesToEvict(lines));
        std::size_t index = m_lines.size();
        for (auto end = lines.end(); end != lines.begin();) {
            const auto belongsEarlier = [&](const Line& line) {
                return index > 0 && isLater(m_lines[index - 1].line, line);
            };
            while (belongsEarlier(*std::prev(end))) {
                --index;
            }
            auto begin = std::prev(end);
            while (begin != lines.begin() && !belongsEarlier(*std::prev(begin))) {
                --begin;
            }
            insertIntoGap(index, begin, end);
            end = begin;
        }
    }

    /// Removes the lines for which `shouldDrop` returns true. The caller must wrap this call in a
    /// layout change.
    void dropIf(const Predicate& shouldDrop) {
        for (const Entry& entry : m_lines) {
            m_bytes -= shouldDrop(entry.line) ? entry.line.memoryUsage() : 0;
        }
        std::erase_if(m_lines, [&](const Entry& entry) { return shouldDrop(entry.line); });
        std::erase_if(m_matching, [this](std::uint64_t number) { return find(number) == nullptr; });
    }

    /// Sets the filter; an empty function shows all lines. The caller must wrap this call in a
    /// layout change.
    void setFilter(Predicate filter) {
        m_filter = std::move(filter);
        m_matching.clear();
        for (std::size_t i = 0; m_filter && i < m_lines.size(); ++i) {
            if (m_filter(m_lines[i].line)) {
                m_matching.push_back(m_lines[i].number);
            }
        }
    }

    /// Removes all lines without reusing their numbers. The caller must wrap this call in a model
    /// reset.
    void clear() {
        m_lines.clear();
        m_matching.clear();
        m_bytes = 0;
        m_droppedCount = 0;
    }

private:
    struct Entry {
        std::uint64_t number = 0;
        Line line;
    };
    using LineIterator = typename std::vector<Line>::iterator;
    /// Gap between the numbers of consecutively appended lines.
    static constexpr std::uint64_t kStep = std::uint64_t(1) << 32;
    /// Gap between the numbers of lines that arrive late and are inserted between existing lines.
    /// It is much smaller than kStep, which leaves numbers free for more insertions at the same
    /// position.
    static constexpr std::uint64_t kLateStep = std::uint64_t(1) << 16;

    /// Returns the index of the first line whose number is at least `number`.
    std::size_t lowerBound(std::uint64_t number) const {
        const auto found = std::lower_bound(
            m_lines.begin(), m_lines.end(), number,
            [](const Entry& entry, std::uint64_t target) { return entry.number < target; });
        return static_cast<std::size_t>(found - m_lines.begin());
    }
    bool hasLineNumberAt(std::size_t index, std::uint64_t number) const {
        return index < m_lines.size() && m_lines[index].number == number;
    }

    /// Inserts lines at `index`. If too few line numbers are free between the neighboring lines,
    /// uses the next position that has enough.
    void insertIntoGap(std::size_t index, LineIterator begin, LineIterator end) {
        const auto parts = static_cast<std::uint64_t>(end - begin) + 1;
        for (; index < m_lines.size(); ++index) {
            const std::uint64_t after = m_lines[index].number;
            const std::uint64_t before =
                index > 0 ? m_lines[index - 1].number : after - std::min(after, kStep);
            if (const std::uint64_t step = std::min(kLateStep, (after - before) / parts);
                step > 0) {
                insertNumberedLines(index, before + step, step, begin, end);
                return;
            }
        }
        const std::uint64_t first = m_nextNumber;
        m_nextNumber = nextLineNumber(static_cast<std::size_t>(end - begin));
        insertNumberedLines(index, first, kStep, begin, end);
    }

    void insertNumberedLines(std::size_t index, std::uint64_t first, std::uint64_t step,
                             LineIterator begin, LineIterator end) {
        std::vector<Entry> incoming;
        std::vector<std::uint64_t> visible;
        for (auto line = begin; line != end; ++line, first += step) {
            if (m_filter && m_filter(*line)) {
                visible.push_back(first);
            }
            m_bytes += line->memoryUsage();
            incoming.push_back({first, std::move(*line)});
        }
        const auto position = visible.empty() ? m_matching.end()
                                              : std::lower_bound(m_matching.begin(),
                                                                 m_matching.end(), visible.front());
        const auto count = static_cast<int>(m_filter ? visible.size() : incoming.size());
        const auto row = static_cast<int>(m_filter ? position - m_matching.begin()
                                                   : static_cast<std::ptrdiff_t>(index));
        if (count > 0) {
            m_hooks.beginInsert(row, row + count - 1);
        }
        m_lines.insert(m_lines.begin() + static_cast<std::ptrdiff_t>(index),
                       std::make_move_iterator(incoming.begin()),
                       std::make_move_iterator(incoming.end()));
        m_matching.insert(position, visible.begin(), visible.end());
        if (count > 0) {
            m_hooks.endInsert();
        }
    }

    /// Returns how many existing lines must be dropped to make space for `incoming`.
    std::size_t countLinesToEvict(const std::vector<Line>& incoming) const {
        std::size_t bytes = m_bytes;
        for (const Line& line : incoming) {
            bytes += line.memoryUsage();
        }
        std::size_t count = 0;
        const auto exceedsLimits = [&] {
            return bytes > m_maxBytes || m_lines.size() - count + incoming.size() > m_maxLines;
        };
        while (count < m_lines.size() && exceedsLimits()) {
            bytes -= m_lines[count++].line.memoryUsage();
        }
        return count;
    }

    /// Drops the oldest lines of a batch that exceeds the log's capacity. The newest line is kept
    /// regardless of its size.
    void trimOversizedBatch(std::vector<Line>& lines) {
        std::size_t bytes = m_bytes;
        std::size_t retained = 0;
        while (retained < lines.size() && retained + m_lines.size() < m_maxLines) {
            bytes += lines[lines.size() - 1 - retained].memoryUsage();
            if (bytes > m_maxBytes && retained > 0) {
                break;
            }
            ++retained;
        }
        const std::size_t skipped = lines.size() - retained;
        m_droppedCount += skipped;
        m_nextNumber = nextLineNumber(skipped);
        lines.erase(lines.begin(), lines.begin() + static_cast<std::ptrdiff_t>(skipped));
    }

    void dropOldest(std::size_t count) {
        m_droppedCount += count;
        const auto retained =
            std::lower_bound(m_matching.begin(), m_matching.end(),
                             count < m_lines.size() ? m_lines[count].number : m_nextNumber);
        const auto rows =
            m_filter ? retained - m_matching.begin() : static_cast<std::ptrdiff_t>(count);
        if (rows > 0) {
            m_hooks.beginRemove(0, static_cast<int>(rows) - 1);
        }
        for (std::size_t i = 0; i < count; ++i) {
            m_bytes -= m_lines[i].line.memoryUsage();
        }
        m_lines.erase(m_lines.begin(), m_lines.begin() + static_cast<std::ptrdiff_t>(count));
        m_matching.erase(m_matching.begin(), retained);
        if (rows > 0) {
            m_hooks.endRemove();
        }
    }

    const std::size_t m_maxLines;
    const std::size_t m_maxBytes;
    const RowChangeCallbacks m_hooks;
    std::deque<Entry> m_lines;
    Predicate m_filter;
    /// Numbers of the lines that match the filter. Unused while no filter is set.
    std::deque<std::uint64_t> m_matching;
    /// Starts at kStep, so that late lines can be inserted before the first line.
    std::uint64_t m_nextNumber = kStep;
    std::size_t m_bytes = 0;
    std::uint64_t m_droppedCount = 0;
};

}  // namespace swimscope::gui
