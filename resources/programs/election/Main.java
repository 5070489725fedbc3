// Campaigns in an election, and leads until you press Enter. Start it twice to see a handover.
// Each candidate writes a key with a lease, and the oldest key leads.
//
//   jbang --deps io.etcd:jetcd-core:0.8.5 Main.java [candidate]
import static java.nio.charset.StandardCharsets.UTF_8;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.lease.LeaseKeepAliveResponse;
import io.etcd.jetcd.support.Observers;

public class Main {
  static final String ENDPOINTS = "http://127.0.0.1:2379";
  static final String NAME = "/elections/scheduler";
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

    var candidate = bytes(args.length > 0 ? args[0] : "java");
    var election = client.getElectionClient();
    // Waits until all older keys are gone.
    var leader = election.campaign(bytes(NAME), lease, candidate).get().getLeader();
    election.proclaim(leader, candidate).get(); // Fails if our own key went in the meantime.

    // Send the token with all you do as leader: a later leader has a higher one.
    System.out.println("leading with token " + leader.getRevision());
    System.in.read();

    election.resign(leader).get();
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
