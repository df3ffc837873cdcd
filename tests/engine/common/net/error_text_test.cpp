#include "engine/common/net/error_text.h"

#include <cerrno>
#include <utility>
#include <vector>

#include <asio/error.hpp>
#include <gtest/gtest.h>

namespace swimscope::net {
namespace {

std::error_code system(int number) {
    return {number, std::system_category()};
}

TEST(ErrorText, CommonErrorsAreTranslatable) {
    for (const int number : {ECONNREFUSED, ETIMEDOUT, ECONNRESET, EPIPE, EHOSTUNREACH, ENETUNREACH,
                             EACCES, EPERM, EMSGSIZE}) {
        const base::Phrase text = describeError(system(number));
        EXPECT_TRUE(text.arguments().empty()) << text.english();
        if (number != ETIMEDOUT) {
            EXPECT_EQ(text.english(), system(number).message());
        }
    }
}

TEST(ErrorText, OtherErrorsUseSystemMessage) {
    EXPECT_EQ(describeError(system(EBADF)).english(), system(EBADF).message());
    EXPECT_EQ(describeError(system(EBADF)).arguments().size(), 1u);
}

TEST(ErrorText, ClassifiesFailures) {
    using io::Failure;
    const std::vector<std::pair<int, Failure>> cases = {
        {ECONNREFUSED, Failure::Refused},  {EHOSTUNREACH, Failure::Unreachable},
        {ENETUNREACH, Failure::NoNetwork}, {EPERM, Failure::Forbidden},
        {EACCES, Failure::Forbidden},      {ETIMEDOUT, Failure::TimedOut},
        {ECONNRESET, Failure::Reset},      {EADDRNOTAVAIL, Failure::AddressUnavailable},
        {EBADF, Failure::Other},
    };
    for (const auto& [number, failure] : cases) {
        EXPECT_EQ(toNetworkError(system(number)).kind, failure) << system(number).message();
        const std::error_code fromSocket(number, asio::error::get_system_category());
        EXPECT_EQ(toNetworkError(fromSocket).kind, failure) << "in the socket error category";
        EXPECT_EQ(toNetworkError(system(number)).reason,
                  base::LocalizedText(describeError(system(number))));
    }
}

}  // namespace
}  // namespace swimscope::net
