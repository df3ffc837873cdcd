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
/// `Line` must provide `std::size_t memoryUsage() const`.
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
    std::uint64_t lineNumberAt(int row) const {
        const auto index = static_cast<std::size_t>(row);
        return m_filter ? m_matching[index] : m_lines[index].number;
    }
    const Line& at(int row) const {
        const auto index = static_cast<std::size_t>(row);
        return m_lines[m_filter ? lowerBound(m_matching[index]) : index].line;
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
        std::vector<Entry> incoming;
        std::vector<std::uint64_t> visible;
        for (Line& line : lines) {
            if (m_filter && m_filter(line)) {
                visible.push_back(m_nextNumber);
            }
            m_bytes += line.memoryUsage();
            incoming.push_back({m_nextNumber, std::move(line)});
            ++m_nextNumber;
        }
        const auto count = static_cast<int>(m_filter ? visible.size() : incoming.size());
        if (count > 0) {
            m_hooks.beginInsert(rowCount(), rowCount() + count - 1);
        }
        std::ranges::move(incoming, std::back_inserter(m_lines));
        m_matching.insert(m_matching.end(), visible.begin(), visible.end());
        if (count > 0) {
            m_hooks.endInsert();
        }
    }

    /// Removes the lines for which `shouldDrop` returns true. The caller must wrap this call in a
    /// layout change.
    void dropIf(const Predicate& shouldDrop) {
        for (const Entry& entry : m_lines) {
            m_bytes -= shouldDrop(entry.line) ? entry.line.memoryUsage() : 0;
        }
        std::erase_if(m_lines, [&](const Entry& entry) { return shouldDrop(entry.line); });
        std::erase_if(m_matching, [this](std::uint64_t number) {
            return !hasLineNumberAt(lowerBound(number), number);
        });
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
    }

private:
    struct Entry {
        std::uint64_t number = 0;
        Line line;
    };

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
        lines.erase(lines.begin(), lines.begin() + static_cast<std::ptrdiff_t>(skipped));
    }

    void dropOldest(std::size_t count) {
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
    std::uint64_t m_nextNumber = 0;
    std::size_t m_bytes = 0;
};

}  // namespace swimscope::gui
