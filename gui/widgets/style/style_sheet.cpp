#include "gui/widgets/style/style_sheet.h"

#include <QFile>
#include <utility>

#include "gui/widgets/style/theme.h"
#include "gui/widgets/style/zoom.h"

namespace swimscope::gui {

int indicatorSize() {
    return 2 * scaled(8);
}

QString expandTokens(QString sheet, const Theme& theme) {
    const int size = indicatorSize();
    for (const auto& [mark, pixels] : {std::pair{"@indicator@", size - 2},
                                       {"@indicatorRadius@", size / 2},
                                       {"@dotRing@", scaled(5)},
                                       {"@dot@", size - 2 * scaled(5)}}) {
        sheet.replace(QLatin1String(mark), QStringLiteral("%1px").arg(pixels));
    }
    for (const Theme::Token& token : Theme::tokens()) {
        const QString mark = QLatin1Char('@') + QLatin1String(token.name) + QLatin1Char('@');
        sheet.replace(mark, (theme.*token.color).name());
    }
    return sheet.replace(QLatin1String("@mode@"), QLatin1String(theme.isDark ? "dark" : "light"));
}

QString styleSheet(const Theme& theme) {
    QFile file(QStringLiteral(":/swimscope/style/window.qss"));
    if (!file.open(QIODevice::ReadOnly)) {
        return {};
    }
    return expandTokens(QString::fromUtf8(file.readAll()), theme);
}

}  // namespace swimscope::gui
