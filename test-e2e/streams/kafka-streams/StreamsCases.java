import static java.time.Duration.ofMillis;

import java.util.List;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.KeyValue;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.kstream.*;

/** The topologies of cases.ts, written for Kafka Streams. A value such as "c 17" has a letter and an amount. */
final class StreamsCases {
    private static final Serde<String> TEXT = Serdes.String();
    private static final JoinWindows NEAR = JoinWindows.ofTimeDifferenceAndGrace(ofMillis(50), ofMillis(30));
    private static final ValueJoiner<String, String, String> PAIR = (left, right) -> left + "+" + right;

    private final StreamsBuilder builder;
    private final String name;

    StreamsCases(StreamsBuilder builder, String name) {
        this.builder = builder;
        this.name = name;
    }

    /** Adds the case, which reads NAME-left and NAME-right, and writes NAME-kafka. */
    void add() {
        switch (name) {
            case "word-count" -> write(
                stream("left").flatMapValues(value -> value == null ? List.<String>of() : List.of(value.split(" ")))
                    .groupBy((key, word) -> word).count().toStream(),
                TEXT, Serdes.Long());
            case "reduce" -> write(stream("left").groupByKey().reduce((all, value) -> all.substring(0, 1) + value));
            case "tumbling", "tumbling-suppressed" ->
                averages(stream("left").groupByKey().windowedBy(TimeWindows.ofSizeAndGrace(ofMillis(100), ofMillis(30))));
            case "hopping", "hopping-suppressed" -> averages(stream("left").groupByKey()
                .windowedBy(TimeWindows.ofSizeAndGrace(ofMillis(100), ofMillis(30)).advanceBy(ofMillis(40))));
            case "sliding", "sliding-suppressed" -> averages(stream("left").groupByKey()
                .windowedBy(SlidingWindows.ofTimeDifferenceAndGrace(ofMillis(100), ofMillis(30))));
            case "session", "session-suppressed" -> averages(
                stream("left").groupByKey().windowedBy(SessionWindows.ofInactivityGapAndGrace(ofMillis(40), ofMillis(30)))
                    .aggregate(() -> "0 0", (key, value, total) -> plus(total, value), (key, one, other) -> merged(one, other)),
                WindowedSerdes.sessionWindowedSerdeFrom(String.class));
            case "table-filter" -> write(table("left").filter((key, value) -> amount(value) > 30).mapValues(value -> letter(value)));
            case "table-aggregate" -> write(
                table("left").groupBy((key, value) -> KeyValue.pair(letter(value), value)).aggregate(
                    () -> "0",
                    (key, value, sum) -> String.valueOf(Integer.parseInt(sum) + amount(value)),
                    (key, value, sum) -> String.valueOf(Integer.parseInt(sum) - amount(value))));
            case "stream-stream-inner" -> write(stream("left").join(stream("right"), PAIR, NEAR));
            case "stream-stream-left" -> write(stream("left").leftJoin(stream("right"), PAIR, NEAR));
            case "stream-stream-outer" -> write(stream("left").outerJoin(stream("right"), PAIR, NEAR));
            case "stream-stream-uneven" -> write(stream("left")
                .outerJoin(stream("right"), PAIR, JoinWindows.ofTimeDifferenceAndGrace(ofMillis(60), ofMillis(30)).before(ofMillis(20))));
            case "stream-table-inner" -> write(stream("left").join(table("right"), PAIR));
            case "stream-table-left" -> write(stream("left").leftJoin(table("right"), PAIR));
            case "global-inner" -> write(stream("left").join(global(), (key, value) -> reference(value), PAIR));
            case "global-left" -> write(stream("left").leftJoin(global(), (key, value) -> reference(value), PAIR));
            case "table-table-inner" -> write(table("left").join(table("right"), PAIR));
            case "table-table-left" -> write(table("left").leftJoin(table("right"), PAIR));
            case "table-table-outer" -> write(table("left").outerJoin(table("right"), PAIR));
            case "foreign-key-inner" -> write(table("left").join(table("right"), StreamsCases::reference, PAIR));
            case "foreign-key-left" -> write(table("left").leftJoin(table("right"), StreamsCases::reference, PAIR));
            default -> throw new IllegalArgumentException("there is no case " + name);
        }
    }

    private KStream<String, String> stream(String side) {
        return builder.stream(name + "-" + side, Consumed.with(TEXT, TEXT));
    }

    private KTable<String, String> table(String side) {
        return builder.table(name + "-" + side, Materialized.as(name + "-" + side + "-table"));
    }

    private GlobalKTable<String, String> global() {
        return builder.globalTable(name + "-right");
    }

    private void averages(TimeWindowedKStream<String, String> windows) {
        averages(
            windows.aggregate(() -> "0 0", (key, value, total) -> plus(total, value)),
            WindowedSerdes.timeWindowedSerdeFrom(String.class, 100));
    }

    /** A total is the text "COUNT SUM". */
    private void averages(KTable<Windowed<String>, String> totals, Serde<Windowed<String>> keys) {
        if (name.endsWith("-suppressed")) totals = totals.suppress(Suppressed.untilWindowCloses(Suppressed.BufferConfig.unbounded()));
        write(totals.toStream().mapValues(total -> total == null ? null : (double) amount(total) / count(total)), keys, Serdes.Double());
    }

    private void write(KTable<String, String> table) {
        write(table.toStream());
    }

    private void write(KStream<String, String> stream) {
        write(stream, TEXT, TEXT);
    }

    private <K, V> void write(KStream<K, V> stream, Serde<K> keys, Serde<V> values) {
        stream.to(name + "-kafka", Produced.with(keys, values));
    }

    private static String letter(String value) {
        return value.split(" ")[0];
    }

    private static int amount(String value) {
        return Integer.parseInt(value.split(" ")[1]);
    }

    /** The letter x refers to nothing. */
    private static String reference(String value) {
        return value == null || letter(value).equals("x") ? null : letter(value);
    }

    private static int count(String total) {
        return Integer.parseInt(total.split(" ")[0]);
    }

    private static String plus(String total, String value) {
        return merged(total, "1 " + (value == null ? 0 : amount(value)));
    }

    private static String merged(String one, String other) {
        return (count(one) + count(other)) + " " + (amount(one) + amount(other));
    }
}
