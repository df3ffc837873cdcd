#include "engine/monitor/capture/field_locator.h"

#include <map>
#include <ranges>

#include "engine/common/msgpack/reader.h"

namespace swimscope::capture {

namespace {

/// An entry of a map or an array.
struct Item {
    ByteRange range;
    std::size_t valueOffset = 0;
};
/// The items of a container by key, or by decimal index.
using Items = std::map<std::string, Item>;
/// Lists the container that starts at `offset`. Any other value has no items.
using ItemLister = Items (*)(base::BytesView bytes, std::size_t offset);

constexpr std::size_t kTypeByteSize = 1;

Items listMsgpackItems(base::BytesView bytes, std::size_t offset) {
    using Form = msgpack::Reader::StructForm;
    msgpack::Reader reader(bytes.subspan(offset));
    const auto position = [&] { return bytes.size() - reader.remaining(); };
    Form form = Form::Map;
    std::uint32_t count = 0;
    if (!reader.readStruct(form, count)) {
        return {};
    }
    Items items;
    for (std::uint32_t index = 0; index < count; ++index) {
        const std::size_t start = position();
        std::string key = std::to_string(index);
        if (form == Form::Map) {
            std::string_view text;
            if (!reader.readText(text)) {
                break;
            }
            key = text;
        }
        const std::size_t valueOffset = position();
        if (!reader.skip()) {
            break;
        }
        items[key] = {{start, position() - start}, valueOffset};
    }
    return items;
}

/// Returns the position of the next comma, colon or closing bracket outside of strings and nested
/// containers, or the size of `text`.
std::size_t findJsonDelimiter(std::string_view text, std::size_t from) {
    constexpr std::string_view kDelimiters = ",:]}";
    std::size_t depth = 0;
    bool isInString = false;
    for (std::size_t i = from; i < text.size(); ++i) {
        const char letter = text[i];
        if (letter == '\\') {
            ++i;
        } else if (letter == '"') {
            isInString = !isInString;
        } else if (isInString) {
            continue;
        } else if (depth == 0 && kDelimiters.find(letter) != kDelimiters.npos) {
            return i;
        } else if (letter == '[' || letter == '{') {
            ++depth;
        } else if (letter == ']' || letter == '}') {
            --depth;
        }
    }
    return text.size();
}

Items listJsonItems(base::BytesView bytes, std::size_t offset) {
    constexpr std::string_view kOpeners = "[{,";
    const std::string_view text = base::asText(bytes);
    Items items;
    std::size_t end = text.find_first_not_of(" \t\r\n", offset);
    while (end < text.size() && kOpeners.find(text[end]) != kOpeners.npos) {
        const std::size_t start = end + 1;
        std::size_t valueOffset = start;
        std::string key = std::to_string(items.size());
        end = findJsonDelimiter(text, start);
        if (text.substr(end).starts_with(':')) {
            const auto name = json::parse(text.substr(start, end - start), /*maxDepth=*/1);
            key = name ? name->text : std::string();
            valueOffset = end + 1;
            end = findJsonDelimiter(text, valueOffset);
        }
        items[key] = {{start, end - start}, valueOffset};
    }
    return items;
}

void locateChildren(Field& parent, base::BytesView bytes, std::size_t offset,
                    ItemLister listItems) {
    if (parent.children.empty()) {
        return;
    }
    Items items = listItems(bytes, offset);
    // The last of several equal keys counts. Each item is used once, which bounds the work.
    for (auto& child : std::views::reverse(parent.children)) {
        const auto item = items.extract(child.name.english());
        if (item && !child.bytes) {
            child.range = item.mapped().range;
            locateChildren(child, bytes, item.mapped().valueOffset, listItems);
        }
    }
}

}  // namespace

void locateMessageFields(Field& message) {
    const base::BytesView bytes = *message.bytes;
    if (bytes.empty() || static_cast<wire::MessageType>(bytes.front()) == wire::MessageType::User) {
        return;
    }
    locateChildren(message, bytes, kTypeByteSize, listMsgpackItems);

    // In a push/pull, one struct per entry follows the header.
    msgpack::Reader reader(bytes.subspan(kTypeByteSize));
    if (!reader.skip()) {
        return;
    }
    for (Field& child : message.children) {
        const bool isEntry = !child.bytes && !child.children.empty();
        if (!isEntry) {
            continue;
        }
        const std::size_t start = bytes.size() - reader.remaining();
        if (!reader.skip()) {
            return;
        }
        child.range = {start, bytes.size() - reader.remaining() - start};
        locateChildren(child, bytes, start, listMsgpackItems);
    }
}

void locatePayloadFields(Field& payload, const payload::DecodedPayload& decoded) {
    using Format = payload::DecodedPayload::Format;
    if (!decoded.productFormat.empty()) {
        // `decoded` describes the product's conversion to JSON. A Serf message is msgpack after a
        // type byte, and the protobuf of other products has no names that could match.
        locateChildren(payload, *payload.bytes, kTypeByteSize, listMsgpackItems);
        return;
    }
    const std::size_t offset = decoded.typeByte ? kTypeByteSize : 0;
    if (decoded.format == Format::Msgpack) {
        locateChildren(payload, *payload.bytes, offset, listMsgpackItems);
    } else if (decoded.format == Format::Json) {
        locateChildren(payload, *payload.bytes, offset, listJsonItems);
    }
}

}  // namespace swimscope::capture
