title: 没有预投票
about: Follower 带着更高的任期回归，迫使健康的 Leader 退位。这是 etcd 3.4 的默认行为。
steps:
  - title: 健康的集群
    say: 一个节点是 Leader。它把每次写入发给其他节点，多数派保存后即予确认。客户端在持续读写。
  - title: 隔离 Follower
    say: 它一次次发起选举，虽然从未胜出，任期却每次都在增加。
  - title: 修复网络
    say: Leader 看到更高的任期，只能退位。该 Follower 的日志较旧，无法胜出。如果有预投票，客户端就不会遭遇这次中断。
