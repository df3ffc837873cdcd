#pragma once

#include <QAbstractButton>
#include <QCoreApplication>

namespace swimscope::gui {

class FindingsModel;

/// The status of a cluster without a problem, for the toolbar. The tooltip has the whole headline,
/// and a click requests its page. A narrow button omits the link to the checks, and then the text.
/// The button is hidden while the HeadlineBar is shown, and after the session has ended.
class HealthButton final : public QAbstractButton {
    Q_DECLARE_TR_FUNCTIONS(HealthButton)

public:
    /// `model` must outlive the button.
    HealthButton(const FindingsModel& model, QWidget* parent);
    QSize sizeHint() const override;
    QSize minimumSizeHint() const override;

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    void refresh();
    QString linkText() const;
    /// Returns the width of `part` and its padding, or 0 if it is empty.
    int measure(const QString& part) const;

    const FindingsModel& m_model;
};

}  // namespace swimscope::gui
