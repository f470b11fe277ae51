package quorum;

import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Loads one copy of the submission's classes, with its own static fields. */
final class SubmissionLoader extends ClassLoader {
  private final Map<String, byte[]> compiled;
  final List<Class<?>> classes = new ArrayList<>();
  private final Constructor<?> constructor;

  /**
   * Loads the classes without running any of the submission's code.
   *
   * @throws IllegalArgumentException with a message for the author if there is no usable Handlers class.
   */
  SubmissionLoader(Map<String, byte[]> compiled) throws ClassNotFoundException {
    super(SubmissionLoader.class.getClassLoader());
    setDefaultAssertionStatus(true);
    this.compiled = compiled;
    List<Class<?>> handlerClasses = new ArrayList<>();
    for (String name : compiled.keySet()) {
      Class<?> type = loadClass(name);
      classes.add(type);
      if (Handlers.class.isAssignableFrom(type) && !Modifier.isAbstract(type.getModifiers())) handlerClasses.add(type);
    }
    if (handlerClasses.size() > 1) handlerClasses.removeIf(type -> type.getEnclosingClass() != null || !Modifier.isPublic(type.getModifiers()));
    if (handlerClasses.size() != 1)
      throw new IllegalArgumentException("the solution must have exactly one public class that implements quorum.Handlers");
    try {
      constructor = handlerClasses.get(0).getDeclaredConstructor();
    } catch (NoSuchMethodException missing) {
      throw new IllegalArgumentException(handlerClasses.get(0).getSimpleName() + " must have a no-argument constructor");
    }
    constructor.setAccessible(true);
  }

  @Override
  protected Class<?> findClass(String name) throws ClassNotFoundException {
    byte[] bytes = compiled.get(name);
    if (bytes == null) throw new ClassNotFoundException(name);
    return defineClass(name, bytes, 0, bytes.length);
  }

  Handlers createHandlers() throws ReflectiveOperationException {
    return (Handlers) constructor.newInstance();
  }

  /**
   * Returns the name of a field through which nodes that share a loader could communicate or keep state
   * across a crash, or null if there is none.
   */
  String findSharedField() {
    for (Class<?> type : classes)
      for (Field field : type.getDeclaredFields()) {
        boolean isShared = Modifier.isStatic(field.getModifiers()) || Enum.class.isAssignableFrom(type);
        Class<?> fieldType = field.getType();
        boolean isConstant = Modifier.isFinal(field.getModifiers()) && (fieldType.isPrimitive() || fieldType == String.class || fieldType.isEnum());
        if (isShared && !isConstant && !field.isSynthetic()) return type.getSimpleName() + "." + field.getName();
      }
    return null;
  }
}
