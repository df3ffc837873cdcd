<?xml version="1.0" encoding="UTF-8"?>
<component type="desktop-application">
  <id>org.swimscope.Swimscope</id>
  <launchable type="desktop-id">swimscope.desktop</launchable>
  <metadata_license>FSFAP</metadata_license>
  <project_license>Apache-2.0</project_license>
  <name>Swimscope</name>
  <developer_name>The Swimscope authors</developer_name>
  <summary>Monitor and diagnose memberlist gossip clusters</summary>
  <summary xml:lang="zh-CN">监控和诊断 memberlist Gossip 集群</summary>
  <description>
    <p>
      Swimscope monitors clusters that use HashiCorp memberlist, such as Serf, Consul, Nomad and
      Alertmanager. It compares the member lists of all nodes and diagnoses problems.
    </p>
    <p xml:lang="zh-CN">
      Swimscope 用于监控 Serf、Consul、Nomad、Alertmanager 等基于 HashiCorp memberlist 的集群，
      可比较所有节点的成员表并诊断问题。
    </p>
    <ul>
      <li>Observe a cluster without joining it</li>
      <li xml:lang="zh-CN">无需加入即可观察集群</li>
      <li>Join a cluster to send and receive messages</li>
      <li xml:lang="zh-CN">加入集群以收发消息</li>
      <li>Learn the SWIM protocol with simulated clusters and lessons</li>
      <li xml:lang="zh-CN">通过模拟集群和课程学习 SWIM 协议</li>
    </ul>
  </description>
  <categories>
    <category>Network</category>
    <category>Monitor</category>
  </categories>
  <provides>
    <binary>swimscope</binary>
    <mediatype>application/x-swimscope-recording</mediatype>
  </provides>
  <content_rating type="oars-1.1"/>
  <releases>
    <release version="0.9.0" date="2027-01-10"/>
    <release version="0.8.0" date="2027-01-08"/>
    <release version="0.7.0" date="2027-01-04"/>
    <release version="0.6.0" date="2027-01-04"/>
    <release version="0.5.0" date="2027-01-02"/>
    <release version="0.4.0" date="2027-01-01"/>
    <release version="0.3.0" date="2026-12-31"/>
    <release version="0.2.0" date="2026-12-29"/>
  </releases>
</component>
