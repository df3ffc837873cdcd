#pragma once

#include <QWidget>

namespace swimscope::gui {

class Comparison;

/// The legend of a Comparison. Its entries wrap like words.
class MatrixLegend final : public QWidget {
public:
    MatrixLegend(const Comparison& comparison, QWidget* parent);
    void setComparison(const Comparison& comparison);
    bool hasHeightForWidth() const override { return true; }
    int heightForWidth(int width) const override { return layOut(width, nullptr); }

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    /// Returns the height of the entries, and paints them unless `painter` is null.
    int layOut(int width, QPainter* painter) const;

    const Comparison* m_comparison;
};

}  // namespace swimscope::gui
