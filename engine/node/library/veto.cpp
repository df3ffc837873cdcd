#include "engine/node/library/veto.h"

#include <exception>
#include <span>
#include <stdexcept>
#include <vector>

#include "engine/node/library/member_conversion.h"

namespace swimscope::library {

namespace {

thread_local bool isInVeto = false;

template <typename Veto, typename Argument>
Rejection runVeto(const Veto& veto, const Argument& argument) {
    Rejection rejection;
    isInVeto = true;
    try {
        rejection = veto(argument);
    } catch (const std::exception& error) {
        rejection = error.what();
    } catch (...) {
        rejection = "the veto threw an exception";
    }
    isInVeto = false;
    return rejection;
}

}  // namespace

void installVetoes(const Config& config, swim::Options& options) {
    if (config.vetoMerge) {
        options.vetoMerge = [veto = config.vetoMerge](std::span<const swim::PeerInfo> peers) {
            std::vector<Member> members;
            members.reserve(peers.size());
            for (const swim::PeerInfo& peer : peers) {
                members.push_back(toMember(*peer.identity, peer.state));
            }
            return runVeto(veto, members);
        };
    }
    if (config.vetoAlive) {
        options.vetoAlive = [veto = config.vetoAlive,
                             localName = options.name](const swim::PeerInfo& peer) {
            // Accept messages about the local node, which must refute those from before a restart.
            if (peer.identity->name() == localName) {
                return Rejection();
            }
            return runVeto(veto, toMember(*peer.identity, peer.state));
        };
    }
}

void throwIfInVeto() {
    if (isInVeto) {
        throw std::logic_error("Cannot call Cluster from a veto: it runs on the node's thread");
    }
}

}  // namespace swimscope::library
