#pragma once

#include <QColor>
#include <QString>
#include <QWidget>

#include "gui/widgets/style/theme.h"

namespace swimscope::gui {

/// A decorative picture on a tinted background. The picture is the file `name`.svg in
/// resources/style, and its colors are theme tokens; see expandTokens().
class Illustration final : public QWidget {
public:
    Illustration(const QString& name, QColor Theme::* tint, QWidget* parent);

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    QString m_svg;
    QColor Theme::* m_tint;
};

}  // namespace swimscope::gui
