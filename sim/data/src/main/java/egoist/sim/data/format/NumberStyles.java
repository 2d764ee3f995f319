package egoist.sim.data.format;

import egoist.sim.data.Table;
import egoist.sim.input.DataException;
import java.util.regex.Pattern;

/**
 * Checks whether a column of weights or counts in a user's table mixes notations, so that some numbers may be misread.
 * For example, {@code 1.200} may mean 1.2 or 1200, and {@code 50%} is read as 0.5 even if other cells omit the per cent
 * sign. Such cases cause a warning, or an error if decimal points and decimal commas are clearly mixed.
 */
final class NumberStyles {
    /** A number whose one mark may be a decimal separator or may group thousands. */
    private static final Pattern AMBIGUOUS = Pattern.compile("[1-9]\\d{0,2}[.,]\\d{3}");

    /** A number whose point cannot group thousands. */
    private static final Pattern DECIMAL_POINT = Pattern.compile("(0|\\d{4,})\\.\\d+|\\d+\\.\\d{4,}");

    /**
     * What is known about the use of one punctuation mark, the point or the comma, in the column's positive numbers.
     */
    private static final class Mark {
        final char sign;
        String example = "";
        boolean fraction;
        int ambiguous;
        /** Whether a cell such as 0.25 or 1.200.000 shows what the mark means. */
        boolean settled;

        Mark(char sign) {
            this.sign = sign;
        }
    }

    private final Mark[] marks = {new Mark('.'), new Mark(',')};
    private int positive;
    private int percentages;

    /**
     * Records a cell and the number that it was read as.
     *
     * @throws DataException if its decimal point was dropped because other cells have decimal commas
     */
    void add(Table.Row row, int column, double number) {
        String cell = row.text(column);
        if (DECIMAL_POINT.matcher(cell).matches() && Double.parseDouble(cell) != number) {
            throw row.wrong(
                    column,
                    "'" + cell + "' has a decimal point, but other cells seem to have decimal commas; write all alike");
        }
        if (number == 0) {
            return;
        }
        positive++;
        percentages += cell.endsWith("%") ? 1 : 0;
        for (Mark mark : marks) {
            if (cell.indexOf(mark.sign) < 0) {
                continue;
            }
            if (!AMBIGUOUS.matcher(cell).matches()) {
                mark.settled = true;
            } else if (mark.ambiguous++ == 0) {
                mark.example = cell;
                mark.fraction = number < 1_000;
            }
        }
    }

    void report(Records table) {
        if (percentages > 0 && percentages < positive) {
            table.warn("only " + percentages + " of " + positive
                    + " numbers have a per cent sign, so 50% counts as 0.5 beside the others; write all alike");
        }
        // Commas between fields imply decimal points, as do JSON and workbooks. Semicolons suggest decimal commas.
        char separator = table.file().dialect().separator();
        for (Mark mark : marks) {
            boolean doubtful = mark.fraction ? separator != ',' : separator == ';' && mark.sign == ',';
            if (doubtful && !mark.settled && mark.ambiguous > 0 && mark.ambiguous < positive) {
                String whole = mark.example.replace(String.valueOf(mark.sign), "");
                String fraction = "a number below " + (Integer.parseInt(whole) / 1_000 + 1);
                table.warn("'" + mark.example + "' is read as " + (mark.fraction ? fraction : whole)
                        + ", but may mean " + (mark.fraction ? whole : fraction)
                        + "; write thousands without a separator, or a fraction with a fourth decimal");
            }
        }
    }
}
