#include "gui/pages/frame/failure_banner.h"

#include <QEvent>
#include <QPushButton>
#include <QScrollArea>
#include <QToolButton>

#include "gui/models/status/session_status.h"
#include "gui/pages/diagnosis_panel.h"
#include "gui/widgets/style/zoom.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {
namespace {

constexpr int kEvidenceMinWindowHeight = 700;
constexpr int kMinBannerHeight = 60;

/// Scroll area that takes the height of its widget and scrolls only if the window is too small.
class AutoSizeScrollArea final : public QScrollArea {
public:
    using QScrollArea::QScrollArea;
    bool hasHeightForWidth() const override { return true; }
    int heightForWidth(int width) const override { return widget()->heightForWidth(width); }
    QSize sizeHint() const override { return widget()->sizeHint(); }
    QSize minimumSizeHint() const override {
        return {widget()->minimumSizeHint().width(), gui::scaled(kMinBannerHeight)};
    }

protected:
    bool viewportEvent(QEvent* event) override {
        if (event->type() == QEvent::LayoutRequest) {
            updateGeometry();
        }
        return QScrollArea::viewportEvent(event);
    }
};

}  // namespace

FailureBanner::FailureBanner(const SessionStatus& status, QWidget* parent)
    : QWidget(parent), m_status(status) {
    setObjectName(QStringLiteral("failureStrip"));
    m_panel = new DiagnosisPanel(this);
    m_retry = makeButton(m_panel, QStringLiteral("retryButton"));
    m_diagnose =
        makeButton(m_panel, QStringLiteral("diagnoseButton"), nullptr, QStringLiteral("diagnose"));
    m_connect = makeButton(m_panel, QStringLiteral("failureConnectButton"));
    m_dismiss = makeIconButton(m_panel, QStringLiteral("failureDismiss"), QStringLiteral("close"));
    for (QWidget* action : QList<QWidget*>{m_retry, m_diagnose, m_connect, m_dismiss}) {
        m_panel->buttonLayout().addWidget(action);
    }
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(12, 8, 12, 8);
    m_scroll = makeWidget<AutoSizeScrollArea>(this, QStringLiteral("failureScroll"));
    m_scroll->setFrameShape(QFrame::NoFrame);
    m_scroll->setFocusPolicy(Qt::NoFocus);
    m_scroll->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_scroll->setWidgetResizable(true);
    m_scroll->setWidget(m_panel);
    m_scroll->viewport()->setAutoFillBackground(false);
    column->addWidget(m_scroll);
    connect(m_retry, &QPushButton::clicked, this, &FailureBanner::retryRequested);
    connect(m_diagnose, &QPushButton::clicked, this, &FailureBanner::diagnoseRequested);
    connect(m_connect, &QPushButton::clicked, this, &FailureBanner::connectRequested);
    connect(m_dismiss, &QToolButton::clicked, this, [this] {
        m_dismissed =
            m_status.notices().failure() ? m_status.notices().failure()->text : base::Phrase();
        refresh();
    });
    connect(&status, &SessionStatus::changed, this, &FailureBanner::refresh);
    refresh();
}

void FailureBanner::setDiagnosing(bool diagnosing) {
    m_diagnosing = diagnosing;
    refresh();
}

void FailureBanner::refresh() {
    const diagnosis::EndpointDiagnosis* failure = m_status.notices().failure();
    if (failure == nullptr) {
        m_dismissed = {};
    } else {
        // Collapse the evidence in a short window to leave space for the page below.
        if (isHidden()) {
            m_panel->setEvidenceVisible(window()->height() >= scaled(kEvidenceMinWindowHeight));
        }
        m_panel->showDiagnosis(*failure);
    }
    m_retry->setText(tr("Retry"));
    m_retry->setToolTip(tr("Retry the connection now"));
    m_diagnose->setText(m_diagnosing ? tr("Diagnosing…") : tr("Diagnose"));
    m_diagnose->setEnabled(!m_diagnosing);
    m_diagnose->setToolTip(m_diagnosing ? tr("A diagnosis is in progress")
                                        : tr("Diagnose the connection again"));
    m_connect->setText(tr("Connect…"));
    m_connect->setToolTip(tr("Edit the connection settings or connect to another cluster"));
    m_retry->setEnabled(true);
    if (const QString reason = m_status.remote().commandBlockReason(); !reason.isEmpty()) {
        setDisabledReason(*m_retry, reason);
        setDisabledReason(*m_diagnose, reason);
    }
    for (QPushButton* button : {m_retry, m_diagnose, m_connect}) {
        button->setAccessibleDescription(button->toolTip());
    }
    m_dismiss->setToolTip(tr("Dismiss"));
    m_dismiss->setAccessibleName(tr("Dismiss this error"));
    setAccessibleName(tr("Connection error"));
    setVisible(failure != nullptr && !(failure->text == m_dismissed));
    m_scroll->updateGeometry();
}

}  // namespace swimscope::gui

#include "moc_failure_banner.cpp"
