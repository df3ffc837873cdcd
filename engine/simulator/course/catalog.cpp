#include "engine/simulator/course/catalog.h"

#include "engine/simulator/course/json_fields.h"

namespace swimscope::course {

namespace {

/// Chinese has spaces only next to Latin text, but a template cannot know its arguments.
void removeSpacesInChinese(std::string& text) {
    // In UTF-8, the characters from U+3000 to U+9FFF have three bytes, and start with E3 to E9.
    constexpr std::size_t kCharacterBytes = 3;
    const auto isChineseAt = [&text](std::size_t index) {
        const auto first = static_cast<unsigned char>(text[index]);
        return first >= 0xe3 && first <= 0xe9;
    };
    for (std::size_t i = kCharacterBytes; i + 1 < text.size(); ++i) {
        if (text[i] == ' ' && isChineseAt(i - kCharacterBytes) && isChineseAt(i + 1)) {
            text.erase(i, 1);
        }
    }
}

}  // namespace

Catalog::Catalog(const json::Value& messages) {
    for (const json::Value& message : messages.children) {
        m_templates[message.key] = message.text;
    }
}

std::string Catalog::translate(const base::Phrase& phrase) const {
    const auto found = m_templates.find(phrase.key());
    const std::string pattern =
        found == m_templates.end() ? phrase.englishTemplate() : found->second;
    std::string text;
    for (std::size_t i = 0; i < pattern.size(); ++i) {
        const auto index = static_cast<std::size_t>(pattern[i + 1] - '0');
        if (pattern[i] != '{' || index >= phrase.arguments().size()) {
            text += pattern[i];
            continue;
        }
        const base::Argument& argument = phrase.arguments()[index];
        text += argument.nested.empty() ? argument.text : translate(argument.nested);
        i += 2;
    }
    removeSpacesInChinese(text);
    return text;
}

json::Value Catalog::listPageTexts() const {
    using base::phrase;
    const std::pair<const char*, base::Phrase> texts[] = {
        {"title", phrase("SWIM and memberlist, step by step")},
        {"introduction",
         phrase("How does a cluster detect a crash without a coordinator? Follow each packet of "
                "the real protocol, and then cause faults yourself.")},
        {"start", phrase("Start the first lesson")},
        {"resume", phrase("Resume the course")},
        {"contents", phrase("Contents")},
        {"done", phrase("Done")},
        {"freeLab", phrase("Free lab")},
        {"experiments", phrase("Experiments")},
        {"back", phrase("Back")},
        {"forward", phrase("Continue")},
        {"nextLesson", phrase("Next lesson")},
        {"retry", phrase("Try again")},
        {"hint", phrase("Show hint")},
        {"solution", phrase("Play solution")},
        {"explore", phrase("Open in free lab")},
        {"runExperiment", phrase("Run experiment")},
        {"play", phrase("Play")},
        {"pause", phrase("Pause")},
        {"step", phrase("Step")},
        {"speed", phrase("Speed")},
        {"node", phrase("Node")},
        {"action", phrase("Action")},
        {"chooseAction", phrase("Choose an action")},
        {"act", phrase("Apply")},
        {"undo", phrase("Undo")},
        {"backToLesson", phrase("Back to lesson")},
        {"parameters", phrase("Parameters")},
        {"setParameters", phrase("Set parameters")},
        {"protocol", phrase("Protocol")},
        {"defaults", phrase("Restore defaults")},
        {"apply", phrase("Apply and restart")},
        {"cancel", phrase("Cancel")},
        {"canceled", phrase("Canceled. The results are incomplete.")},
        {"exportCsv", phrase("Export CSV")},
        {"mean", phrase("Mean")},
        {"range", phrase("Range")},
        {"engineError", phrase("The simulator has stopped. Reload the page to continue.")},
    };
    json::Value object = makeObject();
    for (const auto& [key, text] : texts) {
        object.add(key, toJson(translate(text)));
    }
    return object;
}

}  // namespace swimscope::course
