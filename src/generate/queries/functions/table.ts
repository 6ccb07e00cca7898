/**
 * How queries call functions and write expressions: names, and their forms (template.ts) with what each returns. `?` follows a
 * type if the form fails for limits of types, `!` if it fails for ordinary values, too, `*` a DECIMAL of any width. Forms may
 * be edited: `{T}` stands for each type in turn, `{A}` and `{B}` for two different ones, until `npm run functions` has
 * written them out, with what they return.
 */

export const SCALAR_FORMS = `
!__postfix,factorial small~>i128; len~>i128
!~~,!~~*,~~,~~* text,like~>bool
%,mod i64,i64~>i64; dec,dec~>dec; f64,f64~>f64; f32,f32~>f32; i128,i128~>i128; i32,i32~>i32; i16,i16~>i16; i8,i8~>i8; u64,u64~>u64; u128,u128~>u128; u32,u32~>u32; u16,u16~>u16
&,xor,| i64,i64~>i64; bit,bit~>bit?; i128,i128~>i128; i32,i32~>i32; i16,i16~>i16; i8,i8~>i8; u64,u64~>u64; u128,u128~>u128; u32,u32~>u32; u16,u16~>u16; u8,u8~>u8
&& geometry,geometry~>bool; i32[],i32[]~>bool; text[],text[]~>bool; date[],date[]~>bool; i32[][],i32[][]~>bool; f64[],f64[]~>bool; bool[],bool[]~>bool; i64[],i64[]~>bool
*,multiply i64,i64~>i64?; i64,interval~>interval?; dec,dec~>dec*?; f64,interval~>interval?; f32,f32~>f32; i32,i32~>i32?; interval,i64~>interval?; interval,f64~>interval?; i8,i8~>i8?; u64,u64~>u64; u32,u32~>u32; u16,u16~>u16
**,^,atan2,pow,power f64,f64~>f64
+ i64~>i64; date,i32~>date?; dec~>dec; f32~>f32; i128,i128~>i128; interval,date~>ts; interval,ts~>ts; i16,i16~>i16?; timetz,interval~>timetz; i8,i8~>i8?; u128~>u128; u16~>u16
- i64~>i64?; bignum,bignum~>bignum; date,interval~>ts; f64~>f64; i128~>i128?; i32,i32~>i32?; i16~>i16?; timetz,interval~>timetz; tstz,tstz~>interval?; u64~>u64; u128,u128~>u128!; u16~>u16
->>,json_extract_path_text,json_extract_string,json_type json,path~>text; json,paths~>text[]
/ f64,f64~>f64; f32,f32~>f32; interval,f64~>interval?
//,divide i64,i64~>i64; f64,f64~>f64; f32,f32~>f32; i128,i128~>i128; i32,i32~>i32; i16,i16~>i16; i8,i8~>i8; u64,u64~>u64; u128,u128~>u128; u32,u32~>u32; u16,u16~>u16; u8,u8~>u8
<->,<=> =({f64[3]}::DOUBLE[] %% {f64[3]}::DOUBLE[])~>f64!
<< i64,i64~>i64!; bit,i32~>bit!; i32,i32~>i32!; i16,i16~>i16!; i8,i8~>i8!; u64,u64~>u64?; u128,u128~>u128?; u32,u32~>u32!; u16,u16~>u16?; u8,u8~>u8!
<@,@>,array_has_all,array_has_any,list_has_all,list_has_any i32[],i32[]~>bool; text[],text[]~>bool; date[],date[]~>bool; i32[][],i32[][]~>bool; f64[],f64[]~>bool; bool[],bool[]~>bool; i64[],i64[]~>bool
>> i64,i64~>i64; bit,i32~>bit; i128,i128~>i128; i32,i32~>i32; i16,i16~>i16; i8,i8~>i8; u64,u64~>u64; u128,u128~>u128; u32,u32~>u32; u16,u16~>u16; u8,u8~>u8
@,abs i64~>i64?; dec~>dec; f64~>f64; f32~>f32; i128~>i128?; i32~>i32?; i16~>i16?; i8~>i8?; u64~>u64; u128~>u128; u32~>u32; u16~>u16
^@,ends_with,prefix,starts_with,suffix text,text~>bool
acos,asin,atanh,ln,log10,log2,sqrt f64~>f64!
acosh,asinh,atan,cbrt,cosh,degrees,even,exp,radians,sinh,tanh f64~>f64
add i64~>i64; date,i32~>date?; dec~>dec; f64,f64~>f64; i128,i128~>i128; i32,i32~>i32?; interval,timetz~>timetz; i16,i16~>i16?; timetz,interval~>timetz; i8,i8~>i8?; u128,u128~>u128?; u16~>u16
age ts~>interval; ts,ts~>interval; tstz~>interval; tstz,tstz~>interval
aggregate,array_aggr,array_aggregate,list_aggr,list_aggregate i32[],listagg~>i32; text[],listagg~>text; date[],listagg~>date
alias i32~>text; text~>text
apply,array_apply,array_transform,list_apply,list_transform i32[],intmap~>-; text[],textmap~>text[]
array_append,array_push_back,array_push_front,list_append i32[],i32~>i32[]; text[],text~>text[]
array_cat,array_concat,list_cat,list_concat i32[],i32[]~>i32[]; text[],text[]~>text[]; i64[],i32[],i64[]~>i64[]
array_contains,array_has,list_contains,list_has i32[],i32~>bool; text[],text~>bool; date[],date~>bool
array_cosine_distance,array_cosine_similarity,array_distance,array_dot_product,array_inner_product,array_negative_dot_product,array_negative_inner_product f64[3],f64[3]~>f64!; f32[3],f32[3]~>f32!
array_cross_product f64[3],f64[3]~>f64[3]!; f32[3],f32[3]~>f32[3]!
array_distinct,list_distinct i32[]~>i32[]; text[]~>text[]; date[]~>date[]; i32[][]~>i32[][]; f64[]~>f64[]; bool[]~>bool[]; i64[]~>i64[]
array_extract,list_element,list_extract i32[],pos~>i32; text[],i32~>text; text,pos~>text
array_filter,filter,list_filter i32[],intfilter~>i32[]; text[],textfilter~>text[]
array_grade_up,grade_up,list_grade_up i32[]~>i64[]; text[],order~>i64[]; i32[],order,nulls~>i64[]; date[]~>i64[]
array_indexof,array_position,list_indexof,list_position i32[],i32~>i32; text[],text~>i32; date[],date~>i32
array_intersect,list_intersect i32[],i32[]~>i32[]; text[],text[]~>text[]; date[],date[]~>date[]; i32[][],i32[][]~>i32[][]; f64[],f64[]~>f64[]; bool[],bool[]~>bool[]; i64[],i64[]~>i64[]
array_length i32[]~>i64; text[]~>i64; date[]~>i64; i32[][]~>i64; f64[]~>i64; bool[]~>i64; i64[]~>i64
array_pop_back,array_pop_front,array_reverse,list_reverse i32[]~>i32[]; text[]~>text[]
array_prepend,list_prepend i32,i32[]~>i32[]; text,text[]~>text[]
array_reduce,list_reduce,reduce text[],textfold,text~>text; i32[],intfold,i32~>i32?
array_resize,list_resize i32[],len~>i32[]; text[],len,text~>text[]; i32[],small,i32~>i32[]
array_reverse_sort,list_reverse_sort i32[]~>i32[]; text[],nulls~>text[]
array_select,list_select i32[],i64[]~>i32[]?; text[],i64[]~>text[]?
array_slice,list_slice i32[],pos,len~>i32[]; text[],i32,i32~>text[]; text,pos,len~>text; i32[],pos,pos,step~>i32[]
array_sort,list_sort i32[]~>i32[]; text[],order~>text[]; i32[],order,nulls~>i32[]; date[]~>date[]
array_to_json i32[]~>json; text[]~>json
array_to_string,array_to_string_comma_default text[],sep~>text; i32[],sep~>text
array_unique,list_unique i32[]~>u64; text[]~>u64; date[]~>u64; i32[][]~>u64; f64[]~>u64; bool[]~>u64; i64[]~>u64
array_value i32,i32~>-; text,text~>-; f64,f64,f64~>f64[3]
array_where,list_where =%([{i32}, {i32}], [true, false])~>i32[]; =%([{text}, {text}], [{bool}, true])~>text[]!
array_zip,list_zip i32[],text[]~>-; i32[],i32[]~>-; i32[],text[],bool~>-
ascii,ord,unicode text~>i32
bar f64,base,width,width~>text; i32,small,count,width~>text
base64,to_base64 blob~>text
bin,to_binary i64~>text; bignum~>text; i128~>text; u64~>text; u128~>text; text~>text
bit_count i64~>i8; bit~>i64; i128~>i8; i32~>i8; i16~>i8; i8~>i8
bit_length bit~>i64; text~>i64
bit_position bit,bit~>i32
bitstring bintext,width~>bit
can_cast_implicitly =can_cast_implicitly({i32}, {i64})~>bool; =can_cast_implicitly({text}, {date})~>bool
cardinality map~>u64
cast_to_type =cast_to_type({text}, NULL::VARCHAR)~>text; =cast_to_type({i32}, NULL::BIGINT)~>i64
ceil,ceiling,floor dec~>dec*; f64~>f64; f32~>f32
century,day,dayofmonth,decade,millennium,month,quarter,year date~>i64; interval~>i64; ts~>i64; tstz~>i64
char_length,character_length,len,length i32[]~>i64; text[]~>i64; date[]~>i64; i32[][]~>i64; f64[]~>i64; bool[]~>i64; i64[]~>i64; bit~>i64; text~>i64
chr i32~>text!
concat text,text~>text; text,i32~>text; i32[],i32[]~>i32[]; text,date,text~>text
concat_ws sep,text,text~>text; sep,text,i32~>text
constant_or_null small,i32~>i32; sep,text~>text
contains i32[],i32~>bool; text[],text~>bool; date[],date~>bool; i32[][],i32[]~>bool; f64[],f64~>bool; bool[],bool~>bool; i64[],i64~>bool; text,text~>bool
cos,cot,gamma,lgamma,sin,tan f64~>f64?
create_sort_key text,sortkeys~>blob; i32,sortkeys,date,sortkeys~>blob
damerau_levenshtein,editdist3,instr,levenshtein,strpos text,text~>i64
date_add date,interval~>ts; ts,interval~>ts
date_diff,date_sub,datediff,datesub part,date,date~>i64; part,ts,ts~>i64; clockpart,ts,ts~>i64; clockpart,time,time~>i64; part,tstz,tstz~>i64
date_part,datepart part,date~>i64; part,ts~>i64; part,tstz~>i64; clockpart,ts~>i64; clockpart,time~>i64; intervalpart,interval~>i64; parts,date~>-
date_trunc,datetrunc part,date~>ts; part,ts~>ts; part,tstz~>tstz; clockpart,ts~>ts; intervalpart,interval~>interval
dayname,monthname date~>text; ts~>text; tstz~>text
dayofweek,dayofyear,era,isodow,isoyear,week,weekday,weekofyear,yearweek date~>i64; ts~>i64; tstz~>i64
days_in_month date~>i64; ts~>i64
decode =decode(encode({text}))~>text
element_at,map_extract map,text~>i32[]
encode text~>blob
enum_code enum~>u8
enum_first,enum_last enum~>text
enum_range enum~>text[]
enum_range_boundary =enum_range_boundary('ok'::ENUM('sad', 'ok', 'happy'), 'happy'::ENUM('sad', 'ok', 'happy'))~>text[]
epoch date~>f64; interval~>f64; time~>f64; timetz~>f64; ts~>f64; tstz~>f64; timens~>f64
epoch_ms i64~>ts?; date~>i64; interval~>i64; time~>i64; timetz~>i64; ts~>i64; tstz~>i64
epoch_ns date~>i64?; interval~>i64; time~>i64; timetz~>i64; ts~>i64?; tstz~>i64; tsns~>i64; timens~>i64
epoch_us,hour,microsecond,millisecond,minute,second date~>i64; interval~>i64; time~>i64; timetz~>i64; ts~>i64; tstz~>i64; timens~>i64
equi_width_bins =equi_width_bins(0, 10, {step}, {bool})~>i32[]
fdiv,fmod i32,i32~>f64; f64,f64~>f64; dec,dec~>f64; i64,i64~>f64
flatten i32[][]~>i32[]
format fmt,i32~>text; fmt,text~>text; fmt2,text,i64~>text; fmt2,i32,text~>text
formatReadableDecimalSize,formatReadableSize,format_bytes i64~>text
from_base64 base64text~>blob
from_binary,unbin bintext~>blob
from_hex,unhex hextext~>blob
from_json,json_transform json,shape~>-
from_json_strict,json_transform_strict json,strictshape~>json
gcd,greatest_common_divisor i64,i64~>i64; i128,i128~>i128?
generate_series,range len~>i64[]; small,len~>i64[]; small,len,step~>i64[]
get_bit bit,zeroone~>i32?
get_type =get_type({i32})::VARCHAR~>text; =get_type({text[]})::VARCHAR~>text
greatest,least i32~>i32; text~>text; date~>date; i32[]~>i32[]; f64~>f64; dec~>dec; struct~>struct; text[]~>text[]; bool~>bool; ts~>ts; i64~>i64; map~>map
hamming,mismatches =%(lpad({text}, 4, '-'), lpad({text}, 4, '-'))~>i64!
hash i32~>u64; text~>u64; date~>u64; i32[]~>u64; f64~>u64; dec~>u64; struct~>u64; text[]~>u64; bool~>u64; ts~>u64; i64~>u64; map~>u64
hex,to_hex i64~>text; bignum~>text; blob~>text; i128~>text; u64~>text; u128~>text; text~>text
icu_collate_af,icu_collate_am,icu_collate_ar,icu_collate_ar_sa,icu_collate_as,icu_collate_az,icu_collate_be,icu_collate_bg,icu_collate_bn,icu_collate_bo,icu_collate_br,icu_collate_bs,icu_collate_ca,icu_collate_ceb,icu_collate_chr,icu_collate_cs,icu_collate_cy,icu_collate_da,icu_collate_de,icu_collate_de_at,icu_collate_dsb,icu_collate_dz,icu_collate_ee,icu_collate_el,icu_collate_en,icu_collate_en_us,icu_collate_eo,icu_collate_es,icu_collate_et,icu_collate_fa,icu_collate_fa_af,icu_collate_ff,icu_collate_fi,icu_collate_fil,icu_collate_fo,icu_collate_fr,icu_collate_fr_ca,icu_collate_ga,icu_collate_gl,icu_collate_gu,icu_collate_ha,icu_collate_haw,icu_collate_he,icu_collate_he_il,icu_collate_hi,icu_collate_hr,icu_collate_hsb,icu_collate_hu,icu_collate_hy,icu_collate_id,icu_collate_id_id,icu_collate_ig,icu_collate_is,icu_collate_it,icu_collate_ja,icu_collate_ka,icu_collate_kk,icu_collate_kl,icu_collate_km,icu_collate_kn,icu_collate_ko,icu_collate_kok,icu_collate_ku,icu_collate_ky,icu_collate_lb,icu_collate_lkt,icu_collate_ln,icu_collate_lo,icu_collate_lt,icu_collate_lv,icu_collate_mk,icu_collate_ml,icu_collate_mn,icu_collate_mr,icu_collate_ms,icu_collate_mt,icu_collate_my,icu_collate_nb,icu_collate_nb_no,icu_collate_ne,icu_collate_nl,icu_collate_nn,icu_collate_noaccent,icu_collate_om,icu_collate_or,icu_collate_pa,icu_collate_pa_in,icu_collate_pl,icu_collate_ps,icu_collate_pt,icu_collate_ro,icu_collate_ru,icu_collate_sa,icu_collate_se,icu_collate_si,icu_collate_sk,icu_collate_sl,icu_collate_smn,icu_collate_sq,icu_collate_sr,icu_collate_sr_ba,icu_collate_sr_me,icu_collate_sr_rs,icu_collate_sv,icu_collate_sw,icu_collate_ta,icu_collate_te,icu_collate_th,icu_collate_tk,icu_collate_to,icu_collate_tr,icu_collate_ug,icu_collate_uk,icu_collate_ur,icu_collate_uz,icu_collate_vi,icu_collate_wae,icu_collate_wo,icu_collate_xh,icu_collate_yi,icu_collate_yo,icu_collate_yue,icu_collate_yue_cn,icu_collate_zh,icu_collate_zh_cn,icu_collate_zh_hk,icu_collate_zh_mo,icu_collate_zh_sg,icu_collate_zh_tw,icu_collate_zu,lcase,lower,nfc_normalize,regexp_escape,reverse,strip_accents,ucase,upper,url_encode text~>text
icu_sort_key text,collation~>text
ilike_escape,like_escape,not_ilike_escape,not_like_escape text,likeesc,esc~>bool
isfinite,isinf date~>bool; f64~>bool; f32~>bool; ts~>bool; tstz~>bool
isnan,signbit f64~>bool; f32~>bool
jaccard text,text~>f64!
jaro_similarity,jaro_winkler_similarity text,text~>f64; text,text,frac~>f64
json json~>json
json_array i32,text~>json; date~>json
json_array_length json~>u64; json,path~>u64
json_contains json,json~>bool
json_deserialize_sql =json_deserialize_sql(json_serialize_sql({query}))~>text
json_exists json,path~>bool; json,paths~>bool[]
json_extract,json_extract_path json,path~>json; json,paths~>-
json_keys json~>text[]; json,path~>text[]
json_merge_patch json,json~>json
json_object =json_object('k', {i32}, 'l', {text})~>json; =json_object('k', {date})~>json
json_pretty json~>text
json_quote,to_json i32~>json; text~>json; struct~>json; i32[]~>json
json_serialize_plan plainquery~>json
json_serialize_sql query~>json
json_structure json~>json; text~>json!
json_valid json~>bool; text~>bool
json_value json,paths~>text[]
julian date~>f64; ts~>f64; tstz~>f64
last_day date~>date; ts~>date; tstz~>date
lcm,least_common_multiple i64,i64~>i64?; i128,i128~>i128?
left,left_grapheme,right,right_grapheme text,pos~>text; text,i32~>text
length_grapheme,strlen text~>i64
list_any_value,list_first,list_last,list_max,list_min,list_mode i32[]~>i32; text[]~>text
list_approx_count_distinct i32[]~>i64
list_avg,list_product i32[]~>f64; i64[]~>f64
list_bit_and,list_bit_or,list_bit_xor i32[]~>i32; i64[]~>i64
list_bool_and,list_bool_or bool[]~>bool
list_cosine_distance,list_cosine_similarity,list_distance,list_dot_product,list_inner_product,list_negative_dot_product,list_negative_inner_product =%({f64[3]}::DOUBLE[], {f64[3]}::DOUBLE[])~>f64!; =%({f32[3]}::FLOAT[], {f32[3]}::FLOAT[])~>f32!
list_count i32[]~>i64; text[]~>i64
list_entropy i32[]~>f64; text[]~>f64
list_histogram i32[]~>-; text[]~>-
list_kurtosis =list_kurtosis([1, 2, 5, 9, {i32}])~>f64
list_kurtosis_pop,list_mad,list_sem,list_skewness,list_stddev_pop,list_stddev_samp,list_var_pop,list_var_samp i32[]~>f64
list_median i32[]~>f64; text[]~>text
list_pack,list_value i32~>i32[]; text,text~>text[]; date,date~>date[]; i32,i32,i32~>i32[]
list_string_agg text[]~>text
list_sum i32[]~>i128; i64[]~>i128
log f64~>f64!; f64,f64~>f64!
lpad,rpad text,len,chars~>text
ltrim,rtrim,trim text~>text; text,chars~>text
make_date =make_date(2024, 1 + abs({i32}) % 12, 28)~>date?; i32~>date
make_time =make_time(abs({i32}) % 24, 30, 1.5)~>time?
make_timestamp =make_timestamp(2024, 2, 1 + abs({i32}) % 28, 12, 0, 0.5)~>ts?; i64~>ts?
make_timestamp_ms i64~>ts?
make_timestamp_ns i64~>tsns?
make_timestamptz =make_timestamptz(2024, 2, 1 + abs({i32}) % 28, 12, 0, 0.5, {zone})~>tstz?; i64~>tstz?
make_type =make_type('DECIMAL', 10, 2)::VARCHAR~>text
map =map(['a', 'b'], [{i32}, {i32}])~>map; =map([{i32}], [{text}])~>-!
map_concat map,map~>map
map_contains map,text~>bool
map_contains_entry map,text,i32~>bool
map_contains_value map,i32~>bool
map_entries map~>-
map_extract_value map,text~>i32
map_from_entries =map_from_entries([{'k': {text}, 'v': {i32}}])~>map!
map_keys map~>text[]
map_values map~>i32[]
md5,sha1,sha256 blob~>text; text~>text
md5_number blob~>u128; text~>u128
md5_number_lower,md5_number_upper text~>u64
nanosecond date~>i64; interval~>i64; time~>i64; timetz~>i64; ts~>i64; tstz~>i64; tsns~>i64; timens~>i64
nextafter f64,f64~>f64; f32,f32~>f32
normalized_interval interval~>interval
nullif i32,i32~>i32; text,text~>text; date,date~>date; i32[],i32[]~>i32[]; f64,f64~>f64; dec,dec~>dec; struct,struct~>struct; text[],text[]~>text[]; bool,bool~>bool; ts,ts~>ts; i64,i64~>i64; map,map~>map
octet_length bit~>i64; blob~>i64
parse_dirname,parse_dirpath,parse_filename pathtext~>text; pathtext,pathsep~>text
parse_formatted_bytes sizetext~>u64
parse_path pathtext~>text[]; pathtext,pathsep~>text[]
pi ~>f64
position ="position"({text}, {text})~>i64
printf printf,text~>text; printint,i32~>text; printint,i64~>text
regexp_extract text,regex~>text; text,regex,zeroone~>text; text,regex,zeroone,regexopt~>text; =regexp_extract({text}, {groups}, ['x', 'y'])~>-
regexp_extract_all text,regex~>text[]; text,groups,zeroone~>text[]
regexp_full_match,regexp_matches text,regex~>bool; text,regex,regexopt~>bool
regexp_replace text,regex,insert~>text; text,regex,insert,regexall~>text
regexp_split_to_array,str_split_regex,string_split_regex text,regex~>text[]; text,regex,regexopt~>text[]
repeat text,len~>text; blob,len~>blob; i32[],small~>i32[]
replace text,text,text~>text
replace_type =replace_type({i32}, NULL::INTEGER, NULL::BIGINT)~>i64
round i64~>i64; i64,i32~>i64; dec~>dec*; f64~>f64; f32~>f32; f32,i32~>f32; i128~>i128; i128,i32~>i128; i32,i32~>i32; i16~>i16; i16,i32~>i16; i8~>i8
round_even,roundbankers i32,i32~>f64?
row i32,text~>-; date,f64~>-
row_to_json struct~>json
set_bit bit,zeroone,zeroone~>bit?
sign i64~>i8; f64~>i8; f32~>i8; i128~>i8; i32~>i8; i16~>i8; i8~>i8; u64~>i8; u128~>i8; u32~>i8; u16~>i8; u8~>i8
split,str_split,string_split,string_to_array text,sep~>text[]
split_part text,sep,pos~>text
st_asbinary,st_aswkb geometry~>blob
st_astext,st_aswkt geometry~>text
st_crs =st_crs(st_setcrs({geometry}, {crs}))~>text
st_geomfromwkb =st_geomfromwkb(st_aswkb({geometry}))~>geometry
st_intersects_extent geometry,geometry~>bool
st_setcrs geometry,crs~>-
strftime date,datefmt~>text; ts,datefmt~>text; tsns,datefmt~>text; tstz,datefmt~>text
strptime,try_strptime datetext,isofmt~>ts; datetext,isofmts~>ts
struct_concat =struct_concat({struct}, {'c': {i64}})~>-
struct_contains,struct_has =%(row({i32}, {i32}), {i32})~>bool
struct_extract =struct_extract({struct}, 'a')~>i32; =struct_extract({struct}, 'b')~>text
struct_extract_at =struct_extract_at({struct}, 1)~>i32; =struct_extract_at({struct}, 2)~>text
struct_indexof,struct_position =%(row({i32}, {i32}), {i32})~>i32
struct_insert =struct_insert({struct}, c := {date})~>-; =struct_insert({struct}, d := {i32})~>-
struct_keys struct~>text[]
struct_pack =struct_pack(a := {i32}, b := {text})~>struct; =struct_pack(c := {date})~>-
struct_update =struct_update({struct}, a := {i32})~>struct
struct_values struct~>-
substr,substring,substring_grapheme text,pos,len~>text; text,pos~>text; text,i32,i32~>text
subtract i64~>i64?; bignum,bignum~>bignum; date,interval~>ts; f64~>f64; f32,f32~>f32; i32~>i32?; interval,interval~>interval; time,interval~>time; ts,ts~>interval?; u64~>u64; u128,u128~>u128!; u16~>u16
switch =switch({text}, MAP {'a': 1, 'duck': 2})~>i32; =switch({text}, MAP {'a': 1}, {i32})~>i32
time_bucket bucket,date~>date; bucket,ts~>ts; bucket,tstz~>tstz
timezone zone,ts~>tstz; zone,tstz~>ts; ts~>i64
timezone_hour,timezone_minute ts~>i64; tstz~>i64
to_base i32,base~>text!; i64,base~>text!; u8,base,len~>text
to_centuries,to_decades,to_millennia,to_quarters,to_weeks,to_years i64~>interval?; i32~>interval?
to_days,to_months i64~>interval?; i32~>interval
to_hours,to_minutes i64~>interval?
to_microseconds i64~>interval
to_milliseconds,to_seconds f64~>interval?
to_timestamp f64~>tstz?
translate text,chars,sep~>text
trunc i64~>i64; dec~>dec*; f64,i32~>f64; f32,i32~>f32; i128,i32~>i128; i32,i32~>i32; i16,i32~>i16; i8,i32~>i8; u64,i32~>u64; u128,i32~>u128; u32,i32~>u32; u16,i32~>u16
typeof i32~>text; text~>text; dec~>text; struct~>text
union_extract =union_extract({union}, 'str')~>text
union_tag union~>-
union_value =union_value(k := {i32})~>-; =union_value(k := {text})~>-
unpivot_list i32,i32~>i32[]; text,text~>text[]
url_decode urltext~>text
uuid_extract_timestamp uuid~>tstz!
uuid_extract_version uuid~>u32
variant_extract =variant_extract({variant}, 'a')~>variant
variant_normalize variant~>variant
variant_typeof variant~>text
vector_type i32~>text; text~>text; date~>text; i32[]~>text; f64~>text; dec~>text; struct~>text; text[]~>text; bool~>text; ts~>text; i64~>text; map~>text
|| text,text~>text; i32[],i32[]~>i32[]; text,i32~>text; blob,blob~>blob; text[],text[]~>text[]; bit,bit~>text
~ i64~>i64; bit~>bit; i128~>i128; i32~>i32; i16~>i16; i8~>i8; u64~>u64; u128~>u128; u32~>u32; u16~>u16; u8~>u8
~~~ text,glob~>bool
`

