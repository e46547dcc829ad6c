/**
 * Rules for when the JVM or the operating system runs out of a resource. These exceptions explain any message that they
 * follow.
 */

import type { LogRule } from './rule.ts';

export const RESOURCE_RULES: readonly LogRule[] = [
  {
    id: 'out-of-threads',
    weight: 'fatal',
    when: /OutOfMemoryError: [Uu]nable to create (?:new )?native thread/,
    title: "{who} can't create more threads",
    why: 'The operating system refused a new thread. This is a process limit or a thread leak, not a full heap.',
    steps: [
      "Check the limits. Look at `ulimit -u` and the container's PID limit, and take a thread dump to see which threads pile up.",
    ],
  },
  {
    id: 'out-of-native-memory',
    weight: 'fatal',
    when: /OutOfMemoryError: (?<area>Direct buffer memory|Metaspace|PermGen space|Cannot reserve)|OutOfDirectMemoryError|insufficient memory for the Java Runtime|Could not reserve enough space for/,
    title: '{who} runs out of memory outside the heap[[ ({area})]]',
    steps: [
      "Give the process more memory. Compare the JVM's limits, such as -Xmx and -XX:MaxDirectMemorySize, with what the host or container allows.",
    ],
  },
  {
    id: 'heap-full',
    weight: 'fatal',
    when: /OutOfMemoryError: (?:Java heap space|GC overhead limit)/,
    title: "{who}'s Java heap is full",
    why: 'The JVM threw an OutOfMemoryError. A server keeps all znodes, watches, and queued requests in its heap.',
    steps: [
      'Raise the heap size and restart. For a server, set -Xmx or ZK_SERVER_HEAP, and keep it below physical memory.',
      'Find out what grew. `mntr` shows zk_znode_count, zk_approximate_data_size, and zk_watch_count.',
    ],
  },
  {
    id: 'out-of-memory',
    weight: 'fatal',
    when: /OutOfMemoryError/,
    title: '{who} runs out of memory',
    steps: [
      "Check the JVM's memory limits. A heap dump (-XX:+HeapDumpOnOutOfMemoryError) shows what was using the memory.",
    ],
  },
  {
    id: 'disk-full',
    weight: 'fatal',
    when: /No space left on device|Dis[kc] quota exceeded|not enough space on the disk/,
    title: "{who}'s disk is full",
    why: "A server that can't write its log or snapshots stops serving, even if its process stays up.",
    steps: [
      'Free up space, then restart. Remove old snapshots and logs with zkCleanup.sh, never the newest ones.',
      'Turn on automatic purging. Set autopurge.purgeInterval and autopurge.snapRetainCount.',
    ],
  },
  {
    id: 'out-of-files',
    weight: 'fatal',
    when: /Too many open files/,
    title: '{who} has run out of file descriptors',
    steps: [
      'Raise the limit and restart. Set `ulimit -n`, or LimitNOFILE under systemd.',
      'Look for leaked connections. `cons` lists them by client address.',
    ],
  },
  {
    id: 'disk-error',
    weight: 'fatal',
    when: /(?<error>Read-only file system|Input\/output error|Stale file handle|Structure needs cleaning)/,
    title: '{who} can\'t use its file system ("{error}")',
    steps: ['Check the volume. Look at its mount options and at `dmesg` for disk errors, then restart.'],
  },
  {
    id: 'no-permission',
    weight: 'fatal',
    when: /[^\s:] \((?:Permission denied|Access is denied)\)|AccessDeniedException: \S/,
    details: /(?<path>[^\s:]{1,300}) \((?:Permission denied|Access is denied)\)|AccessDeniedException: (?<denied>\S+)/,
    and: /zookeeper|version-2|myid|zoo\.cfg|exiting abnormally/i,
    derive: ({ path, denied }) => ({ path: path ?? denied }),
    title: "{who} doesn't have permission to access {path}",
    steps: [
      "Fix the owner or mode. The user that runs ZooKeeper must be able to write to dataDir, dataLogDir, and everything in them. In a container, check the volume's owner and fsGroup.",
    ],
  },
  {
    id: 'wrong-java',
    weight: 'fatal',
    when: /UnsupportedClassVersionError|NoSuchMethodError: '?java\.nio\.\w*Buffer/,
    title: "{who} is running on a Java version that's too old",
    steps: ['Use a newer Java version. Check which one JAVA_HOME and the PATH select.'],
  },
  {
    id: 'main-class-missing',
    weight: 'fatal',
    when: /(?:Could not find or load main class|ClassNotFoundException:) org\.apache\.zookeeper\.(?:server\.quorum\.QuorumPeerMain|ZooKeeperMain)/,
    title: "Java can't find ZooKeeper's classes",
    why: 'Since 3.5.5, the archive without "-bin" in its name contains only source code.',
    steps: [
      'Install the binary distribution. Download apache-zookeeper-VERSION-bin.tar.gz. If you already have it, check CLASSPATH.',
    ],
  },
  {
    id: 'class-missing',
    weight: 'cause',
    when: /(?:NoClassDefFoundError|ClassNotFoundException|NoSuchMethodError|NoSuchFieldError): (?:Could not initialize class )?(?<name>.{1,120})/,
    and: /^(?![^]*(?:Unable to load jetty|log4j JMX|log4j\.jmx))[^]*(?:zookeeper|curator|exiting abnormally)/i,
    title: "{who} can't load {name}",
    why: "A library is missing from the classpath, or two libraries' versions don't match.",
    steps: [
      'Check the classpath. Look for a missing JAR, or for several versions of ZooKeeper, Curator, or their dependencies.',
    ],
  },
  {
    id: 'jvm-pause',
    weight: 'likely',
    isStall: true,
    isInfo: true,
    when: /Detected pause in JVM or host machine \(eg GC\): pause of approximately (?<ms>\d+) ?ms/,
    title: '{who} was paused for {ms} ms',
    why: 'Garbage collection, swapping, or a suspended virtual machine stopped the whole process.',
    steps: ['Find the source of the pause. Check the GC log, swap activity, and CPU throttling at that time.'],
  },
];
