#include "engine/monitor/recording/codec/text_codec.h"

#include "engine/monitor/recording/codec/mapping.h"

namespace swimscope::recording {

namespace {

void mapPhraseRecord(codec::Mapper& mapper, pb::Argument& pb, base::Phrase& value) {
    pb.set_nested(codec::convert(mapper, pb.nested(), value));
}

void mapInputRecord(codec::Mapper& mapper, pb::Entry& pb, diagnosis::Input& value) {
    mapper.require(codec::map(mapper, *pb.mutable_input(), value));
}

template <typename Pb, typename Value>
// NOLINTNEXTLINE(performance-unnecessary-value-param): `map` needs a mutable copy.
base::Bytes encodeSingleRecord(int number, Value value, void (*map)(codec::Mapper&, Pb&, Value&)) {
    codec::Mapper mapper(codec::Mapper::Mode::Encode);
    Pb message;
    map(mapper, message, value);
    base::Bytes out;
    mapper.write(number, message, out);
    return out;
}

template <typename Pb, typename Value>
base::Result<Value> decodeSingleRecord(int number, base::BytesView bytes,
                                       void (*map)(codec::Mapper&, Pb&, Value&)) {
    codec::Mapper mapper(codec::Mapper::Mode::Decode);
    const std::optional<codec::Record> record = mapper.read(bytes);
    Pb message;
    Value value;
    const bool isSingleRecord = record && record->number == number && bytes.empty();
    if (isSingleRecord && mapper.parse(message, record->content)) {
        map(mapper, message, value);
        if (mapper.isValid()) {
            return value;
        }
    }
    return mapper.error();
}

}  // namespace

base::Bytes encodePhrase(const base::Phrase& phrase) {
    return encodeSingleRecord(pb::Segment::kPhraseFieldNumber, phrase, mapPhraseRecord);
}

base::Result<base::Phrase> decodePhrase(base::BytesView bytes) {
    return decodeSingleRecord(pb::Segment::kPhraseFieldNumber, bytes, mapPhraseRecord);
}

base::Bytes encodeFinding(const diagnosis::Finding& finding) {
    return encodeSingleRecord<pb::Finding, diagnosis::Finding>(pb::Segment::kFindingFieldNumber,
                                                               finding, codec::map);
}

base::Result<diagnosis::Finding> decodeFinding(base::BytesView bytes) {
    return decodeSingleRecord<pb::Finding, diagnosis::Finding>(pb::Segment::kFindingFieldNumber,
                                                               bytes, codec::map);
}

base::Bytes encodeMember(const diagnosis::SavedMember& member) {
    return encodeSingleRecord<pb::SavedMember, diagnosis::SavedMember>(
        pb::Segment::kMemberFieldNumber, member, codec::map);
}

base::Result<diagnosis::SavedMember> decodeMember(base::BytesView bytes) {
    return decodeSingleRecord<pb::SavedMember, diagnosis::SavedMember>(
        pb::Segment::kMemberFieldNumber, bytes, codec::map);
}

base::Bytes encodeInput(const diagnosis::Input& input) {
    return encodeSingleRecord(pb::Segment::kEntryFieldNumber, input, mapInputRecord);
}

base::Result<diagnosis::Input> decodeInput(base::BytesView bytes) {
    return decodeSingleRecord(pb::Segment::kEntryFieldNumber, bytes, mapInputRecord);
}

}  // namespace swimscope::recording
