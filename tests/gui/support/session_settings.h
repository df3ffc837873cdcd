#pragma once

#include "gui/models/connection/connection_settings.h"

namespace swimscope::gui::test {

inline ConnectionSettings sessionSettings(const QString& name, AccessMode mode = AccessMode::Join) {
    ConnectionSettings settings;
    settings.name = name.toStdString();
    settings.mode = mode;
    return settings;
}

}  // namespace swimscope::gui::test
