#include "gui/app/controllers/recording_controller.h"

#include <QDropEvent>
#include <QFileInfo>
#include <QLabel>
#include <QMainWindow>
#include <QMenu>
#include <QMimeData>
#include <QProgressDialog>
#include <QStatusBar>
#include <utility>

#include "engine/monitor/diagnosis/status/cluster_status.h"
#include "engine/monitor/recording/report/report.h"
#include "gui/app/controllers/confirmations.h"
#include "gui/app/controllers/history_controller.h"
#include "gui/app/controllers/task_dialog.h"
#include "gui/app/window/cluster_title.h"
#include "gui/app/window/window_menus.h"
#include "gui/app/window/window_widgets.h"
#include "gui/bridge/background_task.h"
#include "gui/bridge/session_bridge.h"
#include "gui/bridge/settings_mapping.h"
#include "gui/models/common/engine_text.h"
#include "gui/models/common/text_format.h"
#include "gui/pages/frame/session_pages.h"
#include "gui/pages/frame/status_line.h"
#include "gui/pages/history/history_dialogs.h"
#include "gui/pages/timeline/timeline_page.h"
#include "gui/widgets/confirm_dialog.h"
#include "gui/widgets/disabled_reason.h"
#include "gui/widgets/file_dialogs.h"
#include "gui/widgets/style/zoom.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {
namespace {

constexpr QLatin1String kRecordingSuffix(".swimscope");
constexpr int kMaxHistoryNameWidth = 280;
constexpr int kMaxRecentHistories = 15;
constexpr int kLoadDialogWidth = 360;

QStringList recordingFileFilters() {
    return {RecordingController::tr("Swimscope recordings (*.swimscope)"),
            RecordingController::tr("All files (*)")};
}

/// Returns the path of the single recording or capture in `data`, or an empty string.
QString findDroppedFile(const QMimeData& data) {
    const QString path = data.urls().size() == 1 ? data.urls().first().toLocalFile() : QString();
    return path.endsWith(kRecordingSuffix) || isCapturePath(path) ? path : QString();
}

}  // namespace

RecordingController::RecordingController(SessionBridge& bridge, WindowMenus& menus,
                                         const WindowWidgets& widgets,
                                         const HistoryController& history,
                                         const ClusterTitle& title, bool persistent,
                                         QMainWindow& window)
    : QObject(&window),
      m_bridge(bridge),
      m_status(*widgets.status),
      m_title(title),
      m_persistent(persistent),
      m_window(window),
      m_statusItem(
          makeLabel(&window, QStringLiteral("statusRecording"), FontRole::Small, "secondary")) {
    if (persistent) {
        bridge.recorder().setPreferences(HistoryPreferences::load());
    }
    m_statusItem->setContentsMargins(0, 0, 12, 0);
    window.statusBar()->addPermanentWidget(m_statusItem);
    window.setAcceptDrops(true);
    window.installEventFilter(this);
    using Section = WindowMenus::Section;
    const auto noHistory = [&history] { return history.unavailableReason(); };
    QMenu& histories = menus.addSubmenu(
        Section::Open, {"historiesMenu", tr("Open saved &history"), "", "recording"});
    connect(&histories, &QMenu::aboutToShow, this, [this, &histories] {
        histories.clear();
        setDisabledReason(*histories.addAction(tr("Loading…")),
                          tr("The saved histories are being read"));
        listHistories(histories, [this, &histories](const Histories& found) {
            fillHistoriesMenu(histories, found);
        });
    });
    menus.add(
        Section::ExportHistory, {"actionExportRecording", tr("E&xport recording…"), "Ctrl+Shift+S"},
        [this] { exportRecording(); }, noHistory);
    QAction* report = menus.add(
        Section::ExportHistory, {"actionExportReport", tr("Export repor&t…")},
        [this] { exportReport(); }, noHistory);
    connect(&widgets.pages->timeline(), &TimelinePage::reportRequested, report, &QAction::trigger);
    menus.add(Section::HistorySettings,
              {"actionHistorySettings", tr("History &settings…"), "", "settings"},
              [this] { editSettings(); });
    connect(&bridge.recorder(), &RecordingBridge::stateChanged, this,
            &RecordingController::refreshStatusItem);
    connect(&bridge.recorder(), &RecordingBridge::historyCleared, this,
            [this](const QString& error) {
                if (!error.isEmpty()) {
                    ConfirmDialog::showError(m_window, tr("Cannot clear history"), error);
                }
            });
    connect(&bridge.historyBridge(), &HistoryBridge::loadProgressed, this,
            &RecordingController::showLoadProgress);
    connect(&bridge.historyBridge(), &HistoryBridge::loadEnded, this, [this] {
        if (m_loadDialog != nullptr) {
            std::exchange(m_loadDialog, nullptr)->deleteLater();
        }
    });
    refreshStatusItem();
}

