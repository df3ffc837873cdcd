#include <gtest/gtest.h>

#include "engine/node/app_protocols/app_protocol.h"
#include "engine/node/app_protocols/limits.h"
#include "engine/node/app_protocols/member_role.h"

namespace swimscope::app_protocols {
namespace {

class Announcement : public testing::TestWithParam<std::unique_ptr<AppProtocol> (*)(AppOptions)> {
protected:
    base::Bytes metaWith(Tags tags, std::size_t limit = kMaxMetaBytes) const {
        AppOptions options;
        options.tags = std::move(tags);
        options.swimscopeVersion = "0.1.0";
        return GetParam()(std::move(options))->nodeMeta(limit);
    }
};

TEST_P(Announcement, AdvertisesSwimscopeTag) {
    EXPECT_TRUE(isSwimscope(metaWith({})));
    EXPECT_EQ(readTags(metaWith({{"role", "web"}})),
              (Tags{{"role", "web"}, {"swimscope", "0.1.0"}}));
}

TEST_P(Announcement, UserTagOverridesSwimscopeTag) {
    EXPECT_EQ(readTags(metaWith({{"swimscope", "night-shift"}})),
              (Tags{{"swimscope", "night-shift"}}));
}

TEST_P(Announcement, OmitsSwimscopeTagIfItDoesNotFit) {
    const Tags full{{"a", std::string(480, 'x')}};
    EXPECT_EQ(readTags(metaWith(full, /*limit=*/490)), full);
}

TEST_P(Announcement, OmitsSwimscopeTagWithoutVersion) {
    AppOptions options;
    options.tags = {{"role", "web"}};
    EXPECT_FALSE(isSwimscope(GetParam()(options)->nodeMeta(kMaxMetaBytes)));
}

TEST_P(Announcement, GivenMetadataIsSentUnchanged) {
    for (const std::string_view meta : {"", "free text", "b=2  a=1"}) {
        AppOptions options;
        options.meta = base::toBytes(meta);
        options.swimscopeVersion = "0.1.0";
        EXPECT_EQ(GetParam()(options)->nodeMeta(kMaxMetaBytes), base::toBytes(meta));
    }
}

INSTANTIATE_TEST_SUITE_P(Protocols, Announcement,
                         testing::Values(makePlainProtocol, makeSerfProtocol),
                         [](const auto& test) { return std::string(test.param({})->name()); });

TEST(PlainAnnouncement, LeavesRawMetadataUnchanged) {
    AppOptions options;
    options.meta = base::toBytes("role=web");
    options.swimscopeVersion = "0.1.0";
    const auto plain = makePlainProtocol(options);
    EXPECT_EQ(base::asText(plain->nodeMeta(kMaxMetaBytes)), "role=web");
    ASSERT_TRUE(plain->setMeta({}));
    EXPECT_EQ(base::asText(plain->nodeMeta(kMaxMetaBytes)), "swimscope=0.1.0");
}

}  // namespace
}  // namespace swimscope::app_protocols
