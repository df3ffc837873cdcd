#pragma once

#include <atomic>
#include <cstdint>
#include <functional>
#include <future>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <thread>
#include <utility>
#include <vector>

#include "engine/common/net/driver.h"
#include "engine/common/net/loop.h"
#include "engine/node/library/cluster.h"
#include "engine/node/library/cluster_delegate.h"
#include "engine/node/library/completion.h"
#include "engine/node/library/inbox.h"
#include "engine/node/library/joiner.h"
#include "engine/node/library/notices.h"
#include "engine/node/library/send_queue.h"
#include "engine/node/library/settings.h"
#include "engine/node/swim/node.h"

namespace swimscope::library {

enum class KeyChange : std::uint8_t { Add, Use, Remove };
/// Result of the push/pulls that a leave starts.
enum class Handover : std::uint8_t { Delivered, NoPeerListed, NoPeerReached };

/// Runs a swim::Node on a background thread. Queues the events that the application has handlers
/// for. The public methods are meant to be called from other threads.
class MemberThread {
public:
    struct Recipient {
        std::string name;
        CompletionCallback done;
        /// If set, the message goes to this address, and `name` only appears in the result.
        std::optional<base::Endpoint> address{};
    };
    /// The arguments and the result of Cluster::every().
    struct PeriodicWork {
        base::Duration interval;
        std::function<void()> work;
        std::shared_ptr<const std::atomic<bool>> isCanceled;
    };
    /// The two results of a leave.
    struct Departure {
        /// Ready when the leave message has reached its retransmit limit.
        std::shared_future<void> announcement;
        /// Ready when a peer has received the state, or when no push/pull remains that could
        /// deliver it.
        std::shared_future<Handover> handover;
    };

    /// Binds the sockets and starts the thread. `inbox` must outlive the returned object.
    static base::Result<std::unique_ptr<MemberThread>> start(Config config, Inbox& inbox);
    ~MemberThread();

    const std::string& name() const { return m_config.name; }
    const base::Endpoint& address() const { return m_address; }
    /// Returns the alive and suspect members, sorted by name. Blocks until the background thread
    /// responds.
    std::vector<swim::Member> liveMembers();
    std::optional<swim::Member> findLiveMember(std::string_view name);
    swim::Member localMember();
    /// Returns the size of liveMembers() without blocking.
    std::size_t liveCount() const { return m_liveCount; }
    unsigned healthScore();
    Metrics metrics();
    std::size_t broadcastLimit();
    /// Starts the leave unless it has been started.
    Departure leave();
    /// Refuses new TCP connections. From then on, as during a leave, broadcasts do not wait for a
    /// peer to appear.
    void stopListening();
    /// Returns false after stopListening(), once every TCP message has been put in the inbox.
    bool isReceiving();
    /// Calls `done` on the background thread.
    void join(std::vector<std::string> seeds, Cluster::Callback done);
    /// Like Joiner::waitForJoin(), but after all earlier calls of join() and leave() have begun.
    JoinStatus waitForJoin(Deadline deadline);
    /// Compresses `payload` on the calling thread, if compression is enabled.
    void send(std::vector<Recipient> recipients, base::BytesView payload);
    void broadcast(std::string name, base::Bytes bytes, CompletionCallback done);
    void postCommand(swim::Command command, CompletionCallback done);
    /// Like postCommand(), for a UDP user message. Those of a burst are sent in batches, so that
    /// their results wake the application only once.
    void postPacket(swim::Command command, CompletionCallback done);
    void setMeta(std::string meta, CompletionCallback done);
    void setState(std::string state, CompletionCallback done);
    void setAckPayload(std::string payload, CompletionCallback done);
    void changeKey(KeyChange change, std::string_view text, CompletionCallback done);
    /// Continues the delivery of TCP messages. Call after taking one from the inbox.
    void resumeMessages();
    void runPeriodically(PeriodicWork periodic);

private:
    MemberThread(Config config, Inbox& inbox, base::Duration tcpTimeout);
    base::Status bind(Settings settings);
    void run();
    /// Runs `function` on the background thread and waits for its result.
    template <typename Function>
    auto invokeBlocking(Function function) {
        std::packaged_task<decltype(function())()> task(std::move(function));
        auto result = task.get_future();
        // The shared pointer keeps the task alive until it has returned.
        m_loop.post([shared = std::make_shared<decltype(task)>(std::move(task))] { (*shared)(); });
        return result.get();
    }

    // The following methods run on the background thread.
    void submit(swim::Command command, CompletionCallback done);
    void submitWithoutFlush(swim::Command command, CompletionCallback done);
    void flushPackets();
    /// Applies `change` to each of `keys`, which is not empty, and stops at the first failure.
    void submitKeys(KeyChange change, std::vector<base::Bytes> keys,
                    const CompletionCallback& done);
    void drain();
    void endHandover(Handover result);
    void startSends();
    /// Called after a failed message. A dead member is dialed as in memberlist, because it may be
    /// running, but its backlog must not wait for one timeout per message.
    void failBacklogIfDeparted(const std::string& name);
    void scheduleRepeating(const std::shared_ptr<PeriodicWork>& periodic);
    void handleEvent(swim::Event& event);
    void handleAck(const swim::ProbeAnswered& ack);
    void handlePushPull(const swim::PushPullDone& pushPull);
    void completeCommand(const swim::CommandResult& result);
    void enqueue(MemberChange::Kind kind, const std::function<void(const Member&)>& handler,
                 const swim::Member& member);
    void postNotice(NoticeLevel level, std::string text);

    Config m_config;
    Inbox& m_inbox;
    base::Endpoint m_address;
    ClusterDelegate m_delegate;
    net::Loop m_loop;
    std::unique_ptr<swim::Node> m_node;
    std::unique_ptr<net::Driver> m_driver;
    std::map<swim::CommandId, CompletionCallback> m_callbacks;
    swim::CommandId m_lastId = 0;
    std::size_t m_batchedPackets = 0;
    SendQueue m_sends;
    std::unique_ptr<Joiner> m_joiner;
    std::atomic<std::size_t> m_liveCount = 1;
    /// The local node's entry since the leave. The member list reaps it after some time.
    std::optional<swim::Member> m_leftMember;
    NoticeFormatter m_notices;
    bool m_isShuttingDown = false;
    Departure m_departure;
    /// Set while the handover is in progress.
    std::optional<std::promise<Handover>> m_handover;
    std::thread m_thread;
};

}  // namespace swimscope::library