bool RecordingController::eventFilter(QObject*, QEvent* event) {
    if (event->type() != QEvent::DragEnter && event->type() != QEvent::Drop) {
        return false;
    }
    auto& drop = static_cast<QDropEvent&>(*event);
    const QString path = findDroppedFile(*drop.mimeData());
    if (path.isEmpty()) {
        return false;
    }
    // A move would make the source delete the file.
    drop.setDropAction(Qt::CopyAction);
    drop.accept();
    if (event->type() == QEvent::Drop) {
        // A dialog must not block the source of the drag.
        QTimer::singleShot(0, this, [this, path] { openFile(path); });
    }
    return true;
}

void RecordingController::openFile(const QString& path, const ConnectionSettings& settings) {
    TaskDialog::start(
        m_window, tr("Opening %1…").arg(path), tr("Cannot open recording"),
        [path](const auto&) { return checkRecordingFile(path); },
        [this, path, settings] { showFile(path, settings); });
}

void RecordingController::showFile(const QString& path, ConnectionSettings settings) {
    if (!confirmEndMonitoring(m_bridge, &m_window)) {
        return;
    }
    settings.isCapture = isCapturePath(path);
    settings.source = session::FileSource{QFile::encodeName(path).toStdString()};
    m_bridge.start(settings);
}

void RecordingController::showLoadProgress(int percent) {
    if (m_loadDialog == nullptr) {
        m_loadDialog =
            new QProgressDialog(tr("Loading the recording…"), tr("Cancel"), 0, 0, &m_window);
        m_loadDialog->setWindowTitle(tr("Open recording"));
        m_loadDialog->setAutoReset(false);
        m_loadDialog->setMinimumWidth(scaled(kLoadDialogWidth));
        connect(m_loadDialog, &QProgressDialog::canceled, &m_bridge.historyBridge(),
                &HistoryBridge::cancel);
        m_loadDialog->show();
    }
    // A maximum of 0 shows a busy indicator.
    m_loadDialog->setMaximum(percent > 0 ? 100 : 0);
    m_loadDialog->setValue(percent);
}

void RecordingController::fillHistoriesMenu(QMenu& menu, const Histories& histories) {
    menu.clear();
    qDeleteAll(menu.findChildren<QMenu*>());
    QMenu* page = &menu;
    for (const recording::StoredHistory& history : histories) {
        if (!history.info.extent) {
            continue;
        }
        // An open menu lays out all of its entries again for each new one.
        if (menu.actions().size() == kMaxRecentHistories) {
            page = menu.addMenu(tr("Older"));
        }
        const QString name =
            elideMiddle(TextFormat::escapeForDisplay(history.info.clusterName).simplified(),
                        menu.font(), scaled(kMaxHistoryNameWidth))
                .replace(QLatin1Char('&'), QLatin1String("&&"));
        const QString text =
            tr("%1 (until %2, %3)", "cluster, time, size")
                .arg(name.isEmpty() ? tr("Cluster") : name,
                     TextFormat::dayAndTime(history.info.extent->until),
                     TextFormat::byteSize(static_cast<qint64>(history.info.sizeBytes)));
        page->addAction(text, this,
                        [this, path = QFile::decodeName(history.path.c_str())] { openFile(path); });
    }
    if (menu.isEmpty()) {
        setDisabledReason(*menu.addAction(tr("No saved history")),
                          tr("The history of a cluster is saved while Swimscope is connected"));
    }
}

void RecordingController::exportRecording() {
    // The payloads of an opened file are already in that file.
    const bool isFile = m_bridge.history().source() == HistoryModel::Source::File;
    events::MessagePayloads payloads = isFile ? events::MessagePayloads() : m_bridge.listPayloads();
    ExportRecordingDialog dialog(m_bridge.history().info(), m_bridge.history().range(),
                                 payloads.size(), &m_window);
    const QString path = dialog.exec() == QDialog::Accepted
                             ? chooseFileToSave(m_window, dialog.windowTitle(),
                                                datedFileName({m_title.name()}) + kRecordingSuffix,
                                                recordingFileFilters())
                             : QString();
    if (!dialog.includesPayloads()) {
        payloads.clear();
    }
    if (!path.isEmpty()) {
        runExport(path, tr("Recording exported to %1").arg(path),
                  [range = dialog.range(), payloads = std::move(payloads)](
                      recording::StoreReader& store, const std::string& file) {
                      return store.exportRange(range, file, payloads);
                  });
    }
}

