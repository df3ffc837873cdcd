#pragma once

#include <cmath>

/// Plane geometry in the pixels of a canvas. The y axis points down.
namespace swimscope::lab {

/// A position or an offset.
struct Point {
    double x = 0;
    double y = 0;

    Point operator+(Point other) const { return {x + other.x, y + other.y}; }
    Point operator-(Point other) const { return {x - other.x, y - other.y}; }
    Point operator*(double factor) const { return {x * factor, y * factor}; }
    double length() const { return std::hypot(x, y); }
    /// Keeps the direction. A zero offset stays zero.
    Point withLength(double target) const {
        return length() > 0 ? *this * (target / length()) : Point();
    }
    /// Returns the offset after a counterclockwise quarter turn.
    Point normal() const { return {y, -x}; }
};

struct Size {
    double width = 0;
    double height = 0;
};

struct Segment {
    Point from = {};
    Point to = {};

    Point offset() const { return to - from; }
    /// `share` is 0 at the start and 1 at the end, and may exceed that range.
    Point pointAt(double share) const { return from + offset() * share; }
    Point center() const { return pointAt(0.5); }
};

struct Rect {
    double left = 0;
    double top = 0;
    double width = 0;
    double height = 0;

    static Rect around(Point point, Size size) {
        return {point.x - size.width / 2, point.y - size.height / 2, size.width, size.height};
    }

    double right() const { return left + width; }
    double bottom() const { return top + height; }
    Point center() const { return {left + width / 2, top + height / 2}; }
    Rect translated(Point offset) const { return {left + offset.x, top + offset.y, width, height}; }
    /// Moves each edge outward, or inward if `margin` is negative.
    Rect grown(double margin) const {
        return {left - margin, top - margin, width + 2 * margin, height + 2 * margin};
    }
    /// The edges count as inside.
    bool contains(Point point) const {
        const bool isInColumn = point.x >= left && point.x <= right();
        return isInColumn && point.y >= top && point.y <= bottom();
    }
    bool contains(const Rect& other) const {
        return contains(Point{other.left, other.top}) &&
               contains(Point{other.right(), other.bottom()});
    }
    /// Returns false for rectangles that only touch.
    bool intersects(const Rect& other) const {
        const bool sharesColumn = left < other.right() && other.left < right();
        return sharesColumn && top < other.bottom() && other.top < bottom();
    }
};

}  // namespace swimscope::lab
