// Takes a lock, and holds it until you press Enter. Start it twice to see the queue.
// Each worker writes a key with a lease, and the oldest key holds the lock.
//
//   jbang --deps io.etcd:jetcd-core:0.8.5 Main.java
import static java.nio.charset.StandardCharsets.UTF_8;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.lease.LeaseKeepAliveResponse;
import io.etcd.jetcd.op.Cmp;
import io.etcd.jetcd.op.CmpTarget;
import io.etcd.jetcd.op.Op;
import io.etcd.jetcd.options.PutOption;
import io.etcd.jetcd.support.Observers;

public class Main {
  static final String ENDPOINTS = "http://127.0.0.1:2379";
  static final String NAME = "/locks/report";
  static final long TTL = 10; // seconds

  public static void main(String[] args) throws Exception {
    // Without this, the client's threads would keep the program running after an exception.
    Thread.currentThread().setUncaughtExceptionHandler((thread, error) -> fail(error.toString()));
    var client = Client.builder().endpoints(ENDPOINTS.split(",")).build();

    long lease = client.getLeaseClient().grant(TTL).get().getID();
    client.getLeaseClient().keepAlive(lease, Observers.<LeaseKeepAliveResponse>builder()
        .onError(error -> fail("the lease may be lost: " + error))
        .onCompleted(() -> fail("the lease is lost"))
        .build());

    // Waits until all older keys are gone.
    var key = client.getLockClient().lock(bytes(NAME), lease).get().getKey();

    // The fencing token is the create revision of our key: a later holder has a higher one.
    var own = client.getKVClient().get(key).get().getKvs();
    if (own.isEmpty()) fail("the lock is lost");
    long token = own.get(0).getCreateRevision();
    System.out.println("holding with token " + token);
    System.in.read();

    // A holder that pauses can lose the lock unawares, so etcd checks the token with the write.
    var write = client.getKVClient().txn()
        .If(new Cmp(key, Cmp.Op.EQUAL, CmpTarget.createRevision(token)))
        .Then(Op.put(bytes(NAME + "-result"), bytes(Long.toString(token)), PutOption.DEFAULT))
        .commit().get();
    if (!write.isSucceeded()) fail("the lock is lost");

    client.getLockClient().unlock(key).get();
    System.exit(0);
  }

  static ByteSequence bytes(String text) {
    return ByteSequence.from(text, UTF_8);
  }

  static void fail(String why) {
    System.err.println(why);
    System.exit(1);
  }
}
