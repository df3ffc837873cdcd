#include "engine/common/base/localized_text.h"

namespace swimscope::base {

LocalizedText::LocalizedText() noexcept = default;
LocalizedText::LocalizedText(Phrase source)
    : m_text(source.english()), m_phrase(std::move(source)) {}
LocalizedText::LocalizedText(const LocalizedText&) = default;
LocalizedText::LocalizedText(LocalizedText&&) noexcept = default;
LocalizedText& LocalizedText::operator=(const LocalizedText&) = default;
LocalizedText& LocalizedText::operator=(LocalizedText&&) noexcept = default;
LocalizedText::~LocalizedText() = default;

}  // namespace swimscope::base
