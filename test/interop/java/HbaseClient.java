import java.util.ArrayList;
import java.util.List;
import java.util.Scanner;
import java.util.TreeSet;
import org.apache.hadoop.hbase.TableName;
import org.apache.hadoop.hbase.client.Admin;
import org.apache.hadoop.hbase.client.ColumnFamilyDescriptorBuilder;
import org.apache.hadoop.hbase.client.Connection;
import org.apache.hadoop.hbase.client.ConnectionFactory;
import org.apache.hadoop.hbase.client.Get;
import org.apache.hadoop.hbase.client.Put;
import org.apache.hadoop.hbase.client.Result;
import org.apache.hadoop.hbase.client.ResultScanner;
import org.apache.hadoop.hbase.client.Table;
import org.apache.hadoop.hbase.client.TableDescriptorBuilder;
import org.apache.hadoop.hbase.util.Bytes;
import org.apache.hadoop.hbase.util.VersionInfo;
import org.apache.zookeeper.Version;

/** Answers the requests of hbase.ts. It finds the servers through the ZooKeeper addresses in hbase-site.xml. */
public class HbaseClient {
  static final byte[] FAMILY = Bytes.toBytes("data");
  static final byte[] COLUMN = Bytes.toBytes("value");
  static Connection connection;
  static Admin admin;

  public static void main(String[] args) throws Exception {
    connection = ConnectionFactory.createConnection();
    admin = connection.getAdmin();
    for (Scanner lines = new Scanner(System.in); lines.hasNextLine(); )
      System.out.println(answer(lines.nextLine().split(" ")));
  }

  static String answer(String[] words) throws Exception {
    switch (words[0]) {
      case "version":
        return "HBase " + VersionInfo.getVersion() + ", ZooKeeper client " + Version.getVersion().split("-")[0];
      case "create":
        admin.createTable(
            TableDescriptorBuilder.newBuilder(TableName.valueOf(words[1]))
                .setColumnFamily(ColumnFamilyDescriptorBuilder.of(FAMILY))
                .build());
        return "ok";
      case "drop":
        admin.disableTable(TableName.valueOf(words[1]));
        admin.deleteTable(TableName.valueOf(words[1]));
        return "ok";
      case "tables":
        TreeSet<String> names = new TreeSet<>();
        for (TableName name : admin.listTableNames()) names.add(name.getNameAsString());
        return String.join(" ", names);
      default:
        try (Table table = connection.getTable(TableName.valueOf(words[1]))) {
          return answer(table, words);
        }
    }
  }

  static String answer(Table table, String[] words) throws Exception {
    switch (words[0]) {
      case "put":
        table.put(new Put(Bytes.toBytes(words[2])).addColumn(FAMILY, COLUMN, Bytes.toBytes(words[3])));
        return "ok";
      case "get":
        return Bytes.toString(table.get(new Get(Bytes.toBytes(words[2]))).value());
      case "rows":
        List<String> rows = new ArrayList<>();
        try (ResultScanner scanner = table.getScanner(FAMILY)) {
          for (Result row : scanner) rows.add(Bytes.toString(row.getRow()));
        }
        return String.join(" ", rows);
      default:
        throw new IllegalArgumentException(words[0]);
    }
  }
}
