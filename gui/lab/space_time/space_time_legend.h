#pragma once

#include <QWidget>

namespace swimscope::gui {

/// Legend for the lines and arrows of the space-time diagram.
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
