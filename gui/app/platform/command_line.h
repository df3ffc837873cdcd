#pragma once

#include <QString>
#include <QStringList>
#include <optional>
#include <string>

#include "gui/models/connection/connection_settings.h"

namespace swimscope::gui {

/// Parsed command-line options.
struct StartOptions {
    /// Connection to open at startup. If unset, the welcome screen is shown.
    std::optional<ConnectionSettings> connection;
    /// Name of a saved profile; mutually exclusive with `connection`. `profileKeys` take precedence
    /// over the profile's stored keys.
    QString profile;
    QVector<QByteArray> profileKeys;
    /// "light", "dark" or "system". Empty uses the saved setting.
    QString theme;
    /// "en", "zh_CN" or "system". Empty uses the saved setting.
    QString language;
    /// Output directory for the screenshot tour. Empty for a normal run.
    QString screenshotDirectory;
    int screenshotDelaySeconds = 20;
    /// Output of --help or --version. If not empty, the program prints it and exits.
    QString printAndExit;
    /// One-line error message. If not empty, the program exits with status 2.
    QString error;
};

inline constexpr int kDefaultDemoNodes = 5;
inline constexpr int kDefaultLabNodes = 20;
inline constexpr int kDefaultLiveNodes = 10;

/// Parses `arguments`, which start with the program name. Keys come from --key, --key-file and then
/// `environmentKeys`, which is the value of SWIMSCOPE_KEYS. Unlike the command line, the
/// environment is hidden from other users. A key source that is specified but empty is an error, to
/// prevent joining without encryption by accident.
StartOptions parseCommandLine(const QStringList& arguments,
                              const std::optional<std::string>& environmentKeys);

}  // namespace swimscope::gui
