#pragma once

#include <functional>

class QPlainTextEdit;

namespace swimscope::gui {

/// Colors added and removed lines while `showsDifferences` returns true, and otherwise the keys of
/// indented JSON and the marks of its decoded fields.
void highlightPayload(QPlainTextEdit& editor, std::function<bool()> showsDifferences);

}  // namespace swimscope::gui
