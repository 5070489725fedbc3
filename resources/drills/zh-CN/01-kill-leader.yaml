title: 杀死 Leader
about: Leader 崩溃。其余节点选出新的 Leader，已确认的写入不会丢失。
steps:
  - title: 健康的集群
    say: 节点已选出 Leader。客户端在写入、监听，并使用租约和锁。写入被多数派保存后才会得到确认。任期记录选举的次数，索引记录写入的次数。
  - title: 杀死 Leader
    say: Leader 的心跳停止。每个 Follower 等待一段随机时间，然后向其他节点请求投票。在某个节点获得多数派之前，任何写入都不会被确认。
  - title: 重新启动原 Leader
    say: 它发现了更高的任期，成为 Follower，并补齐错过的写入。它不会重新成为 Leader。
