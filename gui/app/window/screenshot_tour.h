#pragma once

#include <QDir>
#include <QObject>
#include <QString>

namespace swimscope::gui {

class MainWindow;
class SessionBridge;

/// Runs the demo without a person: lets it live, kills a node, sends messages, photographs every
/// view in both themes, writes a summary, leaves and ends the program with 0.
class ScreenshotTour final : public QObject {
    Q_OBJECT

public:
    ScreenshotTour(MainWindow& window, SessionBridge& bridge, const QString& directory, int seconds,
                   QObject* parent = nullptr);
    void start();
    /// In both themes, before there is a session.
    static void captureWelcomeScreen(MainWindow& window, const QString& directory);
    /// Members, counts, round trips, the last events and the counters as plain text.
    static QString summary(SessionBridge& bridge);

private:
    void runScenario();
    void captureAll();
    void injectLabFaults();
    void captureLab(const QString& theme);
    void captureTheme(const QString& theme);
    void capture(const QString& name);
    void finish();

    MainWindow& m_window;
    SessionBridge& m_bridge;
    QDir m_directory;
    int m_seconds;
    QString m_killedNode;
    int m_retries = 0;
};

}  // namespace swimscope::gui
