// pgjdbc, and the same behind HikariCP: java -cp 'lib/*' jdbc.java jdbc:postgresql://... [hikari]

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import java.io.StringReader;
import java.io.StringWriter;
import java.math.BigDecimal;
import java.sql.*;
import java.time.*;
import java.util.*;
import org.postgresql.PGConnection;

class jdbc {
  static final String COLUMNS = "id, name, eggs, weight, price, born, seen, tame";
  static final String LOOKUP = "SELECT " + COLUMNS + " FROM duck WHERE id = ?";
  static final String INSERT = "INSERT INTO duck (" + COLUMNS + ") VALUES (?, ?, ?, ?, ?, ?, ?, ?)";
  static final String ADD = "INSERT INTO duck (id, name) VALUES (?, ?)";
  static final String ALL = "SELECT id, name FROM duck ORDER BY id";
  static final String LONG = "WITH RECURSIVE r(n) AS (SELECT 0 UNION ALL SELECT n + 1 FROM r WHERE n < 40000000) SELECT count(*) AS c FROM r";

  interface Action { void run(Connection c) throws Exception; }

  static void run(Connection c, String sql, Object... values) throws SQLException {
    try (PreparedStatement statement = c.prepareStatement(sql)) {
      for (int i = 0; i < values.length; i++) statement.setObject(i + 1, values[i]);
      if (!statement.execute()) return;
      for (ResultSet rows = statement.getResultSet(); rows.next();)
        for (int i = 1; i <= rows.getMetaData().getColumnCount(); i++) rows.getObject(i);
    }
  }

  static void lookup(Connection c) throws SQLException {
    for (int key = 1; key < 9; key++) run(c, LOOKUP, key);
  }

  static void insert(Connection c) throws SQLException {
    for (int key = 101; key < 103; key++)
      run(c, INSERT, key, "mallard", 7000000007L, 1.25, new BigDecimal("19.99"), LocalDate.of(2024, 2, 29),
          LocalDateTime.of(2024, 2, 29, 12, 30), true);
  }

  static void transaction(Connection c) throws SQLException {
    c.setAutoCommit(false);
    run(c, ADD, 103, "mallard");
    c.commit();
    run(c, ADD, 104, "mallard");
    c.rollback();
  }

  static void error(Connection c) throws SQLException {
    c.setAutoCommit(false);
    run(c, ADD, 105, "mallard");
    try {
      run(c, ADD, 105, "mallard");
    } catch (SQLException duplicate) {
      c.rollback();
    }
    run(c, LOOKUP, 1);
    c.commit();
  }

  static void pages(Connection c) throws SQLException {
    c.setAutoCommit(false);
    try (Statement statement = c.createStatement()) {
      statement.setFetchSize(4);
      for (ResultSet rows = statement.executeQuery(ALL); rows.next();) rows.getObject(1);
    }
    c.commit();
  }

  static void copy(Connection c) throws Exception {
    var copies = c.unwrap(PGConnection.class).getCopyAPI();
    copies.copyIn("COPY duck (id, name) FROM STDIN", new StringReader("106\tmallard\n107\t\\N\n"));
    copies.copyOut("COPY (" + ALL + ") TO STDOUT", new StringWriter());
  }

  static void cancel(Connection c) throws SQLException {
    try (Statement statement = c.createStatement()) {
      new Timer(true).schedule(new TimerTask() {
        public void run() {
          try { statement.cancel(); } catch (SQLException late) { }
        }
      }, 200);
      statement.executeQuery(LONG);
    } catch (SQLException cancelled) {
      run(c, "SELECT 1 AS one");
    }
  }

  /** The pool has a single connection, which it reuses. */
  static void pool(HikariDataSource pool) throws SQLException {
    for (int client = 0; client < 3; client++) {
      try (Connection c = pool.getConnection()) {
        c.setAutoCommit(false);
        c.setReadOnly(client == 1);
        c.setTransactionIsolation(Connection.TRANSACTION_REPEATABLE_READ);
        lookup(c);
      }
    }
  }

  public static void main(String[] args) throws Exception {
    boolean isPooled = args.length > 1;
    Action[] actions = {
      c -> run(c, "SELECT 1 AS one"), jdbc::lookup, jdbc::insert, jdbc::transaction, jdbc::error,
      jdbc::pages, jdbc::copy, jdbc::cancel
    };
    if (!isPooled) {
      for (Action action : actions)
        try (Connection c = DriverManager.getConnection(args[0])) { action.run(c); }
      return;
    }
    HikariConfig config = new HikariConfig();
    config.setJdbcUrl(args[0]);
    config.setMaximumPoolSize(1);
    try (HikariDataSource pool = new HikariDataSource(config)) {
      try (Connection c = pool.getConnection()) { run(c, "SELECT 1 AS one"); }
    }
    try (HikariDataSource pool = new HikariDataSource(config)) { pool(pool); }
  }
}
