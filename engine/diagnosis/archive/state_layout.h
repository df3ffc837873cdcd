#pragma once

#include <string_view>

#include "engine/diagnosis/archive/archive.h"
#include "engine/diagnosis/cluster_status.h"
#include "engine/diagnosis/observation_store.h"

/// The parts of the analyzer's state that an Archive cannot transfer by itself, or that have
/// invariants on which the rules depend. A class with private members declares its transfer() as a
/// friend instead. That function names all members in a structured binding, so a new member is a
/// compile error until it is saved or rebuilt.
namespace swimscope::diagnosis {

/// Part of the layout hash. Increment it if saved fields change their meaning, or if fields of the
/// same type change places. The hash detects all other changes.
inline constexpr std::uint64_t kStateRevision = 2;

void transfer(Archive& archive, base::IpAddress& ip);
void transfer(Archive& archive, base::Phrase& phrase);
void transfer(Archive& archive, base::LocalizedText& text);
void transfer(Archive& archive, wire::IdentityRef& identity);
/// Transfers NodeEvaluation::serfStatus, the only string view in the state.
void transfer(Archive& archive, std::string_view& serfStatus);
/// Omits the rows, which the ViewMatrix saves, and the user state, which contains message payloads.
void transfer(Archive& archive, poller::MemberView& view);
void transfer(Archive& archive, NodeEvaluation& evaluation);
void transfer(Archive& archive, MemberStatus& status);
void transfer(Archive& archive, Finding& finding);
void transfer(Archive& archive, LinkResults& results);
void transfer(Archive& archive, RingTracker::Ring& ring);
void transfer(Archive& archive, RingRow& row);
void transfer(Archive& archive, ViewMatrix& matrix);
void transfer(Archive& archive, ClusterStatus& status);
void transfer(Archive& archive, ObservationStore& store);

/// The SerfStatusTracker restores these pointers.
inline void transfer(Archive&, const SerfStatusTracker::Lists*&) {}
inline void transfer(Archive&, const SerfStatusTracker::Agent*&) {}

}  // namespace swimscope::diagnosis
