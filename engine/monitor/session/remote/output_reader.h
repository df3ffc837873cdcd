#pragma once

#include <functional>
#include <memory>
#include <string>
#include <string_view>

#include <asio/posix/stream_descriptor.hpp>

#include "engine/common/base/phrase.h"
#include "engine/common/net/loop.h"
#include "engine/common/platform/descriptor.h"

namespace swimscope::session::remote {

/// Collects an output stream of a child process. Use only on the loop's thread.
class OutputReader {
public:
    /// Keeps the last `maxBytes`. `onEnd` is called at the end of the output, and may destroy the
    /// reader.
    OutputReader(net::Loop& loop, platform::Descriptor descriptor, std::size_t maxBytes,
                 std::function<void()> onEnd = {});
    OutputReader(const OutputReader&) = delete;

    void append(std::string_view text);
    /// Returns and removes the output so far.
    std::string take();
    /// Like take(), but replaces each run of whitespace with one space.
    std::string takeAsLine();
    /// Returns `error`, followed by takeAsLine() unless that is empty.
    base::Phrase appendTo(const base::Phrase& error);

private:
    void wait();
    /// Returns false at the end of the output.
    bool read();

    asio::posix::stream_descriptor m_stream;
    const std::size_t m_maxBytes;
    std::function<void()> m_onEnd;
    std::string m_text;
    const std::shared_ptr<void> m_lifetime = std::make_shared<char>();
};

}  // namespace swimscope::session::remote
