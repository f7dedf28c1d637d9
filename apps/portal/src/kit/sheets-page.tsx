import { Alert, Button, Group, Text, Textarea } from '@mantine/core';
import { encodeBase64url } from '@wardkeep/crypto/internal';
import {
  fingerprintOf,
  KitError,
  type KitRead,
  missingLine,
  openKit,
  type PaperKit,
  parsePaperCode,
  parsePaperKit,
  printableCode,
  readKitCode,
  readKitLines,
  type TypedKitLines,
  statementIdField,
} from '@wardkeep/protocol/internal';
import { AS_TYPED, Form, Hint, Icon, Page, PublicWords, QrCode, QrReader, SectionCard } from '@wardkeep/ui';
import { useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { KitIds } from './kit-ids.js';

function judge(before: KitRead | null, typed: string): TypedKitLines | KitError {
  try {
    return readKitLines(before, typed);
  } catch (error) {
    if (error instanceof KitError) return error;
    throw error;
  }
}

interface TypedSheetProps {
  /** The sheets read so far. */
  readonly before: KitRead | null;
  readonly onTaken: (read: KitRead) => void;
}

/** Reads a sheet from its typed lines, and points out the first wrong one. */
function TypedSheet({ before, onTaken }: TypedSheetProps): React.JSX.Element {
  const { t } = useTranslation('later');
  const [typed, setTyped] = useState('');
  const said = judge(before, typed);
  const fault =
    said instanceof KitError
      ? t(`sheets.faults.${said.code}`, { sheet: said.at.sheet })
      : said.wrongLine === null
        ? null
        : t('sheets.wrongLine', { line: said.wrongLine });
  const ready = fault === null && !(said instanceof KitError) && said.sheet !== null ? said.read : null;
  return (
    <SectionCard title={t('sheets.type')}>
      <Form
        onSubmit={() => {
          if (ready === null) return;
          setTyped('');
          onTaken(ready);
        }}
      >
        <Textarea
          label={t('split.lines')}
          description={t('sheets.typeText')}
          autosize
          minRows={4}
          {...AS_TYPED}
          autoComplete="off"
          className="portal-typed"
          value={typed}
          error={fault}
          onChange={(event) => setTyped(event.currentTarget.value)}
        />
        <Text size="sm" role="status" mt="xs">
          {ready === null ? '' : t('sheets.right')}
        </Text>
        <Group mt="sm">
          <Button type="submit" variant="light" disabled={ready === null}>
            {t('sheets.take')}
          </Button>
        </Group>
      </Form>
    </SectionCard>
  );
}

interface KitAgainProps {
  readonly kit: PaperKit;
  /** Numbers of the sheets that were inconsistent with the others. */
  readonly altered: readonly number[];
  /** Replaces the button that starts a recovery. */
  readonly next?: React.ReactNode;
}

/** A reassembled kit: the owner's note and the guardians' details. */
function KitAgain({ kit, altered, next }: KitAgainProps): React.JSX.Element {
  const { t } = useTranslation('later');
  const { federation, guardians, note } = kit;
  const { invite: read, backupIds = [] } = parsePaperCode(kit.invite);
  const { federationId, epoch, configHash, guardianUrls } = read;
  const invite = { federationId, epoch, configHash, guardianUrls };
  const code = printableCode({ kind: 'kit', invite, backupIds });
  const fingerprint = fingerprintOf(statementIdField.parse(encodeBase64url(configHash)));
  return (
    <Page title={t('sheets.doneTitle')} text={t('sheets.doneText')}>
      {altered.length === 0 ? null : (
        <Alert color="yellow" role="status" icon={<Icon name="warning" />}>
          {t('sheets.altered', { count: altered.length, sheets: altered.join(', ') })}
        </Alert>
      )}
      {note === '' ? null : (
        <SectionCard title={t('sheets.note')}>
          <details className="ward-details">
            <summary>{t('sheets.show')}</summary>
            <pre className="portal-secret" translate="no" tabIndex={0} aria-label={t('sheets.note')}>
              {note}
            </pre>
          </details>
        </SectionCard>
      )}
      <Group>
        {next ?? (
          // Behaves like scanning the kit's QR code.
          <Button size="lg" component="a" href={`#${code}`}>
            {t('sheets.recover')}
          </Button>
        )}
      </Group>
      <SectionCard title={t('kit.guardians', { federation })}>
        <ul className="portal-rows">
          {guardians.map(({ name, contact }) => (
            <li key={name}>
              <strong>{name}</strong>
              <span>{contact}</span>
            </li>
          ))}
        </ul>
        <PublicWords kind="fingerprint" words={fingerprint} label={t('federation.fingerprint')} />
        <Hint>{t('kit.fingerprintText')}</Hint>
      </SectionCard>
      <SectionCard title={t('kit.invite')}>
        <QrCode text={code.toUpperCase()} label={t('kit.invite')} />
        <Text size="xs" className="ward-mono">
          {code}
        </Text>
        <KitIds backupIds={backupIds} />
      </SectionCard>
    </Page>
  );
}

function ReadProgress({ read }: { readonly read: KitRead }): React.JSX.Element {
  const { t } = useTranslation('later');
  const sheets = [...read.parts.keys()].toSorted((a, b) => a - b);
  const line = missingLine(read);
  return (
    <>
      <Text role="status" fw={600}>
        {t('sheets.read', { sheets: sheets.join(', '), count: read.count, needed: read.needed })}
      </Text>
      {line === null ? null : <Text size="sm">{t('sheets.more', { line })}</Text>}
      <PublicWords kind="check" words={read.words} label={t('split.words')} />
    </>
  );
}

/** Reassembles a split kit by camera or typing, offline and storing nothing. `next` replaces the recovery button. */
export default function SheetsPage({ next }: { readonly next?: React.ReactNode }): React.JSX.Element {
  const { t } = useTranslation('later');
  const [read, setRead] = useState<KitRead | null>(null);
  // Mirrors `read` synchronously, because the camera can deliver codes faster than React renders.
  const latest = useRef<KitRead | null>(null);
  const keep = (next: KitRead | null): void => {
    latest.current = next;
    setRead(next);
  };
  const [fault, setFault] = useState<KitError | null>(null);
  const [kit, setKit] = useState<PaperKit | null>(null);
  const [altered, setAltered] = useState<readonly number[]>([]);
  const take = async (readNext: () => KitRead): Promise<void> => {
    try {
      setFault(null);
      const all = readNext();
      keep(all);
      if (all.parts.size < all.needed || missingLine(all) !== null) return;
      const opened = await openKit(all);
      setAltered(opened.altered);
      setKit(parsePaperKit(opened.kit));
    } catch (thrown) {
      if (!(thrown instanceof KitError)) throw thrown;
      setFault(thrown);
    }
  };
  if (kit !== null) return <KitAgain kit={kit} altered={altered} next={next} />;
  return (
    <Page title={t('sheets.title')} text={t('sheets.text')}>
      <SectionCard title={t('sheets.scan')}>
        <QrReader isSeries onText={(code) => void take(() => readKitCode(latest.current, code))} />
        {read === null ? <Text role="status">{t('sheets.nothing')}</Text> : <ReadProgress read={read} />}
        {fault === null ? null : (
          <Alert color="red" variant="light" role="alert" icon={<Icon name="warning" />}>
            {t(`sheets.faults.${fault.code}`, { sheet: fault.at.sheet })}
          </Alert>
        )}
        {read === null ? null : (
          <Group>
            <Button
              variant="default"
              leftSection={<Icon name="refresh" />}
              onClick={() => {
                keep(null);
                setFault(null);
              }}
            >
              {t('transfer.again')}
            </Button>
          </Group>
        )}
      </SectionCard>
      <TypedSheet before={read} onTaken={(next) => void take(() => next)} />
    </Page>
  );
}
