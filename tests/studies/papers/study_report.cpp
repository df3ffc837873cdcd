#include "tests/studies/papers/study_report.h"

#include <algorithm>
#include <cmath>
#include <cstdio>
#include <vector>

namespace swimscope::sim {

namespace {

/// Returns the cells of a table as text, header row first.
std::vector<std::vector<std::string>> formatCells(const StudyTable& table) {
    std::vector<std::vector<std::string>> cells{table.columns};
    for (std::size_t row = 0; row < table.rows.size(); ++row) {
        std::vector<std::string> line;
        for (const double number : table.rows[row]) {
            line.push_back(formatCompactNumber(number));
        }
        if (!table.labels.empty()) {
            line.front() = table.labels[row];
        }
        cells.push_back(std::move(line));
    }
    return cells;
}

std::string alignedTable(const StudyTable& table) {
    const auto cells = formatCells(table);
    std::vector<std::size_t> widths(table.columns.size());
    for (const auto& line : cells) {
        for (std::size_t i = 0; i < line.size(); ++i) {
            widths[i] = std::max(widths[i], line[i].size());
        }
    }
    std::string text = table.title + "\n";
    for (const auto& line : cells) {
        for (std::size_t i = 0; i < line.size(); ++i) {
            text += "  " + std::string(widths[i] - line[i].size(), ' ') + line[i];
        }
        text += "\n";
    }
    return text;
}

}  // namespace

std::string formatCompactNumber(double number) {
    if (!std::isfinite(number)) {
        return "never";
    }
    char text[32];
    const bool large = number >= 10'000 || number <= -10'000;
    std::snprintf(text, sizeof text, large ? "%.0f" : "%.4g", number);
    return text;
}

std::string studyText(const StudyResult& result) {
    std::string text;
    for (const auto& [name, value] : result.settings) {
        text += name + ": " + value + "\n";
    }
    for (const StudyTable& table : result.tables) {
        text += "\n" + alignedTable(table);
    }
    text += "\n";
    for (const auto& [name, value] : result.metrics) {
        text += name + ": " + formatCompactNumber(value) + "\n";
    }
    return text;
}

}  // namespace swimscope::sim
