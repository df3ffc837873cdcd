#include "gui/models/connectivity/heat_scale.h"

#include <algorithm>
#include <cmath>

namespace swimscope::gui {

namespace {

constexpr int kHeatSteps = 5;
/// Limits for the heat map's color scale: the smallest round-trip time threshold, and the smallest
/// ratio between adjacent thresholds. Finer color steps would show only measurement noise.
constexpr double kMinThresholdMs = 1;
constexpr double kMinThresholdRatio = 1.25;
/// Histogram buckets are 1% wide, so percentiles can be updated without sorting all results. Times
/// up to one microsecond share a bucket.
constexpr double kBucketRatio = 1.01;
constexpr double kMinBucketMs = 0.001;

int rttToBucket(double rttMs) {
    return static_cast<int>(std::lround(std::log(std::max(rttMs, kMinBucketMs) / kMinBucketMs) /
                                        std::log(kBucketRatio)));
}

double bucketToRtt(int bucket) {
    return kMinBucketMs * std::pow(kBucketRatio, bucket);
}

}  // namespace

void HeatScale::add(double rttMs) {
    ++m_histogram[rttToBucket(rttMs)];
}

void HeatScale::remove(double rttMs) {
    const auto bucket = m_histogram.find(rttToBucket(rttMs));
    if (--bucket->second == 0) {
        m_histogram.erase(bucket);
    }
}

void HeatScale::updateThresholds() {
    std::size_t measured = 0;
    for (const auto& bucket : m_histogram) {
        measured += bucket.second;
    }
    m_thresholds.clear();
    std::size_t passed = 0;
    double minimum = m_histogram.empty()
                         ? 0
                         : std::max(kMinThresholdMs,
                                    kMinThresholdRatio * bucketToRtt(m_histogram.begin()->first));
    for (const auto& [bucket, count] : m_histogram) {
        passed += count;
        while (m_thresholds.size() < kHeatSteps &&
               passed > (measured - 1) * (m_thresholds.size() + 1) / (kHeatSteps + 1)) {
            m_thresholds.push_back(std::max(minimum, bucketToRtt(bucket)));
            minimum = kMinThresholdRatio * m_thresholds.back();
        }
    }
}

int HeatScale::level(double rttMs) const {
    return static_cast<int>(std::upper_bound(m_thresholds.begin(), m_thresholds.end(), rttMs) -
                            m_thresholds.begin());
}

}  // namespace swimscope::gui
