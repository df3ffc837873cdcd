#include "engine/node/wire/security.h"

#include "engine/node/wire/limits.h"

namespace swimscope::wire {

std::size_t Security::encryptionOverhead() const {
    if (!encryptionEnabled()) {
        return 0;
    }
    return encryptionVersion() == 0 ? kEncryptReserveV0 : kEncryptReserveV1;
}

}  // namespace swimscope::wire
