#include "engine/programs/cli/output/state_output.h"

#include <algorithm>
#include <cctype>
#include <span>

#include "engine/common/base/format.h"
#include "engine/common/base/redactor.h"
#include "engine/monitor/events/payload_decoder.h"
#include "engine/node/app_protocols/display_tags.h"
#include "engine/payload/comparison.h"
#include "engine/payload/payload.h"
#include "engine/programs/cli/output/json_line.h"
#include "engine/programs/cli/output/text_table.h"
#include "engine/programs/cli/output/wall_time.h"

namespace swimscope::cli {

namespace {

using Payloads = diagnosis::StateTable::Payloads;

constexpr std::size_t kMaxPrintedStateRows = 200;
constexpr std::size_t kMaxPrintedStateBytes = 2000;
constexpr std::size_t kMaxPrintedEventBytes = 80;

std::string formatStatePayload(const diagnosis::StateRow& row, std::size_t limit,
                               const payload::PayloadSchema& schema) {
    if (!row.payload) {
        return row.missingReason.english();
    }
    const base::BytesView bytes = *row.payload;
    // A preview alone does not decode a large state.
    if (bytes.size() > kMaxPrintedStateBytes &&
        payload::decodePayload(bytes, payload::PayloadForm::Outer, schema).isStructured()) {
        const std::string text = payload::toSelfContainedText(bytes, json::Layout::Compact, schema);
        return payload::previewPayload(base::asBytes(text), limit).english();
    }
    return payload::previewPayloadTree(bytes, limit, schema).english();
}

/// Returns the differences by key from `base` to `row`, or nullopt unless both are structured.
std::optional<std::string> formatStateDifferences(const diagnosis::StateRow& base,
                                                  const diagnosis::StateRow& row,
                                                  const payload::PayloadSchema& schema) {
    if (!base.payload || !row.payload) {
        return std::nullopt;
    }
    const std::optional<payload::PayloadDifferences> differences =
        payload::listDifferences(*base.payload, *row.payload, kMaxPrintedStateBytes, schema);
    if (!differences) {
        return std::nullopt;
    }
    std::string text = "\nState of " + base::formatList(row.nodes).english() +
                       " (+), compared with " + base::formatList(base.nodes).english() + " (-):\n";
    for (const auto& entry : differences->entries) {
        for (const std::string& line : entry.lines) {
            text += "    " + base::truncateText(base::maskKnownKeys(line), kMaxPrintedStateBytes) +
                    "\n";
        }
        if (!entry.note.empty()) {
            text += "      " + entry.note.english() + "\n";
        }
    }
    if (differences->omitted > 0) {
        text += "    Further differences: " + std::to_string(differences->omitted) + "\n";
    }
    return text;
}

/// Returns one text per row. If the states are too long, their common beginning is omitted.
std::vector<std::string> formatWholeStates(const std::vector<const diagnosis::StateRow*>& rows,
                                           const payload::PayloadSchema& schema) {
    constexpr std::size_t kMaxComparedBytes = 1 << 20;
    constexpr std::size_t kContextBytes = 40;
    std::vector<std::string> texts;
    std::size_t shared = rows.size() > 1 ? kMaxComparedBytes : 0;
    bool isTooLong = false;
    for (const diagnosis::StateRow* row : rows) {
        const std::string& text =
            texts.emplace_back(formatStatePayload(*row, kMaxComparedBytes, schema));
        const auto difference = std::ranges::mismatch(text, texts.front()).in1;
        shared = std::min(shared, static_cast<std::size_t>(difference - text.begin()));
        if (text.size() > kMaxPrintedStateBytes) {
            isTooLong = true;
        }
    }
    for (std::string& text : texts) {
        if (isTooLong && shared > kContextBytes) {
            // The cut must not split a UTF-8 sequence.
            const auto start =
                std::find_if(text.begin() + static_cast<std::ptrdiff_t>(shared - kContextBytes),
                             text.end(), base::startsCodePoint);
            text = "(equal beginning omitted) …" + std::string(start, text.end());
        }
        text = base::truncateText(text, kMaxPrintedStateBytes);
    }
    return texts;
}

/// Formats the first state, and for each other state its differences, or else its content.
std::string formatStates(std::span<const diagnosis::StateRow> rows,
                         const payload::PayloadSchema& schema) {
    std::vector<const diagnosis::StateRow*> wholeRows{&rows.front()};
    std::string differences;
    for (const diagnosis::StateRow& row : rows.subspan(1)) {
        if (const std::optional<std::string> text =
                formatStateDifferences(rows.front(), row, schema)) {
            differences += *text;
        } else {
            wholeRows.push_back(&row);
        }
    }
    const std::vector<std::string> states = formatWholeStates(wholeRows, schema);
    std::string text;
    for (std::size_t i = 0; i < states.size(); ++i) {
        text += "\nState of " + base::formatList(wholeRows[i]->nodes).english() + ":\n    " +
                states[i] + "\n";
        const auto& bytes = wholeRows[i]->payload;
        if (bytes && schema.schema) {
            const auto* unfit =
                payload::decodePayload(*bytes, payload::PayloadForm::Outer, schema).unfitType;
            text += unfit != nullptr ? "    Does not fit " + unfit->name + "\n" : "";
        }
    }
    return text + differences;
}

std::string formatStateTable(const diagnosis::StateTable& table, const TextStyle& style) {
    const std::size_t count = std::min(table.rows.size(), kMaxPrintedStateRows);
    std::vector<TableRow> rows(count + 1);
    for (std::size_t column = 0; column < table.columns.size(); ++column) {
        if (!table.isDisplayed(column)) {
            continue;
        }
        std::string title = table.columns[column].title.english();
        std::ranges::transform(title, title.begin(),
                               [](char letter) { return static_cast<char>(std::toupper(letter)); });
        rows[0].emplace_back(title);
        for (std::size_t i = 0; i < count; ++i) {
            const diagnosis::StateCell& cell = table.rows[i].cells[column];
            rows[i + 1].emplace_back(diagnosis::formatStateValue(cell.value).english(),
                                     cell.isMarked ? Color::Yellow : Color::Default);
        }
    }
    std::string footer;
    if (table.payloads == Payloads::Events) {
        rows[0].emplace_back("PAYLOAD");
        for (std::size_t i = 0; i < count; ++i) {
            rows[i + 1].emplace_back(
                formatStatePayload(table.rows[i], kMaxPrintedEventBytes, {style.schema}));
        }
    } else if (table.payloads == Payloads::States) {
        footer = formatStates(std::span(table.rows).first(count),
                              {style.schema, payload::PayloadRole::State});
    }
    if (count < table.rows.size()) {
        footer += "Use --json for all " + std::to_string(table.rows.size()) + " rows.\n";
    }
    return formatTable(rows, style, {"ID", "REGISTERED", "COMMENT"}) + footer;
}

struct StateValueWriter {
    JsonLine& line;
    const char* key;

