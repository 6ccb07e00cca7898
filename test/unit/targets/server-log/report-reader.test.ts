import { expect, test } from 'vitest'
import { ReportReader } from '../../../../src/targets/server-log/report-reader.js'

function reportsIn(log: string) {
  const reader = new ReportReader()
  for (const line of log.split('\n')) reader.add(line)
  return reader.take()
}

const ASAN = `=================================================================
==27302==ERROR: AddressSanitizer: heap-use-after-free on address 0x602000000014 at pc 0x5626b92ed8a0 bp 0x7ffd90796c90
READ of size 4 at 0x602000000014 thread T0
    #0 0x7fec75c4814a in __interceptor_memcpy ../../../../src/libsanitizer/sanitizer_common/sanitizer_common_interceptors.inc:827
    #1 0x5626b92ed89f in db::Vec<int>::get(int) const /src/a.cc:7
    #2 0x5626b92ec4ba in parse /src/a.cc:8

0x602000000014 is located 4 bytes inside of 12-byte region [0x602000000010,0x60200000001c)
freed by thread T0 here:
    #0 0x7f117e4ba038 in operator delete[](void*) ../../../../src/libsanitizer/asan/asan_new_delete.cpp:155
    #1 0x5626b92ec49e in drop /src/a.cc:8

SUMMARY: AddressSanitizer: heap-use-after-free /src/a.cc:7 in db::Vec<int>::get(int) const
Shadow bytes around the buggy address:
`

const TSAN = `==================
WARNING: ThreadSanitizer: data race (pid=27367)
  Read of size 4 at 0x55555555b15c by thread T2:
    #0 commit /src/log.cc:9 (server+0x24c1)
    #1 _M_run /usr/include/c++/12/bits/std_thread.h:210 (server+0x2da4)
    #2 <null> <null> (libstdc++.so.6+0xd44a2)

  Previous write of size 4 at 0x55555555b15c by thread T1:
    #0 write /src/log.cc:4 (server+0x2487)

SUMMARY: ThreadSanitizer: data race /src/log.cc:9 in commit
==================
`

const RUST = `
thread 'tokio-runtime-worker' (27953) panicked at src/parse.rs:1:99:
called \`Result::unwrap()\` on an \`Err\` value: "bad y"
stack backtrace:
   0: __rustc::rust_begin_unwind
             at /rustc/59807616e1fa/library/std/src/panicking.rs:689:5
   1: core::result::Result<T,E>::unwrap
             at /rustc/59807616e1fa/library/core/src/result.rs:1233:23
   2: server::parse::number
             at ./src/parse.rs:1:99
   3: server::main
             at ./src/main.rs:3:100
note: Some details are omitted
`

const GO = `panic: runtime error: index out of range [5] with length 3

goroutine 1 [running]:
main.(*Server).Query(...)
\t/src/g.go:4
main.main()
\t/src/g.go:6 +0x225
2026/12/23 the supervisor starts it again
`

test.each([
  [ASAN, 'AddressSanitizer: heap-use-after-free in db::Vec<int>::get < parse'],
  [TSAN, 'ThreadSanitizer: data race in commit'],
  [RUST, 'panic in Rust in server::parse::number < server::main'],
  [
    RUST.split('stack')[0],
    'panic in Rust: called `Result::unwrap()` on an `Err` value: "…" in src/parse.rs',
  ],
  [GO, 'panic in Go in main.(*Server).Query < main.main'],
  [
    "/src/a.cc:10:30: runtime error: signed integer overflow: 4 + 2147483647 cannot be represented in type 'int'",
    'undefined behaviour: signed integer overflow in a.cc',
  ],
  ["server: a.cc:11: int run(): Assertion `isOpen()' failed.", 'failed assertion: isOpen()'],
  [
    'TRAP: failed Assert("isOpen"), File: "execMain.c", Line: 123, PID: 77',
    'failed assertion: isOpen',
  ],
  [
    '2026-12-01 UTC [12] PANIC:  could not write to file "pg_wal/xlogtemp.12": No space',
    'PANIC of PostgreSQL: could not write to file "…": No space',
  ],
  [
    'ERROR INTERNAL Error: Attempted to access index 3 within vector of size 3',
    'internal error of DuckDB: Attempted to access index n within vector of size n',
  ],
])('%.60s: %s', (log = '', name) => {
  expect(reportsIn(log).map((one) => one.name)).toEqual([name])
})

test('ignores routine log lines', () => {
  expect(reportsIn('LOG:  statement: SELECT 1\nERROR:  relation "t" does not exist\n')).toEqual([])
})

