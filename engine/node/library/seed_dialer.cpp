#include "engine/node/library/seed_dialer.h"

#include <algorithm>
#include <utility>

#include "engine/common/base/seed.h"
#include "engine/common/base/text_list.h"
#include "engine/common/net/driver.h"
#include "engine/common/net/local_address.h"
#include "engine/node/library/limits.h"
#include "engine/node/library/settings.h"

namespace swimscope::library {

int rankProgress(base::ErrorCode code) {
    switch (code) {
        case base::ErrorCode::LocalAddress:
            return 0;
        case base::ErrorCode::InvalidArgument:
            return 1;
        case base::ErrorCode::Unreachable:
            return 2;
        case base::ErrorCode::Timeout:
            return 3;
        default:
            return 4;
    }
}

/// One call of join().
struct SeedDialer::Attempt {
    /// Empty after the first success.
    CompletionCallback done;
    /// Number of unresolved seeds and of addresses, including those that have failed.
    std::size_t targets = 0;
    std::vector<std::string> failures{};
    /// The code of the failure that got furthest.
    base::ErrorCode code = base::ErrorCode::LocalAddress;

    void succeed(const swim::CommandResult& result) {
        if (done) {
            std::exchange(done, nullptr)(result);
        }
    }
    void fail(base::ErrorCode failureCode, std::string reason) {
        code = std::ranges::max(code, failureCode, {}, rankProgress);
        failures.push_back(std::move(reason));
        if (failures.size() < targets) {
            return;
        }
        // A fixed order lets the caller recognize a repeated error.
        std::ranges::sort(failures);
        std::string reasons;
        for (const std::string& failure : failures) {
            base::appendItem(reasons, "; ", failure);
        }
        done(makeFailure(code, "Cannot join: " + reasons));
    }
};

SeedDialer::SeedDialer(net::Loop& loop, base::Endpoint bound, base::Endpoint advertised,
                       Submit submit)
    : m_bound(bound),
      m_advertised(advertised),
      m_submit(std::move(submit)),
      m_resolver(loop, {net::kResolvConf}, {net::kResolvConf}) {}

void SeedDialer::join(const std::vector<std::string>& seeds, CompletionCallback done) {
    const auto attempt = std::make_shared<Attempt>(Attempt{std::move(done), seeds.size()});
    if (seeds.empty()) {
        attempt->fail(base::ErrorCode::InvalidArgument, "no seed specified");
    }
    for (const std::string& seed : seeds) {
        resolve(attempt, seed);
    }
}

void SeedDialer::resolve(const std::shared_ptr<Attempt>& attempt, const std::string& text) {
    const auto seed = parseSeed(text, m_bound.port);
    if (!seed) {
        attempt->fail(base::ErrorCode::InvalidArgument, seed.error().english());
        return;
    }
    const auto dialAll = [this, attempt, text](std::vector<base::Endpoint> addresses,
                                               const base::LocalizedText& reason) {
        if (addresses.empty()) {
            attempt->fail(base::ErrorCode::Unreachable, text + ": " + reason.text());
            return;
        }
        std::erase_if(addresses, [this](const base::Endpoint& to) { return isLocalNode(to); });
        if (addresses.empty()) {
            attempt->fail(base::ErrorCode::LocalAddress, text + " is the local node");
            return;
        }
        attempt->targets += addresses.size() - 1;
        for (const base::Endpoint& to : addresses) {
            m_waiting.push_back({attempt, to});
        }
        startDials();
    };
    if (seed->ip) {
        dialAll({{*seed->ip, seed->port}}, {});
    } else {
        m_resolver.resolve(seed->host, seed->port, dialAll);
    }
}

void SeedDialer::startDials() {
    while (!m_waiting.empty() && m_active < kMaxSeedDials) {
        const Dial dial = std::move(m_waiting.front());
        m_waiting.pop_front();
        ++m_active;
        m_submit(swim::Join{{dial.to.toString()}}, [this, dial](const swim::CommandResult& result) {
            --m_active;
            if (result.ok) {
                dial.attempt->succeed(result);
            } else {
                dial.attempt->fail(result.cause.code, result.cause.text.text());
            }
            startDials();
        });
    }
}

bool SeedDialer::isLocalNode(const base::Endpoint& address) const {
    if (address.isSameAddress(m_advertised) || address.isSameAddress(m_bound)) {
        return true;
    }
    if (!m_bound.ip.isUnspecified() || address.port != m_bound.port) {
        return false;
    }
    // The route to an address of this host has that address as its source.
    return address.ip.isLoopback() || net::findSourceAddress(address.ip) == address.ip;
}

}  // namespace swimscope::library
