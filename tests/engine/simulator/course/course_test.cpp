#include "engine/simulator/course/course.h"

#include <gtest/gtest.h>

#include "engine/simulator/course/json_fields.h"

namespace swimscope::course {
namespace {

class CourseRequests : public testing::Test {
protected:
    json::Value request(std::initializer_list<Field> fields) {
        return json::parse(m_course.handle(json::write(makeObject(fields))), 16).value();
    }
    json::Value draw() { return request({{"command", "draw"}, {"width", 1280}, {"height", 480}}); }

    Course m_course{[](const std::string& text, lab::Font font) {
        return 0.5 * font.pixelSize * static_cast<double>(text.size());
    }};
};

TEST_F(CourseRequests, ReportsInvalidRequests) {
    for (const char* text :
         {"", "[", "{}", R"({"command":"openLesson","index":0})", R"({"command":"act","index":-1})",
          R"({"command":"drawExperiment"})", R"({"command":"startExperiment","index":3})",
          R"({"command":"openLab","settings":{"values":{"nodes":4294967301}}})",
          R"({"command":"openLab","settings":{"values":{"indirectChecks":1.5}}})"}) {
        EXPECT_TRUE(m_course.handle(text).starts_with(R"({"error":)")) << text;
    }
}

TEST_F(CourseRequests, ListsAnInvalidLessonAndReportsItsLine) {
    const std::vector<json::Value> lessons{
        makeObject({{"id", "custom/week 3"}, {"source", "nodes 3\nrun soon\n"}})};
    const json::Value contents = request({{"command", "start"}, {"lessons", lessons}});
    EXPECT_EQ(contents.at("lessons").children.at(0).at("title").text, "week 3");
    EXPECT_TRUE(request({{"command", "openLesson"}, {"index", 0}})
                    .at("error")
                    .text.starts_with("Cannot open lesson: line 2: "));
}

TEST_F(CourseRequests, AppliesAnActionToTheSelectedNode) {
    request({{"command", "openLab"}});
    request({{"command", "select"}, {"index", 2}});
    EXPECT_EQ(draw().at("lab/actions").children.at(0).at("texts").children.at(0).text, "Kill n3");
    request({{"command", "act"}, {"index", 0}});
    const json::Value view = draw();
    EXPECT_TRUE(view.at("prompt/text").text.starts_with("n3 crashes"));
    EXPECT_EQ(view.at("lab/actions").children.at(0).at("texts").children.at(0).text, "Restart n3");
    EXPECT_NE(json::write(view.at("lab/actions")).find("Cut link n3–n1"), std::string::npos);
    EXPECT_NE(json::write(view.at("picture")).find(R"("process":"killed")"), std::string::npos);
}

TEST(CourseCatalog, ReordersArgumentsAndKeepsSpacesOnlyBesideLatinText) {
    const Catalog catalog(makeObject({{"{0} at {1}", "在 {1} 上为 {0}"}, {"dead", "死亡"}}));
    EXPECT_EQ(
        catalog.translate(base::phrase("{0} at {1}", base::phrase("dead"), std::string("n{0}"))),
        "在 n{0} 上为死亡");
    EXPECT_EQ(catalog.translate(base::counted(1, "{0} node", "{0} nodes")), "1 node");
}

}  // namespace
}  // namespace swimscope::course
