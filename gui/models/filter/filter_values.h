#pragma once

#include <optional>

#include "gui/models/filter/filter_tokens.h"

namespace swimscope::gui {

/// Parses the numeric value of a term, or returns nullopt. The `heard` field takes seconds or a
/// suffix (ms, s, m, h, d) and yields milliseconds. The `agree` field accepts a trailing %.
std::optional<double> parseFilterNumber(const FilterToken& token);

/// Drops a colon that precedes a comparison operator, so "rtt:>50" becomes "rtt>50".
FilterToken normalizeComparison(FilterToken token);

}  // namespace swimscope::gui
