package quorum;

import java.lang.reflect.Array;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** Deep-copies plain data into the classes of one node. Copied collections are always mutable. */
final class DataCopier {
  /** This counts the numbers, strings and booleans copied so far, which is how disk usage is measured. */
  int scalarCount;
  private final Map<String, Class<?>> recordsByName = new HashMap<>();
  private final Map<String, Class<?>> classesByName = new HashMap<>();
  /** This pairs a deeply immutable record with the number of scalars in it. */
  private record ImmutableRecord(Object record, int scalarCount) {}
  /**
   * Immutable records are cached by their last list index, because a log is persisted repeatedly with mostly
   * the same entries.
   */
  private final ImmutableRecord[] immutableCache = new ImmutableRecord[512];

  DataCopier(List<Class<?>> submissionClasses) {
    for (Class<?> type : submissionClasses) {
      classesByName.put(type.getName(), type);
      if (type.isRecord()) recordsByName.put(type.getSimpleName(), type);
    }
  }

  Object read(Object value, Type declared) {
    Class<?> type = getRawClass(declared);
    if (value == null) return type.isPrimitive() ? Array.get(Array.newInstance(type, 1), 0) : null;
    Object result;
    if (value instanceof Record record) result = copyRecord(record);
    else if (isScalar(value)) result = readScalar(value, type);
    else if (value instanceof Enum<?> constant) result = readScalar(constant.name(), resolveClass(constant.getDeclaringClass()));
    else if (value instanceof Map<?, ?> map) result = readMap(map, type, declared);
    else if (value instanceof Collection<?> items) result = readCollection(items, type, RecordInfo.getElementType(declared, 0));
    else if (value.getClass().isArray()) result = read(JsonWriter.arrayToList(value), resolveClass(value.getClass()));
    else throw JsonWriter.createNotPlainDataError(value);
    if (isAssignable(result, type)) return result;
    throw new IllegalArgumentException("expected " + type.getSimpleName() + ", got " + value);
  }

  /** This lists the types instead of accepting any Number, because some, such as AtomicLong, are mutable. */
  private static boolean isScalar(Object value) {
    return value instanceof String || value instanceof Integer || value instanceof Long || value instanceof Boolean
        || value instanceof Double || value instanceof Float || value instanceof Short || value instanceof Byte
        || value instanceof Character;
  }

  private Object readScalar(Object value, Class<?> type) {
    scalarCount++;
    if (value instanceof Number number) return convertNumber(number, type);
    return value instanceof String text ? convertString(text, type) : value;
  }

  private Class<?> resolveClass(Class<?> type) {
    return type.isArray() ? resolveClass(type.getComponentType()).arrayType() : classesByName.getOrDefault(type.getName(), type);
  }

  /** Copies a record, or returns the same instance if it is deeply immutable. */
  private Object copyRecord(Record record) {
    RecordInfo from = RecordInfo.forClass(record.getClass());
    Class<?> type = resolveClass(record.getClass());
    RecordInfo to = type == record.getClass() ? from : RecordInfo.forClass(type);
    Object[] components = to == from ? null : from.getComponents(record);
    scalarCount += from.names.length - from.referenceIndexes.length;
    for (int index : from.referenceIndexes) {
      Object component = from.get(record, index);
      if (isScalar(component)) {
        scalarCount++;
        continue;
      }
      Object copy = read(component, to.types[index]);
      if (copy == component) continue;
      if (components == null) components = from.getComponents(record);
      components[index] = copy;
    }
    return components == null ? record : to.newInstance(components);
  }

  private static boolean isAssignable(Object value, Class<?> type) {
    if (!type.isPrimitive()) return type.isInstance(value);
    if (type == boolean.class) return value instanceof Boolean;
    return type == char.class ? value instanceof Character : value instanceof Number;
  }

  private static Class<?> getRawClass(Type declared) {
    if (declared instanceof Class<?> type) return type;
    return declared instanceof ParameterizedType generic ? (Class<?>) generic.getRawType() : Object.class;
  }

