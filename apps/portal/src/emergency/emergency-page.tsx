import { Alert, Button, List, Loader, PasswordInput, Stack, Text } from '@mantine/core';
import {
  type EmergencyFindings,
  type IncompleteVersion,
  NothingOpenedError,
  recoverFromShares,
  ShareFileError,
  type ShareFileReport,
} from '@wardkeep/client/emergency';
import { isEarlyIdentity } from '@wardkeep/protocol/internal/early-format';
import { ErrorNotice, Icon, Page, useFormat } from '@wardkeep/ui';
import { useEffect, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { NOBODY, type Person } from '../backups/enrolment/person.js';
import { IdentityForm } from '../backups/enrolment/identity-form.js';
import { SecretCard } from '../recovery/secret-card.js';
import { ShiftedSeedNotice } from '../recovery/shifted-seed-notice.js';
import { FileReports } from './file-reports.js';
import { type ChosenSheet, RescueSheets } from './rescue-sheets.js';
import { type ChosenShare, ShareFiles } from './share-files.js';
import { titleOf } from '../recovery/secret-display.js';

/** Backup versions with too few shares, and whose files would complete them. */
function IncompleteVersions(props: { readonly versions: readonly IncompleteVersion[] }): React.JSX.Element | null {
  const { t } = useTranslation('emergency');
  const format = useFormat();
  if (props.versions.length === 0) return null;
  return (
    <List size="sm">
      {props.versions.map(({ backupVersion, createdAt, files, lacking, opened }, at) => (
        <List.Item key={at}>
          <Text size="sm" style={{ overflowWrap: 'anywhere' }}>
            {t(opened === null ? 'otherLacks' : 'newerLacks', {
              count: lacking,
              opened,
              version: backupVersion,
              date: format.date(createdAt),
              files: files.join(', '),
            })}
          </Text>
        </List.Item>
      ))}
    </List>
  );
}

/** Lets the browser paint the loading state before the main thread blocks. */
const PAINT_MS = 50;
const painted = (): Promise<void> => new Promise((resolve) => setTimeout(resolve, PAINT_MS));

const PIECE_BYTES = 1024 * 1024;
const CAUTIONS = ['isUnfinished', 'isUnauthenticated'] as const;

/** The decrypted backups, and the number that stayed closed. Wipes the secrets on unmount. */
function FoundBackups(props: {
  readonly found: EmergencyFindings;
  readonly hasWords: boolean;
  readonly onAgain: () => void;
}): React.JSX.Element {
  const { t } = useTranslation('emergency');
  const format = useFormat();
  const { backups, unopened, incomplete, faults, files = [] } = props.found;
  useEffect(
    () => () => {
      for (const { bytes } of backups.flatMap(({ secrets }) => secrets)) bytes.wipe();
    },
    [backups],
  );
  return (
    <Page title={t('foundTitle')} text={t('foundText')}>
      {backups.map(({ secrets, federation, backupVersion, createdAt, newer, ...about }, at) => (
        <Stack key={at}>
          <Text>{t('ofBackup', { federation, version: backupVersion, date: format.date(createdAt) })}</Text>
          {newer === null ? null : (
            <Alert color="yellow" icon={<Icon name="warning" />}>
              {t('outdated', { version: newer.backupVersion, date: format.date(newer.createdAt) })}
            </Alert>
          )}
          {CAUTIONS.filter((caution) => about[caution]).map((caution) => (
            <Alert key={caution} color="yellow" icon={<Icon name="warning" />}>
              {t(caution)}
            </Alert>
          ))}
          {about.cautions?.map(({ reason, files: names }) => (
            <Alert key={reason} color="yellow" icon={<Icon name="warning" />} style={{ overflowWrap: 'anywhere' }}>
              {t(`cautions.${reason}`)} {t('shownBy', { files: names.join(', ') })}
            </Alert>
          ))}
          {about.heldAt === undefined ? null : (
            <Text size="sm">{t('heldAt', { date: format.date(about.heldAt) })}</Text>
          )}
          {about.damagedIn === undefined ? null : (
            <Text size="sm" style={{ overflowWrap: 'anywhere' }}>
              {t('damagedIn', { files: about.damagedIn.join(', ') })}
            </Text>
          )}
          <ShiftedSeedNotice secrets={secrets} />
          {secrets.map((secret, place) => (
            <SecretCard
              key={place}
              secret={secret}
              title={titleOf(secret, { label: about.label, secrets }, false)}
              onTaken={() => undefined}
              onKept={() => undefined}
            />
          ))}
        </Stack>
      ))}
      {incomplete.length === 0 ? null : (
        <Alert color="yellow" icon={<Icon name="warning" />}>
          <IncompleteVersions versions={incomplete} />
        </Alert>
      )}
      {faults.map((fault, at) => (
        <ErrorNotice key={at} error={fault} ownMessages="emergency">
          <Text size="sm">{t('otherBackup')}</Text>
        </ErrorNotice>
      ))}
      {unopened === 0 ? null : (
        <Alert color="yellow" icon={<Icon name="info" />}>
          {t('unopened', { count: unopened })}
        </Alert>
      )}
      <div>
        <Button variant="default" onClick={props.onAgain}>
          {t(props.hasWords ? 'again' : 'back')}
        </Button>
      </div>
      <FileReports files={files} />
    </Page>
  );
}

/** Reads a file in chunks, because share files can be larger than memory. */
async function* fileChunks(file: Blob): AsyncGenerator<Uint8Array> {
  for (let at = 0; at < file.size; at += PIECE_BYTES)
    yield new Uint8Array(await file.slice(at, at + PIECE_BYTES).arrayBuffer());
}

/** Recovers a backup from share files, offline. */
export function EmergencyPage(): React.JSX.Element {
  const { t } = useTranslation('emergency');
  const [shares, setShares] = useState<readonly ChosenShare[]>([]);
  const [sheets, setSheets] = useState<readonly ChosenSheet[]>([]);
  const [reports, setReports] = useState<readonly ShareFileReport[]>([]);
  const [person, setPerson] = useState(NOBODY);
  const [memorable, setMemorable] = useState('');
  // The field appears once a backup turns out to have words. The recovery waits for `resume` meanwhile.
  const [needsWords, setNeedsWords] = useState(false);
  const [paused, setPaused] = useState<{ readonly resume: (words: string | null) => void } | null>(null);
  const [isWorking, setWorking] = useState(false);
  const [error, setError] = useState<unknown>(null);
  const [found, setFound] = useState<EmergencyFindings | null>(null);

  const typed = memorable === '' ? null : memorable;
  const askWords = async (): Promise<string | null> => {
    setNeedsWords(true);
    const words = await new Promise<string | null>((resume) => setPaused({ resume }));
    setPaused(null);
    await painted();
    return words;
  };

  const recover = async (identity: Person['identity']): Promise<void> => {
    setError(null);
    setReports([]);
    setWorking(true);
    await painted();
    try {
      const read = shares.map(({ file, passphrase }) => {
        return { name: file.name, file: fileChunks(file), passphrase: passphrase === '' ? null : passphrase };
      });
      const onFile = (report: ShareFileReport): void => setReports((known) => [...known, report]);
      const pile = { shares: read, sheets: sheets.map(({ text }) => text), onFile };
      setFound(await recoverFromShares({ ...pile, identity, memorable: needsWords ? typed : askWords }, Date.now()));
    } catch (thrown) {
      setError(thrown);
    } finally {
      setWorking(false);
    }
  };

  if (found !== null) return <FoundBackups found={found} hasWords={needsWords} onAgain={() => setFound(null)} />;
  const wordsField = (
    <PasswordInput
      label={t('words')}
      description={t('wordsText')}
      autoComplete="off"
      autoFocus={paused !== null}
      value={memorable}
      onChange={(event) => setMemorable(event.currentTarget.value)}
    />
  );
  if (paused !== null)
    return (
      <Page title={t('title')} text={t('needsWords')}>
        <form
          onSubmit={(event) => {
            event.preventDefault();
            paused.resume(typed);
          }}
        >
          <Stack>
            {wordsField}
            <div>
              <Button type="submit">{t('open')}</Button>
            </div>
          </Stack>
        </form>
        <FileReports files={reports} />
      </Page>
    );
  return (
    <Page title={t('title')} text={t('text')}>
      <Alert color="yellow" icon={<Icon name="warning" />} title={t('offlineTitle')}>
        {t('offlineText')}
      </Alert>
      <ShareFiles shares={shares} onChange={setShares} />
      {shares.some(({ lock }) => lock === 'sheet') ? <RescueSheets sheets={sheets} onChange={setSheets} /> : null}
      <IdentityForm
        initial={person}
        next={t('open')}
        onTyped={setPerson}
        alsoAccepts={isEarlyIdentity}
        onDone={({ identity }) => {
          if (!isWorking) void recover(identity);
        }}
      >
        {needsWords ? wordsField : null}
        <ErrorNotice error={error} ownMessages="emergency">
          {error instanceof ShareFileError ? (
            <Text size="sm">{t('inFile', { name: error.file })}</Text>
          ) : error instanceof NothingOpenedError ? (
            <IncompleteVersions versions={error.incomplete} />
          ) : undefined}
        </ErrorNotice>
        {isWorking ? (
          <Stack gap="xs" role="status">
            <Loader size="sm" />
            <Text size="sm">{t('working')}</Text>
          </Stack>
        ) : null}
      </IdentityForm>
      <FileReports files={reports} />
    </Page>
  );
}
