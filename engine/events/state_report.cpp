#include "engine/events/state_report.h"

#include <algorithm>
#include <cmath>
#include <map>
#include <tuple>

#include "engine/apps/message_kind.h"
#include "engine/base/format.h"
#include "engine/diagnosis/formatting.h"
#include "engine/diagnosis/state/app_state_tracker.h"

namespace swimscope::events {

namespace {

using base::counted;
using base::phrase;
using NodeNames = std::vector<std::string>;

/// Maximum number of silences, of user events and of undecoded parts.
constexpr std::size_t kMaxStateRows = 10'000;
/// Maximum number of replicas that are named per silence.
constexpr std::size_t kMaxNamedReplicas = 64;

StateValue toStateTime(std::optional<base::WallTime> time) {
    return time && *time != base::WallTime() ? StateValue(*time) : StateValue();
}

StateTable describeRing(const diagnosis::RingStatus& ring) {
    StateTable table{"ringInstance",
                     base::verbatim(std::string(ring.name())),
                     phrase("Ring {0}: {1}", ring.key, ring.summary()),
                     {{"id", phrase("Instance")},
                      {"zone", phrase("Zone"), true},
                      {"state", phrase("State")},
                      {"readOnly", phrase("Read-only"), true},
                      {"address", phrase("Address")},
                      {"registeredAt", phrase("Registered")},
                      {"heartbeatAgeMs", phrase("Heartbeat age")},
                      {"tokens", phrase("Tokens")},
                      {"ownership", phrase("Ownership")},
                      {"outdatedOn", phrase("Outdated on"), true},
                      {"ring"},
                      {"node"},
                      {"heartbeat"}}};
    for (const diagnosis::RingRow& row : ring.rows) {
        const apps::RingInstance& entry = row.entry;
        table.rows.push_back(
            {entry.id,
             {{entry.id},
              {entry.zone},
              {row.state, !row.isHealthy},
              {entry.readOnly},
              {entry.address},
              {toStateTime(base::WallTime(std::chrono::seconds(entry.registered)))},
              {row.heartbeatAge},
              {std::uint64_t{entry.tokenCount}},
              {entry.ownership / 1e4},
              {row.outdatedCopies, !row.outdatedCopies.empty()},
              {ring.key},
              {row.node},
              {std::uint64_t{entry.heartbeat}}},
             {row.node}});
    }
    return table;
}

base::Phrase describeSilenceState(const apps::AlertmanagerSilence& silence, base::WallTime now) {
    if (silence.endsAt <= now) {
        return phrase("expired");
    }
    return silence.startsAt > now ? phrase("pending") : phrase("active");
}

/// Decodes one node's state at a time and merges it into the tables.
class StateReportBuilder {
public:
    explicit StateReportBuilder(const StateSources& sources) : m_sources(sources) {}

    StateReport build() {
        for (const poller::MemberViewRef& view : m_sources.views) {
            m_view = view;
            m_node = diagnosis::observerKey(*view);
            std::visit([this](const auto& state) { add(state); },
                       apps::decodeUserState(view->userState, m_sources.app));
        }
        for (const diagnosis::RingStatus& ring : m_sources.rings) {
            m_report.tables.push_back(describeRing(ring));
        }
        addSerfTables();
        addAlertmanagerTables();
        addGroupTable();
        addUndecodedTable();
        addNotes();
        return std::move(m_report);
    }

private:
    /// Nodes with an equal state of an unknown application.
    struct Group {
        StateRow row;
        diagnosis::StateVersion version;
    };
    struct Silence {
        apps::AlertmanagerSilence content;
        /// Indexes into `m_replicas`, sorted.
        std::vector<std::size_t> replicas;
    };
    /// The organization, the ID, the end time and the comment. An edit creates another row.
    using SilenceKey =
        std::tuple<std::string, std::string, std::optional<base::WallTime>, std::string>;

