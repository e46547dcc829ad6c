package zablab;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.opentest4j.TestAbortedException;

/**
 * Gives each JUnit 5 test a fresh simulated ZooKeeper ensemble. See docs/testing-applications.md in the zablab package.
 *
 * <pre>{@code @RegisterExtension static ZablabExtension zablab = new ZablabExtension("--app", "worker");}</pre>
 */
public final class ZablabExtension implements BeforeEachCallback, AfterEachCallback {
  private static final String RECORDINGS = "zablab-recordings";
  private static final long START_TIMEOUT_NANOS = 120_000_000_000L;
  private static final String JSON_STRING = "\"((?:[^\"\\\\]++|\\\\.)*+)\"";

  private final List<String> options;
  private volatile Serve serve;
  private volatile String addresses;

  /** The options are those of {@code zablab serve}. */
  public ZablabExtension(String... options) {
    this.options = List.of(options);
    if (this.options.stream().anyMatch(option -> option.startsWith("--record")))
      throw new IllegalArgumentException("Leave out --record. The recording of a failed test is saved in " + RECORDINGS + ".");
  }

  /** Returns the ensemble's connect string, which changes with every test. */
  public String hosts() {
    running();
    return strings(addresses, "connectString").get(0);
  }

  /** Returns the connect string of an application. Faults can refer to its clients by that name. */
  public String app(String name) {
    running();
    List<String> apps = strings(addresses, "apps");
    for (int i = 0; i < apps.size(); i += 2) if (apps.get(i).equals(name)) return apps.get(i + 1);
    throw new IllegalArgumentException(
        "There is no application \"" + name + "\". Add it: new ZablabExtension(\"--app\", \"" + name + "\")");
  }

  /** Runs script lines in order and returns what they did. Fails the test if a condition isn't met or nothing has any effect. */
  public List<String> fault(String... lines) {
    String reply = running().request("/fault", lines.length == 1 ? lines[0] : "- " + String.join("\n- ", lines));
    List<String> missed = strings(reply, "missed");
    if (!missed.isEmpty()) throw new AssertionError(String.join("; ", missed));
    if (!reply.contains("\"applied\": true") && !reply.contains("\"already\": true"))
      throw new AssertionError(String.join("; ", strings(reply, "did")));
    return strings(reply, "did");
  }

  /** Returns the leader, the servers, and the clients as JSON, like {@code zablab fault status --json}. */
  public String status() {
    return running().request("/status", null);
  }

  @Override
  public void beforeEach(ExtensionContext context) throws IOException {
    // JUnit closes what's in the class's store after the class's last test.
    var store = context.getParent().orElse(context).getStore(ExtensionContext.Namespace.create(ZablabExtension.class));
    Serve shared = store.getOrComputeIfAbsent(options, key -> new Serve(), Serve.class);
    shared.acquire(options);
    serve = shared;
    context.getStore(ExtensionContext.Namespace.create(this)).put("serve", shared);
    addresses = shared.request("/reset", "");
    Files.delete(Path.of(strings(addresses, "recording").get(0)));
  }

  @Override
  public void afterEach(ExtensionContext context) throws IOException {
    Serve used = context.getStore(ExtensionContext.Namespace.create(this)).remove("serve", Serve.class);
    if (used == null) return;
    try {
      Path recording = Path.of(strings(used.request("/reset", ""), "recording").get(0));
      Throwable failure = context.getExecutionException().orElse(null);
      if (failure == null || failure instanceof TestAbortedException) Files.delete(recording);
      else failure.addSuppressed(keep(recording, context, used.shownCommand));
    } finally {
      serve = null;
      used.release();
    }
  }

  /** Saves a failed test's recording. Returns a note for the test's stack trace, with the commands that open it. */
  private Throwable keep(Path recording, ExtensionContext context, String zablab) throws IOException {
    Matcher invocation = Pattern.compile("#(\\d+)]$").matcher(context.getUniqueId());
    String name = context.getRequiredTestClass().getName() + "-" + context.getRequiredTestMethod().getName();
    Path path = Path.of(RECORDINGS, name.replace('$', '.') + (invocation.find() ? "-" + invocation.group(1) : "") + ".ndjson");
    Files.createDirectories(path.getParent());
    Files.move(recording, path, StandardCopyOption.REPLACE_EXISTING);
    String command = "\n" + zablab + " run " + quoted(path.toAbsolutePath().toString());
    StringBuilder message = new StringBuilder("Zablab recording:" + command);
    List<String> apps = strings(addresses, "apps");
    for (int i = 0; i < apps.size(); i += 2) message.append(command).append(" --client ").append(apps.get(i));
    System.err.println(message); // build tools may trim stack traces
    Throwable note = new Throwable(message.toString());
    note.setStackTrace(new StackTraceElement[0]);
    return note;
  }

