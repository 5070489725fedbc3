title: 隔离 Leader
about: Leader 与 Follower 之间的网络中断。它必须停止确认写入，其余节点选出新的 Leader。
steps:
  - title: 健康的集群
    say: 一个节点是 Leader。它把每次写入发给其他节点，多数派保存后即予确认。客户端在持续读写。
  - title: 隔离 Leader
    say: 客户端仍能连上它，但没有多数派它就无法提交，很快便自行退位。其余节点选出新的 Leader。
  - title: 修复网络
    say: 原 Leader 丢弃未能提交的日志条目。这些写入从未向任何客户端确认过。
