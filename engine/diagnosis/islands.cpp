#include "engine/diagnosis/islands.h"

#include <algorithm>
#include <numeric>

namespace swimscope::diagnosis {

namespace {

/// Of the beliefs across the water, this part may still say alive while a split becomes known.
constexpr std::size_t kStillAliveOneIn = 10;

bool isAlive(std::optional<watch::Belief> held) {
    return held == watch::Belief::Alive;
}

}  // namespace

Islands::Islands(const Situation& situation)
    : m_situation(situation), m_parents(situation.witnesses()) {
    std::iota(m_parents.begin(), m_parents.end(), std::size_t{0});
    for (std::size_t witness = 0; witness < situation.witnesses(); ++witness) {
        m_rows.push_back(situation.opinions().findMember(situation.name(witness)));
    }
    if (whole()) {
        std::fill(m_parents.begin(), m_parents.end(), std::size_t{0});
    } else {
        joinAll();
        joinUnnamed();
    }
    collect();
    bridge();
}

/// Every observer holds every witness alive: by far the most usual case, and known already.
bool Islands::whole() const {
    return std::all_of(m_rows.begin(), m_rows.end(), [this](const auto& row) {
        if (!row) {
            return false;
        }
        const Tally tally = m_situation.opinions().tally(*row);
        return tally.alive == tally.all();
    });
}

/// An answer that nobody could name is no member that others could hold alive: it goes with the
/// first whom it holds alive.
void Islands::joinUnnamed() {
    for (std::size_t a = 0; a < m_parents.size(); ++a) {
        for (std::size_t b = 0; b < m_parents.size() && !m_rows[a]; ++b) {
            const bool holds = m_rows[b] && isAlive(m_situation.held(*m_rows[b], a));
            if (a != b && (holds || !m_rows[b])) {
                join(b, a);
                break;
            }
        }
    }
}

bool Islands::holdEachOther(std::size_t a, std::size_t b) const {
    return m_rows[a] && m_rows[b] && isAlive(m_situation.held(*m_rows[b], a)) &&
           isAlive(m_situation.held(*m_rows[a], b));
}

/// Nearly everybody goes with the first of its group; what is left to compare are the groups.
void Islands::joinAll() {
    std::vector<Group> groups;
    for (std::size_t witness = 0; witness < m_parents.size(); ++witness) {
        const auto known = std::find_if(groups.begin(), groups.end(), [&](const Group& group) {
            return holdEachOther(group.front(), witness);
        });
        if (known == groups.end()) {
            groups.push_back({witness});
        } else {
            join(known->front(), witness);
            known->push_back(witness);
        }
    }
    for (std::size_t a = 0; a < groups.size(); ++a) {
        for (std::size_t b = a + 1; b < groups.size(); ++b) {
            if (root(groups[a].front()) != root(groups[b].front()) && meet(groups[a], groups[b])) {
                join(groups[a].front(), groups[b].front());
            }
        }
    }
}

/// Two of them hold each other alive.
bool Islands::meet(const Group& a, const Group& b) const {
    return std::any_of(a.begin(), a.end(), [&](std::size_t left) {
        const OpinionTable::Voice voice = m_situation.voice(left);
        return std::any_of(b.begin(), b.end(), [&](std::size_t right) {
            return m_rows[right] && isAlive(voice.held(*m_rows[right])) &&
                   holdEachOther(left, right);
        });
    });
}

std::size_t Islands::root(std::size_t witness) {
    while (m_parents[witness] != witness) {
        m_parents[witness] = m_parents[m_parents[witness]];
        witness = m_parents[witness];
    }
    return witness;
}

void Islands::join(std::size_t a, std::size_t b) {
    m_parents[root(b)] = root(a);
}

void Islands::collect() {
    std::vector<std::vector<std::size_t>> byRoot(m_parents.size());
    for (std::size_t witness = 0; witness < m_parents.size(); ++witness) {
        byRoot[root(witness)].push_back(witness);
    }
    m_groups.clear();
    for (auto& group : byRoot) {
        if (!group.empty()) {
            m_groups.push_back(std::move(group));
        }
    }
    std::stable_sort(m_groups.begin(), m_groups.end(),
                     [](const auto& a, const auto& b) { return a.size() > b.size(); });
    m_groupOf.assign(m_parents.size(), 0);
    for (std::size_t group = 0; group < m_groups.size(); ++group) {
        for (const std::size_t witness : m_groups[group]) {
            m_groupOf[witness] = group;
        }
    }
}

/// Groups that are not truly apart become one: only one side lost the other, or not all of it did.
void Islands::bridge() {
    for (bool again = true; again;) {
        again = false;
        for (std::size_t a = 0; a < m_groups.size() && !again; ++a) {
            for (std::size_t b = a + 1; b < m_groups.size() && !again; ++b) {
                if (!apart(m_groups[a], m_groups[b])) {
                    join(m_groups[a][0], m_groups[b][0]);
                    again = true;
                }
            }
        }
        if (again) {
            collect();
        }
    }
}

bool Islands::strangers() const {
    if (!split()) {
        return false;
    }
    std::vector<bool> answers(m_situation.members(), false);
    for (const auto& row : m_rows) {
        if (row) {
            answers[*row] = true;
        }
    }
    // Whom one side lost and the other one is were members together; its own dead prove nothing.
    bool remembers = false;
    for (const std::size_t member : m_situation.notable()) {
        const std::string_view said = m_situation.status(member).serfStatus();
        remembers = remembers || !said.empty();
        if (said == "failed" && answers[member]) {
            return false;
        }
    }
    if (!remembers) {
        return false;
    }
    for (std::size_t a = 0; a < m_rows.size(); ++a) {
        for (std::size_t b = 0; b < m_rows.size(); ++b) {
            if (m_groupOf[a] != m_groupOf[b] && (!m_rows[b] || m_situation.held(*m_rows[b], a))) {
                return false;
            }
        }
    }
    return true;
}

/// How often somebody of `a` holds somebody of `b` alive.
std::size_t Islands::holding(const Group& a, const Group& b) const {
    std::size_t alive = 0;
    for (const std::size_t left : a) {
        const OpinionTable::Voice voice = m_situation.voice(left);
        for (const std::size_t right : b) {
            alive += m_rows[right] && isAlive(voice.held(*m_rows[right])) ? 1 : 0;
        }
    }
    return alive;
}

/// While a split becomes known, the one side may have given up the other before the other one has;
/// a single member that gives up many may as well be the one that is wrong.
bool Islands::apart(const Group& a, const Group& b) const {
    const std::size_t pairs = a.size() * b.size();
    const auto [fewer, more] = std::minmax({holding(a, b), holding(b, a)});
    const bool forming = std::min(a.size(), b.size()) > 1 && fewer == 0 && 2 * more <= pairs;
    return forming || (fewer + more) * kStillAliveOneIn <= 2 * pairs;
}

}  // namespace swimscope::diagnosis
