#pragma once

#include <memory>
#include <string>

#include "engine/programs/cli/terminal/event_loop.h"

namespace swimscope::cli {

/// Prints the traffic of a session for --packets. Does nothing unless it is enabled.
class PacketPrinter {
public:
    /// `loop` must outlive the printer.
    PacketPrinter(EventLoop& loop, bool isEnabled, bool isJson);

    /// Returns the context with which the session must start.
    session::SessionContext makeContext() const { return {.packets = m_queue}; }
    /// Prints the packets that precede `record`, and learns the cluster's product from it.
    void handle(const events::FeedRecord& record);

private:
    void printPackets();
    void schedule();

    EventLoop& m_loop;
    const bool m_isJson;
    std::shared_ptr<capture::PacketQueue> m_queue;
    std::string m_productId;
};

}  // namespace swimscope::cli
