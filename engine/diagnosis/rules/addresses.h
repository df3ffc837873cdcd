#pragma once

#include <optional>
#include <string>
#include <vector>

#include "engine/diagnosis/formatting.h"
#include "engine/diagnosis/rules/finding_tracker.h"
#include "engine/diagnosis/state/address_history.h"
#include "engine/diagnosis/state/cluster_snapshot.h"

/// Helpers that compare the address a node advertises with the addresses that its peers report.
namespace swimscope::diagnosis {

/// An address reported for a live member, and the observers that report it.
struct ReportedAddress {
    base::Endpoint address;
    std::vector<std::string> reporters;
    /// Describes where the address was seen. Empty if it was seen in a member list.
    Phrase source{};

    Phrase formatSources(std::size_t limit) const {
        return source.empty() ? formatList(reporters, limit) : source;
    }
};

/// Returns the addresses reported for a live member, most common first.
std::vector<ReportedAddress> reportedAddresses(const ClusterSnapshot& snapshot, std::size_t member);

/// Returns the address in the member's own latest view, or nullopt if that was never fetched.
std::optional<base::Endpoint> advertisedAddress(const ClusterSnapshot& snapshot,
                                                std::size_t member);

/// Returns true if another node responds at or advertises the member's address, so results for that
/// address are ambiguous.
bool hasSharedAddress(const ClusterSnapshot& snapshot, const AddressHistory& names,
                      std::size_t member);

/// Checks whether another node responds at the address that `member` advertises. If so, reports
/// swapped or duplicate addresses and returns true.
bool detectAddressCollision(const ClusterSnapshot& snapshot, std::size_t member,
                            std::vector<Finding>& out);

/// Builds the finding for `a` advertising `addressOfB` and `b` advertising `addressOfA`.
Finding makeSwappedAddressFinding(std::string_view a, std::string_view b,
                                  const base::Endpoint& addressOfB,
                                  const base::Endpoint& addressOfA);
FindingBuilder makeDuplicateAddressFinding(const base::Endpoint& address,
                                           const std::vector<std::string>& names);

}  // namespace swimscope::diagnosis
