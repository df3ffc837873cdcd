#include "engine/simulator/sim/network/link.h"

namespace swimscope::sim {

namespace {

base::Duration drawDelay(const Link& link, base::Random& random) {
    base::Duration delay = link.latency.draw(random);
    if (occursWithProbability(link.reorder, random)) {
        delay += Latency::uniform({}, link.reorderBy).draw(random);
    }
    return delay;
}

}  // namespace

bool occursWithProbability(double probability, base::Random& random) {
    return probability > 0 && (probability >= 1 || random.nextDouble() < probability);
}

PacketDelivery sampleDelivery(const Link& link, base::Random& random) {
    PacketDelivery delivery;
    if (occursWithProbability(link.loss, random)) {
        delivery.lost = true;
        return delivery;
    }
    delivery.delay = drawDelay(link, random);
    if (occursWithProbability(link.duplicate, random)) {
        delivery.duplicated = true;
        delivery.secondDelay = drawDelay(link, random);
    }
    return delivery;
}

}  // namespace swimscope::sim
