#include "engine/node/swim/key_policy.h"

namespace swimscope::swim {

base::Status checkKeyChange(const wire::Security& security, bool isAdding, bool hasPeers) {
    if (security.encryptionEnabled()) {
        return {};
    }
    if (!isAdding) {
        return base::Error{base::phrase("the cluster is not encrypted")};
    }
    if (hasPeers && (security.verifyIncoming || security.verifyOutgoing)) {
        return base::Error{
            base::phrase("the cluster is not encrypted, so a key would isolate "
                         "the local node")};
    }
    return {};
}

base::Phrase describeVerification(const wire::Security& security) {
    const base::Phrase incoming = security.verifyIncoming
                                      ? base::phrase("Incoming plaintext: rejected")
                                      : base::phrase("Incoming plaintext: accepted");
    const base::Phrase outgoing = security.verifyOutgoing
                                      ? base::phrase("outgoing traffic: encrypted")
                                      : base::phrase("outgoing traffic: not encrypted");
    if (security.encryptionEnabled()) {
        return base::phrase("{0}, {1}", incoming, outgoing);
    }
    return base::phrase("{0}, {1} (takes effect when a key is installed)", incoming, outgoing);
}

}  // namespace swimscope::swim
