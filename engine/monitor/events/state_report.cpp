#include "engine/monitor/events/state_report.h"

#include <algorithm>
#include <cmath>
#include <map>
#include <set>
#include <tuple>

#include "engine/common/base/format.h"
#include "engine/monitor/diagnosis/product/product_list.h"
#include "engine/monitor/diagnosis/state/app_state_tracker.h"
#include "engine/monitor/diagnosis/status/formatting.h"
#include "engine/payload/comparison.h"
#include "engine/payload/limits.h"

namespace swimscope::events {

namespace {

using base::counted;
using base::phrase;
using diagnosis::ByteCount;
using diagnosis::StateReport;
using diagnosis::StateRow;
using diagnosis::StateTable;

/// Adds the tables of the products, and compares the states that no product has decoded.
class StateReportBuilder {
public:
    explicit StateReportBuilder(const StateSources& sources) : m_sources(sources) {}

    StateReport build() {
        for (const poller::MemberViewRef& view : m_sources.views) {
            if (view->state) {
                addUndecoded(view->state->undecoded);
            } else {
                addOpaqueState(view);
            }
        }
        for (const diagnosis::Product* application :
             diagnosis::knownProducts().listApplications()) {
            addProductTables(*application);
        }
        addGroupTable();
        addUndecodedTable();
        addNotes();
        return std::move(m_report);
    }

private:
    /// Nodes with an equal state of an unknown application.
    struct Group {
        /// Equal states can differ in their encoding.
        std::set<std::uint64_t> sizes;
        StateRow row;
        diagnosis::StateVersion version;
    };

    void addProductTables(const diagnosis::Product& application) {
        const auto belongs = [&application](const poller::DecodedStateRef& state) {
            return state && diagnosis::knownProducts().findProduct(state).traits().application ==
                                application.traits().id;
        };
        diagnosis::StateCopies copies{.views = {}, .wallTime = m_sources.wallTime};
        for (const poller::MemberViewRef& view : m_sources.views) {
            if (belongs(view->state)) {
                copies.views.push_back(view);
            }
        }
        if (belongs(m_sources.merged)) {
            copies.merged = m_sources.merged;
        }
        if (copies.merged || !copies.views.empty()) {
            application.describeState(copies, m_report);
        }
    }

    void addOpaqueState(const poller::MemberViewRef& view) {
        const diagnosis::ObserverKey observer(*view);
        const std::string& node = observer.text();
        const auto tracked = m_sources.versions.find(observer);
        const auto version =
            tracked == m_sources.versions.end() ? diagnosis::identifyState(*view) : tracked->second;
        if (!version && view->omitted.size == 0) {
            (view->partial ? m_incompleteNodes : m_unstoredNodes).push_back(node);
            return;
        }
        // A state that cannot be compared has its own row.
        Group& group = m_groups[version ? std::to_string(version->digest) : "node " + node];
        if (group.row.nodes.empty() ||
            (version && std::tie(version->hasChanged, version->since) >
                            std::tie(group.version.hasChanged, group.version.since))) {
            group.version = version.value_or(diagnosis::StateVersion{view->omitted.size});
        }
        if (!version) {
            m_incompleteNodes.push_back(node);
        }
        group.sizes.insert(version ? version->size : view->omitted.size);
        StateRow& row = group.row;
        row.nodes.push_back(node);
        if (!view->userState.empty() || group.version.size == 0) {
            row.payload = {view, &view->userState};
        } else if (view->partial) {
            row.missingReason = phrase("The state exceeds the memory limit for polls.");
            row.fetchAddress = view->address.toString();
        } else {
            row.missingReason =
                phrase("The content was not stored. Only its size and checksum are known.");
        }
    }

    void addUndecoded(const std::vector<poller::UndecodedPart>& parts) {
        for (const poller::UndecodedPart& part : parts) {
            if (m_undecoded.size() < diagnosis::kMaxStateRows) {
                m_undecoded[part.name] = std::max(m_undecoded[part.name], part.size);
            } else {
                m_report.addNote(
                    phrase("A table lists at most {0} rows.", diagnosis::kMaxStateRows));
            }
        }
    }

    static bool differOnlyInOrder(const std::vector<StateRow>& rows) {
        std::set<std::uint32_t> digests;
        for (const StateRow& row : rows) {
            if (!row.payload) {
                return false;
            }
            digests.insert(payload::digestIgnoringOrder(*row.payload));
            if (digests.size() > 1) {
                return false;
            }
        }
        return true;
    }

