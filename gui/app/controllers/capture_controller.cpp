#include "gui/app/controllers/capture_controller.h"

#include <QAction>
#include <QClipboard>
#include <QFile>
#include <QGuiApplication>
#include <QLabel>
#include <QLineEdit>
#include <QRegularExpression>
#include <QToolButton>
#include <utility>

#include "engine/monitor/session/settings/setting_table.h"
#include "engine/monitor/session/settings/settings.h"
#include "gui/app/window/main_tool_bar.h"
#include "gui/app/window/window_widgets.h"
#include "gui/bridge/session_bridge.h"
#include "gui/models/common/engine_text.h"
#include "gui/models/common/text_format.h"
#include "gui/pages/frame/status_line.h"
#include "gui/widgets/disabled_reason.h"
#include "gui/widgets/file_dialogs.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {
namespace {

using NoticeKind = capture::CaptureNotice::Kind;

/// Returns the command with which the notice ends, or an empty string.
QString findTcpdumpCommand(const capture::CaptureSummary& summary) {
    static const QRegularExpression command(QStringLiteral(".*: (tcpdump -.*)$"));
    if (!summary.notice) {
        return {};
    }
    return command.match(QString::fromStdString(summary.notice->text.english())).captured(1);
}

}  // namespace

CaptureController::CaptureController(SessionBridge& bridge, const WindowWidgets& widgets,
                                     QWidget& window)
    : QObject(&window),
      m_bridge(bridge),
      m_capture(bridge.captureBridge()),
      m_toolBar(*widgets.toolBar),
      m_window(window),
      m_banner(widgets.addBanner(QStringLiteral("captureBanner"))),
      m_editor(makeWidget<QLineEdit>(m_banner, QStringLiteral("captureEditor"))) {
    m_editor->setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Fixed);
    m_editor->setMinimumWidth(200);
    m_editor->setAccessibleName(tr("Gossip key (base64)"));
    m_banner->addWidget(m_editor);
    m_apply = m_banner->addButton("captureApply", tr("Apply"));
    m_chooseKeyFile = m_banner->addButton("captureKeyFile", tr("Open key file…"));
    m_copyCommand = m_banner->addButton("captureCopy", tr("Copy command"));
    auto* stop = new QAction(tr("Stop reading"), this);
    bindButton(*m_toolBar.stopCaptureButton, *stop);

    connect(stop, &QAction::triggered, &m_capture, &CaptureBridge::cancel);
    connect(m_editor, &QLineEdit::returnPressed, m_apply, &QAction::trigger);
    connect(m_apply, &QAction::triggered, this, &CaptureController::applyEditor);
    connect(m_chooseKeyFile, &QAction::triggered, this, &CaptureController::chooseKeyFile);
    connect(m_copyCommand, &QAction::triggered, this, [this, status = widgets.status] {
        QGuiApplication::clipboard()->setText(findTcpdumpCommand(m_capture.summary()));
        status->showTemporaryMessage(tr("Command copied"));
    });
    connect(&bridge, &SessionBridge::started, this, &CaptureController::refresh);
    connect(&m_capture, &CaptureBridge::stepRead, this, &CaptureController::refresh);
    refresh();
}

CaptureController::Prompt CaptureController::findPrompt() const {
    const std::optional<capture::CaptureNotice>& notice = m_capture.summary().notice;
    if (!notice || m_capture.state() == CaptureBridge::State::Closed) {
        return Prompt::None;
    }
    if (notice->kind == NoticeKind::KeyNeeded) {
        return Prompt::Key;
    }
    return notice->kind == NoticeKind::OtherLabel ? Prompt::Label : Prompt::None;
}

QString CaptureController::describeProgress() const {
    const capture::CaptureSummary& summary = m_capture.summary();
    const QString count = TextFormat::number(static_cast<qint64>(summary.packetCount));
    const QString percent = QString::number(static_cast<int>(100 * summary.fraction.value_or(0)));
    switch (m_capture.state()) {
        case CaptureBridge::State::Reading:
            return m_capture.isPipe() ? tr("Reading the pipe. Gossip packets: %1").arg(count)
                                      : tr("%1% read. Gossip packets: %2").arg(percent, count);
        case CaptureBridge::State::Canceled:
            return m_capture.isPipe()
                       ? tr("Stopped. Gossip packets: %1").arg(count)
                       : tr("Stopped at %1%. Gossip packets: %2").arg(percent, count);
        case CaptureBridge::State::Complete:
            return tr("Gossip packets: %1").arg(count);
        case CaptureBridge::State::Closed:
            break;
    }
    return {};
}

