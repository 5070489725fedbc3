title: Leader 卡死
about: Leader 停止响应但连接未断，就像机器卡死一样。
steps:
  - title: 健康的集群
    say: 一个节点是 Leader。它把每次写入发给其他节点，多数派保存后即予确认。客户端在持续读写。
  - title: 暂停 Leader
    say: 它的连接仍然保持，但不再发送心跳。对其他节点来说，这与崩溃无异。连接它的客户端会一直等到超时。
  - title: 让它恢复运行
    say: 它醒来后仍以为自己是 Leader。一收到任期更新的消息，它就成为 Follower。
