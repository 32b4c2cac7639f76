import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The node of store.py, in Java. A message is a flat map from names to words and numbers. */
public class Store {
  private static final Pattern FIELD = Pattern.compile("\"(\\w+)\": ?\"?([\\w-]+)");
  private static final ScheduledExecutorService pool = Executors.newScheduledThreadPool(3);
  private static final Random random = new Random();
  private static final Map<String, String> store = new HashMap<>();
  private static final Map<String, Map<String, String>> forwarded = new HashMap<>();
  private static int forwardId = 0;
  private static String me;

  private static synchronized void send(String dest, Map<String, String> fields, String idName, String id) {
    StringBuilder body = new StringBuilder("\"type\":\"" + fields.get("type") + "\",\"" + idName + "\":" + id);
    for (String name : new String[] {"key", "value", "from", "to", "code"}) {
      if (fields.containsKey(name)) body.append(",\"" + name + "\":" + fields.get(name));
    }
    System.out.println("{\"src\":\"" + me + "\",\"dest\":\"" + dest + "\",\"body\":{" + body + "}}");
  }

  private static void reply(Map<String, String> request, Map<String, String> fields) {
    send(request.get("src"), fields, "in_reply_to", request.get("msg_id"));
  }

  private static Map<String, String> apply(Map<String, String> request) {
    String type = request.get("type");
    String value = store.get(request.get("key"));
    if (!type.equals("write") && value == null) return Map.of("type", "error", "code", "20");
    if (type.equals("read")) return Map.of("type", "read_ok", "value", value);
    if (type.equals("cas") && !value.equals(request.get("from"))) return Map.of("type", "error", "code", "22");
    store.put(request.get("key"), request.get(type.equals("write") ? "value" : "to"));
    return Map.of("type", type + "_ok");
  }

  private static synchronized void handle(Map<String, String> message) {
    if (message.containsKey("in_reply_to")) {
      Map<String, String> request = forwarded.remove(message.get("in_reply_to"));
      if (request != null) reply(request, message);
    } else if (me.equals("n0")) {
      reply(message, apply(message));
    } else {
      String id = Integer.toString(++forwardId);
      forwarded.put(id, message);
      send("n0", message, "msg_id", id);
    }
  }

  private static void tick() {
    try {
      for (long count = 1; ; count++) {
        Thread.sleep(200 + random.nextInt(100));
        System.err.println("tick " + System.currentTimeMillis() + " " + Set.of("a", "b", "c", "d") + " "
            + UUID.randomUUID() + " " + ProcessHandle.current().pid() + " " + new Object());
        if (count % 20 == 0) System.gc();
      }
    } catch (InterruptedException interrupted) {
      throw new IllegalStateException(interrupted);
    }
  }

  public static void main(String[] arguments) throws IOException {
    BufferedReader input = new BufferedReader(new InputStreamReader(System.in));
    for (String line; (line = input.readLine()) != null; ) {
      Map<String, String> message = new HashMap<>();
      for (Matcher field = FIELD.matcher(line); field.find(); ) message.put(field.group(1), field.group(2));
      if (message.get("type").equals("init")) {
        me = message.get("node_id");
        reply(message, Map.of("type", "init_ok"));
        new Thread(Store::tick).start();
      } else {
        pool.schedule(() -> handle(message), 1000 + random.nextInt(3000), TimeUnit.MICROSECONDS);
      }
    }
    System.exit(0);
  }
}
