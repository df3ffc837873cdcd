#pragma once

#include <QString>

#include "tests/support/loopback_address.h"

/// The addresses of tests/support/loopback_address.h as the window takes them.
namespace swimscope::gui::test {

inline QString ownHost(int number) {
    return QString::fromStdString(swimscope::test::loopbackHost(number));
}

inline QString anyPort(int number = 1) {
    return QString::fromStdString(swimscope::test::anyPort(number));
}

inline QString closedAddress(int number) {
    return QString::fromStdString(swimscope::test::closedAddress(number));
}

}  // namespace swimscope::gui::test
