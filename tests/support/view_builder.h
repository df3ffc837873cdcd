#pragma once

#include <algorithm>
#include <memory>
#include <string>
#include <utility>

#include "engine/common/base/address.h"
#include "engine/monitor/poller/event.h"
#include "engine/monitor/poller/member_view.h"
#include "engine/node/app_protocols/tags.h"

namespace swimscope::test {

/// Derives a stable address from a node name. The port varies too, and is no product's default, so
/// that code that uses the default port or the wrong node's port fails a test.
inline base::Endpoint addressForName(const std::string& name) {
    std::uint32_t sum = 2166136261u;
    for (const char letter : name) {
        sum = (sum ^ static_cast<std::uint8_t>(letter)) * 16777619u;
    }
    return {
        base::IpAddress::v4(10, static_cast<std::uint8_t>(sum >> 16),
                            static_cast<std::uint8_t>(sum >> 8), static_cast<std::uint8_t>(sum)),
        static_cast<std::uint16_t>(6000 + sum % 997)};
}

/// Fluent builder for member views. Example:
/// `ViewBuilder("api-02").at(3s).alive("api-02").dead("db-3", 4).build()`.
class ViewBuilder {
public:
    explicit ViewBuilder(std::string observer) {
        m_view.address = addressForName(observer);
        m_view.observer = std::move(observer);
    }

    ViewBuilder& at(base::Duration sinceStart) {
        m_view.requestedAt = base::Instant{} + sinceStart;
        m_view.receivedAt = m_view.requestedAt + std::chrono::milliseconds(1);
        return *this;
    }
    ViewBuilder& polledAddress(const std::string& endpoint) {
        m_view.address = *base::Endpoint::parse(endpoint);
        return *this;
    }
    ViewBuilder& alive(const std::string& name, std::uint32_t incarnation = 1) {
        return row(name, wire::NodeState::Alive, incarnation);
    }
    ViewBuilder& suspect(const std::string& name, std::uint32_t incarnation = 1) {
        return row(name, wire::NodeState::Suspect, incarnation);
    }
    ViewBuilder& dead(const std::string& name, std::uint32_t incarnation = 1) {
        return row(name, wire::NodeState::Dead, incarnation);
    }
    ViewBuilder& left(const std::string& name, std::uint32_t incarnation = 1) {
        return row(name, wire::NodeState::Left, incarnation);
    }
    ViewBuilder& row(const std::string& name, wire::NodeState state, std::uint32_t incarnation) {
        m_name = name;
        put({wire::Identity::create({name, addressForName(name), {}, {1, 5, 2, 2, 5, 4}}),
             incarnation, state});
        return *this;
    }

    // The following methods modify the row that was added last.
    ViewBuilder& meta(std::string_view text) {
        return edit([&](IdentityFields& fields) { fields.meta = base::toBytes(text); });
    }
    ViewBuilder& tags(const app_protocols::Tags& tags) {
        return edit(
            [&](IdentityFields& fields) { fields.meta = app_protocols::encodeTagMap(tags); });
    }
    ViewBuilder& versions(base::Bytes versions) {
        return edit([&](IdentityFields& fields) { fields.versions = std::move(versions); });
    }
    ViewBuilder& address(const std::string& endpoint) {
        return edit(
            [&](IdentityFields& fields) { fields.address = *base::Endpoint::parse(endpoint); });
    }

    ViewBuilder& state(base::Bytes state) {
        m_view.userState = std::move(state);
        return *this;
    }
    /// Marks the view as decrypted with the key at this keyring index.
    ViewBuilder& encrypted(std::size_t key = 0) {
        m_view.encrypted = true;
        m_view.keyIndex = key;
        return *this;
    }
    ViewBuilder& partial(base::LocalizedText reason = base::verbatim("truncated response")) {
        m_view.partial = true;
        m_view.reason = std::move(reason);
        return *this;
    }

    poller::MemberViewRef build() const { return std::make_shared<poller::MemberView>(m_view); }
    operator poller::MemberViewRef() const { return build(); }
    poller::FetchSucceeded buildEvent() const { return {build()}; }

private:
    struct IdentityFields {
        base::Endpoint address;
        base::Bytes meta;
        base::Bytes versions;
    };

    static bool byName(const poller::ViewRow& row, std::string_view name) {
        return row.name() < name;
    }

    void put(poller::ViewRow row) {
        std::vector<poller::ViewRow>& rows = m_view.rows.edit();
        const auto at = std::lower_bound(rows.begin(), rows.end(), row.name(), byName);
        if (at != rows.end() && at->name() == row.name()) {
            *at = std::move(row);
        } else {
            rows.insert(at, std::move(row));
        }
    }
    template <typename Change>
    ViewBuilder& edit(Change change) {
        std::vector<poller::ViewRow>& rows = m_view.rows.edit();
        const auto at = std::lower_bound(rows.begin(), rows.end(), m_name, byName);
        const wire::Identity& previous = *at->identity;
        IdentityFields fields{previous.address(), base::toBytes(previous.meta()),
                              base::toBytes(previous.versionBytes())};
        change(fields);
        at->identity = wire::Identity::create(m_name, fields.address, fields.meta, fields.versions);
        return *this;
    }

    poller::MemberView m_view;
    /// Name of the row that was added last.
    std::string m_name;
};

}  // namespace swimscope::test
