#pragma once

#include <algorithm>
#include <memory>
#include <string>
#include <utility>

#include "engine/base/address.h"
#include "engine/dialect/tags.h"
#include "engine/watch/event.h"
#include "engine/watch/view.h"

namespace swimscope::test {

/// An address of its own for each name, the same in every view.
inline base::Endpoint addressOf(const std::string& name) {
    std::uint32_t sum = 2166136261u;
    for (const char letter : name) {
        sum = (sum ^ static_cast<std::uint8_t>(letter)) * 16777619u;
    }
    return {
        base::IpAddress::v4(10, static_cast<std::uint8_t>(sum >> 16),
                            static_cast<std::uint8_t>(sum >> 8), static_cast<std::uint8_t>(sum)),
        7946};
}

/// A view as a sentence: `ViewBuilder("api-02").at(3s).alive("api-02").dead("db-3", 4).build()`.
class ViewBuilder {
public:
    explicit ViewBuilder(std::string observer) {
        m_view.asked = addressOf(observer);
        m_view.observer = std::move(observer);
    }

    ViewBuilder& at(base::Duration sinceStart) {
        m_view.askedAt = base::Instant{} + sinceStart;
        m_view.answeredAt = m_view.askedAt + std::chrono::milliseconds(1);
        return *this;
    }
    ViewBuilder& asked(const std::string& endpoint) {
        m_view.asked = *base::Endpoint::parse(endpoint);
        return *this;
    }
    ViewBuilder& alive(const std::string& name, std::uint32_t incarnation = 1) {
        return row(name, watch::Belief::Alive, incarnation);
    }
    ViewBuilder& suspect(const std::string& name, std::uint32_t incarnation = 1) {
        return row(name, watch::Belief::Suspect, incarnation);
    }
    ViewBuilder& dead(const std::string& name, std::uint32_t incarnation = 1) {
        return row(name, watch::Belief::Dead, incarnation);
    }
    ViewBuilder& left(const std::string& name, std::uint32_t incarnation = 1) {
        return row(name, watch::Belief::Left, incarnation);
    }
    ViewBuilder& row(const std::string& name, watch::Belief belief, std::uint32_t incarnation) {
        m_name = name;
        put({wire::Identity::of({name, addressOf(name), {}, {1, 5, 2, 2, 5, 4}}), incarnation,
             belief});
        return *this;
    }

    // What follows changes the last row.
    ViewBuilder& meta(std::string_view text) {
        return edit([&](Said& said) { said.meta = base::toBytes(text); });
    }
    ViewBuilder& tags(const dialect::Tags& tags) {
        return edit([&](Said& said) { said.meta = dialect::encodeTagMap(tags); });
    }
    ViewBuilder& versions(base::Bytes versions) {
        return edit([&](Said& said) { said.versions = std::move(versions); });
    }
    ViewBuilder& address(const std::string& endpoint) {
        return edit([&](Said& said) { said.address = *base::Endpoint::parse(endpoint); });
    }

    ViewBuilder& state(base::Bytes state) {
        m_view.userState = std::move(state);
        return *this;
    }
    /// With this one of our keys, from 0.
    ViewBuilder& encrypted(std::size_t key = 0) {
        m_view.encrypted = true;
        m_view.key = key;
        return *this;
    }
    ViewBuilder& partial(base::Words why = base::verbatim("the answer breaks off")) {
        m_view.partial = true;
        m_view.why = std::move(why);
        return *this;
    }

    watch::ViewRef build() const { return std::make_shared<watch::View>(m_view); }
    operator watch::ViewRef() const { return build(); }
    watch::Answered answered() const { return {build()}; }

private:
    struct Said {
        base::Endpoint address;
        base::Bytes meta;
        base::Bytes versions;
    };

    static bool byName(const watch::Row& row, std::string_view name) { return row.name() < name; }

    void put(watch::Row row) {
        std::vector<watch::Row>& rows = m_view.rows.edit();
        const auto at = std::lower_bound(rows.begin(), rows.end(), row.name(), byName);
        if (at != rows.end() && at->name() == row.name()) {
            *at = std::move(row);
        } else {
            rows.insert(at, std::move(row));
        }
    }
    template <typename Change>
    ViewBuilder& edit(Change change) {
        std::vector<watch::Row>& rows = m_view.rows.edit();
        const auto at = std::lower_bound(rows.begin(), rows.end(), m_name, byName);
        const wire::Identity& was = *at->identity;
        Said said{was.address(), base::toBytes(was.meta()), base::toBytes(was.versionBytes())};
        change(said);
        at->identity = wire::Identity::of(m_name, said.address, said.meta, said.versions);
        return *this;
    }

    watch::View m_view;
    /// Of the last row.
    std::string m_name;
};

}  // namespace swimscope::test
