package egoist.config;

import java.util.List;

/**
 * The error codes that apply to every kind of configuration file, {@code E001} to {@code E099}.
 */
public final class ConfigCodes {
    static final Code UNREADABLE = new Code("E001", "the file cannot be read", """
        The file does not exist, is a directory, or you lack permission to read it. A relative path is resolved
        against the current directory.\
        """);

    static final Code TOO_LARGE = new Code("E002", "the file is too large", """
        A configuration file may be at most 1 MiB. Put measured data (latency matrices, weights, traces) in separate
        files and refer to them, for example
            network:
              latency: {model: matrix, file: rtt.csv}\
        """);

    static final Code NOT_TEXT = new Code("E003", "the file is not text", """
        A configuration is YAML text in UTF-8. This file contains control characters or bytes that are not UTF-8. It
        may be compressed, binary, or saved in a legacy code page. Save it as UTF-8.\
        """);

    public static final Code EMPTY = new Code("E004", "the file is empty", """
        The file contains no settings, at most comments. If another program generates it, check that the program has
        run. To start a new configuration, use 'init', which writes a commented file of defaults.\
        """);

    static final Code SYNTAX = new Code("E005", "not valid YAML", """
        The text is not valid YAML. Nothing after the position shown was checked. The usual causes:
          - a tab in the indentation: YAML requires spaces;
          - a line indented differently from its neighbours;
          - no space after a colon: write 'k: 3', not 'k:3';
          - an unclosed bracket, brace or quote;
          - text that contains ': ' or begins with one of * & ! % @ ` > | [ {: put it in quotes.\
        """);

    static final Code DUPLICATE_KEY = new Code("E006", "duplicate key", """
        A key appears twice in one block, or both in its block and with dots, like 'game.epochs'. Remove one of the
        two. To try several values of peers, k or metric in one run, give a list: 'k: [2, 4, 8]'.\
        """);

    static final Code TOO_DEEP = new Code("E007", "nested too deeply or repeated too often", """
        The file nests lists or maps more than 40 levels deep, or its aliases (*name) expand to more than 20000
        values. No setting needs that, and such files are rejected so that they cannot exhaust memory.\
        """);

    static final Code NOT_USED = new Code("E008", "unsupported YAML feature", """
        A configuration cannot contain tags (!!str, !mine), keys that are lists or maps, several documents, or aliases
        that are undefined or recursive.\
        """);

    static final Code NOT_A_MAP = new Code("E009", "not a list of 'key: value' lines", """
        The top level of a configuration consists of 'key: value' lines, such as
            peers: 50
            k: 2..8
        It cannot be a list (lines that begin with '- ') or a single string.\
        """);

    public static final Code UNKNOWN_KEY = new Code("E010", "unknown key", """
        The key is not allowed at this position, so the setting would have no effect. It may be mistyped, indented
        under the wrong block, or a parameter of another policy, metric or model.\
        """);

    public static final Code MISSING_KEY = new Code("E011", "a key is missing", """
        This setting is required and has no default. Give it in the file, or with --set key=value.\
        """);

    public static final Code WRONG_TYPE = new Code("E012", "wrong type of value", """
        The value has the wrong type, for example text instead of a number, or a list instead of one value. YAML reads
        1_000 as text (write 1000), and 'yes' and 'on' as text (write true). Text that looks like a number needs
        quotes: "2024".\
        """);

    public static final Code NOT_ALLOWED = new Code("E013", "value not allowed", """
        This setting takes one of a fixed set of names. The error lists them, and 'list' prints them with
        explanations.\
        """);

    static final Code OUT_OF_RANGE = new Code("E014", "out of range", """
        The number or duration is smaller or larger than this setting allows. The error states the range.\
        """);

    static final Code NOT_A_DURATION = new Code("E015", "not a duration", """
        A duration is a number and a unit: 500us, 20ms, 35s, 1.5m, 2h or 1d. The unit may follow a space, and from seconds
        on it may be a word, as in 20 min or 2 hours. A number without a unit is rejected because it is ambiguous.\
        """);

