#include "engine/programs/service/cluster_runner.h"

#include <algorithm>
#include <filesystem>
#include <utility>

namespace swimscope::service {

namespace {

/// Ignores errors, because the session reports a history that it cannot save and keeps running.
void createPrivateFolder(const std::string& path) {
    std::error_code ignored;
    if (std::filesystem::create_directories(path, ignored)) {
        std::filesystem::permissions(path, std::filesystem::perms::owner_all, ignored);
    }
}

}  // namespace

ClusterRunner::ClusterRunner(net::Loop& loop, ClusterConfig config, const LogHandler& log)
    : m_loop(loop),
      m_config(std::move(config)),
      m_log([log, prefix = "cluster " + m_config.name + ": "](
                logging::Level level, const std::string& text) { log(level, prefix + text); }) {
    m_state.name = m_config.name;
}

ClusterRunner::~ClusterRunner() {
    stopSession();
}

void ClusterRunner::startSession() {
    createPrivateFolder(m_config.historyFolder());
    m_feed = std::make_shared<session::remote::EntryFeed>();
    auto session = session::startLive(
        m_config.settings,
        [&loop = m_loop, handle = bindWeakly(&ClusterRunner::handleEvents)] { loop.post(handle); },
        {.entrySink = m_feed});
    if (!session) {
        handleFailure(session.error().text);
        return;
    }
    m_session = *std::move(session);
    m_state.isSessionRunning = true;
    m_log(logging::Level::Info, "Session started, recording to " + m_config.databasePath());
}

void ClusterRunner::stopSession() {
    if (m_session) {
        m_feed->close();
        m_session.reset();
        m_state.resetSession();
        m_log(logging::Level::Info, "Session stopped");
    }
}

ClusterState ClusterRunner::state() const {
    ClusterState state = m_state;
    state.history = m_session ? m_session->recordingState() : recording::RecordingState();
    return state;
}

void ClusterRunner::handleEvents() {
    events::FeedBatch batch;
    if (!m_session || !m_session->takeFeed(batch)) {
        return;
    }
    for (const events::FeedRecord& record : batch.records) {
        if (const auto* ended = record.asChangeOf(events::SessionUpdate::Part::End)) {
            handleFailure(ended->endReason->english());
            return;
        }
        m_state.handle(record, m_log);
    }
    if (m_state.isUp()) {
        m_retryDelay = kMinRetryDelay;
    }
}

void ClusterRunner::handleFailure(const std::string& reason) {
    stopSession();
    ++m_state.sessionFailures;
    m_log(logging::Level::Error, "Cannot run the session, retrying in " +
                                     std::to_string(m_retryDelay / std::chrono::seconds(1)) +
                                     " s: " + reason);
    m_loop.after(m_retryDelay, bindWeakly(&ClusterRunner::startSession));
    m_retryDelay = std::min(2 * m_retryDelay, kMaxRetryDelay);
}

std::function<void()> ClusterRunner::bindWeakly(void (ClusterRunner::*method)()) {
    return [weak = weak_from_this(), method] {
        if (const auto self = weak.lock()) {
            (*self.*method)();
        }
    };
}

}  // namespace swimscope::service
