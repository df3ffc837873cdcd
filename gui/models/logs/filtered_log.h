#pragma once

#include <algorithm>
#include <cstdint>
#include <deque>
#include <functional>
#include <iterator>
#include <utility>
#include <vector>

namespace swimscope::gui {

/// The lines of a log, oldest first, bounded in number and in bytes, seen through a filter. A line
/// has a number that it keeps for life; a row is its present place on the screen. Numbers grow
/// along the log, with room between them for lines that come late. `Line` says its weight by
/// `std::size_t bytes() const`.
template <typename Line>
class FilteredLog {
public:
    using Predicate = std::function<bool(const Line&)>;
    /// How a table model announces rows; first and last row of the range.
    struct Hooks {
        std::function<void(int, int)> beginInsert;
        std::function<void()> endInsert;
        std::function<void(int, int)> beginRemove;
        std::function<void()> endRemove;
    };

    FilteredLog(std::size_t maxLines, std::size_t maxBytes, Hooks hooks)
        : m_maxLines(maxLines), m_maxBytes(maxBytes), m_hooks(std::move(hooks)) {}

    int rowCount() const { return static_cast<int>(m_filter ? m_matching.size() : m_lines.size()); }
    /// Lines kept, shown or not.
    std::size_t size() const { return m_lines.size(); }
    std::size_t bytes() const { return m_bytes; }
    /// There were older lines, for which there is no room any more.
    bool hasDroppedLines() const { return m_hasDroppedLines; }
    /// The number that the line at this place of what is appended next gets.
    std::uint64_t nextNumber(std::size_t index = 0) const { return m_nextNumber + index * kStep; }
    std::uint64_t numberAt(int row) const {
        const auto index = static_cast<std::size_t>(row);
        return m_filter ? m_matching[index] : m_lines[index].number;
    }
    const Line& at(int row) const {
        const auto index = static_cast<std::size_t>(row);
        return m_lines[m_filter ? lowerBound(m_matching[index]) : index].line;
    }
    /// Null when the line has been forgotten. Changing its weight is not noticed.
    Line* find(std::uint64_t number) {
        const std::size_t index = lowerBound(number);
        return hasNumberAt(index, number) ? &m_lines[index].line : nullptr;
    }
    /// Changes every line, oldest first, and weighs it anew. What the filter shows stays as it was
    /// until it is set again.
    template <typename Update>
    void updateAll(Update update) {
        m_bytes = 0;
        for (Entry& entry : m_lines) {
            update(entry.line);
            m_bytes += entry.line.memoryUsage();
        }
    }
    /// -1 when the filter hides the line or it has been forgotten.
    int rowOf(std::uint64_t number) const {
        if (!m_filter) {
            const std::size_t index = lowerBound(number);
            return hasNumberAt(index, number) ? static_cast<int>(index) : -1;
        }
        const auto found = std::lower_bound(m_matching.begin(), m_matching.end(), number);
        return found != m_matching.end() && *found == number
                   ? static_cast<int>(found - m_matching.begin())
                   : -1;
    }

    /// At most one range of rows goes and one comes, however many lines these are.
    void append(std::vector<Line> lines) {
        dropOldest(countLinesToEvict(lines));
        trimOversizedBatch(lines);
        const std::uint64_t first = m_nextNumber;
        m_nextNumber = nextNumber(lines.size());
        insertAt(m_lines.size(), first, kStep, lines.begin(), lines.end());
    }

