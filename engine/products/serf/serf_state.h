#pragma once

#include <array>
#include <functional>
#include <string_view>

#include "engine/products/product_api.h"

/// Serf's push/pull state as records (protocol.md 8.4).
namespace swimscope::products {

/// The key is one of kSerfClocks, and the version is the value of that Lamport clock.
inline constexpr std::string_view kSerfClockTable = "clock";
inline constexpr std::array<std::string_view, 3> kSerfClocks{"member", "event", "query"};
/// The key is the name of a member in any status, and the version is its status time.
inline constexpr std::string_view kSerfStatusTable = "status";
/// The key is the name of a member that has left.
inline constexpr std::string_view kSerfLeftTable = "left";

/// Decodes a push/pull user state. Returns false unless it has the member clock, the event clock
/// and the status times. `onEvent` may change each user event before it becomes a record.
bool decodeSerfState(base::BytesView state, StateBuilder& out,
                     const std::function<void(app_protocols::UserEvent&)>& onEvent = {});
/// Returns the Lamport time of `clock`, a name in kSerfClocks, or 0 if the state lacks it.
std::uint64_t readSerfClock(const poller::DecodedState& state, std::string_view clock);
/// Adds the tables of the Lamport clocks and of the recent user events.
void describeSerfState(const StateCopies& copies, StateReport& report);

}  // namespace swimscope::products
