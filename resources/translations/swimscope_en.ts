<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="en">
    <context>
        <name>EventText</name>
        <message numerus="yes">
            <source>Joined through %1, which knows %n node(s)</source>
            <translation>
                <numerusform>Joined through %1, which knows %n node</numerusform>
                <numerusform>Joined through %1, which knows %n nodes</numerusform>
            </translation>
        </message>
        <message numerus="yes">
            <source>Exchanged full state with %1, which knows %n node(s)</source>
            <translation>
                <numerusform>Exchanged full state with %1, which knows %n node</numerusform>
                <numerusform>Exchanged full state with %1, which knows %n nodes</numerusform>
            </translation>
        </message>
    </context>
    <context>
        <name>EventsPage</name>
        <message numerus="yes">
            <source>%n event(s)</source>
            <translation>
                <numerusform>%n event</numerusform>
                <numerusform>%n events</numerusform>
            </translation>
        </message>
        <message numerus="yes">
            <source>%1 of %n event(s)</source>
            <translation>
                <numerusform>%1 of %n event</numerusform>
                <numerusform>%1 of %n events</numerusform>
            </translation>
        </message>
        <message numerus="yes">
            <source>%n new</source>
            <translation>
                <numerusform>%n new</numerusform>
                <numerusform>%n new</numerusform>
            </translation>
        </message>
        <message numerus="yes">
            <source>%1 of the last %n event(s)</source>
            <translation>
                <numerusform>%1 of the last %n event</numerusform>
                <numerusform>%1 of the last %n events</numerusform>
            </translation>
        </message>
        <message numerus="yes">
            <source>the last %n event(s)</source>
            <translation>
                <numerusform>the last %n event</numerusform>
                <numerusform>the last %n events</numerusform>
            </translation>
        </message>
    </context>
    <context>
        <name>NodeDetailsView</name>
        <message numerus="yes">
            <source>%n suspicion(s)</source>
            <translation>
                <numerusform>%n suspicion</numerusform>
                <numerusform>%n suspicions</numerusform>
            </translation>
        </message>
    </context>
    <context>
        <name>NodesPage</name>
        <message numerus="yes">
            <source>%n node(s)</source>
            <translation>
                <numerusform>%n node</numerusform>
                <numerusform>%n nodes</numerusform>
            </translation>
        </message>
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
        <name>RttChart</name>
        <message numerus="yes">
            <source>%n sample(s)</source>
            <translation>
                <numerusform>%n sample</numerusform>
                <numerusform>%n samples</numerusform>
            </translation>
        </message>
    </context>
    <context>
        <name>ConnectionBanner</name>
        <message numerus="yes">
            <source>%n observer(s) answered, oldest %1</source>
            <translation>
                <numerusform>%n observer answered, oldest %1</numerusform>
                <numerusform>%n observers answered, oldest %1</numerusform>
            </translation>
        </message>
        <message numerus="yes">
            <source>measures links: pings %n member(s) and has them ping each other, nothing is announced</source>
            <translation>
                <numerusform>measures links: pings %n member and has it ping the others, nothing is announced</numerusform>
                <numerusform>measures links: pings %n members and has them ping each other, nothing is announced</numerusform>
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
            <source>%n node(s)</source>
            <translation>
                <numerusform>%n node</numerusform>
                <numerusform>%n nodes</numerusform>
            </translation>
        </message>
        <message numerus="yes">
            <source>reading from %n member(s)</source>
            <translation>
                <numerusform>reading from %n member</numerusform>
                <numerusform>reading from %n members</numerusform>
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
        <message numerus="yes">
            <source>Open a demo of %n node(s)</source>
            <translation>
                <numerusform>Open a demo of %n node</numerusform>
                <numerusform>Open a demo of %n nodes</numerusform>
            </translation>
        </message>
        <message numerus="yes">
            <source>Open a lab of %n node(s)</source>
            <translation>
                <numerusform>Open a lab of %n node</numerusform>
                <numerusform>Open a lab of %n nodes</numerusform>
            </translation>
        </message>
    </context>
    <context>
        <name>ReportedStatesView</name>
        <message numerus="yes">
            <source>%1 of %n observer(s) differ from most</source>
            <translation>
                <numerusform>%1 of %n observer differs from most</numerusform>
                <numerusform>%1 of %n observers differ from most</numerusform>
            </translation>
        </message>
    </context>
    <context>
        <name>Confirmations</name>
        <message numerus="yes">
            <source>Send this message to %n node(s) of %1?</source>
            <translation>
                <numerusform>Send this message to %n node of %1?</numerusform>
                <numerusform>Send this message to %n nodes of %1?</numerusform>
            </translation>
        </message>
        <message numerus="yes">
            <source>Send %n datagram(s) to the members of %1?</source>
            <translation>
                <numerusform>Send %n datagram to the members of %1?</numerusform>
                <numerusform>Send %n datagrams to the members of %1?</numerusform>
            </translation>
        </message>
        <message numerus="yes">
            <source>This session only reads so far. Each of %n member(s) is pinged, and asked to ping each other one. Nothing is announced. You are not asked again in this session.</source>
            <translation>
                <numerusform>This session only reads so far. %n member is pinged. Nothing is announced. You are not asked again in this session.</numerusform>
                <numerusform>This session only reads so far. Each of %n members is pinged, and asked to ping each other one. Nothing is announced. You are not asked again in this session.</numerusform>
            </translation>
        </message>
    </context>
    <context>
        <name>FaultMenu</name>
        <message numerus="yes">
            <source>%n node(s)</source>
            <translation>
                <numerusform>%n node</numerusform>
                <numerusform>%n nodes</numerusform>
            </translation>
        </message>
    </context>
    <context>
        <name>BranchList</name>
        <message numerus="yes">
            <source>and %n more</source>
            <translation>
                <numerusform>and %n more</numerusform>
                <numerusform>and %n more</numerusform>
            </translation>
        </message>
    </context>
    <context>
        <name>TimeBar</name>
        <message numerus="yes">
            <source>%n branch(es)</source>
            <translation>
                <numerusform>%n branch</numerusform>
                <numerusform>%n branches</numerusform>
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
        <name>ComparisonFormatter</name>
        <message numerus="yes">
            <source>%n false death(s) against %1</source>
            <translation>
                <numerusform>%n false death against %1</numerusform>
                <numerusform>%n false deaths against %1</numerusform>
            </translation>
        </message>
        <message numerus="yes">
            <source>%n suspicion(s) against %1</source>
            <translation>
                <numerusform>%n suspicion against %1</numerusform>
                <numerusform>%n suspicions against %1</numerusform>
            </translation>
        </message>
        <message numerus="yes">
            <source>%n message(s) that you dropped or delayed here went as usual there.</source>
            <translation>
                <numerusform>%n message that you dropped or delayed here went as usual there.</numerusform>
                <numerusform>%n messages that you dropped or delayed here went as usual there.</numerusform>
            </translation>
        </message>
    </context>
    <context>
        <name>DisseminationFormatter</name>
        <message numerus="yes">
            <source>%1 of %n node(s) know it</source>
            <translation>
                <numerusform>%1 of %n node know it</numerusform>
                <numerusform>%1 of %n nodes know it</numerusform>
            </translation>
        </message>
    </context>
    <context>
        <name>DeadlineCard</name>
        <message numerus="yes">
            <source>%n agree(s)</source>
            <translation>
                <numerusform>%n agrees</numerusform>
                <numerusform>%n agree</numerusform>
            </translation>
        </message>
    </context>
    <context>
        <name>NodePanel</name>
        <message numerus="yes">
            <source>%n node(s)</source>
            <translation>
                <numerusform>%n node</numerusform>
                <numerusform>%n nodes</numerusform>
            </translation>
        </message>
    </context>
    <context>
        <name>LessonCard</name>
        <message numerus="yes">
            <source>and %n more</source>
            <translation>
                <numerusform>and %n more</numerusform>
                <numerusform>and %n more</numerusform>
            </translation>
        </message>
    </context>
    <context>
        <name>LessonText</name>
        <message numerus="yes">
            <source>Deaths declared of nodes that run: at most %n</source>
            <translation>
                <numerusform>Deaths declared of nodes that run: at most %n</numerusform>
                <numerusform>Deaths declared of nodes that run: at most %n</numerusform>
            </translation>
        </message>
        <message numerus="yes">
            <source>Deaths declared of nodes that run: at least %n</source>
            <translation>
                <numerusform>Deaths declared of nodes that run: at least %n</numerusform>
                <numerusform>Deaths declared of nodes that run: at least %n</numerusform>
            </translation>
        </message>
    </context>
    <context>
        <name>MemberViewsText</name>
        <message numerus="yes">
            <source>live, %n observer(s)</source>
            <translation>
                <numerusform>live, %n observer</numerusform>
                <numerusform>live, %n observers</numerusform>
            </translation>
        </message>
    </context>
    <context>
        <name>TraceText</name>
        <message numerus="yes">
            <source>Up to %n node(s) doubt %1 here.</source>
            <translation>
                <numerusform>Up to %n node doubts %1 here.</numerusform>
                <numerusform>Up to %n nodes doubt %1 here.</numerusform>
            </translation>
        </message>
        <message numerus="yes">
            <source>%n node(s) hold %1 for dead here.</source>
            <translation>
                <numerusform>%n node holds %1 for dead here.</numerusform>
                <numerusform>%n nodes hold %1 for dead here.</numerusform>
            </translation>
        </message>
    </context>
    <context>
        <name>SuspicionChart</name>
        <message numerus="yes">
            <source>At most %n node(s) at once.</source>
            <translation>
                <numerusform>At most %n node at once.</numerusform>
                <numerusform>At most %n nodes at once.</numerusform>
            </translation>
        </message>
    </context>
    <context>
        <name>SpaceTimeView</name>
        <message numerus="yes">
            <source>%n message(s)</source>
            <translation>
                <numerusform>%n message</numerusform>
                <numerusform>%n messages</numerusform>
            </translation>
        </message>
        <message numerus="yes">
            <source>%n more had no room</source>
            <translation>
                <numerusform>%n more had no room</numerusform>
                <numerusform>%n more had no room</numerusform>
            </translation>
        </message>
        <message numerus="yes">
            <source>%n of them not drawn, for clearness</source>
            <translation>
                <numerusform>%n of them not drawn, for clearness</numerusform>
                <numerusform>%n of them not drawn, for clearness</numerusform>
            </translation>
        </message>
    </context>
    <context>
        <name>FaultFormatter</name>
        <message numerus="yes">
            <source>and %n more</source>
            <translation>
                <numerusform>and %n more</numerusform>
                <numerusform>and %n more</numerusform>
            </translation>
        </message>
        <message numerus="yes">
            <source>%n link(s) cut</source>
            <translation>
                <numerusform>%n link cut</numerusform>
                <numerusform>%n links cut</numerusform>
            </translation>
        </message>
        <message numerus="yes">
            <source>%n link(s) or node(s) with other links</source>
            <translation>
                <numerusform>%n link or node unlike the others</numerusform>
                <numerusform>%n links or nodes unlike the others</numerusform>
            </translation>
        </message>
    </context>
    <context>
        <name>AlertPolicy</name>
        <message numerus="yes">
            <source>%n member(s) are suspected to be dead</source>
            <translation>
                <numerusform>%n member is suspected to be dead</numerusform>
                <numerusform>%n members are suspected to be dead</numerusform>
            </translation>
        </message>
        <message numerus="yes">
            <source>and %n more</source>
            <translation>
                <numerusform>and %n more</numerusform>
                <numerusform>and %n more</numerusform>
            </translation>
        </message>
    </context>
    <context>
        <name>MemberViewsMatrix</name>
        <message numerus="yes">
            <source>Island %1: %n observer(s)</source>
            <translation>
                <numerusform>Island %1: %n observer</numerusform>
                <numerusform>Island %1: %n observers</numerusform>
            </translation>
        </message>
    </context>
    <context>
        <name>ClusterHeadline</name>
        <message numerus="yes">
            <source>split in %n</source>
            <translation>
                <numerusform>split in %n</numerusform>
                <numerusform>split in %n</numerusform>
            </translation>
        </message>
        <message numerus="yes">
            <source>%n dead</source>
            <translation>
                <numerusform>%n dead</numerusform>
                <numerusform>%n dead</numerusform>
            </translation>
        </message>
        <message numerus="yes">
            <source>%n suspect</source>
            <translation>
                <numerusform>%n suspect</numerusform>
                <numerusform>%n suspect</numerusform>
            </translation>
        </message>
        <message numerus="yes">
            <source>%n disputed</source>
            <translation>
                <numerusform>%n disputed</numerusform>
                <numerusform>%n disputed</numerusform>
            </translation>
        </message>
        <message numerus="yes">
            <source>%n finding(s)</source>
            <translation>
                <numerusform>%n finding</numerusform>
                <numerusform>%n findings</numerusform>
            </translation>
        </message>
    </context>
    <context>
        <name>RowMenu</name>
        <message numerus="yes">
            <source>and %n more</source>
            <translation>
                <numerusform>and %n more</numerusform>
                <numerusform>and %n more</numerusform>
            </translation>
        </message>
    </context>
    <context>
        <name>ClusterTitle</name>
        <message numerus="yes">
            <source>%n node(s)</source>
            <translation>
                <numerusform>%n node</numerusform>
                <numerusform>%n nodes</numerusform>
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
        <name>InvitationButton</name>
        <message numerus="yes">
            <source>%n guest(s)</source>
            <translation>
                <numerusform>%n guest</numerusform>
                <numerusform>%n guests</numerusform>
            </translation>
        </message>
    </context>
    <context>
        <name>InvitationWindow</name>
        <message numerus="yes">
            <source>%n guest(s) here</source>
            <translation>
                <numerusform>%n guest is here</numerusform>
                <numerusform>%n guests are here</numerusform>
            </translation>
        </message>
    </context>
    <context>
        <name>ConnectivityPage</name>
        <message numerus="yes">
            <source>%1; %n newer member(s) not asked yet</source>
            <translation>
                <numerusform>%1; %n newer member not asked yet</numerusform>
                <numerusform>%1; %n newer members not asked yet</numerusform>
            </translation>
        </message>
    </context>
</TS>
