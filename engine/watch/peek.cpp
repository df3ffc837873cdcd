#include "engine/watch/peek.h"

#include <algorithm>
#include <utility>
#include <variant>

#include "engine/watch/limits.h"

namespace swimscope::watch {

namespace {

using Progress = wire::StreamDecoder::Progress;

/// Of a peer's own words in a sentence of ours.
constexpr std::size_t kQuoted = 160;

}  // namespace

NoAnswer noAnswerOf(machine::Failure failure) {
    using machine::Failure;
    switch (failure) {
        case Failure::Refused:
            return NoAnswer::Refused;
        case Failure::Unreachable:
            return NoAnswer::Unreachable;
        case Failure::NoNetwork:
            return NoAnswer::NoNetwork;
        case Failure::Forbidden:
            return NoAnswer::Forbidden;
        case Failure::AddressGone:
            return NoAnswer::AddressGone;
        case Failure::TimedOut:
            return NoAnswer::TimedOut;
        case Failure::Reset:
            return NoAnswer::Closed;
        case Failure::Other:
            break;
    }
    return NoAnswer::Other;
}

std::string waitText(base::Duration waited) {
    const auto milliseconds = std::chrono::duration_cast<std::chrono::milliseconds>(waited).count();
    return milliseconds % 1000 == 0 ? std::to_string(milliseconds / 1000) + " s"
                                    : std::to_string(milliseconds) + " ms";
}

PeekTalk::PeekTalk(base::Instant now, Context& context, IdentityCache& identities,
                   const base::Endpoint& asked, std::string_view expected, base::Duration patience)
    : Conversation(context, asked, expected, patience),
      m_identities(identities),
      m_asked(asked),
      m_patience(patience),
      m_askedAt(now),
      // The driver gives up dialling by itself; this only guards against one that forgets.
      m_deadline(now + 2 * patience) {}

void PeekTalk::ask(base::Instant now) {
    m_patience = context().options.streamTimeout;
    m_deadline = now + m_patience;
    m_askedAt = now;
    m_decoder = std::make_unique<wire::StreamDecoder>(context().security,
                                                      wire::StreamDecoder::Role::Dialler,
                                                      wire::StreamDecoder::Nodes::LeftInPlace);
    context().sender.emptyPushPull(stream());
}

void PeekTalk::read(base::Instant now, base::BytesView bytes) {
    progressed(now, m_decoder->feed(bytes));
}

void PeekTalk::ended(base::Instant now) {
    if (m_decoder) {
        progressed(now, m_decoder->endOfInput());
    } else {
        broken(now, {machine::Failure::Reset, base::sentence("closed")});
    }
}

void PeekTalk::progressed(base::Instant now, Progress progress) {
    if (progress == Progress::NeedMore) {
        return;
    }
    if (progress == Progress::Failed) {
        return answered(now, faultKind(), faultText());
    }
    if (const auto* err = std::get_if<wire::Err>(&m_decoder->message())) {
        return giveUp(NoAnswer::NotUnderstood, base::sentence("it answers with an error: {0}",
                                                              base::clipped(err->error, kQuoted)));
    }
    if (!std::holds_alternative<wire::PushPull>(m_decoder->message())) {
        return giveUp(NoAnswer::NotUnderstood,
                      base::sentence("it answers with something else than its members"));
    }
    answered(now, NoAnswer::NotUnderstood, {});
}

void PeekTalk::broken(base::Instant now, const machine::NetworkError& error) {
    if (!m_decoder) {
        return giveUp(noAnswerOf(error.how),
                      base::sentence("it can not be reached: {0}", error.why));
    }
    if (m_decoder->received() == 0) {
        return giveUp(NoAnswer::Closed,
                      base::sentence("it broke off before the first byte: {0}", error.why));
    }
    answered(now, NoAnswer::BrokenOff, base::sentence("the answer broke off: {0}", error.why));
}

void PeekTalk::expire(base::Instant now) {
    if (over() || now < m_deadline) {
        return;
    }
    if (!m_decoder) {
        return giveUp(NoAnswer::TimedOut,
                      base::sentence("it can not be reached: no connection within {0}",
                                     waitText(m_patience)));
    }
    if (m_decoder->received() == 0) {
        return giveUp(
            NoAnswer::Unresponsive,
            base::sentence("it accepts connections and is unresponsive: not a byte within {0}",
                           waitText(m_patience)));
    }
    answered(now, NoAnswer::BrokenOff,
             base::sentence("the answer was not whole within {0}", waitText(m_patience)));
}

void PeekTalk::cut(base::Instant now, const base::Words& why) {
    if (m_decoder && !over()) {
        answered(now, NoAnswer::BrokenOff, why);
    }
}

/// Takes what can be read. An answer that shows nobody is no answer.
void PeekTalk::answered(base::Instant now, NoAnswer how, const base::Words& cutBecause) {
    Answer answer =
        readAnswer(m_decoder->pushPullSoFar(), m_identities, context().options.defaultPort);
    if (answer.rows.empty()) {
        return giveUp(how, !cutBecause.empty() ? cutBecause
                           : answer.partial
                               ? base::sentence("the answer can not be read: {0}", answer.why)
                               : base::sentence("the answer lists nobody, not even itself"));
    }
    View& found = m_view.emplace();
    found.asked = m_asked;
    found.rows = std::move(answer.rows);
    found.userState = std::move(answer.userState);
    found.askedAt = m_askedAt;
    found.answeredAt = now;
    found.wireBytes = m_decoder->received();
    found.encrypted = m_decoder->openedBy().has_value();
    found.key = m_decoder->openedBy().value_or(0);
    found.compressed = m_decoder->wasCompressed();
    found.tcpOnly = tcpOnly();
    found.partial = answer.partial || !cutBecause.empty();
    if (found.partial) {
        found.why = cutBecause.empty()   ? answer.why
                    : answer.why.empty() ? cutBecause
                                         : base::sentence("{0}; {1}", cutBecause, answer.why);
    }
    finish();
}

void PeekTalk::giveUp(NoAnswer how, base::Words why) {
    m_how = how;
    m_why = std::move(why);
    finish();
}

/// Each fault of a stream as a sentence about whoever answered (protocol.md 2.4).
base::Sentence PeekTalk::faultText() const {
    switch (m_decoder->fault()) {
        case wire::StreamFault::Undecryptable:
            return base::sentence("the answer is encrypted and none of our keys opens it");
        case wire::StreamFault::NotEncrypted:
            return base::sentence("the answer is not encrypted, and we have a key");
        case wire::StreamFault::EncryptedWithoutKey:
            return base::sentence("the answer is encrypted, and we have no key");
        case wire::StreamFault::Truncated:
            if (m_decoder->received() == 0) {
                return base::sentence(
                    "it closed without a word: the label is missing or wrong, it is busy, or it "
                    "is no member");
            }
            return base::sentence("the answer broke off: {0}", m_decoder->why());
        case wire::StreamFault::TooLarge:
        case wire::StreamFault::BadCompress:
        case wire::StreamFault::BadMessage:
        case wire::StreamFault::UnknownType:
        case wire::StreamFault::BadLabel:
            break;
    }
    return base::sentence("the answer can not be read: {0}", m_decoder->why());
}

NoAnswer PeekTalk::faultKind() const {
    switch (m_decoder->fault()) {
        case wire::StreamFault::Undecryptable:
        case wire::StreamFault::NotEncrypted:
        case wire::StreamFault::EncryptedWithoutKey:
            return NoAnswer::KeyDiffers;
        case wire::StreamFault::Truncated:
            return m_decoder->received() == 0 ? NoAnswer::Closed : NoAnswer::BrokenOff;
        case wire::StreamFault::TooLarge:
        case wire::StreamFault::BadCompress:
        case wire::StreamFault::BadMessage:
        case wire::StreamFault::UnknownType:
        case wire::StreamFault::BadLabel:
            break;
    }
    return NoAnswer::NotUnderstood;
}

}  // namespace swimscope::watch
