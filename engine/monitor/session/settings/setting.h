#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <vector>

#include "engine/common/base/result.h"
#include "engine/monitor/session/settings/live_settings.h"

/// One row of setting_table.h.
namespace swimscope::session {

/// A way in which settings reach a session.
enum class SettingRoute : std::uint8_t {
    Node,          ///< Options of the CLI's local node.
    Poll,          ///< Options of `members` and `doctor`.
    Connectivity,  ///< Options of `connectivity`.
    Status,        ///< Options of `status`.
    Send,          ///< Options of `send`.
    Replay,        ///< Options of `replay`.
    Gui,           ///< Options of the GUI.
    Service,       ///< A [[cluster]] table of the service's file.
    Profile,       ///< A profile or a recent connection of the GUI.
    Remote,        ///< The request that starts a remote engine.
};

/// The kinds of Source. An attachment through a command accepts other settings than a local one.
enum class SourceKind : std::uint8_t { Direct, Via, Kube, Attach, AttachVia, File, Demo };

/// A set of enumerators, whose values must be less than 32.
template <typename Enum>
class EnumSet {
public:
    constexpr EnumSet() = default;
    constexpr EnumSet(Enum value) : m_bits(1U << static_cast<unsigned>(value)) {}

    constexpr bool contains(Enum value) const { return (m_bits & EnumSet(value).m_bits) != 0; }
    constexpr EnumSet operator|(EnumSet other) const {
        other.m_bits |= m_bits;
        return other;
    }
    constexpr EnumSet without(EnumSet other) const {
        other.m_bits = m_bits & ~other.m_bits;
        return other;
    }

private:
    std::uint32_t m_bits = 0;
};

using SettingRoutes = EnumSet<SettingRoute>;
using SourceKinds = EnumSet<SourceKind>;

SourceKind classifySource(const Source& source);

/// A value as text. It has one element, unless the setting is a list. A flag is "true" or "false".
using SettingValue = std::vector<std::string>;
/// Values by Setting::key.
using SettingValues = std::map<std::string, SettingValue>;

/// One row of the table.
struct Setting {
    /// Selects the syntax of the value in an option, in TOML and in JSON.
    enum class Type : std::uint8_t {
        Flag,
        Integer,
        Text,
        /// Text that several occurrences of an option extend, separated by spaces.
        Words,
        /// Text that names a file. A relative path in a file starts at the folder of that file.
        Path,
        List,
    };
    /// The part of a session that reads the setting.
    enum class Use : std::uint8_t {
        Connection,  ///< Every session.
        Monitoring,  ///< The polls and the diagnosis, which need LiveSettings::autoStart.
        LocalNode,   ///< Join mode.
    };
    struct Codec {
        Type type = Type::Text;
        /// Stores a value. An error refers to the setting as `name` and never quotes a key.
        std::function<base::Status(const SettingValue&, const std::string& name, LiveSettings&)>
            parse;
        /// Returns the value as `parse` accepts it. Empty if an optional value is unset.
        std::function<SettingValue(const LiveSettings&)> format;
        /// The valid texts, if the value is one of a few names.
        std::vector<std::string> choices{};
    };

    /// The name in the service's file, a profile and the remote start, in snake_case.
    std::string key;
    Codec codec;
    /// The routes that accept the setting.
    SettingRoutes routes;
    /// The sources to which the setting applies.
    SourceKinds sources;
    /// Placeholder and description in the help. Empty if no command line accepts the setting.
    std::string valueName{};
    std::string help{};
    /// Name of the option, if it differs from the key. A name without dashes is positional.
    std::string option{};
    Use use = Use::Connection;

    bool isAcceptedBy(SettingRoute route) const { return routes.contains(route); }
    bool appliesTo(const Source& source) const;
    /// Returns the name of the option, such as "--rate-limit".
    std::string optionName() const;
};

}  // namespace swimscope::session
