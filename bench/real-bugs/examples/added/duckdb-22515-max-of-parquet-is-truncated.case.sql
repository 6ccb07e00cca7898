-- goldeneye case 1
COPY (SELECT unnest(['Amsterdam Centraal', 'Zurich Hauptbahnhof']) AS station) TO '${dir:files}/stations.parquet';
SELECT max(station) FROM read_parquet('${dir:files}/stations.parquet');
