#include "engine/cli/simulation/study_program.h"

#include <cstdio>
#include <filesystem>
#include <fstream>
#include <iterator>
#include <string>

#include <gtest/gtest.h>
#include <nlohmann/json.hpp>
#include <unistd.h>

namespace swimscope::cli {
namespace {

/// Captures the text written to a descriptor in an anonymous temporary file.
class CapturedOutput {
public:
    CapturedOutput() : m_file(std::tmpfile()) {}
    ~CapturedOutput() { std::fclose(m_file); }
    int descriptor() const { return fileno(m_file); }
    std::string text() const {
        std::string all;
        char buffer[4096];
        std::rewind(m_file);
        for (std::size_t got = 0; (got = std::fread(buffer, 1, sizeof buffer, m_file)) > 0;) {
            all.append(buffer, got);
        }
        return all;
    }

private:
    std::FILE* m_file;
};

TEST(StudyProgram, PrintsTablesAndWritesCharts) {
    const auto svgPath = std::filesystem::temp_directory_path() /
                         ("swimscope-study-" + std::to_string(::getpid()) + ".svg");
    StudyCommand command;
    command.options.quick = true;
    command.format = StudyCommand::Format::Json;
    command.svgFile = svgPath.string();
    CapturedOutput output;
    CapturedOutput errors;
    EXPECT_EQ(runStudy(command, {-1, output.descriptor(), errors.descriptor()}), 0);
    EXPECT_EQ(nlohmann::json::parse(output.text())["study"], "swim");
    std::ifstream drawn(svgPath);
    const std::string svg(std::istreambuf_iterator<char>(drawn), {});
    EXPECT_NE(svg.find("<polyline"), std::string::npos);
    std::filesystem::remove(svgPath);
}

TEST(StudyProgram, FailsEarlyOnUnwritableSvgPath) {
    StudyCommand command;
    command.svgFile = "/nowhere/at/all.svg";
    CapturedOutput output;
    CapturedOutput errors;
    EXPECT_EQ(runStudy(command, {-1, output.descriptor(), errors.descriptor()}), 2);
    EXPECT_NE(errors.text().find("cannot write /nowhere/at/all.svg"), std::string::npos);
    EXPECT_TRUE(output.text().empty());
}

}  // namespace
}  // namespace swimscope::cli
