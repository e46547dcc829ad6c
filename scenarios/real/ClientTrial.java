import java.net.InetSocketAddress;
import java.util.Collection;
import org.apache.zookeeper.*;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.apache.zookeeper.client.*;

/** The client of the scripts whose bug is in ZooKeeper's Java client. Arguments: "watch" or "wait", and the server's address. */
public class ClientTrial {
    static final int TIMEOUT_MS = 6000;
    /** The client pauses for a second between attempts, so these outlast twice its timeout, however busy the machine is. */
    static final int ATTEMPTS = 15;

    public static void main(String[] args) throws Exception {
        if (args[0].equals("watch")) {
            watch(args[1]);
        } else {
            awaitExpiry(args[1]);
        }
        Thread.sleep(120_000);
        System.exit(2);
    }

    static void watch(String address) throws Exception {
        ZooKeeper client = new ZooKeeper(address, 30_000, event -> {});
        client.create("/a", null, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        Watcher recursive = event -> System.out.println("The recursive watch gets " + event.getType() + ".");
        client.addWatch("/", recursive, AddWatchMode.PERSISTENT_RECURSIVE);
        client.getChildren("/a", true);
        client.create("/a/b", null, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);

        // Callbacks and events share a thread, so this one follows every event.
        client.sync("/", (code, path, context) -> System.exit(0), null);
    }

    static void awaitExpiry(String address) throws Exception {
        Watcher watcher = event -> {
            if (event.getState() == KeeperState.SyncConnected) System.out.println("The client connects.");
            if (event.getState() == KeeperState.Expired) finish("The client gives up.");
        };
        new ZooKeeper(address, TIMEOUT_MS, watcher, false, new CountingHosts(address));
    }

    static void finish(String line) {
        System.out.println(line);
        System.exit(0);
    }

    static class CountingHosts implements HostProvider {
        final HostProvider hosts;
        int attempts = 0;

        CountingHosts(String address) {
            hosts = new StaticHostProvider(new ConnectStringParser(address).getServerAddresses());
        }

        public InetSocketAddress next(long pauseMs) {
            if (++attempts > ATTEMPTS) finish("The client is still trying after twice its session timeout.");
            return hosts.next(pauseMs);
        }

        public int size() {
            return hosts.size();
        }

        public void onConnected() {
            hosts.onConnected();
        }

        public boolean updateServerList(Collection<InetSocketAddress> servers, InetSocketAddress current) {
            return hosts.updateServerList(servers, current);
        }
    }
}
