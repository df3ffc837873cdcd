#include "engine/diagnosis/comparisons.h"

#include "engine/diagnosis/metadata_findings.h"
#include "engine/diagnosis/product_findings.h"
#include "engine/diagnosis/version_findings.h"
#include "engine/dialect/member_role.h"

namespace swimscope::diagnosis {

void Comparisons::answered(const watch::View& view, const dialect::PeekState& state) {
    if (view.partial || view.observer.empty()) {
        return;
    }
    // Our own nodes keep clocks of their own while they are alone.
    const watch::Row* own = view.find(view.observer);
    if (own != nullptr && dialect::isSwimscope(own->identity->meta())) {
        return;
    }
    if (const auto* agent = std::get_if<dialect::SerfPushPull>(&state)) {
        m_serf.answered(view, *agent);
        m_orders.answered(view, *agent);
    } else if (const auto* replica = std::get_if<dialect::AlertmanagerState>(&state)) {
        m_replicas.answered(view, *replica);
    }
}

void Comparisons::hear(const watch::LinkProbed& event) {
    m_roundTrips.probed(event);
    m_settings.probed(event);
}

void Comparisons::hear(const watch::PulseTaken& event) {
    m_settings.pulse(event);
    m_addresses.pulse(event);
}

void Comparisons::find(const Situation& situation, bool split, std::vector<Finding>& out) {
    for (const std::size_t member : situation.opinions().differing()) {
        findMetadataDifference(situation, member, out);
    }
    m_roundTrips.find(out);
    m_settings.find(situation, out);
    m_addresses.find(situation, out);
    findVersionRange(situation, out);
    // Agents that do not hear each other lack each other's news.
    if (!split) {
        m_serf.find(situation, out);
        m_orders.find(situation, out);
    }
    m_replicas.find(situation, out);
    findMergedProducts(situation, out);
}

}  // namespace swimscope::diagnosis
