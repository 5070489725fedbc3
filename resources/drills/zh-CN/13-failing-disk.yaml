title: 磁盘故障
about: Leader 的磁盘拒绝所有写入。此演练需要 Linux。模拟慢磁盘需要 root 权限，因此没有相应的演练。
steps:
  - title: 健康的集群
    say: 一个节点是 Leader。它把每次写入发给其他节点，多数派保存后即予确认。客户端在持续读写。
  - title: 让 Leader 的磁盘故障
    say: 一旦有写入无法保存，etcd 就会退出。其余节点选出新的 Leader。
  - title: 换上正常的磁盘并启动
    say: 节点以 Follower 身份回归，并补齐错过的写入。
