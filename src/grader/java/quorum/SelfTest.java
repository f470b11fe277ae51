package quorum;

import java.io.File;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.LockSupport;

/**
 * Harmlessly probes each sandbox restriction from the inside, and prints {restriction: whether it is
 * enforced}.
 */
final class SelfTest {
  /**
   * The arguments are a loopback port that is open outside the sandbox, a file that exists outside it, and
   * the limits on CPU seconds, bytes of memory and threads.
   */
  public static void main(String[] args) throws Exception {
    String status = Files.readString(Path.of("/proc/self/status"));
    String limits = Files.readString(Path.of("/proc/self/limits")).replaceAll(" +", " ");
    String java = System.getProperty("java.home") + "/bin/java";
    Map<String, Boolean> results = new LinkedHashMap<>();
    results.put("no network", doesFail(() -> new Socket(InetAddress.getLoopbackAddress(), Integer.parseInt(args[0]))));
    results.put("no files of the bot", !new File(args[1]).exists() && !new File("/etc/passwd").exists());
    results.put("read-only root", List.of("/", "/tmp", "/dev", "/dev/shm", ".").stream()
        .allMatch(folder -> doesFail(() -> File.createTempFile("quorum", null, new File(folder)).delete())));
    // Process 1 is bubblewrap itself, which keeps the environment that it was started with.
    results.put("empty environment", Set.of("LC_ALL", "MALLOC_ARENA_MAX", "PWD").containsAll(System.getenv().keySet())
        && doesFail(() -> Files.readAllBytes(Path.of("/proc/1/environ"))[0]));
    results.put("unprivileged user", !status.contains("\nUid:\t0\t") && status.contains("\nCapEff:\t0000000000000000")
        && status.contains("\nNoNewPrivs:\t1"));
    results.put("processor cap", limits.contains("Max cpu time " + args[2] + " " + args[2] + " "));
    results.put("memory cap", limits.contains("Max address space " + args[3] + " " + args[3] + " "));
    System.setProperty("jdk.lang.Process.launchMechanism", "FORK");
    results.put("no other process", doesFail(() -> new ProcessBuilder(java, "-fullversion").start().waitFor()));
    results.put("thread cap", doesFail(() -> startThreads(Integer.parseInt(args[4]))));
    System.out.print(JsonWriter.toLine(results));
    Runtime.getRuntime().halt(0);
  }

  private static int startThreads(int count) {
    for (int i = 0; i < count; i++) new Thread(() -> LockSupport.parkNanos(60_000_000_000L)).start();
    return count;
  }

  private static boolean doesFail(Callable<?> attempt) {
    try {
      attempt.call();
      return false;
    } catch (Exception | OutOfMemoryError expected) {
      return true;
    }
  }
}
