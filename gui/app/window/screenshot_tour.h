#pragma once

#include <QDir>
#include <QObject>
#include <QString>
#include <optional>

#include "gui/models/common/node_name.h"

namespace swimscope::gui {

class MainWindow;
class SessionBridge;

/// Unattended run for screenshots. It kills a demo node, sends messages, captures every page in
/// both themes and writes a summary. It then leaves the cluster and exits with status 0.
class ScreenshotTour final : public QObject {
    Q_OBJECT

public:
    ScreenshotTour(MainWindow& window, SessionBridge& bridge, const QString& directory, int seconds,
                   QObject* parent = nullptr);
    void start();
    /// Captures the welcome screen in both themes. Call before a session starts.
    static void captureWelcomeScreen(MainWindow& window, const QString& directory);
    /// Returns the members, counts, round-trip times, recent events and counters as plain text.
    static QString summary(SessionBridge& bridge);

private:
    void runScenario();
    void captureAll();
    void captureTheme(const QString& theme);
    void capture(const QString& name);
    void finish();

    MainWindow& m_window;
    SessionBridge& m_bridge;
    QDir m_directory;
    int m_seconds;
    std::optional<NodeName> m_killedNode;
    int m_retries = 0;
};

}  // namespace swimscope::gui
