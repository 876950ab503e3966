import java.util.Map;
import java.util.stream.Collectors;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.retry.RetryOneTime;
import org.apache.curator.x.discovery.ServiceDiscoveryBuilder;

/** Prints the hosts of the service `api` whenever its cache has others, until it is killed. */
public class CuratorFollower {
  public static void main(String[] args) throws Exception {
    var client = CuratorFrameworkFactory.newClient(args[0], new RetryOneTime(100));
    client.start();
    var discovery = ServiceDiscoveryBuilder.builder(Map.class).client(client).basePath("/services").build();
    discovery.start();
    var cache = discovery.serviceCacheBuilder().name("api").build();
    cache.start();
    for (var before = ""; ; Thread.sleep(5)) {
      var hosts = cache.getInstances().stream().map(one -> one.getAddress()).sorted().collect(Collectors.joining(","));
      if (!hosts.equals(before)) System.out.println(hosts);
      before = hosts;
    }
  }
}
