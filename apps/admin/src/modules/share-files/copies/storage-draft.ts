import { storageForm, type StorageForm, type StorageView } from '@wardkeep/protocol/internal';

/** The fields of each form, in the order shown. */
export const STORAGE_FIELDS = {
  s3: ['endpoint', 'region', 'bucket', 'accessKeyId', 'secretAccessKey', 'folder'],
  webdav: ['url', 'user', 'password', 'folder'],
} as const;

export type StorageField = (typeof STORAGE_FIELDS)[StorageForm['kind']][number];
export type StorageDraft = { readonly kind: StorageForm['kind'] } & Readonly<Partial<Record<StorageField, string>>>;

/** The form's first values: the storage in use, or else a suggestion. */
export const draftOf = (storage: StorageView | null): StorageDraft =>
  storage === null || storage.kind === 'node-file' ? { kind: 's3', folder: 'wardkeep' } : storage;

function tidy(field: StorageField, typed: string): string {
  // A person chose it, so a space may belong to it.
  if (field === 'password') return typed;
  const text = typed.trim();
  if (field === 'folder') return text.replace(/^\/+|\/+$/g, '');
  // Providers often show their address without a scheme.
  if (field === 'endpoint' || field === 'url') return text.includes('://') ? text : `https://${text}`;
  return text;
}

/** Reads what was typed or pasted, with the node's schema. */
export function parseDraft(draft: StorageDraft): ReturnType<typeof storageForm.safeParse> {
  const fields = STORAGE_FIELDS[draft.kind].map((field) => [field, tidy(field, draft[field] ?? '')] as const);
  return storageForm.safeParse({ kind: draft.kind, ...Object.fromEntries(fields) });
}
