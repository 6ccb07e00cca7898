import { type Catalog, getMetadataRows } from './catalog.js'

export function isEncrypted(catalog: Catalog): boolean {
  const row = getMetadataRows(catalog, 'ducklake_metadata').find((one) => one.key === 'encrypted')
  return row?.value === 'true'
}

const KEY_BYTES = 16

/** The key of a file as base64. It is derived from the file's id, so the same seed gives the same key. */
export function deriveEncryptionKey(catalog: Catalog, fileId: number): string | null {
  if (!isEncrypted(catalog)) return null
  const bytes = Array.from({ length: KEY_BYTES }, (_, i) => (fileId * 31 + i * 7) % 256)
  return btoa(String.fromCharCode(...bytes))
}

export function listFileColumns(catalog: Catalog): readonly string[] {
  const columns = ['path', 'path_is_relative', 'file_size_bytes', 'footer_size']
  return isEncrypted(catalog) ? [...columns, 'encryption_key'] : columns
}

/** `data.path AS data_path, ...` */
export function formatFileSelectList(catalog: Catalog, alias: string): string {
  return listFileColumns(catalog)
    .map((column) => `${alias}.${column} AS ${alias}_${column}`)
    .join(', ')
}
