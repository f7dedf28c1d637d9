import { Button, Stack, Text } from '@mantine/core';
import type { ClaimStatusReport } from '@wardkeep/client/internal';
import type { FederationView } from '@wardkeep/client/browser';
import type { BackupSecret } from '@wardkeep/protocol/internal';
import { Hint, Icon, LeaveQuestion, Page, SectionCard, useFormat, useSaving } from '@wardkeep/ui';
import { type ReactNode, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Link } from 'react-router';
import { DoubtNotice, EarlierNotice } from '../../recovery/doubt-notice.js';
import { asText, SecretCard, useWipeOnUnmount } from '../../recovery/secret-card.js';
import { ShiftedSeedNotice } from '../../recovery/shifted-seed-notice.js';
import { titleOf } from '../../recovery/secret-display.js';
import { UnmatchedNotice } from '../../recovery/unmatched-notice.js';
import { isClaimants, type Item } from './claim-status.js';
import { EstateRecord, ReleasedNotice } from './estate-record.js';
import { GuardianList } from './guardian-list.js';
import { ItemList } from './item-list.js';
import { hasWallet, SeedGuide } from './seed-guide.js';
import { UnconfirmedNames } from './unconfirmed-names.js';
import type { OpenedItem } from './use-opening.js';

/** Kinds of secret that can hold a will. */
const DOCUMENTS: ReadonlySet<string> = new Set(['note', 'file', 'message']);

const isMessage = ({ kind }: BackupSecret): boolean => kind === 'message';

/** The owner's message to the beneficiaries. Unlike other secrets, it is shown immediately. */
function Message({
  secret,
  onKept,
}: {
  readonly secret: BackupSecret;
  readonly onKept: () => void;
}): React.JSX.Element {
  const { t } = useTranslation();
  const saving = useSaving();
  const [text] = useState(() => asText(secret) ?? '');
  return (
    <SectionCard title={secret.label === '' ? t('left.message') : secret.label}>
      <Text style={{ whiteSpace: 'pre-wrap', overflowWrap: 'anywhere' }} translate="no">
        {text}
      </Text>
      <div>
        <Button
          variant="light"
          leftSection={<Icon name="download" />}
          onClick={() => {
            const name = `${secret.label === '' ? t('left.message') : secret.label}.txt`;
            saving.download({ name, type: 'text/plain', content: text, text, isSecret: true, onConfirmed: onKept });
          }}
        >
          {t('left.save')}
        </Button>
      </div>
      {saving.notice}
    </SectionCard>
  );
}

/** The secrets of one item, which are wiped when it leaves the screen. */
function Secrets(props: {
  readonly item: OpenedItem;
  readonly isOneOfSeveral: boolean;
  readonly onTaken: (secret: BackupSecret) => void;
  readonly onKept: (secret: BackupSecret) => void;
}): React.JSX.Element {
  const { item, isOneOfSeveral, onTaken, onKept } = props;
  const { secrets } = item;
  useWipeOnUnmount(secrets);
  return (
    <>
      <DoubtNotice doubt={item.doubt} kind="inheritance" />
      <EarlierNotice backups={[item]} />
      {secrets.filter(isMessage).map((secret, at) => (
        <Message key={at} secret={secret} onKept={() => onKept(secret)} />
      ))}
      <ShiftedSeedNotice secrets={secrets} />
      {secrets
        .filter((secret) => !isMessage(secret))
        .map((secret, at) => (
          <SecretCard
            key={at}
            secret={secret}
            title={titleOf(secret, item, isOneOfSeveral)}
            onTaken={() => onTaken(secret)}
            onKept={() => onKept(secret)}
          />
        ))}
    </>
  );
}

/** The inherited secrets and what to do with them. Leaving the page asks for confirmation and then wipes them. */
export function OpenedPage(props: {
  readonly opened: readonly OpenedItem[];
  readonly federation: FederationView;
  readonly report: ClaimStatusReport;
  readonly items: readonly Item[];
  /** The form for items that are still closed. */
  readonly children: ReactNode;
}): React.JSX.Element {
  const { t } = useTranslation();
  const format = useFormat();
  const { opened, items, federation, report, children } = props;
  const [taken, setTaken] = useState<ReadonlySet<BackupSecret>>(new Set());
  const [kept, setKept] = useState<ReadonlySet<BackupSecret>>(new Set());
  const secrets = opened.flatMap((item) => item.secrets);
  const hidden = secrets.filter((secret) => !isMessage(secret));
  const openIds = new Set(opened.map(({ backupId }) => backupId));
  const others = items.filter(({ backupId }) => !openIds.has(backupId));
  const contents = opened.map(
    (item) => [item.backupId, format.list(item.secrets.map((secret) => titleOf(secret, item, false)))] as const,
  );
  const show = (item: OpenedItem): React.JSX.Element => (
    <Secrets
      key={item.manifestId}
      item={item}
      isOneOfSeveral={opened.length > 1}
      onTaken={(secret) => setTaken((before) => new Set(before).add(secret))}
      onKept={(secret) => setKept((before) => new Set(before).add(secret))}
    />
  );
  return (
    <Page title={t('left.title')}>
      <Stack gap="lg" className="ward-no-print">
        <div>
          <Text fw={650} size="lg" role="status">
            {t('left.count', { count: openIds.size, total: openIds.size + others.filter(isClaimants).length })}
          </Text>
          <Text c="dimmed">{t('left.text')}</Text>
        </div>
        <ReleasedNotice claimId={report.claimId} items={items} />
        {children}
        {opened.filter((item) => !hasWallet(item.secrets)).map(show)}
        {secrets.some(({ kind }) => DOCUMENTS.has(kind)) ? <Hint>{t('left.notLegal')}</Hint> : null}
        {opened.filter((item) => hasWallet(item.secrets)).map(show)}
        <SeedGuide secrets={secrets} isDoubted={opened.some(({ doubt }) => doubt !== undefined)} />
        <ItemList title={t('heirs.otherItems')} items={others.filter(({ condition }) => condition !== 'READY')} />
        {report.hasUnmatched ? <UnmatchedNotice kind="inheritance" /> : null}
        <UnconfirmedNames report={report} names={[]} />
        <GuardianList federation={federation} />
      </Stack>
      <EstateRecord claimId={report.claimId} items={items} contents={new Map(contents)} />
      <Button
        className="ward-no-print"
        size="lg"
        variant="default"
        component={Link}
        to="/"
        data-sure={hidden.every((secret) => taken.has(secret) || kept.has(secret))}
      >
        {t('left.done')}
      </Button>
      <LeaveQuestion what="left" isNeeded={hidden.some((secret) => !kept.has(secret))} />
    </Page>
  );
}