  private static Object convertNumber(Number number, Class<?> type) {
    if (type == int.class || type == Integer.class) return number.intValue();
    if (type == long.class || type == Long.class) return number.longValue();
    if (type == double.class || type == Double.class) return number.doubleValue();
    if (type == float.class || type == Float.class) return number.floatValue();
    if (type == short.class || type == Short.class) return number.shortValue();
    if (type == byte.class || type == Byte.class) return number.byteValue();
    return number;
  }

  private static Object convertString(String text, Class<?> type) {
    if (type == String.class || type == Object.class) return text;
    if (type.isEnum())
      for (Object constant : type.getEnumConstants()) if (((Enum<?>) constant).name().equals(text)) return constant;
    return text;
  }

  /** Converts a service's message to the record whose name matches its type, or to a Map if there is none. */
  Object readServiceMessage(Map<?, ?> message) {
    return read(message, recordsByName.getOrDefault(message.get("type"), Map.class));
  }

  @SuppressWarnings("unchecked")
  private Object readMap(Map<?, ?> map, Class<?> type, Type declared) {
    if (type.getSuperclass() == Record.class) return readRecord(map, type);
    boolean isPolymorphic = type.isInterface() && !Map.class.isAssignableFrom(type);
    if (isPolymorphic && recordsByName.containsKey(map.get("type"))) return readServiceMessage(map);
    Map<Object, Object> result = map instanceof SortedMap ? new TreeMap<>(((SortedMap<Object, ?>) map).comparator()) : new LinkedHashMap<>();
    Type keyType = RecordInfo.getElementType(declared, 0), items = RecordInfo.getElementType(declared, 1);
    for (Map.Entry<?, ?> entry : JsonWriter.inStableOrder(map))
      result.put(isScalar(entry.getKey()) ? entry.getKey() : read(entry.getKey(), keyType), read(entry.getValue(), items));
    return result;
  }

  private Object readRecord(Map<?, ?> map, Class<?> type) {
    RecordInfo info = RecordInfo.forClass(type);
    Object[] components = new Object[info.names.length];
    for (int i = 0; i < components.length; i++) {
      try {
        components[i] = read(map.get(info.names[i]), info.types[i]);
      } catch (IllegalArgumentException error) {
        throw new IllegalArgumentException(type.getSimpleName() + "." + info.names[i] + ": " + error.getMessage());
      }
    }
    return info.newInstance(components);
  }

  private Object readCollection(Collection<?> list, Class<?> type, Type items) {
    if (type.isArray()) {
      Object array = Array.newInstance(type.getComponentType(), list.size());
      int i = 0;
      for (Object item : list) Array.set(array, i++, read(item, items));
      return array;
    }
    Collection<Object> result = createEmptyCollection(list, type);
    for (Object item : JsonWriter.inStableOrder(list)) result.add(readElement(item, items, result.size() % immutableCache.length));
    return result;
  }

  private Object readElement(Object item, Type declared, int index) {
    if (immutableCache[index] != null && immutableCache[index].record == item) {
      scalarCount += immutableCache[index].scalarCount;
      return item;
    }
    int countBefore = scalarCount;
    Object copy = read(item, declared);
    if (copy == item && item instanceof Record) immutableCache[index] = new ImmutableRecord(item, scalarCount - countBefore);
    return copy;
  }

  @SuppressWarnings("unchecked")
  private static Collection<Object> createEmptyCollection(Collection<?> source, Class<?> type) {
    if (source instanceof SortedSet) return new TreeSet<>(((SortedSet<Object>) source).comparator());
    if (source instanceof PriorityQueue) return new PriorityQueue<>(((PriorityQueue<Object>) source).comparator());
    if (source instanceof Set || Set.class.isAssignableFrom(type)) return new LinkedHashSet<>();
    if (source instanceof ArrayDeque) return new ArrayDeque<>();
    return source instanceof LinkedList ? new LinkedList<>() : new ArrayList<>(source.size());
  }
}
