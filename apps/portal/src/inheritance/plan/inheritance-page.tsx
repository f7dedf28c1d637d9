import { Alert, Button, Text } from '@mantine/core';
import type { BackupOverview } from '@wardkeep/client/browser';
import { Icon, Page, SectionCard, useFormat, useNow } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { Link, Navigate, useLocation } from 'react-router';
import { presentNameOf } from '../../backups/enrolment/same-owner.js';
import { PendingActs } from '../../backups/notices/pending-acts.js';
import { NameChanges } from '../../backups/name-changes.js';
import { type Finding, findingsOf, wordingOf } from '../../backups/notices/findings.js';
import { Ranked } from '../../backups/notices/ranked.js';
import { UnfinishedChanges } from '../../backups/unfinished-changes.js';
import { UnrestoredNotice } from '../../backups/unrestored-notice.js';
import { useChecked } from '../../backups/use-check-up.js';
import { useOverview } from '../../device/use-overview.js';
import { StorageWarning } from '../../shell/storage-warning.js';
import { WindingDownNotice } from '../../shell/winding-down-notice.js';
import { AlertLink } from '../../start/alert-link.js';
import { draftOf } from './family-draft.js';
import { OwnPlans, type Plans } from './own-plans.js';
import { namesNobody } from './family-draft.js';
import { canGrow, idOf, type InheritancePlan, mayBelongTo } from './plans.js';
import { PendingChanges, useConditionsText } from './plan-conditions.js';
import { changesOf } from './save-plan.js';
import { usePlanName } from './use-plan-name.js';
import { fullName } from '../../shell/full-name.js';
import { OtherItemsNotice } from '../../backups/missing-items-notices.js';

/** The outcome of the enrolment that led here. */
interface Arrival {
  readonly backupId?: string;
  /** Number of guardians that do not have their part yet. */
  readonly missing?: number;
}

/** This page lists the items with these findings in cards of their own. */
const WITH_CARD: readonly Finding['kind'][] = ['takenOver', 'deletedElsewhere'];

function PlanCard({ plan, plans }: Pick<Plans, 'plans'> & { readonly plan: InheritancePlan }): React.JSX.Element {
  const { t } = useTranslation(['app', 'later']);
  const conditionsOf = useConditionsText(plan);
  const now = useNow(60_000);
  const name = usePlanName()(plan);
  const { federation, unlock, items } = plan;
  const [{ policy }] = items;
  const id = idOf(plan);
  const owner = presentNameOf(items.map(({ backup }) => backup));
  const isShared = plans.some((other) => items.some(({ backup }) => !mayBelongTo(other, backup, now)));
  const saved = draftOf(policy);
  const isUniform = changesOf(items, { draft: saved, saved, now }).length === 0;
  return (
    <SectionCard
      title={name}
      text={`${t(`plan.opens.${unlock}`)} ${isUniform ? conditionsOf(items[0]) : t('plan.mixed')}`}
    >
      {isShared && owner !== null ? <Text size="sm">{t('plan.owner', { name: fullName(owner) })}</Text> : null}
      <WindingDownNotice federation={federation} />
      <PendingChanges plan={plan} />
      <ul className="portal-rows">
        {items.map(({ backup, ...item }) => (
          <li key={backup.backupId}>
            <Text component="span" fw={600}>
              {backup.label}
            </Text>
            {backup.heirsSince !== null || backup.isWill ? (
              <Text component="span" size="sm" c="dimmed">
                {t(backup.heirsSince === null ? 'plan.onlyAfterDeath' : 'plan.released')}
              </Text>
            ) : null}
            {isUniform ? null : (
              <Text size="sm" w="100%">
                {conditionsOf({ backup, ...item })}
              </Text>
            )}
          </li>
        ))}
      </ul>
      {canGrow(plan) || namesNobody(items[0].policy) ? null : <Text size="sm">{t('plan.nameFirst')}</Text>}
      <div className="ward-buttons">
        {canGrow(plan) && !federation.isWindingDown ? (
          <>
            <Button variant="light" leftSection={<Icon name="plus" />} component={Link} to={`/inheritance/${id}/item`}>
              {t('plan.addItem')}
            </Button>
            <Button variant="light" leftSection={<Icon name="plus" />} component={Link} to={`/inheritance/${id}/will`}>
              {t('plan.addWill')}
            </Button>
          </>
        ) : null}
        <Button
          variant="default"
          aria-label={`${t('review.changeBeneficiary')}: ${name}`}
          component={Link}
          to={`/backups/${id}/beneficiaries`}
        >
          {t('review.changeBeneficiary')}
        </Button>
        <Button variant="default" component={Link} to={`/backups/${id}/family`}>
          {t('family.conditions.title')}
        </Button>
        <Button
          variant="default"
          leftSection={<Icon name="print" />}
          component={Link}
          to={`/inheritance/letters?backup=${id}`}
        >
          {t('family.toLetters')}
        </Button>
        {unlock === 'phrase' ? (
          <Button variant="default" component={Link} to={`/inheritance/${id}/phrase`}>
            {t('phrase.test.title')}
          </Button>
        ) : null}
      </div>
    </SectionCard>
  );
}

