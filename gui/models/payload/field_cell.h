#pragma once

#include <QString>
#include <QVariant>
#include <optional>

#include "engine/payload/field_values.h"

namespace swimscope::gui {

/// The content of an added column in one row. Unset if the payload is too large or not available.
using FieldCell = std::optional<payload::FieldValues>;

QString formatFieldPath(const payload::FieldPath& path);
/// Returns an empty string for an absent field, and "?" for an unset cell.
QString formatFieldCell(const FieldCell& cell);
/// Returns the filter term for `value`, or for the presence of the field without one.
QString makeFieldTerm(const payload::FieldPath& path,
                      const std::optional<payload::FieldValue>& value);
/// Returns an exact number, a string or a list of them, or else an invalid value.
QVariant exportFieldCell(const FieldCell& cell);
/// Orders the cells with a value in `order`, and puts the others last.
std::weak_ordering compareFieldCells(const FieldCell& a, const FieldCell& b, Qt::SortOrder order);

}  // namespace swimscope::gui
