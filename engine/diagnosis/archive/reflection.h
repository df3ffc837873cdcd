#pragma once

#include <cstddef>
#include <string_view>
#include <type_traits>
#include <vector>

/// Compile-time access to the fields of an aggregate and the enumerators of an enumeration.
namespace swimscope::diagnosis::reflection {

/// Initializes a field of any type in an unevaluated expression.
struct AnyField {
    template <typename T>
    operator T() const;
};

template <typename Aggregate, typename... Fields>
constexpr std::size_t countFields() {
    if constexpr (requires { Aggregate{Fields{}..., AnyField{}}; }) {
        return countFields<Aggregate, Fields..., AnyField>();
    } else {
        return sizeof...(Fields);
    }
}

/// Calls `visit` with all fields of an aggregate that has 1 to 32 fields and no base class.
template <typename Aggregate, typename Visitor>
void visitFields(Aggregate& value, Visitor& visit) {
    constexpr std::size_t kCount = countFields<Aggregate>();
    static_assert(kCount >= 1 && kCount <= 32);
#define SWIMSCOPE_BIND(count, ...)     \
    if constexpr (kCount == (count)) { \
        auto& [__VA_ARGS__] = value;   \
        visit(__VA_ARGS__);            \
    }
    // clang-format off
    SWIMSCOPE_BIND(1, a)
    SWIMSCOPE_BIND(2, a,b)
    SWIMSCOPE_BIND(3, a,b,c)
    SWIMSCOPE_BIND(4, a,b,c,d)
    SWIMSCOPE_BIND(5, a,b,c,d,e)
    SWIMSCOPE_BIND(6, a,b,c,d,e,f)
    SWIMSCOPE_BIND(7, a,b,c,d,e,f,g)
    SWIMSCOPE_BIND(8, a,b,c,d,e,f,g,h)
    SWIMSCOPE_BIND(9, a,b,c,d,e,f,g,h,i)
    SWIMSCOPE_BIND(10, a,b,c,d,e,f,g,h,i,j)
    SWIMSCOPE_BIND(11, a,b,c,d,e,f,g,h,i,j,k)
    SWIMSCOPE_BIND(12, a,b,c,d,e,f,g,h,i,j,k,l)
    SWIMSCOPE_BIND(13, a,b,c,d,e,f,g,h,i,j,k,l,m)
    SWIMSCOPE_BIND(14, a,b,c,d,e,f,g,h,i,j,k,l,m,n)
    SWIMSCOPE_BIND(15, a,b,c,d,e,f,g,h,i,j,k,l,m,n,o)
    SWIMSCOPE_BIND(16, a,b,c,d,e,f,g,h,i,j,k,l,m,n,o,p)
    SWIMSCOPE_BIND(17, a,b,c,d,e,f,g,h,i,j,k,l,m,n,o,p,q)
    SWIMSCOPE_BIND(18, a,b,c,d,e,f,g,h,i,j,k,l,m,n,o,p,q,r)
    SWIMSCOPE_BIND(19, a,b,c,d,e,f,g,h,i,j,k,l,m,n,o,p,q,r,s)
    SWIMSCOPE_BIND(20, a,b,c,d,e,f,g,h,i,j,k,l,m,n,o,p,q,r,s,t)
    SWIMSCOPE_BIND(21, a,b,c,d,e,f,g,h,i,j,k,l,m,n,o,p,q,r,s,t,u)
    SWIMSCOPE_BIND(22, a,b,c,d,e,f,g,h,i,j,k,l,m,n,o,p,q,r,s,t,u,v)
    SWIMSCOPE_BIND(23, a,b,c,d,e,f,g,h,i,j,k,l,m,n,o,p,q,r,s,t,u,v,w)
    SWIMSCOPE_BIND(24, a,b,c,d,e,f,g,h,i,j,k,l,m,n,o,p,q,r,s,t,u,v,w,x)
    SWIMSCOPE_BIND(25, a,b,c,d,e,f,g,h,i,j,k,l,m,n,o,p,q,r,s,t,u,v,w,x,y)
    SWIMSCOPE_BIND(26, a,b,c,d,e,f,g,h,i,j,k,l,m,n,o,p,q,r,s,t,u,v,w,x,y,z)
    SWIMSCOPE_BIND(27, a,b,c,d,e,f,g,h,i,j,k,l,m,n,o,p,q,r,s,t,u,v,w,x,y,z,A)
    SWIMSCOPE_BIND(28, a,b,c,d,e,f,g,h,i,j,k,l,m,n,o,p,q,r,s,t,u,v,w,x,y,z,A,B)
    SWIMSCOPE_BIND(29, a,b,c,d,e,f,g,h,i,j,k,l,m,n,o,p,q,r,s,t,u,v,w,x,y,z,A,B,C)
    SWIMSCOPE_BIND(30, a,b,c,d,e,f,g,h,i,j,k,l,m,n,o,p,q,r,s,t,u,v,w,x,y,z,A,B,C,D)
    SWIMSCOPE_BIND(31, a,b,c,d,e,f,g,h,i,j,k,l,m,n,o,p,q,r,s,t,u,v,w,x,y,z,A,B,C,D,E)
    SWIMSCOPE_BIND(32, a,b,c,d,e,f,g,h,i,j,k,l,m,n,o,p,q,r,s,t,u,v,w,x,y,z,A,B,C,D,E,F)
    // clang-format on
#undef SWIMSCOPE_BIND
}

/// Returns the unqualified name of an enumerator, or an empty string if `Value` has no name.
template <auto Value>
constexpr auto enumeratorName() {
    // GCC and Clang end the signature with "Enum::Name]", or with "(Enum)7]" for other values.
    std::string_view name = __PRETTY_FUNCTION__;
    name.remove_suffix(1);
    name.remove_prefix(name.find_last_of(":) ") + 1);
    return name.front() <= '9' ? std::string_view() : name;
}

/// Calls `visit` with the name of each value from 0 to the last enumerator. The enumerators must be
/// consecutive and start at 0 or 1.
template <typename Enum, int Value = 0, typename Visitor>
constexpr void visitEnumerators(const Visitor& visit) {
    constexpr std::string_view kName = enumeratorName<static_cast<Enum>(Value)>();
    if constexpr (Value == 0 || !kName.empty()) {
        visit(kName);
        visitEnumerators<Enum, Value + 1>(visit);
    }
}

/// Returns the names of the enumerators, indexed by value.
template <typename Enum>
std::vector<std::string_view> listEnumerators() {
    std::vector<std::string_view> names;
    visitEnumerators<Enum>([&names](std::string_view name) { names.push_back(name); });
    return names;
}

}  // namespace swimscope::diagnosis::reflection
