import { Button, Group, NativeSelect, Stack, Text, Textarea, Title } from '@mantine/core';
import type { FederationView } from '@wardkeep/client/browser';
import { systemRng } from '@wardkeep/crypto/internal';
import {
  type BackupId,
  encodePaperKit,
  KIT_NOTE_CHARACTERS,
  KitError,
  type KitSheet,
  splitKit,
} from '@wardkeep/protocol/internal';
import { AS_TYPED, Form, Icon, Page, PublicWords, QrCode } from '@wardkeep/ui';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Link, useLocation, useParams } from 'react-router';
import { useOverview } from '../device/use-overview.js';
import { Absent } from '../shell/absent.js';
import { Problem } from '../shell/problem.js';
import { Waiting } from '../shell/waiting.js';
import { codeInSplitKit, kitContent } from './kit-content.js';
import { PaperActions, Papers } from './paper-actions.js';
import { WhereToOpen } from './paper-sheet.js';
import { useRecordPrinting } from './use-record-printing.js';

const MAX_SHEETS = 10;
const numbersTo = (most: number): string[] => Array.from({ length: most - 1 }, (_, at) => String(at + 2));

interface SplitSheetProps {
  readonly sheet: KitSheet;
  readonly federation: string;
  readonly home: string | undefined;
}

/** Groups of four characters are easier to copy. */
const inGroups = (line: string): string => line.replace(/(.{4})(?=.)/g, '$1 ');

/** One sheet of a split kit, as QR codes and as lines to type. */
function SplitSheet({ sheet, federation, home }: SplitSheetProps): React.JSX.Element {
  const { t } = useTranslation('later');
  const { count, needed, words, codes, lines } = sheet;
  return (
    <article className="portal-sheet">
      <Stack gap="md">
        <Title order={2}>{t('split.sheet', { federation, sheet: sheet.sheet, count })}</Title>
        <Text>{t('split.sheetText', { needed, count })}</Text>
        <PublicWords kind="check" words={words} label={t('split.words')} />
        <Text>
          <WhereToOpen home={home} /> {t('split.sheetHow')}
        </Text>
        <div className="portal-codes">
          {codes.map((code, at) => (
            <QrCode key={code} text={code} label={t('transfer.code', { place: at + 1, count: codes.length })} />
          ))}
        </div>
        <ol className="portal-lines ward-mono" aria-label={t('split.lines')} translate="no">
          {lines.map((line) => (
            <li key={line}>{inGroups(line)}</li>
          ))}
        </ol>
      </Stack>
    </article>
  );
}

/** Splits a federation's kit together with the owner's note. Neither is stored. */
function Split({ federation }: { readonly federation: FederationView }): React.JSX.Element {
  const { t } = useTranslation('later');
  const record = useRecordPrinting();
  // The kit's page says whose ids these are.
  const { ids: backupIds = [] } = (useLocation().state ?? {}) as { readonly ids?: readonly BackupId[] };
  const [count, setCount] = useState(3);
  const [needed, setNeeded] = useState(2);
  const [note, setNote] = useState('');
  const [sheets, setSheets] = useState<readonly KitSheet[] | null>(null);
  const [isTooMuch, setTooMuch] = useState(false);
  const split = async (): Promise<void> => {
    const kit = encodePaperKit({
      ...kitContent(federation),
      invite: codeInSplitKit(federation, backupIds),
      note: note.trim(),
    });
    try {
      setSheets(await splitKit(kit, needed, count, systemRng));
    } catch (thrown) {
      if (!(thrown instanceof KitError)) throw thrown;
      setTooMuch(true);
    } finally {
      kit.fill(0);
    }
  };
  if (sheets !== null) {
    return (
      <Page key="sheets" title={t('split.doneTitle')} text={t('split.doneText', { needed, count })}>
        <PaperActions
          title={t('split.doneTitle')}
          file="wardkeep-sheets"
          isSecret
          onUsed={() => record(federation, 'kit', backupIds)}
        />
        <Papers>
          {sheets.map((sheet) => (
            <SplitSheet key={sheet.sheet} sheet={sheet} federation={federation.name} home={federation.home?.url} />
          ))}
        </Papers>
        <Group>
          <Button size="lg" variant="default" onClick={() => setSheets(null)}>
            {t('split.again')}
          </Button>
          <Button size="lg" variant="light" component={Link} to="/backups">
            {t('kit.toBackups')}
          </Button>
        </Group>
      </Page>
    );
  }
  return (
    <Page key="form" title={t('split.title')} text={t('split.text')}>
      <Form onSubmit={() => void split()}>
        <Stack gap="lg">
          <Textarea
            label={t('split.note')}
            description={t('split.noteText')}
            autosize
            minRows={3}
            {...AS_TYPED}
            autoComplete="off"
            maxLength={KIT_NOTE_CHARACTERS}
            value={note}
            error={isTooMuch ? t('split.tooMuch') : null}
            onChange={(event) => setNote(event.currentTarget.value)}
          />
          <NativeSelect
            label={t('split.count')}
            data={numbersTo(MAX_SHEETS)}
            value={String(count)}
            onChange={(event) => {
              const most = Number(event.currentTarget.value);
              setCount(most);
              setNeeded(Math.min(needed, most));
            }}
          />
          <NativeSelect
            label={t('split.needed')}
            description={t('split.neededText')}
            data={numbersTo(count)}
            value={String(needed)}
            onChange={(event) => setNeeded(Number(event.currentTarget.value))}
          />
          <Group>
            <Button type="submit" size="lg" leftSection={<Icon name="file" />}>
              {t('split.make')}
            </Button>
          </Group>
        </Stack>
      </Form>
    </Page>
  );
}

/** Splits the owner's kit into sheets, a threshold of which restores it. */
export default function SplitPage(): React.JSX.Element {
  const { federationId } = useParams();
  const overview = useOverview();
  if (overview.data === undefined) return overview.error === null ? <Waiting /> : <Problem error={overview.error} />;
  const federation = overview.data.federations.find((each) => each.federationId === federationId);
  return federation === undefined ? <Absent to="/backups" /> : <Split federation={federation} />;
}
