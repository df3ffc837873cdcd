#include "engine/monitor/session/live/join/edit_planner.h"

#include <utility>

#include "engine/monitor/diagnosis/product/product_list.h"
#include "engine/node/app_protocols/display_tags.h"
#include "engine/node/app_protocols/member_role.h"
#include "engine/node/swim/key_policy.h"

namespace swimscope::session {

namespace {

/// Each applies the edit to `settings`, and to `trial`, which validates it in the node's format.
base::Status applyEdit(const SetMetaCommand& edit, app_protocols::AppProtocol& trial,
                       LiveSettings& settings) {
    settings.tags.clear();
    settings.meta = edit.meta.empty() ? std::nullopt : std::optional(edit.meta);
    return trial.setMeta(edit.meta);
}

base::Status applyEdit(const SetTagsCommand& edit, app_protocols::AppProtocol& trial,
                       LiveSettings& settings) {
    if (settings.meta) {
        settings.tags = trial.tags();
        settings.meta.reset();
    }
    for (const auto& [key, value] : edit.tags) {
        if (!value.empty()) {
            settings.tags[key] = value;
        } else if (settings.tags.contains(key)) {
            settings.tags.erase(key);
        } else if (key == app_protocols::kSwimscopeTag) {
            return base::Error{base::phrase(
                "Cannot remove the swimscope tag. Run \"meta TEXT\" to replace all metadata.")};
        }
    }
    return trial.setTags(settings.tags);
}

/// Returns why the local node must not announce the tags of `settings`, if there is a reason.
std::optional<base::Phrase> checkEditedTags(const LiveSettings& settings,
                                            const poller::MemberViewRef& view) {
    const app_protocols::Tags tags =
        settings.meta ? app_protocols::readTagsAsSerf(*settings.meta) : settings.tags;
    if (view) {
        for (const poller::ViewRow& peer : view->rows) {
            const app_protocols::MemberRole role =
                diagnosis::knownProducts().describeMember(peer.identity->meta());
            if (auto reason =
                    diagnosis::knownProducts().find(role.productId).checkTags(tags, role)) {
                return reason;
            }
        }
    }
    return checkServerTags(settings, tags);
}

/// Updates the consent in `settings` for an edit that causes `change`.
base::Status applyConsent(const RiskChange& change, bool isConfirmed, LiveSettings& settings) {
    events::JoinRiskKinds& accepted = settings.acceptedRisks;
    base::Phrase text;
    for (const events::JoinRisk& risk : change.gained) {
        text = text.empty() ? risk.text : base::phrase("{0} {1}", text, risk.text);
        accepted.insert(risk.kind);
    }
    if (!change.gained.empty() && !isConfirmed) {
        return base::Error{
            base::phrase("Cannot change the metadata without confirmation. {0}", text),
            base::ErrorCode::Rejected};
    }
    for (const events::JoinRisk& risk : change.remaining) {
        if (isConfirmed && accepted.contains(risk.kind)) {
            risk.addFieldsTo(settings.acceptedFields);
        }
    }
    using enum events::JoinRisk::Kind;
    for (const auto risk : {MetaFormat, FieldTypes, MissingFields, AddressTags, TagEffect}) {
        if (std::ranges::count(change.remaining, risk, &events::JoinRisk::kind) == 0) {
            accepted.erase(risk);
        }
    }
    return {};
}

app_protocols::Tags listConfiguredFields(const LiveSettings& settings) {
    return settings.meta ? app_protocols::readDisplayTags(*settings.meta) : settings.tags;
}

/// Withdraws the consent to the risks that an unchecked edit of `before` may have gained.
void withdrawMetadataConsent(const LiveSettings& before, LiveSettings& edited) {
    events::JoinRiskKinds& accepted = edited.acceptedRisks;
    using enum events::JoinRisk::Kind;
    accepted.erase(MetaFormat);
    accepted.erase(FieldTypes);
    const app_protocols::Tags kept = listConfiguredFields(edited);
    for (const auto& [field, value] : listConfiguredFields(before)) {
        if (!kept.contains(field)) {
            accepted.erase(MissingFields);
            accepted.erase(AddressTags);
        }
    }
}

base::Status changeKeyring(const KeysCommand& command, wire::Keyring& keyring) {
    switch (command.action) {
        case KeysCommand::Action::Add:
            return keyring.add(command.key);
        case KeysCommand::Action::Use:
            return keyring.use(command.key);
        case KeysCommand::Action::Remove:
            return keyring.remove(command.key);
        case KeysCommand::Action::List:
            break;
    }
    return {};
}

}  // namespace

base::Result<LiveSettings> planMetadataEdit(const SessionConfig& config, const JoinFacts& facts,
                                            const MetadataEdit& edit) {
    LiveSettings edited = config.settings;
    const NodeSetup setup = planJoin(config, facts).setup;
    const auto trial =
        diagnosis::knownProducts().find(setup.app).makeProtocol(makeAppOptions(edited, setup));
    base::Status status =
        std::visit([&](const auto& command) { return applyEdit(command, *trial, edited); }, edit);
    if (!status) {
        return status.error();
    }
    if (auto reason = checkEditedTags(edited, facts.view)) {
        return base::Error{*std::move(reason)};
    }
    const bool isConfirmed =
        std::visit([](const auto& command) { return command.confirmed; }, edit);
    if (facts.view) {
        status = applyConsent(compareRisks(config, edited, facts, setup), isConfirmed, edited);
    } else {
        status = checkMetadata(edited);
        if (!isConfirmed) {
            withdrawMetadataConsent(config.settings, edited);
        }
    }
    if (!status) {
        return status.error();
    }
    return edited;
}

base::Result<std::vector<base::Bytes>> planKeyEdit(const LiveSettings& settings,
                                                   const KeysCommand& command, bool hasCluster) {
    auto security = makeSecurity(settings);
    if (!security) {
        return security.error();
    }
    base::Status status =
        swim::checkKeyChange(*security, command.action == KeysCommand::Action::Add, hasCluster);
    if (status) {
        status = changeKeyring(command, security->keyring);
    }
    if (!status) {
        return status.error();
    }
    return security->keyring.keys();
}

}  // namespace swimscope::session
