import { expect, test } from 'vitest'
import {
  classifySeverity,
  readMessage,
} from '../../../../../src/cases/import/server-log/message.js'

test.each([
  ['de', 'Anweisung: SELECT 1', 'Dauer: 1.5 ms  Ausführen S_1: SELECT 1'],
  ['es', 'sentencia: SELECT 1', 'duración: 1.5 ms  ejecutar S_1: SELECT 1'],
  ['fr', 'instruction : SELECT 1', 'durée : 1.5 ms  exécute S_1: SELECT 1'],
  ['ja', '文: SELECT 1', '期間: 1.5 ミリ秒  実行 S_1: SELECT 1'],
  ['ko', '명령 구문: SELECT 1', '수행시간: 1.5 ms  쿼리실행 S_1: SELECT 1'],
  ['ru', 'оператор: SELECT 1', 'продолжительность: 1.5 мс  выполнение S_1: SELECT 1'],
  ['tr', 'komut: SELECT 1', 'süre: 1.5 ms  execute S_1: SELECT 1'],
  ['zh_CN', '语句: SELECT 1', '执行时间: 1.5 ms 执行S_1: SELECT 1'],
])('parses logged statements in %s', (_, simple, extended) => {
  expect(readMessage(simple)).toEqual({
    durationMs: undefined,
    what: 'statement',
    sql: 'SELECT 1',
  })
  expect(readMessage(extended)).toEqual({ durationMs: 1.5, what: 'execute', sql: 'SELECT 1' })
})

test.each([
  ['Dauer: 2 ms  Parsen S_1: SELECT 1', undefined],
  ['执行时间: 1.5 ms  解析 S_1: SELECT 1', undefined],
  ['connection authorized: user=a', undefined],
  ['durée : 2.5 ms', { durationMs: 2.5, what: undefined, sql: '' }],
  ['\u00a0statement:\u00a0SELECT 1', { durationMs: undefined, what: 'statement', sql: 'SELECT 1' }],
  ['выборка из S_1/C_2: SELECT 1', { durationMs: undefined, what: 'fetch', sql: 'SELECT 1' }],
])('%s', (message, read) => {
  expect(readMessage(message)).toEqual(read)
})

test('recognizes severities in any language, and falls back to the SQLSTATE', () => {
  expect(['LOGG', 'FEHLER', 'ATTENTION'].map((word) => classifySeverity(word, ''))).toEqual([
    ...['log', 'error', 'notice'],
  ])
  expect(['00000', '42P01', '01000'].map((state) => classifySeverity('?', state))).toEqual([
    ...['log', 'error', 'notice'],
  ])
})
