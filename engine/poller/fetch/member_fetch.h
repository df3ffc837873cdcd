#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "engine/poller/fetch/name_search.h"
#include "engine/poller/fetch/presence_check.h"
#include "engine/poller/fetch/push_pull_request.h"
#include "engine/poller/fetch/responder_history.h"

namespace swimscope::poller {

/// Reads one member: a ping by name, its table, a ping by name again, because an address is no
/// identity. Whoever gives no table is looked for on a second way (see PresenceCheck). The stream
/// may take as long as the stream timeout; after three seconds without a sign of life it is said
/// that nothing comes, and what comes later still counts.
///
/// Its owner takes the news after every input. Destroying it closes its streams. One class because
/// what either way learns decides what is asked on the other.
class MemberFetch {
public:
    struct Task {
        base::Endpoint address;
        /// Whom the tables place there; "" nobody.
        std::string expectedName;
        /// Who is asked for by name.
        ResponderHistory responder;
        /// Everybody holds it dead or has forgotten it: patience is short.
        bool presumedDown = false;
    };
    struct FailureInfo {
        FetchError kind = FetchError::Other;
        base::LocalizedText reason;
    };
    struct Updates {
        /// The table, once; and once more when its observer was found only after it had been told.
        MemberViewRef view;
        /// Why there is none, as soon as that is known, and again when more is known.
        std::optional<FailureInfo> failure;
        /// Of the second way; never before the trouble that it explains.
        std::vector<PingCompleted> pings;
    };

    MemberFetch(base::Instant now, PollerContext& context, IdentityCache& identities, Task task);

    /// The conversation on that stream; nothing when it is not one of this reading. Whoever tells
    /// it something calls expire() then.
    TcpRequest* findRequest(io::ExchangeId id);
    bool handleAck(base::Instant now, const wire::Ack& handleAck);
    bool handleSendError(const base::Endpoint& to, const io::NetworkError& error);
    void expire(base::Instant now);
    base::Instant deadline() const;
    /// Another round asks for whoever has not answered yet: says again how it stands.
    void rearmFailureReport(base::Instant now);

    /// Bytes held for an answer that is not whole yet.
    std::size_t bufferedBytes() const { return m_request ? m_request->bufferedBytes() : 0; }
    /// Ends the reading now; what came is shown as partial.
    void truncate(base::Instant now, const base::LocalizedText& reason);

    Updates takeUpdates();
    /// It has answered, or nothing more is to be learnt for the moment.
    bool isSettled() const {
        return m_viewEmitted || (m_failure && (!m_check || m_check->isDone()));
    }
    /// From when on it costs nobody anything but waiting, unless a byte comes.
    base::Instant idleFrom() const;
    /// It still waits for a table.
    bool isWaiting() const { return m_step == Step::VerifyingName || m_step == Step::Fetching; }
    /// No table will come.
    bool hasFailed() const { return m_step == Step::Done && !m_viewEmitted; }
    bool isDone() const { return m_step == Step::Done && (!m_check || m_check->isDone()); }

    const Task& task() const { return m_task; }
    /// Once told that nothing comes.
    const std::optional<FailureInfo>& failure() const { return m_failure; }

private:
    enum class Step : std::uint8_t { VerifyingName, Fetching, Identifying, Done };

    void dial(base::Instant now);
    void advance(base::Instant now);
    void handleNamePingDone(base::Instant now);
    void startFetch(base::Instant now);
    void handleFetchDone(base::Instant now);
    bool tryOtherTransport(base::Instant now, const PushPullRequest& request);
    void startNameSearch(base::Instant now);
    void handleNameSearchDone();
    const TcpRequest& pendingRequest() const;
    base::Instant lastActivity() const;
    void checkTimeouts(base::Instant now);
    void startPresenceCheck(base::Instant now);
    void reportFailure(FailureInfo failure);
    void fail(base::Instant now, FailureInfo failure, bool accepted);

    PollerContext& m_context;
    IdentityCache& m_identities;
    Task m_task;
    Step m_step = Step::VerifyingName;
    /// When what it waits for was asked.
    base::Instant m_requestedAt;
    /// Who answered to its name before the table was read.
    std::string m_nameBefore;
    std::unique_ptr<StreamPing> m_ping;
    std::unique_ptr<PushPullRequest> m_request;
    /// Why there was no table before it was asked for through the other transport.
    std::optional<FailureInfo> m_firstFailure;
    std::unique_ptr<NameSearch> m_search;
    std::unique_ptr<PresenceCheck> m_check;
    /// The table while its observer is looked for.
    std::optional<MemberView> m_view;
    bool m_viewEmitted = false;
    Updates m_updates;
    /// How it stands, once nothing seems to come.
    std::optional<FailureInfo> m_failure;
};

}  // namespace swimscope::poller
