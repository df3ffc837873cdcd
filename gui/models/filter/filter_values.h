#pragma once

#include <optional>

#include "gui/models/filter/filter_tokens.h"

namespace swimscope::gui {

/// Parses the numeric value of a filter term, or returns nullopt. For the `heard` field (time since
/// the node was last seen), the value is in seconds or has a unit suffix (ms, s, m, h, d), and the
/// result is in milliseconds. For the `agree` field (observer agreement), a trailing % is allowed.
std::optional<double> parseFilterNumber(const FilterToken& token);

/// Drops a colon that precedes a comparison operator, so "rtt:>50" becomes "rtt>50".
FilterToken normalizeComparison(FilterToken token);

}  // namespace swimscope::gui
