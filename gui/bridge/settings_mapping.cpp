#include "gui/bridge/settings_mapping.h"

#include <QCoreApplication>
#include <QEventLoop>
#include <QFileInfo>
#include <QProcess>
#include <QTimer>

#include "engine/monitor/recording/store/store_reader.h"
#include "engine/monitor/session/settings/settings.h"
#include "gui/bridge/capture_bridge.h"
#include "gui/models/common/engine_text.h"
#include "gui/models/common/text_format.h"

namespace swimscope::gui {

namespace {

struct Mapping {
    Q_DECLARE_TR_FUNCTIONS(Mapping)
};

session::LiveSettings applyJoinConsent(const ConnectionSettings& settings) {
    using Risk = events::JoinRisk::Kind;
    session::LiveSettings mapped = settings;
    mapped.joinConfirmation = settings.isProduction ? session::JoinConfirmation::Always
                                                    : session::JoinConfirmation::Products;
    const bool isExplicitJoin = settings.mode == AccessMode::Join && !settings.isOneClick;
    if (isExplicitJoin && !settings.isProduction) {
        mapped.acceptedRisks.insert(Risk::Membership);
    }
    if (const auto& consent = settings.joinConsent) {
        mapped.acceptedRisks.insert(consent->risks.begin(), consent->risks.end());
        mapped.acceptedFields = consent->fields;
        mapped.ackPayload = consent->ackPayload;
        if (consent->meta) {
            mapped.meta = consent->meta;
            mapped.tags.clear();
        }
    }
    return mapped;
}

}  // namespace

void resolveKubeContext(ConnectionSettings& settings) {
    constexpr std::chrono::seconds kTimeout{5};
    if (!settings.kube() || !settings.kube()->context.empty()) {
        return;
    }
    // This command reads only local files. If it fails, the session reports the reason.
    QProcess kubectl;
    // The event loop keeps the window and a running session alive while kubectl starts.
    QEventLoop loop;
    QObject::connect(&kubectl, &QProcess::finished, &loop, &QEventLoop::exit);
    QObject::connect(
        &kubectl, &QProcess::errorOccurred, &loop, [&loop] { loop.exit(1); }, Qt::QueuedConnection);
    QTimer::singleShot(kTimeout, &loop, [&loop] { loop.exit(1); });
    kubectl.start(QStringLiteral("kubectl"), {"config", "current-context"});
    if (loop.exec(QEventLoop::ExcludeUserInputEvents) == 0) {
        const bool wasApproved = !settings.needsApproval();
        settings.kube()->context = kubectl.readAllStandardOutput().trimmed().toStdString();
        if (wasApproved) {
            settings.approveCommand();
        }
    }
}

base::Result<session::LiveSettings> applyConsents(const ConnectionSettings& settings) {
    if (settings.needsApproval()) {
        return base::Error{base::verbatim(
            Mapping::tr("Cannot connect: the command has not been approved").toStdString())};
    }
    return applyJoinConsent(settings);
}

bool hasUnconfirmedServerRole(const ConnectionSettings& settings) {
    const session::LiveSettings mapped = applyJoinConsent(settings);
    return mapped.mode == AccessMode::Join &&
           session::checkServerTags(mapped, mapped.tags).has_value();
}

QString checkRecordingFile(const QString& path) {
    if (isCapturePath(path)) {
        return {};
    }
    const auto store = recording::StoreReader::open(
        QFile::encodeName(QFileInfo(path).absoluteFilePath()).toStdString());
    const auto info = store ? (*store)->readInfo() : store.error();
    if (!info) {
        return translatePhrase(info.error().phrase());
    }
    return info->extent ? QString()
                        : Mapping::tr("Cannot open %1: the recording is empty").arg(path);
}

}  // namespace swimscope::gui
