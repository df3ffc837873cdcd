#include "engine/common/base/localized_text.h"

#include <gtest/gtest.h>

#include "engine/common/base/result.h"

namespace swimscope::base {
namespace {

TEST(LocalizedText, ConvertsToEnglishAndKeepsPhrase) {
    const LocalizedText text(phrase("Unknown node: {0}", std::string("web")));
    EXPECT_EQ(text, "Unknown node: web");
    EXPECT_STREQ(text.phrase().key(), "Unknown node: {0}");
}

TEST(LocalizedText, KeepsVerbatimText) {
    const LocalizedText text(base::verbatim("No route to host"));
    EXPECT_EQ(text.phrase(), verbatim("No route to host"));
    EXPECT_EQ(text.phrase().english(), "No route to host");
    EXPECT_TRUE(LocalizedText().empty());
}

TEST(LocalizedText, PropagatesThroughErrors) {
    const Result<int> failed = Error{phrase("invalid base64")};
    const Status again = failed.error();
    const LocalizedText text = phrase("Cannot add the key: {0}", again.error().phrase());
    EXPECT_EQ(text, "Cannot add the key: invalid base64");
    EXPECT_STREQ(text.phrase().arguments()[0].nested.key(), "invalid base64");
}

}  // namespace
}  // namespace swimscope::base
