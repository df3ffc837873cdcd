#pragma once

#include <chrono>
#include <string>
#include <string_view>
#include <vector>

#include "engine/common/base/bytes.h"
#include "engine/common/base/time.h"
#include "engine/products/alertmanager/alertmanager_codec.h"

/// Helpers that build Alertmanager's push/pull state for tests (protocol.md 9).
namespace swimscope::test {

inline void appendVarint(base::Bytes& out, std::uint64_t value) {
    for (; value >= 0x80; value >>= 7) {
        out.push_back(static_cast<std::uint8_t>(value | 0x80));
    }
    out.push_back(static_cast<std::uint8_t>(value));
}
inline void appendProtoField(base::Bytes& out, int field, base::BytesView bytes) {
    appendVarint(out, static_cast<std::uint64_t>(field) << 3 | 2);
    appendVarint(out, bytes.size());
    out.insert(out.end(), bytes.begin(), bytes.end());
}
inline void appendProtoField(base::Bytes& out, int field, std::string_view text) {
    appendProtoField(out, field, base::asBytes(text));
}
inline void appendProtoTime(base::Bytes& out, int field, base::WallTime time) {
    base::Bytes stamp{1 << 3};
    appendVarint(
        stamp,
        static_cast<std::uint64_t>(
            std::chrono::duration_cast<std::chrono::seconds>(time.time_since_epoch()).count()));
    appendProtoField(out, field, stamp);
}

/// Encodes a part as a user message. Like proto3, omits empty data.
inline base::Bytes encodePart(const products::AlertmanagerPart& part) {
    base::Bytes out;
    appendProtoField(out, 1, part.key);
    if (!part.data.empty()) {
        appendProtoField(out, 2, part.data);
    }
    return out;
}

/// Encodes parts as a push/pull user state.
inline base::Bytes encodeFullState(const std::vector<products::AlertmanagerPart>& parts) {
    base::Bytes out;
    for (const products::AlertmanagerPart& part : parts) {
        appendProtoField(out, 1, encodePart(part));
    }
    return out;
}

/// Builds Alertmanager state. Example: `AlertmanagerBuilder().silence("id", "maintenance",
/// end).build()`.
class AlertmanagerBuilder {
public:
    AlertmanagerBuilder& silence(std::string_view id, std::string_view comment,
                                 base::WallTime endsAt, base::WallTime updatedAt = {}) {
        base::Bytes matcher;
        appendProtoField(matcher, 2, "job");
        appendProtoField(matcher, 3, "web");
        base::Bytes silence;
        appendProtoField(silence, 1, id);
        appendProtoField(silence, 2, matcher);
        appendProtoTime(silence, 4, endsAt);
        if (updatedAt != base::WallTime{}) {
            appendProtoTime(silence, 5, updatedAt);
        }
        appendProtoField(silence, 9, comment);
        base::Bytes record;
        appendProtoField(record, 1, silence);
        appendProtoTime(record, 2, endsAt + std::chrono::hours(120));
        return append(m_silences, record);
    }
    AlertmanagerBuilder& notification(std::string_view group, std::string_view receiver,
                                      base::WallTime sentAt) {
        base::Bytes to;
        appendProtoField(to, 1, receiver);
        appendProtoField(to, 2, "webhook");
        base::Bytes entry;
        appendProtoField(entry, 1, group);
        appendProtoField(entry, 2, to);
        appendProtoTime(entry, 5, sentAt);
        base::Bytes record;
        appendProtoField(record, 1, entry);
        appendProtoTime(record, 2, sentAt + std::chrono::hours(120));
        return append(m_notifications, record);
    }
    const base::Bytes& silenceData() const { return m_silences; }
    base::Bytes build() const {
        return encodeFullState({{"nfl", m_notifications}, {"sil", m_silences}});
    }

private:
    AlertmanagerBuilder& append(base::Bytes& to, const base::Bytes& record) {
        appendVarint(to, record.size());
        to.insert(to.end(), record.begin(), record.end());
        return *this;
    }

    base::Bytes m_silences;
    base::Bytes m_notifications;
};

}  // namespace swimscope::test
