/** Functions that DuckDB 2.0 added, in the notation of table.ts. Used if both sides list them. */
export const NEWER_SCALAR_FORMS = `
binom i32,small~>i128!
decimal_division dec,dec~>-!
invoke =invoke(lambda x: coalesce(x, 1), {i32})~>i32; =invoke(lambda x, y: x || y, {text}, {text})~>text
json_deep_merge,json_merge_patch_diff json,json~>json
json_insert,json_replace,json_set json,path,json~>json!
json_normalize,json_strip_nulls json~>json
json_remove json,path~>json!
path_join text,text~>text!
st_asgeojson geometry~>-
variant_array_length variant~>u64
variant_contains variant,variant~>bool
variant_exists =%({variant}, 'a')~>bool
variant_extract_string =%({variant}, 'a')~>text
variant_keys variant~>text[]
variant_type variant~>text
`

/** Expressions that DuckDB 2.0 added, by the name of their syntax probe. */
export const NEWER_SYNTAX_FORMS = `
overlay =OVERLAY({text} PLACING {text} FROM {step})~>text; =OVERLAY({text} PLACING {text} FROM {step} FOR {small})~>text
regex-ignore-case =({text} ~* {regex})~>bool; =({text} !~* {regex})~>bool
tuple-type =(({i32}, {text})::TUPLE(BIGINT, VARCHAR))[1]~>i64; =(({i32}, {i32})::TUPLE(BIGINT, INTEGER) < ({i64}, {i32}))~>bool
`
