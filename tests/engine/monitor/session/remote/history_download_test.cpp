#include "engine/monitor/session/remote/history_download.h"

#include <gtest/gtest.h>

#include "tests/support/file_size_limit.h"
#include "tests/support/scratch_folder.h"

namespace swimscope::session::remote {
namespace {

TEST(HistoryDownload, ReportsAWriteThatFailedPartway) {
    const test::ScratchFolder folder;
    HistoryDownload download;
    const HistoryChunk chunk{std::string(100, 'x'), 200};
    // The session continues without the history, so only the import fails.
    EXPECT_TRUE(test::withFileSizeLimit(50, [&] { return download.append(chunk); }));
    EXPECT_TRUE(download.append(chunk));
    const base::Status imported = download.import(folder.write("copy", "earlier"));
    ASSERT_FALSE(imported);
    EXPECT_EQ(imported.error().english(), "Cannot write to the temporary folder: File too large");
    EXPECT_EQ(folder.read("copy"), "earlier");
}

}  // namespace
}  // namespace swimscope::session::remote
