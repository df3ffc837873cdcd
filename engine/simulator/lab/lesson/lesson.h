#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "engine/common/base/time.h"
#include "engine/simulator/lab/experiment/experiment_kind.h"
#include "engine/simulator/lab/lesson/locale.h"
#include "engine/simulator/lab/scene/scene.h"
#include "engine/simulator/sim/script/script.h"

/// A lesson is a simulator script with steps and an exercise. Each step names a moment of the run,
/// and stageLesson() records the scene at that moment. The syntax is in scripts.md.
namespace swimscope::lab {

/// Waits until a time. A relative time counts from the previous step.
struct TimeMoment {
    base::Duration time{};
    bool isRelative = false;
};
/// Waits for a packet. An empty field matches any value.
struct PacketMoment {
    std::optional<Packet::Kind> kind;
    bool isTcp = false;
    bool isLost = false;
    bool isRetransmission = false;
    /// True if the packet must be sent when the packet of the previous step arrives.
    bool isReply = false;
    /// True if the step is also about the matching packets that are sent at the same instant.
    bool includesAll = false;
    HostId from = kNoHost;
    HostId to = kNoHost;
    std::optional<Entry> update;
    std::string data;
};
/// Waits until each observer lists `subject` in `state`, or does not list it if `state` is empty.
struct StateMoment {
    std::vector<HostId> observers;
    HostId subject = kNoHost;
    std::optional<swim::State> state;
};

/// A caption, or a question if it has choices.
struct Step {
    struct Choice {
        Translations text;
        bool isCorrect = false;
    };
    /// One-based line number.
    std::size_t line = 0;
    /// If set, the run starts again with this protocol.
    std::optional<sim::Protocol> replay;
    std::variant<TimeMoment, PacketMoment, StateMoment> moment;
    Display display;
    Translations text;
    std::vector<Choice> choices;
    /// The reason for the correct choice.
    Translations explanation;
    /// The packets in its focus are halfway. It also has all packets that overlap them in time.
    Scene scene;
};

/// A fault that the user applies.
struct Action {
    base::Instant at{};
    sim::Fault fault;
};

/// The playback speeds other than slow motion, in virtual seconds per real second.
inline constexpr std::uint32_t kSpeeds[] = {1, 5, 20};

/// A task that starts at the end of the script. ExerciseJudge has the rules.
struct Exercise {
    /// An action that the student can choose.
    struct Offer {
        sim::Fault fault;
        /// Set for a wrong answer: how long the cluster shows the consequence before the rejection.
        std::optional<base::Duration> rejectAfter = {};
        Translations explanation = {};
    };
    /// A condition that ends the exercise with a rejection.
    struct Failure {
        sim::ScriptAssertion condition;
        Translations explanation = {};
    };
    /// A goal that only the prober's own probe reaches, unlike a suspicion, which peers can send.
    struct FailedProbe {
        HostId prober = kNoHost;
        HostId target = kNoHost;
    };

    Translations text;
    Translations hint;
    /// Shown when the exercise is solved.
    Translations explanation;
    Display display;
    /// One of kSpeeds, or 0 for slow motion.
    std::uint32_t speed = 0;
    std::vector<Offer> offers;
    std::vector<Failure> failures;
    std::vector<sim::ScriptAssertion> goals;
    /// A further goal, which is true only at the instant at which the probe fails.
    std::optional<FailedProbe> failedProbe;
    /// Sorted by time, which counts from the start of the run.
    std::vector<Action> solution;
};

/// A plain script is a lesson without steps.
struct Lesson {
    /// The text and the overrides from which the lesson was read.
    std::string source;
    sim::ScriptOverrides overrides;
    sim::Script script;
    Translations title;
    /// The part of the course that the lesson belongs to.
    Translations part;
    std::vector<Step> steps;
    std::optional<Exercise> exercise;
    /// Offered at the end of the lesson.
    std::optional<ExperimentKind> experiment{};
};

/// Returns the minutes that a first reading takes, or 0 for a lesson without steps.
int estimateMinutes(const Lesson& lesson);

}  // namespace swimscope::lab