    static final Code NOT_FINITE = new Code("E016", "not a finite number", """
        .nan and .inf are valid YAML numbers but not valid settings. Omit the key to use its default, or give the
        largest number allowed.\
        """);

    static final Code WRONG_COUNT = new Code("E017", "too few, too many or repeated entries", """
        The list is empty, or contains the same value twice. A single value needs no list: 'k: 5' is the same as 'k:
        [5]'.\
        """);

    static final Code NOT_A_RANGE = new Code("E018", "not a range", """
        Give several whole numbers as a list, '[2, 4, 8]', or as a range, '2..8' or '20..100 step 20'. The first value
        must not be larger than the last, and a range has at most 1000 values.\
        """);

    /**
     * The error for a program whose file cannot be read. Users see the same code as for a mistyped name, but a node can
     * tell the two apart and wait for the file.
     */
    public static final Code NO_PROGRAM = new Code(NOT_ALLOWED.id(), "no such program", NOT_ALLOWED.explanation());

    public static final Code FILE = new Code("E019", "a file named in the configuration cannot be used", """
        The file does not exist, is a directory, is not readable by you, or has invalid content. A relative path in a
        configuration file is resolved against the directory of that file; a relative path in --set is resolved
        against the current directory.\
        """);

    static final Code BAD_SET = new Code("E020", "a --set or dotted key that cannot be applied", """
        --set takes a key, an equals sign and a value: --set k=5, --set network.latency.file=rtt.csv, --set 'k=[2, 4]'. An entry
        of a list is chosen by its position, counted from 0: --set policies[0].epsilon=0.1. The value is read as YAML.\
        """);

    public static final Code NOT_TOGETHER = new Code("E021", "conflicting settings", """
        Each value is valid, but the combination is not. The error states the condition that is violated.\
        """);

    static final Code NO_AXIS = new Code("E022", "invalid sweep axis", """
        An axis is a setting with a list or range of values. It can be given a short name for use in tables:
            sweep:
              network.loss: [0, 0.01, 0.05]
              game.epochs: 10..50 step 20
              loss: {key: network.loss, values: 0..0.1 step 0.02}
        Values are numbers or text, without duplicates. On the command line: --set 'sweep.network.loss=[0, 0.05]'.\
        """);

    public static final Code NOT_STARTED = new Code("E023", "a program that is not allowed to run", """
        A scenario can name your own files as policies, metrics or models. These programs run with all your
        permissions, so Egoist starts them only if you trust their folder. This command marks a folder as trusted:
            egoist sim allow FOLDER
        The scenario that names the program must be in a trusted folder too. '--allow-programs' allows them for one
        command of the simulator. A node starts a script by the same rule, with the list of the account that runs it;
        a script named by --policy or $EGOIST_POLICY needs no permission.\
        """);

    public static final Code PROGRAM = new Code("E024", "a program that cannot be used", """
        The file was found but contains no usable policy, metric or model: it does not compile, fails at startup, or
        lacks a required class or function. The error gives the location. 'egoist sim init my-policy.py' and 'egoist
        sim init MyPolicy.java' write templates, and 'egoist sim check FILE' tests a program.\
        """);

    private static final List<Code> ALL = List.of(
            UNREADABLE,
            TOO_LARGE,
            NOT_TEXT,
            EMPTY,
            SYNTAX,
            DUPLICATE_KEY,
            TOO_DEEP,
            NOT_USED,
            NOT_A_MAP,
            UNKNOWN_KEY,
            MISSING_KEY,
            WRONG_TYPE,
            NOT_ALLOWED,
            OUT_OF_RANGE,
            NOT_A_DURATION,
            NOT_FINITE,
            WRONG_COUNT,
            NOT_A_RANGE,
            FILE,
            BAD_SET,
            NOT_TOGETHER,
            NO_AXIS,
            NOT_STARTED,
            PROGRAM);

    private ConfigCodes() {}

    /** Returns all codes, sorted by id. */
    public static List<Code> all() {
        return ALL;
    }
}