    /// Takes in lines that are told late, in their order: each stands before the newest lines of
    /// which `isLater(present, coming)` says so.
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
            insertBetween(index, begin, end);
            end = begin;
        }
    }

    /// Forgets the newest lines as long as `goes` says so; their numbers are not given again.
    template <typename ShouldDrop>
    void dropNewest(ShouldDrop shouldDrop) {
        std::size_t retained = m_lines.size();
        while (retained > 0 && shouldDrop(m_lines[retained - 1].line)) {
            --retained;
        }
        if (retained == m_lines.size()) {
            return;
        }
        const auto last =
            std::lower_bound(m_matching.begin(), m_matching.end(), m_lines[retained].number);
        const int rows = rowCount();
        const int first =
            m_filter ? static_cast<int>(last - m_matching.begin()) : static_cast<int>(retained);
        if (first < rows) {
            m_hooks.beginRemove(first, rows - 1);
        }
        for (std::size_t i = retained; i < m_lines.size(); ++i) {
            m_bytes -= m_lines[i].line.memoryUsage();
        }
        m_lines.erase(m_lines.begin() + static_cast<std::ptrdiff_t>(retained), m_lines.end());
        m_matching.erase(last, m_matching.end());
        if (first < rows) {
            m_hooks.endRemove();
        }
    }

    /// An empty function shows everything. The caller resets its model around this.
    void setFilter(Predicate filter) {
        m_filter = std::move(filter);
        m_matching.clear();
        for (std::size_t i = 0; m_filter && i < m_lines.size(); ++i) {
            if (m_filter(m_lines[i].line)) {
                m_matching.push_back(m_lines[i].number);
            }
        }
    }

    /// The caller resets its model around this. Numbers are not given twice.
    void clear() {
        m_lines.clear();
        m_matching.clear();
        m_bytes = 0;
        m_hasDroppedLines = false;
    }

private:
    struct Entry {
        std::uint64_t number = 0;
        Line line;
    };
    using LineIterator = typename std::vector<Line>::iterator;
    /// Between the numbers of lines that came in turn.
    static constexpr std::uint64_t kStep = std::uint64_t(1) << 32;
    /// Between those of late ones: they come in turn too, and the next needs room behind them.
    static constexpr std::uint64_t kLateStep = std::uint64_t(1) << 16;

    /// Of the first line with this number or a greater one.
    std::size_t lowerBound(std::uint64_t number) const {
        const auto found = std::lower_bound(
            m_lines.begin(), m_lines.end(), number,
            [](const Entry& entry, std::uint64_t target) { return entry.number < target; });
        return static_cast<std::size_t>(found - m_lines.begin());
    }
    bool hasNumberAt(std::size_t index, std::uint64_t number) const {
        return index < m_lines.size() && m_lines[index].number == number;
    }

    /// Where there is no number left, the next place has to do.
    void insertBetween(std::size_t index, LineIterator begin, LineIterator end) {
        const auto parts = static_cast<std::uint64_t>(end - begin) + 1;
        for (; index < m_lines.size(); ++index) {
            const std::uint64_t after = m_lines[index].number;
            const std::uint64_t before =
                index > 0 ? m_lines[index - 1].number : after - std::min(after, kStep);
            if (const std::uint64_t step = std::min(kLateStep, (after - before) / parts);
                step > 0) {
                return insertAt(index, before + step, step, begin, end);
            }
        }
        const std::uint64_t first = m_nextNumber;
        m_nextNumber = nextNumber(static_cast<std::size_t>(end - begin));
        insertAt(index, first, kStep, begin, end);
    }

    void insertAt(std::size_t index, std::uint64_t first, std::uint64_t step, LineIterator begin,
                  LineIterator end) {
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

    /// How many of the present lines have to go before these come.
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

    /// A batch may be more than the whole log holds; its oldest lines then come and go unseen. A
    /// single line stays, whatever it weighs.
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
        m_hasDroppedLines = m_hasDroppedLines || skipped > 0;
        m_nextNumber = nextNumber(skipped);
        lines.erase(lines.begin(), lines.begin() + static_cast<std::ptrdiff_t>(skipped));
    }

    void dropOldest(std::size_t count) {
        m_hasDroppedLines = m_hasDroppedLines || count > 0;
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
    const Hooks m_hooks;
    std::deque<Entry> m_lines;
    Predicate m_filter;
    /// Numbers of the lines that pass the filter; used only while there is one.
    std::deque<std::uint64_t> m_matching;
    /// Below the first number there is room too.
    std::uint64_t m_nextNumber = kStep;
    std::size_t m_bytes = 0;
    bool m_hasDroppedLines = false;
};

}  // namespace swimscope::gui
