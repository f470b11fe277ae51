package quorum;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Parses the simulator's output, which is always valid JSON without whitespace. A number becomes the first of
 * Integer, Long and Double that can hold it.
 */
final class JsonReader {
  private final String text;
  private int position;

  private JsonReader(String text) {
    this.text = text;
  }

  static Map<String, Object> read(String text) {
    return new JsonReader(text).readObject();
  }

  private Object readValue() {
    return switch (text.charAt(position)) {
      case '{' -> readObject();
      case '[' -> readList();
      case '"' -> readString();
      case 't' -> readLiteral(4, true);
      case 'f' -> readLiteral(5, false);
      case 'n' -> readLiteral(4, null);
      default -> readNumber();
    };
  }

  private Object readLiteral(int length, Object value) {
    position += length;
    return value;
  }

  private Map<String, Object> readObject() {
    Map<String, Object> result = new LinkedHashMap<>();
    if (text.charAt(position + 1) == '}') position++;
    while (text.charAt(position++) != '}') {
      String name = readString();
      position++;
      result.put(name, readValue());
    }
    return result;
  }

  private List<Object> readList() {
    List<Object> result = new ArrayList<>();
    if (text.charAt(position + 1) == ']') position++;
    while (text.charAt(position++) != ']') result.add(readValue());
    return result;
  }

  private String readString() {
    int start = ++position;
    while (text.charAt(position) != '"' && text.charAt(position) != '\\') position++;
    if (text.charAt(position) == '"') return text.substring(start, position++);
    StringBuilder result = new StringBuilder().append(text, start, position);
    for (char c; (c = text.charAt(position++)) != '"'; ) {
      if (c != '\\') result.append(c);
      else if ((c = text.charAt(position++)) == 'u') result.append((char) Integer.parseInt(text, position, position += 4, 16));
      else result.append("\b\f\n\r\t\"\\/".charAt("bfnrt\"\\/".indexOf(c)));
    }
    return result.toString();
  }

  private Object readNumber() {
    int start = position;
    boolean isInteger = true;
    for (char c; (c = text.charAt(position)) != ',' && c != '}' && c != ']'; position++) isInteger &= c != '.' && c != 'e';
    if (!isInteger || position - start > 15) {
      double value = Double.parseDouble(text.substring(start, position));
      if (value == (long) value) return (long) value;
      return value;
    }
    long value = Long.parseLong(text, start, position, 10);
    if (value == (int) value) return (int) value;
    return value;
  }
}
