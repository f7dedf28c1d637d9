import { Alert, Button, NativeSelect } from '@mantine/core';
import { useQuery } from '@tanstack/react-query';
import type { BackupOverview, FederationView } from '@wardkeep/client/browser';
import type { IdentityInput } from '@wardkeep/protocol/internal';
import { Icon, Page } from '@wardkeep/ui';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Link, useLocation, useParams } from 'react-router';
import { ownerNameOf } from '../backups/enrolment/enrolled-identity.js';
import { useOverview } from '../device/use-overview.js';
import { ownDigestQuery } from '../offline-copy/kept-portal.js';
import { Absent } from '../shell/absent.js';
import { fullName } from '../shell/full-name.js';
import { Problem } from '../shell/problem.js';
import { Waiting } from '../shell/waiting.js';
import { type Arrival, EnrolledNotices } from './enrolled-notices.js';
import { codeOnPaper, kitContent } from './kit-content.js';
import { KitIds } from './kit-ids.js';
import { belongsOnKit, kitNeedOf } from './kit-need.js';
import { NameOption, useNameChoice } from './name-option.js';
import { groupByOwner } from './owner-names.js';
import { PaperActions, Papers } from './paper-actions.js';
import { PaperSheet } from './paper-sheet.js';
import { useRecordPrinting } from './use-record-printing.js';

interface Sheet {
  readonly owner: IdentityInput | null;
  /** Her backups that are locked by her name. */
  readonly backupIds: readonly BackupOverview['backupId'][];
  readonly hasSentence: boolean;
}

function KitSheet({
  federation,
  sheet,
}: {
  readonly federation: FederationView;
  readonly sheet: Sheet;
}): React.JSX.Element {
  const { owner, backupIds, hasSentence } = sheet;
  const { t } = useTranslation('later');
  const digest = useQuery(ownDigestQuery).data ?? null;
  const kit = kitContent(federation);
  const hasIds = backupIds.length > 0;
  const last = !hasSentence ? 'open' : hasIds ? 'memorableIfAsked' : 'memorable';
  const warning = hasSentence
    ? { title: t('kit.warning'), text: t('kit.noSecrets') }
    : { title: t('kit.warningByName'), text: t('kit.noSeed') };
  return (
    <PaperSheet
      clockAheadMs={federation.clockCorrectedMs}
      kind="kit"
      kit={kit}
      code={codeOnPaper(federation, { kind: 'kit', owner: owner ?? undefined, backupIds })}
      owner={owner}
      intro={
        <>
          <p>{t('kit.intro')}</p>
          <KitIds backupIds={backupIds} />
        </>
      }
      steps={['words', ...(hasIds ? ['bring'] : []), 'wait', last].map((step) =>
        t(`kit.lost.${step}`, { ...kit.approvals }),
      )}
      warning={warning}
      footer={
        digest === null ? null : (
          <div className="portal-paper-note">
            {t('kit.digestText')}
            <code>{digest}</code>
          </div>
        )
      }
    />
  );
}

