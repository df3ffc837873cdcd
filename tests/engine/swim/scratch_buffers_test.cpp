#include "engine/swim/scratch_buffers.h"

#include <gtest/gtest.h>

namespace swimscope::swim {
namespace {

TEST(BufferPool, ReusesRecycledBufferOnce) {
    BufferPool spare;
    EXPECT_EQ(spare.take().capacity(), 0u);
    base::Bytes bytes(1400);
    const std::uint8_t* const position = bytes.data();
    spare.recycle(std::move(bytes));
    EXPECT_EQ(spare.take().data(), position);
    EXPECT_EQ(spare.take().capacity(), 0u);
}

TEST(BufferPool, DiscardsLargeOrExcessBuffers) {
    BufferPool spare;
    spare.recycle(base::Bytes(1 << 20));
    EXPECT_EQ(spare.take().capacity(), 0u);
    for (int i = 0; i < 1000; ++i) {
        spare.recycle(base::Bytes(100));
    }
    int retained = 0;
    while (spare.take().capacity() > 0) {
        ++retained;
    }
    EXPECT_GT(retained, 100);
    EXPECT_LT(retained, 1000);
}

}  // namespace
}  // namespace swimscope::swim
