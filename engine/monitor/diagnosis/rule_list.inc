// The rule registry, in order of precedence: the first finding that explains a symptom claims it.
// Each entry X defines CauseCode::X and refers to makeXRule() in engine/monitor/diagnosis/rules.
// The rules of products are inserted according to Rule::precedes.
// clang-format off

// This host
SWIMSCOPE_RULE(LocalFirewall)
SWIMSCOPE_RULE(ConnectionLost)
SWIMSCOPE_RULE(LocalPacketLoss)

// Names and addresses
SWIMSCOPE_RULE(SwappedAddresses)
SWIMSCOPE_RULE(LoadBalancer)
SWIMSCOPE_RULE(DuplicateAddress)
SWIMSCOPE_RULE(DuplicateName)
SWIMSCOPE_RULE(BadAdvertiseAddress)
SWIMSCOPE_RULE(AddressFamily)
SWIMSCOPE_RULE(BehindNat)
SWIMSCOPE_RULE(SimilarNames)
SWIMSCOPE_RULE(DuplicateId)
SWIMSCOPE_RULE(Merged)

// Encryption, labels and versions
SWIMSCOPE_RULE(KeyMismatch)
SWIMSCOPE_RULE(KeyOrder)
SWIMSCOPE_RULE(PartlyEncrypted)
SWIMSCOPE_RULE(NoKey)
SWIMSCOPE_RULE(WrongKey)
SWIMSCOPE_RULE(NotEncrypted)
SWIMSCOPE_RULE(Label)
SWIMSCOPE_RULE(VersionDiffers)

// Another service at the gossip address
SWIMSCOPE_RULE(NameUnknown)
SWIMSCOPE_RULE(NothingListens)
SWIMSCOPE_RULE(NoRoute)
SWIMSCOPE_RULE(Http)
SWIMSCOPE_RULE(Tls)
SWIMSCOPE_RULE(OtherTransport)
SWIMSCOPE_RULE(RpcPort)
SWIMSCOPE_RULE(AnotherName)
SWIMSCOPE_RULE(NotMemberlist)
SWIMSCOPE_RULE(BrokenOff)
SWIMSCOPE_RULE(Busy)

// The path to a node
SWIMSCOPE_RULE(NetworkPacketLoss)
SWIMSCOPE_RULE(Mtu)
SWIMSCOPE_RULE(Stalls)
SWIMSCOPE_RULE(SlowNode)
SWIMSCOPE_RULE(PacketLoss)
SWIMSCOPE_RULE(UdpBlocked)
SWIMSCOPE_RULE(TcpBlocked)

// Restarts and failed processes
SWIMSCOPE_RULE(CrashLoop)
SWIMSCOPE_RULE(LeftButRunning)
SWIMSCOPE_RULE(GossipStalled)
SWIMSCOPE_RULE(FdExhaustion)
SWIMSCOPE_RULE(Hung)

// Connectivity between nodes
SWIMSCOPE_RULE(PodNotJoined)
SWIMSCOPE_RULE(Partition)
SWIMSCOPE_RULE(PartialPartition)
SWIMSCOPE_RULE(Isolated)
SWIMSCOPE_RULE(LinkOneWay)
SWIMSCOPE_RULE(LinkBroken)

// Dead nodes and stale entries
SWIMSCOPE_RULE(Dead)
SWIMSCOPE_RULE(StaleIncarnation)
SWIMSCOPE_RULE(StaleSelfEntry)

// Applications
SWIMSCOPE_RULE(TooFewNodes)
SWIMSCOPE_RULE(LargeState)
SWIMSCOPE_RULE(StateDiverged)

// Symptoms without a confirmed cause
SWIMSCOPE_RULE(Flapping)
SWIMSCOPE_RULE(Unresponsive)
SWIMSCOPE_RULE(Unreachable)
SWIMSCOPE_RULE(Suspected)

// The remaining observations of a single run
SWIMSCOPE_RULE(Unexplained)
