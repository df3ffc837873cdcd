#pragma once

#include <QStringView>
#include <algorithm>

namespace swimscope::gui {

/// Returns the width of `text` in the console's grid, in which a Chinese character takes two cells.
inline qsizetype countMonospaceCells(QStringView text) {
    return text.size() + std::count_if(text.begin(), text.end(),
                                       [](QChar c) { return c.script() == QChar::Script_Han; });
}

}  // namespace swimscope::gui
