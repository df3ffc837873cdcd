#pragma once

#include <QtTest>
#include <functional>
#include <memory>
#include <string>

#include "gui/models/common/node_name.h"
#include "tests/gui/support/timeout.h"

/// Prints the names when a QCOMPARE fails.
template <>
inline char* QTest::toString(const swimscope::gui::NodeName& name) {
    return toString(name.escaped());
}

namespace swimscope::gui::test {

using TestFactory = std::function<std::unique_ptr<QObject>()>;

/// Registers a test class under the stem of its source file ("node_row" for
/// ".../node_row_test.cpp"). SWIMSCOPE_GUI_TEST calls this before main().
bool registerTest(const std::string& file, TestFactory make);

}  // namespace swimscope::gui::test

// A loaded machine can exceed the 5 s after which Qt's own macros fail.
#undef QTRY_VERIFY
#undef QTRY_VERIFY2
#undef QTRY_COMPARE
#define QTRY_VERIFY(condition) QTRY_VERIFY_WITH_TIMEOUT(condition, swimscope::gui::test::kTimeoutMs)
#define QTRY_VERIFY2(condition, message) \
    QTRY_VERIFY2_WITH_TIMEOUT(condition, message, swimscope::gui::test::kTimeoutMs)
#define QTRY_COMPARE(actual, expected) \
    QTRY_COMPARE_WITH_TIMEOUT(actual, expected, swimscope::gui::test::kTimeoutMs)

/// Replaces QTEST_MAIN at the end of a test file. The tests in a folder share one executable to
/// avoid linking the whole engine sixty times.
#define SWIMSCOPE_GUI_TEST(TestClass)                             \
    [[maybe_unused]] static const bool kIsRegistered##TestClass = \
        swimscope::gui::test::registerTest(                       \
            __FILE__, [] { return std::unique_ptr<QObject>(std::make_unique<TestClass>()); });