    void operator()(const auto& value) const { line.add(key, value); }
    void operator()(std::monostate) const {}
    void operator()(const base::Phrase& text) const { line.add(key, text.english()); }
    void operator()(diagnosis::ByteCount size) const { line.add(key, size.bytes); }
    void operator()(base::WallTime time) const {
        line.add(key, base::formatTime(time, base::TimeStyle::Iso));
    }
    void operator()(base::Duration age) const { line.addMilliseconds(key, age); }
};

}  // namespace

std::string stateReportText(const diagnosis::StateReport& report, const TextStyle& style) {
    std::string text;
    for (const diagnosis::StateTable& table : report.tables) {
        text += "\n" + table.summary.english() + "\n" +
                (table.rows.empty() ? "" : formatStateTable(table, style));
    }
    for (const base::Phrase& note : report.notes) {
        text += "\n" + note.english() + "\n";
    }
    return text;
}

std::vector<JsonLine> stateReportJson(const diagnosis::StateReport& report, base::WallTime wall,
                                      const payload::SchemaRef& schema) {
    std::vector<JsonLine> objects;
    for (const diagnosis::StateTable& table : report.tables) {
        for (const diagnosis::StateRow& row : table.rows) {
            JsonLine line = beginLine(table.event, wall);
            for (std::size_t i = 0; i < row.cells.size(); ++i) {
                std::visit(StateValueWriter{line, table.columns[i].key}, row.cells[i].value);
            }
            if (row.payload) {
                line.addBytes(*row.payload);
                if (const auto json = app_protocols::toCanonicalJson(*row.payload)) {
                    line.add("json", *json);
                }
                const auto role = table.payloads == Payloads::States
                                      ? payload::PayloadRole::State
                                      : payload::PayloadRole::Message;
                line.addIfNotNull("named", events::makeNamedObject(*row.payload, {schema, role}));
            }
            objects.push_back(std::move(line));
        }
    }
    for (const base::Phrase& note : report.notes) {
        objects.push_back(beginLine("stateNote", wall).add("text", note.english()));
    }
    return objects;
}

}  // namespace swimscope::cli
