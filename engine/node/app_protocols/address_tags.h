#pragma once

#include <string_view>

namespace swimscope::app_protocols {

/// Returns whether `text` is a port of at least 80. A smaller number after a colon is more likely a
/// version or a time, as in "redis:7" or "02:30". Callable from any thread.
bool isServicePort(std::string_view text);

/// Returns whether a tag or metadata field appears to contain an address: its key contains "addr",
/// or its value is a URL, an IP address or HOST:PORT. Callable from any thread.
bool isAddressTag(std::string_view key, std::string_view value);

}  // namespace swimscope::app_protocols
