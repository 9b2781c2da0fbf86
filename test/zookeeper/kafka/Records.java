import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Scanner;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * A client of the three brokers in its argument. It answers each line on standard input with one line.
 *
 * <p>The commands are `create TOPIC`, and for the topic `orders`, `write NUMBER` and `read`.
 */
public class Records {
  static final String TOPIC = "orders";
  /** Each broker leads one partition. */
  static final Map<Integer, List<Integer>> REPLICAS =
      Map.of(0, List.of(0, 1, 2), 1, List.of(1, 2, 0), 2, List.of(2, 0, 1));

  static Map<String, Object> settings;
  static KafkaProducer<String, String> producer;

  public static void main(String[] args) {
    settings = Map.of("bootstrap.servers", args[0]);
    for (Scanner input = new Scanner(System.in); input.hasNextLine(); ) {
      String[] words = input.nextLine().split(" ");
      try {
        Object answer = switch (words[0]) {
          case "create" -> create(words[1]);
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

  static String create(String topic) throws Exception {
    try (Admin admin = Admin.create(settings)) {
      admin.createTopics(List.of(new NewTopic(topic, REPLICAS))).all().get();
      return topic;
    }
  }

  static long write(String value) throws Exception {
    if (producer == null) {
      var durable = new HashMap<>(settings);
      durable.putAll(Map.of("acks", "all", "enable.idempotence", true));
      producer = new KafkaProducer<>(durable, new StringSerializer(), new StringSerializer());
    }
    int partition = Integer.parseInt(value) % REPLICAS.size();
    return producer.send(new ProducerRecord<>(TOPIC, partition, null, value)).get().offset();
  }

  static List<String> read() {
    var partitions = IntStream.range(0, REPLICAS.size()).mapToObj(i -> new TopicPartition(TOPIC, i)).toList();
    var values = new ArrayList<String>();
    try (var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
      consumer.assign(partitions);
      consumer.seekToBeginning(partitions);
      var ends = consumer.endOffsets(partitions);
      while (partitions.stream().anyMatch(partition -> consumer.position(partition) < ends.get(partition))) {
        consumer.poll(Duration.ofMillis(500)).forEach(record -> values.add(record.value()));
      }
    }
    return values;
  }
}
