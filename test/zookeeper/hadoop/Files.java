import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Scanner;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.Path;
import org.apache.hadoop.hdfs.HdfsConfiguration;
import org.apache.hadoop.hdfs.tools.NNHAServiceTarget;
import org.apache.hadoop.ipc.RPC;

/**
 * A client of HDFS. It answers each line on standard input with one line.
 *
 * <p>The commands are `state NAMENODE`, `write VALUE`, which writes a file, and `read`, which reads all files.
 */
public class Files {
  static final HdfsConfiguration SETTINGS = new HdfsConfiguration();
  static final Path FOLDER = new Path("/data");

  public static void main(String[] ignored) {
    for (Scanner input = new Scanner(System.in); input.hasNextLine(); ) {
      String[] words = input.nextLine().split(" ");
      try {
        Object answer = switch (words[0]) {
          case "state" -> state(words[1]);
          case "write" -> write(words[1]);
          case "read" -> read();
          default -> throw new IllegalArgumentException(words[0]);
        };
        System.out.println("answer: " + answer);
      } catch (Exception error) {
        System.out.println("failed: " + error);
      }
    }
  }

  static String state(String name) throws IOException {
    var nameNode = new NNHAServiceTarget(SETTINGS, "lake", name).getProxy(SETTINGS, 60_000);
    try {
      return nameNode.getServiceStatus().getState().toString();
    } finally {
      RPC.stopProxy(nameNode);
    }
  }

  static Path write(String value) throws IOException {
    Path file = new Path(FOLDER, value);
    try (var out = FileSystem.get(SETTINGS).create(file)) {
      out.writeUTF(value);
    }
    return file;
  }

  static List<String> read() throws IOException {
    var files = FileSystem.get(SETTINGS);
    var values = new ArrayList<String>();
    for (var file : files.listStatus(FOLDER)) {
      try (var in = files.open(file.getPath())) {
        values.add(in.readUTF());
      }
    }
    return values;
  }
}