void RecordingController::exportReport() {
    recording::RecordingInfo info = m_bridge.history().info();
    // A cluster without a name is recorded under its first seed, which means little to a reader.
    const bool isAddress =
        base::Endpoint::parse(info.clusterName) || base::IpAddress::parse(info.clusterName);
    const diagnosis::ClusterStatusRef& status = m_bridge.findings().status();
    if (isAddress && status && status->pools.size() == 1) {
        const diagnosis::PoolSummary& pool = status->pools.front();
        if (pool.datacenters.size() == 1) {
            info.clusterName = pool.application + ' ' + pool.datacenters.front();
        }
    }
    recording::TimeRange range = m_bridge.history().range();
    range.from = std::clamp(info.extent->from, range.from, range.until);
    const QString path = chooseFileToSave(
        m_window, tr("Export report"),
        datedFileName({m_title.name(), QStringLiteral("report")}) + QStringLiteral(".html"),
        {tr("HTML files (*.html)"), tr("All files (*)")});
    if (path.isEmpty()) {
        return;
    }
    const recording::ReportLanguage language{
        QLocale().language() == QLocale::Chinese ? "zh-CN" : "en",
        [](const base::Phrase& phrase) { return translatePhrase(phrase).toStdString(); }};
    runExport(path, tr("Report exported to %1").arg(path),
              [=](recording::StoreReader& store, const std::string& file) {
                  // The recording has grown while the dialog was open. With the earlier end, the
                  // report would omit the evidence of the active findings.
                  recording::TimeRange reported = range;
                  const auto latest = store.readInfo();
                  if (latest && latest->extent && range.until >= info.extent->until) {
                      reported.until = std::max(range.until, latest->extent->until);
                  }
                  const auto summary = store.readSummary(reported);
                  return summary ? recording::saveReport(
                                       file, recording::renderReport(info, *summary, language))
                                 : summary.error();
              });
}

void RecordingController::runExport(
    const QString& path, const QString& success,
    std::function<base::Status(recording::StoreReader&, const std::string&)> write) {
    TaskDialog::start(
        m_window, tr("Exporting to %1…").arg(path), tr("Export failed"),
        [write = std::move(write), location = m_bridge.historyBridge().location(),
         file = QFile::encodeName(path).toStdString()](const auto& progress) {
            const auto store = recording::StoreReader::open(location, progress);
            const base::Status exported = store ? write(**store, file) : store.error();
            return exported ? QString() : translatePhrase(exported.error().phrase());
        },
        [this, success] { m_status.showTemporaryMessage(success); });
}

void RecordingController::editSettings() {
    RecordingBridge& recorder = m_bridge.recorder();
    HistorySettingsDialog dialog(recorder.preferences(), &m_window);
    const auto showStorage = [&] {
        listHistories(dialog, [&](const Histories& histories) {
            qint64 bytes = 0;
            for (const recording::StoredHistory& history : histories) {
                bytes += static_cast<qint64>(history.info.sizeBytes);
            }
            dialog.setStorage(recorder.folder(), static_cast<int>(histories.size()), bytes);
        });
    };
    showStorage();
    connect(&recorder, &RecordingBridge::databaseChanged, &dialog, showStorage);
    connect(&dialog, &HistorySettingsDialog::clearRequested, &recorder,
            &RecordingBridge::clearHistory);
    connect(&recorder, &RecordingBridge::historyCleared, &dialog, showStorage);
    if (dialog.exec() == QDialog::Accepted) {
        recorder.setPreferences(dialog.preferences());
        const QString error = m_persistent ? recorder.preferences().save() : QString();
        if (!error.isEmpty()) {
            ConfirmDialog::showError(m_window, tr("Cannot save the history settings"), error);
        }
    }
}

void RecordingController::listHistories(QObject& context,
                                        std::function<void(const Histories&)> done) const {
    runInBackground(
        *QThreadPool::globalInstance(),
        [folder = QFile::encodeName(m_bridge.recorder().folder()).toStdString()] {
            return folder.empty() ? Histories() : recording::listHistories(folder);
        },
        context, std::move(done));
}

void RecordingController::refreshStatusItem() {
    const RecordingBridge& recorder = m_bridge.recorder();
    const recording::RecordingState& state = recorder.state();
    const bool isCopy = !m_bridge.status().capabilities().canConfigureRecording;
    QString reason = tr("The history is saved once a node has responded.");
    if (!state.error.empty()) {
        reason = translatePhrase(state.error);
    } else if (isCopy) {
        reason = tr("The service saves the history. This window shows a temporary copy.");
    } else if (m_bridge.status().isDemo()) {
        reason = tr("The history of a demo cluster stays in memory.");
    } else if (!recorder.preferences().isEnabled || recorder.folder().isEmpty()) {
        reason = tr("Saving is switched off. The history of this session stays in memory.");
    }
    const QString size = TextFormat::byteSize(static_cast<qint64>(state.sizeBytes));
    const QString saved =
        state.isPersistent ? tr("Recording, %1").arg(size) : tr("History not saved");
    m_statusItem->setText(isCopy ? tr("Service history") : saved);
    m_statusItem->setToolTip(TextFormat::toolTip(
        state.isPersistent && !isCopy ? QFile::decodeName(state.location.c_str()) : reason));
    m_statusItem->setAccessibleName(m_statusItem->text());
    setStyleProperty(*m_statusItem, "tone",
                     state.error.empty() ? QStringLiteral("secondary") : QStringLiteral("warning"));
    m_statusItem->setVisible(recorder.isRecording() && !state.location.empty());
}

}  // namespace swimscope::gui

#include "moc_recording_controller.cpp"
