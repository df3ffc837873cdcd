#include "gui/pages/page.h"

#include "gui/widgets/tables/filter_bar.h"

namespace swimscope::gui {

void Page::focusMainView() {
    if (m_traits.mainView->isVisible()) {
        m_traits.mainView->setFocus();
    }
}

void Page::focusFilter() {
    m_traits.filterBar->focusField();
}

}  // namespace swimscope::gui
