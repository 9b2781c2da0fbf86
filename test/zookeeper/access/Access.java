import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.WatchedEvent;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.ZKClientConfig;

/** Runs commands of ZooKeeper's Java client: one on each line, with tabs between its words. */
public class Access {
  record Client(ZooKeeper zk, BlockingQueue<WatchedEvent> events) {}

  static final Map<String, Client> clients = new HashMap<>();

  public static void main(String[] args) throws Exception {
    var in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    var out = new PrintStream(System.out, true, StandardCharsets.UTF_8);
    for (String line; (line = in.readLine()) != null; ) {
      try {
        out.println("= " + run(line.split("\t")));
      } catch (KeeperException refusal) {
        out.println("= " + refusal.code());
      } catch (Exception failure) {
        out.println("= " + failure);
      }
    }
  }

  static Object run(String[] words) throws Exception {
    if (words[0].equals("open")) return open(words);
    if (words[0].equals("subject")) return subject(words[1]);
    Client client = clients.get(words[1]);
    ZooKeeper zk = client.zk();
    switch (words[0]) {
      case "create":
        return zk.create(words[2], new byte[0], ZooDefs.Ids.CREATOR_ALL_ACL, CreateMode.PERSISTENT);
      case "watch":
        return zk.exists(words[2], true).getVersion();
      case "set":
        return zk.setData(words[2], new byte[1], -1).getVersion();
      case "acl":
        var id = zk.getACL(words[2], null).get(0).getId();
        return id.getScheme() + ":" + id.getId();
      case "digest":
        zk.addAuthInfo("digest", words[2].getBytes(StandardCharsets.UTF_8));
        return "sent";
      case "await":
        for (WatchedEvent event; (event = client.events().poll(60, TimeUnit.SECONDS)) != null; ) {
          if (words[2].equals(event.getState().name())) return words[2];
          if (words[2].equals(event.getType().name())) return words[2];
        }
        return "no event";
      default:
        zk.close();
        return "closed";
    }
  }

  /** The words are a name, the servers, and properties as name=value. */
  static String open(String[] words) throws Exception {
    var config = new ZKClientConfig();
    for (int i = 3; i < words.length; i++) {
      String[] property = words[i].split("=", 2);
      config.setProperty("zookeeper." + property[0], property[1]);
    }
    var events = new LinkedBlockingQueue<WatchedEvent>();
    clients.put(words[1], new Client(new ZooKeeper(words[2], 30_000, events::add, config), events));
    return "opened";
  }

  /** The id that ZooKeeper's X509AuthenticationProvider gives a certificate. */
  static String subject(String file) throws Exception {
    try (var bytes = Files.newInputStream(Path.of(file))) {
      var certificate = CertificateFactory.getInstance("X.509").generateCertificate(bytes);
      return ((X509Certificate) certificate).getSubjectX500Principal().getName();
    }
  }
}
