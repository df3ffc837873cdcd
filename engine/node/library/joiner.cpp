#include "engine/node/library/joiner.h"

#include <algorithm>
#include <utility>
#include <variant>

#include "engine/node/library/member_conversion.h"

namespace swimscope::library {

Joiner::Joiner(const Config& config, net::Loop& loop, const swim::Node& node, Inbox& inbox,
               const base::Endpoint& bound, SeedDialer::Submit submit)
    : m_config(config),
      m_loop(loop),
      m_node(node),
      m_inbox(inbox),
      m_dialer(loop, bound, node.options().advertise, std::move(submit)),
      m_isFirstAttempt(!config.seeds.empty()) {
    for (const std::string& address : config.seeds) {
        m_seeds.push_back({address});
    }
}

void Joiner::start() {
    startSearch();
    scheduleRejoin();
    update();
}

void Joiner::startSearch() {
    m_isSearching = true;
    m_joinFailure.reset();
    for (Seed& seed : m_seeds) {
        if (!seed.isActive) {
            seed = Seed{seed.address};
            dial(seed);
        }
    }
}

void Joiner::scheduleRejoin() {
    if (m_config.rejoinInterval == base::Duration{} || m_node.hasLeft()) {
        return;
    }
    m_loop.after(m_config.rejoinInterval, [this] {
        for (Seed& seed : m_seeds) {
            // The silent addresses of a host name are still dialed after the seed's result.
            if (!seed.isActive && !m_dialer.hasBacklog()) {
                dial(seed);
            }
        }
        scheduleRejoin();
    });
}

void Joiner::dial(Seed& seed) {
    seed.isActive = !m_node.hasLeft();
    if (seed.isActive) {
        m_dialer.join({seed.address}, [this, &seed](const swim::CommandResult& result) {
            handleSeedResult(seed, result);
            update();
        });
    }
}

void Joiner::handleSeedResult(Seed& seed, swim::CommandResult result) {
    // A response adds no peer if a veto rejects the seed or a load balancer selects the local node.
    if (result.ok && m_node.liveCount() == 1 && !m_namesake) {
        result = makeFailure(base::ErrorCode::Rejected,
                             "Cannot join: " + seed.address + " responded, but added no peer");
    }
    const std::string text = result.text.text();
    if (result.ok) {
        if (m_isSearching && !m_namesake) {
            postNotice(NoticeLevel::Info, text);
        }
        seed = Seed{seed.address};
        m_isSearching = false;
        m_isFirstAttempt = false;
        return;
    }

    // The nodes of a cluster usually share one list of seeds, which includes the local node.
    const base::ErrorCode code = result.cause.code;
    if (code != base::ErrorCode::LocalAddress) {
        if (!seed.failure || seed.failure->text.text() != text) {
            const bool isVersionError = code == base::ErrorCode::DelegateVersion;
            postNotice(NoticeLevel::Warning,
                       text + (isVersionError ? "; see Config::delegateVersion" : ""));
        }
        const auto gotFurther = [code](const Seed& other) {
            return other.failure && rankProgress(other.failure->cause.code) > rankProgress(code);
        };
        seed.failure.reset();
        if (std::ranges::none_of(m_seeds, gotFurther)) {
            m_joinFailure = result;
        }
    }
    seed.failure = std::move(result);
    if (std::ranges::all_of(m_seeds, [](const Seed& each) { return each.failure.has_value(); })) {
        m_isFirstAttempt = false;
    }
    m_loop.after(seed.backoff, [this, &seed] {
        seed.isActive = false;
        if (m_isSearching) {
            dial(seed);
        }
    });
    seed.backoff = std::min(2 * seed.backoff, kSeedBackoffMax);
}

void Joiner::join(const std::vector<std::string>& seeds, Cluster::Callback done) {
    ++m_pendingJoins;
    update();
    m_dialer.join(seeds, [this, done = std::move(done)](const swim::CommandResult& result) {
        handleJoinResult(result, done);
    });
}

void Joiner::handleJoinResult(const swim::CommandResult& result, const Cluster::Callback& done) {
    --m_pendingJoins;
    if (result.ok) {
        m_isFirstAttempt = false;
    } else {
        m_joinFailure = result;
    }
    update();
    done(result.ok && m_namesake ? describe(JoinState::NameTaken) : toOperationResult(result));
}

void Joiner::handleEvent(const swim::Event& event) {
    const bool hasLostMember = std::holds_alternative<swim::NodeDied>(event) ||
                               std::holds_alternative<swim::NodeLeft>(event);
    if (const auto* taken = std::get_if<swim::NameTaken>(&event)) {
        m_namesake = taken->holder;
        if (taken->holder.ip.empty()) {
            m_namesake.reset();
        }
    } else if (hasLostMember && m_node.liveCount() <= 1) {
        startSearch();
    }
}

JoinState Joiner::deriveState() const {
    if (m_node.hasLeft()) {
        return JoinState::Left;
    }
    // Gossip can add a few peers before a seed has sent the whole member list.
    if (m_isFirstAttempt) {
        return JoinState::Joining;
    }
    if (m_namesake) {
        return JoinState::NameTaken;
    }
    if (m_node.liveCount() > 1) {
        return JoinState::Joined;
    }
    return m_pendingJoins > 0 ? JoinState::Joining : JoinState::Alone;
}

OperationResult Joiner::describe(JoinState state) const {
    switch (state) {
        case JoinState::Joining:
            return {.text = "No seed has responded yet", .code = ErrorCode::Timeout};
        case JoinState::Joined:
            return {.ok = true, .text = "Joined the cluster"};
        case JoinState::Alone:
            if (m_joinFailure) {
                return toOperationResult(*m_joinFailure);
            }
            return {.text = "No other member is alive", .code = ErrorCode::NoPeers};
        case JoinState::NameTaken:
            return {.text = "Cannot join: the cluster lists the local node's name at " +
                            m_namesake->toString(),
                    .code = ErrorCode::NameTaken};
        case JoinState::Left:
            break;
    }
    return {.text = "The local node has left the cluster", .code = ErrorCode::HasLeft};
}

void Joiner::update() {
    const JoinState state = deriveState();
    const bool hasChanged = !m_status || m_status->state != state;
    // Only the reason for being alone changes within a state.
    if (!hasChanged && state != JoinState::Alone) {
        return;
    }
    JoinStatus status{state, describe(state)};
    if (hasChanged && m_config.onJoinState) {
        m_inbox.put(status);
    }
    const std::lock_guard lock(m_mutex);
    m_status = std::move(status);
    m_statusChanged.notify_all();
}

JoinStatus Joiner::waitForJoin(Deadline deadline) const {
    std::unique_lock lock(m_mutex);
    m_statusChanged.wait_until(lock, deadline,
                               [this] { return m_status->state != JoinState::Joining; });
    return *m_status;
}

void Joiner::postNotice(NoticeLevel level, std::string text) {
    if (m_config.onNotice) {
        m_inbox.put(Notice{level, std::move(text)});
    }
}

}  // namespace swimscope::library