    void add(std::monostate) {
        const auto tracked = m_sources.versions.find(m_node);
        const auto version = tracked == m_sources.versions.end() ? diagnosis::identifyState(*m_view)
                                                                 : tracked->second;
        if (!version && m_view->omitted.size == 0) {
            (m_view->partial ? m_incompleteNodes : m_unstoredNodes).push_back(m_node);
            return;
        }
        // A state that cannot be compared has its own row.
        Group& group = m_groups[version ? std::to_string(version->digest) : "node " + m_node];
        if (group.row.nodes.empty() ||
            (version && std::tie(version->hasChanged, version->since) >
                            std::tie(group.version.hasChanged, group.version.since))) {
            group.version = version.value_or(diagnosis::StateVersion{m_view->omitted.size});
        }
        if (!version) {
            m_incompleteNodes.push_back(m_node);
        }
        StateRow& row = group.row;
        row.nodes.push_back(m_node);
        if (!m_view->userState.empty() || group.version.size == 0) {
            row.payload = {m_view, &m_view->userState};
        } else if (m_view->partial) {
            row.missingReason = phrase("The state exceeds the memory limit for polls.");
            row.fetchAddress = m_view->address.toString();
        } else {
            row.missingReason =
                phrase("The content was not stored. Only its size and checksum are known.");
        }
    }

    void add(const apps::RingState& state) { addUndecoded(state.undecoded); }

    void add(const apps::SerfPushPull& state) {
        m_clocks.push_back(
            {m_node,
             {{m_node}, {state.ltime}, {state.eventLTime}, {state.queryLTime}, {state.leftMembers}},
             {m_node}});
        for (const apps::SerfEventSlot& slot : apps::recentUserEvents(state)) {
            for (const apps::SerfSlotEvent& event : slot.events) {
                const std::string key =
                    std::to_string(slot.ltime) + ' ' + event.name + ' ' +
                    std::to_string(std::hash<std::string_view>()(base::asText(event.payload)));
                if (m_events.contains({slot.ltime, key}) || !hasRoom(m_events.size())) {
                    continue;
                }
                StateRow& row = m_events[{slot.ltime, key}];
                row = {key, {{event.name}, {slot.ltime}, {ByteCount{event.payload.size()}}}};
                const bool isFiller = m_view->omitted.isRedacted && !event.payload.empty() &&
                                      std::ranges::max(event.payload) == 0;
                if (isFiller || apps::containsKeys(event.payload)) {
                    row.missingReason = phrase("The payload was not stored.");
                } else {
                    row.payload = std::make_shared<const base::Bytes>(event.payload);
                }
            }
        }
    }

    void add(const apps::AlertmanagerState& state) {
        for (const apps::AlertmanagerSilence& silence : state.silences) {
            const SilenceKey key{silence.organization, silence.id, silence.endsAt, silence.comment};
            if (m_silences.contains(key) || hasRoom(m_silences.size())) {
                m_silences[key].content = silence;
                m_silences[key].replicas.push_back(m_replicas.size());
            }
            m_lacksAuthors = m_lacksAuthors || m_view->omitted.isRedacted;
        }
        for (const std::string& organization :
             state.organizations.empty() ? NodeNames{""} : state.organizations) {
            m_organizations[organization].push_back(m_replicas.size());
        }
        m_replicas.push_back({m_node,
                              {{m_node},
                               {m_view->address.toString()},
                               {std::uint64_t{state.silences.size()}},
                               {std::uint64_t{state.notifications.size()}},
                               {state.organizations},
                               {std::string(state.product)}},
                              {m_node}});
        addUndecoded(state.undecoded);
    }

    void addUndecoded(const std::vector<apps::UndecodedPart>& parts) {
        for (const apps::UndecodedPart& part : parts) {
            if (hasRoom(m_undecoded.size())) {
                m_undecoded[part.name] = std::max(m_undecoded[part.name], part.size);
            }
        }
    }

    bool hasRoom(std::size_t rows) {
        m_isTruncated = m_isTruncated || rows >= kMaxStateRows;
        return rows < kMaxStateRows;
    }

