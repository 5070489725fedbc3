title: 杀死 Follower
about: 一个 Follower 崩溃。其余节点仍构成多数派，写入照常进行。
steps:
  - title: 健康的集群
    say: 一个节点是 Leader。它把每次写入发给其他节点，多数派保存后即予确认。客户端在持续读写。
  - title: 杀死 Follower
    say: Leader 仍能联系到多数派，无需选举。只有连接该节点的客户端会察觉，并转向其他节点。
  - title: 重新启动该节点
    say: 节点以 Follower 身份回归，并补齐错过的写入。
