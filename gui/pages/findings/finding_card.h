#pragma once

#include <QFrame>
#include <QModelIndex>

#include "gui/models/status/cluster_headline.h"

class QLabel;
class QPushButton;

namespace swimscope::gui {

class GlyphLabel;

/// One finding whole: the sentence, since when, what it rests on and what to do; below it what can
/// be done from here. It is one class because all of it is about the finding that is chosen.
class FindingCard final : public QFrame {
    Q_OBJECT

public:
    explicit FindingCard(QWidget* parent = nullptr);
    /// A row of FindingsModel; `now` in milliseconds since the epoch gives its age.
    void showFinding(const QModelIndex& finding, qint64 now);
    void setCanPoll(bool can);
    /// Whether agents are asked where members are only when a person says so.
    void setManualLookup(bool manual);
    /// Whether it would raise an alert; without alerts there is nothing to mute.
    void setMute(bool available, bool muted);

Q_SIGNALS:
    void nodeRequested(const QString& name);
    void pollRequested();
    /// It is about links, which no table tells of.
    void measureRequested();
    /// Agents may be asked where the finding's members are.
    void lookupRequested();
    void copyRequested();
    void acknowledgeRequested(const QStringList& nodes, bool acknowledged);
    void muteRequested(bool mute);

private:
    QWidget* makeBody();
    QWidget* makeFooter();
    void retranslate();
    void updateCheckButtonName();

    GlyphLabel* m_glyph;
    QLabel* m_title;
    QLabel* m_since;
    QLabel* m_evidenceTitle;
    QLabel* m_evidence;
    QLabel* m_adviceTitle;
    QLabel* m_advice;
    QPushButton* m_show;
    QPushButton* m_check;
    QPushButton* m_lookupButton;
    QPushButton* m_acknowledge;
    QPushButton* m_copy;
    QPushButton* m_mute;
    QStringList m_nodes;
    DeadNodes m_deadNodes;
    bool m_manualLookup = false;
    bool m_isLinkFinding = false;
};

}  // namespace swimscope::gui
