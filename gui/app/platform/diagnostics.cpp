#include "gui/app/platform/diagnostics.h"

#include <QGuiApplication>
#include <QSysInfo>

#include "engine/common/base/redactor.h"
#include "engine/common/logging/log.h"
#include "engine/monitor/diagnosis/status/cluster_status.h"
#include "engine/monitor/session/session_log.h"

namespace swimscope::gui {

namespace {

QtMessageHandler previousMessageHandler = nullptr;

void logQtMessage(QtMsgType type, const QMessageLogContext& context, const QString& message) {
    logging::Level level = logging::Level::Error;
    if (type == QtDebugMsg) {
        level = logging::Level::Debug;
    } else if (type == QtInfoMsg) {
        level = logging::Level::Info;
    } else if (type == QtWarningMsg) {
        level = logging::Level::Warning;
    }
    logging::write(level, "qt", message.toStdString());
    // Qt aborts after a fatal message, possibly before the log's thread has written it.
    if (type == QtFatalMsg || !logging::isEnabled(level) || !logging::isWritingToStderr()) {
        previousMessageHandler(type, context, message);
    }
}

std::string describeActiveFindings(const diagnosis::ClusterStatus* status) {
    if (status == nullptr || status->findings.empty()) {
        return "none\n";
    }
    std::string text;
    for (const diagnosis::Finding& finding : status->findings) {
        text += std::string(diagnosis::severityName(finding.severity)) + " " + finding.code() +
                ": " + session::redact(finding.text, status) + "\n";
    }
    return base::maskKnownKeys(text);
}

}  // namespace

void installQtMessageLogger() {
    previousMessageHandler = qInstallMessageHandler(logQtMessage);
}

QString collectDiagnostics(const ConnectionSettings& settings,
                           const events::ConnectionState& connection,
                           const diagnosis::ClusterStatus* status) {
    const QString versions =
        QStringLiteral("Swimscope: %1\nQt: %2 (%3)\nOS: %4 (kernel %5, %6)\n")
            .arg(QCoreApplication::applicationVersion(), QLatin1String(qVersion()),
                 QGuiApplication::platformName(), QSysInfo::prettyProductName(),
                 QSysInfo::kernelVersion(), QSysInfo::currentCpuArchitecture());
    const std::string state = connection.text.empty()
                                  ? "none"
                                  : std::string(events::connectionStateName(connection.kind)) +
                                        " (" + session::redact(connection.text, status) + ")";
    return versions +
           QString::fromStdString("Settings: " + session::describeSettings(settings) +
                                  "\nConnection state: " + base::maskKnownKeys(state) +
                                  "\n\nActive findings:\n" + describeActiveFindings(status) +
                                  "\nRecent log:\n" + logging::recentLines());
}

}  // namespace swimscope::gui
