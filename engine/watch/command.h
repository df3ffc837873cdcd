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
namespace swimscope::watch {

/// Reads one member's table. "HOST[:PORT]"; the port defaults to Options::defaultPort.
struct Peek {
    std::string at;
};
/// Peeks at the seeds and then at everybody that any answer names as alive or suspect; then, with
/// little patience, at whoever is held dead, has left or was known earlier. `every` > 0 starts a
/// new round that long after the last one had its answers, until another Sweep or Stop.
struct Sweep {
    std::vector<std::string> seeds;
    base::Duration every{};
    /// Options::strangers is no limit for this one.
    bool everywhere = false;
    /// After a round that found nothing new the next one comes three times as late, and after two
    /// such rounds six times, while our own node hears news anyway: whoever gets them from it
    /// begins another sweep. Of five seconds that makes memberlist's own interval between
    /// push/pulls.
    bool restsWhenQuiet = false;
};
/// Pings the members known from peeks in turn, `perSecond` in all (0: Options::tapPerSecond), until
/// Stop or a Tap of less than 0. Needs no answered peek before: it begins with whoever becomes
/// known.
struct Tap {
    double perSecond = 0;
};
/// Asks every living member to ping every other, and says so when each pair has been asked.
/// `every` as in Sweep.
struct MeasureLinks {
    base::Duration every{};
    /// Only between those of these names; everybody when it is empty.
    std::set<std::string> among{};
};
/// Asks every living member to ping us at Options::self, again and again, until Stop or one of less
/// than 0.
struct TakePulses {
    base::Duration every = std::chrono::seconds(5);
};
/// Finds out how a contact behaves. `name` is who is expected there; "" takes anybody.
struct Diagnose {
    std::string at;
    std::string name;
    /// Whether it can ping us at Options::self, too: whoever joins is accused otherwise.
    bool back = false;
    /// The six versions that a node of ours would announce there; empty where nobody wants to join.
    base::Bytes versions = {};
};
/// Hands one member a question in the words of the cluster's application. An answer is a user
/// message of that member which begins with `answerBegins` and comes within kEnquiryTimeout; it is
/// told as Heard. The only thing that a watcher says which is not memberlist's own question: it is
/// for whoever may do more than read.
struct Enquire {
    base::Endpoint at;
    /// A user message without memberlist's type byte.
    base::Bytes question;
    std::uint8_t answerBegins = 0;
};
/// Where somebody lives whom no table names: sweeps look for it as for whoever was known earlier.
struct SeekMember {
    std::string name;
    base::Endpoint at;
};
/// Ends sweeps, taps, links and pulses.
struct Stop {};

using Command =
    std::variant<Peek, Sweep, Tap, MeasureLinks, TakePulses, Diagnose, Enquire, SeekMember, Stop>;

}  // namespace swimscope::watch
