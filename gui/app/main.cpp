#include <QApplication>
#include <QScopeGuard>
#include <QSettings>
#include <QStyle>
#include <QTimer>
#include <algorithm>
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <system_error>
#include <vector>

#include "engine/base/memory.h"
#include "engine/session/descriptors.h"
#include "gui/app/command_line.h"
#include "gui/app/end_signals.h"
#include "gui/app/main_window.h"
#include "gui/app/screenshot_tour.h"
#include "gui/app/translator.h"
#include "gui/bridge/session_bridge.h"
#include "gui/models/key_vault.h"
#include "gui/models/profile_store.h"
#include "gui/views/motion.h"
#include "gui/views/steady_fields.h"
#include "gui/views/theme.h"
#include "gui/views/type_scale.h"
#include "gui/views/whole_text_style.h"

namespace {

using namespace swimscope::gui;

constexpr int kBadOptions = 2;
/// Qt, GLib and the display libraries abort or misreport the cause if they lack file descriptors.
constexpr std::size_t kStartupDescriptors = 24;

/// `-style` on the command line is the person's choice; Qt removes it from the arguments.
bool styleWasChosen(int argc, char** argv) {
    for (int i = 1; i < argc; ++i) {
        const QByteArray argument(argv[i]);
        if (argument.startsWith("-style") || argument.startsWith("--style")) {
            return true;
        }
    }
    return qEnvironmentVariableIsSet("QT_STYLE_OVERRIDE");
}

/// The X11 platform takes "--name VALUE" away for its window class; ours reaches the parser under
/// its other spelling.
std::vector<char*> withNodeName(int argc, char** argv) {
    static char nodeName[] = "--node-name";
    std::vector<char*> arguments(argv, argv + argc);
    for (char*& argument : arguments) {
        if (std::strcmp(argument, "--name") == 0) {
            argument = nodeName;
        }
    }
    arguments.push_back(nullptr);
    return arguments;
}

/// --help and --version are for terminals too, which may have no screen for a QApplication. Options
/// of Qt's own are not known here: beside them a QApplication reads the rest.
bool printsWithoutScreen(int argc, char** argv) {
    const bool asked = std::any_of(argv, argv + argc, [](std::string_view argument) {
        return argument == "-h" || argument == "--help" || argument == "-v" ||
               argument == "--version";
    });
    if (!asked) {
        return false;
    }
    const QCoreApplication application(argc, argv);
    const QString text = parseCommandLine(QCoreApplication::arguments(), {}).printAndExit;
    std::fputs(qPrintable(text), stdout);
    return !text.isEmpty();
}

/// While the QApplication is made. Without a display Qt would abort, and advise a new installation.
void explainNoDisplay(QtMsgType type, const QMessageLogContext&, const QString& message) {
    if (type != QtFatalMsg) {
        std::fprintf(stderr, "%s\n", qPrintable(message));
        return;
    }
    std::fputs(
        "swimscope: no display can be opened for the window. On a terminal the same is told by "
        "swimscope-node, as in: swimscope-node sweep HOST:PORT\n",
        stderr);
    std::_Exit(EXIT_FAILURE);
}

QString saved(const QString& given, const char* key) {
    return given.isEmpty() ? QSettings().value(QLatin1String(key)).toString() : given;
}

QString idOf(const ProfileStore& profiles, const QString& name) {
    for (const ClusterProfile& profile : profiles.profiles()) {
        if (profile.name.compare(name, Qt::CaseInsensitive) == 0) {
            return profile.id;
        }
    }
    return {};
}

/// While the window has a session. Qt ends the process where it stands when the X server is gone (a
/// remote connection was closed, somebody logged out), and the cluster would see us fail.
SessionBridge* sessionAtExit = nullptr;

void leaveAtExit() {
    if (sessionAtExit != nullptr) {
        sessionAtExit->end();
    }
}

/// Qt works out the style sheet's rules for the widgets of all pages, and keeps over 10 kB for
/// each, though one page is shown. What is needed again it works out again.
void forgetStyleRules() {
    QApplication::style()->unpolish(qApp);
    QApplication::style()->polish(qApp);
    swimscope::base::trimHeap();
}

int run(const StartOptions& options) {
    Translator translator;
    translator.setLanguage(saved(options.language, "language"));
    ThemeNotifier::instance().apply(themeChoiceOf(saved(options.theme, "theme")));
    Motion::instance().choose(Motion::choiceOf(saved({}, "motion")));
    SessionBridge bridge;
    std::atexit(leaveAtExit);
    sessionAtExit = &bridge;
    const auto over = qScopeGuard([] { sessionAtExit = nullptr; });
    const bool shooting = !options.shootDirectory.isEmpty();
    ProfileStore profiles(ProfileStore::defaultDirectory());
    KeyVault vault(makeKeyring());
    const QString wanted = idOf(profiles, options.profile);
    if (!options.profile.isEmpty() && wanted.isEmpty()) {
        std::fprintf(
            stderr, "swimscope: %s\n",
            qPrintable(QCoreApplication::translate("CommandLine", "there is no profile called %1")
                           .arg(options.profile)));
        return kBadOptions;
    }
    MainWindow window(bridge, translator, profiles, vault,
                      shooting ? MainWindow::Memory::Forget : MainWindow::Memory::Remember);
    const EndSignals signals;
    QObject::connect(&signals, &EndSignals::received, &window, &QWidget::close);
    window.show();
    forgetStyleRules();
    if (shooting) {
        ScreenshotTour::shootFirstScreen(window, options.shootDirectory);
    }
    if (!wanted.isEmpty()) {
        // It may ask, and a signal or the tour has to end the program meanwhile.
        QTimer::singleShot(0, &window, [&] { window.startProfile(wanted, options.profileKeys); });
    }
    if (options.connection) {
        const QString error = window.startSession(*options.connection);
        if (!error.isEmpty()) {
            std::fprintf(stderr, "swimscope: %s\n", qPrintable(error));
            if (shooting) {
                return 1;
            }
            if (options.connection->lab) {
                return kBadOptions;
            }
            QTimer::singleShot(0, &window, [&window, &options, error] {
                window.openConnectionDialog(*options.connection, error);
            });
        }
    }
    std::unique_ptr<ScreenshotTour> tour;
    if (shooting) {
        tour = std::make_unique<ScreenshotTour>(window, bridge, options.shootDirectory,
                                                options.shootAfterSeconds);
        tour->start();
    }
    return QApplication::exec();
}

}  // namespace