function Kit(props: {
  readonly federation: FederationView;
  readonly backups: readonly BackupOverview[];
  readonly arrival: Arrival;
}): React.JSX.Element {
  const { federation, backups, arrival } = props;
  const { t } = useTranslation('later');
  const choice = useNameChoice(backups);
  const record = useRecordPrinting();
  const [now] = useState(Date.now);
  const backupIds = backups.map(({ backupId }) => backupId);
  const sheetOf = (items: readonly BackupOverview[]): Sheet => ({
    owner: items.flatMap(({ backupId }) => choice.findOwner(backupId) ?? [])[0] ?? null,
    backupIds: items.filter(belongsOnKit).map(({ backupId }) => backupId),
    hasSentence: items.length === 0 || items.some(({ lock }) => lock !== 'name'),
  });
  const people = groupByOwner(backups, ownerNameOf, now);
  const [wanted, setWanted] = useState(
    () => arrival.backupId ?? backups.find((backup) => kitNeedOf(backup) === 'required')?.backupId,
  );
  // Ids are for their owner alone, and one person's download must not end another's task.
  const isShared = people.length > 1 && backups.some(belongsOnKit);
  const chosen = people.find(({ items }) => items.some(({ backupId }) => backupId === wanted)) ?? people[0];
  const hers = (isShared ? chosen?.items : undefined) ?? backups;
  const groups = isShared || people.length === 0 ? [hers] : people.map(({ items }) => items);
  const sheets = [...new Map(groups.map(sheetOf).map((sheet) => [JSON.stringify(sheet), sheet]))];
  const isRequired = hers.some((backup) => kitNeedOf(backup) === 'required');
  const [required] = useState(() => backups.filter((backup) => kitNeedOf(backup) === 'required'));
  const wasRequired = hers.some(({ backupId }) => required.some((each) => each.backupId === backupId));
  const added = hers.find(({ backupId }) => backupId === arrival.backupId);
  const ids = sheetOf(hers).backupIds;
  const onUsed = (): void => record(federation, 'kit', ids);
  return (
    <Page
      title={t(isRequired ? 'kit.requiredTitle' : 'kit.title')}
      text={t(isRequired ? 'kit.requiredText' : 'kit.text')}
    >
      {wasRequired && !isRequired ? (
        <Alert color="ward" role="status" icon={<Icon name="check" />} title={t('kit.doneTitle')}>
          {t('kit.keepAway')}
        </Alert>
      ) : null}
      {wasRequired ? <EnrolledNotices arrival={arrival} /> : null}
      {isShared ? (
        <NativeSelect
          size="md"
          label={t('kit.whose')}
          value={hers[0]?.backupId}
          data={people.map(({ owner, items }) => ({
            value: items[0]?.backupId ?? '',
            label: owner === null ? '' : fullName(owner),
          }))}
          onChange={(event) => setWanted(event.currentTarget.value)}
        />
      ) : null}
      {backupIds.length === 0 ? null : (
        <NameOption choice={choice} unnamed={sheets[0]?.[1].owner === null ? backupIds : []} />
      )}
      <PaperActions title={t('kit.title')} file="wardkeep-kit" onUsed={onUsed} />
      <Papers>
        {sheets.map(([key, sheet]) => (
          <KitSheet key={key} federation={federation} sheet={sheet} />
        ))}
      </Papers>
      {added === undefined || added.heirs === null || isRequired || !wasRequired ? null : (
        <Button size="lg" component={Link} to={`/inheritance/letters?backup=${added.backupId}`}>
          {t('family.toLetters')}
        </Button>
      )}
      <Button size="lg" variant="default" component={Link} to={`/kit/${federation.federationId}/split`} state={{ ids }}>
        {t('split.open')}
      </Button>
      <Button size="lg" variant="light" component={Link} to="/backups">
        {t('kit.toBackups')}
      </Button>
    </Page>
  );
}

/** The end of an enrolment: the guardians have committed the backup, and the kit is the one thing left. */
function Enrolled({ arrival }: { readonly arrival: Arrival }): React.JSX.Element {
  const { t } = useTranslation('later');
  return (
    <>
      <div className="portal-tick">
        <Icon name="check" size={48} />
      </div>
      <Page title={t('kit.doneTitle')} text={t('kit.doneText')}>
        <EnrolledNotices arrival={arrival}>
          <Button size="lg" component={Link} to="." state={{ backupId: arrival.backupId }}>
            {t('kit.get')}
          </Button>
        </EnrolledNotices>
      </Page>
    </>
  );
}

export default function KitPage(): React.JSX.Element {
  const arrival = (useLocation().state ?? {}) as Arrival;
  const { federationId } = useParams();
  const overview = useOverview();
  if (overview.data === undefined) return overview.error === null ? <Waiting /> : <Problem error={overview.error} />;
  const federation = overview.data.federations.find((each) => each.federationId === federationId);
  if (federation === undefined) return <Absent to="/backups" />;
  const backups = overview.data.backups.filter(
    (each) => each.federationId === federationId && !each.isWill && each.doubt === undefined,
  );
  if (arrival.enrolled === true && arrival.needsKit !== true) return <Enrolled arrival={arrival} />;
  return <Kit {...{ federation, backups, arrival }} />;
}
