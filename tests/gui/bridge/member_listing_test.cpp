#include "gui/bridge/member_listing.h"

#include <QtTest>

#include "gui/models/common/text_format.h"
#include "tests/gui/support/event_builder.h"
#include "tests/gui/support/test_program.h"

using namespace swimscope::gui;
using swimscope::gui::test::member;
namespace swim = swimscope::swim;

class MemberListingTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void alignsColumnsAndSortsByName() {
        QString text = formatMemberList(
            {member("web10", swim::State::Suspect, 14, "hello"),
             member("web2", swim::State::Alive, 1), member("节点", swim::State::Alive, 1)},
            /*nodes=*/nullptr);
        text.replace(TextFormat::placeholder(), "-");
        QCOMPARE(text.split('\n'), (QStringList{"NAME   ADDRESS        STATE    INC  RTT  TAGS",
                                                "web2   10.0.0.1:7946  alive    1    -",
                                                "web10  10.0.0.1:7946  suspect  14   -    hello",
                                                "节点   10.0.0.1:7946  alive    1    -"}));
    }

    void printsHeaderWithoutMembers() {
        QCOMPARE(formatMemberList({}, /*nodes=*/nullptr),
                 QStringLiteral("NAME  ADDRESS  STATE  INC  RTT  TAGS"));
    }
};

SWIMSCOPE_GUI_TEST(MemberListingTest)
#include "member_listing_test.moc"
