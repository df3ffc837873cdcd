#pragma once

#include <optional>
#include <utility>

#include "engine/diagnosis/input.h"
#include "engine/recording/recording_settings.h"

namespace swimscope::recording {

/// Reads the nodes and unresolved findings from the saved history that a session continues.
///
/// A file that the settings name can contain another cluster. It is restored at once if its last
/// session had one of the seeds, and otherwise only if the first member list has one of its nodes.
/// In a folder, the first member list selects the file.
class HistoryLoader {
public:
    explicit HistoryLoader(std::optional<RecordingSettings> settings)
        : m_settings(std::move(settings)) {}

    /// Returns the history at most once. Call it with null at the start, and then with each view.
    /// One call blocks on I/O. An unreadable file is ignored, because SessionWriter reports it.
    std::optional<diagnosis::HistoryRestored> load(const poller::MemberView* view);

private:
    /// Unset after the file has been read.
    std::optional<RecordingSettings> m_settings;
    /// The history of a session with other seeds.
    std::optional<diagnosis::HistoryRestored> m_unconfirmed;
};

}  // namespace swimscope::recording
