#pragma once

#include <csignal>

#include <sys/resource.h>

namespace swimscope::test {

/// Makes writes fail beyond a file size, as on a full disk.
class FileSizeLimit {
public:
    explicit FileSizeLimit(rlim_t bytes) : m_handler(std::signal(SIGXFSZ, SIG_IGN)) {
        getrlimit(RLIMIT_FSIZE, &m_previous);
        const rlimit limit{bytes, m_previous.rlim_max};
        setrlimit(RLIMIT_FSIZE, &limit);
    }
    ~FileSizeLimit() {
        setrlimit(RLIMIT_FSIZE, &m_previous);
        std::signal(SIGXFSZ, m_handler);
    }

private:
    void (*m_handler)(int);
    rlimit m_previous{};
};

/// Returns the result of `write` under a FileSizeLimit. Check that result afterward, because the
/// limit also applies to the output of the test.
template <typename Write>
auto withFileSizeLimit(rlim_t bytes, Write write) {
    const FileSizeLimit limit(bytes);
    return write();
}

}  // namespace swimscope::test
