#include "engine/diagnosis/answering_names.h"

#include <algorithm>

#include "engine/diagnosis/limits.h"

namespace swimscope::diagnosis {

namespace {

/// No process ends and starts again elsewhere within this.
constexpr base::Duration kOneMoment = std::chrono::seconds(1);

}  // namespace

std::set<std::string> AnsweringNames::Place::names() const {
    std::set<std::string> all;
    for (const Turn& turn : turns) {
        all.insert(turn.name);
    }
    return all;
}

bool AnsweringNames::Place::returns() const {
    return names().size() < turns.size();
}

void AnsweringNames::answered(const watch::View& view) {
    if (!view.observer.empty()) {
        return heard(view, view.observer);
    }
    // Nobody gave the table for certain, and yet somebody answered to a name.
    for (const std::string& name : {view.before, view.after}) {
        if (!name.empty()) {
            heard(view, name);
        }
    }
}

void AnsweringNames::heard(const watch::View& view, const std::string& name) {
    if (m_places.size() >= kMaxTracked && m_places.count(view.asked) == 0) {
        return;
    }
    Place& place = m_places[view.asked];
    place.address = view.asked;
    if (place.turns.empty() || place.turns.back().name != name) {
        if (place.turns.size() >= kMaxTurns) {
            place.turns.erase(place.turns.begin());
        }
        place.turns.push_back({name, view.answeredAt, view.answeredAt});
    }
    place.turns.back().last = view.answeredAt;
    const watch::Row* own = view.find(name);
    place.turns.back().atHome = own && own->identity->address().reaches(view.asked);
}

std::vector<const AnsweringNames::Place*> AnsweringNames::shared(base::Instant from) const {
    std::vector<const Place*> found;
    for (const auto& entry : m_places) {
        const auto& turns = entry.second.turns;
        if (turns.size() > 1 && turns[turns.size() - 2].last >= from) {
            found.push_back(&entry.second);
        }
    }
    return found;
}

std::map<std::string, std::vector<base::Endpoint>> AnsweringNames::twins(base::Instant from) const {
    std::map<std::string, std::vector<const Place*>> homes;
    for (const auto& entry : m_places) {
        const Place& place = entry.second;
        if (!place.turns.empty() && place.turns.back().atHome && place.turns.back().last >= from) {
            homes[place.turns.back().name].push_back(&place);
        }
    }
    std::map<std::string, std::vector<base::Endpoint>> found;
    for (const auto& [name, places] : homes) {
        const auto [first, last] =
            std::minmax_element(places.begin(), places.end(), [](const Place* a, const Place* b) {
                return a->turns.back().last < b->turns.back().last;
            });
        if (places.size() > 1 &&
            (*last)->turns.back().last < (*first)->turns.back().last + kOneMoment) {
            for (const Place* place : places) {
                found[name].push_back(place->address);
            }
        }
    }
    return found;
}

bool AnsweringNames::isShared(const base::Endpoint& address) const {
    const auto known = m_places.find(address);
    return known != m_places.end() && known->second.returns();
}

const std::string& AnsweringNames::lastAt(const base::Endpoint& address) const {
    static const std::string kNobody;
    const auto known = m_places.find(address);
    return known == m_places.end() || known->second.turns.empty() ? kNobody
                                                                  : known->second.turns.back().name;
}

}  // namespace swimscope::diagnosis
