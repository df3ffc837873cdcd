#pragma once

#include <cmath>
#include <memory>
#include <vector>

#include <gtest/gtest.h>

#include "engine/monitor/diagnosis/analyzer.h"
#include "tests/support/random_values.h"

/// Helpers that compare a status with a recomputed or a recorded one.
namespace swimscope::test {

/// Returns a copy that shares no object with `input`, like an input that was read from a file.
inline diagnosis::Input copyDeeply(diagnosis::Input input) {
    if (auto* fetched = std::get_if<poller::FetchSucceeded>(&input); fetched && fetched->view) {
        auto view = std::make_shared<poller::MemberView>(*fetched->view);
        for (poller::ViewRow& row : view->rows.edit()) {
            const base::Endpoint address{*base::IpAddress::fromBytes(row.identity->ipBytes()),
                                         row.identity->port()};
            row.identity = wire::Identity::create(row.name(), address, row.identity->meta(),
                                                  row.identity->versionBytes());
        }
        fetched->view = std::move(view);
    }
    return input;
}

inline void expectSameMatrix(const diagnosis::ViewMatrix& a, const diagnosis::ViewMatrix& b) {
    ASSERT_EQ(a.observers(), b.observers());
    ASSERT_EQ(a.members().size(), b.members().size());
    for (std::size_t column = 0; column < a.observers().size(); ++column) {
        EXPECT_EQ(a.isResponding(column), b.isResponding(column)) << column;
        EXPECT_EQ(a.view(column)->receivedAt, b.view(column)->receivedAt) << column;
    }
    EXPECT_EQ(a.conflictingMembers(), b.conflictingMembers());
    for (std::size_t row = 0; row < a.members().size(); ++row) {
        EXPECT_EQ(a.tally(row), b.tally(row));
        for (std::size_t column = 0; column < a.observers().size(); ++column) {
            ASSERT_TRUE(a.cell(row, column) == b.cell(row, column)) << row << ", " << column;
        }
    }
}

inline void expectSameStatus(const diagnosis::ClusterStatus& a, const diagnosis::ClusterStatus& b) {
    static_assert(countFields<diagnosis::ClusterStatus>() == 26,
                  "Compare the new field here, and add it to pb::StatusDelta");
    EXPECT_EQ(a.at, b.at);
    EXPECT_EQ(a.connectionLostSince, b.connectionLostSince);
    EXPECT_EQ(a.isPaused, b.isPaused);
    EXPECT_EQ(a.counts, b.counts);
    EXPECT_EQ(a.partitions, b.partitions);
    EXPECT_EQ(a.findings, b.findings);
    EXPECT_EQ(a.resolvedFindings, b.resolvedFindings);
    EXPECT_EQ(a.pendingNodes, b.pendingNodes);
    EXPECT_EQ(a.successors, b.successors);
    EXPECT_EQ(a.probeRequests, b.probeRequests);
    EXPECT_EQ(a.pools, b.pools);
    EXPECT_EQ(a.podNames, b.podNames);
    EXPECT_EQ(dumpFields(a.mergedState), dumpFields(b.mergedState));
    EXPECT_EQ(a.productId, b.productId);
    EXPECT_TRUE(a.stateVersions == b.stateVersions);
    EXPECT_EQ(a.isForwarded, b.isForwarded);
    EXPECT_EQ(a.isUdpWithheld, b.isUdpWithheld);
    EXPECT_EQ(a.enginePod, b.enginePod);
    EXPECT_EQ(a.isEnginePodIsolated, b.isEnginePodIsolated);
    EXPECT_EQ(a.checks, b.checks);
    EXPECT_EQ(a.skippedNodeCount, b.skippedNodeCount);
    EXPECT_EQ(a.failedPollCount, b.failedPollCount);
    EXPECT_EQ(a.headline, b.headline);
    EXPECT_EQ(a.undecidedUntil, b.undecidedUntil);
    expectSameMatrix(a.matrix, b.matrix);
    ASSERT_EQ(a.members.size(), b.members.size());
    for (std::size_t row = 0; row < a.members.size(); ++row) {
        EXPECT_TRUE(*a.members[row].identity() == *b.members[row].identity()) << row;
        EXPECT_TRUE(*a.members[row].evaluation() == *b.members[row].evaluation()) << row;
    }
}

/// Returns `status` with the values rounded as in a recording.
inline diagnosis::ClusterStatus roundAsRecorded(diagnosis::ClusterStatus status) {
    for (std::size_t row = 0; row < status.members.size(); ++row) {
        diagnosis::NodeEvaluation evaluation = *status.members[row].evaluation();
        if (evaluation.lastResponse) {
            using Tenths = std::chrono::duration<std::int64_t, std::deci>;
            evaluation.lastResponse = std::chrono::floor<Tenths>(*evaluation.lastResponse);
        }
        if (evaluation.lossRate) {
            evaluation.lossRate = std::round(*evaluation.lossRate * 1000) / 1000;
        }
        status.members.edit(row) = {status.members[row].identity(), std::move(evaluation)};
    }
    return status;
}

}  // namespace swimscope::test
