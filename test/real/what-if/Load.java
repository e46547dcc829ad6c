// The workload `set /k x` with ZooKeeper's Java client. Arguments: requests per second, the session timeout in ms, then one connect string per client.
// It prints "ready" once the clients are warm, writes until a line arrives on stdin, and prints "result" with each client's outage and p50 in ms,
// and whether its first session has expired.

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;

public class Load {
  private static int timeoutMs;
  private final String servers;
  private final ZooKeeper first;
  private final List<Long> latencies = new ArrayList<>();
  private ZooKeeper client;
  private Long waitingSince;
  private long outage;

  Load(String servers) throws Exception {
    this.servers = servers;
    first = client = new ZooKeeper(servers, timeoutMs, event -> {});
    try {
      client.create("/k", new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
    } catch (KeeperException.NodeExistsException exists) {
      client.setData("/k", new byte[0], -1);
    }
  }

  synchronized void write() {
    long due = System.nanoTime();
    if (waitingSince == null) waitingSince = due;
    try {
      if (!client.getState().isAlive()) client = new ZooKeeper(servers, timeoutMs, event -> {});
    } catch (java.io.IOException error) {
      throw new IllegalStateException(error);
    }
    client.setData("/k", new byte[] {'x'}, -1, (code, path, context, stat) -> { if (code == 0) confirm(due); }, null);
  }

  synchronized void confirm(long due) {
    long now = System.nanoTime();
    if (waitingSince != null) outage = Math.max(outage, now - waitingSince);
    waitingSince = null;
    latencies.add(now - due);
  }

  synchronized String result() {
    long waiting = waitingSince == null ? 0 : System.nanoTime() - waitingSince;
    Collections.sort(latencies);
    return Math.max(outage, waiting) / 1e6 + "," + latencies.get(latencies.size() / 2) / 1e6 + "," + (first.getState().isAlive() ? 0 : 1);
  }

  public static void main(String[] args) throws Exception {
    List<Load> loads = new ArrayList<>();
    timeoutMs = Integer.parseInt(args[1]);
    for (int i = 2; i < args.length; i++) loads.add(new Load(args[i]));
    var timer = Executors.newSingleThreadScheduledExecutor();
    long period = 1_000_000 / Integer.parseInt(args[0]);
    for (int i = 0; i < loads.size(); i++) timer.scheduleAtFixedRate(loads.get(i)::write, period * i / loads.size(), period, TimeUnit.MICROSECONDS);
    System.out.println("ready");
    System.in.read();
    System.out.println("result " + String.join(" ", loads.stream().map(Load::result).toList()));
    System.exit(0);
  }
}
