#pragma once

#include <string_view>

#include <gtest/gtest.h>

#include "engine/simulator/lab/lesson/lesson_reader.h"
#include "engine/simulator/lab/picture/picture.h"
#include "engine/simulator/lab/run/run.h"

namespace swimscope::lab {

using namespace std::chrono_literals;

/// Five converged nodes, n1 to n5, on the network of the lessons.
inline constexpr std::string_view kSmallLab =
    "nodes 5\nshort-names\nstart converged\nlink latency 50ms\noption probeTimeout 200ms\nrun 0s\n";

inline const Locale kEnglishLocale{"", &base::Phrase::english};

inline Lesson mustReadLesson(std::string_view text = kSmallLab,
                             const sim::ScriptOverrides& overrides = {}) {
    auto lesson = readLesson(text, overrides);
    if (!lesson) {
        ADD_FAILURE() << lesson.error();
        return {};
    }
    return *std::move(lesson);
}

inline base::Instant atSecond(double seconds) {
    return base::Instant(
        std::chrono::round<base::Duration>(std::chrono::duration<double>(seconds)));
}

template <typename Figure>
std::vector<Figure> selectFigures(const Picture& picture) {
    std::vector<Figure> figures;
    for (const Shape& item : picture.shapes) {
        if (const auto* figure = std::get_if<Figure>(&item)) {
            figures.push_back(*figure);
        }
    }
    return figures;
}

inline PictureOptions makeEnglishOptions(SceneSelection selection = {}) {
    return {.selection = selection,
            .translate = &base::Phrase::english,
            .measureText = [](const std::string& text, Font font) {
                return 0.55 * font.pixelSize * static_cast<double>(text.size());
            }};
}

}  // namespace swimscope::lab
