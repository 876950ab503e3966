<!-- The settings of a node. solr.ts gives the values as system properties. -->
<solr>
  <solrcloud>
    <str name="host">127.0.0.1</str>
    <int name="hostPort">${port}</int>
    <str name="hostContext">solr</str>
    <int name="zkClientTimeout">${zkClientTimeout}</int>
  </solrcloud>
  <metrics enabled="false"/>
</solr>