    void addSerfTables() {
        if (m_clocks.empty()) {
            return;
        }
        bool isEqual = true;
        for (const std::size_t column : {1u, 2u, 3u}) {
            const auto clock = [column](const StateRow& row) {
                return std::get<std::uint64_t>(row.cells[column].value);
            };
            const std::uint64_t newest = clock(*std::ranges::max_element(m_clocks, {}, clock));
            for (StateRow& row : m_clocks) {
                row.cells[column].isMarked = clock(row) < newest;
                isEqual = isEqual && clock(row) == newest;
            }
        }
        const base::Phrase summary =
            isEqual ? counted(m_clocks.size(), "Lamport clocks of {0} node",
                              "Lamport clocks: equal on {0} nodes")
                    : phrase("Lamport clocks: some nodes were behind at their last poll");
        m_report.tables.push_back({"serfClocks",
                                   phrase("Clocks"),
                                   summary,
                                   {{"node", phrase("Node")},
                                    {"memberClock", phrase("Member clock")},
                                    {"eventClock", phrase("Event clock")},
                                    {"queryClock", phrase("Query clock")},
                                    {"left", phrase("Marked as left"), true}},
                                   StateTable::Payloads::None,
                                   std::move(m_clocks)});
        StateTable table{
            "userEvent",
            phrase("User events"),
            counted(m_events.size(), "{0} recent user event", "{0} recent user events"),
            {{"name", phrase("Name")},
             {"lamport", phrase("Lamport time")},
             {"bytes", phrase("Size")}},
            StateTable::Payloads::Events};
        for (auto& entry : m_events) {
            table.rows.push_back(std::move(entry.second));
        }
        m_report.tables.push_back(std::move(table));
    }

    void addAlertmanagerTables() {
        if (m_replicas.empty()) {
            return;
        }
        StateTable table{"silence",
                         phrase("Silences"),
                         counted(m_silences.size(), "{0} silence", "{0} silences"),
                         {{"matchers", phrase("Matchers")},
                          {"state", phrase("State")},
                          {"createdBy", phrase("Author"), true},
                          {"endsAt", phrase("End time")},
                          {"missingOn", phrase("Missing on"), true},
                          {"organization", phrase("Organization"), true},
                          {"comment", phrase("Comment")},
                          {"shortId", phrase("ID")},
                          {"id"},
                          {"startsAt"}}};
        std::multimap<std::optional<base::WallTime>, const Silence*, std::greater<>> byEnd;
        for (const auto& entry : m_silences) {
            byEnd.emplace(entry.second.content.endsAt, &entry.second);
        }
        std::size_t incomplete = 0;
        for (const auto& [end, merged] : byEnd) {
            const apps::AlertmanagerSilence& silence = merged->content;
            NodeNames missing;
            for (const std::size_t replica : m_organizations[silence.organization]) {
                if (missing.size() < kMaxNamedReplicas &&
                    !std::ranges::binary_search(merged->replicas, replica)) {
                    missing.push_back(m_replicas[replica].key);
                }
            }
            incomplete += missing.empty() ? 0 : 1;
            table.rows.push_back({silence.id + m_replicas[merged->replicas.front()].key,
                                  {{apps::formatMatchers(silence)},
                                   {describeSilenceState(silence, m_sources.wallTime)},
                                   {silence.createdBy},
                                   {toStateTime(end)},
                                   {missing, !missing.empty()},
                                   {silence.organization},
                                   {silence.comment},
                                   {silence.id.substr(0, 8)},
                                   {silence.id},
                                   {toStateTime(silence.startsAt)}},
                                  missing});
        }
        if (m_replicas.size() > 1 && !table.rows.empty()) {
            table.summary = phrase("Silences on all replicas: {0} of {1}",
                                   table.rows.size() - incomplete, table.rows.size());
        }
        m_report.tables.push_back(std::move(table));
        const base::Phrase summary = counted(m_replicas.size(), "{0} replica", "{0} replicas");
        m_report.tables.push_back({"replica",
                                   phrase("Replicas"),
                                   summary,
                                   {{"node", phrase("Node")},
                                    {"address", phrase("Address")},
                                    {"silences", phrase("Silences")},
                                    {"notifications", phrase("Notifications")},
                                    {"organizations", phrase("Organizations"), true},
                                    {"product"}},
                                   StateTable::Payloads::None,
                                   std::move(m_replicas)});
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
            StateValue changedAt;
            if (group.version.hasChanged) {
                changedAt = m_sources.wallTime - (m_sources.now - group.version.since);
            }
            group.row.key = key;
            group.row.cells = {{group.row.nodes}, {ByteCount{group.version.size}}, {changedAt}};
            nodes += group.row.nodes.size();
            table.rows.push_back(std::move(group.row));
        }
        std::ranges::sort(table.rows, [](const StateRow& a, const StateRow& b) {
            return a.nodes.size() == b.nodes.size() ? a.nodes < b.nodes
                                                    : a.nodes.size() > b.nodes.size();
        });
        table.summary =
            m_groups.size() == 1
                ? counted(nodes, "Application state of {0} node",
                          "Application state: equal on all {0} nodes")
                : phrase("Application state: {0} versions on {1} nodes", m_groups.size(), nodes);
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
        if (!m_unstoredNodes.empty() && m_sources.rings.empty()) {
            notes.push_back(phrase(
                "The state of {0} was not stored for this time. It appears after the next poll.",
                base::formatList(m_unstoredNodes)));
        }
        if (!m_incompleteNodes.empty()) {
            notes.push_back(phrase("The state of {0} is incomplete and was not compared.",
                                   base::formatList(m_incompleteNodes)));
        }
        if (m_sources.views.size() > 1 && !m_report.tables.empty() &&
            m_sources.now != base::Instant()) {
            const auto oldest =
                std::ranges::min(m_sources.views, {}, &poller::MemberView::receivedAt);
            notes.push_back(
                phrase("Nodes are polled in turn, so a recent update can appear as a difference. "
                       "The oldest copy is {0} old.",
                       formatStateValue(m_sources.now - oldest->receivedAt)));
        }
        if (m_lacksAuthors) {
            notes.push_back(phrase("Authors and the ends of long comments were not stored."));
        }
        if (m_isTruncated) {
            notes.push_back(phrase("A table lists at most {0} rows.", kMaxStateRows));
        }
    }

