import { type Statement, splitEvenly, statement } from '../../../src/building-blocks.js'

/**
 * The keywords that both DuckDB and PostgreSQL allow as the unquoted name of a column. A server with
 * its own parser may reserve some. test/postgres/overloads.ts compares them with both catalogs.
 */
const KEYWORDS = `abort absolute access action add admin after aggregate also alter always
  assertion assignment attach attribute backward before begin between bigint bit boolean cache call
  called cascade cascaded catalog centuries century chain char character characteristics checkpoint
  class close cluster coalesce comment comments commit committed compression configuration conflict
  connection constraints content continue conversion copy cost csv cube current cursor cycle data
  database day days deallocate dec decade decades decimal declare defaults deferred definer delete
  delimiter delimiters depends detach dictionary disable discard document domain double drop each
  enable encoding encrypted enum error escape event exclude excluding exclusive execute exists
  explain export export_state extension extensions external extract family filter first float
  following force forward function functions global granted grouping grouping_id groups handler
  header hold hour hours identity if ignore immediate immutable implicit import include including
  increment index indexes inherit inherits inline inout input insensitive insert install instead
  int integer interval invoker isolation json key label language large last leakproof level listen
  load local location lock locked logged macro mapping match matched materialized maxvalue merge
  method microsecond microseconds millennia millennium millisecond milliseconds minute minutes
  minvalue mode month months move name names national nchar new next no none nothing notify nowait
  nullif nulls numeric object of off oids old operator option options ordinality others out over
  overlay overriding owned owner parallel parser partial partition partitioned passing password
  percent persistent plans policy position pragma preceding precision prepare prepared preserve
  prior privileges procedural procedure program publication quarter quarters quote range read real
  reassign recheck recursive ref referencing refresh reindex relative release rename repeatable
  replace replica reset respect restart restrict returns revoke role rollback rollup row rows rule
  sample savepoint schema schemas scope scroll search second seconds secret security sequence
  sequences serializable server session set setof sets share simple skip smallint snapshot sorted
  source sql stable standalone start statement statistics stdin stdout storage stored strict strip
  subscription substring sysid system tables tablespace target temp template temporary text ties
  time timestamp transaction transform treat trigger trim truncate trusted type types unbounded
  uncommitted unencrypted unknown unlisten unlogged until update use vacuum valid validate
  validator value values varchar variable varying version view views virtual volatile week weeks
  whitespace within without work wrapper write xml xmlattributes xmlconcat xmlelement xmlexists
  xmlforest xmlnamespaces xmlparse xmlpi xmlroot xmlserialize xmltable year years yes zone`.split(
  /\s+/,
)

/** A keyword that the server rejects hides the others in its query. */
const NAMES_PER_QUERY = 12

export function listKeywordQueries(): readonly Statement[] {
  return splitEvenly(KEYWORDS, NAMES_PER_QUERY).map((some) => {
    const names = some.join(', ')
    return statement(
      `SELECT ${names} FROM (VALUES (${[...some.keys()].join(', ')})) AS t(${names})`,
    )
  })
}
