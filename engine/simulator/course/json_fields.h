#pragma once

#include <initializer_list>
#include <string>
#include <type_traits>
#include <vector>

#include "engine/common/base/format.h"
#include "engine/common/json/json.h"

namespace swimscope::course {

inline json::Value toJson(json::Value value) {
    return value;
}

inline json::Value toJson(std::string_view text) {
    return json::makeString(text);
}

/// A fraction keeps two decimals.
template <typename Number>
    requires std::is_arithmetic_v<Number>
json::Value toJson(Number number) {
    if constexpr (std::is_same_v<Number, bool>) {
        return json::makeBool(number);
    } else if constexpr (std::is_integral_v<Number>) {
        return json::makeNumber(std::to_string(number));
    } else {
        return json::makeNumber(base::formatFixed(number, 2));
    }
}

template <typename Element>
json::Value toJson(const std::vector<Element>& elements) {
    json::Value array{json::Type::Array};
    for (const Element& element : elements) {
        array.children.push_back(toJson(element));
    }
    return array;
}

/// A member of an object.
struct Field {
    template <typename Content>
    Field(const char* name, const Content& content) : key(name), value(toJson(content)) {}

    const char* key;
    json::Value value;
};

inline json::Value makeObject(std::initializer_list<Field> fields = {}) {
    json::Value object{json::Type::Object};
    for (const Field& field : fields) {
        object.add(field.key, field.value);
    }
    return object;
}

}  // namespace swimscope::course
