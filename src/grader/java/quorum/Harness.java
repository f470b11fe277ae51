package quorum;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedOutputStream;
import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.io.PrintStream;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Implements the line protocol (docs/reference/languages.md) for all nodes of a submission. Events from
 * several runs may be interleaved.
 */
final class Harness {
  /** Stack traces show the submitted file under this name. */
  static final String SOURCE_FILE_NAME = "Submission.java";
  /** This limits one handler's CPU time. A wall-clock limit would blame the submission for a busy machine. */
  private static final long MAX_HANDLER_CPU_NANOS = 2_000_000_000L;
  private static final int MAX_STACK_FRAMES = 20;

  private record NodeInstance(Node node, Handlers handlers) {}
  private record Run(Map<String, NodeInstance> instances, ObjectStore store) {}

  private final OutputStream out = new BufferedOutputStream(new FileOutputStream(FileDescriptor.out));
  private final Map<String, byte[]> compiled = new TreeMap<>();
  /**
   * Runs are keyed by the "run" field of their events. The key is null for a run that is graded on its own.
   */
  private final Map<Object, Run> runs = new HashMap<>();
  private final ByteArrayOutputStream printed = new ByteArrayOutputStream();
  /**
   * All nodes share this loader, unless the submission has mutable static state. In that case this is null
   * and each node gets its own loader, which is slower because the JIT compiler starts over for each one.
   */
  private final SubmissionLoader sharedLoader;
  private Node currentNode;
  /** This is the event being handled, or null between events. */
  private volatile String currentEvent;
  /** This memory is released after a failure so that an OutOfMemoryError can still be reported. */
  private byte[] memoryReserve = new byte[1 << 20];

  private Harness(Path classes) throws Exception {
    for (var entry : JsonReader.read(Files.readString(classes)).entrySet())
      compiled.put(entry.getKey(), Base64.getDecoder().decode((String) entry.getValue()));
    SubmissionLoader loader = new SubmissionLoader(compiled);
    sharedLoader = loader.findSharedField() == null ? loader : null;
  }

  /** The only argument is the path of a file containing the classes that Compile printed. */
  public static void main(String[] args) throws Exception {
    new Harness(Path.of(args[0])).serve();
    Runtime.getRuntime().halt(0);
  }

  private void serve() throws IOException {
    BufferedReader in = new BufferedReader(new InputStreamReader(new FileInputStream(FileDescriptor.in), UTF_8));
    System.setIn(InputStream.nullInputStream());
    System.setOut(new PrintStream(new NoteOutputStream(), true, UTF_8));
    System.setErr(System.out);
    Thread main = Thread.currentThread();
    Thread watchdog = new Thread(() -> watchForInfiniteLoop(main));
    watchdog.setDaemon(true);
    watchdog.start();
    for (String line; (line = in.readLine()) != null; ) {
      String response;
      currentEvent = line;
      try {
        response = handle(JsonReader.read(line));
      } catch (Throwable thrown) {
        memoryReserve = null;
        response = formatFailure(thrown);
      }
      currentEvent = null;
      out.write(response.getBytes(UTF_8));
      if (!in.ready()) out.flush();
    }
  }

