#include "engine/monitor/session/remote/output_reader.h"

#include <algorithm>
#include <array>
#include <utility>

#include <asio/io_context.hpp>

namespace swimscope::session::remote {

OutputReader::OutputReader(net::Loop& loop, platform::Descriptor descriptor, std::size_t maxBytes,
                           std::function<void()> onEnd)
    : m_stream(loop.context()), m_maxBytes(maxBytes), m_onEnd(std::move(onEnd)) {
    asio::error_code error;
    if (m_stream.assign(descriptor.get(), error); !error) {
        descriptor.release();
        m_stream.non_blocking(true, error);
        wait();
    }
}

void OutputReader::wait() {
    m_stream.async_wait(asio::posix::stream_descriptor::wait_read,
                        [this, isAlive = std::weak_ptr(m_lifetime)](asio::error_code error) {
                            if (isAlive.expired()) {
                                return;
                            }
                            if (!error && read()) {
                                wait();
                            } else if (m_onEnd) {
                                std::exchange(m_onEnd, {})();
                            }
                        });
}

bool OutputReader::read() {
    std::array<char, 65536> buffer;
    asio::error_code error;
    append({buffer.data(), m_stream.read_some(asio::buffer(buffer), error)});
    return !error || error == asio::error::would_block;
}

void OutputReader::append(std::string_view text) {
    m_text += text;
    m_text.erase(0, m_text.size() - std::min(m_text.size(), m_maxBytes));
}

std::string OutputReader::take() {
    read();
    return std::exchange(m_text, {});
}

std::string OutputReader::takeAsLine() {
    constexpr std::string_view kWhitespace = " \n\r\t";
    std::string line;
    for (const char c : take()) {
        const bool isSpace = kWhitespace.contains(c);
        if (!isSpace || (!line.empty() && line.back() != ' ')) {
            line += isSpace ? ' ' : c;
        }
    }
    return line.substr(0, line.find_last_not_of(' ') + 1);
}

base::Phrase OutputReader::appendTo(const base::Phrase& error) {
    const std::string line = takeAsLine();
    return line.empty() ? error : base::phrase("{0}: {1}", error, line);
}

}  // namespace swimscope::session::remote
