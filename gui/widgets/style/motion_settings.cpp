#include "gui/widgets/style/motion_settings.h"

#include <QSettings>
#include <QStandardPaths>

namespace swimscope::gui {

namespace {

/// Checks GTK's settings file, which GNOME and Xfce also write.
bool gtkDisablesAnimations() {
    const QString file = QStandardPaths::locate(QStandardPaths::GenericConfigLocation,
                                                QStringLiteral("gtk-3.0/settings.ini"));
    if (file.isEmpty()) {
        return false;
    }
    const QSettings settings(file, QSettings::IniFormat);
    return !settings.value(QStringLiteral("Settings/gtk-enable-animations"), true).toBool();
}

bool kdeDisablesAnimations() {
    const QString file =
        QStandardPaths::locate(QStandardPaths::GenericConfigLocation, QStringLiteral("kdeglobals"));
    if (file.isEmpty()) {
        return false;
    }
    const QSettings settings(file, QSettings::IniFormat);
    return settings.value(QStringLiteral("KDE/AnimationDurationFactor"), 1.0).toDouble() <= 0;
}

bool desktopDisablesAnimations() {
    const QByteArray value = qgetenv("SWIMSCOPE_REDUCED_MOTION");
    if (!value.isEmpty()) {
        return value != "0";
    }
    return gtkDisablesAnimations() || kdeDisablesAnimations();
}

}  // namespace

MotionSettings& MotionSettings::instance() {
    static MotionSettings motion;
    return motion;
}

MotionSettings::MotionSettings() : m_systemReduced(desktopDisablesAnimations()) {}

bool MotionSettings::isReduced() const {
    return m_preference == Preference::System ? m_systemReduced
                                              : m_preference == Preference::Reduced;
}

MotionSettings::Preference MotionSettings::parsePreference(const QString& name) {
    if (name == QLatin1String("full")) {
        return Preference::Full;
    }
    if (name == QLatin1String("reduced")) {
        return Preference::Reduced;
    }
    return Preference::System;
}

QString MotionSettings::preferenceName(Preference preference) {
    switch (preference) {
        case Preference::Full:
            return QStringLiteral("full");
        case Preference::Reduced:
            return QStringLiteral("reduced");
        case Preference::System:
            break;
    }
    return QStringLiteral("system");
}

}  // namespace swimscope::gui
