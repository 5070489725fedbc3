title: 分区为 2 和 3
about: 网络发生分区，Leader 位于少数一侧。只有多数派能继续工作。
steps:
  - title: 健康的集群
    say: 一个节点是 Leader。它把每次写入发给其他节点，多数派保存后即予确认。客户端在持续读写。
  - title: 制造网络分区
    say: Leader 一侧不足多数派，无法写入。另一侧选出自己的 Leader。能提交写入的 Leader 始终不超过一个。
  - title: 修复网络
    say: 少数一侧追上多数一侧的进度，没有任何数据需要合并。
