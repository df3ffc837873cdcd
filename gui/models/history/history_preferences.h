#pragma once

#include <QString>

namespace swimscope::gui {

/// The user's settings for the recording of live sessions.
struct HistoryPreferences {
    static constexpr int kMaxDays = 3650;
    static constexpr int kMinMegabytes = 10;
    static constexpr int kMaxMegabytes = 100'000;

    /// If false, sessions are recorded in memory only.
    bool isEnabled = true;
    /// Retention limits per cluster.
    int days = 7;
    int megabytes = 500;
    bool includePayloads = false;

    /// Reads the preferences from the SettingsFile. Invalid values are replaced by the defaults.
    static HistoryPreferences load();
    /// Returns a translated error, or an empty string.
    QString save() const;

    bool operator==(const HistoryPreferences&) const = default;
};

}  // namespace swimscope::gui
