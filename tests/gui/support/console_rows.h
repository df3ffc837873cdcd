#pragma once

#include <QStringList>

#include "gui/models/logs/console_model.h"

namespace swimscope::gui::test {

/// Returns the text in `column` of each visible message.
inline QStringList listMessages(const ConsoleModel& console, int column = ConsoleRow::Detail) {
    QStringList texts;
    for (int row = 0; row < console.rowCount(); ++row) {
        if (console.message(row)) {
            texts << console.at(row).text(column);
        }
    }
    return texts;
}

}  // namespace swimscope::gui::test
