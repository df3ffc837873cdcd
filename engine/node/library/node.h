#pragma once

/// Low-level API for applications that need their own transport or clock. To integrate with an
/// existing event loop, Cluster::fd() and dispatch() are sufficient.
///
/// - `swim::Node` is the sans-I/O protocol state machine (io/state_machine.h). It takes
///   timestamped input and returns actions, events and its next deadline.
/// - `swim::Delegate` provides the application callbacks, like memberlist's delegates.
/// - `swim::BroadcastQueue` queues a delegate's broadcasts, like memberlist's TransmitLimitedQueue.
/// - `net::Driver` runs a node on sockets, and `io::MemoryNetwork` runs it in virtual time.
#include "engine/common/io/memory_network.h"
#include "engine/common/net/driver.h"
#include "engine/node/swim/delegate.h"
#include "engine/node/swim/gossip/broadcast_queue.h"
#include "engine/node/swim/node.h"
