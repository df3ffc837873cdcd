#include "engine/cli/simulation/study_report.h"

#include <algorithm>
#include <cmath>
#include <cstdio>
#include <iomanip>
#include <sstream>
#include <vector>

#include "engine/cli/output/json_line.h"

namespace swimscope::cli {

namespace {

/// Returns the cells of a table as text, header row first.
std::vector<std::vector<std::string>> formatCells(const sim::StudyTable& table) {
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

std::string alignedTable(const sim::StudyTable& table) {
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

/// Returns null for a non-finite value, which marks an event that never occurred.
std::string jsonNumber(double number) {
    return std::isfinite(number) ? formatCompactNumber(number) : "null";
}

std::string jsonTable(const sim::StudyTable& table) {
    std::string text = "{\"title\":" + jsonString(table.title) + ",\"columns\":[";
    for (std::size_t i = 0; i < table.columns.size(); ++i) {
        text += (i > 0 ? "," : "") + jsonString(table.columns[i]);
    }
    text += "],\"rows\":[";
    const auto cells = formatCells(table);
    for (std::size_t row = 0; row < table.rows.size(); ++row) {
        text += row > 0 ? ",[" : "[";
        for (std::size_t i = 0; i < cells[row + 1].size(); ++i) {
            const bool isLabel = i == 0 && !table.labels.empty();
            text += i > 0 ? "," : "";
            text += isLabel ? jsonString(cells[row + 1][i]) : jsonNumber(table.rows[row][i]);
        }
        text += "]";
    }
    return text + "]}";
}

/// Quotes the field if it contains a comma, quote or newline.
std::string csvField(const std::string& text) {
    if (text.find_first_of(",\"\n") == std::string::npos) {
        return text;
    }
    return (std::ostringstream() << std::quoted(text, '"', '"')).str();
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

std::string studyText(const sim::StudyResult& result) {
    std::string text;
    for (const auto& [name, value] : result.settings) {
        text += name + ": " + value + "\n";
    }
    for (const sim::StudyTable& table : result.tables) {
        text += "\n" + alignedTable(table);
    }
    return text;
}

std::string studyJson(const sim::StudyResult& result) {
    std::string text = std::string(kJsonRecordPrefix) + ",\"study\":" + jsonString(result.name);
    for (const auto& [name, value] : result.metrics) {
        text += "," + jsonString(name) + ":" + jsonNumber(value);
    }
    text += ",\"settings\":{";
    for (std::size_t i = 0; i < result.settings.size(); ++i) {
        text += (i > 0 ? "," : "") + jsonString(result.settings[i].first) + ":" +
                jsonString(result.settings[i].second);
    }
    text += "},\"tables\":[";
    for (std::size_t i = 0; i < result.tables.size(); ++i) {
        text += (i > 0 ? "," : "") + jsonTable(result.tables[i]);
    }
    return text + "]}\n";
}

std::string studyCsv(const sim::StudyResult& result) {
    std::string text;
    for (const auto& [name, value] : result.settings) {
        text += "# " + name + ": " + value + "\n";
    }
    for (const sim::StudyTable& table : result.tables) {
        text += "# " + table.title + "\n";
        for (const auto& line : formatCells(table)) {
            for (std::size_t i = 0; i < line.size(); ++i) {
                text += (i > 0 ? "," : "") + csvField(line[i]);
            }
            text += "\n";
        }
    }
    return text;
}

}  // namespace swimscope::cli
