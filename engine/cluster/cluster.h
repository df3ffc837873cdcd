#pragma once

#include <chrono>
#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

/// Swimscope as a library: membership in a gossip cluster, as HashiCorp memberlist has it.
namespace swimscope {

/// What is believed of a member.
enum class MemberState : std::uint8_t {
    Alive,
    Suspect,  ///< it does not answer, and has some seconds to refute that before it counts as dead
    Dead,     ///< it did not refute
    Left,     ///< it said goodbye
};

/// One member, as this program knows it.
struct Member {
    std::string name;
    /// Where it is reached: "10.0.0.1:7946", "[fd00::1]:7946".
    std::string address;
    /// What it says about itself: up to 512 bytes of any kind.
    std::string meta;
    MemberState state = MemberState::Alive;
};

/// What another program sent. memberlist carries the bytes alone, so a program that wants
/// to know the sender's name puts it into them.
struct Message {
    /// "IP:PORT" of the sender's socket. A stream comes from a port of its own, which is not that
    /// of Member::address.
    std::string from;
    std::string bytes;
    /// It came by a stream, and not by gossip or as a datagram.
    bool reliable = false;
};

/// How a request ended.
struct OperationResult {
    bool ok = false;
    /// One English sentence for a log; control characters of a peer's are written as `\x1b`.
    std::string text;
    /// Of a ping, the time until its answer; of others, until they were done, where that is known.
    std::chrono::nanoseconds elapsed{};
};

/// memberlist's settings for a network: how often others are pinged, how long an answer may take,
/// how fast news spread. All members of a cluster should have the same.
enum class Timing : std::uint8_t { Lan, Wan, Local };

/// What a program may choose about its member. What is left out is as memberlist has it.
struct Config {
    /// Unique in the cluster, at most 255 bytes; the host's name when it is empty.
    std::string name;
    /// "IP:PORT", "IP" or ":PORT", for UDP and TCP. Port 0 takes one that is free.
    std::string bind = "0.0.0.0:7946";
    /// What others are told to dial, when that is not where we listen: "IP:PORT" or "IP".
    std::string advertise;
    /// Members to begin with: "HOST:PORT", or "HOST" at the port that we listen on. Whenever nobody
    /// else is alive they are asked, every few seconds, until one answers; so they may start later
    /// than we do. They are asked in their order, and one that is silent takes ten seconds.
    std::vector<std::string> seeds;
    /// What we say about ourselves: at most 512 bytes of any kind.
    std::string meta;
    /// Clusters with different labels ignore each other; at most 255 bytes.
    std::string label;
    /// Gossip keys of 16, 24 or 32 bytes, in base64 or hexadecimal. The first one seals what we
    /// send, and any of them opens what comes. Without keys nothing is encrypted.
    std::vector<std::string> keys;
    Timing timing = Timing::Lan;
    /// What the program speaks on top of memberlist, where its kind numbers that: nobody is let in
    /// whose number one of the others does not understand. Agents of Serf, Consul and Nomad take 4;
    /// Serf's own speak 5, and take that too. Who leaves them is listed as failed, because Serf has
    /// a goodbye of its own.
    std::uint8_t delegateVersion = 0;

    // Handlers. Each runs inside Cluster::run() or dispatch(), on the thread that called it, in the
    // order in which things happened. It may call everything that Cluster has, and take its time.

