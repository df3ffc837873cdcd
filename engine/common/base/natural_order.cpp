#include "engine/common/base/natural_order.h"

#include <algorithm>
#include <string>

namespace swimscope::base {

namespace {

template <typename View>
View findLeadingDigits(View text) {
    const auto end = std::ranges::find_if(text, [](auto c) { return c < '0' || c > '9'; });
    return text.substr(0, static_cast<std::size_t>(end - text.begin()));
}

template <typename View>
int compareNumbers(View a, View b) {
    a.remove_prefix(std::min(a.find_first_not_of('0'), a.size()));
    b.remove_prefix(std::min(b.find_first_not_of('0'), b.size()));
    return a.size() != b.size() ? static_cast<int>(std::ssize(a) - std::ssize(b)) : a.compare(b);
}

template <typename Char>
int foldCase(Char c) {
    const auto code = static_cast<int>(std::char_traits<Char>::to_int_type(c));
    return code >= 'A' && code <= 'Z' ? code - 'A' + 'a' : code;
}

template <typename View>
int compareNames(const View first, const View second) {
    // The names of a cluster share long prefixes. A number must stay whole.
    auto common =
        static_cast<std::size_t>(std::ranges::mismatch(first, second).in1 - first.begin());
    while (common > 0 && !findLeadingDigits(first.substr(common - 1, 1)).empty()) {
        --common;
    }
    View a = first.substr(common);
    View b = second.substr(common);
    while (!a.empty() && !b.empty()) {
        const View digitsA = findLeadingDigits(a);
        const View digitsB = findLeadingDigits(b);
        const bool areNumbers = !digitsA.empty() && !digitsB.empty();
        const int order =
            areNumbers ? compareNumbers(digitsA, digitsB) : foldCase(a[0]) - foldCase(b[0]);
        if (order != 0) {
            return order;
        }
        a.remove_prefix(areNumbers ? digitsA.size() : 1);
        b.remove_prefix(areNumbers ? digitsB.size() : 1);
    }
    return a.size() != b.size() ? static_cast<int>(std::ssize(a) - std::ssize(b))
                                : first.compare(second);
}

}  // namespace

int compareNatural(std::string_view a, std::string_view b) {
    return compareNames(a, b);
}

int compareNatural(std::u16string_view a, std::u16string_view b) {
    return compareNames(a, b);
}

}  // namespace swimscope::base
