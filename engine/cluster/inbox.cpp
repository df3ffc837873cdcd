#include "engine/cluster/inbox.h"

#include <algorithm>
#include <limits>
#include <map>
#include <string_view>
#include <utility>

#include <poll.h>
#include <sys/eventfd.h>
#include <unistd.h>

#include "engine/base/reuse.h"
#include "engine/cluster/limits.h"

namespace swimscope::cluster {

namespace {

/// What a program that has heard of neither is to hear of two changes of one member, the second of
/// which is the newer; nothing when they cancel each other.
std::optional<Change::Kind> together(Change::Kind first, Change::Kind last) {
    using Kind = Change::Kind;
    const bool wasThere = first != Kind::Join;
    if (last == Kind::Leave) {
        return wasThere ? std::optional(Kind::Leave) : std::nullopt;
    }
    return wasThere ? Kind::Update : Kind::Join;
}

Change joinOf(swim::Member member) {
    return {std::move(member.identity), member.state, Change::Kind::Join};
}

}  // namespace

Inbox::Inbox() : m_fd(::eventfd(0, EFD_CLOEXEC | EFD_NONBLOCK)), m_mergeAt(kMaxWaitingChanges) {}

Inbox::~Inbox() {
    if (m_fd >= 0) {
        ::close(m_fd);
    }
}

void Inbox::put(Item item) {
    const std::lock_guard lock(m_mutex);
    add(std::move(item));
}

void Inbox::put(std::vector<Item>& items) {
    if (items.empty()) {
        return;
    }
    const std::lock_guard lock(m_mutex);
    for (Item& item : items) {
        add(std::move(item));
    }
    items.clear();
}

void Inbox::put(swim::Arrived arrived) {
    const std::lock_guard lock(m_mutex);
    if (empty()) {
        m_crowd = std::move(arrived.members);
        std::reverse(m_crowd.begin(), m_crowd.end());
        return wake();
    }
    for (swim::Member& member : arrived.members) {
        m_changes.push_back({joinOf(std::move(member)), ++m_lastNumber});
    }
    added(/*first=*/false);
}

Change Inbox::nextOfCrowd() {
    Change change = joinOf(std::move(m_crowd.back()));
    m_crowd.pop_back();
    if (m_crowd.empty()) {
        base::clearForReuse(m_crowd);
    }
    return change;
}

void Inbox::add(Item item) {
    if (!hasRoomFor(item)) {
        ++m_dropped;
        return;
    }
    const bool first = empty();
    if (auto* change = std::get_if<Change>(&item)) {
        m_changes.push_back({std::move(*change), ++m_lastNumber});
    } else {
        count(item, /*added=*/true);
        m_others.push_back({std::move(item), ++m_lastNumber});
    }
    added(first);
}

void Inbox::added(bool first) {
    if (m_changes.size() - m_taken > m_mergeAt) {
        mergeChanges();
    }
    if (first) {
        wake();
    }
}

std::optional<Inbox::Item> Inbox::next() {
    const std::lock_guard lock(m_mutex);
    if (const std::uint64_t dropped = std::exchange(m_dropped, 0); dropped > 0) {
        return Notice{
            std::to_string(dropped) +
            " messages or notices were dropped: the program did not ask for them in time"};
    }
    if (empty()) {
        return std::nullopt;
    }
    if (!m_crowd.empty()) {
        return nextOfCrowd();
    }
    std::optional<Item> item;
    if (m_others.empty() ||
        (!m_changes.empty() && m_changes[m_taken].number < m_others.front().number)) {
        item = std::move(m_changes[m_taken].what);
        if (++m_taken > m_changes.size() / 8 * 7) {
            dropTaken();
        }
    } else {
        item = std::move(m_others.front().what);
        m_others.pop_front();
        count(*item, /*added=*/false);
    }
    return item;
}

std::size_t Inbox::size() const {
    const std::lock_guard lock(m_mutex);
    return m_crowd.size() + m_changes.size() - m_taken + m_others.size();
}

void Inbox::wait(base::Duration longest) const {
    constexpr auto kForever = std::chrono::milliseconds(std::numeric_limits<int>::max());
    pollfd waiting{m_fd, POLLIN, 0};
    const auto most = std::clamp<base::Duration>(longest, base::Duration::zero(), kForever);
    const auto milliseconds = std::chrono::ceil<std::chrono::milliseconds>(most).count();
    ::poll(&waiting, 1, static_cast<int>(milliseconds));
}

void Inbox::wake() const {
    const std::uint64_t one = 1;
    // It fails only when it is readable already.
    [[maybe_unused]] const auto written = ::write(m_fd, &one, sizeof one);
}

void Inbox::settle() {
    const std::lock_guard lock(m_mutex);
    if (empty()) {
        eventfd_t ignored = 0;
        ::eventfd_read(m_fd, &ignored);
    }
}

bool Inbox::hasRoomFor(const Item& item) const {
    if (const auto* message = std::get_if<swim::MessageReceived>(&item)) {
        return m_messages < kMaxWaitingMessages &&
               m_messageBytes + message->bytes.size() <= kMaxWaitingBytes;
    }
    return !std::holds_alternative<Notice>(item) || m_notices < kMaxWaitingNotices;
}

void Inbox::count(const Item& item, bool added) {
    const auto change = [added](std::size_t& counter, std::size_t by) {
        counter = added ? counter + by : counter - by;
    };
    if (const auto* message = std::get_if<swim::MessageReceived>(&item)) {
        change(m_messages, 1);
        change(m_messageBytes, message->bytes.size());
    }
    change(m_notices, std::holds_alternative<Notice>(item));
}

void Inbox::dropTaken() {
    m_changes.erase(m_changes.begin(),
                    m_changes.begin() + static_cast<std::ptrdiff_t>(std::exchange(m_taken, 0)));
    if (m_changes.empty()) {
        base::clearForReuse(m_changes);
    }
}

void Inbox::mergeChanges() {
    dropTaken();
    struct Seen {
        Change::Kind first;
        std::uint64_t last;
    };
    std::map<std::string_view, Seen> seen;
    for (const auto& [change, number] : m_changes) {
        seen.try_emplace(change.identity->name(), Seen{change.kind, number}).first->second.last =
            number;
    }
    std::vector<Waiting<Change>> kept;
    for (const auto& [change, number] : m_changes) {
        const Seen& member = seen.at(change.identity->name());
        const auto kind = together(member.first, change.kind);
        if (member.last == number && kind) {
            kept.push_back({Change{change.identity, change.state, *kind}, number});
        }
    }
    m_changes = std::move(kept);
    m_mergeAt = std::max(kMaxWaitingChanges, 2 * m_changes.size());
}

}  // namespace swimscope::cluster
