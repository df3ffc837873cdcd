#include "engine/session/descriptors.h"

#include <cerrno>
#include <system_error>
#include <vector>

#include <sys/eventfd.h>
#include <unistd.h>

namespace swimscope::session {

base::Status checkSpareDescriptors(std::size_t count) {
    std::vector<int> opened;
    int error = 0;
    while (opened.size() < count && error == 0) {
        if (const int descriptor = ::eventfd(0, EFD_CLOEXEC); descriptor >= 0) {
            opened.push_back(descriptor);
        } else {
            error = errno;
        }
    }
    for (const int descriptor : opened) {
        ::close(descriptor);
    }
    if (error == 0) {
        return {};
    }
    return base::Error{base::phrase("Cannot open {0} more file descriptors: {1}. Check ulimit -n.",
                                    count, std::generic_category().message(error))};
}

}  // namespace swimscope::session
