#include "engine/simulator/sim/state_text.h"

namespace swimscope::sim {

base::Phrase formatState(swim::State state) {
    switch (state) {
        case swim::State::Alive:
            return base::phrase("alive");
        case swim::State::Suspect:
            return base::phrase("suspect");
        case swim::State::Dead:
            return base::phrase("dead");
        case swim::State::Left:
            return base::phrase("left");
        case swim::State::Unknown:
            break;
    }
    return base::phrase("unknown");
}

}  // namespace swimscope::sim
