#pragma once

#include <algorithm>
#include <optional>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "engine/monitor/session/settings/setting_formats.h"

/// A bind function connects a format to a field of LiveSettings, and returns the codec of a row.
namespace swimscope::session::setting_rows {

using Codec = Setting::Codec;

/// Returns a codec that reads a setting with `get`, writes it with `set`, and converts its text
/// with `format`.
template <typename Format, typename Get, typename Set>
Codec bindAccessors(const Format& format, const Get& get, const Set& set) {
    const auto parse = [=](const SettingValue& texts, const std::string& name,
                           LiveSettings& settings) {
        auto value = get(settings);
        if (!format.parse(texts.front(), value)) {
            return base::Status(base::Error{format.describeError(name)});
        }
        set(settings, std::move(value));
        return base::Status();
    };
    const auto print = [=](const LiveSettings& settings) {
        return SettingValue{format.format(get(settings))};
    };
    Codec codec{.type = format.type, .parse = parse, .format = print};
    if constexpr (requires { format.choices; }) {
        for (const auto& choice : format.choices) {
            codec.choices.push_back(choice.first);
        }
    }
    return codec;
}

template <typename Value, typename Format>
Codec bindField(Value LiveSettings::* member, const Format& format) {
    return bindAccessors(
        format, [member](const LiveSettings& settings) { return settings.*member; },
        [member](LiveSettings& settings, Value value) { settings.*member = std::move(value); });
}

template <typename Value, typename Format>
Codec bindAgentField(Value diagnosis::ConfiguredAgent::* member, const Format& format) {
    return bindAccessors(
        format, [member](const LiveSettings& settings) { return settings.agent.*member; },
        [member](LiveSettings& settings, Value value) {
            settings.agent.*member = std::move(value);
        });
}

Codec bindAgentList(std::vector<std::string> diagnosis::ConfiguredAgent::* member);

/// The row must apply only to the source `Owner`.
template <typename Owner, typename Value, typename Format>
Codec bindSourceField(Value Owner::* member, const Format& format) {
    return bindAccessors(
        format,
        [member](const LiveSettings& settings) -> Value {
            if (const Owner* owner = std::get_if<Owner>(&settings.source)) {
                return owner->*member;
            }
            return Owner().*member;
        },
        [member](LiveSettings& settings, Value value) {
            std::get<Owner>(settings.source).*member = std::move(value);
        });
}

/// Returns the codec of a text that selects the source `Owner`.
template <typename Owner>
Codec bindSource(std::string Owner::* member, Type type = Type::Text) {
    const auto parse = [member](const SettingValue& texts, const std::string&,
                                LiveSettings& settings) {
        if (!std::holds_alternative<Owner>(settings.source)) {
            settings.source = Owner();
        }
        std::get<Owner>(settings.source).*member = texts.front();
        return base::Status();
    };
    return {type, parse, [member](const LiveSettings& settings) {
                const Owner* owner = std::get_if<Owner>(&settings.source);
                return owner ? SettingValue{owner->*member} : SettingValue();
            }};
}

/// An attached session only displays the results of the service, so its mode is Observe.
Codec bindAttach();

Codec bindKube();

Codec bindDemo();

/// The command leads to the service if a cluster is attached, and otherwise to a remote engine.
Codec bindVia();

/// Distinguishes an empty value from an unset one, which has no text.
Codec bindOptionalBytes(std::optional<base::Bytes> LiveSettings::* member);

template <typename Element, typename List, typename Format>
Codec bindList(List LiveSettings::* member, const Format& format) {
    const auto parse = [=](const SettingValue& texts, const std::string& name,
                           LiveSettings& settings) {
        std::vector<Element> elements(texts.size());
        for (std::size_t i = 0; i < texts.size(); ++i) {
            if (!format.parse(texts[i], elements[i])) {
                return base::Status(base::Error{format.describeError(name)});
            }
        }
        // A map keeps the first of two equal keys, but the last value must apply.
        if constexpr (requires { typename List::mapped_type; }) {
            std::ranges::reverse(elements);
        }
        settings.*member = List(elements.begin(), elements.end());
        return base::Status();
    };
    return {Type::List, parse, [=](const LiveSettings& settings) {
                SettingValue texts;
                for (const auto& element : settings.*member) {
                    texts.push_back(format.format(element));
                }
                return texts;
            }};
}

/// Returns the codec of a flag that accepts `risks`.
Codec bindRiskFlag(const events::JoinRiskKinds& risks);

Codec bindTcpOnly();

Codec bindKeys();

/// Appends the keys of the file to those of the row "keys", which must therefore come first.
Codec bindKeyFile();

}  // namespace swimscope::session::setting_rows
