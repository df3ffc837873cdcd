#pragma once

#include <QString>

#include "tests/support/loopback_address.h"

/// QString versions of the loopback test address helpers in tests/support.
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
