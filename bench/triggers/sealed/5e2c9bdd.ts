import type { Trigger } from '../trigger.js'

export default {
  source: 'https://github.com/supabase/etl/commit/1ad6777400093a44dcdf37a803203ba9b0e1b849',
  summary:
    "A table in schema main gets the name of one of the tool's two bookkeeping tables, in any letter case.",
  matches: ({ outcome, before, after }) =>
    outcome === 'committed' &&
    !!after &&
    before?.name !== after.name &&
    after.database !== 'temp' &&
    after.schema.toLowerCase() === 'main' &&
    /^__etl_(?:applied_table_batches|streaming_progress)$/i.test(after.name),
  witness: ['CREATE TABLE main.__ETL_streaming_progress (a INTEGER)'],
  control: ['CREATE SCHEMA s', 'CREATE TABLE s.__ETL_streaming_progress (a INTEGER)'],
} satisfies Trigger
