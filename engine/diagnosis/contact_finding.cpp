#include "engine/diagnosis/contact_finding.h"

#include <algorithm>

#include "engine/diagnosis/admission.h"
#include "engine/diagnosis/contact_causes.h"
#include "engine/diagnosis/contact_words.h"

namespace swimscope::diagnosis {

namespace {

int badness(const ContactFinding& finding) {
    return !finding.healthy() ? (finding.answers ? 2 : 3)
                              : static_cast<int>(finding.wayBack == WayBack::Closed);
}

/// Who neither acknowledges our pings nor sends its own may still hear neither; who gave its table
/// lives, so that datagrams are lost on the way.
WayBack wayBackOf(const watch::Chart& chart) {
    if (!chart.wantsBack) {
        return WayBack::NotAsked;
    }
    if (chart.back.rtt) {
        return WayBack::Open;
    }
    const watch::Reaction* first = chart.find(watch::Opening::AsConfigured);
    const bool read = first != nullptr && first->reply == watch::Reply::Table;
    return read && chart.back.sent > 0 ? WayBack::Closed : WayBack::NotMeasured;
}

base::Sentence joiningText(WayBack wayBack) {
    switch (wayBack) {
        case WayBack::NotAsked:
            return {};
        case WayBack::NotMeasured:
            return base::sentence("Whether members can ping this computer is not measured.");
        case WayBack::Open:
            return base::sentence("It can ping this computer, as members must.");
        case WayBack::Closed:
            break;
    }
    return base::sentence(
        "It cannot ping this computer: address translation or a firewall is in between. Members "
        "would accuse us all the time if we joined: read the cluster instead.");
}

}  // namespace

ContactFinding examine(const watch::Chart& chart) {
    const ContactSigns signs = signsOf(chart);
    const ContactCause* cause = causeOf(signs);
    const ContactWords words = cause != nullptr ? cause->say(chart) : sayHealthy(chart);
    ContactFinding finding;
    if (cause != nullptr) {
        finding.cause = cause->code;
    }
    finding.answers = !(signs & ContactSigns{ContactSign::Table, ContactSign::Acks,
                                             ContactSign::StreamAcks, ContactSign::BrokenOff})
                           .none();
    if (const watch::Reaction* dskit = chart.find(watch::Opening::Dskit)) {
        finding.answers = finding.answers || dskit->reply == watch::Reply::Table;
    }
    finding.address = chart.address;
    finding.node = watch::namingOf(chart).who;
    finding.text = words.text;
    finding.evidence = evidenceOf(chart);
    if (words.deciding != nullptr) {
        finding.bytes = words.deciding->bytes;
    }
    finding.advice = words.advice;
    finding.wayBack = wayBackOf(chart);
    finding.joining = joiningText(finding.wayBack);
    if (const auto bar = admitsOnlyServers(chart.table); bar && !finding.joining.empty()) {
        finding.joining = base::sentence("{0} Read it without joining.", *bar);
    }
    if (finding.healthy() && finding.wayBack == WayBack::Closed) {
        finding.advice = base::sentence("Let UDP in before you join.");
    }
    if (finding.cause == CauseCode::KeyOrder) {
        finding.key = chart.find(watch::Opening::OtherKey)->tried.key;
    }
    return finding;
}

bool keepsUsOut(const ContactFinding& finding) {
    switch (finding.cause.value_or(CauseCode::Unread)) {
        case CauseCode::Label:
        case CauseCode::VersionDiffers:
        case CauseCode::Http:
        case CauseCode::Tls:
        case CauseCode::RpcPort:
        case CauseCode::OtherTransport:
        case CauseCode::NoKey:
        case CauseCode::WrongKey:
        case CauseCode::NotEncrypted:
        case CauseCode::NotMemberlist:
            return true;
        default:
            return false;
    }
}

const ContactFinding& worstOf(const ContactFindings& findings) {
    return *std::max_element(
        findings.begin(), findings.end(),
        [](const ContactFinding& a, const ContactFinding& b) { return badness(a) < badness(b); });
}

}  // namespace swimscope::diagnosis