    void addGroupTable() {
        if (std::ranges::all_of(m_groups,
                                [](const auto& entry) { return entry.second.version.size == 0; })) {
            return;
        }
        StateTable table{"stateGroup",
                         phrase("Application state"),
                         {},
                         {{"nodes", phrase("Nodes")},
                          {"bytes", phrase("Size")},
                          {"changedAt", phrase("Last change"), m_sources.versions.empty()}},
                         StateTable::Payloads::States};
        std::size_t nodes = 0;
        for (auto& [key, group] : m_groups) {
            diagnosis::StateValue changedAt;
            if (group.version.hasChanged) {
                changedAt = m_sources.wallTime - (m_sources.now - group.version.since);
            }
            diagnosis::StateValue size;
            if (group.sizes.size() == 1) {
                size = ByteCount{group.version.size};
            }
            group.row.key = key;
            group.row.cells = {{group.row.nodes}, {size}, {changedAt}};
            nodes += group.row.nodes.size();
            table.rows.push_back(std::move(group.row));
        }
        std::ranges::sort(table.rows, [](const StateRow& a, const StateRow& b) {
            return a.nodes.size() == b.nodes.size() ? a.nodes < b.nodes
                                                    : a.nodes.size() > b.nodes.size();
        });
        if (m_groups.size() > 1 && differOnlyInOrder(table.rows)) {
            table.summary = phrase(
                "Application state: {0} versions on {1} nodes, which differ only in the order of "
                "lists",
                m_groups.size(), nodes);
        } else if (m_groups.size() > 1) {
            table.summary =
                phrase("Application state: {0} versions on {1} nodes", m_groups.size(), nodes);
        } else if (diagnosis::haveDifferentStateBytes(m_sources.views)) {
            table.summary = phrase(
                "Application state: equal on {0} nodes (the same entries in another order or "
                "encoding)",
                nodes);
        } else {
            table.summary = counted(nodes, "Application state of {0} node",
                                    "Application state: equal on all {0} nodes");
        }
        m_report.tables.push_back(std::move(table));
    }

    void addUndecodedTable() {
        StateTable table{"undecodedPart",
                         phrase("Not decoded"),
                         phrase("Parts of the state that Swimscope cannot decode"),
                         {{"name", phrase("Name")}, {"bytes", phrase("Size")}}};
        for (const auto& [name, size] : m_undecoded) {
            table.rows.push_back({name, {{name}, {ByteCount{size}}}});
        }
        if (!table.rows.empty()) {
            m_report.tables.push_back(std::move(table));
        }
    }

    void addNotes() {
        std::vector<base::Phrase>& notes = m_report.notes;
        if (!m_unstoredNodes.empty() && !m_sources.merged) {
            notes.push_back(phrase(
                "The state of {0} was not stored for this time. It appears after the next poll.",
                base::formatList(m_unstoredNodes)));
        }
        if (!m_incompleteNodes.empty()) {
            notes.push_back(phrase("The state of {0} is incomplete and was not compared.",
                                   base::formatList(m_incompleteNodes)));
        }
        const auto isTooLarge = [](const auto& entry) {
            return entry.second.version.size > payload::kMaxDecodedBytes;
        };
        if (std::ranges::count_if(m_groups, isTooLarge) > 1) {
            notes.push_back(
                phrase("States above 1 MiB are compared as bytes, so the same entries "
                       "in another order appear as different versions."));
        }
        if (m_sources.views.size() > 1 && !m_report.tables.empty() &&
            m_sources.now != base::Instant()) {
            const auto oldest =
                std::ranges::min(m_sources.views, {}, &poller::MemberView::receivedAt);
            notes.push_back(
                phrase("Nodes are polled in turn, so a recent update can appear as a difference. "
                       "The oldest copy is {0} old.",
                       diagnosis::formatStateValue(m_sources.now - oldest->receivedAt)));
        }
    }

    const StateSources& m_sources;
    StateReport m_report;
    std::map<std::string, Group> m_groups;
    std::map<std::string, std::size_t> m_undecoded;
    std::vector<std::string> m_unstoredNodes;
    std::vector<std::string> m_incompleteNodes;
};

}  // namespace

StateReport describeState(const StateSources& sources) {
    return StateReportBuilder(sources).build();
}

}  // namespace swimscope::events
