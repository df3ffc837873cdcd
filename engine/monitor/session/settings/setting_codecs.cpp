#include "engine/monitor/session/settings/setting_codecs.h"

#include "engine/monitor/session/limits.h"
#include "engine/monitor/session/settings/key_sources.h"
#include "engine/monitor/session/settings/kube_target.h"

namespace swimscope::session::setting_rows {

Codec bindAgentList(std::vector<std::string> diagnosis::ConfiguredAgent::* member) {
    const auto parse = [member](const SettingValue& texts, const std::string&,
                                LiveSettings& settings) {
        settings.agent.*member = texts;
        return base::Status();
    };
    return {Type::List, parse,
            [member](const LiveSettings& settings) { return settings.agent.*member; }};
}

Codec bindAttach() {
    Codec codec = bindSource(&AttachSource::cluster);
    codec.parse = [select = codec.parse](const SettingValue& texts, const std::string& name,
                                         LiveSettings& settings) {
        settings.mode = AccessMode::Observe;
        return select(texts, name, settings);
    };
    return codec;
}

Codec bindKube() {
    Codec codec = bindSource(&KubeSource::target);
    codec.parse = [select = codec.parse](const SettingValue& texts, const std::string& name,
                                         LiveSettings& settings) -> base::Status {
        if (const auto target = remote::parseKubeTarget(texts.front()); !target) {
            return target.error();
        }
        return select(texts, name, settings);
    };
    return codec;
}

Codec bindDemo() {
    return bindAccessors(
        FlagFormat{}, [](const LiveSettings& settings) { return settings.isDemo(); },
        [](LiveSettings& settings, bool isDemo) {
            settings.source = isDemo ? Source(DemoSource()) : Source(DirectSource());
        });
}

Codec bindVia() {
    const auto parse = [](const SettingValue& texts, const std::string& name,
                          LiveSettings& settings) -> base::Status {
        const std::string& command = texts.front();
        // An unset shell variable must not make the session contact this host's network.
        if (command.find_first_not_of(' ') == std::string::npos || command.size() > kMaxViaLength) {
            return base::Error{base::phrase(
                "Invalid {0}: expected a command such as 'ssh bastion', of at most {1} bytes", name,
                kMaxViaLength)};
        }
        if (auto* attach = std::get_if<AttachSource>(&settings.source)) {
            attach->via = command;
        } else {
            settings.source = ViaSource{command};
        }
        return {};
    };
    return {Type::Text, parse,
            [](const LiveSettings& settings) { return SettingValue{settings.via()}; }};
}

Codec bindOptionalBytes(std::optional<base::Bytes> LiveSettings::* member) {
    Codec codec = bindAccessors(
        BytesFormat{},
        [member](const LiveSettings& settings) {
            return (settings.*member).value_or(base::Bytes());
        },
        [member](LiveSettings& settings, base::Bytes value) {
            settings.*member = std::move(value);
        });
    codec.format = [member, format = codec.format](const LiveSettings& settings) {
        return settings.*member ? format(settings) : SettingValue();
    };
    return codec;
}

Codec bindRiskFlag(const events::JoinRiskKinds& risks) {
    return bindAccessors(
        FlagFormat{},
        [risks](const LiveSettings& settings) {
            return std::ranges::includes(settings.acceptedRisks, risks);
        },
        [risks](LiveSettings& settings, bool isAccepted) {
            if (isAccepted) {
                settings.acceptedRisks.insert(risks.begin(), risks.end());
            }
        });
}

Codec bindTcpOnly() {
    return bindAccessors(
        FlagFormat{},
        [](const LiveSettings& settings) { return settings.mode == AccessMode::ObserveTcp; },
        [](LiveSettings& settings, bool isTcpOnly) {
            settings.mode = isTcpOnly ? AccessMode::ObserveTcp : AccessMode::Observe;
        });
}

Codec bindKeys() {
    const auto parse = [](const SettingValue& texts, const std::string&,
                          LiveSettings& settings) -> base::Status {
        auto keys = readKeySources({texts, std::nullopt}, std::nullopt);
        if (!keys) {
            return keys.error();
        }
        settings.keys = *std::move(keys);
        return {};
    };
    return {Type::List, parse, [](const LiveSettings& settings) {
                SettingValue texts;
                for (const base::Bytes& key : settings.keys) {
                    // A text of 32 characters could be valid as both hex and base64.
                    texts.push_back(key.size() == 16 ? base::toBase64(key) : base::toHex(key));
                }
                return texts;
            }};
}

Codec bindKeyFile() {
    const auto parse = [](const SettingValue& texts, const std::string&,
                          LiveSettings& settings) -> base::Status {
        const auto keys = readKeySources({{}, texts.front()}, std::nullopt);
        if (!keys) {
            return keys.error();
        }
        settings.keyFile = texts.front();
        settings.keys.insert(settings.keys.end(), keys->begin(), keys->end());
        return {};
    };
    return {Type::Path, parse,
            [](const LiveSettings& settings) { return SettingValue{settings.keyFile}; }};
}

}  // namespace swimscope::session::setting_rows
