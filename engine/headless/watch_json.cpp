#include "engine/headless/watch_json.h"

#include <algorithm>
#include <optional>

#include "engine/diagnosis/ring_places.h"
#include "engine/dialect/dialect.h"
#include "engine/dialect/peek_state.h"
#include "engine/headless/json_line.h"
#include "engine/headless/wall_time.h"

namespace swimscope::headless {

namespace {

using Wall = std::chrono::system_clock::time_point;

JsonLine line(const char* event, Wall wall) {
    JsonLine line;
    line.add("event", event).add("at", isoTime(wall));
    return line;
}

JsonLine& addTime(JsonLine& line, std::string_view key, std::optional<base::Duration> time) {
    return time ? line.add(key, base::toMilliseconds(*time)) : line.addNull(key);
}

std::string memberJson(const watch::View& view, const watch::Row& row, const dialect::Tags& ring,
                       base::Duration age, Wall wall) {
    JsonLine json = line("member", wall);
    json.add("observer", view.observer)
        .add("node", row.name())
        .add("address", row.identity->address().toString())
        .add("state", watch::beliefName(row.belief))
        .add("incarnation", row.incarnation)
        .addBytes(dialect::shownMeta(row.identity->meta()), "meta", "metaHex")
        .add("tags", dialect::readTags(row.identity->meta()))
        .add("ageMs", base::toMilliseconds(age));
    if (!ring.empty()) {
        json.add("ring", ring);
    }
    return json.finish();
}

/// One line for the state, and one for each thing that it holds.
struct StateJson {
    const watch::View& view;
    Wall wall;

    std::string operator()(const std::monostate&) const {
        return view.userState.empty() ? ""
                                      : line("state", wall)
                                            .add("observer", view.observer)
                                            .add("dialect", "")
                                            .add("bytes", std::uint64_t{view.userState.size()})
                                            .finish();
    }
    std::string operator()(const dialect::RingState& state) const {
        std::string lines =
            line("state", wall).add("observer", view.observer).add("dialect", "dskit").finish();
        for (const dialect::RingState::Ring& ring : state.rings) {
            for (const proto::RingInstance& instance : ring.instances) {
                lines += line("ringInstance", wall)
                             .add("observer", view.observer)
                             .add("ring", ring.key)
                             .add("id", instance.id)
                             .add("address", instance.address)
                             .add("state", instance.state)
                             .add("zone", instance.zone)
                             .add("readOnly", instance.readOnly)
                             .finish();
            }
        }
        return lines + unreadJson(state.unread);
    }
    std::string operator()(const dialect::SerfPushPull& state) const {
        std::string lines = line("state", wall)
                                .add("observer", view.observer)
                                .add("dialect", "serf")
                                .add("memberClock", state.ltime)
                                .add("eventClock", state.eventLTime)
                                .add("queryClock", state.queryLTime)
                                .add("left", state.leftMembers)
                                .finish();
        for (const dialect::SerfEventSlot& slot : dialect::recentEvents(state)) {
            for (const dialect::SerfSlotEvent& event : slot.events) {
                lines += line("userEvent", wall)
                             .add("observer", view.observer)
                             .add("name", event.name)
                             .add("lamport", slot.ltime)
                             .addBytes(event.payload)
                             .finish();
            }
        }
        return lines;
    }
    std::string operator()(const dialect::AlertmanagerState& state) const {
        std::string lines = line("state", wall)
                                .add("observer", view.observer)
                                .add("dialect", "alertmanager")
                                .add("product", state.product)
                                .add("organisations", state.organisations)
                                .add("silences", std::uint64_t{state.silences.size()})
                                .add("notifications", std::uint64_t{state.notifications.size()})
                                .finish();
        for (const proto::AlertmanagerSilence& silence : state.silences) {
            lines += silenceJson(silence);
        }
        return lines + unreadJson(state.unread);
    }

    std::string unreadJson(const std::vector<dialect::UnreadPart>& parts) const {
        std::string lines;
        for (const dialect::UnreadPart& part : parts) {
            lines += line("unreadPart", wall)
                         .add("observer", view.observer)
                         .add("name", part.name)
                         .add("bytes", std::uint64_t{part.size})
                         .finish();
        }
        return lines;
    }

