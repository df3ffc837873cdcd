#pragma once

#include <functional>
#include <future>
#include <map>
#include <memory>
#include <string>
#include <thread>
#include <utility>
#include <vector>

#include "engine/cluster/cluster.h"
#include "engine/cluster/inbox.h"
#include "engine/cluster/limits.h"
#include "engine/cluster/settings.h"
#include "engine/net/driver.h"
#include "engine/net/loop.h"
#include "engine/swim/node.h"

namespace swimscope::cluster {

/// A member on a thread of its own. It puts into the inbox what the program has a handler for, and
/// asks the seeds whenever nobody else is alive. The public functions are for any other thread. It
/// is one class because all the rest runs on the member's thread, in the order in which things
/// happen.
class MemberThread {
public:
    /// Runs on the member's thread.
    using Done = std::function<void(const swim::CommandResult&)>;

    /// Binds, and begins. The inbox outlives it.
    static base::Result<std::unique_ptr<MemberThread>> start(Config config, Inbox& inbox);
    ~MemberThread();

    const std::string& name() const { return m_config.name; }
    const base::Endpoint& address() const { return m_address; }
    /// Alive or suspect, in order of name.
    std::vector<swim::Member> liveMembers();
    void command(swim::Command command, Done done);
    void setMeta(std::string meta, Done done);
    void every(base::Duration interval, std::function<void()> work);

private:
    struct MetaDelegate final : swim::Delegate {
        std::string meta;
        base::Bytes nodeMeta(std::size_t) override { return base::toBytes(std::string_view(meta)); }
    };

    MemberThread(Config config, Inbox& inbox);
    base::Status bind(Settings settings);
    void run();
    /// On the member's thread, while the caller waits for the answer.
    template <typename Function>
    auto invokeBlocking(Function function) {
        std::promise<decltype(function())> promise;
        m_loop.post([&] { promise.set_value(function()); });
        return promise.get_future().get();
    }

    // On the member's thread.
    void submit(swim::Command command, Done done);
    void drain();
    void scheduleRepeating(base::Duration interval,
                           const std::shared_ptr<std::function<void()>>& work);
    void joinSeedsIfAlone();
    void handleSeedResult(const swim::CommandResult& result);
    void handleEvent(swim::Event& event);
    /// Goes into the inbox with others, before drain() ends.
    void enqueue(Inbox::Item item);
    void completeCommand(const swim::CommandResult& result);
    void enqueue(MemberChange::Kind kind, const std::function<void(const Member&)>& handler,
                 const swim::Member& member);
    void postNotice(std::string text);

    Config m_config;
    Inbox& m_inbox;
    base::Endpoint m_address;
    MetaDelegate m_delegate;
    net::Loop m_loop;
    std::unique_ptr<swim::Node> m_node;
    std::unique_ptr<net::Driver> m_driver;
    std::vector<swim::Event> m_events;
    std::vector<Inbox::Item> m_batch;
    std::map<swim::CommandId, Done> m_callbacks;
    swim::CommandId m_lastId = 0;
    /// Seeds are being asked, or will be.
    bool m_joiningSeeds = false;
    base::Duration m_backoff = kSeedBackoffMin;
    /// Why no seed answers, as it was told.
    std::string m_lastSeedError;
    /// By kind of event: until then no more is told of what is wrong with peers.
    std::map<std::size_t, base::Instant> m_suppressUntil;
    std::thread m_thread;
};

}  // namespace swimscope::cluster
