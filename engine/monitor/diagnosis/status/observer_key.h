#pragma once

#include <compare>
#include <string>
#include <utility>

#include "engine/common/base/address.h"
#include "engine/monitor/poller/member_view.h"

namespace swimscope::diagnosis {

/// Identifies the sender of a member list by its name or, if the name is unknown, by the polled
/// address. A push/pull response does not name its sender.
///
/// Keys are compared bytewise by text, so an address equals a name that is spelled the same way.
class ObserverKey {
public:
    ObserverKey() = default;
    /// `text` is a node name, a printed address, or the text() of a recorded key.
    explicit ObserverKey(std::string text) : m_text(std::move(text)) {}
    explicit ObserverKey(const base::Endpoint& address) : m_text(address.toString()) {}
    explicit ObserverKey(const poller::MemberView& view)
        : m_text(view.observer.empty() ? view.address.toString() : view.observer) {}

    /// Returns the name or the printed address. A caller that uses the text as a node name must
    /// allow for an address.
    const std::string& text() const { return m_text; }

    std::strong_ordering operator<=>(const ObserverKey&) const = default;

private:
    std::string m_text;
};

}  // namespace swimscope::diagnosis