export const WINDOW_FORMS = `
cume_dist,percent_rank ~>f64
dense_rank,rank,rank_dense,row_number ~>i64
fill i32~>i32; date~>date
first_value,last_value i32~>i32; text~>text; date~>date
lag,lead i32~>i32; text,step~>text; i32,step,i32~>i32; date~>date
nth_value i32,step~>i32; text,step~>text
ntile step~>i64
`

export const AGGREGATE_FORMS = `
any_value,arbitrary,first,last,mode i32~>i32; text~>text; date~>date; i32[]~>i32[]; f64~>f64; dec~>dec; struct~>struct; text[]~>text[]; bool~>bool; ts~>ts; i64~>i64; map~>map
approx_count_distinct i32~>i64; text~>i64; date~>i64; i32[]~>i64; f64~>i64; dec~>i64; struct~>i64; text[]~>i64; bool~>i64; ts~>i64; i64~>i64; map~>i64
approx_quantile i32,frac~>i32; f64,frac~>f64
approx_top_k i32,step~>i32[]; text,step~>text[]
arg_max,arg_max_null,arg_max_nulls_last,arg_min,arg_min_null,arg_min_nulls_last,argmax,argmin,max_by,min_by i32,i32~>i32; text,i64~>text; date,text~>date; i64,date~>i64; i32[],ts~>i32[]; dec,i32~>dec; bool,dec~>bool
array_agg,list i32~>i32[]; text~>text[]; date~>date[]; i32[]~>i32[][]; f64~>f64[]; dec~>-; struct~>-; text[]~>-; bool~>bool[]; ts~>-; i64~>i64[]; map~>-
avg,mean i32~>f64; i64~>f64; f64~>f64; dec~>f64; i8~>f64
bit_and,bit_or,bit_xor i64~>i64; bit~>bit?; i128~>i128; i32~>i32; i16~>i16; i8~>i8; u64~>u64; u128~>u128; u32~>u32; u16~>u16; u8~>u8
bitstring_agg u8,bitrange~>bit?
bool_and,bool_or bool~>bool
combine =finalize(combine(sum({i32}) EXPORT_STATE, sum({i64}::INTEGER) EXPORT_STATE))~>i128?
corr,regr_intercept,regr_r2,regr_slope,regr_sxx,regr_syy f64,f64~>f64?
count ~>i64; i32~>i64; text~>i64
count_if,countif bool~>i128
count_star ~>i64
covar_pop,covar_samp,regr_avgx,regr_avgy,regr_sxy f64,f64~>f64
entropy i32~>f64; text~>f64; date~>f64
favg,fsum,kahan_sum,sumkahan f64~>f64; i32~>f64
finalize =finalize(sum({i32}) EXPORT_STATE)~>i128
geomean,geometric_mean =%(abs({i32}) + 1)~>f64?
group_concat,listagg,string_agg text,sep~>text; text~>text; i32,sep~>text
histogram i32~>-; text~>-; date~>-; =histogram({i32}, [0, 5, 10])~>-
histogram_exact =histogram_exact({i32}, [0, 1, 2])~>-; =histogram_exact({text}, ['a', 'duck'])~>-
json_group_array i32~>json; text~>json
json_group_object =json_group_object(coalesce({text}, ''), {i32})~>json
json_group_structure json~>json
kurtosis,kurtosis_pop,sem,skewness,stddev,stddev_pop,stddev_samp,var_pop,var_samp,variance f64~>f64?
mad i32~>f64; dec~>dec; date~>interval
max,min i32~>i32; i64~>i64; dec~>dec; text~>text; date~>date; ts~>ts; i32[]~>i32[]; struct~>struct; u64~>u64; enum~>enum; i32,step~>i32[]; text,step~>text[]
median i32~>f64; dec~>dec; date~>ts; f64~>f64
product =product({i8} / 8)~>f64
quantile,quantile_disc i32,frac~>i32; text,frac~>text; date,frac~>date; i32,fracs~>i32[]; dec,frac~>dec
quantile_cont i32,frac~>f64; f64,frac~>f64; dec,frac~>dec; date,frac~>ts; f64,fracs~>f64[]
regr_count f64,f64~>u32
reservoir_quantile i32,frac~>i32
sum i32~>i128; i64~>i128; dec~>dec*; f64~>f64; bool~>i128; i8~>i128; u32~>i128
wavg,weighted_avg =%({i32}, abs({i32}) + 1)~>f64?
`

