#include "gui/models/history/history_preferences.h"

#include <QSettings>

namespace swimscope::gui {

HistoryPreferences HistoryPreferences::load() {
    QSettings settings;
    settings.beginGroup("history");
    const auto readLimit = [&settings](const char* key, int minimum, int maximum, int& value) {
        const int stored = settings.value(key).toInt();
        if (minimum <= stored && stored <= maximum) {
            value = stored;
        }
    };
    HistoryPreferences loaded;
    loaded.isEnabled = settings.value("enabled", loaded.isEnabled).toBool();
    loaded.includePayloads = settings.value("payloads").toString() == QLatin1String("true");
    readLimit("days", 1, kMaxDays, loaded.days);
    readLimit("megabytes", kMinMegabytes, kMaxMegabytes, loaded.megabytes);
    return loaded;
}

void HistoryPreferences::save() const {
    QSettings settings;
    settings.beginGroup("history");
    settings.setValue("enabled", isEnabled);
    settings.setValue("payloads", includePayloads);
    settings.setValue("days", days);
    settings.setValue("megabytes", megabytes);
}

}  // namespace swimscope::gui
