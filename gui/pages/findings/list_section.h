#pragma once

#include <QList>
#include <QWidget>
#include <optional>

#include "gui/widgets/style/state_glyph.h"

class QAction;
class QLabel;
class QPushButton;

namespace swimscope::gui {

class WrappingLabel;

/// A section of an inspector view: a heading above wrapping items. It is hidden without items.
class ListSection final : public QWidget {
public:
    struct Item {
        QString text;
        /// Replaces the bullet. `glyphName` is its tool tip and accessible name.
        std::optional<Glyph> glyph{};
        QString glyphName{};
        /// Secondary text below `text`.
        QString detail{};
        /// Offered as a link below the texts. Must outlive the section.
        QAction* action = nullptr;

        bool operator==(const Item&) const = default;
    };

    /// The label of an item has the object name `name` followed by the item's index.
    ListSection(QWidget* parent, const QString& name, const QString& heading);
    void setHeading(const QString& heading);
    void setItems(const QList<Item>& items);
    /// Omits empty lines. A single line has no bullet.
    void setLines(const QStringList& lines);

private:
    struct Row {
        QWidget* widget;
        GlyphLabel* glyph;
        QLabel* bullet;
        WrappingLabel* text;
        WrappingLabel* detail;
        QPushButton* link;
    };

    void addRow();

    QLabel* m_heading;
    QList<Item> m_items;
    QList<Row> m_rows;
};

/// Creates a glyph that is as high as a line of body text.
GlyphLabel* makeLineGlyph(QWidget* parent);

}  // namespace swimscope::gui
