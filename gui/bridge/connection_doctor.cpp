#include "gui/bridge/connection_doctor.h"

#include <utility>
#include <variant>

#include "gui/bridge/settings_mapping.h"
#include "gui/models/engine_text.h"
#include "gui/models/text_format.h"

namespace swimscope::gui {

namespace {

constexpr int kDoctorMilliseconds = 50;
/// More seeds than these tell nothing new about a cluster.
constexpr std::size_t kMaxExamined = 8;

watch::Diagnose askAbout(const std::string& seed, bool joins) {
    // A member's seed may name who is expected there: NAME/HOST:PORT.
    const auto slash = seed.find('/');
    return slash == std::string::npos
               ? watch::Diagnose{seed, {}, joins}
               : watch::Diagnose{seed.substr(slash + 1), seed.substr(0, slash), joins};
}

}  // namespace

ConnectionDoctor::ConnectionDoctor(QObject* parent) : QObject(parent) {
    m_timer.setInterval(kDoctorMilliseconds);
    connect(&m_timer, &QTimer::timeout, this, &ConnectionDoctor::drain);
}

ConnectionDoctor::~ConnectionDoctor() = default;

QString ConnectionDoctor::examine(const ConnectionSettings& settings) {
    cancel();
    const auto mapped = toLiveSettings(settings);
    if (!mapped) {
        return engineText(mapped.error().sentence());
    }
    session::LiveSettings watch = *mapped;
    watch.contact = ContactLevel::Peek;
    // The port of a session that runs beside this is taken, and a test announces no address.
    watch.bind.clear();
    if (!std::exchange(watch.advertise, {}).empty()) {
        // Who has a way in of its own has it for the port of its node alone.
        watch.tuneWatch = [](watch::Options& options) { options.self.reset(); };
    }
    // What is known of the cluster is kept by the session that runs beside this.
    watch.recordFile.clear();
    watch.unheardFolder.clear();
    watch.begins = false;
    if (watch.seeds.size() > kMaxExamined) {
        watch.seeds.resize(kMaxExamined);
    }
    if (watch.seeds.empty()) {
        return tr("There is no address to test");
    }
    const std::vector<std::string> seeds = watch.seeds;
    auto session = session::startLive(std::move(watch), [] {});
    if (!session) {
        return engineText(session.error().sentence());
    }
    m_session = *std::move(session);
    for (const std::string& seed : seeds) {
        const auto id = m_session->submit(session::Command{
            watch::Command{askAbout(seed, settings.contact == ContactLevel::Join)}});
        m_places[id] = m_findings.size();
        m_findings.emplace_back();
    }
    m_open = static_cast<int>(seeds.size());
    m_timer.start();
    Q_EMIT progress(0, m_open);
    return {};
}

void ConnectionDoctor::cancel() {
    m_timer.stop();
    m_session.reset();
    m_places.clear();
    m_findings.clear();
    m_batch.reports.clear();
    m_open = 0;
}

void ConnectionDoctor::drain() {
    if (!m_session || !m_session->take(m_batch)) {
        return;
    }
    const int before = m_open;
    for (const observe::Report& report : std::exchange(m_batch.reports, {})) {
        const auto* said = std::get_if<swim::Event>(&report.event);
        if (const auto* found = std::get_if<observe::Diagnosed>(&report.event)) {
            if (const auto place = m_places.find(found->id); place != m_places.end()) {
                m_findings[place->second] = *found->finding;
            }
        } else if (const auto* outcome = said ? std::get_if<swim::Outcome>(said) : nullptr) {
            const auto place = m_places.find(outcome->id);
            if (!outcome->final || place == m_places.end()) {
                continue;
            }
            if (diagnosis::ContactFinding& finding = m_findings[place->second];
                finding.text.empty()) {
                finding.text = outcome->text.sentence();
                finding.cause = diagnosis::CauseCode::Unread;
            }
            m_places.erase(place);
            --m_open;
        }
    }
    const diagnosis::ContactFindings findings = m_findings;
    if (m_open == 0) {
        cancel();
        Q_EMIT finished(findings);
    } else if (m_open != before) {
        Q_EMIT progress(static_cast<int>(findings.size()) - m_open,
                        static_cast<int>(findings.size()));
    }
}

}  // namespace swimscope::gui

#include "moc_connection_doctor.cpp"
