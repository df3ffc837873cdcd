#include "gui/models/connection/remote_command.h"

#include "gui/models/common/text_format.h"

namespace swimscope::gui {

QString RemoteCommand::displayText() const {
    // A long run of spaces would move the rest of the command out of view.
    return TextFormat::nodeName(m_text.toStdString())
        .replace(QLatin1String("  "), QLatin1String(" \\x20"));
}

}  // namespace swimscope::gui