    const StateSources& m_sources;
    StateReport m_report;
    /// The view that add() reads, and its observer.
    poller::MemberViewRef m_view;
    std::string m_node;
    std::map<std::string, Group> m_groups;
    std::vector<StateRow> m_clocks;
    /// By Lamport time and row key, newest first.
    std::map<std::pair<std::uint64_t, std::string>, StateRow, std::greater<>> m_events;
    std::vector<StateRow> m_replicas;
    /// The replicas of each Grafana organization. Only these share its silences.
    std::map<std::string, std::vector<std::size_t>> m_organizations;
    std::map<SilenceKey, Silence> m_silences;
    std::map<std::string, std::size_t> m_undecoded;
    NodeNames m_unstoredNodes;
    NodeNames m_incompleteNodes;
    bool m_lacksAuthors = false;
    bool m_isTruncated = false;
};

struct StateValueFormatter {
    base::Phrase operator()(std::monostate) const { return {}; }
    base::Phrase operator()(const std::string& text) const {
        return text.empty() ? base::Phrase() : base::verbatim(text);
    }
    base::Phrase operator()(const base::Phrase& text) const { return text; }
    base::Phrase operator()(bool flag) const { return flag ? phrase("yes") : base::Phrase(); }
    base::Phrase operator()(std::uint64_t number) const {
        return base::verbatim(std::to_string(number));
    }
    base::Phrase operator()(double percent) const {
        const long tenths = std::lround(percent * 10);
        return base::verbatim(std::to_string(tenths / 10) + '.' + std::to_string(tenths % 10) +
                              '%');
    }
    base::Phrase operator()(ByteCount size) const {
        return base::formatSize(size.bytes, base::SizeStyle::Exact);
    }
    base::Phrase operator()(base::WallTime time) const {
        return base::verbatim(base::formatTime(time, base::TimeStyle::Utc));
    }
    /// Heartbeats have a resolution of one second.
    base::Phrase operator()(base::Duration age) const {
        return age < std::chrono::minutes(1)
                   ? base::formatDuration(std::chrono::floor<std::chrono::seconds>(age),
                                          base::DurationStyle::Seconds, 0)
                   : base::formatDuration(age);
    }
    base::Phrase operator()(const NodeNames& names) const { return base::formatList(names, 10); }
};

}  // namespace

bool StateTable::isDisplayed(std::size_t column) const {
    const auto hasValue = [column](const StateRow& row) {
        return !formatStateValue(row.cells[column].value).empty();
    };
    return !columns[column].title.empty() &&
           (!columns[column].isOptional || std::ranges::any_of(rows, hasValue));
}

StateReport describeState(const StateSources& sources) {
    return StateReportBuilder(sources).build();
}

base::Phrase formatStateValue(const StateValue& value) {
    return std::visit(StateValueFormatter(), value);
}

}  // namespace swimscope::events
