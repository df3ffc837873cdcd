#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <string>

#include "engine/common/io/state_machine.h"
#include "engine/common/net/loop.h"
#include "engine/common/net/sockets.h"

namespace swimscope::net {

inline constexpr const char* kResolvConf = "/etc/resolv.conf";

/// Runs a state machine on real sockets: delivers input, performs its actions and arms its timer.
/// After each input, once all actions are performed, `onDrained` is called so that the owner can
/// take the events. `resolvConf` is the file that names the DNS server for seeds. Use only on the
/// loop's thread.
/// The destructor closes all sockets without notifying peers. A forked child must call _exit()
/// instead of destroying the driver, or its parent stops receiving.
class Driver {
public:
    Driver(Loop& loop, std::unique_ptr<Sockets> sockets, io::StateMachine& machine,
           std::function<void(base::Instant)> onDrained,
           const std::string& resolvConf = kResolvConf);
    ~Driver();

    /// Applies backpressure: while `condition` returns false, new TCP connections wait in the
    /// kernel's listen queue. While one is waiting, `condition` is called at least once per second.
    void setAcceptCondition(std::function<bool()> condition);
    /// Sets a function that receives the local address of each established outbound stream.
    void setConnectHandler(std::function<void(const base::Endpoint& source)> handler);
    /// Starts receiving.
    void start();
    /// Refuses new TCP connections. Those that the kernel has already established are still read.
    void stopListening();
    /// Returns false once stopListening() has been called and no inbound stream can deliver data.
    bool isReceiving() const;
    /// Performs pending actions and re-arms the timer. Call after using the state machine directly,
    /// such as to start it or submit a command.
    void flush();
    /// Returns true if one of this driver's outbound streams has the local address `from`. Another
    /// node in the same process can use this to find out which node opened an incoming connection.
    bool hasOutboundStream(const base::Endpoint& from) const;
    /// Returns true if all stream data has been sent and no stream is open.
    bool isIdle() const;
    /// Returns the number of UDP packets that the kernel dropped because the receive buffer was
    /// full or they were invalid.
    std::uint64_t droppedPackets() const;

private:
    struct Impl;
    std::unique_ptr<Impl> m_impl;
};

}  // namespace swimscope::net