test('masks secrets in a statement that a report quotes', () => {
  const log =
    "thread 'main' panicked at a.rs:1:2:\nno answer to CREATE SECRET s (TYPE s3, SECRET 'hunter2')\n"
  expect(reportsIn(log)[0]?.text).not.toContain('hunter2')
})

const namesIn = (log: string) => reportsIn(log).map(({ name }) => name)

const RUST_FULL = `thread 'main' (7) panicked at src/parse.rs:1:99:
bad 1
stack backtrace:
   0:     0x55d0c1a2b3c2 - <<std[e28293b1aa0f68bd]::sys::backtrace::BacktraceLock>::print::DisplayBacktrace as core[c1f1a4ba060b9bfa]::fmt::Display>::fmt
   1:     0x55d0c1a2b4c2 - std[e28293b1aa0f68bd]::sys::backtrace::__rust_end_short_backtrace::<!>
   2:     0x55d0c1a2b5c2 - core[c1f1a4ba060b9bfa]::panicking::panic_fmt
   3:     0x55d0c1a2b6c2 - server::parse::number::h0123456789abcdef
                               at /src/parse.rs:1:99
   4:     0x55d0c1a2b7c2 - server::main::hfedcba9876543210
   5:     0x55d0c1a2b8c2 - std::sys::backtrace::__rust_begin_short_backtrace::h0123456789abcdef
   6:     0x55d0c1a2b9c2 - main
`

const CGO = `SIGSEGV: segmentation violation
PC=0x48e3a0 m=0 sigcode=1 addr=0x0
signal arrived during cgo execution

goroutine 1 [syscall]:
runtime.cgocall(0x48e3a0, 0xc000066f40)
\t/go/src/runtime/cgocall.go:167 +0x4b
main._Cfunc_execute()
\t_cgo_gotypes.go:43 +0x3a
`

test.each([
  ['panic in Rust in server::parse::number < server::main', RUST_FULL],
  ['signal in Go: SIGSEGV in main._Cfunc_execute', CGO],
  [
    "undefined behaviour: store to misaligned address n for type 'int' in c.cc",
    "\x1b[1mc.cc:4:124:\x1b[1m\x1b[31m runtime error: \x1b[0mstore to misaligned address 0x7ffe0a7cc141 for type 'int'",
  ],
  [
    'AddressSanitizer: attempting double-free',
    '==2==ERROR: AddressSanitizer: attempting double-free on 0x606000000020 in thread T7:',
  ],
  [
    'AddressSanitizer: memcpy-param-overlap',
    '==2==ERROR: AddressSanitizer: memcpy-param-overlap: memory ranges [0x6020,0x602a) and [0x6021, 0x602b) overlap',
  ],
  [
    'stack overflow in Rust',
    "thread 'main' (12) has overflowed its stack\nfatal runtime error: stack overflow, aborting",
  ],
  ['allocation failure in Rust', 'memory allocation of 1125899906842624 bytes failed'],
  [
    'heap corruption: free(): double free detected in tcache n',
    'free(): double free detected in tcache 2',
  ],
  [
    "termination in C++: 'std::runtime_error'",
    "terminate called after throwing an instance of 'std::runtime_error'\n  what():  bad 12",
  ],
  [
    'crash of PostgreSQL: Segmentation fault',
    'LOG:  server process (PID 7) was terminated by signal 11: Segmentation fault',
  ],
  ['internal error of DuckDB: bad', `query='SELECT 1' INTERNAL Error: bad`],
])('recognizes %s', (name, log) => {
  expect(namesIn(log)).toEqual([name])
})

test.each(['db-1  | ', '\x1b[36mdb-1  | \x1b[0m2026-01-02T03:04:05.678Z ', '[pod/db-0/db] '])(
  'the prefix %j does not change a report',
  (prefix) => {
    for (const log of [ASAN, TSAN, RUST, GO, CGO])
      expect(reportsIn(log.replaceAll(/^/gm, prefix))).toEqual(reportsIn(log))
  },
)

test.each([
  "LOG:  statement: INSERT INTO t VALUES ('it''s a kernel panic: oops')",
  'LOG:  server process (PID 7) was terminated by signal 9: Killed',
])('ignores %s', (log) => {
  expect(namesIn(log)).toEqual([])
})

test('a report name contains no secret', () => {
  const [name] = namesIn("panic: CREATE SECRET s (TYPE s3, SECRET 'hunter2')")
  expect(name).not.toContain('hunter2')
})
