#pragma once

#include <QAction>
#include <QSettings>
#include <QTemporaryDir>
#include <memory>

#include "gui/app/platform/translator.h"
#include "gui/app/window/main_window.h"
#include "gui/bridge/session_bridge.h"
#include "gui/models/connection/key_store.h"
#include "gui/models/connection/profile_store.h"
#include "gui/pages/frame/side_bar.h"
#include "gui/widgets/banner.h"
#include "tests/gui/support/addresses.h"
#include "tests/gui/support/fake_keyring.h"

namespace swimscope::gui::test {

/// Timeout for waits in GUI tests. It is long enough that only a hang reaches it.
constexpr int kTimeoutMs = 60000;
/// The nodes of the demo cluster and the local node.
constexpr int kDemoMembers = 6;

/// Fixture that creates a complete main window with its settings in a temporary directory.
class WindowFixture {
public:
    /// If `sessionFactory` is set, it replaces the engine.
    explicit WindowFixture(SessionBridge::SessionFactory sessionFactory = {})
        : factory(std::move(sessionFactory)) {
        QCoreApplication::setOrganizationName(QStringLiteral("swimscope"));
        QCoreApplication::setApplicationName(QStringLiteral("swimscope"));
        QSettings::setDefaultFormat(QSettings::IniFormat);
        QSettings::setPath(QSettings::IniFormat, QSettings::UserScope, m_directory.path());
        QSettings().clear();
        translator.setLanguage(QStringLiteral("en"));
        open();
    }

    void open() {
        window.reset();
        bridge = std::make_unique<SessionBridge>();
        if (factory) {
            bridge->setSessionFactory(factory);
        }
        vault = std::make_unique<KeyStore>(std::make_unique<FakeKeyring>(keyring));
        profiles = std::make_unique<ProfileStore>(ProfileStore::defaultDirectory());
        window = std::make_unique<MainWindow>(*bridge, translator, *profiles, *vault,
                                              MainWindow::Persistence::Enabled);
        window->show();
    }

    /// Destroys the session and the window. The next open() simulates an application restart.
    void close() {
        window.reset();
        bridge.reset();
        vault.reset();
        profiles.reset();
    }

    /// Starts a demo cluster and opens the Nodes page.
    QString startDemo(swim::Timing timing = swim::Timing::Local) {
        ConnectionSettings settings;
        settings.name = "scope";
        settings.bind = anyPort().toStdString();
        settings.timing = timing;
        settings.source = swimscope::session::DemoSource{};
        QString error = window->startSession(settings);
        window->showView(SideBar::Nodes);
        return error;
    }

    /// Returns the number of alive nodes, or 0 while the local node is still joining.
    int aliveCount() const {
        using Kind = events::ConnectionState::Kind;
        const Kind kind = bridge->status().connectionState().kind;
        const bool isJoining = kind == Kind::Connecting || kind == Kind::Joining;
        return isJoining ? 0 : bridge->nodes().countByState(MemberState::Alive);
    }
    QString peer() const {
        for (const QString& name : bridge->nodes().nodeNames()) {
            if (name != bridge->status().nodeName()) {
                return name;
            }
        }
        return {};
    }

    /// Restarts the application in another language.
    void restartIn(const QString& language) {
        close();
        translator.setLanguage(language);
        open();
    }

    template <typename Widget>
    Widget& find(const char* name) const {
        return *window->findChild<Widget*>(QLatin1String(name));
    }
    const Banner::Message& bannerMessage(const char* name = "connectionBanner") const {
        return find<Banner>(name).message();
    }
    QAction& action(const char* name) const { return find<QAction>(name); }

    const SessionBridge::SessionFactory factory;
    Translator translator;
    /// Persists across close() and open(), like the desktop keyring.
    FakeKeyringStore keyring;
    std::unique_ptr<SessionBridge> bridge;
    std::unique_ptr<KeyStore> vault;
    std::unique_ptr<ProfileStore> profiles;
    std::unique_ptr<MainWindow> window;

private:
    QTemporaryDir m_directory;
};

}  // namespace swimscope::gui::test
