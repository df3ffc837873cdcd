#pragma once

#include <QWidget>

namespace swimscope::gui {

/// What the lines of a space-time diagram mean.
class SpaceTimeLegend final : public QWidget {
    Q_OBJECT

public:
    explicit SpaceTimeLegend(QWidget* parent = nullptr);
    void setSubject(const QString& name);

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    QStringList rowLabels() const;
    void updateAccessibleText();

    QString m_subject;
};

}  // namespace swimscope::gui