int main(int argc, char** argv) {
    QCoreApplication::setOrganizationName(QStringLiteral("swimscope"));
    QCoreApplication::setApplicationName(QStringLiteral("swimscope"));
    QCoreApplication::setApplicationVersion(QStringLiteral(SWIMSCOPE_VERSION));
    if (const auto spare = swimscope::session::checkSpareDescriptors(kStartupDescriptors); !spare) {
        std::fprintf(stderr, "swimscope: %s\n", spare.error().sentence().english().c_str());
        return EXIT_FAILURE;
    }
    if (printsWithoutScreen(argc, argv)) {
        return 0;
    }
    const bool styleChosen = styleWasChosen(argc, argv);
    std::vector<char*> arguments = withNodeName(argc, argv);
    const QtMessageHandler usual = qInstallMessageHandler(explainNoDisplay);
    QApplication application(argc, arguments.data());
    qInstallMessageHandler(usual);
    QSettings::setDefaultFormat(QSettings::IniFormat);
    QApplication::setQuitOnLastWindowClosed(false);
    std::optional<std::string> environmentKeys;
    if (qEnvironmentVariableIsSet("SWIMSCOPE_KEYS")) {
        environmentKeys = qgetenv("SWIMSCOPE_KEYS").toStdString();
    }
    const StartOptions options = parseCommandLine(QCoreApplication::arguments(), environmentKeys);
    if (!options.error.isEmpty()) {
        std::fprintf(stderr, "swimscope: %s\n", qPrintable(options.error));
        return kBadOptions;
    }
    if (!options.printAndExit.isEmpty()) {
        std::fputs(qPrintable(options.printAndExit), stdout);
        return 0;
    }
    WholeTextStyle::install(styleChosen ? QString() : QStringLiteral("Fusion"));
    applyBodyFont();
    keepFieldsSteady();
    try {
        return run(options);
    } catch (const std::system_error& error) {
        std::fprintf(stderr, "swimscope: Cannot run: %s\n", error.what());
        return EXIT_FAILURE;
    }
}