    /// New, or back from dead or left. The first one is ourselves.
    std::function<void(const Member&)> onJoin;
    /// Dead, or left.
    std::function<void(const Member&)> onLeave;
    /// It says something else about itself.
    std::function<void(const Member&)> onUpdate;
    std::function<void(const Message&)> onMessage;
    /// What an operator should know, in one English sentence: no seed answers, somebody uses our
    /// name, peers have another key. Fit for a log, as Outcome::text.
    std::function<void(const std::string&)> onNotice;
};

/// A member of a cluster of memberlist programs, in C++ or Go.
///
///     std::string error;
///     swimscope::Config config;
///     config.seeds = {"10.0.0.1"};
///     config.onJoin = [](const swimscope::Member& member) { std::cout << member.name << "\n"; };
///     auto cluster = swimscope::Cluster::create(config, error);
///     if (cluster) {
///         cluster->run();
///     }
///
/// A thread of its own answers the others, so a handler that takes long makes nobody think that we
/// are dead. Handlers never run on it: what there is to tell waits until run() or dispatch() is
/// called. Up to 100,000 messages of 64 MiB in all wait, and what does not fit is counted and told
/// to onNotice; of the changes of a member that nobody asked for in time, the last one is told.
///
/// Every function may be called from any thread and from handlers, except that a cluster is
/// destroyed by nobody who is inside one of its functions, and that only one thread at a time is in
/// run() or dispatch(). Nothing throws but handlers, whose exceptions come out of run() or
/// dispatch().
///
/// It belongs to the process that created it, so a daemon creates it after its fork(). A child may
/// only destroy it, which does nothing there, and holds our port until it ends or calls exec().
class Cluster {
public:
    using Callback = std::function<void(const OperationResult&)>;

    /// Binds its sockets and announces itself. Nothing, with one English sentence in `error`, when
    /// a setting is wrong or the address is taken, or the system has no descriptor to spare.
    static std::unique_ptr<Cluster> create(Config config, std::string& error);
    /// Ends without a word, so that the others find out by their pings; leave() tells them.
    /// Of requests that are not done by then nobody hears.
    ~Cluster();

    std::string name() const;
    /// What others are told to dial.
    std::string address() const;
    /// Who is alive or suspected, ourselves included, in order of name.
    std::vector<Member> members() const;

    /// Asks these members once to let us in; done when one has answered. That our name is
    /// taken there is told to onNotice. Config::seeds need no call.
    void join(std::vector<std::string> seeds, Callback callback = {});
    /// Gossips the bytes: they go to a few members at random, and nobody passes them on but
    /// programs that choose to, as the example message_channel does. About 1,390 bytes fit, fewer
    /// with a label or keys. Done when they were sent as often as memberlist sends them, a second
    /// or so. While we know nobody else they wait; of more than 64 MiB the oldest fail.
    void broadcast(std::string_view bytes, Callback callback = {});
    /// Up to 20 MiB to one member by a stream of its own. Done when the member has read them.
    /// An empty message is told to nobody there, as in memberlist.
    void send(std::string_view member, std::string_view bytes, Callback callback = {});
    /// One datagram to one member. Nobody learns whether it arrives.
    void sendBestEffort(std::string_view member, std::string_view bytes, Callback callback = {});
    /// Whether a member answers, and how long that takes.
    void ping(std::string_view member, Callback callback);
    /// Says something else about ourselves: at most 512 bytes.
    void setMeta(std::string_view meta, Callback callback = {});
    /// Tells the others that we go, and waits until that was gossiped as often as memberlist does,
    /// which nobody confirms. False when `timeout` is over first. A member that has left comes back
    /// only by another create().
    bool leave(std::chrono::nanoseconds timeout = std::chrono::seconds(5));

    /// Runs handlers until stop().
    void run();
    /// Makes run() return, or the next one. May be called from a signal handler.
    void stop();
    /// Waits until there is something to tell, but not longer than `wait`, and runs the handlers
    /// that are due. True when there were any.
    bool dispatch(std::chrono::nanoseconds timeout = {});
    /// Readable whenever dispatch() has something to do: for epoll, Asio, Qt or any other loop,
    /// which calls dispatch() then. Not to be read or closed.
    int fd() const;
    /// Runs `work` each time the interval is over, as a handler. One that comes late is not made up
    /// for.
    void every(std::chrono::nanoseconds interval, std::function<void()> work);

private:
    struct Impl;
    explicit Cluster(std::unique_ptr<Impl> impl);
    std::unique_ptr<Impl> m_impl;
};

}  // namespace swimscope
