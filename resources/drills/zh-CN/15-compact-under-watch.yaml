title: 监听期间压缩
about: 客户端监听期间，历史被丢弃。Watch 必须收到每次写入，或被告知错过了什么。
steps:
  - title: 健康的集群
    say: 一个节点是 Leader。它把每次写入发给其他节点，多数派保存后即予确认。客户端在持续读写。
  - title: 压缩历史
    say: 旧修订版本已无法读取。跟上进度的 Watch 不需要它们。
  - title: 杀死 Leader 并再次压缩
    say: Watch 所在的节点故障后，它会在另一个节点上继续。如果所需的下一个修订版本已被压缩，etcd 会明确告知。
  - title: 重新启动该节点
    say: 节点以 Follower 身份回归，并补齐错过的写入。
