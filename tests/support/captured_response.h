#pragma once

#include <fstream>
#include <iterator>
#include <string>

#include <gtest/gtest.h>

#include "engine/monitor/poller/fetch/fetch_response.h"
#include "engine/node/wire/stream_codec.h"

namespace swimscope::test {

/// Reads the rows and the state of an unencrypted push/pull response in tests/vectors.
inline poller::MemberView loadCapturedResponse(const std::string& path) {
    std::ifstream file(std::string(SWIMSCOPE_VECTORS) + "/" + path, std::ios::binary);
    const base::Bytes bytes(std::istreambuf_iterator<char>(file), {});
    const wire::Security security;
    wire::StreamDecoder decoder(security, wire::StreamDecoder::Role::Dialer);
    EXPECT_EQ(decoder.feed(bytes), wire::StreamDecoder::Progress::Done) << path;
    poller::IdentityCache identities;
    poller::ViewBudget budget;
    const poller::FetchResponse response =
        poller::parseFetchResponse(decoder.partialPushPull(), identities, budget, 7946);
    poller::MemberView view;
    view.rows = response.rows;
    view.userState = response.userState;
    return view;
}

}  // namespace swimscope::test