Banner::Message CaptureController::describeCapture() const {
    const capture::CaptureSummary& summary = m_capture.summary();
    if (!m_inputError.isEmpty()) {
        return {Banner::Severity::Error, {}, m_inputError};
    }
    if (summary.notice) {
        QString text = translatePhrase(summary.notice->text);
        if (findPrompt() != m_prompt) {
            text +=
                u'\n' + tr("A pipe cannot be read again. Restart Swimscope with the key or label.");
        }
        const bool isInfo = summary.notice->kind == NoticeKind::OneHost;
        return {isInfo ? Banner::Severity::Info : Banner::Severity::Warning, {}, text};
    }
    const bool isPartial = m_capture.state() == CaptureBridge::State::Canceled;
    const QString title = isPartial ? tr("Partial capture") : tr("Capture");
    if (summary.packetCount == 0) {
        return {Banner::Severity::Replay, title, tr("No gossip has been read.")};
    }
    return {Banner::Severity::Replay, title,
            tr("Gossip from %1 to %2")
                .arg(TextFormat::dayAndTime(summary.from), TextFormat::dayAndTime(summary.until))};
}

void CaptureController::refresh() {
    const bool isOpen = m_capture.state() != CaptureBridge::State::Closed;
    const bool isReading = m_capture.state() == CaptureBridge::State::Reading;
    m_toolBar.disconnectButton->setVisible(!isOpen);
    m_toolBar.stopCaptureButton->setVisible(isReading);
    setTextOrHide(*m_toolBar.captureProgress, describeProgress());
    m_copyCommand->setVisible(!findTcpdumpCommand(m_capture.summary()).isEmpty());
    showPrompt(isReading || !m_capture.isPipe() ? findPrompt() : Prompt::None);
    m_banner->setMessage(isOpen ? describeCapture() : Banner::Message());
}

void CaptureController::showPrompt(Prompt prompt) {
    const bool isKey = prompt == Prompt::Key;
    m_editor->setVisible(prompt != Prompt::None);
    m_apply->setVisible(prompt != Prompt::None);
    m_chooseKeyFile->setVisible(isKey);
    if (m_prompt == prompt) {
        return;
    }
    m_prompt = prompt;
    m_inputError.clear();
    m_editor->setText({});
    m_editor->setEchoMode(isKey ? QLineEdit::Password : QLineEdit::Normal);
    m_editor->setPlaceholderText(isKey ? tr("Gossip key (base64)") : tr("Label (empty for any)"));
    m_editor->setAccessibleName(m_editor->placeholderText());
    if (prompt != Prompt::None && qobject_cast<QLineEdit*>(m_window.focusWidget()) == nullptr) {
        m_editor->setFocus();
    }
}

void CaptureController::applyEditor() {
    applySetting(m_prompt == Prompt::Key ? "keys" : "label", m_editor->text().toStdString());
}

void CaptureController::chooseKeyFile() {
    const QString path = chooseFileToOpen(m_window, tr("Open key file"), {tr("All files (*)")});
    if (!path.isEmpty()) {
        applySetting("key_file", QFile::encodeName(path).toStdString());
    }
}

void CaptureController::applySetting(const char* key, const std::string& value) {
    ConnectionSettings settings = m_capture.settings();
    const std::vector<base::Bytes> earlierKeys = std::exchange(settings.keys, {});
    const base::Status parsed = session::findSetting(key)->codec.parse(
        {value}, m_editor->placeholderText().toStdString(), settings);
    // A capture of a key rotation needs several keys.
    settings.keys.insert(settings.keys.end(), earlierKeys.begin(), earlierKeys.end());
    const auto security =
        parsed ? session::makeSecurity(settings.keys, settings.label) : parsed.error();
    m_inputError.clear();
    if (!security) {
        m_inputError = translateCapitalized(security.error().phrase());
    } else if (m_capture.isPipe()) {
        m_capture.setSecurity(settings);
    } else {
        m_bridge.start(settings);
    }
    m_editor->selectAll();
    refresh();
}

}  // namespace swimscope::gui

#include "moc_capture_controller.cpp"
