title: 应用眼中的故障转移
about: 集群上运行着服务及其消费者、选主和分布式锁，此时集群的 Leader 崩溃。
steps:
  - title: 基于 etcd 的三种应用
    say: 消费者调用它在 etcd 中发现的实例。三个候选者已选出其中一个。三个 Worker 轮流持有一把锁。此外还有负载在读写。
  - title: 杀死 Leader
    say: 消费者继续使用已知的地址。其他程序暂时无法续约，但新 Leader 会让每个租约重新开始计时。
  - title: 重新启动该节点
    say: 节点以 Follower 身份回归，并补齐错过的写入。
