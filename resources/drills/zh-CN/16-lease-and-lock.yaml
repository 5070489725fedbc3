title: 故障转移中的租约和锁
about: 两个客户端争抢一把锁，第三个客户端任由租约过期，此时 Leader 崩溃。
steps:
  - title: 两个客户端，一把锁
    say: 它们轮流持有锁，写入时带上随持有者递增的 Token。锁靠租约维持，而只有 Leader 为租约计时。
  - title: 杀死 Leader
    say: 新 Leader 让每个租约重新开始计时。因此租约可能延后过期，但绝不会提前，锁仍归原持有者。
  - title: 重新启动该节点
    say: 节点以 Follower 身份回归，并补齐错过的写入。
