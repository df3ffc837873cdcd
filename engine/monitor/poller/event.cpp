#include "engine/monitor/poller/event.h"

namespace swimscope::poller {

const char* fetchErrorName(FetchError kind) {
    switch (kind) {
        case FetchError::Refused:
            return "refused";
        case FetchError::Unreachable:
            return "unreachable";
        case FetchError::NoNetwork:
            return "noNetwork";
        case FetchError::Forbidden:
            return "forbidden";
        case FetchError::AddressUnavailable:
            return "addressUnavailable";
        case FetchError::TimedOut:
            return "timedOut";
        case FetchError::Unresponsive:
            return "unresponsive";
        case FetchError::Closed:
            return "closed";
        case FetchError::Truncated:
            return "truncated";
        case FetchError::KeyMismatch:
            return "keyMismatch";
        case FetchError::InvalidResponse:
            return "invalidResponse";
        case FetchError::OtherNode:
            return "otherNode";
        case FetchError::Skipped:
            return "skipped";
        case FetchError::Other:
            break;
    }
    return "other";
}

SWIMSCOPE_DEFINE_VARIANT(PollerEvent);

}  // namespace swimscope::poller
