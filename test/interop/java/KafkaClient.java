import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Scanner;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.common.utils.AppInfoParser;
import org.apache.zookeeper.Version;

/** Answers the requests of kafka.ts with the broker at args[0]. */
public class KafkaClient {
  static Map<String, Object> settings;
  static Admin admin;
  static KafkaProducer<String, String> producer;

  public static void main(String[] args) throws Exception {
    settings = Map.of("bootstrap.servers", args[0], "acks", "all", "fetch.max.wait.ms", 10);
    admin = Admin.create(settings);
    producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
    for (Scanner lines = new Scanner(System.in); lines.hasNextLine(); )
      System.out.println(answer(lines.nextLine().split(" ")));
  }

  static Object answer(String[] words) throws Exception {
    switch (words[0]) {
      case "version":
        return "Kafka " + AppInfoParser.getVersion() + ", ZooKeeper client " + Version.getVersion().split("-")[0];
      case "create":
        return create(words[1]);
      case "delete":
        admin.deleteTopics(List.of(words[1])).all().get();
        return "ok";
      case "topics":
        return String.join(" ", new TreeSet<>(admin.listTopics().names().get()));
      case "send":
        return producer.send(new ProducerRecord<>(words[1], words[2])).get().offset();
      case "read":
        return read(new TopicPartition(words[1], 0));
      default:
        throw new IllegalArgumentException(words[0]);
    }
  }

  static String create(String topic) throws Exception {
    try {
      admin.createTopics(List.of(new NewTopic(topic, 1, (short) 1))).all().get();
      return "ok";
    } catch (ExecutionException error) {
      // The broker repeats a create after a connection loss, and then may find its own node.
      if (error.getCause() instanceof TopicExistsException) return "exists";
      if (error.getCause() instanceof TimeoutException) return "timeout";
      throw error;
    }
  }

  static String read(TopicPartition partition) {
    try (var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
      consumer.assign(List.of(partition));
      consumer.seek(partition, 0);
      long end = consumer.endOffsets(List.of(partition)).get(partition);
      List<String> values = new ArrayList<>();
      while (consumer.position(partition) < end)
        consumer.poll(Duration.ofSeconds(1)).forEach(record -> values.add(record.value()));
      return String.join(" ", values);
    }
  }
}
