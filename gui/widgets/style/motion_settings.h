#pragma once

#include <QObject>

namespace swimscope::gui {

/// Whether things may move by themselves. The desktop is asked once (GTK's and KDE's settings, the
/// variable SWIMSCOPE_REDUCED_MOTION); a person's choice stands above it.
class MotionSettings final : public QObject {
    Q_OBJECT

public:
    enum class Preference { System, Full, Reduced };

    static MotionSettings& instance();
    bool isReduced() const;
    Preference preference() const { return m_preference; }
    void setPreference(Preference preference);
    /// What the desktop says; for tests, and at the start.
    void setSystemReduced(bool isReduced);
    /// "system", "full", "reduced"; anything else is System.
    static Preference parsePreference(const QString& name);
    static QString preferenceName(Preference preference);

Q_SIGNALS:
    void changed();

private:
    MotionSettings();

    void set(Preference preference, bool desktop);

    Preference m_preference = Preference::System;
    bool m_systemReduced = false;
};

/// Short for painters.
inline bool reducedMotion() {
    return MotionSettings::instance().isReduced();
}

}  // namespace swimscope::gui
