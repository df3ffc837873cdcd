#include "engine/watch/member_reading.h"

#include <algorithm>
#include <deque>
#include <utility>

#include "engine/watch/known_members.h"
#include "engine/watch/limits.h"

namespace swimscope::watch {

namespace {

using namespace std::chrono_literals;

/// How long somebody may say nothing.
struct Patience {
    /// Until it is pinged by datagram, so many times at most, and by stream if it takes streams.
    base::Duration untilPinged;
    unsigned pings;
    base::Duration untilPingedByStream;
    /// Until it is said that nothing comes.
    base::Duration untilTold;
    /// The system knows after three seconds that no such host is on its link.
    base::Duration untilDialled;
};
constexpr Patience kUsual{1s, 2, 1s, 3s, base::Duration::max()};
constexpr Patience kShort{500ms, 1, 500ms, 1s, 4s};
/// Whoever says nothing for this long does not keep others waiting.
constexpr base::Duration kIdle = 500ms;
/// A table does not wait longer for the name of its observer.
constexpr base::Duration kNamePatience = 1s;

const Patience& patienceWith(const MemberReading::Task& task) {
    return task.heldGone ? kShort : kUsual;
}

/// Who may have given this table, the likeliest first: who answered there before, whom the table
/// places there, then everybody else who lives, or, where nobody lives, who left: nobody suspects
/// itself. Names up to `after` were tried in vain by earlier rounds.
std::deque<std::string> likelyNames(const View& found, const std::string& first,
                                    const std::string& after) {
    std::deque<std::string> here;
    std::deque<std::string> others;
    for (const Belief belief : {Belief::Alive, Belief::Left}) {
        for (const Row& row : found.rows) {
            if (row.belief != belief || row.name() == first || row.name().empty()) {
                continue;
            }
            if (row.identity->address().reaches(found.asked)) {
                here.emplace_back(row.name());
            } else if (row.name() > after) {
                others.emplace_back(row.name());
            }
        }
        if (!here.empty() || !others.empty() || !first.empty()) {
            break;
        }
    }
    if (!first.empty()) {
        here.push_front(first);
    }
    here.insert(here.end(), others.begin(), others.end());
    here.resize(std::min(here.size(), kMaxNameGuesses));
    return here;
}

/// Whom the table places where it was asked: who is expected there, or the first by name.
std::string placedAt(const View& found, const std::string& expected) {
    std::string name;
    for (const Row& row : found.rows) {
        if (!livingBelief(row.belief) || !row.identity->address().reaches(found.asked)) {
            continue;
        }
        if (row.name() == expected) {
            return expected;
        }
        name = name.empty() ? row.name() : name;
    }
    return name.empty() ? expected : name;
}

/// The one living member that the table places where it was asked; "" for none and for several.
std::string onlyOneAt(const View& found) {
    std::string name;
    for (const Row& row : found.rows) {
        if (livingBelief(row.belief) && row.identity->address().reaches(found.asked)) {
            if (!name.empty()) {
                return {};
            }
            name = row.name();
        }
    }
    return name;
}

/// An address that is one member's own is not a balancer's.
bool isHome(const View& found, const std::string& name) {
    bool home = false;
    for (const Row& row : found.rows) {
        if (livingBelief(row.belief) && row.identity->address().reaches(found.asked)) {
            if (row.name() != name) {
                return false;
            }
            home = true;
        }
    }
    return home;
}

MemberReading::Trouble silence(const Conversation& with, base::Duration waited) {
    return with.accepted()
               ? MemberReading::Trouble{NoAnswer::Unresponsive,
                                        base::sentence("it accepts connections and is "
                                                       "unresponsive: not a byte within {0}",
                                                       waitText(waited))}
               : MemberReading::Trouble{
                     NoAnswer::TimedOut,
                     base::sentence("it can not be reached: no connection within {0}",
                                    waitText(waited))};
}

}  // namespace

MemberReading::MemberReading(base::Instant now, Context& context, IdentityCache& identities,
                             Task task)
    : m_context(context), m_identities(identities), m_task(std::move(task)), m_askedAt(now) {
    Resident& resident = m_task.resident;
    if (resident.name.empty()) {
        resident.name = m_task.expected;
    }
    if (resident.name.empty() || resident.familiar()) {
        readTable(now);
    } else {
        dial(now);
    }
    watchSilence(now);
}

void MemberReading::dial(base::Instant now) {
    const base::Duration patience =
        std::min(m_context.options.streamTimeout, patienceWith(m_task).untilDialled);
    const base::Duration left = patience - (now - m_askedAt);
    const std::string& name = m_task.resident.name;
    if (m_step == Step::AskingName) {
        m_ping = std::make_unique<StreamPing>(now, m_context, m_task.at, name, left);
    } else {
        m_table = std::make_unique<PeekTalk>(now, m_context, m_identities, m_task.at, name, left);
    }
}

Conversation* MemberReading::on(machine::ExchangeId id) {
    if (m_ping && m_ping->stream() == id) {
        return m_ping.get();
    }
    if (m_table && m_table->stream() == id) {
        return m_table.get();
    }
    if (StreamPing* ping = m_search ? m_search->pingOn(id) : nullptr) {
        return ping;
    }
    return m_check ? m_check->pingOn(id) : nullptr;
}

bool MemberReading::ack(base::Instant now, const wire::Ack& ack) {
    if (!m_check || !m_check->ack(now, ack)) {
        return false;
    }
    // Whoever answers a ping is there, so the dialling was lost, and the system repeats it only
    // after waits that double.
    if (waits() && !waitedFor().accepted()) {
        dial(now);
    }
    return true;
}

bool MemberReading::undelivered(const base::Endpoint& to, const machine::NetworkError& error) {
    return m_check && m_check->undelivered(to, error);
}

void MemberReading::expire(base::Instant now) {
    if (m_ping) {
        m_ping->expire(now);
    }
    if (m_table) {
        m_table->expire(now);
    }
    if (m_search) {
        m_search->expire(now);
    }
    proceed(now);
    if (m_check) {
        m_check->expire(now);
    }
}

MemberReading::News MemberReading::takeNews() {
    News news = std::exchange(m_news, {});
    if (m_check && (m_told || !waits())) {
        news.pings = m_check->takeResults();
    }
    return news;
}

void MemberReading::proceed(base::Instant now) {
    if (m_ping && m_ping->over()) {
        nameAsked(now);
    }
    if (m_table && m_table->over()) {
        tableRead(now);
    }
    if (m_search && m_search->over()) {
        named();
    }
    if (m_search && !m_shown && now >= m_found->answeredAt + kNamePatience) {
        m_shown = true;
        m_news.view = std::make_shared<const View>(*m_found);
    }
    if (waits()) {
        watchSilence(now);
    }
}

void MemberReading::nameAsked(base::Instant now) {
    const std::unique_ptr<StreamPing> ping = std::move(m_ping);
    if (const auto& refusal = ping->refusal()) {
        return giveUp(
            now,
            {noAnswerOf(refusal->how), base::sentence("it can not be reached: {0}", refusal->why)},
            /*accepted=*/false);
    }
    if (ping->silent()) {
        return giveUp(now, silence(*ping, m_context.options.streamTimeout), ping->accepted());
    }
    m_before = ping->rtt() ? ping->name() : std::string();
    readTable(now);
}

void MemberReading::readTable(base::Instant now) {
    m_step = Step::Reading;
    m_askedAt = now;
    dial(now);
}

void MemberReading::tableRead(base::Instant now) {
    const std::unique_ptr<PeekTalk> table = std::move(m_table);
    if (!table->view()) {
        if (!asksOtherwise(now, *table)) {
            giveUp(now, m_firstTrouble.value_or(Trouble{table->how(), table->why()}),
                   table->accepted());
        }
        return;
    }
    m_task.resident.closesAnyway = false;
    m_found = std::move(table->view());
    m_found->expected = placedAt(*m_found, m_task.expected);
    m_step = Step::Naming;
    searchName(now);
}

/// Whoever closes without a byte may listen behind dskit's transport, or no longer: it is asked
/// once more in the other way, and not again while it closes both.
bool MemberReading::asksOtherwise(base::Instant now, const PeekTalk& table) {
    const bool closed = table.accepted() && table.how() == NoAnswer::Closed;
    if (!m_firstTrouble && (!closed || m_task.resident.closesAnyway)) {
        return false;
    }
    m_context.contacts.setTcpOnly(m_task.at, !table.tcpOnly());
    if (m_firstTrouble) {
        m_task.resident.closesAnyway = true;
        return false;
    }
    m_firstTrouble = {table.how(), table.why()};
    readTable(now);
    return true;
}

void MemberReading::searchName(base::Instant now) {
    const Resident& resident = m_task.resident;
    NameSearch::Question question;
    question.at = m_task.at;
    question.beforeIsOld = resident.familiar();
    question.before = question.beforeIsOld ? resident.name : m_before;
    const bool begun = resident.triedAmong == m_found->rows.size();
    question.names =
        likelyNames(*m_found, question.before, begun ? resident.triedUpTo : std::string());
    if (question.names.empty()) {
        // All were tried; who answers there may have changed meanwhile.
        question.names = likelyNames(*m_found, question.before, {});
    }
    question.oneIsEnough = resident.familiar() || isHome(*m_found, question.before);
    m_search = std::make_unique<NameSearch>(now, m_context, std::move(question));
}

/// Nobody is left to ask for: the table is told with what is known of its observer.
void MemberReading::named() {
    const std::unique_ptr<NameSearch> search = std::move(m_search);
    View& found = *m_found;
    found.before = search->before();
    found.after = search->after();
    found.observer = found.before == found.after ? found.after : std::string();
    if (search->ignoresNames()) {
        found.observer = onlyOneAt(found);
    }
    m_task.resident.learn(found, search->lastTried());
    if (!m_shown || !found.observer.empty()) {
        m_shown = true;
        m_news.view = std::make_shared<const View>(std::move(found));
    }
    m_found.reset();
    m_step = Step::Over;
}

const Conversation& MemberReading::waitedFor() const {
    return m_ping ? static_cast<const Conversation&>(*m_ping) : *m_table;
}

base::Instant MemberReading::lastSign() const {
    return std::max(m_askedAt, waitedFor().lastByte());
}

base::Instant MemberReading::idleFrom() const {
    if (waits()) {
        return lastSign() + kIdle;
    }
    return m_step == Step::Over || m_shown ? base::Instant::min() : base::Instant::max();
}

void MemberReading::watchSilence(base::Instant now) {
    const Patience& patience = patienceWith(m_task);
    const base::Duration silent = now - lastSign();
    if (!m_check && silent >= patience.untilPinged) {
        check(now);
    }
    if (m_check && !m_check->askedByStream() && waitedFor().accepted() &&
        silent >= patience.untilPingedByStream) {
        m_check->askByStream(now);
    }
    if (!m_told && silent >= patience.untilTold) {
        tell(held() > 0 ? Trouble{NoAnswer::BrokenOff,
                                  base::sentence("its answer stands still: not a byte within {0}",
                                                 waitText(patience.untilTold))}
                        : silence(waitedFor(), patience.untilTold));
    }
}

base::Instant MemberReading::deadline() const {
    base::Instant due = base::Instant::max();
    const auto sooner = [&due](base::Instant when) { due = std::min(due, when); };
    if (m_check && !m_check->over()) {
        sooner(*m_check->deadline());
    }
    if (m_search) {
        sooner(m_search->deadline());
        sooner(m_shown ? due : m_found->answeredAt + kNamePatience);
    }
    if (!waits()) {
        return due;
    }
    const Patience& patience = patienceWith(m_task);
    const base::Instant sign = lastSign();
    sooner(waitedFor().deadline());
    if (!m_check) {
        sooner(sign + patience.untilPinged);
    } else if (!m_check->askedByStream() && waitedFor().accepted()) {
        sooner(sign + patience.untilPingedByStream);
    }
    if (!m_told) {
        sooner(sign + patience.untilTold);
    }
    return due;
}

void MemberReading::askAgain(base::Instant now) {
    if (m_told) {
        m_told.reset();
        if (m_check && m_check->over()) {
            m_check.reset();
        }
        watchSilence(now);
    }
}

void MemberReading::cut(base::Instant now, const base::Words& why) {
    if (m_table) {
        m_table->cut(now, why);
        proceed(now);
    }
}

void MemberReading::check(base::Instant now) {
    m_check = std::make_unique<PresenceCheck>(now, m_context, m_task.at, m_task.resident.name,
                                              patienceWith(m_task).pings);
}

void MemberReading::tell(Trouble trouble) {
    if (!m_told || m_told->how != trouble.how) {
        m_news.trouble = trouble;
    }
    m_told = std::move(trouble);
}

void MemberReading::giveUp(base::Instant now, Trouble trouble, bool accepted) {
    m_step = Step::Over;
    // Who is gone may return as another program.
    bool& closesAnyway = m_task.resident.closesAnyway;
    closesAnyway = closesAnyway && trouble.how == NoAnswer::Closed;
    // Whoever uses another key than ours does not understand our pings either.
    if (trouble.how != NoAnswer::KeyDiffers) {
        if (!m_check) {
            check(now);
        }
        if (accepted && !m_check->askedByStream()) {
            m_check->askByStream(now);
        }
    }
    tell(std::move(trouble));
}

}  // namespace swimscope::watch
