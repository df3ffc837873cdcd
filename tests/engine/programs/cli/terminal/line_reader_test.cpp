#include "engine/programs/cli/terminal/line_reader.h"

#include <gtest/gtest.h>

namespace swimscope::cli {
namespace {

/// Returns the next line in quotes. Returns "nothing" if no line is available, or "too long" if the
/// line exceeds the length limit.
std::string nextLine(LineReader& reader) {
    const auto line = reader.next();
    return !line ? "nothing" : line->tooLong ? "too long" : "'" + line->text + "'";
}

TEST(LineReader, SplitsLinesAcrossChunks) {
    LineReader reader;
    reader.feed("on");
    EXPECT_EQ(nextLine(reader), "nothing");
    reader.feed("e\ntwo\r\n\nthr");
    EXPECT_EQ(nextLine(reader), "'one'");
    EXPECT_EQ(nextLine(reader), "'two'");
    EXPECT_EQ(nextLine(reader), "''");
    EXPECT_EQ(nextLine(reader), "nothing");
    reader.feed("ee\n");
    EXPECT_EQ(nextLine(reader), "'three'");
}

TEST(LineReader, ReportsOverlongLineOnceAndContinues) {
    LineReader reader;
    reader.feed(std::string(LineReader::kMaxLine + 1, 'x'));
    EXPECT_EQ(nextLine(reader), "too long");
    reader.feed("xxx");
    EXPECT_EQ(nextLine(reader), "nothing");
    reader.feed("xxx\ngood\n");
    EXPECT_EQ(nextLine(reader), "'good'");
    reader.feed(std::string(LineReader::kMaxLine + 1, 'x') + "\nbetter\n");
    EXPECT_EQ(nextLine(reader), "too long");
    EXPECT_EQ(nextLine(reader), "'better'");
}

TEST(LineReader, EndOfInputTerminatesLine) {
    LineReader reader;
    reader.feed("first\nquit");
    EXPECT_EQ(nextLine(reader), "'first'");
    EXPECT_EQ(nextLine(reader), "nothing");
    reader.markEndOfInput();
    EXPECT_EQ(nextLine(reader), "'quit'");
    EXPECT_EQ(nextLine(reader), "nothing");
}

TEST(LineReader, DiscardsRemainderOfOverlongLine) {
    LineReader reader;
    reader.feed(std::string(LineReader::kMaxLine + 1, 'x'));
    EXPECT_EQ(nextLine(reader), "too long");
    reader.feed("rest");
    reader.markEndOfInput();
    EXPECT_EQ(nextLine(reader), "nothing");
}

}  // namespace
}  // namespace swimscope::cli
