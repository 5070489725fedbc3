title: 通过快照追赶进度
about: Follower 离线太久，Leader 已不再保留它所需的日志条目。
steps:
  - title: 健康的集群
    say: 一个节点是 Leader。它把每次写入发给其他节点，多数派保存后即予确认。客户端在持续读写。
  - title: 停止 Follower 并大量写入
    say: Leader 只为落后的 Follower 保留最近约 5,000 个日志条目，而我们写入 6,000 次。
  - title: 重新启动该节点
    say: Leader 无法发送缺失的日志条目，于是发送整个数据库。
