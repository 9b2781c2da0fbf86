import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.framework.state.ConnectionState;
import org.apache.curator.retry.RetryForever;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Watcher;

/**
 * Three Curator clients, which know all addresses. Each owns an ephemeral node and contends for
 * one lock. Each line on standard input asks for a check, which prints one line.
 */
public class Contenders {
  static final AtomicInteger holders = new AtomicInteger();
  static final AtomicInteger overlaps = new AtomicInteger();
  static final AtomicInteger lost = new AtomicInteger();
  static final AtomicInteger events = new AtomicInteger();

  public static void main(String[] addresses) throws Exception {
    int count = addresses.length;
    CuratorFramework[] clients = new CuratorFramework[count];
    AtomicInteger[] acquired = new AtomicInteger[count];
    long[] sessions = new long[count];
    for (int i = 0; i < count; i++) {
      CuratorFramework client = clients[i] = connect(String.join(",", addresses));
      client.create().withMode(CreateMode.EPHEMERAL).forPath("/member-" + i);
      sessions[i] = client.getZookeeperClient().getZooKeeper().getSessionId();
      watch(client);
      AtomicInteger own = acquired[i] = new AtomicInteger();
      Thread thread = new Thread(() -> contend(client, own));
      thread.setDaemon(true);
      thread.start();
    }
    System.out.println("ready");
    BufferedReader input = new BufferedReader(new InputStreamReader(System.in));
    while (input.readLine() != null) {
      // The watches were set before the fault, so they fire only if setWatches restored them.
      events.set(0);
      clients[0].create().orSetData().forPath("/signal", new byte[1]);
      int kept = 0;
      for (int i = 0; i < count; i++) {
        int before = acquired[i].get();
        while (acquired[i].get() < before + 2) Thread.sleep(10);
        var stat = clients[i].checkExists().forPath("/member-" + i);
        if (stat != null && stat.getEphemeralOwner() == sessions[i]) kept++;
      }
      while (events.get() < count) Thread.sleep(10);
      for (CuratorFramework client : clients) watch(client);
      System.out.printf("checked: kept %d, lost %d, overlaps %d%n", kept, lost.get(), overlaps.get());
    }
  }

  static CuratorFramework connect(String addresses) throws Exception {
    CuratorFramework client = CuratorFrameworkFactory.builder()
        .connectString(addresses)
        .ensembleTracker(false)
        .sessionTimeoutMs(12_000)
        .retryPolicy(new RetryForever(100))
        .build();
    client.getConnectionStateListenable().addListener((ignored, state) -> {
      if (state == ConnectionState.LOST) lost.incrementAndGet();
    });
    client.start();
    client.blockUntilConnected();
    return client;
  }

  static void watch(CuratorFramework client) throws Exception {
    Watcher watcher = event -> {
      if (event.getType() != Watcher.Event.EventType.None) events.incrementAndGet();
    };
    client.checkExists().usingWatcher(watcher).forPath("/signal");
  }

  static void contend(CuratorFramework client, AtomicInteger acquired) {
    InterProcessMutex lock = new InterProcessMutex(client, "/locks/one");
    try {
      while (true) {
        lock.acquire();
        if (holders.incrementAndGet() > 1) overlaps.incrementAndGet();
        Thread.sleep(30);
        holders.decrementAndGet();
        acquired.incrementAndGet();
        lock.release();
      }
    } catch (Exception error) {
      error.printStackTrace();
      System.exit(1);
    }
  }
}
