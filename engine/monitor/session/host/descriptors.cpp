#include "engine/monitor/session/host/descriptors.h"

#include <cerrno>
#include <system_error>
#include <vector>

#include "engine/common/platform/descriptor.h"

namespace swimscope::session {

base::Status checkFreeFileDescriptors(std::size_t count) {
    std::vector<platform::Pipe> opened;
    while (2 * opened.size() < count) {
        if (!opened.emplace_back(platform::createPipe()).reader) {
            const std::string reason = std::generic_category().message(errno);
            return base::Error{base::phrase(
                "Cannot open {0} more file descriptors: {1}. Check ulimit -n.", count, reason)};
        }
    }
    return {};
}

}  // namespace swimscope::session
