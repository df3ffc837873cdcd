#include "engine/poller/event.h"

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
            return "addressGone";
        case FetchError::TimedOut:
            return "timedOut";
        case FetchError::Unresponsive:
            return "unresponsive";
        case FetchError::Closed:
            return "closed";
        case FetchError::Truncated:
            return "brokenOff";
        case FetchError::KeyMismatch:
            return "keyDiffers";
        case FetchError::InvalidResponse:
            return "notUnderstood";
        case FetchError::Skipped:
            return "notAsked";
        case FetchError::Other:
            break;
    }
    return "other";
}

}  // namespace swimscope::poller
