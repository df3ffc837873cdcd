<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="zh_CN">
    <context>
        <name>Engine</name>
        <message>
            <source>Add the gossip key of {0} to Swimscope. None of the configured keys decrypts the responses.</source>
            <translation>请将 {0} 的 gossip 密钥添加到 Swimscope。已配置的密钥都无法解密其响应。</translation>
        </message>
        <message>
            <source>Allow UDP on the gossip port between all nodes, starting with {0}. Without UDP, gossip spreads only through push/pull.</source>
            <translation>请在所有节点之间放行 gossip 端口的 UDP，先从 {0} 开始。没有 UDP 时，gossip 只能通过推拉同步传播。</translation>
        </message>
        <message>
            <source>Allow outbound TCP and UDP to the gossip port of {0} in this host&apos;s firewall. The same rules can block a node that runs on this host.</source>
            <translation>请在本机防火墙中放行发往 {0} 的 gossip 端口的 TCP 和 UDP。同样的规则也可能阻断本机上运行的节点。</translation>
        </message>
        <message>
            <source>Check routing and firewalls between the group of {0} and the other nodes. Do not remove any node.</source>
            <translation>请检查 {0} 所在分组与其他节点之间的路由和防火墙。不要移除任何节点。</translation>
        </message>
        <message>
            <source>Check routing and firewalls between the group of {0} and the other nodes. {1}</source>
            <translation>请检查 {0} 所在分组与其他节点之间的路由和防火墙。{1}</translation>
        </message>
        <message>
            <source>Check routing, firewalls and packet loss between {0}. Do not remove any node.</source>
            <translation>请检查 {0} 之间的路由、防火墙和丢包情况。不要移除任何节点。</translation>
        </message>
        <message>
            <source>Check that a node runs at {0} and that the firewalls allow the gossip port. No member list has a node there.</source>
            <translation>请检查 {0} 上是否有节点运行，以及防火墙是否放行 gossip 端口。所有成员表中都没有位于该处的节点。</translation>
        </message>
        <message>
            <source>Check that gossip reaches {0}. Expect duplicate notifications until it does.</source>
            <translation>请检查 gossip 能否到达 {0}。在此之前可能出现重复通知。</translation>
        </message>
        <message>
            <source>Check that the firewalls of the nodes and of this host allow UDP on the gossip port. To locate the block, run Swimscope on a cluster host.</source>
            <translation>请检查各节点和本机的防火墙是否放行 gossip 端口的 UDP。要定位阻断位置，请在集群主机上运行 Swimscope。</translation>
        </message>
        <message>
            <source>Check that the firewalls of {0} allow inbound TCP and UDP on the gossip port, then the routes and the VPN of this host. If the peers log failed push/pulls, they are blocked too.</source>
            <translation>请检查 {0} 的防火墙是否放行 gossip 端口的入站 TCP 和 UDP，再检查本机的路由和 VPN。如果其他节点的日志中有推拉同步失败，则它们也被阻断。</translation>
        </message>
        <message>
            <source>Check that the node at {0} has the -memberlist.cluster-label of its peers. Set that label in the connection settings.</source>
            <translation>请检查 {0} 处节点的 -memberlist.cluster-label 是否与其他节点一致，并在连接设置中填写该值。</translation>
        </message>
        <message>
            <source>Check that the other replicas can reach {0} over both TCP and UDP. The next successful push/pull repairs the silences.</source>
            <translation>请检查其他副本能否通过 TCP 和 UDP 访问 {0}。下一次成功的推拉同步会修复静默。</translation>
        </message>
        <message>
            <source>Check that {0} listens on the gossip port of its own address, and that the network policies allow that port. In its namespace, run: kubectl logs {0}</source>
            <translation>请检查 {0} 是否在自身地址的 gossip 端口上监听，以及网络策略是否放行该端口。在其命名空间中运行：kubectl logs {0}</translation>
        </message>
        <message>
            <source>Check the IPv{0} connectivity of this host and of the other nodes. If they lack it, set advertise addresses of one IP version on all nodes.</source>
            <translation>请检查本机和其他节点的 IPv{0} 连通性。如果不通，请为所有节点设置同一 IP 版本的通告地址。</translation>
        </message>
        <message>
            <source>Check the address, routing and firewalls. If the host is down, use the address of another node.</source>
            <translation>请检查地址、路由和防火墙。如果该主机已宕机，请使用其他节点的地址。</translation>
        </message>
        <message>
            <source>Check the advertise addresses of {0} and of the node that responds in its place. The address was reassigned or is advertised by mistake.</source>
            <translation>请检查 {0} 以及代替它响应的节点的通告地址。该地址已被重新分配，或被错误地通告。</translation>
        </message>
        <message>
            <source>Check the advertise addresses, unless this host is behind NAT or a port forward. To examine the other nodes, run Swimscope in the cluster&apos;s network.</source>
            <translation>除非本机位于 NAT 或端口转发之后，否则请检查通告地址。要检查其他节点，请在集群网络内运行 Swimscope。</translation>
        </message>
        <message>
            <source>Check the clocks of this host and of the replicas. If they are right, export the other silences, stop all replicas at the same time and delete their stored silences.</source>
            <translation>请检查本机和各副本的时钟。如果时钟正确，请导出其他静默，同时停止所有副本并删除其存储的静默。</translation>
        </message>
        <message>
            <source>Check the clocks of this host and of the replicas. If they are right, stop all replicas at the same time and delete their stored notification logs, which cause missing or duplicate notifications.</source>
            <translation>请检查本机和各副本的时钟。如果时钟正确，请同时停止所有副本并删除其存储的通知日志，这些日志会导致通知缺失或重复。</translation>
        </message>
        <message>
            <source>Check the firewalls, routes and NAT on the links {0}. Other nodes relay their gossip and probes.</source>
            <translation>请检查链路 {0} 上的防火墙、路由和 NAT。其他节点会转发它们的 gossip 和探测。</translation>
        </message>
        <message>
            <source>Check the inbound and outbound firewall rules and the routes of {0} for {1}.</source>
            <translation>请检查 {0} 上针对 {1} 的入站、出站防火墙规则和路由。</translation>
        </message>
        <message>
            <source>Check the join addresses and network policies of {0}, and that the Service for joining is headless and sets publishNotReadyAddresses. For join errors, run in its namespace: kubectl logs {0}</source>
            <translation>请检查 {0} 的加入地址和网络策略，并确认用于加入的 Service 为 headless 且设置了 publishNotReadyAddresses。要查看加入错误，请在其命名空间中运行：kubectl logs {0}</translation>
        </message>
        <message>
            <source>Check the join addresses of {0}, and join it to {1}. If that fails, check the network between them.</source>
            <translation>请检查 {0} 的加入地址，并让它加入 {1}。如果失败，请检查两者之间的网络。</translation>
        </message>
        <message>
            <source>Check the join addresses of {0}, and run &quot;{1}&quot; there. If that fails, check the network to its peers.</source>
            <translation>请检查 {0} 的加入地址，并在该节点上运行“{1}”。如果失败，请检查它到其他节点的网络。</translation>
        </message>
        <message>
            <source>Check the join addresses of {0}. If the groups are separate clusters, connect to each one separately.</source>
            <translation>请检查 {0} 的加入地址。如果各分组是独立的集群，请分别连接。</translation>
        </message>
        <message>
            <source>Check the join addresses of {0}. If the groups belong to one cluster, join a node of each group to group 1.</source>
            <translation>请检查 {0} 的加入地址。如果各分组属于同一集群，请让每个分组中的一个节点加入第 1 组。</translation>
        </message>
        <message>
            <source>Check the join addresses of {0}. If the groups belong to one cluster, run &quot;{1}&quot; on a node outside group 1.</source>
            <translation>请检查 {0} 的加入地址。如果各分组属于同一集群，请在第 1 组以外的节点上运行“{1}”。</translation>
        </message>
        <message>
            <source>Check the links and rate limits between the group of {0} and the other nodes. Do not remove any node.</source>
            <translation>请检查 {0} 所在分组与其他节点之间的链路和限速。不要移除任何节点。</translation>
        </message>
        <message>
            <source>Check the logs of {0} for dropped gossip, and the network path to the instances. Do not remove the instances, because their heartbeats are current.</source>
            <translation>请检查 {0} 的日志中是否有被丢弃的 gossip，并检查到各实例的网络路径。这些实例的心跳是最新的，不要移除。</translation>
        </message>
        <message>
            <source>Check the metric alertmanager_cluster_messages_queued on each replica. If it grows, lower cluster.gossip-interval and cluster.pushpull-interval, or send fewer notifications.</source>
            <translation>请检查每个副本的 alertmanager_cluster_messages_queued 指标。如果它持续增长，请调低 cluster.gossip-interval 和 cluster.pushpull-interval，或减少通知数量。</translation>
        </message>
        <message>
            <source>Check the network between the largest group and {0}. Do not remove a running ingester.</source>
            <translation>请检查最大分组与 {0} 之间的网络。不要移除正在运行的 ingester。</translation>
        </message>
        <message>
            <source>Check the network between {0} and its peers on the gossip port, and do not remove the node. {1}</source>
            <translation>请检查 {0} 与其他节点之间 gossip 端口的网络，不要移除该节点。{1}</translation>
        </message>
        <message>
            <source>Check the network of {0} and the other flapping nodes for packet loss and short outages, and check for load that affects all of them.</source>
            <translation>请检查 {0} 及其他抖动节点的网络是否存在丢包和短暂中断，并检查是否有影响所有这些节点的负载。</translation>
        </message>
        <message>
            <source>Check the processes of {0}, and that no firewall is blocking this host. Connections succeeded earlier but are now refused.</source>
            <translation>请检查 {0} 的进程，并确认没有防火墙阻断本机。连接之前成功过，但现在被拒绝。</translation>
        </message>
        <message>
            <source>Check whether a key rotation is in progress on {0}, and complete it. Do not remove a key while a node uses it.</source>
            <translation>请检查 {0} 是否正在轮换密钥，并完成轮换。不要移除仍有节点使用的密钥。</translation>
        </message>
        <message>
            <source>Check whether an upgrade is in progress on {0}, and complete it.</source>
            <translation>请检查 {0} 是否正在升级，并完成升级。</translation>
        </message>
        <message>
            <source>Check whether this cluster should include {0}. If not, set a separate label or gossip key for each cluster.</source>
            <translation>请检查此集群是否应包含 {0}。如果不应包含，请为每个集群设置不同的集群标签（label）或 gossip 密钥。</translation>
        </message>
        <message>
            <source>Check whether this host can reach {0}. If not, connect through a host that can.</source>
            <translation>请检查本机能否访问 {0}。如果不能，请通过能访问的主机连接。</translation>
        </message>
        <message>
            <source>Check whether {0} are one renamed agent, or were started from a copied image or data directory. Do not delete the ID of a server: it is the server&apos;s Raft identity.</source>
            <translation>请检查 {0} 是同一个改过名的 agent，还是从复制的镜像或数据目录启动的。不要删除服务器的 ID：它是服务器的 Raft 身份。</translation>
        </message>
        <message>
            <source>Check whether {0} are separate nodes. If they are, set distinct names, because DNS and Consul ignore case.</source>
            <translation>请检查 {0} 是否为不同的节点。如果是，请设置可区分的名称，因为 DNS 和 Consul 不区分大小写。</translation>
        </message>
        <message>
            <source>Check whether {0} is running at both addresses, and if so, rename one process. Otherwise, the node has moved and some peers still list its old address.</source>
            <translation>请检查 {0} 是否同时在两个地址上运行；如果是，请重命名其中一个进程。否则说明节点已迁移，而部分节点仍记录着旧地址。</translation>
        </message>
        <message>
            <source>Observed earlier in the run: {0}</source>
            <translation>本次运行早些时候观察到：{0}</translation>
        </message>
        <message>
            <source>Restore {0}. Select Forget on the ring page only for an ingester that is permanently gone.</source>
            <translation>请恢复 {0}。仅当 ingester 已永久下线时，才在哈希环页面上选择 Forget。</translation>
        </message>
        <message>
            <source>Rings: each of the {0} groups has its own copy</source>
            <translation>哈希环：{0} 个分组各有自己的副本</translation>
        </message>
        <message>
            <source>Set a unique address and advertise address for each of {0}. Do not remove the nodes, because they are still running.</source>
            <translation>请为 {0} 分别设置唯一的地址和通告地址。这些节点仍在运行，不要移除。</translation>
        </message>
        <message>
            <source>Set a unique instance_id for each process that uses {0}. If two installations have merged, set a separate memberlist.cluster_label for each instead, and restart all nodes.</source>
            <translation>请为每个使用 {0} 的进程设置唯一的 instance_id。如果是两套部署发生了合并，请改为分别设置 memberlist.cluster_label 并重启所有节点。</translation>
        </message>
        <message>
            <source>Set a unique node name for each process that uses {0}.</source>
            <translation>请为每个使用名称 {0} 的进程设置唯一的节点名称。</translation>
        </message>
        <message>
            <source>Set instance_addr or instance_interface_names on {0}, so that each instance registers a unique address that its peers can reach.</source>
            <translation>请在 {0} 上设置 instance_addr 或 instance_interface_names，使每个实例注册唯一且其他节点可访问的地址。</translation>
        </message>
        <message>
            <source>Set the cluster&apos;s current gossip key on the node at {0}, also in any keyring file (Consul: serf/local.keyring), and restart the node. If its key is the new key of a rotation, add that key to Swimscope instead.</source>
            <translation>请在 {0} 处的节点及其密钥环文件（Consul：serf/local.keyring）中设置集群当前的 gossip 密钥，然后重启该节点。如果它用的是轮换中的新密钥，请改为将该密钥添加到 Swimscope。</translation>
        </message>
        <message>
            <source>Set the cluster&apos;s current gossip key on {0}, or on the other nodes if their key is the retired one. Also replace any keyring file there (Consul: serf/local.keyring), because it overrides the configured key.</source>
            <translation>请在 {0} 上设置集群当前的 gossip 密钥；如果已停用的是其他节点的密钥，则在其他节点上设置。同时替换其密钥环文件（Consul：serf/local.keyring），因为该文件优先于配置的密钥。</translation>
        </message>
        <message>
            <source>Set the same organizations on replicas that should work together, and run Grafana and Prometheus Alertmanagers in separate clusters. Until then, each group sends its own copy of every notification.</source>
            <translation>请为需要协同工作的副本设置相同的组织，并将 Grafana 和 Prometheus 的 Alertmanager 放在不同集群中。在此之前，每个分组都会各自发送一份通知。</translation>
        </message>
        <message>
            <source>Then join the nodes again, unless the application rejoins periodically.</source>
            <translation>然后重新加入这些节点，除非应用会定期重新加入。</translation>
        </message>
        <message>
            <source>Then restart the separated pods unless memberlist.rejoin_interval is set, and keep their ring entries.</source>
            <translation>然后重启被隔开的 Pod（已设置 memberlist.rejoin_interval 的除外），并保留其哈希环条目。</translation>
        </message>
        <message>
            <source>Upgrade or reconfigure {0}. All joins and push/pull syncs fail until each incompatible node is corrected or reaped.</source>
            <translation>请升级或重新配置 {0}。在所有不兼容的节点被修正或清除之前，加入和推拉同步都会失败。</translation>
        </message>
        <message>
            <source>large TCP message (only the size was kept)</source>
            <translation>大型 TCP 消息（仅保留了大小）</translation>
        </message>
        <message>
            <source>truncated Alertmanager record</source>
            <translation>Alertmanager 记录被截断</translation>
        </message>
        <message>
            <source>malformed Alertmanager record</source>
            <translation>Alertmanager 记录格式错误</translation>
        </message>
        <message>
            <source>not an Alertmanager state update</source>
            <translation>不是 Alertmanager 状态更新</translation>
        </message>
        <message>
            <source>The local node is already leaving</source>
            <translation>本地节点正在离开集群</translation>
        </message>
        <message>
            <source>Cannot send: the message is empty.</source>
            <translation>无法发送：消息为空。</translation>
        </message>
        <message>
            <source>missing Swimscope envelope marker</source>
            <translation>缺少 Swimscope 信封标记</translation>
        </message>
        <message>
            <source>malformed Swimscope envelope</source>
            <translation>Swimscope 信封格式错误</translation>
        </message>
        <message>
            <source>Cannot send: user events require a Serf or Consul cluster.</source>
            <translation>无法发送：用户事件仅适用于 Serf 或 Consul 集群。</translation>
        </message>
        <message>
            <source>Cannot set tags: they would overwrite the local node&apos;s raw metadata. Run &quot;meta&quot; with no arguments to clear the metadata first.</source>
            <translation>无法设置标签：标签会覆盖本地节点的原始元数据。请先运行不带参数的“meta”清空元数据。</translation>
        </message>
        <message>
            <source>Tags too large: {0} bytes (maximum {1})</source>
            <translation>标签过大：{0} 字节（上限 {1} 字节）</translation>
        </message>
        <message>
            <source>Metadata too large: {0} bytes (maximum {1})</source>
            <translation>元数据过大：{0} 字节（上限 {1} 字节）</translation>
        </message>
        <message>
            <source>missing or unsupported coordinate in the ack</source>
            <translation>应答中缺少坐标或坐标版本不受支持</translation>
        </message>
        <message>
            <source>malformed network coordinate</source>
            <translation>网络坐标格式错误</translation>
        </message>
        <message>
            <source>malformed Serf {0} message</source>
            <translation>Serf {0} 消息格式错误</translation>
        </message>
        <message>
            <source>the payload is not a Serf key request</source>
            <translation>载荷不是 Serf 密钥请求</translation>
        </message>
        <message>
            <source>malformed Serf key request</source>
            <translation>Serf 密钥请求格式错误</translation>
        </message>
        <message>
            <source>Cannot send: the user event has no name.</source>
            <translation>无法发送：用户事件没有名称。</translation>
        </message>
        <message>
            <source>the user state is not a Serf state</source>
            <translation>用户状态不是 Serf 状态</translation>
        </message>
        <message>
            <source>malformed Serf state</source>
            <translation>Serf 状态格式错误</translation>
        </message>
        <message>
            <source>Invalid tag name &quot;{0}&quot;: must not be empty or contain whitespace or &quot;=&quot;</source>
            <translation>标签名“{0}”无效：不能为空，也不能包含空白字符或“=”</translation>
        </message>
        <message>
            <source>Invalid value for tag &quot;{0}&quot;: must not contain whitespace</source>
            <translation>标签“{0}”的值无效：不能包含空白字符</translation>
        </message>
        <message>
            <source>Invalid CIDR block &quot;{0}&quot;: expected ADDRESS/PREFIX, such as 10.0.0.0/8</source>
            <translation>CIDR 地址块“{0}”无效：应为 ADDRESS/PREFIX，例如 10.0.0.0/8</translation>
        </message>
        <message>
            <source>gossip key #{0} is {1} bytes long (expected 16, 24 or 32)</source>
            <translation>第 {0} 个 Gossip 密钥长度为 {1} 字节（应为 16、24 或 32 字节）</translation>
        </message>
        <message>
            <source>gossip key #{0} is not valid base64 or hex</source>
            <translation>第 {0} 个 Gossip 密钥不是有效的 base64 或十六进制编码</translation>
        </message>
        <message>
            <source>no gossip key found</source>
            <translation>未找到 Gossip 密钥</translation>
        </message>
        <message>
            <source>(no name)</source>
            <translation>（无名称）</translation>
        </message>
        <message>
            <source>{0} more</source>
            <translation>另外 {0} 个</translation>
        </message>
        <message>
            <source>{0} and {1}</source>
            <translation>{0} 和 {1}</translation>
        </message>
        <message>
            <source>{0}, {1}</source>
            <translation>{0}、{1}</translation>
        </message>
        <message>
            <source>{0} ms</source>
            <translation>{0} 毫秒</translation>
        </message>
        <message>
            <source>{0} s</source>
            <translation>{0} 秒</translation>
        </message>
        <message>
            <source>{0} min</source>
            <translation>{0} 分钟</translation>
        </message>
        <message>
            <source>network interface &quot;{0}&quot; does not exist on this host</source>
            <translation>本机不存在网络接口“{0}”</translation>
        </message>
        <message>
            <source>missing node name before &quot;/&quot;</source>
            <translation>“/”前缺少节点名称</translation>
        </message>
        <message>
            <source>expected the address of one node, not a CIDR block</source>
            <translation>应为单个节点的地址，而不是 CIDR 地址块</translation>
        </message>
        <message>
            <source>URLs are not supported (remove the scheme)</source>
            <translation>不支持 URL（请去掉协议前缀）</translation>
        </message>
        <message>
            <source>the port must be a number from 1 to 65535</source>
            <translation>端口必须是 1 到 65535 的数字</translation>
        </message>
        <message>
            <source>missing host</source>
            <translation>缺少主机名或 IP 地址</translation>
        </message>
        <message>
            <source>the host name contains whitespace</source>
            <translation>主机名包含空白字符</translation>
        </message>
        <message>
            <source>{0} is not a unicast address</source>
            <translation>{0} 不是单播地址</translation>
        </message>
        <message>
            <source>a link-local address requires an interface, such as {0}%eth0</source>
            <translation>链路本地地址需要指定网络接口，例如 {0}%eth0</translation>
        </message>
        <message>
            <source>malformed IPv6 address</source>
            <translation>IPv6 地址格式错误</translation>
        </message>
        <message>
            <source>port &quot;{0}&quot; is not a number from 0 to 65535</source>
            <translation>端口“{0}”不是 0 到 65535 的数字</translation>
        </message>
        <message>
            <source>&quot;{0}&quot; is not an IP address</source>
            <translation>“{0}”不是 IP 地址</translation>
        </message>
        <message>
            <source>{0} is a directory</source>
            <translation>{0} 是目录</translation>
        </message>
        <message>
            <source>{0} is a device file</source>
            <translation>{0} 是设备文件</translation>
        </message>
        <message>
            <source>Cannot read {0}: {1}</source>
            <translation>无法读取 {0}：{1}</translation>
        </message>
        <message>
            <source>{0} is a pipe with no writer</source>
            <translation>{0} 是没有写入端的管道</translation>
        </message>
        <message>
            <source>{0} is larger than {1} bytes</source>
            <translation>{0} 超过 {1} 字节</translation>
        </message>
        <message>
            <source>{0} is not a text file</source>
            <translation>{0} 不是文本文件</translation>
        </message>
        <message>
            <source>{0}; {1}</source>
            <translation>{0}；{1}</translation>
        </message>
        <message>
            <source>Invalid bind address: {0}</source>
            <translation>绑定地址无效：{0}</translation>
        </message>
        <message>
            <source>Invalid advertise address: {0}</source>
            <translation>通告地址无效：{0}</translation>
        </message>
        <message>
            <source>Invalid advertise address {0}: expected an IP address that peers can connect to</source>
            <translation>通告地址 {0} 无效：应为其他节点可以连接的 IP 地址</translation>
        </message>
        <message>
            <source>Invalid seed &quot;{0}&quot;: {1}. Use HOST, HOST:PORT or NAME/HOST:PORT.</source>
            <translation>种子节点“{0}”无效：{1}。请使用 HOST、HOST:PORT 或 NAME/HOST:PORT 格式。</translation>
        </message>
        <message>
            <source>Label too long: {0} bytes (maximum 255)</source>
            <translation>标签（label）过长：{0} 字节（上限 255 字节）</translation>
        </message>
        <message>
            <source>Metadata too large: {0} bytes (maximum 512)</source>
            <translation>元数据过大：{0} 字节（上限 512 字节）</translation>
        </message>
        <message>
            <source>Ack payload too large: {0} bytes (maximum 512)</source>
            <translation>应答载荷过大：{0} 字节（最大 512）</translation>
        </message>
        <message>
            <source>Alertmanager counts a joined Swimscope as a replica, which can hide a lost replica from alerts. After Swimscope leaves, each replica reports a failed peer for 6 hours.</source>
            <translation>Alertmanager 会把已加入的 Swimscope 计为副本，这可能使告警无法发现丢失的副本。Swimscope 离开后，每个副本都会在 6 小时内报告一个失效的对等节点。</translation>
        </message>
        <message>
            <source>Duplicate node name: {0} is already used by {1}</source>
            <translation>节点名称重复：{0} 已被 {1} 使用</translation>
        </message>
        <message>
            <source>The cluster does not list the local node because another node has the same name</source>
            <translation>另一个节点使用了相同的名称，因此集群未列出本地节点</translation>
        </message>
        <message>
            <source>Join with a different node name.</source>
            <translation>请使用其他节点名称加入。</translation>
        </message>
        <message>
            <source>Address of {0}: {1}</source>
            <translation>{0} 的地址：{1}</translation>
        </message>
        <message>
            <source>Connection lost: no node is responding</source>
            <translation>连接中断：所有节点均无响应</translation>
        </message>
        <message>
            <source>Connection restored</source>
            <translation>连接已恢复</translation>
        </message>
        <message>
            <source>This is a Nomad server cluster, which only Nomad servers can join.</source>
            <translation>这是 Nomad 服务器集群，只有 Nomad 服务器才能加入。</translation>
        </message>
        <message>
            <source>This is a Consul WAN pool, which only Consul servers can join.</source>
            <translation>这是 Consul WAN 池，只有 Consul 服务器才能加入。</translation>
        </message>
        <message>
            <source>Use the {0} gossip port (default: {1}).</source>
            <translation>请使用 {0} 的 Gossip 端口（默认：{1}）。</translation>
        </message>
        <message>
            <source>Cannot resolve host name {0}.</source>
            <translation>无法解析主机名 {0}。</translation>
        </message>
        <message>
            <source>Check the spelling and this host&apos;s DNS settings, or use an IP address.</source>
            <translation>请检查拼写和本机的 DNS 设置，或改用 IP 地址。</translation>
        </message>
        <message>
            <source>The firewall on this host blocks UDP packets to {0}.</source>
            <translation>本机防火墙阻止了发往 {0} 的 UDP 数据包。</translation>
        </message>
        <message>
            <source>The firewall on this host blocks traffic to {0}.</source>
            <translation>本机防火墙阻止了发往 {0} 的流量。</translation>
        </message>
        <message>
            <source>Allow outbound TCP and UDP to this port. To list the current rules, run &apos;nft list ruleset&apos; or &apos;iptables -L OUTPUT&apos;.</source>
            <translation>请放行发往该端口的出站 TCP 和 UDP 流量。可运行“nft list ruleset”或“iptables -L OUTPUT”查看当前规则。</translation>
        </message>
        <message>
            <source>The node at {0} responds to UDP pings, but TCP connections are closed without a response.</source>
            <translation>{0} 上的节点响应 UDP ping，但 TCP 连接未返回数据即被关闭。</translation>
        </message>
        <message>
            <source>Check for a proxy or firewall that intercepts TCP on this port.</source>
            <translation>请检查是否有代理服务器或防火墙拦截了该端口的 TCP 流量。</translation>
        </message>
        <message>
            <source>The node at {0} responds to UDP pings, but TCP connections are refused.</source>
            <translation>{0} 上的节点响应 UDP ping，但 TCP 连接被拒绝。</translation>
        </message>
        <message>
            <source>The node at {0} responds to UDP pings but is unreachable over TCP.</source>
            <translation>{0} 上的节点响应 UDP ping，但无法通过 TCP 访问。</translation>
        </message>
        <message>
            <source>Allow TCP on the same port. memberlist requires both TCP and UDP.</source>
            <translation>请在同一端口放行 TCP。memberlist 同时需要 TCP 和 UDP。</translation>
        </message>
        <message>
            <source>Connection refused at {0}.</source>
            <translation>{0} 拒绝连接。</translation>
        </message>
        <message>
            <source>No route from this host to {0}: {1}.</source>
            <translation>本机没有到 {0} 的路由：{1}。</translation>
        </message>
        <message>
            <source>Cannot connect to {0}: {1}.</source>
            <translation>无法连接到 {0}：{1}。</translation>
        </message>
        <message>
            <source>The node at {0} responds to UDP pings but not to TCP requests. It may be out of file descriptors.</source>
            <translation>{0} 上的节点响应 UDP ping，但不处理 TCP 连接，其文件描述符可能已耗尽。</translation>
        </message>
        <message>
            <source>Compare the node&apos;s open file count with its limit (ls /proc/PID/fd, ulimit -n), and identify the clients that keep connections open.</source>
            <translation>请检查该节点打开的文件及其上限（ls /proc/PID/fd、ulimit -n），并找出占用连接的客户端。</translation>
        </message>
        <message>
            <source>{0} appears to be the {1} RPC port, not the gossip port.</source>
            <translation>{0} 似乎是 {1} 的 RPC 端口，而非 Gossip 端口。</translation>
        </message>
        <message>
            <source>{0} appears to be a {1} port, but not the gossip port.</source>
            <translation>{0} 似乎是 {1} 的其他端口，而非 Gossip 端口。</translation>
        </message>
        <message>
            <source>An HTTP/2 server is listening at {0}.</source>
            <translation>{0} 上监听的是 HTTP/2 服务器。</translation>
        </message>
        <message>
            <source>An HTTP server is listening at {0}.</source>
            <translation>{0} 上监听的是 HTTP 服务器。</translation>
        </message>
        <message>
            <source>A TLS server is listening at {0}.</source>
            <translation>{0} 上监听的是 TLS 服务器。</translation>
        </message>
        <message>
            <source>The cluster at {0} uses the dskit TCP transport (Loki, Mimir, Tempo, Cortex).</source>
            <translation>{0} 上的集群使用 dskit TCP 传输（Loki、Mimir、Tempo、Cortex）。</translation>
        </message>
        <message>
            <source>Use Observe mode. Swimscope cannot join this cluster because its nodes do not accept UDP.</source>
            <translation>请使用观察模式。该集群的节点不接受 UDP，因此 Swimscope 无法加入。</translation>
        </message>
        <message>
            <source>{0} accepts TCP connections but sends no data and does not respond to pings. It may be a hung process or a proxy with no backend.</source>
            <translation>{0} 接受 TCP 连接，但不发送数据，也不响应 ping。可能是进程已挂起，或代理服务器没有后端。</translation>
        </message>
        <message>
            <source>Check whether the process is stopped or starved of resources. If you use a proxy or port forward, connect to the node directly.</source>
            <translation>请检查进程是否已暂停或资源不足。如果使用了代理服务器或端口转发，请直接连接该节点。</translation>
        </message>
        <message>
            <source>The node at {0} responds to pings but has reached its limit of concurrent push/pull requests.</source>
            <translation>{0} 上的节点响应 ping，但并发推拉同步请求已达上限。</translation>
        </message>
        <message>
            <source>Try again later. This can happen briefly when hundreds of nodes join at once.</source>
            <translation>请稍后重试。数百个节点同时加入时可能短暂出现这种情况。</translation>
        </message>
        <message>
            <source>The node at {0} does not use a label, but label {1} is configured.</source>
            <translation>{0} 上的节点不使用标签（label），但当前配置了标签 {1}。</translation>
        </message>
        <message>
            <source>The node at {0} requires a label, but none is configured.</source>
            <translation>{0} 上的节点要求标签（label），但当前未配置。</translation>
        </message>
        <message>
            <source>The label {1} does not match the one used by the node at {0}.</source>
            <translation>标签（label）{1} 与 {0} 上节点的标签不一致。</translation>
        </message>
        <message>
            <source>The cluster at {0} requires encryption, but no gossip key is configured. The node returned a plaintext error: {1}.</source>
            <translation>{0} 上的集群要求加密，但当前未配置 Gossip 密钥。节点以明文返回错误：{1}。</translation>
        </message>
        <message>
            <source>The cluster at {0} is encrypted (encryption version {1}), but no gossip key is configured.</source>
            <translation>{0} 上的集群已加密（加密版本 {1}），但当前未配置 Gossip 密钥。</translation>
        </message>
        <message>
            <source>{0} accepts only the second of the {1} configured keys, but Swimscope encrypts with the first.</source>
            <translation>{0} 只接受已配置的 {1} 个密钥中的第二个，而 Swimscope 使用第一个加密。</translation>
        </message>
        <message>
            <source>{0} accepts only key {1} of the {2} configured keys, but Swimscope encrypts with the first.</source>
            <translation>{0} 只接受已配置的 {2} 个密钥中的第 {1} 个，而 Swimscope 使用第一个加密。</translation>
        </message>
        <message>
            <source>Move the accepted key to the top of the key list.</source>
            <translation>请将被接受的密钥移到密钥列表首位。</translation>
        </message>
        <message>
            <source>The configured gossip key does not match the cluster at {0}.</source>
            <translation>已配置的 Gossip 密钥与 {0} 上的集群不匹配。</translation>
        </message>
        <message>
            <source>The cluster at {0} is not encrypted, but a gossip key is configured. The node returned an error: {1}.</source>
            <translation>{0} 上的集群未加密，但当前配置了 Gossip 密钥。节点返回错误：{1}。</translation>
        </message>
        <message>
            <source>Connect without a gossip key.</source>
            <translation>请不带 Gossip 密钥连接。</translation>
        </message>
        <message>
            <source>The node at {0} accepts the gossip key but responds in plaintext. Encryption is only partly enabled.</source>
            <translation>{0} 上的节点接受该 Gossip 密钥，但以明文响应。加密仅部分启用。</translation>
        </message>
        <message>
            <source>The response from {0} was truncated after {1} bytes.</source>
            <translation>来自 {0} 的响应在 {1} 字节后被截断。</translation>
        </message>
        <message>
            <source>The response from {0} was truncated after {1} bytes: {2}.</source>
            <translation>来自 {0} 的响应在 {1} 字节后被截断：{2}。</translation>
        </message>
        <message>
            <source>Try again. If the problem persists, the node or a device on the network path is truncating large responses.</source>
            <translation>请重试。如果问题持续存在，说明该节点或网络路径上的设备会截断较大的响应。</translation>
        </message>
        <message>
            <source>The service at {0} is not a memberlist node. It responded with {1}.</source>
            <translation>{0} 上的服务不是 memberlist 节点，其响应为 {1}。</translation>
        </message>
        <message>
            <source>The service at {0} is not a memberlist node.</source>
            <translation>{0} 上的服务不是 memberlist 节点。</translation>
        </message>
        <message>
            <source>{0} closes every TCP connection without a response. It may be a proxy with no backend, or a different service.</source>
            <translation>{0} 不作响应就关闭所有 TCP 连接。可能是没有后端的代理服务器，或是其他服务。</translation>
        </message>
        <message>
            <source>{0} and {1} advertise each other&apos;s addresses. {0} actually responds at {2}.</source>
            <translation>{0} 与 {1} 通告了对方的地址。在 {2} 响应的是 {0}。</translation>
        </message>
        <message>
            <source>Swap the advertise addresses of {0} and {1}.</source>
            <translation>请对调 {0} 与 {1} 的通告地址。</translation>
        </message>
        <message>
            <source>{0} responds at {1}, but the cluster lists {2} at that address.</source>
            <translation>在 {1} 响应的是 {0}，但集群在该地址列出的是 {2}。</translation>
        </message>
        <message>
            <source>Check the advertise addresses of {0} and {1}.</source>
            <translation>请检查 {0} 与 {1} 的通告地址。</translation>
        </message>
        <message>
            <source>The node at {0} is not {1}.</source>
            <translation>{0} 上的节点不是 {1}。</translation>
        </message>
        <message>
            <source>The node at {0} is {2}, not {1}.</source>
            <translation>{0} 上的节点是 {2}，而不是 {1}。</translation>
        </message>
        <message>
            <source>Check the current address of {0}. This address was reassigned, or the node was renamed.</source>
            <translation>请查明 {0} 当前的地址。此地址已被重新分配，或该节点已改名。</translation>
        </message>
        <message>
            <source>{0} and {1} share the address {2}. Responses alternate between them.</source>
            <translation>{0} 与 {1} 共用地址 {2}，并交替响应。</translation>
        </message>
        <message>
            <source>Assign different addresses to {0} and {1}.</source>
            <translation>请为 {0} 和 {1} 分配不同的地址。</translation>
        </message>
        <message>
            <source>{0} is a load balancer. Each connection reaches a different node.</source>
            <translation>{0} 是负载均衡器，每次连接都会到达不同的节点。</translation>
        </message>
        <message>
            <source>Use this address only as a seed. To inspect a specific node, connect to that node&apos;s address.</source>
            <translation>请仅将此地址用作种子。如需检查特定节点，请连接该节点自身的地址。</translation>
        </message>
        <message>
            <source>No protocol version is supported by all nodes: {0}.</source>
            <translation>没有所有节点都支持的协议版本：{0}。</translation>
        </message>
        <message>
            <source>Compare the protocol versions in the member list. Joins and push/pull syncs fail until the versions are compatible.</source>
            <translation>请比较成员表中的协议版本。在版本兼容之前，加入和推拉同步都会失败。</translation>
        </message>
        <message>
            <source>Cannot join the cluster at {0}: the local node {1}.</source>
            <translation>无法加入 {0} 上的集群：本地节点{1}。</translation>
        </message>
        <message>
            <source>Select the application that the cluster runs, or use &quot;auto&quot; to detect it.</source>
            <translation>请选择该集群运行的应用，或使用“auto”自动检测。</translation>
        </message>
        <message>
            <source>The node at {0} responds over TCP but not over UDP.</source>
            <translation>{0} 上的节点通过 TCP 响应，但 UDP 无响应。</translation>
        </message>
        <message>
            <source>The node at {0} responds over TCP but not over UDP ({1}).</source>
            <translation>{0} 上的节点通过 TCP 响应，但 UDP 无响应（{1}）。</translation>
        </message>
        <message>
            <source>Allow UDP on the same port in both directions. A TCP port forward does not carry UDP, so if you use one, polling works but pings do not.</source>
            <translation>请在同一端口双向放行 UDP。TCP 端口转发不传输 UDP，因此使用端口转发时轮询可用，但 ping 不可用。</translation>
        </message>
        <message>
            <source>The node at {0} responds over TCP and UDP and lists {1}.</source>
            <translation>{0} 上的节点可通过 TCP 和 UDP 响应，并列出了 {1}。</translation>
        </message>
        <message>
            <source>{0} at {1} responds over TCP and UDP and lists {2}.</source>
            <translation>{1} 上的 {0} 可通过 TCP 和 UDP 响应，并列出了 {2}。</translation>
        </message>
        <message numerus="yes">
            <source>Incompatible protocol versions: each of {0} {1}.</source>
            <translation>
                <numerusform>协议版本不兼容：{0} {1}。</numerusform>
            </translation>
        </message>
        <message numerus="yes">
            <source>{0} nodes</source>
            <translation>
                <numerusform>{0} 个节点</numerusform>
            </translation>
        </message>
        <message>
            <source>Inbound UDP to this host was not tested.</source>
            <translation>未测试本机的入站 UDP。</translation>
        </message>
        <message>
            <source>The node can ping this host, as required for joining.</source>
            <translation>该节点能 ping 通本机，满足加入条件。</translation>
        </message>
        <message>
            <source>The node cannot ping this host because of NAT or a firewall. If Swimscope joined, peers would constantly suspect it. Use Observe mode instead.</source>
            <translation>由于 NAT 或防火墙，该节点无法 ping 通本机。如果 Swimscope 加入，会不断被其他节点怀疑。请改用观察模式。</translation>
        </message>
        <message>
            <source>{0} Use Observe mode instead.</source>
            <translation>{0}请改用观察模式。</translation>
        </message>
        <message>
            <source>Allow inbound UDP before joining.</source>
            <translation>加入前请先放行入站 UDP。</translation>
        </message>
        <message>
            <source>{0} ({1})</source>
            <translation>{0}（{1}）</translation>
        </message>
        <message>
            <source>{0} (encrypted)</source>
            <translation>{0}（加密）</translation>
        </message>
        <message>
            <source>{0} (plaintext)</source>
            <translation>{0}（明文）</translation>
        </message>
        <message>
            <source>push/pull</source>
            <translation>推拉同步</translation>
        </message>
        <message>
            <source>push/pull with label {0}</source>
            <translation>带标签（label）{0} 的推拉同步</translation>
        </message>
        <message>
            <source>push/pull (encrypted with key {0} of {1})</source>
            <translation>推拉同步（使用 {1} 个密钥中的第 {0} 个加密）</translation>
        </message>
        <message>
            <source>push/pull without a label</source>
            <translation>不带标签（label）的推拉同步</translation>
        </message>
        <message>
            <source>label sent in two parts</source>
            <translation>分两段发送标签（label）</translation>
        </message>
        <message>
            <source>push/pull over the dskit transport (prefix 0x02)</source>
            <translation>通过 dskit 传输的推拉同步（前缀 0x02）</translation>
        </message>
        <message>
            <source>TLS ClientHello</source>
            <translation>TLS ClientHello</translation>
        </message>
        <message>
            <source>ping for any node</source>
            <translation>ping 任意节点</translation>
        </message>
        <message>
            <source>ping for {0}</source>
            <translation>ping {0}</translation>
        </message>
        <message>
            <source>connection failed ({0})</source>
            <translation>连接失败（{0}）</translation>
        </message>
        <message>
            <source>connected, no response within {0}</source>
            <translation>已连接，{0}内无响应</translation>
        </message>
        <message>
            <source>connection closed without a response</source>
            <translation>连接被关闭，未返回响应</translation>
        </message>
        <message>
            <source>connection closed after the full label was sent</source>
            <translation>标签（label）发送完毕后连接被关闭</translation>
        </message>
        <message>
            <source>ack received in {0}</source>
            <translation>{0}内收到应答</translation>
        </message>
        <message>
            <source>no ack ({0} sent)</source>
            <translation>无应答，已发送 {0} 次</translation>
        </message>
        <message>
            <source>UDP ping for {0}: {1}</source>
            <translation>UDP ping {0}：{1}</translation>
        </message>
        <message>
            <source>DNS lookup of {0}: {1}</source>
            <translation>DNS 查询 {0}：{1}</translation>
        </message>
        <message>
            <source>TCP {0}, {1}: {2}</source>
            <translation>TCP {0}，{1}：{2}</translation>
        </message>
        <message>
            <source>any node</source>
            <translation>任意节点</translation>
        </message>
        <message>
            <source>UDP reverse probe to {0}: ping received in {1}</source>
            <translation>到 {0} 的 UDP 反向探测：{1}内收到 ping</translation>
        </message>
        <message>
            <source>UDP reverse probe to {0}: no ping received (requests sent: {1})</source>
            <translation>到 {0} 的 UDP 反向探测：未收到 ping，已请求 {1} 次</translation>
        </message>
        <message>
            <source>Member list: {0}, none at this address</source>
            <translation>成员表：{0}，均不在此地址</translation>
        </message>
        <message>
            <source>Member list: {0}, including {1} at this address</source>
            <translation>成员表：{0}，其中 {1} 位于此地址</translation>
        </message>
        <message>
            <source>alive</source>
            <translation>存活</translation>
        </message>
        <message>
            <source>suspect</source>
            <translation>可疑</translation>
        </message>
        <message>
            <source>dead</source>
            <translation>失效</translation>
        </message>
        <message>
            <source>left</source>
            <translation>已离开</translation>
        </message>
        <message>
            <source>unknown</source>
            <translation>未知</translation>
        </message>
        <message>
            <source>{0}: {1}</source>
            <translation>{0}：{1}</translation>
        </message>
        <message>
            <source>Network partition: {0} groups ({1} nodes)</source>
            <translation>网络分区：{0} 组（{1} 个节点）</translation>
        </message>
        <message>
            <source>{0} nodes down: {1}</source>
            <translation>{0} 个节点宕机：{1}</translation>
        </message>
        <message>
            <source>{0} discovered, none polled yet</source>
            <translation>已发现 {0}，均尚未轮询</translation>
        </message>
        <message>
            <source>{0} of {1} polled, no issues found so far</source>
            <translation>{1}中已轮询 {0} 个，目前未发现问题</translation>
        </message>
        <message>
            <source>[Acknowledged] {0}</source>
            <translation>[已知] {0}</translation>
        </message>
        <message numerus="yes">
            <source>{0} (and {1} more incidents)</source>
            <translation>
                <numerusform>{0}（另有 {1} 起故障）</numerusform>
            </translation>
        </message>
        <message>
            <source>Swapped advertise addresses: {0} and {1}</source>
            <translation>通告地址互换：{0} 与 {1}</translation>
        </message>
        <message>
            <source>Stale entry of an earlier Swimscope node: {0}</source>
            <translation>先前 Swimscope 节点遗留的条目：{0}</translation>
        </message>
        <message>
            <source>Join the cluster as {0} and then leave gracefully, or wait for the cluster to reap the entry.</source>
            <translation>请以 {0} 的名称加入集群后正常离开，或等待集群清除该条目。</translation>
        </message>
        <message>
            <source>Join the cluster as {0} and then leave gracefully, or remove the entry by running: {1}</source>
            <translation>请以 {0} 的名称加入集群后正常离开，或运行以下命令移除该条目：{1}</translation>
        </message>
        <message>
            <source>Connectivity failure: some nodes cannot reach each other</source>
            <translation>连通性故障：部分节点之间无法互通</translation>
        </message>
        <message>
            <source>These nodes respond to Swimscope but are repeatedly suspected by their peers: {0}</source>
            <translation>以下节点能响应 Swimscope，却反复被其他节点怀疑：{0}</translation>
        </message>
        <message>
            <source>Suspected nodes: {0}</source>
            <translation>被怀疑的节点：{0}</translation>
        </message>
        <message>
            <source>Each address has a separate process that uses this name and advertises that address</source>
            <translation>每个地址上都有一个独立进程以此名称响应，并通告该地址</translation>
        </message>
        <message>
            <source>Second address of a node: {0}</source>
            <translation>节点的另一个地址：{0}</translation>
        </message>
        <message>
            <source>{0} responds at {1} but advertises {2}</source>
            <translation>{0} 在 {1} 响应，但通告的地址是 {2}</translation>
        </message>
        <message>
            <source>Crash loop: process at {0} (new name on each restart)</source>
            <translation>崩溃循环：{0} 上的进程（每次重启都使用新名称）</translation>
        </message>
        <message>
            <source>Check the logs of the process at {0}, and set a stable node name.</source>
            <translation>请检查 {0} 上该进程的日志，并设置固定的节点名称。</translation>
        </message>
        <message>
            <source>New nodes: {0}</source>
            <translation>新节点：{0}</translation>
        </message>
        <message>
            <source>The address {0} belonged to {1} and is now used by {2}</source>
            <translation>地址 {0} 原属于 {1}，现由 {2} 使用</translation>
        </message>
        <message>
            <source>Node left but is still running: {0}</source>
            <translation>节点已离开但仍在运行：{0}</translation>
        </message>
        <message>
            <source>The node responds to Swimscope and reports its own state as left</source>
            <translation>该节点能响应 Swimscope，并报告自身状态为已离开</translation>
        </message>
        <message>
            <source>Similar node names: {0}</source>
            <translation>节点名称相似：{0}</translation>
        </message>
        <message>
            <source>The names differ only in case, whitespace or invisible characters</source>
            <translation>这些名称仅在大小写、空白或不可见字符上有差别</translation>
        </message>
        <message>
            <source>Duplicate node ID: {0}</source>
            <translation>节点 ID 重复：{0}</translation>
        </message>
        <message>
            <source>Node ID: {0}</source>
            <translation>节点 ID：{0}</translation>
        </message>
        <message>
            <source>Firewall on this host blocks traffic to {0}</source>
            <translation>本机防火墙阻止了发往 {0} 的流量</translation>
        </message>
        <message>
            <source>The operating system rejected outbound traffic: {0}</source>
            <translation>操作系统拒绝了出站流量：{0}</translation>
        </message>
        <message>
            <source>Connection lost: this host has no network</source>
            <translation>连接中断：本机没有网络</translation>
        </message>
        <message>
            <source>Connection lost: this host is probably cut off from the cluster</source>
            <translation>连接中断：本机可能已与集群断开</translation>
        </message>
        <message>
            <source>Check this host&apos;s network, VPN and firewall first. The data shown is from the last response.</source>
            <translation>请先检查本机的网络、VPN 和防火墙。显示的数据来自最后一次响应。</translation>
        </message>
        <message>
            <source>Nodes respond over TCP, but UDP pings between them and this host are lost</source>
            <translation>节点可通过 TCP 响应，但它们与本机之间的 UDP ping 均丢失</translation>
        </message>
        <message numerus="yes">
            <source>No response from {0} polled nodes</source>
            <translation>
                <numerusform>已轮询 {0} 个节点，均无响应</numerusform>
            </translation>
        </message>
        <message>
            <source>not listed</source>
            <translation>未列出</translation>
        </message>
        <message>
            <source>Separate clusters: {0} groups with no nodes in common</source>
            <translation>相互独立的集群：{0} 个集群没有共同节点</translation>
        </message>
        <message>
            <source>{0} and its peers all respond to Swimscope but do not report each other as alive</source>
            <translation>{0} 与其他节点都能响应 Swimscope，但互不报告对方存活</translation>
        </message>
        <message>
            <source>Crash loop: {0}</source>
            <translation>崩溃循环：{0}</translation>
        </message>
        <message>
            <source>Check the logs of {0} for errors that preceded each exit.</source>
            <translation>请检查 {0} 每次退出前的日志。</translation>
        </message>
        <message>
            <source>Node flapping: {0} (repeatedly suspected, refutes each time)</source>
            <translation>节点状态抖动：{0}（反复被怀疑，每次都予以反驳）</translation>
        </message>
        <message>
            <source>{0} is marked dead by {1} of {2}</source>
            <translation>{0} 被 {2}中的 {1} 个标记为失效</translation>
        </message>
        <message>
            <source>The node is marked dead at incarnation {0} but is still at incarnation {1}, so it never received the suspicion</source>
            <translation>该节点在 incarnation {0} 被标记为失效，而自身仍处于 incarnation {1}，说明它从未收到怀疑消息</translation>
        </message>
        <message>
            <source>Restart {0} after its peers have reaped it, which takes about a minute. The node cannot refute because the incarnation is at its maximum.</source>
            <translation>请在其他节点清除 {0} 之后（约一分钟）将其重启。incarnation 已达最大值，该节点无法反驳。</translation>
        </message>
        <message>
            <source>Rejoin {0} through {1}, so that the node receives its dead entry and refutes it.</source>
            <translation>请让 {0} 通过 {1} 加入集群。该节点随后会收到自己的失效状态并予以反驳。</translation>
        </message>
        <message>
            <source>Name conflict: {0} is rejected at its new address {1}</source>
            <translation>名称冲突：{0} 的新地址 {1} 被拒绝</translation>
        </message>
        <message>
            <source>Wait about a minute for the peers to reap the old entry.</source>
            <translation>请等待约一分钟，让其他节点清除旧条目。</translation>
        </message>
        <message>
            <source>Cannot poll {0}: {1}</source>
            <translation>无法轮询 {0}：{1}</translation>
        </message>
        <message>
            <source>Incomplete member list: {0} does not list {1}</source>
            <translation>成员表不完整：{0} 未列出 {1}</translation>
        </message>
        <message>
            <source>TCP unresponsive: {0} is probably out of file descriptors</source>
            <translation>TCP 无响应：{0} 的文件描述符可能已耗尽</translation>
        </message>
        <message>
            <source>Compare the open file count of {0} with its limit (ls /proc/PID/fd, /proc/PID/limits). If the limit is reached, look for a leak or raise the limit.</source>
            <translation>请检查 {0} 打开的文件及其上限（ls /proc/PID/fd、/proc/PID/limits）。如果已达上限，请排查泄漏或提高上限。</translation>
        </message>
        <message>
            <source>TCP blocked: {0} ({1})</source>
            <translation>TCP 被阻断：{0}（{1}）</translation>
        </message>
        <message>
            <source>High UDP packet loss: {0}</source>
            <translation>UDP 丢包率偏高：{0}</translation>
        </message>
        <message>
            <source>The node responds to neither TCP requests nor UDP pings</source>
            <translation>该节点对 TCP 请求和 UDP ping 均无响应</translation>
        </message>
        <message>
            <source>TCP connections are accepted, but no data is received</source>
            <translation>TCP 连接已被接受，但未收到任何数据</translation>
        </message>
        <message>
            <source>Gossip stalled: {0} (push/pull does not complete)</source>
            <translation>Gossip 停滞：{0}（推拉同步无法完成）</translation>
        </message>
        <message>
            <source>Check the logs and a thread dump of {0} for a blocked event handler or delegate. A restart is needed only if the handler stays blocked.</source>
            <translation>请检查 {0} 的日志和线程转储，确认是否有事件处理函数或委托被阻塞。只有在其持续阻塞时才需要重启。</translation>
        </message>
        <message>
            <source>NAT or wrong advertise address: {0}</source>
            <translation>存在 NAT 或通告地址错误：{0}</translation>
        </message>
        <message>
            <source>Loopback advertise address: {0} ({1})</source>
            <translation>通告地址为回环地址：{0}（{1}）</translation>
        </message>
        <message>
            <source>Invalid advertise address: {0} ({1})</source>
            <translation>通告地址无效：{0}（{1}）</translation>
        </message>
        <message>
            <source>Set the advertise address of {0} to one that its peers can reach.</source>
            <translation>请将 {0} 的通告地址设为其他节点可以访问的地址。</translation>
        </message>
        <message>
            <source>gossip from {0}</source>
            <translation>{0} 的 gossip</translation>
        </message>
        <message>
            <source>Rejoin the cluster by running this command on {0}: {1}</source>
            <translation>请在 {0} 上运行以下命令以重新加入集群：{1}</translation>
        </message>
        <message numerus="yes">
            <source>Stale leave intent: {0} list running node {1} as leaving</source>
            <translation>
                <numerusform>过期的离开意图：{0} 将运行中的节点 {1} 列为正在离开</numerusform>
            </translation>
        </message>
        <message>
            <source>Group {0}: {1}</source>
            <translation>第 {0} 组：{1}</translation>
        </message>
        <message>
            <source>One-way link: packets from {0} to {1} are dropped</source>
            <translation>单向链路：从 {0} 到 {1} 的数据包被丢弃</translation>
        </message>
        <message>
            <source>One-way tests show that the reverse direction works, but pings fail from both ends because an ack needs both directions</source>
            <translation>单向测试表明反方向畅通，但应答需要双向连通，因此两端发起的 ping 都会失败</translation>
        </message>
        <message>
            <source>Asymmetric link: {0} cannot reach {1}, but {1} can reach {0}</source>
            <translation>链路不对称：{0} 无法访问 {1}，但 {1} 可以访问 {0}</translation>
        </message>
        <message>
            <source>Indirect probe from {0} to {1} succeeded</source>
            <translation>从 {0} 到 {1} 的间接探测成功</translation>
        </message>
        <message>
            <source>Check for a stateful firewall that drops traffic initiated by {0} but allows traffic initiated by {1}.</source>
            <translation>请检查是否有状态防火墙丢弃 {0} 发起的流量，而放行 {1} 发起的流量。</translation>
        </message>
        <message>
            <source>Link down: {0} and {1} cannot reach each other</source>
            <translation>链路中断：{0} 与 {1} 互不可达</translation>
        </message>
        <message>
            <source>Link down: {0} cannot reach {1} (reverse not measured yet)</source>
            <translation>链路中断：{0} 无法访问 {1}（反方向尚未测量）</translation>
        </message>
        <message>
            <source>silence {0} ({1})</source>
            <translation>静默规则 {0}（{1}）</translation>
        </message>
        <message>
            <source>silence {0} in organization {1} ({2})</source>
            <translation>组织 {1} 的静默规则 {0}（{2}）</translation>
        </message>
        <message>
            <source>notification for {0} to {1}/{2}</source>
            <translation>{0} 发往 {1}/{2} 的通知</translation>
        </message>
        <message>
            <source>{0}: Prometheus Alertmanager</source>
            <translation>{0}：Prometheus Alertmanager</translation>
        </message>
        <message>
            <source>{0}: Grafana organization {1}</source>
            <translation>{0}：Grafana 组织 {1}</translation>
        </message>
        <message>
            <source>Alertmanager replicas share no state (different organizations)</source>
            <translation>Alertmanager 副本之间不共享状态（组织不同）</translation>
        </message>
        <message>
            <source>missing</source>
            <translation>缺失</translation>
        </message>
        <message>
            <source>present</source>
            <translation>存在</translation>
        </message>
        <message>
            <source>active until {0}</source>
            <translation>生效至 {0}</translation>
        </message>
        <message>
            <source>expired at {0}</source>
            <translation>已于 {0} 过期</translation>
        </message>
        <message>
            <source>Check that {0} is receiving gossip. Without gossip, the agent is updated only by occasional push/pull syncs.</source>
            <translation>请检查 {0} 能否收到 Gossip。没有 Gossip 时，该 agent 只能靠偶尔的推拉同步更新。</translation>
        </message>
        <message>
            <source>Protocol {0} (supports {1} to {2}), delegate protocol {3} (supports {4} to {5})</source>
            <translation>协议版本 {0}（支持 {1} 到 {2}），delegate 协议版本 {3}（支持 {4} 到 {5}）</translation>
        </message>
        <message>
            <source>Plaintext</source>
            <translation>明文</translation>
        </message>
        <message>
            <source>Encrypted</source>
            <translation>已加密</translation>
        </message>
        <message>
            <source>Move the cluster&apos;s primary key to the top of Swimscope&apos;s key list and reconnect before the other nodes remove key #{0}.</source>
            <translation>请在其他节点移除第 {0} 个密钥之前，将集群的主密钥移到 Swimscope 密钥列表的首位并重新连接。</translation>
        </message>
        <message>
            <source>Configured key #{0} decrypts responses from {1}</source>
            <translation>已配置的第 {0} 个密钥可解密 {1} 的响应</translation>
        </message>
        <message numerus="yes">
            <source>Key mismatch: {0} cannot decrypt messages from their peers</source>
            <translation>
                <numerusform>密钥不一致：{0} 无法解密其他节点的消息</numerusform>
            </translation>
        </message>
        <message>
            <source>Push/pull rejected: incompatible protocol version on {0}</source>
            <translation>推拉同步被拒绝：{0} 的协议版本不兼容</translation>
        </message>
        <message>
            <source>and {0} more</source>
            <translation>以及另外 {0} 条</translation>
        </message>
        <message>
            <source>UDP blocked: {0} (responds over TCP only)</source>
            <translation>UDP 被阻断：{0}（仅通过 TCP 响应）</translation>
        </message>
        <message>
            <source>Allow UDP on the gossip port of {0} in both directions. Blocked UDP causes flapping.</source>
            <translation>请双向放行 {0} 的 Gossip 端口的 UDP。UDP 被阻断会导致状态抖动。</translation>
        </message>
        <message>
            <source>{0} is marked dead (maximum incarnation, cannot refute)</source>
            <translation>{0} 被标记为失效（incarnation 已达最大值，无法反驳）</translation>
        </message>
        <message>
            <source>{0} is marked dead or not listed by {1} of {2}</source>
            <translation>{2}中有 {1} 个将 {0} 标记为失效或未列出该节点</translation>
        </message>
        <message>
            <source>{0} is suspected by {1} of {2}</source>
            <translation>{0} 被 {2}中的 {1} 个怀疑</translation>
        </message>
        <message>
            <source>{0} is responding but is marked as left by {1} of {2}</source>
            <translation>{0} 仍有响应，但被 {2}中的 {1} 个标记为已离开</translation>
        </message>
        <message>
            <source>{0} is responding but is not listed by any other node</source>
            <translation>{0} 有响应，但未被任何其他节点列出</translation>
        </message>
        <message>
            <source>{0} is no longer listed by any node</source>
            <translation>已没有任何节点列出 {0}</translation>
        </message>
        <message>
            <source>{0} is suspected by {1} (reported in gossip)</source>
            <translation>{0} 被 {1} 怀疑（来自 Gossip）</translation>
        </message>
        <message>
            <source>{0} is not listed by {1} of {2} ({3})</source>
            <translation>{2}中有 {1} 个未列出 {0}（{3}）</translation>
        </message>
        <message>
            <source>Cannot poll {0} at {1}: {2}</source>
            <translation>无法轮询 {0}（{1}）：{2}</translation>
        </message>
        <message>
            <source>{0} consecutive pings to {1} were lost</source>
            <translation>发往 {1} 的 ping 连续丢失 {0} 次</translation>
        </message>
        <message>
            <source>Pings to {0} are lost intermittently</source>
            <translation>发往 {0} 的 ping 间歇性丢失</translation>
        </message>
        <message>
            <source>{0} was repeatedly suspected or marked dead, and recovered</source>
            <translation>{0} 多次被怀疑或标记为失效后又恢复</translation>
        </message>
        <message>
            <source>added {0}={1}</source>
            <translation>新增 {0}={1}</translation>
        </message>
        <message>
            <source>changed {0} from {1} to {2}</source>
            <translation>{0} 由 {1} 改为 {2}</translation>
        </message>
        <message>
            <source>removed {0}={1}</source>
            <translation>移除 {0}={1}</translation>
        </message>
        <message>
            <source>the node&apos;s IP address also belongs to this host, which refused the connection</source>
            <translation>该节点的 IP 地址也属于本机，而本机拒绝了连接</translation>
        </message>
        <message>
            <source>this host blocks outbound pings</source>
            <translation>本机阻止了出站 ping</translation>
        </message>
        <message>
            <source>Declared dead by {0} at incarnation {1}</source>
            <translation>被 {0} 判定失效，incarnation {1}</translation>
        </message>
        <message>
            <source>Suspected by {0} at incarnation {1}</source>
            <translation>被 {0} 怀疑，incarnation {1}</translation>
        </message>
        <message>
            <source>{0} (raised by the local node)</source>
            <translation>{0}（由本地节点发起）</translation>
        </message>
        <message>
            <source>{0} (received directly from that node)</source>
            <translation>{0}（直接从该节点收到）</translation>
        </message>
        <message>
            <source>{0} (received by the local node)</source>
            <translation>{0}（由本地节点收到）</translation>
        </message>
        <message>
            <source>{0} (relayed by {1})</source>
            <translation>{0}（由 {1} 转发）</translation>
        </message>
        <message>
            <source>{0} (learned from another node through push/pull)</source>
            <translation>{0}（通过推拉同步从其他节点获得）</translation>
        </message>
        <message>
            <source>the host name must be 1 to 253 characters long</source>
            <translation>主机名长度必须为 1 到 253 个字符</translation>
        </message>
        <message>
            <source>Connection refused</source>
            <translation>连接被拒绝</translation>
        </message>
        <message>
            <source>Connection timed out</source>
            <translation>连接超时</translation>
        </message>
        <message>
            <source>Connection reset by peer</source>
            <translation>连接被对方重置</translation>
        </message>
        <message>
            <source>Broken pipe</source>
            <translation>管道已断开</translation>
        </message>
        <message>
            <source>No route to host</source>
            <translation>没有到主机的路由</translation>
        </message>
        <message>
            <source>Network is unreachable</source>
            <translation>网络不可达</translation>
        </message>
        <message>
            <source>Permission denied</source>
            <translation>权限不足</translation>
        </message>
        <message>
            <source>Operation not permitted</source>
            <translation>操作不被允许</translation>
        </message>
        <message>
            <source>Invalid argument (such as a blackhole route, or a link-local address without an interface)</source>
            <translation>参数无效（例如黑洞路由，或链路本地地址未指定网络接口）</translation>
        </message>
        <message>
            <source>Message too long</source>
            <translation>消息过长</translation>
        </message>
        <message>
            <source>cannot resolve {0}: {1}</source>
            <translation>无法解析 {0}：{1}</translation>
        </message>
        <message>
            <source>Cannot listen on {0}: address already in use</source>
            <translation>无法监听 {0}：地址已被占用</translation>
        </message>
        <message>
            <source>Cannot listen on {0}: not an address of this host</source>
            <translation>无法监听 {0}：不是本机的地址</translation>
        </message>
        <message>
            <source>Cannot listen on port {0}: permission denied</source>
            <translation>无法监听端口 {0}：权限不足</translation>
        </message>
        <message>
            <source>Cannot listen on {0}: {1}</source>
            <translation>无法监听 {0}：{1}</translation>
        </message>
        <message>
            <source>Cannot listen on {0}: invalid address</source>
            <translation>无法监听 {0}：地址无效</translation>
        </message>
        <message>
            <source>Invalid number of bind addresses: expected 1 to {0}</source>
            <translation>绑定地址的数量无效：应为 1 到 {0} 个</translation>
        </message>
        <message>
            <source>TCP connection closed: too many open connections</source>
            <translation>TCP 连接已关闭：打开的连接过多</translation>
        </message>
        <message>
            <source>invalid destination address {0}</source>
            <translation>目标地址 {0} 无效</translation>
        </message>
        <message>
            <source>send queue full (the peer is reading too slowly)</source>
            <translation>发送队列已满（对端读取过慢）</translation>
        </message>
        <message>
            <source>{0} is not in the address family (IPv4 or IPv6) of the bind address</source>
            <translation>{0} 与绑定地址的地址族（IPv4 或 IPv6）不同</translation>
        </message>
        <message>
            <source>the send buffer is full</source>
            <translation>发送缓冲区已满</translation>
        </message>
        <message>
            <source>port 0 is not valid</source>
            <translation>端口 0 无效</translation>
        </message>
        <message>
            <source>the response exceeds the size limit for a member list</source>
            <translation>响应超过成员表的大小上限</translation>
        </message>
        <message>
            <source>timed out</source>
            <translation>超时</translation>
        </message>
        <message>
            <source>timed out waiting for the rest of the response</source>
            <translation>等待剩余响应时超时</translation>
        </message>
        <message>
            <source>Endpoint check completed</source>
            <translation>端点检查已完成</translation>
        </message>
        <message>
            <source>Too many endpoint checks are running. Try again when they finish.</source>
            <translation>正在运行的端点检查过多，请在其完成后重试。</translation>
        </message>
        <message>
            <source>Endpoint check canceled</source>
            <translation>端点检查已取消</translation>
        </message>
        <message>
            <source>uses protocol version {0} and supports {1}, but the other nodes support {2}</source>
            <translation>使用协议版本 {0}，支持 {1}，而其他节点共同支持 {2}</translation>
        </message>
        <message>
            <source>uses delegate protocol version {0} and supports {1}, but the other nodes support {2}</source>
            <translation>使用 delegate 协议版本 {0}，支持 {1}，而其他节点共同支持 {2}</translation>
        </message>
        <message>
            <source>{0} to {1}</source>
            <translation>{0} 到 {1}</translation>
        </message>
        <message>
            <source>advertises no protocol version</source>
            <translation>未声明协议版本</translation>
        </message>
        <message>
            <source>is incompatible with the other nodes</source>
            <translation>与其他节点不兼容</translation>
        </message>
        <message>
            <source>several nodes have mutually incompatible versions</source>
            <translation>多个节点的版本互不兼容</translation>
        </message>
        <message>
            <source>{0} of {1} member list entries are missing</source>
            <translation>成员表的 {1} 个条目中缺少 {0} 个</translation>
        </message>
        <message>
            <source>only the first {0} nodes are shown</source>
            <translation>仅显示前 {0} 个节点</translation>
        </message>
        <message>
            <source>the application state is truncated</source>
            <translation>应用状态被截断</translation>
        </message>
        <message numerus="yes">
            <source>{0} nodes are omitted because their names or metadata are too long</source>
            <translation>
                <numerusform>{0} 个节点因名称或元数据过长而被省略</numerusform>
            </translation>
        </message>
        <message>
            <source>aborted because pending responses exceed the buffer limit</source>
            <translation>未完成的响应超过缓冲区上限，已中止</translation>
        </message>
        <message>
            <source>connected, but no response within {0}</source>
            <translation>已连接，但 {0} 内无响应</translation>
        </message>
        <message>
            <source>connection timed out after {0}</source>
            <translation>连接超时（{0}）</translation>
        </message>
        <message>
            <source>cannot connect: {0}</source>
            <translation>无法连接：{0}</translation>
        </message>
        <message>
            <source>response stalled (no data for {0})</source>
            <translation>响应停滞（{0} 内未收到数据）</translation>
        </message>
        <message>
            <source>{0} (incomplete: {1})</source>
            <translation>{0}（不完整：{1}）</translation>
        </message>
        <message>
            <source>Polling {0} at its last known address, {1}</source>
            <translation>正在轮询 {0} 的最后已知地址 {1}</translation>
        </message>
        <message>
            <source>Polling restarted</source>
            <translation>轮询已重启</translation>
        </message>
        <message>
            <source>Cannot poll: no seed address specified</source>
            <translation>无法轮询：未指定种子节点地址</translation>
        </message>
        <message>
            <source>Polling stopped</source>
            <translation>轮询已停止</translation>
        </message>
        <message>
            <source>the host name did not resolve to an address</source>
            <translation>主机名未解析到任何地址</translation>
        </message>
        <message>
            <source>DNS lookup failed: {0}</source>
            <translation>DNS 查询失败：{0}</translation>
        </message>
        <message numerus="yes">
            <source>{0} returned {1} nodes in {2}</source>
            <translation>
                <numerusform>{0} 返回了 {1} 个节点，用时 {2}</numerusform>
            </translation>
        </message>
        <message numerus="yes">
            <source>{0} ({1} rounds completed)</source>
            <translation>
                <numerusform>{0}（已完成 {1} 轮）</numerusform>
            </translation>
        </message>
        <message>
            <source>the node advertises no address</source>
            <translation>节点没有通告地址</translation>
        </message>
        <message>
            <source>the node advertises a wildcard address, which peers cannot connect to</source>
            <translation>节点通告的是通配地址，其他节点无法连接</translation>
        </message>
        <message>
            <source>the node advertises a loopback address, which other hosts cannot reach</source>
            <translation>节点通告的是回环地址，其他主机无法访问</translation>
        </message>
        <message>
            <source>{0} of {1} nodes responded in {2}</source>
            <translation>{1} 个节点中有 {0} 个响应，用时 {2}</translation>
        </message>
        <message>
            <source>No node responded</source>
            <translation>没有节点响应</translation>
        </message>
        <message>
            <source>{0}; and {1} more</source>
            <translation>{0}；另有 {1} 个</translation>
        </message>
        <message>
            <source>the node returned an error: {0}</source>
            <translation>节点返回错误：{0}</translation>
        </message>
        <message>
            <source>the response is not a member list</source>
            <translation>响应不是成员表</translation>
        </message>
        <message>
            <source>connection closed without a response: {0}</source>
            <translation>连接已关闭，未收到响应：{0}</translation>
        </message>
        <message>
            <source>truncated response: {0}</source>
            <translation>响应被截断：{0}</translation>
        </message>
        <message>
            <source>response incomplete after {0}</source>
            <translation>{0} 内未收到完整响应</translation>
        </message>
        <message>
            <source>invalid response: {0}</source>
            <translation>响应无效：{0}</translation>
        </message>
        <message>
            <source>the returned member list is empty</source>
            <translation>返回的成员表为空</translation>
        </message>
        <message>
            <source>none of the configured gossip keys decrypts the response</source>
            <translation>已配置的 Gossip 密钥均无法解密响应</translation>
        </message>
        <message>
            <source>the response is encrypted, but no gossip key is configured</source>
            <translation>响应已加密，但未配置 Gossip 密钥</translation>
        </message>
        <message>
            <source>connection closed without a response (missing or wrong label, busy node, or not a memberlist port)</source>
            <translation>连接已关闭，未收到响应（标签（label）缺失或有误、节点繁忙，或不是 memberlist 端口）</translation>
        </message>
        <message>
            <source>Query sent to {0}</source>
            <translation>已向 {0} 发送查询</translation>
        </message>
        <message>
            <source>not a gossip message</source>
            <translation>不是 Gossip 消息</translation>
        </message>
        <message>
            <source>Gossip sampling stopped</source>
            <translation>Gossip 采样已停止</translation>
        </message>
        <message>
            <source>Gossip sampling is not running</source>
            <translation>Gossip 采样未在运行</translation>
        </message>
        <message>
            <source>Gossip sampling restarted</source>
            <translation>Gossip 采样已重启</translation>
        </message>
        <message>
            <source>Rate limited to {0} pings per second</source>
            <translation>速率已限制为每秒 {0} 个 ping</translation>
        </message>
        <message>
            <source>invalid gossip message: {0}</source>
            <translation>Gossip 消息无效：{0}</translation>
        </message>
        <message>
            <source>Unsupported command</source>
            <translation>不支持该命令</translation>
        </message>
        <message>
            <source>invalid {0} message: {1}</source>
            <translation>{0} 消息无效：{1}</translation>
        </message>
        <message>
            <source>invalid packet ({0})</source>
            <translation>数据包无效（{0}）</translation>
        </message>
        <message>
            <source>invalid packet ({0}): {1}</source>
            <translation>数据包无效（{0}）：{1}</translation>
        </message>
        <message>
            <source>Cannot measure connectivity: this cluster does not use UDP</source>
            <translation>无法测量连通性：该集群不使用 UDP</translation>
        </message>
        <message>
            <source>Cannot measure connectivity: fewer than two live nodes are known. Poll the cluster first.</source>
            <translation>无法测量连通性：已知的存活节点不足两个。请先轮询集群。</translation>
        </message>
        <message>
            <source>Connectivity measurement stopped</source>
            <translation>连通性测量已停止</translation>
        </message>
        <message>
            <source>Measuring connectivity for {1} node pairs ({0} nodes)</source>
            <translation>正在测量 {1} 个节点对的连通性（{0} 个节点）</translation>
        </message>
        <message>
            <source>Node pairs: {0} reachable, {1} unreachable, {2} unknown (no response from the source node)</source>
            <translation>节点对：{0} 个可达，{1} 个不可达，{2} 个未知（源节点无响应）</translation>
        </message>
        <message>
            <source>Cannot measure connectivity: no node responds to pings. UDP is blocked between this host and the cluster.</source>
            <translation>无法测量连通性：没有节点响应 ping。本机与集群之间的 UDP 被阻断。</translation>
        </message>
        <message>
            <source>Cannot run reverse probes: set an advertise address and port that nodes can reach</source>
            <translation>无法进行反向探测：请设置其他节点可以访问本机的通告地址和端口</translation>
        </message>
        <message>
            <source>Reverse probes stopped</source>
            <translation>反向探测已停止</translation>
        </message>
        <message>
            <source>No inbound pings received at {0}. A firewall or NAT is blocking them.</source>
            <translation>{0} 未收到入站 ping，它们被防火墙或 NAT 阻断。</translation>
        </message>
        <message>
            <source>Invalid option {0}. Run &quot;help&quot; to list the options, or put the text in quotes to send it as is.</source>
            <translation>选项 {0} 无效。运行“help”查看选项，或给文本加上引号以原样发送。</translation>
        </message>
        <message>
            <source>Usage: members</source>
            <translation>用法：members</translation>
        </message>
        <message>
            <source>Usage: join [--merge] [NAME/]HOST[:PORT] ...</source>
            <translation>用法：join [--merge] [NAME/]HOST[:PORT] ...</translation>
        </message>
        <message>
            <source>Usage: leave</source>
            <translation>用法：leave</translation>
        </message>
        <message>
            <source>Invalid mode: expected observe, observe-tcp or join</source>
            <translation>模式无效：应为 observe、observe-tcp 或 join</translation>
        </message>
        <message>
            <source>Usage: ping NODE [IP[:PORT]]</source>
            <translation>用法：ping NODE [IP[:PORT]]</translation>
        </message>
        <message>
            <source>Usage: connectivity [--yes]</source>
            <translation>用法：connectivity [--yes]</translation>
        </message>
        <message>
            <source>Invalid tag &quot;{0}&quot;: expected KEY=VALUE</source>
            <translation>标签“{0}”无效：应为 KEY=VALUE</translation>
        </message>
        <message>
            <source>Usage: tag KEY=VALUE ... (KEY= removes a tag)</source>
            <translation>用法：tag KEY=VALUE ...（KEY= 表示移除标签）</translation>
        </message>
        <message>
            <source>Usage: health</source>
            <translation>用法：health</translation>
        </message>
        <message>
            <source>Usage: verify [incoming|outgoing|both on|off]</source>
            <translation>用法：verify [incoming|outgoing|both on|off]</translation>
        </message>
        <message>
            <source>Usage: keys [list], or keys add|use|remove BASE64</source>
            <translation>用法：keys [list]，或 keys add|use|remove BASE64</translation>
        </message>
        <message>
            <source>No command entered. Run &quot;help&quot; to list the commands.</source>
            <translation>未输入命令。运行 help 查看命令列表。</translation>
        </message>
        <message>
            <source>Unknown command &quot;{0}&quot;. Run &quot;help&quot; to list the commands.</source>
            <translation>未知命令“{0}”。运行 help 查看命令列表。</translation>
        </message>
        <message>
            <source>Usage: doctor HOST[:PORT] [NAME]</source>
            <translation>用法：doctor HOST[:PORT] [NAME]</translation>
        </message>
        <message>
            <source>Missing closing quote</source>
            <translation>缺少右引号</translation>
        </message>
        <message>
            <source>Cannot open {0} more file descriptors: {1}. Check ulimit -n.</source>
            <translation>无法再打开 {0} 个文件描述符：{1}。请检查 ulimit -n。</translation>
        </message>
        <message>
            <source>Cannot start the session: {0}</source>
            <translation>无法启动会话：{0}</translation>
        </message>
        <message>
            <source>Invalid key file {0}: {1}</source>
            <translation>密钥文件 {0} 无效：{1}</translation>
        </message>
        <message>
            <source>Invalid SWIMSCOPE_KEYS: {0}</source>
            <translation>SWIMSCOPE_KEYS 无效：{0}</translation>
        </message>
        <message>
            <source>node {0} does not exist</source>
            <translation>节点 {0} 不存在</translation>
        </message>
        <message>
            <source>{0} is not running</source>
            <translation>{0} 未运行</translation>
        </message>
        <message>
            <source>unknown node &quot;{0}&quot;</source>
            <translation>未知节点“{0}”</translation>
        </message>
        <message>
            <source>yes</source>
            <translation>是</translation>
        </message>
        <message>
            <source>metadata</source>
            <translation>元数据</translation>
        </message>
        <message>
            <source>Listening on all interfaces and advertising {0}. To advertise a different address, set the advertise address. Other addresses of this host: {1}.</source>
            <translation>正在监听所有网络接口，通告地址为 {0}。如需通告其他地址，请设置通告地址。本机的其他地址：{1}。</translation>
        </message>
        <message>
            <source>The advertise address {0} is reachable only from this host, although the local node also accepts external connections.</source>
            <translation>本地节点也接受外部连接，但通告地址 {0} 只能从本机访问。</translation>
        </message>
        <message>
            <source>This host has no network address. The local node at {0} is reachable only from this host.</source>
            <translation>本机没有网络地址，位于 {0} 的本地节点只能从本机访问。</translation>
        </message>
        <message>
            <source>{0} is a public address and no gossip key is set. Anyone can read the traffic and join the cluster.</source>
            <translation>{0} 是公网地址，且未设置 Gossip 密钥。任何人都能读取通信内容并加入集群。</translation>
        </message>
        <message>
            <source>Measuring connectivity between {0} nodes with direct and indirect probes. Swimscope is not a cluster member.</source>
            <translation>正在通过直接和间接探测测量 {0} 个节点之间的连通性。Swimscope 不是集群成员。</translation>
        </message>
        <message>
            <source>Polling member lists and pinging nodes. Swimscope is not a cluster member.</source>
            <translation>正在轮询成员表并 ping 各节点。Swimscope 不是集群成员。</translation>
        </message>
        <message>
            <source>Polling member lists over TCP. Swimscope is not a cluster member.</source>
            <translation>正在通过 TCP 轮询成员表。Swimscope 不是集群成员。</translation>
        </message>
        <message>
            <source>Nodes respond over UDP again, so Swimscope resumed measuring RTT.</source>
            <translation>节点已恢复通过 UDP 响应，Swimscope 继续测量 RTT。</translation>
        </message>
        <message>
            <source>{0} Swimscope has switched to that key.</source>
            <translation>{0}Swimscope 已改用该密钥。</translation>
        </message>
        <message>
            <source>{0} {1}</source>
            <translation>{0} {1}</translation>
        </message>
        <message>
            <source>This command requires Join mode. Run &quot;mode join&quot; first.</source>
            <translation>该命令需要“加入”模式。请先运行“mode join”。</translation>
        </message>
        <message>
            <source>Mode: {0}. State: {1} for the last {2}. {3}</source>
            <translation>模式：{0}。状态：{1}，已持续 {2}。{3}</translation>
        </message>
        <message>
            <source>Cannot leave: Swimscope has not joined the cluster</source>
            <translation>无法离开：Swimscope 尚未加入集群</translation>
        </message>
        <message>
            <source>The local node has already left</source>
            <translation>本地节点已离开集群</translation>
        </message>
        <message>
            <source>Cannot send: no other node is known.</source>
            <translation>无法发送：没有已知的其他节点。</translation>
        </message>
        <message>
            <source>Cannot broadcast: UDP is blocked between this host and the cluster. Send the message to a single node over TCP instead.</source>
            <translation>无法广播：本机与集群之间的 UDP 被阻断。请改用 TCP 向单个节点发送消息。</translation>
        </message>
        <message>
            <source>UDP is blocked between this host and the cluster. Sending over TCP to {0}, which will relay the broadcast.</source>
            <translation>本机与集群之间的 UDP 被阻断。正在通过 TCP 发送给 {0}，由其转发该广播。</translation>
        </message>
        <message>
            <source>Cannot set tags: Consul ignores a node tagged role=node unless it is also tagged dc={0}.</source>
            <translation>无法设置标签：Consul 会忽略带有 role=node 标签但没有 dc={0} 标签的节点。</translation>
        </message>
        <message>
            <source>Cannot remove the swimscope tag. Run &quot;meta TEXT&quot; to replace all metadata.</source>
            <translation>无法删除 swimscope 标签。运行“meta TEXT”可替换全部元数据。</translation>
        </message>
        <message>
            <source>Health score: 0 (healthy)</source>
            <translation>本地健康系数：0（健康）</translation>
        </message>
        <message>
            <source>Health score: {0} of {1} (degraded: the local node is missing acks and has increased its timeouts)</source>
            <translation>本地健康系数：{0}/{1}（降级：本地节点漏收应答，已延长超时时间）</translation>
        </message>
        <message>
            <source>No keys installed. Traffic is not encrypted.</source>
            <translation>未安装密钥，通信未加密。</translation>
        </message>
        <message>
            <source>Removed the acknowledgment for {0}</source>
            <translation>已取消 {0} 的已知标记</translation>
        </message>
        <message>
            <source>Cannot undo: {0} is not acknowledged</source>
            <translation>无法撤销：{0} 未被标为已知</translation>
        </message>
        <message>
            <source>Measuring connectivity sends {0} UDP packets to {1} nodes, which then ping each other. Run &quot;connectivity --yes&quot; to measure anyway, or run &quot;mode observe&quot; to switch from Observe (TCP only) to Observe mode, which allows UDP.</source>
            <translation>测量连通性会向 {1} 个节点发送 {0} 个 UDP 数据包，随后这些节点会互相 ping。如仍要测量，请运行“connectivity --yes”；或运行“mode observe”，从“观察（仅 TCP）”切换到允许 UDP 的“观察”模式。</translation>
        </message>
        <message numerus="yes">
            <source>{0} nodes: {1}</source>
            <translation>
                <numerusform>{0} 个节点：{1}</numerusform>
            </translation>
        </message>
        <message>
            <source>Cannot join: this cluster uses only TCP, like Loki, Mimir, Tempo and Cortex, and its nodes do not accept UDP packets. Use Observe mode.</source>
            <translation>无法加入：该集群与 Loki、Mimir、Tempo 和 Cortex 一样仅使用 TCP，其节点不接收 UDP 数据包。请使用“观察”模式。</translation>
        </message>
        <message>
            <source>{0} belongs to a different cluster, and joining it would merge the two clusters. To merge them, run &quot;join --merge {0}&quot;.</source>
            <translation>{0} 属于另一个集群，加入会合并这两个集群。如需合并，请运行“join --merge {0}”。</translation>
        </message>
        <message>
            <source>The cluster uses Serf, but the local node is configured for plain memberlist, so their messages are incompatible. Set the application to &quot;auto&quot; to match the cluster.</source>
            <translation>集群使用 Serf，而本地节点配置为普通 memberlist，双方的消息不兼容。请将应用设为“auto”以匹配集群。</translation>
        </message>
        <message>
            <source>The cluster uses plain memberlist, but the local node is configured for Serf, so their messages are incompatible. Set the application to &quot;auto&quot; to match the cluster.</source>
            <translation>集群使用普通 memberlist，而本地节点配置为 Serf，双方的消息不兼容。请将应用设为“auto”以匹配集群。</translation>
        </message>
        <message>
            <source>The name {0} is in use by the node at {1}. Join with a different name.</source>
            <translation>名称 {0} 已被位于 {1} 的节点使用。请使用其他名称加入。</translation>
        </message>
        <message>
            <source>Cannot send the leave message: this host has no network connection. Peers will mark the local node as dead.</source>
            <translation>无法发送离开消息：本机没有网络连接。其他节点会将本地节点标记为失效。</translation>
        </message>
        <message>
            <source>No peer acknowledged the leave message. Peers may mark the local node as dead.</source>
            <translation>没有节点确认离开消息，其他节点可能会将本地节点标记为失效。</translation>
        </message>
        <message>
            <source>Join failed and will be retried. {0} {1}</source>
            <translation>加入失败，将自动重试。{0}{1}</translation>
        </message>
        <message>
            <source>{0}. Retrying.</source>
            <translation>{0}。正在重试。</translation>
        </message>
        <message>
            <source>Checking that nodes can ping this host before joining.</source>
            <translation>加入之前，正在检查各节点能否 ping 通本机。</translation>
        </message>
        <message>
            <source>The local node was suspected at the maximum incarnation, which cannot be refuted. It will rejoin after peers reap its entry (about a minute). Use a different name to join immediately.</source>
            <translation>本地节点在最大 incarnation 上被怀疑，无法反驳。其他节点清除其条目后（约一分钟），它将重新加入。使用其他名称可立即加入。</translation>
        </message>
        <message>
            <source>The local node is marked dead by {0} of {1} nodes. It will rejoin when they receive its alive message or reap its entry (about a minute).</source>
            <translation>{1} 个节点中有 {0} 个将本地节点标记为失效。这些节点收到其 alive 消息或清除其条目后（约一分钟），它将重新加入。</translation>
        </message>
        <message>
            <source>Peers still list the local node&apos;s name at {0}. The join will complete when they reap that entry, about a minute after the node at that address stops.</source>
            <translation>其他节点的记录中，本地节点的名称仍属于 {0}。该地址上的节点停止约一分钟后，其条目会被清除，届时即可完成加入。</translation>
        </message>
        <message>
            <source>Waiting for peers to list the local node.</source>
            <translation>正在等待其他节点列出本地节点。</translation>
        </message>
        <message>
            <source>{0} of {1} nodes list the local node as alive, but the local node rejects all of them. {2}</source>
            <translation>{1} 个节点中有 {0} 个将本地节点列为存活，但本地节点拒绝了所有这些节点。{2}</translation>
        </message>
        <message>
            <source>The local node has joined, but Swimscope cannot confirm that peers list it because their member lists are unavailable.</source>
            <translation>本地节点已加入，但无法获取其他节点的成员表，因此无法确认它们已列出本地节点。</translation>
        </message>
        <message>
            <source>The local node is listed as alive by {0} of {1}.</source>
            <translation>{1}中有 {0} 个将本地节点列为存活。</translation>
        </message>
        <message>
            <source>Nodes respond, but none lists the local node as alive. Check its tags: in Consul, a node with a role tag needs a matching dc tag, and the WAN pool admits only servers.</source>
            <translation>各节点有响应，但都未将本地节点列为存活。请检查其标签：在 Consul 中，带有 role 标签的节点需要匹配的 dc 标签，而 WAN 池只接纳服务器。</translation>
        </message>
        <message>
            <source>Nodes respond, but none lists the local node as alive. Check their logs for the reason, or use Observe mode.</source>
            <translation>各节点有响应，但都未将本地节点列为存活。请在这些节点的日志中查找原因，或使用“观察”模式。</translation>
        </message>
        <message>
            <source>The local node is the only cluster member. Other nodes can join at {0}.</source>
            <translation>本地节点是唯一的集群成员。其他节点可通过 {0} 加入。</translation>
        </message>
        <message>
            <source>This host has no network connection. The local node will rejoin when the network is restored.</source>
            <translation>本机没有网络连接。网络恢复后，本地节点将自动重新加入。</translation>
        </message>
        <message>
            <source>Sending the leave message to peers.</source>
            <translation>正在向其他节点发送离开消息。</translation>
        </message>
        <message>
            <source>No leave message was needed because the local node had not joined.</source>
            <translation>本地节点未加入集群，无需发送离开消息。</translation>
        </message>
        <message>
            <source>Swimscope is not a cluster member.</source>
            <translation>Swimscope 不是集群成员。</translation>
        </message>
        <message numerus="yes">
            <source>{0} polled nodes</source>
            <translation>
                <numerusform>已轮询的 {0} 个节点</numerusform>
            </translation>
        </message>
        <message>
            <source>The mode will change after the local node has left</source>
            <translation>本地节点离开后将切换模式</translation>
        </message>
        <message>
            <source>The session ended when the local node left. Reconnect to continue. To leave without ending the session, use &quot;mode observe-tcp&quot; instead of &quot;leave&quot;.</source>
            <translation>本地节点离开时会话已结束，请重新连接。如需离开但不结束会话，请使用“mode observe-tcp”而不是“leave”。</translation>
        </message>
        <message>
            <source>Retrying the join through the seeds</source>
            <translation>正在通过种子节点重试加入</translation>
        </message>
        <message>
            <source>This mode is already active</source>
            <translation>当前已是该模式</translation>
        </message>
        <message>
            <source>Joining the cluster</source>
            <translation>正在加入集群</translation>
        </message>
        <message>
            <source>Observing the cluster without joining</source>
            <translation>正在观察集群（未加入）</translation>
        </message>
        <message>
            <source>Cannot join, observing instead: {0}</source>
            <translation>无法加入，改为仅观察：{0}</translation>
        </message>
        <message>
            <source>The name {0} is in use by the node at {1}. The local node will use another.</source>
            <translation>名称 {0} 已被位于 {1} 的节点使用，本地节点将改用其他名称。</translation>
        </message>
        <message>
            <source>Name conflict: the agent at {1} also uses the name {0}. The local node is rejoining as {2}. Check that agent: if it has stopped gossiping, restart it about a minute after {0} is listed as failed.</source>
            <translation>名称冲突：位于 {1} 的 agent 也在使用名称 {0}。本地节点将以 {2} 的名称重新加入。请检查该 agent：如果它已停止 Gossip，请在 {0} 被列为失效约一分钟后将其重启。</translation>
        </message>
        <message>
            <source>Session ended without joining a cluster.</source>
            <translation>会话已结束，未加入任何集群。</translation>
        </message>
        <message>
            <source>Left the cluster.</source>
            <translation>已离开集群。</translation>
        </message>
        <message>
            <source>Cannot start the thread that responds to pings under load: {0}</source>
            <translation>无法启动在高负载时响应 ping 的线程：{0}</translation>
        </message>
        <message>
            <source>Cannot join any seed: {0}</source>
            <translation>无法通过任何种子节点加入：{0}</translation>
        </message>
        <message>
            <source>the address belongs to the local node</source>
            <translation>该地址属于本地节点</translation>
        </message>
        <message>
            <source>Received an alive message for the local node at the maximum incarnation ({0}), so peers will ignore its updates. Use a different name to recover immediately.</source>
            <translation>收到了关于本地节点、带有最大 incarnation（{0}）的 alive 消息，其他节点将忽略它的更新。使用其他名称可立即恢复。</translation>
        </message>
        <message>
            <source>The local node is suspected at the maximum incarnation ({0}), which cannot be refuted. Peers that receive the suspicion will list it as dead until they reap it. Use a different name to rejoin immediately.</source>
            <translation>本地节点在最大 incarnation（{0}）上被怀疑，无法反驳。收到该怀疑的节点会将其列为失效，直到将其清除。使用其他名称可立即重新加入。</translation>
        </message>
        <message>
            <source>{0} is suspected at the maximum incarnation ({1}), which cannot be refuted. It will remain dead until all nodes reap it. It can rejoin immediately under a different name.</source>
            <translation>{0} 在最大 incarnation（{1}）上被怀疑，无法反驳。在所有节点将其清除之前，它会一直处于失效状态。使用其他名称则可立即重新加入。</translation>
        </message>
        <message>
            <source>{0} advertises the wildcard address {1}, which peers cannot connect to. Set an advertise address on that node.</source>
            <translation>{0} 通告的是通配地址 {1}，其他节点无法连接。请为该节点设置通告地址。</translation>
        </message>
        <message>
            <source>The local node advertises the loopback address {0}, which {1} at {2} cannot reach unless it runs on this host.</source>
            <translation>本地节点通告的是回环地址 {0}，位于 {2} 的 {1} 除非运行在本机上，否则无法访问该地址。</translation>
        </message>
        <message>
            <source>{0} advertises the loopback address {1}, which other hosts cannot reach.</source>
            <translation>{0} 通告的是回环地址 {1}，其他主机无法访问。</translation>
        </message>
        <message>
            <source>A push/pull transferred {0} MiB. The limit for an encrypted push/pull is {1} MiB.</source>
            <translation>一次推拉同步传输了 {0} MiB，加密推拉同步的上限为 {1} MiB。</translation>
        </message>
        <message>
            <source>The kernel dropped {0} incoming UDP packets.</source>
            <translation>内核丢弃了 {0} 个入站 UDP 数据包。</translation>
        </message>
        <message>
            <source>Node name too long: {1} bytes (maximum {0})</source>
            <translation>节点名称过长：{1} 字节（上限 {0} 字节）</translation>
        </message>
        <message>
            <source>Invalid node name: expected a single line of printable text</source>
            <translation>节点名称无效：应为单行可打印文本</translation>
        </message>
        <message>
            <source>Cannot set both tags and metadata: tags are stored in the metadata</source>
            <translation>不能同时设置标签和元数据：标签存储在元数据中</translation>
        </message>
        <message>
            <source>Observe mode requires the address of at least one node</source>
            <translation>“观察”模式需要至少一个节点的地址</translation>
        </message>
        <message>
            <source>Invalid memberlist protocol version: expected 1 to 5</source>
            <translation>memberlist 协议版本无效：应为 1 到 5</translation>
        </message>
        <message>
            <source>The poll interval must not be negative</source>
            <translation>轮询间隔不能为负</translation>
        </message>
        <message>
            <source>&quot;{0}&quot; does not contain an IP address</source>
            <translation>“{0}”不包含 IP 地址</translation>
        </message>
        <message>
            <source>Invalid gossip key: expected 16, 24 or 32 bytes, got {0}</source>
            <translation>Gossip 密钥无效：应为 16、24 或 32 字节，实际为 {0} 字节</translation>
        </message>
        <message>
            <source>Consul adds any node tagged role=node to its catalog. If Swimscope crashes, the entry stays there with a critical serfHealth check. Without a matching dc tag, Consul rejects the node and its tag updates. Joining Consul does not require the role tag.</source>
            <translation>Consul 会把带有 role=node 标签的节点注册到服务目录中。如果 Swimscope 崩溃，该条目会保留，其 serfHealth 检查为 critical。如果没有匹配的 dc 标签，Consul 会拒绝该节点及其标签更新。加入 Consul 不需要 role 标签。</translation>
        </message>
        <message>
            <source>{0} is paused</source>
            <translation>{0} 已暂停</translation>
        </message>
        <message>
            <source>a node named {0} already exists</source>
            <translation>已存在名为 {0} 的节点</translation>
        </message>
        <message>
            <source>host not found</source>
            <translation>找不到主机</translation>
        </message>
        <message>
            <source>a cluster supports at most {0} nodes</source>
            <translation>集群最多支持 {0} 个节点</translation>
        </message>
        <message>
            <source>connection refused</source>
            <translation>连接被拒绝</translation>
        </message>
        <message>
            <source>connection timed out</source>
            <translation>连接超时</translation>
        </message>
        <message>
            <source>connection reset by peer</source>
            <translation>连接被对方重置</translation>
        </message>
        <message>
            <source>network error</source>
            <translation>网络错误</translation>
        </message>
        <message>
            <source>packet {0} is no longer in flight</source>
            <translation>数据包 {0} 已不在传输中</translation>
        </message>
        <message>
            <source>{0} of {1} nodes have a member list that matches the set of running nodes</source>
            <translation>{1} 个节点中有 {0} 个的成员表与正在运行的节点完全一致</translation>
        </message>
        <message>
            <source>{0} reports {1} as {2} (expected: {3})</source>
            <translation>{0} 报告 {1} 的状态为{2}（预期：{3}）</translation>
        </message>
        <message>
            <source>no node has reported {0} as {1}</source>
            <translation>没有节点报告过 {0} 的状态为{1}</translation>
        </message>
        <message>
            <source>{0} reported {1} as {2}</source>
            <translation>{0} 曾报告 {1} 的状态为{2}</translation>
        </message>
        <message>
            <source>{0} does not have the expected metadata for {1}</source>
            <translation>{0} 记录的 {1} 的元数据与预期不符</translation>
        </message>
        <message>
            <source>{0} lists {1} at incarnation {2} (expected: {3})</source>
            <translation>{0} 记录的 {1} 的 incarnation 为 {2}（预期：{3}）</translation>
        </message>
        <message>
            <source>no probe of {0} has failed</source>
            <translation>对 {0} 的探测从未失败</translation>
        </message>
        <message>
            <source>the first failed probe of {1} was sent by {0}</source>
            <translation>对 {1} 的首次失败探测由 {0} 发出</translation>
        </message>
        <message>
            <source>{0} of {1} helpers returned a nack for {2}</source>
            <translation>{1} 个协助节点中有 {0} 个返回了针对 {2} 的否定应答</translation>
        </message>
        <message>
            <source>the health score of {0} is {1}</source>
            <translation>{0} 的本地健康系数是 {1}</translation>
        </message>
        <message>
            <source>{0} did not receive &quot;{1}&quot;</source>
            <translation>{0} 未收到“{1}”</translation>
        </message>
        <message numerus="yes">
            <source>running nodes were declared dead {0} times</source>
            <translation>
                <numerusform>运行中的节点被判定失效 {0} 次</numerusform>
            </translation>
        </message>
        <message numerus="yes">
            <source>running nodes were declared dead only {0} times</source>
            <translation>
                <numerusform>运行中的节点仅被判定失效 {0} 次</numerusform>
            </translation>
        </message>
        <message>
            <source>a number</source>
            <translation>数字</translation>
        </message>
        <message>
            <source>expected &quot;nacks N of M&quot;, such as &quot;nacks 3 of 3&quot;</source>
            <translation>应为“nacks N of M”，如“nacks 3 of 3”</translation>
        </message>
        <message>
            <source>&quot;unlisted&quot; cannot be used with &quot;was&quot; or &quot;never&quot;</source>
            <translation>“unlisted”不能与“was”或“never”连用</translation>
        </message>
        <message>
            <source>expected &quot;at-most&quot; or &quot;at-least&quot; after &quot;false-deaths&quot;</source>
            <translation>“false-deaths”之后应为“at-most”或“at-least”</translation>
        </message>
        <message>
            <source>a name</source>
            <translation>名称</translation>
        </message>
        <message>
            <source>an address</source>
            <translation>地址</translation>
        </message>
        <message>
            <source>invalid address: expected IP:PORT, such as 10.0.0.3:7946</source>
            <translation>地址无效：应为 IP:PORT，如 10.0.0.3:7946</translation>
        </message>
        <message>
            <source>expected &quot;tcp&quot; or &quot;gossip&quot; after &quot;disable&quot;</source>
            <translation>“disable”之后应为“tcp”或“gossip”</translation>
        </message>
        <message>
            <source>expected &quot;udp&quot;, &quot;tcp&quot; or &quot;sends&quot; after &quot;block&quot; or &quot;unblock&quot;</source>
            <translation>“block”或“unblock”之后应为“udp”、“tcp”或“sends”</translation>
        </message>
        <message>
            <source>expected &quot;at NODE&quot; after &quot;sends&quot;</source>
            <translation>“sends”之后应为“at NODE”</translation>
        </message>
        <message>
            <source>expected &quot;add&quot;, &quot;use&quot; or &quot;remove&quot; after &quot;key&quot;</source>
            <translation>“key”之后应为“add”、“use”或“remove”</translation>
        </message>
        <message>
            <source>unknown action &quot;{0}&quot;</source>
            <translation>未知操作“{0}”</translation>
        </message>
        <message>
            <source>an action</source>
            <translation>操作</translation>
        </message>
        <message>
            <source>the script exceeds the size limit of 1 MiB</source>
            <translation>脚本超过 1 MiB 的大小限制</translation>
        </message>
        <message>
            <source>a keyword</source>
            <translation>关键字</translation>
        </message>
        <message>
            <source>a node count</source>
            <translation>节点数</translation>
        </message>
        <message>
            <source>the node count must be between 1 and {0}</source>
            <translation>节点数必须在 1 到 {0} 之间</translation>
        </message>
        <message>
            <source>a random seed</source>
            <translation>随机种子</translation>
        </message>
        <message>
            <source>expected &quot;cold&quot; or &quot;converged&quot; after &quot;start&quot;</source>
            <translation>“start”之后应为“cold”或“converged”</translation>
        </message>
        <message>
            <source>invalid timing preset: expected lan, wan or local</source>
            <translation>时间参数预设无效：应为 lan、wan 或 local</translation>
        </message>
        <message>
            <source>unknown keyword &quot;{0}&quot;</source>
            <translation>未知关键字“{0}”</translation>
        </message>
        <message>
            <source>this statement must follow a &quot;task&quot; statement</source>
            <translation>此语句必须位于“task”语句之后</translation>
        </message>
        <message>
            <source>expected &quot;solve at TIME ACTION&quot;, such as &quot;solve at 5s kill n-0003&quot;</source>
            <translation>应为“solve at TIME ACTION”，如“solve at 5s kill n-0003”</translation>
        </message>
        <message>
            <source>an option name</source>
            <translation>选项名称</translation>
        </message>
        <message>
            <source>unknown option &quot;{0}&quot;</source>
            <translation>未知选项“{0}”</translation>
        </message>
        <message>
            <source>expected &quot;latency&quot;, &quot;loss&quot;, &quot;duplicate&quot; or &quot;reorder&quot; after &quot;link&quot;</source>
            <translation>“link”之后应为“latency”、“loss”、“duplicate”或“reorder”</translation>
        </message>
        <message>
            <source>line {0}: {1}</source>
            <translation>第 {0} 行：{1}</translation>
        </message>
        <message>
            <source>unexpected end of line: expected {0}</source>
            <translation>行意外结束：缺少{0}</translation>
        </message>
        <message>
            <source>unexpected end of line: expected text</source>
            <translation>行意外结束：缺少文本</translation>
        </message>
        <message>
            <source>a duration</source>
            <translation>时长</translation>
        </message>
        <message>
            <source>invalid duration &quot;{0}&quot;: expected a value such as 500ms, 90s or 5m</source>
            <translation>时长“{0}”无效：应为 500ms、90s 或 5m 这样的值</translation>
        </message>
        <message>
            <source>a percentage</source>
            <translation>百分比</translation>
        </message>
        <message>
            <source>invalid percentage &quot;{0}&quot;: expected a value from 0% to 100%</source>
            <translation>百分比“{0}”无效：应为 0% 到 100% 之间的值</translation>
        </message>
        <message>
            <source>invalid value &quot;{0}&quot;: expected {1}</source>
            <translation>值“{0}”无效：应为{1}</translation>
        </message>
        <message>
            <source>a latency</source>
            <translation>延迟</translation>
        </message>
        <message>
            <source>invalid latency &quot;{0}&quot;: expected a value such as 5ms, 1ms..5ms or 5ms~40%</source>
            <translation>延迟“{0}”无效：应为 5ms、1ms..5ms 或 5ms~40% 这样的值</translation>
        </message>
        <message>
            <source>a node name</source>
            <translation>节点名称</translation>
        </message>
        <message>
            <source>unexpected end of line: expected a node name</source>
            <translation>行意外结束：缺少节点名称</translation>
        </message>
        <message>
            <source>a hexadecimal key</source>
            <translation>十六进制密钥</translation>
        </message>
        <message>
            <source>invalid key: expected 16, 24 or 32 bytes in hexadecimal</source>
            <translation>密钥无效：应为十六进制表示的 16、24 或 32 字节</translation>
        </message>
        <message>
            <source>a state</source>
            <translation>状态</translation>
        </message>
        <message>
            <source>invalid state &quot;{0}&quot;: expected alive, suspect, dead, left or unlisted</source>
            <translation>状态“{0}”无效：应为 alive、suspect、dead、left 或 unlisted</translation>
        </message>
        <message>
            <source>unexpected argument &quot;{0}&quot;</source>
            <translation>多余的参数“{0}”</translation>
        </message>
        <message>
            <source>expected &quot;yes&quot; or &quot;no&quot;</source>
            <translation>应为“yes”或“no”</translation>
        </message>
        <message>
            <source>&quot;{0}&quot;: {1}</source>
            <translation>“{0}”：{1}</translation>
        </message>
        <message>
            <source>a run supports at most {0} actions</source>
            <translation>一次运行最多支持 {0} 个操作</translation>
        </message>
        <message>
            <source>an action can target only one node</source>
            <translation>一个操作只能针对一个节点</translation>
        </message>
        <message>
            <source>a packet ID</source>
            <translation>数据包编号</translation>
        </message>
        <message>
            <source>a trace hash</source>
            <translation>轨迹哈希</translation>
        </message>
        <message>
            <source>invalid trace hash: expected 16 hexadecimal digits</source>
            <translation>轨迹哈希无效：应为 16 位十六进制数字</translation>
        </message>
        <message>
            <source>not a saved run: expected &quot;{0}&quot; as the first line</source>
            <translation>不是保存的运行：第一行应为“{0}”</translation>
        </message>
        <message>
            <source>missing &quot;script&quot; section</source>
            <translation>缺少“script”部分</translation>
        </message>
        <message>
            <source>actions must be in chronological order</source>
            <translation>操作必须按时间顺序排列</translation>
        </message>
        <message>
            <source>missing &quot;hash&quot; line before the script</source>
            <translation>脚本之前缺少“hash”行</translation>
        </message>
        <message>
            <source>missing &quot;end&quot; line before the script</source>
            <translation>脚本之前缺少“end”行</translation>
        </message>
        <message>
            <source>Without a refutation, the suspect will be declared dead in {0}.</source>
            <translation>若无反驳，该可疑节点将在 {0}后被判定失效。</translation>
        </message>
        <message>
            <source>{0} suspects {1}, which a peer listed as suspect or dead in a push/pull</source>
            <translation>{0} 怀疑 {1}，因为对端在推拉同步中将其列为可疑或失效</translation>
        </message>
        <message>
            <source>{0} suspects {1}: no ack within {2}, and no helpers were available</source>
            <translation>{0} 怀疑 {1}：{2}内未收到应答，且没有可用的协助节点</translation>
        </message>
        <message>
            <source>{0}. The TCP ping also failed</source>
            <translation>{0}。TCP ping 也失败了</translation>
        </message>
        <message>
            <source>{0} suspects {1} based on a suspect message from {2}</source>
            <translation>{0} 根据 {2} 发起的 suspect 消息怀疑 {1}</translation>
        </message>
        <message>
            <source>{0}. {1}</source>
            <translation>{0}。{1}</translation>
        </message>
        <message>
            <source>{0} independently confirmed the suspicion of {1}</source>
            <translation>{0} 独立确认了对 {1} 的怀疑</translation>
        </message>
        <message>
            <source>{0} received a confirmation that {1} also suspects {2}</source>
            <translation>{0} 收到确认：{1} 也怀疑 {2}</translation>
        </message>
        <message>
            <source>{0}. Without a refutation, the suspect will be declared dead in at most {1}.</source>
            <translation>{0}。若无反驳，该可疑节点最迟将在 {1}后被判定失效。</translation>
        </message>
        <message>
            <source>{0} cleared its suspicion: {1} refuted it with incarnation {2}.</source>
            <translation>{0} 解除了怀疑：{1} 已用 incarnation {2} 反驳。</translation>
        </message>
        <message>
            <source>{0} declared {1} dead: the suspicion timed out without a refutation.</source>
            <translation>{0} 判定 {1} 失效：怀疑已超时，未收到反驳。</translation>
        </message>
        <message>
            <source>{0} marked {1} dead based on a dead message from {2}.</source>
            <translation>{0} 根据 {2} 发起的 dead 消息将 {1} 标记为失效。</translation>
        </message>
        <message>
            <source>{0} is leaving the cluster gracefully.</source>
            <translation>{0} 正在正常离开集群。</translation>
        </message>
        <message>
            <source>{0} marked {1} as left after a graceful leave.</source>
            <translation>{1} 正常离开，{0} 将其标记为已离开。</translation>
        </message>
        <message>
            <source>{0} started.</source>
            <translation>{0} 已启动。</translation>
        </message>
        <message>
            <source>{0} added {1} to its member list.</source>
            <translation>{0} 已将 {1} 加入成员表。</translation>
        </message>
        <message>
            <source>{0} added {1} to its member list at incarnation {2}.</source>
            <translation>{0} 已将 {1} 加入成员表，incarnation 为 {2}。</translation>
        </message>
        <message>
            <source>{0} announced new metadata at incarnation {1}.</source>
            <translation>{0} 发布了新的元数据，incarnation 为 {1}。</translation>
        </message>
        <message>
            <source>{0} received new metadata for {1} at incarnation {2}.</source>
            <translation>{0} 收到 {1} 的新元数据，incarnation 为 {2}。</translation>
        </message>
        <message>
            <source>{0} detected a name conflict: {1} also uses the name {2}.</source>
            <translation>{0} 检测到名称冲突：{1} 也在使用名称 {2}。</translation>
        </message>
        <message>
            <source>{0} detected a name conflict: {1} and {3} both use the name {2}. It kept the entry for {3}.</source>
            <translation>{0} 检测到名称冲突：{1} 和 {3} 都在使用名称 {2}。已保留 {3} 的条目。</translation>
        </message>
        <message>
            <source>{0} is now listed under the name {1}.</source>
            <translation>{0} 现已以名称 {1} 列入成员表。</translation>
        </message>
        <message>
            <source>{0} will not be listed until its peers reap {1}, which already uses the name {2}.</source>
            <translation>名称 {2} 已被 {1} 占用。在其他节点清除 {1} 之前，{0} 不会被列入成员表。</translation>
        </message>
        <message>
            <source>{0} reaped {1}, which had been marked dead or left for more than {2}.</source>
            <translation>{0} 已清除 {1}：该节点失效或离开已超过 {2}。</translation>
        </message>
        <message>
            <source>{0} refuted a stale entry for itself by raising its incarnation to {1}.</source>
            <translation>{0} 用 incarnation {1} 反驳了关于自身的过期条目。</translation>
        </message>
        <message>
            <source>{0} refuted a suspicion from {1} by raising its incarnation to {2}.</source>
            <translation>{0} 用 incarnation {2} 反驳了 {1} 的怀疑。</translation>
        </message>
        <message>
            <source>{0} received an ack from {1} after {2}.</source>
            <translation>{0} 在 {2}后收到 {1} 的应答。</translation>
        </message>
        <message>
            <source>{0} received an ack from {1} during indirect probing, after the direct ping timed out ({2}).</source>
            <translation>{0} 在直接 ping 超时（{2}）后的间接探测期间收到 {1} 的应答。</translation>
        </message>
        <message>
            <source>{0} received an ack from {1} only over TCP, which counts as a successful probe.</source>
            <translation>{0} 仅通过 TCP 收到 {1} 的应答，探测视为成功。</translation>
        </message>
        <message>
            <source>{0} received no ack from {1} before the probe ended. No helpers were available.</source>
            <translation>{0} 在探测结束前未收到 {1} 的应答，且没有可用的协助节点。</translation>
        </message>
        <message>
            <source>The health score of {0} changed to {1}. Its probe interval is now {2}.</source>
            <translation>{0} 的本地健康系数变为 {1}，探测间隔现为 {2}。</translation>
        </message>
        <message numerus="yes">
            <source>Without a refutation, the suspect will be declared dead in {0}, or in {1} if the suspicion gets {2} confirmations.</source>
            <translation>
                <numerusform>若无反驳，该可疑节点将在 {0}后被判定失效；获得 {2} 次确认则缩短为 {1}。</numerusform>
            </translation>
        </message>
        <message numerus="yes">
            <source>{0} suspects {1}: no direct ack within {2} and no indirect ack through {3} helpers</source>
            <translation>
                <numerusform>{0} 怀疑 {1}：{2}内未收到直接应答，经 {3} 个协助节点也未收到间接应答</numerusform>
            </translation>
        </message>
        <message numerus="yes">
            <source>{0} received no ack from {1} before the probe ended. {2} of {3} helpers returned a nack in time.</source>
            <translation>
                <numerusform>{0} 在探测结束前未收到 {1} 的应答。{3} 个协助节点中有 {2} 个及时返回了否定应答。</numerusform>
            </translation>
        </message>
        <message numerus="yes">
            <source>{0} completed a push/pull with {1} and received {2} entries.</source>
            <translation>
                <numerusform>{0} 与 {1} 完成推拉同步，收到 {2} 个条目。</numerusform>
            </translation>
        </message>
        <message>
            <source>No leave message sent: the cluster does not list the local node</source>
            <translation>未发送离开消息：集群未列出本地节点</translation>
        </message>
        <message>
            <source>No leave message sent: the local node&apos;s name belongs to the node at {0}</source>
            <translation>未发送离开消息：本地节点的名称属于位于 {0} 的节点</translation>
        </message>
        <message>
            <source>Left the cluster (no peers to notify)</source>
            <translation>已离开集群（没有需要通知的节点）</translation>
        </message>
        <message>
            <source>Cannot update the local node: it has left the cluster</source>
            <translation>无法更新本地节点：它已离开集群</translation>
        </message>
        <message>
            <source>Metadata updated (no peers to notify)</source>
            <translation>元数据已更新（没有需要通知的节点）</translation>
        </message>
        <message>
            <source>Message too large for UDP: {0} bytes (maximum {1}). Send it over TCP instead.</source>
            <translation>消息过大，无法通过 UDP 发送：{0} 字节（上限 {1} 字节）。请改用 TCP 发送。</translation>
        </message>
        <message>
            <source>{0} advertises an invalid address</source>
            <translation>{0} 通告的地址无效</translation>
        </message>
        <message>
            <source>UDP packet sent</source>
            <translation>已发送 UDP 数据包</translation>
        </message>
        <message>
            <source>Not closed normally by the TCP peer</source>
            <translation>未正常关闭（TCP 对端）</translation>
        </message>
        <message>
            <source>No copy seen</source>
            <translation>未见副本</translation>
        </message>
        <message>
            <source>Reached only if the program relays broadcasts</source>
            <translation>仅当程序转发广播时才会收到</translation>
        </message>
        <message>
            <source>Sent over TCP</source>
            <translation>已通过 TCP 发送</translation>
        </message>
        <message>
            <source>Relayed a copy</source>
            <translation>已转发一个副本</translation>
        </message>
        <message>
            <source>Confirmed by {0}</source>
            <translation>{0} 已确认</translation>
        </message>
        <message>
            <source>(payload not recorded)</source>
            <translation>（载荷未录制）</translation>
        </message>
        <message>
            <source>Broadcast</source>
            <translation>广播</translation>
        </message>
        <message>
            <source>Best effort</source>
            <translation>尽力而为</translation>
        </message>
        <message>
            <source>UDP message</source>
            <translation>UDP 消息</translation>
        </message>
        <message>
            <source>User event</source>
            <translation>用户事件</translation>
        </message>
        <message>
            <source>Query</source>
            <translation>查询</translation>
        </message>
        <message>
            <source>Response</source>
            <translation>响应</translation>
        </message>
        <message>
            <source>Reliable</source>
            <translation>可靠</translation>
        </message>
        <message>
            <source>Filters: {0}</source>
            <translation>筛选条件：{0}</translation>
        </message>
        <message>
            <source>Only {0} of {1} nodes are listed</source>
            <translation>仅列出 {1} 个节点中的 {0} 个</translation>
        </message>
        <message>
            <source>Only {0} of {1} senders are listed</source>
            <translation>仅列出 {1} 个发送方中的 {0} 个</translation>
        </message>
        <message>
            <source>Only {0} of {1} transmissions are listed</source>
            <translation>仅列出 {1} 次传输中的 {0} 次</translation>
        </message>
        <message>
            <source>Response: {0}</source>
            <translation>响应：{0}</translation>
        </message>
        <message>
            <source>Ack received</source>
            <translation>已收到应答</translation>
        </message>
        <message>
            <source>Response received</source>
            <translation>已收到响应</translation>
        </message>
        <message>
            <source>No evidence; the node may still have the message</source>
            <translation>没有证据；该节点仍可能已收到消息</translation>
        </message>
        <message>
            <source>No recipients</source>
            <translation>没有接收方</translation>
        </message>
        <message>
            <source>Confirmed on all {0} checked, of {1}</source>
            <translation>共 {1} 个节点，抽查的 {0} 个均已确认</translation>
        </message>
        <message>
            <source>Failed</source>
            <translation>失败</translation>
        </message>
        <message>
            <source>Confirmed</source>
            <translation>已确认</translation>
        </message>
        <message>
            <source>Unknown</source>
            <translation>未知</translation>
        </message>
        <message>
            <source>Poll failed: {0}</source>
            <translation>轮询失败：{0}</translation>
        </message>
        <message>
            <source>No state of this node in the poll</source>
            <translation>无状态：轮询未返回该节点的状态</translation>
        </message>
        <message>
            <source>Not in the polled state after {0}</source>
            <translation>不在轮询到的状态中（{0}后）</translation>
        </message>
        <message>
            <source>Sent to {0} (UDP, {1} B, unacknowledged)</source>
            <translation>已发送至 {0}（UDP，{1} 字节，无送达确认）</translation>
        </message>
        <message>
            <source>{0}. The packet exceeds {1} bytes and may be fragmented.</source>
            <translation>{0}。数据包超过 {1} 字节，可能被分片。</translation>
        </message>
        <message>
            <source>Unknown node: {0}</source>
            <translation>未知节点：{0}</translation>
        </message>
        <message>
            <source>Cannot send to {0}: a node name is required</source>
            <translation>无法发送至 {0}：必须指定节点名称</translation>
        </message>
        <message>
            <source>Message too large: {0} bytes (maximum {1})</source>
            <translation>消息过大：{0} 字节（上限 {1} 字节）</translation>
        </message>
        <message>
            <source>Message too large for a broadcast: {0} bytes (maximum {1}). Send it over TCP instead.</source>
            <translation>消息过大，无法广播：{0} 字节（上限 {1} 字节）。请改用 TCP 发送。</translation>
        </message>
        <message>
            <source>Queued</source>
            <translation>已排队</translation>
        </message>
        <message>
            <source>Queued (no peers yet)</source>
            <translation>已排队（尚无其他节点）</translation>
        </message>
        <message>
            <source>the cluster is not encrypted, so a key would isolate the local node</source>
            <translation>集群未加密，添加密钥会使本地节点被隔离</translation>
        </message>
        <message>
            <source>the cluster is not encrypted</source>
            <translation>集群未加密</translation>
        </message>
        <message>
            <source>Key added</source>
            <translation>密钥已添加</translation>
        </message>
        <message>
            <source>Cannot add the key: {0}</source>
            <translation>无法添加密钥：{0}</translation>
        </message>
        <message>
            <source>Primary key changed</source>
            <translation>主密钥已更改</translation>
        </message>
        <message>
            <source>Cannot change the primary key: {0}</source>
            <translation>无法更改主密钥：{0}</translation>
        </message>
        <message>
            <source>Key removed</source>
            <translation>密钥已移除</translation>
        </message>
        <message>
            <source>Cannot remove the key: {0}</source>
            <translation>无法移除密钥：{0}</translation>
        </message>
        <message>
            <source>Incoming plaintext: rejected</source>
            <translation>入站明文：拒绝</translation>
        </message>
        <message>
            <source>Incoming plaintext: accepted</source>
            <translation>入站明文：接受</translation>
        </message>
        <message>
            <source>outgoing traffic: encrypted</source>
            <translation>出站流量：加密</translation>
        </message>
        <message>
            <source>outgoing traffic: not encrypted</source>
            <translation>出站流量：不加密</translation>
        </message>
        <message>
            <source>{0}, {1} (takes effect when a key is installed)</source>
            <translation>{0}、{1}（安装密钥后生效）</translation>
        </message>
        <message>
            <source>No peers to send to</source>
            <translation>没有可接收的节点</translation>
        </message>
        <message>
            <source>Left the cluster and notified peers</source>
            <translation>已离开集群并通知其他节点</translation>
        </message>
        <message>
            <source>Metadata updated and broadcast at incarnation {0}</source>
            <translation>元数据更新已广播（incarnation {0}）</translation>
        </message>
        <message>
            <source>Left the cluster, but timed out before all peers were notified</source>
            <translation>已离开集群，但在通知完所有节点之前超时</translation>
        </message>
        <message>
            <source>Metadata updated, but the broadcast timed out before all peers were notified</source>
            <translation>元数据已更新，但广播在通知到所有节点之前超时</translation>
        </message>
        <message>
            <source>alive message for &quot;{0}&quot; has invalid protocol versions ({1})</source>
            <translation>“{0}”的 alive 消息带有无效的协议版本（{1}）</translation>
        </message>
        <message>
            <source>node &quot;{0}&quot; rejected: {1}</source>
            <translation>已拒绝节点“{0}”：{1}</translation>
        </message>
        <message>
            <source>name too long</source>
            <translation>名称过长</translation>
        </message>
        <message>
            <source>metadata too large</source>
            <translation>元数据过大</translation>
        </message>
        <message>
            <source>member list size limit exceeded</source>
            <translation>超过成员表的大小上限</translation>
        </message>
        <message>
            <source>missing protocol versions</source>
            <translation>缺少协议版本</translation>
        </message>
        <message>
            <source>node &quot;{0}&quot; rejected: {1} is not in the allowlist</source>
            <translation>已拒绝节点“{0}”：{1} 不在允许列表中</translation>
        </message>
        <message>
            <source>node &quot;{0}&quot; rejected: the member list is full</source>
            <translation>已拒绝节点“{0}”：成员表已满</translation>
        </message>
        <message>
            <source>suspect or dead message for &quot;{0}&quot; dropped: sender name too long ({1} bytes)</source>
            <translation>已丢弃关于“{0}”的 suspect 或 dead 消息：发送者名称过长（{1} 字节）</translation>
        </message>
        <message>
            <source>Node &apos;{0}&apos; delegate protocol version ({1}) is incompatible: [{2}, {3}]</source>
            <translation>节点“{0}”的 delegate 协议版本（{1}）不兼容：[{2}, {3}]</translation>
        </message>
        <message>
            <source>Node &apos;{0}&apos; protocol version ({1}) is incompatible: [{2}, {3}]</source>
            <translation>节点“{0}”的协议版本（{1}）不兼容：[{2}, {3}]</translation>
        </message>
        <message>
            <source>the node has not been started</source>
            <translation>节点尚未启动</translation>
        </message>
        <message>
            <source>local node metadata truncated from {0} to {1} bytes</source>
            <translation>本地节点的元数据已从 {0} 字节截断为 {1} 字节</translation>
        </message>
        <message>
            <source>the protocol version must be 1 to 5 and within the advertised range</source>
            <translation>协议版本必须为 1 到 5，且在通告的范围内</translation>
        </message>
        <message>
            <source>the delegate version must be within the advertised range</source>
            <translation>delegate 协议版本必须在通告的范围内</translation>
        </message>
        <message>
            <source>the TCP timeout must be greater than 0</source>
            <translation>TCP 超时必须大于零</translation>
        </message>
        <message>
            <source>the probe timeout must be greater than 0</source>
            <translation>探测超时必须大于零</translation>
        </message>
        <message>
            <source>intervals must not be negative (0 disables an interval)</source>
            <translation>间隔不能为负（0 表示禁用）</translation>
        </message>
        <message>
            <source>the retransmit multiplier must be 1 to 100</source>
            <translation>重传倍数必须为 1 到 100</translation>
        </message>
        <message>
            <source>the suspicion multipliers must be 1 to 100</source>
            <translation>怀疑倍数必须为 1 到 100</translation>
        </message>
        <message>
            <source>the awareness multiplier must be 1 to 1000</source>
            <translation>健康感知倍数必须为 1 到 1000</translation>
        </message>
        <message>
            <source>the indirect check count and the gossip node count must not exceed {0}</source>
            <translation>间接探测数和 Gossip 节点数不能超过 {0}</translation>
        </message>
        <message>
            <source>the UDP buffer size must be 256 to 65507 bytes</source>
            <translation>UDP 缓冲区大小必须为 256 到 65507 字节</translation>
        </message>
        <message>
            <source>the node name must not be empty</source>
            <translation>节点名称不能为空</translation>
        </message>
        <message>
            <source>the node name must not exceed 255 bytes</source>
            <translation>节点名称不能超过 255 字节</translation>
        </message>
        <message>
            <source>the advertise address must be an IPv4 or IPv6 address</source>
            <translation>通告地址必须是 IPv4 或 IPv6 地址</translation>
        </message>
        <message>
            <source>the advertise address must not be a wildcard, multicast or broadcast address</source>
            <translation>通告地址不能是通配、组播或广播地址</translation>
        </message>
        <message>
            <source>the advertise port must not be 0</source>
            <translation>通告端口不能为 0</translation>
        </message>
        <message>
            <source>the advertise address {0} is not in the allowlist</source>
            <translation>通告地址 {0} 不在允许列表中</translation>
        </message>
        <message>
            <source>message type not valid over UDP</source>
            <translation>该消息类型不能通过 UDP 传输</translation>
        </message>
        <message>
            <source>packet dropped ({0}): {1}</source>
            <translation>数据包已丢弃（{0}）：{1}</translation>
        </message>
        <message>
            <source>ping ignored: the required source node name is missing</source>
            <translation>已忽略 ping：缺少必需的源节点名称</translation>
        </message>
        <message>
            <source>indirect ping dropped: invalid target address</source>
            <translation>已丢弃间接 ping：目标地址无效</translation>
        </message>
        <message>
            <source>alive message for &quot;{0}&quot; has an invalid address length ({1} bytes)</source>
            <translation>“{0}”的 alive 消息地址长度无效（{1} 字节）</translation>
        </message>
        <message>
            <source>alive message for &quot;{0}&quot; dropped: the sender is not in the allowlist</source>
            <translation>已丢弃“{0}”的 alive 消息：发送者不在允许列表中</translation>
        </message>
        <message>
            <source>alive message for &quot;{0}&quot; dropped: {1} is not in the allowlist</source>
            <translation>已丢弃“{0}”的 alive 消息：{1} 不在允许列表中</translation>
        </message>
        <message>
            <source>No response from {0}</source>
            <translation>{0} 无响应</translation>
        </message>
        <message>
            <source>indirect ping dropped: too many pending requests</source>
            <translation>已丢弃间接 ping：待处理的请求过多</translation>
        </message>
        <message>
            <source>Ack from {0}</source>
            <translation>收到 {0} 的应答</translation>
        </message>
        <message>
            <source>Cannot send a ping to {0}: {1}</source>
            <translation>无法向 {0} 发送 ping：{1}</translation>
        </message>
        <message>
            <source>key mismatch: {0} uses a gossip key that is not installed</source>
            <translation>密钥不匹配：{0} 使用的 Gossip 密钥未安装</translation>
        </message>
        <message>
            <source>{0} uses encryption, but no gossip key is configured</source>
            <translation>{0} 使用加密，但未配置 Gossip 密钥</translation>
        </message>
        <message>
            <source>{0} does not use encryption, but a gossip key is configured</source>
            <translation>{0} 未使用加密，但已配置 Gossip 密钥</translation>
        </message>
        <message>
            <source>{0} uses a different cluster label</source>
            <translation>{0} 使用了不同的集群标签（label）</translation>
        </message>
        <message>
            <source>{0} closed the connection without a response (possibly a label mismatch or not a memberlist port)</source>
            <translation>{0} 未响应即关闭了连接（可能是标签（label）不匹配，或不是 memberlist 端口）</translation>
        </message>
        <message>
            <source>{0} closed the connection before the message was complete</source>
            <translation>{0} 在消息传输完成前关闭了连接</translation>
        </message>
        <message>
            <source>invalid message from {0}: {1}</source>
            <translation>来自 {0} 的消息无效：{1}</translation>
        </message>
        <message>
            <source>cannot connect to {0}: {1}</source>
            <translation>无法连接到 {0}：{1}</translation>
        </message>
        <message>
            <source>connection to {0} failed: {1}</source>
            <translation>与 {0} 的连接中断：{1}</translation>
        </message>
        <message>
            <source>TCP connection closed: the node has not been started</source>
            <translation>TCP 连接已关闭：节点尚未启动</translation>
        </message>
        <message>
            <source>TCP connection closed: incomplete messages exceed the buffer limit</source>
            <translation>TCP 连接已关闭：未完成的消息超过缓冲区上限</translation>
        </message>
        <message>
            <source>push/pull rejected: {0} push/pull syncs are already in progress</source>
            <translation>已拒绝推拉同步：已有 {0} 个正在进行</translation>
        </message>
        <message>
            <source>Sent to {0} (TCP, {1} B, unacknowledged)</source>
            <translation>已发送至 {0}（TCP，{1} 字节，无送达确认）</translation>
        </message>
        <message>
            <source>unexpected message type on an inbound TCP connection</source>
            <translation>入站 TCP 连接上出现意外的消息类型</translation>
        </message>
        <message>
            <source>{0} returned an error: {1}</source>
            <translation>{0} 返回错误：{1}</translation>
        </message>
        <message>
            <source>unexpected response from {0}</source>
            <translation>{0} 返回了意外的响应</translation>
        </message>
        <message>
            <source>TCP connection closed: no complete message within {0}</source>
            <translation>TCP 连接已关闭：{0} 内未收到完整消息</translation>
        </message>
        <message>
            <source>Timeout after {2}: {0} did not close the connection and may not have read the message (TCP, {1} B)</source>
            <translation>{2} 后超时：{0} 未关闭连接，可能未读取消息（TCP，{1} B）</translation>
        </message>
        <message>
            <source>no response within {0}</source>
            <translation>{0} 内无响应</translation>
        </message>
        <message>
            <source>Cannot send to {0}: {1}</source>
            <translation>无法发送至 {0}：{1}</translation>
        </message>
        <message>
            <source>TCP connection closed: received an in-memory member list instead of encoded data</source>
            <translation>TCP 连接已关闭：收到的是内存中的成员表，而不是编码后的数据</translation>
        </message>
        <message>
            <source>push/pull rejected: {0}</source>
            <translation>已拒绝推拉同步：{0}</translation>
        </message>
        <message>
            <source>push/pull with {0} rejected: {1}</source>
            <translation>已拒绝与 {0} 的推拉同步：{1}</translation>
        </message>
        <message>
            <source>Cannot join: the local node has left and must be restarted first</source>
            <translation>无法加入：本地节点已离开，必须先重启</translation>
        </message>
        <message>
            <source>{0} seeds skipped (at most {1} per join)</source>
            <translation>已跳过 {0} 个种子节点（每次加入最多 {1} 个）</translation>
        </message>
        <message>
            <source>a node name is required (use NAME/HOST:PORT)</source>
            <translation>必须指定节点名称（请使用 NAME/HOST:PORT 格式）</translation>
        </message>
        <message>
            <source>the seed did not resolve to an address</source>
            <translation>种子未解析出地址</translation>
        </message>
        <message>
            <source>Cannot join: no seed specified</source>
            <translation>无法加入：未指定种子节点</translation>
        </message>
        <message>
            <source>Joined through {0} (member list has {1})</source>
            <translation>已通过 {0} 加入（成员表中有 {1}）</translation>
        </message>
        <message>
            <source>{0}. Failed seeds: {1}</source>
            <translation>{0}。失败的种子节点：{1}</translation>
        </message>
        <message>
            <source>node &quot;{0}&quot; has an invalid address length ({1} bytes)</source>
            <translation>节点“{0}”的地址长度无效（{1} 字节）</translation>
        </message>
        <message>
            <source>key size must be 16, 24 or 32 bytes</source>
            <translation>密钥长度必须为 16、24 或 32 字节</translation>
        </message>
        <message>
            <source>the cryptography library rejected the {0}-byte key</source>
            <translation>加密库拒绝了这个 {0} 字节的密钥</translation>
        </message>
        <message>
            <source>the encrypted block is empty</source>
            <translation>加密块为空</translation>
        </message>
        <message>
            <source>unsupported encryption version</source>
            <translation>不支持的加密版本</translation>
        </message>
        <message>
            <source>the encrypted block is too short</source>
            <translation>加密块过短</translation>
        </message>
        <message>
            <source>no installed key can decrypt the message</source>
            <translation>已安装的密钥均无法解密该消息</translation>
        </message>
        <message>
            <source>compound message has no part count</source>
            <translation>复合消息缺少分段计数</translation>
        </message>
        <message>
            <source>compound message has a truncated length table</source>
            <translation>复合消息的长度表被截断</translation>
        </message>
        <message>
            <source>received HTTP instead of memberlist traffic</source>
            <translation>收到的是 HTTP，而不是 memberlist 流量</translation>
        </message>
        <message>
            <source>received TLS instead of memberlist traffic</source>
            <translation>收到的是 TLS，而不是 memberlist 流量</translation>
        </message>
        <message>
            <source>received SSH instead of memberlist traffic</source>
            <translation>收到的是 SSH，而不是 memberlist 流量</translation>
        </message>
        <message>
            <source>a non-empty keyring requires a primary key</source>
            <translation>非空的密钥环必须有主密钥</translation>
        </message>
        <message>
            <source>the key is not in the keyring</source>
            <translation>该密钥不在密钥环中</translation>
        </message>
        <message>
            <source>the primary key cannot be removed</source>
            <translation>主密钥不能移除</translation>
        </message>
        <message>
            <source>missing cluster label</source>
            <translation>缺少集群标签（label）</translation>
        </message>
        <message>
            <source>unexpected label header (a proxy should have removed it)</source>
            <translation>意外的标签（label）头（本应由代理服务器移除）</translation>
        </message>
        <message>
            <source>the label is empty</source>
            <translation>标签（label）为空</translation>
        </message>
        <message>
            <source>cluster label mismatch</source>
            <translation>集群标签（label）不匹配</translation>
        </message>
        <message>
            <source>{0} body is not a msgpack map</source>
            <translation>{0} 的消息体不是 msgpack 映射</translation>
        </message>
        <message>
            <source>{0} has an invalid or truncated field name</source>
            <translation>{0} 中有无效或被截断的字段名</translation>
        </message>
        <message>
            <source>{0} has an invalid or truncated field value</source>
            <translation>{0} 中有无效或被截断的字段值</translation>
        </message>
        <message>
            <source>empty packet</source>
            <translation>数据包为空</translation>
        </message>
        <message>
            <source>truncated label header</source>
            <translation>标签（label）头被截断</translation>
        </message>
        <message>
            <source>checksum mismatch</source>
            <translation>校验和不匹配</translation>
        </message>
        <message>
            <source>missing message type byte</source>
            <translation>缺少消息类型字节</translation>
        </message>
        <message>
            <source>too many nested compound or compressed messages</source>
            <translation>复合消息或压缩消息的嵌套层数过多</translation>
        </message>
        <message>
            <source>unexpected message type {0} ({1}) in a UDP packet</source>
            <translation>UDP 数据包中出现意外的消息类型 {0}（{1}）</translation>
        </message>
        <message>
            <source>more than {0} messages in one packet</source>
            <translation>单个数据包中的消息超过 {0} 条</translation>
        </message>
        <message>
            <source>compound message truncated (missing parts: {0})</source>
            <translation>复合消息被截断（缺少 {0} 个分段）</translation>
        </message>
        <message>
            <source>unknown compression algorithm</source>
            <translation>未知的压缩算法</translation>
        </message>
        <message>
            <source>corrupt compressed data</source>
            <translation>压缩数据已损坏</translation>
        </message>
        <message>
            <source>decompressed packet exceeds the size limit</source>
            <translation>数据包解压后超过大小上限</translation>
        </message>
        <message>
            <source>TCP message exceeds the size limit</source>
            <translation>TCP 消息超过大小上限</translation>
        </message>
        <message>
            <source>connection closed before any data was received</source>
            <translation>连接在收到任何数据之前已关闭</translation>
        </message>
        <message>
            <source>connection closed before the message was complete</source>
            <translation>连接在消息传输完成前已关闭</translation>
        </message>
        <message>
            <source>message is shorter than its declared length</source>
            <translation>消息短于其声明的长度</translation>
        </message>
        <message>
            <source>message not encrypted (encryption required)</source>
            <translation>消息未加密（要求加密）</translation>
        </message>
        <message>
            <source>message encrypted, but no key is configured</source>
            <translation>消息已加密，但未配置密钥</translation>
        </message>
        <message>
            <source>encrypted block exceeds the size limit</source>
            <translation>加密块超过大小上限</translation>
        </message>
        <message>
            <source>unexpected message type {0} ({1}) on a TCP connection</source>
            <translation>TCP 连接上出现意外的消息类型 {0}（{1}）</translation>
        </message>
        <message>
            <source>malformed compressed message</source>
            <translation>压缩消息格式错误</translation>
        </message>
        <message>
            <source>decompressed message exceeds the size limit</source>
            <translation>消息解压后超过大小上限</translation>
        </message>
        <message>
            <source>decompressed message is empty</source>
            <translation>消息解压后为空</translation>
        </message>
        <message>
            <source>the message is malformed</source>
            <translation>消息格式有误</translation>
        </message>
        <message>
            <source>user message exceeds the size limit</source>
            <translation>用户消息超过大小上限</translation>
        </message>
        <message>
            <source>push/pull node count exceeds the limit</source>
            <translation>推拉同步的节点数超过上限</translation>
        </message>
        <message>
            <source>user state exceeds the size limit</source>
            <translation>用户状态超过大小上限</translation>
        </message>
        <message>
            <source>push/pull contains fewer nodes than its header declares</source>
            <translation>推拉同步的节点数少于其消息头声明的数量</translation>
        </message>
        <message>
            <source>user state is shorter than its declared length</source>
            <translation>用户状态短于其声明的长度</translation>
        </message>
        <message>
            <source>Cannot open log file {0}: {1}</source>
            <translation>无法打开日志文件 {0}：{1}</translation>
        </message>
        <message>
            <source>not a regular file</source>
            <translation>不是普通文件</translation>
        </message>
        <message>
            <source>Peers report the node at {0} as failed, and its tags identify it as a Swimscope node</source>
            <translation>对等节点报告位于 {0} 的节点已故障，其标签表明它是 Swimscope 节点</translation>
        </message>
        <message>
            <source>Cannot finish the command: the local node has stopped</source>
            <translation>无法完成命令：本地节点已停止</translation>
        </message>
        <message>
            <source>local probe</source>
            <translation>本地探测</translation>
        </message>
        <message>
            <source>local node</source>
            <translation>本地节点</translation>
        </message>
        <message>
            <source>join</source>
            <translation>加入</translation>
        </message>
        <message>
            <source>Alive at {0} (incarnation {1})</source>
            <translation>存活，地址 {0}（incarnation {1}）</translation>
        </message>
        <message>
            <source>Suspected by {0}; will be declared dead in at most {1} unless refuted</source>
            <translation>被 {0} 怀疑；若不反驳，最迟将在 {1}后判定失效</translation>
        </message>
        <message>
            <source>confirm</source>
            <translation>确认</translation>
        </message>
        <message>
            <source>Suspicion confirmed by {0} (confirmations: {1}); will be declared dead in at most {2} unless refuted</source>
            <translation>{0} 确认了怀疑（确认次数：{1}）；若不反驳，最迟将在 {2}后判定失效</translation>
        </message>
        <message>
            <source>refute</source>
            <translation>反驳</translation>
        </message>
        <message>
            <source>Refuted the suspicion with incarnation {0}</source>
            <translation>以 incarnation {0} 反驳了怀疑</translation>
        </message>
        <message>
            <source>Declared dead</source>
            <translation>判定失效</translation>
        </message>
        <message>
            <source>leave</source>
            <translation>离开</translation>
        </message>
        <message>
            <source>Left gracefully</source>
            <translation>已正常离开</translation>
        </message>
        <message>
            <source>update</source>
            <translation>更新</translation>
        </message>
        <message>
            <source>Metadata updated</source>
            <translation>元数据已更新</translation>
        </message>
        <message>
            <source>conflict</source>
            <translation>冲突</translation>
        </message>
        <message>
            <source>Name conflict: the node at {0} claims a name already used by the node at {1}</source>
            <translation>名称冲突：位于 {0} 的节点声明的名称已被位于 {1} 的节点使用</translation>
        </message>
        <message>
            <source>reap</source>
            <translation>清除</translation>
        </message>
        <message>
            <source>Reaped from the local node&apos;s member list</source>
            <translation>已从本地节点的成员表中清除</translation>
        </message>
        <message>
            <source>Cannot refute a report about the local node: the report has the maximum incarnation, so peers will ignore the local node&apos;s updates</source>
            <translation>无法反驳关于本地节点的报告：该报告的 incarnation 已达最大值，其他节点将忽略本地节点的更新</translation>
        </message>
        <message>
            <source>Cannot refute the suspicion from {0}: the local node&apos;s incarnation is already at its maximum</source>
            <translation>无法反驳来自 {0} 的怀疑：本地节点的 incarnation 已达到最大值</translation>
        </message>
        <message>
            <source>The local node refuted a report of its state (new incarnation: {0})</source>
            <translation>本地节点以 incarnation {0} 反驳了关于自身状态的报告</translation>
        </message>
        <message>
            <source>The local node refuted a suspicion raised by {0} (new incarnation: {1})</source>
            <translation>本地节点以 incarnation {1} 反驳了 {0} 的怀疑</translation>
        </message>
        <message>
            <source>Name conflict resolved</source>
            <translation>名称冲突已解决</translation>
        </message>
        <message>
            <source>Peers still list the local node&apos;s name with a different address ({0}). The join cannot complete until that entry is reaped.</source>
            <translation>其他节点仍将本地节点的名称记录在另一个地址（{0}）下。该条目被清除后才能完成加入。</translation>
        </message>
        <message>
            <source>probe</source>
            <translation>探测</translation>
        </message>
        <message>
            <source>Probe failed: no ack received</source>
            <translation>探测失败：未收到应答</translation>
        </message>
        <message>
            <source>Probe failed: no ack received; {0} of {1} indirect probes returned a nack in time</source>
            <translation>探测失败：未收到应答；{1} 次间接探测中有 {0} 次及时返回否定应答</translation>
        </message>
        <message>
            <source>Responded only to the TCP fallback ping; UDP may be blocked</source>
            <translation>仅响应了 TCP 后备 ping；UDP 可能被阻断</translation>
        </message>
        <message>
            <source>health</source>
            <translation>健康</translation>
        </message>
        <message>
            <source>Local health score is 0 (healthy)</source>
            <translation>本地健康系数为 0（健康）</translation>
        </message>
        <message>
            <source>Local health score is {0} after a failed probe or a refutation; probing is less frequent</source>
            <translation>探测失败或反驳后，本地健康系数为 {0}；探测已放缓</translation>
        </message>
        <message>
            <source>Join push/pull with {0} completed ({1} received)</source>
            <translation>已与 {0} 完成加入时的推拉同步（收到 {1}）</translation>
        </message>
        <message>
            <source>Push/pull with {0} completed ({1} received)</source>
            <translation>已与 {0} 完成推拉同步（收到 {1}）</translation>
        </message>
        <message>
            <source>command</source>
            <translation>命令</translation>
        </message>
        <message>
            <source>user</source>
            <translation>用户</translation>
        </message>
        <message>
            <source>message</source>
            <translation>消息</translation>
        </message>
        <message>
            <source>gossip</source>
            <translation>Gossip</translation>
        </message>
        <message>
            <source>query</source>
            <translation>查询</translation>
        </message>
        <message>
            <source>status</source>
            <translation>状态</translation>
        </message>
        <message>
            <source>Serf status: {0}</source>
            <translation>Serf 状态：{0}</translation>
        </message>
        <message>
            <source>poll failed</source>
            <translation>轮询失败</translation>
        </message>
        <message>
            <source>Suspected by {0} (incarnation {1})</source>
            <translation>被 {0} 怀疑（incarnation {1}）</translation>
        </message>
        <message>
            <source>Left gracefully (incarnation {0})</source>
            <translation>已正常离开（incarnation {0}）</translation>
        </message>
        <message>
            <source>Declared dead by {0} (incarnation {1})</source>
            <translation>被 {0} 判定失效（incarnation {1}）</translation>
        </message>
        <message>
            <source>{0}; cannot be refuted</source>
            <translation>{0}；无法反驳</translation>
        </message>
        <message>
            <source>recovered</source>
            <translation>恢复</translation>
        </message>
        <message>
            <source>disputed</source>
            <translation>有争议</translation>
        </message>
        <message>
            <source>replaced</source>
            <translation>被替换</translation>
        </message>
        <message>
            <source>moved</source>
            <translation>地址变更</translation>
        </message>
        <message>
            <source>restart</source>
            <translation>重启</translation>
        </message>
        <message>
            <source>finding</source>
            <translation>诊断</translation>
        </message>
        <message>
            <source>resolved</source>
            <translation>已解决</translation>
        </message>
        <message>
            <source>offline</source>
            <translation>连接中断</translation>
        </message>
        <message>
            <source>reconnected</source>
            <translation>连接恢复</translation>
        </message>
        <message>
            <source>diagnosis</source>
            <translation>诊断</translation>
        </message>
        <message>
            <source>notice</source>
            <translation>通知</translation>
        </message>
        <message numerus="yes">
            <source>{0} bytes</source>
            <translation>
                <numerusform>{0} 字节</numerusform>
            </translation>
        </message>
        <message>
            <source>Member views: none is current</source>
            <translation>成员视图：均已过时</translation>
        </message>
        <message>
            <source>Member views: {0} of {1}, up to {2} old</source>
            <translation>成员视图：已获取 {1}中的 {0} 个，最旧的为 {2}前</translation>
        </message>
        <message>
            <source>{0}; polling again to confirm an observation</source>
            <translation>{0}；正在重新轮询以确认观察结果</translation>
        </message>
        <message>
            <source>Links not tested: indirect probes need UDP, which the cluster does not use</source>
            <translation>未测试链路：间接探测需要 UDP，而该集群不使用 UDP</translation>
        </message>
        <message>
            <source>UDP not tested: TCP only</source>
            <translation>未测试 UDP：仅 TCP</translation>
        </message>
        <message>
            <source>Links not tested: TCP only</source>
            <translation>未测试链路：仅 TCP</translation>
        </message>
        <message>
            <source>UDP: {0} of {1} acked pings</source>
            <translation>UDP：{1}中有 {0} 个应答了 ping</translation>
        </message>
        <message>
            <source>UDP: {0} of {1} acked pings late, after about {2}</source>
            <translation>UDP：{1}中有 {0} 个延迟应答了 ping，用时约 {2}</translation>
        </message>
        <message>
            <source>Links: {0} of {1} tested with indirect probes</source>
            <translation>链路：已通过间接探测测试 {0} 条，共 {1} 条</translation>
        </message>
        <message>
            <source>protocol</source>
            <translation>协议</translation>
        </message>
        <message>
            <source>encryption</source>
            <translation>加密</translation>
        </message>
        <message>
            <source>label</source>
            <translation>标签（label）</translation>
        </message>
        <message>
            <source>protocol versions</source>
            <translation>协议版本</translation>
        </message>
        <message>
            <source>RTT</source>
            <translation>往返时延</translation>
        </message>
        <message>
            <source>large packets to the node</source>
            <translation>发往该节点的大数据包</translation>
        </message>
        <message>
            <source>advertised address</source>
            <translation>通告地址</translation>
        </message>
        <message>
            <source>push/pull over the dskit transport without a label</source>
            <translation>通过 dskit 传输的不带标签（label）的推拉同步</translation>
        </message>
        <message>
            <source>label sent in two parts over the dskit transport</source>
            <translation>通过 dskit 传输分两段发送标签（label）</translation>
        </message>
        <message>
            <source>Padded UDP pings: 1,500 bytes are acked</source>
            <translation>带填充的 UDP ping：1,500 字节可获得应答</translation>
        </message>
        <message>
            <source>Padded UDP pings: lost above {0} bytes (IP packet size)</source>
            <translation>带填充的 UDP ping：超过 {0} 字节（IP 包大小）即丢失</translation>
        </message>
        <message>
            <source>Padded UDP pings: inconclusive</source>
            <translation>带填充的 UDP ping：无法得出结论</translation>
        </message>
        <message>
            <source>UDP ping series: {0} of {1} lost, RTT {2}, stalls: {3}</source>
            <translation>连续 UDP ping：{1} 个中丢失 {0} 个，RTT 为 {2}，停顿 {3} 次</translation>
        </message>
        <message>
            <source>Check the address, and which process or proxy listens on port {0} there (ss -ltnp). In a service mesh, declare the port as TCP (appProtocol: tcp) or exclude it from the proxy.</source>
            <translation>请检查地址，以及该主机上哪个进程或代理在监听端口 {0}（ss -ltnp）。在服务网格中，请将该端口声明为 TCP（appProtocol: tcp）或使其绕过代理。</translation>
        </message>
        <message>
            <source>Indirect probes between {0} and {1} fail</source>
            <translation>{0} 与 {1} 之间的间接探测失败</translation>
        </message>
        <message>
            <source>Indirect probes between {0} and its peers fail</source>
            <translation>{0} 与其他节点之间的间接探测失败</translation>
        </message>
        <message>
            <source>Indirect probes between {0} and its peers fail intermittently</source>
            <translation>{0} 与其他节点之间的间接探测间歇性失败</translation>
        </message>
        <message>
            <source>Indirect probes between {0} and several peers fail</source>
            <translation>{0} 与多个节点之间的间接探测失败</translation>
        </message>
        <message>
            <source>{0} responds at {1}, the address of {2}</source>
            <translation>{0} 在 {1} 响应，而该地址属于 {2}</translation>
        </message>
        <message>
            <source>The port of {0} closed and reopened {1} times</source>
            <translation>{0} 的端口关闭并重新打开了 {1} 次</translation>
        </message>
        <message>
            <source>{0} exited, and a new name appeared at {1}</source>
            <translation>{0} 已退出，{1} 上出现了新的节点名称</translation>
        </message>
        <message>
            <source>Acks from {0} arrive late</source>
            <translation>来自 {0} 的应答延迟到达</translation>
        </message>
        <message>
            <source>Failed or left, role unknown</source>
            <translation>故障或已离开的节点（角色未知）</translation>
        </message>
        <message>
            <source>Plain memberlist</source>
            <translation>普通 memberlist</translation>
        </message>
        <message>
            <source>{0} {1} pool</source>
            <translation>{0} {1} 池</translation>
        </message>
        <message numerus="yes">
            <source>{0}, regions {1}</source>
            <translation>
                <numerusform>{0}，区域 {1}</numerusform>
            </translation>
        </message>
        <message numerus="yes">
            <source>{0}, datacenters {1}</source>
            <translation>
                <numerusform>{0}，数据中心 {1}</numerusform>
            </translation>
        </message>
        <message numerus="yes">
            <source>{0}, last announced leader {1}, {2} elections</source>
            <translation>
                <numerusform>{0}，最近通告的 leader 为 {1}，已选举 {2} 次</numerusform>
            </translation>
        </message>
        <message numerus="yes">
            <source>{0} member views</source>
            <translation>
                <numerusform>{0} 个成员视图</numerusform>
            </translation>
        </message>
        <message>
            <source>Bootstrap mismatch: several servers in {0} bootstrap alone</source>
            <translation>引导配置不一致：{0} 中有多台服务器各自独立引导</translation>
        </message>
        <message>
            <source>In bootstrap mode</source>
            <translation>处于 bootstrap 模式</translation>
        </message>
        <message>
            <source>Each of these servers can lead a separate Raft cluster</source>
            <translation>这些服务器可能各自成为一个独立 Raft 集群的 leader</translation>
        </message>
        <message>
            <source>{0}: bootstrap_expect is {1}</source>
            <translation>{0}：bootstrap_expect 为 {1}</translation>
        </message>
        <message>
            <source>No leader has been announced</source>
            <translation>尚未通告任何 leader</translation>
        </message>
        <message>
            <source>Bootstrap mismatch: bootstrap_expect differs in {0}</source>
            <translation>引导配置不一致：{0} 中的 bootstrap_expect 取值不同</translation>
        </message>
        <message>
            <source>Clock skew: {0} is ahead of its peers</source>
            <translation>时钟偏差：{0} 的时钟比其他节点快</translation>
        </message>
        <message>
            <source>Clock skew: {0} is behind its peers</source>
            <translation>时钟偏差：{0} 的时钟比其他节点慢</translation>
        </message>
        <message>
            <source>The heartbeats in {0} advance, but differ by about {1} from those of the other instances</source>
            <translation>{0} 中的心跳仍在更新，但与其他实例的心跳相差约 {1}</translation>
        </message>
        <message>
            <source>Check time synchronization (NTP) on the host of {0}. An offset beyond the heartbeat timeout makes running instances appear unhealthy.</source>
            <translation>请检查 {0} 所在主机的时间同步（NTP）。偏差超过心跳超时时间后，正在运行的实例会被视为不健康。</translation>
        </message>
        <message>
            <source>Region mismatch: {0} is in {1}, not {2}</source>
            <translation>区域不一致：{0} 位于 {1}，而非 {2}</translation>
        </message>
        <message>
            <source>Set the region of {0} to {1}.</source>
            <translation>请将 {0} 的区域设为 {1}。</translation>
        </message>
        <message>
            <source>Datacenter mismatch: {0} is in {1}, not {2}</source>
            <translation>数据中心不一致：{0} 位于 {1}，而非 {2}</translation>
        </message>
        <message>
            <source>Set the datacenter of {0} to {1}. If {2} is intended, join the agent to the servers of that datacenter.</source>
            <translation>请将 {0} 的数据中心设为 {1}。如果确实应为 {2}，请让该 agent 加入该数据中心的服务器。</translation>
        </message>
        <message>
            <source>No server has bootstrap_expect set</source>
            <translation>所有服务器均未设置 bootstrap_expect</translation>
        </message>
        <message>
            <source>Check that all expected servers have joined, have the same bootstrap_expect and can reach each other&apos;s RPC port.</source>
            <translation>请检查所有预期的服务器是否均已加入、bootstrap_expect 是否相同，以及能否访问彼此的 RPC 端口。</translation>
        </message>
        <message>
            <source>No quorum in {0}: no group has a majority of the servers</source>
            <translation>{0} 未达到法定人数：没有任何一组拥有过半数的服务器</translation>
        </message>
        <message>
            <source>Shared ring address: {0} ({1})</source>
            <translation>哈希环地址重复：{0}（{1}）</translation>
        </message>
        <message>
            <source>Last heartbeat: {0}</source>
            <translation>最近一次心跳：{0}</translation>
        </message>
        <message>
            <source>Check the log of {0} for a startup or shutdown that does not finish.</source>
            <translation>请检查 {0} 的日志，确认启动或关闭过程是否一直未完成。</translation>
        </message>
        <message>
            <source>Fewer {0} servers than expected in {1}</source>
            <translation>{1} 中的 {0} 服务器少于预期</translation>
        </message>
        <message>
            <source>Key mismatch: different primary key on {0}</source>
            <translation>密钥不一致：{0} 使用不同的主密钥</translation>
        </message>
        <message>
            <source>The node at {0} is running, but it encrypts with a key that is not configured. The configured keys work for other nodes.</source>
            <translation>{0} 上的节点正在运行，但其加密所用的密钥未在 Swimscope 中配置。已配置的密钥可用于其他节点。</translation>
        </message>
        <message>
            <source>Key mismatch: unknown gossip key on {0}</source>
            <translation>密钥不一致：{0} 使用未知的 Gossip 密钥</translation>
        </message>
        <message>
            <source>Remove the label from the connection settings if the cluster uses none. Otherwise set the cluster&apos;s label on this node.</source>
            <translation>如果集群不使用标签（label），请从连接设置中删除标签；否则请在该节点上设置集群的标签。</translation>
        </message>
        <message>
            <source>Label mismatch: cannot poll {0}</source>
            <translation>标签（label）不一致：无法轮询 {0}</translation>
        </message>
        <message>
            <source>No gossip key configured: cannot poll {0}</source>
            <translation>未配置 Gossip 密钥：无法轮询 {0}</translation>
        </message>
        <message>
            <source>Cluster not encrypted although a gossip key is configured</source>
            <translation>已配置 Gossip 密钥，但集群未加密</translation>
        </message>
        <message>
            <source>Check that this is the intended cluster. Enable encryption on its nodes, or connect without a gossip key.</source>
            <translation>请检查所连接的是否为目标集群。请在其节点上启用加密，或不带 Gossip 密钥连接。</translation>
        </message>
        <message>
            <source>Encryption partly enabled: only on {0}</source>
            <translation>加密仅部分启用：只有 {0} 已启用</translation>
        </message>
        <message>
            <source>Encryption partly enabled: plaintext from {0}</source>
            <translation>加密仅部分启用：{0} 发送明文</translation>
        </message>
        <message>
            <source>Install the gossip key on all nodes, then enable outgoing and finally incoming verification.</source>
            <translation>请先在所有节点上安装 Gossip 密钥，再启用出站校验，最后启用入站校验。</translation>
        </message>
        <message>
            <source>Finish enabling encryption on the cluster. Observe mode can poll the node meanwhile.</source>
            <translation>请在集群上完成加密的启用。在此期间，可使用观察模式轮询该节点。</translation>
        </message>
        <message>
            <source>Different protocol version on {0}</source>
            <translation>{0} 使用不同的协议版本</translation>
        </message>
        <message>
            <source>Push/pull rejected: incompatible protocol versions</source>
            <translation>推拉同步被拒绝：协议版本不兼容</translation>
        </message>
        <message>
            <source>Wrong gossip key: cannot poll {0}</source>
            <translation>Gossip 密钥错误：无法轮询 {0}</translation>
        </message>
        <message>
            <source>HTTP server at the gossip address of {0}</source>
            <translation>{0} 的 Gossip 地址上运行的是 HTTP 服务器</translation>
        </message>
        <message>
            <source>Unknown protocol at the gossip address of {0}</source>
            <translation>{0} 的 Gossip 地址上使用的是未知协议</translation>
        </message>
        <message>
            <source>{0} Swimscope cannot observe nodes that use TLS for gossip, and neither can peers without TLS.</source>
            <translation>{0}Swimscope 无法观察通过 TLS 传输 Gossip 的节点，未启用 TLS 的节点也无法与其通信。</translation>
        </message>
        <message>
            <source>TLS server at the gossip address of {0}</source>
            <translation>{0} 的 Gossip 地址上运行的是 TLS 服务器</translation>
        </message>
        <message>
            <source>Mixed IP versions: peers cannot reach {0} over IPv{1}</source>
            <translation>IP 版本混用：其他节点无法通过 IPv{1} 访问 {0}</translation>
        </message>
        <message>
            <source>Set advertise addresses of one IP version on all nodes, or check that every host has IPv{0} connectivity.</source>
            <translation>请为所有节点设置同一 IP 版本的通告地址，或确认每台主机都具备 IPv{0} 连通性。</translation>
        </message>
        <message>
            <source>No IPv{0} route from this host to {1}</source>
            <translation>本机没有到 {1} 的 IPv{0} 路由</translation>
        </message>
        <message>
            <source>{0} advertises {1}</source>
            <translation>{0} 通告的地址是 {1}</translation>
        </message>
        <message>
            <source>Host-local advertise address: {0} ({1})</source>
            <translation>通告地址仅在主机内有效：{0}（{1}）</translation>
        </message>
        <message>
            <source>Many hosts have this address, for example on a container bridge, so traffic to it does not leave the sender&apos;s host</source>
            <translation>许多主机都有此地址（例如在容器网桥上），因此发往该地址的流量不会离开发送方主机</translation>
        </message>
        <message>
            <source>Unreachable advertise address: {0} ({1})</source>
            <translation>通告地址不可达：{0}（{1}）</translation>
        </message>
        <message>
            <source>The node at {0} advertises {1}, but does not respond there.</source>
            <translation>{0} 上的节点通告的地址是 {1}，但在该地址上没有响应。</translation>
        </message>
        <message>
            <source>Check the node&apos;s advertise address. Peers send all traffic to that address, so they must be able to reach it.</source>
            <translation>请检查该节点的通告地址。其他节点会将所有流量发往该地址，因此该地址必须对它们可达。</translation>
        </message>
        <message>
            <source>A comparison of the advertise address with the addresses of the node&apos;s host</source>
            <translation>对比通告地址与节点所在主机的地址</translation>
        </message>
        <message>
            <source>Consecutive pings came from {0}, but the node advertises {1}</source>
            <translation>连续多个 ping 来自 {0}，但该节点通告的地址是 {1}</translation>
        </message>
        <message>
            <source>Check the advertise address of {0} and any NAT in front of the node. Peers send their responses to the advertised address.</source>
            <translation>请检查 {0} 的通告地址及该节点前方的 NAT。其他节点会将响应发往通告的地址。</translation>
        </message>
        <message>
            <source>The node at {0} advertises {1}, but this host cannot reach the cluster&apos;s advertised addresses.</source>
            <translation>{0} 上的节点通告的地址是 {1}，但本机无法访问集群的通告地址。</translation>
        </message>
        <message>
            <source>Duplicate address: {0} is used by {1}</source>
            <translation>地址重复：{0} 被 {1} 共用</translation>
        </message>
        <message>
            <source>These nodes are running at the same time and advertise the same address</source>
            <translation>这些节点同时运行，且通告了相同的地址</translation>
        </message>
        <message>
            <source>The names that respond at the address in further polls</source>
            <translation>后续轮询中在该地址响应的节点名称</translation>
        </message>
        <message>
            <source>Duplicate node name: {0} at {1} and {2}</source>
            <translation>节点名称重复：{0} 同时位于 {1} 和 {2}</translation>
        </message>
        <message>
            <source>{0}: gossip from {1}</source>
            <translation>{0}：来自 {1} 的 Gossip</translation>
        </message>
        <message>
            <source>Peers still list a dead node with this name at another address</source>
            <translation>其他节点仍列有一个位于另一地址的同名失效节点</translation>
        </message>
        <message>
            <source>Load balancer: {0}</source>
            <translation>负载均衡器：{0}</translation>
        </message>
        <message>
            <source>Nodes that respond at this address but advertise another: {0}</source>
            <translation>在此地址响应但通告其他地址的节点：{0}</translation>
        </message>
        <message>
            <source>Use this address only as a seed. Connect to each node at its own address to be sure which node responds.</source>
            <translation>请仅将此地址用作种子。请通过各节点自身的地址连接，以确定响应的是哪个节点。</translation>
        </message>
        <message>
            <source>Two clusters merged</source>
            <translation>两个集群已合并</translation>
        </message>
        <message>
            <source>Possible cluster merge at a reused address</source>
            <translation>地址被重复使用，集群可能已合并</translation>
        </message>
        <message>
            <source>The logs of the node</source>
            <translation>该节点的日志</translation>
        </message>
        <message>
            <source>Node down: {0} ({1})</source>
            <translation>节点宕机：{0}（{1}）</translation>
        </message>
        <message>
            <source>A connection to the node, and the reports of its peers</source>
            <translation>连接该节点的结果，以及其他节点的报告</translation>
        </message>
        <message>
            <source>The node acks small and large UDP pings but sends no data on TCP connections</source>
            <translation>该节点对大小 UDP ping 均有应答，但在 TCP 连接上不发送任何数据</translation>
        </message>
        <message>
            <source>incarnation {0}</source>
            <translation>Incarnation {0}</translation>
        </message>
        <message>
            <source>timer: {0}</source>
            <translation>计时器：{0}</translation>
        </message>
        <message>
            <source>sent {0} of {1} times</source>
            <translation>已发送 {0} 次，共 {1} 次</translation>
        </message>
        <message>
            <source>{0} (version {1})</source>
            <translation>{0}（版本 {1}）</translation>
        </message>
        <message>
            <source>transmissions left: {0}</source>
            <translation>剩余发送次数：{0}</translation>
        </message>
        <message>
            <source>queue empty</source>
            <translation>队列已空</translation>
        </message>
        <message>
            <source>no data</source>
            <translation>无数据</translation>
        </message>
        <message>
            <source>{0}: not listed</source>
            <translation>{0}：未列出</translation>
        </message>
        <message>
            <source>health score {0}</source>
            <translation>本地健康系数 {0}</translation>
        </message>
        <message>
            <source>key {0} (primary)</source>
            <translation>密钥 {0}（主密钥）</translation>
        </message>
        <message>
            <source>key {0}</source>
            <translation>密钥 {0}</translation>
        </message>
        <message>
            <source>received: {0}</source>
            <translation>已收到：{0}</translation>
        </message>
        <message>
            <source>packet loss {0}</source>
            <translation>丢包率 {0}</translation>
        </message>
        <message>
            <source>latency {0}</source>
            <translation>延迟 {0}</translation>
        </message>
        <message>
            <source>ping</source>
            <translation>ping</translation>
        </message>
        <message>
            <source>ping-req for {0}</source>
            <translation>ping-req（目标 {0}）</translation>
        </message>
        <message>
            <source>ack</source>
            <translation>应答 ack</translation>
        </message>
        <message>
            <source>ack from {0}</source>
            <translation>来自 {0} 的应答</translation>
        </message>
        <message>
            <source>nack</source>
            <translation>否定应答 nack</translation>
        </message>
        <message>
            <source>message (UDP)</source>
            <translation>消息（UDP）</translation>
        </message>
        <message>
            <source>connect</source>
            <translation>连接</translation>
        </message>
        <message>
            <source>{0} (TCP)</source>
            <translation>{0}（TCP）</translation>
        </message>
        <message>
            <source>retransmitted</source>
            <translation>重传</translation>
        </message>
        <message>
            <source>member list</source>
            <translation>成员表</translation>
        </message>
        <message>
            <source>unknown to {0}</source>
            <translation>{0} 没有此密钥</translation>
        </message>
        <message>
            <source>crashed</source>
            <translation>已崩溃</translation>
        </message>
        <message>
            <source>stopped</source>
            <translation>已停止</translation>
        </message>
        <message>
            <source>slow</source>
            <translation>缓慢</translation>
        </message>
        <message>
            <source>named {0}</source>
            <translation>名称为 {0}</translation>
        </message>
        <message>
            <source>{0} probes {1}: waiting for the ack</source>
            <translation>{0} 探测 {1}：等待应答</translation>
        </message>
        <message>
            <source>{0} probes {1}: ack received after the timeout</source>
            <translation>{0} 探测 {1}：超时后收到应答</translation>
        </message>
        <message>
            <source>{0} probes {1}: ack received</source>
            <translation>{0} 探测 {1}：已收到应答</translation>
        </message>
        <message>
            <source>{0} probes {1}: no ack in time</source>
            <translation>{0} 探测 {1}：未及时收到应答</translation>
        </message>
        <message>
            <source>{0} probes {1}: timeout, ping-req sent</source>
            <translation>{0} 探测 {1}：超时，已发送 ping-req</translation>
        </message>
        <message>
            <source>{0} probes {1}: timeout</source>
            <translation>{0} 探测 {1}：超时</translation>
        </message>
        <message>
            <source>Time: {0}</source>
            <translation>时间：{0}</translation>
        </message>
        <message>
            <source>Heartbeats per second: {0}</source>
            <translation>每秒心跳数：{0}</translation>
        </message>
        <message>
            <source>Probes per second: {0}</source>
            <translation>每秒探测数：{0}</translation>
        </message>
        <message>
            <source>Arrows: failed probes</source>
            <translation>箭头：失败的探测</translation>
        </message>
        <message>
            <source>Arrows: deliveries</source>
            <translation>箭头：更新的传递</translation>
        </message>
        <message>
            <source>Packet loss: {0}</source>
            <translation>丢包率：{0}</translation>
        </message>
        <message>
            <source>From {0} to {1}</source>
            <translation>从 {0} 到 {1}</translation>
        </message>
        <message>
            <source>{0}: lost</source>
            <translation>{0}：已丢失</translation>
        </message>
        <message>
            <source>confirmations: {0}</source>
            <translation>确认数：{0}</translation>
        </message>
        <message>
            <source>unread packets: {0}</source>
            <translation>未读数据包：{0}</translation>
        </message>
        <message>
            <source>Broadcast “{0}”</source>
            <translation>广播“{0}”</translation>
        </message>
        <message>
            <source>on {0} of {1} nodes</source>
            <translation>已到达 {0}/{1} 个节点</translation>
        </message>
        <message numerus="yes">
            <source>{0} in {1} of {2} lists</source>
            <translation>
                <numerusform>{2} 份成员表中 {1} 份为{0}</numerusform>
            </translation>
        </message>
        <message>
            <source>Update “{0}: {1}”</source>
            <translation>更新“{0}：{1}”</translation>
        </message>
        <message>
            <source>period: {0}</source>
            <translation>周期：{0}</translation>
        </message>
        <message>
            <source>timeout: {0}</source>
            <translation>超时：{0}</translation>
        </message>
        <message>
            <source>Ping series and padded pings to the node</source>
            <translation>向该节点发送连续 ping 和带填充的 ping</translation>
        </message>
        <message>
            <source>The node acks TCP pings but neither returns its member list nor acks UDP pings</source>
            <translation>该节点应答 TCP ping，但既不返回成员表，也不应答 UDP ping</translation>
        </message>
        <message>
            <source>Thread dump of the process</source>
            <translation>该进程的线程转储</translation>
        </message>
        <message>
            <source>Node hung: {0} (accepts TCP connections, no response)</source>
            <translation>节点挂起：{0}（接受 TCP 连接，但不响应）</translation>
        </message>
        <message>
            <source>Ping series to the node, and its state on its peers</source>
            <translation>向该节点发送连续 ping，并查看其他节点记录的该节点状态</translation>
        </message>
        <message>
            <source>Restart {0} to rejoin the cluster, or stop its process.</source>
            <translation>请重启 {0} 使其重新加入集群，或停止其进程。</translation>
        </message>
        <message>
            <source>Stale incarnation: {0} is running but is marked dead</source>
            <translation>incarnation 过期：{0} 正在运行，却被标记为失效</translation>
        </message>
        <message>
            <source>The agents retry failed nodes and merge by themselves once the network works.</source>
            <translation>agent 会重试连接故障节点，网络恢复后将自动合并。</translation>
        </message>
        <message>
            <source>Node isolated: {0} (running, but cut off from its peers)</source>
            <translation>节点被隔离：{0}（正在运行，但与其他节点断开）</translation>
        </message>
        <message>
            <source>{0} responds to Swimscope, but its peers suspect it</source>
            <translation>{0} 能响应 Swimscope，但被其他节点怀疑</translation>
        </message>
        <message>
            <source>The node at {0} lists no other node as alive.</source>
            <translation>{0} 上的节点未将任何其他节点列为存活。</translation>
        </message>
        <message>
            <source>Check whether its peers are running and whether the node can reach them.</source>
            <translation>请检查其他节点是否正在运行，以及该节点能否访问它们。</translation>
        </message>
        <message>
            <source>The node at {0} lists only itself.</source>
            <translation>{0} 上的节点只列出了自身。</translation>
        </message>
        <message>
            <source>Check the node&apos;s join addresses and its log, unless it is meant to run alone.</source>
            <translation>如果该节点并非有意单独运行，请检查其加入地址和日志。</translation>
        </message>
        <message>
            <source>Indirect probes to and from the node</source>
            <translation>该节点的双向间接探测</translation>
        </message>
        <message>
            <source>The links were not tested, because indirect probes need UDP</source>
            <translation>间接探测需要 UDP，因此未测试这些链路</translation>
        </message>
        <message>
            <source>Links down: {0} cannot reach some of its peers</source>
            <translation>链路中断：{0} 无法访问部分节点</translation>
        </message>
        <message>
            <source>Unreachable peers: {0}</source>
            <translation>不可达的节点：{0}</translation>
        </message>
        <message>
            <source>Check firewalls and routing between {0} and {1}, starting with UDP. Other nodes relay their gossip and probes.</source>
            <translation>请检查 {0} 与 {1} 之间的防火墙和路由，先从 UDP 查起。其他节点会转发它们的 Gossip 和探测。</translation>
        </message>
        <message>
            <source>Check firewalls and routing from {0} to {1}.</source>
            <translation>请检查从 {0} 到 {1} 的防火墙和路由。</translation>
        </message>
        <message>
            <source>One-way tests of the link</source>
            <translation>该链路的单向测试</translation>
        </message>
        <message>
            <source>Packet loss between this host and the cluster</source>
            <translation>本机与集群之间存在丢包</translation>
        </message>
        <message>
            <source>{0} of {1} pings from this host to several nodes were lost</source>
            <translation>本机发往多个节点的 {1} 个 ping 中丢失了 {0} 个</translation>
        </message>
        <message>
            <source>{0} of {1} pings between nodes were lost</source>
            <translation>节点之间的 {1} 个 ping 中丢失了 {0} 个</translation>
        </message>
        <message>
            <source>Check this host&apos;s network, VPN and rate limits, or run Swimscope on a cluster host. The loss does not affect the traffic between the nodes.</source>
            <translation>请检查本机的网络、VPN 和速率限制，或在集群内的主机上运行 Swimscope。此丢包不影响节点之间的流量。</translation>
        </message>
        <message>
            <source>Ping series to several nodes, compared with the loss between nodes</source>
            <translation>向多个节点发送连续 ping，并与节点之间的丢包情况对比</translation>
        </message>
        <message>
            <source>MTU black hole: large packets to {0} are dropped</source>
            <translation>MTU 黑洞：发往 {0} 的大数据包被丢弃</translation>
        </message>
        <message>
            <source>Pings of up to {0} bytes (IP packet size) are acked, and larger pings are lost</source>
            <translation>不超过 {0} 字节（IP 包大小）的 ping 有应答，更大的 ping 则会丢失</translation>
        </message>
        <message>
            <source>Pings of 1,500 bytes reach other nodes</source>
            <translation>1,500 字节的 ping 可以到达其他节点</translation>
        </message>
        <message>
            <source>Check the MTU of the interfaces and tunnels on the path to {0}, and allow ICMP for path MTU discovery. Small probes still pass, so peers may list the node as alive.</source>
            <translation>请检查通往 {0} 的路径上各接口和隧道的 MTU，并放行路径 MTU 发现所需的 ICMP。较小的探测包仍能通过，因此其他节点可能将该节点列为存活。</translation>
        </message>
        <message>
            <source>MTU black hole between this host and the cluster</source>
            <translation>本机与集群之间存在 MTU 黑洞</translation>
        </message>
        <message>
            <source>Check the MTU of this host&apos;s interface and VPN, and allow ICMP for path MTU discovery. Packet sizes between the nodes were not tested.</source>
            <translation>请检查本机网络接口和 VPN 的 MTU，并放行路径 MTU 发现所需的 ICMP。未测试节点之间可通过的数据包大小。</translation>
        </message>
        <message>
            <source>Pings to {0} are lost above {1} bytes (IP packet size)</source>
            <translation>发往 {0} 的 ping 超过 {1} 字节（IP 包大小）即丢失</translation>
        </message>
        <message>
            <source>Packets above {1} bytes from this host to {0} are dropped.</source>
            <translation>本机发往 {0} 的数据包超过 {1} 字节即被丢弃。</translation>
        </message>
        <message>
            <source>Check the MTU of the interfaces, VPNs and tunnels at both ends, and allow ICMP for path MTU discovery.</source>
            <translation>请检查两端的接口、VPN 和隧道的 MTU，并放行路径 MTU 发现所需的 ICMP。</translation>
        </message>
        <message>
            <source>Large pings in both directions</source>
            <translation>双向发送大包 ping</translation>
        </message>
        <message>
            <source>Packet loss throughout the cluster network</source>
            <translation>整个集群网络存在丢包</translation>
        </message>
        <message>
            <source>Check the switches, overlay network and rate limits that all nodes share. No single node is at fault.</source>
            <translation>请检查所有节点共用的交换机、Overlay 网络和速率限制。问题不在任何单个节点。</translation>
        </message>
        <message>
            <source>{0} of {1} pings from this host were lost, compared with {2} of {3} to other nodes</source>
            <translation>本机发出的 {1} 个 ping 中丢失了 {0} 个，而发往其他节点的 {3} 个中丢失了 {2} 个</translation>
        </message>
        <message>
            <source>Check the network interface, link, load and rate limits of {0}. Packet loss causes peers to suspect the node intermittently.</source>
            <translation>请检查 {0} 的网卡、链路、负载和速率限制。丢包会导致其他节点间歇性地怀疑该节点。</translation>
        </message>
        <message>
            <source>{0} of {1} pings from the node to its peers were lost</source>
            <translation>该节点发往其他节点的 {1} 个 ping 中丢失了 {0} 个</translation>
        </message>
        <message>
            <source>UDP packets between this host and {0} are lost intermittently.</source>
            <translation>本机与 {0} 之间的 UDP 数据包间歇性丢失。</translation>
        </message>
        <message>
            <source>Check the links and rate limits at both ends. Run &apos;status&apos; to compare the node with other nodes, because the loss may be on this host&apos;s link.</source>
            <translation>请检查两端的链路和速率限制。丢包也可能发生在本机的链路上，请运行“status”将该节点与其他节点对比。</translation>
        </message>
        <message>
            <source>High UDP packet loss: {0} (between the node and its peers)</source>
            <translation>UDP 丢包率偏高：{0}（该节点与其他节点之间）</translation>
        </message>
        <message>
            <source>Check the network and rate limits between {0} and its peers.</source>
            <translation>请检查 {0} 与其他节点之间的网络和速率限制。</translation>
        </message>
        <message>
            <source>Loss in a ping series, compared with other nodes</source>
            <translation>连续 ping 的丢包情况与其他节点的对比</translation>
        </message>
        <message>
            <source>{0} groups</source>
            <translation>{0} 组</translation>
        </message>
        <message>
            <source>Partial partition: {0}, bridged by the local node</source>
            <translation>部分网络分区：{0}，由本地节点桥接</translation>
        </message>
        <message>
            <source>Partial partition: {0}, bridged by {1}</source>
            <translation>部分网络分区：{0}，由 {1} 桥接</translation>
        </message>
        <message>
            <source>Nodes that reach several groups: {0}</source>
            <translation>能访问多个组的节点：{0}</translation>
        </message>
        <message>
            <source>Only the local node reaches several groups. They will separate when it leaves.</source>
            <translation>只有本地节点能访问多个组。本地节点离开后，各组将彼此断开。</translation>
        </message>
        <message>
            <source>The local node also reaches several groups</source>
            <translation>本地节点也能访问多个组</translation>
        </message>
        <message>
            <source>Indirect probes succeed within the groups and fail between them</source>
            <translation>间接探测在组内成功，在组间失败</translation>
        </message>
        <message>
            <source>A bridge relays suspicions and refutations, so nodes can flap</source>
            <translation>桥接节点会转发怀疑和反驳消息，因此节点状态可能抖动</translation>
        </message>
        <message>
            <source>Indirect probes between all groups</source>
            <translation>所有组之间的间接探测</translation>
        </message>
        <message>
            <source>Disjoint member lists: {0} groups ({1} nodes)</source>
            <translation>成员表互不相交：{0} 组（{1} 个节点）</translation>
        </message>
        <message>
            <source>Network partition: {0} ({1} nodes)</source>
            <translation>网络分区：{0}（{1} 个节点）</translation>
        </message>
        <message>
            <source>All groups respond to Swimscope, but each group reports the other groups as suspect or dead, or has reaped them</source>
            <translation>各组均能响应 Swimscope，但每组都将其他组报告为可疑或失效，或已将其清除</translation>
        </message>
        <message>
            <source>Member lists and indirect probes from both sides</source>
            <translation>两侧的成员表和间接探测</translation>
        </message>
        <message>
            <source>Slow node: RTT to {0} exceeds the probe timeout</source>
            <translation>节点响应缓慢：到 {0} 的 RTT 超过探测超时时间</translation>
        </message>
        <message>
            <source>RTT from this host is {0}, compared with {1} to other nodes</source>
            <translation>本机到该节点的 RTT 为 {0}，而到其他节点为 {1}</translation>
        </message>
        <message>
            <source>The probe timeout is about {0}</source>
            <translation>探测超时时间约为 {0}</translation>
        </message>
        <message>
            <source>Check the network path to {0} and its load. If the node is in a distant site, use a WAN pool or a longer probe timeout.</source>
            <translation>请检查通往 {0} 的网络路径及该节点的负载。如果该节点位于较远的站点，请使用 WAN 池或延长探测超时时间。</translation>
        </message>
        <message>
            <source>The node at {0} responds after {1}, which exceeds the default LAN probe timeout of {2}.</source>
            <translation>{0} 上的节点响应耗时 {1}，超过了默认的 LAN 探测超时时间（{2}）。</translation>
        </message>
        <message>
            <source>Check the node&apos;s load and the network path to it. Run &apos;status&apos; to compare it with other nodes, because the delay may be on this host&apos;s link.</source>
            <translation>请检查该节点的负载及通往它的网络路径。延迟也可能来自本机的链路，请运行“status”将该节点与其他节点对比。</translation>
        </message>
        <message>
            <source>RTT of a ping series, compared with other nodes</source>
            <translation>连续 ping 的 RTT 与其他节点的对比</translation>
        </message>
        <message>
            <source>Node stalls: {0} pauses repeatedly</source>
            <translation>节点停顿：{0} 反复暂停</translation>
        </message>
        <message>
            <source>Acks were delayed by up to {0} and then arrived in a burst</source>
            <translation>应答最多延迟了 {0}，随后集中到达</translation>
        </message>
        <message>
            <source>Check {0} for CPU throttling, swapping, garbage collection pauses and CPU steal. Peers suspect a node that stalls for longer than a probe interval.</source>
            <translation>请检查 {0} 是否存在 CPU 限流、内存交换、垃圾回收停顿或 CPU 窃取（steal）。节点停顿超过一个探测间隔，就会被其他节点怀疑。</translation>
        </message>
        <message>
            <source>The node at {0} pauses repeatedly and then acks pings in a burst.</source>
            <translation>{0} 上的节点反复停顿，随后集中应答 ping。</translation>
        </message>
        <message>
            <source>Check the node for CPU throttling, swapping, garbage collection pauses and CPU steal.</source>
            <translation>请检查该节点是否存在 CPU 限流、内存交换、垃圾回收停顿或 CPU 窃取（steal）。</translation>
        </message>
        <message>
            <source>The node acks UDP pings without loss, but TCP connections to it fail</source>
            <translation>该节点应答 UDP ping 且无丢包，但无法与其建立 TCP 连接</translation>
        </message>
        <message>
            <source>Allow TCP on the gossip port of {0}, and check for connection limits. Without push/pull over TCP, missed gossip is never repaired.</source>
            <translation>请放行 {0} 的 Gossip 端口的 TCP，并检查是否有连接数限制。无法通过 TCP 推拉同步时，遗漏的 Gossip 永远无法补齐。</translation>
        </message>
        <message>
            <source>Ping series to the node</source>
            <translation>向该节点发送连续 ping</translation>
        </message>
        <message>
            <source>The node returns its member list but acked no ping of a series</source>
            <translation>该节点能返回成员表，但对连续发送的 ping 均未应答</translation>
        </message>
        <message>
            <source>UDP between the nodes cannot be tested and may be blocked too</source>
            <translation>无法测试节点之间的 UDP，它可能同样被阻断</translation>
        </message>
        <message>
            <source>UDP blocked between {0} and its peers</source>
            <translation>{0} 与其他节点之间的 UDP 被阻断</translation>
        </message>
        <message>
            <source>Check the firewall rules and connection tracking entries for UDP on the gossip port of {0}. Without UDP, gossip reaches the node only through push/pull.</source>
            <translation>请检查 {0} 的 Gossip 端口上与 UDP 相关的防火墙规则和连接跟踪条目。UDP 不通时，该节点只能通过推拉同步获得 Gossip。</translation>
        </message>
        <message>
            <source>UDP blocked between all nodes</source>
            <translation>所有节点之间的 UDP 均被阻断</translation>
        </message>
        <message>
            <source>UDP blocked between {0} groups of nodes</source>
            <translation>{0} 组节点之间的 UDP 被阻断</translation>
        </message>
        <message>
            <source>UDP blocked between groups of nodes: {0}</source>
            <translation>各组节点之间的 UDP 被阻断：{0}</translation>
        </message>
        <message>
            <source>Ping series, and member lists after a failed probe</source>
            <translation>连续 ping，以及探测失败后的成员表</translation>
        </message>
        <message>
            <source>Node reported dead: {0} (not verified)</source>
            <translation>节点被报告为失效：{0}（未经验证）</translation>
        </message>
        <message>
            <source>Check whether {0} is running. Swimscope has not reached its host, so the node may be down or cut off from its peers.</source>
            <translation>请检查 {0} 是否正在运行。Swimscope 尚未访问到其主机，因此该节点可能已宕机，也可能与其他节点断开。</translation>
        </message>
        <message>
            <source>Node keeps restarting: {0}</source>
            <translation>节点反复重启：{0}</translation>
        </message>
        <message>
            <source>Node stopped: {0} (crash, restart or leave)</source>
            <translation>节点已停止：{0}（崩溃、重启或离开）</translation>
        </message>
        <message>
            <source>Check the logs of {0} unless the exit was planned.</source>
            <translation>如果这不是计划内的退出，请检查 {0} 的日志。</translation>
        </message>
        <message>
            <source>Another node responds at the address of {0}</source>
            <translation>在 {0} 的地址上响应的是另一个节点</translation>
        </message>
        <message>
            <source>Node missing from member lists: {0}</source>
            <translation>成员表中缺少节点：{0}</translation>
        </message>
        <message>
            <source>Missing responses from {0}</source>
            <translation>未收到 {0} 的部分响应</translation>
        </message>
        <message>
            <source>Check the network between this host and {0}.</source>
            <translation>请检查本机与 {0} 之间的网络。</translation>
        </message>
        <message>
            <source>Probes between {0} and its peers fail</source>
            <translation>{0} 与其他节点之间的探测失败</translation>
        </message>
        <message>
            <source>Node suspected: {0}</source>
            <translation>节点被怀疑：{0}</translation>
        </message>
        <message>
            <source>Check that {0} is running and not overloaded.</source>
            <translation>请检查 {0} 是否正在运行且未过载。</translation>
        </message>
        <message>
            <source>Several running nodes are suspected by {0}</source>
            <translation>多个运行中的节点被 {0} 怀疑</translation>
        </message>
        <message>
            <source>Check the load on {0} and its connection to its peers.</source>
            <translation>请检查 {0} 的负载及其与其他节点的连接。</translation>
        </message>
        <message>
            <source>Affected nodes: {0}</source>
            <translation>受影响的节点：{0}</translation>
        </message>
        <message>
            <source>The node at {0} stops responding to pings at times.</source>
            <translation>{0} 上的节点有时不响应 ping。</translation>
        </message>
        <message>
            <source>{0} accepts TCP connections but does not return a member list.</source>
            <translation>{0} 接受 TCP 连接，但不返回成员表。</translation>
        </message>
        <message>
            <source>{0} responds over TCP but does not ack UDP pings</source>
            <translation>{0} 通过 TCP 响应，但不应答 UDP ping</translation>
        </message>
        <message>
            <source>{0} acks pings but does not return its member list</source>
            <translation>{0} 应答 ping，但不返回成员表</translation>
        </message>
        <message>
            <source>{0} accepts connections but does not return its member list</source>
            <translation>{0} 接受连接，但不返回成员表</translation>
        </message>
        <message>
            <source>Several nodes respond only partly</source>
            <translation>多个节点仅响应部分请求</translation>
        </message>
        <message>
            <source>Check the network between this host and the cluster. The cause is not confirmed.</source>
            <translation>请检查本机与集群之间的网络。原因尚未确认。</translation>
        </message>
        <message>
            <source>Check the log and load of {0} and the network path to it. The cause is not confirmed.</source>
            <translation>请检查 {0} 的日志、负载及通往它的网络路径。原因尚未确认。</translation>
        </message>
        <message>
            <source>The address is already being checked</source>
            <translation>该地址已在检查中</translation>
        </message>
        <message>
            <source>Polls queued</source>
            <translation>轮询已排队</translation>
        </message>
        <message>
            <source>Cannot ping {0}: earlier probes are still pending</source>
            <translation>无法 ping {0}：先前的探测尚未完成</translation>
        </message>
        <message>
            <source>Probe canceled</source>
            <translation>探测已取消</translation>
        </message>
        <message>
            <source>Probe completed</source>
            <translation>探测已完成</translation>
        </message>
        <message>
            <source>Probing the links of {0}</source>
            <translation>正在探测 {0} 的链路</translation>
        </message>
        <message>
            <source>Link sampling started</source>
            <translation>链路采样已开始</translation>
        </message>
        <message>
            <source>Link sampling stopped</source>
            <translation>链路采样已停止</translation>
        </message>
        <message>
            <source>Usage: pause</source>
            <translation>用法：pause</translation>
        </message>
        <message>
            <source>Usage: resume</source>
            <translation>用法：resume</translation>
        </message>
        <message>
            <source>Usage: refresh</source>
            <translation>用法：refresh</translation>
        </message>
        <message>
            <source>Usage: interval TIME, such as 500ms, 5s or 1m</source>
            <translation>用法：interval TIME，例如 500ms、5s 或 1m</translation>
        </message>
        <message>
            <source>Usage: rate-limit RATE, such as 64k or 2M</source>
            <translation>用法：rate-limit RATE，例如 64k 或 2M</translation>
        </message>
        <message>
            <source>Invalid poll interval: expected a positive time</source>
            <translation>轮询间隔无效：应为大于 0 的时长</translation>
        </message>
        <message>
            <source>Polling is paused</source>
            <translation>轮询已暂停</translation>
        </message>
        <message>
            <source>Polling every {0}, limited to {1} kB/s</source>
            <translation>每 {0}轮询一次，速率限制为 {1} kB/s</translation>
        </message>
        <message>
            <source>Polling every node</source>
            <translation>正在轮询所有节点</translation>
        </message>
        <message>
            <source>Invalid rate limit: expected at least 1 kB/s</source>
            <translation>速率限制无效：应至少为 1 kB/s</translation>
        </message>
        <message>
            <source>a number of bytes</source>
            <translation>字节数</translation>
        </message>
        <message>
            <source>a number of bytes per second</source>
            <translation>每秒字节数</translation>
        </message>
        <message numerus="yes">
            <source>{0} nodes not polled: outside the seeds&apos; subnets</source>
            <translation>
                <numerusform>{0} 个节点未轮询：位于种子节点所在子网之外</numerusform>
            </translation>
        </message>
        <message>
            <source>{0} and some of its peers do not list each other as alive</source>
            <translation>{0} 与部分节点未将彼此列为存活</translation>
        </message>
        <message>
            <source>With the default heartbeat timeout, peers treat {0} as unhealthy although it is running</source>
            <translation>按默认的心跳超时，即使 {0} 正在运行，其他节点也会将其视为不健康</translation>
        </message>
        <message>
            <source>Each region has too few servers, and their total equals bootstrap_expect</source>
            <translation>每个区域的服务器数量都不足，而合计数量等于 bootstrap_expect</translation>
        </message>
        <message>
            <source>Unroutable ring address: {0} ({1})</source>
            <translation>哈希环地址不可路由：{0}（{1}）</translation>
        </message>
        <message>
            <source>Key order mismatch: {0} uses key #{1}, its peers use key #{2}</source>
            <translation>密钥顺序不一致：{0} 使用第 {1} 个密钥，其他节点使用第 {2} 个</translation>
        </message>
        <message>
            <source>Check this host&apos;s network connection, VPN and routes, and that the address is not a broadcast address.</source>
            <translation>请检查本机的网络连接、VPN 和路由，并确认该地址不是广播地址。</translation>
        </message>
        <message>
            <source>Set a new node ID on the agent that was started from a copied image or data directory: stop the agent, delete the file node-id in its data directory, and start it again.</source>
            <translation>请为从复制的镜像或数据目录启动的 agent 设置新的节点 ID：停止该 agent，删除其数据目录中的 node-id 文件，然后重新启动。</translation>
        </message>
        <message>
            <source>Load balancer for unrelated nodes: {0}</source>
            <translation>负载均衡器后的节点互不相关：{0}</translation>
        </message>
        <message>
            <source>Two clusters merged: {0} agents joined the {1} pool</source>
            <translation>两个集群已合并：{0} agent 加入了 {1} 池</translation>
        </message>
        <message>
            <source>Ping sequence numbers show that the new nodes were already in a cluster</source>
            <translation>ping 序号表明，新节点此前已属于某个集群</translation>
        </message>
        <message>
            <source>The new nodes had registered in another hash ring before they joined</source>
            <translation>新节点在加入之前已在另一个哈希环中注册</translation>
        </message>
        <message>
            <source>Firewall rules and routes of this host</source>
            <translation>本机的防火墙规则和路由</translation>
        </message>
        <message>
            <source>Arrival times of the acks in a ping series</source>
            <translation>连续 ping 中各应答的到达时间</translation>
        </message>
        <message>
            <source>UDP blocked: on the path to this host or in the whole cluster</source>
            <translation>UDP 被阻断：发生在通往本机的路径上或整个集群中</translation>
        </message>
        <message>
            <source>The nodes are not suspected, which shows that TCP fallback pings succeed</source>
            <translation>这些节点未被怀疑，说明 TCP 后备 ping 是成功的</translation>
        </message>
        <message>
            <source>Several nodes flapping (repeated suspicions and refutations)</source>
            <translation>多个节点状态抖动（反复出现怀疑与反驳）</translation>
        </message>
        <message>
            <source>Unexpected advertise address: {0}</source>
            <translation>通告地址与预期不符：{0}</translation>
        </message>
        <message>
            <source>Check the advertise address of {0}.</source>
            <translation>请检查 {0} 的通告地址。</translation>
        </message>
        <message>
            <source>{0}, {1} skipped (no member list has both nodes alive)</source>
            <translation>{0}，{1} 个已跳过（没有任何成员表将两个节点同时列为存活）</translation>
        </message>
        <message>
            <source>Invalid rate limit: expected at most 100 GB/s</source>
            <translation>速率限制无效：应不超过 100 GB/s</translation>
        </message>
        <message>
            <source>Servers that are running but have not joined</source>
            <translation>正在运行但尚未加入的服务器</translation>
        </message>
        <message>
            <source>Replica state diverged: silences missing on {0}</source>
            <translation>副本状态不一致：{0} 缺少静默规则</translation>
        </message>
        <message>
            <source>Replica state diverged: notifications missing on {0}</source>
            <translation>副本状态不一致：{0} 缺少通知记录</translation>
        </message>
        <message>
            <source>Replica state diverged: silences differ</source>
            <translation>副本状态不一致：静默规则不同</translation>
        </message>
        <message>
            <source>Replica state diverged: notifications differ</source>
            <translation>副本状态不一致：通知记录不同</translation>
        </message>
        <message>
            <source>Missing on {0} at {1}: {2}</source>
            <translation>{0}（{1}）缺少的记录数：{2}</translation>
        </message>
        <message>
            <source>Name conflict: {0} is listed at {1} and {2}</source>
            <translation>名称冲突：{0} 同时列在 {1} 和 {2}</translation>
        </message>
        <message>
            <source>Packet loss between 2 groups ({0} nodes)</source>
            <translation>2 组之间丢包（{0} 个节点）</translation>
        </message>
        <message>
            <source>Packet loss between groups: {0} ({1} nodes)</source>
            <translation>组间丢包：{0}（{1} 个节点）</translation>
        </message>
        <message>
            <source>Indirect probes succeed within the groups and fail intermittently between them</source>
            <translation>间接探测在组内成功，在组间间歇性失败</translation>
        </message>
        <message>
            <source>Cannot send: the query has no name.</source>
            <translation>无法发送：查询没有名称。</translation>
        </message>
        <message>
            <source>Cannot send: query names that start with _serf_ are reserved for Serf.</source>
            <translation>无法发送：以 _serf_ 开头的查询名称为 Serf 保留。</translation>
        </message>
        <message>
            <source>Invalid query timeout: expected a positive time of at most {0}</source>
            <translation>查询超时无效：应为大于 0 且不超过 {0}的时长</translation>
        </message>
        <message>
            <source>Cannot send: queries require a Serf cluster.</source>
            <translation>无法发送：查询仅适用于 Serf 集群。</translation>
        </message>
        <message>
            <source>Cannot send: no live Serf agent matches the query.</source>
            <translation>无法发送：没有与查询匹配的存活 Serf agent。</translation>
        </message>
        <message>
            <source>Cannot send: the query is too large ({0} bytes, Serf&apos;s limit is {1}).</source>
            <translation>无法发送：查询过大（{0} 字节，Serf 的上限为 {1}）。</translation>
        </message>
        <message>
            <source>Cannot send: too many queries are in progress.</source>
            <translation>无法发送：进行中的查询过多。</translation>
        </message>
        <message>
            <source>Cannot read the recording: it requires a newer version of Swimscope</source>
            <translation>无法读取录制数据：需要更新版本的 Swimscope</translation>
        </message>
        <message>
            <source>Cannot read the recording: the data is damaged</source>
            <translation>无法读取录制数据：数据已损坏</translation>
        </message>
        <message>
            <source>Invalid recording: misplaced keyframe</source>
            <translation>录制数据无效：关键帧位置错误</translation>
        </message>
        <message>
            <source>Cannot replay: the recording is empty</source>
            <translation>无法回放：录制数据为空</translation>
        </message>
        <message>
            <source>{0} min {1} s</source>
            <translation>{0} 分 {1} 秒</translation>
        </message>
        <message>
            <source>{0} h {1} min</source>
            <translation>{0} 小时 {1} 分</translation>
        </message>
        <message>
            <source>Critical</source>
            <translation>严重</translation>
        </message>
        <message>
            <source>Warning</source>
            <translation>警告</translation>
        </message>
        <message>
            <source>Info</source>
            <translation>信息</translation>
        </message>
        <message>
            <source>{0} to {1} ({2})</source>
            <translation>{0} 至 {1}（{2}）</translation>
        </message>
        <message>
            <source>Resolved</source>
            <translation>已解决</translation>
        </message>
        <message>
            <source>Active when last observed</source>
            <translation>最后一次观察时仍未解决</translation>
        </message>
        <message>
            <source>Median RTT</source>
            <translation>RTT 中位数</translation>
        </message>
        <message>
            <source>highest p99: {0}</source>
            <translation>最高 p99：{0}</translation>
        </message>
        <message>
            <source>{0} critical, {1} warning</source>
            <translation>{0} 项严重，{1} 项警告</translation>
        </message>
        <message>
            <source>Affected nodes</source>
            <translation>受影响的节点</translation>
        </message>
        <message>
            <source>Suspicions</source>
            <translation>怀疑</translation>
        </message>
        <message>
            <source>Observed time</source>
            <translation>观察时长</translation>
        </message>
        <message>
            <source>The cluster was not observed in this time range.</source>
            <translation>此时间范围内未观察集群。</translation>
        </message>
        <message>
            <source>Duration</source>
            <translation>持续时间</translation>
        </message>
        <message>
            <source>Nodes</source>
            <translation>节点</translation>
        </message>
        <message>
            <source>Evidence</source>
            <translation>证据</translation>
        </message>
        <message>
            <source>Possible causes</source>
            <translation>可能的原因</translation>
        </message>
        <message>
            <source>Advice</source>
            <translation>建议</translation>
        </message>
        <message>
            <source>Node</source>
            <translation>节点</translation>
        </message>
        <message>
            <source>Address</source>
            <translation>地址</translation>
        </message>
        <message>
            <source>States</source>
            <translation>状态</translation>
        </message>
        <message>
            <source>The table lists the {0} most affected of {1} nodes.</source>
            <translation>表中列出了 {1} 个节点中受影响最大的 {0} 个。</translation>
        </message>
        <message>
            <source>Incident report</source>
            <translation>故障报告</translation>
        </message>
        <message>
            <source>Incident report: {0}</source>
            <translation>故障报告：{0}</translation>
        </message>
        <message>
            <source>The time range has too many entries, so the oldest are omitted.</source>
            <translation>此时间范围内的条目过多，已省略最早的条目。</translation>
        </message>
        <message>
            <source>Timeline</source>
            <translation>时间线</translation>
        </message>
        <message>
            <source>Not observed: {0}</source>
            <translation>未观察：{0}</translation>
        </message>
        <message>
            <source>Recorded with Swimscope {0}.</source>
            <translation>由 Swimscope {0} 录制。</translation>
        </message>
        <message>
            <source>Cannot write {0}: it is not a regular file</source>
            <translation>无法写入 {0}：不是普通文件</translation>
        </message>
        <message numerus="yes">
            <source>of {0} nodes</source>
            <translation>
                <numerusform>共 {0} 个节点</numerusform>
            </translation>
        </message>
        <message numerus="yes">
            <source>{0} suspected nodes</source>
            <translation>
                <numerusform>{0} 个节点被怀疑</numerusform>
            </translation>
        </message>
        <message numerus="yes">
            <source>{0} gaps</source>
            <translation>
                <numerusform>{0} 个空缺时段</numerusform>
            </translation>
        </message>
        <message>
            <source>not observed</source>
            <translation>未观察</translation>
        </message>
        <message>
            <source>p50 (line)</source>
            <translation>p50（折线）</translation>
        </message>
        <message>
            <source>p99 (area)</source>
            <translation>p99（面积）</translation>
        </message>
        <message>
            <source>Cannot read {0}: the recording exceeds the size limits</source>
            <translation>无法读取 {0}：录制数据超出大小限制</translation>
        </message>
        <message>
            <source>Cannot access {0}: another program has locked the file</source>
            <translation>无法访问 {0}：文件已被其他程序锁定</translation>
        </message>
        <message>
            <source>the input is a terminal instead of a file or pipe</source>
            <translation>输入是终端，而不是文件或管道</translation>
        </message>
        <message>
            <source>the input is empty</source>
            <translation>输入为空</translation>
        </message>
        <message>
            <source>the input has no valid pcap or pcapng header ({0})</source>
            <translation>输入没有有效的 pcap 或 pcapng 文件头（{0}）</translation>
        </message>
        <message>
            <source>the link type {0} is not supported</source>
            <translation>不支持链路类型 {0}</translation>
        </message>
        <message>
            <source>the input ends in the middle of a frame</source>
            <translation>输入在一帧的中间结束</translation>
        </message>
        <message>
            <source>the data is damaged or unsupported ({0})</source>
            <translation>数据已损坏或不受支持（{0}）</translation>
        </message>
        <message>
            <source>Cannot read {0}: the file is damaged</source>
            <translation>无法读取 {0}：文件已损坏</translation>
        </message>
        <message>
            <source>Cannot export: nothing was recorded in this time range</source>
            <translation>无法导出：此时间范围内没有录制数据</translation>
        </message>
        <message>
            <source>Cannot export to {0}: it is the open recording</source>
            <translation>无法导出到 {0}：这是当前打开的录制文件</translation>
        </message>
        <message>
            <source>Cannot write {0}: the disk is full or a quota is exceeded</source>
            <translation>无法写入 {0}：磁盘已满或超出配额</translation>
        </message>
        <message>
            <source>Cannot write {0}: the file or its folder is read-only</source>
            <translation>无法写入 {0}：文件或其所在文件夹为只读</translation>
        </message>
        <message>
            <source>Cannot write {0}: {1}</source>
            <translation>无法写入 {0}：{1}</translation>
        </message>
        <message>
            <source>Cannot open {0}: the file is not a Swimscope recording</source>
            <translation>无法打开 {0}：不是 Swimscope 录制文件</translation>
        </message>
        <message>
            <source>Cannot write {0}: another Swimscope session is recording to it</source>
            <translation>无法写入 {0}：另一个 Swimscope 会话正在录制到该文件</translation>
        </message>
        <message>
            <source>Cannot open {0}: the file requires a newer version of Swimscope</source>
            <translation>无法打开 {0}：该文件需要更新版本的 Swimscope</translation>
        </message>
        <message>
            <source>Cannot read {0}: this part of the recording has been deleted</source>
            <translation>无法读取 {0}：这部分录制数据已被删除</translation>
        </message>
        <message>
            <source>Cannot write {0}: the recording ends in the future. Check the system clock.</source>
            <translation>无法写入 {0}：录制数据的结束时间晚于当前时间。请检查系统时钟。</translation>
        </message>
        <message>
            <source>Cannot write {0}: the recording exceeds the size limits</source>
            <translation>无法写入 {0}：录制数据超出大小限制</translation>
        </message>
        <message numerus="yes">
            <source>{0} nodes joined</source>
            <translation>
                <numerusform>{0} 个节点已加入</numerusform>
            </translation>
        </message>
        <message>
            <source>Usage: query [--node NODE]... [--tag KEY=VALUE]... [--timeout TIME] NAME [PAYLOAD]</source>
            <translation>用法：query [--node NODE]... [--tag KEY=VALUE]... [--timeout TIME] NAME [PAYLOAD]</translation>
        </message>
        <message>
            <source>Cannot send: query responses use UDP, which is blocked between this host and the cluster.</source>
            <translation>无法发送：查询响应使用 UDP，而本机与集群之间的 UDP 被阻断。</translation>
        </message>
        <message>
            <source>History is not being saved. Monitoring continues. {0}</source>
            <translation>历史记录当前未保存，监控仍在继续。{0}</translation>
        </message>
        <message>
            <source>{0}; no response from {1}</source>
            <translation>{0}；{1} 无响应</translation>
        </message>
        <message numerus="yes">
            <source>{0} of {1} nodes acknowledged, {2} responded</source>
            <translation>
                <numerusform>{1} 个节点中有 {0} 个已应答，{2} 个已响应</numerusform>
            </translation>
        </message>
        <message>
            <source>History is being saved again.</source>
            <translation>历史记录已恢复保存。</translation>
        </message>
        <message>
            <source>History is kept in memory only.</source>
            <translation>历史记录仅保留在内存中。</translation>
        </message>
        <message>
            <source>Sending</source>
            <translation>正在发送</translation>
        </message>
        <message>
            <source>Sent</source>
            <translation>已发送</translation>
        </message>
        <message>
            <source>Not sent</source>
            <translation>未发送</translation>
        </message>
        <message>
            <source>Sent before the join</source>
            <translation>在加入之前发送</translation>
        </message>
        <message>
            <source>The service has no running cluster named &quot;{0}&quot;. Its clusters: {1}</source>
            <translation>服务中没有名为“{0}”的运行中集群。现有集群：{1}</translation>
        </message>
        <message>
            <source>The connection is too slow</source>
            <translation>连接速度过慢</translation>
        </message>
        <message>
            <source>No data has arrived for {0}</source>
            <translation>已有 {0} 未收到数据</translation>
        </message>
        <message>
            <source>The other side runs swimscope-node {0}, but this program requires {1}. Install the same version on both sides.</source>
            <translation>对端运行的是 swimscope-node {0}，但本程序需要 {1}。请在两端安装相同版本。</translation>
        </message>
        <message>
            <source>The history exceeds 2 GB. Select a shorter period.</source>
            <translation>历史记录超过 2 GB。请选择更短的时间段。</translation>
        </message>
        <message>
            <source>Invalid command to connect through: expected one line, such as &quot;ssh bastion&quot;</source>
            <translation>“连接经由”命令无效：应为单行命令，例如“ssh bastion”</translation>
        </message>
        <message>
            <source>Cannot run /bin/sh: {0}</source>
            <translation>无法运行 /bin/sh：{0}</translation>
        </message>
        <message>
            <source>swimscope-node is not installed on the remote host.</source>
            <translation>远程主机上未安装 swimscope-node。</translation>
        </message>
        <message>
            <source>The remote host has swimscope-node {0}, but {1} is required.</source>
            <translation>远程主机上的 swimscope-node 版本为 {0}，但需要 {1}。</translation>
        </message>
        <message>
            <source>The service closed the connection</source>
            <translation>服务已关闭连接</translation>
        </message>
        <message>
            <source>The command exited with status {0}</source>
            <translation>命令已退出，状态码为 {0}</translation>
        </message>
        <message>
            <source>The command was terminated</source>
            <translation>命令已被终止</translation>
        </message>
        <message>
            <source>The other side sent invalid data</source>
            <translation>对端发送了无效数据</translation>
        </message>
        <message>
            <source>Remote connection lost, showing earlier data</source>
            <translation>远程连接已断开，正在显示先前的数据</translation>
        </message>
        <message>
            <source>Connecting to the service.</source>
            <translation>正在连接服务。</translation>
        </message>
        <message>
            <source>Connecting to the remote host.</source>
            <translation>正在连接远程主机。</translation>
        </message>
        <message>
            <source>Cannot load the service&apos;s history: {0}</source>
            <translation>无法加载服务的历史记录：{0}</translation>
        </message>
        <message>
            <source>Cannot connect: {0}</source>
            <translation>无法连接：{0}</translation>
        </message>
        <message>
            <source>Disconnected from the remote host</source>
            <translation>已与远程主机断开连接</translation>
        </message>
        <message>
            <source>A session that is attached to a service is read-only</source>
            <translation>附加到服务的会话是只读的</translation>
        </message>
        <message>
            <source>The remote host is not connected</source>
            <translation>未连接到远程主机</translation>
        </message>
        <message>
            <source>The clocks of the two hosts have diverged</source>
            <translation>两台主机的时钟已出现偏差</translation>
        </message>
        <message>
            <source>The service has reached its limit of {0} sessions</source>
            <translation>服务已达到 {0} 个会话的上限</translation>
        </message>
        <message>
            <source>The command allocates a terminal. Remove its -t option.</source>
            <translation>该命令分配了终端。请移除其 -t 选项。</translation>
        </message>
        <message>
            <source>The command does not forward its standard input. Add -i for kubectl or docker, and remove -n for ssh.</source>
            <translation>该命令未转发标准输入。请为 kubectl 或 docker 添加 -i，或移除 ssh 的 -n。</translation>
        </message>
        <message>
            <source>The upload failed: {0}. To use another folder, add &quot;env XDG_CACHE_HOME=FOLDER&quot; to the command.</source>
            <translation>上传失败：{0}。如需使用其他文件夹，请在命令中添加“env XDG_CACHE_HOME=FOLDER”。</translation>
        </message>
        <message>
            <source>The command printed more than 64 KiB of text. Check the login scripts.</source>
            <translation>该命令输出了超过 64 KiB 的文本。请检查登录脚本。</translation>
        </message>
        <message>
            <source>The leave is not confirmed, because the connection is closed. A remote engine leaves by itself when its connection ends.</source>
            <translation>连接已关闭，因此无法确认是否已离开。远程引擎会在连接结束时自行离开。</translation>
        </message>
        <message>
            <source>{0}: {1}. Check that the user is in the socket&apos;s group.</source>
            <translation>{0}：{1}。请检查该用户是否属于此套接字的用户组。</translation>
        </message>
        <message>
            <source>The connection was lost. The command may have been executed.</source>
            <translation>连接已断开。该命令可能已经执行。</translation>
        </message>
        <message>
            <source>Cannot reconnect: {0}</source>
            <translation>无法重新连接：{0}</translation>
        </message>
        <message>
            <source>{0} (retry interval: {1})</source>
            <translation>{0}（重试间隔：{1}）</translation>
        </message>
        <message>
            <source>{0} of {1} member list entries exceed the memory limit</source>
            <translation>{1} 个成员表条目中有 {0} 个超出内存限制</translation>
        </message>
        <message>
            <source>the application state ({0} bytes, CRC-32 {1}) exceeds the memory limit</source>
            <translation>应用状态（{0} 字节，CRC-32 {1}）超出内存限制</translation>
        </message>
        <message>
            <source>The node at {0} advertises {1}, which is not a routable address.</source>
            <translation>{0} 处的节点通告的地址 {1} 不可路由。</translation>
        </message>
        <message>
            <source>the node advertises a multicast address, which peers cannot connect to</source>
            <translation>节点通告的是组播地址，其他节点无法连接</translation>
        </message>
        <message>
            <source>the node advertises a link-local address, which is contacted only as a seed</source>
            <translation>节点通告的是链路本地地址，仅在作为种子节点时才会连接</translation>
        </message>
        <message>
            <source>a node name contains control characters, and the address has not responded yet</source>
            <translation>节点名称包含控制字符，且该地址尚未响应</translation>
        </message>
        <message>
            <source>Cannot ping {0}: the node is TCP-only or excluded from pings</source>
            <translation>无法 ping {0}：该节点仅使用 TCP，或已被排除在 ping 之外</translation>
        </message>
        <message>
            <source>This report contains node names, addresses and tag values. Check it before you share it.</source>
            <translation>本报告包含节点名称、地址和标签值。分享前请先检查。</translation>
        </message>
        <message>
            <source>Cannot reload the gossip keys: {0}</source>
            <translation>无法重新加载 Gossip 密钥：{0}</translation>
        </message>
        <message numerus="yes">
            <source>Loaded {0} new gossip keys from the key file.</source>
            <translation>
                <numerusform>已从密钥文件加载 {0} 个新的 Gossip 密钥。</numerusform>
            </translation>
        </message>
        <message>
            <source>No current results have arrived for {0}</source>
            <translation>已有 {0} 未收到最新结果</translation>
        </message>
        <message>
            <source>Invalid seed: expected an address, not a gossip key. If it is a host name, add the domain or use the IP address.</source>
            <translation>种子节点无效：应为地址，而不是 Gossip 密钥。如果是主机名，请加上域名或改用 IP 地址。</translation>
        </message>
        <message>
            <source>new nodes and application state are ignored in plaintext</source>
            <translation>明文中的新节点和应用状态已被忽略</translation>
        </message>
        <message>
            <source>plaintext response ignored, because no encrypted member list has this node alive</source>
            <translation>已忽略明文响应，因为没有任何加密的成员表显示该节点存活</translation>
        </message>
        <message>
            <source>Cannot replay this part of the recording: it needs too much memory</source>
            <translation>无法回放录制的这一部分：所需内存过多</translation>
        </message>
        <message>
            <source>Cannot replay this part of the recording: it needs too much CPU time</source>
            <translation>无法回放录制的这一部分：所需 CPU 时间过长</translation>
        </message>
        <message>
            <source>The system clock was set back. The history with later times was moved to {0}.</source>
            <translation>系统时钟已回拨。时间更晚的历史记录已移至 {0}。</translation>
        </message>
        <message>
            <source>The system clock was set back. The unsaved history with later times was discarded.</source>
            <translation>系统时钟已回拨。时间更晚且未保存的历史记录已丢弃。</translation>
        </message>
        <message>
            <source>The history is incomplete: some data exceeds the size limits.</source>
            <translation>历史记录不完整：部分数据超出大小限制。</translation>
        </message>
        <message>
            <source>The history continues in a new file. The previous file was moved to {0}. {1}</source>
            <translation>历史记录将继续写入新文件。原文件已移至 {0}。{1}</translation>
        </message>
        <message>
            <source>Loading was canceled</source>
            <translation>加载已取消</translation>
        </message>
        <message>
            <source>Cannot write {0}: the file was deleted or moved</source>
            <translation>无法写入 {0}：文件已被删除或移动</translation>
        </message>
        <message>
            <source>The history has a gap: data arrived faster than it could be saved.</source>
            <translation>历史记录存在中断：数据到达的速度超过了保存速度。</translation>
        </message>
        <message>
            <source>The remote host omitted data that exceeds the size limits.</source>
            <translation>远程主机省略了超出大小限制的数据。</translation>
        </message>
        <message>
            <source>The results of the remote engine need too much memory or CPU time</source>
            <translation>远程引擎的结果需要过多的内存或 CPU 时间</translation>
        </message>
        <message>
            <source>the name or payload is too large</source>
            <translation>名称或载荷过大</translation>
        </message>
        <message>
            <source>Cannot ping {0}: no node has this name</source>
            <translation>无法 ping {0}：没有使用此名称的节点</translation>
        </message>
        <message>
            <source>Ack from {0} (RTT {1})</source>
            <translation>收到 {0} 的应答（RTT {1}）</translation>
        </message>
        <message>
            <source>Cannot ping in TCP only mode. Run &quot;mode observe&quot; first.</source>
            <translation>仅 TCP 模式下无法 ping。请先运行“mode observe”。</translation>
        </message>
        <message>
            <source>Cannot ping an address without joining. Omit the address.</source>
            <translation>未加入集群时无法 ping 指定地址。请省略地址。</translation>
        </message>
        <message>
            <source>received a member list of {0} bytes in {1}</source>
            <translation>在 {1} 内收到 {0} 字节的成员表</translation>
        </message>
        <message>
            <source>Contacting the seeds.</source>
            <translation>正在联系种子。</translation>
        </message>
        <message>
            <source>Cannot send: the first byte would be read as a Serf message type. Use the Swimscope envelope.</source>
            <translation>无法发送：首字节会被解析为 Serf 消息类型。请使用 Swimscope 信封。</translation>
        </message>
        <message>
            <source>Port {0} is in use, so the local node listens on port {1}. Check that the firewall allows inbound UDP and TCP on that port.</source>
            <translation>端口 {0} 已被占用，本地节点改为监听端口 {1}。请检查防火墙是否允许该端口的入站 UDP 和 TCP。</translation>
        </message>
        <message>
            <source>The tag role={0} makes agents treat the local node as a server. They may count it as a voter and direct clients to it. It must be confirmed before connecting.</source>
            <translation>标签 role={0} 会使 agent 将本地节点视为服务器，可能将其计为投票者，并将客户端请求发给它。该标签必须在连接之前确认。</translation>
        </message>
        <message>
            <source>Serf lists {0} as failed, and its peers no longer probe it</source>
            <translation>Serf 将 {0} 列为 failed，其他节点已不再探测它</translation>
        </message>
        <message>
            <source>{0} (all of {1})</source>
            <translation>{0}（{1} 的全部节点）</translation>
        </message>
        <message>
            <source>Cluster unstable: many nodes respond late or are suspected</source>
            <translation>集群不稳定：许多节点响应迟缓或被怀疑</translation>
        </message>
        <message>
            <source>{0} of {1} nodes are affected: {2} down, {3} not responding, {4} suspected while responding</source>
            <translation>{1} 个节点中有 {0} 个受影响：{2} 个宕机，{3} 个无响应，{4} 个有响应但被怀疑</translation>
        </message>
        <message>
            <source>Worst nodes: {0}</source>
            <translation>最严重的节点：{0}</translation>
        </message>
        <message>
            <source>Check the CPU load, memory and network that the nodes share. No single node is at fault.</source>
            <translation>请检查各节点共用的 CPU、内存和网络的负载。问题不在单个节点。</translation>
        </message>
        <message>
            <source>Confirmed for {0}: {1}</source>
            <translation>已在 {0}上确认：{1}</translation>
        </message>
        <message numerus="yes">
            <source>{0} (and {1} more nodes)</source>
            <translation>
                <numerusform>{0}（另有 {1} 个节点）</numerusform>
            </translation>
        </message>
        <message>
            <source>Converging</source>
            <translation>收敛中</translation>
        </message>
        <message>
            <source>Incomplete</source>
            <translation>检查不完整</translation>
        </message>
        <message>
            <source>Alone</source>
            <translation>单节点</translation>
        </message>
        <message>
            <source>{0}. Deciding check: {1}</source>
            <translation>{0}。判定方法：{1}</translation>
        </message>
        <message>
            <source>no node is responding, showing stale data</source>
            <translation>没有节点响应，显示的是过期数据</translation>
        </message>
        <message>
            <source>polling paused, showing earlier data</source>
            <translation>轮询已暂停，显示的是之前的数据</translation>
        </message>
        <message>
            <source>no response from {0}</source>
            <translation>{0} 无响应</translation>
        </message>
        <message>
            <source>member lists disagree about {0}</source>
            <translation>各成员表中 {0} 的状态不一致</translation>
        </message>
        <message>
            <source>checking {0}</source>
            <translation>正在检查 {0}</translation>
        </message>
        <message>
            <source>no nodes discovered yet</source>
            <translation>尚未发现节点</translation>
        </message>
        <message>
            <source>{0} of {1} not polled, no issues found in the rest</source>
            <translation>{1}中有 {0} 个未轮询，其余未发现问题</translation>
        </message>
        <message>
            <source>1 node that lists no peer. If there are more nodes, add their addresses.</source>
            <translation>该节点未列出其他节点。如果还有更多节点，请添加它们的地址。</translation>
        </message>
        <message>
            <source>No server has been polled, so the servers may be running</source>
            <translation>尚未轮询到任何服务器，因此服务器可能仍在运行</translation>
        </message>
        <message>
            <source>Check the join addresses (retry_join) of {0} and the network path to the servers. To check the servers, connect to one of them.</source>
            <translation>请检查 {0} 的加入地址（retry_join）以及到服务器的网络路径。要检查服务器，请连接其中一台。</translation>
        </message>
        <message numerus="yes">
            <source>{0} clients list no live server: {1}</source>
            <translation>
                <numerusform>{0} 客户端未列出存活的服务器：{1}</numerusform>
            </translation>
        </message>
        <message>
            <source>Too few nodes: {0} alive, {1} expected</source>
            <translation>节点过少：{0} 个存活，预期 {1} 个</translation>
        </message>
        <message>
            <source>Gossip cannot show a node that has never joined</source>
            <translation>gossip 无法反映从未加入的节点</translation>
        </message>
        <message>
            <source>Check that the Kubernetes service exists and has a ready pod, or set publishNotReadyAddresses on it. The name resolves only inside Kubernetes, so connect through a pod from elsewhere.</source>
            <translation>请检查该 Kubernetes 服务是否存在且有就绪的 Pod，或为其设置 publishNotReadyAddresses。该名称只能在 Kubernetes 内部解析，从外部请通过 Pod 连接。</translation>
        </message>
        <message>
            <source>Too few nodes: 1 node without a peer</source>
            <translation>节点过少：仅 1 个节点，没有对端</translation>
        </message>
        <message>
            <source>Check the node&apos;s join addresses, and give Swimscope the address of a second node. If the node is meant to run alone, set the expected nodes to 1.</source>
            <translation>请检查该节点的加入地址，并向 Swimscope 提供第二个节点的地址。如果该节点本应单独运行，请将预期节点数设为 1。</translation>
        </message>
        <message>
            <source>Check that the missing nodes are running and have the right join addresses, key and label.</source>
            <translation>请检查缺少的节点是否在运行，以及加入地址、密钥和集群标签（label）是否正确。</translation>
        </message>
        <message>
            <source>address used by two nodes</source>
            <translation>两个节点使用同一地址</translation>
        </message>
        <message>
            <source>Crash loop on {0} nodes: {1}</source>
            <translation>{0} 个节点反复崩溃：{1}</translation>
        </message>
        <message>
            <source>crash loop</source>
            <translation>反复崩溃</translation>
        </message>
        <message>
            <source>process or host down</source>
            <translation>进程或主机宕机</translation>
        </message>
        <message>
            <source>out of file descriptors</source>
            <translation>文件描述符耗尽</translation>
        </message>
        <message>
            <source>gossip processing blocked</source>
            <translation>gossip 处理阻塞</translation>
        </message>
        <message>
            <source>{0} nodes hung: {1}</source>
            <translation>{0} 个节点挂起：{1}</translation>
        </message>
        <message>
            <source>process hung</source>
            <translation>进程挂起</translation>
        </message>
        <message>
            <source>{0} nodes isolated: {1}</source>
            <translation>{0} 个节点被隔离：{1}</translation>
        </message>
        <message>
            <source>node cut off from its peers</source>
            <translation>节点与其他节点断开</translation>
        </message>
        <message>
            <source>broken link</source>
            <translation>链路中断</translation>
        </message>
        <message>
            <source>one-way link</source>
            <translation>单向链路</translation>
        </message>
        <message>
            <source>firewall on this host</source>
            <translation>本机防火墙</translation>
        </message>
        <message>
            <source>packet loss at this host</source>
            <translation>本机丢包</translation>
        </message>
        <message>
            <source>MTU too small</source>
            <translation>MTU 过小</translation>
        </message>
        <message>
            <source>packet loss throughout the network</source>
            <translation>整个网络丢包</translation>
        </message>
        <message>
            <source>Packet loss at {0} nodes: {1}</source>
            <translation>{0} 个节点丢包：{1}</translation>
        </message>
        <message>
            <source>packet loss at the node</source>
            <translation>节点丢包</translation>
        </message>
        <message>
            <source>partial partition</source>
            <translation>部分分区</translation>
        </message>
        <message>
            <source>network partition</source>
            <translation>网络分区</translation>
        </message>
        <message>
            <source>high latency</source>
            <translation>延迟过高</translation>
        </message>
        <message>
            <source>{0} nodes pause repeatedly: {1}</source>
            <translation>{0} 个节点反复停顿：{1}</translation>
        </message>
        <message>
            <source>process stalls</source>
            <translation>进程停顿</translation>
        </message>
        <message>
            <source>TCP blocked</source>
            <translation>TCP 被阻断</translation>
        </message>
        <message>
            <source>{0} runs on this host, from which the nodes respond only over TCP</source>
            <translation>{0} 运行在本机上，而各节点只通过 TCP 响应本机</translation>
        </message>
        <message>
            <source>UDP blocked</source>
            <translation>UDP 被阻断</translation>
        </message>
        <message>
            <source>{0} nodes suspected or marked down: {1}</source>
            <translation>{0} 个节点被怀疑或被标记为失效：{1}</translation>
        </message>
        <message>
            <source>No node responds at {0}</source>
            <translation>{0} 上没有节点响应</translation>
        </message>
        <message>
            <source>at least {0}</source>
            <translation>至少 {0}</translation>
        </message>
        <message>
            <source>The report lists the last {0} of {1} events.</source>
            <translation>报告列出 {1} 个事件中的最后 {0} 个。</translation>
        </message>
        <message>
            <source>Cannot open {0}: the file requires an older version of Swimscope</source>
            <translation>无法打开 {0}：该文件需要旧版本的 Swimscope</translation>
        </message>
        <message>
            <source>wrong advertise address</source>
            <translation>通告地址错误</translation>
        </message>
        <message>
            <source>{0} cannot reach its peers (only one member view)</source>
            <translation>{0} 无法访问其他节点（只有一份成员视图）</translation>
        </message>
        <message>
            <source>Check the network of {0}, which may be isolated. To check the other nodes, connect from a host that reaches them.</source>
            <translation>请检查 {0} 的网络，该节点可能已被隔离。要检查其他节点，请从能访问它们的主机连接。</translation>
        </message>
        <message>
            <source>Node marked down by peers: {0}</source>
            <translation>节点被其他节点标记为失效：{0}</translation>
        </message>
        <message>
            <source>Missed joins and leaves: {0}</source>
            <translation>遗漏了加入和离开：{0}</translation>
        </message>
        <message>
            <source>Missed user events: {0}</source>
            <translation>遗漏了用户事件：{0}</translation>
        </message>
        <message>
            <source>The member clock of {0} is {1} behind {2}</source>
            <translation>{0} 的成员时钟比 {2} 落后 {1}</translation>
        </message>
        <message>
            <source>The event clock of {0} is {1} behind {2}</source>
            <translation>{0} 的事件时钟比 {2} 落后 {1}</translation>
        </message>
        <message>
            <source>{0}; not decoded: {1}</source>
            <translation>{0}；未解码：{1}</translation>
        </message>
        <message>
            <source>Rings: {0}</source>
            <translation>哈希环：{0}</translation>
        </message>
        <message>
            <source>Writes not tested: gossip does not show the replication factor, the heartbeat timeout or the state of the gRPC ports</source>
            <translation>未测试写入：gossip 不包含副本因子、心跳超时和 gRPC 端口的状态</translation>
        </message>
        <message>
            <source>{0} exited without leaving at {1}</source>
            <translation>{0} 于 {1} 退出，未正常离开</translation>
        </message>
        <message>
            <source>{0} is {1}</source>
            <translation>{0} 处于 {1} 状态</translation>
        </message>
        <message>
            <source>{0} alive</source>
            <translation>{0}存活</translation>
        </message>
        <message>
            <source>{0}, according to one node behind a port forward</source>
            <translation>{0}（依据端口转发后的一个节点）</translation>
        </message>
        <message>
            <source>all {0} nodes alive, {1}</source>
            <translation>全部 {0} 个节点存活，{1}</translation>
        </message>
        <message numerus="yes">
            <source>{0} dead Swimscope nodes</source>
            <translation>
                <numerusform>{0} 个失效的 Swimscope 节点</numerusform>
            </translation>
        </message>
        <message numerus="yes">
            <source>{0}, which appear to have been replaced</source>
            <translation>
                <numerusform>似乎已被替换的 {0}</numerusform>
            </translation>
        </message>
        <message>
            <source>{0} (not counting {1})</source>
            <translation>{0}（不含 {1}）</translation>
        </message>
        <message>
            <source>{0} of {1} ingesters healthy</source>
            <translation>{1} 个 ingester 中有 {0} 个健康</translation>
        </message>
        <message>
            <source>{0} of {1} {2} instances healthy</source>
            <translation>{1} 个 {2} 实例中有 {0} 个健康</translation>
        </message>
        <message numerus="yes">
            <source>{0}, in {1} zones</source>
            <translation>
                <numerusform>{0}，分布在 {1} 个可用区</numerusform>
            </translation>
        </message>
        <message>
            <source>Requests for these instances in {0} are sent to {1}, which is not the address that identifies them in gossip</source>
            <translation>{0} 中发往这些实例的请求会发送到 {1}，而该地址不是它们在 gossip 中的地址</translation>
        </message>
        <message>
            <source>Unexpected ring address: {0} ({1})</source>
            <translation>哈希环地址异常：{0}（{1}）</translation>
        </message>
        <message>
            <source>Instance down: {0} ({1})</source>
            <translation>实例宕机：{0}（{1}）</translation>
        </message>
        <message>
            <source>The instance was stopped but did not unregister</source>
            <translation>该实例已停止，但未注销</translation>
        </message>
        <message>
            <source>Instance lost: {0} ({1})</source>
            <translation>实例失联：{0}（{1}）</translation>
        </message>
        <message>
            <source>Check whether {0} is running, which a port forward cannot show. If it runs, restart it so that it rejoins the cluster.</source>
            <translation>请检查 {0} 是否在运行，通过端口转发无法判断。如果仍在运行，请重启它，使其重新加入集群。</translation>
        </message>
        <message>
            <source>Check the process and the host of {0}, and restart it. If it is permanently gone, select Forget on the page of each ring.</source>
            <translation>请检查 {0} 的进程和主机并重启它。如果它已永久下线，请在每个哈希环的页面上选择 Forget。</translation>
        </message>
        <message>
            <source>Heartbeat stopped: {0} ({1})</source>
            <translation>心跳停止：{0}（{1}）</translation>
        </message>
        <message>
            <source>Instance stuck in {0}: {1} ({2})</source>
            <translation>实例卡在 {0} 状态：{1}（{2}）</translation>
        </message>
        <message>
            <source>{0} in {1}: {2}</source>
            <translation>在 {1} 中为 {0}：{2}</translation>
        </message>
        <message>
            <source>Only one ingester remains: {0}</source>
            <translation>仅剩一个 ingester：{0}</translation>
        </message>
        <message>
            <source>With a replication factor above 1, writes need two ingesters. Gossip does not show the factor.</source>
            <translation>副本因子大于 1 时，写入需要两个 ingester。gossip 不包含副本因子。</translation>
        </message>
        <message>
            <source>Restart the other ingesters, unless the replication factor is 1.</source>
            <translation>除非副本因子为 1，否则请重启其他 ingester。</translation>
        </message>
        <message>
            <source>No ingester in the ring</source>
            <translation>哈希环中没有 ingester</translation>
        </message>
        <message>
            <source>Check that the ingesters are running, and that all components have the same join addresses (memberlist.join_members) and cluster label.</source>
            <translation>请检查 ingester 是否在运行，以及所有组件的加入地址（memberlist.join_members）和集群标签（label）是否相同。</translation>
        </message>
        <message>
            <source>{0} lacks the recent heartbeats of {1}</source>
            <translation>{0} 缺少 {1} 最近的心跳</translation>
        </message>
        <message>
            <source>Outdated copy of the ring: {0}</source>
            <translation>哈希环副本过时：{0}</translation>
        </message>
        <message>
            <source>The ring {0} belongs to {1}</source>
            <translation>哈希环 {0} 属于 {1}</translation>
        </message>
        <message>
            <source>Clusters merged: {0} share one gossip pool</source>
            <translation>集群已合并：{0} 共用一个 gossip 池</translation>
        </message>
        <message>
            <source>With the default ring prefix, each product sends writes to the ingesters of the others</source>
            <translation>使用默认的哈希环前缀时，各产品会把写入发送到其他产品的 ingester</translation>
        </message>
        <message>
            <source>Set a separate memberlist.cluster_label for each product, and restart all nodes.</source>
            <translation>请为每个产品设置不同的 memberlist.cluster_label，并重启所有节点。</translation>
        </message>
        <message>
            <source>Gossip stalled: {0} (learns updates only by push/pull)</source>
            <translation>gossip 停滞：{0}（仅通过 push/pull 获得更新）</translation>
        </message>
        <message>
            <source>The node responds, but received {0} membership updates more than {1} after its peers</source>
            <translation>该节点有响应，但有 {0} 次成员更新比对等节点晚到 {1}以上</translation>
        </message>
        <message>
            <source>Check a goroutine dump of {0} for a NotifyMsg call that does not return, and its log for &quot;handler queue full&quot;.</source>
            <translation>请检查 {0} 的 goroutine 转储中是否有未返回的 NotifyMsg 调用，以及日志中是否有“handler queue full”。</translation>
        </message>
        <message>
            <source>The group of {0} has {1} of {2} ingesters</source>
            <translation>{0} 所在的组拥有 {2} 个 ingester 中的 {1} 个</translation>
        </message>
        <message>
            <source>Check the load on {0} and the network between that node and its peers. Probes are lost, or their acks arrive after the probe timeout.</source>
            <translation>请检查 {0} 的负载及其与对等节点之间的网络。探测丢失，或应答在探测超时后才到达。</translation>
        </message>
        <message>
            <source>Check the load on {0} and the network path to its peers. The node is running and responds to Swimscope.</source>
            <translation>请检查 {0} 的负载及其到对等节点的网络路径。该节点正在运行，并能响应 Swimscope。</translation>
        </message>
        <message>
            <source>Check the log, the load and the clock of {0}. Do not remove the instance from the ring, because its process is running.</source>
            <translation>请检查 {0} 的日志、负载和时钟。其进程仍在运行，请勿从哈希环中移除该实例。</translation>
        </message>
        <message>
            <source>Application state: equal on {0} nodes</source>
            <translation>应用状态：{0} 个节点一致</translation>
        </message>
        <message>
            <source>Application state differs: {0} versions on {1} nodes, unchanged for {2}</source>
            <translation>应用状态不一致：{1} 个节点上有 {0} 个版本，已持续 {2}未变</translation>
        </message>
        <message>
            <source>Application state: {0} versions on {1} nodes; an update may still be spreading</source>
            <translation>应用状态：{1} 个节点上有 {0} 个版本；更新可能仍在传播</translation>
        </message>
        <message>
            <source>metadata changed from {0} to {1}</source>
            <translation>元数据从 {0} 变为 {1}</translation>
        </message>
        <message>
            <source>{0} until {1}, by {2}</source>
            <translation>{0}，截至 {1}，由 {2} 创建</translation>
        </message>
        <message>
            <source>Ring {0}: {1}</source>
            <translation>环 {0}：{1}</translation>
        </message>
        <message>
            <source>Instance</source>
            <translation>实例</translation>
        </message>
        <message>
            <source>Zone</source>
            <translation>可用区</translation>
        </message>
        <message>
            <source>State</source>
            <translation>状态</translation>
        </message>
        <message>
            <source>Read-only</source>
            <translation>只读</translation>
        </message>
        <message>
            <source>Registered</source>
            <translation>注册时间</translation>
        </message>
        <message>
            <source>Heartbeat age</source>
            <translation>距上次心跳</translation>
        </message>
        <message>
            <source>Tokens</source>
            <translation>令牌数</translation>
        </message>
        <message>
            <source>Ownership</source>
            <translation>占比</translation>
        </message>
        <message>
            <source>Outdated on</source>
            <translation>副本过时的节点</translation>
        </message>
        <message>
            <source>expired</source>
            <translation>已过期</translation>
        </message>
        <message>
            <source>pending</source>
            <translation>待生效</translation>
        </message>
        <message>
            <source>active</source>
            <translation>生效中</translation>
        </message>
        <message>
            <source>The state exceeds the memory limit for polls.</source>
            <translation>该状态超出了轮询的内存上限。</translation>
        </message>
        <message>
            <source>The content was not stored. Only its size and checksum are known.</source>
            <translation>内容未保存，仅知道其大小和校验和。</translation>
        </message>
        <message>
            <source>The payload was not stored.</source>
            <translation>载荷未保存。</translation>
        </message>
        <message>
            <source>Lamport clocks: some nodes were behind at their last poll</source>
            <translation>Lamport 时钟：部分节点在上次轮询时落后</translation>
        </message>
        <message>
            <source>Clocks</source>
            <translation>时钟</translation>
        </message>
        <message>
            <source>Member clock</source>
            <translation>成员时钟</translation>
        </message>
        <message>
            <source>Event clock</source>
            <translation>事件时钟</translation>
        </message>
        <message>
            <source>Query clock</source>
            <translation>查询时钟</translation>
        </message>
        <message>
            <source>Marked as left</source>
            <translation>标记为已离开</translation>
        </message>
        <message>
            <source>User events</source>
            <translation>用户事件</translation>
        </message>
        <message>
            <source>Name</source>
            <translation>名称</translation>
        </message>
        <message>
            <source>Lamport time</source>
            <translation>Lamport 时间</translation>
        </message>
        <message>
            <source>Size</source>
            <translation>大小</translation>
        </message>
        <message>
            <source>Silences</source>
            <translation>静默</translation>
        </message>
        <message>
            <source>Matchers</source>
            <translation>匹配器</translation>
        </message>
        <message>
            <source>Author</source>
            <translation>创建者</translation>
        </message>
        <message>
            <source>End time</source>
            <translation>结束时间</translation>
        </message>
        <message>
            <source>Missing on</source>
            <translation>缺少此项的副本</translation>
        </message>
        <message>
            <source>Organization</source>
            <translation>组织</translation>
        </message>
        <message>
            <source>Comment</source>
            <translation>备注</translation>
        </message>
        <message>
            <source>ID</source>
            <translation>ID</translation>
        </message>
        <message>
            <source>Silences on all replicas: {0} of {1}</source>
            <translation>所有副本都有的静默：{0} 条，共 {1} 条</translation>
        </message>
        <message>
            <source>Replicas</source>
            <translation>副本</translation>
        </message>
        <message>
            <source>Notifications</source>
            <translation>通知</translation>
        </message>
        <message>
            <source>Organizations</source>
            <translation>组织</translation>
        </message>
        <message>
            <source>Application state</source>
            <translation>应用状态</translation>
        </message>
        <message>
            <source>Last change</source>
            <translation>上次变化</translation>
        </message>
        <message>
            <source>Application state: {0} versions on {1} nodes</source>
            <translation>应用状态：{1} 个节点上有 {0} 个版本</translation>
        </message>
        <message>
            <source>Not decoded</source>
            <translation>未解码</translation>
        </message>
        <message>
            <source>Parts of the state that Swimscope cannot decode</source>
            <translation>状态中 Swimscope 无法解码的部分</translation>
        </message>
        <message>
            <source>The state of {0} was not stored for this time. It appears after the next poll.</source>
            <translation>未保存 {0} 在此时刻的状态。该状态将在下次轮询后显示。</translation>
        </message>
        <message>
            <source>The state of {0} is incomplete and was not compared.</source>
            <translation>{0} 的状态不完整，未参与比较。</translation>
        </message>
        <message>
            <source>Nodes are polled in turn, so a recent update can appear as a difference. The oldest copy is {0} old.</source>
            <translation>各节点依次轮询，因此最近的更新可能显示为差异。最旧的副本获取于 {0}前。</translation>
        </message>
        <message>
            <source>Authors and the ends of long comments were not stored.</source>
            <translation>创建者和较长备注的末尾未保存。</translation>
        </message>
        <message>
            <source>A table lists at most {0} rows.</source>
            <translation>每个表格最多列出 {0} 行。</translation>
        </message>
        <message numerus="yes">
            <source>Lamport clocks of {0} nodes</source>
            <translation>
                <numerusform>{0} 个节点的 Lamport 时钟</numerusform>
            </translation>
        </message>
        <message numerus="yes">
            <source>{0} recent user events</source>
            <translation>
                <numerusform>{0} 个最近的用户事件</numerusform>
            </translation>
        </message>
        <message numerus="yes">
            <source>{0} silences</source>
            <translation>
                <numerusform>{0} 条静默</numerusform>
            </translation>
        </message>
        <message numerus="yes">
            <source>{0} replicas</source>
            <translation>
                <numerusform>{0} 个副本</numerusform>
            </translation>
        </message>
        <message numerus="yes">
            <source>Application state: equal on all {0} nodes</source>
            <translation>
                <numerusform>应用状态：全部 {0} 个节点一致</numerusform>
            </translation>
        </message>
        <message>
            <source>an SRV name must have the form _SERVICE._tcp.DOMAIN (or enter HOST:PORT without the prefix)</source>
            <translation>SRV 名称的格式必须为 _SERVICE._tcp.DOMAIN（或输入不带前缀的 HOST:PORT）</translation>
        </message>
        <message>
            <source>Not available for a capture</source>
            <translation>不适用于抓包文件</translation>
        </message>
        <message>
            <source>Not available for a recording</source>
            <translation>不适用于记录文件</translation>
        </message>
        <message>
            <source>Some events were dropped because they were read too slowly</source>
            <translation>部分事件因读取过慢而被丢弃</translation>
        </message>
        <message>
            <source>Some events were dropped because they were read too slowly (command results: {0})</source>
            <translation>部分事件因读取过慢而被丢弃（命令结果：{0} 个）</translation>
        </message>
        <message>
            <source>undisputed</source>
            <translation>分歧消除</translation>
        </message>
        <message>
            <source>dropped</source>
            <translation>丢弃</translation>
        </message>
        <message>
            <source>{0} (last of {1} similar events)</source>
            <translation>{0}（{1} 个类似事件中的最后一个）</translation>
        </message>
        <message>
            <source>Internal query {0}</source>
            <translation>内部查询 {0}</translation>
        </message>
        <message>
            <source>Not available while attached to a service, which is read-only</source>
            <translation>附加到服务时为只读，此操作不可用</translation>
        </message>
        <message>
            <source>Cannot run this command on a remote host</source>
            <translation>无法在远程主机上运行此命令</translation>
        </message>
        <message>
            <source>A join will use the {0} timing preset, which matches the measured probe timeout of the nodes.</source>
            <translation>加入时将使用 {0} 时间参数预设，该预设与测得的节点探测超时相符。</translation>
        </message>
        <message>
            <source>The node at {0} does not use the dskit transport.</source>
            <translation>位于 {0} 的节点未使用 dskit 传输。</translation>
        </message>
        <message>
            <source>Set the application to auto-detect.</source>
            <translation>请将应用设为自动检测。</translation>
        </message>
        <message>
            <source>Broadcast (relayed by the recipients, unacknowledged)</source>
            <translation>已广播（由接收方转发，无确认）</translation>
        </message>
        <message>
            <source>Broadcast (unacknowledged, may arrive more than once)</source>
            <translation>已广播（无确认，可能重复到达）</translation>
        </message>
        <message>
            <source>{0}. The envelope is relayed only by Swimscope nodes.</source>
            <translation>{0}。信封仅由 Swimscope 节点转发。</translation>
        </message>
        <message>
            <source>{0}. Reaching {1} of the {2} peers depends on relaying by the application.</source>
            <translation>{0}。{2} 个对端中有 {1} 个需要应用转发才能收到。</translation>
        </message>
        <message>
            <source>Dropped because the broadcast queue is full</source>
            <translation>广播队列已满，已丢弃</translation>
        </message>
        <message>
            <source>Ack sent</source>
            <translation>已发送应答</translation>
        </message>
        <message>
            <source>{0} unhealthy ring instances: {1}</source>
            <translation>{0} 个哈希环实例不健康：{1}</translation>
        </message>
        <message>
            <source>Requests through {0} fail once the heartbeats in its copy of the ring time out</source>
            <translation>一旦 {0} 的哈希环副本中的心跳超时，经过它的请求就会失败</translation>
        </message>
        <message>
            <source>The logs and metrics of the node and its peers</source>
            <translation>该节点及其对等节点的日志和指标</translation>
        </message>
        <message>
            <source>this statement must follow a caption or a question</source>
            <translation>此语句必须跟在说明文字或问题之后</translation>
        </message>
        <message>
            <source>expected a colon before the text, as in &quot;caption at 5s : TEXT&quot;</source>
            <translation>文本前应有冒号，例如“caption at 5s : TEXT”</translation>
        </message>
        <message>
            <source>a lesson supports at most {0} nodes, {1} steps and {2} simulation events</source>
            <translation>一节课最多支持 {0} 个节点、{1} 个步骤和 {2} 个模拟事件</translation>
        </message>
        <message>
            <source>this moment does not occur between the previous step and the end of the run</source>
            <translation>在上一步与运行结束之间没有出现这一时刻</translation>
        </message>
        <message>
            <source>{0} received no ack from {1} before the probe ended. With this timing, the nacks of the helpers usually arrive too late to count.</source>
            <translation>{0} 在探测结束前未收到 {1} 的应答。在这组时间参数下，协助节点的否定应答通常到达得太晚，不会被计入。</translation>
        </message>
        <message>
            <source>Other nodes not polled: a port forward reaches only one node. To poll all nodes, connect through a host or pod of the cluster.</source>
            <translation>未轮询其他节点：端口转发只能到达一个节点。要轮询所有节点，请通过集群中的主机或 Pod 连接。</translation>
        </message>
        <message>
            <source>Pod list not refreshed: {0}</source>
            <translation>Pod 列表未刷新：{0}</translation>
        </message>
        <message>
            <source>Pods: {0} of {1} running pods are members</source>
            <translation>Pod：{1} 个运行中的 Pod 中有 {0} 个是成员</translation>
        </message>
        <message>
            <source>{0}; started less than a minute ago: {1}</source>
            <translation>{0}；启动不足一分钟：{1}</translation>
        </message>
        <message>
            <source>{0}; members outside these pods: {1}</source>
            <translation>{0}；不属于这些 Pod 的成员：{1}</translation>
        </message>
        <message>
            <source>Pod not joined: {0}</source>
            <translation>Pod 未加入集群：{0}</translation>
        </message>
        <message>
            <source>{0} responds at {1}, but its member list contains no other node</source>
            <translation>{0} 在 {1} 有响应，但其成员表中没有其他节点</translation>
        </message>
        <message>
            <source>{0} has been running for more than a minute, but no member list has a live node at {1}</source>
            <translation>{0} 已运行超过一分钟，但没有任何成员表包含位于 {1} 的存活节点</translation>
        </message>
        <message>
            <source>{0} pods not joined: {1}</source>
            <translation>{0} 个 Pod 未加入集群：{1}</translation>
        </message>
        <message>
            <source>Set the gossip key in the connection settings. The cluster is partway through enabling encryption.</source>
            <translation>请在连接设置中填写 Gossip 密钥。该集群尚未完全启用加密。</translation>
        </message>
        <message>
            <source>Set the gossip key in the connection settings. In Consul, Nomad and Serf, the key is the &apos;encrypt&apos; setting.</source>
            <translation>请在连接设置中填写 Gossip 密钥。在 Consul、Nomad 和 Serf 中即“encrypt”配置项。</translation>
        </message>
        <message>
            <source>Install the gossip key on all nodes or on none. To poll the encrypted nodes, set the key in the connection settings.</source>
            <translation>请在所有节点上都安装 Gossip 密钥，或都不安装。如需轮询已加密的节点，请在连接设置中填写密钥。</translation>
        </message>
        <message>
            <source>No step is waiting for an approval</source>
            <translation>没有等待批准的步骤</translation>
        </message>
        <message>
            <source>Invalid output of kubectl: expected a Kubernetes object</source>
            <translation>kubectl 的输出无效：应为 Kubernetes 对象</translation>
        </message>
        <message>
            <source>{0}/{1} has no pod selector</source>
            <translation>{0}/{1} 没有 Pod 选择器</translation>
        </message>
        <message>
            <source>{0} has no running pod</source>
            <translation>{0} 没有运行中的 Pod</translation>
        </message>
        <message>
            <source>Starting the debug container in pod {0}.</source>
            <translation>正在 Pod {0} 中启动调试容器。</translation>
        </message>
        <message>
            <source>Invalid Kubernetes target &quot;{0}&quot;: expected [NAMESPACE/]KIND/NAME[:PORT], where KIND is svc, sts or pod</source>
            <translation>Kubernetes 目标“{0}”无效：应为 [NAMESPACE/]KIND/NAME[:PORT]，其中 KIND 为 svc、sts 或 pod</translation>
        </message>
        <message>
            <source>kubectl is not installed, or its folder is not in PATH</source>
            <translation>未安装 kubectl，或其所在文件夹不在 PATH 中</translation>
        </message>
        <message>
            <source>{0} It cannot be uploaded, because no folder there is writable and allows execution. To use another folder, add &quot;env XDG_CACHE_HOME=FOLDER&quot; to the command.</source>
            <translation>{0}远程主机上没有可写且允许执行的文件夹，因此无法上传。要使用其他文件夹，请在命令中添加“env XDG_CACHE_HOME=FOLDER”。</translation>
        </message>
        <message>
            <source>{0} Check the user name and the password, or load the key into an ssh agent.</source>
            <translation>{0} 请检查用户名和密码，或将密钥加载到 ssh agent。</translation>
        </message>
        <message>
            <source>The container has no shell. For a Kubernetes pod, use a Kubernetes target instead of a command.</source>
            <translation>该容器没有 shell。对于 Kubernetes Pod，请使用 Kubernetes 目标而不是命令。</translation>
        </message>
        <message>
            <source>Listing the pods of {0}.</source>
            <translation>正在列出 {0} 的 Pod。</translation>
        </message>
        <message>
            <source>Connecting to pod {0}.</source>
            <translation>正在连接到 Pod {0}。</translation>
        </message>
        <message>
            <source>Approved</source>
            <translation>已批准</translation>
        </message>
        <message>
            <source>The debug container cannot run {0} ({1}). Set an image with a shell that the cluster can pull.</source>
            <translation>调试容器无法运行 {0}（{1}）。请设置集群能够拉取且带有 shell 的镜像。</translation>
        </message>
        <message>
            <source>{0}: {1}. Check that swimscope-node serve is running and has this path as its socket setting.</source>
            <translation>{0}：{1}。请检查 swimscope-node serve 是否正在运行，且其 socket 设置为此路径。</translation>
        </message>
        <message>
            <source>kubectl: {0} in the context&apos;s namespace. To select another one, use NAMESPACE/KIND/NAME.</source>
            <translation>kubectl：{0}（在该上下文的命名空间中）。要选择其他命名空间，请使用 NAMESPACE/KIND/NAME。</translation>
        </message>
        <message>
            <source>swimscope-node was killed in pod {0}, because its container ended or ran out of memory</source>
            <translation>Pod {0} 中的 swimscope-node 被终止，因为其容器已结束或内存不足</translation>
        </message>
        <message>
            <source>pod not running</source>
            <translation>Pod 未运行</translation>
        </message>
        <message>
            <source>Check why pod {0} ended without a graceful leave. In its namespace, run &quot;kubectl events --for pod/{0}&quot;.</source>
            <translation>请检查 Pod {0} 为何未正常离开就已结束。请在其命名空间中运行“kubectl events --for pod/{0}”。</translation>
        </message>
        <message>
            <source>Pod {0} has ended. {1}</source>
            <translation>Pod {0} 已结束。{1}</translation>
        </message>
        <message>
            <source>The host key has changed, which can indicate an attack. Run the ssh command in a terminal for details.</source>
            <translation>主机密钥已更改，这可能表示存在攻击。请在终端中运行该 ssh 命令以查看详情。</translation>
        </message>
        <message>
            <source>a key is set, but the node accepts only plaintext</source>
            <translation>已设置密钥，但该节点只接受明文</translation>
        </message>
        <message>
            <source>the node returned an error. Check its key and its log.</source>
            <translation>节点返回了错误。请检查其密钥和日志。</translation>
        </message>
        <message>
            <source>Usage: accept</source>
            <translation>用法：accept</translation>
        </message>
        <message>
            <source>Cannot accept: no join is waiting for confirmation</source>
            <translation>无法接受：没有等待确认的加入操作</translation>
        </message>
        <message>
            <source>Cannot send over UDP in TCP only mode. Send the message over TCP instead.</source>
            <translation>仅 TCP 模式下无法通过 UDP 发送。请改用 TCP 发送。</translation>
        </message>
        <message>
            <source>the node is dead or has left</source>
            <translation>该节点已失效或已离开</translation>
        </message>
        <message>
            <source>this Swimscope node has not joined a cluster yet</source>
            <translation>此 Swimscope 节点尚未加入集群</translation>
        </message>
        <message>
            <source>this Swimscope node is a member of another cluster</source>
            <translation>此 Swimscope 节点是另一个集群的成员</translation>
        </message>
        <message>
            <source>no other node has returned a member list</source>
            <translation>没有其他节点返回成员表</translation>
        </message>
        <message>
            <source>The program may assign work to the local node.</source>
            <translation>该程序可能会向本地节点分配任务。</translation>
        </message>
        <message>
            <source>The local node shares the IP address {0} with {1}. A program that identifies peers by IP address may remove the wrong peer when Swimscope leaves.</source>
            <translation>本地节点与 {1} 共用 IP 地址 {0}。按 IP 地址识别节点的程序可能在 Swimscope 离开时误删其他节点。</translation>
        </message>
        <message>
            <source>All nodes will list the local node, probe it and detect when it leaves.</source>
            <translation>所有节点都会将本地节点加入成员表，对其进行探测，并能发现其离开。</translation>
        </message>
        <message>
            <source>The seeds belong to different clusters, and joining would merge them permanently.</source>
            <translation>这些种子节点属于不同的集群，加入会将它们永久合并。</translation>
        </message>
        <message>
            <source>Swimscope is observing until the risks are accepted.</source>
            <translation>接受这些风险之前，Swimscope 仅进行观察。</translation>
        </message>
        <message>
            <source>Swimscope is observing until the join is confirmed.</source>
            <translation>确认加入之前，Swimscope 仅进行观察。</translation>
        </message>
        <message>
            <source>Direct messages need no join.</source>
            <translation>发送单播消息无需加入。</translation>
        </message>
        <message>
            <source>The name {0} belongs to the agent last seen at {1}. If that agent restarts, it will lose the name conflict and stop gossiping.</source>
            <translation>名称 {0} 属于最后出现在 {1} 的 agent。该 agent 重启后会在名称冲突中落败并停止 Gossip。</translation>
        </message>
        <message>
            <source>The cluster lists the name {0} as failed or left, and the UDP query for its owner timed out.</source>
            <translation>集群将名称 {0} 列为已失效或已离开，而查询其所有者的 UDP 请求已超时。</translation>
        </message>
        <message>
            <source>Sample: a node may miss it</source>
            <translation>采样：可能漏收</translation>
        </message>
        <message>
            <source>The cluster runs an unknown program.</source>
            <translation>该集群运行的是未知程序。</translation>
        </message>
        <message>
            <source>Cannot send: the local node has not joined the cluster.</source>
            <translation>无法发送：本地节点尚未加入集群。</translation>
        </message>
        <message>
            <source>Only nodes of another cluster respond. Checking that cluster before joining it.</source>
            <translation>只有另一个集群的节点在响应。加入前将先检查该集群。</translation>
        </message>
        <message>
            <source>The demo cluster has no node named {0}</source>
            <translation>演示集群中没有名为 {0} 的节点</translation>
        </message>
        <message>
            <source>Cannot start the demo cluster: the nodes did not join</source>
            <translation>无法启动演示集群：节点未能相互加入</translation>
        </message>
        <message>
            <source>Cannot start the demo cluster: {0}</source>
            <translation>无法启动演示集群：{0}</translation>
        </message>
        <message>
            <source>Cannot restart {0}: the node is still running</source>
            <translation>无法重启 {0}：该节点仍在运行</translation>
        </message>
        <message>
            <source>an explanation must follow &quot;question&quot;, &quot;wrong&quot;, &quot;fail&quot; or &quot;done&quot;</source>
            <translation>explanation 必须跟在 &quot;question&quot;、&quot;wrong&quot;、&quot;fail&quot; 或 &quot;done&quot; 之后</translation>
        </message>
        <message>
            <source>invalid speed: expected 1, 5 or 20</source>
            <translation>速度无效：应为 1、5 或 20</translation>
        </message>
        <message>
            <source>the lab supports at most {0} nodes</source>
            <translation>实验室最多支持 {0} 个节点</translation>
        </message>
        <message>
            <source>another version of Swimscope saved this run</source>
            <translation>该运行记录由其他版本的 Swimscope 保存</translation>
        </message>
        <message>
            <source>a run lasts at most {0}</source>
            <translation>一次运行最长为 {0}</translation>
        </message>
        <message>
            <source>{0} received no ack from {1}, directly or through a helper, before the probe ended.</source>
            <translation>探测结束前，{0} 既没有直接收到 {1} 的应答，也没有通过协助节点收到。</translation>
        </message>
        <message>
            <source>{0} does not store &quot;{1}&quot;</source>
            <translation>{0} 没有存储“{1}”</translation>
        </message>
        <message>
            <source>invalid protocol: expected swim, memberlist or lifeguard</source>
            <translation>协议无效：应为 swim、memberlist 或 lifeguard</translation>
        </message>
        <message>
            <source>The service runs swimscope-node {0}, whose protocol differs from that of {1}. Install the same version on both sides, and restart the service.</source>
            <translation>服务运行的是 swimscope-node {0}，其协议与 {1} 的协议不同。请在两端安装相同版本，并重启服务。</translation>
        </message>
        <message>
            <source>Invalid {0}: expected a value that is not empty</source>
            <translation>{0} 无效：应为非空值</translation>
        </message>
        <message>
            <source>Invalid {0}: expected true or false</source>
            <translation>{0} 无效：应为 true 或 false</translation>
        </message>
        <message>
            <source>Invalid {0}: expected an integer from {1} to {2}</source>
            <translation>{0} 无效：应为 {1} 到 {2} 之间的整数</translation>
        </message>
        <message>
            <source>Invalid {0}: expected a duration such as 500ms, 5s or 1m</source>
            <translation>{0} 无效：应为时长，例如 500ms、5s 或 1m</translation>
        </message>
        <message>
            <source>Invalid {0}: expected 1k to 100G bytes per second, such as 64k or 1.5M</source>
            <translation>{0} 无效：应为每秒 1k 到 100G 字节，例如 64k 或 1.5M</translation>
        </message>
        <message>
            <source>Invalid {0}: expected one of {1}</source>
            <translation>{0} 无效：应为 {1} 之一</translation>
        </message>
        <message>
            <source>Invalid {0}: expected KEY=VALUE</source>
            <translation>{0} 无效：应为 KEY=VALUE</translation>
        </message>
        <message>
            <source>Unknown setting &quot;{0}&quot;</source>
            <translation>未知设置“{0}”</translation>
        </message>
        <message>
            <source>Invalid {0}: expected one value</source>
            <translation>{0} 无效：应为单个值</translation>
        </message>
        <message>
            <source>Plaintext responses are ignored, because this cluster was encrypted in an earlier session. If encryption has been disabled, connect once without a key.</source>
            <translation>此集群在之前的会话中已加密，因此将忽略明文响应。如果已停用加密，请在不使用密钥的情况下连接一次。</translation>
        </message>
        <message>
            <source>{0} h</source>
            <translation>{0} 小时</translation>
        </message>
        <message>
            <source>{0} d {1}:{2}</source>
            <translation>{0} 天 {1}:{2}</translation>
        </message>
        <message>
            <source>{0} d</source>
            <translation>{0} 天</translation>
        </message>
        <message>
            <source>{0} B</source>
            <translation>{0} B</translation>
        </message>
        <message>
            <source>{0} kB</source>
            <translation>{0} kB</translation>
        </message>
        <message>
            <source>{0} MB</source>
            <translation>{0} MB</translation>
        </message>
        <message>
            <source>{0} Swimscope can upload it ({1}) to {2}.</source>
            <translation>{0}Swimscope 可以将其（{1}）上传到 {2}。</translation>
        </message>
        <message>
            <source>Uploading swimscope-node: {0} of {1}.</source>
            <translation>正在上传 swimscope-node：{0} / {1}。</translation>
        </message>
        <message>
            <source>Downloading the history ({0}).</source>
            <translation>正在下载历史记录（{0}）。</translation>
        </message>
        <message>
            <source>Known only from the history, and not to any responding node: {0}</source>
            <translation>仅见于历史记录，有响应的节点均未列出：{0}</translation>
        </message>
        <message>
            <source>Check whether {0} should be running. If not, right-click its row and select Forget.</source>
            <translation>检查 {0} 是否应当运行。如果不应运行，请右键单击它所在的行并选择“忘记”。</translation>
        </message>
        <message>
            <source>Invalid {0}: expected a number</source>
            <translation>{0} 无效：应为数字</translation>
        </message>
        <message>
            <source>Invalid {0}: expected a command such as &apos;ssh bastion&apos;, of at most {1} bytes</source>
            <translation>{0} 无效：应为 &apos;ssh bastion&apos; 之类的命令，且不超过 {1} 字节</translation>
        </message>
        <message>
            <source>{0} requires {1}</source>
            <translation>{0} 需要 {1}</translation>
        </message>
        <message>
            <source>Cannot combine {0} with {1}</source>
            <translation>{0} 不能与 {1} 同时使用</translation>
        </message>
        <message>
            <source>{0} requires {1} or {2}</source>
            <translation>{0} 需要 {1} 或 {2}</translation>
        </message>
        <message>
            <source>a cause from another version</source>
            <translation>来自其他版本的原因</translation>
        </message>
        <message>
            <source>Cannot read the recording: an older version of Swimscope made it</source>
            <translation>无法读取录制数据：它由较旧版本的 Swimscope 生成</translation>
        </message>
        <message>
            <source>The history has a gap of {0}. {1}</source>
            <translation>历史记录存在 {0} 的中断。{1}</translation>
        </message>
        <message>
            <source>No data: this part of the history cannot be read</source>
            <translation>无数据：无法读取这部分历史记录</translation>
        </message>
        <message>
            <source>Check that {0} is the gossip port (defaults: {1}).</source>
            <translation>请检查 {0} 是否为 Gossip 端口（默认：{1}）。</translation>
        </message>
        <message>
            <source>Cannot send: {0} servers parse every message as a Serf message.</source>
            <translation>无法发送：{0} 服务器会把每条消息都当作 Serf 消息解析。</translation>
        </message>
        <message>
            <source>Cannot send: {0} agents accept only user events and queries, which require Join mode.</source>
            <translation>无法发送：{0} agent 只接受用户事件和查询，这需要加入模式。</translation>
        </message>
        <message>
            <source>Cannot send: {0} servers ignore user events in this pool.</source>
            <translation>无法发送：{0} 服务器会忽略此池中的用户事件。</translation>
        </message>
        <message>
            <source>{0} agents reject a LAN peer whose dc tag differs from their own</source>
            <translation>{0} agent 会拒绝 dc 标签与自己不同的 LAN 节点</translation>
        </message>
        <message>
            <source>No quorum in {0}: {1} has never elected a leader</source>
            <translation>{0} 未达到法定人数：{1} 从未选出 leader</translation>
        </message>
        <message>
            <source>Gossip healthy</source>
            <translation>Gossip 健康</translation>
        </message>
        <message>
            <source>all {0} nodes alive</source>
            <translation>{0} 个节点全部存活</translation>
        </message>
        <message>
            <source>{0}, {1} sampled</source>
            <translation>{0}，已抽样 {1}</translation>
        </message>
        <message>
            <source>Set bootstrap_expect instead of bootstrap mode on {0}. Separate Raft clusters do not merge, so compare the output of this command on each server: {1}</source>
            <translation>请在 {0} 上设置 bootstrap_expect，不要使用 bootstrap 模式。独立的 Raft 集群不会合并，因此请在每台服务器上比较此命令的输出：{1}</translation>
        </message>
        <message>
            <source>Set the same bootstrap_expect on {0}. A new cluster elects no leader while the values differ.</source>
            <translation>请在 {0} 上设置相同的 bootstrap_expect。取值不同时，新集群不会选出 leader。</translation>
        </message>
        <message>
            <source>More servers than expected in {0}: {1} instead of {2}</source>
            <translation>{0} 中的服务器多于预期：实际 {1} 台，预期 {2} 台</translation>
        </message>
        <message>
            <source>Either servers were added, or two clusters have merged</source>
            <translation>可能是新增了服务器，也可能是两个集群已合并</translation>
        </message>
        <message>
            <source>Check that {0} list the same Raft peers. On each, run: {1}</source>
            <translation>请检查 {0} 列出的 Raft 对等节点是否相同。在每台服务器上运行：{1}</translation>
        </message>
        <message>
            <source>No quorum in {0}: too few {1} servers respond</source>
            <translation>{0} 未达到法定人数：有响应的 {1} 服务器过少</translation>
        </message>
        <message>
            <source>Check the network between {0}.</source>
            <translation>请检查 {0} 之间的网络。</translation>
        </message>
        <message>
            <source>Check the region setting of {0}. Each of the regions {1} needs {2} servers of its own.</source>
            <translation>请检查 {0} 的 region 设置。区域 {1} 各自需要 {2} 台服务器。</translation>
        </message>
        <message>
            <source>Check that {0} can reach each other&apos;s RPC port, and check their logs for Raft, TLS and disk errors.</source>
            <translation>请检查 {0} 能否互相访问 RPC 端口，并检查其日志中的 Raft、TLS 和磁盘错误。</translation>
        </message>
        <message>
            <source>Raft peers that do not respond</source>
            <translation>无响应的 Raft 对等节点</translation>
        </message>
        <message>
            <source>{0} server lost in {1}: {2}</source>
            <translation>{1} 中的 {0} 服务器失联：{2}</translation>
        </message>
        <message>
            <source>Check why {0} is missing, and restore it unless another server replaces it.</source>
            <translation>请检查 {0} 缺失的原因；如果没有其他服务器替代它，请将其恢复。</translation>
        </message>
        <message>
            <source>{0} server left gracefully in {1}: {2}</source>
            <translation>{1} 中的 {0} 服务器已正常离开：{2}</translation>
        </message>
        <message>
            <source>Check whether {0} was meant to leave. If so, add another server or lower bootstrap_expect.</source>
            <translation>请检查 {0} 是否按计划离开。如果是，请添加其他服务器或调低 bootstrap_expect。</translation>
        </message>
        <message>
            <source>Check the log of the leader {0} for errors about adding {1}.</source>
            <translation>请检查 leader {0} 的日志中有关添加 {1} 的错误。</translation>
        </message>
        <message>
            <source>Check that all {0} servers are running and have joined {1}.</source>
            <translation>请检查全部 {0} 台服务器是否都在运行并已加入 {1}。</translation>
        </message>
        <message>
            <source>Servers responding: {0} of {1} expected</source>
            <translation>有响应的服务器：{0} 台，预期 {1} 台</translation>
        </message>
        <message>
            <source>Largest group of servers</source>
            <translation>最大的服务器分组</translation>
        </message>
        <message>
            <source>The leader was not checked. To check it, run: {0}</source>
            <translation>未检查 leader。如需检查，请运行：{0}</translation>
        </message>
        <message>
            <source>Servers: not polled yet</source>
            <translation>服务器：尚未轮询</translation>
        </message>
        <message numerus="yes">
            <source>leaders {0}</source>
            <translation>
                <numerusform>leader 为 {0}</numerusform>
            </translation>
        </message>
        <message>
            <source>a name that sorts before an Alertmanager replica delays its notifications</source>
            <translation>排在 Alertmanager 副本之前的名称会延迟该副本的通知</translation>
        </message>
        <message>
            <source>The rings of {0} are omitted, because that node has no peer.</source>
            <translation>已省略 {0} 的哈希环，因为该节点没有其他节点。</translation>
        </message>
        <message>
            <source>dskit (Loki, Mimir, Tempo)</source>
            <translation>dskit（Loki、Mimir、Tempo）</translation>
        </message>
        <message>
            <source>Nodes respond, but none lists the local node. Nomad admits only its own servers. Use Observe mode.</source>
            <translation>节点有响应，但都没有列出本地节点。Nomad 只接纳自己的服务器。请使用“观察”模式。</translation>
        </message>
        <message>
            <source>Serf (including Consul and Nomad)</source>
            <translation>Serf（包括 Consul 和 Nomad）</translation>
        </message>
        <message>
            <source>Encoded as a {0} event with ID {1}</source>
            <translation>已编码为 {0} 事件，ID 为 {1}</translation>
        </message>
        <message>
            <source>Joining as {0}, because {1}.</source>
            <translation>以 {0} 的名称加入，因为{1}。</translation>
        </message>
        <message>
            <source>Invalid application &quot;{0}&quot;: expected {1}</source>
            <translation>应用“{0}”无效：应为 {1}</translation>
        </message>
        <message>
            <source>Application state differs and keeps changing: no poll in {0} found it equal on all nodes</source>
            <translation>应用状态不一致且持续变化：{0} 内没有一次轮询发现它在所有节点上相同</translation>
        </message>
        <message>
            <source>cloud auto-join is not supported (enter the address of one node)</source>
            <translation>不支持云自动加入（请输入一个节点的地址）</translation>
        </message>
        <message>
            <source>Check whether this is {0}, which gossips over HTTP/2 on this port. Swimscope cannot use that transport, so use the program&apos;s own cluster page.</source>
            <translation>请检查这是否是 {0}，它在此端口上通过 HTTP/2 传播 Gossip。Swimscope 无法使用该传输方式，请改用该程序自己的集群页面。</translation>
        </message>
        <message>
            <source>{0} is running at {1}</source>
            <translation>{0} 正在 {1} 上运行</translation>
        </message>
        <message>
            <source>Processes with one ID overwrite each other&apos;s ring entry</source>
            <translation>ID 相同的进程会互相覆盖对方的环条目</translation>
        </message>
        <message numerus="yes">
            <source>Duplicate instance IDs: {0}</source>
            <translation>
                <numerusform>实例 ID 重复：{0}</numerusform>
            </translation>
        </message>
        <message>
            <source>Notification log lags on {0}</source>
            <translation>{0} 上的通知日志滞后</translation>
        </message>
        <message numerus="yes">
            <source>{0} had not received {1} updates, one of them at least {2} after its notification</source>
            <translation>
                <numerusform>{0} 有 {1} 条更新尚未收到，其中一条距其通知已至少 {2}</numerusform>
            </translation>
        </message>
        <message>
            <source>no partition is active yet</source>
            <translation>尚无活动的分区</translation>
        </message>
        <message>
            <source>{0} is not serving partition {1} ({2})</source>
            <translation>{0} 未在为分区 {1} 提供服务（{2}）</translation>
        </message>
        <message>
            <source>Partition</source>
            <translation>分区</translation>
        </message>
        <message>
            <source>Owners</source>
            <translation>所有者</translation>
        </message>
        <message>
            <source>Unhealthy owners</source>
            <translation>不健康的所有者</translation>
        </message>
        <message>
            <source>{0} has {1} pending and {2} inactive partitions</source>
            <translation>{0} 有 {1} 个待定分区和 {2} 个非活动分区</translation>
        </message>
        <message>
            <source>Check that the owners are running. After a canceled scale-down, set the partitions to Active on the page of the partition ring.</source>
            <translation>请检查所有者是否正在运行。如果取消了缩容，请在分区环页面上将分区设为 Active。</translation>
        </message>
        <message>
            <source>Partition {0} has no owner</source>
            <translation>分区 {0} 没有所有者</translation>
        </message>
        <message>
            <source>Owners of partition {0}: {1}</source>
            <translation>分区 {0} 的所有者：{1}</translation>
        </message>
        <message>
            <source>Restart an owner of each partition. Forgetting an instance does not help, because the partition stays active.</source>
            <translation>请为每个分区重启一个所有者。遗忘实例没有帮助，因为分区仍处于活动状态。</translation>
        </message>
        <message>
            <source>The instance owns no partition</source>
            <translation>该实例不是任何分区的所有者</translation>
        </message>
        <message>
            <source>Partition owner down: {0} (partition {1})</source>
            <translation>分区所有者宕机：{0}（分区 {1}）</translation>
        </message>
        <message>
            <source>The instance is in no hash ring, but it is still an owner in {0}</source>
            <translation>该实例不在任何哈希环中，但仍是 {0} 中的所有者</translation>
        </message>
        <message>
            <source>Restart {0}. If it is permanently gone, remove it as an owner of the partition.</source>
            <translation>请重启 {0}。如果它已永久下线，请将其从该分区的所有者中移除。</translation>
        </message>
        <message>
            <source>The start was not observed. The condition is routine for {0}, and a fault if it lasts longer.</source>
            <translation>未观察到开始时间。该状况在 {0} 内属于正常现象，持续更久则为故障。</translation>
        </message>
        <message>
            <source>For example: {0}</source>
            <translation>例如：{0}</translation>
        </message>
        <message>
            <source>at {0}</source>
            <translation>{0}</translation>
        </message>
        <message>
            <source>between {0} and {1}</source>
            <translation>{0} 至 {1} 之间</translation>
        </message>
        <message>
            <source>before {0}</source>
            <translation>{0} 之前</translation>
        </message>
        <message>
            <source>member views</source>
            <translation>成员视图</translation>
        </message>
        <message>
            <source>links</source>
            <translation>链路</translation>
        </message>
        <message>
            <source>servers</source>
            <translation>服务器</translation>
        </message>
        <message>
            <source>{0} alive, but a check fails ({1})</source>
            <translation>{0}存活，但有一项检查失败（{1}）</translation>
        </message>
        <message>
            <source>{0} alive, still checking {1}</source>
            <translation>{0}存活，仍在检查：{1}</translation>
        </message>
        <message>
            <source>No node responds at its advertise address</source>
            <translation>没有节点在其通告地址上响应</translation>
        </message>
        <message>
            <source>Either this host is outside the cluster&apos;s network, or the advertise addresses are wrong</source>
            <translation>本机位于集群网络之外，或者通告地址有误</translation>
        </message>
        <message>
            <source>Check whether the peers reach that address. On the host of another node, run: swimscope-node doctor {0}</source>
            <translation>请检查其他节点能否访问该地址。请在另一个节点的主机上运行：swimscope-node doctor {0}</translation>
        </message>
        <message>
            <source>Unreachable advertise addresses on all nodes</source>
            <translation>所有节点的通告地址均不可达</translation>
        </message>
        <message>
            <source>No node responds at its advertise address, and the nodes keep marking each other as suspect or dead</source>
            <translation>没有节点在其通告地址上响应，且各节点不断将彼此标记为可疑或死亡</translation>
        </message>
        <message>
            <source>Set the advertise address of each node to one that its peers can reach, such as {0} for {1}.</source>
            <translation>请将每个节点的通告地址设为其他节点可访问的地址，例如将 {1} 设为 {0}。</translation>
        </message>
        <message>
            <source>Nodes on other hosts cannot reach this address</source>
            <translation>其他主机上的节点无法访问此地址</translation>
        </message>
        <message>
            <source>Wrong advertise address on {0} nodes: {1}</source>
            <translation>{0} 个节点的通告地址有误：{1}</translation>
        </message>
        <message>
            <source>Nodes keep crashing and are replaced</source>
            <translation>节点不断崩溃并被替换</translation>
        </message>
        <message>
            <source>Nodes keep crashing, and the node count has dropped</source>
            <translation>节点不断崩溃，节点数已减少</translation>
        </message>
        <message>
            <source>Down and not replaced yet</source>
            <translation>已宕机且尚未被替换</translation>
        </message>
        <message>
            <source>{0} nodes exited without leaving in the last {1}, and new nodes took their place</source>
            <translation>最近 {1} 内有 {0} 个节点未执行离开即退出，并已由新节点取代</translation>
        </message>
        <message>
            <source>Check the logs of the crashed nodes. If they are stopped on purpose, make them leave gracefully.</source>
            <translation>请检查崩溃节点的日志。如果它们是被有意停止的，请让它们优雅离开。</translation>
        </message>
        <message>
            <source>{0} of the {1} with {2}</source>
            <translation>带有 {2} 的 {1} 个节点中的 {0} 个</translation>
        </message>
        <message>
            <source>{0}, {1} times</source>
            <translation>{0}，共 {1} 次</translation>
        </message>
        <message>
            <source>{0}, about {1} each</source>
            <translation>{0}，每次约 {1}</translation>
        </message>
        <message>
            <source>Check whether the condition lasts for {0} more.</source>
            <translation>请检查该状况是否再持续 {0}。</translation>
        </message>
        <message>
            <source>{0} If the key is right, check whether the agent has an older keyring file (Consul: serf/local.keyring), or set the label.</source>
            <translation>{0}如果密钥正确，请检查 agent 是否有较旧的密钥环文件（Consul：serf/local.keyring），或设置标签。</translation>
        </message>
        <message>
            <source>{0} If the key is right, check whether the agent has an older keyring file (Consul: serf/local.keyring).</source>
            <translation>{0}如果密钥正确，请检查 agent 是否有较旧的密钥环文件（Consul：serf/local.keyring）。</translation>
        </message>
        <message>
            <source>Not current: this evidence is from before the connection was lost</source>
            <translation>非当前状态：以下证据来自连接丢失之前</translation>
        </message>
        <message>
            <source>Check whether {0} is still down.</source>
            <translation>请检查 {0} 是否仍处于宕机状态。</translation>
        </message>
        <message>
            <source>{0} nodes reported down (partly verified): {1}</source>
            <translation>{0} 个节点被报告为宕机（部分已验证）：{1}</translation>
        </message>
        <message>
            <source>Swimscope has not reached the hosts of {0}, so they may still be running</source>
            <translation>Swimscope 尚未连通 {0} 的主机，因此它们可能仍在运行</translation>
        </message>
        <message>
            <source>Run Swimscope on a cluster host if this host is behind NAT, or else check that the firewalls allow inbound UDP.</source>
            <translation>如果本机位于 NAT 之后，请在集群主机上运行 Swimscope；否则请检查防火墙是否允许入站 UDP。</translation>
        </message>
        <message>
            <source>The local node will join with this change</source>
            <translation>本地节点加入时将应用此更改</translation>
        </message>
        <message>
            <source>Cannot show the health score: the local node is not running</source>
            <translation>无法显示本地健康系数：本地节点未运行</translation>
        </message>
        <message>
            <source>Cannot change the keys: {0}</source>
            <translation>无法更改密钥：{0}</translation>
        </message>
        <message>
            <source>No seed has returned a member list of the cluster</source>
            <translation>没有种子节点返回该集群的成员表</translation>
        </message>
        <message>
            <source>Nodes cannot ping this host over UDP and would repeatedly suspect the local node. Behind NAT, join from a cluster host. Otherwise, check that the firewalls allow inbound UDP.</source>
            <translation>节点无法通过 UDP ping 本机，因此会反复怀疑本地节点。如果位于 NAT 之后，请从集群主机加入；否则请检查防火墙是否允许入站 UDP。</translation>
        </message>
        <message>
            <source>Checking the cluster before joining.</source>
            <translation>正在进行加入前的集群检查。</translation>
        </message>
        <message>
            <source>The local node&apos;s only remaining peers are other Swimscope nodes.</source>
            <translation>本地节点的对端节点只剩下其他 Swimscope 节点。</translation>
        </message>
        <message>
            <source>No leave message was sent because the local node had no peers.</source>
            <translation>本地节点没有对端节点，因此未发送离开消息。</translation>
        </message>
        <message>
            <source>Cannot join: the command was interrupted</source>
            <translation>无法加入：命令已中断</translation>
        </message>
        <message>
            <source>This host&apos;s address changed from {0} to {1}. Rejoining with the new address.</source>
            <translation>本机地址已从 {0} 变为 {1}。正在使用新地址重新加入。</translation>
        </message>
        <message>
            <source>No traffic received from any peer. Stopping the local node so that it does not spread false suspicions when it rejoins.</source>
            <translation>未收到任何对端节点的流量。正在停止本地节点，以免重新加入时传播错误的怀疑。</translation>
        </message>
        <message>
            <source>Cannot join through {0}: the node has stopped or left</source>
            <translation>无法通过 {0} 加入：该节点已停止或离开</translation>
        </message>
        <message>
            <source>Sent to {0}</source>
            <translation>已发送至 {0}</translation>
        </message>
        <message numerus="yes">
            <source>{0} copies from {1} senders</source>
            <translation>
                <numerusform>{0} 份副本，来自 {1} 个发送方</numerusform>
            </translation>
        </message>
        <message>
            <source>no key decrypts the packet</source>
            <translation>没有密钥能解密该数据包</translation>
        </message>
        <message>
            <source>{0} is suspect in the member list of {1}</source>
            <translation>在 {1} 的成员表中，{0} 为可疑</translation>
        </message>
        <message>
            <source>{0} is dead in the member list of {1}</source>
            <translation>在 {1} 的成员表中，{0} 已失效</translation>
        </message>
        <message>
            <source>The capture has only the traffic of {0}</source>
            <translation>抓包中只有 {0} 的流量</translation>
        </message>
        <message>
            <source>Some packets of the capture could not be decoded</source>
            <translation>抓包中的部分数据包无法解码</translation>
        </message>
        <message>
            <source>Cannot read the capture: {0}. Record one with: {1}</source>
            <translation>无法读取抓包：{0}。请用此命令抓包：{1}</translation>
        </message>
        <message>
            <source>Cannot read the capture after frame {0}: {1}. Record it again, and stop it with Ctrl+C: {2}</source>
            <translation>无法读取第 {0} 帧之后的抓包：{1}。请重新抓包，并用 Ctrl+C 停止：{2}</translation>
        </message>
        <message>
            <source>The snapshot length has cut packets at {0} bytes, so states and messages are missing. Record whole packets with: {1}</source>
            <translation>快照长度将数据包截断为 {0} 字节，因此缺少状态和消息。请用此命令抓取完整的数据包：{1}</translation>
        </message>
        <message>
            <source>Cannot decrypt some packets, the first from {0}. Add the gossip key of that node.</source>
            <translation>无法解密部分数据包，第一个来自 {0}。请添加该节点的 gossip 密钥。</translation>
        </message>
        <message>
            <source>No given key decrypts the capture. Check the gossip key.</source>
            <translation>给定的密钥都无法解密此抓包。请检查 gossip 密钥。</translation>
        </message>
        <message>
            <source>The capture is encrypted. Set the gossip key.</source>
            <translation>抓包已加密。请设置 gossip 密钥。</translation>
        </message>
        <message>
            <source>The gossip in the capture has no label. Remove the label.</source>
            <translation>抓包中的 gossip 没有集群标识。请移除集群标识。</translation>
        </message>
        <message>
            <source>The gossip in the capture has the label &quot;{0}&quot;. Set that label or none.</source>
            <translation>抓包中 gossip 的集群标识为“{0}”。请设置该集群标识或留空。</translation>
        </message>
        <message>
            <source>No gossip was found in the capture. Run this on a host of the cluster: {0}</source>
            <translation>抓包中未找到 gossip。请在集群的一台主机上运行：{0}</translation>
        </message>
        <message>
            <source>The capture has only the traffic of {0}. Packets between the other hosts are not visible.</source>
            <translation>抓包中只有 {0} 的流量。其他主机之间的数据包不可见。</translation>
        </message>
        <message>
            <source>Large packets are missing, because the capture has only their first IP fragments. Record without a port filter: {0}</source>
            <translation>抓包中只有大数据包的第一个 IP 分片，因此缺少这些数据包。请不带端口过滤器重新抓包：{0}</translation>
        </message>
        <message>
            <source>Spread time by cluster size</source>
            <translation>传播时间与集群规模</translation>
        </message>
        <message>
            <source>The time until 90% of the other nodes have a change of one node&apos;s metadata.</source>
            <translation>一个节点的元数据变更到达 90% 的其他节点所需的时间。</translation>
        </message>
        <message>
            <source>Spread time (s)</source>
            <translation>传播时间（秒）</translation>
        </message>
        <message>
            <source>False positives by packet loss</source>
            <translation>误报与丢包率</translation>
        </message>
        <message>
            <source>How often a running node is declared dead in {0} protocol periods.</source>
            <translation>在 {0} 个协议周期内，运行中的节点被判定失效的次数。</translation>
        </message>
        <message>
            <source>Packet loss (%)</source>
            <translation>丢包率（%）</translation>
        </message>
        <message>
            <source>False positives</source>
            <translation>误报次数</translation>
        </message>
        <message>
            <source>Detection time by SuspicionMult</source>
            <translation>检测时间与 SuspicionMult</translation>
        </message>
        <message>
            <source>The time from a crash until the first node declares the crashed node dead.</source>
            <translation>从崩溃到首个节点判定其失效所需的时间。</translation>
        </message>
        <message>
            <source>Detection time (s)</source>
            <translation>检测时间（秒）</translation>
        </message>
        <message>
            <source>invalid experiment: expected spread-time, false-positives or detection-time</source>
            <translation>无效的实验：应为 spread-time、false-positives 或 detection-time</translation>
        </message>
        <message>
            <source>SWIM and memberlist, step by step</source>
            <translation>一步步学习 SWIM 与 memberlist</translation>
        </message>
        <message>
            <source>How does a cluster detect a crash without a coordinator? Follow each packet of the real protocol, and then cause faults yourself.</source>
            <translation>没有协调者，集群如何发现崩溃？跟随真实协议的每个数据包，再亲手制造故障。</translation>
        </message>
        <message>
            <source>Start the first lesson</source>
            <translation>开始第一课</translation>
        </message>
        <message>
            <source>Resume the course</source>
            <translation>继续学习</translation>
        </message>
        <message>
            <source>Contents</source>
            <translation>目录</translation>
        </message>
        <message>
            <source>Done</source>
            <translation>已完成</translation>
        </message>
        <message>
            <source>Free lab</source>
            <translation>自由实验</translation>
        </message>
        <message>
            <source>Experiments</source>
            <translation>实验</translation>
        </message>
        <message>
            <source>Back</source>
            <translation>上一步</translation>
        </message>
        <message>
            <source>Continue</source>
            <translation>继续</translation>
        </message>
        <message>
            <source>Next lesson</source>
            <translation>下一课</translation>
        </message>
        <message>
            <source>Try again</source>
            <translation>重试</translation>
        </message>
        <message>
            <source>Show hint</source>
            <translation>显示提示</translation>
        </message>
        <message>
            <source>Play solution</source>
            <translation>播放解答</translation>
        </message>
        <message>
            <source>Open in free lab</source>
            <translation>在自由实验中打开</translation>
        </message>
        <message>
            <source>Run experiment</source>
            <translation>运行实验</translation>
        </message>
        <message>
            <source>Play</source>
            <translation>播放</translation>
        </message>
        <message>
            <source>Pause</source>
            <translation>暂停</translation>
        </message>
        <message>
            <source>Step</source>
            <translation>单步</translation>
        </message>
        <message>
            <source>Speed</source>
            <translation>速度</translation>
        </message>
        <message>
            <source>Parameters</source>
            <translation>参数</translation>
        </message>
        <message>
            <source>Set parameters</source>
            <translation>设置参数</translation>
        </message>
        <message>
            <source>Protocol</source>
            <translation>协议</translation>
        </message>
        <message>
            <source>Restore defaults</source>
            <translation>恢复默认值</translation>
        </message>
        <message>
            <source>Apply and restart</source>
            <translation>应用并重启</translation>
        </message>
        <message>
            <source>Cancel</source>
            <translation>取消</translation>
        </message>
        <message>
            <source>Canceled. The results are incomplete.</source>
            <translation>已取消。结果不完整。</translation>
        </message>
        <message>
            <source>Export CSV</source>
            <translation>导出 CSV</translation>
        </message>
        <message>
            <source>Mean</source>
            <translation>平均值</translation>
        </message>
        <message>
            <source>Range</source>
            <translation>范围</translation>
        </message>
        <message>
            <source>The simulator has stopped. Reload the page to continue.</source>
            <translation>模拟器已停止。请重新加载页面以继续。</translation>
        </message>
        <message>
            <source>Custom</source>
            <translation>自定义</translation>
        </message>
        <message>
            <source>Slow motion</source>
            <translation>慢动作</translation>
        </message>
        <message>
            <source>{0}× speed</source>
            <translation>{0}× 速度</translation>
        </message>
        <message>
            <source>Step {0} of {1}</source>
            <translation>第 {0} 步，共 {1} 步</translation>
        </message>
        <message>
            <source>Cannot open lesson: {0}</source>
            <translation>无法打开课程：{0}</translation>
        </message>
        <message>
            <source>Invalid request: {0}</source>
            <translation>无效的请求：{0}</translation>
        </message>
        <message>
            <source>The run has reached its time limit. Start a new free lab to continue.</source>
            <translation>本次运行已达到时间上限。请新建自由实验以继续。</translation>
        </message>
        <message>
            <source>Nodes: {0} (limit: {1})</source>
            <translation>节点数：{0}（上限：{1}）</translation>
        </message>
        <message>
            <source>No member list has a second live node</source>
            <translation>没有任何成员表包含第二个存活节点</translation>
        </message>
        <message>
            <source>Raft not checked: the HTTP API on loopback lists none of these servers as a peer</source>
            <translation>未检查 Raft：回环地址上的 HTTP API 未将这些服务器中的任何一台列为 Raft 对等节点</translation>
        </message>
        <message>
            <source>Skipped the join addresses after the first {0}.</source>
            <translation>已跳过前 {0} 个之后的加入地址。</translation>
        </message>
        <message>
            <source>all of {0}</source>
            <translation>{0} 的全部节点</translation>
        </message>
        <message>
            <source>all of {0} and {1} more</source>
            <translation>{0} 的全部节点及另外 {1} 个</translation>
        </message>
        <message>
            <source>Node isolated: {0} (running, but lists no peer)</source>
            <translation>节点被隔离：{0}（正在运行，但成员表中没有其他节点）</translation>
        </message>
        <message>
            <source>The node never joined, did not rejoin after a restart, or was cut off until it reaped its peers</source>
            <translation>该节点从未加入、重启后未重新加入，或被隔离至已清除其他节点</translation>
        </message>
        <message>
            <source>No link is known to fail. The groups never joined, did not rejoin after a restart, or were separated before monitoring began.</source>
            <translation>未发现故障链路。各组从未相互加入、重启后未重新加入，或在监控开始前就已分离。</translation>
        </message>
        <message>
            <source>Outage or partition of {0} nodes: {1}</source>
            <translation>{0} 个节点宕机或发生网络分区：{1}</translation>
        </message>
        <message>
            <source>{0} nodes reported down (not verified): {1}</source>
            <translation>{0} 个节点被报告为宕机（未经验证）：{1}</translation>
        </message>
        <message>
            <source>Replica state: the state of {0} is too large to be compared</source>
            <translation>副本状态：{0} 的状态过大，无法比较</translation>
        </message>
        <message>
            <source>Replica state: the state of {0} is malformed and cannot be compared</source>
            <translation>副本状态：{0} 的状态格式错误，无法比较</translation>
        </message>
        <message>
            <source>Replica state: compared on {0}</source>
            <translation>副本状态：已在 {0}上比较</translation>
        </message>
        <message>
            <source>Rings: a part of the state is not decoded</source>
            <translation>哈希环：部分状态未解码</translation>
        </message>
        <message>
            <source>Rings: only one ingester, so writes fail unless the replication factor is 1</source>
            <translation>哈希环：只有一个 ingester，除非副本因子为 1，否则写入会失败</translation>
        </message>
        <message numerus="yes">
            <source>Rings: the rings {0} are not decoded</source>
            <translation>
                <numerusform>哈希环：{0} 未解码</numerusform>
            </translation>
        </message>
        <message>
            <source>The node keeps sending heartbeats, and its ring address is {0}</source>
            <translation>该节点仍在发送心跳，其在哈希环中的地址为 {0}</translation>
        </message>
        <message>
            <source>Set memberlist.advertise_addr of {0} to an address that its peers can reach.</source>
            <translation>请将 {0} 的 memberlist.advertise_addr 设为其他节点可访问的地址。</translation>
        </message>
        <message numerus="yes">
            <source>Writes fail: {0} of {1} ingesters are unavailable</source>
            <translation>
                <numerusform>写入失败：{1} 个 ingester 中有 {0} 个不可用</numerusform>
            </translation>
        </message>
        <message>
            <source>Unavailable</source>
            <translation>不可用</translation>
        </message>
        <message>
            <source>The copy of the largest group was used: {0}</source>
            <translation>以最大一组的副本为准：{0}</translation>
        </message>
        <message>
            <source>Instance is LEAVING: {0} ({1})</source>
            <translation>实例处于 LEAVING 状态：{0}（{1}）</translation>
        </message>
        <message>
            <source>Start</source>
            <translation>开始时间</translation>
        </message>
        <message>
            <source>End</source>
            <translation>结束时间</translation>
        </message>
        <message>
            <source>after {0}</source>
            <translation>{0} 之后</translation>
        </message>
        <message>
            <source>Unidentified process at {0}: it may have left the cluster</source>
            <translation>{0} 上的进程无法识别：它可能已离开集群</translation>
        </message>
        <message>
            <source>The process returns a member list, but acks none of the names in it</source>
            <translation>该进程返回成员表，但对表中任何名称都不应答</translation>
        </message>
        <message>
            <source>Either it has left and is still running, or the address is a load balancer</source>
            <translation>它可能已离开但仍在运行，也可能该地址是负载均衡器</translation>
        </message>
        <message>
            <source>Check which node responds there. Run: swimscope-node doctor {0}</source>
            <translation>请检查该地址上响应的是哪个节点。请运行：swimscope-node doctor {0}</translation>
        </message>
        <message>
            <source>Links down: {0} pairs of nodes cannot reach each other</source>
            <translation>链路中断：{0} 对节点互相不可达</translation>
        </message>
        <message>
            <source>Affected pairs: {0}</source>
            <translation>受影响的节点对：{0}</translation>
        </message>
        <message>
            <source>Indirect probes show that peers reach {0} over UDP</source>
            <translation>间接探测表明其他节点可通过 UDP 到达 {0}</translation>
        </message>
        <message>
            <source>Running, but unreachable from this host: {0}</source>
            <translation>正在运行，但本机无法到达：{0}</translation>
        </message>
        <message>
            <source>Gossip port blocked: {0} (running, but unreachable)</source>
            <translation>gossip 端口被阻断：{0}（正在运行，但不可达）</translation>
        </message>
        <message>
            <source>The heartbeat keeps advancing, so the process is running</source>
            <translation>心跳持续更新，说明进程正在运行</translation>
        </message>
        <message>
            <source>Check the firewall, network policy and sidecar in front of the gossip port of {0}. Do not remove the instance from the ring.</source>
            <translation>请检查 {0} 的 gossip 端口前的防火墙、网络策略和 sidecar。不要从哈希环中移除该实例。</translation>
        </message>
        <message>
            <source>text</source>
            <translation>文本</translation>
        </message>
        <message>
            <source>gossip keys (redacted)</source>
            <translation>gossip 密钥（已隐去）</translation>
        </message>
        <message>
            <source>binary</source>
            <translation>二进制</translation>
        </message>
        <message>
            <source>type {0} + {1} (guess)</source>
            <translation>类型 {0} + {1}（推测）</translation>
        </message>
        <message>
            <source>{0} · {1}</source>
            <translation>{0} · {1}</translation>
        </message>
        <message>
            <source>line {0}, column {1}</source>
            <translation>第 {0} 行第 {1} 列</translation>
        </message>
        <message>
            <source>Invalid hex at {0}: expected pairs of digits (0-9, a-f)</source>
            <translation>十六进制无效（{0}）：应为成对的数字（0-9、a-f）</translation>
        </message>
        <message>
            <source>Invalid JSON: too many values or nested levels</source>
            <translation>JSON 无效：值或嵌套层级过多</translation>
        </message>
        <message>
            <source>Invalid JSON at {0}: unexpected end of input</source>
            <translation>JSON 无效（{0}）：输入意外结束</translation>
        </message>
        <message>
            <source>Invalid type byte: expected a number from 0 to 255</source>
            <translation>类型字节无效：应为 0 到 255 的数字</translation>
        </message>
        <message>
            <source>{0} (guess)</source>
            <translation>{0}（推测）</translation>
        </message>
        <message>
            <source>Packet</source>
            <translation>数据包</translation>
        </message>
        <message>
            <source>Label</source>
            <translation>标签</translation>
        </message>
        <message>
            <source>Encryption</source>
            <translation>加密</translation>
        </message>
        <message>
            <source>Checksum</source>
            <translation>校验和</translation>
        </message>
        <message>
            <source>Compression</source>
            <translation>压缩</translation>
        </message>
        <message>
            <source>Compound</source>
            <translation>复合消息</translation>
        </message>
        <message>
            <source>Message</source>
            <translation>消息</translation>
        </message>
        <message>
            <source>{0} (leave)</source>
            <translation>{0}（离开）</translation>
        </message>
        <message>
            <source>(gossip keys, withheld)</source>
            <translation>（gossip 密钥，已隐去）</translation>
        </message>
        <message>
            <source>({0})</source>
            <translation>（{0}）</translation>
        </message>
        <message>
            <source>(join, {0})</source>
            <translation>（加入，{0}）</translation>
        </message>
        <message>
            <source>Serf tags</source>
            <translation>Serf 标签</translation>
        </message>
        <message>
            <source>AES-GCM, {0}</source>
            <translation>AES-GCM，{0}</translation>
        </message>
        <message>
            <source>CRC-32, correct</source>
            <translation>CRC-32，正确</translation>
        </message>
        <message>
            <source>{0} + {1}</source>
            <translation>{0} + {1}</translation>
        </message>
        <message>
            <source>rejected ({0}: {1})</source>
            <translation>已拒绝（{0}：{1}）</translation>
        </message>
        <message>
            <source>Check that the firewall of {0} admits all peers. The node is running, but this host cannot poll it either.</source>
            <translation>请检查 {0} 的防火墙是否放行所有对等节点。该节点正在运行，但本机也无法轮询它。</translation>
        </message>
        <message>
            <source>Check the log and load of the process and the network path to it. Run &apos;status&apos; with the address of another node to confirm the cause.</source>
            <translation>请检查该进程的日志、负载以及到它的网络路径。使用另一个节点的地址运行“status”以确认原因。</translation>
        </message>
        <message>
            <source>received {0} bytes in {1}</source>
            <translation>在 {1}内收到 {0} 字节</translation>
        </message>
        <message>
            <source>No tag ({0})</source>
            <translation>无标签（{0}）</translation>
        </message>
        <message>
            <source>{0} healthy</source>
            <translation>{0} 个健康</translation>
        </message>
        <message>
            <source>Usage: acknowledge [--undo] NODE|ID</source>
            <translation>用法：acknowledge [--undo] NODE|ID</translation>
        </message>
        <message>
            <source>Acknowledged {0}</source>
            <translation>已将 {0} 标为已知</translation>
        </message>
        <message>
            <source>Cannot acknowledge {0}: expected a dead node or the ID of an active incident</source>
            <translation>无法将 {0} 标为已知：应为失效节点或未解决故障的 ID</translation>
        </message>
        <message>
            <source>Check that the node is running and listening on this port (defaults: {0}). If it is down, use the address of another node.</source>
            <translation>请检查节点是否正在运行并监听此端口（默认端口：{0}）。如果该节点已宕机，请使用另一个节点的地址。</translation>
        </message>
        <message>
            <source>No running container has a shell, a suitable folder and 64 MB of free memory. Swimscope can add a debug container ({0}) to pod {1}/{2} in the context {3}, and run swimscope-node there. The container cannot be removed until the pod is deleted.</source>
            <translation>没有正在运行的容器同时具备 shell、合适的文件夹和 64 MB 可用内存。Swimscope 可以向上下文 {3} 中的 Pod {1}/{2} 添加调试容器（{0}），并在其中运行 swimscope-node。该容器在 Pod 删除之前无法移除。</translation>
        </message>
        <message>
            <source>The container has less than 64 MB of free memory.</source>
            <translation>容器的可用内存不足 64 MB。</translation>
        </message>
        <message>
            <source>{0} It cannot be uploaded, because this installation has no static swimscope-node for {1}. Install swimscope-node on the remote host, or use the GUI bundle or the package swimscope-node-static.</source>
            <translation>{0}无法上传，因为此安装不包含适用于 {1} 的静态 swimscope-node。请在远程主机上安装 swimscope-node，或使用 GUI 捆绑包或 swimscope-node-static 软件包。</translation>
        </message>
        <message>
            <source>Pods not checked: Swimscope runs in pod {0}, which reaches no other pod</source>
            <translation>未检查 Pod：Swimscope 运行在 Pod {0} 中，该 Pod 无法连通其他任何 Pod</translation>
        </message>
        <message>
            <source>{0}, checked from pod {1}</source>
            <translation>{0}（从 Pod {1} 检查）</translation>
        </message>
        <message>
            <source>Check the network policies and the host of {0}. To check the other pods, connect to one of them.</source>
            <translation>请检查 {0} 的网络策略和所在主机。如需检查其他 Pod，请连接到其中之一。</translation>
        </message>
        <message>
            <source>The login prompt was not answered within {0}</source>
            <translation>未在 {0} 内回答登录提示</translation>
        </message>
        <message>
            <source>Pod {0} reaches no other pod. Checking from another pod.</source>
            <translation>Pod {0} 无法连通其他任何 Pod。正在改从另一个 Pod 检查。</translation>
        </message>
        <message>
            <source>kubectl did not respond within {0}</source>
            <translation>kubectl 在 {0} 内没有响应</translation>
        </message>
        <message>
            <source>Swimscope can upload swimscope-node ({0}) to {1} in pod {2} and run it there. It then shares the application&apos;s memory limit. If that pod ends or is isolated, the upload is repeated in another one.</source>
            <translation>Swimscope 可以将 swimscope-node（{0}）上传到 Pod {2} 的 {1} 并在其中运行。它将与应用共用内存限制。如果该 Pod 结束或被隔离，将再上传到另一个 Pod。</translation>
        </message>
        <message>
            <source>The remote host did not respond within {0}</source>
            <translation>远程主机在 {0} 内没有响应</translation>
        </message>
        <message>
            <source>{0} (context: {1})</source>
            <translation>{0}（上下文：{1}）</translation>
        </message>
        <message>
            <source>Swimscope runs in an isolated pod: {0}</source>
            <translation>Swimscope 运行在被隔离的 Pod 中：{0}</translation>
        </message>
        <message>
            <source>Pod {0} gets no response from {1}</source>
            <translation>Pod {0} 未收到 {1} 的响应</translation>
        </message>
        <message>
            <source>its member list has no live member of the local node&apos;s cluster</source>
            <translation>其成员表中没有本地节点所在集群的存活成员</translation>
        </message>
        <message>
            <source>The program may read missing metadata fields as zero or empty. Swimscope has no value for {0}.</source>
            <translation>该程序可能会把缺失的元数据字段当作零值或空值。Swimscope 没有 {0} 的值。</translation>
        </message>
        <message>
            <source>The program may fail to parse the local node&apos;s metadata, because its own nodes use another format.</source>
            <translation>该程序的节点使用另一种格式，可能无法解析本地节点的元数据。</translation>
        </message>
        <message>
            <source>Damage to the program can remain after the local node leaves.</source>
            <translation>即使本地节点离开，对该程序造成的损害也可能持续存在。</translation>
        </message>
        <message>
            <source>Cannot apply the fault: {0} already has the same or a worse fault</source>
            <translation>无法施加故障：{0} 已有相同或更严重的故障</translation>
        </message>
        <message>
            <source>{0} crashes without notifying any node. Only a probe can detect the crash.</source>
            <translation>{0} 崩溃，没有通知任何节点。只有探测才能发现这次崩溃。</translation>
        </message>
        <message>
            <source>{0} resumes and reads any waiting packets.</source>
            <translation>{0} 恢复运行，并读取积压的数据包。</translation>
        </message>
        <message>
            <source>{0} starts, and lists only itself until it has joined.</source>
            <translation>{0} 启动。加入集群之前，它的成员表中只有自己。</translation>
        </message>
        <message>
            <source>{0} opens a TCP connection to join.</source>
            <translation>{0} 发起 TCP 连接以加入集群。</translation>
        </message>
        <message>
            <source>{0} leaves gracefully. It announces the leave before it stops.</source>
            <translation>{0} 正常离开。它会先宣告离开，然后停止。</translation>
        </message>
        <message>
            <source>{0} handles packets without a delay again.</source>
            <translation>{0} 处理数据包不再有延迟。</translation>
        </message>
        <message>
            <source>{0} now handles each packet {1} late. A ping times out after {2}.</source>
            <translation>{0} 现在会延迟 {1}处理每个数据包。ping 的超时时间为 {2}。</translation>
        </message>
        <message>
            <source>The link between {0} and {1} is cut. Only a probe over this link can detect the cut.</source>
            <translation>{0} 与 {1} 之间的链路已切断。只有经过这条链路的探测才能发现。</translation>
        </message>
        <message>
            <source>The link is restored.</source>
            <translation>链路已恢复。</translation>
        </message>
        <message>
            <source>The network is partitioned. No packet passes between {0} and the other side.</source>
            <translation>网络已分区。{0} 与另一侧之间无法传递任何数据包。</translation>
        </message>
        <message>
            <source>The affected links of {0} now lose {1}% of their packets.</source>
            <translation>{0} 受影响的链路现在会丢失 {1}% 的数据包。</translation>
        </message>
        <message>
            <source>A round trip to {0} now takes {1}. A ping times out after {2}.</source>
            <translation>到 {0} 的往返时间现在为 {1}。ping 的超时时间为 {2}。</translation>
        </message>
        <message>
            <source>The packet is lost. UDP does not retransmit it or notify the sender.</source>
            <translation>数据包已丢失。UDP 既不重传，也不通知发送方。</translation>
        </message>
        <message>
            <source>{0} queues the broadcast “{1}”. The application on each receiver will queue it again.</source>
            <translation>{0} 将广播“{1}”放入队列。每个接收节点上的应用会再次将其入队。</translation>
        </message>
        <message>
            <source>{0} has the message “{1}” for {2} only. No node relays it.</source>
            <translation>{0} 有一条只发给 {2} 的消息“{1}”。其他节点不会转发。</translation>
        </message>
        <message>
            <source>The action is applied. The captions now follow {0}.</source>
            <translation>操作已执行。解说现在跟随 {0}。</translation>
        </message>
        <message>
            <source>{0}: alive</source>
            <translation>{0}：存活</translation>
        </message>
        <message>
            <source>{0}: suspect</source>
            <translation>{0}：可疑</translation>
        </message>
        <message>
            <source>{0}: dead</source>
            <translation>{0}：失效</translation>
        </message>
        <message>
            <source>{0}: left</source>
            <translation>{0}：已离开</translation>
        </message>
        <message>
            <source>{0} sends “{1}” to {2} in a gossip packet, without waiting for a probe.</source>
            <translation>{0} 用 Gossip 数据包将“{1}”发给 {2}，无需等待探测。</translation>
        </message>
        <message>
            <source>{0} piggybacks “{1}” on a probe packet to {2}. The update needs no packet of its own.</source>
            <translation>{0} 在发往 {2} 的探测数据包上捎带“{1}”。这条更新不需要单独的数据包。</translation>
        </message>
        <message>
            <source>The state of {0} keeps changing. The captions resume with the next action.</source>
            <translation>{0} 的状态仍在反复变化。解说将在下一次操作后继续。</translation>
        </message>
        <message>
            <source>{0} joins by exchanging member lists with {1} in a push/pull.</source>
            <translation>{0} 通过推拉同步与 {1} 交换成员表，从而加入集群。</translation>
        </message>
        <message>
            <source>{0} probes one node per protocol period, and now pings {1}.</source>
            <translation>{0} 每个协议周期探测一个节点，现在向 {1} 发送 ping。</translation>
        </message>
        <message>
            <source>{0} pings {1}, but the ping is lost.</source>
            <translation>{0} 向 {1} 发送 ping，但 ping 丢失了。</translation>
        </message>
        <message>
            <source>{0} has received no ack from {1} within {2}. The cause could be the node or only the link.</source>
            <translation>{0} 在 {2}内未收到 {1} 的应答。原因可能在节点，也可能只在链路。</translation>
        </message>
        <message>
            <source>{0} sends a ping-req to {1}. A ping-req asks a helper to ping {2} and relay the ack.</source>
            <translation>{0} 向 {1} 发送 ping-req，请协助节点 ping {2} 并转发应答。</translation>
        </message>
        <message>
            <source>{0} has received an ack from {1} only for its TCP ping. The probe still succeeds.</source>
            <translation>{0} 只有 TCP ping 收到了 {1} 的应答。探测仍算成功。</translation>
        </message>
        <message>
            <source>{0} receives the ack of {1} through {2}. The probe succeeds and raises no suspicion.</source>
            <translation>{0} 通过 {2} 收到 {1} 的应答。探测成功，不会引发怀疑。</translation>
        </message>
        <message>
            <source>{0} receives the ack of {1} late, but within the protocol period. The probe still succeeds.</source>
            <translation>{0} 收到 {1} 的应答时已超时，但仍在协议周期内。探测仍算成功。</translation>
        </message>
        <message>
            <source>{0} also suspects {1}. Each such confirmation shortens Lifeguard&apos;s timer: at most {2} remain on {3}.</source>
            <translation>{0} 也怀疑 {1}。这样的确认会逐次缩短 Lifeguard 的计时器：{3} 上最多还剩 {2}。</translation>
        </message>
        <message>
            <source>No refutation has reached {0} in time. {0} declares {1} dead, although {1} is running.</source>
            <translation>{0} 未能及时收到反驳。尽管 {1} 仍在运行，{0} 还是判定它失效。</translation>
        </message>
        <message>
            <source>The suspicion timer of {0} expires without a refutation. {0} declares {1} dead.</source>
            <translation>{0} 的怀疑计时器到期，且未收到反驳。{0} 判定 {1} 失效。</translation>
        </message>
        <message>
            <source>{0} refutes a stale entry for itself: it announces “alive” with the higher incarnation {1}.</source>
            <translation>{0} 反驳关于自身的过期条目：它用更高的 incarnation {1} 宣告“存活”。</translation>
        </message>
        <message>
            <source>{0} refutes a report of its failure: it announces “alive” with the higher incarnation {1}.</source>
            <translation>{0} 反驳关于自身故障的报告：它用更高的 incarnation {1} 宣告“存活”。</translation>
        </message>
        <message>
            <source>{0} has no ack at the end of its protocol period. {0} suspects {1}, which has {2} to refute.</source>
            <translation>{0} 到协议周期结束时仍未收到应答。{0} 怀疑 {1}，后者须在 {2}内反驳。</translation>
        </message>
        <message>
            <source>A push/pull lists {1} as suspect or dead. {0} suspects {1}, which has {2} to refute.</source>
            <translation>一次推拉同步将 {1} 列为可疑或失效。{0} 怀疑 {1}，后者须在 {2}内反驳。</translation>
        </message>
        <message>
            <source>{0} has connected to {1} and sends the message. TCP retransmits lost data.</source>
            <translation>{0} 已连接到 {1} 并发送消息。TCP 会重传丢失的数据。</translation>
        </message>
        <message>
            <source>{0} sends the message to {1} in one UDP packet, without an ack or a retry.</source>
            <translation>{0} 用一个 UDP 数据包将消息发给 {1}，没有应答，也不重试。</translation>
        </message>
        <message>
            <source>{0} receives “{1}” and passes it to the application.</source>
            <translation>{0} 收到“{1}”并将其交给应用。</translation>
        </message>
        <message>
            <source>“{0}” has reached {1} of {2} nodes in {3}. Each of them passes the update on.</source>
            <translation>“{0}”在 {3}内到达了 {2} 个节点中的 {1} 个。这些节点都会继续传播。</translation>
        </message>
        <message>
            <source>“{0}” has reached {1} of {2} nodes in {3}. The spread is complete.</source>
            <translation>“{0}”在 {3}内到达了 {2} 个节点中的 {1} 个。传播完成。</translation>
        </message>
        <message>
            <source>All nodes still list {0} as alive. No node has detected the restart.</source>
            <translation>所有节点仍将 {0} 列为存活。没有节点发现这次重启。</translation>
        </message>
        <message>
            <source>{0} has not received “{1}”.</source>
            <translation>{0} 未收到“{1}”。</translation>
        </message>
        <message>
            <source>“{0}” has reached only {1} of {2} nodes. RetransmitMult limits how often each node sends it.</source>
            <translation>“{0}”只到达了 {2} 个节点中的 {1} 个。RetransmitMult 限制了每个节点的发送次数。</translation>
        </message>
        <message>
            <source>{0} has not been able to join: no push/pull has completed.</source>
            <translation>{0} 未能加入：没有完成任何推拉同步。</translation>
        </message>
        <message>
            <source>{0} is running, but is listed as alive by {1} of {2} peers. The rest do not probe {0}. A join can repair their lists.</source>
            <translation>{0} 仍在运行，但其他 {2} 个节点中有 {1} 个将其列为存活。其余节点不会探测 {0}。重新加入可以修复它们的成员表。</translation>
        </message>
        <message>
            <source>No node suspects {0} now. It is listed as alive by {1} of {2} peers.</source>
            <translation>目前没有节点怀疑 {0}。其他 {2} 个节点中有 {1} 个将其列为存活。</translation>
        </message>
        <message>
            <source>{0} is reported dead (not verified) and may be down or only cut off</source>
            <translation>{0} 被报告为失效（未经验证），可能已宕机，也可能只是被隔离</translation>
        </message>
        <message>
            <source>{0} does not respond to this host, which runs {1}</source>
            <translation>{0} 不响应运行 {1} 的本机</translation>
        </message>
        <message>
            <source>{0} responds to {1}, but not to this host, which runs {2}</source>
            <translation>{0} 响应 {1}，但不响应运行 {2} 的本机</translation>
        </message>
        <message>
            <source>{0} ahead</source>
            <translation>超前 {0}</translation>
        </message>
        <message>
            <source>{0} was listed as dead or failed</source>
            <translation>{0} 曾被列为失效或故障</translation>
        </message>
        <message>
            <source>{0} was suspected</source>
            <translation>{0} 曾被怀疑</translation>
        </message>
        <message>
            <source>{0} was unavailable and has returned</source>
            <translation>{0} 曾不可用，现已恢复</translation>
        </message>
        <message>
            <source>{0} increased its incarnation, probably to refute a suspicion</source>
            <translation>{0} 增加了 incarnation，可能是为了反驳怀疑</translation>
        </message>
        <message>
            <source>No node responded during a part of the run</source>
            <translation>本次运行期间曾有一段时间没有节点响应</translation>
        </message>
        <message>
            <source>Unexplained observations</source>
            <translation>原因不明的现象</translation>
        </message>
        <message>
            <source>Unexplained observations: {0}</source>
            <translation>原因不明的现象：{0}</translation>
        </message>
        <message>
            <source>{0} more observations</source>
            <translation>另有 {0} 个现象</translation>
        </message>
        <message>
            <source>Heartbeat in the future: {0}</source>
            <translation>心跳时间在未来：{0}</translation>
        </message>
        <message>
            <source>The entry in {0} is dated {1}</source>
            <translation>{0} 中该条目的时间为 {1}</translation>
        </message>
        <message>
            <source>Run the same command for longer. A fault that recurs then becomes a warning.</source>
            <translation>请延长同一命令的运行时间。反复出现的故障届时会成为警告。</translation>
        </message>
        <message>
            <source>Raft: waiting for the HTTP API to report a leader in {0}</source>
            <translation>Raft：正在等待 HTTP API 报告 {0} 的 leader</translation>
        </message>
        <message>
            <source>Raft: the HTTP API reports no leader in {0}</source>
            <translation>Raft：HTTP API 报告 {0} 没有 leader</translation>
        </message>
        <message>
            <source>Raft: querying the HTTP API</source>
            <translation>Raft：正在查询 HTTP API</translation>
        </message>
        <message>
            <source>Raft: leader reported in {0}; no answer for {1}</source>
            <translation>Raft：{0} 已报告 leader；{1} 无应答</translation>
        </message>
        <message>
            <source>Raft not checked: the query of the HTTP API is turned off</source>
            <translation>未检查 Raft：已关闭 HTTP API 查询</translation>
        </message>
        <message>
            <source>Raft not checked: found no HTTP API that lists these servers. To check the leader, connect through an agent&apos;s host or set the Raft API.</source>
            <translation>未检查 Raft：未找到列出这些服务器的 HTTP API。要检查 leader，请通过 agent 所在的主机连接，或设置 Raft API。</translation>
        </message>
        <message>
            <source>Leader according to the HTTP API: {0}</source>
            <translation>HTTP API 报告的 leader：{0}</translation>
        </message>
        <message>
            <source>Raft in {0}: leader {1}, peers {2}</source>
            <translation>{0} 的 Raft：leader 为 {1}，对等节点为 {2}</translation>
        </message>
        <message>
            <source>leader</source>
            <translation>leader</translation>
        </message>
        <message>
            <source>peer</source>
            <translation>对等节点</translation>
        </message>
        <message>
            <source>No quorum in {0}: {1} reports no leader</source>
            <translation>{0} 未达到法定人数：{1} 报告没有 leader</translation>
        </message>
        <message>
            <source>The HTTP API reports no leader</source>
            <translation>HTTP API 报告没有 leader</translation>
        </message>
        <message>
            <source>The HTTP API reports no leader on {0}</source>
            <translation>{0} 的 HTTP API 报告没有 leader</translation>
        </message>
        <message>
            <source>Raft has no peers, so it has not been bootstrapped</source>
            <translation>Raft 没有对等节点，因此尚未引导</translation>
        </message>
        <message>
            <source>Raft peers, including any non-voters</source>
            <translation>Raft 对等节点（含无投票权的节点）</translation>
        </message>
        <message>
            <source>the response is too large</source>
            <translation>响应过大</translation>
        </message>
        <message>
            <source>invalid HTTP response</source>
            <translation>HTTP 响应无效</translation>
        </message>
        <message>
            <source>HTTP status {0}</source>
            <translation>HTTP 状态码 {0}</translation>
        </message>
        <message>
            <source>incomplete HTTP response</source>
            <translation>HTTP 响应不完整</translation>
        </message>
        <message>
            <source>the response is not a Raft status</source>
            <translation>响应不是 Raft 状态</translation>
        </message>
        <message>
            <source>Invalid {0}: expected auto, off or http://HOST:PORT. For HTTPS, use a local proxy.</source>
            <translation>{0} 无效：应为 auto、off 或 http://HOST:PORT。如需 HTTPS，请使用本地代理。</translation>
        </message>
        <message>
            <source>No warning or critical finding was active in the observed time.</source>
            <translation>观察期间没有警告或严重级别的诊断。</translation>
        </message>
        <message>
            <source>Outages</source>
            <translation>服务中断</translation>
        </message>
        <message>
            <source>Leader changes</source>
            <translation>Leader 变更</translation>
        </message>
        <message>
            <source>Faults</source>
            <translation>故障</translation>
        </message>
        <message>
            <source>Causes and other faults</source>
            <translation>原因及其他故障</translation>
        </message>
        <message>
            <source>Advice at the time</source>
            <translation>当时的建议</translation>
        </message>
        <message>
            <source>Node events</source>
            <translation>节点事件</translation>
        </message>
        <message>
            <source>The helper {0} has pinged {1}, and relays the ack to {2}.</source>
            <translation>协助节点 {0} 已 ping 过 {1}，正在把应答转发给 {2}。</translation>
        </message>
        <message>
            <source>{0} sends its member list to {1} over TCP.</source>
            <translation>{0} 通过 TCP 把自己的成员表发送给 {1}。</translation>
        </message>
        <message>
            <source>[{0}] {1}</source>
            <translation>[{0}] {1}</translation>
        </message>
        <message>
            <source>Raft: leader reported in {0}, answers up to {1} old</source>
            <translation>Raft：{0} 已报告 leader，最旧的应答为 {1}前</translation>
        </message>
        <message>
            <source>Alive, but not in the Raft peer set of {0}: {1}</source>
            <translation>存活，但不在 {0} 的 Raft 对等节点集中：{1}</translation>
        </message>
        <message>
            <source>silences</source>
            <translation>静默规则</translation>
        </message>
        <message>
            <source>notification log entries</source>
            <translation>通知日志条目</translation>
        </message>
        <message>
            <source>ring entries</source>
            <translation>哈希环条目</translation>
        </message>
        <message>
            <source>partition {0} in {1}</source>
            <translation>{1} 中的分区 {0}</translation>
        </message>
        <message>
            <source>owner {0} in {1}</source>
            <translation>{1} 中的所有者 {0}</translation>
        </message>
        <message>
            <source>instance {0} in {1}</source>
            <translation>{1} 中的实例 {0}</translation>
        </message>
        <message>
            <source>Timestamps in the future: {0}</source>
            <translation>时间戳位于未来：{0}</translation>
        </message>
        <message>
            <source>Timestamps ahead of this host&apos;s clock: {0}</source>
            <translation>时间戳超前于本机时钟：{0}</translation>
        </message>
        <message>
            <source>Either the clock of this host is slow, or the timestamps are wrong</source>
            <translation>本机时钟偏慢，或时间戳有误</translation>
        </message>
        <message>
            <source>Dated {0}: {1}</source>
            <translation>时间戳为 {0}：{1}</translation>
        </message>
        <message>
            <source>The newest timestamp wins, so no update replaces an entry before its date</source>
            <translation>以最新的时间戳为准，因此在该时间之前，任何更新都无法替换条目</translation>
        </message>
        <message>
            <source>{0}. To convert the text of a Go SecretKey, run: printf %s &apos;TEXT&apos; | base64</source>
            <translation>{0}。要转换 Go SecretKey 的文本，请运行：printf %s &apos;TEXT&apos; | base64</translation>
        </message>
        <message>
            <source>a port must follow its host after a colon, as in HOST:{0}</source>
            <translation>端口必须写在主机之后并以冒号分隔，例如 HOST:{0}</translation>
        </message>
        <message>
            <source>No configured gossip key matches the cluster at {0}.</source>
            <translation>已配置的 Gossip 密钥均与 {0} 上的集群不匹配。</translation>
        </message>
        <message>
            <source>An indirect probe shows that UDP works between {0} and {1}</source>
            <translation>间接探测表明 {0} 与 {1} 之间的 UDP 正常</translation>
        </message>
        <message>
            <source>Check that the firewalls allow inbound UDP and TCP on port {0} of the local node.</source>
            <translation>请检查防火墙是否允许本地节点端口 {0} 的入站 UDP 和 TCP。</translation>
        </message>
        <message>
            <source>Check that the firewalls allow inbound UDP on Swimscope&apos;s own port.</source>
            <translation>请检查防火墙是否允许 Swimscope 自身端口的入站 UDP。</translation>
        </message>
        <message>
            <source>UDP blocked between Swimscope and the cluster</source>
            <translation>Swimscope 与集群之间的 UDP 被阻断</translation>
        </message>
        <message>
            <source>No indirect probe shows whether UDP between the nodes is blocked too</source>
            <translation>没有间接探测能表明节点之间的 UDP 是否也被阻断</translation>
        </message>
        <message>
            <source>{0} Also check that they allow UDP on the gossip port of the nodes.</source>
            <translation>{0}另请检查防火墙是否允许各节点 Gossip 端口的 UDP。</translation>
        </message>
        <message>
            <source>No indirect probe through {0} has succeeded, but a block of only Swimscope&apos;s own port is not ruled out</source>
            <translation>经由 {0} 的间接探测均未成功，但不能排除仅 Swimscope 自身端口被阻断</translation>
        </message>
        <message>
            <source>The console has no &quot;status&quot; command. Run &quot;members&quot; here, or &quot;swimscope-node status ADDRESS&quot; in a shell.</source>
            <translation>控制台没有“status”命令。请在此运行“members”，或在 shell 中运行“swimscope-node status ADDRESS”。</translation>
        </message>
        <message>
            <source>The key was not in the keyring</source>
            <translation>该密钥不在密钥环中</translation>
        </message>
        <message>
            <source>List all known nodes and their states.</source>
            <translation>列出所有已知节点及其状态。</translation>
        </message>
        <message>
            <source>Join a cluster through these seeds. Use --merge to allow merging separate clusters.</source>
            <translation>通过这些种子节点加入集群。使用 --merge 可允许合并相互独立的集群。</translation>
        </message>
        <message>
            <source>Join despite the risks that the refusal has listed.</source>
            <translation>接受拒绝加入时列出的风险，继续加入。</translation>
        </message>
        <message>
            <source>Show the connection state, or set the mode: observe polls and pings, observe-tcp polls over TCP only, and join becomes a cluster member.</source>
            <translation>显示连接状态或设置模式：observe 进行轮询和 ping，observe-tcp 仅通过 TCP 轮询，join 成为集群成员。</translation>
        </message>
        <message>
            <source>Leave the cluster gracefully.</source>
            <translation>正常离开集群。</translation>
        </message>
        <message>
            <source>Send a Serf user event, in Consul&apos;s envelope if the cluster runs Consul. With --coalesce, Serf handlers receive only the last of several events with this name.</source>
            <translation>发送 Serf 用户事件；如果集群运行 Consul，则使用 Consul 的信封。指定 --coalesce 时，Serf 处理程序只接收多个同名事件中的最后一个。</translation>
        </message>
        <message>
            <source>Send a Serf query to all agents, or to those with these names and tags, and list the acks and responses until the timeout (default: 5s).</source>
            <translation>向所有 agent 或具有指定名称和标签的 agent 发送 Serf 查询，并列出超时（默认：5s）前收到的应答和响应。</translation>
        </message>
        <message>
            <source>Ping a node and show the round-trip time. Give an address if the node is not listed.</source>
            <translation>Ping 一个节点并显示往返时间。如果该节点不在列表中，请提供地址。</translation>
        </message>
        <message>
            <source>Send TEXT unchanged as the metadata. Omit TEXT to restore the default.</source>
            <translation>将 TEXT 原样作为元数据发送。省略 TEXT 可恢复默认值。</translation>
        </message>
        <message>
            <source>Set tags of the local node; KEY= removes one. The swimscope tag is always added.</source>
            <translation>设置本地节点的标签；KEY= 删除一个标签。swimscope 标签始终会被添加。</translation>
        </message>
        <message>
            <source>Show the local node&apos;s health score (0 is healthy) and metrics.</source>
            <translation>显示本地健康系数（0 表示健康）和本地节点的指标。</translation>
        </message>
        <message>
            <source>Show the number of gossip keys, or change the keyring.</source>
            <translation>显示 Gossip 密钥的数量，或修改密钥环。</translation>
        </message>
        <message>
            <source>Show or set whether incoming and outgoing traffic must be encrypted. Turn both off while enabling encryption on a running cluster.</source>
            <translation>显示或设置入站和出站流量是否必须加密。为运行中的集群启用加密期间，请将两者都关闭。</translation>
        </message>
        <message>
            <source>Acknowledge an incident or dead node, or forget a node known only from the history.</source>
            <translation>将故障或失效节点标为已知，或移除仅存在于历史记录中的节点。</translation>
        </message>
        <message>
            <source>Poll every node once, even while polling is paused.</source>
            <translation>轮询每个节点一次，即使轮询已暂停。</translation>
        </message>
        <message>
            <source>Pause all polls and probes. A joined local node keeps running.</source>
            <translation>暂停所有轮询和探测。已加入的本地节点会继续运行。</translation>
        </message>
        <message>
            <source>Resume polls and probes.</source>
            <translation>恢复轮询和探测。</translation>
        </message>
        <message>
            <source>Set the interval between poll rounds.</source>
            <translation>设置两轮轮询之间的间隔。</translation>
        </message>
        <message>
            <source>Limit polls and probes to RATE bytes per second, such as 64k or 2M.</source>
            <translation>将轮询和探测限制为每秒 RATE 字节，例如 64k 或 2M。</translation>
        </message>
        <message>
            <source>Measure connectivity between all pairs of nodes. In observe-tcp mode, confirm with --yes.</source>
            <translation>测量所有节点对之间的连通性。在 observe-tcp 模式下，请用 --yes 确认。</translation>
        </message>
        <message>
            <source>Diagnose why an address cannot be polled or joined.</source>
            <translation>诊断无法轮询或加入某个地址的原因。</translation>
        </message>
        <message>
            <source>List the console commands.</source>
            <translation>列出控制台命令。</translation>
        </message>
        <message>
            <source>Leave the cluster and exit.</source>
            <translation>离开集群并退出。</translation>
        </message>
        <message>
            <source>List the nodes with their state, RTT and metadata.</source>
            <translation>列出节点及其状态、RTT 和元数据。</translation>
        </message>
        <message>
            <source>Measure the RTT to a node.</source>
            <translation>测量到某个节点的 RTT。</translation>
        </message>
        <message>
            <source>Send a reliable message to a plain memberlist node.</source>
            <translation>向普通 memberlist 节点发送可靠消息。</translation>
        </message>
        <message>
            <source>Gossip a message in a plain memberlist cluster.</source>
            <translation>在普通 memberlist 集群中广播消息。</translation>
        </message>
        <message>
            <source>Send a user event to all Serf or Consul agents.</source>
            <translation>向所有 Serf 或 Consul agent 发送用户事件。</translation>
        </message>
        <message>
            <source>Send a Serf query and list the responses.</source>
            <translation>发送 Serf 查询并列出响应。</translation>
        </message>
        <message>
            <source>Describe a command and its options.</source>
            <translation>显示命令及其选项的说明。</translation>
        </message>
        <message>
            <source>Common commands:</source>
            <translation>常用命令：</translation>
        </message>
        <message>
            <source>All commands: {0}</source>
            <translation>所有命令：{0}</translation>
        </message>
        <message>
            <source>Sent over TCP without error</source>
            <translation>已通过 TCP 发送，未出错</translation>
        </message>
        <message>
            <source>Ack after {0}</source>
            <translation>{0} 后收到应答</translation>
        </message>
        <message>
            <source>{0}, incarnation {1}</source>
            <translation>{0}，incarnation {1}</translation>
        </message>
        <message>
            <source>Serf network coordinate</source>
            <translation>Serf 网络坐标</translation>
        </message>
        <message>
            <source>Another Swimscope session is saving the history of this cluster.</source>
            <translation>另一个 Swimscope 会话正在保存此集群的历史记录。</translation>
        </message>
        <message>
            <source>The program may add each member to Raft or send requests to it. All nodes have an address in their tags, but the local node lacks {0}.</source>
            <translation>该程序可能会把每个成员加入 Raft，或向其发送请求。所有节点的标签中都有地址，但本地节点缺少 {0}。</translation>
        </message>
        <message>
            <source>The program may send requests to the local node&apos;s name, because all its nodes are named by an address such as {0}.</source>
            <translation>该程序的所有节点都以地址命名（如 {0}），因此它可能会把本地节点的名称当作地址发送请求。</translation>
        </message>
        <message>
            <source>Another node has joined the local node&apos;s cluster.</source>
            <translation>另一个节点已加入本地节点的集群。</translation>
        </message>
        <message>
            <source>Cannot rename the local node: it is already a cluster member</source>
            <translation>无法重命名本地节点：它已是集群成员</translation>
        </message>
        <message>
            <source>Incidents</source>
            <translation>故障</translation>
        </message>
        <message>
            <source>Each time is that of the detection. The election can be earlier, especially after a gap.</source>
            <translation>所列时间为检测到的时间。选举可能发生得更早，尤其是在观察中断之后。</translation>
        </message>
        <message>
            <source>The report lists the {0} most severe of {1} incidents.</source>
            <translation>报告列出 {1} 个故障中最严重的 {0} 个。</translation>
        </message>
        <message>
            <source>The finding continued after this time range. Its title and nodes are the last recorded ones, and its evidence and advice are omitted.</source>
            <translation>此诊断在该时间范围之后仍在持续。标题和节点取自最后一次记录，证据和建议已省略。</translation>
        </message>
        <message>
            <source>Evidence at the time</source>
            <translation>当时的证据</translation>
        </message>
        <message>
            <source>The report lists the first {0} of {1} findings.</source>
            <translation>报告列出 {1} 项诊断中的前 {0} 项。</translation>
        </message>
        <message numerus="yes">
            <source>{0} findings</source>
            <translation>
                <numerusform>{0} 项诊断</numerusform>
            </translation>
        </message>
        <message numerus="yes">
            <source>{0} more findings</source>
            <translation>
                <numerusform>另有 {0} 项诊断</numerusform>
            </translation>
        </message>
        <message>
            <source>Packets between programs outside the demo are not visible</source>
            <translation>演示集群之外的程序之间的数据包不可见</translation>
        </message>
        <message>
            <source>Running: {0}%</source>
            <translation>正在运行：{0}%</translation>
        </message>
        <message>
            <source>Mean and range of {0} seeds. A point is missing if one of its runs did not get that far within {1} protocol periods.</source>
            <translation>{0} 个随机种子的平均值和范围。若某次运行在 {1} 个协议周期内未达到该状态，则不绘制该点。</translation>
        </message>
        <message>
            <source>Mean and range of {0} seeds.</source>
            <translation>{0} 个随机种子的平均值和范围。</translation>
        </message>
        <message>
            <source>Kill {0}</source>
            <translation>终止 {0}</translation>
        </message>
        <message>
            <source>Make {0} leave</source>
            <translation>让 {0} 离开</translation>
        </message>
        <message>
            <source>Restart {0} with the name {1}</source>
            <translation>以名称 {1} 重启 {0}</translation>
        </message>
        <message>
            <source>Restart {0} at a new address</source>
            <translation>在新地址上重启 {0}</translation>
        </message>
        <message>
            <source>Restart {0}</source>
            <translation>重启 {0}</translation>
        </message>
        <message>
            <source>Resume {0}</source>
            <translation>恢复 {0}</translation>
        </message>
        <message>
            <source>Restore the speed of {0}</source>
            <translation>恢复 {0} 的速度</translation>
        </message>
        <message>
            <source>Slow {0} down by {1}</source>
            <translation>让 {0} 变慢 {1}</translation>
        </message>
        <message>
            <source>Add a node</source>
            <translation>添加节点</translation>
        </message>
        <message>
            <source>Join {0} through {1}</source>
            <translation>让 {0} 通过 {1} 加入</translation>
        </message>
        <message>
            <source>Cut link {0}–{1}</source>
            <translation>切断链路 {0}–{1}</translation>
        </message>
        <message>
            <source>Restore link {0}–{1}</source>
            <translation>恢复链路 {0}–{1}</translation>
        </message>
        <message>
            <source>Partition {0} from the rest</source>
            <translation>用分区隔离 {0}</translation>
        </message>
        <message>
            <source>Heal</source>
            <translation>恢复连通</translation>
        </message>
        <message>
            <source>Set packet loss to {0}</source>
            <translation>将丢包率设为 {0}</translation>
        </message>
        <message>
            <source>Set packet loss of {0} to {1}</source>
            <translation>将 {0} 的丢包率设为 {1}</translation>
        </message>
        <message>
            <source>Set latency to {0}</source>
            <translation>将延迟设为 {0}</translation>
        </message>
        <message>
            <source>Set latency of {0} to {1}</source>
            <translation>将 {0} 的延迟设为 {1}</translation>
        </message>
        <message>
            <source>Drop the packet</source>
            <translation>丢弃数据包</translation>
        </message>
        <message>
            <source>Broadcast “{0}” from {1}</source>
            <translation>从 {1} 广播“{0}”</translation>
        </message>
        <message>
            <source>Send “{0}” from {1} to {2} over TCP</source>
            <translation>{1} 通过 TCP 向 {2} 发送“{0}”</translation>
        </message>
        <message>
            <source>Send “{0}” from {1} to {2} over UDP</source>
            <translation>{1} 通过 UDP 向 {2} 发送“{0}”</translation>
        </message>
        <message>
            <source>Set metadata of {0} to “{1}”</source>
            <translation>将 {0} 的元数据设为“{1}”</translation>
        </message>
        <message>
            <source>memberlist</source>
            <translation>memberlist</translation>
        </message>
        <message>
            <source>memberlist with Lifeguard</source>
            <translation>memberlist + Lifeguard</translation>
        </message>
        <message>
            <source>This protocol only piggybacks updates, and sends no gossip packets</source>
            <translation>此协议只捎带更新，不发送 Gossip 数据包</translation>
        </message>
        <message>
            <source>Random seed</source>
            <translation>随机种子</translation>
        </message>
        <message>
            <source>ProbeInterval (ms)</source>
            <translation>ProbeInterval（毫秒）</translation>
        </message>
        <message>
            <source>IndirectChecks (helpers)</source>
            <translation>IndirectChecks（协助节点数）</translation>
        </message>
        <message>
            <source>SuspicionMult</source>
            <translation>SuspicionMult（怀疑倍数）</translation>
        </message>
        <message>
            <source>GossipNodes (fan-out)</source>
            <translation>GossipNodes（扇出）</translation>
        </message>
        <message>
            <source>GossipInterval (ms)</source>
            <translation>GossipInterval（毫秒）</translation>
        </message>
        <message>
            <source>Invalid value for {0}: expected {1} to {2}</source>
            <translation>{0} 的值无效：应为 {1} 到 {2}</translation>
        </message>
        <message>
            <source>Unknown parameter: {0}</source>
            <translation>未知参数：{0}</translation>
        </message>
        <message>
            <source>Cannot apply the action: the lab has not reached the selected time yet</source>
            <translation>无法执行操作：实验室尚未到达所选时间</translation>
        </message>
        <message>
            <source>Cannot apply the action: {0}</source>
            <translation>无法执行操作：{0}</translation>
        </message>
        <message>
            <source>Select a node and choose an action, such as Kill. Then use Step to follow the consequences.</source>
            <translation>选中一个节点并选择一项操作，例如“终止”。然后用“单步”观察后续变化。</translation>
        </message>
        <message>
            <source>Earlier, at {0}: {1}</source>
            <translation>此前（{0}）：{1}</translation>
        </message>
        <message>
            <source>{0} after the action</source>
            <translation>操作后 {0}</translation>
        </message>
        <message>
            <source>Correct: {0}</source>
            <translation>回答正确：{0}</translation>
        </message>
        <message>
            <source>Incorrect. Answer: {0}</source>
            <translation>回答错误。答案：{0}</translation>
        </message>
        <message>
            <source>Answer: {0}</source>
            <translation>答案：{0}</translation>
        </message>
        <message>
            <source>The lesson is complete. You can experiment with its cluster in the free lab.</source>
            <translation>本课已结束。你可以在自由实验中继续操作这个集群。</translation>
        </message>
        <message>
            <source>Exercise: {0}</source>
            <translation>练习：{0}</translation>
        </message>
        <message>
            <source>Solved</source>
            <translation>已完成</translation>
        </message>
        <message>
            <source>Not solved</source>
            <translation>未完成</translation>
        </message>
        <message>
            <source>Hint: {0}</source>
            <translation>提示：{0}</translation>
        </message>
        <message>
            <source>The gossip port is unknown, because the settings match several products.</source>
            <translation>这些设置符合多个产品，因此无法确定 gossip 端口。</translation>
        </message>
        <message>
            <source>Skipped the WAN addresses, which belong to a separate gossip pool.</source>
            <translation>已跳过 WAN 地址，它们属于另一个 gossip 池。</translation>
        </message>
        <message>
            <source>Skipped {0}, which has several values.</source>
            <translation>已跳过 {0}，该设置有多个值。</translation>
        </message>
        <message>
            <source>Skipped a cloud auto-join entry of {0}.</source>
            <translation>已跳过 {0} 中的云自动加入条目。</translation>
        </message>
        <message>
            <source>the gossip key</source>
            <translation>gossip 密钥</translation>
        </message>
        <message>
            <source>gossip port {0}</source>
            <translation>gossip 端口 {0}</translation>
        </message>
        <message>
            <source>From the agent configuration: {0}.</source>
            <translation>已从 agent 配置读取：{0}。</translation>
        </message>
        <message>
            <source>Cannot change the metadata without confirmation. {0}</source>
            <translation>未经确认，无法更改元数据。{0}</translation>
        </message>
        <message>
            <source>The program may fail to parse the local node&apos;s metadata, because its own nodes use another type for {0}.</source>
            <translation>该程序可能无法解析本地节点的元数据，因为其自身节点的 {0} 使用另一种类型。</translation>
        </message>
        <message>
            <source>The program may fail to parse the local node&apos;s ack payload, because its own nodes use another format.</source>
            <translation>该程序可能无法解析本地节点的应答载荷，因为其自身节点使用另一种格式。</translation>
        </message>
        <message>
            <source>The program may fail to parse the local node&apos;s metadata, which is not a valid JSON object like that of the other nodes.</source>
            <translation>该程序可能无法解析本地节点的元数据：其他节点使用 JSON 对象，而该元数据不是有效的 JSON 对象。</translation>
        </message>
        <message>
            <source>Nodes stopped within seconds of the local node&apos;s last join or edit, and may crash again.</source>
            <translation>本地节点上次加入或修改后的几秒内有节点停止运行，这些节点可能再次崩溃。</translation>
        </message>
        <message>
            <source>{0}; UDP not checked</source>
            <translation>{0}；未检查 UDP</translation>
        </message>
        <message>
            <source>no longer checked</source>
            <translation>不再检查</translation>
        </message>
        <message>
            <source>No longer checked</source>
            <translation>不再检查</translation>
        </message>
        <message>
            <source>Check {0} first, and do not remove a running node. Probable cause: {1}.</source>
            <translation>请先检查 {0}，不要移除仍在运行的节点。可能的原因：{1}。</translation>
        </message>
        <message>
            <source>{0} server down: {1} ({2})</source>
            <translation>{0} 服务器宕机：{1}（{2}）</translation>
        </message>
        <message>
            <source>{0} server hung: {1} (accepts TCP connections, no response)</source>
            <translation>{0} 服务器挂起：{1}（接受 TCP 连接，但不响应）</translation>
        </message>
        <message>
            <source>{0} is listed as left, after a graceful leave or a removal by autopilot</source>
            <translation>{0} 被列为已离开，原因是正常离开或被 autopilot 移除</translation>
        </message>
        <message>
            <source>Check the process at {0}, which accepts connections but sends no data.</source>
            <translation>请检查 {0} 上的进程，该进程接受连接，但不发送数据。</translation>
        </message>
        <message>
            <source>Quorum not confirmed in {0}: the HTTP API reports no leader</source>
            <translation>无法确认 {0} 达到法定人数：HTTP API 报告没有 leader</translation>
        </message>
        <message>
            <source>Too few servers have answered to confirm an outage</source>
            <translation>应答的服务器太少，无法确认服务中断</translation>
        </message>
        <message>
            <source>Check whether {0} have a leader. On each, run: {1}</source>
            <translation>请检查 {0} 是否有 leader。在每台服务器上运行：{1}</translation>
        </message>
        <message>
            <source>Servers responding: {0} of {1} known</source>
            <translation>有响应的服务器：{0} 台，已知 {1} 台</translation>
        </message>
        <message>
            <source>Remaining servers in {0}: {1}</source>
            <translation>{0} 中剩余的服务器：{1}</translation>
        </message>
        <message>
            <source>{0} down at least {1} times</source>
            <translation>{0} 至少宕机 {1} 次</translation>
        </message>
        <message numerus="yes">
            <source>{0} (and {1} similar findings)</source>
            <translation>
                <numerusform>{0}（另有 {1} 项类似诊断）</numerusform>
            </translation>
        </message>
        <message>
            <source>{0}, reported {1} times</source>
            <translation>{0}，共报告 {1} 次</translation>
        </message>
        <message>
            <source>{0} failed and is now listed as left</source>
            <translation>{0} 发生故障，现被列为已离开</translation>
        </message>
        <message>
            <source>The contacted node lists no live peer</source>
            <translation>所联系节点的成员表中没有存活的对等节点</translation>
        </message>
        <message>
            <source>other nodes can join at {0}</source>
            <translation>其他节点可通过 {0} 加入</translation>
        </message>
        <message numerus="yes">
            <source>{0} nodes that appear to have been replaced</source>
            <translation>
                <numerusform>{0} 个似乎已被替换的节点</numerusform>
            </translation>
        </message>
        <message>
            <source>{0} (primary)</source>
            <translation>{0}（主密钥）</translation>
        </message>
        <message numerus="yes">
            <source>{0} keys, with the fingerprints {1}</source>
            <translation>
                <numerusform>{0} 个密钥，指纹为 {1}</numerusform>
            </translation>
        </message>
        <message>
            <source>The local node has no gossip contact outside this host. It will rejoin automatically.</source>
            <translation>本地节点与本机之外的节点没有 gossip 通信，将自动重新加入。</translation>
        </message>
        <message>
            <source>The local node has no gossip contact with its cluster. It will rejoin automatically.</source>
            <translation>本地节点与集群没有 gossip 通信，将自动重新加入。</translation>
        </message>
        <message>
            <source>Member views: no peer to poll</source>
            <translation>成员视图：没有可轮询的对端</translation>
        </message>
        <message>
            <source>a type that the sample contains</source>
            <translation>样本中出现过的类型</translation>
        </message>
        <message>
            <source>true or false</source>
            <translation>true 或 false</translation>
        </message>
        <message>
            <source>a number that fits {0}</source>
            <translation>{0} 范围内的数</translation>
        </message>
        <message>
            <source>an array of length {0}</source>
            <translation>长度为 {0} 的数组</translation>
        </message>
        <message>
            <source>a string, or an object with &quot;hex&quot;</source>
            <translation>字符串，或含有 &quot;hex&quot; 的对象</translation>
        </message>
        <message>
            <source>an array</source>
            <translation>数组</translation>
        </message>
        <message>
            <source>an object</source>
            <translation>对象</translation>
        </message>
        <message>
            <source>Invalid key &quot;{0}&quot;: expected a field of the sample</source>
            <translation>键“{0}”无效：应为样本中的字段</translation>
        </message>
        <message>
            <source>an object, or an array of pairs</source>
            <translation>对象，或键值对数组</translation>
        </message>
        <message>
            <source>Cannot encode gob without the types of a received message</source>
            <translation>缺少已接收消息中的类型，无法编码 gob</translation>
        </message>
        <message>
            <source>Invalid value of &quot;{0}&quot;: expected {1}</source>
            <translation>“{0}”的值无效：应为{1}</translation>
        </message>
        <message>
            <source>gob without type definitions (guess)</source>
            <translation>缺少类型定义的 gob（推测）</translation>
        </message>
        <message>
            <source>Invalid sample: expected a JSON, msgpack, protobuf or gob payload in hex</source>
            <translation>样本无效：应为十六进制表示的 JSON、msgpack、protobuf 或 gob 载荷</translation>
        </message>
        <message>
            <source>an integer, a string or an object, or a key such as &quot;1:double&quot;</source>
            <translation>整数、字符串或对象，或改用 &quot;1:double&quot; 这样的键</translation>
        </message>
        <message>
            <source>an integer</source>
            <translation>整数</translation>
        </message>
        <message>
            <source>pairs of hex digits</source>
            <translation>成对的十六进制数字</translation>
        </message>
        <message>
            <source>Invalid type in &quot;{0}&quot;: expected double, float, fixed64, fixed32, sint, bytes, packed or delimited</source>
            <translation>“{0}”中的类型无效：应为 double、float、fixed64、fixed32、sint、bytes、packed 或 delimited</translation>
        </message>
        <message>
            <source>Invalid protobuf message: expected an object</source>
            <translation>protobuf 消息无效：应为对象</translation>
        </message>
        <message>
            <source>Invalid value: expected {0}</source>
            <translation>值无效：应为{0}</translation>
        </message>
        <message>
            <source>an integer of at most 64 bits</source>
            <translation>最多 64 位的整数</translation>
        </message>
        <message>
            <source>a msgpack extension in hex</source>
            <translation>十六进制的 msgpack 扩展值</translation>
        </message>
        <message>
            <source>Usage: broadcast [--envelope | --no-envelope] [ENCODING] TEXT</source>
            <translation>用法：broadcast [--envelope | --no-envelope] [ENCODING] TEXT</translation>
        </message>
        <message>
            <source>Usage: event [--coalesce] [ENCODING] NAME [PAYLOAD]</source>
            <translation>用法：event [--coalesce] [ENCODING] NAME [PAYLOAD]</translation>
        </message>
        <message>
            <source>Broadcast TEXT by gossip. Swimscope nodes relay it only in the envelope, which is the default if all peers are Swimscope nodes.</source>
            <translation>通过 Gossip 广播 TEXT。Swimscope 节点只转发带信封的广播；如果所有对端都是 Swimscope 节点，则默认使用信封。</translation>
        </message>
        <message>
            <source>Swimscope cannot generate an ack payload in the program&apos;s format, so the program may fail to parse that of the local node.</source>
            <translation>Swimscope 无法生成该程序格式的应答载荷，该程序可能无法解析本地节点的应答载荷。</translation>
        </message>
        <message>
            <source>Swimscope cannot generate metadata in the program&apos;s format, so the program may fail to parse that of the local node.</source>
            <translation>Swimscope 无法生成该程序格式的元数据，该程序可能无法解析本地节点的元数据。</translation>
        </message>
        <message>
            <source>The capture has ended. The session continues without the packets between other nodes.</source>
            <translation>抓包已结束。会话继续运行，但不再包含其他节点之间的数据包。</translation>
        </message>
        <message>
            <source>Cannot read the capture: {0}. The session continues without the packets between other nodes.</source>
            <translation>无法读取抓包：{0}。会话继续运行，但不包含其他节点之间的数据包。</translation>
        </message>
        <message>
            <source>The capture has ended</source>
            <translation>抓包已结束</translation>
        </message>
        <message>
            <source>The capture has no packets between other nodes</source>
            <translation>抓包中没有其他节点之间的数据包</translation>
        </message>
        <message>
            <source>Check the keyring file and the command line of the agent, which runs with other keys than its configuration has. Restart the agent if its configuration has changed.</source>
            <translation>请检查该 agent 的密钥环文件和命令行，它运行时使用的密钥与配置不同。如果配置已更改，请重启该 agent。</translation>
        </message>
        <message>
            <source>Set the same gossip key on the configured agent and on the node at {0}. Also replace a keyring file (Consul: serf/local.keyring), which overrides the configured key.</source>
            <translation>请为所配置的 agent 和 {0} 上的节点设置相同的 gossip 密钥。密钥环文件（Consul：serf/local.keyring）优先于配置中的密钥，也需要替换。</translation>
        </message>
        <message>
            <source>Check the command line of the agent, which runs with another label than its configuration has. Restart the agent if its configuration has changed.</source>
            <translation>请检查该 agent 的命令行，它运行时使用的集群标签与配置不同。如果配置已更改，请重启该 agent。</translation>
        </message>
        <message>
            <source>Set the same memberlist.cluster_label on the configured agent and on the node at {0}, unless that node belongs to another cluster.</source>
            <translation>请为所配置的 agent 和 {0} 上的节点设置相同的 memberlist.cluster_label，除非该节点属于另一个集群。</translation>
        </message>
        <message>
            <source>the agent</source>
            <translation>agent</translation>
        </message>
        <message>
            <source>{0} alive, but the configured agent was not checked</source>
            <translation>{0}存活，但未检查所配置的 agent</translation>
        </message>
        <message>
            <source>Check that this is the intended cluster. Enable encryption on its nodes, or remove the key from the agent&apos;s configuration.</source>
            <translation>请确认这是目标集群。请在其节点上启用加密，或从 agent 的配置中删除密钥。</translation>
        </message>
        <message>
            <source>Agent not listening: connection refused at {0}</source>
            <translation>Agent 未监听：{0} 拒绝连接</translation>
        </message>
        <message>
            <source>Check that the agent is running with this configuration. If it has exited, its log has the reason.</source>
            <translation>请检查 agent 是否正在使用此配置运行。如果它已退出，原因见其日志。</translation>
        </message>
        <message>
            <source>No member list has a node at {0}</source>
            <translation>所有成员表中都没有位于 {0} 的节点</translation>
        </message>
        <message>
            <source>{0} has left the cluster</source>
            <translation>{0} 已离开集群</translation>
        </message>
        <message>
            <source>The peers list {0} at another address: {1}</source>
            <translation>其他节点记录的 {0} 位于另一个地址：{1}</translation>
        </message>
        <message>
            <source>Agent not in its peers&apos; cluster: {0}</source>
            <translation>Agent 未加入目标集群：{0}</translation>
        </message>
        <message>
            <source>Agent: {0} advertises {1}, but its peers list it at {2}</source>
            <translation>Agent：{0} 通告的地址是 {1}，但其他节点记录的是 {2}</translation>
        </message>
        <message>
            <source>Agent: {0} at {1} is the only node that responds</source>
            <translation>Agent：只有 {0}（{1}）响应</translation>
        </message>
        <message>
            <source>Agent: {0} at {1} is alive in {2} of {3} other member lists</source>
            <translation>Agent：其他 {3} 份成员表中有 {2} 份显示 {0}（{1}）存活</translation>
        </message>
        <message>
            <source>Agent not checked: its gossip address is unknown</source>
            <translation>未检查 agent：其 gossip 地址未知</translation>
        </message>
        <message>
            <source>Agent not checked: it does not gossip</source>
            <translation>未检查 agent：它不参与 gossip</translation>
        </message>
        <message>
            <source>Agent: nothing listens at {0}</source>
            <translation>Agent：{0} 上没有进程监听</translation>
        </message>
        <message>
            <source>Agent not checked: no member list from {0}</source>
            <translation>未检查 agent：未从 {0} 获得成员表</translation>
        </message>
        <message>
            <source>Agent: waiting for {0}</source>
            <translation>Agent：正在等待 {0}</translation>
        </message>
        <message>
            <source>Agent not checked: the node at {0} is not in its own member list</source>
            <translation>未检查 agent：{0} 上的节点不在它自己的成员表中</translation>
        </message>
        <message>
            <source>Agent not checked: {0} responds at {1} instead of {2}</source>
            <translation>未检查 agent：在 {1} 响应的是 {0}，而不是 {2}</translation>
        </message>
        <message>
            <source>Writes not tested: gossip does not show the heartbeat timeout or the state of the gRPC ports</source>
            <translation>未测试写入：gossip 不显示心跳超时和 gRPC 端口的状态</translation>
        </message>
        <message>
            <source>Writes fail: the ring has {0} of the {1} required ingesters</source>
            <translation>写入失败：需要 {1} 个 ingester，环中只有 {0} 个</translation>
        </message>
        <message>
            <source>Check that the other ingesters are running and have joined, or lower {0}.</source>
            <translation>请检查其他 ingester 是否正在运行并已加入，或调低 {0}。</translation>
        </message>
        <message>
            <source>Some or all writes lack a quorum</source>
            <translation>部分或全部写入达不到法定数量</translation>
        </message>
        <message>
            <source>A replication factor of 3 is assumed, because gossip does not show it</source>
            <translation>gossip 不显示副本因子，因此假定为 3</translation>
        </message>
        <message>
            <source>The replication factor is {0}, according to {1} in the agent configuration</source>
            <translation>根据 agent 配置中的 {1}，副本因子为 {0}</translation>
        </message>
        <message>
            <source>Skipped a value of {0} that has a template or an unexpanded variable.</source>
            <translation>已跳过 {0} 中含有模板或未展开变量的值。</translation>
        </message>
        <message>
            <source>Skipped an invalid value of {0}.</source>
            <translation>已跳过 {0} 中的无效值。</translation>
        </message>
        <message>
            <source>Found no listener on port {0} of this host.</source>
            <translation>未在本机端口 {0} 上发现监听进程。</translation>
        </message>
        <message>
            <source>This host does not have the agent&apos;s address {0}.</source>
            <translation>本机没有 agent 的地址 {0}。</translation>
        </message>
        <message>
            <source>{0} contains no .hcl or .json file. For Loki, Mimir or Tempo, give the YAML file.</source>
            <translation>{0} 中没有 .hcl 或 .json 文件。对于 Loki、Mimir 或 Tempo，请指定 YAML 文件。</translation>
        </message>
        <message>
            <source>the agent at {0}</source>
            <translation>位于 {0} 的 agent</translation>
        </message>
        <message>
            <source>the keys in the keyring file</source>
            <translation>密钥环文件中的密钥</translation>
        </message>
        <message>
            <source>the label</source>
            <translation>集群标签</translation>
        </message>
        <message>
            <source>replication factor {0}</source>
            <translation>副本因子 {0}</translation>
        </message>
        <message numerus="yes">
            <source>the join addresses {0}</source>
            <translation>
                <numerusform>加入地址 {0}</numerusform>
            </translation>
        </message>
        <message>
            <source>invalid YAML in line {0}: {1}</source>
            <translation>第 {0} 行的 YAML 无效：{1}</translation>
        </message>
        <message>
            <source>too many or too deeply nested values</source>
            <translation>值过多或嵌套过深</translation>
        </message>
        <message>
            <source>unknown alias</source>
            <translation>未知的别名</translation>
        </message>
        <message>
            <source>a bracket or a quote is missing</source>
            <translation>缺少括号或引号</translation>
        </message>
        <message>
            <source>Invalid {0}: expected IP:PORT</source>
            <translation>{0} 无效：应为 IP:PORT</translation>
        </message>
        <message>
            <source>Invalid live capture: expected - or a FIFO. Open a saved capture without a connection.</source>
            <translation>实时抓包无效：应为 - 或 FIFO。已保存的抓包文件请直接打开，不要同时建立连接。</translation>
        </message>
        <message>
            <source>Check {0}, and restart a stopped server with its address and data directory. Only if servers are lost permanently, follow {1}&apos;s outage recovery with peers.json.</source>
            <translation>请检查 {0}，并用原来的地址和数据目录重启已停止的服务器。只有服务器永久丢失时，才按照 {1} 的故障恢复流程使用 peers.json。</translation>
        </message>
        <message>
            <source>According to {0}, the ingester ring does not use gossip.</source>
            <translation>根据 {0}，ingester 环不使用 gossip。</translation>
        </message>
        <message>
            <source>Cannot read the agent&apos;s keyring file (see {0}). After a key rotation, run as the agent&apos;s user, or give that file as the key file.</source>
            <translation>无法读取 agent 的密钥环文件（见 {0}）。如果轮换过密钥，请以 agent 的用户身份运行，或把该文件指定为密钥文件。</translation>
        </message>
        <message>
            <source>No join address is usable. To check that the agent is in the right cluster, give the address of a peer.</source>
            <translation>没有可用的加入地址。要检查该 agent 是否在正确的集群中，请提供另一个节点的地址。</translation>
        </message>
        <message>
            <source>Action</source>
            <translation>操作</translation>
        </message>
        <message>
            <source>Apply</source>
            <translation>执行</translation>
        </message>
        <message>
            <source>Predict the factor by which an update slows down from 8 to 128 nodes, and then measure it.</source>
            <translation>请预测集群从 8 个节点增长到 128 个节点时更新会慢多少倍，然后实际测量。</translation>
        </message>
        <message>
            <source>line {0}: expected one correct choice</source>
            <translation>第 {0} 行：应有且只有一个正确选项</translation>
        </message>
        <message>
            <source>the exercise does not offer &quot;{0}&quot;, which its solution uses</source>
            <translation>解答用到了“{0}”，但练习没有提供该操作</translation>
        </message>
        <message>
            <source>the solution does not solve the exercise</source>
            <translation>解答无法完成练习</translation>
        </message>
        <message>
            <source>Slow down</source>
            <translation>减速</translation>
        </message>
        <message>
            <source>Join a node</source>
            <translation>加入节点</translation>
        </message>
        <message>
            <source>Cut a link</source>
            <translation>切断链路</translation>
        </message>
        <message>
            <source>Partition the network</source>
            <translation>制造分区</translation>
        </message>
        <message>
            <source>Set packet loss</source>
            <translation>设置丢包</translation>
        </message>
        <message>
            <source>Set latency</source>
            <translation>设置延迟</translation>
        </message>
        <message>
            <source>Send over UDP</source>
            <translation>通过 UDP 发送</translation>
        </message>
        <message>
            <source>Send over TCP</source>
            <translation>通过 TCP 发送</translation>
        </message>
        <message>
            <source>SWIM subset</source>
            <translation>SWIM 子集</translation>
        </message>
        <message>
            <source>Watch the cluster.</source>
            <translation>请观察集群。</translation>
        </message>
        <message>
            <source>Cannot send: {0} is read-only in Swimscope, because gossip bypasses its validation.</source>
            <translation>无法发送：{0} 在 Swimscope 中是只读的，因为 gossip 会绕过它的校验。</translation>
        </message>
        <message>
            <source>Invalid format: expected text, hex, json, msgpack, protobuf or gob</source>
            <translation>格式无效：应为 text、hex、json、msgpack、protobuf 或 gob</translation>
        </message>
        <message>
            <source>UDP not tested: a port forward has no UDP</source>
            <translation>未测试 UDP：端口转发不支持 UDP</translation>
        </message>
        <message>
            <source>Links not tested: a port forward has no UDP</source>
            <translation>未测试链路：端口转发不支持 UDP</translation>
        </message>
        <message>
            <source>Serf statuses not looked up without UDP, so a node stuck in leaving can be missed</source>
            <translation>没有 UDP 时无法查询 Serf 状态，可能漏掉卡在“正在离开”状态的节点</translation>
        </message>
        <message>
            <source>Cannot send: this cluster has its own TCP transport, which Swimscope can only poll.</source>
            <translation>无法发送：此集群使用自己的 TCP 传输层，Swimscope 只能对其轮询。</translation>
        </message>
        <message>
            <source>The local node probably crashed {0}, which stopped listening within seconds of a join or edit. Nodes that learn of it through gossip can crash too. Swimscope switched to Observe mode and will not rejoin by itself. Check the program&apos;s log for the cause.</source>
            <translation>{0} 在加入或修改后的几秒内停止监听，很可能是本地节点导致了崩溃。通过 gossip 获知本地节点的其他节点也可能崩溃。Swimscope 已切换到观察模式，不会自动重新加入。请在该程序的日志中查找原因。</translation>
        </message>
        <message>
            <source>No node responds over UDP, so RTT is unavailable. Swimscope keeps retrying.</source>
            <translation>没有节点通过 UDP 响应，因此无法测量 RTT。Swimscope 会继续重试。</translation>
        </message>
        <message>
            <source>the local node has left</source>
            <translation>本地节点已离开</translation>
        </message>
        <message>
            <source>JSON has no binary fields. Use base64 instead of bytes</source>
            <translation>JSON 没有二进制字段。请使用 base64 而不是 bytes</translation>
        </message>
        <message>
            <source>The field &quot;{0}&quot; had {1} bytes and now has {2}. Update any length or checksum that depends on it.</source>
            <translation>字段“{0}”原有 {1} 字节，现在为 {2} 字节。请更新依赖于它的长度或校验和。</translation>
        </message>
        <message>
            <source>replaced by {0}</source>
            <translation>已被 {0} 替换</translation>
        </message>
        <message>
            <source>joined at {0}</source>
            <translation>已加入（{0}）</translation>
        </message>
        <message>
            <source>{0}; may have occurred earlier</source>
            <translation>{0}；实际发生时间可能更早</translation>
        </message>
        <message>
            <source>Member views: a sample of {0} of {1}, up to {2} old</source>
            <translation>成员视图：抽样获取了 {1}中的 {0} 个，最旧的为 {2}前</translation>
        </message>
        <message numerus="yes">
            <source>{0} sampled nodes</source>
            <translation>
                <numerusform>{0} 个抽样节点</numerusform>
            </translation>
        </message>
        <message>
            <source>Check that {0} advertise addresses that their peers can reach.</source>
            <translation>请检查 {0} 的通告地址能否被对端访问。</translation>
        </message>
        <message>
            <source>Check {0} for a common error in the logs, and for a recent deployment.</source>
            <translation>请检查 {0} 的日志中有无相同的错误，以及最近是否有过部署。</translation>
        </message>
        <message>
            <source>Check {0} for a common cause, such as a host, storage or a proxy. Do not remove the nodes, because they may still be running.</source>
            <translation>请检查 {0} 有无共同原因，例如主机、存储或代理。这些节点可能仍在运行，请勿移除。</translation>
        </message>
        <message>
            <source>Check the join addresses and the network of {0}. Do not remove the nodes.</source>
            <translation>请检查 {0} 的加入地址和网络。请勿移除这些节点。</translation>
        </message>
        <message>
            <source>Check {0} for a shared link, host or rate limit.</source>
            <translation>请检查 {0} 共用的链路、主机或限速。</translation>
        </message>
        <message>
            <source>Check {0} for a common cause of pauses, such as CPU throttling or an overloaded host.</source>
            <translation>请检查 {0} 的停顿有无共同原因，例如 CPU 限流或主机过载。</translation>
        </message>
        <message>
            <source>Check that {0} are running, and then the hosts and the network that they share.</source>
            <translation>请检查 {0} 是否在运行，再检查它们共用的主机和网络。</translation>
        </message>
        <message>
            <source>in the history, but no node lists it</source>
            <translation>在历史记录中，但没有节点列出它</translation>
        </message>
        <message>
            <source>listed as failed; no leave was observed</source>
            <translation>被列为失败；未观察到其离开</translation>
        </message>
        <message>
            <source>reaped; no leave was observed</source>
            <translation>已被清除；未观察到其离开</translation>
        </message>
        <message>
            <source>marked dead by {0} of {1} nodes</source>
            <translation>被 {1} 个节点中的 {0} 个标记为失效</translation>
        </message>
        <message>
            <source>views differ; {0} according to {1} of {2} nodes</source>
            <translation>视图不一致；{2} 个节点中有 {1} 个报告其为{0}</translation>
        </message>
        <message>
            <source>no longer disputed; {0} according to {1} of {2} nodes</source>
            <translation>不再有争议；{2} 个节点中有 {1} 个报告其为{0}</translation>
        </message>
        <message>
            <source>restarted</source>
            <translation>已重启</translation>
        </message>
        <message>
            <source>removed, because it was known only from the history</source>
            <translation>仅见于历史记录，已移除</translation>
        </message>
        <message>
            <source>reaped by all nodes</source>
            <translation>已被所有节点清除</translation>
        </message>
        <message>
            <source>recovered (was {0})</source>
            <translation>已恢复（此前为{0}）</translation>
        </message>
        <message>
            <source>suspected</source>
            <translation>被怀疑</translation>
        </message>
        <message>
            <source>suspected by {0}</source>
            <translation>被 {0} 怀疑</translation>
        </message>
        <message>
            <source>left the cluster</source>
            <translation>已离开集群</translation>
        </message>
        <message>
            <source>moved from {0} to {1}</source>
            <translation>由 {0} 迁移到 {1}</translation>
        </message>
        <message>
            <source>summary</source>
            <translation>汇总</translation>
        </message>
        <message>
            <source>incident</source>
            <translation>故障</translation>
        </message>
        <message>
            <source>{0}; may have begun earlier</source>
            <translation>{0}；实际开始时间可能更早</translation>
        </message>
        <message>
            <source>No longer checked: {0}</source>
            <translation>不再检查：{0}</translation>
        </message>
        <message>
            <source>Also suspected: {0}</source>
            <translation>同样被怀疑：{0}</translation>
        </message>
        <message>
            <source>Also marked dead: {0}</source>
            <translation>同样被标记为失效：{0}</translation>
        </message>
        <message>
            <source>Also declared dead in the local node&apos;s view: {0}</source>
            <translation>在本地节点的视图中同样被判定失效：{0}</translation>
        </message>
        <message>
            <source>Also refuted a suspicion: {0}</source>
            <translation>同样反驳了怀疑：{0}</translation>
        </message>
        <message>
            <source>Also restarted: {0}</source>
            <translation>同样已重启：{0}</translation>
        </message>
        <message>
            <source>Also reaped: {0}</source>
            <translation>同样已被清除：{0}</translation>
        </message>
        <message>
            <source>Views also differ about {0}</source>
            <translation>关于 {0} 的视图同样不一致</translation>
        </message>
        <message>
            <source>Also no longer disputed: {0}</source>
            <translation>同样不再有争议：{0}</translation>
        </message>
        <message>
            <source>Declared dead in the local node&apos;s view</source>
            <translation>在本地节点的视图中被判定失效</translation>
        </message>
        <message>
            <source>{0}; may have ended earlier</source>
            <translation>{0}；实际结束时间可能更早</translation>
        </message>
        <message>
            <source>Confirmed by {0} of {1}</source>
            <translation>{1} 个节点中 {0} 个已确认</translation>
        </message>
        <message>
            <source>Confirmed by {0} of {1}, which relayed it</source>
            <translation>{1} 个节点中 {0} 个已确认，它们转发了该消息</translation>
        </message>
        <message>
            <source>Sent to {0} of {1}</source>
            <translation>已发送到 {1} 个节点中的 {0} 个</translation>
        </message>
        <message>
            <source>{0}, {1} failed</source>
            <translation>{0}，{1} 个失败</translation>
        </message>
        <message>
            <source>Check the processes, hosts and network of {0}. Do not remove a running instance from the ring.</source>
            <translation>请检查 {0} 的进程、主机和网络。请勿从哈希环中移除仍在运行的实例。</translation>
        </message>
        <message>
            <source>became the leader of {0}</source>
            <translation>成为 {0} 的 leader</translation>
        </message>
        <message>
            <source>Demo: killed {0}</source>
            <translation>演示：已终止 {0}</translation>
        </message>
        <message>
            <source>Demo: froze {0}</source>
            <translation>演示：已冻结 {0}</translation>
        </message>
        <message>
            <source>Demo: added packet loss to {0}</source>
            <translation>演示：已为 {0} 加入丢包</translation>
        </message>
        <message>
            <source>Demo: restarted {0}</source>
            <translation>演示：已重启 {0}</translation>
        </message>
        <message>
            <source>Sent the same bytes, which may be another message</source>
            <translation>发送了相同的字节，但可能是另一条消息</translation>
        </message>
        <message numerus="yes">
            <source>{0} packets of the capture arrived too fast and were dropped</source>
            <translation>
                <numerusform>抓包中有 {0} 个数据包因到达过快而被丢弃</numerusform>
            </translation>
        </message>
        <message>
            <source>Invalid agent configuration: the file is a Kubernetes manifest. Save the agent&apos;s own file from the data of its ConfigMap or Secret, and use that file.</source>
            <translation>Agent 配置无效：该文件是 Kubernetes 清单。请从其 ConfigMap 或 Secret 的 data 中保存 agent 自己的配置文件，并使用该文件。</translation>
        </message>
        <message>
            <source>Invalid agent configuration: the file contains the values of a Helm chart. Use the file that the chart generates, which is in a ConfigMap or a Secret.</source>
            <translation>无效的 agent 配置：该文件包含 Helm chart 的 values。请使用 chart 生成的配置文件，它位于 ConfigMap 或 Secret 中。</translation>
        </message>
        <message>
            <source>From the configuration of {0}: {1}.</source>
            <translation>已从 {0} 的配置读取：{1}。</translation>
        </message>
        <message>
            <source>Loki, Mimir or Tempo</source>
            <translation>Loki、Mimir 或 Tempo</translation>
        </message>
        <message>
            <source>Node isolated, or all advertise addresses wrong: {0}</source>
            <translation>节点被隔离，或所有通告地址均有误：{0}</translation>
        </message>
        <message>
            <source>Check that the nodes reach each other at their advertise addresses, and then the network between {0} and its peers. Do not remove the node.</source>
            <translation>请检查各节点能否通过通告地址互相访问，然后检查 {0} 与其他节点之间的网络。不要移除该节点。</translation>
        </message>
        <message>
            <source>Broadcasts not tested: polls do not show whether the program&apos;s messages arrive. Check a packet capture.</source>
            <translation>未测试广播：轮询无法显示程序的消息是否送达。请检查抓包。</translation>
        </message>
        <message>
            <source>Probably received from another node</source>
            <translation>可能已从其他节点收到</translation>
        </message>
        <message>
            <source>The node&apos;s state contains the event</source>
            <translation>该节点的状态中包含此事件</translation>
        </message>
        <message>
            <source>Sent to {0}, which may not have read it</source>
            <translation>已发送到 {0}，但该节点可能尚未读取</translation>
        </message>
        <message>
            <source>Swimscope sees only part of the spread, so the other nodes have probably received the message too</source>
            <translation>Swimscope 只能看到传播过程的一部分，其他节点很可能也已收到该消息</translation>
        </message>
        <message>
            <source>Replica state not decided yet: the notification log was recently behind on {0}</source>
            <translation>副本状态尚未确定：{0} 上的通知日志最近曾滞后</translation>
        </message>
        <message>
            <source>Alerts not tested: gossip does not replicate them. Check that each sender lists all replicas.</source>
            <translation>未测试告警：gossip 不复制告警。请检查每个发送方是否列出了所有副本。</translation>
        </message>
        <message>
            <source>Check the name and region settings of {0}, which is running with the ID and address of {1}.</source>
            <translation>请检查 {0} 的名称和 region 设置，它正以 {1} 的 ID 和地址运行。</translation>
        </message>
        <message>
            <source>Check the name and datacenter settings of {0}, which is running with the ID and address of {1}.</source>
            <translation>请检查 {0} 的名称和 datacenter 设置，它正以 {1} 的 ID 和地址运行。</translation>
        </message>
        <message>
            <source>RPC not tested: requests to the servers do not use gossip. Check the agents&apos; logs for RPC errors.</source>
            <translation>未测试 RPC：发往服务器的请求不使用 gossip。请检查各 agent 的日志中是否有 RPC 错误。</translation>
        </message>
        <message>
            <source>Event handlers not tested: gossip does not show whether they run. Check the agents&apos; logs.</source>
            <translation>未测试事件处理程序：gossip 不显示它们是否运行。请检查各 agent 的日志。</translation>
        </message>
        <message>
            <source>These agents answered a lookup of {0} with the status &quot;leaving&quot;</source>
            <translation>这些 agent 对 {0} 的查询返回了状态“leaving”</translation>
        </message>
        <message>
            <source>Leader of {0}</source>
            <translation>{0} 的 leader</translation>
        </message>
        <message>
            <source>If the program sends broadcasts, such as forwarded writes, it can lose some, because the local node does not relay them.</source>
            <translation>如果该程序发送广播（例如转发的写请求），由于本地节点不会转发广播，部分广播可能丢失。</translation>
        </message>
        <message>
            <source>Listed as a Raft peer by at least one server</source>
            <translation>至少一台服务器将其列为 Raft 对等节点</translation>
        </message>
        <message>
            <source>The entered address {0} responds again.</source>
            <translation>输入的地址 {0} 已恢复响应。</translation>
        </message>
        <message>
            <source>No response from {0}. Swimscope shows the cluster that an earlier session reached there.</source>
            <translation>{0} 没有响应。Swimscope 显示的是之前的会话通过该地址连接到的集群。</translation>
        </message>
        <message>
            <source>Cannot write {0}: the file contains a recording</source>
            <translation>无法写入 {0}：该文件包含录制数据</translation>
        </message>
        <message>
            <source>Cannot write {0}: the file contains a packet capture</source>
            <translation>无法写入 {0}：该文件包含抓包数据</translation>
        </message>
        <message>
            <source>Cannot write to the temporary folder: {0}</source>
            <translation>无法写入临时文件夹：{0}</translation>
        </message>
        <message>
            <source>Cannot send: {0} agents parse every message as a Serf message. Send a user event instead.</source>
            <translation>无法发送：{0} agent 会把每条消息都当作 Serf 消息解析。请改为发送用户事件。</translation>
        </message>
        <message>
            <source>Application state: equal on {0} nodes (the same entries in another order or encoding)</source>
            <translation>应用状态：{0} 个节点一致（条目相同，但顺序或编码不同）</translation>
        </message>
        <message>
            <source>States above 1 MiB are compared as bytes, so the same entries in another order appear as different versions.</source>
            <translation>超过 1 MiB 的状态按字节比较，因此条目相同但顺序不同的状态会显示为不同版本。</translation>
        </message>
        <message>
            <source>a time such as &quot;2027-01-04T09:30:00Z&quot;</source>
            <translation>形如 &quot;2027-01-04T09:30:00Z&quot; 的时间</translation>
        </message>
        <message>
            <source>Invalid key: JSON has only string keys</source>
            <translation>键无效：JSON 的键只能是字符串</translation>
        </message>
        <message>
            <source>bytes, string, ext, time, int, uint, float32 or float64</source>
            <translation>bytes、string、ext、time、int、uint、float32 或 float64</translation>
        </message>
        <message>
            <source>a string</source>
            <translation>字符串</translation>
        </message>
        <message>
            <source>Cannot send shortened text: copy the whole payload</source>
            <translation>无法发送已截短的文本：请复制完整的载荷</translation>
        </message>
        <message>
            <source>Cannot send the payload: its notation names no format. Select the format</source>
            <translation>无法发送载荷：其表示法未指明格式。请选择格式</translation>
        </message>
        <message>
            <source>Cannot send a masked gossip key. To send a row of asterisks, select the text format</source>
            <translation>无法发送已遮蔽的 gossip 密钥。如需发送一串星号，请选择文本格式</translation>
        </message>
        <message>
            <source>Invalid format: the payload names the format {0}</source>
            <translation>格式无效：载荷指明的格式为 {0}</translation>
        </message>
        <message>
            <source>Invalid type byte: the payload has the type byte {0}</source>
            <translation>类型字节无效：载荷的类型字节为 {0}</translation>
        </message>
        <message>
            <source>a string, JSON, or a call that names a format</source>
            <translation>字符串、JSON 或指明格式的调用</translation>
        </message>
        <message>
            <source>at most {0} levels of nested payloads</source>
            <translation>最多 {0} 层嵌套载荷</translation>
        </message>
        <message>
            <source>Cannot send a masked gossip key. To send a row of asterisks, write some of them as \u002a</source>
            <translation>无法发送已遮蔽的 gossip 密钥。如需发送一串星号，请将其中一些写作 \u002a</translation>
        </message>
        <message>
            <source>The capture has no packets between {0} and {1}</source>
            <translation>抓包中没有 {0} 与 {1} 之间的数据包</translation>
        </message>
        <message>
            <source>Cannot start a capture in this session</source>
            <translation>无法在此会话中开始抓包</translation>
        </message>
        <message>
            <source>Cannot start the capture: {0}</source>
            <translation>无法开始捕获：{0}</translation>
        </message>
        <message>
            <source>tcpdump has ended. Restart the capture.</source>
            <translation>tcpdump 已结束。请重新启动捕获。</translation>
        </message>
        <message>
            <source>tcpdump has ended ({0}). Restart the capture.</source>
            <translation>tcpdump 已结束（{0}）。请重新启动捕获。</translation>
        </message>
        <message>
            <source>Cannot capture: tcpdump is not installed. Install the package tcpdump.</source>
            <translation>无法捕获：未安装 tcpdump。请安装 tcpdump 软件包。</translation>
        </message>
        <message>
            <source>Cannot capture: the password dialog was dismissed. Restart the capture and enter an administrator&apos;s password.</source>
            <translation>无法捕获：密码对话框已被取消。请重新启动捕获并输入管理员密码。</translation>
        </message>
        <message>
            <source>Cannot capture: no polkit agent is running to ask for a password. Run the polkit agent of your desktop.</source>
            <translation>无法捕获：没有正在运行的 polkit agent 来询问密码。请运行桌面环境的 polkit agent。</translation>
        </message>
        <message>
            <source>Cannot capture: the authorization was refused. Restart the capture with an administrator&apos;s password.</source>
            <translation>无法捕获：授权被拒绝。请使用管理员密码重新启动捕获。</translation>
        </message>
        <message>
            <source>Cannot capture: {0}. Run tcpdump with sudo, and open its file.</source>
            <translation>无法捕获：{0}。请用 sudo 运行 tcpdump，然后打开其文件。</translation>
        </message>
        <message>
            <source>tcpdump did not start</source>
            <translation>tcpdump 未启动</translation>
        </message>
        <message>
            <source>Cannot capture: {0} is missing. Run tcpdump with sudo, and open its file.</source>
            <translation>无法捕获：缺少 {0}。请用 sudo 运行 tcpdump，然后打开其文件。</translation>
        </message>
        <message>
            <source>Cannot capture: tcpdump needs privileges, and pkexec is not installed. Install the package pkexec.</source>
            <translation>无法捕获：tcpdump 需要特权，但未安装 pkexec。请安装 pkexec 软件包。</translation>
        </message>
        <message>
            <source>Starting the capture</source>
            <translation>正在开始捕获</translation>
        </message>
        <message>
            <source>Cannot start a capture: the session already has one</source>
            <translation>无法开始捕获：会话已有一个捕获</translation>
        </message>
        <message>
            <source>Cannot capture: no node is known yet. Check the connection.</source>
            <translation>无法捕获：尚无已知节点。请检查连接。</translation>
        </message>
        <message>
            <source>Cannot stop a capture that the session has not started</source>
            <translation>无法停止不是由本会话启动的捕获</translation>
        </message>
        <message>
            <source>The capture does not cover {0}</source>
            <translation>捕获未覆盖 {0}</translation>
        </message>
        <message>
            <source>Cannot capture in a remote or attached session. Run tcpdump on the host of a node, and open its file.</source>
            <translation>无法在远程会话或附加会话中捕获。请在节点所在的主机上运行 tcpdump，然后打开其文件。</translation>
        </message>
        <message>
            <source>the node is {0} and not in the local node&apos;s member list</source>
            <translation>该节点状态为 {0}，且不在本地节点的成员表中</translation>
        </message>
        <message>
            <source>Cannot send: {0}</source>
            <translation>无法发送：{0}</translation>
        </message>
        <message>
            <source>Sent, but possibly not read</source>
            <translation>已发送，但可能未被读取</translation>
        </message>
        <message>
            <source>other nodes list it as alive, but the local node does not list it</source>
            <translation>其他节点将其列为存活，但本地节点的成员列表中没有它</translation>
        </message>
        <message>
            <source>Check that the node at {0} has the label of its peers, which is Config.Label in a Go program, and NAMESPACE/NAME in an Alertmanager of prometheus-operator. Set that label in the connection settings.</source>
            <translation>请检查 {0} 处节点的集群标签（label）是否与其他节点一致（Go 程序中为 Config.Label，prometheus-operator 的 Alertmanager 使用 NAMESPACE/NAME），并在连接设置中填写该标签。</translation>
        </message>
        <message>
            <source>Set the key that &apos;serf keys -list&apos; or &apos;consul keyring -list&apos; shows, or a Go SecretKey as Base64, in the connection settings. A SecretKey that only resembles Base64 must be encoded too (printf %s &apos;TEXT&apos; | base64).</source>
            <translation>请在连接设置中填写“serf keys -list”或“consul keyring -list”显示的密钥，或 Base64 编码的 Go SecretKey。只是看起来像 Base64 的 SecretKey 也必须编码（printf %s &apos;TEXT&apos; | base64）。</translation>
        </message>
        <message>
            <source>Wait for the cluster to reap the entry.</source>
            <translation>请等待集群清除该条目。</translation>
        </message>
        <message>
            <source>Demo: ended all faults</source>
            <translation>演示：已结束所有故障</translation>
        </message>
        <message>
            <source>Invalid gossip key: expected a key, not the name of a file. Set that name as the key file.</source>
            <translation>gossip 密钥无效：应为密钥，而不是文件名。请将该名称设为密钥文件。</translation>
        </message>
        <message>
            <source>Check the node&apos;s bind, advertise and join addresses, because other hosts cannot reach {0}. If the node is meant to run alone, set the expected nodes to 1.</source>
            <translation>请检查该节点的绑定地址、通告地址和加入地址，因为其他主机无法访问 {0}。如果该节点本应单独运行，请将预期节点数设为 1。</translation>
        </message>
        <message>
            <source>{0} If it is running, check that its bind address is not 127.0.0.1.</source>
            <translation>{0}如果节点正在运行，请检查其绑定地址是否为 127.0.0.1。</translation>
        </message>
        <message>
            <source>TCP blocked between this host and {0}</source>
            <translation>本机与 {0} 之间的 TCP 被阻断</translation>
        </message>
        <message>
            <source>Only nodes on this host can be polled</source>
            <translation>只能轮询本机上的节点</translation>
        </message>
        <message>
            <source>Check that the firewalls of this host and of the other nodes allow TCP on the gossip port. Without push/pull over TCP, missed gossip is never repaired.</source>
            <translation>请检查本机和其他节点的防火墙是否在 gossip 端口上允许 TCP。没有基于 TCP 的推拉同步，遗漏的 gossip 永远不会得到修复。</translation>
        </message>
        <message>
            <source>UDP blocked: at {0} or in the whole cluster</source>
            <translation>UDP 被阻断：在 {0} 处或整个集群中</translation>
        </message>
        <message>
            <source>Check that the firewalls of all nodes allow UDP on the gossip port in both directions. Without UDP, gossip spreads only through push/pull.</source>
            <translation>请检查所有节点的防火墙是否在 gossip 端口上双向允许 UDP。没有 UDP 时，gossip 只能通过推拉同步传播。</translation>
        </message>
        <message>
            <source>{0}; cannot poll {1}</source>
            <translation>{0}；无法轮询 {1}</translation>
        </message>
        <message>
            <source>{0} has incarnation {1}, and the median is {2}: the node refuted suspicions, restarted or changed its tags at an unknown time</source>
            <translation>{0} 的 incarnation 为 {1}，中位数为 {2}：该节点曾在未知时间反驳怀疑、重启或更改标签</translation>
        </message>
        <message>
            <source>Serf statuses: only sampled, so a node stuck in leaving can be missed</source>
            <translation>Serf 状态：仅作抽查，因此可能遗漏卡在“正在离开”状态的节点</translation>
        </message>
        <message>
            <source>Group {0} has the leader of {1}: {2}</source>
            <translation>{1} 的 leader 在第 {0} 组：{2}</translation>
        </message>
        <message>
            <source>Raft in {0}: no leader</source>
            <translation>{0} 的 Raft：无 leader</translation>
        </message>
        <message>
            <source>Raft in {0}: leader unknown</source>
            <translation>{0} 的 Raft：leader 未知</translation>
        </message>
        <message>
            <source>Check that the servers have a leader and that their RPC port is reachable. On a server, run: {0}</source>
            <translation>请检查服务器是否有 leader，以及其 RPC 端口是否可达。在服务器上运行：{0}</translation>
        </message>
        <message>
            <source>Check the HTTP API at {0}, and that the servers have a leader and can reach each other. On a server, run: {1}</source>
            <translation>请检查 {0} 的 HTTP API，并确认服务器有 leader 且彼此可达。在服务器上运行：{1}</translation>
        </message>
        <message>
            <source>the configured URL</source>
            <translation>所配置的 URL</translation>
        </message>
        <message>
            <source>Leader unknown in {0}: the HTTP API no longer answers</source>
            <translation>{0} 的 leader 未知：HTTP API 不再响应</translation>
        </message>
        <message>
            <source>Last reported leader: {0}</source>
            <translation>最后报告的 leader：{0}</translation>
        </message>
        <message>
            <source>The query of the HTTP API at {0} failed: {1}</source>
            <translation>查询 {0} 的 HTTP API 失败：{1}</translation>
        </message>
        <message>
            <source>{0} was the leader of {1} at the last query before it failed</source>
            <translation>在故障前的最后一次查询中，{0} 是 {1} 的 leader</translation>
        </message>
        <message>
            <source>Raft: cannot query the URL of the Raft API: {0}</source>
            <translation>Raft：无法查询 Raft API 的 URL：{0}</translation>
        </message>
        <message>
            <source>Raft: cannot query the HTTP API at {0}: {1}</source>
            <translation>Raft：无法查询 {0} 的 HTTP API：{1}</translation>
        </message>
        <message>
            <source>about {0}</source>
            <translation>约 {0}</translation>
        </message>
        <message>
            <source>No leader in {0}</source>
            <translation>{0} 没有 leader</translation>
        </message>
        <message>
            <source>No leader</source>
            <translation>无 leader</translation>
        </message>
        <message>
            <source>no current member list has the node</source>
            <translation>当前没有任何成员表包含该节点</translation>
        </message>
        <message>
            <source>Leader unknown in {0}</source>
            <translation>{0} 的 leader 未知</translation>
        </message>
        <message>
            <source>Covers only the losses of a leader, quorum or ring that polls detected. An unknown leader may or may not be an outage. Swimscope does not test writes, which can fail for longer or at other times.</source>
            <translation>仅包含轮询检测到的 leader 缺失、法定人数不足或哈希环不可用。leader 未知不一定意味着服务中断。Swimscope 不测试写入，写入失败可能持续更久，也可能发生在其他时间。</translation>
        </message>
        <message>
            <source>Leader unknown</source>
            <translation>leader 未知</translation>
        </message>
        <message>
            <source>address reused</source>
            <translation>地址已被复用</translation>
        </message>
        <message>
            <source>a node outside this cluster responds there</source>
            <translation>该地址由本集群之外的节点响应</translation>
        </message>
        <message>
            <source>marked as left after it failed</source>
            <translation>在故障后被标记为已离开</translation>
        </message>
        <message>
            <source>filter: {0}</source>
            <translation>过滤：{0}</translation>
        </message>
        <message>
            <source>the member lists have different addresses for this name</source>
            <translation>各成员表中此名称的地址不一致</translation>
        </message>
        <message>
            <source>outgoing push/pull failed: {0}</source>
            <translation>发起的推拉同步失败：{0}</translation>
        </message>
        <message>
            <source>rejoined after it was marked as left</source>
            <translation>在被标记为已离开后重新加入</translation>
        </message>
        <message>
            <source>No reachable quorum in {0}: too few {1} servers respond</source>
            <translation>{0} 中可访问的服务器未达到法定人数：有响应的 {1} 服务器过少</translation>
        </message>
        <message>
            <source>{0} sends “{1}” to each node over TCP. No node relays it.</source>
            <translation>{0} 通过 TCP 把“{1}”发给每个节点。没有节点会转发它。</translation>
        </message>
        <message>
            <source>error</source>
            <translation>错误</translation>
        </message>
        <message>
            <source>Usage: test-udp</source>
            <translation>用法：test-udp</translation>
        </message>
        <message>
            <source>Probe over UDP for a short time, in which the nodes of an unknown program can miss broadcasts.</source>
            <translation>短时间通过 UDP 探测，期间未知程序的节点可能漏收广播。</translation>
        </message>
        <message>
            <source>Checked: {0}. The other nodes and the links between nodes were not checked.</source>
            <translation>已检查：{0}。未检查其他节点和节点之间的链路。</translation>
        </message>
        <message>
            <source>No action is needed. {0}</source>
            <translation>无需处理。{0}</translation>
        </message>
        <message>
            <source>The node at {0} responds over TCP and lists {1}. UDP was not checked.</source>
            <translation>{0} 上的节点通过 TCP 响应，并列出 {1}。未检查 UDP。</translation>
        </message>
        <message>
            <source>{0} at {1} responds over TCP and lists {2}. UDP was not checked.</source>
            <translation>{1} 上的 {0} 通过 TCP 响应，并列出 {2}。未检查 UDP。</translation>
        </message>
        <message>
            <source>The test takes up to {0}, in which nodes can miss some of the program&apos;s broadcasts.</source>
            <translation>测试最多持续 {0}，期间节点可能漏收该程序的部分广播。</translation>
        </message>
        <message>
            <source>{0} {1} {2}</source>
            <translation>{0}{1}{2}</translation>
        </message>
        <message>
            <source>Run the UDP test.</source>
            <translation>请运行 UDP 测试。</translation>
        </message>
        <message>
            <source>UDP not checked: the program is not known to relay broadcasts.</source>
            <translation>未检查 UDP：尚不知道该程序是否转发广播。</translation>
        </message>
        <message>
            <source>Links not tested: indirect probes need UDP</source>
            <translation>未测试链路：间接探测需要 UDP</translation>
        </message>
        <message>
            <source>Cannot run the UDP test: it requires Observe mode</source>
            <translation>无法运行 UDP 测试：需要观察模式</translation>
        </message>
        <message>
            <source>Testing UDP for {0}</source>
            <translation>正在测试 UDP，持续 {0}</translation>
        </message>
        <message>
            <source>The UDP test has ended.</source>
            <translation>UDP 测试已结束。</translation>
        </message>
        <message>
            <source>{0} {1}.</source>
            <translation>{0}{1}。</translation>
        </message>
        <message>
            <source>These lists differ only in order.</source>
            <translation>这两个列表仅顺序不同。</translation>
        </message>
        <message>
            <source>The entries that both lists have are in another order.</source>
            <translation>两个列表共有的条目顺序不同。</translation>
        </message>
        <message>
            <source>Invalid spelling at {0}: expected &quot;{1}(&quot; in ASCII, without spaces</source>
            <translation>写法无效（{0}）：应为“{1}(”，使用半角字符且不含空格</translation>
        </message>
        <message>
            <source>Invalid payload: {0}(…) is only a field. Put it inside a format such as json([…]), or write the bytes as text(&quot;…&quot;) or hex(&quot;…&quot;)</source>
            <translation>载荷无效：{0}(…) 只能作为字段。请将其放入 json([…]) 等格式中，或将字节写作 text(&quot;…&quot;) 或 hex(&quot;…&quot;)</translation>
        </message>
        <message>
            <source>Invalid encoding: expected the notation in UTF-8, not UTF-16 or UTF-32</source>
            <translation>编码无效：载荷表示法应使用 UTF-8，而不是 UTF-16 或 UTF-32</translation>
        </message>
        <message>
            <source>{0}. To send the input unchanged, select the text format</source>
            <translation>{0}。如需原样发送，请选择文本格式</translation>
        </message>
        <message>
            <source>Usage: approve</source>
            <translation>用法：approve</translation>
        </message>
        <message>
            <source>Allow messages after a warning that the nodes may be another cluster.</source>
            <translation>在出现节点可能属于另一个集群的警告后，允许发送消息。</translation>
        </message>
        <message>
            <source>Missing servers: {0}</source>
            <translation>失联的服务器：{0}</translation>
        </message>
        <message>
            <source>More than a third of the nodes are gone: {0} of {1}</source>
            <translation>超过三分之一的节点消失：{1} 个中有 {0} 个</translation>
        </message>
        <message>
            <source>Gone while not observed: {0}</source>
            <translation>在未观察期间消失：{0}</translation>
        </message>
        <message>
            <source>Alive when last observed. The member lists no longer show whether a leave or a failure followed.</source>
            <translation>上次观察时仍存活。成员表已无法显示其后是主动离开还是发生故障。</translation>
        </message>
        <message>
            <source>gone while not observed</source>
            <translation>在未观察期间消失</translation>
        </message>
        <message>
            <source>{0}, gone while not observed</source>
            <translation>在未观察期间消失的 {0}</translation>
        </message>
        <message>
            <source>Application state: {0} versions on {1} nodes, which differ only in the order of lists</source>
            <translation>应用状态：{1} 个节点上有 {0} 个版本，仅列表顺序不同</translation>
        </message>
        <message>
            <source>the script is empty: expected a statement such as &quot;nodes 5&quot;</source>
            <translation>脚本为空：应至少有一条语句，例如“nodes 5”</translation>
        </message>
        <message>
            <source>this Swimscope node answers polls only from members of its cluster</source>
            <translation>此 Swimscope 节点只响应其集群成员的轮询</translation>
        </message>
        <message>
            <source>this Swimscope node admits no new node; join through another node</source>
            <translation>此 Swimscope 节点不接纳新节点；请通过其他节点加入</translation>
        </message>
        <message>
            <source>Other hosts could reach {0}, which has a loopback address, because the local node listens on a network address and relays gossip.</source>
            <translation>{0} 使用回环地址，但本地节点监听网络地址并转发 gossip，其他主机可能因此访问到它。</translation>
        </message>
        <message>
            <source>This may be another cluster, because at least half of its nodes are new to this session.</source>
            <translation>这可能是另一个集群，因为其中至少一半的节点是本次会话中未见过的。</translation>
        </message>
        <message>
            <source>{0}, the last address of {1}, now belongs to another cluster. Swimscope ignores the nodes of that cluster.</source>
            <translation>{1} 最后使用的地址 {0} 现在属于另一个集群。Swimscope 会忽略该集群的节点。</translation>
        </message>
        <message>
            <source>The node at {0} lists none of its former peers. Swimscope now shows the nodes that it lists, which may be another cluster, and asks before it sends a message.</source>
            <translation>位于 {0} 的节点未列出任何原有的对等节点。Swimscope 现在显示它列出的节点（可能是另一个集群），并会在发送消息前询问。</translation>
        </message>
        <message>
            <source>approval is required, because the node at {0} lists none of its former peers and may belong to another cluster</source>
            <translation>需要批准，因为位于 {0} 的节点未列出任何原有的对等节点，可能属于另一个集群</translation>
        </message>
        <message>
            <source>Not alive in the local node&apos;s member list</source>
            <translation>在本地节点的成员表中不是存活状态</translation>
        </message>
        <message>
            <source>user message rejected: only a member can send one that is relayed</source>
            <translation>已拒绝用户消息：只有成员才能发送会被转发的消息</translation>
        </message>
        <message>
            <source>{0} stopped responding at least {1} times</source>
            <translation>{0} 至少 {1} 次停止响应</translation>
        </message>
        <message>
            <source>{0} nodes down or unreachable from here: {1}</source>
            <translation>{0} 个节点宕机或从本机不可达：{1}</translation>
        </message>
        <message>
            <source>More than a third of the nodes are down or unreachable: {0} of {1}</source>
            <translation>超过三分之一的节点宕机或不可达：{1} 个中有 {0} 个</translation>
        </message>
        <message>
            <source>Check the log of {0} for the reason why its join fails. Of its join addresses, Swimscope reaches a peer at {1}.</source>
            <translation>请在 {0} 的日志中查找加入失败的原因。在它的加入地址中，Swimscope 能通过 {1} 连接到其他节点。</translation>
        </message>
        <message>
            <source>Check the join addresses of {0}, and its log for the reason why its join fails.</source>
            <translation>请检查 {0} 的加入地址，并在其日志中查找加入失败的原因。</translation>
        </message>
        <message>
            <source>Check the command line of {0}, because its configuration has no join address. If neither has one, add {1}.</source>
            <translation>请检查 {0} 的命令行，因为其配置中没有加入地址。如果两处都没有，请添加 {1}。</translation>
        </message>
        <message>
            <source>Check the join addresses of {0}, because Swimscope reaches no peer at {1}. A node responds at {2}.</source>
            <translation>请检查 {0} 的加入地址，因为 Swimscope 无法通过 {1} 连接到其他节点。{2} 上有节点响应。</translation>
        </message>
        <message>
            <source>{0} MiB</source>
            <translation>{0} MiB</translation>
        </message>
        <message>
            <source>Check which data the application adds to a push/pull, and reduce that data.</source>
            <translation>请检查应用向推拉同步中加入了哪些数据，并减少这些数据。</translation>
        </message>
        <message>
            <source>Push/pull above the 20 MiB limit: mostly the member list</source>
            <translation>推拉同步超过 20 MiB 上限：主要是成员表</translation>
        </message>
        <message>
            <source>Push/pull above the 20 MiB limit: mostly application data</source>
            <translation>推拉同步超过 20 MiB 上限：主要是应用数据</translation>
        </message>
        <message>
            <source>Push/pull near the 20 MiB limit: mostly the member list</source>
            <translation>推拉同步接近 20 MiB 上限：主要是成员表</translation>
        </message>
        <message>
            <source>Push/pull near the 20 MiB limit: mostly application data</source>
            <translation>推拉同步接近 20 MiB 上限：主要是应用数据</translation>
        </message>
        <message>
            <source>The encrypted push/pull has {0}. Above 20 MiB, joins and push/pull syncs fail.</source>
            <translation>加密的推拉同步为 {0}。超过 20 MiB 时，加入和推拉同步都会失败。</translation>
        </message>
        <message>
            <source>Member list before compression: about {0} (entries: {1}, dead or left: {2})</source>
            <translation>压缩前的成员表：约 {0}（条目：{1}，失效或已离开：{2}）</translation>
        </message>
        <message>
            <source>Application data before compression: {0}</source>
            <translation>压缩前的应用数据：{0}</translation>
        </message>
        <message>
            <source>Check the program&apos;s memberlist version, and upgrade it if it is older than 0.3.1. Older versions never reap a node that has left.</source>
            <translation>请检查程序的 memberlist 版本，若低于 0.3.1 请升级。更早的版本从不清除已离开的节点。</translation>
        </message>
        <message>
            <source>Check the size of the nodes&apos; metadata, and reduce it or split the cluster.</source>
            <translation>请检查节点元数据的大小，并缩减元数据或拆分集群。</translation>
        </message>
        <message>
            <source>Application data above the 20 MiB limit of newer memberlist versions</source>
            <translation>应用数据超过较新 memberlist 版本的 20 MiB 上限</translation>
        </message>
        <message>
            <source>Application data near the 20 MiB limit of newer memberlist versions</source>
            <translation>应用数据接近较新 memberlist 版本的 20 MiB 上限</translation>
        </message>
        <message>
            <source>Since version 0.6.0, memberlist rejects a push/pull with more than 20 MiB of application data. Gossip does not show the version.</source>
            <translation>自 0.6.0 版起，memberlist 会拒绝应用数据超过 20 MiB 的推拉同步。gossip 不显示版本。</translation>
        </message>
        <message>
            <source>Measured on {0}</source>
            <translation>测量自 {0}</translation>
        </message>
        <message>
            <source>Check the node&apos;s join addresses and its log. Swimscope has found no second node at the other addresses either.</source>
            <translation>请检查该节点的加入地址及其日志。Swimscope 在其他地址上也没有找到第二个节点。</translation>
        </message>
        <message>
            <source>The encrypted push/pull of the node at {0} exceeds the memberlist limit of 20 MiB, so joins through that node fail.</source>
            <translation>{0} 上节点的加密推拉同步超过了 memberlist 的 20 MiB 上限，因此无法通过该节点加入。</translation>
        </message>
        <message>
            <source>The push/pull of the node at {0} is too large to be read. Since version 0.6.0, memberlist rejects more than 20 MiB of application data.</source>
            <translation>{0} 上节点的推拉同步过大，无法读取。自 0.6.0 版起，memberlist 会拒绝超过 20 MiB 的应用数据。</translation>
        </message>
        <message>
            <source>Check the number of nodes in the member list, including those that have left, and the size of the application&apos;s data.</source>
            <translation>请检查成员表中的节点数（包括已离开的节点）以及应用数据的大小。</translation>
        </message>
        <message>
            <source>Cannot resolve {0}</source>
            <translation>无法解析 {0}</translation>
        </message>
        <message>
            <source>The agent&apos;s join address {0}: {1}</source>
            <translation>agent 的加入地址 {0}：{1}</translation>
        </message>
        <message>
            <source>{0} server unreachable from here: {1} (marked dead)</source>
            <translation>{0} 服务器从本机不可达：{1}（已被标记为失效）</translation>
        </message>
        <message>
            <source>Node unreachable from here: {0} (marked dead)</source>
            <translation>节点从本机不可达：{0}（已被标记为失效）</translation>
        </message>
        <message>
            <source>Check from another host whether {0} is running, because a partition looks the same from here. If it is, check the routes to it, and that no firewall blocks inbound TCP and UDP on its gossip port {1}.</source>
            <translation>请从另一台主机检查 {0} 是否在运行，因为从本机看，网络分区的表现与此相同。如果在运行，请检查通往它的路由，以及是否有防火墙拦截其 gossip 端口 {1} 的入站 TCP 和 UDP。</translation>
        </message>
        <message>
            <source>Restart {0} with its data directory, and check its log and the system log for why it exited.</source>
            <translation>请使用原数据目录重启 {0}，并查看其日志和系统日志以了解退出原因。</translation>
        </message>
        <message>
            <source>Restart {0} unless it is already starting, and check its log and the system log for why it exited. Do not remove it yet, because some nodes may still list it as alive or suspect.</source>
            <translation>如果 {0} 尚未开始启动，请将其重启，并查看其日志和系统日志以了解退出原因。可能仍有节点将其列为存活或可疑，暂时不要移除。</translation>
        </message>
        <message>
            <source>Restart {0}, and check its log and the system log for why it exited.</source>
            <translation>请重启 {0}，并查看其日志和系统日志以了解退出原因。</translation>
        </message>
        <message>
            <source>Restart {0} with its data directory, and check its log and the system log for why it exited. Do not remove it unless the servers have a leader.</source>
            <translation>请使用原数据目录重启 {0}，并查看其日志和系统日志以了解退出原因。除非服务器已有 leader，否则不要移除该节点。</translation>
        </message>
        <message>
            <source>Restart {0}, and check its log and the system log for why it exited. If the exit was planned, make the program call Leave before Shutdown, because peers treat any other exit as a failure.</source>
            <translation>请重启 {0}，并查看其日志和系统日志以了解退出原因。如果是计划内退出，请让程序在 Shutdown 之前调用 Leave，否则对等节点会将退出视为故障。</translation>
        </message>
        <message>
            <source>Restart {0}, and check its log and the system log for why it exited. If it is permanently gone, no action is needed because the cluster reaps it automatically.</source>
            <translation>请重启 {0}，并查看其日志和系统日志以了解退出原因。如果它已永久下线，则无需处理，集群会自动将其清除。</translation>
        </message>
        <message>
            <source>Restart {0}, and check its log and the system log for why it exited. If it is permanently gone, run: {1}</source>
            <translation>请重启 {0}，并查看其日志和系统日志以了解退出原因。如果它已永久下线，请运行：{1}</translation>
        </message>
        <message>
            <source>Check {0} for a common cause, such as a partition, a host or a deployment, before you restart the nodes. If a process has exited, its log and the system log record why.</source>
            <translation>重启节点之前，请检查 {0} 有无共同原因，例如网络分区、主机或部署。如果进程已退出，其日志和系统日志会记录原因。</translation>
        </message>
        <message>
            <source>Check whether {0} should be running. The logs of the remaining nodes record whether a leave or a failure occurred.</source>
            <translation>检查 {0} 是否应当运行。其余节点的日志记录了发生的是离开还是故障。</translation>
        </message>
        <message>
            <source>Check with ps and in the logs of {0} whether its process is stopped, swapped out or blocked, or whether a proxy is accepting connections on its behalf. Do not remove the node: it may still be running.</source>
            <translation>请用 ps 和 {0} 的日志检查其进程是否已暂停、被换出或阻塞，或者是否由代理接受了它的连接。不要移除该节点：它可能仍在运行。</translation>
        </message>
        <message>
            <source>Check the logs of {0} and its peers for failing push/pull syncs, or for an allowlist that rejects its address.</source>
            <translation>请查看 {0} 及其对等节点的日志，确认推拉同步是否失败，或允许列表是否拒绝了它的地址。</translation>
        </message>
        <message>
            <source>Rejoin {0} to the cluster, and check its log for failing push/pull syncs. Other nodes report the missing nodes as alive.</source>
            <translation>请让 {0} 重新加入集群，并在其日志中检查推拉同步是否失败。其他节点报告这些缺失的节点为存活。</translation>
        </message>
        <message>
            <source>Check from another host whether {0} are running, because a partition looks the same from here. If they are, check routing and firewalls between them and the rest of the cluster.</source>
            <translation>请从另一台主机检查 {0} 是否在运行，因为从本机看，网络分区的表现与此相同。如果在运行，请检查它们与集群其余部分之间的路由和防火墙。</translation>
        </message>
        <message>
            <source>Check that a node runs at {0} and listens on that address and port (defaults: {1}). No member list has a node there.</source>
            <translation>请检查 {0} 上是否有节点运行，并在该地址和端口上监听（默认端口：{1}）。所有成员表中都没有位于该处的节点。</translation>
        </message>
        <message>
            <source>unreachable from here, marked dead by {0} of {1} nodes</source>
            <translation>从本机不可达，被 {1} 个节点中的 {0} 个标记为失效</translation>
        </message>
        <message>
            <source>listed as alive again</source>
            <translation>再次被列为存活</translation>
        </message>
        <message>
            <source>reachable again</source>
            <translation>恢复可达</translation>
        </message>
        <message>
            <source>Also listed as alive again: {0}</source>
            <translation>同样再次被列为存活：{0}</translation>
        </message>
        <message>
            <source>{0} lacked the log entries of {1} notifications, each of which was followed by another one within 20 s</source>
            <translation>{0} 缺少 {1} 条通知的日志条目，且每条通知之后 20 秒内又有一条通知</translation>
        </message>
        <message>
            <source>A replica repeats each notification whose log entry it has not received in time</source>
            <translation>副本未及时收到某条通知的日志条目时，会重复发送该通知</translation>
        </message>
        <message>
            <source>Since October 2026, dskit replaces an entry that is over 10 minutes ahead with the next valid update. Older versions keep the entry until its date, even after a restart or Forget.</source>
            <translation>自 2026 年 10 月起，dskit 会用下一次有效更新替换超前 10 分钟以上的条目。更早的版本会将条目保留到该日期，即使重启或 Forget 也是如此。</translation>
        </message>
        <message>
            <source>Check the clocks of {0} and of this host. If they are right and the entry stays, upgrade the product, move the ring to a new key prefix, or wait until that date.</source>
            <translation>请检查 {0} 和本机的时钟。如果时钟正确而条目仍在，请升级产品、将哈希环迁移到新的键前缀，或等到该日期。</translation>
        </message>
        <message>
            <source>Check the clocks of this host and of the nodes. If they are right and the entries stay, upgrade the product, move the ring to a new key prefix, or wait until that date.</source>
            <translation>请检查本机和各节点的时钟。如果时钟正确而条目仍在，请升级产品、将哈希环迁移到新的键前缀，或等到该日期。</translation>
        </message>
        <message>
            <source>{0} of {1} active partitions with a live owner</source>
            <translation>{1} 个活动分区中有 {0} 个有存活的所有者</translation>
        </message>
        <message>
            <source>{0}, {1} read-only</source>
            <translation>{0}，{1} 个只读</translation>
        </message>
        <message>
            <source>{0}, {1} in an unknown state</source>
            <translation>{0}，{1} 个状态未知</translation>
        </message>
        <message>
            <source>No active partition in the partition ring</source>
            <translation>分区环中没有活动的分区</translation>
        </message>
        <message>
            <source>The ring {0} has no instance</source>
            <translation>哈希环 {0} 中没有实例</translation>
        </message>
        <message>
            <source>Gossip has distributors, but no ingester ring. That ring may be stored in Consul or etcd.</source>
            <translation>gossip 中有 distributor，但没有 ingester 哈希环。该哈希环可能存储在 Consul 或 etcd 中。</translation>
        </message>
        <message>
            <source>No live, writable ingester in the ring</source>
            <translation>哈希环中没有存活且可写的 ingester</translation>
        </message>
        <message>
            <source>Check why {0} became read-only. After a canceled scale-down, make them writable again.</source>
            <translation>请检查 {0} 为何变为只读。如果缩容已取消，请将其恢复为可写。</translation>
        </message>
        <message numerus="yes">
            <source>Active partitions without a live owner: {0}</source>
            <translation>
                <numerusform>没有存活所有者的活动分区：{0}</numerusform>
            </translation>
        </message>
        <message>
            <source>Check the process and the host of {0}, and restart it. Its ring entry is dated in the future, which the finding clock-skew explains.</source>
            <translation>请检查 {0} 的进程和主机，并将其重启。其哈希环条目的日期在未来，诊断 clock-skew 对此有说明。</translation>
        </message>
        <message>
            <source>{0} owns partition {1}</source>
            <translation>{0} 是分区 {1} 的所有者</translation>
        </message>
        <message>
            <source>Check from another host whether {0} have a leader, to rule out a partition.</source>
            <translation>请从另一台主机检查 {0} 是否有 leader，以排除网络分区。</translation>
        </message>
        <message>
            <source>Check {0} from another host, to rule out a partition.</source>
            <translation>请从另一台主机检查 {0}，以排除网络分区。</translation>
        </message>
        <message>
            <source>Restart only a stopped server, with its address and data directory, and follow {0}&apos;s outage recovery with peers.json only if servers are lost permanently.</source>
            <translation>只重启已停止的服务器，并使用原来的地址和数据目录；只有服务器永久丢失时，才按照 {0} 的故障恢复流程使用 peers.json。</translation>
        </message>
        <message>
            <source>Check that {0} and the leader {1} can reach each other&apos;s RPC port, and check the log of {0} for Raft, TLS and disk errors.</source>
            <translation>请检查 {0} 与 leader {1} 能否互相访问 RPC 端口，并检查 {0} 日志中的 Raft、TLS 和磁盘错误。</translation>
        </message>
        <message>
            <source>{0} cannot lose another server: {1} of {2} Raft peers remain</source>
            <translation>{0} 不能再失去服务器：{2} 个 Raft 对等节点中还剩 {1} 个</translation>
        </message>
        <message>
            <source>Do not stop another server, because {0} would lose its quorum.</source>
            <translation>请勿再停止其他服务器，否则 {0} 将失去法定人数。</translation>
        </message>
        <message>
            <source>{0} server out of Raft in {1}: {2}</source>
            <translation>{1} 中的 {0} 服务器已脱离 Raft：{2}</translation>
        </message>
        <message>
            <source>Raft: the HTTP API reports no leader on {0}</source>
            <translation>Raft：{0} 的 HTTP API 报告没有 leader</translation>
        </message>
        <message>
            <source>since {0} (at least {1})</source>
            <translation>自 {0} 起（至少 {1}）</translation>
        </message>
        <message>
            <source>Details</source>
            <translation>详情</translation>
        </message>
        <message>
            <source>Cannot open {0}: its write-ahead log needs a writable folder. Copy the file and its -wal file to such a folder.</source>
            <translation>无法打开 {0}：其预写日志需要可写的文件夹。请将该文件及其 -wal 文件复制到可写的文件夹。</translation>
        </message>
        <message>
            <source>the file is a Serf snapshot. Enter an address from one of its &quot;alive&quot; lines instead.</source>
            <translation>该文件是 Serf 快照。请改为输入其中某个“alive”行里的地址。</translation>
        </message>
        <message>
            <source>{0}. Correct the file, or enter the gossip address of a node instead.</source>
            <translation>{0}。请更正该文件，或改为输入某个节点的 gossip 地址。</translation>
        </message>
        <message>
            <source>Invalid agent configuration: the file is a Compose file. Use the agent&apos;s own file, or enter the gossip address of a container instead, such as HOST:8301 for Consul.</source>
            <translation>Agent 配置无效：该文件是 Compose 文件。请使用 agent 自己的配置文件，或改为输入某个容器的 gossip 地址，例如 Consul 的 HOST:8301。</translation>
        </message>
        <message>
            <source>Invalid agent configuration: Alertmanager&apos;s file has no gossip settings. Enter the cluster address of a replica instead, by default HOST:9094.</source>
            <translation>Agent 配置无效：Alertmanager 的配置文件不含 gossip 设置，不能用作 agent 配置。请改为输入某个副本的集群地址，默认为 HOST:9094。</translation>
        </message>
        <message>
            <source>Invalid agent configuration: expected the settings of one Consul, Nomad, Serf, Loki, Mimir or Tempo agent. Enter the gossip address of a node instead, as HOST:PORT.</source>
            <translation>Agent 配置无效：应为一个 Consul、Nomad、Serf、Loki、Mimir 或 Tempo agent 的设置。请改为输入某个节点的 gossip 地址，格式为 HOST:PORT。</translation>
        </message>
        <message>
            <source>Nomad clients do not gossip. To check a client, run &quot;nomad node status&quot;. To check the servers, use the configuration or the address of one.</source>
            <translation>Nomad 客户端不参与 gossip。要检查客户端，请运行“nomad node status”。要检查服务器，请使用某个服务器的配置或地址。</translation>
        </message>
        <message numerus="yes">
            <source>{0}, {1} of {2} servers listed as alive</source>
            <translation>
                <numerusform>{0}，{2} 台服务器中有 {1} 台被列为存活</numerusform>
            </translation>
        </message>
        <message>
            <source>{0} server in {1} unreachable from here: {2}</source>
            <translation>{1} 中的 {0} 服务器从本机不可达：{2}</translation>
        </message>
        <message>
            <source>Check from another host whether {0} is running, because a partition looks the same from here. If it has stopped, restore it.</source>
            <translation>请从另一台主机检查 {0} 是否在运行，因为从本机看，网络分区的表现与此相同。如果已停止，请将其恢复。</translation>
        </message>
        <message>
            <source>{0} servers lost or unreachable: {1}</source>
            <translation>{0} 台服务器失联或不可达：{1}</translation>
        </message>
        <message>
            <source>Check from another host whether {0} are running. Restore those that have stopped, unless another server replaces them.</source>
            <translation>请从另一台主机检查 {0} 是否在运行。请恢复已停止的服务器，除非已有其他服务器取代它们。</translation>
        </message>
        <message>
            <source>marked dead</source>
            <translation>被标记为失效</translation>
        </message>
        <message>
            <source>Restart {0} unless it is running. If it is, check that no firewall rejects inbound TCP and UDP on its gossip port {1}.</source>
            <translation>如果 {0} 没有在运行，请将其重启。如果在运行，请检查是否有防火墙拒绝其 gossip 端口 {1} 的入站 TCP 和 UDP。</translation>
        </message>
        <message>
            <source>its interfaces have different snapshot lengths, so convert it with &quot;editcap -F pcap FILE new.pcap&quot;</source>
            <translation>其中各接口的快照长度不同，请用“editcap -F pcap FILE new.pcap”转换</translation>
        </message>
        <message>
            <source>its interfaces have different link types, so convert it with &quot;tshark -r FILE -U IP -w new.pcapng&quot;</source>
            <translation>其中各接口的链路类型不同，请用“tshark -r FILE -U IP -w new.pcapng”转换</translation>
        </message>
        <message>
            <source>the file is compressed, so unpack it with gunzip</source>
            <translation>该文件已压缩，请用 gunzip 解压</translation>
        </message>
        <message>
            <source>cut by the snapshot length</source>
            <translation>被快照长度截断</translation>
        </message>
        <message>
            <source>other reasons</source>
            <translation>其他原因</translation>
        </message>
        <message>
            <source>TCP, other kinds</source>
            <translation>TCP，其他种类</translation>
        </message>
        <message>
            <source>UDP, other kinds</source>
            <translation>UDP，其他种类</translation>
        </message>
        <message>
            <source>type byte {0}</source>
            <translation>类型字节 {0}</translation>
        </message>
        <message>
            <source>empty</source>
            <translation>空</translation>
        </message>
        <message>
            <source>Rate</source>
            <translation>速率</translation>
        </message>
        <message>
            <source>{0}/s</source>
            <translation>{0}/秒</translation>
        </message>
        <message>
            <source>Omitted, because the capture may lack copies</source>
            <translation>未计入，因为抓包可能缺少副本</translation>
        </message>
        <message>
            <source>Waiting for further copies</source>
            <translation>等待更多副本</translation>
        </message>
        <message>
            <source>Transmissions per sender</source>
            <translation>每个发送方的发送次数</translation>
        </message>
        <message>
            <source>Relayed</source>
            <translation>已转发</translation>
        </message>
        <message>
            <source>none seen</source>
            <translation>未发现</translation>
        </message>
        <message>
            <source>TCP, {0}</source>
            <translation>TCP，{0}</translation>
        </message>
        <message>
            <source>UDP, {0}</source>
            <translation>UDP，{0}</translation>
        </message>
        <message>
            <source>Messages</source>
            <translation>消息</translation>
        </message>
        <message>
            <source>Rejected packets</source>
            <translation>被拒绝的数据包</translation>
        </message>
        <message>
            <source>Dropped packets</source>
            <translation>丢弃的数据包</translation>
        </message>
        <message numerus="yes">
            <source>{0} messages were sent to {1} of {2} nodes</source>
            <translation>
                <numerusform>{0} 条消息发往了 {2} 个节点中的 {1} 个</numerusform>
            </translation>
        </message>
        <message numerus="yes">
            <source>{0} messages were sent to other numbers of nodes</source>
            <translation>
                <numerusform>{0} 条消息发往了其他数量的节点</numerusform>
            </translation>
        </message>
        <message>
            <source>an entry exceeds the limits of a recording</source>
            <translation>某个条目超出了录制文件的限制</translation>
        </message>
        <message>
            <source>Cannot export the payloads: {0}</source>
            <translation>无法导出载荷：{0}</translation>
        </message>
        <message>
            <source>Cannot export the payloads: they are too large</source>
            <translation>无法导出载荷：载荷过大</translation>
        </message>
        <message>
            <source>Stopping the capture</source>
            <translation>正在停止抓包</translation>
        </message>
        <message>
            <source>Cannot start a capture: the last one is still stopping</source>
            <translation>无法开始抓包：上一次抓包仍在停止</translation>
        </message>
        <message>
            <source>Usage: send [--udp] [--envelope | --no-envelope] [ENCODING] NODE TEXT</source>
            <translation>用法：send [--udp] [--envelope | --no-envelope] [ENCODING] NODE TEXT</translation>
        </message>
        <message>
            <source>Send TEXT over TCP, or over UDP with --udp. The envelope adds the sender, the time and an ID, and is the default between Swimscope members. To keep leading or trailing whitespace, put the whole TEXT in double quotes. Inside quotes, a backslash escapes a quote or a backslash. ENCODING, also for query, is any of --format F, --type-byte N and --sample HEX. F is text, hex, json, msgpack, protobuf or gob, and the last three are written as Swimscope shows them. A copied payload names its format, and needs no --format. --type-byte puts a byte before the payload, and --sample takes the format and the types from a received payload.</source>
            <translation>通过 TCP 发送 TEXT；指定 --udp 时改用 UDP。信封会附加发送方、时间和 ID，Swimscope 成员之间默认使用。要保留首尾空白，请用双引号括起整个 TEXT。在引号内，反斜杠可转义引号或反斜杠。ENCODING（也适用于 query）是 --format F、--type-byte N 和 --sample HEX 的任意组合。F 可以是 text、hex、json、msgpack、protobuf 或 gob，后三种按 Swimscope 显示的形式书写。复制得到的载荷已注明格式，不需要 --format。--type-byte 在载荷前添加一个字节，--sample 从已接收的载荷中获取格式和类型。</translation>
        </message>
        <message>
            <source>Choose the name under which all nodes will list the local node.</source>
            <translation>请为本地节点取一个名称，所有节点都将以此名称列出它。</translation>
        </message>
        <message>
            <source>The local node has crashed without a leave. Swimscope keeps observing its peers.</source>
            <translation>本地节点已崩溃，没有发送离开消息。Swimscope 会继续观察其他节点。</translation>
        </message>
        <message>
            <source>The local node is frozen and handles no packet. Swimscope keeps observing its peers.</source>
            <translation>本地节点已冻结，不处理任何数据包。Swimscope 会继续观察其他节点。</translation>
        </message>
        <message>
            <source>Cannot cause a fault: the local node is not a running member of a Swimscope cluster</source>
            <translation>无法制造故障：本地节点不是 Swimscope 集群中正在运行的成员</translation>
        </message>
        <message>
            <source>No leave message was sent because the local node had crashed.</source>
            <translation>本地节点已崩溃，因此没有发送离开消息。</translation>
        </message>
        <message>
            <source>Choose an action</source>
            <translation>选择一项操作</translation>
        </message>
        <message>
            <source>Undo</source>
            <translation>撤销</translation>
        </message>
        <message>
            <source>Back to lesson</source>
            <translation>返回本课</translation>
        </message>
        <message>
            <source>Mean and range of {0} seeds. In {1} of {2} runs, gossip missed a node, which then waited for a push/pull. A higher RetransmitMult prevents that.</source>
            <translation>{0} 个随机种子的平均值和范围。{2} 次运行中有 {1} 次，gossip 遗漏了节点，该节点只能等待推拉同步。提高 RetransmitMult 可以避免这种情况。</translation>
        </message>
        <message>
            <source>{0} rejected</source>
            <translation>{0} 已拒绝</translation>
        </message>
        <message>
            <source>frozen</source>
            <translation>已冻结</translation>
        </message>
        <message>
            <source>Freeze {0}</source>
            <translation>冻结 {0}</translation>
        </message>
        <message>
            <source>RetransmitMult (4 in memberlist)</source>
            <translation>RetransmitMult（memberlist 默认为 4）</translation>
        </message>
        <message>
            <source>Solution</source>
            <translation>解答</translation>
        </message>
        <message>
            <source>Actions: {0}.</source>
            <translation>操作：{0}。</translation>
        </message>
        <message>
            <source>Demo: made {0} leave</source>
            <translation>演示：已让 {0} 离开</translation>
        </message>
        <message>
            <source>Cannot resume {0}: the node is not frozen</source>
            <translation>无法恢复 {0}：该节点未被冻结</translation>
        </message>
        <message>
            <source>Demo: resumed {0}</source>
            <translation>演示：已恢复 {0}</translation>
        </message>
        <message>
            <source>Cannot add a node: the demo is limited to {0} nodes</source>
            <translation>无法添加节点：演示最多只能有 {0} 个节点</translation>
        </message>
        <message>
            <source>Demo: added {0}</source>
            <translation>演示：已添加 {0}</translation>
        </message>
        <message>
            <source>Demo: partitioned zone {0} from the rest</source>
            <translation>演示：已在可用区 {0} 与其余节点之间制造分区</translation>
        </message>
        <message>
            <source>Cannot pause while another program is a member: {0}</source>
            <translation>有其他程序作为成员时无法暂停：{0}</translation>
        </message>
        <message>
            <source>Cannot pause: another program has polled or pinged the demo within {0}</source>
            <translation>无法暂停：{0}内有其他程序轮询或 ping 过演示集群</translation>
        </message>
        <message>
            <source>{0} is frozen. It reads no packets, so it sends no acks.</source>
            <translation>{0} 已冻结。它不读取数据包，因此不会应答。</translation>
        </message>
        <message>
            <source>All links work, and no node is slow or frozen.</source>
            <translation>所有链路均正常，也没有缓慢或冻结的节点。</translation>
        </message>
        <message>
            <source>{0} queues the broadcast “{1}”. No node relays it.</source>
            <translation>{0} 将广播“{1}”放入队列。没有节点会转发它。</translation>
        </message>
        <message>
            <source>“{0}” has reached {1} of {2} nodes in {3}. The rest are unreachable or frozen.</source>
            <translation>“{0}”在 {3}内到达了 {2} 个节点中的 {1} 个。其余节点不可达或已冻结。</translation>
        </message>
        <message>
            <source>{0}, but {1} may not have read it</source>
            <translation>{0}，但有 {1} 个可能未读取</translation>
        </message>
        <message>
            <source>Measure the false positives at 20% loss. Repeat with IndirectChecks 0, and explain the difference. To change the value, use File &gt; New free lab and then Experiments (in a browser: Set parameters).</source>
            <translation>请测量丢包 20% 时的误报次数，再把 IndirectChecks 设为 0 重新测量，并解释差异。要修改该值，请使用“文件 &gt; 新建自由实验”，再打开“实验”菜单（在浏览器中：“设置参数”）。</translation>
        </message>
        <message>
            <source>Measure how much each step of SuspicionMult adds. Repeat with a ProbeInterval of 2 s. To change the value, use File &gt; New free lab and then Experiments (in a browser: Set parameters).</source>
            <translation>请测量 SuspicionMult 每增加 1 会增加多少时间，再把 ProbeInterval 设为 2 秒重新测量。要修改该值，请使用“文件 &gt; 新建自由实验”，再打开“实验”菜单（在浏览器中：“设置参数”）。</translation>
        </message>
        <message>
            <source>no direct message</source>
            <translation>没有直接消息</translation>
        </message>
        <message>
            <source>The actions so far do not solve the exercise. Choose another action, or repeat an earlier one.</source>
            <translation>目前的操作还不能完成练习。请再选择一项操作，或重复之前的操作。</translation>
        </message>
        <message>
            <source>Invalid text: expected UTF-16 after its byte order mark</source>
            <translation>文本无效：字节顺序标记之后应为 UTF-16</translation>
        </message>
        <message>
            <source>Does not fit {0}</source>
            <translation>与 {0} 不符</translation>
        </message>
        <message>
            <source>Invalid value for &quot;{0}&quot;: expected one of {1}</source>
            <translation>“{0}”的值无效：应为以下之一：{1}</translation>
        </message>
        <message>
            <source>Invalid value for &quot;{0}&quot;: expected a duration (example: {1})</source>
            <translation>“{0}”的值无效：应为时长（例如 {1}）</translation>
        </message>
        <message>
            <source>Invalid value for &quot;{0}&quot;: expected a number (example: {1})</source>
            <translation>“{0}”的值无效：应为数字（例如 {1}）</translation>
        </message>
        <message>
            <source>Unmatched closing parenthesis</source>
            <translation>右括号不匹配</translation>
        </message>
        <message>
            <source>The filter expression is nested too deeply</source>
            <translation>过滤表达式嵌套过深</translation>
        </message>
        <message>
            <source>Expected a condition before or after the operator</source>
            <translation>运算符前或后缺少条件</translation>
        </message>
        <message>
            <source>Missing closing parenthesis</source>
            <translation>缺少右括号</translation>
        </message>
        <message>
            <source>Unknown field &quot;{0}&quot;. Valid fields: {1}</source>
            <translation>未知字段“{0}”。可用字段：{1}</translation>
        </message>
        <message>
            <source>Unknown field &quot;{0}&quot;. For a field of the payload, write field.{0}. Valid fields: {1}</source>
            <translation>未知字段“{0}”。载荷中的字段请写作 field.{0}。可用字段：{1}</translation>
        </message>
        <message>
            <source>Field &quot;{0}&quot; does not support the &quot;{1}&quot; operator</source>
            <translation>字段“{0}”不支持运算符“{1}”</translation>
        </message>
        <message>
            <source>Invalid operator &quot;==&quot;: expected &quot;=&quot;, or &quot;:&quot; for a value that starts with &quot;=&quot;</source>
            <translation>运算符“==”无效：应为“=”；值以“=”开头时请用“:”</translation>
        </message>
        <message>
            <source>Expected a value after &quot;{0}&quot;</source>
            <translation>“{0}”后面缺少值</translation>
        </message>
        <message>
            <source>Invalid operator &quot;!=&quot;. To negate a condition, start it with &quot;!&quot;</source>
            <translation>运算符“!=”无效。要对条件取反，请在条件前加“!”</translation>
        </message>
        <message>
            <source>Invalid path: expected one such as field.reading.temp, field.3.1 or field.&quot;a b&quot;</source>
            <translation>路径无效：应形如 field.reading.temp、field.3.1 或 field.&quot;a b&quot;</translation>
        </message>
        <message>
            <source>Missing closing quotation mark</source>
            <translation>缺少右引号</translation>
        </message>
        <message>
            <source>Invalid schema in {0}, line {1}: {2}</source>
            <translation>{0} 第 {1} 行的定义无效：{2}</translation>
        </message>
        <message>
            <source>more than {0} nested levels</source>
            <translation>嵌套超过 {0} 层</translation>
        </message>
        <message>
            <source>the installed libprotobuf cannot parse this edition</source>
            <translation>已安装的 libprotobuf 无法解析此 edition</translation>
        </message>
        <message>
            <source>expected a descriptor set, or a name that ends in .proto</source>
            <translation>应为描述符集，或文件名以 .proto 结尾</translation>
        </message>
        <message>
            <source>type {0} + {1}</source>
            <translation>类型 {0} + {1}</translation>
        </message>
        <message>
            <source>{0}, does not fit {1}</source>
            <translation>{0}，与 {1} 不符</translation>
        </message>
        <message>
            <source>{0} · {1} ({2})</source>
            <translation>{0} · {1}（{2}）</translation>
        </message>
        <message>
            <source>Invalid type byte at {0}: expected a number from 0 to 255</source>
            <translation>类型字节无效（{0}）：应为 0 到 255 的数字</translation>
        </message>
        <message>
            <source>Invalid JSON at {0}: expected a comma, or text in double quotes</source>
            <translation>JSON 无效（{0}）：应为逗号，或用双引号括起的文本</translation>
        </message>
        <message>
            <source>Invalid JSON at {0}: unexpected &quot;{1}&quot;</source>
            <translation>JSON 无效（{0}）：不应出现“{1}”</translation>
        </message>
        <message>
            <source>Invalid call: expected now(), or now(&quot;s&quot;) with one of the units s, ms, us and ns</source>
            <translation>调用无效：应为 now()，或带单位的 now(&quot;s&quot;)，单位可为 s、ms、us 或 ns</translation>
        </message>
        <message>
            <source>Invalid call: only a message can have now()</source>
            <translation>调用无效：只有消息可以使用 now()</translation>
        </message>
        <message>
            <source>Unknown field &quot;{0}&quot;: {1} has no fields</source>
            <translation>未知字段“{0}”：{1} 没有字段</translation>
        </message>
        <message>
            <source>Unknown field &quot;{0}&quot;: {1} has {2}</source>
            <translation>未知字段“{0}”：{1} 的字段有 {2}</translation>
        </message>
        <message>
            <source>one of {0}</source>
            <translation>以下之一：{0}</translation>
        </message>
        <message>
            <source>a duration such as &quot;1.5s&quot;</source>
            <translation>形如 &quot;1.5s&quot; 的时长</translation>
        </message>
        <message>
            <source>an object with the fields of {0}</source>
            <translation>含有 {0} 字段的对象</translation>
        </message>
        <message>
            <source>The fields &quot;{0}&quot; and &quot;{1}&quot; are in one oneof. Remove one of them</source>
            <translation>字段“{0}”和“{1}”属于同一个 oneof。请删除其中一个</translation>
        </message>
        <message>
            <source>The role &quot;{0}&quot; already has the type {1}</source>
            <translation>角色“{0}”已指定为类型 {1}</translation>
        </message>
        <message>
            <source>Invalid role &quot;{0}&quot;: expected message, meta, state, ack, a type byte from 0 to 255, or a bytes field such as Envelope.body</source>
            <translation>角色“{0}”无效：应为 message、meta、state、ack、0 到 255 的类型字节，或形如 Envelope.body 的 bytes 字段</translation>
        </message>
        <message>
            <source>Invalid role &quot;{0}&quot;: {1} has no bytes field of this name</source>
            <translation>角色“{0}”无效：{1} 没有这个名称的 bytes 字段</translation>
        </message>
        <message>
            <source>The message type &quot;{0}&quot; is ambiguous. It matches {1}</source>
            <translation>消息类型“{0}”不唯一，可匹配 {1}</translation>
        </message>
        <message>
            <source>Unknown message type &quot;{0}&quot;: no loaded .proto file defines a message</source>
            <translation>未知消息类型“{0}”：已加载的 .proto 文件没有定义任何消息</translation>
        </message>
        <message>
            <source>Unknown message type &quot;{0}&quot;. The schema has {1}</source>
            <translation>未知消息类型“{0}”。已定义的类型有 {1}</translation>
        </message>
        <message>
            <source>the folder has more than {0} entries or {1} .proto files</source>
            <translation>文件夹中的条目超过 {0} 个，或 .proto 文件超过 {1} 个</translation>
        </message>
        <message>
            <source>the folder has no .proto file</source>
            <translation>文件夹中没有 .proto 文件</translation>
        </message>
        <message>
            <source>Cannot send: the user event is too large for Serf&apos;s gossip ({0} bytes, maximum {1}).</source>
            <translation>无法发送：用户事件过大，超出 Serf gossip 的容量（{0} 字节，上限 {1}）。</translation>
        </message>
        <message>
            <source>Remove the spaces around &quot;{0}&quot;, or quote the text</source>
            <translation>请删除“{0}”两侧的空格，或给文本加引号</translation>
        </message>
        <message>
            <source>Invalid key &quot;{0}&quot;: expected a field number. A field name needs a type from a .proto file that is assigned to the payload or to its type byte</source>
            <translation>键“{0}”无效：应为字段编号。使用字段名前，需要为载荷或其类型字节指定 .proto 文件中的类型</translation>
        </message>
        <message>
            <source>a number, such as now(&quot;ms&quot;)</source>
            <translation>数字，例如 now(&quot;ms&quot;)</translation>
        </message>
        <message>
            <source>a number or an object, because no loaded file defines its type</source>
            <translation>数字或对象，因为已加载的文件都没有定义它的类型</translation>
        </message>
        <message>
            <source>Invalid role &quot;{0}&quot;: expected an enum or integer field of {1} and its value, as in [kind=PUT]</source>
            <translation>角色“{0}”无效：应为 {1} 的枚举或整数字段及其值，例如 [kind=PUT]</translation>
        </message>
    </context>
    <context>
        <name>CommandLine</name>
        <message>
            <source>Cannot combine %1 with profile “%2”, which connects in another way</source>
            <translation>%1 不能与配置“%2”同时使用，因为该配置使用另一种连接方式</translation>
        </message>
    </context>
    <context>
        <name>ConnectionDialog</name>
        <message>
            <source>Cluster</source>
            <translation>集群</translation>
        </message>
        <message>
            <source>Delete profile</source>
            <translation>删除连接配置</translation>
        </message>
        <message>
            <source>Delete profile “%1”?</source>
            <translation>要删除连接配置“%1”吗？</translation>
        </message>
        <message>
            <source>The profile&apos;s keys will also be removed from the system keyring. The cluster is not affected.</source>
            <translation>该连接配置的密钥也将从系统密钥环中移除。集群不受影响。</translation>
        </message>
        <message>
            <source>Delete</source>
            <translation>删除</translation>
        </message>
        <message>
            <source>Import profile</source>
            <translation>导入连接配置</translation>
        </message>
        <message>
            <source>Profiles (*.json)</source>
            <translation>连接配置 (*.json)</translation>
        </message>
        <message>
            <source>All files (*)</source>
            <translation>所有文件 (*)</translation>
        </message>
        <message>
            <source>Export profile (without keys)</source>
            <translation>导出连接配置（不含密钥）</translation>
        </message>
        <message>
            <source>Observe cluster</source>
            <translation>观察集群</translation>
        </message>
        <message>
            <source>Start new cluster</source>
            <translation>启动新集群</translation>
        </message>
        <message>
            <source>Join cluster</source>
            <translation>加入集群</translation>
        </message>
        <message>
            <source>No unsaved changes</source>
            <translation>没有未保存的更改</translation>
        </message>
        <message>
            <source>Save</source>
            <translation>保存</translation>
        </message>
        <message>
            <source>Save changes</source>
            <translation>保存更改</translation>
        </message>
        <message>
            <source>Connect to cluster</source>
            <translation>连接集群</translation>
        </message>
        <message>
            <source>Cancel</source>
            <translation>取消</translation>
        </message>
        <message>
            <source>Attach to service</source>
            <translation>附加到服务</translation>
        </message>
    </context>
    <context>
        <name>ConnectionFields</name>
        <message>
            <source>Maximum length is %1 bytes</source>
            <translation>长度不能超过 %1 字节</translation>
        </message>
    </context>
    <context>
        <name>ConsoleModel</name>
        <message>
            <source>Time</source>
            <translation>时间</translation>
        </message>
        <message>
            <source>Type</source>
            <translation>类型</translation>
        </message>
        <message>
            <source>Node</source>
            <translation>节点</translation>
        </message>
        <message>
            <source>Details</source>
            <translation>详情</translation>
        </message>
        <message>
            <source>Result or source</source>
            <translation>结果或来源</translation>
        </message>
        <message>
            <source>Call</source>
            <translation>调用</translation>
        </message>
        <message>
            <source>Local node</source>
            <translation>本地节点</translation>
        </message>
        <message>
            <source>Finding</source>
            <translation>诊断</translation>
        </message>
    </context>
    <context>
        <name>FilterBar</name>
        <message>
            <source>Filter bar</source>
            <translation>过滤栏</translation>
        </message>
        <message>
            <source>Filter</source>
            <translation>过滤</translation>
        </message>
        <message>
            <source>Operators: space (AND), | (OR), ! (NOT). Press Down for completions or recent filters. Press Esc to clear.</source>
            <translation>运算符：空格（与）、|（或）、!（非）。按向下键显示补全项或最近的过滤条件，按 Esc 键清除。</translation>
        </message>
        <message>
            <source>Completions</source>
            <translation>补全候选</translation>
        </message>
        <message>
            <source>Clear filter</source>
            <translation>清除过滤</translation>
        </message>
    </context>
    <context>
        <name>FilterText</name>
        <message>
            <source>No nodes match “%1”. Filter fields that start with this text: %2</source>
            <translation>没有节点匹配“%1”。以此文本开头的过滤字段：%2</translation>
        </message>
    </context>
    <context>
        <name>GlyphLabel</name>
        <message>
            <source>Status icon</source>
            <translation>状态图标</translation>
        </message>
    </context>
    <context>
        <name>HelpDialogs</name>
        <message>
            <source>Close</source>
            <translation>关闭</translation>
        </message>
        <message>
            <source>Keyboard shortcuts</source>
            <translation>键盘快捷键</translation>
        </message>
        <message>
            <source>Send the message</source>
            <translation>发送消息</translation>
        </message>
        <message>
            <source>Copy the selected rows</source>
            <translation>复制所选行</translation>
        </message>
        <message>
            <source>Open the context menu for the selected row</source>
            <translation>打开所选行的上下文菜单</translation>
        </message>
        <message>
            <source>Clear the filter or, if already empty, return to the table</source>
            <translation>清除过滤条件；若已为空则返回表格</translation>
        </message>
        <message>
            <source>About Swimscope</source>
            <translation>关于 Swimscope</translation>
        </message>
        <message>
            <source>A real-time monitor for gossip clusters based on HashiCorp memberlist, including Serf, Consul, Nomad, Alertmanager and custom applications.</source>
            <translation>实时监控基于 HashiCorp memberlist 的 gossip 集群，包括 Serf、Consul、Nomad、Alertmanager 和自定义应用。</translation>
        </message>
        <message>
            <source>Uses memberlist protocol version 2 (supports 1 to 5). Qt %1. License: Apache-2.0.</source>
            <translation>使用 memberlist 协议版本 2（支持 1 至 5）。Qt %1。许可证：Apache-2.0。</translation>
        </message>
        <message>
            <source>Diagnostics copied</source>
            <translation>已复制诊断信息</translation>
        </message>
        <message>
            <source>The diagnostics are on the clipboard. They contain node names and addresses, but no keys or payloads. Check the text before you paste it into a bug report.</source>
            <translation>诊断信息已复制到剪贴板，其中包含节点名称和地址，但不含密钥或载荷。粘贴到问题报告之前，请先检查内容。</translation>
        </message>
        <message>
            <source>Add a line to the message</source>
            <translation>在消息中换行</translation>
        </message>
        <message>
            <source>Recall a sent message</source>
            <translation>调出已发送的消息</translation>
        </message>
    </context>
    <context>
        <name>KeyStore</name>
        <message>
            <source>No system keyring is available. The key is kept in memory until you quit.</source>
            <translation>系统密钥环不可用。密钥仅在退出前保留在内存中。</translation>
        </message>
        <message>
            <source>Keyring access was denied. The key is kept in memory until you quit.</source>
            <translation>访问系统密钥环被拒绝。密钥仅在退出前保留在内存中。</translation>
        </message>
    </context>
    <context>
        <name>MainWindow</name>
        <message>
            <source>&amp;Connect…</source>
            <translation>连接(&amp;C)…</translation>
        </message>
        <message>
            <source>&amp;Recent connections</source>
            <translation>最近的连接(&amp;R)</translation>
        </message>
        <message>
            <source>&amp;Open…</source>
            <translation>打开(&amp;O)…</translation>
        </message>
        <message>
            <source>Not connected</source>
            <translation>未连接</translation>
        </message>
        <message>
            <source>Disconnect</source>
            <translation>断开</translation>
        </message>
        <message>
            <source>Start &amp;page</source>
            <translation>起始页(&amp;P)</translation>
        </message>
        <message>
            <source>The start page is already open</source>
            <translation>起始页已打开</translation>
        </message>
        <message>
            <source>&amp;Quit</source>
            <translation>退出(&amp;Q)</translation>
        </message>
        <message>
            <source>&amp;Copy rows</source>
            <translation>复制行(&amp;C)</translation>
        </message>
        <message>
            <source>Copy rows as &amp;JSON</source>
            <translation>将行复制为 JSON(&amp;J)</translation>
        </message>
        <message>
            <source>Export ta&amp;ble…</source>
            <translation>导出表格(&amp;B)…</translation>
        </message>
        <message>
            <source>&amp;Desktop notifications</source>
            <translation>桌面通知(&amp;D)</translation>
        </message>
        <message>
            <source>Swimscope &amp;help</source>
            <translation>Swimscope 帮助(&amp;H)</translation>
        </message>
        <message>
            <source>&amp;Keyboard shortcuts</source>
            <translation>键盘快捷键(&amp;K)</translation>
        </message>
        <message>
            <source>Copy &amp;diagnostics</source>
            <translation>复制诊断信息(&amp;D)</translation>
        </message>
        <message>
            <source>&amp;About Swimscope</source>
            <translation>关于 Swimscope(&amp;A)</translation>
        </message>
        <message>
            <source>Open</source>
            <translation>打开</translation>
        </message>
        <message>
            <source>All files (*)</source>
            <translation>所有文件 (*)</translation>
        </message>
        <message>
            <source>&amp;Export as image…</source>
            <translation>导出为图片(&amp;E)…</translation>
        </message>
        <message>
            <source>Export as image</source>
            <translation>导出为图片</translation>
        </message>
        <message>
            <source>PNG images (*.png)</source>
            <translation>PNG 图像 (*.png)</translation>
        </message>
        <message>
            <source>SVG images (*.svg)</source>
            <translation>SVG 图像 (*.svg)</translation>
        </message>
        <message>
            <source>Exporting to %1…</source>
            <translation>正在导出到 %1…</translation>
        </message>
        <message>
            <source>Cannot save file</source>
            <translation>无法保存文件</translation>
        </message>
        <message>
            <source>Image saved to %1</source>
            <translation>图片已保存到 %1</translation>
        </message>
        <message>
            <source>TCP &amp;only</source>
            <translation>仅 TCP(&amp;O)</translation>
        </message>
        <message>
            <source>Available only in Observe mode</source>
            <translation>仅在观察模式下可用</translation>
        </message>
        <message>
            <source>Recordings, captures and lab files (*.swimscope *.pcap *.pcapng *.cap *.run *.demo)</source>
            <translation>录制、抓包和实验文件 (*.swimscope *.pcap *.pcapng *.cap *.run *.demo)</translation>
        </message>
        <message>
            <source>Al&amp;ways ping</source>
            <translation>始终 ping(&amp;W)</translation>
        </message>
        <message>
            <source>Available only while connected to a real cluster</source>
            <translation>仅在连接真实集群时可用</translation>
        </message>
        <message>
            <source>&amp;New window</source>
            <translation>新建窗口(&amp;N)</translation>
        </message>
    </context>
    <context>
        <name>MessageComposer</name>
        <message>
            <source>Message payload</source>
            <translation>消息载荷</translation>
        </message>
        <message>
            <source>Send</source>
            <translation>发送</translation>
        </message>
        <message>
            <source>New message</source>
            <translation>新消息</translation>
        </message>
        <message>
            <source>Envelope</source>
            <translation>信封</translation>
        </message>
        <message>
            <source>Wrap the payload in an envelope with the sender, a timestamp and an ID. Only Swimscope nodes can decode it. If unchecked, the payload is sent unchanged.</source>
            <translation>将载荷封装在包含发送方、时间戳和 ID 的信封中。只有 Swimscope 节点能解码。未勾选时，载荷将原样发送。</translation>
        </message>
        <message numerus="yes">
            <source>Send to %n node(s)</source>
            <translation>
                <numerusform>发送到 %n 个节点</numerusform>
            </translation>
        </message>
        <message>
            <source>%1 with options</source>
            <translation>%1（含选项）</translation>
        </message>
        <message>
            <source>Options</source>
            <translation>选项</translation>
        </message>
    </context>
    <context>
        <name>DeliveryBox</name>
        <message>
            <source>Uses TCP. Send failures are reported.</source>
            <translation>使用 TCP。发送失败时会报告。</translation>
        </message>
        <message>
            <source>Uses UDP. Delivery is not confirmed.</source>
            <translation>使用 UDP。不确认是否送达。</translation>
        </message>
        <message>
            <source>Reliable (TCP)</source>
            <translation>可靠（TCP）</translation>
        </message>
        <message>
            <source>Best effort (UDP)</source>
            <translation>尽力而为（UDP）</translation>
        </message>
        <message>
            <source>User event</source>
            <translation>用户事件</translation>
        </message>
        <message>
            <source>Broadcast (gossip)</source>
            <translation>广播（gossip）</translation>
        </message>
        <message>
            <source>Uses gossip. Relayed by all agents.</source>
            <translation>使用 gossip，由所有 agent 转发。</translation>
        </message>
        <message>
            <source>Query</source>
            <translation>查询</translation>
        </message>
        <message>
            <source>Uses gossip. Agents send acks and responses over UDP.</source>
            <translation>使用 gossip。agent 通过 UDP 发送应答和响应。</translation>
        </message>
        <message>
            <source>Uses gossip. Relayed only if the application re-queues the message.</source>
            <translation>使用 gossip。仅当应用将消息重新入队时才会转发。</translation>
        </message>
        <message>
            <source>Delivery method</source>
            <translation>发送方式</translation>
        </message>
        <message>
            <source>Not available: the agents parse every direct message as a Serf message.</source>
            <translation>不可用：agent 会把每条直接消息都当作 Serf 消息解析。</translation>
        </message>
    </context>
    <context>
        <name>ConsolePane</name>
        <message>
            <source>Messages</source>
            <translation>消息</translation>
        </message>
        <message>
            <source>Console</source>
            <translation>控制台</translation>
        </message>
        <message>
            <source>Events and messages, oldest first</source>
            <translation>事件和消息，最早的在前</translation>
        </message>
        <message>
            <source>Nodes</source>
            <translation>节点</translation>
        </message>
        <message>
            <source>Findings</source>
            <translation>诊断</translation>
        </message>
        <message>
            <source>Routine</source>
            <translation>常规事件</translation>
        </message>
        <message>
            <source>Double-click an event to see earlier messages.</source>
            <translation>双击事件可查看更早的消息。</translation>
        </message>
        <message>
            <source>Older rows were discarded.</source>
            <translation>较早的行已丢弃。</translation>
        </message>
        <message>
            <source>No rows match the current filters.</source>
            <translation>没有符合当前过滤条件的行。</translation>
        </message>
        <message>
            <source>Older rows discarded: %1</source>
            <translation>已丢弃的较早行：%1</translation>
        </message>
        <message>
            <source>No events or messages.</source>
            <translation>没有事件或消息。</translation>
        </message>
        <message>
            <source>Show pings, gossip, push/pulls and further evidence for other rows</source>
            <translation>显示 ping、gossip、推拉同步以及其他行的补充证据</translation>
        </message>
        <message>
            <source>Filter</source>
            <translation>过滤</translation>
        </message>
        <message>
            <source>Scroll to the end and follow new rows</source>
            <translation>滚动到末尾并跟随新行</translation>
        </message>
        <message>
            <source>Select the kinds of rows. Warnings are always shown.</source>
            <translation>选择要显示的行类型。警告始终显示。</translation>
        </message>
        <message>
            <source>Kinds of rows</source>
            <translation>行类型</translation>
        </message>
        <message>
            <source>All rows</source>
            <translation>所有行</translation>
        </message>
        <message>
            <source>Warnings only</source>
            <translation>仅警告</translation>
        </message>
        <message>
            <source>%1 new ↓</source>
            <translation>%1 条新记录 ↓</translation>
        </message>
        <message>
            <source>Go to end ↓</source>
            <translation>转到末尾 ↓</translation>
        </message>
        <message>
            <source>Examples: field.reading.temp&gt;90  from:db-1  dir:out  &quot;free text&quot;
Right-click a field of a payload to filter by it, add a column or plot it.</source>
            <translation>示例：field.reading.temp&gt;90  from:db-1  dir:out  &quot;任意文本&quot;
右键单击载荷中的字段，可按其过滤、添加列或绘图。</translation>
        </message>
        <message>
            <source>Columns</source>
            <translation>列</translation>
        </message>
        <message>
            <source>Remove %1</source>
            <translation>移除 %1</translation>
        </message>
        <message>
            <source>Searching…</source>
            <translation>正在搜索…</translation>
        </message>
        <message>
            <source>Not searched (too large or not recorded): %1</source>
            <translation>未搜索（过大或未记录）：%1</translation>
        </message>
        <message>
            <source>A filter hides the sent message.</source>
            <translation>已发送的消息被过滤条件隐藏。</translation>
        </message>
    </context>
    <context>
        <name>NodeDetailsView</name>
        <message>
            <source>Node details</source>
            <translation>节点详情</translation>
        </message>
        <message>
            <source>%1 as of %2 (connection lost)</source>
            <translation>%1，截至 %2（连接已丢失）</translation>
        </message>
        <message>
            <source>%1, local node</source>
            <translation>%1，本地节点</translation>
        </message>
        <message>
            <source>%1, %2 of %3 nodes agree</source>
            <translation>%1，%3 个节点中有 %2 个一致</translation>
        </message>
        <message>
            <source>The node is not listed at this time.</source>
            <translation>此时的列表中没有该节点。</translation>
        </message>
        <message>
            <source>%1, %2 of %3 nodes agreed when last polled</source>
            <translation>%1，上次轮询时 %3 个节点中有 %2 个一致</translation>
        </message>
    </context>
    <context>
        <name>NodeRow</name>
        <message>
            <source>leaving</source>
            <translation>正在离开</translation>
        </message>
        <message>
            <source>reported directly</source>
            <translation>直接报告</translation>
        </message>
        <message>
            <source>via gossip</source>
            <translation>经 gossip</translation>
        </message>
        <message>
            <source>from its member list</source>
            <translation>来自其成员表</translation>
        </message>
        <message>
            <source>learned from a peer</source>
            <translation>来自其他节点</translation>
        </message>
        <message>
            <source>Declared dead by %1 (%2)</source>
            <translation>被 %1 判定失效（%2）</translation>
        </message>
        <message>
            <source>Listed as dead by %1</source>
            <translation>在 %1 的成员列表中为失效</translation>
        </message>
        <message>
            <source>Suspected by %1 (%2)</source>
            <translation>被 %1 怀疑（%2）</translation>
        </message>
        <message>
            <source>%1, %2 for %3</source>
            <translation>%1，%2，已持续 %3</translation>
        </message>
        <message>
            <source>, local node</source>
            <translation>，本地节点</translation>
        </message>
        <message>
            <source>, suspected by %1</source>
            <translation>，被 %1 怀疑</translation>
        </message>
        <message>
            <source>, %1 of %2 nodes agree</source>
            <translation>，%2 个节点中有 %1 个一致</translation>
        </message>
        <message>
            <source>, reported by peers only</source>
            <translation>，仅由其他节点报告</translation>
        </message>
        <message>
            <source>, reaped from all member lists (%1)</source>
            <translation>，已从所有成员表中清除（%1）</translation>
        </message>
        <message>
            <source>, acknowledged</source>
            <translation>，已标为已知</translation>
        </message>
        <message>
            <source>, named in an active finding</source>
            <translation>，涉及未解决的诊断</translation>
        </message>
        <message>
            <source>left (failed)</source>
            <translation>已离开（故障）</translation>
        </message>
        <message>
            <source>unreachable</source>
            <translation>不可达</translation>
        </message>
        <message>
            <source>%1 (TCP)</source>
            <comment>round-trip time</comment>
            <translation>%1 (TCP)</translation>
        </message>
        <message>
            <source>hung</source>
            <translation>挂起</translation>
        </message>
    </context>
    <context>
        <name>NodeTableView</name>
        <message>
            <source>Columns</source>
            <translation>列</translation>
        </message>
        <message>
            <source>Cluster nodes</source>
            <translation>集群节点</translation>
        </message>
        <message>
            <source>One row per node, unhealthy nodes first</source>
            <translation>每行一个节点，异常节点排在前面</translation>
        </message>
        <message>
            <source>Reset columns</source>
            <translation>重置列</translation>
        </message>
    </context>
    <context>
        <name>NodesPane</name>
        <message numerus="yes">
            <source>%1 of %n node(s)</source>
            <translation>
                <numerusform>显示 %1 / %n 个节点</numerusform>
            </translation>
        </message>
        <message>
            <source>No nodes yet. Waiting for a response from the cluster.</source>
            <translation>暂无节点。正在等待集群响应。</translation>
        </message>
        <message numerus="yes">
            <source>0 of %n node(s) match the filter.</source>
            <translation>
                <numerusform>%n 个节点中没有符合过滤条件的。</numerusform>
            </translation>
        </message>
        <message>
            <source>Nodes</source>
            <translation>节点</translation>
        </message>
        <message>
            <source>Examples: state:disputed  name~web  tag.role:db  rtt&gt;50  loss&gt;=1  inc&gt;3  flaps&gt;2
agree:partial or agree&lt;100 matches nodes whose reported states differ (agreement in percent)
suspectedby:web-1 matches nodes suspected or declared dead by web-1
lastseen&gt;10s matches nodes last seen more than 10 s ago (units: ms, s, m, h, d)
Operators: space (AND), | (OR), ! (NOT), parentheses for grouping</source>
            <translation>示例：state:disputed  name~web  tag.role:db  rtt&gt;50  loss&gt;=1  inc&gt;3  flaps&gt;2
agree:partial 或 agree&lt;100 匹配各方报告的状态不一致的节点（一致度，百分比）
suspectedby:web-1 匹配被 web-1 怀疑或判定失效的节点
lastseen&gt;10s 匹配超过 10 秒未确认存活的节点（单位：ms、s、m、h、d）
运算符：空格（与）、|（或）、!（非），括号用于分组</translation>
        </message>
        <message>
            <source>Columns</source>
            <translation>列</translation>
        </message>
        <message>
            <source>Clear filter</source>
            <translation>清除过滤</translation>
        </message>
        <message>
            <source>No rows to show</source>
            <translation>没有可显示的行</translation>
        </message>
        <message>
            <source>No nodes were found in the capture.</source>
            <translation>抓包中未发现节点。</translation>
        </message>
        <message>
            <source>Filter</source>
            <translation>过滤</translation>
        </message>
        <message>
            <source>Columns (+%1)</source>
            <translation>列（+%1）</translation>
        </message>
        <message>
            <source>Columns that do not fit: %1</source>
            <translation>容纳不下的列：%1</translation>
        </message>
    </context>
    <context>
        <name>ProfileStore</name>
        <message>
            <source>invalid value for field “%1”</source>
            <translation>字段“%1”的值无效</translation>
        </message>
        <message>
            <source>file is too large</source>
            <translation>文件过大</translation>
        </message>
        <message>
            <source>not a Swimscope profile</source>
            <translation>不是 Swimscope 连接配置</translation>
        </message>
        <message>
            <source>created by a newer version of Swimscope</source>
            <translation>由更高版本的 Swimscope 创建</translation>
        </message>
        <message>
            <source>Cannot load profile %1: %2. The file was not modified.</source>
            <translation>无法加载连接配置 %1：%2。文件未被修改。</translation>
        </message>
        <message>
            <source>Enter a profile name</source>
            <translation>请输入连接配置名称</translation>
        </message>
        <message>
            <source>A profile named “%1” already exists</source>
            <translation>已存在名为“%1”的连接配置</translation>
        </message>
        <message>
            <source>Cannot save more than %1 profiles</source>
            <translation>最多只能保存 %1 个连接配置</translation>
        </message>
        <message>
            <source>Cannot create directory %1</source>
            <translation>无法创建目录 %1</translation>
        </message>
        <message>
            <source>Cannot save the profile: a field other than the keys contains a gossip key</source>
            <translation>无法保存连接配置：密钥以外的字段中含有 Gossip 密钥</translation>
        </message>
        <message>
            <source>Profile not found</source>
            <translation>找不到连接配置</translation>
        </message>
        <message>
            <source>Cannot delete %1: %2</source>
            <translation>无法删除 %1：%2</translation>
        </message>
        <message>
            <source>Cannot import %1: %2</source>
            <translation>无法导入 %1：%2</translation>
        </message>
        <message>
            <source>Service</source>
            <translation>服务</translation>
        </message>
        <message>
            <source>via %1</source>
            <translation>经由 %1</translation>
        </message>
        <message>
            <source>Profile “%1” not found</source>
            <translation>找不到连接配置“%1”</translation>
        </message>
        <message>
            <source>invalid JSON</source>
            <translation>JSON 无效</translation>
        </message>
    </context>
    <context>
        <name>SessionPages</name>
        <message>
            <source>Pages</source>
            <translation>页面</translation>
        </message>
    </context>
    <context>
        <name>StateHistoryBar</name>
        <message>
            <source>State history</source>
            <translation>状态历史</translation>
        </message>
        <message>
            <source>%1 for %3 starting at %2, incarnation %4</source>
            <translation>%1，始于 %2，持续 %3，incarnation %4</translation>
        </message>
        <message numerus="yes">
            <source>%n suspicion(s)</source>
            <translation>
                <numerusform>%n 次怀疑</numerusform>
            </translation>
        </message>
        <message>
            <source>%1 ago</source>
            <translation>%1前</translation>
        </message>
        <message>
            <source>now</source>
            <translation>现在</translation>
        </message>
    </context>
    <context>
        <name>StatusLine</name>
        <message>
            <source>Not connected</source>
            <translation>未连接</translation>
        </message>
        <message>
            <source>Disconnected</source>
            <translation>已断开</translation>
        </message>
        <message>
            <source>Joining as %1</source>
            <translation>正在以 %1 的名称加入</translation>
        </message>
        <message>
            <source>Leaving</source>
            <translation>正在离开</translation>
        </message>
        <message>
            <source>Combined view</source>
            <translation>综合视图</translation>
        </message>
        <message>
            <source>Joined as %1 (%2)</source>
            <translation>已加入：%1（%2）</translation>
        </message>
        <message>
            <source>Not a cluster member</source>
            <translation>Swimscope 未加入</translation>
        </message>
        <message>
            <source>No network</source>
            <translation>无网络</translation>
        </message>
        <message>
            <source>No response yet</source>
            <translation>尚无响应</translation>
        </message>
        <message>
            <source>Plain memberlist</source>
            <translation>普通 memberlist</translation>
        </message>
        <message>
            <source>label “%1”</source>
            <translation>label 为“%1”</translation>
        </message>
        <message>
            <source>encrypted</source>
            <translation>已加密</translation>
        </message>
        <message>
            <source>not encrypted</source>
            <translation>未加密</translation>
        </message>
        <message>
            <source>, </source>
            <translation>，</translation>
        </message>
        <message>
            <source>In %1/s, out %2/s</source>
            <translation>收 %1/秒，发 %2/秒</translation>
        </message>
        <message>
            <source>Status</source>
            <translation>状态</translation>
        </message>
        <message>
            <source>Polling paused</source>
            <translation>轮询已暂停</translation>
        </message>
        <message>
            <source>All TCP and UDP traffic of Swimscope. Polls and probes are limited to %1/s.</source>
            <translation>Swimscope 的全部 TCP 和 UDP 流量。轮询和探测的速率限制为 %1/s。</translation>
        </message>
        <message>
            <source>Not a cluster member, TCP only</source>
            <translation>Swimscope 未加入，仅 TCP</translation>
        </message>
        <message>
            <source>Swimscope polls and pings the nodes. Pings may slightly slow the cluster&apos;s gossip.</source>
            <translation>Swimscope 会轮询并 ping 各节点。ping 可能略微减慢集群的 gossip 传播。</translation>
        </message>
        <message>
            <source>Swimscope polls the nodes and pings a node only if its poll fails.</source>
            <translation>Swimscope 会轮询各节点，仅在轮询失败时才 ping 该节点。</translation>
        </message>
        <message>
            <source>Joined as %1 (%2) at %3</source>
            <translation>已于 %3 以 %1（%2）的名称加入</translation>
        </message>
        <message numerus="yes">
            <source>Measuring connectivity of %n node(s)</source>
            <translation>
                <numerusform>正在测量 %n 个节点的连通性</numerusform>
            </translation>
        </message>
        <message>
            <source>No response since %1</source>
            <translation>自 %1 起无响应</translation>
        </message>
        <message numerus="yes">
            <source>%n member view(s), last poll %1 ago</source>
            <translation>
                <numerusform>%n 个成员视图，上次轮询于 %1前</numerusform>
            </translation>
        </message>
        <message>
            <source>Probes slowed (health score %1)</source>
            <translation>探测已放缓（本地健康系数 %1）</translation>
        </message>
        <message>
            <source>Listed by %1 of %2 nodes</source>
            <translation>%2 个节点中有 %1 个已列出本地节点</translation>
        </message>
        <message>
            <source>The health score of the local node rises above 0 when its probes are acknowledged late or not at all.</source>
            <translation>本地节点的探测应答迟到或缺失时，其本地健康系数会升至 0 以上。</translation>
        </message>
        <message>
            <source>Number of nodes whose member list is current, and time since the latest poll</source>
            <translation>成员表为最新的节点数，以及距上次轮询的时间</translation>
        </message>
        <message>
            <source>Connecting…</source>
            <translation>正在连接…</translation>
        </message>
        <message>
            <source>Connection lost at %1, reconnecting…</source>
            <translation>连接于 %1 中断，正在重新连接…</translation>
        </message>
        <message>
            <source>Attached to a service</source>
            <translation>已附加到服务</translation>
        </message>
        <message>
            <source>via %1</source>
            <translation>经由 %1</translation>
        </message>
        <message>
            <source>All cluster traffic comes from the remote host. In findings and events, “this host” means the remote host.</source>
            <translation>所有集群流量都由远程主机发出。诊断和事件中的“本机”指远程主机。</translation>
        </message>
        <message>
            <source>via pod %1</source>
            <translation>经由 Pod %1</translation>
        </message>
        <message>
            <source>Incoming packets rejected: %1</source>
            <translation>已拒绝的入站数据包：%1</translation>
        </message>
        <message>
            <source>Events not displayed: %1</source>
            <translation>未显示的事件：%1</translation>
        </message>
        <message>
            <source>Swimscope rejects a packet that it cannot accept or decode, for example because of another key or label. It drops events that arrive faster than it can display them.</source>
            <translation>Swimscope 会拒绝无法接受或解码的数据包，例如密钥或标签（label）不同的数据包。事件到达过快而来不及显示时，会被丢弃。</translation>
        </message>
        <message>
            <source>No member list yet</source>
            <translation>尚无成员表</translation>
        </message>
        <message>
            <source>%1 has crashed</source>
            <translation>%1 已崩溃</translation>
        </message>
        <message>
            <source>%1 is frozen</source>
            <translation>%1 已冻结</translation>
        </message>
    </context>
    <context>
        <name>TextFormat</name>
        <message>
            <source>before %1</source>
            <comment>a time of day</comment>
            <translation>%1 之前</translation>
        </message>
        <message>
            <source>more than %1</source>
            <comment>a duration</comment>
            <translation>超过 %1</translation>
        </message>
        <message>
            <source>alive</source>
            <translation>存活</translation>
        </message>
        <message>
            <source>suspect</source>
            <translation>可疑</translation>
        </message>
        <message>
            <source>dead</source>
            <translation>失效</translation>
        </message>
        <message>
            <source>left</source>
            <translation>已离开</translation>
        </message>
        <message>
            <source>disputed</source>
            <translation>有争议</translation>
        </message>
        <message>
            <source>unknown</source>
            <translation>未知</translation>
        </message>
        <message>
            <source>, </source>
            <translation>、</translation>
        </message>
        <message>
            <source>d MMM</source>
            <comment>QDate format</comment>
            <translation>M月d日</translation>
        </message>
        <message>
            <source>d MMM yyyy</source>
            <comment>QDate format</comment>
            <translation>yyyy年M月d日</translation>
        </message>
    </context>
    <context>
        <name>WelcomePage</name>
        <message>
            <source>production</source>
            <translation>生产环境</translation>
        </message>
        <message>
            <source>Swimscope logo</source>
            <translation>Swimscope 标志</translation>
        </message>
        <message>
            <source>Monitor and diagnose memberlist (SWIM) clusters</source>
            <translation>监控和诊断 memberlist（SWIM）集群</translation>
        </message>
        <message>
            <source>Enter the address of any node in the cluster</source>
            <translation>请输入集群中任一节点的地址</translation>
        </message>
        <message>
            <source>Recent</source>
            <translation>最近使用</translation>
        </message>
        <message>
            <source>Recent and saved</source>
            <translation>最近使用和已保存</translation>
        </message>
        <message>
            <source>Recent clusters</source>
            <translation>最近使用的集群</translation>
        </message>
        <message>
            <source>Recent and saved clusters</source>
            <translation>最近使用和已保存的集群</translation>
        </message>
        <message>
            <source>Unknown program</source>
            <translation>未知程序</translation>
        </message>
        <message>
            <source>%1, %2</source>
            <translation>%1，%2</translation>
        </message>
        <message>
            <source>Welcome</source>
            <translation>欢迎</translation>
        </message>
        <message>
            <source>Address of any node</source>
            <translation>任一节点的地址</translation>
        </message>
        <message>
            <source>Observe</source>
            <translation>观察</translation>
        </message>
        <message>
            <source>Observe the cluster at this address</source>
            <translation>观察此地址的集群</translation>
        </message>
        <message>
            <source>More connection options</source>
            <translation>更多连接选项</translation>
        </message>
        <message>
            <source>Join the cluster at this address</source>
            <translation>加入此地址上的集群</translation>
        </message>
        <message>
            <source>Start demo cluster</source>
            <translation>启动演示集群</translation>
        </message>
        <message>
            <source>Open free lab</source>
            <translation>打开自由实验</translation>
        </message>
        <message>
            <source>host:port</source>
            <translation>主机:端口</translation>
        </message>
        <message>
            <source>Options…</source>
            <translation>选项…</translation>
        </message>
        <message>
            <source>Set keys or a label, or connect through SSH or Kubernetes</source>
            <translation>设置密钥或标签，或通过 SSH、Kubernetes 连接</translation>
        </message>
        <message>
            <source>Start a new cluster…</source>
            <translation>启动新集群…</translation>
        </message>
        <message>
            <source>Connect</source>
            <translation>连接</translation>
        </message>
        <message>
            <source>Enter the address of any node. Observe its cluster from outside, or join it.</source>
            <translation>输入任意节点的地址，从外部观察其集群，或加入该集群。</translation>
        </message>
        <message>
            <source>Demo</source>
            <translation>演示</translation>
        </message>
        <message>
            <source>Run a cluster of real nodes on this host, without any setup. Kill a node, cause a partition or send a broadcast, and watch the gossip.</source>
            <translation>无需任何配置，在本机运行由真实节点组成的集群。终止节点、制造分区或发送广播，观察 gossip。</translation>
        </message>
        <message>
            <source>Open lessons</source>
            <translation>打开课程</translation>
        </message>
        <message>
            <source>Learn</source>
            <translation>学习</translation>
        </message>
        <message>
            <source>Step through SWIM one packet at a time. Short lessons with exercises explain probes, suspicion, gossip and partitions.</source>
            <translation>逐个数据包了解 SWIM。简短的课程配有练习，讲解探测、怀疑、gossip 和分区。</translation>
        </message>
        <message>
            <source>Join</source>
            <translation>加入</translation>
        </message>
        <message>
            <source>Open a recording or capture…</source>
            <translation>打开录制或抓包文件…</translation>
        </message>
        <message>
            <source>Possible nodes on this host</source>
            <translation>本机上可能的节点</translation>
        </message>
        <message>
            <source>Programs that listen on the same TCP and UDP port. The list omits containers, Loki, Mimir and Tempo.</source>
            <translation>在同一 TCP 和 UDP 端口上监听的程序。列表不含容器、Loki、Mimir 和 Tempo。</translation>
        </message>
        <message numerus="yes">
            <source>%n node(s)</source>
            <translation>
                <numerusform>%n 个节点</numerusform>
            </translation>
        </message>
    </context>
    <context>
        <name>WindowMenus</name>
        <message>
            <source>Menu bar</source>
            <translation>菜单栏</translation>
        </message>
        <message>
            <source>&amp;File</source>
            <translation>文件(&amp;F)</translation>
        </message>
        <message>
            <source>&amp;Edit</source>
            <translation>编辑(&amp;E)</translation>
        </message>
        <message>
            <source>&amp;View</source>
            <translation>视图(&amp;V)</translation>
        </message>
        <message>
            <source>&amp;Cluster</source>
            <translation>集群(&amp;C)</translation>
        </message>
        <message>
            <source>&amp;Help</source>
            <translation>帮助(&amp;H)</translation>
        </message>
        <message>
            <source>Hi&amp;story</source>
            <translation>历史记录(&amp;S)</translation>
        </message>
        <message>
            <source>&amp;Export</source>
            <translation>导出(&amp;E)</translation>
        </message>
    </context>
    <context>
        <name>MemberViewsText</name>
        <message>
            <source>%1 at incarnation %2</source>
            <translation>%1，incarnation %2</translation>
        </message>
        <message>
            <source>not listed</source>
            <translation>未列出</translation>
        </message>
        <message>
            <source>%1 does not list %2. The entry was either never added or has been reaped.</source>
            <translation>%1 的成员表中没有 %2。该条目从未添加或已被清除。</translation>
        </message>
        <message>
            <source>%1 reports itself as alive at incarnation %2. That state will override this entry (%3 at incarnation %4) when the two nodes sync.</source>
            <translation>%1 报告自身存活（incarnation %2）。两个节点同步时，该状态将覆盖此记录（%3，incarnation %4）。</translation>
        </message>
        <message>
            <source>%1 reports itself as alive. When it receives this suspect or dead entry, it will refute the entry with a higher incarnation.</source>
            <translation>%1 报告自己存活。它得知自己被标记为可疑或失效后，会用更高的 incarnation 反驳。</translation>
        </message>
        <message>
            <source>The metadata differs from what most nodes report at the same incarnation.</source>
            <translation>incarnation 相同，但元数据与多数节点报告的不同。</translation>
        </message>
        <message>
            <source>This entry has changed since the previous poll.</source>
            <translation>此记录自上次轮询以来已变化。</translation>
        </message>
        <message>
            <source>All nodes agree.</source>
            <translation>所有节点一致。</translation>
        </message>
        <message>
            <source>This entry matches the state that most nodes report.</source>
            <translation>此条目与多数节点报告的状态一致。</translation>
        </message>
        <message>
            <source>Most nodes report this node as %1.</source>
            <translation>多数节点报告此节点的状态为“%1”。</translation>
        </message>
        <message>
            <source>%1 at %2 (via gossip)</source>
            <translation>%1，%2（经 gossip）</translation>
        </message>
        <message>
            <source>%1 at %2 (via push/pull)</source>
            <translation>%1，%2（经推拉同步）</translation>
        </message>
        <message>
            <source>This member view is from %1 and does not count toward the verdict.</source>
            <translation>此成员视图获取于 %1，不计入判定。</translation>
        </message>
        <message>
            <source>The response was incomplete, so the member list may still contain this node.</source>
            <translation>响应不完整，成员表中仍可能包含此节点。</translation>
        </message>
    </context>
    <context>
        <name>FindingsModel</name>
        <message>
            <source>Critical</source>
            <translation>严重</translation>
        </message>
        <message>
            <source>Warning</source>
            <translation>警告</translation>
        </message>
        <message>
            <source>Info</source>
            <translation>信息</translation>
        </message>
        <message>
            <source>Severity</source>
            <translation>严重程度</translation>
        </message>
        <message>
            <source>Incident</source>
            <translation>故障</translation>
        </message>
        <message>
            <source>Began</source>
            <translation>开始</translation>
        </message>
        <message>
            <source>Ended</source>
            <translation>结束</translation>
        </message>
        <message>
            <source>Duration</source>
            <translation>持续时间</translation>
        </message>
        <message>
            <source>No longer checked</source>
            <translation>不再检查</translation>
        </message>
        <message>
            <source>Resolved</source>
            <translation>已解决</translation>
        </message>
        <message>
            <source>Detected after the displayed time</source>
            <translation>在所显示的时刻之后发现</translation>
        </message>
        <message>
            <source>Acknowledged</source>
            <translation>已标为已知</translation>
        </message>
        <message>
            <source>Active</source>
            <translation>持续中</translation>
        </message>
    </context>
    <context>
        <name>MatrixView</name>
        <message>
            <source>%1 rows, %2 columns. Use the arrow keys to select a cell.</source>
            <translation>%1 行，%2 列。使用方向键选择单元格。</translation>
        </message>
    </context>
    <context>
        <name>ReportedStateModel</name>
        <message>
            <source>stale</source>
            <comment>reported before the node stopped responding</comment>
            <translation>已过期</translation>
        </message>
        <message>
            <source>metadata differs</source>
            <translation>元数据不同</translation>
        </message>
        <message>
            <source>self-reported</source>
            <translation>自身报告</translation>
        </message>
        <message>
            <source>direct</source>
            <translation>直接报告</translation>
        </message>
        <message>
            <source>via gossip</source>
            <translation>经 gossip</translation>
        </message>
        <message>
            <source>via push/pull</source>
            <translation>经推拉同步</translation>
        </message>
        <message>
            <source>from a peer</source>
            <translation>来自其他节点</translation>
        </message>
        <message>
            <source>lagging</source>
            <translation>滞后</translation>
        </message>
        <message>
            <source>%1 (%2)</source>
            <comment>a state at an incarnation</comment>
            <translation>%1（%2）</translation>
        </message>
        <message>
            <source>not listed</source>
            <translation>未列出</translation>
        </message>
        <message>
            <source>%1: %2 for %3</source>
            <translation>%1：%2，已持续 %3</translation>
        </message>
        <message>
            <source>%1: %2</source>
            <translation>%1：%2</translation>
        </message>
        <message>
            <source>, %1</source>
            <translation>，%1</translation>
        </message>
        <message>
            <source>Member list polled %1 ago</source>
            <translation>成员表于 %1前轮询</translation>
        </message>
    </context>
    <context>
        <name>ReportedStatesView</name>
        <message>
            <source>Reported state</source>
            <translation>报告的状态</translation>
        </message>
        <message>
            <source>State reported by each node</source>
            <translation>各节点报告的状态</translation>
        </message>
        <message>
            <source>Compare</source>
            <translation>比较</translation>
        </message>
        <message>
            <source>Show this node on the Compare tab</source>
            <translation>在“比较”标签页中显示此节点</translation>
        </message>
        <message>
            <source>Click a row to show that entry on the Compare tab</source>
            <translation>单击一行可在“比较”标签页中显示该条目</translation>
        </message>
    </context>
    <context>
        <name>Confirmations</name>
        <message>
            <source>this cluster</source>
            <translation>此集群</translation>
        </message>
        <message>
            <source>Allow sending</source>
            <translation>允许发送</translation>
        </message>
        <message>
            <source>Allow sending messages to production cluster %1?</source>
            <translation>是否允许向生产集群 %1 发送消息？</translation>
        </message>
        <message>
            <source>Sent messages cannot be recalled. Sending stays unlocked until you disconnect.</source>
            <translation>消息发出后无法撤回。断开连接前将一直允许发送。</translation>
        </message>
        <message>
            <source>Connect without key</source>
            <translation>不使用密钥连接</translation>
        </message>
        <message>
            <source>Connect to %1 without an encryption key?</source>
            <translation>是否不使用加密密钥连接 %1？</translation>
        </message>
        <message>
            <source>This connection previously used encryption. Without the key, traffic is sent in plaintext and nodes that require encryption will not respond.</source>
            <translation>此连接之前使用了加密。没有密钥时，流量将以明文发送，要求加密的节点不会响应。</translation>
        </message>
        <message>
            <source>Join as server</source>
            <translation>以服务器身份加入</translation>
        </message>
        <message>
            <source>Join with the tag role=%1?</source>
            <translation>以标签 role=%1 加入？</translation>
        </message>
        <message>
            <source>Return to start page</source>
            <translation>返回起始页</translation>
        </message>
        <message>
            <source>Disconnect from %1?</source>
            <translation>是否断开与 %1 的连接？</translation>
        </message>
        <message>
            <source>The local node will leave the cluster gracefully.</source>
            <translation>本地节点将正常离开集群。</translation>
        </message>
        <message>
            <source>Disconnect</source>
            <translation>断开</translation>
        </message>
        <message>
            <source>Broadcast message</source>
            <translation>广播消息</translation>
        </message>
        <message numerus="yes">
            <source>Send this message to %n node(s) in %1?</source>
            <translation>
                <numerusform>是否将此消息发送给 %1 中的 %n 个节点？</numerusform>
            </translation>
        </message>
        <message>
            <source>Agents will gossip the message to the entire cluster. The message cannot be recalled.</source>
            <translation>agent 会通过 gossip 将消息传播到整个集群。消息无法撤回。</translation>
        </message>
        <message>
            <source>The message may not reach all nodes because memberlist does not relay user messages. It cannot be recalled.</source>
            <translation>memberlist 不会转发用户消息，因此 gossip 可能只到达部分节点。消息无法撤回。</translation>
        </message>
        <message>
            <source>Send</source>
            <translation>发送</translation>
        </message>
        <message>
            <source>Measure connectivity</source>
            <translation>测量连通性</translation>
        </message>
        <message numerus="yes">
            <source>Send %n UDP packet(s) to the nodes in %1?</source>
            <translation>
                <numerusform>是否向 %1 中的节点发送 %n 个 UDP 数据包？</numerusform>
            </translation>
        </message>
        <message numerus="yes">
            <source>This session uses TCP only, but the measurement needs UDP. Swimscope will ping %n node(s) and request indirect probes between all pairs, without joining the cluster. This confirmation is shown once per session.</source>
            <translation>
                <numerusform>本会话仅使用 TCP，但测量需要 UDP。Swimscope 将 ping %n 个节点，并请求所有节点两两进行间接探测，不会加入集群。每个会话只确认一次。</numerusform>
            </translation>
        </message>
        <message>
            <source>Measure</source>
            <translation>测量</translation>
        </message>
        <message>
            <source>Swimscope stops monitoring and recording the cluster.</source>
            <translation>Swimscope 将停止监控和录制该集群。</translation>
        </message>
        <message>
            <source>Send message</source>
            <translation>发送消息</translation>
        </message>
        <message>
            <source>The message cannot be recalled.</source>
            <translation>消息发送后无法撤回。</translation>
        </message>
        <message>
            <source>Run command</source>
            <translation>运行命令</translation>
        </message>
        <message>
            <source>Run this command to connect?</source>
            <translation>要运行此命令进行连接吗？</translation>
        </message>
        <message>
            <source>The command comes from a profile file. It runs on this host with your permissions and receives the profile&apos;s keys. Run it only if you understand all of it.</source>
            <translation>此命令来自连接配置文件。它将以你的权限在本机运行，并会收到该连接配置的密钥。请在完全理解此命令后再运行。</translation>
        </message>
        <message>
            <source>Other nodes will treat the local node as a server. They may count it as a voter and route client requests to it.</source>
            <translation>其他节点会将本地节点视为服务器，可能将其计为投票者，并将客户端请求路由到本地节点。</translation>
        </message>
        <message>
            <source>Disconnect from the cluster?</source>
            <translation>断开与集群的连接？</translation>
        </message>
        <message>
            <source>Connect</source>
            <translation>连接</translation>
        </message>
        <message>
            <source>This window is connected to %1.</source>
            <translation>此窗口已连接到 %1。</translation>
        </message>
        <message>
            <source>With a new window, Swimscope continues to monitor and record that cluster.</source>
            <translation>如果打开新窗口，Swimscope 会继续监控并记录该集群。</translation>
        </message>
        <message>
            <source>Replace connection</source>
            <translation>替换连接</translation>
        </message>
        <message>
            <source>Open new window</source>
            <translation>打开新窗口</translation>
        </message>
        <message>
            <source>Imported profile</source>
            <translation>导入的连接配置</translation>
        </message>
        <message>
            <source>Connect to %1?</source>
            <translation>连接到 %1？</translation>
        </message>
        <message>
            <source>This Kubernetes target comes from a profile file. Swimscope enters one of its pods with your credentials. If the profile has keys, they are sent to that pod.</source>
            <translation>此 Kubernetes 目标来自连接配置文件。Swimscope 将使用你的凭据进入其中一个 Pod。如果该连接配置包含密钥，密钥会发送到该 Pod。</translation>
        </message>
        <message>
            <source>Command: %1</source>
            <translation>命令：%1</translation>
        </message>
        <message>
            <source>Test UDP</source>
            <translation>测试 UDP</translation>
        </message>
        <message>
            <source>Ping the nodes over UDP?</source>
            <translation>是否通过 UDP ping 各节点？</translation>
        </message>
        <message>
            <source>A node sends each broadcast only a few times, and an ack to Swimscope uses up one of those times. %1</source>
            <translation>节点只会把每条广播发送几次，而发给 Swimscope 的应答会用掉其中一次。%1</translation>
        </message>
        <message>
            <source>Test</source>
            <translation>测试</translation>
        </message>
        <message>
            <source>The listed nodes may no longer be %1. Send the message anyway?</source>
            <translation>列出的节点可能已不再是 %1。仍要发送消息吗？</translation>
        </message>
        <message>
            <source>A node now lists none of its former peers. Either all nodes were replaced, or its address has passed to another cluster. Check the nodes first, because the message cannot be recalled.</source>
            <translation>有一个节点不再列出任何原有的对等节点。可能是所有节点都已被替换，也可能是其地址已被另一个集群使用。消息无法撤回，请先检查这些节点。</translation>
        </message>
    </context>
    <context>
        <name>ConfirmDialog</name>
        <message>
            <source>Cancel</source>
            <translation>取消</translation>
        </message>
        <message>
            <source>Close</source>
            <translation>关闭</translation>
        </message>
        <message>
            <source>Command</source>
            <translation>命令</translation>
        </message>
        <message>
            <source>Type “%1” to confirm</source>
            <translation>输入“%1”以确认</translation>
        </message>
    </context>
    <context>
        <name>ConnectionDoctor</name>
        <message>
            <source>Enter at least one seed address to test</source>
            <translation>请至少输入一个要测试的种子地址</translation>
        </message>
    </context>
    <context>
        <name>ModeSelector</name>
        <message>
            <source>Mode</source>
            <translation>模式</translation>
        </message>
        <message>
            <source>Observe</source>
            <translation>观察</translation>
        </message>
        <message>
            <source>Join</source>
            <translation>加入</translation>
        </message>
        <message>
            <source>TCP only</source>
            <translation>仅 TCP</translation>
        </message>
        <message>
            <source>Joins as a node that can send broadcasts. Swimscope appears in member lists and delegate calls, and uses up retransmissions.</source>
            <translation>作为可发送广播的节点加入。Swimscope 会出现在成员表和 delegate 调用中，并消耗重传次数。</translation>
        </message>
        <message>
            <source>Poll over TCP and ping a node only if its poll fails. RTT is not measured.</source>
            <translation>通过 TCP 轮询，只在轮询失败时才 ping 该节点。不测量 RTT。</translation>
        </message>
        <message>
            <source>Polls and pings the nodes without joining. Swimscope does not appear in member lists.</source>
            <translation>不加入集群，只轮询并 ping 各节点。Swimscope 不会出现在成员表中。</translation>
        </message>
    </context>
    <context>
        <name>ProfileList</name>
        <message>
            <source>New connection</source>
            <translation>新建连接</translation>
        </message>
        <message>
            <source>%1, production</source>
            <translation>%1，生产环境</translation>
        </message>
        <message>
            <source>prod</source>
            <translation>生产</translation>
        </message>
        <message>
            <source>Profiles</source>
            <translation>连接配置</translation>
        </message>
        <message>
            <source>No saved profiles. Click Save to create one.</source>
            <translation>暂无连接配置。点击“保存”即可创建。</translation>
        </message>
        <message>
            <source>Select a profile first</source>
            <translation>请先选择连接配置</translation>
        </message>
        <message>
            <source>Duplicate profile (without keys)</source>
            <translation>复制连接配置（不含密钥）</translation>
        </message>
        <message>
            <source>Delete profile…</source>
            <translation>删除连接配置…</translation>
        </message>
        <message>
            <source>Import…</source>
            <translation>导入…</translation>
        </message>
        <message>
            <source>Export…</source>
            <translation>导出…</translation>
        </message>
        <message>
            <source>Import a profile from a file</source>
            <translation>从文件导入连接配置</translation>
        </message>
        <message>
            <source>Export the profile to a file (without keys)</source>
            <translation>将连接配置导出到文件（不含密钥）</translation>
        </message>
    </context>
    <context>
        <name>RecentClusters</name>
        <message>
            <source>just now</source>
            <translation>刚刚</translation>
        </message>
        <message>
            <source>Observe (TCP only)</source>
            <translation>观察（仅 TCP）</translation>
        </message>
        <message>
            <source>Observe</source>
            <translation>观察</translation>
        </message>
        <message>
            <source>Join</source>
            <translation>加入</translation>
        </message>
        <message>
            <source>Attach</source>
            <translation>附加</translation>
        </message>
        <message>
            <source>%1 ago</source>
            <translation>%1前</translation>
        </message>
        <message>
            <source>Start</source>
            <translation>启动</translation>
        </message>
    </context>
    <context>
        <name>Mapping</name>
        <message>
            <source>Cannot open %1: the recording is empty</source>
            <translation>无法打开 %1：录制数据为空</translation>
        </message>
        <message>
            <source>Cannot connect: the command has not been approved</source>
            <translation>无法连接：命令尚未获得批准</translation>
        </message>
    </context>
    <context>
        <name>TimeSlider</name>
        <message numerus="yes">
            <source>and %n more</source>
            <translation>
                <numerusform>以及另外 %n 项</numerusform>
            </translation>
        </message>
        <message>
            <source>Press Left or Right to step, with Shift to move by one second, Page Up or Page Down to move further, Home or End to go to the start or end, and Space to play or pause.</source>
            <translation>按左、右方向键单步移动，同时按 Shift 键移动一秒，按 Page Up 或 Page Down 键移动更远，按 Home 或 End 键跳到开头或结尾，按空格键播放或暂停。</translation>
        </message>
    </context>
    <context>
        <name>ImageExport</name>
        <message>
            <source>Invalid image file name: expected a .png or .svg extension</source>
            <translation>图片文件名无效：扩展名应为 .png 或 .svg</translation>
        </message>
    </context>
    <context>
        <name>AlertPolicy</name>
        <message numerus="yes">
            <source>and %n more</source>
            <translation>
                <numerusform>以及另外 %n 项</numerusform>
            </translation>
        </message>
    </context>
    <context>
        <name>ClusterHeadline</name>
        <message>
            <source>as of %1</source>
            <translation>截至 %1</translation>
        </message>
        <message>
            <source>%1: %2</source>
            <comment>status and cluster name</comment>
            <translation>%1：%2</translation>
        </message>
        <message>
            <source>began %1</source>
            <translation>开始于 %1</translation>
        </message>
    </context>
    <context>
        <name>DesktopAlerts</name>
        <message>
            <source>Show window</source>
            <translation>显示窗口</translation>
        </message>
    </context>
    <context>
        <name>DesktopNotifier</name>
        <message>
            <source>Show</source>
            <translation>显示</translation>
        </message>
    </context>
    <context>
        <name>FindingCard</name>
        <message>
            <source>Cannot check again because Swimscope is not polling the cluster</source>
            <translation>无法重新检查：Swimscope 当前未轮询集群</translation>
        </message>
        <message>
            <source>Evidence</source>
            <translation>证据</translation>
        </message>
        <message>
            <source>Recommended action</source>
            <translation>建议操作</translation>
        </message>
        <message>
            <source>Show node</source>
            <translation>显示节点</translation>
        </message>
        <message>
            <source>Check again</source>
            <translation>重新检查</translation>
        </message>
        <message>
            <source>Copy report</source>
            <translation>复制报告</translation>
        </message>
        <message>
            <source>Possible causes</source>
            <translation>可能的原因</translation>
        </message>
        <message>
            <source>Show nodes</source>
            <translation>显示节点</translation>
        </message>
        <message>
            <source>ID %1</source>
            <translation>ID %1</translation>
        </message>
        <message>
            <source>Findings of this incident</source>
            <translation>此故障的诊断</translation>
        </message>
        <message>
            <source>Alerts have the ID of the incident, which is that of its first finding</source>
            <translation>告警使用故障的 ID，即其第一项诊断的 ID</translation>
        </message>
        <message>
            <source>ID %1 · Incident %2</source>
            <translation>ID %1 · 故障 %2</translation>
        </message>
        <message>
            <source>Finding %1 of %2</source>
            <translation>诊断 %1 / %2</translation>
        </message>
        <message>
            <source>Evidence at the time</source>
            <translation>当时的证据</translation>
        </message>
        <message>
            <source>Finding details</source>
            <translation>诊断详情</translation>
        </message>
        <message>
            <source>Time</source>
            <translation>时间</translation>
        </message>
        <message>
            <source>Show the cluster at the time of detection</source>
            <translation>显示发现问题时的集群</translation>
        </message>
        <message>
            <source>More actions</source>
            <translation>更多操作</translation>
        </message>
        <message>
            <source>Began</source>
            <translation>开始</translation>
        </message>
        <message>
            <source>Detected</source>
            <translation>发现</translation>
        </message>
        <message>
            <source>Ended</source>
            <translation>结束</translation>
        </message>
        <message>
            <source>Duration</source>
            <translation>持续时间</translation>
        </message>
        <message>
            <source>Show the cluster at %1</source>
            <translation>显示 %1 时的集群</translation>
        </message>
    </context>
    <context>
        <name>HeadlineBar</name>
        <message>
            <source>%1: %2</source>
            <comment>severity, headline</comment>
            <translation>%1：%2</translation>
        </message>
        <message>
            <source>No cluster data yet</source>
            <translation>暂无集群数据</translation>
        </message>
        <message>
            <source>Show the details in the inspector</source>
            <translation>在检查器中显示详情</translation>
        </message>
        <message>
            <source>Show</source>
            <translation>显示</translation>
        </message>
    </context>
    <context>
        <name>StateCounts</name>
        <message>
            <source>no response since %1</source>
            <translation>自 %1 起无响应</translation>
        </message>
        <message>
            <source>left (%1 after failure)</source>
            <translation>已离开（其中 %1 个先发生故障）</translation>
        </message>
        <message>
            <source>marked dead</source>
            <translation>被标记为失效</translation>
        </message>
    </context>
    <context>
        <name>ClusterMenus</name>
        <message>
            <source>%1 (production)</source>
            <translation>%1（生产环境）</translation>
        </message>
        <message>
            <source>&amp;New connection…</source>
            <translation>新建连接(&amp;N)…</translation>
        </message>
        <message>
            <source>&amp;Manage profiles…</source>
            <translation>管理连接配置(&amp;M)…</translation>
        </message>
        <message>
            <source>No saved profiles</source>
            <translation>没有已保存的连接配置</translation>
        </message>
        <message>
            <source>&amp;Edit this connection…</source>
            <translation>编辑此连接(&amp;E)…</translation>
        </message>
        <message>
            <source>No recent connections</source>
            <translation>没有最近的连接</translation>
        </message>
    </context>
    <context>
        <name>HelpWindow</name>
        <message>
            <source>en</source>
            <comment>base name of the help file for this language</comment>
            <translation>zh_CN</translation>
        </message>
        <message>
            <source>No matching help topics.</source>
            <translation>没有匹配的帮助主题。</translation>
        </message>
        <message>
            <source>Help - Swimscope</source>
            <translation>帮助 - Swimscope</translation>
        </message>
        <message>
            <source>Help</source>
            <translation>帮助</translation>
        </message>
        <message>
            <source>Search</source>
            <translation>搜索</translation>
        </message>
        <message>
            <source>Search help</source>
            <translation>搜索帮助</translation>
        </message>
        <message>
            <source>Contents</source>
            <translation>目录</translation>
        </message>
    </context>
    <context>
        <name>RowExport</name>
        <message>
            <source>Export table</source>
            <translation>导出表格</translation>
        </message>
        <message>
            <source>CSV files (*.csv)</source>
            <translation>CSV 文件 (*.csv)</translation>
        </message>
        <message>
            <source>JSON files (*.json)</source>
            <translation>JSON 文件 (*.json)</translation>
        </message>
        <message>
            <source>All files (*)</source>
            <translation>所有文件 (*)</translation>
        </message>
        <message>
            <source>Exporting to %1…</source>
            <translation>正在导出到 %1…</translation>
        </message>
        <message>
            <source>Table exported to %1</source>
            <translation>表格已导出到 %1</translation>
        </message>
        <message>
            <source>Export failed</source>
            <translation>导出失败</translation>
        </message>
    </context>
    <context>
        <name>RowMenu</name>
        <message>
            <source>Row actions</source>
            <translation>行操作</translation>
        </message>
        <message>
            <source>Undo acknowledgment</source>
            <translation>取消已知标记</translation>
        </message>
        <message>
            <source>Acknowledge</source>
            <translation>标为已知</translation>
        </message>
        <message>
            <source>&amp;Filter by this value</source>
            <translation>按此值过滤(&amp;F)</translation>
        </message>
        <message>
            <source>&amp;Filter by %1</source>
            <translation>按“%1”过滤(&amp;F)</translation>
        </message>
        <message>
            <source>This value cannot be used as a filter</source>
            <translation>此值无法用作过滤条件</translation>
        </message>
        <message>
            <source>&amp;Copy rows</source>
            <translation>复制行(&amp;C)</translation>
        </message>
        <message>
            <source>Copy rows as &amp;JSON</source>
            <translation>将行复制为 JSON(&amp;J)</translation>
        </message>
        <message>
            <source>Forget</source>
            <translation>忘记</translation>
        </message>
        <message>
            <source>Removes a node that is known only from the history. Its past stays recorded.</source>
            <translation>移除仅见于历史记录的节点。其过去的记录会保留。</translation>
        </message>
        <message>
            <source>The problem stays visible, but triggers no notification unless it worsens.</source>
            <translation>该问题仍会显示，但除非情况恶化，否则不再触发通知。</translation>
        </message>
    </context>
    <context>
        <name>ClusterTitle</name>
        <message>
            <source>Cluster</source>
            <translation>集群</translation>
        </message>
        <message>
            <source>%1 (production)</source>
            <translation>%1（生产环境）</translation>
        </message>
        <message>
            <source>%1 - Swimscope</source>
            <translation>%1 - Swimscope</translation>
        </message>
        <message>
            <source>Cluster: %1</source>
            <translation>集群：%1</translation>
        </message>
        <message>
            <source>Recording</source>
            <translation>录制文件</translation>
        </message>
        <message>
            <source>Replay: %1 - Swimscope</source>
            <translation>回放：%1 - Swimscope</translation>
        </message>
        <message>
            <source>Switch or edit the connection</source>
            <translation>切换或编辑连接</translation>
        </message>
        <message>
            <source>Demo cluster</source>
            <translation>演示集群</translation>
        </message>
        <message>
            <source>Standard input</source>
            <translation>标准输入</translation>
        </message>
        <message>
            <source>%1 in %2</source>
            <comment>node, cluster</comment>
            <translation>%2 中的 %1</translation>
        </message>
    </context>
    <context>
        <name>GracefulShutdown</name>
        <message>
            <source>Leaving the cluster…</source>
            <translation>正在离开集群…</translation>
        </message>
        <message>
            <source>Leaving the cluster… (%1 s)</source>
            <translation>正在离开集群…（%1 秒）</translation>
        </message>
    </context>
    <context>
        <name>SendController</name>
        <message>
            <source>Connect to a cluster to send messages.</source>
            <translation>连接集群后才能发送消息。</translation>
        </message>
        <message>
            <source>Sending is off while viewing the past.</source>
            <translation>查看过去的状态时无法发送。</translation>
        </message>
        <message>
            <source>Sending is locked. Click “Allow sending” in the status bar.</source>
            <translation>发送已锁定。请点击状态栏中的“允许发送”。</translation>
        </message>
        <message>
            <source>Sending allowed</source>
            <translation>已允许发送</translation>
        </message>
        <message>
            <source>Allow sending</source>
            <translation>允许发送</translation>
        </message>
        <message>
            <source>Message sending is unlocked. Click to lock it.</source>
            <translation>消息发送已解锁。点击可锁定。</translation>
        </message>
        <message>
            <source>Message sending is locked. Click to unlock it for this session.</source>
            <translation>消息发送已锁定。点击可在本次会话中解锁。</translation>
        </message>
        <message>
            <source>Join the cluster to send a broadcast.</source>
            <translation>加入集群后才能发送广播。</translation>
        </message>
        <message>
            <source>Sending needs a connected peer.</source>
            <translation>发送消息需要已连接的对端。</translation>
        </message>
    </context>
    <context>
        <name>WindowWidgets</name>
        <message>
            <source>Toolbar</source>
            <translation>工具栏</translation>
        </message>
        <message>
            <source>Connection status</source>
            <translation>连接状态</translation>
        </message>
    </context>
    <context>
        <name>NodeColumns</name>
        <message>
            <source>No RTT samples yet</source>
            <translation>尚无往返时延样本</translation>
        </message>
        <message>
            <source>%1/%2</source>
            <comment>agreeing nodes / responding nodes</comment>
            <translation>%1/%2</translation>
        </message>
        <message>
            <source>No responding node reports a state for this node</source>
            <translation>没有任何有响应的节点报告此节点的状态</translation>
        </message>
        <message>
            <source>Reported as %3 by %1 of %2 nodes</source>
            <translation>%2 个节点中有 %1 个报告其状态为“%3”</translation>
        </message>
        <message numerus="yes">
            <source>and %n more</source>
            <translation>
                <numerusform>以及另外 %n 项</numerusform>
            </translation>
        </message>
        <message>
            <source>Not suspected by any node</source>
            <translation>未被任何节点怀疑</translation>
        </message>
        <message>
            <source>Last seen: %1</source>
            <translation>最后活动时间：%1</translation>
        </message>
        <message>
            <source>No direct response from this node yet</source>
            <translation>尚未收到此节点的直接响应</translation>
        </message>
        <message>
            <source>The node was already in this state when Swimscope first observed it (%1)</source>
            <translation>首次观察到时（%1）已处于此状态</translation>
        </message>
        <message>
            <source>Since %1</source>
            <translation>开始时间：%1</translation>
        </message>
        <message>
            <source>State</source>
            <translation>状态</translation>
        </message>
        <message>
            <source>Name</source>
            <translation>名称</translation>
        </message>
        <message>
            <source>Address</source>
            <translation>地址</translation>
        </message>
        <message>
            <source>Type</source>
            <translation>类型</translation>
        </message>
        <message>
            <source>Server or client, based on the node&apos;s tags</source>
            <translation>服务器或客户端，依据节点的标签</translation>
        </message>
        <message>
            <source>Build</source>
            <translation>版本</translation>
        </message>
        <message>
            <source>Product version</source>
            <translation>产品版本</translation>
        </message>
        <message>
            <source>DC</source>
            <comment>short for datacenter</comment>
            <translation>数据中心</translation>
        </message>
        <message>
            <source>Datacenter</source>
            <translation>数据中心</translation>
        </message>
        <message>
            <source>Segment</source>
            <translation>网段</translation>
        </message>
        <message>
            <source>RTT</source>
            <translation>往返时延</translation>
        </message>
        <message>
            <source>Loss %</source>
            <translation>丢包 %</translation>
        </message>
        <message>
            <source>Agreement</source>
            <translation>一致度</translation>
        </message>
        <message>
            <source>How many of the responding nodes report the state shown in the State column</source>
            <translation>在有响应的节点中，报告“状态”列所示状态的节点数</translation>
        </message>
        <message>
            <source>Suspected by</source>
            <translation>怀疑方</translation>
        </message>
        <message>
            <source>Nodes that suspect this node or have declared it dead (firsthand reports are listed first)</source>
            <translation>怀疑此节点或将其判定失效的节点，直接报告的排在前面</translation>
        </message>
        <message>
            <source>Time in state</source>
            <translation>状态时长</translation>
        </message>
        <message>
            <source>Time since the last state change</source>
            <translation>距上次状态变化的时间</translation>
        </message>
        <message>
            <source>Last seen</source>
            <comment>time since the node last responded; narrow column header</comment>
            <translation>最后活动</translation>
        </message>
        <message>
            <source>Time since the node last responded to a ping, poll or reverse probe</source>
            <translation>距节点上次响应 ping、轮询或反向探测的时间</translation>
        </message>
        <message>
            <source>Flaps</source>
            <translation>抖动</translation>
        </message>
        <message>
            <source>Number of times the node has recovered from the suspect or dead state in this session</source>
            <translation>本次会话中从可疑或失效恢复的次数</translation>
        </message>
        <message>
            <source>Inc.</source>
            <comment>short for incarnation</comment>
            <translation>Inc.</translation>
        </message>
        <message>
            <source>Incarnation number, incremented when the node refutes a suspicion or updates its metadata</source>
            <translation>incarnation 编号，节点反驳怀疑或更新元数据时递增</translation>
        </message>
        <message>
            <source>Tags, or raw metadata if the node has no tags</source>
            <translation>标签；节点没有标签时显示原始元数据</translation>
        </message>
        <message>
            <source>Tag or metadata field “%1”</source>
            <translation>标签或元数据字段“%1”</translation>
        </message>
        <message>
            <source>Round-trip time of Swimscope&apos;s pings</source>
            <translation>Swimscope 发出的 ping 的往返时延（RTT）</translation>
        </message>
        <message>
            <source>Percentage of Swimscope&apos;s recent pings that were not acknowledged</source>
            <translation>Swimscope 最近发出的 ping 中未收到应答的百分比</translation>
        </message>
        <message>
            <source>Min %1, median %2, peak %3
Samples: %4 (latest %5 ago)</source>
            <translation>最小 %1，中位数 %2，峰值 %3
样本数：%4（最近一次在 %5前）</translation>
        </message>
        <message>
            <source>Pod</source>
            <translation>Pod</translation>
        </message>
        <message>
            <source>history</source>
            <comment>source of a node&apos;s state</comment>
            <translation>历史记录</translation>
        </message>
        <message>
            <source>Raft role according to the HTTP API. Peers include non-voters.</source>
            <translation>HTTP API 报告的 Raft 角色。对等节点包括无投票权的节点。</translation>
        </message>
        <message>
            <source>%1 (old)</source>
            <comment>round-trip time</comment>
            <translation>%1（旧值）</translation>
        </message>
        <message>
            <source>Trend</source>
            <translation>趋势</translation>
        </message>
        <message>
            <source>Recent round-trip times</source>
            <translation>最近的往返时延</translation>
        </message>
        <message>
            <source>Metadata</source>
            <translation>元数据</translation>
        </message>
        <message>
            <source>Local node</source>
            <translation>本地节点</translation>
        </message>
        <message>
            <source>unlisted</source>
            <comment>no member list has the node</comment>
            <translation>未列出</translation>
        </message>
    </context>
    <context>
        <name>ConnectionCheck</name>
        <message>
            <source>Testing connection…</source>
            <translation>正在测试连接…</translation>
        </message>
        <message>
            <source>Testing connection (%1 of %2 seeds)…</source>
            <translation>正在测试连接（%1/%2 个种子节点）…</translation>
        </message>
        <message>
            <source>%1 of %2 seeds responded</source>
            <translation>%1/%2 个种子节点有响应</translation>
        </message>
        <message>
            <source>Edit keys</source>
            <translation>编辑密钥</translation>
        </message>
        <message>
            <source>Edit label</source>
            <translation>编辑标签（label）</translation>
        </message>
        <message>
            <source>Edit address</source>
            <translation>编辑地址</translation>
        </message>
        <message>
            <source>A test is in progress</source>
            <translation>正在测试</translation>
        </message>
        <message>
            <source>Enter a seed address to test</source>
            <translation>请输入要测试的种子节点地址</translation>
        </message>
        <message>
            <source>Test each seed without joining the cluster</source>
            <translation>测试每个种子节点，不加入集群</translation>
        </message>
        <message>
            <source>Test connection</source>
            <translation>测试连接</translation>
        </message>
        <message>
            <source>Cancel</source>
            <translation>取消</translation>
        </message>
        <message>
            <source>Cancel test</source>
            <translation>取消测试</translation>
        </message>
        <message>
            <source>A connection to a service cannot be tested</source>
            <translation>无法测试与服务的连接</translation>
        </message>
        <message>
            <source>%1 of %2 sampled pods responded</source>
            <translation>抽查的 %2 个 Pod 中有 %1 个响应</translation>
        </message>
    </context>
    <context>
        <name>ConnectionForm</name>
        <message>
            <source>1 key (will be tried as both hex and base64)</source>
            <translation>1 个密钥（将分别按十六进制和 Base64 尝试）</translation>
        </message>
        <message numerus="yes">
            <source>%n key(s), %1 bytes</source>
            <translation>
                <numerusform>%n 个密钥，%1 字节</numerusform>
            </translation>
        </message>
        <message>
            <source>%1 (the first is the primary key)</source>
            <translation>%1（第一个为主密钥）</translation>
        </message>
        <message>
            <source>Show or hide encryption keys</source>
            <translation>显示或隐藏加密密钥</translation>
        </message>
        <message>
            <source>Leave empty to start a new cluster that other nodes can join</source>
            <translation>留空则启动新集群，供其他节点加入</translation>
        </message>
        <message>
            <source>Enter the address of any node in the cluster</source>
            <translation>请输入集群中任一节点的地址</translation>
        </message>
        <message>
            <source>Base64-encoded. Leave empty if the cluster is not encrypted.</source>
            <translation>Base64 编码。如果集群未加密，请留空。</translation>
        </message>
        <message>
            <source>Required</source>
            <translation>必填</translation>
        </message>
        <message>
            <source>None</source>
            <translation>无</translation>
        </message>
        <message>
            <source>The tag swimscope=%1 is added automatically.</source>
            <translation>将自动添加标签 swimscope=%1。</translation>
        </message>
        <message>
            <source>Available only in Join mode</source>
            <translation>仅在加入模式下可用</translation>
        </message>
        <message>
            <source>Auto-detect</source>
            <translation>自动检测</translation>
        </message>
        <message>
            <source>host:port (comma-separated)</source>
            <translation>主机:端口（以逗号分隔）</translation>
        </message>
        <message>
            <source>Node name</source>
            <translation>节点名称</translation>
        </message>
        <message>
            <source>Label</source>
            <translation>标签（label）</translation>
        </message>
        <message>
            <source>Bind</source>
            <translation>监听地址</translation>
        </message>
        <message>
            <source>Advertise</source>
            <translation>通告地址</translation>
        </message>
        <message>
            <source>Derived from the bind address</source>
            <translation>根据监听地址确定</translation>
        </message>
        <message>
            <source>Tags</source>
            <translation>标签（tags）</translation>
        </message>
        <message>
            <source>key=value (space-separated)</source>
            <translation>键=值（以空格分隔）</translation>
        </message>
        <message>
            <source>Metadata</source>
            <translation>元数据</translation>
        </message>
        <message>
            <source>Raw metadata (replaces tags)</source>
            <translation>原始元数据（取代标签）</translation>
        </message>
        <message>
            <source>Mode</source>
            <translation>模式</translation>
        </message>
        <message>
            <source>Application</source>
            <translation>应用</translation>
        </message>
        <message>
            <source>Timing</source>
            <translation>时间参数</translation>
        </message>
        <message>
            <source>WAN (longer intervals and timeouts)</source>
            <translation>WAN（间隔和超时较长）</translation>
        </message>
        <message>
            <source>Local (short timeouts, single host)</source>
            <translation>Local（超时较短，适用于单机）</translation>
        </message>
        <message>
            <source>Profile name</source>
            <translation>连接配置名称</translation>
        </message>
        <message>
            <source>Profile name (optional)</source>
            <translation>连接配置名称（可选）</translation>
        </message>
        <message>
            <source>Profile color</source>
            <translation>连接配置颜色</translation>
        </message>
        <message>
            <source>Amber</source>
            <translation>琥珀色</translation>
        </message>
        <message>
            <source>Green</source>
            <translation>绿色</translation>
        </message>
        <message>
            <source>Blue</source>
            <translation>蓝色</translation>
        </message>
        <message>
            <source>Teal</source>
            <translation>青色</translation>
        </message>
        <message>
            <source>Violet</source>
            <translation>紫色</translation>
        </message>
        <message>
            <source>Crimson</source>
            <translation>绯红色</translation>
        </message>
        <message>
            <source>Production</source>
            <translation>生产环境</translation>
        </message>
        <message>
            <source>Require additional confirmation before sending messages to this cluster</source>
            <translation>向此集群发送前需要额外确认</translation>
        </message>
        <message>
            <source>Gray</source>
            <translation>灰色</translation>
        </message>
        <message>
            <source>This command is from a file. Swimscope asks before running it.</source>
            <translation>此命令来自文件。Swimscope 会在运行前询问。</translation>
        </message>
        <message>
            <source>Addresses and paths refer to the remote host.</source>
            <translation>地址和路径均以远程主机为准。</translation>
        </message>
        <message>
            <source>Base64-encoded. Leave empty to use only the remote key file.</source>
            <translation>Base64 编码。留空则只使用远程密钥文件。</translation>
        </message>
        <message>
            <source>Derived from the name of the remote host</source>
            <translation>根据远程主机的名称生成</translation>
        </message>
        <message>
            <source>Connect through</source>
            <translation>连接经由</translation>
        </message>
        <message>
            <source>e.g. ssh bastion</source>
            <translation>例如 ssh bastion</translation>
        </message>
        <message>
            <source>Remote key file</source>
            <translation>远程密钥文件</translation>
        </message>
        <message>
            <source>Path on the remote host (optional)</source>
            <translation>远程主机上的路径（可选）</translation>
        </message>
        <message>
            <source>Cluster</source>
            <translation>集群</translation>
        </message>
        <message>
            <source>Name in the service (optional if there is only one)</source>
            <translation>服务中的名称（只有一个集群时可不填）</translation>
        </message>
        <message>
            <source>Socket</source>
            <translation>套接字</translation>
        </message>
        <message>
            <source>Expected nodes</source>
            <translation>预期节点数</translation>
        </message>
        <message>
            <source>Warn if fewer are alive (optional)</source>
            <translation>存活节点少于此数时警告（可选）</translation>
        </message>
        <message>
            <source>Automatic (as measured, otherwise LAN)</source>
            <translation>自动（按测量结果，否则为 LAN）</translation>
        </message>
        <message>
            <source>LAN</source>
            <translation>LAN</translation>
        </message>
        <message>
            <source>The pods of the Kubernetes target are the seeds.</source>
            <translation>Kubernetes 目标的 Pod 即为种子节点。</translation>
        </message>
        <message>
            <source>[NAMESPACE/]KIND/NAME[:PORT] of a Service, StatefulSet or pod</source>
            <translation>Service、StatefulSet 或 Pod 的 [命名空间/]类型/名称[:端口]</translation>
        </message>
        <message>
            <source>Kubernetes</source>
            <translation>Kubernetes</translation>
        </message>
        <message>
            <source>Context</source>
            <translation>上下文</translation>
        </message>
        <message>
            <source>Current context of kubectl</source>
            <translation>kubectl 的当前上下文</translation>
        </message>
        <message>
            <source>Debug image</source>
            <translation>调试镜像</translation>
        </message>
        <message>
            <source>Rate limit</source>
            <translation>速率限制</translation>
        </message>
        <message>
            <source>Bytes per second for polls and probes (default: 256k)</source>
            <translation>轮询和探测的每秒字节数（默认：256k）</translation>
        </message>
        <message>
            <source>Used only if no pod has a shell, a writable folder and 64 MB of free memory.</source>
            <translation>仅当没有 Pod 同时具备 shell、可写文件夹和 64 MB 可用内存时使用。</translation>
        </message>
        <message>
            <source>The service has its own seeds.</source>
            <translation>服务使用自己的种子。</translation>
        </message>
        <message>
            <source>Profile</source>
            <translation>连接配置</translation>
        </message>
        <message>
            <source>Raft API</source>
            <translation>Raft API</translation>
        </message>
        <message>
            <source>URL of Consul or Nomad, or off (default: auto)</source>
            <translation>Consul 或 Nomad 的 URL，或 off（默认：auto）</translation>
        </message>
        <message>
            <source>Any address and port</source>
            <translation>任意地址和端口</translation>
        </message>
        <message>
            <source>Not used when attaching to a service</source>
            <translation>附加到服务时不使用</translation>
        </message>
        <message>
            <source>Not used with a Kubernetes target</source>
            <translation>使用 Kubernetes 目标时不适用</translation>
        </message>
        <message>
            <source>Not used when connecting through a command</source>
            <translation>通过命令连接时不使用</translation>
        </message>
        <message>
            <source>More</source>
            <translation>更多</translation>
        </message>
        <message>
            <source>Kubernetes, ssh, a Swimscope service and further settings</source>
            <translation>Kubernetes、ssh、Swimscope 服务及其他设置</translation>
        </message>
        <message>
            <source>Address</source>
            <translation>地址</translation>
        </message>
        <message>
            <source>Key</source>
            <translation>密钥</translation>
        </message>
        <message>
            <source>Instead of an address, e.g. loki/svc/loki-memberlist</source>
            <translation>代替地址，例如 loki/svc/loki-memberlist</translation>
        </message>
        <message>
            <source>Show a cluster that a Swimscope service monitors</source>
            <translation>显示 Swimscope 服务所监控的集群</translation>
        </message>
        <message>
            <source>Attach</source>
            <translation>附加</translation>
        </message>
        <message>
            <source>History</source>
            <translation>历史记录</translation>
        </message>
        <message>
            <source>Length to download (default: 24h)</source>
            <translation>要下载的时长（默认：24h）</translation>
        </message>
        <message>
            <source>The cluster is encrypted, but its key is not stored on this host. Enter the key.</source>
            <translation>集群已加密，但本机未存储其密钥。请输入密钥。</translation>
        </message>
        <message>
            <source>Read configuration</source>
            <translation>读取配置</translation>
        </message>
        <message>
            <source>Open file…</source>
            <translation>打开文件…</translation>
        </message>
        <message>
            <source>All files (*)</source>
            <translation>所有文件 (*)</translation>
        </message>
        <message>
            <source>Open folder…</source>
            <translation>打开文件夹…</translation>
        </message>
        <message>
            <source>Automatic, port 7946</source>
            <translation>自动，端口 7946</translation>
        </message>
        <message>
            <source>Read the configuration of a Consul, Nomad, Serf, Loki, Mimir or Tempo agent</source>
            <translation>读取 Consul、Nomad、Serf、Loki、Mimir 或 Tempo agent 的配置</translation>
        </message>
        <message>
            <source>Agent configurations (*.hcl *.json *.yaml *.yml)</source>
            <translation>Agent 配置 (*.hcl *.json *.yaml *.yml)</translation>
        </message>
    </context>
    <context>
        <name>NodeProperties</name>
        <message>
            <source>unknown</source>
            <translation>未知</translation>
        </message>
        <message>
            <source>none</source>
            <translation>无</translation>
        </message>
        <message>
            <source>%1, %2</source>
            <comment>part name, size</comment>
            <translation>%1，%2</translation>
        </message>
        <message>
            <source>Metadata</source>
            <translation>元数据</translation>
        </message>
        <message>
            <source>Tags</source>
            <translation>标签</translation>
        </message>
        <message>
            <source>Metadata (%1)</source>
            <translation>元数据（%1）</translation>
        </message>
        <message>
            <source>Suspected by</source>
            <translation>怀疑方</translation>
        </message>
        <message>
            <source>Serf network coordinate</source>
            <translation>Serf 网络坐标</translation>
        </message>
        <message>
            <source>Application state</source>
            <translation>应用状态</translation>
        </message>
        <message>
            <source>Pod</source>
            <translation>Pod</translation>
        </message>
        <message>
            <source>Node</source>
            <translation>节点</translation>
        </message>
        <message>
            <source>Address</source>
            <translation>地址</translation>
        </message>
        <message>
            <source>Incarnation</source>
            <translation>Incarnation</translation>
        </message>
        <message>
            <source>%1 (supports %2–%3)</source>
            <translation>%1（支持 %2–%3）</translation>
        </message>
        <message>
            <source>Protocol</source>
            <translation>协议</translation>
        </message>
        <message>
            <source>Delegate</source>
            <translation>Delegate</translation>
        </message>
        <message>
            <source>Ack payload</source>
            <translation>应答载荷</translation>
        </message>
        <message>
            <source>Undecoded state</source>
            <translation>未解码的状态</translation>
        </message>
        <message>
            <source>was %1</source>
            <translation>原为 %1</translation>
        </message>
        <message>
            <source>most nodes: %1</source>
            <translation>多数节点：%1</translation>
        </message>
        <message>
            <source>Name</source>
            <translation>名称</translation>
        </message>
        <message>
            <source>Decode the metadata as…</source>
            <translation>将元数据解码为…</translation>
        </message>
        <message>
            <source>Decode the ack payload as…</source>
            <translation>将应答载荷解码为…</translation>
        </message>
    </context>
    <context>
        <name>NodeStatusText</name>
        <message numerus="yes">
            <source>%1 and %n more</source>
            <translation>
                <numerusform>%1 及另外 %n 个节点</numerusform>
            </translation>
        </message>
        <message>
            <source>Suspect for %1.</source>
            <translation>可疑，持续时间：%1。</translation>
        </message>
        <message>
            <source>Will be declared dead in at most %1 unless it refutes the suspicion.</source>
            <translation>如果不反驳怀疑，最迟将在 %1后被判定失效。</translation>
        </message>
        <message>
            <source>Reported by %1.</source>
            <translation>报告方：%1。</translation>
        </message>
        <message>
            <source>Suspected by %1.</source>
            <translation>怀疑方：%1。</translation>
        </message>
        <message>
            <source>Disputed for %1.</source>
            <translation>有争议，持续时间：%1。</translation>
        </message>
        <message>
            <source>The node responds to Swimscope, but %1 of %2 nodes do not report it as alive.</source>
            <translation>该节点能响应 Swimscope，但 %1/%2 个节点未将其报告为存活。</translation>
        </message>
        <message>
            <source>Reported as %3 by %1 of %2 nodes.</source>
            <translation>%1/%2 个节点报告的状态为“%3”。</translation>
        </message>
        <message>
            <source>Dead since %1.</source>
            <translation>失效时间：%1。</translation>
        </message>
        <message>
            <source>Declared dead by %1.</source>
            <translation>判定失效的节点：%1。</translation>
        </message>
        <message>
            <source>Left %1 ago.</source>
            <translation>%1前离开。</translation>
        </message>
        <message>
            <source>The node left gracefully.</source>
            <translation>该节点已正常离开。</translation>
        </message>
        <message>
            <source>State unknown.</source>
            <translation>状态未知。</translation>
        </message>
        <message>
            <source>No responding node reports a state for this node.</source>
            <translation>有响应的节点均未报告该节点的状态。</translation>
        </message>
        <message>
            <source>State not verified.</source>
            <translation>状态未验证。</translation>
        </message>
        <message>
            <source>Other nodes report this node as alive, but Swimscope either did not poll it or received no response.</source>
            <translation>其他节点报告该节点存活，但该节点未被轮询或没有响应。</translation>
        </message>
        <message>
            <source>Acknowledged.</source>
            <translation>已标为已知。</translation>
        </message>
        <message>
            <source>Reaped from all member lists as of %1.</source>
            <translation>已从所有成员表中清除（时间：%1）。</translation>
        </message>
        <message>
            <source>Appears to have been replaced by %1.</source>
            <translation>似乎已被 %1 替换。</translation>
        </message>
        <message>
            <source>Reaped by memberlist. Serf still lists the node as %1.</source>
            <translation>已被 memberlist 清除。Serf 仍将其列为 %1。</translation>
        </message>
        <message>
            <source>Known only from the history. No responding node lists it.</source>
            <translation>仅见于历史记录。有响应的节点均未列出该节点。</translation>
        </message>
        <message>
            <source>No packet in the capture reports a state for this node.</source>
            <translation>抓包中没有数据包报告此节点的状态。</translation>
        </message>
        <message>
            <source>The newest state in the capture is &lt;b&gt;%1&lt;/b&gt;, first seen at %2.</source>
            <translation>抓包中的最新状态为&lt;b&gt;%1&lt;/b&gt;，首次出现于 %2。</translation>
        </message>
        <message>
            <source>The node failed and was then marked as left, usually by force-leave or autopilot.</source>
            <translation>该节点发生故障，随后被标记为已离开，通常由 force-leave 或 autopilot 执行。</translation>
        </message>
        <message>
            <source>Unreachable from here.</source>
            <translation>从本机不可达。</translation>
        </message>
        <message>
            <source>Marked dead since %1, by %2 of %3 nodes. The node may still be running, for example behind a partition.</source>
            <translation>自 %1 起被 %3 个节点中的 %2 个标记为失效。该节点可能仍在运行，例如位于网络分区的另一侧。</translation>
        </message>
        <message>
            <source>Marked dead since %1, and no longer listed. The node may still be running, for example behind a partition.</source>
            <translation>自 %1 起被标记为失效，且已不在成员列表中。该节点可能仍在运行，例如位于网络分区的另一侧。</translation>
        </message>
        <message>
            <source>Hung.</source>
            <translation>节点挂起。</translation>
        </message>
        <message>
            <source>Marked dead since %1. The node accepts TCP connections, but does not respond.</source>
            <translation>自 %1 起被标记为失效。该节点接受 TCP 连接，但不响应。</translation>
        </message>
    </context>
    <context>
        <name>RoundTripSection</name>
        <message>
            <source>Round-trip time</source>
            <translation>往返时延</translation>
        </message>
        <message>
            <source>No samples</source>
            <translation>无样本</translation>
        </message>
        <message>
            <source>RTT</source>
            <translation>往返时延</translation>
        </message>
        <message>
            <source>Round-trip time chart</source>
            <translation>往返时延图</translation>
        </message>
        <message>
            <source>%1 ms</source>
            <translation>%1 毫秒</translation>
        </message>
        <message>
            <source>No response</source>
            <translation>无响应</translation>
        </message>
        <message>
            <source>median %1, peak %2</source>
            <translation>中位数 %1，峰值 %2</translation>
        </message>
        <message>
            <source>%1, recent loss %2%</source>
            <translation>%1，近期丢包率 %2%</translation>
        </message>
        <message>
            <source>Round-trip time over TCP</source>
            <translation>TCP 往返时延</translation>
        </message>
    </context>
    <context>
        <name>ConnectionController</name>
        <message>
            <source>Enter the encryption key for this connection</source>
            <translation>请输入此连接的加密密钥</translation>
        </message>
        <message>
            <source>Cannot diagnose the connection</source>
            <translation>无法诊断连接</translation>
        </message>
        <message>
            <source>Demo cluster</source>
            <translation>演示集群</translation>
        </message>
        <message>
            <source>Cannot reconnect: the login prompt was not answered</source>
            <translation>无法重新连接：未回答登录提示</translation>
        </message>
    </context>
    <context>
        <name>SessionNotices</name>
        <message>
            <source>Peers still list the local node&apos;s name with a different address (%1). The join cannot complete until that entry is reaped.</source>
            <translation>其他节点仍将本地节点的名称记录在另一个地址（%1）下。该条目被清除后才能完成加入。</translation>
        </message>
    </context>
    <context>
        <name>MessageDraft</name>
        <message>
            <source>%1 of %2 B (including name and header)</source>
            <translation>%1/%2 字节（含名称和消息头）</translation>
        </message>
        <message>
            <source>%1 of %2 B (packet limit)</source>
            <translation>%1 / %2 B（数据包上限）</translation>
        </message>
        <message>
            <source>Too many recipients: %1 (maximum %2).</source>
            <translation>接收方过多：%1 个（最多 %2 个）。</translation>
        </message>
        <message>
            <source>The message is too large for this many recipients. Select fewer nodes.</source>
            <translation>对于这么多接收方，消息过大。请减少所选节点。</translation>
        </message>
        <message>
            <source>%1 B, wrapped in an envelope</source>
            <translation>%1 B，用信封封装</translation>
        </message>
        <message>
            <source>%1 B</source>
            <translation>%1 B</translation>
        </message>
        <message>
            <source>The packet may be fragmented. Shorten it or use reliable delivery.</source>
            <translation>数据包可能被分片。请缩短消息，或改用可靠发送。</translation>
        </message>
    </context>
    <context>
        <name>NodeReportView</name>
        <message numerus="yes">
            <source>%n suspicion(s)</source>
            <translation>
                <numerusform>%n 次怀疑</numerusform>
            </translation>
        </message>
        <message>
            <source>State history</source>
            <translation>状态历史</translation>
        </message>
    </context>
    <context>
        <name>PayloadEditor</name>
        <message>
            <source>Type byte</source>
            <translation>类型字节</translation>
        </message>
        <message>
            <source>None</source>
            <translation>无</translation>
        </message>
        <message>
            <source>A byte from 0 to 255 that precedes the payload</source>
            <translation>位于载荷之前的一个字节，取值 0 到 255</translation>
        </message>
        <message>
            <source>Remove</source>
            <translation>移除</translation>
        </message>
        <message>
            <source>Open payload</source>
            <translation>打开载荷</translation>
        </message>
        <message>
            <source>Correct or remove the invalid input first</source>
            <translation>请先更正或移除无效的输入</translation>
        </message>
        <message>
            <source>The file is too large to edit</source>
            <translation>文件过大，无法编辑</translation>
        </message>
        <message>
            <source>The payload is binary data</source>
            <translation>载荷是二进制数据</translation>
        </message>
        <message>
            <source>JSON cannot represent this payload exactly. Clear the payload to enter JSON.</source>
            <translation>JSON 无法准确表示此载荷。清空载荷后可输入 JSON。</translation>
        </message>
        <message>
            <source>Text</source>
            <translation>文本</translation>
        </message>
        <message>
            <source>Hex</source>
            <translation>十六进制</translation>
        </message>
        <message>
            <source>File…</source>
            <translation>文件…</translation>
        </message>
        <message>
            <source>All files (*)</source>
            <translation>所有文件 (*)</translation>
        </message>
        <message>
            <source>File: %1</source>
            <translation>文件：%1</translation>
        </message>
        <message>
            <source>Save the payload to a file, and select the format “File…”.</source>
            <translation>请将载荷保存为文件，然后选择“文件…”格式。</translation>
        </message>
        <message>
            <source>Encoding</source>
            <translation>编码</translation>
        </message>
        <message>
            <source>Send as %1</source>
            <translation>以 %1 发送</translation>
        </message>
        <message>
            <source>Decode as %1</source>
            <translation>解码为 %1</translation>
        </message>
        <message>
            <source>Send as text</source>
            <translation>以文本发送</translation>
        </message>
        <message>
            <source>Send the bytes of the file unchanged</source>
            <translation>原样发送文件的字节</translation>
        </message>
        <message>
            <source>File: %1, encoded as %2</source>
            <translation>文件：%1，编码为 %2</translation>
        </message>
    </context>
    <context>
        <name>PollingController</name>
        <message>
            <source>%1/s</source>
            <translation>%1/s</translation>
        </message>
        <message>
            <source>Available only while connected to a real cluster</source>
            <translation>仅在连接真实集群时可用</translation>
        </message>
        <message>
            <source>Re&amp;fresh now</source>
            <translation>立即刷新(&amp;F)</translation>
        </message>
        <message>
            <source>Pa&amp;use polling</source>
            <translation>暂停轮询(&amp;U)</translation>
        </message>
        <message>
            <source>Poll inter&amp;val</source>
            <translation>轮询间隔(&amp;V)</translation>
        </message>
        <message>
            <source>Rate &amp;limit</source>
            <translation>速率限制(&amp;L)</translation>
        </message>
        <message>
            <source>Connect to a cluster to measure connectivity between its nodes with indirect probes.</source>
            <translation>连接集群后，可通过间接探测测量节点间的连通性。</translation>
        </message>
        <message>
            <source>Measuring connectivity requires UDP, but this cluster uses only TCP (as Loki and Mimir do).</source>
            <translation>测量连通性需要 UDP，但此集群仅使用 TCP（如 Loki 和 Mimir）。</translation>
        </message>
        <message>
            <source>Resume polling</source>
            <translation>继续轮询</translation>
        </message>
        <message>
            <source>Include these nodes</source>
            <translation>包含这些节点</translation>
        </message>
        <message>
            <source>Polling is paused.</source>
            <translation>轮询已暂停。</translation>
        </message>
        <message>
            <source>Polling is paused. The data is from %1 (%2 ago).</source>
            <translation>轮询已暂停。数据获取于 %1（%2前）。</translation>
        </message>
        <message numerus="yes">
            <source>Swimscope skips %Ln node(s) outside the seeds&apos; subnets, because a member list can contain arbitrary addresses.</source>
            <translation>
                <numerusform>Swimscope 会跳过种子节点所在子网之外的 %Ln 个节点，因为成员表可能包含任意地址。</numerusform>
            </translation>
        </message>
        <message>
            <source>&amp;Test UDP…</source>
            <translation>测试 UDP(&amp;T)…</translation>
        </message>
        <message>
            <source>Available only in Observe mode</source>
            <translation>仅在观察模式下可用</translation>
        </message>
        <message>
            <source>Available only while UDP is withheld from an unknown program</source>
            <translation>仅在未向未知程序发送 UDP 时可用</translation>
        </message>
        <message>
            <source>Test UDP…</source>
            <translation>测试 UDP…</translation>
        </message>
    </context>
    <context>
        <name>ExportRecordingDialog</name>
        <message>
            <source>Select all</source>
            <translation>全选</translation>
        </message>
        <message>
            <source>Export recording</source>
            <translation>导出录制文件</translation>
        </message>
        <message>
            <source>From</source>
            <translation>从</translation>
        </message>
        <message>
            <source>To</source>
            <translation>到</translation>
        </message>
        <message>
            <source>The history covers %1 to %2. The file can extend up to 10 minutes beyond the selected range.</source>
            <translation>历史记录涵盖 %1 至 %2。文件内容最多可能超出所选范围 10 分钟。</translation>
        </message>
        <message>
            <source>The file can contain message payloads.</source>
            <translation>文件可能包含消息载荷。</translation>
        </message>
        <message>
            <source>The file contains no message payloads.</source>
            <translation>文件不包含消息载荷。</translation>
        </message>
        <message>
            <source>Export…</source>
            <translation>导出…</translation>
        </message>
        <message>
            <source>Select a time range within the history</source>
            <translation>请在历史记录的范围内选择时间段</translation>
        </message>
        <message>
            <source>The file contains the names, addresses, tags and metadata of the nodes, their member lists, and the RTTs, events and findings. For Alertmanager, it contains the matchers of silences and the start of their comments. The gossip keys that Swimscope used are masked, but tags can contain other secrets.</source>
            <translation>文件包含各节点的名称、地址、标签、元数据和成员表，以及 RTT、事件和诊断。对于 Alertmanager，文件还包含静默的匹配条件及其备注的开头部分。Swimscope 使用过的 gossip 密钥会被屏蔽，但标签中可能含有其他机密信息。</translation>
        </message>
        <message>
            <source>Only you can read a new file. A replaced file keeps its permissions.</source>
            <translation>新文件只有所有者可以读取。被替换的文件保留原有权限。</translation>
        </message>
        <message>
            <source>Include the message payloads that are still in memory (%1)</source>
            <translation>包含仍在内存中的消息载荷（%1）</translation>
        </message>
    </context>
    <context>
        <name>HistoryBar</name>
        <message>
            <source>%1 (%2)</source>
            <translation>%1（%2）</translation>
        </message>
        <message>
            <source>%1×</source>
            <translation>%1×</translation>
        </message>
        <message>
            <source>Live</source>
            <translation>实时</translation>
        </message>
        <message>
            <source>Displayed time: %1</source>
            <translation>显示的时间：%1</translation>
        </message>
        <message>
            <source>Time bar</source>
            <translation>时间栏</translation>
        </message>
        <message>
            <source>Playback speed</source>
            <translation>播放速度</translation>
        </message>
    </context>
    <context>
        <name>HistoryController</name>
        <message>
            <source>Connect to a cluster or open a recording</source>
            <translation>请连接集群或打开录制文件</translation>
        </message>
        <message>
            <source>Nothing has been recorded yet</source>
            <translation>尚无录制数据</translation>
        </message>
        <message>
            <source>The pages already show the live cluster</source>
            <translation>页面已在显示集群的实时状态</translation>
        </message>
        <message>
            <source>The pages already show the end of the recording</source>
            <translation>页面已在显示录制结束时的状态</translation>
        </message>
        <message>
            <source>&amp;Go live</source>
            <translation>回到实时(&amp;G)</translation>
        </message>
        <message>
            <source>&amp;Go to end</source>
            <translation>跳到末尾(&amp;G)</translation>
        </message>
        <message>
            <source>Pl&amp;ay</source>
            <translation>播放(&amp;A)</translation>
        </message>
        <message>
            <source>&amp;Previous event</source>
            <translation>上一个事件(&amp;P)</translation>
        </message>
        <message>
            <source>&amp;Next event</source>
            <translation>下一个事件(&amp;N)</translation>
        </message>
        <message>
            <source>&amp;Freeze display</source>
            <translation>冻结显示(&amp;F)</translation>
        </message>
        <message>
            <source>The cluster was not observed at this time. Showing the state at %1.</source>
            <translation>此时刻未观察集群。显示的是 %1 的状态。</translation>
        </message>
        <message>
            <source>This is a recording. Swimscope is not connected to the cluster.</source>
            <translation>当前显示的是录制文件。Swimscope 未连接到集群。</translation>
        </message>
        <message>
            <source>Now: %1</source>
            <translation>当前：%1</translation>
        </message>
        <message>
            <source>Replay of %1</source>
            <translation>回放：%1</translation>
        </message>
        <message>
            <source>Recording and notifications continue. Sending is off.</source>
            <translation>录制和通知仍在继续。消息发送已停用。</translation>
        </message>
        <message>
            <source>Swimscope is no longer connected to the cluster.</source>
            <translation>Swimscope 已与集群断开连接。</translation>
        </message>
        <message>
            <source>Set &amp;time range…</source>
            <translation>设置时间范围(&amp;T)…</translation>
        </message>
        <message>
            <source>Range…</source>
            <translation>范围…</translation>
        </message>
        <message>
            <source>Range: %1</source>
            <translation>范围：%1</translation>
        </message>
        <message>
            <source>Un&amp;freeze display</source>
            <translation>解除冻结显示(&amp;F)</translation>
        </message>
        <message>
            <source>P&amp;ause</source>
            <translation>暂停(&amp;A)</translation>
        </message>
        <message>
            <source>Frozen at %1</source>
            <translation>已冻结于 %1</translation>
        </message>
        <message>
            <source>%1 returns to the live view.</source>
            <translation>按 %1 返回实时视图。</translation>
        </message>
    </context>
    <context>
        <name>HistorySettingsDialog</name>
        <message>
            <source>Cancel</source>
            <translation>取消</translation>
        </message>
        <message>
            <source>Save the history of each cluster</source>
            <translation>保存每个集群的历史记录</translation>
        </message>
        <message>
            <source>Store message payloads</source>
            <translation>保存消息载荷</translation>
        </message>
        <message>
            <source>Clear history…</source>
            <translation>清除历史记录…</translation>
        </message>
        <message>
            <source>History settings</source>
            <translation>历史记录设置</translation>
        </message>
        <message>
            <source>Maximum age (days)</source>
            <translation>最长保留时间（天）</translation>
        </message>
        <message>
            <source>Maximum size per cluster (MB)</source>
            <translation>每个集群的大小上限（MB）</translation>
        </message>
        <message>
            <source>Save</source>
            <translation>保存</translation>
        </message>
        <message>
            <source>No history is saved.</source>
            <translation>没有已保存的历史记录。</translation>
        </message>
        <message numerus="yes">
            <source>The history of %n cluster(s) takes %1.</source>
            <translation>
                <numerusform>%n 个集群的历史记录占用 %1。</numerusform>
            </translation>
        </message>
        <message>
            <source>Location: %1</source>
            <translation>位置：%1</translation>
        </message>
        <message>
            <source>Clear history</source>
            <translation>清除历史记录</translation>
        </message>
        <message>
            <source>Delete the history of all clusters?</source>
            <translation>要删除所有集群的历史记录吗？</translation>
        </message>
        <message>
            <source>This cannot be undone. Exported recordings are not affected.</source>
            <translation>此操作无法撤销。已导出的录制文件不受影响。</translation>
        </message>
        <message>
            <source>Delete history</source>
            <translation>删除历史记录</translation>
        </message>
        <message>
            <source>Loading…</source>
            <translation>正在加载…</translation>
        </message>
        <message>
            <source>The history contains node names, addresses and tags. The gossip keys that Swimscope uses are masked. Data beyond either limit is deleted, oldest first. If saving is off, a session&apos;s history stays in memory until Swimscope quits or connects again.</source>
            <translation>历史记录包含节点名称、地址和标签。Swimscope 使用的 gossip 密钥会被屏蔽。超出任一限制时，将从最早的数据开始删除。如果关闭保存，会话的历史记录仅保留在内存中，直到 Swimscope 退出或再次连接。</translation>
        </message>
    </context>
    <context>
        <name>MainToolBar</name>
        <message>
            <source>PRODUCTION</source>
            <translation>生产环境</translation>
        </message>
        <message>
            <source>This profile is marked as production. Sending messages requires confirmation.</source>
            <translation>此连接配置已标记为生产环境。发送消息前需要确认。</translation>
        </message>
        <message>
            <source>ATTACHED</source>
            <translation>已附加</translation>
        </message>
        <message>
            <source>A service monitors this cluster. This window is read-only and sends no traffic to the cluster.</source>
            <translation>此集群由服务监控。此窗口为只读，不向集群发送任何流量。</translation>
        </message>
        <message>
            <source>Learn SWIM</source>
            <translation>学习 SWIM</translation>
        </message>
        <message>
            <source>Pages</source>
            <translation>页面</translation>
        </message>
        <message>
            <source>Cluster</source>
            <translation>集群</translation>
        </message>
        <message>
            <source>Timeline</source>
            <translation>时间线</translation>
        </message>
        <message>
            <source>Compare</source>
            <translation>比较</translation>
        </message>
        <message>
            <source>Packets</source>
            <translation>数据包</translation>
        </message>
    </context>
    <context>
        <name>MessageInspector</name>
        <message>
            <source>Message details</source>
            <translation>消息详情</translation>
        </message>
        <message>
            <source>The source address does not identify one node</source>
            <translation>无法根据源地址确定唯一的节点</translation>
        </message>
        <message>
            <source>TCP from %1</source>
            <translation>TCP，来自 %1</translation>
        </message>
        <message>
            <source>UDP from %1</source>
            <translation>UDP，来自 %1</translation>
        </message>
        <message>
            <source>Show packets</source>
            <translation>显示数据包</translation>
        </message>
        <message>
            <source>%1 B</source>
            <translation>%1 B</translation>
        </message>
        <message>
            <source>truncated to %1 B</source>
            <translation>已截断为 %1 B</translation>
        </message>
        <message>
            <source>Swimscope envelope</source>
            <translation>Swimscope 信封</translation>
        </message>
        <message>
            <source>Resend</source>
            <translation>重新发送</translation>
        </message>
        <message>
            <source>Reply</source>
            <translation>回复</translation>
        </message>
        <message>
            <source>The complete payload is not available</source>
            <translation>无法获取完整的载荷</translation>
        </message>
        <message>
            <source>Payload</source>
            <translation>载荷</translation>
        </message>
        <message>
            <source>Reliable message</source>
            <translation>可靠消息</translation>
        </message>
        <message>
            <source>Best-effort message</source>
            <translation>尽力而为消息</translation>
        </message>
        <message>
            <source>%1: %2</source>
            <translation>%1：%2</translation>
        </message>
        <message>
            <source>From Swimscope at %1</source>
            <translation>来自 Swimscope，%1</translation>
        </message>
        <message>
            <source>Received at %1</source>
            <translation>接收于 %1</translation>
        </message>
        <message>
            <source>From %1 at %2</source>
            <translation>来自 %1，%2</translation>
        </message>
        <message>
            <source>First seen from %1 at %2</source>
            <translation>最先见于 %1，%2</translation>
        </message>
        <message>
            <source>Empty</source>
            <translation>空</translation>
        </message>
        <message>
            <source>Send to %1 more over TCP</source>
            <translation>通过 TCP 发往其余 %1 个节点</translation>
        </message>
        <message>
            <source>Edit and send</source>
            <translation>编辑并发送</translation>
        </message>
        <message>
            <source>From the host of %1 at %2</source>
            <translation>来自 %1 所在的主机，%2</translation>
        </message>
        <message>
            <source>Save message…</source>
            <translation>保存消息…</translation>
        </message>
        <message>
            <source>Save payload</source>
            <translation>保存载荷</translation>
        </message>
        <message>
            <source>Binary files (*.bin)</source>
            <translation>二进制文件 (*.bin)</translation>
        </message>
        <message>
            <source>Cannot save file</source>
            <translation>无法保存文件</translation>
        </message>
        <message>
            <source>The payload is too large for the editor. Save it to a file, and select the format “File…”.</source>
            <translation>载荷过大，无法放入编辑器。请将其保存到文件，然后选择格式“文件…”。</translation>
        </message>
        <message>
            <source>Save payload…</source>
            <translation>保存载荷…</translation>
        </message>
        <message>
            <source>Not recorded. Select “Store message payloads” in History settings.</source>
            <translation>未记录。请在历史记录设置中选中“保存消息载荷”。</translation>
        </message>
        <message>
            <source>Check effect</source>
            <translation>检查效果</translation>
        </message>
        <message>
            <source>Poll the recipients, and compare their application state with the last poll before the send</source>
            <translation>轮询接收方，并将其应用状态与发送前的最后一次轮询比较</translation>
        </message>
        <message>
            <source>Filter by %1</source>
            <translation>按 %1 过滤</translation>
        </message>
        <message>
            <source>Plot</source>
            <translation>绘图</translation>
        </message>
    </context>
    <context>
        <name>MetadataDialog</name>
        <message>
            <source>Tags and metadata of the local node</source>
            <translation>本地节点的标签和元数据</translation>
        </message>
        <message>
            <source>Cancel</source>
            <translation>取消</translation>
        </message>
        <message>
            <source>Apply</source>
            <translation>应用</translation>
        </message>
        <message>
            <source>Announcing the change…</source>
            <translation>正在通告更改…</translation>
        </message>
        <message>
            <source>Default metadata</source>
            <translation>默认元数据</translation>
        </message>
        <message>
            <source>Apply anyway</source>
            <translation>仍然应用</translation>
        </message>
    </context>
    <context>
        <name>ModeSwitch</name>
        <message>
            <source>Mode</source>
            <translation>模式</translation>
        </message>
        <message>
            <source>Observe</source>
            <translation>观察</translation>
        </message>
        <message>
            <source>Monitor the cluster without being a member</source>
            <translation>监控集群，但不成为其成员</translation>
        </message>
        <message>
            <source>Join</source>
            <translation>加入</translation>
        </message>
        <message>
            <source>Run a local node as a cluster member</source>
            <translation>运行本地节点，使其成为集群成员</translation>
        </message>
        <message>
            <source>Mode: %1</source>
            <translation>模式：%1</translation>
        </message>
    </context>
    <context>
        <name>TimelinePage</name>
        <message>
            <source>No groups</source>
            <translation>不分组</translation>
        </message>
        <message>
            <source>Group by: %1</source>
            <translation>分组：%1</translation>
        </message>
        <message>
            <source>Nothing has been recorded yet</source>
            <translation>尚无录制数据</translation>
        </message>
        <message>
            <source>Timeline</source>
            <translation>时间线</translation>
        </message>
        <message>
            <source>Group nodes by tag</source>
            <translation>按标签对节点分组</translation>
        </message>
        <message>
            <source>Fit</source>
            <translation>适应</translation>
        </message>
        <message>
            <source>5 min</source>
            <translation>5 分钟</translation>
        </message>
        <message>
            <source>1 h</source>
            <translation>1 小时</translation>
        </message>
        <message>
            <source>6 h</source>
            <translation>6 小时</translation>
        </message>
        <message>
            <source>24 h</source>
            <translation>24 小时</translation>
        </message>
        <message>
            <source>Show a time range of %1</source>
            <translation>显示 %1的时间范围</translation>
        </message>
        <message>
            <source>Export report…</source>
            <translation>导出报告…</translation>
        </message>
        <message>
            <source>Show the whole recording, up to 24 observed hours</source>
            <translation>显示全部录制内容，最多 24 小时的观察时间</translation>
        </message>
        <message>
            <source>Show problems first</source>
            <translation>问题节点优先</translation>
        </message>
    </context>
    <context>
        <name>TimelinePainter</name>
        <message>
            <source>Not observed</source>
            <translation>未观察</translation>
        </message>
        <message>
            <source>RTT (ms)</source>
            <translation>RTT（毫秒）</translation>
        </message>
        <message>
            <source>p99</source>
            <translation>p99</translation>
        </message>
        <message>
            <source>p50</source>
            <translation>p50</translation>
        </message>
        <message>
            <source>Incidents</source>
            <translation>故障</translation>
        </message>
    </context>
    <context>
        <name>TimelineText</name>
        <message>
            <source>%1 to %2 (%3)</source>
            <translation>%1 至 %2（%3）</translation>
        </message>
        <message>
            <source>%1: %2</source>
            <comment>state and period</comment>
            <translation>%1：%2</translation>
        </message>
        <message>
            <source>Not observed: %1</source>
            <translation>未观察：%1</translation>
        </message>
        <message>
            <source>%1 suspected at %2</source>
            <translation>%1 于 %2 被怀疑</translation>
        </message>
        <message>
            <source>%1 suspected by %2 at %3</source>
            <translation>%1 于 %3 被 %2 怀疑</translation>
        </message>
        <message>
            <source>p50 %1, p99 %2</source>
            <translation>p50 %1，p99 %2</translation>
        </message>
        <message>
            <source>Slowest node: %1</source>
            <translation>最慢的节点：%1</translation>
        </message>
        <message>
            <source>Pings: %1 acked, %2 lost</source>
            <translation>Ping：%1 次收到应答，%2 次丢失</translation>
        </message>
        <message>
            <source>%1, resolved</source>
            <translation>%1，已解决</translation>
        </message>
        <message>
            <source>%1, active when last observed</source>
            <translation>%1，最后一次观察时仍未解决</translation>
        </message>
        <message>
            <source>No tag (%1)</source>
            <translation>无标签（%1）</translation>
        </message>
        <message>
            <source>%1 (%2)</source>
            <comment>tag and node count</comment>
            <translation>%1（%2）</translation>
        </message>
        <message>
            <source>%1 more</source>
            <comment>nodes</comment>
            <translation>另外 %1 个</translation>
        </message>
        <message>
            <source>%1 healthy</source>
            <comment>nodes</comment>
            <translation>%1 个健康</translation>
        </message>
        <message numerus="yes">
            <source>%n suspicion(s)</source>
            <translation>
                <numerusform>%n 次怀疑</numerusform>
            </translation>
        </message>
        <message>
            <source>%1, active</source>
            <translation>%1，未解决</translation>
        </message>
        <message>
            <source>%1: %2</source>
            <comment>time and event</comment>
            <translation>%1：%2</translation>
        </message>
        <message>
            <source>Began %1</source>
            <translation>开始于 %1</translation>
        </message>
        <message>
            <source>Ended %1</source>
            <translation>结束于 %1</translation>
        </message>
        <message>
            <source>%1 %2</source>
            <comment>node count and state</comment>
            <translation>%1 个%2</translation>
        </message>
        <message>
            <source>%1, no longer checked</source>
            <translation>%1，不再检查</translation>
        </message>
        <message>
            <source>Leader of %1</source>
            <translation>%1 的 leader</translation>
        </message>
    </context>
    <context>
        <name>TimelineView</name>
        <message>
            <source>Timeline</source>
            <translation>时间线</translation>
        </message>
        <message>
            <source>Nothing has been recorded yet.</source>
            <translation>尚无录制数据。</translation>
        </message>
        <message>
            <source>Up and Down select an incident or a node. Left and Right move the cursor to its changes, and Enter opens it. Plus and Minus zoom.</source>
            <translation>按上、下方向键选择故障或节点；按左、右方向键将光标移到所选项的各次变化；按 Enter 打开所选项；按加号、减号键缩放。</translation>
        </message>
    </context>
    <context>
        <name>RecipientField</name>
        <message>
            <source>Recipients</source>
            <translation>接收方</translation>
        </message>
        <message>
            <source>Enter a node name, a node filter such as tag.role:db, or all. Press Enter to add another recipient.</source>
            <translation>输入节点名称、节点过滤条件（如 tag.role:db）或 all。按 Enter 可继续添加接收方。</translation>
        </message>
        <message>
            <source>Nodes</source>
            <translation>节点</translation>
        </message>
        <message>
            <source>Unknown node: %1</source>
            <translation>未知节点：%1</translation>
        </message>
        <message>
            <source>No node matches %1.</source>
            <translation>没有与 %1 匹配的节点。</translation>
        </message>
        <message>
            <source>There are no other nodes to send to.</source>
            <translation>没有其他可接收消息的节点。</translation>
        </message>
        <message>
            <source>Enter a recipient.</source>
            <translation>请输入接收方。</translation>
        </message>
        <message>
            <source>all nodes</source>
            <translation>所有节点</translation>
        </message>
        <message>
            <source>Remove %1</source>
            <translation>移除 %1</translation>
        </message>
        <message>
            <source>To: node, filter or all</source>
            <translation>节点、过滤条件或 all</translation>
        </message>
        <message>
            <source>Cannot send to %1: the node is dead</source>
            <translation>无法发送到 %1：该节点已失效</translation>
        </message>
        <message>
            <source>Cannot send to %1: the node has left</source>
            <translation>无法发送到 %1：该节点已离开</translation>
        </message>
        <message>
            <source>“%1” is both a field and a tag. Write “tag.%1=” for the tag or “%1:” for the field.</source>
            <translation>“%1”既是字段又是标签。标签请写“tag.%1=”，字段请写“%1:”。</translation>
        </message>
        <message>
            <source>Every node that matches %1 is dead or has left.</source>
            <translation>匹配 %1 的节点均已失效或已离开。</translation>
        </message>
        <message numerus="yes">
            <source>The recipients include %n dead node(s) (%1).</source>
            <translation>
                <numerusform>接收方包含 %n 个失效节点（%1）。</numerusform>
            </translation>
        </message>
        <message numerus="yes">
            <source>The send skips %n matching node(s) that died or left (%1).</source>
            <translation>
                <numerusform>发送时将跳过 %n 个已失效或已离开的匹配节点（%1）。</numerusform>
            </translation>
        </message>
    </context>
    <context>
        <name>RecordingController</name>
        <message>
            <source>Swimscope recordings (*.swimscope)</source>
            <translation>Swimscope 录制文件 (*.swimscope)</translation>
        </message>
        <message>
            <source>All files (*)</source>
            <translation>所有文件 (*)</translation>
        </message>
        <message>
            <source>Open recording</source>
            <translation>打开录制文件</translation>
        </message>
        <message>
            <source>Cannot open recording</source>
            <translation>无法打开录制文件</translation>
        </message>
        <message>
            <source>%1 (until %2, %3)</source>
            <comment>cluster, time, size</comment>
            <translation>%1（截至 %2，%3）</translation>
        </message>
        <message>
            <source>Cluster</source>
            <translation>集群</translation>
        </message>
        <message>
            <source>No saved history</source>
            <translation>没有已保存的历史记录</translation>
        </message>
        <message>
            <source>The history of a cluster is saved while Swimscope is connected</source>
            <translation>Swimscope 在连接期间保存集群的历史记录</translation>
        </message>
        <message>
            <source>Recording exported to %1</source>
            <translation>录制文件已导出到 %1</translation>
        </message>
        <message>
            <source>Export report</source>
            <translation>导出报告</translation>
        </message>
        <message>
            <source>HTML files (*.html)</source>
            <translation>HTML 文件 (*.html)</translation>
        </message>
        <message>
            <source>Exporting to %1…</source>
            <translation>正在导出到 %1…</translation>
        </message>
        <message>
            <source>Export failed</source>
            <translation>导出失败</translation>
        </message>
        <message>
            <source>Cannot clear history</source>
            <translation>无法清除历史记录</translation>
        </message>
        <message>
            <source>The history of a demo cluster stays in memory.</source>
            <translation>演示集群的历史记录仅保留在内存中。</translation>
        </message>
        <message>
            <source>Saving is switched off. The history of this session stays in memory.</source>
            <translation>保存已关闭。本次会话的历史记录仅保留在内存中。</translation>
        </message>
        <message>
            <source>The history is saved once a node has responded.</source>
            <translation>有节点响应后即开始保存历史记录。</translation>
        </message>
        <message>
            <source>Recording, %1</source>
            <translation>录制中，%1</translation>
        </message>
        <message>
            <source>History not saved</source>
            <translation>历史记录未保存</translation>
        </message>
        <message>
            <source>The service saves the history. This window shows a temporary copy.</source>
            <translation>历史记录由服务保存。此窗口显示的是临时副本。</translation>
        </message>
        <message>
            <source>Service history</source>
            <translation>服务历史记录</translation>
        </message>
        <message>
            <source>Loading the recording…</source>
            <translation>正在加载录制…</translation>
        </message>
        <message>
            <source>Cancel</source>
            <translation>取消</translation>
        </message>
        <message>
            <source>Open saved &amp;history</source>
            <translation>打开已保存的历史记录(&amp;H)</translation>
        </message>
        <message>
            <source>E&amp;xport recording…</source>
            <translation>导出录制文件(&amp;X)…</translation>
        </message>
        <message>
            <source>Export repor&amp;t…</source>
            <translation>导出报告(&amp;T)…</translation>
        </message>
        <message>
            <source>History &amp;settings…</source>
            <translation>历史记录设置(&amp;S)…</translation>
        </message>
        <message>
            <source>Loading…</source>
            <translation>正在加载…</translation>
        </message>
        <message>
            <source>The saved histories are being read</source>
            <translation>正在读取已保存的历史记录</translation>
        </message>
        <message>
            <source>Opening %1…</source>
            <translation>正在打开 %1…</translation>
        </message>
        <message>
            <source>Report exported to %1</source>
            <translation>报告已导出到 %1</translation>
        </message>
        <message>
            <source>Cannot save the history settings</source>
            <translation>无法保存历史记录设置</translation>
        </message>
        <message>
            <source>Older</source>
            <translation>更早</translation>
        </message>
    </context>
    <context>
        <name>SerfFields</name>
        <message>
            <source>Coalesce</source>
            <translation>合并</translation>
        </message>
        <message>
            <source>If several events with this name arrive in quick succession, handlers receive only the last one</source>
            <translation>如果短时间内连续收到多个同名事件，处理程序只会收到最后一个</translation>
        </message>
        <message>
            <source>Timeout</source>
            <translation>超时</translation>
        </message>
        <message>
            <source>Query timeout</source>
            <translation>查询超时</translation>
        </message>
        <message>
            <source> s</source>
            <comment>unit of a time in seconds</comment>
            <translation> 秒</translation>
        </message>
        <message>
            <source>Name, e.g. uptime</source>
            <translation>名称，例如 uptime</translation>
        </message>
        <message>
            <source>Name, e.g. deploy</source>
            <translation>名称，例如 deploy</translation>
        </message>
        <message>
            <source>Query name</source>
            <translation>查询名称</translation>
        </message>
        <message>
            <source>User event name</source>
            <translation>用户事件名称</translation>
        </message>
        <message>
            <source>Each recipient sends an ack and the output of its handler for this query</source>
            <translation>每个接收方都会发送应答，以及其处理程序针对此查询的输出</translation>
        </message>
        <message>
            <source>Each agent runs its handlers for this event and gossips it to other agents</source>
            <translation>每个 agent 都会针对此事件运行处理程序，并通过 gossip 将事件传给其他 agent</translation>
        </message>
        <message>
            <source>The event will be sent in %1&apos;s format</source>
            <translation>事件将以 %1 的格式发送</translation>
        </message>
    </context>
    <context>
        <name>SessionClock</name>
        <message>
            <source>Not available while viewing the past</source>
            <translation>查看过去的状态时不可用</translation>
        </message>
        <message>
            <source>Not available while the display is frozen</source>
            <translation>显示冻结时不可用</translation>
        </message>
    </context>
    <context>
        <name>WindowAppearance</name>
        <message>
            <source>Restart Swimscope?</source>
            <translation>重启 Swimscope？</translation>
        </message>
        <message>
            <source>The language changes at the next start.</source>
            <translation>语言将在下次启动时更改。</translation>
        </message>
        <message>
            <source>Restarting now closes all windows, with their clusters, recordings and labs.</source>
            <translation>立即重启会关闭所有窗口及其中的集群、录制和实验室。</translation>
        </message>
        <message>
            <source>Restart now</source>
            <translation>立即重启</translation>
        </message>
        <message>
            <source>T&amp;heme</source>
            <translation>主题(&amp;H)</translation>
        </message>
        <message>
            <source>System</source>
            <translation>跟随系统</translation>
        </message>
        <message>
            <source>Light</source>
            <translation>浅色</translation>
        </message>
        <message>
            <source>Dark</source>
            <translation>深色</translation>
        </message>
        <message>
            <source>Animati&amp;ons</source>
            <translation>动画(&amp;O)</translation>
        </message>
        <message>
            <source>Full</source>
            <translation>完整</translation>
        </message>
        <message>
            <source>Reduced</source>
            <translation>减弱</translation>
        </message>
        <message>
            <source>&amp;Zoom in</source>
            <translation>放大(&amp;Z)</translation>
        </message>
        <message>
            <source>Zoom o&amp;ut</source>
            <translation>缩小(&amp;U)</translation>
        </message>
        <message>
            <source>Later</source>
            <translation>稍后</translation>
        </message>
        <message>
            <source>Lan&amp;guage</source>
            <translation>语言(&amp;G)</translation>
        </message>
        <message>
            <source>Actua&amp;l size</source>
            <translation>实际大小(&amp;L)</translation>
        </message>
    </context>
    <context>
        <name>NodeActions</name>
        <message>
            <source>Show d&amp;etails</source>
            <translation>显示详情(&amp;E)</translation>
        </message>
        <message>
            <source>Fetch member &amp;list</source>
            <translation>获取成员表(&amp;L)</translation>
        </message>
        <message>
            <source>Copy &amp;address</source>
            <translation>复制地址(&amp;A)</translation>
        </message>
        <message>
            <source>P&amp;ing node</source>
            <translation>Ping 节点(&amp;I)</translation>
        </message>
        <message>
            <source>Send &amp;message to node…</source>
            <translation>向节点发送消息(&amp;M)…</translation>
        </message>
        <message>
            <source>Ping</source>
            <translation>Ping</translation>
        </message>
        <message>
            <source>Not connected</source>
            <translation>未连接</translation>
        </message>
        <message>
            <source>No node is selected</source>
            <translation>未选择节点</translation>
        </message>
        <message>
            <source>The node&apos;s address is unknown</source>
            <translation>该节点的地址未知</translation>
        </message>
        <message>
            <source>Not available for the local node</source>
            <translation>不适用于本地节点</translation>
        </message>
        <message>
            <source>This node is not in any polled member list</source>
            <translation>轮询到的成员表中均没有此节点</translation>
        </message>
        <message>
            <source>Pings require UDP, but this cluster uses only TCP</source>
            <translation>Ping 需要 UDP，但此集群仅使用 TCP</translation>
        </message>
        <message>
            <source>Pings require UDP, but the mode is Observe (TCP only)</source>
            <translation>Ping 需要 UDP，但当前模式为观察（仅 TCP）</translation>
        </message>
        <message>
            <source>Only Join mode has a local node</source>
            <translation>仅加入模式下才有本地节点</translation>
        </message>
        <message numerus="yes">
            <source>and %n more</source>
            <translation>
                <numerusform>以及另外 %n 项</numerusform>
            </translation>
        </message>
        <message>
            <source>Ackn&amp;owledge</source>
            <translation>确认(&amp;O)</translation>
        </message>
        <message>
            <source>&amp;Undo acknowledgment</source>
            <translation>取消已知标记(&amp;U)</translation>
        </message>
        <message>
            <source>Waiting for an ack…</source>
            <translation>正在等待应答…</translation>
        </message>
        <message>
            <source>Cannot apply: the session does not accept commands</source>
            <translation>无法应用：会话不接受命令</translation>
        </message>
        <message>
            <source>%1: Ack from %2 (RTT %3)</source>
            <comment>time, node, round-trip time</comment>
            <translation>%1：收到 %2 的应答（RTT %3）</translation>
        </message>
        <message>
            <source>%1: %2</source>
            <comment>time, result of a ping</comment>
            <translation>%1：%2</translation>
        </message>
        <message>
            <source>F&amp;orget</source>
            <translation>忘记(&amp;O)</translation>
        </message>
        <message>
            <source>This node is not in the node table</source>
            <translation>节点表中没有此节点</translation>
        </message>
        <message>
            <source>Edit metadata…</source>
            <translation>编辑元数据…</translation>
        </message>
        <message>
            <source>Change keys…</source>
            <translation>更改密钥…</translation>
        </message>
        <message>
            <source>Keys…</source>
            <translation>密钥…</translation>
        </message>
        <message>
            <source>Show &amp;node</source>
            <translation>显示节点(&amp;N)</translation>
        </message>
        <message>
            <source>Compare member &amp;views</source>
            <translation>比较成员视图(&amp;V)</translation>
        </message>
        <message>
            <source>Send message</source>
            <translation>发送消息</translation>
        </message>
    </context>
    <context>
        <name>PageNavigator</name>
        <message>
            <source>This page has no filter</source>
            <translation>此页面没有过滤框</translation>
        </message>
        <message>
            <source>This page has no inspector</source>
            <translation>此页面没有检查器</translation>
        </message>
        <message>
            <source>Cluster</source>
            <translation>集群</translation>
        </message>
        <message>
            <source>Timeline</source>
            <translation>时间线</translation>
        </message>
        <message>
            <source>Compare</source>
            <translation>比较</translation>
        </message>
        <message>
            <source>Packets</source>
            <translation>数据包</translation>
        </message>
        <message>
            <source>Node table</source>
            <translation>节点表</translation>
        </message>
        <message>
            <source>Node map</source>
            <translation>节点图</translation>
        </message>
        <message>
            <source>Console</source>
            <translation>控制台</translation>
        </message>
        <message>
            <source>Inspector</source>
            <translation>检查器</translation>
        </message>
        <message>
            <source>Find</source>
            <translation>查找</translation>
        </message>
        <message>
            <source>Next node</source>
            <translation>下一个节点</translation>
        </message>
        <message>
            <source>Previous node</source>
            <translation>上一个节点</translation>
        </message>
        <message>
            <source>Show cluster</source>
            <translation>显示集群</translation>
        </message>
    </context>
    <context>
        <name>WindowLayout</name>
        <message>
            <source>&amp;Full screen</source>
            <translation>全屏(&amp;F)</translation>
        </message>
        <message>
            <source>&amp;Projector mode</source>
            <translation>投影模式(&amp;P)</translation>
        </message>
        <message>
            <source>Connect to a cluster or start the demo cluster</source>
            <translation>请连接集群或启动演示集群</translation>
        </message>
        <message>
            <source>Exit projector mode</source>
            <translation>退出投影模式</translation>
        </message>
    </context>
    <context>
        <name>TextEditor</name>
        <message>
            <source>The text has more than %L1 characters.</source>
            <translation>文本超过 %L1 个字符。</translation>
        </message>
        <message>
            <source>Cannot paste</source>
            <translation>无法粘贴</translation>
        </message>
    </context>
    <context>
        <name>Banner</name>
        <message>
            <source>Details</source>
            <translation>详情</translation>
        </message>
        <message>
            <source>Dismiss</source>
            <translation>关闭</translation>
        </message>
        <message>
            <source>Hide details</source>
            <translation>隐藏详情</translation>
        </message>
        <message>
            <source>Show details</source>
            <translation>显示详情</translation>
        </message>
    </context>
    <context>
        <name>BannerController</name>
        <message>
            <source>Retry</source>
            <translation>重试</translation>
        </message>
        <message>
            <source>Reconnect</source>
            <translation>重新连接</translation>
        </message>
        <message>
            <source>Observe</source>
            <translation>观察</translation>
        </message>
        <message>
            <source>Diagnose</source>
            <translation>诊断</translation>
        </message>
        <message>
            <source>Edit connection…</source>
            <translation>编辑连接…</translation>
        </message>
        <message>
            <source>Connection lost</source>
            <translation>连接中断</translation>
        </message>
        <message>
            <source>Connecting</source>
            <translation>正在连接</translation>
        </message>
        <message>
            <source>Disconnected</source>
            <translation>已断开</translation>
        </message>
        <message>
            <source>Showing data as of %1.</source>
            <translation>当前显示的是 %1 的数据。</translation>
        </message>
        <message>
            <source>No connection was established.</source>
            <translation>未建立连接。</translation>
        </message>
        <message>
            <source>Leaving</source>
            <translation>正在离开</translation>
        </message>
        <message>
            <source>%1 is leaving the cluster.</source>
            <translation>%1 正在离开集群。</translation>
        </message>
        <message>
            <source>Joining</source>
            <translation>正在加入</translation>
        </message>
        <message>
            <source>Not joined</source>
            <translation>未加入</translation>
        </message>
        <message>
            <source>No network</source>
            <translation>无网络</translation>
        </message>
        <message>
            <source>Connect</source>
            <translation>连接</translation>
        </message>
        <message>
            <source>A diagnosis is in progress</source>
            <translation>正在诊断</translation>
        </message>
        <message>
            <source>Upload…</source>
            <translation>上传…</translation>
        </message>
        <message>
            <source>Add debug container…</source>
            <translation>添加调试容器…</translation>
        </message>
        <message>
            <source>Join…</source>
            <translation>加入…</translation>
        </message>
        <message>
            <source>Show saved history</source>
            <translation>显示已保存的历史</translation>
        </message>
        <message>
            <source>Waiting for a response</source>
            <translation>正在等待响应</translation>
        </message>
        <message>
            <source>Observe saved cluster</source>
            <translation>观察已保存的集群</translation>
        </message>
        <message>
            <source>The saved history of a cluster lists this address. That cluster was last observed at %1, with the nodes %2.</source>
            <translation>某个集群的已保存历史中包含此地址。上次观察该集群的时间是 %1，节点有 %2。</translation>
        </message>
        <message>
            <source>Resume</source>
            <translation>恢复</translation>
        </message>
        <message>
            <source>Restart</source>
            <translation>重启</translation>
        </message>
    </context>
    <context>
        <name>TaskDialog</name>
        <message>
            <source>Cancel</source>
            <translation>取消</translation>
        </message>
    </context>
    <context>
        <name>HistoryBinding</name>
        <message>
            <source>Recorded time</source>
            <translation>已录制的时间</translation>
        </message>
        <message>
            <source>%1 at %2: %3</source>
            <comment>severity, time, finding</comment>
            <translation>%1（%2）：%3</translation>
        </message>
    </context>
    <context>
        <name>TimelineScene</name>
        <message>
            <source>suspicion</source>
            <translation>怀疑</translation>
        </message>
        <message>
            <source>not observed</source>
            <translation>未观察</translation>
        </message>
        <message>
            <source>Incomplete: zoom in</source>
            <translation>不完整：请放大</translation>
        </message>
        <message>
            <source>restart</source>
            <translation>重启</translation>
        </message>
        <message>
            <source>tag change</source>
            <translation>标签变更</translation>
        </message>
    </context>
    <context>
        <name>TimeSeriesChart</name>
        <message>
            <source>%1 s</source>
            <translation>%1 秒</translation>
        </message>
        <message>
            <source>no data</source>
            <translation>无数据</translation>
        </message>
        <message>
            <source>no response</source>
            <translation>无响应</translation>
        </message>
        <message>
            <source>%1: %2</source>
            <comment>name of a line and its value</comment>
            <translation>%1：%2</translation>
        </message>
    </context>
    <context>
        <name>TimeRangeText</name>
        <message>
            <source>Reset</source>
            <translation>重置</translation>
        </message>
        <message>
            <source>Time range</source>
            <translation>时间范围</translation>
        </message>
        <message>
            <source>From</source>
            <translation>从</translation>
        </message>
        <message>
            <source>To</source>
            <translation>到</translation>
        </message>
        <message>
            <source>Apply</source>
            <translation>应用</translation>
        </message>
        <message>
            <source>The Timeline and the Console show this range. The history covers %1 to %2.</source>
            <translation>时间线和控制台显示此范围。历史记录涵盖 %1 至 %2。</translation>
        </message>
    </context>
    <context>
        <name>PayloadView</name>
        <message>
            <source>Text</source>
            <translation>文本</translation>
        </message>
        <message>
            <source>Hex</source>
            <translation>十六进制</translation>
        </message>
        <message>
            <source>Copy</source>
            <translation>复制</translation>
        </message>
        <message>
            <source>Payload</source>
            <translation>载荷</translation>
        </message>
        <message>
            <source>The payload is not in a known format</source>
            <translation>载荷不是已知格式</translation>
        </message>
        <message>
            <source>Only the first differences are shown.</source>
            <translation>仅显示最前面的差异。</translation>
        </message>
        <message>
            <source>Click Copy to get the rest of the payload.</source>
            <translation>点击“复制”以获取其余载荷。</translation>
        </message>
        <message>
            <source>The order of the entries differs, so they are compared after sorting.</source>
            <translation>条目顺序不同，因此先排序再比较。</translation>
        </message>
        <message>
            <source>The states have the same entries in another order or encoding.</source>
            <translation>这些状态的条目相同，但顺序或编码不同。</translation>
        </message>
        <message>
            <source>The states are compared by key</source>
            <translation>状态按键比较</translation>
        </message>
        <message>
            <source>Decode as…</source>
            <translation>解码为…</translation>
        </message>
        <message>
            <source>Remove column</source>
            <translation>移除列</translation>
        </message>
        <message>
            <source>Add as column</source>
            <translation>添加为列</translation>
        </message>
        <message>
            <source>Remove another column first</source>
            <translation>请先移除其他列</translation>
        </message>
    </context>
    <context>
        <name>StatePage</name>
        <message>
            <source>Application state</source>
            <translation>应用状态</translation>
        </message>
        <message>
            <source>Parts of the state</source>
            <translation>状态的各部分</translation>
        </message>
        <message>
            <source>Node to compare with</source>
            <translation>要比较的节点</translation>
        </message>
        <message>
            <source>Fetch</source>
            <translation>获取</translation>
        </message>
        <message>
            <source>Save…</source>
            <translation>保存…</translation>
        </message>
        <message>
            <source>No node has returned a current state.</source>
            <translation>尚无节点返回当前状态。</translation>
        </message>
        <message>
            <source>%1 of %2</source>
            <translation>%1 / %2</translation>
        </message>
        <message>
            <source>Compare with %1</source>
            <translation>与 %1 比较</translation>
        </message>
        <message>
            <source>The payload is empty.</source>
            <translation>载荷为空。</translation>
        </message>
        <message>
            <source>+ only on %1</source>
            <translation>+ 仅在 %1 上</translation>
        </message>
        <message>
            <source>− only on %1</source>
            <translation>− 仅在 %1 上</translation>
        </message>
        <message>
            <source>equal to the state of %1</source>
            <translation>与 %1 的状态一致</translation>
        </message>
        <message>
            <source>Save state</source>
            <translation>保存状态</translation>
        </message>
        <message>
            <source>JSON files (*.json)</source>
            <translation>JSON 文件 (*.json)</translation>
        </message>
        <message>
            <source>Binary files (*.bin)</source>
            <translation>二进制文件 (*.bin)</translation>
        </message>
        <message>
            <source>Compare with…</source>
            <translation>比较对象…</translation>
        </message>
        <message>
            <source>%1 of %2 nodes (%3 not searched)</source>
            <translation>%1 / %2 个节点（%3 个未搜索）</translation>
        </message>
        <message>
            <source>%1 of %2 nodes</source>
            <translation>%1 / %2 个节点</translation>
        </message>
        <message>
            <source>Filter</source>
            <translation>过滤</translation>
        </message>
        <message>
            <source>The polls returned no application state. A poll calls Delegate.LocalState with join=false, so it does not show state that a program returns only during a join.</source>
            <translation>轮询未返回应用状态。轮询以 join=false 调用 Delegate.LocalState，因此不会显示程序仅在加入时返回的状态。</translation>
        </message>
        <message>
            <source>Cannot save file</source>
            <translation>无法保存文件</translation>
        </message>
    </context>
    <context>
        <name>RemotePrompts</name>
        <message>
            <source>Upload</source>
            <translation>上传</translation>
        </message>
        <message>
            <source>Upload swimscope-node?</source>
            <translation>上传 swimscope-node？</translation>
        </message>
        <message>
            <source>Debug container</source>
            <translation>调试容器</translation>
        </message>
        <message>
            <source>Add a debug container?</source>
            <translation>添加调试容器？</translation>
        </message>
        <message>
            <source>Add container</source>
            <translation>添加容器</translation>
        </message>
        <message>
            <source>Authentication</source>
            <translation>身份验证</translation>
        </message>
        <message>
            <source>Authentication required</source>
            <translation>需要身份验证</translation>
        </message>
        <message>
            <source>Connect</source>
            <translation>连接</translation>
        </message>
        <message>
            <source>Cancel</source>
            <translation>取消</translation>
        </message>
        <message>
            <source>Trust the remote host?</source>
            <translation>信任远程主机？</translation>
        </message>
        <message>
            <source>Authentication failed. Try again.</source>
            <translation>身份验证失败，请重试。</translation>
        </message>
        <message>
            <source>Command: %1</source>
            <translation>命令：%1</translation>
        </message>
    </context>
    <context>
        <name>JoinDialog</name>
        <message>
            <source>Join cluster</source>
            <translation>加入集群</translation>
        </message>
        <message>
            <source>Join %1 as a cluster member?</source>
            <translation>是否以集群成员身份加入 %1？</translation>
        </message>
        <message>
            <source>The cluster runs an unknown program. Observing it and sending direct messages need no join.</source>
            <translation>该集群运行的是未知程序。观察集群和发送单播消息都无需加入。</translation>
        </message>
        <message>
            <source>Join</source>
            <translation>加入</translation>
        </message>
        <message>
            <source>Join this application anyway</source>
            <translation>仍然加入此应用</translation>
        </message>
        <message>
            <source>Use this name anyway</source>
            <translation>仍然使用此名称</translation>
        </message>
        <message>
            <source>Merge the clusters</source>
            <translation>合并这些集群</translation>
        </message>
        <message>
            <source>Join without inbound UDP</source>
            <translation>在入站 UDP 不通时仍然加入</translation>
        </message>
        <message>
            <source>Node name</source>
            <translation>节点名称</translation>
        </message>
        <message>
            <source>Metadata</source>
            <translation>元数据</translation>
        </message>
        <message>
            <source>Ack payload</source>
            <translation>应答载荷</translation>
        </message>
        <message>
            <source>Select each check box under the risks to join.</source>
            <translation>勾选各项风险下的复选框后才能加入。</translation>
        </message>
        <message>
            <source>Damage to the program can remain after the local node leaves.</source>
            <translation>即使本地节点离开，对该程序造成的损害也可能持续存在。</translation>
        </message>
        <message>
            <source>Details</source>
            <translation>详情</translation>
        </message>
        <message>
            <source>Versions: protocol %1, delegate %2</source>
            <translation>版本：协议 %1，delegate %2</translation>
        </message>
        <message>
            <source>Another node of the cluster has this name.</source>
            <translation>集群中的另一个节点已使用此名称。</translation>
        </message>
        <message>
            <source>Listen on a network address anyway</source>
            <translation>仍然监听网络地址</translation>
        </message>
    </context>
    <context>
        <name>SessionStatus</name>
        <message>
            <source>Join the cluster to send user events and queries.</source>
            <translation>加入集群后才能发送用户事件和查询。</translation>
        </message>
        <message>
            <source>No node has responded yet.</source>
            <translation>尚无节点响应。</translation>
        </message>
        <message>
            <source>Not connected to the remote host</source>
            <translation>未连接到远程主机</translation>
        </message>
        <message>
            <source>This session already has the packets between the nodes</source>
            <translation>此会话已能看到节点之间的数据包</translation>
        </message>
        <message>
            <source>Not available in a remote session</source>
            <translation>不适用于远程会话</translation>
        </message>
    </context>
    <context>
        <name>DemoController</name>
        <message>
            <source>Start &amp;demo cluster</source>
            <translation>启动演示集群(&amp;D)</translation>
        </message>
        <message>
            <source>Command copied to the clipboard.</source>
            <translation>命令已复制到剪贴板。</translation>
        </message>
        <message>
            <source>Program copied. Save it as %1 and follow the instructions at its top.</source>
            <translation>已复制程序。请将其保存为 %1，并按文件开头的说明操作。</translation>
        </message>
        <message>
            <source>Your own program can join at %1.</source>
            <translation>你自己的程序可通过 %1 加入。</translation>
        </message>
        <message>
            <source>Not connected</source>
            <translation>未连接</translation>
        </message>
        <message>
            <source>Heal</source>
            <translation>恢复</translation>
        </message>
        <message>
            <source>Cause a fault</source>
            <translation>制造故障</translation>
        </message>
        <message>
            <source>Kill %1</source>
            <translation>终止 %1</translation>
        </message>
        <message>
            <source>Stop the node without a graceful leave</source>
            <translation>直接停止节点，不发送离开通知</translation>
        </message>
        <message>
            <source>Freeze %1</source>
            <translation>冻结 %1</translation>
        </message>
        <message>
            <source>Add packet loss to %1</source>
            <translation>让 %1 丢包</translation>
        </message>
        <message>
            <source>Drop about a third of the node&apos;s UDP packets</source>
            <translation>丢弃该节点约三分之一的 UDP 数据包</translation>
        </message>
        <message>
            <source>Partition zone %1</source>
            <translation>使可用区 %1 发生分区</translation>
        </message>
        <message>
            <source>The cluster is already partitioned</source>
            <translation>集群已处于分区状态</translation>
        </message>
        <message>
            <source>Restart %1</source>
            <translation>重启 %1</translation>
        </message>
        <message>
            <source>Start the node again at its previous address</source>
            <translation>在原地址重新启动节点</translation>
        </message>
        <message>
            <source>End all faults, and restart killed nodes</source>
            <translation>结束所有故障，并重启被终止的节点</translation>
        </message>
        <message>
            <source>Copy join address %1</source>
            <translation>复制加入地址 %1</translation>
        </message>
        <message>
            <source>Nodes relay broadcasts</source>
            <translation>节点转发广播</translation>
        </message>
        <message>
            <source>memberlist does not relay a broadcast. A program must queue it again in NotifyMsg.</source>
            <translation>memberlist 不会转发广播。程序必须在 NotifyMsg 中将其重新加入队列。</translation>
        </message>
        <message>
            <source>The nodes no longer relay. Send a broadcast to see which nodes it misses.</source>
            <translation>节点已停止转发。发送一条广播，查看它会遗漏哪些节点。</translation>
        </message>
        <message>
            <source>The nodes relay broadcasts again.</source>
            <translation>节点已恢复转发广播。</translation>
        </message>
        <message>
            <source>Serf always relays user events and queries</source>
            <translation>Serf 始终转发用户事件和查询</translation>
        </message>
        <message>
            <source>Add &amp;your program to the demo</source>
            <translation>将你的程序加入演示(&amp;Y)</translation>
        </message>
        <message>
            <source>Separate this zone, which has the local node, from the other zones</source>
            <translation>将此可用区（含本地节点）与其他可用区隔开</translation>
        </message>
        <message>
            <source>Copy %1 example</source>
            <translation>复制 %1 示例</translation>
        </message>
        <message>
            <source>crashed</source>
            <translation>已崩溃</translation>
        </message>
        <message>
            <source>frozen</source>
            <translation>已冻结</translation>
        </message>
        <message>
            <source>packet loss</source>
            <translation>丢包</translation>
        </message>
        <message>
            <source>partitioned</source>
            <translation>已分区</translation>
        </message>
        <message>
            <source>Add a node</source>
            <translation>添加节点</translation>
        </message>
        <message>
            <source>Start another node, which joins through one peer</source>
            <translation>启动另一个节点，它通过一个对等节点加入</translation>
        </message>
        <message>
            <source>The demo has its maximum number of nodes</source>
            <translation>演示的节点数已达上限</translation>
        </message>
        <message>
            <source>A frozen node accepts connections but handles nothing</source>
            <translation>冻结的节点会接受连接，但不处理任何内容</translation>
        </message>
        <message>
            <source>Make %1 leave</source>
            <translation>让 %1 离开</translation>
        </message>
        <message>
            <source>Announce a graceful leave, then stop the node</source>
            <translation>宣告优雅离开，然后停止该节点</translation>
        </message>
        <message>
            <source>Resume %1</source>
            <translation>恢复 %1</translation>
        </message>
        <message>
            <source>Let the frozen node continue</source>
            <translation>让冻结的节点继续运行</translation>
        </message>
    </context>
    <context>
        <name>FreeLabBar</name>
        <message>
            <source>Experiments</source>
            <translation>实验</translation>
        </message>
        <message>
            <source>Actions</source>
            <translation>操作</translation>
        </message>
        <message>
            <source>Undo</source>
            <translation>撤销</translation>
        </message>
        <message>
            <source>Time</source>
            <translation>时间</translation>
        </message>
        <message>
            <source>Actions on %1</source>
            <translation>对 %1 的操作</translation>
        </message>
        <message>
            <source>No action to undo</source>
            <translation>没有可撤销的操作</translation>
        </message>
        <message>
            <source>Repair all links, and resume all slow and frozen nodes</source>
            <translation>修复所有链路，并恢复所有变慢和冻结的节点</translation>
        </message>
        <message>
            <source>Back to lesson</source>
            <translation>返回本课</translation>
        </message>
        <message>
            <source>Select a node first</source>
            <translation>请先选中一个节点</translation>
        </message>
    </context>
    <context>
        <name>LabController</name>
        <message>
            <source>Open free &amp;lab</source>
            <translation>打开自由实验(&amp;L)</translation>
        </message>
        <message>
            <source>Cannot open lab</source>
            <translation>无法打开实验室</translation>
        </message>
    </context>
    <context>
        <name>LabWindow</name>
        <message>
            <source>Lab</source>
            <translation>实验室</translation>
        </message>
        <message>
            <source>&amp;File</source>
            <translation>文件(&amp;F)</translation>
        </message>
        <message>
            <source>&amp;New free lab…</source>
            <translation>新建自由实验(&amp;N)…</translation>
        </message>
        <message>
            <source>&amp;Open…</source>
            <translation>打开(&amp;O)…</translation>
        </message>
        <message>
            <source>Open</source>
            <translation>打开</translation>
        </message>
        <message>
            <source>Lab runs and scripts (*.run *.demo)</source>
            <translation>实验运行记录和脚本 (*.run *.demo)</translation>
        </message>
        <message>
            <source>All files (*)</source>
            <translation>所有文件 (*)</translation>
        </message>
        <message>
            <source>&amp;Save run…</source>
            <translation>保存运行记录(&amp;S)…</translation>
        </message>
        <message>
            <source>&amp;Export as image…</source>
            <translation>导出为图片(&amp;E)…</translation>
        </message>
        <message>
            <source>Save a &amp;copy of this lesson…</source>
            <translation>保存本课程的副本(&amp;C)…</translation>
        </message>
        <message>
            <source>Open custom lessons &amp;folder</source>
            <translation>打开自定义课程文件夹(&amp;F)</translation>
        </message>
        <message>
            <source>C&amp;lose</source>
            <translation>关闭(&amp;L)</translation>
        </message>
        <message>
            <source>&amp;View</source>
            <translation>视图(&amp;V)</translation>
        </message>
        <message>
            <source>&amp;Projector mode</source>
            <translation>投影模式(&amp;P)</translation>
        </message>
        <message>
            <source>&amp;Help</source>
            <translation>帮助(&amp;H)</translation>
        </message>
        <message>
            <source>Swimscope &amp;help</source>
            <translation>Swimscope 帮助(&amp;H)</translation>
        </message>
        <message>
            <source>Free lab</source>
            <translation>自由实验</translation>
        </message>
        <message>
            <source>Available in an exercise and in the free lab</source>
            <translation>仅在练习和自由实验中可用</translation>
        </message>
        <message>
            <source>No lesson is open</source>
            <translation>没有打开的课程</translation>
        </message>
        <message>
            <source>The lab shows at most %1 nodes. Run larger clusters with “swimscope-node simulate”.</source>
            <translation>实验室最多显示 %1 个节点。更大的集群请使用“swimscope-node simulate”运行。</translation>
        </message>
        <message>
            <source>The lesson no longer exists.</source>
            <translation>该课程已不存在。</translation>
        </message>
        <message>
            <source>Cannot open %1: %2</source>
            <translation>无法打开 %1：%2</translation>
        </message>
        <message>
            <source>Cannot open lab</source>
            <translation>无法打开实验室</translation>
        </message>
        <message>
            <source>Cannot save file</source>
            <translation>无法保存文件</translation>
        </message>
        <message>
            <source>Save run</source>
            <translation>保存运行记录</translation>
        </message>
        <message>
            <source>lab</source>
            <translation>实验室</translation>
        </message>
        <message>
            <source>Lab runs (*.run)</source>
            <translation>实验室运行记录 (*.run)</translation>
        </message>
        <message>
            <source>Save lesson copy</source>
            <translation>保存课程副本</translation>
        </message>
        <message>
            <source>Lessons (*.demo)</source>
            <translation>课程 (*.demo)</translation>
        </message>
        <message>
            <source>Export as image</source>
            <translation>导出为图片</translation>
        </message>
        <message>
            <source>PNG images (*.png)</source>
            <translation>PNG 图像 (*.png)</translation>
        </message>
        <message>
            <source>SVG images (*.svg)</source>
            <translation>SVG 图像 (*.svg)</translation>
        </message>
        <message>
            <source>Cannot open folder</source>
            <translation>无法打开文件夹</translation>
        </message>
        <message>
            <source>Custom lessons folder: %1</source>
            <translation>自定义课程文件夹：%1</translation>
        </message>
        <message>
            <source>Contents</source>
            <translation>目录</translation>
        </message>
        <message>
            <source>Exit projector mode</source>
            <translation>退出投影模式</translation>
        </message>
    </context>
    <context>
        <name>LabWorkspace</name>
        <message>
            <source>Lesson</source>
            <translation>课程</translation>
        </message>
        <message>
            <source>Protocol</source>
            <translation>协议</translation>
        </message>
        <message>
            <source>Repeat this run with another protocol</source>
            <translation>用另一种协议重复本次运行</translation>
        </message>
        <message>
            <source>Free lab</source>
            <translation>自由实验</translation>
        </message>
        <message>
            <source>Step %1 of %2</source>
            <translation>第 %1 步，共 %2 步</translation>
        </message>
        <message>
            <source>The run differs from its script: %1</source>
            <translation>运行结果与脚本不符：%1</translation>
        </message>
        <message>
            <source>The replay differs from the saved run.</source>
            <translation>回放与保存的运行记录不一致。</translation>
        </message>
        <message>
            <source>Contents</source>
            <translation>目录</translation>
        </message>
    </context>
    <context>
        <name>LessonLibrary</name>
        <message>
            <source>Custom</source>
            <translation>自定义</translation>
        </message>
    </context>
    <context>
        <name>LessonProgress</name>
        <message>
            <source>Lesson steps</source>
            <translation>课程步骤</translation>
        </message>
        <message>
            <source>Click a step to jump to it</source>
            <translation>点击步骤即可跳转</translation>
        </message>
    </context>
    <context>
        <name>PlaybackControls</name>
        <message>
            <source>Play or pause the simulation (F5)</source>
            <translation>播放或暂停模拟 (F5)</translation>
        </message>
        <message>
            <source>Slow motion follows the packets of the selected node</source>
            <translation>慢动作会跟随所选节点的数据包</translation>
        </message>
        <message>
            <source>Advance to the next caption, or else to the next packet or decision (F6)</source>
            <translation>前进到下一条解说；没有解说时，前进到下一个数据包或决策 (F6)</translation>
        </message>
    </context>
    <context>
        <name>SceneLabels</name>
        <message>
            <source>%1 (%2 min)</source>
            <translation>%1（%2 分钟）</translation>
        </message>
    </context>
    <context>
        <name>SceneView</name>
        <message>
            <source>Cluster</source>
            <translation>集群</translation>
        </message>
        <message>
            <source>Press the arrow keys to select a node or a packet.</source>
            <translation>按方向键选择节点或数据包。</translation>
        </message>
    </context>
    <context>
        <name>SidePanel</name>
        <message>
            <source>Node</source>
            <translation>节点</translation>
        </message>
        <message>
            <source>State</source>
            <translation>状态</translation>
        </message>
        <message>
            <source>Incarnation</source>
            <translation>Incarnation</translation>
        </message>
        <message>
            <source>Timer</source>
            <translation>计时器</translation>
        </message>
        <message>
            <source>Decision log</source>
            <translation>决策日志</translation>
        </message>
        <message>
            <source>Spread of the latest update</source>
            <translation>最新更新的传播</translation>
        </message>
        <message>
            <source>No selection</source>
            <translation>未选择</translation>
        </message>
        <message>
            <source>Click a node to see its member list and decisions, or click a packet to see its contents.</source>
            <translation>单击节点可查看它的成员表和决策，单击数据包可查看其内容。</translation>
        </message>
        <message>
            <source>Member list of %1</source>
            <translation>%1 的成员表</translation>
        </message>
        <message>
            <source>The node is not running.</source>
            <translation>该节点未运行。</translation>
        </message>
        <message>
            <source>Health score: %1</source>
            <translation>本地健康系数：%1</translation>
        </message>
        <message>
            <source>%1, from %2 to %3</source>
            <translation>%1，从 %2 到 %3</translation>
        </message>
        <message>
            <source>Updates in the packet</source>
            <translation>数据包中的更新</translation>
        </message>
        <message>
            <source>Sent: %1</source>
            <translation>发送：%1</translation>
        </message>
        <message>
            <source>Arrival: %1</source>
            <translation>到达：%1</translation>
        </message>
        <message>
            <source>lost</source>
            <translation>已丢失</translation>
        </message>
        <message>
            <source>Size: %1</source>
            <translation>大小：%1</translation>
        </message>
        <message>
            <source>Data: %1</source>
            <translation>数据：%1</translation>
        </message>
        <message>
            <source>Payload: %1</source>
            <translation>载荷：%1</translation>
        </message>
        <message>
            <source>Updates: %1</source>
            <translation>更新：%1</translation>
        </message>
        <message>
            <source>%1: %2</source>
            <translation>%1：%2</translation>
        </message>
        <message>
            <source>Nodes</source>
            <translation>节点</translation>
        </message>
        <message>
            <source>“%1” reached %2 of %3 nodes in %4</source>
            <translation>“%1”在 %4 内到达了 %3 个节点中的 %2 个</translation>
        </message>
    </context>
    <context>
        <name>PacketInspector</name>
        <message>
            <source>The bytes were not captured.</source>
            <translation>未捕获这些字节。</translation>
        </message>
        <message>
            <source>The bytes are withheld, because they may contain gossip keys.</source>
            <translation>这些字节可能包含 gossip 密钥，因此已隐去。</translation>
        </message>
        <message>
            <source>Only the first %1 of %2 were captured.</source>
            <translation>共 %2，仅捕获了前 %1。</translation>
        </message>
        <message>
            <source>%1: %2</source>
            <comment>field and value</comment>
            <translation>%1：%2</translation>
        </message>
        <message>
            <source>Layers and fields of the packet</source>
            <translation>数据包的各层和字段</translation>
        </message>
        <message>
            <source>Bytes of the selected part</source>
            <translation>所选部分的字节</translation>
        </message>
        <message>
            <source>Select a packet to inspect its layers and bytes.</source>
            <translation>选择一个数据包以查看其各层和字节。</translation>
        </message>
    </context>
    <context>
        <name>PacketLogModel</name>
        <message>
            <source>measurement</source>
            <translation>测量</translation>
        </message>
        <message>
            <source>Time</source>
            <translation>时间</translation>
        </message>
        <message>
            <source>Transport</source>
            <translation>传输</translation>
        </message>
        <message>
            <source>Bytes</source>
            <translation>字节</translation>
        </message>
        <message>
            <source>Summary</source>
            <translation>摘要</translation>
        </message>
        <message>
            <source>From</source>
            <translation>发送方</translation>
        </message>
        <message>
            <source>To</source>
            <translation>接收方</translation>
        </message>
    </context>
    <context>
        <name>PacketsPage</name>
        <message>
            <source>The packets of this message were discarded to make room for newer ones.</source>
            <translation>此消息的数据包已被丢弃，以便为较新的数据包腾出空间。</translation>
        </message>
        <message>
            <source>Large TCP messages are captured only after this page is opened.</source>
            <translation>大型 TCP 消息仅在打开此页面后才会捕获。</translation>
        </message>
        <message>
            <source>Measurement: Swimscope polls or checks the node.</source>
            <translation>测量：Swimscope 轮询或检查该节点。</translation>
        </message>
        <message>
            <source>Measurement: part of a probe by Swimscope. A ping-req for swimscope-pulse-N normally ends with a nack.</source>
            <translation>测量：属于 Swimscope 的一次探测。针对 swimscope-pulse-N 的 ping-req 以否定应答结束属于正常情况。</translation>
        </message>
        <message>
            <source>Measurements</source>
            <translation>测量流量</translation>
        </message>
        <message>
            <source>Show the polls and probes with which Swimscope measures the cluster</source>
            <translation>显示 Swimscope 用于测量集群的轮询和探测</translation>
        </message>
        <message>
            <source>Show all packets</source>
            <translation>显示所有数据包</translation>
        </message>
        <message>
            <source>No packets match the filter. Measurements are hidden.</source>
            <translation>没有符合过滤条件的数据包。测量流量已隐藏。</translation>
        </message>
        <message>
            <source>No captured packet carries this message. The message may be older than the capture, too large, or part of a push/pull.</source>
            <translation>捕获的数据包中没有此消息。该消息可能早于捕获、过大，或包含在推拉同步中。</translation>
        </message>
        <message>
            <source>All packets are measurements, which are hidden.</source>
            <translation>所有数据包都是测量流量，已被隐藏。</translation>
        </message>
        <message>
            <source>Only the packets of the message at %1 are listed.</source>
            <translation>仅列出 %1 的消息的数据包。</translation>
        </message>
        <message>
            <source>A remote session captures packets only after this page is opened.</source>
            <translation>远程会话仅在打开此页面后才捕获数据包。</translation>
        </message>
        <message>
            <source>Packets</source>
            <translation>数据包</translation>
        </message>
        <message>
            <source>Packets, oldest first</source>
            <translation>数据包，最早的在前</translation>
        </message>
        <message>
            <source>Show the response (%1 later)</source>
            <translation>显示响应（%1 之后）</translation>
        </message>
        <message>
            <source>Show the ping (%1 earlier)</source>
            <translation>显示 ping（%1 之前）</translation>
        </message>
        <message>
            <source>No packets match the filter.</source>
            <translation>没有符合过滤条件的数据包。</translation>
        </message>
        <message>
            <source>Packets are captured only while Swimscope observes or joins a cluster. A recording and a service do not provide them.</source>
            <translation>只有在 Swimscope 观察或加入集群时才会捕获数据包。录制文件和服务不提供数据包。</translation>
        </message>
        <message>
            <source>The capture is paused.</source>
            <translation>捕获已暂停。</translation>
        </message>
        <message>
            <source>Waiting for packets.</source>
            <translation>正在等待数据包。</translation>
        </message>
        <message>
            <source>Resume</source>
            <translation>继续</translation>
        </message>
        <message>
            <source>Pause</source>
            <translation>暂停</translation>
        </message>
        <message>
            <source>No capture is running</source>
            <translation>没有正在进行的捕获</translation>
        </message>
        <message numerus="yes">
            <source>%n packet(s)</source>
            <translation>
                <numerusform>%n 个数据包</numerusform>
            </translation>
        </message>
        <message numerus="yes">
            <source>%1 of %n packet(s)</source>
            <translation>
                <numerusform>%n 个数据包中的 %1 个</numerusform>
            </translation>
        </message>
        <message>
            <source>%1, %2 dropped</source>
            <translation>%1，已丢弃 %2 个</translation>
        </message>
        <message>
            <source>Filter, e.g. type:suspect from:db-1</source>
            <translation>过滤，例如 type:suspect from:db-1</translation>
        </message>
        <message>
            <source>Older packets discarded to limit the memory use: %1. Routine traffic is discarded first.</source>
            <translation>为限制内存占用，已清除 %1 个较早的数据包。常规流量最先被清除。</translation>
        </message>
        <message>
            <source>No gossip packets were decoded.</source>
            <translation>未解码出 gossip 数据包。</translation>
        </message>
        <message>
            <source>Searching…</source>
            <translation>正在搜索…</translation>
        </message>
    </context>
    <context>
        <name>MetadataComparison</name>
        <message>
            <source>Empty</source>
            <translation>空</translation>
        </message>
        <message>
            <source>Metadata</source>
            <translation>元数据</translation>
        </message>
        <message>
            <source>Local node</source>
            <translation>本地节点</translation>
        </message>
        <message>
            <source>Whole value</source>
            <translation>完整内容</translation>
        </message>
        <message>
            <source>Edit the whole value under Details.</source>
            <translation>请在“详情”中编辑完整的值。</translation>
        </message>
        <message>
            <source>The peer uses %1, but the local node uses %2.</source>
            <translation>对端使用 %1，而本地节点使用 %2。</translation>
        </message>
        <message>
            <source>Needed if nodes connect to it</source>
            <translation>若节点会连接此处，则需填写</translation>
        </message>
        <message>
            <source>Optional</source>
            <translation>可选</translation>
        </message>
        <message>
            <source>Fill in only the fields that the program needs, because it may act on them. It may read the others as zero or empty.</source>
            <translation>该程序可能会使用这些值，因此请只填写它需要的字段。其余字段可能被当作零值或空值。</translation>
        </message>
    </context>
    <context>
        <name>ClusterPage</name>
        <message>
            <source>Cluster</source>
            <translation>集群</translation>
        </message>
    </context>
    <context>
        <name>ClusterMap</name>
        <message>
            <source>No groups</source>
            <translation>不分组</translation>
        </message>
        <message>
            <source>Group the nodes by a tag</source>
            <translation>按标签对节点分组</translation>
        </message>
        <message>
            <source>By %1</source>
            <translation>按 %1 分组</translation>
        </message>
        <message>
            <source>pod</source>
            <translation>Pod</translation>
        </message>
        <message>
            <source>remote host</source>
            <translation>远程主机</translation>
        </message>
        <message>
            <source>recording</source>
            <translation>录制</translation>
        </message>
        <message>
            <source>service</source>
            <translation>服务</translation>
        </message>
        <message>
            <source>this host</source>
            <translation>本机</translation>
        </message>
        <message>
            <source>Selected message: %1</source>
            <translation>所选消息：%1</translation>
        </message>
        <message>
            <source>No packets in a replay</source>
            <translation>回放不含数据包</translation>
        </message>
        <message>
            <source>No packet capture</source>
            <translation>未捕获数据包</translation>
        </message>
        <message>
            <source>No packets at this size</source>
            <translation>此尺寸下不显示数据包</translation>
        </message>
        <message>
            <source>No packets until you open Packets</source>
            <translation>打开“数据包”页面后才显示数据包</translation>
        </message>
        <message>
            <source>No packets: capture paused</source>
            <translation>无数据包：捕获已暂停</translation>
        </message>
        <message>
            <source>Swimscope’s measurements only</source>
            <translation>仅 Swimscope 的测量数据包</translation>
        </message>
        <message>
            <source>Packets of the local node only</source>
            <translation>仅本地节点的数据包</translation>
        </message>
        <message>
            <source>Select a message to follow it</source>
            <translation>选择一条消息以跟踪它</translation>
        </message>
    </context>
    <context>
        <name>MapText</name>
        <message>
            <source>first copy from %1 at %2</source>
            <translation>首个副本来自 %1（%2）</translation>
        </message>
        <message>
            <source>%1 groups</source>
            <translation>%1 个组</translation>
        </message>
        <message>
            <source>no %1</source>
            <translation>无 %1</translation>
        </message>
        <message>
            <source>Other nodes</source>
            <translation>其他节点</translation>
        </message>
        <message>
            <source>Group %1</source>
            <translation>第 %1 组</translation>
        </message>
        <message>
            <source>message</source>
            <translation>消息</translation>
        </message>
        <message>
            <source>error</source>
            <translation>错误</translation>
        </message>
        <message>
            <source>Partition:
%1 groups</source>
            <translation>分区：
%1 个组</translation>
        </message>
        <message>
            <source>%1 of %2 tested
links down</source>
            <translation>已测 %2 条链路
%1 条中断</translation>
        </message>
        <message>
            <source>no ack</source>
            <translation>无 ack</translation>
        </message>
        <message>
            <source>at most %1 s</source>
            <translation>最多 %1 秒</translation>
        </message>
        <message>
            <source>%1 %2</source>
            <comment>count and state</comment>
            <translation>%1 个%2</translation>
        </message>
        <message>
            <source>Nodes</source>
            <translation>节点</translation>
        </message>
        <message>
            <source>%1 more</source>
            <translation>另有 %1 个</translation>
        </message>
        <message>
            <source>Cluster map</source>
            <translation>集群拓扑图</translation>
        </message>
        <message>
            <source>local node</source>
            <translation>本地节点</translation>
        </message>
        <message>
            <source>First copy</source>
            <translation>首个副本</translation>
        </message>
        <message>
            <source>Not shown: %1 dead or left</source>
            <translation>未显示：%1 个已失效或已离开的节点</translation>
        </message>
        <message>
            <source>Ping or ack</source>
            <translation>ping 或 ack</translation>
        </message>
        <message>
            <source>Push/pull</source>
            <translation>推拉同步</translation>
        </message>
        <message>
            <source>Message</source>
            <translation>消息</translation>
        </message>
    </context>
    <context>
        <name>ContentsPage</name>
        <message>
            <source>SWIM and memberlist, step by step</source>
            <translation>一步步学习 SWIM 与 memberlist</translation>
        </message>
        <message>
            <source>Open free lab</source>
            <translation>打开自由实验</translation>
        </message>
        <message>
            <source>Done</source>
            <translation>已完成</translation>
        </message>
        <message>
            <source>%1 of %2 lessons done</source>
            <translation>已完成 %1 课，共 %2 课</translation>
        </message>
        <message>
            <source>Start lesson %1</source>
            <translation>开始第 %1 课</translation>
        </message>
        <message>
            <source>Start again</source>
            <translation>从头开始</translation>
        </message>
        <message>
            <source>The first lesson is an overview. A lesson with an exercise is done when the exercise is solved.</source>
            <translation>第一课是概览。带练习的课在解出练习后才算完成。</translation>
        </message>
    </context>
    <context>
        <name>NewLabDialog</name>
        <message>
            <source>New free lab</source>
            <translation>新建自由实验</translation>
        </message>
        <message>
            <source>Protocol</source>
            <translation>协议</translation>
        </message>
        <message>
            <source>Timing</source>
            <translation>时间参数</translation>
        </message>
        <message>
            <source>Each of N nodes sends an update RetransmitMult × ⌈log₁₀(N + 1)⌉ times</source>
            <translation>N 个节点中的每一个都会将一条更新发送 RetransmitMult × ⌈log₁₀(N + 1)⌉ 次</translation>
        </message>
        <message>
            <source>Cancel</source>
            <translation>取消</translation>
        </message>
        <message>
            <source>Start</source>
            <translation>开始</translation>
        </message>
    </context>
    <context>
        <name>NoticeBar</name>
        <message>
            <source>More</source>
            <translation>展开</translation>
        </message>
        <message>
            <source>Less</source>
            <translation>收起</translation>
        </message>
        <message>
            <source>%1 more</source>
            <translation>另有 %1 条</translation>
        </message>
    </context>
    <context>
        <name>BroadcastQueueView</name>
        <message>
            <source>Broadcast queue</source>
            <translation>广播队列</translation>
        </message>
        <message>
            <source>Next %1 of %2 queued</source>
            <translation>%2 条排队中，显示前 %1 条</translation>
        </message>
        <message>
            <source>%1 queued</source>
            <translation>%1 条排队中</translation>
        </message>
        <message>
            <source>%1 of %2 sent</source>
            <translation>已发送 %1/%2 次</translation>
        </message>
        <message>
            <source>Finished</source>
            <translation>已结束</translation>
        </message>
    </context>
    <context>
        <name>KeysDialog</name>
        <message>
            <source>Keys of the local node</source>
            <translation>本地节点的密钥</translation>
        </message>
        <message>
            <source>The primary key encrypts, and every key decrypts. Add a key on all nodes before making it primary. Changes apply only to this session.</source>
            <translation>主密钥用于加密，所有密钥都可用于解密。请先在所有节点上添加密钥，再将其设为主密钥。更改仅对本次会话有效。</translation>
        </message>
        <message>
            <source>Key in Base64 or hex</source>
            <translation>Base64 或十六进制密钥</translation>
        </message>
        <message>
            <source>Add</source>
            <translation>添加</translation>
        </message>
        <message>
            <source>Make primary</source>
            <translation>设为主密钥</translation>
        </message>
        <message>
            <source>Remove</source>
            <translation>移除</translation>
        </message>
        <message>
            <source>Close</source>
            <translation>关闭</translation>
        </message>
        <message>
            <source>Invalid key: expected one key of 16, 24 or 32 bytes in Base64 or hex</source>
            <translation>密钥无效：应为一个 16、24 或 32 字节的 Base64 或十六进制密钥</translation>
        </message>
        <message>
            <source>The first four digits of the key’s SHA-256</source>
            <translation>密钥 SHA-256 的前四位</translation>
        </message>
        <message>
            <source>Fingerprint %1</source>
            <translation>指纹 %1</translation>
        </message>
    </context>
    <context>
        <name>LocalNodeSection</name>
        <message>
            <source>None</source>
            <translation>无</translation>
        </message>
        <message>
            <source>Push/pull state</source>
            <translation>推拉同步状态</translation>
        </message>
        <message>
            <source>Ack payload</source>
            <translation>应答载荷</translation>
        </message>
        <message>
            <source>Timing</source>
            <translation>时间参数</translation>
        </message>
        <message>
            <source>Encryption</source>
            <translation>加密</translation>
        </message>
        <message>
            <source>Health score</source>
            <translation>本地健康系数</translation>
        </message>
        <message numerus="yes">
            <source>Probe every %1; gossip to %n node(s) every %2</source>
            <translation>
                <numerusform>每 %1探测一次；每 %2向 %n 个节点发送 gossip</numerusform>
            </translation>
        </message>
        <message>
            <source>Off</source>
            <translation>关闭</translation>
        </message>
        <message numerus="yes">
            <source>%n key(s)</source>
            <translation>
                <numerusform>%n 个密钥</numerusform>
            </translation>
        </message>
        <message>
            <source>%1 of %2 (healthy)</source>
            <translation>%1/%2（健康）</translation>
        </message>
        <message>
            <source>%1 of %2 (degraded, so probes are slower)</source>
            <translation>%1/%2（已降级，探测变慢）</translation>
        </message>
    </context>
    <context>
        <name>WatchController</name>
        <message>
            <source>The broadcast queue and the internal state are shown only live in Join mode. They are not recorded.</source>
            <translation>广播队列和内部状态仅在加入模式下实时显示，不会被记录。</translation>
        </message>
        <message>
            <source>The health score and the broadcast queue are shown only while the local node runs.</source>
            <translation>本地健康系数和广播队列仅在本地节点运行时显示。</translation>
        </message>
    </context>
    <context>
        <name>NewClusterDialog</name>
        <message>
            <source>Start a new cluster</source>
            <translation>启动新集群</translation>
        </message>
        <message>
            <source>Node name</source>
            <translation>节点名称</translation>
        </message>
        <message>
            <source>Port</source>
            <translation>端口</translation>
        </message>
        <message>
            <source>Cancel</source>
            <translation>取消</translation>
        </message>
        <message>
            <source>Start cluster</source>
            <translation>启动集群</translation>
        </message>
        <message>
            <source>Invalid port: expected a number from 1 to 65535</source>
            <translation>端口无效：应为 1 到 65535 之间的数字</translation>
        </message>
        <message numerus="yes">
            <source>and %n more</source>
            <translation>
                <numerusform>另有 %n 个</numerusform>
            </translation>
        </message>
        <message>
            <source>Swimscope runs the first node, without encryption. Any host that reaches one of its addresses can join it.</source>
            <translation>Swimscope 将运行第一个节点（不加密）。任何能访问其任一地址的主机都可以加入。</translation>
        </message>
        <message>
            <source>Listens on</source>
            <translation>监听地址</translation>
        </message>
        <message>
            <source>Each program that joins receives the metadata and may parse it.</source>
            <translation>每个加入的程序都会收到此元数据，并可能解析它。</translation>
        </message>
        <message>
            <source>Metadata</source>
            <translation>元数据</translation>
        </message>
    </context>
    <context>
        <name>CaptureController</name>
        <message>
            <source>Gossip key (base64)</source>
            <translation>Gossip 密钥（base64）</translation>
        </message>
        <message>
            <source>Apply</source>
            <translation>应用</translation>
        </message>
        <message>
            <source>Open key file…</source>
            <translation>打开密钥文件…</translation>
        </message>
        <message>
            <source>Copy command</source>
            <translation>复制命令</translation>
        </message>
        <message>
            <source>Stop reading</source>
            <translation>停止读取</translation>
        </message>
        <message>
            <source>Command copied</source>
            <translation>已复制命令</translation>
        </message>
        <message>
            <source>Reading the pipe. Gossip packets: %1</source>
            <translation>正在读取管道。Gossip 数据包：%1</translation>
        </message>
        <message>
            <source>%1% read. Gossip packets: %2</source>
            <translation>已读取 %1%。Gossip 数据包：%2</translation>
        </message>
        <message>
            <source>Stopped. Gossip packets: %1</source>
            <translation>已停止。Gossip 数据包：%1</translation>
        </message>
        <message>
            <source>Stopped at %1%. Gossip packets: %2</source>
            <translation>已在 %1% 处停止。Gossip 数据包：%2</translation>
        </message>
        <message>
            <source>Gossip packets: %1</source>
            <translation>Gossip 数据包：%1</translation>
        </message>
        <message>
            <source>A pipe cannot be read again. Restart Swimscope with the key or label.</source>
            <translation>管道无法重新读取。请指定密钥或标签（label）后重启 Swimscope。</translation>
        </message>
        <message>
            <source>Partial capture</source>
            <translation>部分抓包</translation>
        </message>
        <message>
            <source>Capture</source>
            <translation>抓包</translation>
        </message>
        <message>
            <source>No gossip has been read.</source>
            <translation>未读取到 gossip。</translation>
        </message>
        <message>
            <source>Label (empty for any)</source>
            <translation>标签（留空表示任意）</translation>
        </message>
        <message>
            <source>Open key file</source>
            <translation>打开密钥文件</translation>
        </message>
        <message>
            <source>All files (*)</source>
            <translation>所有文件 (*)</translation>
        </message>
        <message>
            <source>Gossip from %1 to %2</source>
            <translation>%1 至 %2 的 gossip</translation>
        </message>
    </context>
    <context>
        <name>ExperimentDialog</name>
        <message>
            <source>Cannot save file</source>
            <translation>无法保存文件</translation>
        </message>
        <message>
            <source>CSV files (*.csv)</source>
            <translation>CSV 文件 (*.csv)</translation>
        </message>
        <message>
            <source>Close</source>
            <translation>关闭</translation>
        </message>
        <message>
            <source>Cancel</source>
            <translation>取消</translation>
        </message>
        <message>
            <source>The experiment is still running</source>
            <translation>实验仍在运行</translation>
        </message>
        <message>
            <source>Export CSV</source>
            <translation>导出 CSV</translation>
        </message>
        <message>
            <source>Export CSV…</source>
            <translation>导出 CSV…</translation>
        </message>
        <message>
            <source>Run experiment</source>
            <translation>运行实验</translation>
        </message>
    </context>
    <context>
        <name>LessonBar</name>
        <message>
            <source>Try again</source>
            <translation>重试</translation>
        </message>
        <message>
            <source>Show hint</source>
            <translation>显示提示</translation>
        </message>
        <message>
            <source>Play solution</source>
            <translation>播放解答</translation>
        </message>
        <message>
            <source>Back</source>
            <translation>上一步</translation>
        </message>
        <message>
            <source>Run experiment</source>
            <translation>运行实验</translation>
        </message>
        <message>
            <source>Open in free lab</source>
            <translation>在自由实验中打开</translation>
        </message>
        <message>
            <source>Continue</source>
            <translation>继续</translation>
        </message>
        <message>
            <source>Next lesson</source>
            <translation>下一课</translation>
        </message>
        <message>
            <source>Show contents</source>
            <translation>显示目录</translation>
        </message>
        <message>
            <source>No action has been applied yet</source>
            <translation>尚未执行任何操作</translation>
        </message>
        <message>
            <source>This is the first step</source>
            <translation>这已是第一步</translation>
        </message>
    </context>
    <context>
        <name>MetadataEditor</name>
        <message>
            <source>Empty</source>
            <translation>空</translation>
        </message>
        <message>
            <source>Invalid tag “%1”: expected key=value</source>
            <translation>标签“%1”无效：应为 key=value</translation>
        </message>
        <message>
            <source>Invalid tag “%1”: duplicate key</source>
            <translation>标签“%1”无效：键重复</translation>
        </message>
        <message>
            <source>Invalid size of %1 bytes: expected at most %2</source>
            <translation>大小 %1 字节无效：最多 %2 字节</translation>
        </message>
        <message>
            <source>Enter one key=value pair per line.</source>
            <translation>每行输入一个 key=value。</translation>
        </message>
        <message>
            <source>The spaces mark a Swimscope node without adding a JSON field.</source>
            <translation>这些空格用于标识 Swimscope 节点，而无需添加 JSON 字段。</translation>
        </message>
    </context>
    <context>
        <name>ConsoleRow</name>
        <message numerus="yes">
            <source>%n node(s)</source>
            <translation>
                <numerusform>%n 个节点</numerusform>
            </translation>
        </message>
        <message>
            <source>+%1 ms</source>
            <translation>+%1 毫秒</translation>
        </message>
        <message>
            <source>%1 Select “Store message payloads” in History settings.</source>
            <translation>%1 请在历史记录设置中选中“保存消息载荷”。</translation>
        </message>
    </context>
    <context>
        <name>CellDetailsView</name>
        <message>
            <source>Cell details</source>
            <translation>单元格详情</translation>
        </message>
        <message>
            <source>Show node</source>
            <translation>显示节点</translation>
        </message>
        <message>
            <source>Details</source>
            <translation>详情</translation>
        </message>
    </context>
    <context>
        <name>ComparePage</name>
        <message>
            <source>Compare</source>
            <translation>比较</translation>
        </message>
        <message>
            <source>States</source>
            <translation>状态</translation>
        </message>
        <message>
            <source>Links</source>
            <translation>链路</translation>
        </message>
        <message>
            <source>Metadata</source>
            <translation>元数据</translation>
        </message>
        <message>
            <source>Application state</source>
            <translation>应用状态</translation>
        </message>
        <message>
            <source>Disagreements only</source>
            <translation>仅显示分歧</translation>
        </message>
        <message>
            <source>Select the next failed probe</source>
            <translation>选择下一个失败的探测</translation>
        </message>
        <message>
            <source>Refresh</source>
            <translation>刷新</translation>
        </message>
        <message>
            <source>Poll all nodes again</source>
            <translation>重新轮询所有节点</translation>
        </message>
        <message>
            <source>Measure</source>
            <translation>测量</translation>
        </message>
        <message>
            <source>Measure connectivity between all nodes</source>
            <translation>测量所有节点之间的连通性</translation>
        </message>
        <message>
            <source>Comparison (rows are nodes, columns are observers)</source>
            <translation>比较（行是节点，列是观察者）</translation>
        </message>
        <message>
            <source>Polling is not available in this session.</source>
            <translation>当前会话无法轮询。</translation>
        </message>
        <message>
            <source>No current member lists disagree.</source>
            <translation>当前的成员表之间没有分歧。</translation>
        </message>
        <message>
            <source>No node has returned its member list.</source>
            <translation>尚无节点返回成员表。</translation>
        </message>
        <message>
            <source>Measuring connectivity between all nodes…</source>
            <translation>正在测量所有节点之间的连通性…</translation>
        </message>
        <message>
            <source>No links have been measured. Click Measure to have each node ping every other node.</source>
            <translation>尚未测量链路。点击“测量”可让每个节点 ping 其他所有节点。</translation>
        </message>
        <message>
            <source>Failed probes (%1)</source>
            <translation>失败的探测（%1）</translation>
        </message>
        <message>
            <source>A measurement is in progress.</source>
            <translation>正在测量。</translation>
        </message>
        <message>
            <source>The member lists agree on the metadata of every node.</source>
            <translation>各成员列表中每个节点的元数据均一致。</translation>
        </message>
    </context>
    <context>
        <name>DeliveryListModel</name>
        <message>
            <source>First copy from %1</source>
            <translation>首个副本来自 %1</translation>
        </message>
        <message>
            <source>Confirmed after</source>
            <translation>确认时间</translation>
        </message>
        <message>
            <source>Sent after</source>
            <translation>发出时间</translation>
        </message>
        <message>
            <source>Failed after</source>
            <translation>失败时间</translation>
        </message>
    </context>
    <context>
        <name>DeliveryView</name>
        <message>
            <source>Delivery</source>
            <translation>送达情况</translation>
        </message>
        <message>
            <source>Result per node</source>
            <translation>各节点的结果</translation>
        </message>
        <message>
            <source>%1.</source>
            <translation>%1。</translation>
        </message>
    </context>
    <context>
        <name>IncidentTable</name>
        <message>
            <source>Incidents in this time range</source>
            <translation>此时间范围内的故障</translation>
        </message>
        <message>
            <source>No incidents in this time range</source>
            <translation>此时间范围内没有故障</translation>
        </message>
    </context>
    <context>
        <name>Inspector</name>
        <message>
            <source>Inspector</source>
            <translation>检查器</translation>
        </message>
    </context>
    <context>
        <name>LinkComparison</name>
        <message>
            <source>Target</source>
            <translation>目标节点</translation>
        </message>
        <message>
            <source>Probed by</source>
            <translation>探测方</translation>
        </message>
        <message>
            <source>Verdict</source>
            <translation>判定</translation>
        </message>
        <message>
            <source>same node</source>
            <translation>同一节点</translation>
        </message>
        <message>
            <source>node down</source>
            <translation>节点已下线</translation>
        </message>
        <message>
            <source>not measured</source>
            <translation>未测量</translation>
        </message>
        <message>
            <source>no response</source>
            <translation>无响应</translation>
        </message>
        <message>
            <source>unreachable</source>
            <translation>不可达</translation>
        </message>
        <message>
            <source>reachable</source>
            <translation>可达</translation>
        </message>
        <message>
            <source>failed</source>
            <translation>失败</translation>
        </message>
        <message>
            <source>reachable (RTT %1)</source>
            <translation>可达（RTT %1）</translation>
        </message>
        <message>
            <source>Link from %1</source>
            <translation>来自 %1 的链路</translation>
        </message>
        <message>
            <source>Indirect probe</source>
            <translation>间接探测</translation>
        </message>
        <message>
            <source>Reverse</source>
            <translation>反向</translation>
        </message>
        <message>
            <source>%1 is down, so its links cannot be measured.</source>
            <translation>%1 已下线，无法测量其链路。</translation>
        </message>
        <message>
            <source>An outage has invalidated the last result.</source>
            <translation>上次结果已因中断而作废。</translation>
        </message>
        <message>
            <source>Swimscope skips a pair unless a member list has both nodes alive, because a probe could merge separate clusters.</source>
            <translation>除非某个成员表中两个节点均存活，否则 Swimscope 会跳过该节点对，因为探测可能合并相互独立的集群。</translation>
        </message>
        <message>
            <source>%1 did not respond to the request, so the link was not tested.</source>
            <translation>%1 未响应请求，因此该链路未经测试。</translation>
        </message>
        <message>
            <source>%1 pinged %2 and received no ack.</source>
            <translation>%1 向 %2 发送了 ping，但未收到应答。</translation>
        </message>
        <message>
            <source>Measured</source>
            <translation>测量时间</translation>
        </message>
        <message>
            <source>Probe timeout</source>
            <translation>探测超时</translation>
        </message>
        <message>
            <source>UDP packets</source>
            <translation>UDP 数据包</translation>
        </message>
        <message>
            <source>delivered</source>
            <translation>可送达</translation>
        </message>
        <message>
            <source>not delivered</source>
            <translation>无法送达</translation>
        </message>
        <message>
            <source>RTT (ms)</source>
            <translation>RTT（毫秒）</translation>
        </message>
        <message>
            <source>%1 of %2 links measured with indirect probes</source>
            <translation>已通过间接探测测量 %1 条链路，共 %2 条</translation>
        </message>
        <message>
            <source>%1 · measuring…</source>
            <translation>%1 · 正在测量…</translation>
        </message>
        <message>
            <source>%1 · links between partition groups may be skipped</source>
            <translation>%1 · 分区各组之间的链路可能被跳过</translation>
        </message>
    </context>
    <context>
        <name>MetaComparison</name>
        <message>
            <source>(none)</source>
            <translation>（无）</translation>
        </message>
        <message>
            <source>Value</source>
            <translation>值</translation>
        </message>
        <message>
            <source>same as in the node table</source>
            <translation>与节点表相同</translation>
        </message>
        <message>
            <source>different</source>
            <translation>不同</translation>
        </message>
        <message>
            <source>Metadata (%1)</source>
            <translation>元数据（%1）</translation>
        </message>
        <message>
            <source>different from the node table</source>
            <translation>与节点表不同</translation>
        </message>
        <message>
            <source>At %1, this entry had incarnation %2. The node has reached incarnation %3.</source>
            <translation>%1 时，此条目的 incarnation 为 %2。该节点的 incarnation 已达到 %3。</translation>
        </message>
        <message>
            <source>At %1, this entry had incarnation %2.</source>
            <translation>%1 时，此条目的 incarnation 为 %2。</translation>
        </message>
        <message>
            <source>The member lists have different metadata at incarnation %1. Only a higher incarnation replaces an entry.</source>
            <translation>各成员表在 incarnation %1 的元数据不同。只有更高的 incarnation 才能替换条目。</translation>
        </message>
        <message>
            <source>%1 instead of %2</source>
            <translation>%1，而非 %2</translation>
        </message>
    </context>
    <context>
        <name>NodeDelegate</name>
        <message>
            <source>local</source>
            <comment>marks the local node</comment>
            <translation>本地</translation>
        </message>
        <message>
            <source>unreachable</source>
            <translation>不可达</translation>
        </message>
    </context>
    <context>
        <name>OverviewView</name>
        <message>
            <source>Checked</source>
            <translation>已检查</translation>
        </message>
        <message>
            <source>Partial</source>
            <translation>部分检查</translation>
        </message>
        <message>
            <source>Pending</source>
            <translation>待完成</translation>
        </message>
        <message>
            <source>Failed</source>
            <translation>失败</translation>
        </message>
        <message>
            <source>Not checked</source>
            <translation>未检查</translation>
        </message>
        <message>
            <source>Overview</source>
            <translation>概览</translation>
        </message>
        <message>
            <source>Join address</source>
            <translation>加入地址</translation>
        </message>
        <message>
            <source>Copy</source>
            <translation>复制</translation>
        </message>
        <message>
            <source>Copy the join address</source>
            <translation>复制加入地址</translation>
        </message>
        <message>
            <source>Gossip pools</source>
            <translation>Gossip 池</translation>
        </message>
        <message>
            <source>Checks</source>
            <translation>检查项</translation>
        </message>
        <message>
            <source>Show evidence</source>
            <translation>显示依据</translation>
        </message>
        <message>
            <source>A capture has no findings. Select a node or a message to see its details.</source>
            <translation>抓包文件不含诊断。选择节点或消息可查看详情。</translation>
        </message>
        <message>
            <source>Last known state</source>
            <translation>最后已知的状态</translation>
        </message>
        <message>
            <source>Findings will appear here once nodes start responding.</source>
            <translation>收到节点响应后，诊断将显示在此处。</translation>
        </message>
        <message>
            <source>No findings yet, but at least one node is suspect.</source>
            <translation>暂无诊断结果，但至少有一个节点处于可疑状态。</translation>
        </message>
        <message>
            <source>No active incidents</source>
            <translation>当前没有故障</translation>
        </message>
        <message>
            <source>Show %1 more</source>
            <translation>显示另外 %1 个</translation>
        </message>
        <message>
            <source>Show all incidents</source>
            <translation>显示全部故障</translation>
        </message>
        <message>
            <source>Recommended action</source>
            <translation>建议操作</translation>
        </message>
        <message>
            <source>About RetransmitMult and relaying</source>
            <translation>关于 RetransmitMult 与转发</translation>
        </message>
        <message>
            <source>Save capture…</source>
            <translation>保存抓包…</translation>
        </message>
        <message>
            <source>Limits of the checks</source>
            <translation>检查的局限</translation>
        </message>
    </context>
    <context>
        <name>StateComparison</name>
        <message>
            <source>incarnation</source>
            <translation>incarnation</translation>
        </message>
    </context>
    <context>
        <name>ViewComparison</name>
        <message>
            <source>Node</source>
            <translation>节点</translation>
        </message>
        <message>
            <source>Reported by</source>
            <translation>报告方</translation>
        </message>
        <message>
            <source>Verdict</source>
            <translation>判定</translation>
        </message>
        <message>
            <source>Group %1</source>
            <translation>第 %1 组</translation>
        </message>
        <message>
            <source>unknown</source>
            <translation>未知</translation>
        </message>
        <message>
            <source>not listed</source>
            <translation>未列出</translation>
        </message>
        <message>
            <source>history</source>
            <comment>source of a node&apos;s state</comment>
            <translation>历史记录</translation>
        </message>
        <message>
            <source>Self-reported</source>
            <translation>自身报告</translation>
        </message>
        <message>
            <source>Reported by %1</source>
            <translation>由 %1 报告</translation>
        </message>
        <message>
            <source>State</source>
            <translation>状态</translation>
        </message>
        <message>
            <source>Since</source>
            <translation>始于</translation>
        </message>
        <message>
            <source>Last response</source>
            <translation>最近响应</translation>
        </message>
        <message>
            <source>%1 (%2 of %3 agree)</source>
            <translation>%1（%3 个中 %2 个一致）</translation>
        </message>
        <message>
            <source>First report</source>
            <translation>首次报告</translation>
        </message>
        <message>
            <source>Suspected by</source>
            <translation>怀疑方</translation>
        </message>
        <message>
            <source>own entry</source>
            <translation>自身条目</translation>
        </message>
        <message>
            <source>outdated</source>
            <translation>已过时</translation>
        </message>
        <message>
            <source>Partial response</source>
            <translation>不完整的响应</translation>
        </message>
        <message>
            <source>Member lists from %1 of %2 nodes</source>
            <translation>成员表来自 %2 个节点中的 %1 个</translation>
        </message>
        <message>
            <source>%1 · up to %2 old</source>
            <translation>%1 · 最早获取于 %2前</translation>
        </message>
    </context>
    <context>
        <name>WrappingLabel</name>
        <message>
            <source>Copy</source>
            <translation>复制</translation>
        </message>
    </context>
    <context>
        <name>NoResponseView</name>
        <message>
            <source>Swimscope keeps retrying.</source>
            <translation>Swimscope 会持续重试。</translation>
        </message>
        <message>
            <source>Details</source>
            <translation>详情</translation>
        </message>
        <message>
            <source>Hide details</source>
            <translation>隐藏详情</translation>
        </message>
        <message>
            <source>Show details</source>
            <translation>显示详情</translation>
        </message>
        <message>
            <source>Gossip key (base64)</source>
            <translation>Gossip 密钥（base64）</translation>
        </message>
        <message>
            <source>Label</source>
            <translation>标签（label）</translation>
        </message>
        <message>
            <source>Kubernetes target</source>
            <translation>Kubernetes 目标</translation>
        </message>
        <message>
            <source>Address of a node</source>
            <translation>任一节点的地址</translation>
        </message>
        <message>
            <source>Enter the address of any node in the cluster</source>
            <translation>请输入集群中任一节点的地址</translation>
        </message>
    </context>
    <context>
        <name>SavedMessageMenu</name>
        <message>
            <source>Rename</source>
            <translation>重命名</translation>
        </message>
        <message>
            <source>Delete</source>
            <translation>删除</translation>
        </message>
        <message>
            <source>Saved messages</source>
            <translation>已保存的消息</translation>
        </message>
        <message>
            <source>This cluster does not accept the message&apos;s delivery method</source>
            <translation>此集群不接受该消息的发送方式</translation>
        </message>
        <message>
            <source>Cannot read saved messages</source>
            <translation>无法读取已保存的消息</translation>
        </message>
        <message>
            <source>Save message…</source>
            <translation>保存消息…</translation>
        </message>
        <message>
            <source>Enter a valid message first</source>
            <translation>请先输入有效的消息</translation>
        </message>
        <message>
            <source>Cannot save the message</source>
            <translation>无法保存消息</translation>
        </message>
        <message>
            <source>Save message</source>
            <translation>保存消息</translation>
        </message>
        <message>
            <source>Replace the saved message “%1”?</source>
            <translation>替换已保存的消息“%1”？</translation>
        </message>
        <message>
            <source>Replace</source>
            <translation>替换</translation>
        </message>
        <message>
            <source>Rename message</source>
            <translation>重命名消息</translation>
        </message>
        <message>
            <source>Cannot rename the message</source>
            <translation>无法重命名消息</translation>
        </message>
        <message>
            <source>Delete message</source>
            <translation>删除消息</translation>
        </message>
        <message>
            <source>Delete the saved message “%1”?</source>
            <translation>删除已保存的消息“%1”？</translation>
        </message>
        <message>
            <source>Cannot delete the message</source>
            <translation>无法删除消息</translation>
        </message>
        <message>
            <source>Name</source>
            <translation>名称</translation>
        </message>
        <message>
            <source>Cancel</source>
            <translation>取消</translation>
        </message>
        <message>
            <source>Enter a name</source>
            <translation>请输入名称</translation>
        </message>
        <message>
            <source>The recipients are restored only in this cluster.</source>
            <translation>接收方仅在此集群中恢复。</translation>
        </message>
        <message>
            <source>Save</source>
            <translation>保存</translation>
        </message>
        <message numerus="yes">
            <source>%n unreadable file(s)…</source>
            <translation>
                <numerusform>%n 个文件无法读取…</numerusform>
            </translation>
        </message>
        <message>
            <source>These files are damaged or from a newer Swimscope:</source>
            <translation>以下文件已损坏，或来自更新版本的 Swimscope：</translation>
        </message>
    </context>
    <context>
        <name>SavedMessages</name>
        <message>
            <source>The payload is larger than 1 MiB. Send it from a file instead.</source>
            <translation>载荷超过 1 MiB。请改为从文件发送。</translation>
        </message>
        <message>
            <source>The message contains a gossip key.</source>
            <translation>消息中包含 gossip 密钥。</translation>
        </message>
        <message>
            <source>The payload contains a row of asterisks, which is how a gossip key is masked.</source>
            <translation>载荷中有一串星号，这是 gossip 密钥被遮盖后的形式。</translation>
        </message>
        <message>
            <source>Invalid name: expected 1 to %1 characters.</source>
            <translation>名称无效：应为 1 到 %1 个字符。</translation>
        </message>
        <message>
            <source>The message no longer exists.</source>
            <translation>该消息已不存在。</translation>
        </message>
        <message>
            <source>Another message has this name.</source>
            <translation>已有另一条消息使用此名称。</translation>
        </message>
        <message>
            <source>Cannot delete %1: %2</source>
            <translation>无法删除 %1：%2</translation>
        </message>
        <message>
            <source>The file %1 of this name is damaged or from a newer Swimscope. Choose another name, or remove the file.</source>
            <translation>此名称对应的文件 %1 已损坏，或来自更新版本的 Swimscope。请选择其他名称，或删除该文件。</translation>
        </message>
        <message>
            <source>The names of the cluster&apos;s nodes are too long. Remove the recipients.</source>
            <translation>集群节点的名称过长。请移除接收方。</translation>
        </message>
    </context>
    <context>
        <name>ExportTable</name>
        <message>
            <source>The export was canceled</source>
            <translation>导出已取消</translation>
        </message>
    </context>
    <context>
        <name>SettingsFile</name>
        <message>
            <source>Cannot read %1: permission denied</source>
            <translation>无法读取 %1：权限不足</translation>
        </message>
    </context>
    <context>
        <name>CaptureOffer</name>
        <message>
            <source>Capture messages</source>
            <translation>抓取消息</translation>
        </message>
    </context>
    <context>
        <name>LiveCaptureController</name>
        <message>
            <source>&amp;Capture messages</source>
            <translation>抓取消息(&amp;C)</translation>
        </message>
        <message>
            <source>Not connected</source>
            <translation>未连接</translation>
        </message>
        <message>
            <source>No running node is known</source>
            <translation>没有已知的运行中节点</translation>
        </message>
        <message>
            <source>A capture on a node&apos;s host shows its messages without joining.</source>
            <translation>在节点所在的主机上抓包，无需加入即可看到它的消息。</translation>
        </message>
        <message>
            <source>A capture on this host shows the messages of all nodes without joining.</source>
            <translation>在本机抓包，无需加入即可看到所有节点的消息。</translation>
        </message>
        <message>
            <source>A capture on this host shows the messages of %1 of %2 nodes without joining.</source>
            <translation>在本机抓包，无需加入即可看到 %2 个节点中 %1 个的消息。</translation>
        </message>
        <message>
            <source>Capture messages</source>
            <translation>抓取消息</translation>
        </message>
        <message>
            <source>Capture only this host&apos;s traffic?</source>
            <translation>只抓取本机的流量？</translation>
        </message>
        <message>
            <source>Run this command on a node&apos;s host</source>
            <translation>请在节点所在的主机上运行此命令</translation>
        </message>
        <message>
            <source>Swimscope found no node on this host or in its containers. Stop the command with Ctrl+C, copy the file to this host, and open it with File &gt; Open.</source>
            <translation>Swimscope 在本机或其容器中未找到节点。请用 Ctrl+C 停止该命令，将文件复制到本机，再通过“文件 &gt; 打开”打开。</translation>
        </message>
        <message>
            <source>Copy command</source>
            <translation>复制命令</translation>
        </message>
        <message>
            <source>Starting the capture…</source>
            <translation>正在启动抓包…</translation>
        </message>
        <message>
            <source>Capturing</source>
            <translation>正在抓包</translation>
        </message>
        <message>
            <source>Capturing, %1 dropped</source>
            <translation>正在抓包，已丢弃 %1 个</translation>
        </message>
        <message>
            <source>%1 nodes</source>
            <translation>%1 个节点</translation>
        </message>
        <message>
            <source>Number of packets that the capture has dropped</source>
            <translation>抓包丢弃的数据包数量</translation>
        </message>
        <message>
            <source>The number of dropped packets is unknown</source>
            <translation>丢弃的数据包数量未知</translation>
        </message>
        <message>
            <source>Stop capture</source>
            <translation>停止抓包</translation>
        </message>
        <message>
            <source>Extend capture</source>
            <translation>扩大抓包范围</translation>
        </message>
        <message>
            <source>&amp;Save capture…</source>
            <translation>保存抓包(&amp;S)…</translation>
        </message>
        <message>
            <source>Available after Capture messages has captured packets</source>
            <translation>“抓取消息”抓到数据包后可用</translation>
        </message>
        <message>
            <source>A capture on this host shows the messages of at most %1 nodes without joining.</source>
            <translation>在本机抓包，无需加入即可看到最多 %1 个节点的消息。</translation>
        </message>
        <message>
            <source>Swimscope found %1 of %2 nodes on this host or in its containers. The capture lacks the messages between other hosts, so it cannot show to how many nodes a message was sent.</source>
            <translation>Swimscope 在本机或其容器中找到了 %2 个节点中的 %1 个。抓包不含其他主机之间的消息，因此无法显示一条消息发往了多少个节点。</translation>
        </message>
        <message>
            <source>Stopping the capture…</source>
            <translation>正在停止抓包…</translation>
        </message>
        <message>
            <source>A capture covers at most %1 nodes, so this one does not cover %2.</source>
            <translation>抓包最多覆盖 %1 个节点，因此本次抓包未覆盖 %2。</translation>
        </message>
        <message>
            <source>The capture does not cover %1.</source>
            <translation>抓包未覆盖 %1。</translation>
        </message>
    </context>
    <context>
        <name>PayloadFile</name>
        <message>
            <source>Cannot read %1: %2</source>
            <translation>无法读取 %1：%2</translation>
        </message>
        <message>
            <source>not a regular file</source>
            <translation>不是普通文件</translation>
        </message>
        <message>
            <source>the file is too large</source>
            <translation>文件过大</translation>
        </message>
    </context>
    <context>
        <name>LanePaint</name>
        <message>
            <source>marked dead</source>
            <translation>被标记为失效</translation>
        </message>
    </context>
    <context>
        <name>SaveCapture</name>
        <message>
            <source>Save capture</source>
            <translation>保存抓包</translation>
        </message>
        <message>
            <source>Save the gossip from %1 to %2?</source>
            <translation>是否保存 %1 至 %2 的 gossip？</translation>
        </message>
        <message>
            <source>The file contains all payloads and metadata, and masks no key. Encrypted gossip stays encrypted. Only you can read a new file.</source>
            <translation>该文件包含全部载荷和元数据，且不会遮蔽任何密钥。加密的 gossip 仍保持加密。新建的文件只有你可以读取。</translation>
        </message>
        <message>
            <source>Save…</source>
            <translation>保存…</translation>
        </message>
        <message>
            <source>Frames in the file: %1. Older frames discarded: %2. Packets dropped by the capture: %3.</source>
            <translation>文件中的帧数：%1。已舍弃的较早帧数：%2。抓包丢弃的数据包数：%3。</translation>
        </message>
        <message>
            <source>Packet captures (*.pcap)</source>
            <translation>抓包文件 (*.pcap)</translation>
        </message>
        <message>
            <source>All files (*)</source>
            <translation>所有文件 (*)</translation>
        </message>
        <message>
            <source>Saving %1…</source>
            <translation>正在保存 %1…</translation>
        </message>
        <message>
            <source>Cannot save the capture</source>
            <translation>无法保存抓包</translation>
        </message>
        <message>
            <source>Capture saved to %1</source>
            <translation>抓包已保存到 %1</translation>
        </message>
    </context>
    <context>
        <name>TrafficTable</name>
        <message>
            <source>Captured traffic</source>
            <translation>抓取的流量</translation>
        </message>
        <message>
            <source>Show these messages</source>
            <translation>显示这些消息</translation>
        </message>
    </context>
    <context>
        <name>LocalFaultActions</name>
        <message>
            <source>Crash</source>
            <translation>崩溃</translation>
        </message>
        <message>
            <source>Freeze</source>
            <translation>冻结</translation>
        </message>
        <message>
            <source>Restart</source>
            <translation>重启</translation>
        </message>
        <message>
            <source>Resume</source>
            <translation>恢复</translation>
        </message>
    </context>
    <context>
        <name>CaptionBar</name>
        <message>
            <source>Play or pause the demo, including the timers of its nodes (F5)</source>
            <translation>播放或暂停演示，包括其节点的计时器 (F5)</translation>
        </message>
        <message>
            <source>Advance to the next caption, or else by one protocol period (F6)</source>
            <translation>前进到下一条解说；若没有，则前进一个协议周期 (F6)</translation>
        </message>
        <message>
            <source>Slow motion slows down the nodes and their packets</source>
            <translation>慢动作会放慢节点及其数据包</translation>
        </message>
        <message>
            <source>Lesson %1</source>
            <translation>第 %1 课</translation>
        </message>
    </context>
    <context>
        <name>DemoPlaybackController</name>
        <message>
            <source>Play or pause the demo</source>
            <translation>播放或暂停演示</translation>
        </message>
        <message>
            <source>Step the demo</source>
            <translation>单步运行演示</translation>
        </message>
        <message>
            <source>Play</source>
            <translation>播放</translation>
        </message>
        <message>
            <source>The demo is paused</source>
            <translation>演示已暂停</translation>
        </message>
        <message>
            <source>The captions follow only the live demo.</source>
            <translation>解说只跟随实时演示。</translation>
        </message>
        <message>
            <source>Kill a node and watch the others find out.</source>
            <translation>终止一个节点，看看其他节点如何发现。</translation>
        </message>
        <message>
            <source>Available only in the demo</source>
            <translation>仅在演示中可用</translation>
        </message>
    </context>
    <context>
        <name>LatestMessages</name>
        <message>
            <source>Latest messages</source>
            <translation>最新消息</translation>
        </message>
        <message>
            <source>No messages</source>
            <translation>暂无消息</translation>
        </message>
    </context>
    <context>
        <name>PlaybackButtons</name>
        <message>
            <source>Pause</source>
            <translation>暂停</translation>
        </message>
        <message>
            <source>Step</source>
            <translation>单步</translation>
        </message>
        <message>
            <source>Speed</source>
            <translation>速度</translation>
        </message>
        <message>
            <source>Slow motion</source>
            <translation>慢动作</translation>
        </message>
        <message>
            <source>%1× speed</source>
            <translation>%1× 速度</translation>
        </message>
        <message>
            <source>Play</source>
            <translation>播放</translation>
        </message>
    </context>
    <context>
        <name>ViewSwitch</name>
        <message>
            <source>Table</source>
            <translation>表格</translation>
        </message>
        <message>
            <source>Map</source>
            <translation>拓扑图</translation>
        </message>
        <message>
            <source>Both</source>
            <translation>并排</translation>
        </message>
    </context>
    <context>
        <name>ComposerForm</name>
        <message>
            <source>Expand the editor</source>
            <translation>展开编辑器</translation>
        </message>
        <message>
            <source>Expand the editor. Enter then adds a line, and Ctrl+Enter sends.</source>
            <translation>展开编辑器。展开后按 Enter 换行，按 Ctrl+Enter 发送。</translation>
        </message>
        <message>
            <source>Format and options</source>
            <translation>格式和选项</translation>
        </message>
        <message>
            <source>Payload (Ctrl+Enter sends)</source>
            <translation>载荷（按 Ctrl+Enter 发送）</translation>
        </message>
        <message>
            <source>Payload (Enter sends)</source>
            <translation>载荷（按 Enter 发送）</translation>
        </message>
        <message>
            <source>Payload</source>
            <translation>载荷</translation>
        </message>
        <message>
            <source>New message</source>
            <translation>新建消息</translation>
        </message>
        <message>
            <source>New message with the fields of a protobuf type</source>
            <translation>按 protobuf 类型的字段新建消息</translation>
        </message>
    </context>
    <context>
        <name>ComposerNote</name>
        <message>
            <source>Use best effort to all nodes</source>
            <translation>改用尽力而为发给所有节点</translation>
        </message>
        <message>
            <source>Needs no join. NotifyMsg cannot tell such a message from a broadcast.</source>
            <translation>无需加入。NotifyMsg 无法区分这种消息和广播。</translation>
        </message>
        <message>
            <source>Use them here</source>
            <translation>在此使用</translation>
        </message>
        <message>
            <source>The format is a guess. Right-click to decode it in another way.</source>
            <translation>此格式是推测的。右键单击可选择其他解码方式。</translation>
        </message>
        <message>
            <source>The saved recipients (%1) were not restored, because this may be another cluster.</source>
            <translation>未恢复已保存的接收方（%1），因为这可能是另一个集群。</translation>
        </message>
        <message>
            <source>Swimscope nodes relay a broadcast that has the envelope.</source>
            <translation>Swimscope 节点会转发带信封的广播。</translation>
        </message>
        <message>
            <source>A broadcast is sent to a few nodes. It reaches the others only if the program relays it, and can arrive several times.</source>
            <translation>广播只发送给少数节点。仅当程序转发时，其余节点才会收到，且可能收到多次。</translation>
        </message>
    </context>
    <context>
        <name>SendLock</name>
        <message>
            <source>Connect…</source>
            <translation>连接…</translation>
        </message>
        <message>
            <source>Join</source>
            <translation>加入</translation>
        </message>
        <message>
            <source>Allow sending…</source>
            <translation>允许发送…</translation>
        </message>
    </context>
    <context>
        <name>DecodeAsDialog</name>
        <message>
            <source>Field %1</source>
            <translation>字段 %1</translation>
        </message>
        <message>
            <source>Messages with the type byte %1</source>
            <translation>类型字节为 %1 的消息</translation>
        </message>
        <message>
            <source>All messages</source>
            <translation>所有消息</translation>
        </message>
        <message>
            <source>Metadata</source>
            <translation>元数据</translation>
        </message>
        <message>
            <source>Application state</source>
            <translation>应用状态</translation>
        </message>
        <message>
            <source>Ack payloads</source>
            <translation>应答载荷</translation>
        </message>
        <message>
            <source>%1 with the type byte %2</source>
            <translation>类型字节为 %2 的%1</translation>
        </message>
        <message>
            <source>Protobuf types</source>
            <translation>Protobuf 类型</translation>
        </message>
        <message>
            <source>Decode as</source>
            <translation>解码为</translation>
        </message>
        <message>
            <source>Close</source>
            <translation>关闭</translation>
        </message>
        <message>
            <source>Apply</source>
            <translation>应用</translation>
        </message>
        <message>
            <source>Files and assigned types</source>
            <translation>文件和已指定的类型</translation>
        </message>
        <message>
            <source>Add file…</source>
            <translation>添加文件…</translation>
        </message>
        <message>
            <source>Add protobuf types</source>
            <translation>添加 protobuf 类型</translation>
        </message>
        <message>
            <source>Protobuf schemas (*.proto *.protoset *.desc *.pb *.binpb)</source>
            <translation>Protobuf 定义 (*.proto *.protoset *.desc *.pb *.binpb)</translation>
        </message>
        <message>
            <source>All files (*)</source>
            <translation>所有文件 (*)</translation>
        </message>
        <message>
            <source>Add folder…</source>
            <translation>添加文件夹…</translation>
        </message>
        <message>
            <source>Remove</source>
            <translation>移除</translation>
        </message>
        <message>
            <source>Select a file or a type first</source>
            <translation>请先选择文件或类型</translation>
        </message>
        <message>
            <source>Types that fit</source>
            <translation>相符的类型</translation>
        </message>
        <message>
            <source>Type</source>
            <translation>类型</translation>
        </message>
        <message>
            <source>Applies to</source>
            <translation>适用于</translation>
        </message>
        <message>
            <source>Explained</source>
            <translation>已解释</translation>
        </message>
        <message>
            <source>Preview</source>
            <translation>预览</translation>
        </message>
        <message>
            <source>%1: %2</source>
            <translation>%1：%2</translation>
        </message>
        <message>
            <source>Further errors: %1</source>
            <translation>其他错误：%1</translation>
        </message>
        <message>
            <source>Add the program&apos;s .proto files to see the types that fit this payload.</source>
            <translation>添加程序的 .proto 文件，即可查看与此载荷相符的类型。</translation>
        </message>
        <message>
            <source>Searching…</source>
            <translation>正在搜索…</translation>
        </message>
        <message>
            <source>%1 of %2 B</source>
            <translation>%1 / %2 B</translation>
        </message>
        <message>
            <source>No type of these files fits this payload.</source>
            <translation>这些文件中没有与此载荷相符的类型。</translation>
        </message>
        <message>
            <source>Types that fit this payload. Only the program&apos;s code shows which one is right.</source>
            <translation>以下类型与此载荷相符。哪一个正确，要看程序的代码。</translation>
        </message>
        <message>
            <source>Select a type first</source>
            <translation>请先选择类型</translation>
        </message>
    </context>
    <context>
        <name>DecodingController</name>
        <message>
            <source>Protobuf &amp;types…</source>
            <translation>Protobuf 类型(&amp;T)…</translation>
        </message>
        <message>
            <source>Connect to a cluster or open a file first</source>
            <translation>请先连接集群或打开文件</translation>
        </message>
    </context>
    <context>
        <name>EffectController</name>
        <message>
            <source>The message was sent at %1. Checked recipients: %2 of %3.</source>
            <translation>消息发送于 %1。已检查 %3 个接收方中的 %2 个。</translation>
        </message>
        <message>
            <source>it is not in the member list</source>
            <translation>该节点不在成员表中</translation>
        </message>
        <message>
            <source>the session does not accept commands</source>
            <translation>会话不接受命令</translation>
        </message>
        <message>
            <source>the response at its address is not known to come from it</source>
            <translation>无法确认其地址上的响应来自该节点</translation>
        </message>
        <message>
            <source>No recipient of this message can be polled.</source>
            <translation>此消息没有可以轮询的接收方。</translation>
        </message>
        <message>
            <source>the session has ended</source>
            <translation>会话已结束</translation>
        </message>
    </context>
    <context>
        <name>EffectDialog</name>
        <message>
            <source>Effect on the application state</source>
            <translation>对应用状态的影响</translation>
        </message>
        <message>
            <source>Anything else between the two polls can have changed the state too.</source>
            <translation>两次轮询之间的其他操作也可能改变了状态。</translation>
        </message>
        <message>
            <source>Result</source>
            <translation>结果</translation>
        </message>
        <message>
            <source>Check again</source>
            <translation>再次检查</translation>
        </message>
        <message>
            <source>Close</source>
            <translation>关闭</translation>
        </message>
        <message>
            <source>Polling…</source>
            <translation>正在轮询…</translation>
        </message>
        <message>
            <source>The polls are running</source>
            <translation>轮询正在进行</translation>
        </message>
    </context>
    <context>
        <name>FieldPlotDialog</name>
        <message>
            <source>Plot of %1</source>
            <translation>%1 的曲线</translation>
        </message>
        <message>
            <source>Senders</source>
            <translation>发送方</translation>
        </message>
        <message>
            <source>Unknown sender</source>
            <translation>未知发送方</translation>
        </message>
        <message>
            <source>Messages in the Console with a number in this field: %1.</source>
            <translation>控制台中此字段为数字的消息：%1 条。</translation>
        </message>
        <message>
            <source>Too large or not recorded: %1.</source>
            <translation>过大或未记录：%1 条。</translation>
        </message>
        <message>
            <source>The sender of a broadcast is the node from which it was first seen.</source>
            <translation>广播的发送方是最先观察到发出它的节点。</translation>
        </message>
    </context>
    <context>
        <name>NewMessageMenu</name>
        <message>
            <source>Message types</source>
            <translation>消息类型</translation>
        </message>
        <message>
            <source>%1 (type byte %2)</source>
            <translation>%1（类型字节 %2）</translation>
        </message>
        <message>
            <source>All types</source>
            <translation>所有类型</translation>
        </message>
    </context>
    <context>
        <name>NodeEffect</name>
        <message>
            <source>%1: cannot poll the node: %2</source>
            <translation>%1：无法轮询该节点：%2</translation>
        </message>
        <message>
            <source>%1: the poll at %2 has no state that can be compared here.</source>
            <translation>%1：%2 的轮询没有可在此比较的状态。</translation>
        </message>
        <message>
            <source>%1: polled at %2. There is no earlier state to compare with.</source>
            <translation>%1：轮询于 %2。没有可供比较的更早状态。</translation>
        </message>
        <message>
            <source>%1: returned no application state at %2 and at %3.</source>
            <translation>%1：在 %2 和 %3 均未返回应用状态。</translation>
        </message>
        <message>
            <source>%1: unchanged between the polls at %2 and %3.</source>
            <translation>%1：在 %2 和 %3 的两次轮询之间没有变化。</translation>
        </message>
        <message>
            <source>%1: changed between the polls at %2 (-) and %3 (+).</source>
            <translation>%1：在 %2（-）和 %3（+）的两次轮询之间发生了变化。</translation>
        </message>
        <message>
            <source>(empty)</source>
            <translation>（空）</translation>
        </message>
    </context>
    <context>
        <name>NodeTableModel</name>
        <message>
            <source>No current poll of this node</source>
            <translation>此节点没有当前的轮询结果</translation>
        </message>
        <message>
            <source>(absent)</source>
            <translation>（不存在）</translation>
        </message>
        <message>
            <source>Polled at %1</source>
            <translation>轮询于 %1</translation>
        </message>
        <message>
            <source>Field “%1” of the application state</source>
            <translation>应用状态的字段“%1”</translation>
        </message>
        <message>
            <source>The state is too large, is not available, or lacks its protobuf type.</source>
            <translation>状态过大、不可用，或缺少 protobuf 类型。</translation>
        </message>
    </context>
    <context>
        <name>PayloadText</name>
        <message>
            <source>Further differences: %1</source>
            <translation>其他差异：%1</translation>
        </message>
    </context>
</TS>
