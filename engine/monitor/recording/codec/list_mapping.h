#pragma once

#include <any>
#include <vector>

#include "engine/monitor/recording/codec/mapper.h"

namespace swimscope::recording::codec {

/// Stores `items` as the difference from the most similar recent list. Of several items with the
/// same key, the first one is kept. Each `slot` of a kind has its own recent lists.
void encodeList(Mapper& mapper, pb::List& pb, ListKind kind, std::vector<ListItem> items,
                std::size_t slot = 0);
/// Applies a difference. The result is valid until the next list of this kind is decoded.
RecentList& decodeList(Mapper& mapper, const pb::List& pb, ListKind kind, std::size_t slot = 0);

/// Maps a list whose order has no meaning. `mapItem(item, element)` maps one element. The decoder
/// calls it only for a list that differs from its base.
template <typename Element, typename Map>
void mapList(Mapper& mapper, pb::List& pb, ListKind kind, std::vector<Element>& elements,
             Map mapItem) {
    if (mapper.isEncoding()) {
        mapper.charge(elements.size(), sizeof(Element));
        std::vector<ListItem> items(elements.size());
        for (std::size_t i = 0; i < items.size(); ++i) {
            mapItem(items[i], elements[i]);
        }
        encodeList(mapper, pb, kind, std::move(items));
        return;
    }
    RecentList& list = decodeList(mapper, pb, kind);
    if (list.decoded.has_value()) {
        if (mapper.charge(list.decodedBytes)) {
            elements = std::any_cast<const std::vector<Element>&>(list.decoded);
        }
        return;
    }
    const std::uint64_t start = mapper.expansion();
    for (std::size_t i = 0; i < list.items.size() && mapper.charge(sizeof(Element)); ++i) {
        mapItem(list.items[i], elements.emplace_back());
    }
    list.decoded = elements;
    list.decodedBytes = mapper.expansion() - start;
}

}  // namespace swimscope::recording::codec
