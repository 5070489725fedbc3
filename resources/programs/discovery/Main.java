// Registers one instance of a service, and follows all its instances.
// The key is attached to a lease: kill this program, and etcd deletes the key when the lease ends.
//
//   jbang --deps io.etcd:jetcd-core:0.8.5 Main.java [address]
import static java.nio.charset.StandardCharsets.UTF_8;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.lease.LeaseKeepAliveResponse;
import io.etcd.jetcd.op.Op;
import io.etcd.jetcd.options.GetOption;
import io.etcd.jetcd.options.PutOption;
import io.etcd.jetcd.options.WatchOption;
import io.etcd.jetcd.support.Observers;

public class Main {
  static final String ENDPOINTS = "http://127.0.0.1:2379";
  static final String NAME = "/services/api";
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

    var address = args.length > 0 ? args[0] : "127.0.0.1:8080";
    // This is the format that etcd's gRPC resolver reads.
    var value = bytes("{\"Op\":0,\"Addr\":\"" + address + "\",\"Metadata\":null}");
    var leased = PutOption.builder().withLeaseId(lease).build();
    client.getKVClient().put(bytes(NAME + "/" + address), value, leased).get();

    var prefix = bytes(NAME + "/");
    var list = client.getKVClient().get(prefix, GetOption.builder().isPrefix(true).build()).get();
    list.getKvs().forEach(kv -> System.out.println(kv.getKey() + " " + kv.getValue()));

    // The watch starts right after the revision of the list, so it misses no change.
    var from = WatchOption.builder().isPrefix(true).withRevision(list.getHeader().getRevision() + 1).build();
    client.getWatchClient().watch(prefix, from, response -> {
      for (var event : response.getEvents()) {
        var kv = event.getKeyValue();
        System.out.println(event.getEventType() + " " + kv.getKey() + " " + kv.getValue());
      }
    }, error -> fail("the watch failed: " + error)); // A service would list and watch again.
    Thread.currentThread().join();
  }

  static ByteSequence bytes(String text) {
    return ByteSequence.from(text, UTF_8);
  }

  static void fail(String why) {
    System.err.println(why);
    System.exit(1);
  }
}
