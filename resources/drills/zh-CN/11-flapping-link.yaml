title: 链路抖动
about: 一个 Follower 的网络时断时续。
steps:
  - title: 健康的集群
    say: 一个节点是 Leader。它把每次写入发给其他节点，多数派保存后即予确认。客户端在持续读写。
  - title: 让 Follower 的链路抖动
    say: 收不到心跳时，它会尝试竞选。有了预投票（etcd 3.5 及以上），这不会干扰 Leader。
  - title: 修复网络
    say: Follower 追上进度，并保持稳定。
