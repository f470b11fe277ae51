package quorum;

import java.lang.reflect.Array;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;

/** Serializes plain data as JSON. */
final class JsonWriter {
  private JsonWriter() {}

  static String toLine(Object value) {
    StringBuilder out = new StringBuilder();
    write(out, value, null);
    return out.append('\n').toString();
  }

  /**
   * Appends a value as JSON. A record gets a "type" field with its name unless {@code declared} is that
   * record's class or is null.
   */
  static void write(StringBuilder out, Object value, Type declared) {
    if (value instanceof String text) writeString(out, text);
    else if (value instanceof Integer number) out.append(number.intValue());
    else if (value == null || value instanceof Boolean) out.append(value);
    else if (value instanceof Number number) writeNumber(out, number);
    else if (value instanceof Record record) writeRecord(out, record, declared);
    else if (value instanceof Collection<?> items) writeList(out, items, RecordInfo.getElementType(declared, 0));
    else if (value instanceof Map<?, ?> map) writeMap(out, map, RecordInfo.getElementType(declared, 1));
    else if (value instanceof Enum<?> || value instanceof Character) writeString(out, formatKey(value));
    else if (value.getClass().isArray()) write(out, arrayToList(value), declared);
    else throw createNotPlainDataError(value);
  }

  static IllegalArgumentException createNotPlainDataError(Object value) {
    return new IllegalArgumentException(value.getClass().getSimpleName()
        + " is not plain data. Use records, lists, sets, maps, arrays, enums, strings, numbers, and booleans");
  }

  static List<Object> arrayToList(Object array) {
    List<Object> items = new ArrayList<>();
    for (int i = 0; i < Array.getLength(array); i++) items.add(Array.get(array, i));
    return items;
  }

  /**
   * Returns the part of a message that diagrams show: its type and, if {@code includeFields} is set, a
   * summary of each field without its nested contents.
   */
  static Object summarize(Object message, boolean includeFields) {
    Map<String, Object> fields = new LinkedHashMap<>();
    if (message instanceof Record record) {
      RecordInfo info = RecordInfo.forClass(record.getClass());
      fields.put("type", record.getClass().getSimpleName());
      if (includeFields || info.typeField.isEmpty())
        for (int i = 0; i < info.names.length; i++) fields.put(info.names[i], summarizeField(info.get(record, i)));
    } else if (message instanceof Map<?, ?> map) map.forEach((name, value) -> fields.put(String.valueOf(name), summarizeField(value)));
    else return summarizeField(message);
    return fields;
  }

  private static Object summarizeField(Object value) {
    if (value instanceof Collection<?> items) return Collections.nCopies(items.size(), 0);
    if (value instanceof String text) return text.substring(0, Math.min(200, text.length()));
    return value instanceof Number || value instanceof Boolean || value instanceof Enum ? value : null;
  }

  private static void writeNumber(StringBuilder out, Number number) {
    double value = number.doubleValue();
    if (value == (long) value) out.append(number.longValue());
    else out.append(Double.isFinite(value) ? Double.toString(value) : "null");
  }

  private static void writeRecord(StringBuilder out, Record record, Type declared) {
    RecordInfo info = RecordInfo.forClass(record.getClass());
    out.append('{');
    if (declared != null && declared != record.getClass()) out.append(info.typeField);
    for (int i = 0; i < info.names.length; i++) {
      out.append('"').append(info.names[i]).append("\":");
      write(out, info.get(record, i), declared == null ? null : info.types[i]);
      out.append(',');
    }
    closeBracket(out, '}');
  }

  private static void writeList(StringBuilder out, Collection<?> items, Type declared) {
    out.append('[');
    for (Object item : inStableOrder(items)) {
      write(out, item, declared);
      out.append(',');
    }
    closeBracket(out, ']');
  }

  private static void writeMap(StringBuilder out, Map<?, ?> map, Type declared) {
    out.append('{');
    for (Map.Entry<?, ?> entry : inStableOrder(map)) {
      writeString(out, formatKey(entry.getKey()));
      write(out.append(':'), entry.getValue(), declared);
      out.append(',');
    }
    closeBracket(out, '}');
  }

  /**
   * Sorts collections such as Set.of and Map.of, whose iteration order differs from one JVM process to the
   * next.
   */
  static Collection<?> inStableOrder(Collection<?> items) {
    return !(items instanceof Set) || items instanceof HashSet || items instanceof SortedSet ? items : sortByText(items);
  }

  static <K, V> Collection<Map.Entry<K, V>> inStableOrder(Map<K, V> map) {
    return map instanceof HashMap || map instanceof SortedMap ? map.entrySet() : sortByText(map.entrySet());
  }

  private static <T> List<T> sortByText(Collection<T> items) {
    List<T> list = new ArrayList<>(items);
    list.sort(Comparator.comparing(item -> String.valueOf(item instanceof Map.Entry<?, ?> entry ? (Object) entry.getKey() : item)));
    return list;
  }

  private static String formatKey(Object key) {
    if (key instanceof Enum<?> constant) return constant.name();
    if (key instanceof String || key instanceof Number || key instanceof Character) return key.toString();
    throw new IllegalArgumentException("map keys sent to a client or service must be strings, numbers, or enums, but got " + key);
  }

  private static void closeBracket(StringBuilder out, char bracket) {
    if (out.charAt(out.length() - 1) == ',') out.setLength(out.length() - 1);
    out.append(bracket);
  }

  private static void writeString(StringBuilder out, String text) {
    out.append('"');
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (c >= ' ' && c <= '~' && c != '"' && c != '\\') out.append(c);
      else out.append("\\u").append(Integer.toHexString(0x10000 | c), 1, 5);
    }
    out.append('"');
  }
}
