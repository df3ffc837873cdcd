#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "engine/monitor/poller/member_view.h"

/// Helpers that create member views by hand.
namespace swimscope::test {

/// Returns 10.0.0.NUMBER with the port 7000 + NUMBER.
inline base::Endpoint nodeAddress(std::uint8_t number) {
    return {base::IpAddress::v4(10, 0, 0, number), static_cast<std::uint16_t>(7000 + number)};
}

inline poller::ViewRow makeRow(const std::string& name, const base::Endpoint& address,
                               wire::NodeState state = wire::NodeState::Alive,
                               std::uint32_t incarnation = 1) {
    return {wire::Identity::create(name, address, {}, {}), incarnation, state};
}

inline poller::MemberView makeView(std::string observer, const base::Endpoint& polledAddress,
                                   std::vector<poller::ViewRow> rows) {
    poller::MemberView result;
    result.observer = std::move(observer);
    result.address = polledAddress;
    result.rows = std::move(rows);
    return result;
}

}  // namespace swimscope::test
