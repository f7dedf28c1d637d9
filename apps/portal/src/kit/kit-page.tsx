import { Button } from '@mantine/core';
import { useQuery } from '@tanstack/react-query';
import type { BackupOverview, FederationView } from '@wardkeep/client/browser';
import type { IdentityInput } from '@wardkeep/protocol/internal';
import { Icon, Page } from '@wardkeep/ui';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Link, useLocation, useParams } from 'react-router';
import { useOverview } from '../device/use-overview.js';
import { ownDigestQuery } from '../offline-copy/kept-portal.js';
import { Absent } from '../shell/absent.js';
import { Problem } from '../shell/problem.js';
import { Waiting } from '../shell/waiting.js';
import { type Arrival, EnrolledNotices } from './enrolled-notices.js';
import { codeOnPaper, kitContent } from './kit-content.js';
import { NameOption, useNameChoice } from './name-option.js';
import { groupByOwner } from './owner-names.js';
import { PaperActions, Papers } from './paper-actions.js';
import { PaperSheet } from './paper-sheet.js';
import { useRecordPrinting } from './use-record-printing.js';

const STEPS = ['words', 'wait', 'memorable'] as const;

function KitSheet(props: {
  readonly federation: FederationView;
  readonly owner: IdentityInput | null;
}): React.JSX.Element {
  const { federation, owner } = props;
  const { t } = useTranslation('later');
  const digest = useQuery(ownDigestQuery).data ?? null;
  const kit = kitContent(federation);
  return (
    <PaperSheet
      clockAheadMs={federation.clockCorrectedMs}
      kind="kit"
      kit={kit}
      code={codeOnPaper(federation, { kind: 'kit', owner: owner ?? undefined })}
      owner={owner}
      intro={<p>{t('kit.intro')}</p>}
      steps={STEPS.map((step) => t(`kit.lost.${step}`, { ...kit.approvals }))}
      warning={{ title: t('kit.warning'), text: t('kit.noSecrets') }}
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
}): React.JSX.Element {
  const { federation, backups } = props;
  const { t } = useTranslation('later');
  const choice = useNameChoice(backups);
  const record = useRecordPrinting();
  const [now] = useState(Date.now);
  const backupIds = backups.map(({ backupId }) => backupId);
  const groups = groupByOwner(backupIds, choice.findOwner, now);
  const owners = groups.length === 0 ? [null] : groups.map(({ owner }) => owner);
  return (
    <Page title={t('kit.title')} text={t('kit.text')}>
      {backupIds.length === 0 ? null : <NameOption choice={choice} unnamed={owners[0] === null ? backupIds : []} />}
      <PaperActions title={t('kit.title')} file="wardkeep-kit" onUsed={() => record(federation, 'kit')} />
      <Papers>
        {owners.map((owner) => (
          <KitSheet key={JSON.stringify(owner)} federation={federation} owner={owner} />
        ))}
      </Papers>
      <Button size="lg" variant="default" component={Link} to={`/kit/${federation.federationId}/split`}>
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
          <Button size="lg" component={Link} to=".">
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
  if (arrival.enrolled === true) return <Enrolled arrival={arrival} />;
  const backups = overview.data.backups.filter((each) => each.federationId === federationId && !each.isWill);
  return <Kit federation={federation} backups={backups} />;
}
