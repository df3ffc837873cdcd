#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "engine/common/base/bytes.h"
#include "engine/common/base/random.h"
#include "engine/common/base/result.h"
#include "engine/common/base/time.h"

namespace swimscope::app_protocols {

/// A Vivaldi network coordinate as used by Serf (protocol.md 8.4). Distances are in seconds.
struct Coordinate {
    std::vector<double> vec = std::vector<double>(8, 0.0);
    double error = 1.5;
    double adjustment = 0;
    double height = 1e-5;
};

/// Returns the estimated round-trip time between two coordinates, truncated to nanoseconds.
base::Duration distance(const Coordinate& a, const Coordinate& b);

/// Returns the error in steps of 0.05, followed by the adjustment, the height and the vector in
/// steps of 0.25 ms. The analyzer uses this precision, so a recording does not need to store more.
std::vector<std::int64_t> quantizeCoordinate(const Coordinate& coordinate);
/// Reverses quantizeCoordinate(). Returns nullopt for numbers that it cannot have returned.
std::optional<Coordinate> restoreCoordinate(std::span<const std::int64_t> steps);

/// Encodes the payload of a Serf ack: the ping protocol version followed by the coordinate.
base::Bytes encodeAckPayload(const Coordinate& coordinate);
/// Decodes a Serf ack payload. Fails on an unknown ping version, malformed data or non-finite
/// values.
base::Result<Coordinate> decodeAckPayload(base::BytesView payload);

/// Maintains the local node's network coordinate with the Vivaldi algorithm, using Serf's
/// parameters.
class CoordinateClient {
public:
    explicit CoordinateClient(std::uint64_t seed) : m_random(seed) {}
    CoordinateClient(std::uint64_t seed, Coordinate start)
        : m_coordinate(std::move(start)), m_random(seed) {}

    const Coordinate& coordinate() const { return m_coordinate; }
    /// Updates the coordinate from an RTT sample. Returns false without changes if the dimensions
    /// differ or `rtt` is outside 0 to 10 s.
    bool update(const std::string& node, const Coordinate& other, base::Duration rtt);
    /// Discards the latency samples of a removed node.
    void forgetNode(const std::string& node) { m_samples.erase(node); }

private:
    double applyLatencyFilter(const std::string& node, double rtt);
    void updateVivaldi(const Coordinate& other, double rtt);
    void updateAdjustment(const Coordinate& other, double rtt);
    void updateGravity();
    void applyForce(double force, const Coordinate& from);

    Coordinate m_coordinate;
    base::Random m_random;
    std::map<std::string, std::deque<double>> m_samples;
    std::vector<double> m_adjustments = std::vector<double>(20, 0.0);
    std::size_t m_adjustmentIndex = 0;
};

}  // namespace swimscope::app_protocols
