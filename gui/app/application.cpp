#include "gui/app/application.h"

#include <QApplication>
#include <QFile>
#include <QProcess>
#include <QScopeGuard>
#include <QSettings>
#include <QTemporaryDir>
#include <QThread>
#include <QTimer>
#include <algorithm>
#include <csignal>
#include <cstdio>
#include <cstdlib>
#include <memory>
#include <string>
#include <string_view>
#include <system_error>
#include <vector>

#include "engine/monitor/session/host/descriptors.h"
#include "gui/app/controllers/lab_controller.h"
#include "gui/app/platform/command_line.h"
#include "gui/app/platform/diagnostics.h"
#include "gui/app/platform/termination_signals.h"
#include "gui/app/platform/translator.h"
#include "gui/app/window/screenshot_tour.h"
#include "gui/app/window/window_list.h"
#include "gui/bridge/askpass.h"
#include "gui/bridge/session_bridge.h"
#include "gui/bridge/settings_mapping.h"
#include "gui/models/connection/key_store.h"
#include "gui/models/connection/profile_store.h"
#include "gui/models/storage/settings_file.h"
#include "gui/widgets/click_guard.h"
#include "gui/widgets/style/eliding_proxy_style.h"
#include "gui/widgets/style/motion_settings.h"
#include "gui/widgets/style/theme.h"
#include "gui/widgets/style/type_scale.h"
#include "gui/widgets/wheel_guard.h"

