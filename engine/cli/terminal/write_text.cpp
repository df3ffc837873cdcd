#include "engine/cli/terminal/write_text.h"

#include <cerrno>
#include <string>
#include <system_error>

#include <poll.h>
#include <unistd.h>

namespace swimscope::cli {

int writeText(int descriptor, std::string_view text) {
    while (!text.empty()) {
        const ssize_t wrote = ::write(descriptor, text.data(), text.size());
        if (wrote > 0) {
            text.remove_prefix(static_cast<std::size_t>(wrote));
        } else if (errno == EAGAIN) {
            pollfd request{descriptor, POLLOUT, 0};
            ::poll(&request, 1, -1);
        } else if (errno != EINTR) {
            return errno == EPIPE ? 0 : errno;
        }
    }
    return 0;
}

int exitCodeAfterWrite(int error, int errors, int code) {
    if (error == 0) {
        return code;
    }
    writeText(errors, "swimscope-node: Cannot write output: " +
                          std::generic_category().message(error) + "\n");
    return 1;
}

}  // namespace swimscope::cli
