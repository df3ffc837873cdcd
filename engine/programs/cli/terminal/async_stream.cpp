#include "engine/programs/cli/terminal/async_stream.h"

#include <atomic>
#include <cerrno>
#include <mutex>
#include <system_error>
#include <thread>
#include <utility>

#include "engine/common/platform/terminal.h"

namespace swimscope::cli {

namespace {

/// Maximum size of one write in bytes, and therefore the unit in which progress is reported.
constexpr std::size_t kChunkSize = 64 << 10;

}  // namespace

/// State that an abandoned thread may still use.
struct AsyncStream::Shared {
    Shared(net::Loop& owner, int fd) : descriptor(platform::duplicate(fd)), loop(&owner) {
        // A stream that was closed at startup is not an error. It has no input and rejects output.
        if (!descriptor && errno != EBADF) {
            throw std::system_error(errno, std::generic_category(), "dup");
        }
    }

    const platform::Descriptor descriptor;
    std::atomic<bool> isPaused = false;
    std::mutex mutex;
    /// Null once the stream is destroyed.
    net::Loop* loop;
};

AsyncStream::AsyncStream(net::Loop& loop, int fd, std::function<void()> onProgress)
    : m_shared(std::make_shared<Shared>(loop, fd)), m_onProgress(std::move(onProgress)) {}

AsyncStream::~AsyncStream() {
    const std::lock_guard lock(m_shared->mutex);
    m_shared->loop = nullptr;
}

void AsyncStream::read(std::function<void(std::string)> done) {
    if (!m_busy) {
        start([done = std::move(done), shared = m_shared](int fd) -> std::function<void()> {
            if (fd >= 0 && (!platform::waitReadable({fd}) || shared->isPaused)) {
                return [] {};
            }
            return [done, text = platform::readSome(fd)] { done(text); };
        });
    }
}

void AsyncStream::setPaused(bool isPaused) {
    m_shared->isPaused = isPaused;
}

void AsyncStream::write(std::string_view text) {
    while (!text.empty() && m_error == 0) {
        if (m_chunks.empty() || m_chunks.back().size() == kChunkSize) {
            m_chunks.emplace_back();
        }
        const std::string_view part = text.substr(0, kChunkSize - m_chunks.back().size());
        m_chunks.back() += part;
        m_pending += part.size();
        text.remove_prefix(part.size());
    }
    writeNextChunk();
}

bool AsyncStream::isHungUp() const {
    return platform::isHungUp(m_shared->descriptor.get());
}

void AsyncStream::writeNextChunk() {
    if (m_busy || m_chunks.empty()) {
        return;
    }
    start([this, chunk = std::move(m_chunks.front())](int fd) {
        return [this, size = chunk.size(), error = platform::writeAll(fd, chunk)] {
            m_pending -= size;
            m_error = error;
            if (error != 0) {
                m_chunks.clear();
                m_pending = 0;
            }
            writeNextChunk();
        };
    });
    m_chunks.pop_front();
}

void AsyncStream::start(std::function<std::function<void()>(int fd)> call) {
    m_busy = true;
    std::thread([this, shared = m_shared, call = std::move(call)] {
        const auto complete = call(shared->descriptor.get());
        const std::lock_guard lock(shared->mutex);
        if (shared->loop != nullptr) {
            shared->loop->post([this, complete] {
                m_busy = false;
                complete();
                m_onProgress();
            });
        }
    }).detach();
}

}  // namespace swimscope::cli
