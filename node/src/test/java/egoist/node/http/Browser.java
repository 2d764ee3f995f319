package egoist.node.http;

import egoist.node.rig.Await;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Writer;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.WebSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** A headless Chromium, controlled through the DevTools protocol. */
final class Browser implements AutoCloseable, WebSocket.Listener {
    private static final long TIMEOUT_SECONDS = Await.DEADLINE.toSeconds();

    private final Process process;
    private final WebSocket socket;
    private final AtomicInteger number = new AtomicInteger();
    private final Map<Integer, CompletableFuture<JsonNode>> answers = new ConcurrentHashMap<>();
    private final StringBuilder text = new StringBuilder();

    /** The errors that the page logged to its console. */
    final List<String> complaints = new CopyOnWriteArrayList<>();

    /** The URLs that the page requested. */
    final List<String> requests = new CopyOnWriteArrayList<>();

    private Browser(Process process, URI page) {
        this.process = process;
        this.socket = HttpClient.newHttpClient()
                .newWebSocketBuilder()
                .buildAsync(page, this)
                .join();
    }

    /** Returns the path of an installed Chromium, if any. */
    static Optional<Path> installed() {
        return List.of("/usr/bin/chromium", "/usr/bin/chromium-browser", "/usr/bin/google-chrome").stream()
                .map(Path::of)
                .filter(Files::isExecutable)
                .findFirst();
    }

