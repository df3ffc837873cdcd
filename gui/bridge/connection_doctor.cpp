#include "gui/bridge/connection_doctor.h"

#include <algorithm>
#include <utility>

#include "gui/bridge/settings_mapping.h"
#include "gui/models/common/engine_text.h"

namespace swimscope::gui {

namespace {

constexpr std::chrono::milliseconds kDoctorDrainInterval{50};
/// Checking more seeds than this adds no information about the cluster.
constexpr std::size_t kMaxCheckedSeeds = 8;

poller::CheckEndpoint makeCheckCommand(const std::string& seed, bool joins) {
    // A seed may include the expected node name: NAME/HOST:PORT.
    const auto slash = seed.find('/');
    return slash == std::string::npos
               ? poller::CheckEndpoint{seed, {}, joins}
               : poller::CheckEndpoint{seed.substr(slash + 1), seed.substr(0, slash), joins};
}

}  // namespace

ConnectionDoctor::ConnectionDoctor(QObject* parent) : QObject(parent) {
    m_timer.setInterval(kDoctorDrainInterval);
    connect(&m_timer, &QTimer::timeout, this, &ConnectionDoctor::processSessionEvents);
}

ConnectionDoctor::~ConnectionDoctor() = default;

QString ConnectionDoctor::checkSeeds(const ConnectionSettings& settings) {
    cancel();
    const auto mapped = applyConsents(settings);
    if (!mapped) {
        return translatePhrase(mapped.error().phrase());
    }
    session::LiveSettings liveSettings = *mapped;
    liveSettings.mode = AccessMode::ObserveTcp;
    // Clear the bind address, because a running session may already use its port. Also clear the
    // advertised address, which a check does not use.
    liveSettings.bind.clear();
    if (!liveSettings.advertise.empty()) {
        liveSettings.advertise.clear();
        // An advertised address usually forwards only to the local node's configured port, and the
        // check uses a different port. Pings from the seed would never arrive, so skip the inbound
        // UDP test.
        liveSettings.allowReverseProbes = false;
    }
    liveSettings.autoStart = false;
    if ((liveSettings.seeds.empty() && !settings.kube()) || settings.attach()) {
        return tr("Enter at least one seed address to test");
    }
    const std::vector<std::string> seeds = liveSettings.seeds;
    auto session = m_factory(std::move(liveSettings), [] {},
                             {.askpassEnvironment = settings.askpassEnvironment});
    if (!session) {
        return translatePhrase(session.error().phrase());
    }
    m_session = *std::move(session);
    m_joins = settings.mode == AccessMode::Join;
    m_timer.start();
    submitChecks(seeds);
    return {};
}

void ConnectionDoctor::submitChecks(const std::vector<std::string>& seeds) {
    m_diagnoses.resize(std::min(seeds.size(), kMaxCheckedSeeds));
    for (std::size_t i = 0; i < m_diagnoses.size(); ++i) {
        m_seedIndexes[m_session->submit(
            poller::PollerCommand{makeCheckCommand(seeds[i], m_joins)})] = i;
    }
    m_pendingCount = static_cast<int>(m_diagnoses.size());
    Q_EMIT progress(0, m_pendingCount);
}

void ConnectionDoctor::approve() {
    if (m_session) {
        m_session->submit(session::ApproveCommand{});
    }
}

void ConnectionDoctor::cancel() {
    m_timer.stop();
    if (m_session) {
        m_shutdown.start([ending = std::shared_ptr(std::move(m_session))] {});
    }
    m_seedIndexes.clear();
    m_diagnoses.clear();
    m_batch.records.clear();
    m_pendingCount = 0;
    Q_EMIT stateChanged({});
}

bool ConnectionDoctor::handleRemoteFailure(const events::FeedRecord& record) {
    using Kind = events::ConnectionState::Kind;
    const auto* update = record.as<events::SessionUpdate>();
    if (!update || (!update->endReason && update->connection.kind != Kind::Reconnecting)) {
        return false;
    }
    cancel();
    Q_EMIT failed(update->endReason ? translatePhrase(*update->endReason)
                                    : translatePhrase(update->connection.text));
    return true;
}

void ConnectionDoctor::processSessionEvents() {
    if (!m_session || !m_session->takeFeed(m_batch)) {
        return;
    }
    using Part = events::SessionUpdate::Part;
    const int before = m_pendingCount;
    for (const events::FeedRecord& record : std::exchange(m_batch.records, {})) {
        if (handleRemoteFailure(record)) {
            return;
        }
        if (const auto* update = record.asChangeOf(Part::Connection)) {
            Q_EMIT stateChanged(update->connection);
        } else if (const auto* start = record.asChangeOf(Part::Start);
                   start != nullptr && m_diagnoses.empty()) {
            // The addresses of pods are known only now.
            submitChecks(start->started->seeds);
        } else if (const auto* result = record.as<events::CommandResult>()) {
            const auto entry = m_seedIndexes.find(result->id);
            if (!result->final || entry == m_seedIndexes.end()) {
                continue;
            }
            diagnosis::EndpointDiagnosis& finding = m_diagnoses[entry->second];
            if (result->endpoint) {
                finding = *result->endpoint;
            } else {
                finding.text = result->text.phrase();
                finding.cause = diagnosis::CauseCode::Unreachable;
            }
            m_seedIndexes.erase(entry);
            --m_pendingCount;
        }
    }
    const diagnosis::EndpointDiagnoses findings = m_diagnoses;
    if (m_pendingCount == 0 && !findings.empty()) {
        cancel();
        Q_EMIT finished(findings);
    } else if (m_pendingCount != before) {
        Q_EMIT progress(static_cast<int>(findings.size()) - m_pendingCount,
                        static_cast<int>(findings.size()));
    }
}

}  // namespace swimscope::gui

#include "moc_connection_doctor.cpp"
