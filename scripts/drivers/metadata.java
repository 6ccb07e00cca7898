// JDBC's DatabaseMetaData, one connection per call: java metadata.java jdbc:postgresql://...
import java.sql.DatabaseMetaData;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;

class Metadata {
  interface Call {
    ResultSet on(DatabaseMetaData metadata) throws SQLException;
  }

  public static void main(String[] args) throws SQLException {
    List<Call> calls =
        List.of(
            metadata -> metadata.getTables(null, "pond", "%", new String[] {"TABLE", "VIEW"}),
            metadata -> metadata.getColumns(null, "pond", "duck", "%"),
            metadata -> metadata.getPrimaryKeys(null, "pond", "duck"),
            metadata -> metadata.getImportedKeys(null, "pond", "duck"),
            metadata -> metadata.getIndexInfo(null, "pond", "duck", false, true));
    for (Call call : calls) {
      try (var connection = DriverManager.getConnection(args[0])) {
        if (!call.on(connection.getMetaData()).next()) throw new IllegalStateException("no rows");
      }
    }
  }
}
