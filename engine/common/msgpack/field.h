#pragma once

#include <string_view>

namespace swimscope::msgpack {

/// One field of a Go struct, which is encoded as a map entry. `value` is either a reference to a
/// variable or a callback that reads or writes the value itself.
template <typename Value>
struct Field {
    std::string_view key;
    Value value;
};
template <typename Value>
Field(std::string_view, Value&&) -> Field<Value>;

}  // namespace swimscope::msgpack
