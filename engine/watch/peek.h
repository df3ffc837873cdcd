#pragma once

#include <memory>
#include <optional>
#include <string>
#include <string_view>

#include "engine/watch/answer.h"
#include "engine/watch/conversation.h"
#include "engine/watch/event.h"
#include "engine/watch/identity_cache.h"
#include "engine/wire/stream_codec.h"

namespace swimscope::watch {

/// What it means that a connection did not come about.
NoAnswer noAnswerOf(machine::Failure failure);

/// One table: dial, ask with an empty push/pull, read what comes (protocol.md 6.5). Who answered is
/// not in it.
class PeekTalk final : public Conversation {
public:
    PeekTalk(base::Instant now, Context& context, IdentityCache& identities,
             const base::Endpoint& asked, std::string_view expected, base::Duration patience);

    void ended(base::Instant now) override;
    void expire(base::Instant now) override;
    base::Instant deadline() const override { return m_deadline; }
    /// Bytes held for an answer that is not whole yet.
    std::size_t held() const { return m_decoder && !over() ? m_decoder->received() : 0; }
    /// Ends the reading now; what came is shown as partial.
    void cut(base::Instant now, const base::Words& why);

    /// When over: the answer without its observer, or nothing and `why`.
    std::optional<View>& view() { return m_view; }
    const base::Words& why() const { return m_why; }
    NoAnswer how() const { return m_how; }

private:
    void ask(base::Instant now) override;
    void read(base::Instant now, base::BytesView bytes) override;
    void broken(base::Instant now, const machine::NetworkError& error) override;
    void progressed(base::Instant now, wire::StreamDecoder::Progress progress);
    /// `how` counts when nothing can be shown.
    void answered(base::Instant now, NoAnswer how, const base::Words& cutBecause);
    void giveUp(NoAnswer how, base::Words why);
    base::Sentence faultText() const;
    NoAnswer faultKind() const;

    IdentityCache& m_identities;
    base::Endpoint m_asked;
    base::Duration m_patience;
    base::Instant m_askedAt;
    base::Instant m_deadline;
    std::unique_ptr<wire::StreamDecoder> m_decoder;

    std::optional<View> m_view;
    base::Words m_why;
    NoAnswer m_how = NoAnswer::Other;
};

/// "10 s", "1500 ms".
std::string waitText(base::Duration waited);

}  // namespace swimscope::watch
