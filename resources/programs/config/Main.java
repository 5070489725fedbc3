// Reads the settings under a prefix, and follows their changes.
// Given a setting and a value, it changes the setting unless somebody else was faster.
//
//   jbang --deps io.etcd:jetcd-core:0.8.5 Main.java [setting value]
import static java.nio.charset.StandardCharsets.UTF_8;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.KeyValue;
import io.etcd.jetcd.op.Cmp;
import io.etcd.jetcd.op.CmpTarget;
import io.etcd.jetcd.op.Op;
import io.etcd.jetcd.options.GetOption;
import io.etcd.jetcd.options.PutOption;
import io.etcd.jetcd.options.WatchOption;

public class Main {
  static final String ENDPOINTS = "http://127.0.0.1:2379";
  static final String NAME = "/config/app";

  public static void main(String[] args) throws Exception {
    // Without this, the client's threads would keep the program running after an exception.
    Thread.currentThread().setUncaughtExceptionHandler((thread, error) -> fail(error.toString()));
    var client = Client.builder().endpoints(ENDPOINTS.split(",")).build();

    var prefix = bytes(NAME + "/");
    var list = client.getKVClient().get(prefix, GetOption.builder().isPrefix(true).build()).get();
    list.getKvs().forEach(kv -> System.out.println(kv.getKey() + " " + kv.getValue()));

    if (args.length == 2) {
      var key = bytes(NAME + "/" + args[0]);
      // The mod revision is that of the last change, or 0 for a key that does not exist.
      long seen = list.getKvs().stream()
          .filter(kv -> kv.getKey().equals(key))
          .mapToLong(KeyValue::getModRevision)
          .findAny().orElse(0);
      var change = client.getKVClient().txn()
          .If(new Cmp(key, Cmp.Op.EQUAL, CmpTarget.modRevision(seen)))
          .Then(Op.put(key, bytes(args[1]), PutOption.DEFAULT))
          .commit().get();
      if (!change.isSucceeded()) fail("somebody else changed the setting first");
    }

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
