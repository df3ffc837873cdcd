#include "engine/node/wire/label.h"

#include "engine/node/wire/limits.h"
#include "engine/node/wire/message.h"

namespace swimscope::wire {

namespace {

constexpr std::uint8_t kLabelByte = static_cast<std::uint8_t>(MessageType::HasLabel);
constexpr std::size_t kLabelPrefix = 2;

LabelCheck makeRefusedResult(base::LocalizedText reason) {
    return {LabelCheck::Verdict::Refused, 0, std::move(reason)};
}

/// Returns the label, truncated to the maximum length that the header can encode.
std::string_view truncatedLabel(const Security& security) {
    return std::string_view(security.label).substr(0, kMaxLabel);
}

}  // namespace

LabelCheck checkLabel(base::BytesView bytes, const Security& security) {
    if (bytes.empty()) {
        return {};
    }
    if (bytes[0] != kLabelByte) {
        const bool expected = !security.skipInboundLabelCheck && !security.label.empty();
        return expected ? makeRefusedResult(base::phrase("missing cluster label"))
                        : LabelCheck{LabelCheck::Verdict::Accepted};
    }
    if (security.skipInboundLabelCheck) {
        return makeRefusedResult(
            base::phrase("unexpected label header (a proxy should have removed it)"));
    }
    if (bytes.size() < kLabelPrefix) {
        return {};
    }
    const std::size_t length = bytes[1];
    if (length == 0) {
        return makeRefusedResult(base::phrase("the label is empty"));
    }
    if (bytes.size() < kLabelPrefix + length) {
        return {};
    }
    if (base::asText(bytes.subspan(kLabelPrefix, length)) != truncatedLabel(security)) {
        return makeRefusedResult(base::phrase("cluster label mismatch"));
    }
    return {LabelCheck::Verdict::Accepted, kLabelPrefix + length};
}

void appendLabelHeader(const Security& security, base::Bytes& out) {
    const std::string_view label = truncatedLabel(security);
    if (label.empty()) {
        return;
    }
    out.push_back(kLabelByte);
    out.push_back(static_cast<std::uint8_t>(label.size()));
    out.insert(out.end(), label.begin(), label.end());
}

}  // namespace swimscope::wire