    std::string silenceJson(const proto::AlertmanagerSilence& silence) const {
        std::vector<std::string> matchers;
        for (const proto::AlertmanagerMatcher& m : silence.matchers) {
            matchers.push_back(m.name + m.relation + m.pattern);
        }
        JsonLine json = line("silence", wall);
        json.add("observer", view.observer)
            .add("id", silence.id)
            .add("matchers", matchers)
            .add("createdBy", silence.createdBy)
            .add("comment", silence.comment);
        if (!silence.organisation.empty()) {
            json.add("organisation", silence.organisation);
        }
        if (silence.startsAt) {
            json.add("startsAt", isoTime(*silence.startsAt));
        }
        if (silence.endsAt) {
            json.add("endsAt", isoTime(*silence.endsAt));
        }
        return json.finish();
    }
};

const char* gossipName(watch::GossipKind kind) {
    switch (kind) {
        case watch::GossipKind::Alive:
            return "alive";
        case watch::GossipKind::Suspect:
            return "suspect";
        case watch::GossipKind::Dead:
            return "dead";
        case watch::GossipKind::User:
            return "user";
    }
    return "user";
}

/// The words that scripts know from before the causes had their codes, and a cause's own otherwise.
std::string_view contactWord(const diagnosis::ContactFinding& finding) {
    if (finding.healthy()) {
        return "healthy";
    }
    switch (*finding.cause) {
        case diagnosis::CauseCode::Hung:
            return "accepts-but-mute";
        case diagnosis::CauseCode::NoKey:
            return "encrypted";
        case diagnosis::CauseCode::PartlyEncrypted:
            return "not-encrypted";
        case diagnosis::CauseCode::VersionDiffers:
            return "version-mismatch";
        case diagnosis::CauseCode::NotMemberlist:
            return "garbage";
        case diagnosis::CauseCode::BrokenOff:
        case diagnosis::CauseCode::Busy:
            return "partial";
        default:
            return diagnosis::causeName(*finding.cause);
    }
}

std::string_view wayBackWord(diagnosis::WayBack wayBack) {
    switch (wayBack) {
        case diagnosis::WayBack::NotAsked:
            return "not asked";
        case diagnosis::WayBack::NotMeasured:
            return "not measured";
        case diagnosis::WayBack::Open:
            return "yes";
        case diagnosis::WayBack::Closed:
            break;
    }
    return "no";
}

/// One line per event; what has lines of its own elsewhere yields nothing.
struct EventJson {
    Wall wall;

