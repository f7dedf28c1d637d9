// Records the most recent share files, so that the node can show their age and ask for a new one.
import { shareFileNote, type ShareFileNote } from '@wardkeep/operator';
import { FOUNDING_EPOCH, type ShareFileHeader } from '@wardkeep/protocol/internal';
import { z } from 'zod';
import type { Tx } from '../../platform/database/index.js';
import { SettingsRepository } from '../../platform/settings/settings.repository.js';
import { shareFileProblem } from './share-file-problems.js';

export const noteOf = ({ createdAt, place }: ShareFileHeader, to: string | null): ShareFileNote => ({
  at: createdAt,
  to,
  epoch: place?.epoch ?? FOUNDING_EPOCH,
});

/** Records a share file that an operator made. Call it once the file is complete. */
export async function noteShareFile(tx: Tx, note: ShareFileNote): Promise<void> {
  await noteLatestFile(tx, note);
  await noteKeptEpoch(tx, note);
}

/** Records a share file that has left this machine. Only such a file clears the reminder. */
export async function noteDownload(tx: Tx, note: ShareFileNote): Promise<void> {
  await noteShareFile(tx, note);
  await SettingsRepository.saveIn(tx, 'share-file/download', JSON.stringify(note));
}

/** Brings the reminder back, unless another download has cleared it since. */
export async function forgetDownload(settings: SettingsRepository, tx: Tx, note: ShareFileNote): Promise<void> {
  await settings.remove(tx, 'share-file/download', JSON.stringify(note));
}

export const noteKeptEpoch = (tx: Tx, { epoch }: ShareFileNote): Promise<void> =>
  SettingsRepository.saveIn(tx, 'share-file-kept', String(epoch));

/** The epoch of the operator's own copy; null if they rely on the schedule alone. */
export async function findKeptEpoch(settings: SettingsRepository): Promise<number | null> {
  const text = await settings.find('share-file-kept');
  return text === null ? null : z.coerce.number().int().parse(text);
}

/** Enough for a scheduled file: it may never leave this machine, so it does not replace the operator's own copy. */
export function noteLatestFile(tx: Tx, note: ShareFileNote): Promise<void> {
  return SettingsRepository.saveIn(tx, 'share-file', JSON.stringify(note));
}

export async function findShareFileNote(
  settings: SettingsRepository,
  name: 'share-file' | 'share-file/download' = 'share-file',
): Promise<ShareFileNote | null> {
  const text = await settings.find(name);
  return text === null ? null : shareFileNote.parse(JSON.parse(text));
}

const sentFile = z.object({ downloadId: z.string(), note: shareFileNote });

/** Remembers a file that a browser has received. It counts only once confirmed, because the browser may drop it. */
export const noteSentFile = (tx: Tx, sent: z.infer<typeof sentFile>): Promise<void> =>
  SettingsRepository.saveIn(tx, 'share-file/sent', JSON.stringify(sent));

/** @throws ProblemError DOWNLOAD_SUPERSEDED unless this is the latest file that a browser received */
export async function getSentFile(settings: SettingsRepository, downloadId: string): Promise<ShareFileNote> {
  const sent = sentFile.nullable().parse(JSON.parse((await settings.find('share-file/sent')) ?? 'null'));
  if (sent?.downloadId === downloadId) return sent.note;
  throw shareFileProblem('DOWNLOAD_SUPERSEDED', 'downloadId must name the latest download');
}
