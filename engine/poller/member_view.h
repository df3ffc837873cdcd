#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "engine/base/address.h"
#include "engine/base/bytes.h"
#include "engine/base/localized_text.h"
#include "engine/base/ref.h"
#include "engine/base/time.h"
#include "engine/wire/identity.h"

/// What one member said about all members: the answer to a peek (protocol.md 6.5).
namespace swimscope::poller {

enum class ReportedState : std::uint8_t {
    Alive,
    Suspect,
    Dead,
    Left,
    Unknown,  ///< a number that memberlist does not know
};
/// "alive", "suspect", "dead", "left", "unknown".
const char* reportedStateName(ReportedState state);

struct ViewRow {
    /// Equal ones of many observers are one, so that a thousand tables of a thousand rows stay
    /// small.
    wire::IdentityRef identity;
    std::uint32_t incarnation = 0;
    ReportedState state = ReportedState::Unknown;

    std::string_view name() const { return identity->name(); }
    /// With the very same identity.
    bool operator==(const ViewRow&) const = default;
};

/// The rows of one table. Copies share them, so a table that is told again as it was costs nothing,
/// however large it is.
class ViewRows {
public:
    ViewRows() = default;
    /// There is no moving, which would leave nothing to read.
    ViewRows(const ViewRows&) = default;
    ViewRows& operator=(const ViewRows&) = default;
    ViewRows(std::vector<ViewRow> rows)
        : m_rows(base::Ref<std::vector<ViewRow>>::make(std::move(rows))) {}

    auto begin() const { return m_rows->begin(); }
    auto end() const { return m_rows->end(); }
    std::size_t size() const { return m_rows->size(); }
    bool empty() const { return m_rows->empty(); }
    const ViewRow& operator[](std::size_t row) const { return (*m_rows)[row]; }
    const ViewRow& back() const { return m_rows->back(); }
    operator const std::vector<ViewRow>&() const { return *m_rows; }
    /// For writing: what a copy shares is copied first.
    std::vector<ViewRow>& edit() { return m_rows.edit(); }
    bool operator==(const ViewRows& other) const {
        return m_rows == other.m_rows || *m_rows == *other.m_rows;
    }

private:
    base::Ref<std::vector<ViewRow>> m_rows = base::Ref<std::vector<ViewRow>>::make();
};

/// One answer, whole or partial. Immutable and shared between threads.
struct MemberView {
    /// Name of the member that answered; "" when nobody could be named, or not the same one twice.
    std::string observer;
    /// Where it was asked.
    base::Endpoint address;
    /// Whom the tables place at that address; "" nobody.
    std::string expectedName;
    /// Who answered to its name there just before the table was read, and just after it; "" nobody
    /// that we could name. Of somebody who has been the same for some rounds, `before` is of the
    /// round before. Where nobody was known to ask for, both came after the table.
    std::string nameBefore;
    std::string nameAfter;
    /// By name, bytewise; no name twice (the last one counts, as everywhere in memberlist).
    ViewRows rows;
    /// The application's state; its dialect reads it.
    base::Bytes userState;
    /// When the request left and when the answer was complete.
    base::Instant requestedAt{};
    base::Instant receivedAt{};
    /// Of the answer as it came from the network.
    std::size_t wireBytes = 0;
    bool encrypted = false;
    /// Which of our keys opened it, from 0 in their order.
    std::size_t keyIndex = 0;
    bool compressed = false;
    /// It came through dskit's transport: this cluster takes no datagrams.
    bool tcpOnly = false;
    /// Rows or state are missing; `why` says so in one sentence.
    bool partial = false;
    base::LocalizedText reason;

    /// Nothing when the observer does not list the name.
    const ViewRow* find(std::string_view name) const;
    /// As IdentityRef::prefetch, for who is at this one of `rows`.
    void prefetch(const ViewRow& row) const {
        if (static_cast<std::size_t>(&rows.back() - &row) >= wire::IdentityRef::kPrefetchDistance) {
            (&row)[wire::IdentityRef::kPrefetchDistance].identity.prefetch();
        }
    }
    base::Duration elapsed() const { return receivedAt - requestedAt; }
};
using MemberViewRef = std::shared_ptr<const MemberView>;

}  // namespace swimscope::poller
