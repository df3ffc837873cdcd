#pragma once

#include <memory>
#include <vector>

#include <gtest/gtest.h>

#include "engine/diagnosis/analyzer.h"

/// Helpers that compare an analyzer with one that replays its inputs or has loaded its state.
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
    EXPECT_EQ(a.conflictingMembers(), b.conflictingMembers());
    for (std::size_t row = 0; row < a.members().size(); ++row) {
        EXPECT_EQ(a.tally(row), b.tally(row));
        for (std::size_t column = 0; column < a.observers().size(); ++column) {
            ASSERT_TRUE(a.cell(row, column) == b.cell(row, column)) << row << ", " << column;
        }
    }
}

inline void expectSameStatus(const diagnosis::ClusterStatus& a, const diagnosis::ClusterStatus& b) {
    EXPECT_EQ(a.at, b.at);
    EXPECT_EQ(a.connectionLostSince, b.connectionLostSince);
    EXPECT_EQ(a.isPaused, b.isPaused);
    EXPECT_EQ(a.counts, b.counts);
    EXPECT_EQ(a.partitions, b.partitions);
    EXPECT_EQ(a.findings, b.findings);
    EXPECT_EQ(a.pendingNodes, b.pendingNodes);
    EXPECT_EQ(a.successors, b.successors);
    EXPECT_EQ(a.probeRequests, b.probeRequests);
    EXPECT_EQ(a.pools, b.pools);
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

/// Returns a new analyzer that has loaded the state of `original`.
inline std::unique_ptr<diagnosis::Analyzer> restoreAnalyzer(const diagnosis::Analyzer& original) {
    auto restored = std::make_unique<diagnosis::Analyzer>();
    const base::Status loaded = restored->loadState(original.saveState());
    EXPECT_TRUE(loaded) << loaded.error();
    return restored;
}

}  // namespace swimscope::test
