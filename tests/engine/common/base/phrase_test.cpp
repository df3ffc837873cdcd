#include "engine/common/base/phrase.h"

#include <gtest/gtest.h>

#include "engine/common/base/format.h"

namespace swimscope::base {
namespace {

using namespace std::chrono_literals;

std::string namesInEnglish(const std::vector<std::string>& names, std::size_t limit = 4) {
    return formatList(names, limit).english();
}

TEST(Phrase, SubstitutesArguments) {
    const Phrase text = phrase("{1} of {0} is at {1}", std::string("b"), std::string_view("a"));
    EXPECT_EQ(text.english(), "a of b is at a");
    EXPECT_STREQ(text.key(), "{1} of {0} is at {1}");
    EXPECT_EQ(phrase("running").english(), "running");
}

TEST(Phrase, IsEmptyByDefault) {
    EXPECT_TRUE(Phrase().empty());
    EXPECT_EQ(Phrase().english(), "");
    EXPECT_STREQ(Phrase().key(), "");
    EXPECT_STREQ(Phrase().englishTemplate(), "");
    EXPECT_FALSE(Phrase().isPlural());
    EXPECT_TRUE(verbatim("").empty());
}

TEST(Phrase, SupportsNesting) {
    const Phrase text =
        phrase("{0}, for {1}", phrase("{0} is dead", std::string("a")), formatDuration(2s));
    EXPECT_EQ(text.english(), "a is dead, for 2 s");
}

TEST(Phrase, DoesNotExpandPlaceholdersInArguments) {
    EXPECT_EQ(phrase("{0} listens", std::string("{0}{1}{")).english(), "{0}{1}{ listens");
    EXPECT_EQ(verbatim("{9} %1").english(), "{9} %1");
}

TEST(Phrase, SelectsSingularOrPlural) {
    const auto members = [](std::uint64_t count) {
        return counted(count, "{0} member", "{0} members");
    };
    EXPECT_EQ(members(1).english(), "1 member");
    EXPECT_EQ(members(0).english(), "0 members");
    EXPECT_STREQ(members(1).key(), "{0} members");
    EXPECT_TRUE(members(1).isPlural());
    EXPECT_EQ(plural(1, "{0} is alive", "{0} are alive", std::string("a")).english(), "a is alive");
}

TEST(Phrase, ComparesByContent) {
    const auto text = [](int number) { return phrase("{0} rows", number); };
    EXPECT_EQ(text(3), text(3));
    EXPECT_FALSE(text(3) == text(4));
    EXPECT_FALSE(text(3) == phrase("{0} records", 3));
    EXPECT_EQ(Phrase(), Phrase());
    EXPECT_FALSE(text(3) == Phrase());
}

TEST(Phrase, TruncatesLongArguments) {
    const Phrase text = phrase("error: {0}", std::string(1 << 20, 'x'));
    EXPECT_LT(text.english().size(), kMaxArgumentBytes + 32);
}

TEST(Phrase, FormatsNameLists) {
    EXPECT_EQ(namesInEnglish({}), "");
    EXPECT_EQ(namesInEnglish({"a"}), "a");
    EXPECT_EQ(namesInEnglish({"a", "b"}), "a and b");
    EXPECT_EQ(namesInEnglish({"a", "b", "c"}), "a, b and c");
    EXPECT_EQ(namesInEnglish({"a", "b", "c", "d", "e"}, 2), "a, b and 3 more");
    EXPECT_EQ(namesInEnglish({"a", "b"}, 0), "2 more");
    EXPECT_EQ(namesInEnglish({""}), "(no name)");
}

TEST(Phrase, RendersLinesInEnglish) {
    EXPECT_EQ(english({phrase("one"), verbatim("two")}), (std::vector<std::string>{"one", "two"}));
}

TEST(Phrase, FormatsFullIntegerRange) {
    EXPECT_EQ(phrase("{0} {1} {2}", std::int8_t{-3}, INT64_MIN, UINT64_MAX).english(),
              "-3 -9223372036854775808 18446744073709551615");
}

TEST(Phrase, PartialListCountsRemainder) {
    EXPECT_EQ(formatList({"a", "b", "c"}, /*maxShown=*/2, /*total=*/100).english(),
              "a, b and 98 more");
}

Argument textArgument(std::string text) {
    return {std::move(text), false, {}};
}

TEST(Phrase, RestoredPhraseEqualsOriginal) {
    for (const Phrase& original :
         {counted(1, "{0} node", "{0} nodes"), counted(2, "{0} node", "{0} nodes"), phrase("up"),
          phrase("{0} for {1}", std::string(), formatDuration(2s)), verbatim("a\x1b\t\xff ")}) {
        const auto restored = Phrase::restore(original.singular(), original.key(), original.count(),
                                              original.arguments());
        ASSERT_TRUE(restored) << original.english();
        EXPECT_EQ(*restored, original);
        EXPECT_EQ(restored->isPlural(), original.isPlural());
        EXPECT_EQ(restored->english(), original.english());
    }
}

TEST(Phrase, LongListKeepsItsOrderAndCanBeRestored) {
    std::vector<std::string> names;
    std::string expected;
    for (int i = 0; i < 301; ++i) {
        names.push_back(std::to_string(i));
        expected += (i == 0 ? "" : i == 300 ? " and " : ", ") + names.back();
    }
    const Phrase list = formatList(names, names.size());
    EXPECT_EQ(list.english(), expected);
    EXPECT_EQ(Phrase::restore("", list.key(), 0, list.arguments()), list);
}

TEST(Phrase, RestoreRejectsInvalidTemplatesAndArguments) {
    for (const char* text : {"none", "{1}", "{0} {1}", "{0", "{0} {", "{x}", "{0}\x1b[2J"}) {
        EXPECT_FALSE(Phrase::restore("", text, 0, {textArgument("a")})) << text;
        EXPECT_FALSE(Phrase::restore(text, "{0}", 0, {textArgument("a")})) << text;
    }
    EXPECT_FALSE(Phrase::restore("", "{0}", 0, {textArgument("\x1b[2J")}));
}

TEST(Phrase, RestoreLimitsDepthAndExpansion) {
    const auto countLevels = [](const char* text) {
        std::optional<Phrase> nested = phrase("leaf");
        std::size_t levels = 0;
        for (; nested && levels < 1000; ++levels) {
            nested = Phrase::restore("", text, 0, {Argument{"", false, *nested}});
        }
        return levels;
    };
    EXPECT_EQ(countLevels("{0}"), kMaxRestoredPhraseDepth);
    EXPECT_LT(countLevels("{0}{0}"), 20U);
}

}  // namespace
}  // namespace swimscope::base
