import java.io.*;
import java.util.*;

/** Reads one .properties file from each line of base64, and prints it as a line of JSON. */
public class ReadProperties {
  public static void main(String[] args) throws IOException {
    BufferedReader lines = new BufferedReader(new InputStreamReader(System.in));
    for (String line; (line = lines.readLine()) != null; ) {
      Properties read = new Properties();
      read.load(new ByteArrayInputStream(Base64.getDecoder().decode(line)));
      StringJoiner json = new StringJoiner(",", "{", "}");
      read.forEach((key, value) -> json.add(quoted(key) + ":" + quoted(value)));
      System.out.println(json);
    }
  }

  static String quoted(Object text) {
    StringBuilder json = new StringBuilder("\"");
    text.toString().chars().forEach(c -> json.append("\\u").append(Integer.toHexString(0x10000 | c), 1, 5));
    return json + "\"";
  }
}
