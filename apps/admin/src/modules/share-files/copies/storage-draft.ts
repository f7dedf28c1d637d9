import { describeStorage, storageForm, type StorageForm } from '@wardkeep/operator';
import { splitS3, splitWebdav } from './storage-address.js';

/** The fields of each form, in the order shown. */
export const STORAGE_FIELDS = {
  s3: ['endpoint', 'region', 'bucket', 'accessKeyId', 'secretAccessKey', 'folder'],
  webdav: ['url', 'user', 'password', 'folder'],
} as const;

export type StorageField = (typeof STORAGE_FIELDS)[StorageForm['kind']][number];
export type StorageDraft = { readonly kind: StorageForm['kind'] } & Readonly<Partial<Record<StorageField, string>>>;

export const SUGGESTED_FOLDER = 'wardkeep';

/** The form for a sheet's storage line, which lacks only the credentials. */
export function draftOfLine(kind: StorageForm['kind'], line: string): StorageDraft {
  if (kind === 's3') return { kind, ...splitS3({ endpoint: line, region: '', bucket: '', folder: '' }) };
  return { kind, ...splitWebdav({ url: line, folder: line.endsWith(`/${SUGGESTED_FOLDER}`) ? SUGGESTED_FOLDER : '' }) };
}

function tidy(field: StorageField, typed: string): string {
  // A person chose it, so a space may belong to it.
  if (field === 'password') return typed;
  const text = typed.trim();
  if (field === 'folder') return text.replace(/^\/+|\/+$/g, '');
  // Providers often show their address without a scheme.
  if (field === 'endpoint' || field === 'url') return text.includes('://') ? text : `https://${text}`;
  return text;
}

/**
 * Reads what was typed or pasted, with the node's schema.
 *
 * @param known - Storage lines that are in use or on paper. Fields that spell one stay as they are, even if it ends in
 *   `wardkeep/wardkeep`.
 */
export function parseDraft(
  draft: StorageDraft,
  known: readonly string[] = [],
): ReturnType<typeof storageForm.safeParse> {
  const read = (field: StorageField): string => tidy(field, draft[field] ?? '');
  const typed = {
    kind: draft.kind,
    ...Object.fromEntries(STORAGE_FIELDS[draft.kind].map((each) => [each, read(each)])),
  };
  const asTyped = storageForm.safeParse(typed);
  if (asTyped.success && known.includes(describeStorage(asTyped.data))) return asTyped;
  const folder = read('folder');
  const place =
    draft.kind === 's3'
      ? splitS3({ endpoint: read('endpoint'), region: read('region'), bucket: read('bucket'), folder })
      : splitWebdav({ url: read('url'), folder });
  return storageForm.safeParse({ ...typed, ...place });
}
