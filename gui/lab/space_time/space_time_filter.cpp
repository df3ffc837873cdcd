#include "gui/lab/space_time/space_time_filter.h"

#include <QPainter>
#include <QToolButton>

#include "gui/widgets/style/theme.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {

namespace {

constexpr int kFilterIcon = 16;
/// Number of filter buttons. The style for encrypted messages (Opaque) has no button, because it
/// appears only in encrypted clusters.
constexpr int kFilters = static_cast<int>(MessageStyle::Opaque);

QPixmap makeFilterIcon(MessageStyle style, bool visible) {
    QPixmap pixmap(kFilterIcon * 2, kFilterIcon * 2);
    pixmap.setDevicePixelRatio(2);
    pixmap.fill(Qt::transparent);
    QPainter painter(&pixmap);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setOpacity(visible ? 1 : 0.35);
    paintMessage(painter, {kFilterIcon / 2.0, kFilterIcon / 2.0}, style, 0);
    return pixmap;
}

}  // namespace

SpaceTimeFilter::SpaceTimeFilter(QWidget* parent) : QWidget(parent) {
    setObjectName(QStringLiteral("spaceTimeFilter"));
    auto* row = makeRowLayout(this, {}, {.spacing = 2});
    for (int style = 0; style < kFilters; ++style) {
        QToolButton* button = makeIconButton(this, QStringLiteral("spaceTimeKind%1").arg(style),
                                             QStringLiteral("check"));
        button->setCheckable(true);
        button->setChecked(true);
        m_buttons << button;
        row->addWidget(button);
        connect(button, &QToolButton::toggled, this, [this, style](bool visible) {
            updateIcons();
            Q_EMIT visibilityChanged(static_cast<MessageStyle>(style), visible);
        });
    }
    connect(&ThemeNotifier::instance(), &ThemeNotifier::changed, this,
            &SpaceTimeFilter::updateIcons);
    updateIcons();
    for (int style = 0; style < m_buttons.size(); ++style) {
        const QString label =
            tr("Show %1 messages").arg(messageStyleName(static_cast<MessageStyle>(style)));
        m_buttons[style]->setAccessibleName(label);
        m_buttons[style]->setToolTip(label);
    }
}

void SpaceTimeFilter::updateIcons() {
    for (int style = 0; style < m_buttons.size(); ++style) {
        m_buttons[style]->setIcon(
            makeFilterIcon(static_cast<MessageStyle>(style), m_buttons[style]->isChecked()));
    }
}

}  // namespace swimscope::gui

#include "moc_space_time_filter.cpp"
