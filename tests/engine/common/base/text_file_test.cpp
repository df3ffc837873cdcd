#include "engine/common/base/text_file.h"

#include <filesystem>
#include <fstream>
#include <thread>

#include <gtest/gtest.h>
#include <sys/stat.h>
#include <unistd.h>

#include "engine/common/base/bytes.h"

namespace swimscope::base {
namespace {

/// Temporary file that is removed on destruction.
struct TempFile {
    explicit TempFile(std::string_view bytes) { std::ofstream(path, std::ios::binary) << bytes; }
    ~TempFile() { std::filesystem::remove(path); }
    const std::string path = testing::TempDir() + "text_file_test-" + std::to_string(::getpid());
};

std::string readError(const std::string& path) {
    const auto text = readTextFile(path, 100'000);
    return text ? "" : text.error().english();
}

TEST(TextFile, ReadsWholeFile) {
    const std::string text = "title grün\r\n\tnodes 3\n" + std::string(70'000, 'x');
    EXPECT_EQ(*readTextFile(TempFile(text).path, text.size()), text);
    EXPECT_EQ(*readTextFile(TempFile("").path, 0), "");
}

TEST(TextFile, AByteOrderMarkSelectsTheEncoding) {
    using namespace std::string_view_literals;
    for (const std::string_view bytes :
         {"\xef\xbb\xbfn/北😀\r\n"sv, "\xff\xfen\0/\0\x17\x53\x3d\xd8\0\xde\r\0\n\0"sv,
          "\xfe\xff\0n\0/\x53\x17\xd8\x3d\xde\0\0\r\0\n"sv}) {
        EXPECT_EQ(readTextFile(TempFile(bytes).path, 100).value_or("error"), "n/北😀\r\n");
    }
}

TEST(TextFile, RejectsInvalidUtf16) {
    using namespace std::string_view_literals;
    for (const std::string_view bytes :
         {"\xff\xfen"sv, "\xff\xfe\x3d\xd8n\0"sv, "\xff\xfen\0\x3d\xd8"sv}) {
        EXPECT_FALSE(decodeText(bytes)) << toHex(asBytes(bytes));
    }
}

TEST(TextFile, RejectsNonTextWithReason) {
    EXPECT_EQ(readError("/dev/zero"), "/dev/zero is a device file");
    EXPECT_EQ(readError("/"), "/ is a directory");
    EXPECT_EQ(readError("/nowhere"), "Cannot read /nowhere: No such file or directory");
    const TempFile binary(
        std::string_view("\x7f"
                         "ELF\0secret",
                         11));
    EXPECT_EQ(readError(binary.path), binary.path + " is not a text file");
    const TempFile colors("\x1b[31mred");
    EXPECT_EQ(readError(colors.path), colors.path + " is not a text file");
    const TempFile endless(std::string(100'001, 'x'));
    EXPECT_EQ(readError(endless.path), endless.path + " is larger than 100000 bytes");
}

TEST(TextFile, ReadsPipeAndTimesOutWithoutWriter) {
    const std::string path =
        testing::TempDir() + "text_file_test-pipe-" + std::to_string(::getpid());
    ASSERT_EQ(::mkfifo(path.c_str(), 0600), 0);
    EXPECT_EQ(readError(path), path + " is a pipe with no writer");
    std::thread writer([&path] { std::ofstream(path) << "nodes 3\n"; });
    EXPECT_EQ(*readTextFile(path, 100), "nodes 3\n");
    writer.join();
    std::filesystem::remove(path);
}

}  // namespace
}  // namespace swimscope::base
