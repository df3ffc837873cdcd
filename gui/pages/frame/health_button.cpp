#include "gui/pages/frame/health_button.h"

#include <QPainter>
#include <algorithm>

#include "gui/models/common/text_format.h"
#include "gui/models/status/findings_model.h"
#include "gui/widgets/style/severity_glyph.h"
#include "gui/widgets/style/theme.h"
#include "gui/widgets/style/zoom.h"

namespace swimscope::gui {
namespace {

// Sizes in pixels at normal zoom.
constexpr int kHealthHeight = 26;
constexpr int kHealthGlyphInset = 6;
constexpr int kHealthTextPadding = 10;

bool isRaftIntact(const diagnosis::ClusterStatus& status) {
    using diagnosis::Check;
    const auto confirmsLeader = [](const Check& check) {
        return check.kind == Check::Kind::Raft && check.state == Check::State::Checked;
    };
    const auto lacksServer = [](const diagnosis::Finding& finding) {
        return finding.cause == diagnosis::CauseCode::ServerLost;
    };
    return std::ranges::any_of(status.checks, confirmsLeader) &&
           std::ranges::none_of(status.findings, lacksServer);
}

QString labelHealth(const ClusterHeadline& headline) {
    using diagnosis::Check;
    if (headline.health() == diagnosis::Health::Healthy) {
        const bool hasLeader = headline.isAvailable() && isRaftIntact(*headline.status());
        return hasLeader ? HealthButton::tr("Healthy") : HealthButton::tr("Gossip healthy");
    }
    if (headline.isAvailable() && headline.health() == diagnosis::Health::Incomplete) {
        const diagnosis::ClusterStatus& status = *headline.status();
        const bool canComplete = !status.isForwarded && status.skippedNodeCount == 0;
        if (canComplete &&
            std::ranges::count(status.checks, Check::State::Pending, &Check::state) > 0) {
            return HealthButton::tr("Checking…");
        }
    }
    return headline.healthLabel();
}

}  // namespace

HealthButton::HealthButton(const FindingsModel& model, QWidget* parent)
    : QAbstractButton(parent), m_model(model) {
    setObjectName(QStringLiteral("healthButton"));
    setFocusPolicy(Qt::TabFocus);
    setAttribute(Qt::WA_Hover);
    setCursor(Qt::PointingHandCursor);
    setSizePolicy(QSizePolicy::Maximum, QSizePolicy::Fixed);
    connect(&model, &FindingsModel::statusUpdated, this, &HealthButton::refresh);
    refresh();
}

QSize HealthButton::sizeHint() const {
    return minimumSizeHint() + QSize(measure(text()) + measure(linkText()), 0);
}

QSize HealthButton::minimumSizeHint() const {
    return {scaled(kHealthHeight), scaled(kHealthHeight)};
}

void HealthButton::refresh() {
    const ClusterHeadline& headline = m_model.headline();
    setText(labelHealth(headline));
    setAccessibleName(headline.text());
    setToolTip(TextFormat::toolTip(headline.text()));
    setVisible(headline.isAvailable() && !headline.isProblem() && !headline.hasEnded());
}

QString HealthButton::linkText() const {
    return m_model.headline().health() == diagnosis::Health::Healthy ? tr("Checks") : QString();
}

int HealthButton::measure(const QString& part) const {
    return part.isEmpty() ? 0 : fontMetrics().horizontalAdvance(part) + scaled(kHealthTextPadding);
}

void HealthButton::paintEvent(QPaintEvent*) {
    const QString link = sizeHint().width() <= width() ? linkText() : QString();
    const QString label = height() + measure(text()) <= width() ? text() : QString();
    const Glyph glyph = severityGlyph(m_model.headline().health());
    const bool isOk = glyph == Glyph::Ok;
    QRectF box = rect();
    box.setLeft(width() - height() - measure(label) - measure(link));

    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    if (hasFocus()) {
        painter.setPen(QPen(theme().focus, 2));
    } else {
        painter.setPen(underMouse() ? theme().control : theme().border);
    }
    painter.setBrush(isOk ? theme().okTint : theme().infoTint);
    const QRectF pill = box.adjusted(0.5, 0.5, -0.5, -0.5);
    painter.drawRoundedRect(pill, pill.height() / 2, pill.height() / 2);
    const int inset = scaled(kHealthGlyphInset);
    paintGlyph(painter,
               QRectF(box.left(), 0, height(), height()).adjusted(inset, inset, -inset, -inset),
               glyph);
    painter.setPen(isOk ? theme().ok : theme().text);
    painter.drawText(box.adjusted(height(), 0, 0, 0), Qt::AlignVCenter, label);
    painter.setPen(theme().link);
    painter.drawText(box.adjusted(height() + measure(label), 0, 0, 0), Qt::AlignVCenter, link);
}

}  // namespace swimscope::gui