function OutsideCard({ backups }: { readonly backups: readonly BackupOverview[] }): React.JSX.Element {
  const { t } = useTranslation(['app', 'later']);
  return (
    <SectionCard title={t('plan.outside')}>
      <ul className="portal-rows">
        {backups.map(({ backupId, label }) => (
          <li key={backupId}>
            <Text component="span" fw={600} id={`label-${backupId}`}>
              {label}
            </Text>
            <Button
              variant="light"
              aria-describedby={`label-${backupId}`}
              component={Link}
              to={`/inheritance/include/${backupId}`}
            >
              {t('plan.include')}
            </Button>
          </li>
        ))}
      </ul>
    </SectionCard>
  );
}

function Inheritance({ overview, plans }: Plans): React.JSX.Element {
  const { t } = useTranslation(['app', 'later']);
  const format = useFormat();
  const { backupId, missing = 0 } = (useLocation().state ?? {}) as Arrival;
  const added = overview.backups.find((backup) => backup.backupId === backupId);
  const current = useOverview().data;
  const outside = overview.backups.filter(
    ({ heirs, endsAt, doubt }) => heirs === null && endsAt === null && doubt === undefined,
  );
  const inUse = overview.federations.filter(({ federationId }) =>
    overview.backups.some((each) => each.federationId === federationId),
  );
  const checked = useChecked(inUse, { asks: true });
  const healths = checked.flatMap(({ found }) => found?.backups ?? []);
  const alerts = checked.flatMap((each) =>
    findingsOf(each, current ?? overview)
      .filter(({ kind }) => !WITH_CARD.includes(kind))
      .map((finding) => ({
        kind: finding.kind,
        id: each.federation.federationId,
        content: <AlertLink kind={wordingOf(finding)} federation={each.federation} />,
      })),
  );
  const healthOf = (backup: BackupOverview) => healths.find((each) => each.backupId === backup.backupId);
  const kept = overview.backups.filter(({ endsAt }) => endsAt === null);
  const takenOver = overview.backups.filter((backup) => healthOf(backup)?.takenOver);
  const deleted = kept.filter((backup) => healthOf(backup)?.deletedFrom !== undefined);
  const isOwn = (backup: Pick<BackupOverview, 'backupId'>): boolean =>
    [...takenOver, ...deleted].every((each) => each.backupId !== backup.backupId);
  const labelsOf = (backups: readonly BackupOverview[]): string => format.list(backups.map(({ label }) => label));
  if (kept.length === 0) return <Navigate replace to="/inheritance/new" />;
  return (
    <Page title={t('plan.title')} {...(kept.length === outside.length ? { text: t('plan.empty') } : {})}>
      <Ranked notices={alerts} />
      <PendingActs only={({ type }) => type === 'policy'} />
      {added === undefined ? null : (
        <>
          <Alert color="ward" role="status" icon={<Icon name="check" />}>
            {t('plan.added', { label: added.label })} {missing === 0 ? null : t('kit.missing', { count: missing })}
          </Alert>
          <StorageWarning />
        </>
      )}
      <UnfinishedChanges
        only={(change) =>
          isOwn(change) && (change.subject === 'heir' || change.subject.endsWith('phrase') || added !== undefined)
        }
      />
      <UnrestoredNotice />
      <OtherItemsNotice />
      {added?.newIdentity === undefined ? null : (
        <NameChanges backups={current?.backups ?? []} federationId={added.federationId} />
      )}
      {takenOver.length === 0 ? null : <SectionCard title={t('takenOver.title')} text={labelsOf(takenOver)} />}
      {deleted.length === 0 ? null : (
        <SectionCard title={t('start.alerts.deletedElsewhere.title')} text={labelsOf(deleted)} />
      )}
      {plans
        .filter(({ items }) => items.some(({ backup }) => isOwn(backup)))
        .map((plan) => (
          <PlanCard key={idOf(plan)} plan={plan} plans={plans} />
        ))}
      {outside.some(isOwn) ? <OutsideCard backups={outside.filter(isOwn)} /> : null}
      <Button size="lg" variant="light" leftSection={<Icon name="people" />} component={Link} to="/inheritance/new">
        {t('plan.add')}
      </Button>
    </Page>
  );
}

/** Lists the beneficiaries and their items. An owner without any backup starts with the first beneficiary. */
export default function InheritancePage(): React.JSX.Element {
  return <OwnPlans>{(own) => <Inheritance {...own} />}</OwnPlans>;
}