    static Browser start(Path program, Path profile) throws Exception {
        Process process = new ProcessBuilder(
                        program.toString(),
                        "--headless=new",
                        "--no-sandbox",
                        "--disable-gpu",
                        "--hide-scrollbars",
                        "--disable-background-networking",
                        "--disable-component-update",
                        "--remote-debugging-port=0",
                        "--user-data-dir=" + profile,
                        "about:blank")
                .redirectErrorStream(true)
                .start();
        BufferedReader lines =
                new BufferedReader(new InputStreamReader(process.getInputStream(), StandardCharsets.UTF_8));
        String line = lines.readLine();
        while (line != null && !line.contains("DevTools listening on ")) {
            line = lines.readLine();
        }
        if (line == null) {
            throw new IOException("Chromium did not start");
        }
        Thread drain = new Thread(() -> discard(lines), "chromium-output");
        drain.setDaemon(true);
        drain.start();
        URI debugger = URI.create(line.substring(line.indexOf("ws://")).strip());
        HttpRequest pages = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + debugger.getPort() + "/json/list"))
                .build();
        HttpClient client = HttpClient.newHttpClient();
        List<URI> open = new ArrayList<>();
        // The debugger listens before the first page is open.
        Await.until(
                "Chromium's first page",
                () -> {
                    for (JsonNode page : JsonMapper.shared()
                            .readTree(client.send(pages, HttpResponse.BodyHandlers.ofString())
                                    .body())) {
                        if (page.path("type").asString().equals("page")) {
                            open.add(
                                    URI.create(page.path("webSocketDebuggerUrl").asString()));
                        }
                    }
                    return !open.isEmpty();
                },
                process::info);
        return new Browser(process, open.get(0));
    }

    private static void discard(BufferedReader output) {
        try {
            output.transferTo(Writer.nullWriter());
        } catch (IOException e) {
            // The browser was closed.
        }
    }

    /** Sends a DevTools command with JSON parameters and waits for its result. */
    JsonNode command(String method, String parameters) throws Exception {
        int id = number.incrementAndGet();
        CompletableFuture<JsonNode> answer = new CompletableFuture<>();
        answers.put(id, answer);
        ObjectNode message =
                JsonMapper.shared().createObjectNode().put("id", id).put("method", method);
        message.set("params", JsonMapper.shared().readTree(parameters));
        socket.sendText(message.toString(), true).join();
        return answer.get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
    }

    /** Opens a page with the given window size and colour scheme. */
    void open(String address, int width, int height, String scheme) throws Exception {
        command("Page.enable", "{}");
        command("Runtime.enable", "{}");
        command("Log.enable", "{}");
        command("Network.enable", "{}");
        command(
                "Emulation.setDeviceMetricsOverride",
                "{\"width\":" + width + ",\"height\":" + height + ",\"deviceScaleFactor\":1,\"mobile\":false}");
        command(
                "Emulation.setEmulatedMedia",
                "{\"features\":[{\"name\":\"prefers-color-scheme\",\"value\":\"" + scheme
                        + "\"},{\"name\":\"prefers-reduced-motion\",\"value\":\"reduce\"}]}");
        command("Page.navigate", "{\"url\":\"" + address + "\"}");
    }

    /** Evaluates a JavaScript expression in the page. */
    JsonNode value(String expression) throws Exception {
        ObjectNode parameters = JsonMapper.shared()
                .createObjectNode()
                .put("expression", expression)
                .put("returnByValue", true);
        return command("Runtime.evaluate", parameters.toString())
                .path("result")
                .path("result")
                .path("value");
    }

    /** Waits until a JavaScript expression in the page is true. */
    void await(String expression) throws Exception {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(TIMEOUT_SECONDS);
        while (!value(expression).asBoolean(false)) {
            if (System.nanoTime() > deadline) {
                throw new AssertionError("never true: " + expression + "; complaints: " + complaints);
            }
            Thread.sleep(100);
        }
    }

    /** Presses and releases a key, given by its name and its code on Windows, on the element that has the focus. */
    void press(String key, int code) throws Exception {
        for (String type : List.of("rawKeyDown", "keyUp")) {
            command(
                    "Input.dispatchKeyEvent",
                    "{\"type\":\"%s\",\"key\":\"%s\",\"windowsVirtualKeyCode\":%d}".formatted(type, key, code));
        }
    }

    /** Presses Enter. A button reacts to the key's character, which {@link #press} does not send. */
    void enter() throws Exception {
        command(
                "Input.dispatchKeyEvent",
                "{\"type\":\"keyDown\",\"key\":\"Enter\",\"text\":\"\\r\",\"windowsVirtualKeyCode\":13}");
    }

    /** Taps beside the middle of an element, after scrolling to it. */
    void tap(String selector, int offPixels) throws Exception {
        JsonNode point = value("""
                (element => {
                  element.scrollIntoView({block: 'center'});
                  const box = element.getBoundingClientRect();
                  return {x: box.left + box.width / 2 + %d, y: box.top + box.height / 2};
                })(document.querySelector(`%s`))""".formatted(offPixels, selector));
        command("Input.dispatchTouchEvent", "{\"type\":\"touchStart\",\"touchPoints\":[" + point + "]}");
        command("Input.dispatchTouchEvent", "{\"type\":\"touchEnd\",\"touchPoints\":[]}");
    }

    /** Saves a screenshot as a PNG file. */
    void snapshot(Path file) throws Exception {
        String data = command("Page.captureScreenshot", "{\"format\":\"png\",\"captureBeyondViewport\":true}")
                .path("result")
                .path("data")
                .asString();
        Files.createDirectories(file.toAbsolutePath().getParent());
        Files.write(file, Base64.getDecoder().decode(data));
    }

    @Override
    public CompletionStage<?> onText(WebSocket from, CharSequence data, boolean last) {
        text.append(data);
        if (last) {
            JsonNode message = JsonMapper.shared().readTree(text.toString());
            text.setLength(0);
            take(message);
        }
        from.request(1);
        return CompletableFuture.completedStage(null);
    }

    private void take(JsonNode message) {
        if (message.has("id")) {
            answers.remove(message.get("id").asInt()).complete(message);
            return;
        }
        String method = message.path("method").asString("");
        if (method.equals("Network.requestWillBeSent")) {
            requests.add(message.path("params").path("request").path("url").asString());
        } else if (method.equals("Log.entryAdded")
                || method.equals("Runtime.exceptionThrown")
                || method.equals("Runtime.consoleAPICalled")) {
            complaints.add(message.toString());
        }
    }

    @Override
    public void close() {
        socket.abort();
        process.destroy();
        try {
            if (!process.waitFor(10, TimeUnit.SECONDS)) {
                process.destroyForcibly();
            }
        } catch (InterruptedException e) {
            process.destroyForcibly();
            Thread.currentThread().interrupt();
        }
    }
}
