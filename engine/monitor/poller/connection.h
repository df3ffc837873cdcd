#pragma once

#include <string>
#include <string_view>

#include "engine/monitor/poller/activity.h"

namespace swimscope::poller {

/// An outbound TCP connection of a task. The constructor dials, and the destructor closes.
class Connection {
public:
    /// `node` is the expected node name, if known. `timeout` limits the time to connect.
    Connection(PollerContext& context, const base::Endpoint& address, std::string_view node,
               base::Duration timeout)
        : m_context(context),
          m_address(address),
          m_node(node),
          m_dialDeadline(context.now() + timeout),
          m_inbox(context.waiters) {
        dial();
    }
    ~Connection() { m_context.sender.close(m_id); }

    io::ExchangeId id() const { return m_id; }
    const base::Endpoint& address() const { return m_address; }
    const std::string& node() const { return m_node; }
    base::Instant dialDeadline() const { return m_dialDeadline; }

    /// Returns Connected, then any amount of Data, then Closed. Failed and Timeout can occur at any
    /// point.
    Inbox::Receive receive(base::Instant deadline) { return m_inbox.receive(deadline); }
    /// Makes receive() time out early.
    void interrupt() { m_inbox.interrupt(); }
    /// Replaces a pending attempt to connect, without extending the timeout. Changes id().
    void redial() {
        if (m_context.now() < m_dialDeadline) {
            m_context.sender.close(m_id);
            m_inbox.clear();
            dial();
        }
    }

private:
    void dial() {
        m_id = m_context.sender.open(m_address, m_dialDeadline - m_context.now(), m_node);
        m_inbox.expect(m_id);
    }

    PollerContext& m_context;
    base::Endpoint m_address;
    std::string m_node;
    base::Instant m_dialDeadline;
    io::ExchangeId m_id;
    Inbox m_inbox;
};

}  // namespace swimscope::poller
