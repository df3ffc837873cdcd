#pragma once

#include <QString>

namespace swimscope::gui {

/// One entry of a message's To field, as the user has entered it.
struct RecipientEntry {
    enum class Kind { Node, Filter, All };
    Kind kind = Kind::Node;
    /// An escaped node name, a node filter, or "all".
    QString text;

    bool operator==(const RecipientEntry&) const = default;
};

}  // namespace swimscope::gui
