import java.util.concurrent.LinkedBlockingQueue;
import java.util.List;
import java.util.Map;
import javax.security.auth.login.AppConfigurationEntry;
import javax.security.auth.login.Configuration;
import org.apache.zookeeper.*;
import org.apache.zookeeper.Watcher.Event.KeeperState;

/** Logs in with SASL as several users, and prints what each gets. */
public class SaslLogin {
  public static void main(String[] args) throws Exception {
    ZooKeeper zk = login(args[0], "kafka", "s\u00e9cret");
    zk.create("/kafka", "one".getBytes(), ZooDefs.Ids.CREATOR_ALL_ACL, CreateMode.PERSISTENT);
    System.out.println(zk.getACL("/kafka", null).get(0).getId().toString().trim());
    read(zk);
    read(login(args[0], "solr", "other"));
    read(login(args[0], "root", "top"));
    login(args[0], "kafka", "wrong");
    System.exit(0);
  }

  static void read(ZooKeeper zk) throws Exception {
    OpResult result = zk.multi(List.of(Op.getData("/kafka"), Op.getChildren("/kafka"))).get(0);
    if (result instanceof OpResult.ErrorResult) System.out.println(((OpResult.ErrorResult) result).getErr());
    else System.out.println(new String(((OpResult.GetDataResult) result).getData()));
    zk.close();
  }

  static ZooKeeper login(String address, String user, String password) throws Exception {
    Configuration.setConfiguration(new Configuration() {
      public AppConfigurationEntry[] getAppConfigurationEntry(String section) {
        return new AppConfigurationEntry[] {
          new AppConfigurationEntry(
              "org.apache.zookeeper.server.auth.DigestLoginModule",
              AppConfigurationEntry.LoginModuleControlFlag.REQUIRED,
              Map.of("username", user, "password", password))
        };
      }
    });
    var states = new LinkedBlockingQueue<KeeperState>();
    ZooKeeper zk = new ZooKeeper(address, 30000, event -> states.add(event.getState()));
    states.take();
    System.out.println(user + " " + states.take());
    return zk;
  }
}
