<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="en">
    <context>
        <name>NodesPane</name>
        <message numerus="yes">
            <source>%1 of %n node(s)</source>
            <translation>
                <numerusform>%1 of %n node</numerusform>
                <numerusform>%1 of %n nodes</numerusform>
            </translation>
        </message>
        <message numerus="yes">
            <source>0 of %n node(s) match the filter.</source>
            <translation>
                <numerusform>0 of %n node match the filter.</numerusform>
                <numerusform>0 of %n nodes match the filter.</numerusform>
            </translation>
        </message>
    </context>
    <context>
        <name>RecipientField</name>
        <message numerus="yes">
            <source>The recipients include %n dead node(s) (%1).</source>
            <translation>
                <numerusform>The recipients include %n dead node (%1).</numerusform>
                <numerusform>The recipients include %n dead nodes (%1).</numerusform>
            </translation>
        </message>
        <message numerus="yes">
            <source>The send skips %n matching node(s) that died or left (%1).</source>
            <translation>
                <numerusform>The send skips %n matching node that died or left (%1).</numerusform>
                <numerusform>The send skips %n matching nodes that died or left (%1).</numerusform>
            </translation>
        </message>
    </context>
    <context>
        <name>StateHistoryBar</name>
        <message numerus="yes">
            <source>%n suspicion(s)</source>
            <translation>
                <numerusform>%n suspicion</numerusform>
                <numerusform>%n suspicions</numerusform>
            </translation>
        </message>
    </context>
    <context>
        <name>StatusLine</name>
        <message numerus="yes">
            <source>Measuring connectivity of %n node(s)</source>
            <translation>
                <numerusform>Measuring connectivity of %n node</numerusform>
                <numerusform>Measuring connectivity of %n nodes</numerusform>
            </translation>
        </message>
        <message numerus="yes">
            <source>%n member view(s), last poll %1 ago</source>
            <translation>
                <numerusform>%n member view, last poll %1 ago</numerusform>
                <numerusform>%n member views, last poll %1 ago</numerusform>
            </translation>
        </message>
    </context>
    <context>
        <name>Confirmations</name>
        <message numerus="yes">
            <source>Send this message to %n node(s) in %1?</source>
            <translation>
                <numerusform>Send this message to %n node in %1?</numerusform>
                <numerusform>Send this message to %n nodes in %1?</numerusform>
            </translation>
        </message>
        <message numerus="yes">
            <source>Send %n UDP packet(s) to the nodes in %1?</source>
            <translation>
                <numerusform>Send %n UDP packet to the nodes in %1?</numerusform>
                <numerusform>Send %n UDP packets to the nodes in %1?</numerusform>
            </translation>
        </message>
        <message numerus="yes">
            <source>This session uses TCP only, but the measurement needs UDP. Swimscope will ping %n node(s) and request indirect probes between all pairs, without joining the cluster. This confirmation is shown once per session.</source>
            <translation>
                <numerusform>This session uses TCP only, but the measurement needs UDP. Swimscope will ping %n node and request indirect probes between all pairs, without joining the cluster. This confirmation is shown once per session.</numerusform>
                <numerusform>This session uses TCP only, but the measurement needs UDP. Swimscope will ping %n nodes and request indirect probes between all pairs, without joining the cluster. This confirmation is shown once per session.</numerusform>
            </translation>
        </message>
    </context>
    <context>
        <name>TimeSlider</name>
        <message numerus="yes">
            <source>and %n more</source>
            <translation>
                <numerusform>and %n more</numerusform>
                <numerusform>and %n more</numerusform>
            </translation>
        </message>
    </context>
    <context>
        <name>AlertPolicy</name>
        <message numerus="yes">
            <source>and %n more</source>
            <translation>
                <numerusform>and %n more</numerusform>
                <numerusform>and %n more</numerusform>
            </translation>
        </message>
    </context>
    <context>
        <name>NodeColumns</name>
        <message numerus="yes">
            <source>and %n more</source>
            <translation>
                <numerusform>and %n more</numerusform>
                <numerusform>and %n more</numerusform>
            </translation>
        </message>
    </context>
    <context>
        <name>ConnectionForm</name>
        <message numerus="yes">
            <source>%n key(s), %1 bytes</source>
            <translation>
                <numerusform>%n key, %1 bytes</numerusform>
                <numerusform>%n keys, %1 bytes</numerusform>
            </translation>
        </message>
    </context>
    <context>
        <name>NodeStatusText</name>
        <message numerus="yes">
            <source>%1 and %n more</source>
            <translation>
                <numerusform>%1 and %n more</numerusform>
                <numerusform>%1 and %n more</numerusform>
            </translation>
        </message>
    </context>
    <context>
        <name>NodeReportView</name>
        <message numerus="yes">
            <source>%n suspicion(s)</source>
            <translation>
                <numerusform>%n suspicion</numerusform>
                <numerusform>%n suspicions</numerusform>
            </translation>
        </message>
    </context>
    <context>
        <name>HistorySettingsDialog</name>
        <message numerus="yes">
            <source>The history of %n cluster(s) takes %1.</source>
            <translation>
                <numerusform>The history of %n cluster takes %1.</numerusform>
                <numerusform>The history of %n clusters takes %1.</numerusform>
            </translation>
        </message>
    </context>
    <context>
        <name>MessageComposer</name>
        <message numerus="yes">
            <source>Send to %n node(s)</source>
            <translation>
                <numerusform>Send to %n node</numerusform>
                <numerusform>Send to %n nodes</numerusform>
            </translation>
        </message>
    </context>
    <context>
        <name>TimelineText</name>
        <message numerus="yes">
            <source>%n suspicion(s)</source>
            <translation>
                <numerusform>%n suspicion</numerusform>
                <numerusform>%n suspicions</numerusform>
            </translation>
        </message>
    </context>
    <context>
        <name>NodeActions</name>
        <message numerus="yes">
            <source>and %n more</source>
            <translation>
                <numerusform>and %n more</numerusform>
                <numerusform>and %n more</numerusform>
            </translation>
        </message>
    </context>
    <context>
        <name>PollingController</name>
        <message numerus="yes">
            <source>Swimscope skips %Ln node(s) outside the seeds&apos; subnets, because a member list can contain arbitrary addresses.</source>
            <translation>
                <numerusform>Swimscope skips %Ln node outside the seeds&apos; subnets, because a member list can contain arbitrary addresses.</numerusform>
                <numerusform>Swimscope skips %Ln nodes outside the seeds&apos; subnets, because a member list can contain arbitrary addresses.</numerusform>
            </translation>
        </message>
    </context>
    <context>
        <name>PacketsPage</name>
        <message numerus="yes">
            <source>%n packet(s)</source>
            <translation>
                <numerusform>%n packet</numerusform>
                <numerusform>%n packets</numerusform>
            </translation>
        </message>
        <message numerus="yes">
            <source>%1 of %n packet(s)</source>
            <translation>
                <numerusform>%1 of %n packet</numerusform>
                <numerusform>%1 of %n packets</numerusform>
            </translation>
        </message>
    </context>
    <context>
        <name>LocalNodeSection</name>
        <message numerus="yes">
            <source>Probe every %1; gossip to %n node(s) every %2</source>
            <translation>
                <numerusform>Probe every %1; gossip to %n node every %2</numerusform>
                <numerusform>Probe every %1; gossip to %n nodes every %2</numerusform>
            </translation>
        </message>
        <message numerus="yes">
            <source>%n key(s)</source>
            <translation>
                <numerusform>%n key</numerusform>
                <numerusform>%n keys</numerusform>
            </translation>
        </message>
    </context>
    <context>
        <name>ConsoleRow</name>
        <message numerus="yes">
            <source>%n node(s)</source>
            <translation>
                <numerusform>%n node</numerusform>
                <numerusform>%n nodes</numerusform>
            </translation>
        </message>
    </context>
    <context>
        <name>SavedMessageMenu</name>
        <message numerus="yes">
            <source>%n unreadable file(s)…</source>
            <translation>
                <numerusform>%n unreadable file…</numerusform>
                <numerusform>%n unreadable files…</numerusform>
            </translation>
        </message>
    </context>
    <context>
        <name>WelcomePage</name>
        <message numerus="yes">
            <source>%n node(s)</source>
            <translation>
                <numerusform>%n node</numerusform>
                <numerusform>%n nodes</numerusform>
            </translation>
        </message>
    </context>
    <context>
        <name>NewClusterDialog</name>
        <message numerus="yes">
            <source>and %n more</source>
            <translation>
                <numerusform>and %n more</numerusform>
                <numerusform>and %n more</numerusform>
            </translation>
        </message>
    </context>
</TS>
