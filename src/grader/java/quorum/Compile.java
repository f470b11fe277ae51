package quorum;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreePath;
import com.sun.source.util.TreePathScanner;
import com.sun.source.util.Trees;
import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.io.Writer;
import java.net.URI;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import javax.lang.model.element.ExecutableElement;
import javax.tools.Diagnostic;
import javax.tools.DiagnosticCollector;
import javax.tools.FileObject;
import javax.tools.ForwardingJavaFileManager;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileManager;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.ToolProvider;

/**
 * Compiles the source on stdin in memory, so the sandbox needs no writable directory. It prints {classes:
 * {name: base64}, shared} on success, or {error, line} on failure.
 */
final class Compile {
  /**
   * These calls would make two runs of one seed differ. Each rule is a signature pattern and the advice to
   * show. The check only helps the author; the sandbox is the security boundary.
   */
  private static final String[][] NONDETERMINISTIC_CALLS = {
    {"java.lang.(Strict)?Math#random.*|java.util.(Splittable)?Random#\\w*Random\\(\\)|java.*(ThreadLocal|Secure)Random#.*"
        + "|java.util.UUID#randomUUID.*|java.util.Collections#shuffle[^,]*", "Use node.random() instead."},
    {"java.lang.System#(currentTimeMillis|nanoTime).*|java.time.\\w+#(now\\(\\)|system.*)|java.util.Date#Date\\(\\)",
        "Use node.now() instead."},
    {"java.lang.Thread#(sleep|start).*|java.util.Timer#.*|java.util.concurrent.(Executors#|TimeUnit#sleep|\\w+#(<\\w+>)?\\w+Async).*",
        "Handlers must be synchronous. Use node.setTimer() to schedule work for later."},
  };

  public static void main(String[] args) throws Exception {
    System.out.print(JsonWriter.toLine(compile(new String(System.in.readAllBytes(), UTF_8))));
  }

  private static Map<String, Object> compile(String source) throws Exception {
    JavaCompiler javac = ToolProvider.getSystemJavaCompiler();
    var diagnostics = new DiagnosticCollector<JavaFileObject>();
    Map<String, byte[]> compiled = new TreeMap<>();
    List<String> options = List.of("-g", "-proc:none", "-nowarn", "-XDstringConcat=inline");
    JavaFileManager files = createInMemoryFileManager(javac.getStandardFileManager(diagnostics, Locale.ROOT, UTF_8), compiled);
    JavacTask task = (JavacTask) javac.getTask(Writer.nullWriter(), files, diagnostics, options, null, splitSourceFiles(source));
    Iterable<? extends CompilationUnitTree> units = task.parse();
    if (findFirstError(diagnostics) == null) task.analyze();
    for (CompilationUnitTree unit : units) if (findFirstError(diagnostics) == null) rejectNondeterministicCalls(Trees.instance(task), unit);
    if (findFirstError(diagnostics) == null) task.generate();
    if (findFirstError(diagnostics) != null) return findFirstError(diagnostics);
    Map<String, String> classes = new TreeMap<>();
    compiled.forEach((name, bytes) -> classes.put(name, Base64.getEncoder().encodeToString(bytes)));
    try {
      String shared = new SubmissionLoader(compiled).findSharedField();
      return shared == null ? Map.of("classes", classes) : Map.of("classes", classes, "shared", shared);
    } catch (IllegalArgumentException | SecurityException error) {
      return Map.of("error", error.getMessage());
    }
  }

  private static Map<String, Object> findFirstError(DiagnosticCollector<JavaFileObject> diagnostics) {
    for (var diagnostic : diagnostics.getDiagnostics())
      if (diagnostic.getKind() == Diagnostic.Kind.ERROR) return Map.of("error", diagnostic.getMessage(Locale.ROOT), "line", diagnostic.getLineNumber());
    return null;
  }

  private static void rejectNondeterministicCalls(Trees trees, CompilationUnitTree unit) {
    new TreePathScanner<Void, Void>() {
      @Override
      public Void scan(Tree tree, Void unused) {
        if (tree != null && trees.getElement(new TreePath(getCurrentPath(), tree)) instanceof ExecutableElement method)
          for (String[] rule : NONDETERMINISTIC_CALLS)
            if ((method.getEnclosingElement() + "#" + method).matches(rule[0])) {
              String owner = method.getEnclosingElement().getSimpleName().toString();
              String name = tree.getKind() == Tree.Kind.NEW_CLASS ? "new " + owner + "()" : owner + "." + method.getSimpleName();
              trees.printMessage(Diagnostic.Kind.ERROR, name + " is not available. " + rule[1], tree, unit);
            }
        return super.scan(tree, unused);
      }
    }.scan(new TreePath(unit), null);
  }

  /**
   * Splits a bundle (see source-files.ts) at its headers. Each file is padded with blank lines and has the same
   * name, so that errors and stack traces give lines of the bundle.
   */
  private static List<JavaFileObject> splitSourceFiles(String source) {
    List<JavaFileObject> files = new ArrayList<>();
    StringBuilder text = new StringBuilder();
    String[] lines = source.split("\n");
    for (int i = 0; i < lines.length; i++) {
      if (lines[i].startsWith("////") && lines[i].matches("//// FILE: [^\\r\\n]{1,200}\\r?")) {
        files.add(createSourceFile(text.toString()));
        text = new StringBuilder("\n".repeat(i));
      }
      text.append(lines[i]).append('\n');
    }
    files.add(createSourceFile(text.toString()));
    return files;
  }

  private static JavaFileObject createSourceFile(String source) {
    return new SimpleJavaFileObject(URI.create("memory:///" + Harness.SOURCE_FILE_NAME), JavaFileObject.Kind.SOURCE) {
      @Override
      public CharSequence getCharContent(boolean ignoreEncodingErrors) {
        return source;
      }

      /** Source pasted into a form has no file name, so any class name is accepted. */
      @Override
      public boolean isNameCompatible(String name, Kind kind) {
        return !name.endsWith("-info");
      }
    };
  }

  private static JavaFileManager createInMemoryFileManager(JavaFileManager standard, Map<String, byte[]> compiled) {
    return new ForwardingJavaFileManager<>(standard) {
      @Override
      public JavaFileObject getJavaFileForOutput(Location location, String name, JavaFileObject.Kind kind, FileObject sibling) {
        return new SimpleJavaFileObject(URI.create("memory:///class"), kind) {
          @Override
          public OutputStream openOutputStream() {
            return new ByteArrayOutputStream() {
              @Override
              public void close() {
                compiled.put(name, toByteArray());
              }
            };
          }
        };
      }
    };
  }
}
