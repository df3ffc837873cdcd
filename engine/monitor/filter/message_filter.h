#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "engine/monitor/events/message_record.h"
#include "engine/monitor/filter/filter.h"

/// Applies a filter to messages, for the Console and for `--filter`. Callable from any thread.
namespace swimscope::filter {

/// The IDs of messageFields(). A journal entry has only those before FromField.
enum MessageField : std::uint8_t {
    TypeField,
    NodeField,
    DetailsField,
    SourceField,
    CallField,
    FromField,
    ToField,
    DirectionField,
    ReachField,
    KindField,
    PayloadField,
};
FilterFields messageFields();

/// Returns the name, the address and the IP address of the first sender, as far as they are known.
/// Names are escaped for display.
std::vector<std::string> nameMessageSender(const events::MessageRecord& message);
/// Returns the addressees, or else the nodes to which a copy was sent.
std::vector<std::string> nameMessageRecipients(const events::MessageRecord& message);

/// Tests one message. It decodes protobuf along each path, and any other payload once.
class MessageMatcher {
public:
    using Translator = std::function<std::string(const base::Phrase&)>;

    /// `message` and `schema` must outlive the matcher. `searchText` keeps the text of a small
    /// payload for later matchers with the same message and schema, unless it is null.
    MessageMatcher(const events::MessageRecord& message, const payload::SchemaRef& schema,
                   Translator translate = &base::Phrase::english,
                   std::string* searchText = nullptr);

    /// Free text is searched in the row's words, in the bytes of the payload and in its notation.
    Match match(const FilterTerm& term);
    /// Returns nullopt if the payload is too large or was not recorded.
    std::optional<payload::FieldValues> readField(const payload::FieldPath& path);

private:
    Match matchFreeText(const FilterTerm& term);
    std::string makeSearchText() const;
    std::vector<std::string> listValues(int field) const;
    bool isDecodable() const;

    const events::MessageRecord& m_message;
    const payload::SchemaRef& m_schema;
    const Translator m_translate;
    std::string* const m_keptText;
    std::string m_text;
    std::optional<payload::DecodedPayload> m_decoded;
};

}  // namespace swimscope::filter
