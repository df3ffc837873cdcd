#include "engine/diagnosis/rules/likelihood.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <cstdint>
#include <initializer_list>

namespace swimscope::diagnosis {

namespace {

using enum SymptomKind;

struct LearnedCounts {
    std::string_view causeName;
    /// For each symptom, how many of the kTrainingRuns simulated incidents showed it.
    std::array<std::uint32_t, kSymptomKindCount> occurrences;
};
const std::initializer_list<LearnedCounts> kLearned = {
#include "engine/diagnosis/learned_likelihood.inc"
};

/// A symptom seen in at most this many training runs is treated as noise.
constexpr std::uint32_t kNoiseThreshold = 2;

struct CauseModel {
    std::uint32_t symptomMask = 0;
    double priorCost = 1;
    const LearnedCounts* learned = nullptr;
};

struct Prior {
    CauseCode cause;
    double priorCost;
    std::initializer_list<SymptomKind> symptoms;
};

/// Hand-written priors. Each entry gives the cost of a cause, which is higher for rarer causes, and
/// the symptoms that the cause produces in real clusters. These symptoms supplement those learned
/// from simulation, because the simulator may not reproduce all of them. A cause without listed
/// symptoms is detected from direct evidence instead.
const Prior kPriors[] = {
    {CauseCode::Dead,
     1.0,
     {ReportedDead, ReportedSuspect, Missing, Reaped, FetchFailed, NoAck, LinkDown}},
    {CauseCode::Restarting,
     0.9,
     {ReportedDead, ReportedSuspect, Missing, Reaped, FetchFailed, NoAck, LinkDown, Restarted,
      Renamed}},
    {CauseCode::Partition,
     1.2,
     {ReportedDead, ReportedSuspect, Missing, Reaped, FetchFailed, NoAck, LinkDown,
      RepeatedRefutes}},
    {CauseCode::Isolated,
     1.1,
     {ReportedDead, ReportedSuspect, Missing, Reaped, FetchFailed, NoAck, LinkDown,
      RepeatedRefutes}},
    {CauseCode::ConnectionLost, 1.0, {ReportedDead, ReportedSuspect, FetchFailed, NoAck, PingLoss}},
    {CauseCode::LocalFirewall, 0.5, {ReportedDead, ReportedSuspect, FetchFailed, NoAck, PingLoss}},
    {CauseCode::FalseSuspicions,
     1.2,
     {ReportedDead, ReportedSuspect, Missing, LinkDown, RepeatedRefutes}},
    {CauseCode::PacketLoss,
     1.2,
     {ReportedDead, ReportedSuspect, FetchFailed, PingLoss, NoAck, LinkDown, RepeatedRefutes}},
    {CauseCode::LinkBroken, 1.3, {ReportedDead, ReportedSuspect, LinkDown, RepeatedRefutes}},
    {CauseCode::LinkOneWay, 1.3, {ReportedDead, ReportedSuspect, LinkDown, RepeatedRefutes}},
    {CauseCode::UdpBlocked,
     1.1,
     {ReportedSuspect, ReportedDead, NoAck, PingLoss, LinkDown, RepeatedRefutes}},
    {CauseCode::TcpBlocked, 1.1, {FetchFailed, Missing}},
    {CauseCode::Hung,
     1.0,
     {ReportedDead, ReportedSuspect, Missing, Reaped, FetchFailed, NoAck, LinkDown}},
    {CauseCode::FdExhaustion, 1.0, {FetchFailed, ReportedSuspect}},
    {CauseCode::GossipStalled,
     1.0,
     {ReportedDead, ReportedSuspect, Missing, Reaped, FetchFailed, NoAck, LinkDown}},
    {CauseCode::Flapping,
     1.1,
     {ReportedDead, ReportedSuspect, Missing, NoAck, PingLoss, LinkDown, RepeatedRefutes}},
    {CauseCode::CrashLoop,
     1.0,
     {ReportedDead, ReportedSuspect, Missing, Reaped, FetchFailed, NoAck, LinkDown, Restarted,
      Renamed}},
    {CauseCode::DuplicateAddress,
     1.0,
     {ReportedDead, ReportedSuspect, Missing, Reaped, FetchFailed, NoAck, LinkDown, Renamed,
      RepeatedRefutes}},
    {CauseCode::LoadBalancer, 1.0, {FetchFailed, NoAck, Renamed}},
    {CauseCode::SwappedAddresses,
     1.0,
     {ReportedDead, ReportedSuspect, Missing, FetchFailed, NoAck, LinkDown, Renamed,
      RepeatedRefutes}},
    {CauseCode::BehindNat,
     1.0,
     {ReportedDead, ReportedSuspect, Missing, FetchFailed, NoAck, LinkDown, RepeatedRefutes}},
    {CauseCode::BadAdvertiseAddress,
     1.0,
     {ReportedDead, ReportedSuspect, Missing, FetchFailed, NoAck, LinkDown, RepeatedRefutes}},
    {CauseCode::DuplicateName,
     1.0,
     {ReportedDead, ReportedSuspect, Missing, FetchFailed, NoAck, Renamed, RepeatedRefutes}},
    {CauseCode::StaleMember,
     1.0,
     {ReportedDead, ReportedSuspect, Missing, Reaped, FetchFailed, NoAck, LinkDown}},
    {CauseCode::LeftButRunning, 1.0, {ReportedDead, Missing, Reaped}},
    {CauseCode::StaleIncarnation, 1.0, {ReportedDead, ReportedSuspect, Missing}},
    {CauseCode::KeyMismatch, 1.0, {ReportedDead, ReportedSuspect, FetchFailed, NoAck, LinkDown}},
    {CauseCode::VersionDiffers, 1.0, {Missing}},
    {CauseCode::NoKey, 1.0, {FetchFailed, NoAck}},
    {CauseCode::WrongKey, 1.0, {FetchFailed, NoAck}},
    {CauseCode::NotEncrypted, 1.0, {FetchFailed, NoAck}},
    {CauseCode::Unreachable, 3.0, {FetchFailed, NoAck}},
    {CauseCode::Suspected, 3.0, {ReportedDead, ReportedSuspect, Missing, PingLoss, LinkDown}},
};

std::array<CauseModel, kCauseCodeCount> buildCauseModels() {
    std::array<CauseModel, kCauseCodeCount> all{};
    for (const Prior& prior : kPriors) {
        CauseModel& entry = all[static_cast<std::size_t>(prior.cause)];
        entry.priorCost = prior.priorCost;
        for (const SymptomKind kind : prior.symptoms) {
            entry.symptomMask |= 1u << static_cast<std::uint32_t>(kind);
        }
    }
    for (const LearnedCounts& learned : kLearned) {
        CauseModel& entry =
            all[static_cast<std::size_t>(parseCauseCode(learned.causeName).value())];
        entry.learned = &learned;
        for (std::size_t kind = 0; kind < kSymptomKindCount; ++kind) {
            entry.symptomMask |= (learned.occurrences[kind] > kNoiseThreshold ? 1u : 0u) << kind;
        }
    }
    return all;
}

const CauseModel& findCauseModel(CauseCode cause) {
    static const std::array<CauseModel, kCauseCodeCount> kEntries = buildCauseModels();
    return kEntries[static_cast<std::size_t>(cause)];
}

}  // namespace

std::optional<double> likelihood(CauseCode cause, SymptomKind symptom) {
    const LearnedCounts* learned = findCauseModel(cause).learned;
    if (learned == nullptr) {
        return std::nullopt;
    }
    return learned->occurrences[static_cast<std::size_t>(symptom)] / double(kTrainingRuns);
}

double symptomCost(CauseCode cause, SymptomKind symptom) {
    // The diagnosis prefers the explanation with the lowest cost, and a symptom costs more the
    // rarer it is for a cause. A symptom seen in at least half of the cause's simulated incidents
    // costs nothing, because the counts are too imprecise to rank common symptoms.
    constexpr double kCommonShare = 0.5;
    // A symptom that was never observed still gets a nonzero probability.
    constexpr double kMinShare = 1.0 / (kTrainingRuns + 1);
    // Causes are ranked by a base cost for their rarity plus a cost per symptom. This weight keeps
    // a symptom's cost below the difference between two base costs, so symptoms only break ties
    // between equally common causes.
    constexpr double kWeight = 0.03;
    const double share = std::max(likelihood(cause, symptom).value_or(1), kMinShare);
    return share >= kCommonShare ? 0 : kWeight * std::log(kCommonShare / share);
}

bool canCauseSymptom(CauseCode cause, SymptomKind symptom) {
    return (findCauseModel(cause).symptomMask >> static_cast<std::uint32_t>(symptom) & 1u) != 0;
}

double priorCost(CauseCode cause) {
    return findCauseModel(cause).priorCost;
}

}  // namespace swimscope::diagnosis
