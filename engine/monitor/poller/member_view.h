#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "engine/common/base/address.h"
#include "engine/common/base/bytes.h"
#include "engine/common/base/localized_text.h"
#include "engine/common/base/ref.h"
#include "engine/common/base/time.h"
#include "engine/monitor/poller/decoded_state.h"
#include "engine/node/wire/identity.h"
#include "engine/node/wire/node_state.h"

/// Types for one node's member list, as returned by a push/pull (protocol.md 6.5).
namespace swimscope::poller {

struct ViewRow {
    /// Shared between equal rows of different views, which keeps memory use low in large clusters.
    wire::IdentityRef identity;
    std::uint32_t incarnation = 0;
    wire::NodeState state = wire::NodeState::Unknown;

    std::string_view name() const { return identity->name(); }
    /// Compares the identities by pointer, not by value.
    bool operator==(const ViewRow&) const = default;
};

/// Copy-on-write list of the rows in a member view. Copying takes constant time.
class ViewRows {
public:
    ViewRows() = default;
    /// Declared to suppress the move operations, which would leave a null list behind.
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
    /// Returns the rows for modification, detaching them first if they are shared.
    std::vector<ViewRow>& edit() { return m_rows.edit(); }
    bool operator==(const ViewRows& other) const {
        return m_rows == other.m_rows || *m_rows == *other.m_rows;
    }

private:
    base::Ref<std::vector<ViewRow>> m_rows = base::Ref<std::vector<ViewRow>>::make();
};

/// Describes what MemberView::userState lacks, compared with the node's response.
struct StateOmission {
    /// Size and digest of a state that exceeded the memory budget or was not recorded. `userState`
    /// is then empty. See payload::digestByValue().
    std::size_t size = 0;
    std::uint32_t digest = 0;
    /// True if the records of the decoded state lack their payloads.
    bool isRedacted = false;
    /// True if the view comes from a keyframe of a recording that had no room for the state.
    bool isRestored = false;
};

/// One node's member list, complete or partial. Immutable and shared between threads.
struct MemberView {
    /// Name of the node that sent this member list. Empty if it could not be identified, or if
    /// different nodes acked the pings before and after the fetch.
    std::string observer;
    /// The address that was polled.
    base::Endpoint address;
    /// Name of the node that the member lists show at `address`. Empty if none.
    std::string expectedName;
    /// A push/pull response does not name its sender, so two pings identify it, normally one just
    /// before and one just after the fetch. These are the names that were acked, or empty if none
    /// was. Different names mean that the address routes to several nodes. If the same node has
    /// responded for several rounds, `nameBefore` comes from the previous round. If no name was
    /// known in advance, both pings follow the fetch.
    std::string nameBefore;
    std::string nameAfter;
    /// Sorted bytewise by name, without duplicates. As in memberlist, the last duplicate wins.
    ViewRows rows;
    /// The application state. Empty once it has been decoded into `state`.
    base::Bytes userState;
    /// Times at which the request was sent and the response was complete.
    base::Instant requestedAt{};
    base::Instant receivedAt{};
    /// Size of the response on the wire.
    std::size_t wireBytes = 0;
    bool encrypted = false;
    /// Zero-based index of the key that decrypted the response. A session that has reloaded its key
    /// file replaces the index into the keyring with the position in the file.
    std::size_t keyIndex = 0;
    /// True if a key is configured and the settings do not allow for plaintext peers.
    bool expectsEncryption = false;
    bool compressed = false;
    /// True if fetched through dskit's transport, which does not use UDP.
    bool tcpOnly = false;
    /// True if rows or user state are missing. `reason` gives the cause.
    bool partial = false;
    base::LocalizedText reason;
    /// This view's share of the ViewBudget of a poller or decoder. Empty for another source.
    std::shared_ptr<const void> lease = {};
    StateOmission omitted = {};
    /// The records of the application state. Null if no product has recognized the state. The
    /// poller never sets it; see diagnosis::Analyzer::decodeState().
    DecodedStateRef state = {};
    /// Size of the application state in the response before compression, even if the view does not
    /// keep that state.
    std::size_t userStateBytes = 0;

    /// Returns the row for `name`, or null if the node is not listed.
    const ViewRow* find(std::string_view name) const;
    /// Returns `keyIndex`, or nullopt for a plaintext response.
    std::optional<std::size_t> key() const {
        return encrypted ? std::optional(keyIndex) : std::nullopt;
    }
    /// Returns true if `state` has all records that the node has.
    bool hasCompleteState() const { return state && !state->isTruncated && !partial; }
    /// Returns the memory use of the application state in bytes.
    std::size_t stateBytes() const { return userState.size() + (state ? state->byteSize() : 0); }
    base::Duration elapsed() const { return receivedAt - requestedAt; }
};
using MemberViewRef = std::shared_ptr<const MemberView>;

}  // namespace swimscope::poller
