import {
  type LakeStorageConfig,
  resolveS3Settings,
  toStorageCommands,
} from '../../config/lake-storage.js'
import { clock, nextScope } from '../../config/surroundings.js'
import { UsageError } from '../../core/errors.js'
import { LAUNCHER } from '../../core/launcher.js'
import type { NodeControl } from '../../core/node-control.js'
import { LakeStorage } from '../../targets/ducklake/s3/lake-storage.js'
import { S3Client } from '../../targets/ducklake/s3/s3-client.js'
import { createStorageControl } from '../../targets/ducklake/s3/storage-control.js'
import { FaultJournal } from './fault-journal.js'
import type { SideEnvironment } from './opened-side.js'
import { markRunActive } from './own-run.js'

/** Sends nothing. Throws UsageError if a key is missing. */
export function createLakeStorage(config: LakeStorageConfig): LakeStorage {
  return new LakeStorage(new S3Client(resolveS3Settings(config), clock.nowMs))
}

export function buildStorageError(config: LakeStorageConfig, reason: string): UsageError {
  return new UsageError(
    `cannot use ${config.prefix} at ${config.endpoint}: ${reason}`,
    /cert|\bSSL\b|_VERIFY_/i.test(reason)
      ? 'if the server has a private CA, name its certificate in "lakeStorage.caFile"'
      : 'check "lakeStorage" in the config file: the bucket must exist, and the keys must allow listing, reading, writing and deleting under the prefix',
  )
}

/** Checks that the storage works, and registers its keys and its cleanup. Throws UsageError. */
export async function openLakeStorage(
  config: LakeStorageConfig,
  around: Pick<SideEnvironment, 'onSecret' | 'onOpened' | 'onWarning'>,
): Promise<LakeStorage> {
  const storage = createLakeStorage(config)
  for (const key of storage.keys) around.onSecret(key)
  const end = markRunActive()
  around.onOpened(async () => {
    const left = await storage.finish()
    for (const url of left)
      around.onWarning(`warning: could not remove ${url}; run ${LAUNCHER} clean`)
    end({ isClean: left.length === 0 })
  })
  const reason = await storage.probe(nextScope().schema)
  if (reason !== undefined) throw buildStorageError(config, reason)
  return storage
}

/** Returns the journaled control of the subject's storage, if it has fault commands. */
export function openStorageControl(
  storage: LakeStorage,
  around: SideEnvironment,
): NodeControl | undefined {
  const commands = around.role === 'subject' ? toStorageCommands(around.lakeStorage) : undefined
  if (!commands) return undefined
  // All probes use one name, so that the last removes what an interrupted one has left.
  const { schema } = nextScope()
  return new FaultJournal(commands, around).watch(
    createStorageControl(commands, () => storage.probe(schema)),
  )
}
