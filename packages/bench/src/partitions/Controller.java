import static org.apache.zookeeper.CreateMode.PERSISTENT;
import static org.apache.zookeeper.ZooDefs.Ids.OPEN_ACL_UNSAFE;

import java.util.HashMap;
import java.util.List;
import java.util.Scanner;
import java.util.concurrent.Semaphore;
import java.util.function.IntConsumer;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooKeeper;

/**
 * Sends the requests of a Kafka controller through ZooKeeper's Java client. For each line
 * "HOST:PORT COUNT", it creates, reads and changes that many new partitions, and prints the times.
 */
public class Controller {
  static final int WINDOW = 10;
  static final int PARTITIONS_PER_TOPIC = 100;
  static final String EPOCH = "/controller_epoch";
  static final byte[] FIRST = stateOf(0), MOVED = stateOf(1);
  static final Semaphore window = new Semaphore(WINDOW);
  static ZooKeeper session;
  static int round;

  public static void main(String[] args) throws Exception {
    var sessions = new HashMap<String, ZooKeeper>();
    for (var input = new Scanner(System.in); input.hasNext(); round++) {
      String address = input.next();
      if (!sessions.containsKey(address)) sessions.put(address, new ZooKeeper(address, 18_000, event -> {}));
      session = sessions.get(address);
      for (String path : List.of(EPOCH, "/brokers", "/brokers/topics")) {
        if (session.exists(path, false) == null) session.create(path, null, OPEN_ACL_UNSAFE, PERSISTENT);
      }
      measure(input.nextInt());
    }
  }

  static void measure(int count) {
    int topics = (count + PARTITIONS_PER_TOPIC - 1) / PARTITIONS_PER_TOPIC;
    timeMs(topics, i -> create(topic(i), null));
    double create = timeMs(topics, i -> create(topic(i) + "/partitions", null))
        + timeMs(count, i -> create(partition(i), null))
        + timeMs(count, i -> create(partition(i) + "/state", FIRST));
    double read = timeMs(count, i ->
        session.getData(partition(i) + "/state", false, (code, path, context, data, stat) -> done(code), null));
    double move = timeMs(count, i -> write(Op.setData(partition(i) + "/state", MOVED, 0)));
    System.out.println("{\"create\":" + create + ",\"read\":" + read + ",\"move\":" + move + "}");
  }

  static double timeMs(int count, IntConsumer request) {
    long start = System.nanoTime();
    for (int i = 0; i < count; i++) {
      window.acquireUninterruptibly();
      request.accept(i);
    }
    window.acquireUninterruptibly(WINDOW);
    window.release(WINDOW);
    return (System.nanoTime() - start) / 1e6;
  }

  static void create(String path, byte[] data) {
    write(Op.create(path, data, OPEN_ACL_UNSAFE, PERSISTENT));
  }

  /** The check fences a controller that has been replaced. */
  static void write(Op change) {
    session.multi(List.of(Op.check(EPOCH, 0), change), (code, path, context, results) -> done(code), null);
  }

  static void done(int code) {
    if (code != 0) {
      System.err.println("a request failed with the code " + code);
      System.exit(1);
    }
    window.release();
  }

  static String topic(int index) {
    return "/brokers/topics/round" + round + "-" + index;
  }

  static String partition(int index) {
    return topic(index / PARTITIONS_PER_TOPIC) + "/partitions/" + index % PARTITIONS_PER_TOPIC;
  }

  static byte[] stateOf(int leader) {
    return ("{\"controller_epoch\":1,\"leader\":" + leader + ",\"version\":1,\"leader_epoch\":" + leader + ",\"isr\":[0,1,2]}").getBytes();
  }
}
