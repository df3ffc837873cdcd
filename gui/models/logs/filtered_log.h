#pragma once

#include <algorithm>
#include <cstdint>
#include <deque>
#include <functional>
#include <iterator>
#include <memory>
#include <optional>
#include <ranges>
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
    const Line& at(int row) const { return *share(row); }
    /// Returns the line of a row, which then outlives its removal.
    std::shared_ptr<const Line> share(int row) const {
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
            const Line& line = *m_lines[isForward ? start + distance : start - distance].line;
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
            visit(*entry.line);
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
            const std::size_t bytes = line.memoryUsage();
            m_bytes += bytes;
            incoming.push_back({m_nextNumber, bytes, std::make_shared<Line>(std::move(line))});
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

    /// Removes and returns the lines for which `shouldDrop` returns true. The caller must wrap this
    /// call in a layout change.
    std::vector<std::shared_ptr<const Line>> dropIf(const Predicate& shouldDrop) {
        std::vector<std::shared_ptr<const Line>> lines;
        std::vector<std::uint64_t> dropped;
        std::erase_if(m_lines, [&](const Entry& entry) {
            const bool isDropped = shouldDrop(*entry.line);
            if (isDropped) {
                m_bytes -= entry.bytes;
                dropped.push_back(entry.number);
                lines.push_back(entry.line);
            }
            return isDropped;
        });
        std::deque<std::uint64_t> matching;
        std::ranges::set_difference(m_matching, dropped, std::back_inserter(matching));
        m_matching = std::move(matching);
        return lines;
    }

    /// Sets the filter; an empty function shows all lines. It applies to new lines at once, and to
    /// the others when search() reaches them. Only removing the filter changes the rows at once.
    void setFilter(Predicate filter) {
        if (!m_filter) {
            m_matching.assign_range(m_lines | std::views::transform(&Entry::number));
        }
        m_filter = std::move(filter);
        m_nextSearched = m_filter ? std::optional<std::uint64_t>(0) : std::nullopt;
    }
    bool isSearching() const { return m_nextSearched.has_value(); }
    /// Applies the filter to further lines for as long as `canContinue` returns true. The caller
    /// must wrap this call in a layout change.
    void search(const std::function<bool()>& canContinue) {
        if (!m_nextSearched) {
            return;
        }
        std::deque<std::uint64_t> matching(m_matching.begin(),
                                           std::ranges::lower_bound(m_matching, *m_nextSearched));
        std::size_t index = lowerBound(*m_nextSearched);
        for (; index < m_lines.size() && canContinue(); ++index) {
            if (m_filter(*m_lines[index].line)) {
                matching.push_back(m_lines[index].number);
            }
        }
        m_nextSearched.reset();
        if (index < m_lines.size()) {
            m_nextSearched = m_lines[index].number;
            matching.insert(matching.end(), std::ranges::lower_bound(m_matching, *m_nextSearched),
                            m_matching.end());
        }
        m_matching = std::move(matching);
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
        std::size_t bytes = 0;
        /// A pointer is much cheaper to move in dropIf().
        std::shared_ptr<Line> line;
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
            bytes -= m_lines[count++].bytes;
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
            m_bytes -= m_lines[i].bytes;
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
    /// The number of the first line that may have the result of an earlier filter.
    std::optional<std::uint64_t> m_nextSearched;
    std::uint64_t m_nextNumber = 0;
    std::size_t m_bytes = 0;
};

}  // namespace swimscope::gui
