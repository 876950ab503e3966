import java.util.Map;
import java.util.stream.Collectors;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.retry.RetryOneTime;
import org.apache.curator.x.discovery.ServiceDiscoveryBuilder;
import org.apache.curator.x.discovery.ServiceInstance;

/** Prints the instances of the service `gate`, and is one itself until its input ends. */
public class CuratorDiscovery {
  public static void main(String[] args) throws Exception {
    try (var client = CuratorFrameworkFactory.newClient(args[0], new RetryOneTime(100))) {
      client.start();
      var discovery = ServiceDiscoveryBuilder.builder(Map.class).client(client).basePath("/services").build();
      discovery.start();
      var provider = discovery.serviceProviderBuilder().serviceName("gate").build();
      provider.start();
      var found = provider.getAllInstances().stream()
          .map(one -> one.getName() + " " + one.buildUriSpec() + " " + one.getPayload())
          .collect(Collectors.joining(","));
      discovery.registerService(ServiceInstance.<Map>builder().name("gate").address("127.0.0.1").port(2).build());
      System.out.println(found);
      System.in.read();
    }
  }
}