namespace swimscope::gui {
namespace {

/// Number of file descriptors needed at startup. If Qt, GLib or the display libraries run out of
/// descriptors, they abort or report a misleading error.
constexpr std::size_t kStartupDescriptors = 24;

/// Returns true if the user chose a Qt style. Must run before QApplication removes `-style` from
/// the arguments.
bool hasStyleOverride(int argc, char** argv) {
    for (int i = 1; i < argc; ++i) {
        const QByteArray argument(argv[i]);
        if (argument.startsWith("-style") || argument.startsWith("--style")) {
            return true;
        }
    }
    return qEnvironmentVariableIsSet("QT_STYLE_OVERRIDE");
}

/// Rewrites "--name VALUE" as "--name=VALUE", because Qt's X11 plugin would consume the former for
/// the window class.
std::vector<std::string> protectNameOption(int argc, char** argv) {
    std::vector<std::string> arguments;
    for (int i = 0; i < argc; ++i) {
        arguments.emplace_back(argv[i]);
        if (arguments.back() == "--name" && i + 1 < argc && *argv[i + 1] != '\0') {
            arguments.back().append("=").append(argv[++i]);
        }
    }
    return arguments;
}

/// Handles --help and --version without a QApplication, so that they work without a display.
/// Returns false if neither was given.
bool printHelpOrVersion(int argc, char** argv) {
    const auto request = std::find_if(argv + 1, argv + argc, [](std::string_view argument) {
        const bool isHelp = argument == "-h" || argument == "--help" || argument == "--help-all";
        return isHelp || argument == "--version";
    });
    return request != argv + argc && parseCommandLine({*request}, {}).print() == 0;
}

/// Message handler used while the QApplication is constructed. Without a display, Qt would abort
/// and suggest reinstalling the application.
void handleStartupMessage(QtMsgType type, const QMessageLogContext&, const QString& message) {
    if (type != QtFatalMsg) {
        std::fprintf(stderr, "%s\n", qPrintable(message));
        return;
    }
    std::fputs(
        "swimscope: Cannot open a display. To inspect a cluster from a terminal, run: "
        "swimscope-node status HOST:PORT\n",
        stderr);
    std::_Exit(EXIT_FAILURE);
}

QString optionOrSetting(const QString& given, const char* key) {
    return given.isEmpty() ? SettingsFile::value(QLatin1String(key)).toString() : given;
}

/// The sessions that the atexit handler shuts down. Qt exits immediately when the X server
/// connection is lost, for example at logout. Without a graceful leave, peers would mark the local
/// node as failed.
WindowList* windowsAtExit = nullptr;

void leaveAtExit() {
    if (windowsAtExit != nullptr) {
        windowsAtExit->shutdown();
    }
}

/// When the compositor ends, Qt's Wayland plugin logs a warning and calls _exit(), which runs no
/// atexit handler. That warning is the only notification.
void leaveWhenWaylandEnds() {
    static QtMessageHandler next = nullptr;
    next = qInstallMessageHandler(
        [](QtMsgType type, const QMessageLogContext& context, const QString& message) {
            next(type, context, message);
            if (message.startsWith(QLatin1String("The Wayland connection")) && qApp != nullptr) {
                const bool isGuiThread = QThread::currentThread() == qApp->thread();
                QMetaObject::invokeMethod(
                    qApp, leaveAtExit,
                    isGuiThread ? Qt::DirectConnection : Qt::BlockingQueuedConnection);
            }
        });
}

/// Shows the main window or the lab until it is closed, and returns the exit status.
int runWindows(const StartOptions& options) {
    bool isRestarting = false;
    // Declared first, so that the new process starts after the session has released its files.
    const auto restart = qScopeGuard([&isRestarting] {
        if (isRestarting) {
            QProcess::startDetached(QCoreApplication::applicationFilePath(), {});
        }
    });
    Translator translator;
    translator.setLanguage(optionOrSetting(options.language, "language"));
    ThemeNotifier::instance().apply(parseThemeChoice(optionOrSetting(options.theme, "theme")));
    MotionSettings::instance().setPreference(
        MotionSettings::parsePreference(optionOrSetting({}, "motion")));
    const bool takesScreenshots = !options.screenshotDirectory.isEmpty();
    // Screenshots must neither show nor change the user's history.
    const auto screenshotHistory = takesScreenshots ? std::make_unique<QTemporaryDir>() : nullptr;
    ProfileStore profiles(ProfileStore::defaultDirectory());
    KeyStore keyStore(makeKeyring());
    std::optional<ClusterProfile> profile;
    if (!options.profile.isEmpty()) {
        if (const QString error = loadProfile(profiles, options, profile.emplace());
            !error.isEmpty()) {
            std::fprintf(stderr, "swimscope: %s\n", qPrintable(error));
            return options::kExitUsage;
        }
    }
    WindowList windows(
        {translator, profiles, keyStore,
         takesScreenshots ? screenshotHistory->path()
                          : QFile::decodeName(recording::defaultHistoryFolder().c_str()),
         takesScreenshots ? MainWindow::Persistence::Disabled : MainWindow::Persistence::Enabled});
    std::atexit(leaveAtExit);
    leaveWhenWaylandEnds();
    windowsAtExit = &windows;
    const auto guard = qScopeGuard([] { windowsAtExit = nullptr; });
    if (!takesScreenshots) {
        QObject::connect(&windows, &WindowList::windowAdded, &windows,
                         [](WindowList::Entry& entry) { entry.window.watchLocalListeners(); });
    }
    WindowList::Entry& first = windows.add();
    MainWindow& window = first.window;
    const TerminationSignals signals;
    QObject::connect(&signals, &TerminationSignals::received, &windows, &WindowList::closeAll);
    QObject::connect(&windows, &WindowList::lastWindowClosed, &QCoreApplication::quit);
    QObject::connect(&windows, &WindowList::restartRequested, &windows, [&] {
        isRestarting = true;
        windows.closeAll();
    });
    if (options.lab) {
        if (const QString error = window.lab().open(*options.lab); !error.isEmpty()) {
            std::fprintf(stderr, "swimscope: %s\n", qPrintable(error));
            return options::kExitUsage;
        }
        QObject::connect(&window.lab(), &LabController::windowClosed, &window, &QWidget::close);
    } else {
        window.show();
    }
    if (takesScreenshots && !options.lab) {
        ScreenshotTour::captureWelcomeScreen(window, options.screenshotDirectory);
    }
    if (profile) {
        // Defer the call until the event loop runs. It may open a dialog, and a termination signal
        // or the screenshot tour must be able to quit the application while that dialog is open.
        QTimer::singleShot(0, &window, [&] { window.startProfile(*profile); });
    }
    if (options.connection) {
        QString error;
        if (takesScreenshots && options.connection->file()) {
            // An unattended run must exit instead of showing an error dialog.
            error = checkRecordingFile(QFile::decodeName(options.connection->file()->path.c_str()));
        }
        if (error.isEmpty()) {
            error = window.startSession(*options.connection);
        }
        if (!error.isEmpty()) {
            std::fprintf(stderr, "swimscope: %s\n", qPrintable(error));
            if (takesScreenshots) {
                return 1;
            }
            QTimer::singleShot(0, &window, [&window, &options, error] {
                // A file manager does not show the standard error stream.
                window.openConnectionDialog(*options.connection, error);
            });
        }
    }
    std::unique_ptr<ScreenshotTour> tour;
    if (takesScreenshots) {
        tour = std::make_unique<ScreenshotTour>(window, first.bridge, options.screenshotDirectory,
                                                options.screenshotDelaySeconds);
        tour->start();
    }
    return QApplication::exec();
}

}  // namespace

int runApplication(int argc, char** argv) {
    if (AskpassServer::runClient(argc, argv)) {
        return 0;
    }
    // c-ares 1.18 writes to TCP connections without suppressing SIGPIPE.
    std::signal(SIGPIPE, SIG_IGN);
    QCoreApplication::setOrganizationName(QStringLiteral("swimscope"));
    QCoreApplication::setApplicationName(QStringLiteral("swimscope"));
    QCoreApplication::setApplicationVersion(QStringLiteral(SWIMSCOPE_VERSION));
    if (const auto spare = session::checkFreeFileDescriptors(kStartupDescriptors); !spare) {
        std::fprintf(stderr, "swimscope: %s\n", spare.error().phrase().english().c_str());
        return EXIT_FAILURE;
    }
    if (printHelpOrVersion(argc, argv)) {
        return 0;
    }
    const bool styleChosen = hasStyleOverride(argc, argv);
    std::vector<std::string> texts = protectNameOption(argc, argv);
    std::vector<char*> arguments(texts.size() + 1);
    std::transform(texts.begin(), texts.end(), arguments.begin(),
                   [](std::string& text) { return text.data(); });
    argc = static_cast<int>(texts.size());
    const QtMessageHandler previousHandler = qInstallMessageHandler(handleStartupMessage);
    QApplication application(argc, arguments.data());
    qInstallMessageHandler(previousHandler);
    installQtMessageLogger();
    QSettings::setDefaultFormat(QSettings::IniFormat);
    QApplication::setQuitOnLastWindowClosed(false);
    // QApplication has removed its own options from the arguments.
    const auto parsed = parseCommandLine({arguments.begin() + 1, arguments.begin() + argc},
                                         options::readEnvironmentKeys());
    if (!parsed.options) {
        return parsed.print();
    }
    ElidingProxyStyle::install(styleChosen ? QString() : QStringLiteral("Fusion"));
    applyBodyFont();
    installClickGuard();
    installWheelGuard();
    try {
        return runWindows(*parsed.options);
    } catch (const std::system_error& error) {
        std::fprintf(stderr, "swimscope: Cannot run: %s\n", error.what());
        return EXIT_FAILURE;
    }
}

}  // namespace swimscope::gui
