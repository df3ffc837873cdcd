#pragma once

#include <QObject>
#include <QString>
#include <functional>
#include <vector>

#include "engine/monitor/recording/store/history_folder.h"
#include "engine/monitor/recording/store/store_reader.h"
#include "gui/models/connection/connection_settings.h"

class QLabel;
class QMainWindow;
class QMenu;
class QProgressDialog;
class QWidget;

namespace swimscope::gui {

class ClusterTitle;
class HistoryController;
class SessionBridge;
class StatusLine;
class WindowMenus;
class WindowWidgets;

/// Opens and exports recordings, exports reports, edits the history settings, and shows in the
/// status bar whether the session is recorded.
class RecordingController final : public QObject {
    Q_OBJECT

public:
    /// If `persistent` is false, the history preferences are neither loaded nor saved.
    RecordingController(SessionBridge& bridge, WindowMenus& menus, const WindowWidgets& widgets,
                        const HistoryController& history, const ClusterTitle& title,
                        bool persistent, QMainWindow& window);

    /// Checks a recording or a capture in the background, and opens it or shows the error. A
    /// capture uses the keys and the label of `settings`.
    void openFile(const QString& path, const ConnectionSettings& settings = {});
    /// Opens the file that is dropped on the window.
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    using Histories = std::vector<recording::StoredHistory>;

    /// Ending a running session requires confirmation.
    void showFile(const QString& path, ConnectionSettings settings);
    void showLoadProgress(int percent);
    void fillHistoriesMenu(QMenu& menu, const Histories& histories);
    void exportRecording();
    /// Writes the incident report of the visible time range.
    void exportReport();
    /// Runs `write` with a separate reader in the background, and shows `success` or the error.
    void runExport(const QString& path, const QString& success,
                   std::function<base::Status(recording::StoreReader&, const std::string&)> write);
    void editSettings();
    /// Opens the saved histories in the background. `done` is not called if `context` is destroyed.
    void listHistories(QObject& context, std::function<void(const Histories&)> done) const;
    void refreshStatusItem();

    SessionBridge& m_bridge;
    StatusLine& m_status;
    const ClusterTitle& m_title;
    const bool m_persistent;
    QMainWindow& m_window;
    QLabel* m_statusItem;
    /// Null unless a recording is loading slowly.
    QProgressDialog* m_loadDialog = nullptr;
};

}  // namespace swimscope::gui
