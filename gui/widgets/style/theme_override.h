#pragma once

#include <QtGlobal>

namespace swimscope::gui {

struct Theme;

/// Makes theme() return another theme while an export is painted. Widgets are not notified, so the
/// event loop must not run during the lifetime of this object. GUI thread only.
class ThemeOverride {
public:
    explicit ThemeOverride(const Theme& replacement);
    ~ThemeOverride();
    Q_DISABLE_COPY_MOVE(ThemeOverride)

private:
    const Theme* m_previous;
};

}  // namespace swimscope::gui
