#include "engine/node/app_protocols/serf/coordinate.h"

#include <algorithm>
#include <cmath>
#include <numeric>

#include "engine/common/msgpack/field.h"
#include "engine/common/msgpack/unpacker.h"
#include "engine/common/msgpack/writer.h"
#include "engine/node/app_protocols/limits.h"

namespace swimscope::app_protocols {

namespace {

constexpr std::uint8_t kPingVersion = 1;
constexpr std::size_t kDimensions = 8;
constexpr double kErrorMax = 1.5;
constexpr double kErrorGain = 0.25;
constexpr double kForceGain = 0.25;
constexpr double kHeightMin = 1e-5;
constexpr double kGravityRho = 150;
constexpr double kZero = 1e-6;
constexpr std::size_t kLatencySamples = 3;
constexpr base::Duration kMaxRtt = std::chrono::seconds(10);
constexpr double kErrorSteps = 20;
constexpr double kStepsPerSecond = 4000;
constexpr double kMaxSteps = 1e14;
/// Number of quantized values that precede the vector.
constexpr std::size_t kScalarCount = 3;

bool isFinite(const Coordinate& coordinate) {
    const bool hasFiniteScalars = std::isfinite(coordinate.error) &&
                                  std::isfinite(coordinate.adjustment) &&
                                  std::isfinite(coordinate.height);
    return hasFiniteScalars && std::all_of(coordinate.vec.begin(), coordinate.vec.end(),
                                           [](double x) { return std::isfinite(x); });
}

double euclideanDistance(const Coordinate& a, const Coordinate& b) {
    double sum = 0;
    for (std::size_t i = 0; i < std::min(a.vec.size(), b.vec.size()); ++i) {
        sum += (a.vec[i] - b.vec[i]) * (a.vec[i] - b.vec[i]);
    }
    return std::sqrt(sum);
}

/// Returns the distance in seconds without the adjustment terms.
double rawDistance(const Coordinate& a, const Coordinate& b) {
    return euclideanDistance(a, b) + a.height + b.height;
}

}  // namespace

base::Duration distance(const Coordinate& a, const Coordinate& b) {
    constexpr double kMaxSeconds = 9e9;
    const double raw = rawDistance(a, b);
    const double adjusted = raw + a.adjustment + b.adjustment;
    const double seconds = std::clamp(adjusted > 0 ? adjusted : raw, 0.0, kMaxSeconds);
    return base::Duration(static_cast<std::int64_t>(seconds * 1e9));
}

std::vector<std::int64_t> quantizeCoordinate(const Coordinate& coordinate) {
    std::vector<std::int64_t> steps;
    const auto add = [&steps](double value) {
        steps.push_back(std::llround(std::clamp(value, -kMaxSteps, kMaxSteps)));
    };
    add(coordinate.error * kErrorSteps);
    add(coordinate.adjustment * kStepsPerSecond);
    add(coordinate.height * kStepsPerSecond);
    for (const double value : coordinate.vec) {
        add(value * kStepsPerSecond);
    }
    return steps;
}

std::optional<Coordinate> restoreCoordinate(std::span<const std::int64_t> steps) {
    const std::vector<double> values(steps.begin(), steps.end());
    if (values.size() < kScalarCount || values.size() > kScalarCount + kDimensions ||
        std::ranges::any_of(values, [](double value) { return std::abs(value) > kMaxSteps; })) {
        return std::nullopt;
    }
    Coordinate coordinate{
        {}, values[0] / kErrorSteps, values[1] / kStepsPerSecond, values[2] / kStepsPerSecond};
    for (std::size_t i = kScalarCount; i < values.size(); ++i) {
        coordinate.vec.push_back(values[i] / kStepsPerSecond);
    }
    return coordinate;
}

base::Bytes encodeAckPayload(const Coordinate& coordinate) {
    base::Bytes out{kPingVersion};
    msgpack::Writer writer(out);
    writer.writeFields(msgpack::Field{"Adjustment", coordinate.adjustment},
                       msgpack::Field{"Error", coordinate.error},
                       msgpack::Field{"Height", coordinate.height},
                       msgpack::Field{"Vec", coordinate.vec});
    return out;
}

base::Result<Coordinate> decodeAckPayload(base::BytesView payload) {
    if (payload.empty() || payload[0] != kPingVersion) {
        return base::Error{base::phrase("missing or unsupported coordinate in the ack")};
    }
    Coordinate coordinate;
    coordinate.vec.clear();
    msgpack::Unpacker reader(payload.subspan(1));
    const auto readVector = [&] {
        return reader.readArray([&] {
            return coordinate.vec.size() < kDimensions &&
                   reader.read(coordinate.vec.emplace_back());
        });
    };
    const bool ok = reader.readFields(msgpack::Field{"Adjustment", coordinate.adjustment},
                                      msgpack::Field{"Error", coordinate.error},
                                      msgpack::Field{"Height", coordinate.height},
                                      msgpack::Field{"Vec", readVector});
    if (!ok || !isFinite(coordinate)) {
        return base::Error{base::phrase("malformed network coordinate")};
    }
    return coordinate;
}

bool CoordinateClient::update(const std::string& node, const Coordinate& other,
                              base::Duration rtt) {
    const bool isValidCoordinate = other.vec.size() == m_coordinate.vec.size() && isFinite(other);
    const bool isValidRtt = rtt >= base::Duration{} && rtt <= kMaxRtt;
    if (!isValidCoordinate || !isValidRtt) {
        return false;
    }
    const double seconds = applyLatencyFilter(node, base::toSeconds(rtt));
    updateVivaldi(other, seconds);
    updateAdjustment(other, seconds);
    updateGravity();
    if (!isFinite(m_coordinate)) {
        m_coordinate = Coordinate{};
    }
    return true;
}

double CoordinateClient::applyLatencyFilter(const std::string& node, double rtt) {
    auto& samples = m_samples[node];
    samples.push_back(rtt);
    if (samples.size() > kLatencySamples) {
        samples.pop_front();
    }
    std::vector<double> sorted(samples.begin(), samples.end());
    std::sort(sorted.begin(), sorted.end());
    return sorted[sorted.size() / 2];
}

void CoordinateClient::updateVivaldi(const Coordinate& other, double rtt) {
    const double dist = base::toSeconds(distance(m_coordinate, other));
    rtt = std::max(rtt, kZero);
    const double wrongness = std::abs(dist - rtt) / rtt;
    const double total = std::max(m_coordinate.error + other.error, kZero);
    const double weight = m_coordinate.error / total;
    m_coordinate.error = std::min(kErrorMax, kErrorGain * weight * wrongness +
                                                 m_coordinate.error * (1.0 - kErrorGain * weight));
    applyForce(kForceGain * weight * (rtt - dist), other);
}

void CoordinateClient::updateAdjustment(const Coordinate& other, double rtt) {
    m_adjustments[m_adjustmentIndex] = rtt - rawDistance(m_coordinate, other);
    m_adjustmentIndex = (m_adjustmentIndex + 1) % m_adjustments.size();
    const double sum = std::accumulate(m_adjustments.begin(), m_adjustments.end(), 0.0);
    m_coordinate.adjustment = sum / (2.0 * static_cast<double>(m_adjustments.size()));
}

void CoordinateClient::updateGravity() {
    const Coordinate origin;
    const double dist = base::toSeconds(distance(origin, m_coordinate));
    applyForce(-std::pow(dist / kGravityRho, 2.0), origin);
}

void CoordinateClient::applyForce(double force, const Coordinate& from) {
    const double separation = euclideanDistance(m_coordinate, from);
    std::vector<double> unit(m_coordinate.vec.size());
    for (std::size_t i = 0; i < unit.size(); ++i) {
        unit[i] = separation > kZero ? (m_coordinate.vec[i] - from.vec[i]) / separation
                                     : m_random.nextDouble() - 0.5;
    }
    if (separation <= kZero) {
        const double length =
            std::sqrt(std::inner_product(unit.begin(), unit.end(), unit.begin(), 0.0));
        for (double& x : unit) {
            x = length > kZero ? x / length : 0.0;
        }
    }
    for (std::size_t i = 0; i < unit.size(); ++i) {
        m_coordinate.vec[i] += unit[i] * force;
    }
    if (separation > kZero) {
        m_coordinate.height =
            std::max(kHeightMin, (m_coordinate.height + from.height) * force / separation +
                                     m_coordinate.height);
    }
}

}  // namespace swimscope::app_protocols
