#pragma once

#include <QObject>

namespace swimscope::gui {

/// Decides whether animations are reduced. The system setting is read once from
/// SWIMSCOPE_REDUCED_MOTION or the GTK and KDE settings; the user's preference overrides it.
class MotionSettings final : public QObject {
    Q_OBJECT

public:
    enum class Preference { System, Full, Reduced };

    static MotionSettings& instance();
    bool isReduced() const;
    Preference preference() const { return m_preference; }
    void setPreference(Preference preference);
    /// Overrides the detected system setting. Used in tests and at startup.
    void setSystemReducedMotion(bool isReduced);
    /// Parses "system", "full" or "reduced". Any other text gives System.
    static Preference parsePreference(const QString& name);
    static QString preferenceName(Preference preference);

Q_SIGNALS:
    void changed();

private:
    MotionSettings();

    void updateSettings(Preference preference, bool desktop);

    Preference m_preference = Preference::System;
    bool m_systemReduced = false;
};

/// Shorthand for MotionSettings::instance().isReduced().
inline bool isMotionReduced() {
    return MotionSettings::instance().isReduced();
}

}  // namespace swimscope::gui
