#pragma once

#include <QFrame>
#include <QModelIndex>

#include "gui/models/cluster_headline.h"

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
    void setCanSweep(bool can);
    /// Whether agents are asked where members are only when a person says so.
    void setAsksBefore(bool asks);
    /// Whether it would raise an alert; without alerts there is nothing to mute.
    void setMute(bool offered, bool muted);

Q_SIGNALS:
    void nodeRequested(const QString& name);
    void sweepRequested();
    /// It is about links, which no table tells of.
    void measureRequested();
    /// Agents may be asked where the finding's members are.
    void searchRequested();
    void copyRequested();
    void acknowledgeRequested(const QStringList& nodes, bool acknowledged);
    void muteRequested(bool mute);

private:
    QWidget* makeBody();
    QWidget* makeFoot();
    void retranslate();
    void nameCheck();

    GlyphLabel* m_glyph;
    QLabel* m_title;
    QLabel* m_since;
    QLabel* m_evidenceTitle;
    QLabel* m_evidence;
    QLabel* m_adviceTitle;
    QLabel* m_advice;
    QPushButton* m_show;
    QPushButton* m_check;
    QPushButton* m_search;
    QPushButton* m_acknowledge;
    QPushButton* m_copy;
    QPushButton* m_mute;
    QStringList m_nodes;
    DeadNodes m_deadNodes;
    bool m_asksBefore = false;
    bool m_isOfLinks = false;
};

}  // namespace swimscope::gui
