#pragma once

#include "gui/models/filter/filter.h"

namespace swimscope::gui {

/// The columns and filter fields that ConsoleModel shares with its two source models.
struct ConsoleColumns {
    /// Note is the source of an event or the result of a message. Call is the name of the
    /// memberlist function or callback that the row stands for.
    enum Column { Time, Kind, Node, Detail, Note, Call, ColumnCount };
    /// The filter fields that only messages have.
    enum Field { FromField = ColumnCount, ToField, DirectionField };

    static FilterFields filterFields() {
        return {{Kind, QStringLiteral("type")},
                {Node, QStringLiteral("node")},
                {Detail, QStringLiteral("details")},
                {Note, QStringLiteral("source")},
                {Call, QStringLiteral("call")},
                {FromField, QStringLiteral("from")},
                {ToField, QStringLiteral("to")},
                {DirectionField,
                 QStringLiteral("dir"),
                 FilterField::Keyword,
                 {QStringLiteral("in"), QStringLiteral("out")}}};
    }
};

}  // namespace swimscope::gui
