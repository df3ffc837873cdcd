#include "engine/diagnosis/state_file.h"

#include <gtest/gtest.h>

#include "engine/diagnosis/limits.h"

namespace swimscope::diagnosis {
namespace {

using namespace std::chrono_literals;

SavedMember makeSavedMember(std::string name, Verdict verdict = Verdict::Dead) {
    const std::chrono::system_clock::time_point then(1'700'000'000'123ms);
    return {std::move(name), *base::Endpoint::parse("10.0.0.1:7946"), verdict, then, then + 5s};
}

TEST(StateFile, RoundTrips) {
    SavedMember six = makeSavedMember("six", Verdict::Left);
    six.address = *base::Endpoint::parse("[fd00::6]:8301");
    SavedMember nowhere = makeSavedMember("only named");
    nowhere.address = {};
    nowhere.isStartTimeEstimated = true;
    const std::vector<SavedMember> members{makeSavedMember("db 1"), six, nowhere,
                                           makeSavedMember("a\nb\\x41\x01ü")};
    const auto read = parseStateFile(serializeStateFile(members));
    ASSERT_TRUE(read);
    EXPECT_EQ(*read, members);
}

TEST(StateFile, RejectsInvalidHeader) {
    for (const char* text : {"", "\n", "{}", "swimscope record 2\n", "\xff\xfe"}) {
        EXPECT_FALSE(parseStateFile(text)) << text;
    }
}

TEST(StateFile, SkipsMalformedLines) {
    std::string text = serializeStateFile({makeSavedMember("first")});
    for (const char* line :
         {"", "dead", "gone 10.0.0.1:1 1 2 x", "dead nowhere 1 2 x", "dead 10.0.0.1:1 x 2 x",
          "dead 10.0.0.1:1 1 99999999999999999999 x", "dead 10.0.0.1:1 1 2", "\xff"}) {
        text += std::string(line) + "\n";
    }
    text += serializeStateFile({makeSavedMember("last")}).substr(text.find('\n') + 1);
    const auto read = parseStateFile(text);
    ASSERT_TRUE(read);
    EXPECT_EQ(*read, (std::vector<SavedMember>{makeSavedMember("first"), makeSavedMember("last")}));
}

TEST(StateFile, LimitsNumberOfMembers) {
    const std::vector<SavedMember> many(kMaxTracked + 1, makeSavedMember("x"));
    EXPECT_EQ(parseStateFile(serializeStateFile(many))->size(), kMaxTracked);
}

}  // namespace
}  // namespace swimscope::diagnosis