  private String handle(Map<String, Object> event) throws Exception {
    String id = (String) event.get("node");
    String kind = (String) event.get("kind");
    SubmissionLoader loader = !event.containsKey("peers") ? null : sharedLoader != null ? sharedLoader : new SubmissionLoader(compiled);
    Run run = runs.get(event.get("run"));
    if (run == null || kind.equals("start") && run.instances.containsKey(id)) {
      // A run graded on its own gets all the memory, so its verdict does not depend on earlier runs.
      if (event.get("run") == null) runs.clear();
      runs.put(event.get("run"), run = new Run(new HashMap<>(), new ObjectStore()));
    }
    Map<String, NodeInstance> instances = run.instances;
    ObjectStore store = run.store;
    Node node = currentNode = loader == null ? instances.get(id).node : new Node(event, new DataCopier(loader.classes), store);
    String from = (String) event.get("from");
    node.beginEvent(((Number) event.get("now")).doubleValue(), ((Number) event.get("random")).intValue());
    if (loader != null) instances.put(id, new NodeInstance(node, loader.createHandlers()));
    Handlers handlers = instances.get(id).handlers;
    switch (kind) {
      case "start" -> handlers.onStart(node);
      case "restart" -> handlers.onRestart(node, node.read(store.get(event.get("saved")), Object.class));
      case "message" -> handlers.onMessage(node, from, node.readMessage(from, event.get("body")));
      case "timer" -> handlers.onTimer(node, (String) event.get("timer"));
      default -> handlers.onClient(node, node.read(event.get("request"), Request.class));
    }
    flushPrintedOutput();
    return node.endEvent();
  }

  private String formatFailure(Throwable thrown) {
    for (int i = 0; i < 5 && thrown.getCause() != null; i++) thrown = thrown.getCause();
    String message = thrown.getClass().getSimpleName() + (thrown.getMessage() == null ? "" : ": " + thrown.getMessage());
    if (thrown instanceof StackOverflowError) message = "overflowed the stack. Check for infinite recursion or a circular reference in a message.";
    if (thrown instanceof OutOfMemoryError) message = "exceeded the memory limit, which is shared by all nodes (" + thrown.getMessage() + ").";
    return formatError(message, thrown.getStackTrace());
  }

  private String formatError(String message, StackTraceElement[] stack) {
    List<Map<String, Object>> frames = new ArrayList<>();
    for (StackTraceElement frame : stack)
      if (SOURCE_FILE_NAME.equals(frame.getFileName()) && frame.getLineNumber() > 0 && frames.size() < MAX_STACK_FRAMES)
        frames.add(Map.of("function", frame.getClassName() + "." + frame.getMethodName(), "line", frame.getLineNumber()));
    List<String> output = currentNode == null ? new ArrayList<>() : currentNode.copyNotes();
    if (printed.size() > 0) output.add(printed.toString(UTF_8));
    Map<String, Object> failure = new HashMap<>(Map.of("error", message, "stack", frames, "output", output));
    if (!frames.isEmpty()) failure.put("line", frames.get(0).get("line"));
    return JsonWriter.toLine(failure);
  }

  /**
   * Reports the line of an infinite loop. The simulator would stop an unresponsive program anyway, but it
   * could not say where the program was stuck.
   */
  private void watchForInfiniteLoop(Thread main) {
    try {
      String lastEvent = null;
      for (long startCpuNanos = -1; ; Thread.sleep(200)) {
        String event = currentEvent;
        if (event == null || event != lastEvent) {
          lastEvent = event;
          startCpuNanos = -1;
          continue;
        }
        long cpuNanos = ManagementFactory.getThreadMXBean().getThreadCpuTime(main.getId());
        if (startCpuNanos < 0) startCpuNanos = cpuNanos;
        if (cpuNanos - startCpuNanos < MAX_HANDLER_CPU_NANOS) continue;
        out.write(formatError("did not finish. Check for an infinite loop.", main.getStackTrace()).getBytes(UTF_8));
        out.flush();
        Runtime.getRuntime().halt(1);
      }
    } catch (InterruptedException | IOException | OutOfMemoryError ignored) {
      // The simulator's own timeout still applies.
    }
  }

  private void flushPrintedOutput() {
    if (printed.size() > 0) currentNode.note(printed.toString(UTF_8));
    printed.reset();
  }

  /** Turns printed lines into notes. They would otherwise corrupt the protocol's responses on stdout. */
  private final class NoteOutputStream extends OutputStream {
    @Override
    public void write(int c) {
      if (c == '\n') flushPrintedOutput();
      else if (printed.size() < 4000) printed.write(c);
    }
  }
}
