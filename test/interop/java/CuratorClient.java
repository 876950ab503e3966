import java.util.HashMap;
import java.util.Map;
import java.util.Scanner;
import java.util.concurrent.CountDownLatch;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.retry.RetryForever;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Version;
import org.apache.zookeeper.Watcher;

/** Answers the requests of libraries.ts with Curator. Arguments: connect string, session timeout in milliseconds. */
public class CuratorClient {
  static final Map<String, InterProcessMutex> locks = new HashMap<>();
  static final CountDownLatch changed = new CountDownLatch(1);
  static CuratorFramework client;

  public static void main(String[] args) throws Exception {
    int timeoutMs = Integer.parseInt(args[1]);
    client = CuratorFrameworkFactory.newClient(args[0], timeoutMs, timeoutMs, new RetryForever(100));
    client.start();
    for (Scanner lines = new Scanner(System.in); lines.hasNextLine(); )
      System.out.println(answer(lines.nextLine().split(" ")));
  }

  static Object answer(String[] words) throws Exception {
    switch (words[0]) {
      case "version":
        return "Curator " + CuratorFramework.class.getPackage().getImplementationVersion()
            + ", ZooKeeper client " + Version.getVersion().split("-")[0];
      case "session":
        return client.getZookeeperClient().getZooKeeper().getSessionId();
      case "lock":
        locks.computeIfAbsent(words[1], path -> new InterProcessMutex(client, path)).acquire();
        return "ok";
      case "unlock":
        locks.get(words[1]).release();
        return "ok";
      case "append":
        return client.create().withMode(CreateMode.PERSISTENT_SEQUENTIAL).forPath("/log/entry-", words[1].getBytes());
      case "watch":
        Watcher watcher = event -> {
          if (event.getType() == Watcher.Event.EventType.NodeDataChanged) changed.countDown();
        };
        return new String(client.getData().usingWatcher(watcher).forPath(words[1]));
      case "changed":
        changed.await();
        return new String(client.getData().forPath(words[1]));
      default:
        throw new IllegalArgumentException(words[0]);
    }
  }
}
