#include "engine/base/words.h"

namespace swimscope::base {

Words::Words() noexcept = default;
Words::Words(Sentence said) : m_text(said.english()), m_sentence(std::move(said)) {}
Words::Words(const Words&) = default;
Words::Words(Words&&) noexcept = default;
Words& Words::operator=(const Words&) = default;
Words& Words::operator=(Words&&) noexcept = default;
Words::~Words() = default;

}  // namespace swimscope::base
