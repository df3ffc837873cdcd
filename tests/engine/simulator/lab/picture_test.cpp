#include "engine/simulator/lab/picture/picture.h"

#include <algorithm>

#include "tests/engine/simulator/lab/lab_support.h"

namespace swimscope::lab {
namespace {

/// The first four peers list the crashed node as dead, and the rest as suspect.
Scene makeCrashScene(HostId count, HostId crashed) {
    Scene scene;
    Spread spread{.entry = Entry{crashed, swim::State::Dead}, .nodeCount = count - 1};
    for (HostId host = 1; host <= count; ++host) {
        Node& node = scene.nodes.emplace_back();
        node.name = std::to_string(host);
        node.process = host == crashed ? ProcessState::Killed : ProcessState::Running;
        node.entries[crashed] = {crashed, swim::State::Suspect};
        if (host != crashed && spread.receipts.size() < 4) {
            node.entries[crashed] = *spread.entry;
            spread.receipts.try_emplace(host);
        }
    }
    scene.nodes[crashed - 1].spread = spread;
    return scene;
}

void checkCrashPicture(Canvas canvas, HostId count, HostId crashed) {
    SCOPED_TRACE(testing::Message() << "node " << crashed << " of " << count);
    const SceneLayout layout(canvas, count);
    const Scene scene = makeCrashScene(count, crashed);
    const Picture picture = buildPicture(layout, scene, {{}, {crashed}}, makeEnglishOptions());

    const auto glyphs = selectFigures<shape::StateGlyph>(picture);
    ASSERT_EQ(glyphs.size(), 1u);
    EXPECT_EQ(glyphs[0].state, swim::State::Dead);
    EXPECT_TRUE(layout.placeGlyph(crashed).contains(glyphs[0].rect.center()));

    const auto marks = selectFigures<shape::CheckMark>(picture);
    for (HostId host = 1; host <= count; ++host) {
        const bool isMarked = std::ranges::any_of(marks, [&](const shape::CheckMark& mark) {
            return layout.placeGlyph(host).contains(mark.rect.center());
        });
        EXPECT_EQ(isMarked, scene.node(crashed).spread->receipts.contains(host));
    }

    const auto texts = picture.texts();
    const auto card = std::ranges::find(
        texts, "dead in 4 of " + std::to_string(count - 1) + " lists", &shape::Text::text);
    ASSERT_NE(card, texts.end());
    for (const shape::Text& other : texts) {
        EXPECT_EQ(other.rect.intersects(card->rect), other.text == card->text) << other.text;
    }
}

TEST(LabPicture, ShowsAStateAtItsSubjectAndCheckMarksAtThePeers) {
    for (const Canvas canvas : {Canvas::Wide, Canvas::Compact, Canvas::Tall, Canvas::Phone}) {
        for (const HostId count : {7u, 16u, 40u, 100u}) {
            for (HostId crashed = 1; crashed <= count; ++crashed) {
                checkCrashPicture(canvas, count, crashed);
            }
        }
    }
}

TEST(LabPicture, RingMarksTheSelectedNode) {
    const auto findRings = [](HostId inspected, SceneSelection selection) {
        const Picture picture =
            buildPicture(SceneLayout(Canvas::Wide, 16), makeCrashScene(16, 1),
                         {{}, {1}, kNoHost, inspected}, makeEnglishOptions(selection));
        const auto bodies = selectFigures<shape::NodeBody>(picture);
        std::vector<HostId> hosts;
        for (HostId host = 1; host <= bodies.size(); ++host) {
            if (bodies[host - 1].isSelected) {
                hosts.push_back(host);
            }
        }
        return hosts;
    };
    EXPECT_EQ(findRings(11, {1}), std::vector<HostId>{1});
    EXPECT_EQ(findRings(kNoHost, {1}), std::vector<HostId>{1});
    EXPECT_TRUE(findRings(11, {.node = 1, .packet = 5}).empty());
}

}  // namespace
}  // namespace swimscope::lab
