package egoist.sim.data.format;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import egoist.sim.data.Selection;
import egoist.sim.input.DataException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class StakeFileTest {
    @TempDir
    private Path folder;

    private StakeFile read(String text, String name, String value) throws IOException {
        return StakeFile.read(
                Files.writeString(
                        folder.resolve("stake.csv"), text.replace('/', '\n').replace('\'', '"')),
                new Selection(
                        null,
                        name.isEmpty() ? null : name,
                        null,
                        value.isEmpty() ? null : value,
                        Map.of(),
                        null,
                        null,
                        null,
                        null),
                true);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "a,1500.5/b,0/c,20",
                "stake,name/1500.5,a/0,b/20,c",
                "Pool;Lovelace/a;1500,5/b;0/c;20/Total;1520,5",
                ",pool,amount/0,a,1500.5/1,b,0/2,c,20",
                "name,country,blocks,stake/a,FR,3,1500.5/b,DE,4,0/c,FR,5,20",
                "Epoch report,/,/Details,Values/name,stake/a,1500.5/b,0/c,20",
                "```csv/name,stake/a,1500.5/b,0/c,20/```",
                "name;stake/a;1.500,5/b;0/c;20",
                "a,b,c/1500.5,0,20",
                "a,1500.5 ETH/b,0 ETH/c,20 ETH",
                "name,stake/a,'1,500.5 SOL'/b,0 SOL/c,20 sol/Total,1520.5 SOL",
                "name,stake/a,1500.5/b,0/c,20/Total stake,1521",
                "Rank,name,stake/1,a,1500.5/2,b,0/3,c,20/Total,3 pools,1520.5",
                "Validator,Bonded,Cumulative stake/a,1500.5,1500.5/b,0,1500.5/c,20,1520.5",
                "key,delinquent,activatedStake/a,false,1500.5/b,false,0/c,false,20",
                "name,stake/a,1000/b,0/c,20/A,500.5",
                "name,stake/a,1500.5/b,0/c,20/,1520.5",
                "name,stake/a,1500.5/#b,7/# c,3/b,0/c,20",
                "#,Validator,Stake weight,Commission/1,a,1500.5,5%/2,b,0,7%/3,c,20,0%",
                "Rank,Pool,Stake address,Amount/1,a,stake1u,1500.5/2,b,stake1v,0/3,c,stake1w,20",
                "| name | stake |/| --- | --- |/| a | 1500.5 |/| b | 0 |/| c | 20 |",
                "{'a':1500.5,'b':0,'c':'20'}",
                "{'epoch':7,'stakes':{'a':1500.5,'b':0,'c':20}}",
                "{'a':{'stake':1500.5,'fee':1},'b':{'stake':0,'fee':2},'c':{'stake':20,'fee':3}}",
                "{'name':{'0':'a','1':'b','2':'c'},'stake':{'0':1500.5,'1':0,'2':20}}",
                "{'name':'a','stake':1500.5,'blocks':[1,2]}/{'name':'b','stake':0}/{'name':'c','stake':20}",
                "{'id':1,'result':{'late':[],'current':[['a',1500.5],['b',0],['c',20]]}}"
            })
    void usualLayoutsGiveTheSameStakes(String text) throws IOException {
        StakeFile read = read(text, "", "");
        assertEquals(List.of("a", "b", "c"), read.names());
        assertArrayEquals(new double[] {1500.5, 0, 20}, read.stakes());
    }

    @Test
    void aNameMayStartWithAHash() throws IOException {
        for (String header : List.of("", "name,stake/")) {
            StakeFile read = read(header + "#1 Pool,5/# a comment,9/b,7/#2,1", "", "");
            assertEquals(List.of("#1 Pool", "b", "#2"), read.names());
            assertTrue(read.readSummary().warnings().get(0).contains("read as data (#1 Pool, #2)"));
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "name;stake/a;1.500/b;900 | 1.5 | '1.500' is read as a number below 2, but may mean 1500",
                "name;stake;fee/a;1,500;0,5/b;900;1,5 | 1.5 | '1,500' is read as a number below 2",
                "name;stake/a;1,500/b;900 | 1500 | '1,500' is read as 1500, but may mean a number below 2",
                "name,stake/a,50%/b,20 | 0.5 | only 1 of 2 numbers have a per cent sign",
                "name,stake/a,500/SUM,7/b,20 | 500 | the row 'SUM' is left out as a total",
                "name,stake/a,7/b,3/c,9/d,4/Gesamt,23 | 7 | the last stake is the sum of all others",
                "name;stake/a;1.500/b;2.250/c;0 | 1.5 |",
                "name;stake/a;1.500/b;0.25/c;9 | 1.5 |",
                "name;stake/a;1,500,000/b;900,000 | 1500000 |",
                "name,stake/a,1.500/b,900 | 1.5 |"
            })
    void onlyDoubtfulRatiosAreReported(String text, double first, @Nullable String warning) throws IOException {
        StakeFile read = read(text, "", "");
        List<String> warnings = read.readSummary().warnings();
        assertEquals(first, read.stakes()[0]);
        assertEquals(warning == null ? 0 : 1, warnings.size(), warnings.toString());
        assertTrue(warning == null || warnings.get(0).contains(warning), warnings.toString());
    }

    @Test
    void twoSpellingsOfANumberAreOneName() throws IOException {
        assertArrayEquals(
                new double[] {12, 1}, read("node,stake/10,5/010,7/20,1", "", "").stakes());
    }

    @Test
    void columnsCanBeSelected() throws IOException {
        StakeFile read = read("name,city,stake,pledge/x,Rome,1,7/y,Oslo,2,8", "City", "pledge");
        assertEquals(List.of("Rome", "Oslo"), read.names());
        assertArrayEquals(new double[] {7, 8}, read.stakes());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "name,stake/a,1/b,-2 | is negative",
                "a,NaN/b,1/c,2 | the stake is missing",
                "name,commission/a,5/b,2 | unclear which column holds the numbers",
                "name,bonded,blocks/a,5.2M,3/b,900K,8 | set 'value: bonded' or 'value: blocks'",
                "{'on':[{'stake':1}],'off':[{'stake':2}]} | set 'sheet: on' or 'sheet: off'",
                "name,stake/a,5 ETH/b,900 gwei | does not have the unit of the rows above",
                "name,stake/a,5 M/b,900 | does not have the unit of the rows above",
                "name;stake/a;1.200 ETH/b;900 ETH | '1.200 ETH' is not a number",
                "name,stake/a,1/b, | the stake is missing",
                "name,stake/a,many/b,1 | 'many' is not a number",
                "name,stake/a,0/b,0 | has no stake above 0",
                "name,delegated,self stake/a,500,1/b,300,2 | set 'value: delegated' or 'value: self stake'",
                "index,pubkey/0,0xab/1,0xac | unclear which column holds the numbers",
                "name;stake;fee/a;0.125;0,5/b;2;1,5 | '0.125' has a decimal point",
                "name,stake | has no stakes",
                "name,stake,backup/a,1,b/b,2,c/c,3,a | the column backup may hold nodes too",
                "node,stake,node,stake/a,1,c,3/b,2,d,4 | write one node in each row",
                "pool,pledge,blocks/a,1,2/b,3,4 | set 'value: pledge' or 'value: blocks'",
                "ticker,city,stake/a,Rome,2/b,Oslo,4 | set 'name: ticker' or 'name: city'"
            })
    void unclearFilesAreRefusedWithTheCause(String text, String cause) {
        String message = String.valueOf(
                assertThrows(DataException.class, () -> read(text, "", "")).getMessage());
        assertTrue(message.contains(cause), message);
    }
}
