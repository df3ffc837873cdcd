#include "gui/pages/inspector/inspector.h"

#include <QSplitter>
#include <algorithm>
#include <utility>

#include "gui/pages/inspector/inspector_view.h"
#include "gui/widgets/box_layout.h"
#include "gui/widgets/style/zoom.h"
#include "gui/widgets/widget_events.h"

namespace swimscope::gui {

namespace {

// Sizes in pixels at 100% zoom.
constexpr int kDefaultInspectorWidth = 340;
constexpr int kMinWidthToDockInspector = 1000;
constexpr int kMinWidthBesideInspector = 680;

}  // namespace

Inspector::Inspector(InspectorView& overview, QSplitter& splitter)
    : QFrame(&splitter),
      m_overview(overview),
      m_splitter(splitter),
      m_current(&overview),
      m_width(kDefaultInspectorWidth) {
    setObjectName(QStringLiteral("inspector"));
    setAccessibleName(tr("Inspector"));
    setFocusPolicy(Qt::ClickFocus);
    setProperty("panel", QStringLiteral("side"));
    // The content must never resize the inspector or the window.
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
    makeColumnLayout(this)->setSizeConstraint(QLayout::SetNoConstraint);
    addView(overview);
    overview.show();
    connect(&splitter, &QSplitter::splitterMoved, this,
            [this] { m_width = width() * 100 / Zoom::instance().percent(); });
    connect(&Zoom::instance(), &Zoom::changed, this, &Inspector::arrange);
    onWidgetEvents(splitter, {QEvent::Resize}, [this] { arrange(); });
}

void Inspector::addView(InspectorView& view) {
    view.setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
    layout()->addWidget(&view);
    connect(&view, &InspectorView::itemSelected, this, [this, &view] { showView(view); });
    connect(&view, &InspectorView::itemActivated, this, [this, &view] {
        showView(view);
        open();
    });
    connect(&view, &InspectorView::pageRequested, this, &Inspector::closeOverlay);
    connect(&view, &InspectorView::itemCleared, this, [this, &view] {
        if (m_current == &view) {
            showView(m_overview);
        }
    });
}

void Inspector::keepAbove(QWidget& footer) {
    m_footer = &footer;
    onWidgetEvents(footer, {QEvent::Resize, QEvent::Show, QEvent::Hide},
                   [this] { placeOverlay(); });
}

void Inspector::showView(InspectorView& view) {
    if (m_current == &view) {
        return;
    }
    InspectorView& previous = *std::exchange(m_current, &view);
    view.show();
    if (previous.isAncestorOf(window()->focusWidget())) {
        view.setFocus();
    }
    previous.hide();
    Q_EMIT previous.dismissed();
}

void Inspector::reset() {
    closeOverlay();
    showView(m_overview);
}

bool Inspector::isOverlay() const {
    return m_splitter.width() < scaled(kMinWidthToDockInspector);
}

bool Inspector::isOpen() const {
    return m_isAvailable && (isOverlay() ? m_isOverlayOpen : m_isDockOpen);
}

void Inspector::setOpen(bool open) {
    if (open == isOpen() || !m_isAvailable) {
        return;
    }
    if (isOverlay()) {
        m_isOverlayOpen = open;
    } else {
        m_isDockOpen = open;
    }
    arrange();
    if (m_isOverlayOpen) {
        m_previousFocus = window()->focusWidget();
        m_current->setFocus();
    }
}

void Inspector::closeOverlay() {
    if (m_isOverlayOpen) {
        setOpen(false);
    }
}

void Inspector::setAvailable(bool available) {
    m_isAvailable = available;
    arrange();
}

void Inspector::arrange() {
    if (!isOverlay() || !m_isAvailable) {
        m_isOverlayOpen = false;
    }
    if (!isOpen() && isAncestorOf(window()->focusWidget())) {
        // Qt would pass the focus on as for the Tab key, which can select an item.
        QWidget* next = m_previousFocus && m_previousFocus->isVisible() ? m_previousFocus.data()
                                                                        : m_splitter.widget(0);
        next->setFocus();
    }
    QWidget* host = isOverlay() ? m_splitter.parentWidget() : &m_splitter;
    if (parentWidget() != host) {
        // A new parent makes Qt restore the fonts that the labels had before any zoom.
        runPreservingFonts([this, host] { setParent(host); });
    }
    setMinimumWidth(scaled(InspectorView::kMinWidth));
    setVisible(isOpen());
    if (isOverlay()) {
        placeOverlay();
        raise();
    } else {
        setMaximumWidth(m_splitter.width() - scaled(kMinWidthBesideInspector));
        const int dockedWidth = std::min(scaled(m_width), maximumWidth());
        m_splitter.setSizes(
            {m_splitter.width() - m_splitter.handleWidth() - dockedWidth, dockedWidth});
    }
    Q_EMIT layoutChanged();
}

void Inspector::placeOverlay() {
    if (parentWidget() == &m_splitter) {
        return;
    }
    QRect area = m_splitter.geometry();
    area.setLeft(area.right() + 1 - scaled(kDefaultInspectorWidth));
    if (m_footer && m_footer->isVisibleTo(&m_splitter)) {
        area.setHeight(area.height() - m_footer->height());
    }
    setMaximumWidth(area.width());
    setGeometry(area);
}

QVariantMap Inspector::saveLayout() const {
    return {{QStringLiteral("open"), m_isDockOpen}, {QStringLiteral("width"), m_width}};
}

void Inspector::restoreLayout(const QVariantMap& state) {
    constexpr int kMaxStoredWidth = 4000;
    m_isDockOpen = state.value(QStringLiteral("open"), true).toBool();
    m_width = std::clamp(state.value(QStringLiteral("width"), m_width).toInt(),
                         InspectorView::kMinWidth, kMaxStoredWidth);
    arrange();
}

}  // namespace swimscope::gui

#include "moc_inspector.cpp"
