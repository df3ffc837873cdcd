#include "gui/bridge/capture_bridge.h"

#include <QFileInfo>
#include <algorithm>
#include <condition_variable>
#include <iterator>
#include <mutex>
#include <system_error>
#include <utility>

#include "engine/monitor/capture/file/capture_reader.h"
#include "engine/monitor/session/settings/settings.h"

namespace swimscope::gui {
namespace {

/// A pipe yields one step per packet. Collecting them for this time limits the repainting.
constexpr std::chrono::milliseconds kCaptureBatchInterval{50};
/// A batch of this size is emitted at once, and pauses the reader until then.
constexpr std::size_t kCaptureBatchRows = 4000;
constexpr std::size_t kCaptureBatchBytes = 4'000'000;

}  // namespace

bool isCapturePath(const QString& path) {
    return path.endsWith(QLatin1String(".pcap")) || path.endsWith(QLatin1String(".pcapng")) ||
           capture::isCaptureFile(QFile::encodeName(path).toStdString());
}

/// The state that both threads share. `mutex` guards the other members.
struct CaptureBridge::Channel {
    std::mutex mutex;
    std::condition_variable changed;
    /// The steps that have not been emitted, merged into one.
    capture::CaptureStep batch;
    std::size_t batchBytes = 0;
    std::optional<wire::Security> newSecurity;
    /// The state that the GUI requests.
    State target = State::Complete;

    bool isFull() const {
        return batch.packets.size() + batch.records.size() >= kCaptureBatchRows ||
               batchBytes >= kCaptureBatchBytes;
    }
    void add(capture::CaptureStep step) {
        for (capture::Packet& packet : step.packets) {
            batchBytes += packet.memoryUsage();
            batch.packets.push_back(std::move(packet));
        }
        std::ranges::move(step.records, std::back_inserter(batch.records));
        batch.summary = std::move(step.summary);
    }
    capture::CaptureStep take() {
        const std::lock_guard lock(mutex);
        batchBytes = 0;
        changed.notify_one();
        return std::exchange(batch, {.summary = batch.summary});
    }
    void request(State state) {
        const std::lock_guard lock(mutex);
        if (!batch.summary.isFinished) {
            target = state;
        }
        changed.notify_one();
    }
};

CaptureBridge::CaptureBridge() {
    connect(&m_timer, &QTimer::timeout, this, &CaptureBridge::emitPendingStep);
}

CaptureBridge::~CaptureBridge() {
    close();
}

void CaptureBridge::open(const ConnectionSettings& settings) {
    close();
    const std::string path = settings.file()->path;
    m_state = State::Reading;
    m_isPipe = path == "-" || !QFileInfo(QFile::decodeName(path.c_str())).isFile();
    m_summary = {};
    m_channel = std::make_unique<Channel>();
    setSecurity(settings);
    m_timer.start(kCaptureBatchInterval);
    try {
        m_thread =
            std::thread(&CaptureBridge::read, this, path, settings.app, std::ref(*m_channel));
    } catch (const std::system_error& error) {
        m_channel->batch.summary.isFinished = true;
        m_channel->batch.summary.notice = {capture::CaptureNotice::Kind::Unreadable,
                                           base::verbatim(error.what())};
    }
}

void CaptureBridge::setSecurity(const ConnectionSettings& settings) {
    m_settings = settings;
    if (m_channel) {
        const std::lock_guard lock(m_channel->mutex);
        m_channel->newSecurity = *session::makeSecurity(settings.keys, settings.label);
    }
}

void CaptureBridge::cancel() {
    if (m_channel) {
        m_channel->request(State::Canceled);
    }
}

void CaptureBridge::close() {
    if (m_thread.joinable()) {
        m_channel->request(State::Closed);
        m_thread.join();
    }
    m_channel.reset();
    m_timer.stop();
    m_state = State::Closed;
}

void CaptureBridge::read(const std::string& path, const std::string& application,
                         Channel& channel) {
    std::optional<capture::CaptureReader> reader;
    const auto applySecurity = [&] {
        const std::lock_guard lock(channel.mutex);
        if (channel.newSecurity) {
            reader->setSecurity(*std::exchange(channel.newSecurity, std::nullopt));
        }
    };
    const auto handleStep = [&](capture::CaptureStep step) {
        applySecurity();
        std::unique_lock lock(channel.mutex);
        channel.changed.wait(lock,
                             [&] { return !channel.isFull() || channel.target == State::Closed; });
        channel.add(std::move(step));
        if (channel.isFull()) {
            // Unlike a posted event, a timer lets the event loop handle input and painting first.
            QMetaObject::invokeMethod(&m_timer, [this] { m_timer.setInterval(0); });
        }
        return channel.target == State::Complete;
    };
    reader.emplace(wire::Security(), handleStep, [&channel] {
        const std::lock_guard lock(channel.mutex);
        return channel.target == State::Closed;
    });
    applySecurity();
    reader->setApplication(application);
    reader->read(path);
}

void CaptureBridge::emitPendingStep() {
    m_timer.setInterval(kCaptureBatchInterval);
    capture::CaptureStep step = m_channel->take();
    if (step.summary == m_summary && step.packets.empty() && step.records.empty()) {
        return;
    }
    m_summary = step.summary;
    if (m_summary.isFinished) {
        const State result = m_channel->target;
        close();
        m_state = result;
    }
    Q_EMIT stepRead(step);
}

}  // namespace swimscope::gui

#include "moc_capture_bridge.cpp"
