#include "engine/session/live/join/app_check.h"

#include <algorithm>

#include "engine/apps/member_role.h"
#include "engine/apps/user_state.h"
#include "engine/session/limits.h"

namespace swimscope::session {

using apps::PayloadFormat;

namespace {

bool isStructured(PayloadFormat format) {
    return format == PayloadFormat::Json || format == PayloadFormat::Msgpack;
}

PayloadFormat combineFormats(PayloadFormat a, PayloadFormat b) {
    if (a == PayloadFormat::Empty) {
        return b;
    }
    return b == PayloadFormat::Empty || a == b ? a : PayloadFormat::Unknown;
}

}  // namespace

void AppCheck::handleView(base::Instant now, const poller::MemberView& view) {
    if (m_state != State::AwaitingList) {
        return;
    }
    m_state = State::Done;
    m_meta = m_ack = PayloadFormat::Empty;
    m_lastReplica.clear();
    const std::string_view app = apps::userStateName(apps::decodeUserState(view.userState));
    const bool isPlainProgram = app.empty() && !view.tcpOnly && m_settings.app != "serf";
    for (const poller::ViewRow& row : view.rows) {
        const base::BytesView meta = row.identity->meta();
        if (row.name() == m_settings.name || apps::isSwimscope(meta)) {
            continue;
        }
        if (app == "alertmanager") {
            m_lastReplica = row.name();  // The rows are sorted by name.
        } else if (isPlainProgram && wire::isLiveState(row.state)) {
            m_meta = combineFormats(m_meta, apps::detectPayloadFormat(meta));
            m_state = State::AwaitingAck;
        }
    }
    if (m_state == State::AwaitingAck) {
        // The poller sends the pings, because the local node would piggyback its alive message.
        m_deadline = now + kInboundCheckTimeout;
        m_actions.emplace_back(poller::PollerCommand(poller::SampleGossip{}));
    }
}

void AppCheck::handleAck(base::Instant now, base::BytesView payload) {
    if (m_state == State::AwaitingAck) {
        m_ack = apps::detectPayloadFormat(payload);
        finishSampling(now);
    }
}

void AppCheck::tick(base::Instant now) {
    if (now < m_deadline) {
        return;
    }
    if (m_state == State::AwaitingAck) {
        finishSampling(now);
    } else {
        skipDelay();
    }
}

void AppCheck::skipDelay() {
    if (m_state == State::Warned) {
        m_state = State::Done;
    }
}

void AppCheck::reset() {
    if (m_state == State::Done) {
        m_state = State::AwaitingList;
    }
}

void AppCheck::finishSampling(base::Instant now) {
    m_actions.emplace_back(poller::PollerCommand(poller::SampleGossip{-1}));
    m_state = State::Done;
    const bool isMetaUnknown = m_meta == PayloadFormat::Unknown && !m_settings.meta;
    const bool isAckUnknown = m_ack == PayloadFormat::Unknown && !m_settings.ackPayload;
    if (!isMetaUnknown && !isAckUnknown) {
        return;
    }
    const auto warn = [this](base::Phrase text) {
        m_actions.emplace_back(events::SessionNotice{events::SessionNotice::Severity::Warning,
                                                     std::move(text), /*persistent=*/true});
    };
    if (isMetaUnknown) {
        warn(base::phrase(
            "The metadata of the nodes has an unknown format. A program that parses metadata "
            "strictly may crash when the local node joins. Set metadata in the program's format "
            "(CLI: --meta)."));
    }
    if (isAckUnknown) {
        warn(base::phrase(
            "The ack payload of the nodes has an unknown format. A program that parses it strictly "
            "may crash on the empty payload of the local node. Set a payload in the program's "
            "format (CLI: --ack-payload)."));
    }
    if (!m_settings.force) {
        m_state = State::Warned;
        m_deadline = now + kJoinWarningDelay;
    }
}

apps::PayloadFormats AppCheck::formats() const {
    const PayloadFormat meta = m_meta == PayloadFormat::Empty ? m_ack : m_meta;
    apps::PayloadFormats formats;
    if (isStructured(meta)) {
        formats.meta = meta;
    }
    if (m_ack == PayloadFormat::Empty && isStructured(m_meta)) {
        formats.ack = m_meta;
    } else if (m_ack != PayloadFormat::Unknown) {
        formats.ack = m_ack;
    }
    return formats;
}

std::string AppCheck::nodeName() const {
    const std::string& name = m_settings.name;
    if (name > m_lastReplica) {
        return name;
    }
    // The tilde is the last printable ASCII character, so later replicas also sort before it.
    return std::max("~" + name, m_lastReplica + "~");
}

}  // namespace swimscope::session
