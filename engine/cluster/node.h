#pragma once

/// The second door, for a program that has a transport or questions to answer of its own; with only
/// a loop of its own, Cluster::fd() and dispatch() do.
///
/// - `swim::Node` is a member as a value: it takes what came in with the time, and gives back what
///   to send, what happened, and when it wants to be woken (io/state_machine.h);
/// - `swim::Delegate` is what it asks its application, as memberlist's delegates are;
/// - `swim::BroadcastQueue` keeps a delegate's broadcasts, as memberlist's TransmitLimitedQueue;
/// - `net::Driver` drives it on sockets, and `io::MemoryNetwork` in memory and virtual time.
#include "engine/io/memory_network.h"
#include "engine/net/driver.h"
#include "engine/swim/delegate.h"
#include "engine/swim/gossip/broadcast_queue.h"
#include "engine/swim/node.h"