export const SYNTAX_FORMS = `
equal =({bool} = {bool})~>bool; =({i128} = {i128})~>bool; =({bignum} = {bignum})~>bool; =({blob} = {blob})~>bool; =({timens} = {timens})~>bool; =({tsns} = {tsns})~>bool; =({i64[]} = {i64[]})~>bool; =({i32[][]} = {i32[][]})~>bool; =({bool} = {i8})~>bool; =({bool} = {u8})~>bool; =({bool} = {f64})~>bool; =({i8} = {i32})~>bool; =({i8} = {u64})~>bool; =({i8} = {bit})~>bool; =({i16} = {u8})~>bool; =({i16} = {f64})~>bool; =({i32} = {i16})~>bool; =({i32} = {u64})~>bool; =({i32} = {bit})~>bool; =({i64} = {u8})~>bool; =({i64} = {f32})~>bool; =({i128} = {i16})~>bool; =({i128} = {u32})~>bool; =({i128} = {bit})~>bool; =({u8} = {i64})~>bool; =({u8} = {f32})~>bool; =({u16} = {i8})~>bool; =({u16} = {u32})~>bool; =({u16} = {dec})~>bool; =({u32} = {i64})~>bool; =({u32} = {f32})~>bool; =({u64} = {i8})~>bool; =({u64} = {u16})~>bool; =({u64} = {dec})~>bool; =({u128} = {i64})~>bool?; =({u128} = {u64})~>bool; =({f32} = {i8})~>bool; =({f32} = {u8})~>bool; =({f32} = {dec})~>bool; =({f64} = {i32})~>bool; =({f64} = {u64})~>bool; =({dec} = {bool})~>bool; =({dec} = {u8})~>bool; =({dec} = {f32})~>bool; =({bit} = {i16})~>bool; =({bit} = {u32})~>bool; =({bit} = {blob})~>bool; =({time} = {timens})~>bool; =({ts} = {date})~>bool; =({tss} = {ts})~>bool; =({tsms} = {ts})~>bool; =({tsns} = {tss})~>bool; =({tstz} = {tss})~>bool; =({i32[]} = {f64[]})~>bool; =({i64[]} = {i32[]})~>bool; =({f64[]} = {i32[]})~>bool; =({bool[]} = {i32[]})~>bool; =({date[]} = {text[]})~>bool; =({text[]} = {date[]})~>bool; =({f64[3]} = {f32[3]})~>bool
unequal =({bool} <> {bool})~>bool; =({i8} <> {i8})~>bool; =({i16} <> {i16})~>bool; =({i32} <> {i32})~>bool; =({i64} <> {i64})~>bool; =({i128} <> {i128})~>bool; =({u8} <> {u8})~>bool; =({u16} <> {u16})~>bool; =({u32} <> {u32})~>bool; =({u64} <> {u64})~>bool; =({u128} <> {u128})~>bool; =({bignum} <> {bignum})~>bool; =({f32} <> {f32})~>bool; =({f64} <> {f64})~>bool; =({dec} <> {dec})~>bool; =({text} <> {text})~>bool; =({blob} <> {blob})~>bool; =({bit} <> {bit})~>bool; =({uuid} <> {uuid})~>bool; =({json} <> {json})~>bool; =({date} <> {date})~>bool; =({time} <> {time})~>bool; =({timens} <> {timens})~>bool; =({timetz} <> {timetz})~>bool; =({ts} <> {ts})~>bool; =({tss} <> {tss})~>bool; =({tsms} <> {tsms})~>bool; =({tsns} <> {tsns})~>bool; =({tstz} <> {tstz})~>bool; =({interval} <> {interval})~>bool; =({enum} <> {enum})~>bool; =({geometry} <> {geometry})~>bool; =({i32[]} <> {i32[]})~>bool; =({i64[]} <> {i64[]})~>bool; =({f64[]} <> {f64[]})~>bool; =({bool[]} <> {bool[]})~>bool; =({date[]} <> {date[]})~>bool; =({text[]} <> {text[]})~>bool; =({i32[][]} <> {i32[][]})~>bool; =({f64[3]} <> {f64[3]})~>bool; =({f32[3]} <> {f32[3]})~>bool; =({map} <> {map})~>bool; =({struct} <> {struct})~>bool; =({union} <> {union})~>bool
less =({bool} < {bool})~>bool; =({i64} < {i64})~>bool; =({u32} < {u32})~>bool; =({f64} < {f64})~>bool; =({bit} < {bit})~>bool; =({timens} < {timens})~>bool; =({tsms} < {tsms})~>bool; =({geometry} < {geometry})~>bool; =({bool[]} < {bool[]})~>bool; =({f64[3]} < {f64[3]})~>bool; =({bool} < {i8})~>bool; =({bool} < {i128})~>bool; =({bool} < {u128})~>bool; =({i8} < {i64})~>bool; =({i8} < {u64})~>bool; =({i8} < {dec})~>bool; =({i16} < {i64})~>bool; =({i16} < {u64})~>bool; =({i16} < {dec})~>bool; =({i32} < {i128})~>bool; =({i32} < {u64})~>bool; =({i64} < {bool})~>bool; =({i64} < {i128})~>bool; =({i64} < {u64})~>bool; =({i128} < {bool})~>bool; =({i128} < {i64})~>bool; =({i128} < {u128})~>bool; =({u8} < {bool})~>bool; =({u8} < {i128})~>bool; =({u8} < {u128})~>bool; =({u16} < {i8})~>bool; =({u16} < {i128})~>bool; =({u16} < {u128})~>bool; =({u32} < {i8})~>bool; =({u32} < {i128})~>bool; =({u32} < {f32})~>bool; =({u64} < {i8})~>bool; =({u64} < {u8})~>bool; =({u64} < {f32})~>bool; =({u128} < {i8})~>bool?; =({u128} < {u8})~>bool; =({u128} < {f32})~>bool; =({f32} < {i32})~>bool; =({f32} < {u16})~>bool; =({f32} < {dec})~>bool; =({f64} < {i64})~>bool; =({f64} < {u32})~>bool; =({dec} < {i8})~>bool; =({dec} < {i128})~>bool?; =({dec} < {u128})~>bool?; =({date} < {tss})~>bool; =({ts} < {tss})~>bool; =({tss} < {date})~>bool; =({tsms} < {date})~>bool; =({tsns} < {ts})~>bool?; =({tstz} < {ts})~>bool; =({i32[]} < {f32[3]})~>bool!; =({i64[]} < {f64[3]})~>bool!; =({bool[]} < {i32[]})~>bool; =({f64[3]} < {f32[3]})~>bool
at_least =({bool} >= {bool})~>bool; =({i64} >= {i64})~>bool; =({u32} >= {u32})~>bool; =({f64} >= {f64})~>bool; =({bit} >= {bit})~>bool; =({timens} >= {timens})~>bool; =({tsms} >= {tsms})~>bool; =({geometry} >= {geometry})~>bool; =({bool[]} >= {bool[]})~>bool; =({f64[3]} >= {f64[3]})~>bool; =({bool} >= {i8})~>bool; =({bool} >= {i128})~>bool; =({bool} >= {u128})~>bool; =({i8} >= {i64})~>bool; =({i8} >= {u64})~>bool; =({i8} >= {dec})~>bool; =({i16} >= {i64})~>bool; =({i16} >= {u64})~>bool; =({i16} >= {dec})~>bool; =({i32} >= {i128})~>bool; =({i32} >= {u64})~>bool; =({i64} >= {bool})~>bool; =({i64} >= {i128})~>bool; =({i64} >= {u64})~>bool; =({i128} >= {bool})~>bool; =({i128} >= {i64})~>bool; =({i128} >= {u128})~>bool; =({u8} >= {bool})~>bool; =({u8} >= {i128})~>bool; =({u8} >= {u128})~>bool; =({u16} >= {i8})~>bool; =({u16} >= {i128})~>bool; =({u16} >= {u128})~>bool; =({u32} >= {i8})~>bool; =({u32} >= {i128})~>bool; =({u32} >= {f32})~>bool; =({u64} >= {i8})~>bool; =({u64} >= {u8})~>bool; =({u64} >= {f32})~>bool; =({u128} >= {i8})~>bool?; =({u128} >= {u8})~>bool; =({u128} >= {f32})~>bool; =({f32} >= {i32})~>bool; =({f32} >= {u16})~>bool; =({f32} >= {dec})~>bool; =({f64} >= {i64})~>bool; =({f64} >= {u32})~>bool; =({dec} >= {i8})~>bool; =({dec} >= {i128})~>bool?; =({dec} >= {u128})~>bool?; =({date} >= {tss})~>bool; =({ts} >= {tss})~>bool; =({tss} >= {date})~>bool; =({tsms} >= {date})~>bool; =({tsns} >= {ts})~>bool?; =({tstz} >= {ts})~>bool; =({i32[]} >= {f32[3]})~>bool!; =({i64[]} >= {f64[3]})~>bool!; =({bool[]} >= {i32[]})~>bool; =({f64[3]} >= {f32[3]})~>bool
distinct_from =({bool} IS DISTINCT FROM {bool})~>bool; =({i8} IS DISTINCT FROM {i8})~>bool; =({i16} IS DISTINCT FROM {i16})~>bool; =({i64} IS DISTINCT FROM {i64})~>bool; =({i128} IS DISTINCT FROM {i128})~>bool; =({u16} IS DISTINCT FROM {u16})~>bool; =({u32} IS DISTINCT FROM {u32})~>bool; =({u128} IS DISTINCT FROM {u128})~>bool; =({bignum} IS DISTINCT FROM {bignum})~>bool; =({f64} IS DISTINCT FROM {f64})~>bool; =({dec} IS DISTINCT FROM {dec})~>bool; =({blob} IS DISTINCT FROM {blob})~>bool; =({bit} IS DISTINCT FROM {bit})~>bool; =({json} IS DISTINCT FROM {json})~>bool; =({date} IS DISTINCT FROM {date})~>bool; =({timens} IS DISTINCT FROM {timens})~>bool; =({timetz} IS DISTINCT FROM {timetz})~>bool; =({ts} IS DISTINCT FROM {ts})~>bool; =({tsms} IS DISTINCT FROM {tsms})~>bool; =({tsns} IS DISTINCT FROM {tsns})~>bool; =({interval} IS DISTINCT FROM {interval})~>bool; =({enum} IS DISTINCT FROM {enum})~>bool; =({i32[]} IS DISTINCT FROM {i32[]})~>bool; =({i64[]} IS DISTINCT FROM {i64[]})~>bool; =({bool[]} IS DISTINCT FROM {bool[]})~>bool; =({date[]} IS DISTINCT FROM {date[]})~>bool; =({i32[][]} IS DISTINCT FROM {i32[][]})~>bool; =({f64[3]} IS DISTINCT FROM {f64[3]})~>bool; =({map} IS DISTINCT FROM {map})~>bool; =({struct} IS DISTINCT FROM {struct})~>bool; =({bool} IS NOT DISTINCT FROM {bool})~>bool; =({i8} IS NOT DISTINCT FROM {i8})~>bool; =({i16} IS NOT DISTINCT FROM {i16})~>bool; =({i64} IS NOT DISTINCT FROM {i64})~>bool; =({i128} IS NOT DISTINCT FROM {i128})~>bool; =({u16} IS NOT DISTINCT FROM {u16})~>bool; =({u32} IS NOT DISTINCT FROM {u32})~>bool; =({u128} IS NOT DISTINCT FROM {u128})~>bool; =({bignum} IS NOT DISTINCT FROM {bignum})~>bool; =({f64} IS NOT DISTINCT FROM {f64})~>bool; =({dec} IS NOT DISTINCT FROM {dec})~>bool; =({blob} IS NOT DISTINCT FROM {blob})~>bool; =({bit} IS NOT DISTINCT FROM {bit})~>bool; =({json} IS NOT DISTINCT FROM {json})~>bool; =({date} IS NOT DISTINCT FROM {date})~>bool; =({timens} IS NOT DISTINCT FROM {timens})~>bool; =({timetz} IS NOT DISTINCT FROM {timetz})~>bool; =({ts} IS NOT DISTINCT FROM {ts})~>bool; =({tsms} IS NOT DISTINCT FROM {tsms})~>bool; =({tsns} IS NOT DISTINCT FROM {tsns})~>bool; =({interval} IS NOT DISTINCT FROM {interval})~>bool; =({enum} IS NOT DISTINCT FROM {enum})~>bool; =({i32[]} IS NOT DISTINCT FROM {i32[]})~>bool; =({i64[]} IS NOT DISTINCT FROM {i64[]})~>bool; =({bool[]} IS NOT DISTINCT FROM {bool[]})~>bool; =({date[]} IS NOT DISTINCT FROM {date[]})~>bool; =({i32[][]} IS NOT DISTINCT FROM {i32[][]})~>bool; =({f64[3]} IS NOT DISTINCT FROM {f64[3]})~>bool; =({map} IS NOT DISTINCT FROM {map})~>bool; =({struct} IS NOT DISTINCT FROM {struct})~>bool
between =({bool} BETWEEN {bool} AND {bool})~>bool; =({i8} BETWEEN {i8} AND {i8})~>bool; =({i16} BETWEEN {i16} AND {i16})~>bool; =({i64} BETWEEN {i64} AND {i64})~>bool; =({i128} BETWEEN {i128} AND {i128})~>bool; =({u16} BETWEEN {u16} AND {u16})~>bool; =({u32} BETWEEN {u32} AND {u32})~>bool; =({u128} BETWEEN {u128} AND {u128})~>bool; =({bignum} BETWEEN {bignum} AND {bignum})~>bool; =({f64} BETWEEN {f64} AND {f64})~>bool; =({dec} BETWEEN {dec} AND {dec})~>bool; =({blob} BETWEEN {blob} AND {blob})~>bool; =({bit} BETWEEN {bit} AND {bit})~>bool; =({json} BETWEEN {json} AND {json})~>bool; =({date} BETWEEN {date} AND {date})~>bool; =({timens} BETWEEN {timens} AND {timens})~>bool; =({timetz} BETWEEN {timetz} AND {timetz})~>bool; =({ts} BETWEEN {ts} AND {ts})~>bool; =({tsms} BETWEEN {tsms} AND {tsms})~>bool; =({tsns} BETWEEN {tsns} AND {tsns})~>bool; =({interval} BETWEEN {interval} AND {interval})~>bool; =({enum} BETWEEN {enum} AND {enum})~>bool; =({i32[]} BETWEEN {i32[]} AND {i32[]})~>bool; =({i64[]} BETWEEN {i64[]} AND {i64[]})~>bool; =({bool[]} BETWEEN {bool[]} AND {bool[]})~>bool; =({date[]} BETWEEN {date[]} AND {date[]})~>bool; =({i32[][]} BETWEEN {i32[][]} AND {i32[][]})~>bool; =({f64[3]} BETWEEN {f64[3]} AND {f64[3]})~>bool; =({map} BETWEEN {map} AND {map})~>bool; =({struct} BETWEEN {struct} AND {struct})~>bool; =({bool} NOT BETWEEN {bool} AND {bool})~>bool; =({i8} NOT BETWEEN {i8} AND {i8})~>bool; =({i16} NOT BETWEEN {i16} AND {i16})~>bool; =({i64} NOT BETWEEN {i64} AND {i64})~>bool; =({i128} NOT BETWEEN {i128} AND {i128})~>bool; =({u16} NOT BETWEEN {u16} AND {u16})~>bool; =({u32} NOT BETWEEN {u32} AND {u32})~>bool; =({u128} NOT BETWEEN {u128} AND {u128})~>bool; =({bignum} NOT BETWEEN {bignum} AND {bignum})~>bool; =({f64} NOT BETWEEN {f64} AND {f64})~>bool; =({dec} NOT BETWEEN {dec} AND {dec})~>bool; =({blob} NOT BETWEEN {blob} AND {blob})~>bool; =({bit} NOT BETWEEN {bit} AND {bit})~>bool; =({json} NOT BETWEEN {json} AND {json})~>bool; =({date} NOT BETWEEN {date} AND {date})~>bool; =({timens} NOT BETWEEN {timens} AND {timens})~>bool; =({timetz} NOT BETWEEN {timetz} AND {timetz})~>bool; =({ts} NOT BETWEEN {ts} AND {ts})~>bool; =({tsms} NOT BETWEEN {tsms} AND {tsms})~>bool; =({tsns} NOT BETWEEN {tsns} AND {tsns})~>bool; =({interval} NOT BETWEEN {interval} AND {interval})~>bool; =({enum} NOT BETWEEN {enum} AND {enum})~>bool; =({i32[]} NOT BETWEEN {i32[]} AND {i32[]})~>bool; =({i64[]} NOT BETWEEN {i64[]} AND {i64[]})~>bool; =({bool[]} NOT BETWEEN {bool[]} AND {bool[]})~>bool; =({date[]} NOT BETWEEN {date[]} AND {date[]})~>bool; =({i32[][]} NOT BETWEEN {i32[][]} AND {i32[][]})~>bool; =({f64[3]} NOT BETWEEN {f64[3]} AND {f64[3]})~>bool; =({map} NOT BETWEEN {map} AND {map})~>bool; =({struct} NOT BETWEEN {struct} AND {struct})~>bool
in =({bool} IN ({bool}, {bool}))~>bool; =({i8} IN ({i8}, {i8}))~>bool; =({i16} IN ({i16}, {i16}))~>bool; =({i64} IN ({i64}, {i64}))~>bool; =({i128} IN ({i128}, {i128}))~>bool; =({u16} IN ({u16}, {u16}))~>bool; =({u32} IN ({u32}, {u32}))~>bool; =({u128} IN ({u128}, {u128}))~>bool; =({bignum} IN ({bignum}, {bignum}))~>bool; =({f64} IN ({f64}, {f64}))~>bool; =({dec} IN ({dec}, {dec}))~>bool; =({blob} IN ({blob}, {blob}))~>bool; =({bit} IN ({bit}, {bit}))~>bool; =({json} IN ({json}, {json}))~>bool; =({date} IN ({date}, {date}))~>bool; =({timens} IN ({timens}, {timens}))~>bool; =({timetz} IN ({timetz}, {timetz}))~>bool; =({tss} IN ({tss}, {tss}))~>bool; =({tsms} IN ({tsms}, {tsms}))~>bool; =({tstz} IN ({tstz}, {tstz}))~>bool; =({interval} IN ({interval}, {interval}))~>bool; =({geometry} IN ({geometry}, {geometry}))~>bool; =({i32[]} IN ({i32[]}, {i32[]}))~>bool; =({f64[]} IN ({f64[]}, {f64[]}))~>bool; =({bool[]} IN ({bool[]}, {bool[]}))~>bool; =({text[]} IN ({text[]}, {text[]}))~>bool; =({i32[][]} IN ({i32[][]}, {i32[][]}))~>bool; =({f32[3]} IN ({f32[3]}, {f32[3]}))~>bool; =({map} IN ({map}, {map}))~>bool; =({union} IN ({union}, {union}))~>bool; =({bool} NOT IN ({bool}, {bool}, {bool}))~>bool; =({i8} NOT IN ({i8}, {i8}, {i8}))~>bool; =({i32} NOT IN ({i32}, {i32}, {i32}))~>bool; =({i64} NOT IN ({i64}, {i64}, {i64}))~>bool; =({u8} NOT IN ({u8}, {u8}, {u8}))~>bool; =({u16} NOT IN ({u16}, {u16}, {u16}))~>bool; =({u64} NOT IN ({u64}, {u64}, {u64}))~>bool; =({u128} NOT IN ({u128}, {u128}, {u128}))~>bool; =({f32} NOT IN ({f32}, {f32}, {f32}))~>bool; =({f64} NOT IN ({f64}, {f64}, {f64}))~>bool; =({text} NOT IN ({text}, {text}, {text}))~>bool; =({blob} NOT IN ({blob}, {blob}, {blob}))~>bool; =({uuid} NOT IN ({uuid}, {uuid}, {uuid}))~>bool; =({json} NOT IN ({json}, {json}, {json}))~>bool; =({time} NOT IN ({time}, {time}, {time}))~>bool; =({timens} NOT IN ({timens}, {timens}, {timens}))~>bool; =({ts} NOT IN ({ts}, {ts}, {ts}))~>bool; =({tss} NOT IN ({tss}, {tss}, {tss}))~>bool; =({tsns} NOT IN ({tsns}, {tsns}, {tsns}))~>bool; =({tstz} NOT IN ({tstz}, {tstz}, {tstz}))~>bool; =({enum} NOT IN ({enum}, {enum}, {enum}))~>bool; =({geometry} NOT IN ({geometry}, {geometry}, {geometry}))~>bool; =({i64[]} NOT IN ({i64[]}, {i64[]}, {i64[]}))~>bool; =({f64[]} NOT IN ({f64[]}, {f64[]}, {f64[]}))~>bool; =({date[]} NOT IN ({date[]}, {date[]}, {date[]}))~>bool; =({text[]} NOT IN ({text[]}, {text[]}, {text[]}))~>bool; =({f64[3]} NOT IN ({f64[3]}, {f64[3]}, {f64[3]}))~>bool; =({f32[3]} NOT IN ({f32[3]}, {f32[3]}, {f32[3]}))~>bool; =({struct} NOT IN ({struct}, {struct}, {struct}))~>bool; =({union} NOT IN ({union}, {union}, {union}))~>bool
null =({bool} IS NULL)~>bool; =({i8} IS NULL)~>bool; =({i16} IS NULL)~>bool; =({i64} IS NULL)~>bool; =({i128} IS NULL)~>bool; =({u16} IS NULL)~>bool; =({u32} IS NULL)~>bool; =({u128} IS NULL)~>bool; =({bignum} IS NULL)~>bool; =({f64} IS NULL)~>bool; =({dec} IS NULL)~>bool; =({blob} IS NULL)~>bool; =({bit} IS NULL)~>bool; =({json} IS NULL)~>bool; =({date} IS NULL)~>bool; =({timens} IS NULL)~>bool; =({timetz} IS NULL)~>bool; =({ts} IS NULL)~>bool; =({tsms} IS NULL)~>bool; =({tsns} IS NULL)~>bool; =({interval} IS NULL)~>bool; =({enum} IS NULL)~>bool; =({i32[]} IS NULL)~>bool; =({i64[]} IS NULL)~>bool; =({bool[]} IS NULL)~>bool; =({date[]} IS NULL)~>bool; =({i32[][]} IS NULL)~>bool; =({f64[3]} IS NULL)~>bool; =({map} IS NULL)~>bool; =({struct} IS NULL)~>bool; =({bool} IS NOT NULL)~>bool; =({i8} IS NOT NULL)~>bool; =({i16} IS NOT NULL)~>bool; =({i64} IS NOT NULL)~>bool; =({i128} IS NOT NULL)~>bool; =({u16} IS NOT NULL)~>bool; =({u32} IS NOT NULL)~>bool; =({u128} IS NOT NULL)~>bool; =({bignum} IS NOT NULL)~>bool; =({f64} IS NOT NULL)~>bool; =({dec} IS NOT NULL)~>bool; =({blob} IS NOT NULL)~>bool; =({bit} IS NOT NULL)~>bool; =({json} IS NOT NULL)~>bool; =({date} IS NOT NULL)~>bool; =({timens} IS NOT NULL)~>bool; =({timetz} IS NOT NULL)~>bool; =({ts} IS NOT NULL)~>bool; =({tsms} IS NOT NULL)~>bool; =({tsns} IS NOT NULL)~>bool; =({interval} IS NOT NULL)~>bool; =({enum} IS NOT NULL)~>bool; =({i32[]} IS NOT NULL)~>bool; =({i64[]} IS NOT NULL)~>bool; =({bool[]} IS NOT NULL)~>bool; =({date[]} IS NOT NULL)~>bool; =({i32[][]} IS NOT NULL)~>bool; =({f64[3]} IS NOT NULL)~>bool; =({map} IS NOT NULL)~>bool; =({struct} IS NOT NULL)~>bool
case =CASE WHEN {bool} THEN {bool} ELSE {bool} END~>bool; =CASE WHEN {bool} THEN {i8} ELSE {i8} END~>i8; =CASE WHEN {bool} THEN {i16} ELSE {i16} END~>i16; =CASE WHEN {bool} THEN {i64} ELSE {i64} END~>i64; =CASE WHEN {bool} THEN {i128} ELSE {i128} END~>i128; =CASE WHEN {bool} THEN {u8} ELSE {u8} END~>u8; =CASE WHEN {bool} THEN {u32} ELSE {u32} END~>u32; =CASE WHEN {bool} THEN {u64} ELSE {u64} END~>u64; =CASE WHEN {bool} THEN {bignum} ELSE {bignum} END~>bignum; =CASE WHEN {bool} THEN {f32} ELSE {f32} END~>f32; =CASE WHEN {bool} THEN {f64} ELSE {f64} END~>f64; =CASE WHEN {bool} THEN {text} ELSE {text} END~>text; =CASE WHEN {bool} THEN {blob} ELSE {blob} END~>blob; =CASE WHEN {bool} THEN {bit} ELSE {bit} END~>bit; =CASE WHEN {bool} THEN {json} ELSE {json} END~>json; =CASE WHEN {bool} THEN {date} ELSE {date} END~>date; =CASE WHEN {bool} THEN {timens} ELSE {timens} END~>timens; =CASE WHEN {bool} THEN {timetz} ELSE {timetz} END~>timetz; =CASE WHEN {bool} THEN {ts} ELSE {ts} END~>ts; =CASE WHEN {bool} THEN {tsms} ELSE {tsms} END~>tsms; =CASE WHEN {bool} THEN {tsns} ELSE {tsns} END~>tsns; =CASE WHEN {bool} THEN {interval} ELSE {interval} END~>interval; =CASE WHEN {bool} THEN {enum} ELSE {enum} END~>enum; =CASE WHEN {bool} THEN {geometry} ELSE {geometry} END~>geometry; =CASE WHEN {bool} THEN {i64[]} ELSE {i64[]} END~>i64[]; =CASE WHEN {bool} THEN {f64[]} ELSE {f64[]} END~>f64[]; =CASE WHEN {bool} THEN {bool[]} ELSE {bool[]} END~>bool[]; =CASE WHEN {bool} THEN {text[]} ELSE {text[]} END~>text[]; =CASE WHEN {bool} THEN {i32[][]} ELSE {i32[][]} END~>i32[][]; =CASE WHEN {bool} THEN {struct} ELSE {struct} END~>struct; =CASE WHEN {bool} THEN {union} ELSE {union} END~>union; =CASE WHEN {bool} THEN {i8} END~>i8; =CASE WHEN {bool} THEN {i32} END~>i32; =CASE WHEN {bool} THEN {i64} END~>i64; =CASE WHEN {bool} THEN {u8} END~>u8; =CASE WHEN {bool} THEN {u16} END~>u16; =CASE WHEN {bool} THEN {u32} END~>u32; =CASE WHEN {bool} THEN {u128} END~>u128; =CASE WHEN {bool} THEN {bignum} END~>bignum; =CASE WHEN {bool} THEN {f32} END~>f32; =CASE WHEN {bool} THEN {dec} END~>dec; =CASE WHEN {bool} THEN {text} END~>text; =CASE WHEN {bool} THEN {bit} END~>bit; =CASE WHEN {bool} THEN {uuid} END~>uuid; =CASE WHEN {bool} THEN {json} END~>json; =CASE WHEN {bool} THEN {time} END~>time; =CASE WHEN {bool} THEN {timens} END~>timens; =CASE WHEN {bool} THEN {ts} END~>ts; =CASE WHEN {bool} THEN {tss} END~>tss; =CASE WHEN {bool} THEN {tsms} END~>tsms; =CASE WHEN {bool} THEN {tstz} END~>tstz; =CASE WHEN {bool} THEN {interval} END~>interval; =CASE WHEN {bool} THEN {enum} END~>enum; =CASE WHEN {bool} THEN {i32[]} END~>i32[]; =CASE WHEN {bool} THEN {i64[]} END~>i64[]; =CASE WHEN {bool} THEN {bool[]} END~>bool[]; =CASE WHEN {bool} THEN {date[]} END~>date[]; =CASE WHEN {bool} THEN {text[]} END~>text[]; =CASE WHEN {bool} THEN {map} END~>map; =CASE WHEN {bool} THEN {struct} END~>struct
case_of =CASE {i32} WHEN {i32} THEN {bool} WHEN 1 THEN {bool} END~>bool; =CASE {i32} WHEN {i32} THEN {i8} WHEN 1 THEN {i8} END~>i8; =CASE {i32} WHEN {i32} THEN {i16} WHEN 1 THEN {i16} END~>i16; =CASE {i32} WHEN {i32} THEN {i32} WHEN 1 THEN {i32} END~>i32; =CASE {i32} WHEN {i32} THEN {i64} WHEN 1 THEN {i64} END~>i64; =CASE {i32} WHEN {i32} THEN {i128} WHEN 1 THEN {i128} END~>i128; =CASE {i32} WHEN {i32} THEN {u8} WHEN 1 THEN {u8} END~>u8; =CASE {i32} WHEN {i32} THEN {u16} WHEN 1 THEN {u16} END~>u16; =CASE {i32} WHEN {i32} THEN {u32} WHEN 1 THEN {u32} END~>u32; =CASE {i32} WHEN {i32} THEN {u64} WHEN 1 THEN {u64} END~>u64; =CASE {i32} WHEN {i32} THEN {u128} WHEN 1 THEN {u128} END~>u128; =CASE {i32} WHEN {i32} THEN {bignum} WHEN 1 THEN {bignum} END~>bignum; =CASE {i32} WHEN {i32} THEN {f32} WHEN 1 THEN {f32} END~>f32; =CASE {i32} WHEN {i32} THEN {f64} WHEN 1 THEN {f64} END~>f64; =CASE {i32} WHEN {i32} THEN {dec} WHEN 1 THEN {dec} END~>dec; =CASE {i32} WHEN {i32} THEN {text} WHEN 1 THEN {text} END~>text; =CASE {i32} WHEN {i32} THEN {blob} WHEN 1 THEN {blob} END~>blob; =CASE {i32} WHEN {i32} THEN {bit} WHEN 1 THEN {bit} END~>bit; =CASE {i32} WHEN {i32} THEN {uuid} WHEN 1 THEN {uuid} END~>uuid; =CASE {i32} WHEN {i32} THEN {json} WHEN 1 THEN {json} END~>json; =CASE {i32} WHEN {i32} THEN {date} WHEN 1 THEN {date} END~>date; =CASE {i32} WHEN {i32} THEN {time} WHEN 1 THEN {time} END~>time; =CASE {i32} WHEN {i32} THEN {timens} WHEN 1 THEN {timens} END~>timens; =CASE {i32} WHEN {i32} THEN {timetz} WHEN 1 THEN {timetz} END~>timetz; =CASE {i32} WHEN {i32} THEN {ts} WHEN 1 THEN {ts} END~>ts; =CASE {i32} WHEN {i32} THEN {tss} WHEN 1 THEN {tss} END~>tss; =CASE {i32} WHEN {i32} THEN {tsms} WHEN 1 THEN {tsms} END~>tsms; =CASE {i32} WHEN {i32} THEN {tsns} WHEN 1 THEN {tsns} END~>tsns; =CASE {i32} WHEN {i32} THEN {tstz} WHEN 1 THEN {tstz} END~>tstz; =CASE {i32} WHEN {i32} THEN {interval} WHEN 1 THEN {interval} END~>interval; =CASE {i32} WHEN {i32} THEN {enum} WHEN 1 THEN {enum} END~>enum; =CASE {i32} WHEN {i32} THEN {geometry} WHEN 1 THEN {geometry} END~>geometry; =CASE {i32} WHEN {i32} THEN {i32[]} WHEN 1 THEN {i32[]} END~>i32[]; =CASE {i32} WHEN {i32} THEN {i64[]} WHEN 1 THEN {i64[]} END~>i64[]; =CASE {i32} WHEN {i32} THEN {f64[]} WHEN 1 THEN {f64[]} END~>f64[]; =CASE {i32} WHEN {i32} THEN {bool[]} WHEN 1 THEN {bool[]} END~>bool[]; =CASE {i32} WHEN {i32} THEN {date[]} WHEN 1 THEN {date[]} END~>date[]; =CASE {i32} WHEN {i32} THEN {text[]} WHEN 1 THEN {text[]} END~>text[]; =CASE {i32} WHEN {i32} THEN {i32[][]} WHEN 1 THEN {i32[][]} END~>i32[][]; =CASE {i32} WHEN {i32} THEN {map} WHEN 1 THEN {map} END~>map; =CASE {i32} WHEN {i32} THEN {struct} WHEN 1 THEN {struct} END~>struct; =CASE {i32} WHEN {i32} THEN {union} WHEN 1 THEN {union} END~>union
coalesce =coalesce({bool}, {bool})~>bool; =coalesce({i64}, {i64})~>i64; =coalesce({u64}, {u64})~>u64; =coalesce({dec}, {dec})~>dec; =coalesce({json}, {json})~>json; =coalesce({ts}, {ts})~>ts; =coalesce({interval}, {interval})~>interval; =coalesce({f64[]}, {f64[]})~>f64[]; =coalesce({map}, {map})~>map; =coalesce({bool}, {i32})~>i32; =coalesce({bool}, {u32})~>u32; =coalesce({i8}, {i32})~>i32; =coalesce({i8}, {u32})~>i64; =coalesce({i8}, {dec})~>dec; =coalesce({i16}, {i128})~>i128; =coalesce({i16}, {u128})~>i32; =coalesce({i32}, {bool})~>i32; =coalesce({i32}, {u8})~>i32; =coalesce({i32}, {f32})~>f32; =coalesce({i64}, {i16})~>i64; =coalesce({i64}, {u32})~>i64; =coalesce({i64}, {dec})~>dec*; =coalesce({i128}, {i64})~>i128; =coalesce({i128}, {u128})~>f64; =coalesce({u8}, {i8})~>i16; =coalesce({u8}, {u16})~>u16; =coalesce({u8}, {f64})~>f64; =coalesce({u16}, {i32})~>i32; =coalesce({u16}, {u64})~>u64; =coalesce({u32}, {bool})~>u32; =coalesce({u32}, {i128})~>i128; =coalesce({u32}, {u128})~>u128; =coalesce({u64}, {i8})~>i128; =coalesce({u64}, {u8})~>u64; =coalesce({u64}, {f64})~>f64; =coalesce({u128}, {i32})~>i64?; =coalesce({u128}, {u32})~>u128; =coalesce({f32}, {i8})~>f32; =coalesce({f32}, {u8})~>f32; =coalesce({f32}, {f64})~>f64; =coalesce({f64}, {i64})~>f64; =coalesce({f64}, {u64})~>f64; =coalesce({dec}, {i16})~>dec; =coalesce({dec}, {u16})~>dec; =coalesce({dec}, {f64})~>f64; =coalesce({date}, {tstz})~>tstz; =coalesce({ts}, {tsns})~>tsns?; =coalesce({tss}, {tsns})~>tsns; =coalesce({tsns}, {date})~>tsns?; =coalesce({tstz}, {ts})~>tstz; =coalesce({i64[]}, {f64[]})~>f64[]; =coalesce({bool[]}, {i32[]})~>i32[]; =ifnull({i16}, {i16})~>i16; =ifnull({u16}, {u16})~>u16; =ifnull({f32}, {f32})~>f32; =ifnull({bit}, {bit})~>bit; =ifnull({timens}, {timens})~>timens; =ifnull({tsns}, {tsns})~>tsns; =ifnull({i32[]}, {i32[]})~>i32[]; =ifnull({text[]}, {text[]})~>text[]
nullif =nullif({bool}, {bool})~>bool; =nullif({i8}, {i8})~>i8; =nullif({i16}, {i16})~>i16; =nullif({i32}, {i32})~>i32; =nullif({i64}, {i64})~>i64; =nullif({i128}, {i128})~>i128; =nullif({u8}, {u8})~>u8; =nullif({u16}, {u16})~>u16; =nullif({u32}, {u32})~>u32; =nullif({u64}, {u64})~>u64; =nullif({u128}, {u128})~>u128; =nullif({bignum}, {bignum})~>bignum; =nullif({f32}, {f32})~>f32; =nullif({f64}, {f64})~>f64; =nullif({dec}, {dec})~>dec; =nullif({text}, {text})~>text; =nullif({blob}, {blob})~>blob; =nullif({bit}, {bit})~>bit; =nullif({uuid}, {uuid})~>uuid; =nullif({json}, {json})~>json; =nullif({date}, {date})~>date; =nullif({time}, {time})~>time; =nullif({timens}, {timens})~>timens; =nullif({timetz}, {timetz})~>timetz; =nullif({ts}, {ts})~>ts; =nullif({tss}, {tss})~>tss; =nullif({tsms}, {tsms})~>tsms; =nullif({tsns}, {tsns})~>tsns; =nullif({tstz}, {tstz})~>tstz; =nullif({interval}, {interval})~>interval; =nullif({enum}, {enum})~>enum; =nullif({geometry}, {geometry})~>geometry; =nullif({i32[]}, {i32[]})~>i32[]; =nullif({i64[]}, {i64[]})~>i64[]; =nullif({f64[]}, {f64[]})~>f64[]; =nullif({bool[]}, {bool[]})~>bool[]; =nullif({date[]}, {date[]})~>date[]; =nullif({text[]}, {text[]})~>text[]; =nullif({i32[][]}, {i32[][]})~>i32[][]; =nullif({map}, {map})~>map; =nullif({struct}, {struct})~>struct; =nullif({union}, {union})~>union
if =if({bool}, {bool}, {bool})~>bool; =if({bool}, {i8}, {i8})~>i8; =if({bool}, {i16}, {i16})~>i16; =if({bool}, {i32}, {i32})~>i32; =if({bool}, {i64}, {i64})~>i64; =if({bool}, {i128}, {i128})~>i128; =if({bool}, {u8}, {u8})~>u8; =if({bool}, {u16}, {u16})~>u16; =if({bool}, {u32}, {u32})~>u32; =if({bool}, {u64}, {u64})~>u64; =if({bool}, {u128}, {u128})~>u128; =if({bool}, {bignum}, {bignum})~>bignum; =if({bool}, {f32}, {f32})~>f32; =if({bool}, {f64}, {f64})~>f64; =if({bool}, {dec}, {dec})~>dec; =if({bool}, {text}, {text})~>text; =if({bool}, {blob}, {blob})~>blob; =if({bool}, {bit}, {bit})~>bit; =if({bool}, {uuid}, {uuid})~>uuid; =if({bool}, {json}, {json})~>json; =if({bool}, {date}, {date})~>date; =if({bool}, {time}, {time})~>time; =if({bool}, {timens}, {timens})~>timens; =if({bool}, {timetz}, {timetz})~>timetz; =if({bool}, {ts}, {ts})~>ts; =if({bool}, {tss}, {tss})~>tss; =if({bool}, {tsms}, {tsms})~>tsms; =if({bool}, {tsns}, {tsns})~>tsns; =if({bool}, {tstz}, {tstz})~>tstz; =if({bool}, {interval}, {interval})~>interval; =if({bool}, {enum}, {enum})~>enum; =if({bool}, {geometry}, {geometry})~>geometry; =if({bool}, {i32[]}, {i32[]})~>i32[]; =if({bool}, {i64[]}, {i64[]})~>i64[]; =if({bool}, {f64[]}, {f64[]})~>f64[]; =if({bool}, {bool[]}, {bool[]})~>bool[]; =if({bool}, {date[]}, {date[]})~>date[]; =if({bool}, {text[]}, {text[]})~>text[]; =if({bool}, {i32[][]}, {i32[][]})~>i32[][]; =if({bool}, {map}, {map})~>map; =if({bool}, {struct}, {struct})~>struct; =if({bool}, {union}, {union})~>union
and =({bool} AND {bool})~>bool; =({bool} AND NOT {bool})~>bool
or =({bool} OR {bool})~>bool; =({bool} OR {bool} OR {bool})~>bool
not =(NOT {bool})~>bool; =({bool} IS NOT TRUE)~>bool; =({bool} IS FALSE)~>bool
like =({text} LIKE {like})~>bool; =({text} NOT LIKE {like})~>bool; =({text} LIKE {text})~>bool
like_escape =({text} LIKE {likeesc} ESCAPE {esc})~>bool; =({text} NOT ILIKE {likeesc} ESCAPE {esc})~>bool
ilike =({text} ILIKE {like})~>bool
similar_to =({text} SIMILAR TO {similar})~>bool; =({text} NOT SIMILAR TO {similar})~>bool
glob =({text} GLOB {glob})~>bool
collate =({text} COLLATE NOCASE = {text})~>bool; =({text} COLLATE NOACCENT < {text})~>bool
to_text ={bool}::VARCHAR~>text; ={i8}::VARCHAR~>text; ={i16}::VARCHAR~>text; ={i32}::VARCHAR~>text; ={i64}::VARCHAR~>text; ={i128}::VARCHAR~>text; ={u8}::VARCHAR~>text; ={u16}::VARCHAR~>text; ={u32}::VARCHAR~>text; ={u64}::VARCHAR~>text; ={u128}::VARCHAR~>text; ={bignum}::VARCHAR~>text; ={f32}::VARCHAR~>text; ={f64}::VARCHAR~>text; ={dec}::VARCHAR~>text; ={text}::VARCHAR~>text; ={blob}::VARCHAR~>text; ={bit}::VARCHAR~>text; ={uuid}::VARCHAR~>text; ={json}::VARCHAR~>text; ={date}::VARCHAR~>text; ={time}::VARCHAR~>text; ={timens}::VARCHAR~>text; ={timetz}::VARCHAR~>text; ={ts}::VARCHAR~>text; ={tss}::VARCHAR~>text; ={tsms}::VARCHAR~>text; ={tsns}::VARCHAR~>text; ={tstz}::VARCHAR~>text; ={interval}::VARCHAR~>text; ={enum}::VARCHAR~>text; ={geometry}::VARCHAR~>text; ={i32[]}::VARCHAR~>text; ={i64[]}::VARCHAR~>text; ={f64[]}::VARCHAR~>text; ={bool[]}::VARCHAR~>text; ={date[]}::VARCHAR~>text; ={text[]}::VARCHAR~>text; ={i32[][]}::VARCHAR~>text; ={f64[3]}::VARCHAR~>text; ={f32[3]}::VARCHAR~>text; ={map}::VARCHAR~>text; ={struct}::VARCHAR~>text; ={union}::VARCHAR~>text
cast ={i32}::TINYINT~>i8?; ={i64}::INTEGER~>i32?; ={i32}::DOUBLE~>f64; ={f64}::INTEGER~>i32?; ={dec}::BIGINT~>i64
cast_number ={f64}::DECIMAL(18,2)~>dec?; ={i32}::UBIGINT~>u64!; ={i64}::HUGEINT~>i128; ={bool}::INTEGER~>i32
cast_date ={date}::TIMESTAMP~>ts; ={ts}::DATE~>date; ={ts}::TIME~>time?; ={date}::TIMESTAMPTZ~>tstz; ={tstz}::TIMESTAMP~>ts
cast_nested ={i32[]}::BIGINT[]~>i64[]; ={struct}::JSON~>json; ={map}::JSON~>json; ={i32[]}::VARCHAR[]~>text[]; ={text}::BLOB~>blob!
try_cast =TRY_CAST({text} AS INTEGER)~>i32; =TRY_CAST({i64} AS UTINYINT)~>u8
element =({i32[]})[{pos}]~>i32; =({text[]})[{i32}]~>text; =({text})[{pos}]~>text
slice =({i32[]})[{pos}:{len}]~>i32[]; =({text})[{pos}:]~>text; =({text[]})[:{i32}]~>text[]
field =({struct}).a~>i32; =({struct}).b~>text; =({struct})['b']~>text; =({map})['a']~>i32; =({union}).str~>text
list =[{bool}, {bool}]~>bool[]; =[{i8}, {i8}]~>-; =[{i16}, {i16}]~>-; =[{i32}, {i32}]~>i32[]; =[{i64}, {i64}]~>i64[]; =[{i128}, {i128}]~>-; =[{u8}, {u8}]~>-; =[{u16}, {u16}]~>-; =[{u32}, {u32}]~>-; =[{u64}, {u64}]~>-; =[{u128}, {u128}]~>-; =[{bignum}, {bignum}]~>-; =[{f32}, {f32}]~>-; =[{f64}, {f64}]~>f64[]; =[{dec}, {dec}]~>-; =[{text}, {text}]~>text[]; =[{blob}, {blob}]~>-; =[{bit}, {bit}]~>-; =[{uuid}, {uuid}]~>-; =[{json}, {json}]~>-; =[{date}, {date}]~>date[]; =[{time}, {time}]~>-; =[{timens}, {timens}]~>-; =[{timetz}, {timetz}]~>-; =[{ts}, {ts}]~>-; =[{tss}, {tss}]~>-; =[{tsms}, {tsms}]~>-; =[{tsns}, {tsns}]~>-; =[{tstz}, {tstz}]~>-; =[{interval}, {interval}]~>-; =[{enum}, {enum}]~>-; =[{geometry}, {geometry}]~>-; =[{i32[]}, {i32[]}]~>i32[][]; =[{i64[]}, {i64[]}]~>-; =[{f64[]}, {f64[]}]~>-; =[{bool[]}, {bool[]}]~>-; =[{date[]}, {date[]}]~>-; =[{text[]}, {text[]}]~>-; =[{i32[][]}, {i32[][]}]~>-; =[{f64[3]}, {f64[3]}]~>-; =[{f32[3]}, {f32[3]}]~>-; =[{map}, {map}]~>-; =[{struct}, {struct}]~>-; =[{union}, {union}]~>-; =[{i32}, {i64}, NULL]~>i64[]
struct ={'a': {i32}, 'b': {text}}~>struct; ={'k': {bool}}~>-; ={'k': {i8}}~>-; ={'k': {i16}}~>-; ={'k': {i32}}~>-; ={'k': {i64}}~>-; ={'k': {i128}}~>-; ={'k': {u8}}~>-; ={'k': {u16}}~>-; ={'k': {u32}}~>-; ={'k': {u64}}~>-; ={'k': {u128}}~>-; ={'k': {bignum}}~>-; ={'k': {f32}}~>-; ={'k': {f64}}~>-; ={'k': {dec}}~>-; ={'k': {text}}~>-; ={'k': {blob}}~>-; ={'k': {bit}}~>-; ={'k': {uuid}}~>-; ={'k': {json}}~>-; ={'k': {date}}~>-; ={'k': {time}}~>-; ={'k': {timens}}~>-; ={'k': {timetz}}~>-; ={'k': {ts}}~>-; ={'k': {tss}}~>-; ={'k': {tsms}}~>-; ={'k': {tsns}}~>-; ={'k': {tstz}}~>-; ={'k': {interval}}~>-; ={'k': {enum}}~>-; ={'k': {geometry}}~>-; ={'k': {i32[]}}~>-; ={'k': {i64[]}}~>-; ={'k': {f64[]}}~>-; ={'k': {bool[]}}~>-; ={'k': {date[]}}~>-; ={'k': {text[]}}~>-; ={'k': {i32[][]}}~>-; ={'k': {f64[3]}}~>-; ={'k': {f32[3]}}~>-; ={'k': {map}}~>-; ={'k': {struct}}~>-; ={'k': {union}}~>-
map_of =MAP {'a': {i32}, 'b': {i32}}~>map; =MAP {{i32}: {text}}~>-!
comprehension =[x + 1 FOR x IN ({i32[]}) IF x > 1]~>i32[]; =[upper(x) FOR x IN ({text[]})]~>text[]
extract =EXTRACT(year FROM {date})~>i64; =EXTRACT(hour FROM {ts})~>i64; =EXTRACT(epoch FROM {interval})~>f64
at_time_zone =({ts} AT TIME ZONE {zone})~>tstz; =({tstz} AT TIME ZONE {zone})~>ts
interval =({ts} + INTERVAL 1 MONTH)~>ts; =({date} - INTERVAL '3 days')~>ts; =({i32} * INTERVAL 1 DAY)~>interval
substring_from =SUBSTRING({text} FROM 2 FOR 3)~>text; =POSITION({text} IN {text})~>i64
trim_from =TRIM(BOTH 'a' FROM {text})~>text; =TRIM(LEADING ' ' FROM {text})~>text
json_arrow =({json} -> '$.a')~>json; =({json} ->> '$.b')~>text; =({json} -> 0)~>json
division_by_zero =({i32} / 0)~>f64; =coalesce({i32} // 0, {i32})~>i32; =coalesce({i32} % 0, {i64})~>i64; =({dec} / 0)~>f64
row_compare =(({i32}, {text}) < ({i32}, {text}))~>bool; =(({i32}, {date}) = ({i32}, {date}))~>bool
case_else =CASE WHEN {bool} THEN {dec4} ELSE {dec4} END~>dec4; =CASE WHEN {bool} THEN {dec38} ELSE {dec38} END~>dec38; =CASE WHEN {bool} THEN {nocase} ELSE {nocase} END~>nocase; =CASE WHEN {bool} THEN {deep} ELSE {deep} END~>deep; =CASE WHEN {bool} THEN {struct[]} ELSE {struct[]} END~>struct[]
decimal_widths =({dec4} * {dec})~>dec*?; =({dec4} + {dec38})~>dec38?; =({dec38} - {i32})~>dec38?; =round({dec38}, {pos})~>dec*?; =round({dec4}, {pos})~>dec*; ={dec38}::DECIMAL(4,1)~>dec4?; =abs({dec4})~>dec4
collated =contains({nocase}, {text})~>bool; =({nocase} LIKE {like})~>bool; =list_contains([{text}, {text}], {nocase})~>bool; =instr({nocase}, {text})~>i64
nested_structs ={'s': {struct}, 'l': {i32[]}}~>deep; =to_json({deep})~>json; =list_sort({struct[]})~>struct[]; =list_append({struct[]}, {struct})~>struct[]; =list_position({struct[]}, {struct})~>i32; =({struct[]})[{pos}:{len}]~>struct[]
`
