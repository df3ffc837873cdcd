#pragma once

#include <cstdint>
#include <set>
#include <string>
#include <variant>
#include <vector>

#include "engine/base/address.h"
#include "engine/base/bytes.h"
#include "engine/base/time.h"

/// What a watcher can be asked to do. Each is answered by Outcome events with its id.
namespace swimscope::poller {

/// Reads one member's table. "HOST[:PORT]"; the port defaults to Options::defaultPort.
struct FetchMembers {
    std::string address;
};
/// Peeks at the seeds and then at everybody that any answer names as alive or suspect; then, with
/// little patience, at whoever is held dead, has left or was known earlier. `every` > 0 starts a
/// new round that long after the last one had its answers, until another Sweep or Stop.
struct PollCluster {
    std::vector<std::string> seeds;
    base::Duration interval{};
    /// Options::maxOutsideHosts is no limit for this one.
    bool anySubnet = false;
    /// After a round that found nothing new the next one comes three times as late, and after two
    /// such rounds six times, while our own node hears news anyway: whoever gets them from it
    /// begins another sweep. Of five seconds that makes memberlist's own interval between
    /// push/pulls.
    bool idleBackoff = false;
};
/// Pings the members known from peeks in turn, `perSecond` in all (0: Options::samplesPerSecond),
/// until Stop or a Tap of less than 0. Needs no answered peek before: it begins with whoever
/// becomes known.
struct SampleGossip {
    double perSecond = 0;
};
/// Asks every living member to ping every other, and says so when each pair has been asked.
/// `every` as in Sweep.
struct MeasureConnectivity {
    base::Duration interval{};
    /// Only between those of these names; everybody when it is empty.
    std::set<std::string> nodeNames{};
};
/// Asks every living member to ping us at Options::self, again and again, until Stop or one of less
/// than 0.
struct RunReverseProbes {
    base::Duration interval = std::chrono::seconds(5);
};
/// Finds out how a contact behaves. `name` is who is expected there; "" takes anybody.
struct CheckEndpoint {
    std::string address;
    std::string name;
    /// Whether it can ping us at Options::self, too: whoever joins is accused otherwise.
    bool reverseProbe = false;
    /// The six versions that a node of ours would announce there; empty where nobody wants to join.
    base::Bytes versions = {};
};
/// Hands one member a question in the words of the cluster's application. An answer is a user
/// message of that member which begins with `responseType` and comes within kAppQueryTimeout; it is
/// told as Heard. The only thing that a watcher says which is not memberlist's own question: it is
/// for whoever may do more than read.
struct SendAppQuery {
    base::Endpoint address;
    /// A user message without memberlist's type byte.
    base::Bytes payload;
    std::uint8_t responseType = 0;
};
/// Where somebody lives whom no table names: sweeps look for it as for whoever was known earlier.
struct AddFormerMember {
    std::string name;
    base::Endpoint address;
};
/// Ends sweeps, taps, links and pulses.
struct StopPolling {};

using PollerCommand =
    std::variant<FetchMembers, PollCluster, SampleGossip, MeasureConnectivity, RunReverseProbes,
                 CheckEndpoint, SendAppQuery, AddFormerMember, StopPolling>;

}  // namespace swimscope::poller
