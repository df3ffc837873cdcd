#include "engine/headless/watch_program.h"

#include <array>
#include <chrono>
#include <memory>
#include <sstream>
#include <thread>

#include <fcntl.h>
#include <gtest/gtest.h>
#include <nlohmann/json.hpp>
#include <sys/eventfd.h>
#include <unistd.h>

#include "engine/headless/wake_up.h"
#include "engine/session/session.h"
#include "tests/support/own_host.h"

namespace swimscope::headless {
namespace {

using nlohmann::json;
using namespace std::chrono_literals;

/// A real member, alone on a loopback port.
class Alone {
public:
    explicit Alone(const std::string& label = {}, std::vector<base::Bytes> keys = {}) {
        session::LiveSettings settings;
        settings.contact = session::ContactLevel::Join;
        settings.name = "alone";
        settings.bind = test::anyPort();
        settings.timing = swim::Timing::Local;
        settings.label = label;
        settings.keys = std::move(keys);
        m_session = *session::startLive(std::move(settings), [] {});
        observe::Batch batch;
        while (address.empty()) {
            m_session->take(batch);
            for (const observe::Report& report : batch.reports) {
                if (const auto* started = std::get_if<observe::Started>(&report.event)) {
                    address = started->address.toString();
                }
            }
            std::this_thread::yield();
        }
    }
    std::string address;

private:
    std::unique_ptr<session::Session> m_session;
};

/// What a run printed; files hold any amount.
struct Ran {
    int code = -1;
    std::string output;
    std::string errors;

    std::vector<json> of(const std::string& event) const {
        std::vector<json> all;
        std::istringstream in(output);
        for (std::string line; std::getline(in, line);) {
            const json object = json::parse(line);
            if (object["event"] == event) {
                all.push_back(object);
            }
        }
        return all;
    }
};

std::string readFile(std::FILE* file) {
    std::rewind(file);
    std::string text;
    for (int c = 0; (c = std::fgetc(file)) != EOF;) {
        text += static_cast<char>(c);
    }
    std::fclose(file);
    return text;
}

WatchOptions watching(WatchVerb verb, const std::string& address) {
    WatchOptions options;
    options.verb = verb;
    options.json = true;
    options.settings.seeds = {address};
    options.settings.bind = test::anyPort();
    options.settings.begins = false;
    return options;
}

Ran run(const WatchOptions& options, int signals = -1) {
    std::FILE* output = std::tmpfile();
    std::FILE* errors = std::tmpfile();
    Ran ran;
    ran.code = runWatch(options, {-1, fileno(output), fileno(errors), signals});
    ran.output = readFile(output);
    ran.errors = readFile(errors);
    return ran;
}

TEST(WatchProgram, PeeksOnceAndEnds) {
    Alone member;
    const Ran ran = run(watching(WatchVerb::Peek, member.address));
    EXPECT_EQ(ran.code, 0) << ran.errors;
    ASSERT_EQ(ran.of("member").size(), 1u);
    EXPECT_EQ(ran.of("member").front()["observer"], "alone");
    EXPECT_EQ(ran.of("cost").front()["peeks"], 1);
}

TEST(WatchProgram, GoesOnWithTheKeyThatOpensTheDoor) {
    const base::Bytes wrong(16, 1);
    const base::Bytes right(16, 2);
    Alone member({}, {right});
    for (const WatchVerb verb : {WatchVerb::Peek, WatchVerb::Sweep}) {
        WatchOptions options = watching(verb, member.address);
        options.settings.keys = {wrong, right};
        const Ran ran = run(options);
        EXPECT_EQ(ran.code, 0) << ran.errors;
        EXPECT_EQ(ran.of("answer").size(), 1u);
        const std::size_t said = ran.errors.find("We go on with that key");
        EXPECT_NE(said, std::string::npos) << ran.errors;
        EXPECT_EQ(ran.errors.find("only the second", said), std::string::npos) << ran.errors;
    }
}

TEST(WatchProgram, SaysWhyNobodyAnswers) {
    const std::string address = test::closedAddress(2);
    for (const WatchVerb verb :
         {WatchVerb::Peek, WatchVerb::Sweep, WatchVerb::Links, WatchVerb::Tap, WatchVerb::Doctor}) {
        WatchOptions options = watching(verb, address);
        const Ran ran = run(options);
        EXPECT_EQ(ran.code, 3) << static_cast<int>(verb);
        ASSERT_EQ(ran.of("diagnosis").size(), 1u) << static_cast<int>(verb);
        EXPECT_EQ(ran.of("diagnosis").front()["verdict"], "nothing-listens");
        EXPECT_EQ(ran.errors.find("Nothing listens") != std::string::npos,
                  verb != WatchVerb::Doctor);
    }
}

TEST(WatchProgram, SweepsForPeople) {
    Alone member;
    WatchOptions options = watching(WatchVerb::Sweep, member.address);
    options.json = false;
    const Ran ran = run(options);
    EXPECT_EQ(ran.code, 0) << ran.errors;
    EXPECT_NE(ran.output.find("1/1"), std::string::npos) << ran.output;
}

TEST(WatchProgram, WatchesUntilItsTimeIsOver) {
    Alone member;
    for (const WatchVerb verb : {WatchVerb::Peek, WatchVerb::Sweep}) {
        WatchOptions options = watching(verb, member.address);
        options.every = 10ms;
        options.lasts = 1s;
        options.settings.tuneWatch = [](watch::Options& paced) { paced.minInterval = 10ms; };
        const Ran ran = run(options);
        EXPECT_EQ(ran.code, 0) << ran.errors;
        EXPECT_GE(ran.of("answer").size(), 2u);
    }
}

TEST(WatchProgram, ASignalEndsATap) {
    Alone member;
    WakeUp signals;
    WatchOptions options = watching(WatchVerb::Tap, member.address);
    options.lasts = 5min;
    std::thread later([&] { signals.wake(); });
    const Ran ran = run(options, signals.fd);
    later.join();
    EXPECT_FALSE(ran.of("cost").empty());
}

TEST(WatchProgram, TheDoctorFindsAHealthyContactHealthy) {
    Alone member;
    const Ran ran = run(watching(WatchVerb::Doctor, member.address));
    EXPECT_EQ(ran.code, 0) << ran.errors;
    EXPECT_EQ(ran.of("diagnosis").front()["verdict"], "healthy");
    EXPECT_EQ(ran.of("diagnosis").front()["pingsUs"], "yes");
}

TEST(WatchProgram, AMissingLabelIsNamed) {
    Alone member("blue");
    const Ran ran = run(watching(WatchVerb::Peek, member.address));
    EXPECT_EQ(ran.code, 3);
    EXPECT_NE(ran.errors.find("label"), std::string::npos) << ran.errors;
}

}  // namespace
}  // namespace swimscope::headless
