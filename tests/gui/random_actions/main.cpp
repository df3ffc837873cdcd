// The random-action test; see docs/internals/testing.md.

#include <QApplication>
#include <QDir>
#include <QTemporaryDir>
#include <cstdio>
#include <cstdlib>
#include <random>

#include "engine/common/base/text_file.h"
#include "engine/simulator/lab/limits.h"
#include "engine/simulator/lab/run/saved_run.h"
#include "gui/app/window/window_list.h"
#include "gui/bridge/settings_mapping.h"
#include "gui/models/common/engine_text.h"
#include "gui/widgets/click_guard.h"
#include "gui/widgets/style/eliding_proxy_style.h"
#include "gui/widgets/style/theme.h"
#include "gui/widgets/style/type_scale.h"
#include "gui/widgets/wheel_guard.h"
#include "tests/gui/random_actions/random_browsing.h"
#include "tests/gui/random_actions/random_faults.h"
#include "tests/gui/random_actions/random_user.h"
#include "tests/gui/support/window_fixture.h"

namespace {

using namespace swimscope;
using namespace swimscope::gui;
using Scope = gui::test::RandomUser::Scope;

void abortOnWarning(QtMsgType type, const QMessageLogContext&, const QString& message) {
    // The offscreen platform warns about each window manager function that it lacks.
    if (type == QtDebugMsg || type == QtInfoMsg ||
        message.startsWith(QLatin1String("This plugin does not support"))) {
        return;
    }
    std::fprintf(stderr, "Error: Qt warning: %s\n", qUtf8Printable(message));
    std::abort();
}

/// Separates the process from the user's files and desktop session.
void isolate(const QString& folder) {
    QDir::setCurrent(folder);
    for (const char* name : {"HOME", "TMPDIR", "XDG_CONFIG_HOME", "XDG_CACHE_HOME", "XDG_DATA_HOME",
                             "XDG_STATE_HOME", "XDG_RUNTIME_DIR"}) {
        qputenv(name, QFile::encodeName(folder));
    }
    qputenv("DBUS_SESSION_BUS_ADDRESS", "unix:path=/nonexistent");
    qputenv("QT_QPA_PLATFORM", "offscreen");
    qunsetenv("QT_QPA_PLATFORMTHEME");
}

/// Returns an error message if `file` has one of Swimscope's formats but cannot be read.
QString reopenFile(const QFileInfo& file) {
    if (file.suffix() == QLatin1String("swimscope")) {
        return checkRecordingFile(file.filePath());
    }
    const auto text = base::readFile(file.filePath().toStdString(), lab::kMaxFileBytes);
    QString error;
    if (text && file.suffix() == QLatin1String("run")) {
        const auto run = lab::readRun(*text);
        error = run ? QString() : translatePhrase(run.error().text);
    } else if (text && text->find("swimscopeProfile") != std::string::npos) {
        profileFromJson(QByteArray::fromStdString(*text), error);
    }
    return error;
}

void reopenSavedFiles() {
    for (const QFileInfo& file : QDir::current().entryInfoList(QDir::Files)) {
        if (const QString error = reopenFile(file); !error.isEmpty()) {
            qFatal("Cannot reopen %s: %s", qUtf8Printable(file.fileName()), qUtf8Printable(error));
        }
    }
    const ProfileStore profiles(ProfileStore::defaultDirectory());
    if (!profiles.loadErrors().isEmpty()) {
        qFatal("%s", qUtf8Printable(profiles.loadErrors().first()));
    }
}

/// Simulates one run of the program.
void launch(gui::test::WindowFixture& fixture, gui::test::RandomFaults& faults,
            gui::test::RandomUser& user) {
    KeyStore keys(std::make_unique<gui::test::FakeKeyring>(fixture.keyring));
    ProfileStore profiles(ProfileStore::defaultDirectory());
    WindowList windows({fixture.translator, profiles, keys,
                        QDir::current().filePath(QStringLiteral("history")),
                        MainWindow::Persistence::Enabled});
    QObject::connect(&windows, &WindowList::windowAdded, [&](WindowList::Entry& entry) {
        fixture.cluster.attach(entry.bridge);
        for (ConnectionDoctor* doctor : entry.window.findChildren<ConnectionDoctor*>()) {
            fixture.cluster.attach(*doctor);
        }
        entry.bridge.setSessionFactory(
            [&](const ConnectionSettings& settings) { return faults.startSession(settings); });
    });
    user.run(windows);
}

void runActions(std::uint64_t seed, int steps, Scope scope) {
    gui::test::WindowFixture fixture(gui::test::WindowFixture::Closed{});
    gui::test::RandomFaults faults(fixture.cluster, seed);
    gui::test::RandomUser user(seed, steps, scope);
    while (!user.isDone()) {
        launch(fixture, faults, user);
        reopenSavedFiles();
    }
}

}  // namespace

int main(int argc, char** argv) {
    const QByteArray scope = argc == 4 ? argv[3] : "";
    if (argc != 3 && scope != "lab" && scope != "browse") {
        std::fputs("Usage: gui_random_actions_test SEED|random STEPS [lab|browse]\n", stderr);
        return 2;
    }
    const std::uint64_t seed = qstrcmp(argv[1], "random") == 0 ? std::random_device()()
                                                               : QByteArray(argv[1]).toULongLong();
    const int steps = QByteArray(argv[2]).toInt();
    const QByteArray repeat = "repeat with: gui_random_actions_test " +
                              QByteArray::number(qulonglong{seed}) + ' ' + argv[2] + ' ' + scope;
    std::puts(repeat.constData());
    std::fflush(stdout);
    const QTemporaryDir folder;
    if (!folder.isValid()) {
        std::fputs("Cannot create a temporary folder\n", stderr);
        return 2;
    }
    isolate(folder.path());
    qInstallMessageHandler(abortOnWarning);
    QApplication application(argc, argv);
    QApplication::setQuitOnLastWindowClosed(false);
    ElidingProxyStyle::install(QStringLiteral("Fusion"));
    applyBodyFont();
    installClickGuard();
    installWheelGuard();
    ThemeNotifier::instance().apply(parseThemeChoice({}));
    if (scope == "browse") {
        gui::test::browseAtRandom(seed, steps);
    } else {
        runActions(seed, steps, scope == "lab" ? Scope::Lab : Scope::All);
    }
    std::puts("Passed");
    return 0;
}
