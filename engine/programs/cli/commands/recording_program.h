#pragma once

#include <optional>
#include <string>
#include <vector>

#include "engine/common/base/bytes.h"
#include "engine/monitor/filter/filter.h"
#include "engine/payload/schema.h"
#include "engine/programs/cli/commands/time_argument.h"
#include "engine/programs/cli/terminal/write_text.h"
#include "engine/programs/options/parsed.h"

/// The subcommands that read a recording. They return the exit code: 0, or 1 after an error.
namespace swimscope::cli {

struct ReplayOptions {
    std::string file;
    std::optional<TimeArgument> at;
    bool json = false;
    bool showAll = false;
    payload::SchemaRef schema;
    filter::Filter messageFilter;
    /// These apply only to a packet capture.
    bool printsPackets = false;
    std::vector<base::Bytes> keys;
    std::string label;
    std::string app = "auto";
};

struct ReportOptions {
    std::string file;
    std::optional<TimeArgument> from;
    std::optional<TimeArgument> until;
    /// Empty selects standard output.
    std::string output;
};

/// Parses the arguments that follow "replay".
options::Parsed<ReplayOptions> parseReplayOptions(options::Arguments arguments,
                                                  const options::EnvironmentKeys& keys = {});
/// Prints what `status --watch` printed, or the status at one time. See also replayCapture().
int runReplay(const ReplayOptions& options, const Stdio& stdio);

/// Parses the arguments that follow "report".
options::Parsed<ReportOptions> parseReportOptions(options::Arguments arguments);
/// Writes the incident report.
int runReport(const ReportOptions& options, const Stdio& stdio);

}  // namespace swimscope::cli
