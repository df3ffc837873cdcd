#include "engine/base/localized_text.h"

#include <gtest/gtest.h>

#include "engine/base/result.h"

namespace swimscope::base {
namespace {

TEST(LocalizedText, ConvertsToEnglishAndKeepsPhrase) {
    const LocalizedText text(phrase("there is no node named {0}", std::string("web")));
    EXPECT_EQ(text, "there is no node named web");
    EXPECT_STREQ(text.phrase().key(), "there is no node named {0}");
}

TEST(LocalizedText, KeepsVerbatimText) {
    const LocalizedText text(base::verbatim("No route to host"));
    EXPECT_EQ(text.phrase(), verbatim("No route to host"));
    EXPECT_EQ(text.phrase().english(), "No route to host");
    EXPECT_TRUE(LocalizedText().empty());
}

TEST(LocalizedText, PropagatesThroughErrors) {
    const Result<int> failed = Error{phrase("the key is not base64")};
    const Status again = Error{failed.error()};
    const LocalizedText text = phrase("the key was not added: {0}", again.error().phrase());
    EXPECT_EQ(text, "the key was not added: the key is not base64");
    EXPECT_STREQ(text.phrase().arguments()[0].nested.key(), "the key is not base64");
}

}  // namespace
}  // namespace swimscope::base
