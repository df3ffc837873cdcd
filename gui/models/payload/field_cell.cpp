#include "gui/models/payload/field_cell.h"

#include <utility>

#include "engine/monitor/filter/filter_tokens.h"
#include "gui/models/common/text_format.h"
#include "gui/models/export/export_table.h"

namespace swimscope::gui {

namespace {

constexpr std::size_t kMaxFieldCellChars = 200;

bool hasFieldValue(const FieldCell& cell) {
    return cell && !cell->empty();
}

}  // namespace

QString formatFieldPath(const payload::FieldPath& path) {
    return TextFormat::escapeName(path.toString());
}

QString formatFieldCell(const FieldCell& cell) {
    return cell ? QString::fromStdString(payload::formatFieldValues(*cell, kMaxFieldCellChars))
                : QStringLiteral("?");
}

QString makeFieldTerm(const payload::FieldPath& path,
                      const std::optional<payload::FieldValue>& value) {
    const std::string field = std::string(filter::kPathPrefix) + path.toString();
    // The filter's one line cannot hold every value.
    const bool isTypable = value && value->text.size() <= kMaxFieldCellChars &&
                           base::printable(value->text) == value->text;
    return QString::fromStdString(isTypable ? filter::makeFilterTerm(field, ":", value->text)
                                            : field);
}

QVariant exportFieldCell(const FieldCell& cell) {
    if (!hasFieldValue(cell)) {
        return {};
    }
    json::Value list{json::Type::Array};
    for (const payload::FieldValue& value : *cell) {
        // An enum and a duration have a number, but their text is a word.
        const bool isNumber = value.number && payload::ExactNumber::parse(value.text);
        list.children.push_back(isNumber ? json::makeNumber(value.text)
                                         : json::makeString(value.text));
    }
    return makeJsonCell(list.children.size() == 1 ? std::move(list.children.front())
                                                  : std::move(list));
}

std::weak_ordering compareFieldCells(const FieldCell& a, const FieldCell& b, Qt::SortOrder order) {
    if (!hasFieldValue(a) || !hasFieldValue(b)) {
        return hasFieldValue(b) <=> hasFieldValue(a);
    }
    return order == Qt::AscendingOrder ? payload::compareFieldValues(*a, *b)
                                       : payload::compareFieldValues(*b, *a);
}

}  // namespace swimscope::gui
