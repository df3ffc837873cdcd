#include "gui/models/history/history_preferences.h"

#include "gui/models/storage/settings_file.h"

namespace swimscope::gui {

HistoryPreferences HistoryPreferences::load() {
    const auto readLimit = [](const char* key, int minimum, int maximum, int& value) {
        const int stored = SettingsFile::value(key).toInt();
        if (minimum <= stored && stored <= maximum) {
            value = stored;
        }
    };
    HistoryPreferences loaded;
    loaded.isEnabled = SettingsFile::value("history/enabled", loaded.isEnabled).toBool();
    loaded.includePayloads =
        SettingsFile::value("history/payloads").toString() == QLatin1String("true");
    readLimit("history/days", 1, kMaxDays, loaded.days);
    readLimit("history/megabytes", kMinMegabytes, kMaxMegabytes, loaded.megabytes);
    return loaded;
}

QString HistoryPreferences::save() const {
    return SettingsFile::change([this](QVariantMap& values) {
        values["history/enabled"] = isEnabled;
        values["history/payloads"] = includePayloads;
        values["history/days"] = days;
        values["history/megabytes"] = megabytes;
    });
}

}  // namespace swimscope::gui
