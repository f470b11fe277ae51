package quorum;

import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.List;
import java.util.stream.IntStream;

/** Caches the reflection data of a record class. */
final class RecordInfo {
  private static final ClassValue<RecordInfo> CACHE = new ClassValue<>() {
    @Override
    protected RecordInfo computeValue(Class<?> type) {
      try {
        return new RecordInfo(type);
      } catch (ReflectiveOperationException error) {
        throw new IllegalStateException(error);
      }
    }
  };

  final String[] names;
  final Type[] types;
  /** These are the indexes of the components that are not primitives. */
  final int[] referenceIndexes;
  /**
   * This is the record's name as a JSON "type" field. It is empty if the record has its own "type" component.
   */
  final String typeField;
  private final Field[] fields;
  private final Constructor<?> constructor;

  private RecordInfo(Class<?> type) throws ReflectiveOperationException {
    RecordComponent[] components = type.getRecordComponents();
    names = new String[components.length];
    types = new Type[components.length];
    fields = new Field[components.length];
    Class<?>[] rawTypes = new Class<?>[components.length];
    for (int i = 0; i < components.length; i++) {
      names[i] = components[i].getName();
      types[i] = components[i].getGenericType();
      rawTypes[i] = components[i].getType();
      fields[i] = type.getDeclaredField(names[i]);
      fields[i].setAccessible(true);
    }
    constructor = type.getDeclaredConstructor(rawTypes);
    constructor.setAccessible(true);
    referenceIndexes = IntStream.range(0, components.length).filter(i -> !rawTypes[i].isPrimitive()).toArray();
    typeField = List.of(names).contains("type") ? "" : "\"type\":\"" + type.getSimpleName() + "\",";
  }

  static RecordInfo forClass(Class<?> record) {
    return CACHE.get(record);
  }

  /**
   * Returns an array's component type or the type argument at this index. It returns Object if the type
   * declares neither, and null if {@code declared} is null.
   */
  static Type getElementType(Type declared, int index) {
    if (declared instanceof ParameterizedType generic) {
      Type[] typeArguments = generic.getActualTypeArguments();
      if (index < typeArguments.length) return typeArguments[index];
    }
    if (declared instanceof Class<?> type && type.isArray()) return type.getComponentType();
    return declared == null ? null : Object.class;
  }

  Object get(Record record, int index) {
    try {
      return fields[index].get(record);
    } catch (IllegalAccessException error) {
      throw new IllegalStateException(error);
    }
  }

  Object[] getComponents(Record record) {
    Object[] components = new Object[fields.length];
    for (int i = 0; i < components.length; i++) components[i] = get(record, i);
    return components;
  }

  Object newInstance(Object[] values) {
    try {
      return constructor.newInstance(values);
    } catch (ReflectiveOperationException error) {
      throw new IllegalStateException(error);
    }
  }
}
