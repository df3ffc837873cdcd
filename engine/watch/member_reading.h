#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "engine/watch/name_search.h"
#include "engine/watch/peek.h"
#include "engine/watch/presence_check.h"
#include "engine/watch/resident.h"

namespace swimscope::watch {

/// Reads one member: a ping by name, its table, a ping by name again, because an address is no
/// identity. Whoever gives no table is looked for on a second way (see PresenceCheck). The stream
/// may take as long as the stream timeout; after three seconds without a sign of life it is said
/// that nothing comes, and what comes later still counts.
///
/// Its owner takes the news after every input. Destroying it closes its streams. One class because
/// what either way learns decides what is asked on the other.
class MemberReading {
public:
    struct Task {
        base::Endpoint at;
        /// Whom the tables place there; "" nobody.
        std::string expected;
        /// Who is asked for by name.
        Resident resident;
        /// Everybody holds it dead or has forgotten it: patience is short.
        bool heldGone = false;
    };
    struct Trouble {
        NoAnswer how = NoAnswer::Other;
        base::Words why;
    };
    struct News {
        /// The table, once; and once more when its observer was found only after it had been told.
        ViewRef view;
        /// Why there is none, as soon as that is known, and again when more is known.
        std::optional<Trouble> trouble;
        /// Of the second way; never before the trouble that it explains.
        std::vector<Pinged> pings;
    };

    MemberReading(base::Instant now, Context& context, IdentityCache& identities, Task task);

    /// The conversation on that stream; nothing when it is not one of this reading. Whoever tells
    /// it something calls expire() then.
    Conversation* on(machine::ExchangeId id);
    bool ack(base::Instant now, const wire::Ack& ack);
    bool undelivered(const base::Endpoint& to, const machine::NetworkError& error);
    void expire(base::Instant now);
    base::Instant deadline() const;
    /// Another round asks for whoever has not answered yet: says again how it stands.
    void askAgain(base::Instant now);

    /// Bytes held for an answer that is not whole yet.
    std::size_t held() const { return m_table ? m_table->held() : 0; }
    /// Ends the reading now; what came is shown as partial.
    void cut(base::Instant now, const base::Words& why);

    News takeNews();
    /// It has answered, or nothing more is to be learnt for the moment.
    bool settled() const { return m_shown || (m_told && (!m_check || m_check->over())); }
    /// From when on it costs nobody anything but waiting, unless a byte comes.
    base::Instant idleFrom() const;
    /// It still waits for a table.
    bool waits() const { return m_step == Step::AskingName || m_step == Step::Reading; }
    /// No table will come.
    bool gaveUp() const { return m_step == Step::Over && !m_shown; }
    bool over() const { return m_step == Step::Over && (!m_check || m_check->over()); }

    const Task& task() const { return m_task; }
    /// Once told that nothing comes.
    const std::optional<Trouble>& trouble() const { return m_told; }

private:
    enum class Step : std::uint8_t { AskingName, Reading, Naming, Over };

    void dial(base::Instant now);
    void proceed(base::Instant now);
    void nameAsked(base::Instant now);
    void readTable(base::Instant now);
    void tableRead(base::Instant now);
    bool asksOtherwise(base::Instant now, const PeekTalk& table);
    void searchName(base::Instant now);
    void named();
    const Conversation& waitedFor() const;
    base::Instant lastSign() const;
    void watchSilence(base::Instant now);
    void check(base::Instant now);
    void tell(Trouble trouble);
    void giveUp(base::Instant now, Trouble trouble, bool accepted);

    Context& m_context;
    IdentityCache& m_identities;
    Task m_task;
    Step m_step = Step::AskingName;
    /// When what it waits for was asked.
    base::Instant m_askedAt;
    /// Who answered to its name before the table was read.
    std::string m_before;
    std::unique_ptr<StreamPing> m_ping;
    std::unique_ptr<PeekTalk> m_table;
    /// Why there was no table before it was asked for through the other transport.
    std::optional<Trouble> m_firstTrouble;
    std::unique_ptr<NameSearch> m_search;
    std::unique_ptr<PresenceCheck> m_check;
    /// The table while its observer is looked for.
    std::optional<View> m_found;
    bool m_shown = false;
    News m_news;
    /// How it stands, once nothing seems to come.
    std::optional<Trouble> m_told;
};

}  // namespace swimscope::watch
