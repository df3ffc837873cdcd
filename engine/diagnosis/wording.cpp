#include "engine/diagnosis/wording.h"

#include "engine/diagnosis/member_from_row.h"

namespace swimscope::diagnosis {

Sentence stateWord(swim::State state) {
    switch (state) {
        case swim::State::Alive:
            return sentence("alive");
        case swim::State::Suspect:
            return sentence("suspect");
        case swim::State::Dead:
            return sentence("dead");
        case swim::State::Left:
            break;
    }
    return sentence("left");
}

Sentence beliefWord(watch::Belief belief) {
    return belief == watch::Belief::Unknown ? sentence("unknown") : stateWord(stateOf(belief));
}

Sentence verdictWord(Verdict verdict) {
    switch (verdict) {
        case Verdict::Unknown:
            return sentence("unknown");
        case Verdict::Alive:
            return sentence("alive");
        case Verdict::Suspect:
            return sentence("suspect");
        case Verdict::Dead:
            return sentence("dead");
        case Verdict::Left:
            break;
    }
    return sentence("left");
}

Sentence heldAt(const std::string& holder, const watch::Row& row) {
    return heldAt({holder}, row.belief, row.incarnation);
}

Sentence heldAt(const std::vector<std::string>& holders, watch::Belief belief,
                std::uint32_t incarnation) {
    return plural(holders.size(), "{0} holds it {1} at incarnation {2}",
                  "{0} hold it {1} at incarnation {2}", listed(holders, 8), beliefWord(belief),
                  incarnation);
}

Sentence ofWhom(const Sentence& what, const std::vector<std::string>& names) {
    return sentence("{0}: {1}", what, listed(names, 16));
}

Sentence splitInWords(const std::vector<std::vector<std::string>>& groups) {
    constexpr std::size_t kShown = 6;
    Sentence all = listed(groups[0], 4);
    for (std::size_t i = 1; i < groups.size() && i < kShown; ++i) {
        all = sentence("{0} | {1}", all, listed(groups[i], 4));
    }
    if (groups.size() > kShown) {
        all = sentence("{0} | {1}", all, sentence("{0} more", groups.size() - kShown));
    }
    return groups.size() == 2 ? sentence("split in two: {0}", all)
                              : sentence("split in {0}: {1}", groups.size(), all);
}

Sentence observers(std::size_t count) {
    return counted(count, "{0} observer", "{0} observers");
}

}  // namespace swimscope::diagnosis
