// Uses the shipped JUnit extension. fixtures.test.ts expects both tests to fail.
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.retry.RetryForever;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import zablab.ZablabExtension;

class SweepTest {
  @RegisterExtension static ZablabExtension zablab = new ZablabExtension("--app", "w");

  @ZablabExtension.Sweep(without = {"expire", "restart-leader"})
  void creates() throws Exception {
    var builder = CuratorFrameworkFactory.builder().connectString(zablab.app("w")).ensembleTracker(false);
    try (var client = builder.retryPolicy(new RetryForever(100)).build()) {
      client.start();
      client.create().forPath("/a");
    }
  }
}

class TwoEnsemblesTest {
  @RegisterExtension static ZablabExtension first = new ZablabExtension();
  @RegisterExtension static ZablabExtension second = new ZablabExtension();

  @Test
  void leavesAFaultArmed() {
    assertNotEquals(first.hosts(), second.hosts());
    second.fault("lose-reply: { op: create }");
  }
}
