#pragma once

#include <cstddef>

#include "engine/base/time.h"

/// Every limit that a peer's bytes can run into on this floor.
namespace swimscope::poller {

/// Rows kept of one answer; what is beyond makes it partial.
inline constexpr std::size_t kMaxRows = 262144;
/// Of a row; a longer one is not shown, as a node takes none.
inline constexpr std::size_t kMaxNameBytes = 1024;
inline constexpr std::size_t kMaxMetaBytes = 4096;
/// Application state kept of one answer.
inline constexpr std::size_t kMaxUserStateBytes = 20u << 20;
/// Hosts that a sweep will ask.
inline constexpr std::size_t kMaxHosts = 16384;
/// Gossip remembered to tell the first time from the next.
inline constexpr std::size_t kMaxGossip = 8192;
/// Of one message, tellers that are told apart.
inline constexpr std::size_t kMaxGossipSenders = 256;
/// Failed links of one round that are remembered, and pairs whose directions are tried one by one.
inline constexpr std::size_t kMaxFailedLinks = 8192;
inline constexpr std::size_t kMaxDirections = 512;
/// Contacts examined at once, and addresses of one name that are tried.
inline constexpr std::size_t kMaxEndpointChecks = 64;
inline constexpr std::size_t kMaxAddressesTried = 4;
/// Of one examined contact: keys of ours that are tried, members that its table may place at its
/// address, members of a small cluster that are asked for by name, and how often the same one is.
inline constexpr std::size_t kMaxKeysTried = 8;
inline constexpr std::size_t kMaxNamesAtAddress = 4;
inline constexpr std::size_t kMaxNamesPinged = 16;
inline constexpr std::size_t kMaxRepeatedPings = 5;
/// Of a stream's beginning, to see what it is; and of an answer in all, to see that it is one.
inline constexpr std::size_t kMaxHead = 4096;
inline constexpr std::size_t kMaxCheckResponseBytes = 24u << 20;
/// Bytes kept as evidence of a diagnosis.
inline constexpr std::size_t kMaxEvidence = 64;
/// Bytes held for unfinished answers in all; the longest one is cut when they pass this.
inline constexpr std::size_t kMaxBufferedBytes = 192u << 20;
/// Addresses asked of one name.
inline constexpr std::size_t kMaxAddressesPerName = 64;
/// Members waited for although they say nothing.
inline constexpr std::size_t kMaxStalledFetches = 256;
/// Members remembered whom no table names any more, and for how long.
inline constexpr std::size_t kMaxFormer = 1024;
inline constexpr base::Duration kFormerRetention = std::chrono::hours(6);
/// Names tried by stream pings to learn who answered at an address that nobody lists.
inline constexpr std::size_t kMaxNameGuesses = 64;
/// Pings in a row that a tap repeats out of turn because no ack came.
inline constexpr std::uint32_t kMaxSampleRetries = 8;
/// Questions to agents that wait for an answer at once, and for how long.
inline constexpr std::size_t kMaxAppQueries = 256;
inline constexpr base::Duration kAppQueryTimeout = std::chrono::seconds(5);
/// Pings and borrowed pings that wait for an answer at once.
inline constexpr std::size_t kMaxWaiting = 4096;

}  // namespace swimscope::poller
