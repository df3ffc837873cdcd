#include "engine/programs/cli/output/text_table.h"

#include <algorithm>
#include <numeric>

#include "engine/programs/options/text_wrap.h"

namespace swimscope::cli {

namespace {

/// Without a width limit, a cell widens its column up to this width.
constexpr std::size_t kMaxColumnWidth = 64;
constexpr std::size_t kColumnGap = 2;
/// Minimum widths to which an optional last column and any other column are truncated.
constexpr std::size_t kMinOptionalWidth = 16;
constexpr std::size_t kMinColumnWidth = 4;

struct TableColumn {
    std::size_t index = 0;
    std::size_t width = 0;
    bool isEmpty = true;
};

std::string elide(const std::string& text, std::size_t width) {
    if (options::displayWidth(text) <= width) {
        return text;
    }
    return std::string(options::takeColumns(text, std::max<std::size_t>(width, 1) - 1)) + "…";
}

std::vector<TableColumn> measureColumns(const std::vector<TableRow>& rows, std::size_t maxWidth) {
    std::vector<TableColumn> columns;
    for (std::size_t i = 0; i < rows.front().size(); ++i) {
        TableColumn& column = columns.emplace_back(TableColumn{i});
        for (const TableRow& row : rows) {
            column.width =
                std::max(column.width, std::min(options::displayWidth(row[i].text), maxWidth));
            const bool isHeader = &row == &rows.front();
            if (!isHeader && !row[i].text.empty()) {
                column.isEmpty = false;
            }
        }
    }
    return columns;
}

std::vector<TableColumn> layOutColumns(const std::vector<TableRow>& rows, std::size_t limit,
                                       const std::vector<std::string>& optional) {
    std::vector<TableColumn> columns = measureColumns(rows, limit == 0 ? kMaxColumnWidth : limit);
    const auto titleOf = [&rows](const TableColumn& column) { return rows[0][column.index].text; };
    const auto isOptional = [&](const TableColumn& column) {
        return std::count(optional.begin(), optional.end(), titleOf(column)) > 0;
    };
    const auto excess = [&] {
        const std::size_t total = std::accumulate(
            columns.begin(), columns.end(), kColumnGap * (columns.size() - 1),
            [](std::size_t sum, const TableColumn& column) { return sum + column.width; });
        return limit == 0 ? 0 : total - std::min(total, limit);
    };
    std::erase_if(columns,
                  [&](const auto& column) { return column.isEmpty && isOptional(column); });
    if (isOptional(columns.back()) && columns.back().width >= excess() + kMinOptionalWidth) {
        columns.back().width -= excess();
    }
    for (auto title = optional.begin(); title != optional.end() && excess() > 0; ++title) {
        std::erase_if(columns, [&](const auto& column) { return titleOf(column) == *title; });
    }
    while (excess() > 0) {
        const auto widest = std::max_element(columns.begin(), columns.end(),
                                             [](auto a, auto b) { return a.width < b.width; });
        if (widest->width <= kMinColumnWidth) {
            break;
        }
        --widest->width;
    }
    return columns;
}

}  // namespace

std::string formatTable(const std::vector<TableRow>& rows, const TextStyle& style,
                        const std::vector<std::string>& optionalColumns) {
    if (rows.empty()) {
        return {};
    }
    const std::vector<TableColumn> columns = layOutColumns(rows, style.width, optionalColumns);
    std::string text;
    for (const TableRow& row : rows) {
        std::string line;
        for (const TableColumn& column : columns) {
            const TableCell& cell = row[column.index];
            const std::string shown = style.width == 0 ? cell.text : elide(cell.text, column.width);
            const std::size_t width = options::displayWidth(shown);
            line += style.colored(shown, &row == &rows.front() ? Color::Bold : cell.color);
            line.append(std::max(column.width, width) - width + kColumnGap, ' ');
        }
        line.erase(line.find_last_not_of(' ') + 1);
        text += line + "\n";
    }
    return text;
}

}  // namespace swimscope::cli
