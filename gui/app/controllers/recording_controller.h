#pragma once

#include <QObject>
#include <QString>
#include <functional>

#include "engine/recording/store/store_reader.h"

class QLabel;
class QMainWindow;
class QMenu;
class QProgressDialog;
class QWidget;

namespace swimscope::gui {

class ClusterTitle;
class HistoryController;
class HistorySettingsDialog;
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

    /// Returns true if the name or the header of the file is that of a recording or a history.
    static bool isRecordingFile(const QString& path);
    /// Opens a recording or shows the error. Ending a running session requires confirmation.
    void openRecording(const QString& path);
    /// Shows why a recording cannot be opened in a modal dialog.
    static void showOpenError(QWidget& window, const QString& error);
    /// Opens the recording that is dropped on the window.
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    void showLoadProgress(int percent);
    void fillHistoriesMenu(QMenu& menu);
    void exportRecording();
    /// Writes the incident report of the visible time range.
    void exportReport();
    /// Returns the path for an export, or an empty string if the user cancels or selects the
    /// database that is open.
    QString chooseExportFile(const QString& title, const QString& name, const QStringList& filters);
    /// Runs `write` on the history's worker thread, and shows `success` or the error.
    void runExport(const QString& path, const QString& success,
                   std::function<base::Status(recording::StoreReader&, const std::string&)> write);
    void editSettings();
    void showStorage(HistorySettingsDialog& dialog) const;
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
