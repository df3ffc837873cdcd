#include "engine/session/lab/guest_watch.h"

#include <algorithm>
#include <variant>

#include "engine/session/entropy.h"
#include "engine/session/limits.h"

namespace swimscope::session {

namespace {

/// Nothing for a number that memberlist does not know.
std::optional<swim::State> stateHeld(watch::Belief belief) {
    switch (belief) {
        case watch::Belief::Alive:
            return swim::State::Alive;
        case watch::Belief::Suspect:
            return swim::State::Suspect;
        case watch::Belief::Dead:
            return swim::State::Dead;
        case watch::Belief::Left:
            return swim::State::Left;
        case watch::Belief::Unknown:
            break;
    }
    return std::nullopt;
}

/// What the observer's table says of all hosts, where that is not that they live.
void addBeliefs(const sim::Truth& truth, sim::HostId observer, const watch::View& view,
                std::vector<sim::LabBelief>& beliefs) {
    for (std::size_t i = 0; i < truth.size(); ++i) {
        const auto subject = static_cast<sim::HostId>(i + 1);
        const watch::Row* row = view.find(truth.host(subject).name);
        const auto held = row != nullptr ? stateHeld(row->belief) : std::nullopt;
        if (held != swim::State::Alive && (row == nullptr || held)) {
            beliefs.push_back({observer, subject, held});
        }
    }
}

}  // namespace

GuestWatch::GuestWatch(net::Loop& loop, const sim::LabWorld& world, Say say)
    : m_loop(loop), m_world(world), m_say(std::move(say)) {}

GuestWatch::~GuestWatch() = default;

base::Status GuestWatch::bind(const base::IpAddress& on) {
    auto sockets = net::Sockets::bind(m_loop, {on, 0});
    if (!sockets) {
        return base::Error{sockets.error()};
    }
    m_address = on;
    watch::Options options;
    options.self = (*sockets)->local();
    m_watcher =
        std::make_unique<watch::Watcher>(options, m_world.options().secrets.security(), drawSeed());
    m_driver = std::make_unique<net::Driver>(m_loop, *std::move(sockets), *m_watcher,
                                             [this](base::Instant) { drain(); });
    return {};
}

void GuestWatch::start() {
    m_driver->start();
    tick();
}

void GuestWatch::close() {
    m_alive.reset();
    m_driver.reset();
}

void GuestWatch::tick() {
    readTables();
    measureLinks();
    publish();
    m_loop.after(kGuestInterval, [weak = std::weak_ptr<GuestWatch*>(m_alive)] {
        if (const auto alive = weak.lock()) {
            (*alive)->tick();
        }
    });
}

void GuestWatch::ask(watch::Command command) {
    m_watcher->command(m_loop.now(), ++m_lastId, std::move(command));
    m_driver->flush();
}

void GuestWatch::readTables() {
    const base::Instant now = m_loop.now();
    for (std::size_t i = 0; i < m_world.truth().size(); ++i) {
        const auto id = static_cast<sim::HostId>(i + 1);
        if (!m_world.truth().host(id).outside) {
            continue;
        }
        Guest& guest = m_read[id];
        if (guest.view != nullptr && now - guest.view->answeredAt > kGuestSilent) {
            guest.view = nullptr;
        }
        if (now >= guest.nextAsked) {
            guest.nextAsked = now + (guest.view != nullptr ? kGuestInterval : kGuestSilent);
            ask(watch::Peek{m_world.addressOf(id).toString()});
        }
    }
}

/// Programs on one computer always reach each other, so that only a network is worth it.
void GuestWatch::measureLinks() {
    std::set<std::string> present;
    for (const auto& [id, guest] : m_read) {
        if (guest.view != nullptr) {
            present.insert(m_world.truth().host(id).name);
        }
    }
    const base::Instant now = m_loop.now();
    const bool due = present != m_measured || now - m_measuredAt > kGuestLinksAgain;
    if (m_address.isLoopback() || m_measuring != 0 || present.size() < 2 || !due) {
        return;
    }
    std::erase_if(m_links, [&present](const auto& link) {
        return !present.contains(link.first.first) || !present.contains(link.first.second);
    });
    m_measured = present;
    m_measuredAt = now;
    m_measuring = m_lastId + 1;
    ask(watch::MeasureLinks{{}, std::move(present)});
}

void GuestWatch::drain() {
    m_watcher->takeEvents(m_events);
    for (const watch::Event& event : std::exchange(m_events, {})) {
        if (const auto* answered = std::get_if<watch::Answered>(&event)) {
            onView(answered->view);
        } else if (const auto* link = std::get_if<watch::LinkProbed>(&event)) {
            if (link->verdict != watch::LinkProbed::Verdict::HelperUnresponsive) {
                m_links[{link->from, link->to}] =
                    link->verdict == watch::LinkProbed::Verdict::Reaches;
            }
        } else if (const auto* outcome = std::get_if<watch::Outcome>(&event)) {
            if (outcome->final && outcome->id == m_measuring) {
                m_measuring = 0;
            }
        }
    }
}

void GuestWatch::onView(const watch::ViewRef& view) {
    for (auto& [id, guest] : m_read) {
        const bool there = view->observer.empty() ? m_world.addressOf(id) == view->asked
                                                  : m_world.truth().host(id).name == view->observer;
        if (there) {
            guest.view = view;
        }
    }
}

/// Whoever shares a computer with the other one, or with the lab, needs no network for it.
bool GuestWatch::onOtherComputers(const std::string& from, const std::string& to) const {
    const auto addressOf = [this](const std::string& name) {
        const sim::HostId id = m_world.truth().find(name);
        return id == sim::kNoHost ? m_address : m_world.addressOf(id).ip.unmapped();
    };
    const base::IpAddress a = addressOf(from);
    const base::IpAddress b = addressOf(to);
    return a != b && a != m_address && b != m_address;
}

/// A round begins with one pair of each guest, so that the first answers are a fair sample.
void GuestWatch::judgeLinks(sim::LabGuests& now) const {
    std::size_t pairs = 0;
    std::size_t apart = 0;
    for (const auto& [pair, reaches] : m_links) {
        if (onOtherComputers(pair.first, pair.second)) {
            ++pairs;
            apart += reaches ? 0 : 1;
        }
    }
    if (pairs == 0) {
        return;
    }
    if (pairs < m_measured.size()) {
        now.reach = m_guests->reach;
        now.separated = m_guests->separated;
        return;
    }
    now.separated = apart * 10 >= pairs * 9;
    if (now.separated) {
        now.reach = base::sentence(
            "This network keeps its computers apart (client isolation), so guests may accuse each "
            "other although they run: take a cable, a phone's hotspot, or this computer as the "
            "access point");
    } else if (apart == 0) {
        now.reach = base::sentence("The guests reach each other");
    } else {
        now.reach = base::sentence(
            "{0} of {1} pairs of guests do not reach each other, which a firewall on one of their "
            "computers can do",
            apart, pairs);
    }
}

void GuestWatch::publish() {
    sim::LabGuests now;
    for (const auto& [id, guest] : m_read) {
        if (guest.view != nullptr) {
            now.read.emplace(id, guest.view->answeredAt);
            addBeliefs(m_world.truth(), id, *guest.view, now.beliefs);
        }
    }
    judgeLinks(now);
    if (now.separated != m_guests->separated && !now.reach.empty()) {
        m_say(now.separated, now.reach);
    }
    if (!(now == *m_guests)) {
        m_guests = std::make_shared<const sim::LabGuests>(std::move(now));
    }
}

}  // namespace swimscope::session
