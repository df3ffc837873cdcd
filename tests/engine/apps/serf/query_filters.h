#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "engine/apps/serf/msgpack.h"

/// Test-only encoders for Serf query filters. Production code only decodes them.
namespace swimscope::apps {

/// Encodes a node filter: type byte 0 followed by the node names.
inline base::Bytes encodeNodeFilter(const std::vector<std::string>& names) {
    base::Bytes out{0};
    Packer packer(out);
    packer.writeArrayHeader(names.size());
    for (const std::string& name : names) {
        packer.writeString(name);
    }
    return out;
}

/// Encodes a tag filter: type byte 1 followed by a Go regular expression and the tag name.
inline base::Bytes encodeTagFilter(std::string_view expression, std::string_view tag) {
    base::Bytes out{1};
    Packer packer(out);
    packer.writeMapHeader(2);
    packer.writeString("Expr");
    packer.writeString(expression);
    packer.writeString("Tag");
    packer.writeString(tag);
    return out;
}

}  // namespace swimscope::apps
