import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.atomic.DistributedAtomicLong;
import org.apache.curator.framework.recipes.cache.CuratorCache;
import org.apache.curator.framework.recipes.leader.LeaderLatch;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.retry.RetryOneTime;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.OpResult;

/** Runs Curator's recipes against the server at args[0], and prints what each one gave. */
public class CuratorRecipes {
  public static void main(String[] args) throws Exception {
    CuratorFramework first = connect(args[0]);
    CuratorFramework second = connect(args[0]);

    first.create().creatingParentContainersIfNeeded().forPath("/app/config", "one".getBytes());
    BlockingQueue<String> values = new LinkedBlockingQueue<>();
    CuratorCache cache = CuratorCache.build(second, "/app/config");
    cache.listenable().addListener((type, before, after) -> values.add(new String(after.getData())));
    cache.start();
    String initial = values.take();
    first.setData().forPath("/app/config", "two".getBytes());
    System.out.println("cache " + initial + " " + values.take());

    List<OpResult> read = second.getZookeeperClient().getZooKeeper()
        .multi(List.of(Op.getData("/app/config"), Op.getData("/missing"), Op.getChildren("/app")));
    System.out.println("multiRead " + new String(((OpResult.GetDataResult) read.get(0)).getData())
        + " " + ((OpResult.ErrorResult) read.get(1)).getErr()
        + " " + ((OpResult.GetChildrenResult) read.get(2)).getChildren());

    System.out.println("counter " + increment(first) + " " + increment(second));

    new InterProcessMutex(first, "/lock").acquire();
    InterProcessMutex lock = new InterProcessMutex(second, "/lock");
    System.out.println("held lock " + lock.acquire(0, TimeUnit.SECONDS));

    LeaderLatch leader = new LeaderLatch(first, "/leader", "first");
    leader.start();
    leader.await();
    LeaderLatch standby = new LeaderLatch(second, "/leader", "second");
    standby.start();
    System.out.println("leader " + standby.getLeader().getId());

    first.close();
    standby.await();
    System.out.println("leader " + standby.getLeader().getId());
    System.out.println("free lock " + lock.acquire(0, TimeUnit.SECONDS));
    second.close();
  }

  static long increment(CuratorFramework client) throws Exception {
    return new DistributedAtomicLong(client, "/counter", new RetryOneTime(100)).increment().postValue();
  }

  static CuratorFramework connect(String address) throws InterruptedException {
    CuratorFramework client = CuratorFrameworkFactory.newClient(address, new RetryOneTime(100));
    client.start();
    client.blockUntilConnected();
    return client;
  }
}
