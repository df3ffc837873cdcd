#pragma once

#include <QString>

namespace swimscope::gui {

/// Decides whether animations are reduced. The system setting is read once from
/// SWIMSCOPE_REDUCED_MOTION or the GTK and KDE settings; the user's preference overrides it.
class MotionSettings final {
public:
    enum class Preference { System, Full, Reduced };

    /// Reads the system setting. The application uses only instance().
    MotionSettings();

    static MotionSettings& instance();
    bool isReduced() const;
    Preference preference() const { return m_preference; }
    void setPreference(Preference preference) { m_preference = preference; }
    /// Parses "system", "full" or "reduced". Any other text gives System.
    static Preference parsePreference(const QString& name);
    static QString preferenceName(Preference preference);

private:
    Preference m_preference = Preference::System;
    bool m_systemReduced = false;
};

/// Shorthand for MotionSettings::instance().isReduced().
inline bool isMotionReduced() {
    return MotionSettings::instance().isReduced();
}

}  // namespace swimscope::gui