  private Serve running() {
    if (serve == null) throw new IllegalStateException("The ensemble only runs during a test. Use it in @BeforeEach or in the test.");
    return serve;
  }

  private static String quoted(String word) {
    return word.matches("[\\w./:\\\\-]+") ? word : "'" + word.replace("'", "'\\''") + "'";
  }

  /** Returns the strings in the value of a JSON field: a string, or a flat list or object. */
  private static List<String> strings(String json, String field) {
    String flat = "[\\[{](?:" + JSON_STRING + "|[^\"\\]}]++)*+";
    Matcher value = Pattern.compile("(?m)^  \"" + field + "\": (" + JSON_STRING + "|" + flat + ")").matcher(json);
    List<String> strings = new ArrayList<>();
    for (Matcher each = Pattern.compile(JSON_STRING).matcher(value.find() ? value.group(1) : ""); each.find(); )
      strings.add(
          Pattern.compile("\\\\([n\"\\\\])")
              .matcher(each.group(1))
              .replaceAll(escape -> escape.group(1).equals("n") ? "\n" : Matcher.quoteReplacement(escape.group(1))));
    return strings;
  }

  /** A {@code zablab serve} process, which the tests of a class use in turn. */
  private static final class Serve implements ExtensionContext.Store.CloseableResource, AutoCloseable {
    private final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).proxy(HttpClient.Builder.NO_PROXY).build();
    private Path folder;
    private Process process;
    private String control;
    private String shownCommand;
    private boolean isInUse;

    synchronized void acquire(List<String> options) throws IOException {
      if (isInUse)
        throw new IllegalStateException("Tests in one class share an ensemble. Annotate the class with @Execution(SAME_THREAD).");
      if (process == null || !process.isAlive()) start(options);
      isInUse = true;
    }

    synchronized void release() {
      isInUse = false;
    }

    private void start(List<String> options) throws IOException {
      if (folder == null) folder = Files.createTempDirectory("zablab");
      List<String> command = new ArrayList<>(findCommand());
      command.addAll(List.of("serve", "--port", "0", "--control-port", "0", "--record", folder.resolve("run.ndjson").toString()));
      command.addAll(options);
      process = new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(folder.resolve("serve.log").toFile()).start();
      Runtime.getRuntime().addShutdownHook(new Thread(process::destroyForcibly));
      for (long start = System.nanoTime(); process.isAlive() && System.nanoTime() - start < START_TIMEOUT_NANOS; ) {
        Matcher ready = Pattern.compile("control (http://[\\d.:]+)[,)]").matcher(output());
        if (ready.find()) {
          control = ready.group(1);
          return;
        }
        LockSupport.parkNanos(20_000_000);
      }
      process.destroyForcibly();
      throw new IllegalStateException("zablab serve didn't start. It printed:\n" + output());
    }

    private List<String> findCommand() {
      String given = System.getenv("ZABLAB");
      if (given != null && !given.isEmpty()) {
        shownCommand = quoted(given);
        return List.of(given);
      }
      for (Path each = Path.of("").toAbsolutePath(); each != null; each = each.getParent()) {
        Path script = each.resolve("node_modules/zablab/src/cli/zablab.mjs");
        shownCommand = "npx zablab";
        if (Files.exists(script)) return List.of("node", script.toString());
      }
      for (String each : System.getenv().getOrDefault("PATH", "").split(File.pathSeparator)) {
        shownCommand = "zablab";
        if (Files.isExecutable(Path.of(each, "zablab"))) return List.of("zablab");
      }
      throw new IllegalStateException("Can't find Zablab. Install it in this project with npm, or set ZABLAB to the path of the command.");
    }

    String request(String path, String body) {
      var request = HttpRequest.newBuilder(URI.create(control + path));
      if (body != null) request.POST(HttpRequest.BodyPublishers.ofString(body));
      try {
        var response = http.send(request.build(), HttpResponse.BodyHandlers.ofString());
        if (response.statusCode() != 200) throw new IllegalArgumentException(String.join("", strings(response.body(), "error")));
        return response.body();
      } catch (IOException error) {
        throw new UncheckedIOException("zablab serve isn't answering. It printed:\n" + output(), error);
      } catch (InterruptedException error) {
        Thread.currentThread().interrupt();
        throw new IllegalStateException("interrupted while waiting for zablab serve", error);
      }
    }

    private String output() {
      try {
        String text = new String(Files.readAllBytes(folder.resolve("serve.log")), StandardCharsets.UTF_8);
        return text.substring(Math.max(0, text.length() - 4000));
      } catch (IOException error) {
        throw new UncheckedIOException(error);
      }
    }

    @Override
    public void close() throws IOException {
      if (process != null) process.destroyForcibly().onExit().join();
      if (folder == null || !Files.exists(folder)) return;
      try (var files = Files.newDirectoryStream(folder)) {
        for (Path file : files) Files.delete(file);
      }
      Files.delete(folder);
    }
  }
}