    std::string operator()(const watch::Answered&) const { return {}; }
    std::string operator()(const watch::Examined&) const { return {}; }
    std::string operator()(const watch::Outcome&) const { return {}; }
    std::string operator()(const watch::Unanswered& e) const {
        return line("unanswered", wall)
            .add("address", e.asked.toString())
            .add("node", e.name)
            .add("reason", e.why)
            .add("how", watch::noAnswerName(e.how))
            .add("heldGone", e.heldGone)
            .finish();
    }
    std::string operator()(const watch::SweepProgress& e) const {
        if (!e.done) {
            return {};
        }
        return line("sweep", wall)
            .add("round", e.round)
            .add("known", std::uint64_t{e.known})
            .add("answered", std::uint64_t{e.answered})
            .add("failed", std::uint64_t{e.failed})
            .add("leftAlone", std::uint64_t{e.leftAlone})
            .add("tookMs", base::toMilliseconds(e.took))
            .finish();
    }
    std::string operator()(const watch::Heard& e) const {
        JsonLine json = line("rumour", wall);
        json.add("kind", gossipName(e.kind)).add("teller", e.teller);
        if (e.kind != watch::GossipKind::User) {
            json.add("node", e.node).add("incarnation", e.incarnation);
        }
        if (!e.from.empty()) {
            json.add("from", e.from);
        }
        if (!e.bytes.empty()) {
            json.addBytes(e.bytes);
        }
        return json.add("first", e.first).add("tellers", std::uint64_t{e.tellers}).finish();
    }
    std::string operator()(const watch::Pinged& e) const {
        JsonLine json = line("ping", wall);
        json.add("node", e.node).add("address", e.address.toString());
        json.add("by", e.byStream ? "stream" : "datagram");
        return addTime(json, "rttMs", e.rtt).finish();
    }
    std::string operator()(const watch::LinkProbed& e) const {
        JsonLine json = line("link", wall);
        json.add("from", e.from).add("to", e.to);
        if (e.verdict == watch::LinkProbed::Verdict::HelperUnresponsive) {
            json.addNull("reachable");
        } else {
            json.add("reachable", e.verdict == watch::LinkProbed::Verdict::Reaches);
        }
        addTime(json, "rttMs", e.rtt);
        if (e.delivers) {
            json.add("delivers", *e.delivers);
        }
        if (e.probeTimeout) {
            addTime(json, "probeTimeoutMs", e.probeTimeout);
        }
        return json.finish();
    }
    std::string operator()(const watch::PulseTaken& e) const {
        JsonLine json = line("pulse", wall);
        json.add("node", e.node)
            .add("claimedName", e.claimedName)
            .add("claimedAddress", e.claimedAddress.toString())
            .add("source", e.source.toString())
            .add("seqNo", e.seqNo)
            .add("restarted", e.restarted);
        if (e.probed) {
            json.add("probesPerSecond", e.probed->perSecond());
        }
        if (e.probeTimeout) {
            addTime(json, "probeTimeoutMs", e.probeTimeout);
        }
        return json.finish();
    }
    std::string operator()(const watch::Rejected& e) const {
        return line("rejected", wall)
            .add("address", e.from.toString())
            .add("reason", e.reason)
            .finish();
    }
};

}  // namespace

std::string answerJson(const watch::View& view, const diagnosis::OpinionTable& opinions,
                       base::Instant now, std::string_view dialect, Wall wall) {
    JsonLine answer = line("answer", wall);
    answer.add("observer", view.observer)
        .add("address", view.asked.toString())
        .add("expected", view.expected)
        .add("before", view.before)
        .add("after", view.after)
        .add("members", std::uint64_t{view.rows.size()})
        .add("bytes", std::uint64_t{view.wireBytes})
        .add("tookMs", base::toMilliseconds(view.took()))
        .add("encrypted", view.encrypted)
        .add("compressed", view.compressed)
        .add("tcpOnly", view.tcpOnly)
        .add("partial", view.partial);
    if (!view.why.empty()) {
        answer.add("reason", view.why);
    }
    std::string lines = answer.finish();
    const dialect::PeekState state = dialect::readPeekState(view.userState, dialect);
    const diagnosis::RingPlaces places(view, state);
    const auto observer = opinions.findObserver(diagnosis::observerOf(view));
    for (const watch::Row& row : view.rows) {
        const auto member = observer ? opinions.findMember(row.name()) : std::nullopt;
        const diagnosis::Opinion before =
            member ? opinions.opinion(*member, *observer) : diagnosis::Opinion();
        const bool same =
            before.listed && before.belief == row.belief && before.incarnation == row.incarnation;
        const base::Instant since = same ? before.since : view.answeredAt;
        lines += memberJson(view, row, places.of(row.name()),
                            std::max(now - since, base::Duration{}), wall);
    }
    return lines + std::visit(StateJson{view, wall}, state);
}

std::string diagnosisJson(const diagnosis::ContactFinding& finding, Wall wall) {
    std::string evidence;
    for (const std::string& one : base::english(finding.evidence)) {
        evidence += one + '\n';
    }
    return line("diagnosis", wall)
        .add("verdict", contactWord(finding))
        .add("cause", finding.cause ? diagnosis::causeName(*finding.cause) : "")
        .add("address", finding.address.toString())
        .add("node", finding.node)
        .add("text", finding.text.english())
        .add("evidence", evidence)
        .add("bytes", base::toHex(finding.bytes))
        .add("advice", finding.advice.english())
        .add("pingsUs", wayBackWord(finding.wayBack))
        .add("joining", finding.joining.english())
        .finish();
}

std::string costJson(const observe::WatchCost& cost, Wall wall) {
    return line("cost", wall)
        .add("peeks", cost.peeks)
        .add("failed", cost.failed)
        .add("pings", cost.pings)
        .add("borrowed", cost.borrowed)
        .add("rumours", cost.gossip)
        .add("datagramsSent", cost.datagramsSent)
        .add("bytesSent", cost.bytesSent)
        .add("bytesReceived", cost.bytesReceived)
        .add("rejected", cost.rejected)
        .finish();
}

std::string watchEventJson(const watch::Event& event, Wall wall) {
    return std::visit(EventJson{wall}, event);
}

}  // namespace swimscope::headless
