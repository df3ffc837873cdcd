#pragma once

#include <optional>
#include <string>
#include <vector>

#include "engine/diagnosis/formatting.h"
#include "engine/diagnosis/rules/finding_tracker.h"
#include "engine/diagnosis/state/address_history.h"
#include "engine/diagnosis/state/cluster_snapshot.h"

/// Where members are: by their own word, and by the others'.
namespace swimscope::diagnosis {

/// One place that is given for a living member, and who gives it.
struct ReportedAddress {
    base::Endpoint address;
    std::vector<std::string> reporters;
    /// Where it was heard, when that is no member's table.
    Phrase source{};

    Phrase formatSources(std::size_t limit) const {
        return source.empty() ? formatList(reporters, limit) : source;
    }
};

/// The places of a member that is alive for somebody, the one that most hold first.
std::vector<ReportedAddress> reportedAddresses(const ClusterSnapshot& snapshot, std::size_t member);

/// Where a member says itself that it is, when it was last read; nothing when it never was.
std::optional<base::Endpoint> advertisedAddress(const ClusterSnapshot& snapshot,
                                                std::size_t member);

/// Another one has answered at its address, or says that it is there: what happens at that address
/// may be either's.
bool hasSharedAddress(const ClusterSnapshot& snapshot, const AddressHistory& names,
                      std::size_t member);

/// It says that it is where another member answers: they advertise each other's address, or one
/// address is given to two. False when nobody else is there.
bool findAddressClash(const ClusterSnapshot& snapshot, std::size_t member,
                      std::vector<Finding>& out);

/// `a` says that it is at `placeOfB`, and the other way round.
Finding makeSwappedAddressFinding(std::string_view a, std::string_view b,
                                  const base::Endpoint& addressOfB,
                                  const base::Endpoint& addressOfA);
FindingBuilder makeDuplicateAddressFinding(const base::Endpoint& address,
                                           const std::vector<std::string>& names);

}  // namespace swimscope::diagnosis
