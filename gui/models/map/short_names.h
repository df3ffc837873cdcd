#pragma once

#include <QStringList>

namespace swimscope::gui {

/// Reduces long names to the words that distinguish them, such as "ingester…12" for
/// "prod-ingester-7f9c6d5b8-12.cn-hangzhou-b". Every shortened name has an ellipsis, and distinct
/// names stay distinct.
QStringList shortenNodeNames(const QStringList& names);

}  // namespace swimscope::gui
