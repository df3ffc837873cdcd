#pragma once

#include <QWidget>

class QCheckBox;
class QLabel;
class QLineEdit;

namespace swimscope::gui {

/// Input fields for a Serf user event besides its payload: the event name, which selects the
/// agents' handlers, and the coalesce flag.
class UserEventFields final : public QWidget {
    Q_OBJECT

public:
    explicit UserEventFields(QWidget* parent = nullptr);
    QString name() const;
    void setName(const QString& name);
    bool isCoalesceEnabled() const;
    /// Sets whether to show the hint for Consul clusters, where user events are wrapped in Consul's
    /// own event format.
    void setConsulMode(bool consul);
    void setHintVisible(bool visible);

Q_SIGNALS:
    void changed();

private:
    void retranslate();

    QLineEdit* m_name;
    QCheckBox* m_coalesce;
    QLabel* m_hint;
    bool m_consulMode = false;
};

}  // namespace swimscope::gui
